//! Decides when to search for a recovery, and how much the student needs it. A failed copy only
//! shows that our solution fails, and the student may be on another valid path.

use super::fix::Fix;
use super::offer::{Demand, Recovery, Way};
use super::omission::Sequel;
use super::probe::{End, Verdict, Weight};
use super::repair::Repair;
use super::search::{Past, Remedy, Search};
use crate::MessageFrom;
use crate::player::Player;
use crate::playthrough::Playthrough;
use crate::playthrough::guide::Guide;
use crate::playthrough::trail::{Move, Trail};
use crate::script::transcript::{Action, Transcript};
use api::{SECOND_US, Timestamp};
use std::ops::ControlFlow::Break;
use support::Rc;
use terminal::{Finished, LabWord, TerminalView};

/// After so many attempts without progress, an offer comes unasked.
const VAIN_ATTEMPTS: usize = 2;
/// Time alone can mend or break a lab, so a request for help does not rely on an older search.
/// A student who does nothing for so long is not about to press a key either.
const FRESH_US: u64 = 60 * SECOND_US;

#[derive(Default)]
pub(in crate::playthrough) struct Schedule {
    /// It works before each search, since the student may be about to follow the highlight.
    pub(in crate::playthrough) guide: Guide,
    /// Whether the lab has changed since the last search began.
    is_stale: bool,
    search: Option<Search>,
    /// When the last search began, and after how many moves.
    searched_at: Option<Timestamp>,
    searched_moves: usize,
    finding: Option<Finding>,
    /// Whether a request for help waits for the search.
    is_asked: bool,
    /// It lasts until a search finds no damage.
    demand: Demand,
    /// The number of the coach's last message at the last look.
    last_said: u64,
    /// The number of a message of the coach that speaks against a command of the offer.
    pub(in crate::playthrough) objection: Option<u64>,
}

/// The result of the last search that has ended.
struct Finding {
    verdict: Option<Verdict>,
    remedy: Remedy,
    /// The number of moves before that search.
    moves: usize,
}

impl Schedule {
    pub(in crate::playthrough) fn note_change(&mut self) {
        self.guide.note_change();
        self.is_stale = true;
        self.search = None;
        if self.finding.take_if(|old| matches!(old.remedy, Remedy::Fallback(_))).is_some() {
            self.demand = Demand::None;
        }
    }

    /// The lab is at another point of its history, which has other moves.
    pub(in crate::playthrough) fn note_jump(&mut self, trail: &Trail) {
        self.note_change();
        self.guide.reset();
        self.finding = None;
        self.is_asked = false;
        self.objection = None;
        if !has_changes(trail) {
            self.demand = Demand::None;
        }
    }

    pub(in crate::playthrough) fn ask(&mut self, present: &Playthrough, trail: &Trail) {
        if !may_search(present, trail) {
            return;
        }
        self.is_asked = true;
        self.review(present);
        if !self.has_fresh_search(present, trail) {
            self.is_stale = true;
            self.is_asked = true;
        }
    }

    /// Whether a request for help has had no answer yet.
    pub(in crate::playthrough) const fn is_asked(&self) -> bool {
        self.is_asked
    }

    fn is_wanted(&self) -> bool {
        self.is_asked || self.demand > Demand::None
    }

    /// Whether the last search is a recent one, after which only lab words were typed.
    fn has_fresh_search(&self, present: &Playthrough, trail: &Trail) -> bool {
        let mut later = trail.moves.iter().skip(self.searched_moves);
        self.searched_at.is_some_and(|at| present.now().since_us(at) <= FRESH_US)
            && later.all(|own| own.line().and_then(LabWord::of).is_some())
    }

    /// Whether [`Self::search_on`] has something to do.
    pub(in crate::playthrough) fn is_searching(
        &self,
        present: &Playthrough,
        trail: &Trail,
    ) -> bool {
        if self.is_guiding(present, trail) {
            return true;
        }
        if self.is_stale {
            return may_search(present, trail) && !is_editing(present);
        }
        let Some(search) = &self.search else { return false };
        // A long event could keep a key waiting, so it needs a good reason.
        match Weight::of_open_step(search.copy()) {
            Weight::Light => true,
            Weight::Trial => self.is_urgent(present, trail),
            Weight::Heavy => {
                let player = present.player();
                let is_idle = |last: &Rc<Move>| present.now().since_us(last.at) >= FRESH_US;
                let has_stopped = player.has_message() && trail.moves.last().is_some_and(is_idle);
                self.is_wanted() || player.is_step_spoilt() || has_stopped
            }
        }
    }

    pub(in crate::playthrough) fn is_guiding(&self, present: &Playthrough, trail: &Trail) -> bool {
        self.guide.has_work(present, trail) && may_search(present, trail) && !is_editing(present)
    }

    /// Whether a copy has passed the open step, in which the learner has changed nothing. So the
    /// rest of the search will not choose another solution for it.
    pub(in crate::playthrough) fn has_cleared_step(
        &self,
        present: &Playthrough,
        trail: &Trail,
    ) -> bool {
        let open = present.player().current();
        !trail.moves.iter().any(|own| own.step == open && own.matters())
            && self.search.as_ref().is_some_and(|search| search.has_passed(open))
    }

    /// Whether the search may end in an offer at once.
    pub(in crate::playthrough) fn is_urgent(&self, present: &Playthrough, trail: &Trail) -> bool {
        let player = present.player();
        if self.is_wanted() || is_learner_stuck(player) || player.has_message() {
            return true;
        }
        if self.guide.needs_recovery()
            || trail.bookmark.has_strayed && self.is_guiding(present, trail)
        {
            return true;
        }
        let open = player.current();
        let mut untried = trail.moves.iter().rev().take_while(|own| own.leads_on != Some(true));
        untried.any(|own| may_block_unasked(own, open))
            && trail.moves.last().is_some_and(|last| last.step < open)
            && self.search.as_ref().is_none_or(|search| !search.has_passed(open))
    }

    pub(in crate::playthrough) fn search_on(&mut self, trail: &mut Trail, past: Past<'_>) {
        let present = past.present;
        if self.is_guiding(present, trail) {
            return self.guide_on(trail, present);
        }
        if std::mem::take(&mut self.is_stale) {
            self.search = Some(Search::new(present, trail, self.rest_of_repair(trail)));
            self.searched_at = Some(present.now());
            self.searched_moves = trail.moves.len();
        }
        let Some(search) = &mut self.search else { return };
        let Break(remedy) = search.advance(trail, past) else { return };
        if !matches!(remedy, Remedy::Found { .. }) {
            self.demand = Demand::None;
        }
        let verdict = search.verdict.take();
        self.finding = Some(Finding { verdict, remedy, moves: self.searched_moves });
        self.search = None;
        self.review(present);
    }

    fn guide_on(&mut self, trail: &mut Trail, present: &Playthrough) {
        if !self.guide.advance(present, &mut trail.bookmark) || !self.guide.needs_recovery() {
            return;
        }
        // Time alone may have broken the lab since the last search.
        let blocked = self.finding.as_ref().and_then(Finding::blocked);
        self.is_stale |= blocked != Some(present.player().current());
        self.review(present);
    }

    /// The commands of the last repair that have not been typed since it was found.
    fn rest_of_repair(&self, trail: &Trail) -> Repair {
        let Some(finding) = &self.finding else { return Repair::new() };
        let mut rest = finding.repair().to_vec();
        for later in trail.moves.iter().skip(finding.moves) {
            rest.retain(|own| !matches!(own, Action::Command { text, .. } if later.types(text)));
        }
        rest
    }

    /// The lesson's rules know nothing of repairs, and may take one's command for a mistake.
    pub(in crate::playthrough) fn note_objection(&mut self, player: &Player, ended: &[Finished]) {
        let said = player.said_after(std::mem::replace(&mut self.last_said, player.last_said()));
        let Some((message, finding)) = said.last().zip(self.finding.as_ref()) else { return };
        let Some(command) = ended.last().filter(|command| !command.failed()) else { return };
        let typed =
            Action::Command { machine: command.terminal.clone(), text: command.line.clone() };
        let is_offered = self.demand > Demand::None && finding.repair().contains(&typed);
        if is_offered && message.from != MessageFrom::Done {
            self.objection = Some(message.number);
        }
    }

    /// Raises the demand for the finding, if that is about the lab as it is.
    pub(in crate::playthrough) fn review(&mut self, present: &Playthrough) {
        let Some(finding) = self.finding.as_ref().filter(|_| self.is_current()) else { return };
        let open = present.player().current();
        let is_asked = std::mem::take(&mut self.is_asked);
        let is_stuck = match &finding.remedy {
            Remedy::Nothing => return,
            Remedy::Fallback(_) => false,
            Remedy::Found { culprit, .. } => {
                finding.blocked() == Some(open) && may_block_unasked(culprit, open)
                    || is_learner_stuck(present.player())
            }
        };
        if is_asked {
            self.demand = Demand::Asked;
        } else if is_stuck || self.guide.needs_recovery() {
            self.demand = self.demand.max(Demand::Stuck);
        }
    }

    const fn is_current(&self) -> bool {
        !self.is_stale && self.search.is_none()
    }

    /// The move before which the offer would go back.
    pub(in crate::playthrough) fn turning_point(&self) -> Option<&Move> {
        match &self.finding.as_ref()?.remedy {
            Remedy::Nothing => None,
            Remedy::Found { culprit, .. } | Remedy::Fallback(culprit) => Some(culprit),
        }
    }

    /// What is played after going back.
    pub(in crate::playthrough) fn sequel(&self) -> Option<&Sequel> {
        self.finding.as_ref()?.fix()?.sequel.as_ref()
    }

    pub(in crate::playthrough) fn offer(
        &self,
        present: &Playthrough,
        trail: &Trail,
    ) -> Option<(Recovery, Demand)> {
        let player = present.player();
        // An offer that is on the screen stays there during the next search.
        let is_valid = self.is_current() || self.demand > Demand::None;
        let finding = self.finding.as_ref().filter(|_| is_valid && !player.finished())?;
        let (way, blocked) = match &finding.remedy {
            Remedy::Found { fix, .. } => {
                // The learner may just have passed that step in their own way.
                let blocked = finding.blocked().filter(|step| *step >= player.current())?;
                let rest = self.rest_of_repair(trail);
                if fix.repair.is_empty() {
                    (Way::Return, Some(blocked))
                } else if rest.is_empty() {
                    // The next search says whether it has helped.
                    return None;
                } else {
                    (Way::Repair(rest), Some(blocked))
                }
            }
            Remedy::Fallback(_) | Remedy::Nothing => (Way::Unknown, None),
        };
        let offer = Recovery::new(way, blocked, self.turning_point()?, finding.fix(), player);
        Some((offer, self.demand))
    }

    /// See [`History::solution`](crate::playthrough::History::solution).
    pub(in crate::playthrough) fn solution<'a>(
        &'a self,
        present: &'a Playthrough,
    ) -> Option<&'a Transcript> {
        let player = present.player();
        let verdict = self.finding.as_ref().and_then(|finding| finding.verdict.as_ref());
        match verdict.filter(|own| own.step == player.current() && own.end != End::Unknown) {
            Some(verdict) => (verdict.end != End::Stuck(verdict.step)).then_some(&verdict.way),
            None => player.step()?.solutions.first(),
        }
    }
}

impl Finding {
    const fn fix(&self) -> Option<&Fix> {
        if let Remedy::Found { fix, .. } = &self.remedy { Some(fix) } else { None }
    }

    fn repair(&self) -> &[Action] {
        self.fix().map_or(&[], |fix| &fix.repair)
    }

    fn blocked(&self) -> Option<usize> {
        let End::Stuck(step) = self.verdict.as_ref()?.end else { return None };
        Some(step)
    }
}

fn is_learner_stuck(player: &Player) -> bool {
    player.has_broken_line() || player.vain_attempts() >= VAIN_ATTEMPTS
}

/// Whether a move's damage is told when a step begins. A move that has met a check line is a choice
/// that the lesson left free, such as a name, and the learner will know how to go on from it.
const fn may_block_unasked(earlier: &Move, open: usize) -> bool {
    earlier.step < open && earlier.matters() && !earlier.has_advanced
}

fn has_changes(trail: &Trail) -> bool {
    trail.moves.iter().any(|own| own.matters())
}

fn may_search(present: &Playthrough, trail: &Trail) -> bool {
    let player = present.player();
    !player.finished() && !player.lesson().is_exam() && has_changes(trail)
}

/// A copy would type its solution into an open editor.
fn is_editing(present: &Playthrough) -> bool {
    let workbench = present.workbench();
    let mut terminals =
        workbench.view().machines.iter().filter_map(|own| workbench.terminal(&own.name));
    terminals.any(TerminalView::edits)
}
