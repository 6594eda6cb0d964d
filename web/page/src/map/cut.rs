//! A line across the map parts the network: which machines stand on which side of it.

use crate::layout;
use crate::state::{Cut, Mode, State};

/// A shorter line was a click.
const SHORTEST: i32 = 40;

/// The machines on the line's right, if there are some on its left too.
pub(crate) fn side_of(state: &State, cut: Cut) -> Option<Vec<String>> {
    let layout = layout::place(&state.picture, state.map_room(), state.mode == Mode::Browser);
    let (dx, dy) = (cut.to.0 - cut.from.0, cut.to.1 - cut.from.1);
    if dx.abs() + dy.abs() < SHORTEST {
        return None;
    }
    let place = |n: u32| i32::try_from(n).unwrap_or(i32::MAX);
    let right = |area: &&layout::Area| {
        let (x, y) = (place(area.middle()), place(area.y + area.h / 2));
        i64::from(dx) * i64::from(y - cut.from.1) < i64::from(dy) * i64::from(x - cut.from.0)
    };
    let cards = state.picture.cards.iter().zip(&layout.cards);
    let side: Vec<String> =
        cards.filter(|(_, area)| right(area)).map(|(card, _)| card.name.clone()).collect();
    (!side.is_empty() && side.len() < state.picture.cards.len()).then_some(side)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::Scene;
    use share::Rc;

    fn state() -> State {
        let picture = Rc::new(Scene::loose(5).picture());
        State { picture, map_size: (1014, 306), ..State::default() }
    }

    #[test]
    fn a_line_between_two_machines_parts_them() {
        let state = state();
        let layout = layout::place(&state.picture, (1014, 306), false);
        let x = i32::try_from(layout.cards[1].right()).unwrap() + 5;
        let side = side_of(&state, Cut { from: (x, 4), to: (x, 280) }).unwrap();
        let other = side_of(&state, Cut { from: (x, 280), to: (x, 4) }).unwrap();
        let mut all = [side.as_slice(), other.as_slice()].concat();
        all.sort();
        assert_eq!(all, ["node1", "node2", "node3", "node4", "node5"]);
        assert_eq!(side.len().min(other.len()), 2);
    }

    #[test]
    fn a_click_or_a_line_beside_all_machines_parts_nothing() {
        assert_eq!(side_of(&state(), Cut { from: (300, 10), to: (310, 12) }), None);
        assert_eq!(side_of(&state(), Cut { from: (2, 0), to: (2, 300) }), None);
    }
}
