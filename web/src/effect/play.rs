//! Playing a lab again from what was kept of it or came from elsewhere, a piece for each picture:
//! however long that takes, the page answers.

use super::{Order, Runner};
use crate::action::Action;
use crate::platform::dom;
use crate::state::Notice;
use api::Timestamp;
use lesson::Work;
use lesson::work::{self, Act, Again, Deed, Turn};
use shell::DeskInput;

/// The first piece may take longer: most labs are whole after it, and nothing flickers.
const FIRST_MS: f64 = 400.0;
/// The clock is looked at after so many turns.
const TURNS: u32 = 16;

/// The acts that are left to play.
pub(super) struct Play {
    again: Again,
    /// The digest that the terminals should have at the end; 0: not known.
    seen: u64,
}

impl Play {
    /// How far it is, in percent.
    pub(super) fn percent(&self, now: Timestamp) -> u32 {
        self.again.percent(now)
    }
}

/// The machine at which something was typed.
fn typed_at(act: &Act) -> Option<&str> {
    let Deed::Input(
        DeskInput::Key { machine, .. }
        | DeskInput::Text { machine, .. }
        | DeskInput::Insert { machine, .. },
    ) = &act.deed
    else {
        return None;
    };
    Some(machine)
}

impl Runner {
    /// Plays what was done in the lab that just began.
    pub(super) fn replay(&mut self, work: &Work) {
        if let Some(player) = &mut self.player {
            player.observe(&self.desk, &[]);
        }
        self.starts_here();
        if work.acts.is_empty() && work.now <= self.desk.now().0 {
            return;
        }
        self.play = Some(Play { again: Again::new(work), seen: work.seen });
        self.play_on(FIRST_MS);
    }

    /// Plays on for so many real milliseconds.
    pub(super) fn play_on(&mut self, ms: f64) {
        let start = dom::milliseconds();
        self.replaying = true;
        let mut turns = 0_u32;
        while let Some(play) = &mut self.play {
            match play.again.next(&self.desk, self.player.as_ref()) {
                Turn::Pass(until) => {
                    self.desk.step(until);
                    self.observe();
                }
                Turn::Do(act) => self.perform(act),
                Turn::Done => self.played(),
            }
            if self.play.is_some() {
                // Kept work holds no "Continuar".
                self.page = self.current();
            }
            turns += 1;
            if turns.is_multiple_of(TURNS) && dom::milliseconds() - start > ms {
                self.worked(ms);
                break;
            }
        }
        self.replaying = false;
    }

    fn played(&mut self) {
        let Some(Play { again, seen }) = self.play.take() else { return };
        self.ended = None;
        if again.is_retold() {
            // These acts hold today's names: the next replay starts from them.
            self.journal.rewrite(&self.acts);
        }
        if seen != 0 && seen != work::seen(&self.desk) {
            self.out.push(Action::Notice(Notice::OtherEnd));
        }
        let waiting: Vec<Order> = std::mem::take(&mut self.waiting);
        let size = |order: &Order| matches!(order, Order::Input(DeskInput::Resize { .. }));
        // Where the learner was in this step, or where it begins.
        let begun = self.passed_at.last().map_or(0, |at| at.0);
        let here = self.acts.iter().rev().take_while(|act| act.at >= begun).find_map(typed_at);
        let machine = here.map(str::to_owned).or_else(|| self.lesson()?.machine.clone());
        if let Some(machine) = machine
            && waiting.iter().all(size)
        {
            self.out.push(Action::Terminal(machine));
        }
        self.replaying = false;
        waiting.into_iter().for_each(|order| self.carry_out(order));
    }

    /// The lab goes on from here. All of the work is kept beside it.
    pub(super) fn stop_here(&mut self) {
        let Some(Play { again, .. }) = self.play.take() else { return };
        let acts = self.acts.iter().cloned().chain(again.rest()).collect();
        self.put_beside(&Work::new(&self.file, self.head.clone(), acts, again.end(), 0));
        self.journal.rewrite(&self.acts);
        self.keep_clock();
        let waiting: Vec<Order> = std::mem::take(&mut self.waiting);
        waiting.into_iter().for_each(|order| self.carry_out(order));
    }

    /// Another lab is wanted.
    pub(super) fn stop_playing(&mut self) {
        self.play = None;
        self.waiting.clear();
        self.starting = None;
    }
}
