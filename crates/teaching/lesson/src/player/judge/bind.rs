//! The variables of a lesson: which object each stands for, and whether that object is gone.

use super::Judge;
use crate::checks::columns;
use crate::checks::condition::{Condition, Kind};
use crate::checks::environment::Environment;
use crate::checks::eval::Binding;
use crate::checks::facts::facts;
use crate::player::judge::recreated;
use std::collections::BTreeMap;
use support::Rc;
use terminal::Finished;

impl Judge {
    /// Binds variables to their newest match and refreshes what was seen of bound objects.
    pub(crate) fn bind(&mut self, world: &dyn Environment) {
        let lesson = Rc::clone(&self.lesson);
        let Some(step) = lesson.steps.get(self.current) else { return };
        for line in &step.check.lines {
            for condition in &line.conditions {
                let Condition::Let { var, object, at_start } = condition else { continue };
                let known = self.bindings.get(var);
                if known.is_some_and(|b| b.frozen || *at_start) {
                    continue;
                }
                let scene = self.scene(world, 0);
                let newest = scene
                    .select(object)
                    .and_then(|list| list.into_iter().max_by(|a, b| a.order().cmp(&b.order())));
                let found = newest.map(|fact| (fact.kind, fact.id.clone()));
                match found {
                    Some((kind, id)) => {
                        let seen = BTreeMap::new();
                        self.bindings.insert(
                            var.clone(),
                            Binding { kind, id, first_id: None, frozen: false, ended: false, seen },
                        );
                    }
                    None if !*at_start => {
                        self.bindings.remove(var);
                    }
                    None => {}
                }
            }
        }
        self.follow_objects(world);
    }

    /// Refreshes what was seen of each bound object, or of the namesake that has taken its place.
    fn follow_objects(&mut self, world: &dyn Environment) {
        for (var, binding) in &mut self.bindings {
            let Some(all) = facts(binding.kind, world) else { continue };
            if let Some(new) = recreated::of(binding, &all)
                && !recreated::is_refused(&self.lesson, self.current, var, binding.kind)
            {
                let old = std::mem::replace(&mut binding.id, new.id.clone());
                binding.first_id.get_or_insert(old);
                // To make again what was gone before this step may be the step's very task.
                if !std::mem::take(&mut binding.ended) {
                    self.found_again = Some(world.now());
                }
            }
            if let Some(fact) = all.iter().find(|fact| fact.id == binding.id) {
                binding.seen = columns::names(binding.kind)
                    .filter_map(|name| Some((name.to_owned(), fact.field(name)?)))
                    .collect();
            }
        }
    }

    /// Whether a bound object was made again while this command ran.
    pub(crate) fn has_brought_back(&self, command: &Finished) -> bool {
        command.changes_state && self.found_again > Some(command.started)
    }

    /// Notes the objects that are gone when a step begins: the step does without them.
    pub(super) fn note_ended(&mut self, world: &dyn Environment) {
        for (_, binding) in &mut self.bindings {
            binding.ended = is_gone(binding, world);
        }
    }

    /// The name of an object that an earlier step bound and this one needs, if it is gone.
    pub(crate) fn lost_object(&self, kind: Kind, world: &dyn Environment) -> Option<String> {
        // A line that is met needs the object no longer, and may even have asked for its removal.
        let text: Vec<&str> = self.open_lines().map(|(_, line)| line.source.as_str()).collect();
        let used = |var: &str| text.iter().any(|t| t.contains(&format!("{{{var}")));
        let (var, binding) = self.bindings.iter().find(|(var, binding)| {
            binding.frozen
                && !binding.ended
                && binding.kind == kind
                && used(var)
                && is_gone(binding, world)
        })?;
        Some(binding.seen.get("name").unwrap_or(var).clone())
    }
}

/// Whether neither a bound object nor a namesake is there, as far as anybody can tell.
fn is_gone(binding: &Binding, world: &dyn Environment) -> bool {
    let Some(all) = facts(binding.kind, world) else { return false };
    all.iter().all(|fact| fact.id != binding.id) && recreated::of(binding, &all).is_none()
}
