//! A request's result is shown as present only while a fresh request gets it too.

use super::narration::{check_present, cluster};
use super::{Page, begun};
use api::SECOND_US;
use lab::request_trace::{Scheme, Seen};
use lesson::story::Story;
use terminal::{Browse, WorkbenchInput};
use wire::{ToWorker, Todo};

/// Longer than a repetition's pause after this much calm.
const SETTLE_S: u64 = 30;

impl Page {
    fn present_result(&self) -> Option<&Story> {
        let newest = self.frame.requests.first()?;
        (Some(newest.id) > self.frame.last_past_request).then_some(newest)
    }

    fn browse(&mut self, address: &str) {
        self.give(ToWorker::Input(WorkbenchInput::Browse(Browse::Open(address.to_owned()))));
        self.wait(4);
    }

    /// What the browser gets on a copy of the lab.
    fn fresh_result(&self, story: &Story) -> Seen {
        let mut workbench = self.worker.lab.workbench().clone();
        let scheme = if story.asked.scheme == Scheme::Http { "http://" } else { "" };
        workbench
            .input(WorkbenchInput::Browse(Browse::Open(format!("{scheme}{}", story.address()))));
        loop {
            workbench.advance(SECOND_US);
            let seen =
                workbench.lab().watched_requests().next_back().unwrap().seen(workbench.now());
            if seen != Seen::Waiting {
                return seen;
            }
        }
    }

    fn carry_out(&mut self, todo: &Todo) {
        let last = self.frame.view.machines.iter().rfind(|own| own.powered).unwrap().name.clone();
        if let Todo::Command { machine, line } = todo {
            self.enter(machine, line);
        } else if let Todo::Words(words) = todo {
            self.enter(&last, words);
        } else if let Todo::Wait(seconds) = todo {
            self.wait(*seconds);
        }
        while self.worker.lab.workbench().any_busy() {
            self.wait(1);
        }
    }
}

/// Opens the incident's site and repairs it. Gives the numbers of present and past results.
fn repair(file: &str) -> [usize; 2] {
    let mut page = Page::of(&begun(file, 1));
    let lesson = page.frame.lesson.clone().unwrap();
    let text = format!("{:?}", lesson.step().unwrap().body);
    let start = text.find("https://").or_else(|| text.find("http://"));
    let address = text[start.unwrap_or_else(|| panic!("{file} names no site"))..].split('"').next();
    let (address, [mut present, mut past]) = (address.unwrap(), [0, 0]);
    for todo in &lesson.solution {
        if page.present_result().is_none_or(|story| story.client_at.is_some()) {
            page.browse(address);
        }
        page.carry_out(todo);
        page.wait(SETTLE_S);
        let scene = format!("{file}, {todo:?}");
        check_present(&page, &scene);
        match page.present_result() {
            Some(story) if story.client_at.is_none() && story.seen != Seen::Waiting => {
                assert_eq!(story.seen, page.fresh_result(story), "{scene}");
                present += 1;
            }
            Some(_) => {}
            None => past += 1,
        }
    }
    [present, past]
}

#[test]
fn in_every_incident_what_is_shown_as_present_is_so() {
    let incidents =
        course::lessons().map(|(file, _)| file).filter(|file| course::is_incident(file));
    for file in test_support::sweep::sample(1, incidents) {
        let [present, past] = repair(file);
        println!("{file}: {present} present, {past} past");
        assert!(present > 0, "{file}");
    }
}

#[test]
fn a_result_outlasts_looking_around_but_not_a_repair_that_the_swarm_cannot_see() {
    let mut page = cluster(1, 0);
    let name = page.frame.view.machines[0].name.clone();
    page.run_on(
        &name,
        "mkdir site; docker run -d -p 80:80 -v $PWD/site:/usr/share/nginx/html nginx",
    );
    page.wait(5);
    page.run_on(&name, "curl localhost/a.html");
    page.run_on(&name, "docker ps");
    page.wait(10);
    assert_eq!(page.present_result().unwrap().seen, Seen::Status(404));
    page.run_on(&name, "echo oi > site/a.html");
    page.wait(2);
    assert!(page.present_result().is_none());
    page.run_on(&name, "curl localhost/a.html");
    page.wait(10);
    assert_eq!(page.present_result().unwrap().seen, Seen::Status(200));
}

#[test]
fn a_result_that_cannot_be_repeated_is_past_after_the_next_command() {
    let mut page = cluster(1, 0);
    let name = page.frame.view.machines[0].name.clone();
    page.run_on(&name, "docker run -d -p 80:80 nginx; sleep 3");
    page.run_on(&name, "curl -d a=b localhost");
    page.wait(10);
    assert!(page.present_result().is_some());
    page.run_on(&name, "true");
    page.wait(2);
    assert!(page.present_result().is_none());
}
