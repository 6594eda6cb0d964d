//! Says when the managers lose or regain their majority, and who has become their leader.

use crate::map::bar::raft_line::{main_view, quorum};
use crate::picture::{Card, Standing};
use crate::shared::Shared;
use lab::Machine;
use locale::{say, text};
use wire::managers::managers_up;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Managers {
    majority: Majority,
    leader: Option<Machine>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Majority {
    Held,
    /// One look has missed it. A manager that joins is a member a moment before it runs.
    Doubted,
    Lost,
}

/// The bar's words about a lost majority, while it is lost.
fn loss(Shared { frame, picture, language, .. }: &Shared) -> Option<String> {
    let view = main_view(&frame.view, picture);
    let swarm = view.swarm.as_ref().filter(|swarm| managers_up(&view) < swarm.quorum)?;
    Some(format!("{}; {}.", quorum(*language, &view, swarm), text!(*language => "page.raft-lost")))
}

fn leader(Shared { picture, .. }: &Shared) -> Option<&Card> {
    let mut members = picture.cards.iter().filter(|card| card.swarm == picture.main_swarm);
    members.find(|card| card.standing == Standing::Leader)
}

impl Managers {
    pub(super) fn new(shared: &Shared) -> Self {
        let majority = if loss(shared).is_some() { Majority::Lost } else { Majority::Held };
        Self { majority, leader: leader(shared).map(Card::machine) }
    }

    pub(super) fn follow(&mut self, shared: &Shared, sentences: &mut Vec<String>) {
        let tongue = shared.language;
        if let Some(loss) = loss(shared) {
            sentences.extend((self.majority == Majority::Doubted).then_some(loss));
            self.majority = match self.majority {
                Majority::Held => Majority::Doubted,
                Majority::Doubted | Majority::Lost => Majority::Lost,
            };
        } else if std::mem::replace(&mut self.majority, Majority::Held) == Majority::Lost
            && shared.picture.swarm
        {
            sentences.push(say!(tongue => "page.event.majority"));
        }
        let Some(card) = leader(shared) else {
            self.leader = None;
            return;
        };
        if self.majority == Majority::Held && self.leader != Some(card.machine()) {
            self.leader = Some(card.machine());
            sentences.push(say!(tongue => "page.event.leader", name = card.name));
        }
    }
}
