//! A student who trusts the screen. After two slips in a step, or after doing its work in another
//! order, they do only what the screen names next.

use super::screen::{Progress, advised, names_same_command};
use super::student::Student;
use super::{detours, read};
use lesson::checks::condition::Kind;
use lesson::checks::facts::facts;
use lesson::playthrough::{Guidance, NextAction, Recovery};
use lesson::script::transcript::{Action, Entry, Transcript, Verb};
use lesson::{History, Playthrough, Script, Step};
use rayon::prelude::*;
use std::collections::BTreeSet;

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
    start: Progress,
    /// The commands that take progress away also from a student who makes no slip.
    costly: BTreeSet<usize>,
    /// The advice that was typed already.
    followed: Vec<String>,
    /// The machine of the last slip.
    machine: String,
}

/// What came of a look at the screen.
enum Turn {
    Typed,
    Recovered,
    NothingShown,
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
        Self {
            step: start.player().current(),
            start: Progress::of(&student),
            machine: start.workbench().view().machines[0].name.clone(),
            student,
            commands,
            work,
            is_wholly_guided,
            costly: BTreeSet::new(),
            followed: Vec::new(),
        }
    }

    fn has_passed(&self) -> bool {
        self.student.player().current() > self.step
    }

    /// Gives the lab the time that it has between two keys.
    fn guidance(&mut self) -> Guidance {
        let history = &mut self.student.history;
        while (history.is_trying_due_command() || history.is_search_urgent()) && history.search_on()
        {
        }
        history.guidance()
    }

    fn highlight(&mut self) -> Option<usize> {
        self.guidance().command()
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

    /// Gives the ticks and the objects that the command has taken away.
    fn type_command(&mut self, command: usize) -> Vec<String> {
        self.work_before(command);
        let before = Progress::of(&self.student);
        if !self.has_passed() {
            self.student.carry_out(&self.commands[command].clone());
            self.student.pause();
        }
        before.lost_in(&self.student, &self.start)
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
            if !self.type_command(command).is_empty() {
                self.costly.insert(command);
            }
        }
        Ok(())
    }

    /// Does what the screen names next, if that agrees with its message and hides no cost.
    fn take_turn(&mut self) -> Result<Turn, String> {
        let Guidance { message, action } = self.guidance();
        let message = message.map(|message| message.text).unwrap_or_default();
        let advice = advised(&message, &self.student.diary);
        let disagrees = |lines: &[String]| {
            let is_named = |advice| lines.iter().any(|line| names_same_command(advice, line));
            advice.first().is_some_and(|advice| !is_named(advice))
        };
        match action {
            Some(NextAction::Command(command)) if command < self.commands.len() => {
                let (_, line) = self.filled(command);
                let is_look = !super::screen::is_change(&line);
                if !is_look && disagrees(std::slice::from_ref(&line)) {
                    return Err(format!("`{line}` is highlighted beside: {message}"));
                }
                let lost = self.type_command(command);
                if !is_look && !lost.is_empty() && !self.costly.contains(&command) {
                    return Err(format!("the highlighted `{line}` has taken away {lost:?}"));
                }
                Ok(Turn::Typed)
            }
            Some(NextAction::Recover(offer)) => {
                let lines = Vec::from_iter(offer.repair().iter().map(|it| format!("{it:?}")));
                if disagrees(&lines) {
                    return Err(format!("{lines:?} are offered beside: {message}"));
                }
                self.recover(offer)
            }
            Some(NextAction::AskForRecovery) => {
                self.student.diary.push(format!("asks for the way back after: {message}"));
                self.student.history.ask_for_help();
                match self.guidance().action {
                    Some(NextAction::Recover(offer)) => self.recover(offer),
                    _ => Ok(Turn::Recovered),
                }
            }
            Some(NextAction::Command(_)) | None => Ok(self.follow(advice)),
        }
    }

    /// Types the commands of a message once, where the slip was made.
    fn follow(&mut self, mut advice: Vec<String>) -> Turn {
        advice.retain(|line| !self.followed.contains(line));
        for line in &advice {
            self.slip(&self.machine.clone(), line);
        }
        self.followed.extend(advice.iter().cloned());
        if advice.is_empty() { Turn::NothingShown } else { Turn::Recovered }
    }

    fn recover(&mut self, offer: Recovery) -> Result<Turn, String> {
        let (before, text) = (Progress::of(&self.student), offer.text.clone());
        let is_repair = !offer.repair().is_empty();
        self.student.follow(offer);
        let mut unsaid = before.lost_in(&self.student, &self.start);
        unsaid.retain(|lost| is_repair && !text.contains(lost));
        if !unsaid.is_empty() {
            return Err(format!("the repair has taken away {unsaid:?} after: {text}"));
        }
        self.student.reach(self.step);
        Ok(Turn::Recovered)
    }

    /// Follows the screen until the step passes.
    fn trust(&mut self) -> Result<(), String> {
        let (mut has_typed, mut has_waited) = (false, false);
        for _ in 0..MAX_TURNS {
            let offers = self.student.offers.len();
            if self.has_passed() {
                return Ok(());
            }
            match self.take_turn()? {
                Turn::NothingShown if has_waited => return self.finish_alone(),
                Turn::NothingShown => {
                    self.work_before(self.commands.len());
                    self.student.wait_for(self.step);
                    has_waited = true;
                    continue;
                }
                Turn::Typed => has_typed = true,
                Turn::Recovered => {}
            }
            let blocked = self.student.offers.get(offers).and_then(|offer| offer.blocked);
            if has_typed && self.is_wholly_guided && blocked == Some(self.step) {
                return Err("a highlight has led to a dead end".into());
            }
            has_typed &= self.student.offers.len() == offers && self.followed.is_empty();
            has_waited = false;
        }
        Err("the screen leads in circles".into())
    }

    /// The screen names nothing, so the step must be no dead end, and the solution must pass it.
    fn finish_alone(&mut self) -> Result<(), String> {
        self.student.history.ask_for_help();
        if let Some(NextAction::Recover(offer)) = self.guidance().action
            && offer.blocked == Some(self.step)
        {
            return Err(format!("a dead end has no offer until help is asked: {}", offer.text));
        }
        self.student.reach(self.step + 1).then_some(()).ok_or("the step does not pass".into())
    }

    /// Plays the solution with one change postponed, which leaves a partial repair behind.
    fn work_out_of_order(&mut self) -> Option<()> {
        let mut entries = self.student.player().step()?.solutions[0].entries.clone();
        let changes = (0..entries.len()).filter(|place| match &entries[*place].action {
            Action::Command { text, .. } => super::screen::is_change(text),
            Action::Answer { .. } | Action::Verb(_) => false,
        });
        let mut changes = Vec::from_iter(changes);
        changes.pop();
        let postponed = entries.remove(self.student.choose(changes)?);
        entries.push(postponed);
        for Entry { action, .. } in entries {
            if !self.has_passed() {
                self.student.carry_out(&action);
                self.student.history.wait(3 * api::SECOND_US);
            }
        }
        self.student.pause();
        Some(())
    }

    /// Makes a slip, follows the screen for a while, and makes any other.
    fn slip_twice(&mut self, first: Slip, due: usize) -> Option<Result<(), String>> {
        first(self, due)?;
        for _ in 0..self.student.roll(3) {
            if !self.has_passed()
                && let Err(failure) = self.take_turn()
            {
                return Some(Err(failure));
            }
        }
        if self.student.player().current() == self.step {
            let (title, second) = SLIPS[self.student.roll(SLIPS.len())];
            let due = self.highlight().unwrap_or(due).min(self.commands.len() - 1);
            self.student.diary.push(title.into());
            second(self, due);
        }
        Some(self.trust())
    }

    fn filled(&self, command: usize) -> (String, String) {
        let Action::Command { machine, text } = &self.commands[command] else { unreachable!() };
        let fill = |text| self.student.player().fill(text, self.student.workbench());
        (fill(machine), fill(text))
    }

    fn slip(&mut self, machine: &str, text: &str) {
        machine.clone_into(&mut self.machine);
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

/// The lab at the beginning of each step.
fn step_starts(file: &str, last: usize) -> Vec<Playthrough> {
    let lesson = read(file);
    let mut student = Student::new(History::new(Playthrough::new(&lesson, 1)), 1);
    let mut starts = Vec::new();
    for (place, step) in lesson.steps.iter().enumerate().take(last + 1) {
        if student.player().current() != place || lesson.is_exam() {
            continue;
        }
        starts.push(student.history.playthrough().clone());
        if place < last {
            student.solve(&step.solutions[0]);
        }
    }
    starts
}

#[derive(Default)]
struct Tally {
    steps: usize,
    runs: usize,
    repaired: usize,
    rewound: usize,
    failures: String,
}

impl Tally {
    fn note(&mut self, title: &str, reader: &Reader, result: Result<(), String>) {
        let offers = &reader.student.offers;
        let has_rewound = offers.iter().any(|offer| offer.repair().is_empty());
        self.runs += 1;
        self.rewound += usize::from(has_rewound);
        self.repaired += usize::from(!offers.is_empty() && !has_rewound);
        let Err(failure) = result else { return };
        let (id, step) = (&reader.student.player().lesson().id, reader.step + 1);
        let diary = reader.student.diary.join("\n  ");
        self.failures += &format!("{id}, step {step}, {title}: {failure}\n  {diary}\n");
    }
}

fn play_lesson(file: &str) -> Tally {
    let mut tally = Tally::default();
    for start in step_starts(file, usize::MAX - 1) {
        let seed = support::fnv(format!("{file} {}", start.player().current()).as_bytes());
        let seed = seed ^ test_support::sweep::Sweep::asked().seed as u64;
        let mut careful = Reader::new(&start, seed);
        tally.steps += 1;
        if !careful.commands.is_empty() {
            let result = careful.read_up_to(careful.commands.len()).and_then(|()| careful.trust());
            tally.note("no slip", &careful, result);
        }
        let new_reader = |number| Reader {
            costly: careful.costly.clone(),
            ..Reader::new(&start, seed ^ number)
        };
        let mut hasty = new_reader(0);
        if hasty.work_out_of_order().is_some() {
            // The work that the text describes in words was done, and is not done twice.
            hasty.work.iter_mut().for_each(|entries| entries.retain(is_answer));
            hasty.is_wholly_guided = false;
            let result = hasty.trust();
            tally.note("out of order", &hasty, result);
        }
        for (number, (title, slip)) in (1..).zip(SLIPS).filter(|_| !careful.commands.is_empty()) {
            let mut reader = new_reader(number);
            let due = reader.student.roll(reader.commands.len());
            if reader.read_up_to(due).is_err() || reader.has_passed() {
                continue;
            }
            reader.student.diary.push(title.into());
            if let Some(result) = reader.slip_twice(slip, due) {
                tally.note(title, &reader, result);
            }
        }
    }
    tally
}

#[test]
fn the_next_action_finishes_each_step_after_two_slips_and_undoes_no_progress() {
    let files = test_support::sweep::named(1, course::lessons().map(|(file, _)| file), |file| file);
    let tallies: Vec<Tally> = files.into_par_iter().map(play_lesson).collect();
    let sum = |count: fn(&Tally) -> usize| tallies.iter().map(count).sum::<usize>();
    println!(
        "{} steps, {} runs: {} needed a repair, and in {} a rewind was the only offer",
        sum(|it| it.steps),
        sum(|it| it.runs),
        sum(|it| it.repaired),
        sum(|it| it.rewound),
    );
    let failures = String::from_iter(tallies.iter().map(|tally| tally.failures.as_str()));
    assert!(sum(|it| it.runs) > 0 && failures.is_empty(), "{failures}");
}

#[test]
fn the_hour_keeps_the_backup_the_quorum_and_the_repair() {
    let starts = step_starts(HOUR, 20);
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
    let offer = election.student.history.recovery().unwrap();
    assert!(offer.button.contains("node5"), "{offer:?}");
    assert_eq!(election.trust(), Ok(()));

    let mut managers = at("mais-gerentes");
    managers.slip("node5", "docker swarm join --token {worker_token} 192.168.0.13:2377");
    managers.slip("node1", "docker node promote node5");
    assert_eq!(managers.highlight(), Some(2), "node5 cannot join twice");

    let mut repair = at("conserto");
    for line in [
        "sh colega.sh",
        "docker node update --availability active node2",
        "docker service scale site=4",
        "docker node update --availability active node3",
        "docker node promote node5",
    ] {
        repair.slip("node1", line);
        assert_ne!(repair.highlight(), Some(0), "the script is highlighted after {line}");
    }
}
