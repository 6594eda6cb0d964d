//! The search for a recovery runs only when the page has time for it, and "Mostre-me" heeds it.

use super::Page;
use grading::{Class, OwnFile};
use lesson::Work;
use lesson::format::markdown::plain_blocks;
use lesson::work::Head;
use wire::{FromWorker, Keep, SolutionState, ToWorker};

const LESSON: &str = "---\nid: x\ntitle: X\ncluster: 1 machine\n---\n\n\
    ```setup\nroot@node1 $ touch base\n```\n\n## A\n\n\
    ```check\nstep a\nfile[path == /root/a] exists\n```\n\n\
    ```solution\nroot@node1 $ cp base a\n```\n";

impl Page {
    fn after(line: &str) -> Self {
        let head = Head { text: Some(LESSON.to_owned()), ..Head::default() };
        let mut page = Self::of(&Work::new("x.md", head.in_this_build(), Vec::new(), 0, 0));
        page.enter("node1", line);
        page
    }

    pub(super) fn let_search(&mut self) {
        while self.frame.is_searching {
            self.give(ToWorker::Search);
        }
    }

    fn show_me(&mut self) {
        self.give(ToWorker::ShowMe);
        self.let_search();
        (0..4).for_each(|_| self.wait(1));
    }
}

#[test]
fn a_search_runs_in_slices_and_an_idle_page_has_none() {
    assert!(!Page::after("ls").frame.is_searching);
    let mut page = Page::after("rm base");
    assert!(page.frame.is_searching);
    assert!(page.give(ToWorker::Search).contains(&FromWorker::Searching));
    page.let_search();
    page.wait(300);
    assert!(!page.frame.is_searching && page.frame.lesson.unwrap().offer.is_none());
}

#[test]
fn after_a_slip_nothing_is_highlighted_until_a_copy_has_tried_it() {
    let text = LESSON.replace("```solution", "```console");
    let head = Head { text: Some(text), ..Head::default() };
    let mut page = Page::of(&Work::new("x.md", head.in_this_build(), Vec::new(), 0, 0));
    let shown = |page: &Page| {
        let lesson = page.frame.lesson.as_ref().unwrap();
        (lesson.due_part.is_some(), lesson.offer.is_some())
    };
    for (slip, is_harmful) in [("touch other", false), ("rm base", true)] {
        assert_eq!(shown(&page), (true, false));
        page.enter("node1", slip);
        assert_eq!(shown(&page), (false, false));
        page.let_search();
        assert_eq!(shown(&page), (!is_harmful, is_harmful));
    }
}

#[test]
fn show_me_starts_no_solution_that_fails_and_the_button_leads_to_one_that_works() {
    let mut page = Page::after("rm base; date > meu");
    let inputs = page.stored.inputs.len();
    page.show_me();
    let lesson = page.frame.lesson.clone().unwrap();
    assert_eq!((lesson.solution_state, lesson.showing), (SolutionState::Fails, false));
    assert!(lesson.offer.is_some() && page.stored.inputs.len() == inputs);

    assert!(page.give(ToWorker::GoBack).contains(&FromWorker::Keep(Keep::Beside)));
    assert!(
        page.frame.redo && page.worker.lab.workbench().terminal("node1").unwrap().line.is_empty()
    );
    assert_eq!(page.frame.lesson.as_ref().unwrap().left_files, ["/root/meu"]);
    page.give(ToWorker::RecoverFiles);
    assert!(page.frame.lesson.as_ref().unwrap().left_files.is_empty());
    page.show_me();
    assert_eq!(page.stored.passed, Some(1));
    assert_eq!(page.stored.inputs, page.worker.lab.playthrough().inputs());
}

#[test]
fn only_a_search_that_was_asked_for_says_that_it_runs() {
    let says_so = |page: &Page| {
        let said = plain_blocks(&page.frame.lesson.as_ref().unwrap().message);
        said.contains("está testando")
    };
    for line in ["rm base", "touch x"] {
        let mut page = Page::after(line);
        assert!(page.frame.is_searching && !says_so(&page));
        page.give(ToWorker::Hint);
        assert!(says_so(&page));
        page.let_search();
        assert!(!says_so(&page));
    }
}

#[test]
fn the_inputs_that_going_back_repeats_reopen_and_are_graded_alike() {
    let mut page = Page::after("rm base");
    page.enter("node1", "cp base a");
    page.let_search();
    page.give(ToWorker::GoBack);
    assert_eq!(page.stored.passed, Some(1));
    assert!(page.stored.record.step("a").ended.is_some());
    let reopened = Page::of(&page.stored);
    let [before, after] = [&page, &reopened].map(|own| own.worker.lab.playthrough());
    assert_eq!((before.inputs(), before.passed_at()), (after.inputs(), after.passed_at()));
    let mut class = Class::default();
    class.add("work.json", Ok(page.worker.lab.work().to_text().as_bytes()));
    class.set_own_files(vec![OwnFile::new("x.md", LESSON)]);
    let graded = class.report(&|_| None).rows.remove(0).graded.unwrap();
    assert_eq!((graded.passed(), graded.remarks), (1, Vec::new()));
}

#[test]
fn the_shown_solution_follows_a_rotated_token() {
    let text = LESSON.replace("1 machine", "1 manager").replace("cp base", "echo {worker_token} >");
    let head = Head { text: Some(text), ..Head::default() };
    let mut page = Page::of(&Work::new("x.md", head.in_this_build(), Vec::new(), 0, 0));
    page.enter("node1", "docker swarm join-token --rotate worker");
    page.wait(2);
    let lab = page.worker.lab.playthrough();
    let token = lab.player().fill("{worker_token}", lab.workbench());
    assert!(format!("{:?}", page.frame.lesson.as_ref().unwrap().solution).contains(&token));
}

#[test]
fn show_me_keeps_a_guess_although_the_solution_answers_after_the_step_has_passed() {
    let mut page = Page::of(&super::begun("replicas-e-scale.md", 1));
    page.give(ToWorker::Answer { id: "p1".into(), value: "cheio".into() });
    page.show_me();
    page.wait(30);
    let step = &page.frame.lesson.as_ref().unwrap().view.steps[0];
    assert!(step.passed);
    assert_eq!(step.asks[0].1.as_deref(), Some("cheio"));
}
