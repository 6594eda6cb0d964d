//! Judges a drill: the `next` lines below a `ran` line are played in order, in one copy of the lab.
//!
//! A drill may live through many minutes, so it runs only when the learner asks for it with the
//! command that the `ran` names. Its result stands until a command changes something.

use crate::checks::condition::{Condition, Drill, Line, Where};
use crate::checks::during::Request;
use crate::checks::environment::Page;
use crate::checks::eval::CheckContext;
use crate::checks::trial::Tried;
use locale::say;
use rehearsal::traffic::{PATIENCE_US, Traffic};
use terminal::{FinishedLine, Workbench, WorkbenchInput};

/// The interval between two requests of a `keep` line.
const TICK_US: u64 = 1_000_000;

/// The interval between two looks at a condition.
const PAUSE_US: u64 = 2_000_000;

/// The longest time that a command may take.
const COMMAND_US: u64 = 300_000_000;

/// The number of the step's last command that asks for the drill, unless a change has followed it.
pub(crate) fn request(line: &Line, scene: &CheckContext<'_>) -> Option<usize> {
    let changes = scene.done.last()?.changes;
    let mut recent = scene.done.iter().enumerate().rev().take_while(|it| it.1.changes == changes);
    recent.find_map(|(number, done)| {
        let alone = CheckContext { done: std::slice::from_ref(done), ..*scene };
        holds(line, &alone).then_some(number)
    })
}

/// Runs the drill of a line; none outside a lab.
pub(super) fn run(line: &Line, drill: &Drill, scene: &CheckContext<'_>) -> Option<Tried> {
    if request(line, scene).is_none() {
        return Some(Tried::Stopped(scene.fill(&drill.invitation)));
    }
    let mut play = Play { workbench: scene.world.workbench()?.clone(), scene, visitor: None };
    // The result must not depend on what the terminals are in the middle of.
    play.workbench.input(WorkbenchInput::Tidy);
    let played = drill.stages.iter().try_for_each(|stage| play.stage(stage));
    Some(match played.and_then(|()| play.end_visits()) {
        Ok(()) => Tried::Afterwards(true),
        Err(why) => Tried::Stopped(why),
    })
}

fn holds(line: &Line, scene: &CheckContext<'_>) -> bool {
    line.conditions.iter().any(|condition| scene.judge(condition) == Some(true))
}

/// What the learner is told of a stage that has failed.
fn objection(stage: &Line, scene: &CheckContext<'_>) -> String {
    scene.fill(if stage.message.is_empty() { &stage.source } else { &stage.message })
}

/// A drill under way. An error is the message with which it stops.
struct Play<'a> {
    workbench: Workbench,
    scene: &'a CheckContext<'a>,
    /// The requests of the latest `keep` line.
    visitor: Option<(&'a Line, Traffic<Request<'a>>)>,
}

impl<'a> Play<'a> {
    fn stage(&mut self, stage: &'a Line) -> Result<(), String> {
        let scene = self.scene;
        let failure = || objection(stage, scene);
        match stage.conditions.as_slice() {
            [Condition::Ran { glob, on: Some(on), failing }] => {
                let machine = self.first_machine(on).ok_or_else(failure)?;
                let line = scene.value(glob).ok_or_else(failure)?;
                let ended = self.type_line(&machine, line)?.ok_or_else(failure)?;
                // The learner cannot see the copy's terminal.
                match ended.screen.trim().lines().last().filter(|_| !failing) {
                    _ if (ended.exit != 0) == *failing => Ok(()),
                    Some(why) => {
                        Err([failure(), say!(scene.language => "coach.failed", why)].join(" "))
                    }
                    None => Err(failure()),
                }
            }
            [Condition::Http { at, port, path, cmp, wanted, .. }] if stage.mode.keep => {
                let page = Page::new(at, *port, path);
                let request = Request { scene, page, cmp: *cmp, wanted };
                let host = self.first_machine(at).ok_or_else(failure)?;
                self.end_visits()?;
                self.visitor = Some((stage, Traffic::new(request, host, TICK_US)));
                Ok(())
            }
            _ => self.await_condition(stage),
        }
    }

    fn first_machine(&self, at: &Where) -> Option<String> {
        let now = CheckContext { world: &self.workbench, ..*self.scene };
        now.asked(at).first().map(|name| (*name).to_owned())
    }

    /// Types a line and waits for its end; none if that does not come.
    fn type_line(&mut self, machine: &str, line: String) -> Result<Option<FinishedLine>, String> {
        let (_earlier, since) = (self.workbench.take_lines(), self.workbench.now());
        self.workbench.input(WorkbenchInput::Line { machine: machine.to_owned(), line });
        while self.workbench.busy(machine) && self.workbench.now().since_us(since) < COMMAND_US {
            self.wait(TICK_US)?;
        }
        Ok(self.workbench.take_lines().into_iter().rfind(|line| line.terminal == machine))
    }

    /// Here `within` is a deadline for the condition to begin to hold.
    fn await_condition(&mut self, stage: &Line) -> Result<(), String> {
        let [within_us, stable_us] =
            [stage.mode.within_ms, stage.mode.stable_ms].map(|ms| ms.unwrap_or(0) * 1000);
        let (since, mut held_since) = (self.workbench.now(), None);
        loop {
            let now = self.workbench.now();
            let is_true = holds(stage, &CheckContext { world: &self.workbench, ..*self.scene });
            held_since = held_since.or(Some(now)).filter(|_| is_true);
            match held_since {
                Some(then) if now.since_us(then) >= stable_us => return Ok(()),
                None if now.since_us(since) >= within_us => {
                    return Err(objection(stage, self.scene));
                }
                Some(_) | None => self.wait(PAUSE_US)?,
            }
        }
    }

    /// Waits for the requests that are still under way, since they may yet be lost.
    fn end_visits(&mut self) -> Result<(), String> {
        self.wait(if self.visitor.is_some() { PATIENCE_US } else { 0 })
    }

    /// Lets time pass, until the first lost request at most.
    fn wait(&mut self, us: u64) -> Result<(), String> {
        for _ in 0..us / TICK_US {
            if let Some((_, traffic)) = &mut self.visitor {
                traffic.send(&mut self.workbench);
            }
            self.workbench.advance(TICK_US);
            let replies = self.workbench.take_replies();
            if let Some((stage, traffic)) = &mut self.visitor {
                traffic.hear(&replies, self.workbench.now());
                if traffic.lost > 0 {
                    return Err(objection(stage, self.scene));
                }
            }
        }
        Ok(())
    }
}
