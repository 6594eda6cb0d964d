//! Finds where the objects that the student has changed differ from those of one solution.

use super::specs::{Object, Setting};
use crate::checks::claim::Kind;
use crate::format::diagnostic::distance;

/// One of her objects beside the solution's.
pub(super) struct Mismatch<'a> {
    pub(super) own: &'a Object,
    pub(super) wanted: &'a Object,
    /// She has made the object in this step.
    pub(super) is_new: bool,
    pub(super) what: What<'a>,
}

#[derive(Clone, Copy)]
pub(super) enum What<'a> {
    /// A container where a service is due, or the reverse.
    Kind,
    Name,
    Machine,
    /// She has given this setting to `own`, and the solution gives it to `wanted`.
    Object(&'a Setting),
    /// The same option with another value, or the same value with another option.
    Setting {
        own: &'a Setting,
        wanted: &'a Setting,
    },
    Missing(&'a Setting),
}

pub(super) struct Found<'a> {
    pub(super) mismatches: Vec<Mismatch<'a>>,
    /// She has worked on every service and container that the solution changes.
    pub(super) is_complete: bool,
}

/// The states of a solution begin with the step's and end with its goal.
struct Labs<'a> {
    present: &'a [Object],
    states: &'a [Vec<Object>],
    start: &'a [Object],
    goal: &'a [Object],
}

fn same<'a>(all: &'a [Object], object: &Object) -> Option<&'a Object> {
    all.iter().find(|own| own.is(object))
}

fn has(object: Option<&Object>, setting: &Setting) -> bool {
    object.is_some_and(|object| object.settings.contains(setting))
}

pub(super) fn all<'a>(present: &'a [Object], states: &'a [Vec<Object>]) -> Found<'a> {
    let labs = Labs { present, states, start: &states[0], goal: &states[states.len() - 1] };
    let (mut mismatches, mut worked_on) = (Vec::new(), Vec::new());
    for own in present.iter().filter(|own| !labs.start.contains(own)) {
        let Some(wanted) = same(labs.goal, own).or_else(|| labs.meant_by(own)) else { continue };
        worked_on.push(wanted);
        // She may be halfway through the solution.
        if !states.iter().any(|state| state.contains(own)) {
            let is_new = same(labs.start, own).is_none();
            let differences = labs.differences(own, wanted).into_iter();
            mismatches.extend(differences.map(|(wanted, what)| Mismatch {
                own,
                wanted,
                is_new,
                what,
            }));
        }
    }
    // A change that went to the wrong object also leaves the right one amiss.
    mismatches.sort_by_key(|mismatch| !matches!(mismatch.what, What::Object(_)));
    let mut due = labs.goal.iter().filter(|own| is_server(own) && !labs.start.contains(own));
    Found { mismatches, is_complete: due.all(|own| worked_on.contains(&own)) }
}

const fn is_server(object: &Object) -> bool {
    matches!(object.kind, Kind::Service | Kind::Container)
}

impl<'a> Labs<'a> {
    /// The new object of the solution that a new one of hers stands for. A helper stands for none.
    fn meant_by(&self, own: &Object) -> Option<&'a Object> {
        if self.states.iter().any(|state| same(state, own).is_some()) {
            return None;
        }
        let is_like = |wanted: &&Object| {
            let is_near = distance(&own.name, &wanted.name) <= 2;
            let is_kin = own.kind == wanted.kind || is_server(own) && is_server(wanted);
            let has_image =
                own.value("image").map(repository) == wanted.value("image").map(repository);
            is_kin && (is_near || has_image && !matches!(own.kind, Kind::File | Kind::Node))
        };
        let is_due =
            |it: &&Object| same(self.start, it).is_none() && same(self.present, it).is_none();
        let lacks =
            |it: &Object| it.settings.iter().filter(|it| !own.settings.contains(it)).count();
        let candidates = self.goal.iter().filter(is_due).filter(is_like);
        candidates.min_by_key(|it| (it.name != own.name, it.kind != own.kind, lacks(it)))
    }

    fn differences(&self, own: &'a Object, wanted: &'a Object) -> Vec<(&'a Object, What<'a>)> {
        if own.kind != wanted.kind {
            return vec![(wanted, What::Kind)];
        }
        let before = same(self.start, own);
        let is_on_the_way = |it: &Setting| self.states.iter().any(|all| has(same(all, wanted), it));
        let extra =
            Vec::from_iter(own.settings.iter().filter(|it| !has(before, it) && !is_on_the_way(it)));
        let mut found = Vec::new();
        for setting in &extra {
            found.extend(self.due_for(setting, wanted).map(|other| (other, What::Object(setting))));
        }
        if own.name != wanted.name {
            found.push((wanted, What::Name));
        }
        if own.machine != wanted.machine && !own.machine.is_empty() && !wanted.machine.is_empty() {
            found.push((wanted, What::Machine));
        }
        // The solution itself gives that option another value for a while.
        let is_interim = |it: &Setting, goal: &Setting| {
            it.option == goal.option && !has(before, it) && !wanted.settings.contains(it)
        };
        let mut missing = Vec::new();
        for setting in wanted.settings.iter().filter(|it| !own.settings.contains(it)) {
            let same_option = extra.iter().filter(|it| it.option == setting.option);
            let rival = same_option.min_by_key(|it| distance(&it.value, &setting.value));
            match rival.or_else(|| extra.iter().find(|it| it.value == setting.value)) {
                Some(own) => found.push((wanted, What::Setting { own, wanted: setting })),
                None if own.settings.iter().any(|it| is_interim(it, setting)) => {}
                // A container that has stopped shows no port.
                None if setting.option == "publish"
                    && own.value("state") != wanted.value("state") => {}
                None => missing.push((wanted, What::Missing(setting))),
            }
        }
        [found, missing].concat()
    }

    /// Another object to which the solution gives a setting, and which still lacks it.
    fn due_for(&self, setting: &Setting, but: &Object) -> Option<&'a Object> {
        self.goal.iter().find(|other| {
            let now = same(self.present, other);
            other.kind == but.kind
                && !other.is(but)
                && other.settings.contains(setting)
                && !has(same(self.start, other), setting)
                && now.is_some()
                && !has(now, setting)
        })
    }
}

fn repository(image: &str) -> &str {
    image.rsplit_once(':').map_or(image, |(repository, _)| repository)
}
