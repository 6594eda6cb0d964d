//! Keeps the `feedback` and `wrong` blocks that name their steps true to the steps that are left.

use super::{Line, Role};
use lesson_text::lines::strip_comment;

/// Takes the steps that are gone out of the `step` lines, together with what was only for them.
pub(super) fn forget(part: &mut [Line], gone: &[&str], line_end: &str) {
    for block in blocks(part) {
        let [opening, inner @ .., closing] = block else { continue };
        let mut is_dropped = false;
        for line in inner.iter_mut() {
            if let Some(list) = line.meant.strip_prefix("step ") {
                let named = strip_comment(list).split([',', ' ']).filter(|id| !id.is_empty());
                let (lost, left): (Vec<&str>, Vec<&str>) = named.partition(|id| gone.contains(id));
                is_dropped = left.is_empty() && !lost.is_empty();
                if !lost.is_empty() {
                    line.set(&format!("step {}\n", left.join(", ")), line_end);
                }
            }
            if is_dropped {
                line.saved.clear();
            }
        }
        if inner.iter().all(|line| line.saved.is_empty()) {
            opening.saved.clear();
            closing.saved.clear();
        }
    }
}

/// The rules above a block's first `step` line are those of the step in which the block stands.
pub(super) fn drop_own_rules(section: &mut [Line]) {
    for block in blocks(section) {
        let own = block.iter_mut().skip(1).take_while(|line| !line.meant.starts_with("step "));
        own.for_each(|line| line.saved.clear());
    }
}

fn blocks(part: &mut [Line]) -> impl Iterator<Item = &mut [Line]> {
    let is_same_block = |above: &Line, below: &Line| {
        above.role == below.role && !(above.is_fence() && below.is_fence())
    };
    part.chunk_by_mut(is_same_block).filter(|block| block[0].role == Role::Scoped)
}
