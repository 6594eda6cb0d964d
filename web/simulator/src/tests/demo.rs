//! The first lesson's demonstration agrees with Docker, comes to rest, and leaves a lesson that can
//! still be finished.

use super::{Page, begun};
use lab::Fault;
use terminal::WorkbenchInput;
use wire::{DemoStage, ToWorker};

impl Page {
    fn first_visit() -> Self {
        let mut page = Self::of(&begun(course::ENTRANCE, 1));
        page.wait(3);
        page
    }

    fn power_off(&mut self, machine: &str) {
        self.give(ToWorker::Input(WorkbenchInput::Fault(Fault::PowerOff(machine.into()))));
    }

    fn demo_stage(&self) -> Option<DemoStage> {
        Some(self.frame.demo.as_ref()?.stage.clone())
    }

    /// The number of customers, and of the lost ones.
    fn customers(&self) -> (usize, usize) {
        let strip = &self.frame.traffic.as_ref().unwrap().latest;
        (strip.visits.len(), strip.lost())
    }

    /// Each stage of the repair, and the real milliseconds that it all takes.
    fn watch_repair(&mut self) -> (Vec<DemoStage>, u32) {
        let (mut stages, mut ms) = (Vec::from_iter(self.demo_stage()), 0);
        while stages.last().is_some_and(DemoStage::is_repairing) && ms < 60_000 {
            self.give(ToWorker::Auto(20));
            ms += 20;
            stages.extend(self.demo_stage());
            stages.dedup();
        }
        (stages, ms)
    }

    fn output_of(&mut self, line: &str) -> String {
        self.enter("node1", line);
        self.wait(1);
        let (_, terminal) = &self.frame.terminals[0];
        format!("{:?}", terminal.blocks.last().unwrap())
    }
}

#[test]
fn the_demo_tells_the_failure_the_move_and_the_recovery_within_ten_seconds() {
    let mut page = Page::first_visit();
    let demo = page.frame.demo.clone().unwrap();
    assert_eq!((&*demo.machine, demo.copies, demo.stage), ("node4", 3, DemoStage::Calm));
    assert!(matches!(page.customers(), (5.., 0)));
    let before = page.frame.now;
    page.power_off("node4");
    let (stages, ms) = page.watch_repair();
    let [DemoStage::Failing, DemoStage::Moving { to }, DemoStage::Recovered { seconds }] =
        &stages[..]
    else {
        panic!("{stages:?}");
    };
    assert!(ms < 10_000, "{ms} ms");
    assert!(page.frame.now.since_us(before).abs_diff(seconds * 1_000_000) < 1_200_000);
    let (all, lost) = page.customers();
    assert!(lost > 0 && lost * 3 <= all, "{lost} of {all}");
    page.wait(20);
    assert_eq!(page.customers().1, lost);
    let running = "docker service ps site -f desired-state=running --format '{{.Name}}@{{.Node}}'";
    assert!(page.output_of(running).contains(&format!("site.2@{to}")));
    assert!(page.frame.demo.is_none() && page.frame.traffic.is_none());
}

#[test]
fn an_abandoned_demo_rests_until_its_button_or_another_visit() {
    let mut page = Page::first_visit();
    page.wait(40);
    let (all, _) = page.customers();
    page.wait(60);
    assert_eq!((page.customers(), page.stored.inputs.len()), ((all, 0), 0));
    assert!(Page::of(&page.stored).frame.traffic.unwrap().is_on);
    page.power_off("node4");
    page.watch_repair();
    assert!(page.customers().1 > 0);
    page.wait(40);
    assert!(!page.frame.traffic.as_ref().unwrap().is_on);
}

#[test]
fn the_demo_survives_a_reload_and_an_undo_but_no_other_change() {
    let mut page = Page::first_visit();
    page.power_off("node4");
    page.wait(2);
    assert_eq!(Page::of(&page.stored).demo_stage(), Some(DemoStage::Failing));
    page.give(ToWorker::Undo);
    assert_eq!(page.demo_stage(), Some(DemoStage::Calm));
    page.power_off("node2");
    assert!(page.frame.demo.is_none() && page.frame.traffic.is_none());
    assert_eq!(Page::of(&begun("jobs.md", 1)).demo_stage(), None);
}

#[test]
fn the_solutions_finish_the_lesson_after_the_demo_with_its_machine_off_or_on_again() {
    for is_on_again in test_support::sweep::sample(1, [false, true]) {
        let mut page = Page::first_visit();
        page.power_off("node4");
        page.watch_repair();
        if is_on_again {
            page.enter("node1", "ligar node4");
            page.wait(10);
        }
        for step in 0..5 {
            page.give(ToWorker::ShowMe);
            page.let_search();
            assert_eq!(page.frame.lesson.as_ref().unwrap().offer, None, "step {step}");
            (0..60).for_each(|_| page.wait(1));
            assert_eq!(page.frame.lesson.as_ref().unwrap().view.current, step + 1);
            page.give(ToWorker::TurnPage);
        }
    }
}
