//! Finds where the objects that the student has changed differ from those of one solution.

use crate::checks::comparison::{Identity, Pair};
use crate::checks::condition::Kind;
use crate::checks::facts::{Fact, NO_TAG, facts, files_below};
use crate::checks::flags::Setting;
use crate::format::diagnostic::distance;
use terminal::Workbench;

/// In the order in which their mismatches matter.
const KINDS: [Kind; 10] = [
    Kind::Service,
    Kind::Node,
    Kind::Container,
    Kind::Network,
    Kind::Stack,
    Kind::Secret,
    Kind::Config,
    Kind::Volume,
    Kind::Image,
    Kind::Machine,
];

/// One of her objects beside the solution's.
pub(super) struct Mismatch<'a> {
    pub(super) own: &'a Fact<'a>,
    pub(super) wanted: &'a Fact<'a>,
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

/// What has changed since the step began, in the student's lab and on a solution's way.
pub(super) struct Labs<'a> {
    present: Vec<Pair<'a>>,
    /// One state after each of the solution's entries. The first is the step's beginning.
    states: Vec<Vec<Pair<'a>>>,
}

fn objects(workbench: &Workbench) -> Vec<Fact<'_>> {
    let all = KINDS.into_iter().flat_map(|kind| facts(kind, workbench).unwrap_or_default());
    // A build without a tag is a mistake that the coach can name.
    let is_own = |fact: &Fact<'_>| fact.is_made_by_hand() || fact.name.starts_with(NO_TAG);
    all.filter(is_own).chain(files_below(workbench, "/root")).collect()
}

pub(super) fn is_same(one: &Fact<'_>, other: &Fact<'_>) -> bool {
    (one.kind, &one.name, one.machine()) == (other.kind, &other.name, other.machine())
}

fn same<'p, 'a>(all: &'p [Pair<'a>], object: &Fact<'_>) -> Option<&'p Pair<'a>> {
    all.iter().find(|pair| is_same(&pair.new, object))
}

fn has(pair: Option<&Pair<'_>>, setting: &Setting) -> bool {
    pair.is_some_and(|pair| pair.new.settings().contains(setting))
}

const fn is_server(object: &Fact<'_>) -> bool {
    matches!(object.kind, Kind::Service | Kind::Container)
}

impl<'a> Labs<'a> {
    pub(super) fn new(present: &'a Workbench, states: &'a [Workbench]) -> Self {
        let start = objects(&states[0]);
        let since_start = |workbench| Identity::Name.pair(start.clone(), objects(workbench)).pairs;
        Self { present: since_start(present), states: states.iter().map(since_start).collect() }
    }

    fn goal(&self) -> &[Pair<'a>] {
        &self.states[self.states.len() - 1]
    }

    pub(super) fn mismatches(&'a self) -> Found<'a> {
        let (mut mismatches, mut worked_on) = (Vec::new(), Vec::new());
        for change in self.present.iter().filter(|pair| pair.differs()) {
            let own = &change.new;
            let goal = same(self.goal(), own).map(|pair| &pair.new);
            let Some(wanted) = goal.or_else(|| self.meant_by(own)) else { continue };
            worked_on.push(wanted);
            if self.is_halfway(own) {
                continue;
            }
            for (wanted, what) in self.differences(change, wanted) {
                mismatches.push(Mismatch { own, wanted, what });
            }
        }
        // A change that went to the wrong object also leaves the right one amiss.
        mismatches.sort_by_key(|mismatch| !matches!(mismatch.what, What::Object(_)));
        let mut due = self.goal().iter().filter(|pair| is_server(&pair.new) && pair.differs());
        let is_complete = due.all(|due| worked_on.iter().any(|own| is_same(own, &due.new)));
        Found { mismatches, is_complete }
    }

    /// Whether the solution has an object in this very state at some point.
    fn is_halfway(&self, own: &Fact<'_>) -> bool {
        self.states.iter().filter_map(|state| same(state, own)).any(|Pair { new, .. }| {
            own.settings_not_in(Some(new)).is_empty() && new.settings_not_in(Some(own)).is_empty()
        })
    }

    /// The solution's new object that a new one of the student's stands for. A helper has none.
    fn meant_by(&self, own: &Fact<'_>) -> Option<&Fact<'a>> {
        if self.states.iter().any(|state| same(state, own).is_some()) {
            return None;
        }
        let is_like = |wanted: &&Fact<'_>| {
            let is_near = distance(&own.name, &wanted.name) <= 2;
            let is_kin = own.kind == wanted.kind || is_server(own) && is_server(wanted);
            let has_image =
                own.setting("image").map(repository) == wanted.setting("image").map(repository);
            is_kin && (is_near || has_image && !matches!(own.kind, Kind::File | Kind::Node))
        };
        let is_due = |it: &&Pair<'_>| it.old.is_none() && same(&self.present, &it.new).is_none();
        let candidates = self.goal().iter().filter(is_due).map(|pair| &pair.new).filter(is_like);
        candidates.min_by_key(|it| {
            (it.name != own.name, it.kind != own.kind, it.settings_not_in(Some(own)).len())
        })
    }

    fn differences(
        &'a self,
        change: &'a Pair<'a>,
        wanted: &'a Fact<'a>,
    ) -> Vec<(&'a Fact<'a>, What<'a>)> {
        let own = &change.new;
        if own.kind != wanted.kind {
            return vec![(wanted, What::Kind)];
        }
        let is_on_the_way = |it: &Setting| self.states.iter().any(|all| has(same(all, wanted), it));
        let added = change.added();
        let extra = Vec::from_iter(added.iter().copied().filter(|it| !is_on_the_way(it)));
        let mut found = Vec::new();
        for setting in &extra {
            found.extend(self.due_for(setting, wanted).map(|other| (other, What::Object(setting))));
        }
        if own.name != wanted.name {
            found.push((wanted, What::Name));
        }
        let machines = [own.machine(), wanted.machine()];
        if machines[0] != machines[1] && !machines.contains(&"") {
            found.push((wanted, What::Machine));
        }
        // The solution itself gives that option another value for a while.
        let is_interim = |it: &Setting, goal: &Setting| {
            it.option == goal.option && !wanted.settings().contains(it)
        };
        let mut missing = Vec::new();
        for setting in wanted.settings_not_in(Some(own)) {
            let same_option = extra.iter().filter(|it| it.option == setting.option);
            let rival = same_option.min_by_key(|it| distance(&it.value, &setting.value));
            match rival.or_else(|| extra.iter().find(|it| it.value == setting.value)) {
                Some(own) => found.push((wanted, What::Setting { own, wanted: setting })),
                None if added.iter().any(|it| is_interim(it, setting)) => {}
                // A container that has stopped shows no port.
                None if setting.option == "publish"
                    && own.setting("state") != wanted.setting("state") => {}
                None => missing.push((wanted, What::Missing(setting))),
            }
        }
        [found, missing].concat()
    }

    /// Another object to which the solution gives a setting, and which still lacks it.
    fn due_for(&self, setting: &Setting, but: &Fact<'_>) -> Option<&Fact<'a>> {
        let due = self.goal().iter().find(|other| {
            let now = same(&self.present, &other.new);
            other.new.kind == but.kind
                && !is_same(&other.new, but)
                && other.added().contains(&setting)
                && now.is_some()
                && !has(now, setting)
        });
        due.map(|pair| &pair.new)
    }
}

fn repository(image: &str) -> &str {
    image.rsplit_once(':').map_or(image, |(repository, _)| repository)
}
