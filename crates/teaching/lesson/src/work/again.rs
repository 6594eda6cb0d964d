//! Plays a work again, act by act. The caller holds the desk: it carries out each act and lets time
//! pass between them, natively at once, in the page a piece for each picture.
//!
//! With the release in which the work was done, everything comes at its instant. In a lab that is
//! slower or calls things otherwise, an act waits until the lab has come as far as it was, and says
//! what it meant ([`super::Sense`]). A command that ended then and goes on now, such as `tail -f`,
//! gets Ctrl+C, or all that follows would be lost behind it.
//!
//! **Invariant:** what comes out are acts of the present form; playing those again changes nothing.

use super::sense::{Former, is_met, retold, way_back_to_prompt};
use super::{Act, Deed, Sense, Work};
use crate::Player;
use api::{Quirk, Timestamp};
use std::collections::VecDeque;
use terminal::Desk;

/// Simulated microseconds that an act waits for a lab that does not come as far.
const PATIENCE_US: u64 = 60_000_000;

/// The next thing to do.
#[derive(Clone, Debug, PartialEq)]
pub enum Turn {
    /// Let the next event happen, or time pass up to this instant.
    Pass(Timestamp),
    /// Do this now, and keep it in place of what the work held.
    Do(Act),
    /// The work has been played.
    Done,
}

/// The acts that are left to play.
#[derive(Clone, Debug)]
pub struct Again {
    acts: VecDeque<Act>,
    /// Number of acts at the beginning.
    all: usize,
    /// So many of the last acts are the page's own, such as the sizes of terminals.
    trailing: usize,
    end: u64,
    passed: u32,
    /// Microseconds by which this replay is behind the work.
    later: u64,
    /// An act waits until then at most.
    until: Option<u64>,
    retold: bool,
    /// The number of acts that were left when Ctrl+C was added last: one act gets it once.
    interrupted: Option<usize>,
    former: Former,
}

impl Again {
    /// A work from its start.
    #[must_use]
    pub fn new(work: &Work) -> Self {
        let end = work.now.max(work.acts.last().map_or(0, |act| act.at));
        let has_first_names = work.head.legacy.has(Quirk::FirstNames);
        let former = if has_first_names { Former::of(&work.acts) } else { Former::default() };
        let (acts, passed) = (work.acts.clone().into(), work.passed.unwrap_or(0));
        let all = work.acts.len();
        Self {
            acts,
            all,
            trailing: work.acts.iter().rev().take_while(|act| !act.deed.is_work()).count(),
            end,
            passed,
            later: 0,
            until: None,
            retold: false,
            interrupted: None,
            former,
        }
    }

    /// How far it is, in percent of its acts or of its simulated time: whichever is less.
    #[must_use]
    pub fn percent(&self, now: Timestamp) -> u32 {
        let acts = self.all.saturating_sub(self.acts.len()) * 100 / self.all.max(1);
        let time = now.0.saturating_mul(100) / self.end().max(1);
        let acts = if self.acts.is_empty() { 99 } else { u32::try_from(acts).unwrap_or(99) };
        u32::try_from(time).unwrap_or(99).min(acts).min(99)
    }

    /// The acts that are left, at the instants at which they would come.
    #[must_use]
    pub fn rest(&self) -> Vec<Act> {
        let later = |act: &Act| Act { at: act.at + self.later, ..act.clone() };
        self.acts.iter().map(later).collect()
    }

    /// The instant at which the work ends.
    #[must_use]
    pub const fn end(&self) -> u64 {
        self.end + self.later
    }

    /// The instant of the next act, or else of the end.
    pub(crate) fn due(&self) -> u64 {
        self.acts.front().map_or(self.end, |act| act.at) + self.later
    }

    /// Whether an act of the learner is still to come.
    pub(crate) fn has_work_left(&self) -> bool {
        self.acts.len() > self.trailing
    }

    /// Whether an act came out otherwise than the work held it.
    #[must_use]
    pub const fn is_retold(&self) -> bool {
        self.retold
    }

    /// The next thing to do, with the lab and the lesson as they are.
    pub fn next(&mut self, desk: &Desk, player: Option<&Player>) -> Turn {
        let now = desk.now().0;
        let due = self.due();
        if now < due {
            return Turn::Pass(Timestamp(due));
        }
        if desk.next_event().is_some_and(|next| next.0 <= now) {
            // An act comes after all events of its instant.
            return Turn::Pass(Timestamp(now));
        }
        let is_met = match self.acts.front() {
            Some(act) => is_met(desk, act) && player.is_none_or(|player| is_asked(act, player)),
            None => player.is_none_or(|player| player.current() >= self.passed as usize),
        };
        let until = *self.until.get_or_insert(now + PATIENCE_US);
        if !is_met && now < until {
            return Turn::Pass(Timestamp(until));
        }
        self.until = None;
        let left = Some(self.acts.len());
        let Some(act) = self.acts.pop_front() else { return Turn::Done };
        self.later = now - act.at;
        if self.interrupted != left
            && let Some([interrupt, line]) = way_back_to_prompt(desk, &act)
        {
            (self.interrupted, self.retold) = (left, true);
            let line = Act { at: act.at, ..Act::new(desk, line) };
            self.acts.push_front(act);
            self.acts.push_front(line);
            return Turn::Do(Act::new(desk, interrupt));
        }
        let (before, deed) = retold(desk, &act, &mut self.former);
        let told = if let Some(before) = before {
            // The line is as it should be: its own act has nothing left to say.
            self.acts.push_front(Act { at: act.at, deed, sense: Some(Sense::default()), ..act });
            Act::new(desk, before)
        } else {
            Act::new(desk, deed)
        };
        self.retold |= told != act;
        Turn::Do(told)
    }
}

/// Whether the question that an act answers has been reached.
fn is_asked(act: &Act, player: &Player) -> bool {
    let Deed::Answer { id, .. } = &act.deed else { return true };
    let mut steps = player.lesson().steps.iter();
    let step = steps.position(|step| step.asks.iter().any(|ask| ask.id == *id));
    step.is_none_or(|step| step <= player.current())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::work::Head;
    use terminal::DeskInput;

    #[test]
    fn a_work_is_as_far_as_its_acts_and_its_time() {
        let act =
            |at| Act { at, deed: Deed::Input(DeskInput::Tidy), sense: None, continues: false };
        let work = |acts, now| Again::new(&Work::new("", Head::default(), acts, now, 0));
        let late = work((950..1000).map(act).collect(), 1000);
        assert_eq!(late.percent(Timestamp(950)), 0);
        assert_eq!(work(Vec::new(), 1000).percent(Timestamp(400)), 40);
    }
}
