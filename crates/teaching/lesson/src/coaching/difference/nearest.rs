//! Finds the object that comes nearest to a claim, and the column in which it differs.

use super::{Difference, Made, Origin, readable, wording};
use crate::checks::claim::{Claim, Cmp, Kind, Object, Select, Value};
use crate::checks::columns::FRACTIONS;
use crate::checks::eval::{NUMBERS, glob};
use crate::checks::facts::{Fact, facts};
use api::UpdateState;
use locale::say;

/// The columns that say which object is meant.
const IDENTITY: [&str; 3] = ["name", "hostname", "id"];

/// One thing that a claim wants of an object.
#[derive(Clone, Copy)]
struct Want<'c> {
    column: &'c str,
    cmp: Cmp,
    value: &'c Value,
}

impl Want<'_> {
    fn is_identity(self) -> bool {
        IDENTITY.contains(&self.column) && self.cmp == Cmp::Eq
    }
}

/// The kind of the object that a claim wants to exist, and all that it wants of it.
fn wants_of(claim: &Claim) -> Option<(Kind, Vec<Want<'_>>)> {
    let Object { kind, select } = claim.object()?;
    let mut wants = match select {
        Select::All => return None,
        Select::Name(value) => vec![Want { column: "name", cmp: Cmp::Eq, value }],
        Select::Where(all) => {
            all.iter().map(|(column, cmp, value)| Want { column, cmp: *cmp, value }).collect()
        }
    };
    if let Claim::Field { field, cmp, value, .. } = claim {
        wants.push(Want { column: field, cmp: *cmp, value });
    } else if !matches!(
        claim,
        Claim::Let { .. } | Claim::Exists(_) | Claim::Count(_, Cmp::Eq | Cmp::Ge, 1..)
    ) {
        return None;
    }
    if *kind == Kind::Task {
        return Some((Kind::Service, wants.into_iter().filter_map(of_its_service).collect()));
    }
    wording::subject(*kind).map(|_| (*kind, wants))
}

/// Nobody makes a task: it has these values from its service.
fn of_its_service(want: Want<'_>) -> Option<Want<'_>> {
    let column = match want.column {
        "service" => "name",
        "networks" => "network",
        "image" => "image",
        _ => return None,
    };
    Some(Want { column, ..want })
}

/// A pattern may have only one side of a pair, which would read as the whole value.
fn is_whole(column: &str, value: &str) -> bool {
    match column {
        "ports" => value.contains(':'),
        "constraint" | "env" => value.contains('='),
        _ => true,
    }
}

fn was_rolled_back(fact: &Fact<'_>) -> bool {
    let update = fact.swarm_service().and_then(|view| view.service.update_status.as_ref());
    update.is_some_and(|update| {
        matches!(update.state, UpdateState::RollbackStarted | UpdateState::RollbackCompleted)
    })
}

impl Made<'_> {
    /// Of several claims the first gives only one of the right values, so it `is_alone` or none is
    /// named.
    pub(super) fn of_nearest(&self, claim: &Claim, is_alone: bool) -> Option<Difference> {
        let (kind, wants) = wants_of(claim)?;
        let all = facts(kind, self.scene.world)?;
        let identity = wants.iter().find(|want| want.is_identity());
        let is_named = |fact: &&Fact<'_>| identity.is_some_and(|want| self.has(fact, *want));
        let mut candidates: Vec<&Fact<'_>> = all.iter().filter(is_named).collect();
        if candidates.is_empty() {
            candidates.extend(all.iter().filter(|fact| self.may_be_meant(fact, &wants)));
        }
        let lacks = |fact| Vec::from_iter(wants.iter().filter(|want| !self.has(fact, **want)));
        let nearest = candidates.into_iter().rev().min_by_key(|fact| lacks(fact).len())?;
        lacks(nearest).into_iter().find_map(|want| self.in_column(nearest, *want, is_alone))
    }

    fn has(&self, fact: &Fact<'_>, Want { column, cmp, value }: Want<'_>) -> bool {
        self.scene.holds(fact, column, cmp, value, self.scene.value(value).as_deref())
    }

    /// Whether she has made an object for this claim, and not for another one or as a helper.
    fn may_be_meant(&self, fact: &Fact<'_>, wants: &[Want<'_>]) -> bool {
        let is_made = self.is_new(fact);
        let differs_in =
            |column: &str| wants.iter().any(|want| want.column == column && !self.has(fact, *want));
        match (differs_in("name"), differs_in("image")) {
            (false, false) => is_made,
            (true, true) => false,
            (true, false) | (false, true) => is_made && !self.is_asked_elsewhere(fact),
        }
    }

    fn is_asked_elsewhere(&self, fact: &Fact<'_>) -> bool {
        let claims = self.step.check.lines.iter().flat_map(|line| &line.claims);
        let mut objects = claims.filter_map(Claim::object).filter(|own| own.kind == fact.kind);
        self.is_readable(&fact.name)
            || objects.any(|object| {
                self.scene.select(object).into_iter().flatten().any(|own| own.id == fact.id)
            })
    }

    fn in_column(&self, fact: &Fact<'_>, want: Want<'_>, is_alone: bool) -> Option<Difference> {
        let tongue = self.scene.tongue;
        let wanted = self.wanted(want)?;
        let is_exact = matches!(want.cmp, Cmp::Eq | Cmp::Glob) && !wanted.contains(['*', '?']);
        if FRACTIONS.contains(&want.column) {
            // With the right number asked for, the tasks only have to start.
            let asked = wording::as_typed(want.column, &fact.field(want.column)?);
            if !is_exact || asked == wanted {
                return None;
            }
        }
        let state = wording::state(fact, want.column, tongue)?;
        let origin = match (self.is_new(fact), self.is_touched(fact)) {
            (true, _) => Origin::Made,
            (false, true) => Origin::Tried,
            (false, false) => Origin::Given,
        };
        if origin != Origin::Given && was_rolled_back(fact) {
            // The value that she has given may have been right.
            let undone = say!(tongue => "coach.contrast.rolled-back", service = fact.name);
            return Some(Difference::tried(undone));
        }
        if !(is_exact && is_alone && is_whole(want.column, &wanted) && self.is_readable(&wanted)) {
            return Some(Difference { sentence: state + ".", origin, cure: None });
        }
        let sentence = say!(tongue => "coach.contrast.state-and-wanted", state, wanted);
        let cure = wording::cure(fact, want.column, tongue).filter(|_| origin == Origin::Made);
        Some(Difference { sentence, origin, cure })
    }

    /// The wanted value as a student would type it. A pattern has only a piece of an image's name,
    /// so the whole one is taken from the step, and is empty if that has none.
    fn wanted(&self, want: Want<'_>) -> Option<String> {
        let value = self.scene.value(want.value)?;
        if want.column != "image" || want.cmp != Cmp::Glob {
            return Some(wording::as_typed(want.column, &value));
        }
        let text = readable(self.step, self.scene);
        let mut words = text.split([' ', '\n', '`']).map(|word| word.trim_end_matches(['.', ',']));
        let fits = |word: &&str| glob(&value, word) || value.strip_suffix(":*") == Some(word);
        Some(words.find(fits).unwrap_or_default().to_owned())
    }

    /// Whether the step names each part of a value. Its text spells small numbers out.
    fn is_readable(&self, value: &str) -> bool {
        let text = readable(self.step, self.scene).to_lowercase();
        let has_word =
            |word: &str| text.split(|sign: char| !sign.is_alphanumeric()).any(|own| own == word);
        let is_named = |part: &str| {
            let Ok(number) = part.parse::<usize>() else { return text.contains(part) };
            has_word(part)
                || NUMBERS.get(number).is_some_and(|all| all.iter().copied().any(has_word))
        };
        !value.is_empty() && value.to_lowercase().split([':', '=', ',']).all(is_named)
    }
}
