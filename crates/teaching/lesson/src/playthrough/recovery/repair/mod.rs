//! Derives commands that may bring a lab back to a good state. They are guesses until a copy has
//! played them.
//!
//! **Invariant:** no command removes a file, an image, a volume, a secret or a config, and none
//! removes or replaces a container that holds data.

mod containers;
mod machines;
mod mend;
mod options;
mod services;
mod stack_file;

pub(super) use mend::{Mend, Pointer};
pub(super) use stack_file::Deploy;

use crate::checks::comparison::{Comparison, Paired};
use crate::checks::condition::Kind;
use crate::playthrough::Playthrough;
use crate::playthrough::trail::{Doing, Move};
use crate::script::transcript::Action;
use docker::LineParts;
use lab::{SwarmView, View};
use locale::Language;
use support::Rc;
use terminal::Workbench;

const MAX_COMMANDS: usize = 3;
const MAX_CANDIDATES: usize = 8;

pub(super) type Repair = Vec<Action>;

/// The states from which repairs are derived.
pub(super) struct Labs<'a> {
    /// The last one from which the solutions end the lesson.
    pub(super) good: &'a Playthrough,
    /// The one after the next move.
    pub(super) damaged: &'a Playthrough,
    pub(super) present: &'a Playthrough,
    /// The good one after the solution of its step.
    pub(super) goal: Option<&'a Playthrough>,
    /// If the damage is a deploy, the one in which that stack was deployed before.
    pub(super) deployed: Option<&'a Playthrough>,
    pub(super) culprit: &'a Move,
    /// The moves that have led to the good state.
    pub(super) moves: &'a [Rc<Move>],
}

/// Commands that take back one difference.
#[derive(Clone, Debug, PartialEq)]
struct Reversal {
    kind: Kind,
    name: String,
    actions: Vec<Action>,
}

impl Reversal {
    fn has_subject_of(&self, other: &Self) -> bool {
        self.kind == other.kind && self.name == other.name
    }

    /// Tasks move as a consequence of other damage, and few lessons mind where they are.
    fn only_moves_tasks(&self) -> bool {
        self.kind == Kind::Task
    }
}

/// The repairs that are worth a try, the likeliest first.
#[derive(Default)]
pub(super) struct Candidates {
    /// What the learner has not typed yet of the repair that was offered before.
    pub(super) begun: Option<Repair>,
    pub(super) mends: Vec<Mend>,
    /// These touch only what the damaging move has changed or left undone.
    pub(super) narrow: Vec<Repair>,
    /// These take back other differences too, which may be the learner's right work.
    pub(super) wide: Vec<Repair>,
    /// What can be said if none of them works.
    pub(super) pointer: Option<Pointer>,
}

impl Candidates {
    fn has_room_for(&self, repair: &Repair) -> bool {
        let mut known = self.begun.iter().chain(&self.narrow).chain(&self.wide);
        (1..=MAX_COMMANDS).contains(&repair.len())
            && self.narrow.len() + self.wide.len() < MAX_CANDIDATES
            && !known.any(|own| own == repair)
    }

    fn add_narrow(&mut self, repair: Repair) {
        if self.has_room_for(&repair) {
            self.narrow.push(repair);
        }
    }

    fn add_wide(&mut self, repair: Repair) {
        if self.has_room_for(&repair) {
            self.wide.push(repair);
        }
    }
}

pub(super) fn candidates(labs: &Labs<'_>, begun: Repair) -> Candidates {
    let lines = earlier_lines(labs);
    let begun = Some(begun).filter(|rest| !rest.is_empty());
    let mut found = Candidates { begun, ..Candidates::default() };
    if let Some(edit) = Deploy::of(labs.culprit).and_then(|deploy| deploy.edit(labs)) {
        found.mends = edit.mends();
        found.pointer = Some(edit.pointer());
    }
    if let Some(goal) = labs.goal {
        found.mends.extend(mend::mends(labs, goal));
        if labs.damaged.player().current() > labs.culprit.step {
            catch_up(labs, goal, &lines, &mut found);
        }
    }
    take_back(labs, &lines, &mut found);
    found
}

/// A step that was passed in another way may lack something that its solution leaves behind.
fn catch_up(labs: &Labs<'_>, goal: &Playthrough, lines: &[EarlierLine], found: &mut Candidates) {
    let lacking = Fixer::fixes(goal, labs.damaged.workbench(), lines);
    let mut fixes = Fixer::fixes(goal, labs.present.workbench(), lines);
    fixes.retain(|fix| !fix.only_moves_tasks() && lacking.contains(fix));
    found.add_narrow(joined(&fixes, &|fix| fix.kind == Kind::Machine));
    found.add_wide(joined(&fixes, &|_| true));
}

fn take_back(labs: &Labs<'_>, lines: &[EarlierLine], found: &mut Candidates) {
    let all = Fixer::fixes(labs.good, labs.present.workbench(), lines);
    let mut damage = Fixer::fixes(labs.good, labs.damaged.workbench(), lines);
    damage.retain(|fix| !fix.only_moves_tasks() && all.iter().any(|own| own.has_subject_of(fix)));
    let is_damage = |fix: &Reversal| damage.iter().any(|own| own.has_subject_of(fix));
    let is_basic =
        |fix: &Reversal| is_damage(fix) || matches!(fix.kind, Kind::Machine | Kind::Swarm);

    // A service may have got right options since, which a comparison with the present takes back.
    if damage.iter().all(|fix| fix.kind == Kind::Service) {
        found.add_narrow(joined(&damage, &|_| true));
        found.add_wide(joined(&all, &is_damage));
    } else {
        found.add_narrow(joined(&all, &is_damage));
        found.add_narrow(joined(&damage, &|_| true));
    }
    found.add_wide(joined(&all, &is_basic));
    found.add_wide(joined(&all, &|fix| !fix.only_moves_tasks()));
    for other in all.iter().filter(|fix| !is_basic(fix)) {
        found.add_wide(joined(&all, &|fix| is_basic(fix) || fix == other));
    }
    for fix in all.iter().filter(|fix| is_damage(fix)) {
        found.add_wide(fix.actions.clone());
    }
}

/// The commands of the chosen fixes. Of the alternatives for one subject, the first counts.
fn joined(fixes: &[Reversal], is_chosen: &dyn Fn(&Reversal) -> bool) -> Repair {
    let mut taken: Vec<&Reversal> = Vec::new();
    for fix in fixes {
        if is_chosen(fix) && !taken.iter().any(|own| own.has_subject_of(fix)) {
            taken.push(fix);
        }
    }
    taken.into_iter().flat_map(|fix| fix.actions.clone()).collect()
}

/// A single command of Docker that may have made something of the good state.
struct EarlierLine {
    machine: String,
    text: String,
    parts: LineParts,
}

/// The lines of the setup, of the passed steps' solutions and of the learner, in this order.
fn earlier_lines(labs: &Labs<'_>) -> Vec<EarlierLine> {
    let (workbench, player) = (labs.good.workbench(), labs.good.player());
    let passed = player.lesson().steps.iter().take(player.current());
    let solutions = passed.filter_map(|step| step.solutions.first());
    let mut lines = Vec::new();
    for entry in [&player.lesson().setup].into_iter().chain(solutions).flat_map(|way| &way.entries)
    {
        if let Action::Command { machine, text } = &entry.action {
            lines.extend(earlier_line(
                &player.fill(machine, workbench),
                &player.fill(text, workbench),
            ));
        }
    }
    for own in labs.moves.iter().filter(|own| !own.has_failed) {
        if let Doing::Line { terminal, text } = &own.doing {
            lines.extend(earlier_line(terminal, text));
        }
    }
    lines
}

fn earlier_line(machine: &str, text: &str) -> Option<EarlierLine> {
    // Any other command in the same line might delete something.
    let parts = docker::parts(&terminal::command_line::single(text)?.words)?;
    Some(EarlierLine { machine: machine.to_owned(), text: text.to_owned(), parts })
}

/// A good lab and a later one, with the fixes that were found between them so far.
struct Fixer<'a> {
    good: &'a Workbench,
    later: &'a Workbench,
    lines: &'a [EarlierLine],
    language: Language,
    fixes: Vec<Reversal>,
}

/// The same swarm in both labs.
#[derive(Clone, Copy)]
struct Swarms<'a> {
    good: &'a SwarmView,
    later: &'a SwarmView,
    /// The machine on which the swarm's commands are typed.
    manager: &'a lab::MachineView,
}

impl Swarms<'_> {
    fn docker(self, words: &str) -> Action {
        command(&self.manager.name, &format!("docker {words}"))
    }
}

impl<'a> Fixer<'a> {
    fn new(good: &'a Playthrough, later: &'a Workbench, lines: &'a [EarlierLine]) -> Self {
        let language = Language::of(&good.player().lesson().lang);
        Self { good: good.workbench(), later, lines, language, fixes: Vec::new() }
    }

    /// The fixes in the order in which they can be typed.
    fn fixes(
        good: &'a Playthrough,
        later: &'a Workbench,
        lines: &'a [EarlierLine],
    ) -> Vec<Reversal> {
        let mut fixer = Self::new(good, later, lines);
        fixer.machines();
        fixer.memberships();
        fixer.extra_containers();
        if let Some(swarms) = fixer.swarms() {
            fixer.nodes(swarms);
            fixer.extra_services(swarms);
            fixer.networks(swarms);
            fixer.services(swarms);
        }
        fixer.containers();
        fixer.fixes
    }

    /// What turns the later lab into the good one: `old` is the later object, `new` the good one,
    /// and `gone` are the extra ones.
    fn paired(&self, kind: Kind) -> Paired<'a> {
        Comparison::by_name(self.later, self.good).of(kind)
    }

    fn add(&mut self, kind: Kind, name: &str, actions: Vec<Action>) {
        let fix = Reversal { kind, name: name.to_owned(), actions };
        if !fix.actions.is_empty() && !self.fixes.contains(&fix) {
            self.fixes.push(fix);
        }
    }

    fn swarms(&self) -> Option<Swarms<'a>> {
        let view: &'a View = self.later.view();
        let (good, later) = (self.good.view().swarm.as_deref()?, view.swarm.as_deref()?);
        let place = later.leader.unwrap_or(later.from);
        let manager = view.machines.iter().find(|machine| machine.machine == place)?;
        let is_same = good.cluster.as_ref()?.id == later.cluster.as_ref()?.id;
        is_same.then_some(Swarms { good, later, manager })
    }
}

fn command(machine: &str, text: &str) -> Action {
    Action::Command { machine: machine.to_owned(), text: text.to_owned() }
}
