//! A link or a report carries no password without the user's consent.

use super::{Page, begun};
use api::Release;
use lesson::format::link::unpack;
use lesson::work::Head;
use lesson::{Work, rehearse};
use rehearsal::Plan;
use terminal::{Key, WorkbenchInput};
use wire::rehearsing::{Asked, LINK, Told};
use wire::{Form, FromWorker, Link, ToWorker};

fn free_lab() -> Page {
    Page::of(&Work::new("", Head::free(1, (1, 1), Release::NEWEST), Vec::new(), 0, 0))
}

impl Page {
    fn link(&mut self, order: ToWorker) -> Link {
        let link = |news| if let FromWorker::Link(link) = news { Some(link) } else { None };
        self.give(order).into_iter().find_map(link).unwrap()
    }

    fn secrets(&mut self) -> Vec<String> {
        self.link(ToWorker::Share(Form::Link)).secrets
    }

    fn paste(&mut self, text: &str) {
        self.give(ToWorker::Input(WorkbenchInput::Text {
            machine: "node1".into(),
            text: text.into(),
        }));
    }

    fn press(&mut self, key: Key) {
        self.give(ToWorker::Input(WorkbenchInput::Key { machine: "node1".into(), key }));
    }

    /// Types key by key, and lets each line run.
    fn type_lines(&mut self, text: &str) {
        for line in text.lines() {
            line.chars().for_each(|c| self.paste(&c.to_string()));
            self.press(Key::Enter);
            self.wait(1);
        }
    }
}

#[test]
fn a_typed_or_pasted_password_is_listed_also_after_a_reload() {
    for (lines, label) in [
        ("cat > s.yml <<EOF\ndb:\n  POSTGRES_PASSWORD: hunter2\nEOF\n", "POSTGRES_PASSWORD: hu•••"),
        ("docker login -u ana\nhunter2\nls\n", "Password: hu•••"),
        ("docker login\nana\nhunter2\n", "Password: hu•••"),
        ("docker secret create db -\nhunter2\n", "secret db: hu•••"),
        ("read -s X\nhunter2\necho done\n", "read -s: hu•••"),
        ("cat > token.txt\nhunter2\n", "token.txt: hu•••"),
        ("nano .env\nAPI_KEY=hunter2\n", "API_KEY: hu•••"),
    ] {
        let (mut typed, mut pasted) = (free_lab(), free_lab());
        typed.type_lines(lines);
        assert_eq!(typed.secrets(), [label], "typed: {lines}");
        assert_eq!(Page::of(&typed.stored).secrets(), [label], "reloaded: {lines}");
        pasted.paste(lines);
        pasted.wait(2);
        assert_eq!(pasted.secrets(), [label], "pasted: {lines}");
    }
}

#[test]
fn an_erased_password_is_listed_and_an_undone_one_is_not() {
    let mut page = free_lab();
    page.type_lines("ls\nread name\nana");
    assert_eq!(page.secrets(), [""; 0]);
    let (machine, path) = ("node1".into(), "/root/.env".into());
    page.give(ToWorker::Input(WorkbenchInput::SaveFile {
        machine,
        path,
        text: "TOKEN=abc".into(),
    }));
    assert_eq!(page.secrets(), ["TOKEN: •••"]);
    page.give(ToWorker::Undo);
    page.paste("export DB_PASSWORD=hunter2");
    page.press(Key::Ctrl('u'));
    assert_eq!(page.secrets(), ["DB_PASSWORD: hu•••"]);
}

#[test]
fn only_the_students_own_password_counts_in_a_lesson_and_a_report_masks_it() {
    let mut page = Page::of(&begun("atualizei-e-perdi-os-dados.md", 1));
    page.enter("node1", "export POSTGRES_PASSWORD=provisoria");
    assert_eq!(page.secrets(), [""; 0]);
    page.enter("node1", "echo POSTGRES_PASSWORD=hunter2");
    let news = page.give(ToWorker::Share(Form::Report));
    let Some(FromWorker::Report { shown, secrets, .. }) = news.first() else { panic!("{news:?}") };
    assert_eq!(*secrets, ["POSTGRES_PASSWORD: hu•••"]);
    assert!(shown.ends_with("$ echo POSTGRES_PASSWORD=***\nPOSTGRES_PASSWORD=***"), "{shown}");
}

#[test]
fn the_link_of_a_stack_has_other_passwords_and_the_same_findings() {
    let stack = "services:\n  cache:\n    image: redis:7\n    \
        command: redis-server --requirepass hunter2\n    \
        healthcheck: {test: redis-cli -a hunter2 ping | grep PONG}\n";
    let news = Page::default().give(ToWorker::Rehearse(Asked::Link(stack.into())));
    let Some(FromWorker::Rehearsed(Told::Link(link))) = news.into_iter().next() else { panic!() };
    assert_eq!(link.values[0], "command: redis-server --requirepass example_password_1");
    assert_eq!(link.values[2..], ["image: redis:7"]);
    let text = |end: &str| unpack(end.strip_prefix(LINK).unwrap()).unwrap();
    let redacted = text(&link.redacted.unwrap());
    assert_eq!(text(&link.whole), stack);
    assert!(!redacted.contains("hunter2"), "{redacted}");
    let findings = |text: &str| {
        let rehearsal = rehearse::whole(Plan::new(text.to_owned(), (1, 1))).unwrap();
        Vec::from_iter(rehearsal.report().findings.iter().map(|finding| finding.code))
    };
    assert_eq!(findings(&redacted), findings(stack));
}

#[test]
fn unsaved_texts_are_saved_unless_their_file_has_changed() {
    let mut page = free_lab();
    let edit = |path: &str, text: &str, base: &str| wire::Edit {
        at: wire::Path { machine: "node1".into(), path: path.into() },
        text: text.into(),
        base: wire::Edit::hash(base),
    };
    let mut save = |edits: &[wire::Edit]| {
        let saved =
            |news| if let FromWorker::EditsSaved(saved, _) = news { Some(saved) } else { None };
        page.give(ToWorker::SaveEdits(edits.to_vec(), Form::File)).into_iter().find_map(saved)
    };
    let new = [edit("/root/a", "one", ""), edit("/root/b", "one", "")];
    assert_eq!(save(&new).unwrap(), new);
    let changed =
        [edit("/root/a", "two", "one"), edit("/root/b", "two", "other"), edit("/root", "", "")];
    assert_eq!(save(&changed).unwrap(), changed[..1]);
}

#[test]
fn a_password_that_one_edit_has_typed_and_another_has_erased_is_listed() {
    let mut page = free_lab();
    page.paste("x");
    for (deleted, text) in [(1, "docker login -u ana -p Tr0ub4dor-3"), (40, "ls")] {
        let edit = terminal::LineEdit { deleted, text: text.into(), ..Default::default() };
        page.give(ToWorker::Input(WorkbenchInput::Edit { machine: "node1".into(), edit }));
    }
    assert_eq!(page.secrets().len(), 1);
}
