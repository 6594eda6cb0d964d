//! The progress that commands take from the student.

use crate::checks::condition::Kind;
use crate::checks::facts::facts;
use crate::playthrough::Playthrough;

#[derive(Clone, Debug, Default)]
pub(in crate::playthrough) struct Loss {
    /// The labels of the lines that are no longer ticked.
    pub(in crate::playthrough) ticks: Vec<String>,
    /// The names of the objects that were made in the open step, and are gone.
    pub(in crate::playthrough) objects: Vec<String>,
}

impl Loss {
    /// `after` is a later state of `before`.
    pub(in crate::playthrough) fn between(before: &Playthrough, after: &Playthrough) -> Self {
        let player = before.player();
        let is_same_step = after.player().current() == player.current();
        let open = if is_same_step { after.player().open_lines() } else { Vec::new() };
        let ticks = player.ticks(before.workbench()).into_iter();
        let ticks = ticks.filter_map(|(line, label)| open.contains(&line).then_some(label));
        let mut objects = Vec::new();
        for kind in [Kind::Service, Kind::Container, Kind::Network] {
            let both = facts(kind, before.workbench()).zip(facts(kind, after.workbench()));
            let Some((mut made, left)) = both else { continue };
            made.retain(|fact| fact.is_made_by_hand() && fact.created >= player.step_began());
            made.retain(|fact| left.iter().all(|own| own.id != fact.id));
            objects.extend(made.into_iter().map(|fact| fact.name));
        }
        Self { ticks: ticks.collect(), objects }
    }
}
