//! Findings as a person, a program, GitHub or a code scanner reads them.

use anyhow::Result;
use clap::ValueEnum;
use lesson::format::path::to_link;
use lesson::{Diagnostic, Severity};
use locale::say;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::Write;

/// The forms that findings can be printed in.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum Format {
    #[default]
    #[value(help = say!("enxame.help.format.human"))]
    Human,
    #[value(help = say!("enxame.help.format.json"))]
    Json,
    #[value(help = say!("enxame.help.format.github"))]
    Github,
    #[value(help = say!("enxame.help.format.sarif"))]
    Sarif,
}

/// Prints findings as they come; what is one document is printed at the end.
pub struct Report<W> {
    out: W,
    format: Format,
    found: Vec<Diagnostic>,
}

impl<W: Write> Report<W> {
    /// A report without findings.
    pub const fn new(out: W, format: Format) -> Self {
        Self { out, format, found: Vec::new() }
    }

    /// Adds a finding.
    ///
    /// # Errors
    /// When it cannot be written.
    pub fn finding(&mut self, finding: &Diagnostic) -> Result<()> {
        match self.format {
            Format::Human => writeln!(self.out, "{finding}")?,
            Format::Json => {
                let Diagnostic { file, place, code, message, help, .. } = finding;
                let line = json!({
                    "file": file, "line": place.line, "column": place.column,
                    "code": code, "message": message, "help": help,
                });
                writeln!(self.out, "{line}")?;
            }
            Format::Github => writeln!(self.out, "{}", github(finding))?,
            Format::Sarif => self.found.push(finding.clone()),
        }
        Ok(())
    }

    /// Says something that only a person wants to read.
    ///
    /// # Errors
    /// When it cannot be written.
    pub fn remark(&mut self, text: &str) -> Result<()> {
        if self.format == Format::Human {
            writeln!(self.out, "{text}")?;
        }
        Ok(())
    }

    /// No finding follows.
    ///
    /// # Errors
    /// When the document cannot be written.
    pub fn end(mut self) -> Result<()> {
        if self.format == Format::Sarif {
            serde_json::to_writer_pretty(&mut self.out, &sarif(&self.found))?;
            writeln!(self.out)?;
        }
        Ok(())
    }
}

/// What is wrong and what to do about it, as one text.
fn text(finding: &Diagnostic) -> String {
    let Diagnostic { message, help, .. } = finding;
    if help.is_empty() { message.clone() } else { format!("{message}\n{help}") }
}

/// A message in a GitHub workflow command, which escapes only these characters.
pub(crate) fn github_data(text: &str) -> String {
    text.replace('%', "%25").replace('\r', "%0D").replace('\n', "%0A")
}

/// A property of such a command.
pub(crate) fn github_property(text: &str) -> String {
    github_data(text).replace(':', "%3A").replace(',', "%2C")
}

fn github(finding: &Diagnostic) -> String {
    let kind = match finding.severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
    };
    let (file, title) = (github_property(&finding.file), github_property(finding.code));
    let (line, column) = (finding.place.line, finding.place.column);
    let message = github_data(&text(finding));
    format!("::{kind} file={file},line={line},col={column},title={title}::{message}")
}

/// The log of one run.
fn sarif(found: &[Diagnostic]) -> Value {
    let codes: BTreeSet<&str> = found.iter().map(|finding| finding.code).collect();
    let results: Vec<Value> = found
        .iter()
        .map(|finding| {
            let level = match finding.severity {
                Severity::Error => "error",
                Severity::Warning => "warning",
            };
            // SARIF counts from 1, as we do; a finding about a whole file has no place in it
            let (line, column) = (finding.place.line.max(1), finding.place.column.max(1));
            json!({
                "ruleId": finding.code,
                "ruleIndex": codes.iter().position(|code| *code == finding.code),
                "level": level,
                "message": { "text": text(finding) },
                "locations": [{ "physicalLocation": {
                    "artifactLocation": { "uri": uri(&finding.file) },
                    "region": { "startLine": line, "startColumn": column },
                } }],
            })
        })
        .collect();
    json!({
        "$schema": "https://json.schemastore.org/sarif-2.1.0.json",
        "version": "2.1.0",
        "runs": [{
            "tool": { "driver": {
                "name": "enxame",
                "version": env!("CARGO_PKG_VERSION"),
                "rules": codes.iter().map(|code| json!({ "id": code })).collect::<Vec<_>>(),
            } },
            "columnKind": "unicodeCodePoints",
            "results": results,
        }],
    })
}

/// A path as a URI reference.
fn uri(path: &str) -> String {
    let path = path.replace(std::path::MAIN_SEPARATOR, "/");
    let scheme = if path.starts_with('/') { "file://" } else { "" };
    [scheme, &to_link(path.trim_start_matches("./"))].concat()
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::Position;

    fn printed(format: Format) -> String {
        let finding = |severity, code, message: &str, help: &str| Diagnostic {
            file: "lições/a,b.md".into(),
            place: Position { line: 3, column: 7 },
            severity,
            code,
            message: message.into(),
            help: help.into(),
        };
        let mut out = Vec::new();
        let mut report = Report::new(&mut out, format);
        report.finding(&finding(Severity::Error, "E104", "100%: não", "assim\nou assim")).unwrap();
        report.finding(&finding(Severity::Warning, "W401", "bloco", "")).unwrap();
        report.remark("nada mais").unwrap();
        report.end().unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn github_gets_its_escapes() {
        assert_eq!(
            printed(Format::Github),
            "::error file=lições/a%2Cb.md,line=3,col=7,title=E104::100%25: não%0Aassim%0Aou assim\n\
             ::warning file=lições/a%2Cb.md,line=3,col=7,title=W401::bloco\n"
        );
    }

    #[test]
    fn sarif_is_one_document_with_its_rules() {
        let log: Value = serde_json::from_str(&printed(Format::Sarif)).unwrap();
        let run = &log["runs"][0];
        assert_eq!(run["tool"]["driver"]["rules"], json!([{ "id": "E104" }, { "id": "W401" }]));
        let second = &run["results"][1];
        assert_eq!((&second["ruleIndex"], &second["level"]), (&json!(1), &json!("warning")));
        let place = &second["locations"][0]["physicalLocation"];
        assert_eq!(place["artifactLocation"]["uri"], "li%C3%A7%C3%B5es/a%2Cb.md");
        assert_eq!(place["region"], json!({ "startLine": 3, "startColumn": 7 }));
    }

    #[test]
    fn only_a_person_reads_remarks() {
        assert!(printed(Format::Human).ends_with("W401 bloco\nnada mais\n"));
        assert_eq!(printed(Format::Json).lines().count(), 2);
    }
}
