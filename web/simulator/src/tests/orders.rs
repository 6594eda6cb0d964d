//! What outlives a lab and what does not, and what the page is told after a move in its history.

use super::{Page, begun};
use api::{Release, SECOND_US};
use lesson::work::Head;
use lesson::{Switch, Work};
use terminal::WorkbenchInput;
use wire::recording::{Asked, Change, Edit, Field, Told};
use wire::{FromWorker, ToWorker};

fn free_lab() -> Work {
    Work::new("", Head::free(1, (1, 1), Release::NEWEST), Vec::new(), 0, 0)
}

impl Page {
    /// The text that the recorder has the page keep after this order, if any.
    fn record(&mut self, asked: Asked) -> Option<String> {
        self.give(ToWorker::Record(asked)).into_iter().find_map(|news| {
            let FromWorker::Recorded(Told::Keep(text)) = news else { return None };
            Some(text)
        })
    }

    fn run(&mut self, line: &str) {
        self.enter("node1", line);
        self.wait(10);
    }

    fn marks(&self) -> Vec<&str> {
        self.frame.marks.iter().map(|mark| mark.label.as_str()).collect()
    }
}

#[test]
fn a_recording_outlives_the_lab_in_which_it_is_tried_although_the_storage_is_full() {
    let mut page = Page::of(&free_lab());
    let stored = page.record(Asked::Start).unwrap();
    page.run("docker volume create dados");
    let refused = page.record(Asked::Change(Change::EndStep)).unwrap();
    assert_ne!(stored, refused);
    page.open(&begun(course::ENTRANCE, 1));
    for kept in [stored, String::new()] {
        assert_eq!(page.record(Asked::Open(kept)).as_ref(), Some(&refused));
    }
}

#[test]
fn a_recording_that_makes_way_for_a_file_is_kept_and_comes_back_after_a_reload() {
    let mut page = Page::of(&free_lab());
    page.record(Asked::Start);
    page.record(Asked::Change(Change::Edit(Edit::Write(Field::Title, "Só minha".into()))));
    let text = test_support::one_step_lesson("outra", "Outra");
    let both = page.record(Asked::File { name: "outra.md".into(), text }).unwrap();
    assert!(both.lines().map(|line| line.contains("Só minha")).eq([false, true]));
    let mut reloaded = Page::of(&free_lab());
    reloaded.record(Asked::Open(both));
    // The file was not changed, so it needs no room.
    let own = reloaded.record(Asked::Other(0)).unwrap();
    assert!(own.lines().map(|line| line.contains("Só minha")).eq([true]));
}

#[test]
fn only_a_discard_erases_a_recording_and_another_tab_may_go_on_with_it() {
    let mut first = Page::of(&free_lab());
    assert_eq!(first.record(Asked::Open(String::new())), None);
    let started = first.record(Asked::Start).unwrap();
    let mut second = Page::of(&free_lab());
    second.record(Asked::Open(started));
    second.run("docker volume create dados");
    let longer = second.record(Asked::Change(Change::EndStep)).unwrap();
    assert_eq!(first.record(Asked::Open(longer.clone())), Some(longer));
    assert_eq!(first.record(Asked::Discard), Some(String::new()));
}

#[test]
fn another_lab_keeps_nothing_of_the_one_before() {
    let mut page = Page::of(&begun(course::ENTRANCE, 1));
    page.give(ToWorker::Traffic(Switch::of("node1").unwrap()));
    page.run("docker service ps none");
    page.run("ls");
    page.give(ToWorker::Undo);
    assert!(page.frame.redo && page.frame.traffic.is_some() && !page.marks().is_empty());
    page.open(&free_lab());
    assert!(page.frame == Page::of(&free_lab()).frame);
}

#[test]
fn the_typed_words_undo_and_redo_a_command() {
    let mut page = Page::of(&free_lab());
    page.run("touch a");
    page.run("touch b");
    page.enter("node1", "desfazer");
    assert_eq!((page.marks(), page.frame.undone.as_deref()), (vec!["touch a"], Some("touch b")));
    page.enter("node1", "refazer");
    assert!(page.marks().starts_with(&["touch a", "touch b"]) && page.frame.others.is_empty());
    assert_eq!(page.stored.inputs, page.worker.lab.playthrough().inputs());
}

#[test]
fn a_command_in_the_past_begins_a_branch_and_a_new_size_does_not() {
    let mut page = Page::of(&free_lab());
    page.run("touch a");
    page.run("touch b");
    let whole = page.stored.clone();
    page.give(ToWorker::Travel(page.frame.now.before_us(15 * SECOND_US)));
    page.give(ToWorker::Input(WorkbenchInput::Resize {
        machine: "node1".into(),
        columns: 61,
        rows: 9,
    }));
    assert!(page.frame.past && page.stored == whole);
    page.run("touch c");
    assert_eq!(page.marks(), ["touch a", "touch c"]);
    assert!(matches!(page.frame.others.as_slice(), [(_, label)] if label == "touch b"));
    assert_eq!(page.worker.lab.workbench().terminal("node1").unwrap().columns, 61);
    page.give(ToWorker::Choose(0));
    assert_eq!(page.stored.inputs, whole.inputs);
}

#[test]
fn a_reopening_sends_its_first_frame_and_its_last_and_only_its_progress_between() {
    let head = Head::free(7, (1, 2), api::Release::NEWEST).in_this_build();
    let work = Work::new("", head, Vec::new(), 1200 * SECOND_US, 0);
    let mut page = Page::default();
    let mut all = page.give(ToWorker::Start { work: work.into(), foreign: false });
    while page.frame.playing.is_some() {
        all.extend(page.give(ToWorker::Auto(16)));
    }
    assert_eq!(all.iter().filter(|news| matches!(news, FromWorker::Frame(_))).count(), 2);
    assert!(all.iter().any(|news| matches!(news, FromWorker::Played(1..100))));
    assert_eq!(page.frame.now, api::Timestamp(1200 * SECOND_US));
}

#[test]
fn a_frame_tells_how_long_the_learner_has_asked_to_wait() {
    let head = Head::free(7, (0, 1), api::Release::NEWEST).in_this_build();
    let work = Work::new("", head, Vec::new(), 0, 0);
    for (line, seconds) in [
        ("sleep 1h 30m; sleep 5; docker ps", 5405),
        ("while true; do sleep 2; done", 2),
        ("sleep infinity", 0),
        ("ping node1", 0),
    ] {
        let mut page = Page::of(&work);
        page.enter("node1", line);
        let awaited_us = page.frame.awaited.since_us(page.frame.now);
        assert_eq!(awaited_us.div_ceil(SECOND_US), seconds, "{line}");
    }
    let mut page = Page::of(&work);
    let later = page.frame.now.after_us(60 * SECOND_US);
    page.give(ToWorker::Skip(later));
    page.give(ToWorker::Auto(16));
    assert_eq!(page.frame.awaited, later);
}

#[test]
fn an_upload_keeps_each_text_that_it_replaces() {
    let mut page = Page::of(&begun("conteineres.md", 1));
    for text in ["edited", "first", "first", "second"] {
        page.give(ToWorker::Put("node1".into(), vec![wire::files::Read::of_text("a.yml", text)]));
    }
    let texts = ["", "~", "~~", "~~~"].map(|end| {
        let file =
            terminal::MachineFile { machine: "node1".into(), path: format!("/root/a.yml{end}") };
        page.worker.lab.workbench().file_text(&file).unwrap_or_default()
    });
    assert_eq!(texts, ["second", "edited", "first", ""]);
}
