//! A line across the map parts the network: which machines stand on which side of it.

use super::State;
use super::layout::{Area, Grid};
use crate::shared::{Effect, Intent, Mode, Shared, input};
use lab::Fault;
use terminal::WorkbenchInput;

/// A shorter line was a click.
const SHORTEST: i32 = 40;

/// From where to where, in the map's own pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Cut {
    pub(crate) from: (i32, i32),
    pub(crate) to: (i32, i32),
}

/// A line parts the network only after the learner has asked for that, so no stray drag does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cutting {
    Ready,
    Drawing(Cut),
}

/// A part of drawing a line, in the map's own pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stroke {
    Prepare,
    Cancel,
    From(i32, i32),
    To(i32, i32),
    End,
}

impl State {
    pub(super) fn draw_line(&mut self, shared: &mut Shared, stroke: Stroke) -> Vec<Effect> {
        match (stroke, self.cut) {
            (Stroke::Prepare, _) => {
                self.clear();
                (self.cut, shared.menu) = (Some(Cutting::Ready), None);
                return vec![Effect::Ask(Intent::Mode(Mode::Map))];
            }
            (Stroke::Cancel, _) => self.cut = None,
            (Stroke::From(x, y), Some(_)) => {
                self.cut = Some(Cutting::Drawing(Cut { from: (x, y), to: (x, y) }));
            }
            (Stroke::To(x, y), Some(Cutting::Drawing(cut))) => {
                self.cut = Some(Cutting::Drawing(Cut { to: (x, y), ..cut }));
            }
            (Stroke::End, Some(Cutting::Drawing(cut))) => {
                self.cut = None;
                if let Some(side) = self.side_of(shared, cut) {
                    return input(WorkbenchInput::Fault(Fault::Split(vec![side])));
                }
            }
            (Stroke::From(..) | Stroke::To(..) | Stroke::End, _) => {}
        }
        Vec::new()
    }

    /// The machines on the line's right, if there are some on its left too.
    fn side_of(&self, shared: &Shared, cut: Cut) -> Option<Vec<String>> {
        let layout = Grid::of(self.stage(shared), shared.picture.cards.len());
        let (dx, dy) = (cut.to.0 - cut.from.0, cut.to.1 - cut.from.1);
        if dx.abs() + dy.abs() < SHORTEST {
            return None;
        }
        let place = |n: u32| i32::try_from(n).unwrap_or(i32::MAX);
        let right = |area: &&Area| {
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
    use crate::map::Size;
    use crate::picture::scene::Scene;
    use support::Rc;

    const STAGE: Size = Size { width: 1000, height: 306 };

    fn side_of(cut: Cut) -> Option<Vec<String>> {
        let shared = Shared { picture: Rc::new(Scene::loose(5).picture()), ..Shared::default() };
        State { size: STAGE, ..State::default() }.side_of(&shared, cut)
    }

    #[test]
    fn a_line_between_two_machines_parts_them() {
        let layout = Grid::of(STAGE, 5);
        let x = i32::try_from(layout.cards[1].right()).unwrap() + 5;
        let side = side_of(Cut { from: (x, 4), to: (x, 280) }).unwrap();
        let other = side_of(Cut { from: (x, 280), to: (x, 4) }).unwrap();
        let mut all = [side.as_slice(), other.as_slice()].concat();
        all.sort();
        assert_eq!(all, ["node1", "node2", "node3", "node4", "node5"]);
        assert_eq!(side.len().min(other.len()), 2);
    }

    #[test]
    fn a_drag_parts_the_network_only_once_after_it_was_asked_for() {
        let mut shared =
            Shared { picture: Rc::new(Scene::loose(5).picture()), ..Shared::default() };
        let mut state = State { size: STAGE, ..State::default() };
        let drag = [Stroke::From(400, 4), Stroke::To(400, 280), Stroke::End];
        let mut parts = |strokes: &[Stroke]| {
            let effects = strokes.iter().flat_map(|stroke| state.draw_line(&mut shared, *stroke));
            effects.filter(|effect| matches!(effect, Effect::Workbench(_))).count()
        };
        assert_eq!(
            [parts(&drag), parts(&[Stroke::Prepare]), parts(&drag), parts(&drag)],
            [0, 0, 1, 0]
        );
    }

    #[test]
    fn a_click_or_a_line_beside_all_machines_parts_nothing() {
        assert_eq!(side_of(Cut { from: (300, 10), to: (310, 12) }), None);
        assert_eq!(side_of(Cut { from: (2, 0), to: (2, 300) }), None);
    }
}
