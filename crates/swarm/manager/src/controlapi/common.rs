//! Checks that several kinds of object share: names and versions.
//!
//! SwarmKit: `manager/controlapi/common.go`.

use super::refuse;
use api::{Annotations, ApiError, Code, Meta, Version};

/// A write against a version that is no longer the stored one.
pub(super) const OUT_OF_SEQUENCE: &str = "update out of sequence";
/// A name that is taken.
pub(super) const NAME_CONFLICT: &str = "name conflicts with an existing object";

pub(super) fn check_version(meta: Meta, version: Version) -> Result<(), ApiError> {
    if meta.version == version {
        return Ok(());
    }
    refuse(Code::Unknown, OUT_OF_SEQUENCE)
}

/// Names of services and networks.
pub(super) fn annotations(annotations: &Annotations) -> Result<(), ApiError> {
    let name = &annotations.name;
    if name.is_empty() {
        return refuse(Code::InvalidArgument, "meta: name must be provided");
    }
    let inner = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    if !ends_are_alphanumeric(name) || !name.chars().all(inner) {
        return refuse(Code::InvalidArgument, "name must be valid as a DNS name component");
    }
    if name.len() > 63 {
        return refuse(Code::InvalidArgument, "name must be 63 characters or fewer");
    }
    Ok(())
}

/// Names of secrets and configs.
pub(super) fn secret_annotations(annotations: &Annotations) -> Result<(), ApiError> {
    let name = &annotations.name;
    if name.is_empty() {
        return refuse(Code::InvalidArgument, "name must be provided");
    }
    let inner = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.');
    if name.len() > 64 || !ends_are_alphanumeric(name) || !name.chars().all(inner) {
        return refuse(
            Code::InvalidArgument,
            "invalid name, only 64 [a-zA-Z0-9-_.] characters allowed, and the start and end \
             character must be [a-zA-Z0-9]",
        );
    }
    Ok(())
}

fn ends_are_alphanumeric(text: &str) -> bool {
    let ends = [text.chars().next(), text.chars().last()];
    ends.iter().all(|c| c.is_some_and(|c| c.is_ascii_alphanumeric()))
}

/// Names are compared without regard to case.
pub(super) fn same_name(a: &str, b: &str) -> bool {
    a.to_lowercase() == b.to_lowercase()
}
