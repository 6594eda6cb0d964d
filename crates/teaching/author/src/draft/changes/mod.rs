//! Tells what has changed in a lab, as check lines and as plain sentences. No line holds a
//! generated id, or anything else that the swarm decides by chance.

mod cluster;
mod files;
mod objects;
mod services;
mod settings;
mod topic;

pub(crate) use cluster::{founding_leader, other_leader};
pub(crate) use objects::BUILT_IN;
pub(crate) use services::{
    REPLICAS, SAME_ROLE, fills_nodes, has_constraint, running_tasks, runs_image,
};
pub(crate) use settings::FORCED;

use super::names::Names;
use lesson::checks::claim::Kind;
use lesson::checks::facts::{Fact, facts};
use shell::Desk;
use std::collections::BTreeMap;
use topic::Topic;

/// Begins a claim that the swarm needs time to make true.
pub(crate) const SOON: &str = "within 60s";

/// Something that a step could check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Statement {
    /// The check line, without its label.
    pub(crate) claim: String,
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
    pub(crate) const fn new(weight: Weight, claim: String, sentence: String) -> Self {
        Self { claim, sentence, rule: None, weight, topic: None }
    }

    /// Whether this is only a means to another statement, or its by-product.
    pub(crate) fn gives_way_to(&self, goal: &Self) -> bool {
        let topics = self.topic.as_ref().zip(goal.topic.as_ref());
        topics.is_some_and(|(own, other)| own.gives_way_to(other))
    }
}

/// Two states of one lab, and what was found between them so far.
struct Comparison<'a> {
    before: &'a Desk,
    after: &'a Desk,
    names: &'a mut Names,
    found: Vec<Statement>,
}

/// An object as it is, and as it was unless it is new.
struct Pair<'a> {
    old: Option<Fact<'a>>,
    new: Fact<'a>,
}

impl Pair<'_> {
    fn was(&self, column: &str) -> Option<String> {
        self.old.as_ref()?.field(column)
    }

    /// The value of a column, if it has changed. A missing value counts as `usual`.
    fn changed(&self, column: &str, usual: &str) -> Option<String> {
        let now = self.new.field(column).unwrap_or_else(|| usual.to_owned());
        (self.was(column).as_deref().unwrap_or(usual) != now).then_some(now)
    }
}

/// All that has changed from one desk to another.
pub(crate) fn between(before: &Desk, after: &Desk, names: &mut Names) -> Vec<Statement> {
    let mut comparison = Comparison { before, after, names, found: Vec::new() };
    comparison.machines();
    comparison.nodes();
    comparison.swarm();
    comparison.named_objects();
    comparison.services();
    comparison.containers();
    comparison.images();
    comparison.files();
    comparison.found
}

impl<'a> Comparison<'a> {
    fn add(&mut self, weight: Weight, claim: String, sentence: String) {
        if self.found.iter().all(|known| known.claim != claim) {
            self.found.push(Statement::new(weight, claim, sentence));
        }
    }

    fn add_about(&mut self, topic: Topic, weight: Weight, claim: String, sentence: String) {
        let first = self.found.len();
        self.add(weight, claim, sentence);
        self.set_topic(first, &topic);
    }

    /// Gives a topic to all statements from this place on.
    fn set_topic(&mut self, first: usize, topic: &Topic) {
        for statement in &mut self.found[first..] {
            statement.topic = Some(topic.clone());
        }
    }

    /// The present objects of a kind.
    fn pairs(&self, kind: Kind) -> Vec<Pair<'a>> {
        let old = facts(kind, self.before).unwrap_or_default();
        let mut old = BTreeMap::from_iter(old.into_iter().map(|fact| (fact.id.clone(), fact)));
        let new = facts(kind, self.after).unwrap_or_default();
        new.into_iter().map(|new| Pair { old: old.remove(&new.id), new }).collect()
    }

    /// The objects of a kind that are gone. Without a manager nobody can tell.
    fn gone(&self, kind: Kind) -> Vec<Fact<'a>> {
        let Some(present) = facts(kind, self.after) else { return Vec::new() };
        let mut old = facts(kind, self.before).unwrap_or_default();
        old.retain(|fact| present.iter().all(|other| other.id != fact.id));
        old
    }
}

/// The columns that a person sets, and may set back.
const REVERSIBLE: [(Kind, &[&str]); 7] = [
    (Kind::Machine, &["power", "cable", "closed", "docker", "swarm"]),
    (Kind::Node, &["role", "availability", "status", ".Spec.Labels"]),
    (Kind::Service, &["name", "image", "ports", "constraint", "env", ".Spec.Mode"]),
    (Kind::Container, &["name", "state"]),
    (Kind::Network, &["name"]),
    (Kind::Secret, &["name"]),
    (Kind::Config, &["name"]),
];

/// Whether something that had changed between `start` and `before` is as at the start `after`.
pub(crate) fn is_undone(start: &Desk, before: &Desk, after: &Desk) -> bool {
    for (kind, columns) in REVERSIBLE {
        for column in columns {
            let [start, before, after] = [start, before, after].map(|at| values(kind, column, at));
            let mut names = start.keys().chain(before.keys());
            if names.any(|name| {
                before.get(name) != start.get(name) && after.get(name) == start.get(name)
            }) {
                return true;
            }
        }
    }
    false
}

/// A column of the objects that people have made, by their names.
fn values(kind: Kind, column: &str, desk: &Desk) -> BTreeMap<String, Option<String>> {
    let all = made_by_hand(kind, desk);
    all.iter().map(|fact| (fact.name.clone(), fact.field(column))).collect()
}

fn made_by_hand(kind: Kind, desk: &Desk) -> Vec<Fact<'_>> {
    let mut all = facts(kind, desk).unwrap_or_default();
    all.retain(|fact| crate::proof::is_made_by_hand(fact, desk));
    all
}

/// The members of a list with commas that another list lacks.
fn only_in<'l>(list: &'l str, other: &str) -> Vec<&'l str> {
    let members = list.split(',').map(str::trim).filter(|member| !member.is_empty());
    members.filter(|member| other.split(',').all(|known| known.trim() != *member)).collect()
}

/// The labels in a JSON object.
fn labels(json: Option<String>) -> BTreeMap<String, String> {
    json.and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default()
}
