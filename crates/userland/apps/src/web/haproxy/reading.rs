//! Reads HAProxy's files into sections, and stops at the first mistake.

use super::config::{Config, Kind, Line, MAX_BYTES, Section, words};
use super::lines::{Checker, Verdict};
use super::servers::{self, ALERT, Servers, WARNING};
use super::{links, system};
use crate::program::Cx;
use api::Complaint;

const MAX_SECTIONS: usize = 1_000;
/// The first version that refuses a last line without its end.
const NEEDS_LINE_END: [u32; 3] = [2, 3, 0];

/// The configuration that the command line names, and its servers. Warnings go to the log.
pub(super) fn read(cx: &mut Cx<'_>, version: [u32; 3]) -> Result<(Config, Servers), Complaint> {
    let files = paths(cx)?;
    let mut reading = Reading {
        checker: Checker::new(cx, version),
        config: Config::default(),
        servers: servers::Reader::default(),
        bytes: 0,
        is_unsure: false,
    };
    let result = reading.files(&files);
    let Reading { checker, config, servers, is_unsure, .. } = reading;
    let findings = checker.findings;
    findings.warn(cx, WARNING);
    let servers = match result.and_then(|()| servers.finish(cx, &config)) {
        Ok(servers) => servers,
        Err(_) if is_unsure => return api::lacking(".if, setenv, presetenv"),
        Err(why) => return Err(followed_by(why, "Fatal errors found in configuration.")),
    };
    findings.note(cx, "");
    Ok((config, servers))
}

/// HAProxy sums its own refusals up in further lines.
fn followed_by(why: Complaint, line: &str) -> Complaint {
    if why.note.is_some() { why } else { format!("{}\n{ALERT}{line}", why.text).into() }
}

/// The files of all `-f`. A folder stands for its files that end in `.cfg`.
fn paths(cx: &Cx<'_>) -> Result<Vec<String>, String> {
    let mut all = Vec::new();
    for (option, path) in cx.args().iter().zip(cx.args().iter().skip(1)) {
        if option != "-f" {
            continue;
        }
        let place = os::absolute(&cx.place.cwd, path);
        if cx.files.is_dir(&place) {
            let names = cx.files.list(&place).unwrap_or_default();
            let names = names.iter().filter(|name| name.ends_with(".cfg"));
            all.extend(names.map(|name| format!("{path}/{name}")));
        } else if cx.files.exists(&place) {
            all.push(path.clone());
        } else {
            return Err(format!(
                "Cannot open configuration file/directory {path} : No such file or directory"
            ));
        }
    }
    if all.is_empty() { Err("No configuration file specified".to_owned()) } else { Ok(all) }
}

struct Reading<'a, 'b> {
    checker: Checker<'a, 'b>,
    config: Config,
    servers: servers::Reader,
    bytes: usize,
    /// HAProxy may see other lines than the lab does, so a mistake in them proves nothing.
    is_unsure: bool,
}

impl Reading<'_, '_> {
    fn files(&mut self, paths: &[String]) -> Result<(), Complaint> {
        for path in paths {
            let summary = format!("Error(s) found in configuration file : {path}");
            self.file(path).map_err(|why| followed_by(why, &summary))?;
        }
        Ok(links::check(&self.config, self.checker.version, &mut self.checker.findings)?)
    }

    fn spend(&mut self, bytes: usize) -> Result<(), Complaint> {
        self.bytes += bytes;
        if self.bytes > MAX_BYTES { api::lacking(api::note!("note.web.config")) } else { Ok(()) }
    }

    fn file(&mut self, path: &str) -> Result<(), Complaint> {
        let text = self.checker.cx.read(path).unwrap_or_default();
        self.spend(text.len())?;
        for (number, written) in (1..).zip(text.split_inclusive('\n')) {
            let mut args = words(self.checker.cx, written).map_err(|position| {
                format!("parsing [{path}:{number}]: unmatched quote at position {position}:")
            })?;
            self.spend(args.iter().map(String::len).sum::<usize>().saturating_sub(written.len()))?;
            if args.first().is_some_and(|keyword| !keyword.is_empty()) {
                let keyword = args.remove(0);
                self.line(Line { file: path.to_owned(), number, keyword, args })?;
            }
            if !written.ends_with('\n') && self.checker.version >= NEEDS_LINE_END {
                return Err(Complaint::from(format!(
                    "parsing [{path}:{number}]: Missing LF on last line, file might have been \
                     truncated at position {}.",
                    written.len() + 1
                )));
            }
        }
        Ok(())
    }

    fn line(&mut self, line: Line) -> Result<(), Complaint> {
        let keyword = line.keyword.as_str();
        self.is_unsure |= matches!(keyword, ".if" | "setenv" | "presetenv");
        if let ".if" | ".elif" | ".else" | ".endif" | ".diag" | ".notice" | ".warning" | ".alert" =
            keyword
        {
            self.checker.findings.without_effect(keyword);
            return Ok(());
        }
        if let Some(kind) = Kind::named(keyword) {
            return self.open(kind, line);
        }
        let Some(section) = self.config.sections.last_mut() else {
            let why = format!("unknown keyword '{keyword}' out of section.");
            return Err(line.says_tightly(why).into());
        };
        if self.checker.line(section, &line)? == Verdict::Holds {
            system::check_line(self.checker.cx, section, &line)?;
            self.servers.line(&line)?;
            section.lines.push(line);
        }
        Ok(())
    }

    fn open(&mut self, kind: Kind, heading: Line) -> Result<(), Complaint> {
        if self.config.sections.len() == MAX_SECTIONS {
            return api::lacking(api::note!("note.web.sections"));
        }
        let parent = heading.args.iter().skip_while(|word| *word != "from").nth(1);
        let defaults = self.config.sections.iter().rposition(|earlier| {
            earlier.kind == Kind::Defaults
                && parent.map_or(kind.is_proxy(), |name| earlier.name() == name)
        });
        let has_odd_words = heading.args.len() > 1 && parent.and(defaults).is_none();
        if kind == Kind::Other || has_odd_words {
            let written = format!("{} {}", heading.keyword, heading.args.join(" "));
            self.checker.findings.unchecked(written.trim_end());
        }
        self.servers.line(&heading)?;
        let section = Section { kind, heading, lines: Vec::new(), defaults };
        links::check_name(&self.config, &section, self.checker.version)?;
        let acls = self.config.inherited(&section, "acl");
        self.checker.acls = acls.iter().map(|acl| acl.arg(0).to_owned()).collect();
        self.config.sections.push(section);
        Ok(())
    }
}
