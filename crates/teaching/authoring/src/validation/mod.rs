//! Validates a lesson by playing it. Each step must be unmet at its start. Each solution must pass,
//! also with harmless commands added, but not without its last changes. Each wrong attempt must
//! fail and get feedback. Each transcript must match the lab's output, and each check line must be
//! needed. Cheats, undone steps, changed values, detours and early starts are tried too.

mod cause;
mod disturbances;
mod early;
mod early_start;
mod mutations;
mod needed;
mod origin;
mod run;
mod seeds;
mod shown;

pub use run::{Run, play};

use early_start::Unsettled;
use lesson::checks::condition::{Condition, Rule};
use lesson::format::ask::Ask;
use lesson::format::diagnostic::{Diagnostic, Findings, Severity};
use lesson::player::{Player, State};
use lesson::script::transcript::{Action, Entry, Transcript};
use lesson::work::UserInput;
use lesson::{Lesson, MessageFrom, Playthrough, Position, Step};
use locale::{Text, say, text};
use mutations::undoing::Change;
use needed::Needed;
use run::Solved;
use seeds::SeedOdds;
use support::Rc;
use terminal::Workbench;

/// With this word in its `free` line, a step of a mystery may be solved by a blind recipe.
pub(crate) const ANY_REPAIR: &str = "repair";

/// How long a validation waits for a step after a wrong way.
const WRONG_MS: u64 = 15_000;

const ENDLESS_SETUP: Text = text!("proof.endless-setup");

/// How much of a lesson is proven.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    /// Everything.
    Whole,
    /// Everything but the ways derived by rule: cheats, changed values, detours, spellings, haste.
    WithoutTricks,
    /// Like `WithoutTricks`, and without the further draws that look for luck.
    OneDraw,
    /// Only those ways.
    OnlyTricks,
    /// The lesson's checks were proven in its original. Every way is played and what is printed is
    /// compared, but no further draws and no variations of a way are tried.
    Translation,
}

/// Plays the whole lesson. Findings carry the lesson's own places.
#[must_use]
pub fn validate(file: &str, lesson: &Lesson) -> Vec<Diagnostic> {
    Validator::new(file, lesson, Extent::Whole).finish()
}

/// Like [`validate`], for the tricks in one draw.
#[must_use]
pub fn try_tricks(file: &str, lesson: &Lesson, seed: u64) -> Vec<Diagnostic> {
    let lesson = Lesson { seed: lesson.seed.or(Some(seed)), ..lesson.for_seed(seed) };
    let validator = Validator::new(file, &lesson, Extent::OnlyTricks);
    Validator { setups: Vec::new().into_iter(), ..validator }.finish()
}

/// Like [`try_tricks`], for the hasty student alone. A first solution that fails is reported too.
#[must_use]
pub fn try_haste(file: &str, lesson: &Lesson, seed: u64) -> Vec<Diagnostic> {
    let mut found = Findings::new(file);
    let (mut workbench, mut player) = Playthrough::new(lesson, seed).without_advice().into_parts();
    let mut unsettled: Option<Unsettled> = None;
    while let Some(step) = player.step()
        && let Some(way) = step.solutions.first()
    {
        let Some(solved) = solution(step, way, &workbench, &player, &mut found) else { break };
        if let Some(earlier) = unsettled {
            earlier.hurry_into(step, &solved, &mut found);
        }
        unsettled = Unsettled::of(&solved);
        Run { workbench, player, .. } = solved.run;
    }
    found.list().to_vec()
}

/// Where the validation of a step begins.
#[derive(Clone, Debug)]
struct Beginning {
    workbench: Workbench,
    player: Player,
    /// The step before it, if a hasty student can go on while that one is open.
    unsettled: Option<Unsettled>,
    /// What the earlier steps have set.
    changes: Vec<Change>,
}

/// Proves a lesson step by step, so that a page can do other things in between.
#[derive(Clone, Debug)]
pub struct Validator {
    file: String,
    /// The lesson in the setup that is being proven, and the seeds of the setups that follow.
    lesson: Rc<Lesson>,
    setups: std::vec::IntoIter<u64>,
    is_first_setup: bool,
    extent: Extent,
    /// Where the next step begins; `None` when nothing can be proven any more in this setup.
    at: Option<Beginning>,
    index: usize,
    /// The draws of a lesson that differs from learner to learner, until they are done.
    luck: Option<SeedOdds>,
    found: Vec<Diagnostic>,
}

impl Validator {
    /// Prepares the lesson's cluster.
    #[must_use]
    pub fn new(file: &str, lesson: &Lesson, extent: Extent) -> Self {
        let mut validator = Self {
            file: file.to_owned(),
            lesson: Rc::new(lesson.clone()),
            setups: lesson.setups().split_off(1).into_iter(),
            is_first_setup: true,
            extent,
            at: None,
            index: 0,
            luck: None,
            found: Vec::new(),
        };
        validator.prepare();
        let differs = lesson.seed.is_none() || !lesson.draws.is_empty();
        let draws = matches!(extent, Extent::Whole | Extent::WithoutTricks);
        validator.luck =
            (differs && draws && validator.at.is_some()).then(|| SeedOdds::new(lesson));
        validator
    }

    fn prepare(&mut self) {
        let mut found = Findings::new(&self.file);
        let (workbench, endless) = shown::setup(&self.lesson, &mut found);
        if let Some(place) = endless {
            found.error(place, "P208", ENDLESS_SETUP.read(), "");
        }
        let start = Playthrough::trial(workbench, Player::new(Rc::clone(&self.lesson)));
        free_points(start.clone(), &mut found);
        let (workbench, player) = start.into_parts();
        let beginning = Beginning { workbench, player, unsettled: None, changes: Vec::new() };
        self.at = (!found.has_errors()).then_some(beginning);
        self.index = 0;
        self.add(&found);
    }

    fn add(&mut self, found: &Findings) {
        match self.is_first_setup {
            true => self.found.extend_from_slice(found.list()),
            false => self.lesson.add_findings(&mut self.found, found.list().to_vec()),
        }
    }

    /// Proves all that is left, and gives the findings.
    #[must_use]
    pub fn finish(mut self) -> Vec<Diagnostic> {
        while self.step() {}
        self.found
    }

    /// The findings so far.
    #[must_use]
    pub fn found(&self) -> &[Diagnostic] {
        &self.found
    }

    /// Proves the next step, begins the next setup, or plays the next draw; `false` when nothing is
    /// left.
    pub fn step(&mut self) -> bool {
        let mut found = Findings::new(&self.file);
        if let Some((step, beginning)) = self.lesson.steps.get(self.index).zip(self.at.take()) {
            self.at = validate_step(step, self.index, beginning, self.extent, &mut found);
            self.index += 1;
            self.add(&found);
            return true;
        }
        if let Some(seed) = self.setups.next() {
            (self.lesson, self.is_first_setup) = (Rc::new(self.lesson.for_seed(seed)), false);
            self.prepare();
            return true;
        }
        let ends = self.found.iter().all(|found| found.code != "P209");
        let Some(luck) = self.luck.as_mut().filter(|_| ends) else { return false };
        if !luck.draw(&self.lesson) {
            luck.report(&mut found);
            self.found.extend_from_slice(found.list());
            self.luck = None;
        }
        true
    }
}

/// The steps of an exam that pass for a student who only skips those before them.
fn free_points(mut exam: Playthrough, found: &mut Findings) {
    while exam.player().lesson().is_exam() && !exam.player().finished() {
        let next = exam.player().current() + 1;
        exam.act(UserInput::Skip);
        let player = exam.player();
        for step in player.lesson().steps.get(next..player.current()).unwrap_or_default() {
            let message = say!("proof.free-point", step = step.check.id);
            found.warn(step.check.place, "W217", message, say!("proof.free-point.help"));
        }
    }
}

/// The ways through the open step that a validation holds to be right: its solutions, the first one
/// among harmless commands, and the other spellings of that one.
#[must_use]
pub fn right_ways(workbench: &Workbench, player: &Player) -> Vec<Transcript> {
    let Some(step) = player.step() else { return Vec::new() };
    let Some(first) = step.solutions.first() else { return Vec::new() };
    let solved = Solved::new(workbench, player, first, step.patience_ms());
    let ground = mutations::Ground { step, workbench, player, solved: &solved, others: &[] };
    let mut ways = step.solutions.clone();
    ways.push(with_noise(first, workbench));
    ways.extend(ground.spellings().into_iter().map(|(_, entries)| Transcript { entries }));
    ways
}

/// A way must still pass with harmless commands among its own.
fn among_noise(step: &Step, solved: &Solved<'_>, workbench: &Workbench, found: &mut Findings) {
    let noisy = solved.branch(&with_noise(solved.way, workbench), step.patience_ms());
    if noisy.passed.is_none() {
        let open = noisy.player.open_lines().first().and_then(|k| step.check.lines.get(*k));
        let message = say!("proof.noise");
        let help = say!("proof.noise.help");
        found.error(open.map_or(step.place, |line| line.place), "P207", message, help);
    }
}

/// Proves a step, and answers where the next one begins.
fn validate_step(
    step: &Step,
    index: usize,
    beginning: Beginning,
    extent: Extent,
    found: &mut Findings,
) -> Option<Beginning> {
    let Beginning { workbench, player, unsettled, mut changes } = beginning;
    if player.current() > index {
        let place = step.check.lines.first().map_or(step.place, |line| line.place);
        let message = say!("proof.met-at-start", step = step.check.id);
        found.error(place, "P201", message, say!("proof.met-at-start.help"));
        return Some(Beginning { workbench, player, unsettled: None, changes });
    }
    for (k, line) in step.check.lines.iter().enumerate() {
        if line.mode.keep && player.line(k, &workbench).0 == State::Broken {
            let message = say!("proof.broken-at-start");
            let help = say!("proof.broken-at-start.help");
            found.warn(line.place, "W214", message, help);
        }
    }
    let mut played =
        step.solutions.iter().map(|way| solution(step, way, &workbench, &player, found));
    let first = played.next().flatten();
    let others = Vec::from_iter(played.flatten());
    let solved = first?;
    if extent != Extent::OnlyTricks {
        validate_checks(step, &workbench, &player, &solved, extent, found);
    }
    let has_tricks = matches!(extent, Extent::Whole | Extent::OnlyTricks);
    if has_tricks && !found.has_errors() {
        let ground = mutations::Ground {
            step,
            workbench: &workbench,
            player: &player,
            solved: &solved,
            others: &others,
        };
        ground.try_tricks(found);
        ground.undo_earlier(&changes, found);
        changes.extend(ground.changes());
        if let Some(earlier) = unsettled {
            earlier.hurry_into(step, &solved, found);
        }
    }
    let unsettled = if has_tricks { Unsettled::of(&solved) } else { None };
    let mut run = solved.run;
    // each way of each later step is played from a copy
    run.player.forget_messages();
    Some(Beginning { workbench: run.workbench, player: run.player, unsettled, changes })
}

/// Holds a step's checks and its text against its wrong ways and variations of its solution.
fn validate_checks(
    step: &Step,
    workbench: &Workbench,
    player: &Player,
    solved: &Solved<'_>,
    extent: Extent,
    found: &mut Findings,
) {
    let Solved { way, run, .. } = solved;
    let is_translation = extent == Extent::Translation;
    let mut needed = Needed::new(workbench, player, solved);
    let known = found.list().len();
    wrong_ways(step, player.current(), solved, &mut needed, found);
    if !is_translation {
        no_detour(step, way, run, &mut needed, found);
        among_noise(step, solved, workbench, found);
    }
    par(step, run, found);
    shown::console(step, player, solved, found);
    if found.list().len() == known && !is_translation {
        needed.see(run, way, step.patience_ms());
        needed.leave_out(way, step.patience_ms());
        needed.after_mishaps(way, step.patience_ms());
        needed.with_other_values(step.patience_ms());
        for line in needed.redundant() {
            let message = say!("proof.redundant-line", claim = line.source);
            found.warn(line.place, "W208", message, say!("proof.redundant-line.help"));
        }
    }
    held_all_along(step, player, run, found);
    early_ticks(step, player, run, found);
}

/// Plays a solution, and gives it back if it passes.
fn solution<'s>(
    step: &Step,
    way: &'s Transcript,
    workbench: &Workbench,
    player: &'s Player,
    found: &mut Findings,
) -> Option<Solved<'s>> {
    let solved = Solved::new(workbench, player, way, step.patience_ms());
    let run = &solved.run;
    if let Some(place) = run.endless {
        endless_line(place, found);
        return None;
    }
    if run.passed.is_none() {
        let failed = run.seen.ended.iter().find(|ended| ended.failed(step));
        let early = failed.and_then(|ended| early::cause(step, &solved, ended));
        let (place, why, help) =
            early.unwrap_or_else(|| cause::of(step, way, (workbench, player), run));
        let message = say!("proof.solution-fails", step = step.check.id, why);
        // The coach's rules about a command's form stay silent on a solution's own lines.
        let scene = run.player.scene(&run.workbench, 0);
        let applies =
            |rule: &Rule| rule.when.iter().all(|condition| scene.judge(condition) == Some(true));
        let foreseen = run.messages.iter().any(|said| said.from == MessageFrom::Rule)
            || step.feedback.iter().any(applies);
        match way.entries.first().filter(|_| foreseen && step.solutions.len() > 1) {
            Some(first) => {
                let help = say!("proof.solution-fails.foreseen", line = place.line, help);
                found.error(first.place, "P203", message, help);
            }
            None => found.error(place, "P203", message, help),
        }
        return None;
    }
    for ended in &run.seen.ended {
        if let Some((place, message, help)) = cause::difference(ended) {
            found.error(place, "P206", message, help);
        }
        if ended.failed(step) {
            let early = early::cause(step, &solved, ended);
            let (place, message, help) = early.unwrap_or_else(|| ended.cause(&run.workbench));
            found.warn(place, "W212", message, help);
        }
    }
    if let Some(line) = harm(step, run, player.current()) {
        found.error(line, "P203", say!("proof.solution-harms"), say!("proof.solution-harms.help"));
    }
    step.asks.iter().for_each(|ask| undecided(ask, way, run, found));
    Some(solved)
}

/// Other ways may take a detour; the one that is shown takes none. Whatever is read and answered
/// later is kept.
fn no_detour(
    step: &Step,
    solution: &Transcript,
    run: &Run,
    needed: &mut Needed<'_>,
    found: &mut Findings,
) {
    for from in &run.seen.changes {
        let kept = solution.entries.iter().enumerate();
        let kept = kept.filter(|(k, _)| k < from || !run.seen.changes.contains(k));
        let way = Transcript { entries: kept.map(|(_, entry)| unseen(entry)).collect() };
        if needed.play(way, step.patience_ms()).passed.is_some() {
            let idle = step.check.lines.iter().filter(|line| {
                let of_state = line
                    .conditions
                    .iter()
                    .any(|condition| condition.kind().is_some() && condition.binding().is_none());
                of_state && !line.mode.keep && !line.mode.never
            });
            let idle: String = idle
                .map(|line| format!(". {}", say!("proof.detour.idle-line", line = line.place.line)))
                .collect();
            let place = solution.entries.get(*from).map_or(step.place, |entry| entry.place);
            let message = say!("proof.detour", step = step.check.id);
            let help = say!("proof.detour.help", line = step.check.place.line, more = idle);
            return found.error(place, "P204", message, help);
        }
    }
}

/// A `within` line waits for something, so one that is never open waits for the wrong thing.
fn held_all_along(step: &Step, start: &Player, run: &Run, found: &mut Findings) {
    for (k, line) in step.check.lines.iter().enumerate() {
        let waits = line.mode.within_ms.is_some() && !line.mode.keep && !line.mode.never;
        if waits
            && !line.then
            && line.conditions.iter().all(|condition| condition.kind().is_some())
            && !start.open_lines().contains(&k)
            && !run.seen.alone.opened.contains(&k)
        {
            let message = say!("proof.idle-within");
            let help = say!("proof.idle-within.help");
            found.warn(line.place, "W216", message, help);
        }
    }
}

/// A line that holds at the start and that the solution opens is ticked for another reason than
/// its label gives.
fn early_ticks(step: &Step, start: &Player, run: &Run, found: &mut Findings) {
    let open_at_start = start.open_lines();
    for place in run.seen.alone.opened.iter().filter(|place| !open_at_start.contains(place)) {
        let line = &step.check.lines[*place];
        let is_listed = line.label.as_deref() != Some("") && !line.mode.quiet;
        if is_listed && !line.mode.keep && !line.mode.never {
            found.warn(line.place, "W223", say!("proof.early-tick"), say!("proof.early-tick.help"));
        }
    }
}

/// The solution that is shown must reach the challenge's own mark.
fn par(step: &Step, run: &Run, found: &mut Findings) {
    let used = run.player.scene(&run.workbench, 0).changes;
    for line in &step.check.lines {
        if matches!(line.conditions.as_slice(), [Condition::Commands(most)] if *most < used) {
            let message = say!("proof.over-par", count = used);
            found.error(line.place, "P215", message, say!("proof.over-par.help", count = used));
        }
    }
    let lines = run.player.lesson().steps.iter().flat_map(|step| &step.check.lines);
    if let Some(line) =
        lines.rev().find(|line| line.is_par()).filter(|line| line.place < step.place)
        && run.player.finished()
        && matches!(line.conditions.as_slice(), [Condition::Commands(most)] if *most < used)
    {
        let message = say!("proof.early-par", count = used);
        let help = say!("proof.early-par.help", count = used);
        found.warn(line.place, "W409", message, help);
    }
}

/// A question whose `when` lines name no choice after a solution, or several where one is wanted.
fn undecided(ask: &Ask, way: &Transcript, run: &Run, found: &mut Findings) {
    let (Some(first), id) = (ask.outcomes.first(), &ask.id) else { return };
    let message = match run.player.happened(id) {
        None => say!("proof.no-outcome", id),
        Some(all) if all.contains('+') && !ask.several => {
            let held = ask.outcomes.iter().filter(|rule| all.split('+').any(|v| v == rule.text));
            let held = held.map(|rule| rule.place.line.to_string());
            let held = held
                .reduce(|first, second| say!("proof.both-lines", first, second))
                .unwrap_or_default();
            say!("proof.several-outcomes", id, choices = all, lines = held)
        }
        Some(_) => return,
    };
    let help = say!("proof.outcomes.help", more = cause::silent(&ask.outcomes, way, run));
    found.error(first.place, "P210", message, help);
}

/// The line of a challenge's step that came true and never should.
fn harm(step: &Step, run: &Run, index: usize) -> Option<Position> {
    let mut lines = step.check.lines.iter().enumerate();
    lines.find(|(k, _)| run.player.harmed(index, *k)).map(|(_, line)| line.place)
}

/// A command that no file holds.
fn typed(machine: &str, text: &str) -> Entry {
    Entry {
        place: Position::default(),
        action: Action::Command { machine: machine.to_owned(), text: text.to_owned() },
        expected: Vec::new(),
        hint: String::new(),
    }
}

/// An entry whose output is not compared.
fn unseen(entry: &Entry) -> Entry {
    Entry { expected: Vec::new(), ..entry.clone() }
}

/// The same way with what learners type in between: a look around, a slip, a service of their own.
fn with_noise(solution: &Transcript, workbench: &Workbench) -> Transcript {
    let swarm = workbench.view().swarm.as_ref().filter(|swarm| swarm.has_quorum());
    let leader = swarm.and_then(|swarm| swarm.leader);
    let leader = workbench.view().machines.iter().find(|m| Some(m.machine) == leader);
    let own =
        leader.map(|m| typed(&m.name, "docker service create -d --name ruido alpine sleep 1d"));
    let mut entries: Vec<Entry> = own.into_iter().collect();
    for entry in &solution.entries {
        if let Action::Command { machine, .. } = &entry.action {
            entries.extend(["docker ps", "docker servic ls"].map(|text| typed(machine, text)));
        }
        entries.push(unseen(entry));
    }
    Transcript { entries }
}

/// A wrong way must not pass, unless the harm it did stands there, and it must be answered.
fn wrong_ways(
    step: &Step,
    index: usize,
    solved: &Solved<'_>,
    needed: &mut Needed<'_>,
    found: &mut Findings,
) {
    for wrong in &step.wrong {
        let place = wrong.entries.first().map_or(step.place, |e| e.place);
        let run = solved.branch_with_advice(wrong, WRONG_MS);
        needed.see(&run, wrong, WRONG_MS);
        if let Some(place) = run.endless {
            endless_line(place, found);
        } else if run.passed.is_some() && harm(step, &run, index).is_none() {
            let help = say!(
                "proof.wrong-way-passes.help",
                line = step.check.place.line,
                more = cause::lax(step)
            );
            found.error(place, "P205", say!("proof.wrong-way-passes"), help);
        } else if !is_answered(wrong, &run) {
            let message = match run.messages.last() {
                Some(said) => say!("proof.no-rule", message = said.text),
                None => say!("proof.no-rule-and-no-message"),
            };
            let fix = say!("proof.no-rule.help");
            let help = cause::silent(&step.feedback, wrong, &run) + &fix;
            found.error(place, "P205", message, help);
        }
    }
}

/// A command may be answered by the open line, since a difference from the solution is no evidence
/// of its cause. Only a rule can say why an answer is wrong.
fn is_answered(wrong: &Transcript, run: &Run) -> bool {
    let has_deed = wrong.entries.iter().any(|entry| !matches!(entry.action, Action::Answer { .. }));
    let reads_line = !run.messages.is_empty() || run.player.explains_at().is_some();
    has_deed && reads_line
        || run.player.withholds_cause(&run.workbench)
        || run.messages.iter().any(|said| run.player.has_named_cause_since(said))
}

/// The sentence for a lesson whose `setup` does not end, here and on the page.
#[must_use]
pub fn endless_setup(file: &str, place: Position) -> Diagnostic {
    let (file, message, help) = (file.to_owned(), ENDLESS_SETUP.to_string(), String::new());
    Diagnostic { file, place, severity: Severity::Error, code: "P208", message, help }
}

fn endless_line(place: Position, found: &mut Findings) {
    found.error(place, "P209", say!("proof.endless-line"), "");
}
