//! Finds terminals that wait without the learner knowing why. No command ends there, so no attempt
//! comes that feedback could answer.

use super::diagnosis::{Diagnosis, Kind};
use super::reason::hides_request;
use super::{Coach, Ground};
use crate::explanations::waiting::{why_it_hangs, with_way_out};
use crate::player::judge::Judge;
use api::{Note, Words, note};
use lab::MachineView;
use terminal::{Workbench, command_line};

/// An application has held a terminal for so long that one looks for the prompt.
const HELD_US: u64 = 10_000_000;

/// A terminal that waits.
pub(crate) struct Wait {
    /// Tells this wait from a later one.
    key: String,
    why: Note,
}

impl Coach {
    /// The first terminal that waits. `after_interrupt` gives the mistake that would be named after
    /// Ctrl+C in a terminal.
    pub(crate) fn find_wait(
        &self,
        judge: &Judge,
        workbench: &Workbench,
        after_interrupt: &dyn Fn(&str) -> Option<String>,
    ) -> Option<Wait> {
        workbench.view().machines.iter().find_map(|machine| {
            let name = &machine.name;
            if let Some(text) = workbench.unfinished(name).filter(|text| open_quote(text)) {
                let text = text.lines().next().unwrap_or_default();
                let why = note!("coach.waiting.open-quote", machine = name);
                return Some(Wait { key: format!("{name} {text}"), why });
            }
            if let Some(text) = workbench.unfinished(name).filter(|text| lacks_semicolon(text)) {
                let why = note!("coach.waiting.open-loop", machine = name);
                return Some(Wait { key: format!("{name} {text}"), why });
            }
            let (line, since) = workbench.running(name)?;
            let may_tell = |_: &Note| !judge.is_exam() && !hides_request(judge, workbench, name);
            if let Some(why) = why_it_hangs(workbench, name).filter(may_tell) {
                let key = format!("{name} {}", since.0);
                let new = self.told_wait.as_ref() != Some(&key);
                let own = new.then(|| after_interrupt(name)).flatten();
                let why = with_way_out(own.map_or(Words::Phrase(why), Words::Typed));
                return Some(Wait { key, why });
            }
            let held = workbench.now().since_us(since) >= HELD_US && alone(machine) && holds(line);
            held.then(|| {
                let why = note!("coach.waiting.attached", machine = name);
                Wait { key: format!("{name} {}", since.0), why }
            })
        })
    }

    /// Tells, once each time, what a terminal waits for. Whether a message came or went.
    pub(crate) fn tell_wait(
        &mut self,
        wait: Option<Wait>,
        judge: &Judge,
        workbench: &Workbench,
    ) -> bool {
        let (key, why) = wait.map(|wait| (wait.key, wait.why)).unzip();
        if self.told_wait == key {
            return false;
        }
        self.told_wait = key;
        let Some(why) = why else { return self.drop_groundless(judge, workbench) };
        self.say(judge, workbench, Diagnosis::phrase(Kind::Error, why), true);
        self.ground = Some(Ground::of_terminal());
        true
    }
}

/// Whether a line runs a container in front, for nobody to type into.
fn holds(line: &str) -> bool {
    let mut all =
        command_line::outermost(line).into_iter().filter_map(|it| docker::parts(&it.words));
    let is_aside = |flag: &docker::GivenFlag| ["detach", "interactive", "tty"].contains(&flag.long);
    all.any(|parts| parts.command == "run" && !parts.flags.iter().any(is_aside))
}

/// Whether a container runs there that no task asked for.
fn alone(machine: &MachineView) -> bool {
    machine
        .containers
        .iter()
        .any(|c| c.task.is_none() && c.started.is_some() && c.finished.is_none())
}

/// Whether a loop's last word was read as one of its command's.
fn lacks_semicolon(text: &str) -> bool {
    let last = command_line::outermost(text).pop();
    last.is_some_and(|command| command.written(text).last() == Some(&"done"))
}

fn open_quote(text: &str) -> bool {
    terminal::sh::Outline::of(text).ends_in_quotes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quote_is_open_until_its_own_kind_closes_it() {
        for open in ["echo \"a", "echo 'a\"", "echo \"it's", "printf 'a\\'; echo '"] {
            assert!(open_quote(open), "{open}");
        }
        for closed in ["echo \\", "echo \"it's\" \\", "cat <<E\nit's", "echo \\\"", "a 'b' \"c\""] {
            assert!(!open_quote(closed), "{closed}");
        }
    }

    #[test]
    fn a_loop_ends_behind_a_semicolon() {
        assert!(lacks_semicolon("for i in 1 2; do echo $i done"));
        assert!(!lacks_semicolon("for i in 1 2; do for k in 3; do echo $i; done"));
        assert!(!lacks_semicolon("for i in 1 2; do"));
    }

    #[test]
    fn only_an_application_in_front_holds_a_terminal() {
        assert!(holds("docker run -p 80:80 nginx"));
        assert!(holds("docker container run nginx"));
        assert!(!holds("docker run -dp 80:80 nginx"));
        assert!(!holds("docker run -it alpine sh"));
        assert!(!holds("docker service create nginx"));
    }
}
