//! Tells what has changed in a lab, as check lines and as plain sentences. No line holds a
//! generated id, or anything else that the swarm decides by chance.

mod cluster;
mod files;
mod objects;
mod services;
mod settings;
mod topic;

pub(crate) use cluster::{founding_leader, other_leader};
pub(crate) use services::{
    REPLICAS, SAME_ROLE, fills_nodes, has_constraint, running_tasks, runs_image,
};
pub(crate) use settings::FORCED;
pub(crate) use topic::Topic;

use super::names::Names;
use lesson::checks::comparison::{Comparison, Identity, Pair, Paired};
use lesson::checks::condition::Kind;
use terminal::Workbench;

/// Begins a condition that the swarm needs time to make true.
pub(crate) const SOON: &str = "within 60s";

/// Something that a step could check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Statement {
    /// The check line, without its label.
    pub(crate) condition: String,
    /// What the line says, for a person.
    pub(crate) sentence: String,
    /// A rule of `feedback` for a student who gets stuck at this line.
    pub(crate) rule: Option<String>,
    pub(crate) weight: Weight,
    pub(crate) topic: Option<Topic>,
}

/// How likely a statement is to be what its step is about, from the most likely on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Weight {
    /// A change that Docker's tables show.
    Main,
    /// Any other change, or a consequence.
    Detail,
    /// An error, or the answer to a request.
    Outcome,
    /// Something was only looked at.
    Look,
    /// It is never suggested.
    Optional,
}

impl Statement {
    pub(crate) const fn new(weight: Weight, condition: String, sentence: String) -> Self {
        Self { condition, sentence, rule: None, weight, topic: None }
    }

    /// Whether this is only a means to another statement, or its by-product.
    pub(crate) fn gives_way_to(&self, goal: &Self) -> bool {
        let topics = self.topic.as_ref().zip(goal.topic.as_ref());
        topics.is_some_and(|(own, other)| own.gives_way_to(other))
    }
}

/// Two states of one lab, and what was found between them so far.
struct Findings<'a> {
    before: &'a Workbench,
    after: &'a Workbench,
    names: &'a mut Names,
    found: Vec<Statement>,
}

/// All that has changed from one workbench to another.
pub(crate) fn between(before: &Workbench, after: &Workbench, names: &mut Names) -> Vec<Statement> {
    let mut findings = Findings { before, after, names, found: Vec::new() };
    findings.machines();
    findings.nodes();
    findings.swarm();
    findings.named_objects();
    findings.services();
    findings.containers();
    findings.images();
    findings.files();
    findings.found
}

impl<'a> Findings<'a> {
    fn add(&mut self, weight: Weight, condition: String, sentence: String) {
        if self.found.iter().all(|known| known.condition != condition) {
            self.found.push(Statement::new(weight, condition, sentence));
        }
    }

    fn add_about(&mut self, topic: Topic, weight: Weight, condition: String, sentence: String) {
        let first = self.found.len();
        self.add(weight, condition, sentence);
        self.set_topic(first, &topic);
    }

    /// Gives a topic to all statements from this place on.
    fn set_topic(&mut self, first: usize, topic: &Topic) {
        for statement in &mut self.found[first..] {
            statement.topic = Some(topic.clone());
        }
    }

    fn paired(&self, kind: Kind) -> Paired<'a> {
        Comparison { before: self.before, after: self.after, identity: Identity::Id }.of(kind)
    }
}

/// The kinds of objects whose changes a person may take back within one step.
const REVERSIBLE: [Kind; 7] = [
    Kind::Machine,
    Kind::Node,
    Kind::Service,
    Kind::Container,
    Kind::Network,
    Kind::Secret,
    Kind::Config,
];

/// Whether something that had changed between `start` and `before` is as at the start `after`.
pub(crate) fn is_undone(start: &Workbench, before: &Workbench, after: &Workbench) -> bool {
    let lasting = Vec::from_iter(Comparison::by_name(start, after).differences());
    let mut earlier = Comparison::by_name(start, before).differences();
    earlier.any(|change| REVERSIBLE.contains(&change.kind) && !lasting.contains(&change))
}

/// The members of a list with commas that another list lacks.
fn only_in<'l>(list: &'l str, other: &str) -> Vec<&'l str> {
    let members = list.split(',').map(str::trim).filter(|member| !member.is_empty());
    members.filter(|member| other.split(',').all(|known| known.trim() != *member)).collect()
}
