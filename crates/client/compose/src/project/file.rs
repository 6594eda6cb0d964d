//! One file of a project: read, held against the schema, its short forms made long.

use super::Program::{Plugin, Standalone};
use super::form::{self, Folders};
use super::strict;
use super::variables::Expander;
use crate::Dict;
use crate::schema::{self, objections, validate};
use crate::value::{items, sub};
use api::Complaint;
use api::Release::{self, V29};
use serde_json::{Value, json};
use yaml::Dialect;

/// One file, valid and in long form.
pub struct File {
    /// Its absolute path.
    pub path: String,
    /// Its sections.
    pub top: Dict,
    /// Whether it has the key `version`.
    pub versioned: bool,
    /// The places, such as `services.web.ports`, at which nothing of earlier files is kept.
    pub replaced: Vec<String>,
}

impl File {
    /// Reads the file at `path`, which errors call `name`. Its relative paths begin at `dir`.
    pub fn parse(
        bytes: &[u8],
        name: &str,
        path: &str,
        dir: &str,
        expander: &mut Expander,
        interpolate: bool,
    ) -> Result<Self, Complaint> {
        let (top, replaced) = read(bytes, name, expander)?;
        let versioned = top.contains_key("version");
        let mut top = valid(top, name, expander, interpolate)?;
        let home = expander.vars.get("HOME").map_or("/root", String::as_str);
        lengthen(&mut top, &Folders { dir, home }, expander.release).map_err(|why| {
            expander
                .release
                .pick(why.clone(), Complaint { text: strict::respelt(&why.text), ..why })
        })?;
        Ok(Self { path: path.to_owned(), top, versioned, replaced })
    }
}

/// A file's values, and the places that it replaces.
fn read(bytes: &[u8], name: &str, expander: &Expander) -> Result<(Dict, Vec<String>), Complaint> {
    let (program, release) = (expander.program, expander.release);
    let dialect = program.pick(Dialect::Python, release.pick(Dialect::Plugin, Dialect::Plugin5));
    yaml::read_tagged(bytes, dialect, name).map_err(|why| match why {
        _ if program == Standalone || release >= V29 => why,
        _ if bytes.trim_ascii().is_empty() => "empty compose file".into(),
        _ => why.behind(&format!("parsing {name}: ")),
    })
}

/// A file's values, if the schema takes them.
fn valid(
    mut top: Dict,
    name: &str,
    expander: &mut Expander,
    interpolate: bool,
) -> Result<Dict, Complaint> {
    let (program, release) = (expander.program, expander.release);
    let first_format = program == Standalone && objections::outline(&top, name)?;
    if first_format {
        top = first_to_latest(top);
    }
    // the schema asks for a version, and only stacks need one
    if top.get("version").is_none_or(Value::is_null) {
        top.insert("version".to_owned(), "3.9".into());
    }
    if interpolate {
        expander.interpolate(&mut top)?;
    }
    if release >= V29 {
        return Ok(strict::check(top, name)?);
    }
    if program == Plugin {
        validate::against(&top, schema::PLUGIN)
            .map_err(|why| format!("validating {name}: {why}"))?;
        return Ok(top);
    }
    let entries = top.values_mut().filter_map(Value::as_object_mut).flat_map(Dict::values_mut);
    entries.filter(|entry| entry.is_null()).for_each(|entry| *entry = json!({}));
    let mut top = Value::Object(top);
    objections::validate(&top, name, first_format)?;
    Ok(top.as_object_mut().map(std::mem::take).unwrap_or_default())
}

/// A file of the first format as a later one would say it.
fn first_to_latest(mut services: Dict) -> Dict {
    for spec in services.values_mut().filter_map(Value::as_object_mut) {
        let mode = spec.shift_remove("net").unwrap_or_else(|| "bridge".into());
        spec.insert("network_mode".to_owned(), mode);
        if let Some(dockerfile) = spec.shift_remove("dockerfile") {
            let context = spec.shift_remove("build");
            spec.insert("build".to_owned(), json!({"context": context, "dockerfile": dockerfile}));
        }
    }
    Dict::from_iter([("version".to_owned(), "1".into()), ("services".to_owned(), services.into())])
}

fn lengthen(top: &mut Dict, place: &Folders<'_>, release: Release) -> Result<(), Complaint> {
    let mut ports = 0;
    for (section, entries) in top.iter_mut().filter(|(section, _)| !section.starts_with("x-")) {
        let Value::Object(entries) = entries else { continue };
        if entries.len() > super::MAX {
            return api::lacking(api::note!("note.compose.entries", most = super::MAX, section));
        }
        for (name, entry) in entries {
            if entry.is_null() {
                *entry = json!({});
            }
            match entry {
                Value::Object(spec) if section == "services" => {
                    form::service(spec, place)?;
                    if release >= V29 {
                        form::tidy(spec, place);
                    }
                    ports += items(spec, "ports").count();
                    crate::syntax::few_ports(ports)?;
                }
                Value::Object(object) => form::object(name, object, place),
                _ => {}
            }
        }
    }
    Ok(())
}

/// The services of a file, for completion.
#[must_use]
pub fn service_names(text: &[u8]) -> Vec<String> {
    let top = yaml::read(text, Dialect::Plugin, "").unwrap_or_default();
    sub(&top, "services").into_iter().flat_map(Dict::keys).cloned().collect()
}
