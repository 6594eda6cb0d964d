//! Whether two forms were filled in by one student. The page asks this before it joins her works.

use super::keys::KeyKind;
use super::names::{Closeness, Name};
use lesson::format::exam::plain_identity;
use lesson::work::Student;

/// Whether both are surely one student. A key alone does not show that beside two names, not
/// even Bruno and Bruna, since a form offers the last student's key.
#[must_use]
pub fn is_same_student(one: &Student, other: &Student) -> bool {
    let closeness = closeness(one, other);
    match keys_agree(one, other) {
        Some(true) => {
            closeness >= Closeness::Shortened || one.name.is_empty() || other.name.is_empty()
        }
        Some(false) => false,
        None => closeness == Closeness::Same,
    }
}

/// Whether both may be one student. A shortened name, such as Ana for Ana Lima, is enough here.
#[must_use]
pub fn may_be_same_student(one: &Student, other: &Student) -> bool {
    is_same_student(one, other)
        || keys_agree(one, other).is_none() && closeness(one, other) >= Closeness::Shortened
}

fn closeness(one: &Student, other: &Student) -> Closeness {
    Name::new(&one.name).closeness(&Name::new(&other.name))
}

/// None where the keys cannot be compared, as an e-mail with a number.
fn keys_agree(one: &Student, other: &Student) -> Option<bool> {
    let are_given = !one.key.is_empty() && !other.key.is_empty();
    (are_given && KeyKind::of(&one.key) == KeyKind::of(&other.key))
        .then(|| plain_identity(&one.key) == plain_identity(&other.key))
}
