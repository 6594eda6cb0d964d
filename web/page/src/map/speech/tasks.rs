//! Says which tasks have failed and which have taken their places. A crash loop is said once.

use crate::picture::{Belief, Card, Look, Picture, Unit, has_failed};
use crate::shared::Shared;
use api::{SECOND_US, TaskId, Timestamp};
use locale::{Tongue, say};
use share::Rc;

/// A service's failures are told so many times. Then it is said to keep failing, and no more.
const MOST_TOLD: u32 = 2;
/// A service is heard again after so long without a failure.
const CALM_US: u64 = 120 * SECOND_US;
/// A sentence has so many names.
const MOST_NAMED: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Tasks {
    picture: Rc<Picture>,
    /// The tasks whose end is no news.
    ended: Vec<TaskId>,
    troubles: Vec<Trouble>,
}

/// A service that has lost tasks.
#[derive(Clone, Debug, Default, PartialEq)]
struct Trouble {
    family: String,
    last_at: Timestamp,
    /// The looks that have found a new failure.
    times: u32,
    /// The slots that wait for a successor.
    vacant: Vec<u64>,
    /// The tasks that ran before, which succeed nobody.
    elders: Vec<TaskId>,
}

/// The names that one look has to say.
#[derive(Default)]
struct News {
    failed: Vec<String>,
    lost: Vec<String>,
    looping: Vec<String>,
    successors: Vec<String>,
}

/// Whether a task has gone with its machine. One that only stops is `Gone` for a moment too.
fn is_lost(card: &Card, unit: &Unit) -> bool {
    unit.look == Look::Gone && !card.powered || unit.belief == Some(Belief::GivenUp)
}

/// The task whose bad end a tile shows.
fn casualty(card: &Card, unit: &Unit) -> Option<TaskId> {
    let task = unit.task.as_ref()?;
    if unit.look == Look::Failed || is_lost(card, unit) {
        return Some(task.id);
    }
    task.after_failure
}

/// A global service has one slot on each machine.
fn slot(card: &Card, unit: &Unit) -> u64 {
    if unit.slot == 0 { card.number.into() } else { unit.slot }
}

fn named(card: &Card, unit: &Unit) -> String {
    format!("{} ({})", unit.name, card.name)
}

impl Tasks {
    pub(super) fn new(shared: &Shared) -> Self {
        let picture = shared.picture.clone();
        let ended = picture.placed().filter_map(|(card, unit)| casualty(card, unit)).collect();
        let mut tasks = Self { picture, ended, troubles: Vec::new() };
        tasks.remember(shared);
        tasks
    }

    pub(super) fn listen_anew(&mut self) {
        for trouble in &mut self.troubles {
            trouble.times = 0;
        }
    }

    pub(super) fn follow(&mut self, shared: &Shared, sentences: &mut Vec<String>) {
        let (picture, now, mut news) = (&shared.picture, shared.frame.now, News::default());
        if !Rc::ptr_eq(picture, &self.picture) {
            for (card, unit) in picture.placed() {
                self.note_failure(card, unit, now, &mut news);
            }
            self.remember(shared);
        }
        for trouble in &mut self.troubles {
            if now.since_us(trouble.last_at) > CALM_US {
                trouble.times = 0;
            }
            trouble.note_successors(picture, &mut news);
        }
        self.troubles.retain(|own| picture.services.iter().any(|row| row.name == own.family));
        news.tell(shared.language, sentences);
    }

    /// The stores also have old failures without a tile, which may get one later.
    fn remember(&mut self, shared: &Shared) {
        let stores = shared.frame.survey.swarms.iter().flat_map(|swarm| &swarm.store);
        let tasks = stores.flat_map(|store| &store.tasks);
        let ended = tasks.filter(|task| has_failed(task) || self.ended.contains(&task.id));
        self.ended = ended.map(|task| task.id).collect();
        self.picture = shared.picture.clone();
    }

    fn note_failure(&mut self, card: &Card, unit: &Unit, now: Timestamp, news: &mut News) {
        let Some(task) = casualty(card, unit).filter(|id| !self.ended.contains(id)) else { return };
        self.ended.push(task);
        let known = self.troubles.iter().position(|own| own.family == unit.family);
        let place = known.unwrap_or(self.troubles.len());
        if known.is_none() {
            self.troubles.push(Trouble { family: unit.family.clone(), ..Trouble::default() });
        }
        let trouble = &mut self.troubles[place];
        if trouble.last_at != now {
            if trouble.times == MOST_TOLD {
                news.looping.push(unit.family.clone());
            }
            (trouble.last_at, trouble.times) = (now, trouble.times + 1);
        }
        trouble.vacate(slot(card, unit), &self.picture);
        if trouble.times <= MOST_TOLD {
            let names = if is_lost(card, unit) { &mut news.lost } else { &mut news.failed };
            names.push(named(card, unit));
        }
    }
}

impl Trouble {
    fn vacate(&mut self, vacant: u64, before: &Picture) {
        if self.vacant.contains(&vacant) {
            return;
        }
        self.vacant.push(vacant);
        for (card, unit) in before.placed() {
            if slot(card, unit) == vacant && unit.family == self.family && unit.look.serves() {
                self.elders.extend(unit.task_id());
            }
        }
    }

    /// It waits for all that are starting, so that many successors make one sentence.
    fn note_successors(&mut self, picture: &Picture, news: &mut News) {
        if self.vacant.is_empty() || self.times > MOST_TOLD {
            return;
        }
        let mut successors = Vec::new();
        for (card, unit) in picture.placed().filter(|(_, unit)| unit.family == self.family) {
            let is_new = unit.task_id().is_some_and(|id| !self.elders.contains(&id));
            if !is_new || unit.belief.is_some() || !self.vacant.contains(&slot(card, unit)) {
                continue;
            }
            if unit.look.serves() {
                successors.push((card, unit));
            } else if unit.is_coming() && card.powered {
                return;
            }
        }
        for (card, unit) in successors {
            self.vacant.retain(|vacant| *vacant != slot(card, unit));
            news.successors.push(named(card, unit));
        }
    }
}

/// The number of some names and the first of them, if there are any.
fn listed(names: &[String]) -> Option<(usize, String)> {
    let first = names.chunks(MOST_NAMED).next()?.join(", ");
    Some((names.len(), if names.len() > MOST_NAMED { first + " etc" } else { first }))
}

impl News {
    fn tell(&self, tongue: Tongue, sentences: &mut Vec<String>) {
        if let Some((count, tasks)) = listed(&self.lost) {
            sentences.push(say!(tongue => "page.event.lost", count, tasks));
        }
        if let Some((count, tasks)) = listed(&self.failed) {
            sentences.push(say!(tongue => "page.event.failed", count, tasks));
        }
        if let Some((_, services)) = listed(&self.looping) {
            sentences.push(say!(tongue => "page.event.keeps-failing", services));
        }
        if let Some((count, tasks)) = listed(&self.successors) {
            sentences.push(say!(tongue => "page.event.replaced", count, tasks));
        }
    }
}
