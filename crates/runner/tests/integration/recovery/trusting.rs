//! A student who trusts the screen: after a slip in a guided step, they type only what is
//! highlighted or offered.

use super::student::Student;
use super::{detours, read};
use lesson::checks::condition::Kind;
use lesson::checks::facts::facts;
use lesson::playthrough::Recovery;
use lesson::script::transcript::{Action, Entry, Transcript, Verb};
use lesson::{History, Playthrough, Script, Step};
use rayon::prelude::*;

const HOUR: &str = "servicos-em-uma-hora.md";
/// A student who needs more turns than this goes in circles.
const MAX_TURNS: usize = 25;

/// Makes a slip while this command of the text is due, or does nothing if the step has no such one.
type Slip = fn(&mut Reader, usize) -> Option<()>;

const SLIPS: [(&str, Slip); 4] = [
    ("wrong order", wrong_order),
    ("wrong machine", wrong_machine),
    ("removed object", removed_object),
    ("detour", |reader, _| {
        detours::take_any(&mut reader.student);
        Some(())
    }),
];

/// A student in one step, who knows its answers and does what its text says in words.
struct Reader {
    student: Student,
    step: usize,
    /// The commands of the text, as the solution fills their gaps.
    commands: Vec<Action>,
    /// What the solution has before each command, and after the last one.
    work: Vec<Vec<Entry>>,
    /// Whether that is only answers and waits.
    is_wholly_guided: bool,
}

fn is_command(shown: &Action, solved: &Action) -> bool {
    let (Action::Command { machine, text }, Action::Command { machine: own, text: line }) =
        (shown, solved)
    else {
        return false;
    };
    let is_same = text.split_whitespace().eq(line.split_whitespace());
    let fills_gap = text.split_once("___").is_some_and(|(start, _)| line.starts_with(start));
    machine == own && (is_same || fills_gap)
}

fn is_answer(entry: &Entry) -> bool {
    matches!(entry.action, Action::Answer { .. })
}

impl Reader {
    fn new(start: &Playthrough, seed: u64) -> Self {
        let step: &Step = start.player().step().unwrap();
        let (mut commands, mut work) = (Vec::new(), Vec::<Vec<Entry>>::new());
        let mut rest = step.solutions[0].entries.clone();
        for Entry { action, .. } in &step.console.entries {
            if !matches!(action, Action::Command { .. }) {
                continue;
            }
            let place = rest.iter().position(|entry| is_command(action, &entry.action));
            work.push(rest.drain(..place.unwrap_or(0)).collect());
            commands.push(place.map_or(action.clone(), |_| rest.remove(0).action));
        }
        work.push(rest);
        let student = Student::new(History::new(start.clone()), seed);
        let is_wait =
            |it: &Entry| matches!(it.action, Action::Verb(Verb::Wait { .. } | Verb::Settle));
        let is_wholly_guided = work.iter().flatten().all(|it| is_answer(it) || is_wait(it));
        Self { student, step: start.player().current(), commands, work, is_wholly_guided }
    }

    fn has_passed(&self) -> bool {
        self.student.player().current() > self.step
    }

    /// Gives the lab the time that it has between two keys.
    fn highlight(&mut self) -> Option<usize> {
        let history = &mut self.student.history;
        while (history.is_trying_due_command() || history.is_search_urgent()) && history.search_on()
        {
        }
        history.due_command()
    }

    fn offer(&self) -> Option<Recovery> {
        let offer = self.student.history.recovery();
        offer.filter(|offer| offer.blocked.is_none_or(|blocked| blocked == self.step))
    }

    /// Does once what precedes a command. An answer is given whenever it is due.
    fn work_before(&mut self, command: usize) {
        let earlier = self.work[..command].iter().flatten().filter(|entry| is_answer(entry));
        let mut entries = Vec::from_iter(earlier.cloned());
        let player = self.student.player();
        entries.retain(|entry| {
            matches!(&entry.action, Action::Answer { id, .. }
                if !player.answers().contains_key(id)
                    || player.is_wrong(id, self.student.workbench()))
        });
        entries.extend(self.work[command].iter().cloned());
        self.work[command].retain(is_answer);
        if !self.has_passed() {
            self.student.history.play(&mut Script::new(&Transcript { entries }));
        }
    }

    fn type_command(&mut self, command: usize) {
        self.work_before(command);
        if !self.has_passed() {
            self.student.carry_out(&self.commands[command].clone());
            self.student.pause();
        }
    }

    /// Types the first commands of the text, each of which must be highlighted in its turn.
    fn read_up_to(&mut self, end: usize) -> Result<(), String> {
        for command in 0..end {
            let highlight = self.highlight();
            if self.has_passed() {
                break;
            }
            if highlight != Some(command) {
                return Err(format!("without a slip, {highlight:?} is due instead of {command}"));
            }
            self.type_command(command);
        }
        Ok(())
    }

    /// Does only what is highlighted or offered, until the step passes.
    fn trust(&mut self) -> Result<(), String> {
        let (mut has_typed, mut has_waited) = (false, false);
        for _ in 0..MAX_TURNS {
            let highlight = self.highlight().filter(|command| *command < self.commands.len());
            if self.has_passed() {
                return Ok(());
            }
            if let Some(offer) = self.offer() {
                if has_typed && self.is_wholly_guided {
                    return Err(format!("a highlight has led to the offer: {}", offer.text));
                }
                self.student.follow(offer);
                self.student.reach(self.step);
            } else if let Some(command) = highlight {
                self.type_command(command);
                has_typed = true;
            } else if !has_waited {
                self.work_before(self.commands.len());
                self.student.wait_for(self.step);
                has_waited = true;
                continue;
            } else {
                break;
            }
            has_waited = false;
        }
        // Work that the text leaves to the student may have to be done again, with the solution.
        let is_done = !self.is_wholly_guided && self.student.reach(self.step + 1);
        if is_done { Ok(()) } else { Err("the step does not pass".into()) }
    }

    fn filled(&self, command: usize) -> (String, String) {
        let Action::Command { machine, text } = &self.commands[command] else { unreachable!() };
        let fill = |text| self.student.player().fill(text, self.student.workbench());
        (fill(machine), fill(text))
    }

    fn slip(&mut self, machine: &str, text: &str) {
        self.student.carry_out(&Action::Command { machine: machine.into(), text: text.into() });
        self.student.pause();
    }
}

fn wrong_order(reader: &mut Reader, due: usize) -> Option<()> {
    let later = reader.student.choose((due + 1..reader.commands.len()).collect())?;
    let (machine, text) = reader.filled(later);
    reader.student.workbench().terminal(&machine)?;
    reader.slip(&machine, &text);
    Some(())
}

fn wrong_machine(reader: &mut Reader, due: usize) -> Option<()> {
    let (machine, text) = reader.filled(due);
    let others = reader.student.workbench().view().machines.iter();
    let others = others.filter(|other| other.powered && other.name != machine);
    let other = reader.student.choose(others.map(|other| other.name.clone()).collect())?;
    reader.slip(&other, &text);
    Some(())
}

fn removed_object(reader: &mut Reader, _: usize) -> Option<()> {
    let workbench = reader.student.workbench();
    let leader = workbench.view().machines.iter().find(|own| own.leads).map_or("", |own| &own.name);
    let mut removals = Vec::new();
    for (kind, words) in
        [(Kind::Service, "service rm"), (Kind::Container, "rm -f"), (Kind::Network, "network rm")]
    {
        for fact in facts(kind, workbench).iter().flatten().filter(|fact| fact.is_made_by_hand()) {
            let machine = if fact.machine().is_empty() { leader } else { fact.machine() };
            removals.push((machine.to_owned(), format!("docker {words} {}", fact.name)));
        }
    }
    removals.retain(|(machine, _)| !machine.is_empty());
    let (machine, text) = reader.student.choose(removals)?;
    reader.slip(&machine, &text);
    Some(())
}

/// The lab at the beginning of each step whose text has commands.
fn guided_steps(file: &str, last: usize) -> Vec<Playthrough> {
    let lesson = read(file);
    let mut student = Student::new(History::new(Playthrough::new(&lesson, 1)), 1);
    let mut starts = Vec::new();
    for (place, step) in lesson.steps.iter().enumerate().take(last + 1) {
        if student.player().current() != place || lesson.is_exam() {
            continue;
        }
        if !step.console.entries.is_empty() {
            starts.push(student.history.playthrough().clone());
        }
        if place < last {
            student.solve(&step.solutions[0]);
        }
    }
    starts
}

#[derive(Default)]
struct Tally {
    steps: usize,
    slips: usize,
    repaired: usize,
    rewound: usize,
    failures: String,
}

impl Tally {
    fn note(&mut self, title: &str, reader: &Reader, result: Result<(), String>) {
        let Err(failure) = result else { return };
        let (id, step) = (&reader.student.player().lesson().id, reader.step + 1);
        let diary = reader.student.diary.join("\n  ");
        self.failures += &format!("{id}, step {step}, {title}: {failure}\n  {diary}\n");
    }
}

fn play_lesson(file: &str) -> Tally {
    let mut tally = Tally::default();
    for start in guided_steps(file, usize::MAX - 1) {
        let seed = support::fnv(format!("{file} {}", start.player().current()).as_bytes());
        let seed = seed ^ test_support::sweep::Sweep::asked().seed as u64;
        let mut careful = Reader::new(&start, seed);
        let result = careful.read_up_to(careful.commands.len()).and_then(|()| careful.trust());
        tally.steps += 1;
        tally.note("no slip", &careful, result);
        for (number, (title, slip)) in (1..).zip(SLIPS) {
            let mut reader = Reader::new(&start, seed ^ number);
            let due = reader.student.roll(reader.commands.len());
            if reader.read_up_to(due).is_err() || reader.has_passed() {
                continue;
            }
            reader.student.diary.push(title.into());
            if slip(&mut reader, due).is_none() {
                continue;
            }
            let result = reader.trust();
            tally.note(title, &reader, result);
            let offers = &reader.student.offers;
            let has_rewound = offers.iter().any(|offer| offer.repair().is_empty());
            tally.slips += 1;
            tally.rewound += usize::from(has_rewound);
            tally.repaired += usize::from(!offers.is_empty() && !has_rewound);
        }
    }
    tally
}

#[test]
fn the_highlight_and_the_offers_finish_each_guided_step_after_a_slip() {
    let files = test_support::sweep::named(1, course::lessons().map(|(file, _)| file), |file| file);
    let tallies: Vec<Tally> = files.into_par_iter().map(play_lesson).collect();
    let sum = |count: fn(&Tally) -> usize| tallies.iter().map(count).sum::<usize>();
    println!(
        "{} guided steps, {} slips: {} needed a repair, and in {} a rewind was the only offer",
        sum(|it| it.steps),
        sum(|it| it.slips),
        sum(|it| it.repaired),
        sum(|it| it.rewound),
    );
    let failures = String::from_iter(tallies.iter().map(|tally| tally.failures.as_str()));
    assert!(sum(|it| it.slips) > 0 && failures.is_empty(), "{failures}");
}

#[test]
fn the_hour_neither_skips_the_backup_nor_destroys_the_quorum() {
    let starts = guided_steps(HOUR, 11);
    let at = |id: &str| {
        let start = starts.iter().find(|start| start.player().step().unwrap().check.id == id);
        Reader::new(start.unwrap(), 1)
    };
    let mut backup = at("backup");
    for line in ["cp -r /var/lib/docker/swarm/ backup", "rm -r backup"] {
        backup.slip("node1", line);
    }
    backup.slip("node1", "systemctl stop docker.socket docker");
    assert_eq!(backup.highlight(), Some(1), "the copy is due");
    assert_eq!((backup.trust(), backup.student.offers.len()), (Ok(()), 0));

    let mut election = at("reeleicao");
    election.work_before(0);
    election.slip("node5", "docker swarm leave --force");
    assert_eq!(election.highlight(), None);
    let offer = election.offer().unwrap();
    assert!(offer.text.contains("node5") && offer.button.contains("node5"), "{offer:?}");
    assert_eq!(election.trust(), Ok(()));
}
