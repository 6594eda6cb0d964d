//! `tidy`: the rules no compiler checks: who may depend on whom, how a file looks, and where the
//! docs' links lead.
//!
//! A finding names file and line and says what to do; a warning does not fail.

mod dependencies;
mod files;
mod images;
mod layers;
mod lesson;
mod links;
mod named_files;
mod optimised;
mod page;
mod paths;
mod release;

use anyhow::{Result, bail};

pub(crate) use files::listed;

/// One thing found.
pub(crate) struct Finding {
    /// `path` or `path:line`, or a package.
    pub(crate) place: String,
    /// What is wrong and what is right.
    pub(crate) text: String,
    /// Whether it only warns.
    pub(crate) warning: bool,
}

impl Finding {
    fn error(place: impl Into<String>, text: impl Into<String>) -> Self {
        Self { place: place.into(), text: text.into(), warning: false }
    }

    fn warning(place: impl Into<String>, text: impl Into<String>) -> Self {
        Self { place: place.into(), text: text.into(), warning: true }
    }
}

/// `cargo xtask tidy`
pub(crate) fn command() -> Result<()> {
    report(&findings()?)
}

/// Like [`command`], without the warnings, which would bury a run's failures.
pub(crate) fn hold() -> Result<()> {
    let mut errors = findings()?;
    errors.retain(|finding| !finding.warning);
    if errors.is_empty() { Ok(()) } else { report(&errors) }
}

fn findings() -> Result<Vec<Finding>> {
    let mut findings = files::check()?;
    findings.extend(links::check()?);
    findings.extend(release::check()?);
    findings.extend(dependencies::check()?);
    findings.extend(optimised::check()?);
    let listed = listed(&crate::common::root())?;
    findings.extend(images::check(&listed)?);
    findings.extend(page::check(&listed)?);
    findings.extend(lesson::LAYERS.check(&listed)?);
    Ok(findings)
}

fn report(findings: &[Finding]) -> Result<()> {
    for finding in findings {
        let kind = if finding.warning { "warning" } else { "error" };
        println!("{kind}: {}: {}", finding.place, finding.text);
    }
    let errors = findings.iter().filter(|finding| !finding.warning).count();
    println!("tidy: {errors} errors, {} warnings", findings.len() - errors);
    if errors > 0 {
        bail!("{errors} findings");
    }
    Ok(())
}
