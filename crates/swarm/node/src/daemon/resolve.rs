//! From what a person typed to one object: exact id, then exact name, then a unique id prefix
//! (moby `daemon/cluster/helpers.go`).

use super::texts::invalid;
use api::{ApiError, Config, Network, Node, Noun, Secret, Service, Task};
use support::Rc;

/// Something that people refer to by id or name.
pub(crate) trait Named {
    /// What errors call it.
    const NOUN: Noun;
    /// The object's full id.
    fn id(&self) -> &str;
    /// The object's name.
    fn name(&self) -> String;
}

macro_rules! named {
    ($kind:ident, $item:ident => $name:expr) => {
        impl Named for $kind {
            const NOUN: Noun = Noun::$kind;
            fn id(&self) -> &str {
                self.id.as_str()
            }
            fn name(&self) -> String {
                let $item = self;
                $name
            }
        }
    };
}

named!(Node, n => n.description.as_ref().map(|d| d.hostname.clone()).unwrap_or_default());
named!(Service, s => s.spec.annotations.name.clone());
named!(Task, t => t.name());
named!(Network, n => n.spec.annotations.name.clone());
named!(Secret, s => s.spec.annotations.name.clone());
named!(Config, c => c.spec.annotations.name.clone());

/// The one object meant by `reference`.
pub(crate) fn resolve<'a, T: Named>(
    all: &'a [Rc<T>],
    reference: &str,
) -> Result<&'a Rc<T>, ApiError> {
    if let Some(exact) = all.iter().find(|o| o.id() == reference) {
        return Ok(exact);
    }
    let mut found: Vec<&Rc<T>> = all.iter().filter(|o| o.name() == reference).collect();
    if found.is_empty() && !reference.is_empty() {
        found = all.iter().filter(|o| o.id().starts_with(reference)).collect();
    }
    match found.as_slice() {
        [] => Err(ApiError::not_found(T::NOUN, reference)),
        [one] => Ok(one),
        several => Err(invalid(format!(
            "{} {reference} is ambiguous ({} matches found)",
            T::NOUN,
            several.len()
        ))),
    }
}
