//! Six kinds of detours that fit any lesson. They are made of its own lines and machines.

use super::student::Student;
use lesson::Step;
use lesson::script::transcript::{Action, Entry, Verb};
use lesson::work::UserInput;
use terminal::WorkbenchInput;

/// Takes a detour, or does nothing where the lab has no such detour.
type Detour = fn(&mut Student) -> Option<()>;

const DETOURS: [(&str, Detour); 6] = [
    ("a later step early", later_step),
    ("something made again", made_again),
    ("another name", another_name),
    ("a machine off", machine_off),
    ("a node leaves", node_leaves),
    ("Ctrl+C", interrupt),
];

/// The commands that make something with a name, and those that remove it.
const MAKERS: [(&str, &str); 7] = [
    ("service create", "service rm"),
    ("stack deploy", "stack rm"),
    ("run", "rm -f"),
    ("network create", "network rm"),
    ("volume create", "volume rm"),
    ("secret create", "secret rm"),
    ("config create", "config rm"),
];

/// A line of the lesson, with its references filled in.
#[derive(Clone)]
struct Line {
    machine: String,
    text: String,
}

impl Line {
    fn with_text(&self, text: String) -> Action {
        Action::Command { machine: self.machine.clone(), text }
    }

    /// The name of what the line makes, and the command that removes that.
    fn makes(&self) -> Option<(String, &'static str)> {
        let words = self.text.split_whitespace().skip_while(|word| *word != "docker");
        let parts = docker::parts(&Vec::from_iter(words.map(str::to_owned)))?;
        let (_, removal) = MAKERS.iter().find(|(maker, _)| *maker == parts.command)?;
        let name = match parts.command {
            "service create" | "run" => {
                parts.flags.into_iter().find(|own| own.long == "name")?.value
            }
            _ => parts.args.into_iter().next(),
        };
        Some((name?, removal))
    }
}

/// Takes one of the detours that the lab has now.
pub(crate) fn take_any(student: &mut Student) {
    let mut left = DETOURS.to_vec();
    while !left.is_empty() {
        let (name, detour) = left.swap_remove(student.roll(left.len()));
        student.diary.push(format!("{name}, in step {}", student.player().current() + 1));
        if detour(student).is_some() {
            return student.pause();
        }
        student.diary.pop();
    }
}

fn solution(step: &Step) -> &[Entry] {
    step.solutions.first().map_or(&[], |way| &way.entries)
}

/// The commands among these entries that can be typed now.
fn lines<'e>(student: &Student, entries: impl IntoIterator<Item = &'e Entry>) -> Vec<Line> {
    let mut lines = Vec::new();
    for entry in entries {
        let Action::Command { machine, text } = &entry.action else { continue };
        let [machine, text] =
            [machine, text].map(|own| student.player().fill(own, student.workbench()));
        if student.workbench().terminal(&machine).is_some_and(|terminal| !terminal.off) {
            lines.push(Line { machine, text });
        }
    }
    lines
}

fn later_step(student: &mut Student) -> Option<()> {
    let later = student.player().lesson().steps.iter().skip(student.player().current() + 1);
    let ways = later.map(|step| lines(student, solution(step))).filter(|way| !way.is_empty());
    let way = student.choose(ways.collect())?;
    for line in &way[..=student.roll(way.len())] {
        student.carry_out(&line.with_text(line.text.clone()));
    }
    Some(())
}

fn made_again(student: &mut Student) -> Option<()> {
    let lesson = student.player().lesson();
    let passed = lesson.steps[..student.player().current()].iter().flat_map(solution);
    let mut makers = lines(student, lesson.setup.entries.iter().chain(passed));
    makers.retain(|line| line.makes().is_some());
    let line = student.choose(makers)?;
    let (name, removal) = line.makes()?;
    student.carry_out(&line.with_text(format!("docker {removal} {name}")));
    student.pause();
    student.carry_out(&line.with_text(line.text.clone()));
    Some(())
}

fn another_name(student: &mut Student) -> Option<()> {
    let way = lines(student, solution(student.player().step()?));
    let place = way.iter().position(|line| line.makes().is_some())?;
    for line in &way[..place] {
        student.carry_out(&line.with_text(line.text.clone()));
    }
    let (name, _) = way[place].makes()?;
    let text = format!("{} ", way[place].text).replacen(&format!(" {name} "), " meu ", 1);
    student.carry_out(&way[place].with_text(text));
    Some(())
}

fn machine_off(student: &mut Student) -> Option<()> {
    let running = student.workbench().view().machines.iter().filter(|machine| machine.powered);
    let machine = student.choose(running.map(|machine| machine.name.clone()).collect())?;
    student.carry_out(&Action::Verb(Verb::PowerOff(machine)));
    Some(())
}

fn node_leaves(student: &mut Student) -> Option<()> {
    let machines = student.workbench().view().machines.iter();
    let members = machines.filter(|machine| machine.powered && machine.node_id.is_some());
    let machine = student.choose(members.map(|machine| machine.name.clone()).collect())?;
    student.carry_out(&Action::Command { machine, text: "docker swarm leave --force".into() });
    Some(())
}

/// Breaks a command of the solution off. One that names an address hangs, because of a slip in it.
fn interrupt(student: &mut Student) -> Option<()> {
    let mut way = lines(student, solution(student.player().step()?));
    way.truncate(1 + student.roll(way.len().max(1)));
    let Line { machine, text } = way.pop()?;
    for line in way {
        student.carry_out(&line.with_text(line.text.clone()));
    }
    let line = text.replace("192.168.0.13", "192.168.0.31");
    student.diary.push(format!("    {machine}: {line} ^C"));
    student
        .history
        .act(UserInput::Workbench(WorkbenchInput::Line { machine: machine.clone(), line }));
    let ms = 200 + student.roll(2000) as u64;
    student.history.wait(ms * 1000);
    student.history.act(UserInput::Workbench(WorkbenchInput::Interrupt { machine }));
    Some(())
}
