//! A rehearsal's report for a person, for a script, as SARIF and as GitHub's annotations.

use super::Options;
use crate::report::{github_data, github_property};
use lesson::format::path::to_link;
use locale::say;
use rehearsal::outline::Entry;
use rehearsal::{Code, Finding, Level, Report};
use serde_json::{Value, json};
use std::io::{Result, Write};
use std::path::Path;

pub(super) fn text(out: &mut impl Write, report: &Report, options: &Options) -> Result<()> {
    writeln!(out, "{}", report.summary(options.fail_on).join("\n"))?;
    for section in report.sections() {
        writeln!(out, "\n{}", section.title)?;
        section.entries.iter().try_for_each(|own| entry(out, own))?;
    }
    if options.trials {
        writeln!(out, "\n{}", say!("rehearse.heading.trials"))?;
        for trial in &report.trials {
            writeln!(out, "  {}", trial.title)?;
            trial.outcome.iter().try_for_each(|line| writeln!(out, "    {line}"))?;
        }
    }
    writeln!(out, "\n{}", report.coverage())
}

/// One line for each finding that may get a fix, to read while the fixes are tested.
pub(super) fn headlines(report: &Report) -> String {
    let entries = report.sections().into_iter().flat_map(|section| section.entries);
    let open = entries.filter(|it| it.finding.is_open() && it.finding.level < Level::TradeOff);
    open.map(|entry| headline(&entry) + "\n").collect()
}

fn headline(Entry { finding, title, .. }: &Entry<'_>) -> String {
    format!("{}: {title} [{}]", finding.place, finding.code.name())
}

fn entry(out: &mut impl Write, entry: &Entry<'_>) -> Result<()> {
    let (Entry { finding, title, sentences, fix }, head) = (entry, headline(entry));
    match finding.level {
        Level::Untested if title.is_empty() => writeln!(out, "  - {}", sentences.join(" "))?,
        Level::Untested => writeln!(out, "  - {title}: {}", sentences.join(" "))?,
        Level::TradeOff => writeln!(out, "  {}", [head, sentences.join(" ")].join(" ").trim_end())?,
        Level::Serious | Level::Interruption | Level::Unknown => {
            writeln!(out, "  {head}")?;
            sentences.iter().try_for_each(|sentence| writeln!(out, "    {sentence}"))?;
        }
    }
    let Some(fix) = fix else { return Ok(()) };
    writeln!(out, "    {}", fix.advice())?;
    fix.diff.lines().try_for_each(|line| writeln!(out, "      {line}"))
}

pub(super) fn json(out: &mut impl Write, report: &Report, options: &Options) -> Result<()> {
    for (at, finding) in report.findings.iter().enumerate().filter(|(_, it)| !it.is_implied) {
        let place = &finding.place;
        let fixes = report.fix_of(at).into_iter().map(|fix| {
            json!({
                "line": place.line,
                "text": fix.text,
                "diff": fix.diff,
                "proven": fix.is_proven,
            })
        });
        let object = json!({
            "service": finding.service,
            "code": finding.code.name(),
            "accepted": finding.accepted.is_some() || finding.code == Code::NotTested,
            "message": finding.message,
            "cures": fixes.collect::<Vec<_>>(),
            "level": finding.level.name(),
            "fails": options.fails(finding),
            "undecided": finding.is_undecided(),
            "cause": finding.cause,
            "explanation": finding.cause.explanation(),
            "file": place.file,
            "line": place.line,
            "reason": finding.accepted,
        });
        writeln!(out, "{object}")?;
    }
    Ok(())
}

/// The findings that get a mark at their line.
fn marked<'a>(report: &'a Report, options: &Options) -> impl Iterator<Item = &'a Finding> {
    let is_marked = |found: &&Finding| {
        options.fails(found)
            || found.is_undecided()
            || !found.is_implied && found.level < Level::Untested
    };
    report.findings.iter().filter(is_marked)
}

/// The word for a mark's weight.
fn weight(finding: &Finding, options: &Options) -> &'static str {
    match (options.fails(finding), finding.level < Level::TradeOff || finding.is_undecided()) {
        (true, _) => "error",
        (false, true) => "warning",
        (false, false) => "note",
    }
}

/// All that is said of a finding, for a reader who sees no other.
fn whole(finding: &Finding) -> String {
    let fix = finding.fix.as_ref().map(|fix| format!("{}\n{}", fix.advice(), fix.diff));
    let parts = [Some(finding.message.as_str()), finding.cause.explanation(), fix.as_deref()];
    parts.into_iter().flatten().collect::<Vec<_>>().join("\n")
}

/// A finding's file as a repository names it, if the program runs at the repository's top.
fn path(finding: &Finding) -> String {
    let (file, here) =
        (Path::new(&finding.place.file), std::env::current_dir().unwrap_or_default());
    let below = file.strip_prefix(here).or_else(|_| file.strip_prefix(".")).unwrap_or(file);
    below.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/")
}

pub(super) fn annotations(out: &mut impl Write, report: &Report, options: &Options) -> Result<()> {
    // GitHub shows ten marks of a kind, and a price would take one at every change of the file.
    let is_shown = |found: &&Finding| {
        options.fails(found) || found.is_undecided() || found.fails(Level::Interruption)
    };
    for finding in marked(report, options).filter(is_shown) {
        let (file, title) = (github_property(&path(finding)), github_property(&finding.title()));
        let (weight, line) = (weight(finding, options), finding.place.line);
        let message = github_data(&whole(finding));
        writeln!(out, "::{weight} file={file},line={line},title={title}::{message}")?;
    }
    Ok(())
}

/// The report in SARIF 2.1.0.
pub(super) fn sarif(report: &Report, options: &Options) -> Value {
    let rule = |code: Code| json!({"id": code.name(), "shortDescription": {"text": code.title()}});
    let result = |finding: &Finding| {
        let uri = to_link(&path(finding));
        let kind = |reason: &str| if reason.is_empty() { "external" } else { "inSource" };
        let accepted =
            finding.accepted.iter().map(|why| json!({"kind": kind(why), "justification": why}));
        json!({
            "ruleId": finding.code.name(),
            "level": weight(finding, options),
            "message": {"text": format!("{}.\n{}", finding.title(), whole(finding))},
            "locations": [{"physicalLocation": {
                "artifactLocation": {"uri": uri},
                "region": {"startLine": finding.place.line},
            }}],
            "suppressions": accepted.collect::<Vec<_>>(),
            "properties": {"service": finding.service, "level": finding.level.name()},
        })
    };
    let summary = report.summary(options.fail_on).join("\n");
    json!({
        "$schema": "https://json.schemastore.org/sarif-2.1.0.json",
        "version": "2.1.0",
        "runs": [{
            "tool": {"driver": {
                "name": "enxame",
                "version": env!("CARGO_PKG_VERSION"),
                "rules": Code::ALL.map(rule),
            }},
            "invocations": [{
                "executionSuccessful": true,
                "toolExecutionNotifications": [
                    {"level": "note", "message": {"text": report.coverage()}},
                    {"level": "note", "message": {"text": summary}},
                ],
            }],
            "results": marked(report, options).map(result).collect::<Vec<_>>(),
        }],
    })
}
