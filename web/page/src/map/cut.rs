//! A line across the map parts the network: which machines stand on which side of it.

use super::{State, layout};
use crate::shared::{Effect, Mode, Shared, input};
use lab::Fault;
use shell::DeskInput;

/// A shorter line was a click.
const SHORTEST: i32 = 40;

/// From where to where, in the map's own pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Cut {
    pub(crate) from: (i32, i32),
    pub(crate) to: (i32, i32),
}

/// A part of drawing a line, in the map's own pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stroke {
    From(i32, i32),
    To(i32, i32),
    End,
}

impl State {
    pub(super) fn draw_line(&mut self, shared: &Shared, stroke: Stroke) -> Vec<Effect> {
        match (stroke, &mut self.cut) {
            (Stroke::From(x, y), cut) => *cut = Some(Cut { from: (x, y), to: (x, y) }),
            (Stroke::To(x, y), Some(cut)) => cut.to = (x, y),
            (Stroke::End, cut) => {
                let side = cut.take().and_then(|cut| self.side_of(shared, cut));
                return side
                    .map_or_else(Vec::new, |it| input(DeskInput::Fault(Fault::Split(vec![it]))));
            }
            (Stroke::To(..), None) => {}
        }
        Vec::new()
    }

    /// The machines on the line's right, if there are some on its left too.
    fn side_of(&self, shared: &Shared, cut: Cut) -> Option<Vec<String>> {
        let layout =
            layout::place(&shared.picture, self.room(shared), shared.mode == Mode::Browser);
        let (dx, dy) = (cut.to.0 - cut.from.0, cut.to.1 - cut.from.1);
        if dx.abs() + dy.abs() < SHORTEST {
            return None;
        }
        let place = |n: u32| i32::try_from(n).unwrap_or(i32::MAX);
        let right = |area: &&layout::Area| {
            let (x, y) = (place(area.middle()), place(area.y + area.h / 2));
            i64::from(dx) * i64::from(y - cut.from.1) < i64::from(dy) * i64::from(x - cut.from.0)
        };
        let cards = shared.picture.cards.iter().zip(&layout.cards);
        let side: Vec<String> =
            cards.filter(|(_, area)| right(area)).map(|(card, _)| card.name.clone()).collect();
        (!side.is_empty() && side.len() < shared.picture.cards.len()).then_some(side)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::scene::Scene;
    use share::Rc;

    fn side_of(cut: Cut) -> Option<Vec<String>> {
        let shared = Shared { picture: Rc::new(Scene::loose(5).picture()), ..Shared::default() };
        State { size: (1014, 306), ..State::default() }.side_of(&shared, cut)
    }

    #[test]
    fn a_line_between_two_machines_parts_them() {
        let layout = layout::place(&Scene::loose(5).picture(), (1014, 306), false);
        let x = i32::try_from(layout.cards[1].right()).unwrap() + 5;
        let side = side_of(Cut { from: (x, 4), to: (x, 280) }).unwrap();
        let other = side_of(Cut { from: (x, 280), to: (x, 4) }).unwrap();
        let mut all = [side.as_slice(), other.as_slice()].concat();
        all.sort();
        assert_eq!(all, ["node1", "node2", "node3", "node4", "node5"]);
        assert_eq!(side.len().min(other.len()), 2);
    }

    #[test]
    fn a_click_or_a_line_beside_all_machines_parts_nothing() {
        assert_eq!(side_of(Cut { from: (300, 10), to: (310, 12) }), None);
        assert_eq!(side_of(Cut { from: (2, 0), to: (2, 300) }), None);
    }
}
