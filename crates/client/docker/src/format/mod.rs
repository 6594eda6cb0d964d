//! Docker's output: tables, units, Go templates, JSON.

pub(crate) mod inspect;
pub(crate) mod inspect_29;
pub(crate) mod inspect_29_7;
pub(crate) mod inspect_local;
pub(crate) mod listing;
pub(crate) mod render;
pub(crate) mod table;
pub(crate) mod tls;
pub(crate) mod units;

use crate::flags::Parsed;
use crate::script::{Flow, fail};
use api::Release;
use template::Template;

pub(crate) use ::template;

/// Refuses a `--format` that the lab would execute otherwise than Go.
pub(crate) fn check(parsed: &Parsed) -> Flow {
    match template::unmodelled(parsed.str("format")) {
        Some(words) => fail(api::not_modelled(format!("--format {{{{{words}}}}}"))),
        None => Ok(()),
    }
}

/// Parses a template for an object, with the functions of this release's client.
pub(crate) fn parse(release: Release, source: &str) -> Result<Template, String> {
    if release >= Release::V29 { Template::parse_29(source) } else { Template::parse(source) }
}
