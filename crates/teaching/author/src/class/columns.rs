//! Gives different lessons with one `id` a column each.

use super::Row;
use crate::identity::Identity;

/// The versions of one lesson. A lesson may change bit by bit, so each resembles at least one
/// other.
type Family<'r> = Vec<&'r Identity>;

/// Numbers the lessons that share an id. The order of the rows changes no number.
pub(super) fn separate(rows: &mut [Row]) {
    let identities =
        std::collections::BTreeSet::from_iter(rows.iter().filter_map(|row| row.identity.clone()));
    let families = families(identities.iter());
    for row in rows {
        let Some(identity) = &row.identity else { continue };
        let namesakes = Vec::from_iter(families.iter().filter(|own| own[0].id() == identity.id()));
        let number = namesakes.iter().position(|family| family.contains(&identity));
        row.column.number = number.unwrap_or_default();
        row.shares_id = namesakes.len() > 1;
    }
}

fn families<'r>(identities: impl Iterator<Item = &'r Identity>) -> Vec<Family<'r>> {
    let mut families: Vec<Family<'r>> = Vec::new();
    for identity in identities {
        let is_related = |family: &mut Family<'r>| family.iter().any(|own| own.is_same(identity));
        let mut joined = Vec::from_iter(families.extract_if(.., is_related).flatten());
        joined.push(identity);
        families.push(joined);
    }
    families
}
