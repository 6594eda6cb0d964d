//! Whether two forms were filled in by one student. The page asks this before it joins their works.

use super::keys::KeyKind;
use super::names::{Name, exact};
use lesson::work::Student;

/// An ID alone does not show that beside two names, since a form offers the last student's ID.
#[must_use]
pub fn is_same_student(one: &Student, other: &Student) -> bool {
    let has_name = !one.name.is_empty() && exact(&one.name) == exact(&other.name);
    // An e-mail cannot be compared with a number.
    let are_given = !one.key.is_empty() && !other.key.is_empty();
    if !are_given || KeyKind::of(&one.key) != KeyKind::of(&other.key) {
        return has_name;
    }
    exact(&one.key) == exact(&other.key)
        && (has_name || one.name.is_empty() || other.name.is_empty())
}

/// Whether one form may be a correction of the other: a fuller name, or the same ID.
#[must_use]
pub fn may_be_same_student(one: &Student, other: &Student) -> bool {
    Name::new(&one.name).resembles(&Name::new(&other.name))
        || !one.key.is_empty() && exact(&one.key) == exact(&other.key)
}
