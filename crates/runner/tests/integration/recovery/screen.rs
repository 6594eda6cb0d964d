//! What a student sees of their progress and reads in a message, found without the product's guide.

use super::student::Student;
use lesson::State;
use lesson::checks::condition::Kind;
use lesson::checks::facts::facts;
use terminal::command_line;

/// The ticks of the open step's list, and the objects of the lab.
pub(super) struct Progress {
    step: usize,
    ticks: Vec<String>,
    /// Each with its id and its name.
    objects: Vec<(String, String)>,
}

impl Progress {
    pub(super) fn of(student: &Student) -> Self {
        let view = student.player().view(student.workbench());
        let checks = view.steps.get(view.current).into_iter().flat_map(|step| &step.checks);
        let ticks = checks.filter(|check| check.is_listed && check.state == State::Met);
        let kinds = [Kind::Service, Kind::Container, Kind::Network];
        let all = kinds.into_iter().filter_map(|kind| facts(kind, student.workbench())).flatten();
        let objects = all.filter(|fact| fact.is_made_by_hand()).map(|fact| (fact.id, fact.name));
        Self {
            step: view.current,
            ticks: ticks.map(|check| check.text.clone()).collect(),
            objects: objects.collect(),
        }
    }

    /// The ticks that the student no longer has, and the missing objects of those made since
    /// `start`. A passed step has lost nothing.
    pub(super) fn lost_in(&self, student: &Student, start: &Self) -> Vec<String> {
        let now = Self::of(student);
        let has_manager = facts(Kind::Service, student.workbench()).is_some();
        let is_lost = |object| !now.objects.contains(object) && !start.objects.contains(object);
        let objects = self.objects.iter().filter(|object| has_manager && is_lost(*object));
        let ticks = self.ticks.iter().filter(|tick| !now.ticks.contains(tick));
        let lost = ticks.chain(objects.map(|(_, name)| name)).cloned();
        lost.filter(|_| now.step == self.step).collect()
    }
}

/// Whether a line has a fault or a command of Docker that changes something.
pub(super) fn is_change(line: &str) -> bool {
    command_line::commands(line).iter().any(|call| {
        let is_docker = call.words.first().is_some_and(|program| program == "docker");
        terminal::is_fault(&call.words) || is_docker && docker::changes_state(&call.words)
    })
}

/// The changes that a message writes as code, without those that the student's diary has.
pub(super) fn advised(message: &str, diary: &[String]) -> Vec<String> {
    let code = message.split('`').skip(1).step_by(2).filter(|code| is_change(code));
    let is_typed = |code: &&str| diary.iter().any(|typed| names_same_command(code, typed));
    code.filter(|code| !is_typed(code)).map(str::to_owned).collect()
}

/// Whether a text has the command of some advice, whatever its options are.
pub(super) fn names_same_command(advice: &str, text: &str) -> bool {
    text.contains(&command_line::name(&command_line::commands(advice)[0].words))
}
