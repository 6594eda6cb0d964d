//! The links of the docs: each leads somewhere, and stays in its page's language where it can.
//!
//! A translated page begins with `<!-- translates: ORIGINAL@STAMP -->`, and the translation of
//! `lessons/NAME.md` is `lessons/TAG/NAME.txt`. A page may link to its own original or translation,
//! and one line may offer a page in several languages.

use std::collections::BTreeMap;
use std::fs;

use anyhow::Result;
use locale::Language;

use super::{Finding, named_files};
use crate::common::root;

/// The files of the checkout, and the text of those that are pages of the docs.
struct Docs {
    files: Vec<String>,
    pages: BTreeMap<String, String>,
}

/// A relative link, resolved to a path from the topmost folder.
struct Link<'a> {
    path: String,
    heading: Option<&'a str>,
}

/// All rules.
pub(super) fn check() -> Result<Vec<Finding>> {
    let root = root();
    let files = super::files::listed(&root)?;
    let mut pages = BTreeMap::new();
    for name in files.iter().filter(|name| is_page(name)) {
        pages.insert(name.clone(), fs::read_to_string(root.join(name))?);
    }
    Ok(Docs { files, pages }.findings())
}

/// Whether a file is a page of the docs. Other Markdown files are lessons, or inputs of tests.
fn is_page(name: &str) -> bool {
    let is_in_docs = name.starts_with("docs/") || !name.contains('/');
    name.ends_with("/README.md") || is_in_docs && name.ends_with(".md")
}

fn language_of(name: &str) -> Language {
    match name.split('/').collect::<Vec<_>>()[..] {
        ["docs", folder, _, ..] | ["lessons", folder, _] => {
            Language::known(folder).unwrap_or(Language::English)
        }
        ["lessons", _] => Language::Portuguese,
        _ => Language::English,
    }
}

impl Docs {
    fn findings(&self) -> Vec<Finding> {
        let mut findings = Vec::new();
        for (page, text) in &self.pages {
            for (number, line) in prose(text) {
                let links = links(page, line);
                let faults = links.iter().filter_map(|link| {
                    self.dead_end(link).or_else(|| self.wrong_language(page, link, &links))
                });
                let faults = faults.chain(self.dead_paths(page, line));
                findings.extend(faults.map(|it| Finding::error(format!("{page}:{number}"), it)));
            }
        }
        findings
    }

    fn dead_paths(&self, page: &str, line: &str) -> Vec<String> {
        if named_files::PAGES.contains(&page) {
            return named_files::faults(line, &self.files);
        }
        paths(line).filter_map(|path| self.dead_end(&path)).collect()
    }

    fn dead_end(&self, Link { path, heading }: &Link<'_>) -> Option<String> {
        let folder = format!("{path}/");
        if !self.files.iter().any(|file| file == path || file.starts_with(&folder)) {
            return Some(format!("links to {path}, which does not exist"));
        }
        let (text, heading) = (self.pages.get(path)?, (*heading)?);
        let is_there = prose(text).filter_map(|(_, line)| anchor(line)).any(|it| it == heading);
        (!is_there).then(|| format!("links to #{heading}, which is no heading of {path}"))
    }

    fn wrong_language(&self, page: &str, link: &Link<'_>, line: &[Link<'_>]) -> Option<String> {
        let original = self.original_of(&link.path);
        let is_version = |file: &&String| {
            language_of(file) == language_of(page) && self.original_of(file) == original
        };
        let own = self.files.iter().find(is_version)?;
        let is_offered = own == page || line.iter().any(|link| link.path == *own);
        (!is_offered).then(|| format!("links to {}: in this language it is {own}", link.path))
    }

    /// The file that a file translates, or else the file itself.
    fn original_of(&self, file: &str) -> String {
        if let ["lessons", _, name] = file.split('/').collect::<Vec<_>>()[..]
            && let Some(lesson) = name.strip_suffix(".txt")
        {
            return format!("lessons/{lesson}.md");
        }
        let mark = self.pages.get(file).and_then(|text| text.strip_prefix("<!-- translates: "));
        mark.and_then(|rest| rest.split('@').next()).unwrap_or(file).to_owned()
    }
}

/// The lines outside of fenced code, each with its number.
fn prose(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut open_fence = None;
    (1..).zip(text.lines()).filter(move |(_, line)| {
        let ticks = line.trim_start().bytes().take_while(|byte| *byte == b'`').count();
        match open_fence {
            None if ticks < 3 => return true,
            None => open_fence = Some(ticks),
            Some(length) if ticks >= length => open_fence = None,
            Some(_) => {}
        }
        false
    })
}

/// The links of a line that stay in the repository. One that climbs out of it, such as
/// `../../releases`, is meant for the site that hosts the repository.
fn links<'a>(page: &str, line: &'a str) -> Vec<Link<'a>> {
    let outside_code = line.split('`').step_by(2);
    let targets = outside_code.flat_map(|text| text.split("](").skip(1));
    let targets = targets.filter_map(|rest| rest.split(')').next());
    let resolve = |target: &'a str| {
        let (file, heading) = target.split_once('#').map_or((target, None), |(a, b)| (a, Some(b)));
        let mut path: Vec<&str> = page.split('/').collect();
        if !file.is_empty() {
            path.pop();
        }
        for part in file.split('/') {
            match part {
                "" | "." => {}
                ".." => _ = path.pop()?,
                name => path.push(name),
            }
        }
        Some(Link { path: path.join("/"), heading })
    };
    targets.filter(|target| !target.contains(':')).filter_map(resolve).collect()
}

/// The paths into our code that a line names in backticks. One with capitals or signs is a pattern.
fn paths(line: &str) -> impl Iterator<Item = Link<'_>> {
    let codes = line.split('`').skip(1).step_by(2).filter(|code| is_path(code));
    codes.map(|code| Link { path: code.trim_end_matches('/').to_owned(), heading: None })
}

fn is_path(code: &str) -> bool {
    ["crates/", "web/", "tests/", "lessons/src/"].iter().any(|folder| code.starts_with(folder))
        && code.chars().all(|sign| matches!(sign, 'a'..='z' | '0'..='9' | '/' | '.' | '_' | '-'))
}

/// The name by which a link finds this line, if the line is a heading.
fn anchor(line: &str) -> Option<String> {
    let title = line.strip_prefix('#')?.trim_start_matches('#').strip_prefix(' ')?;
    let is_kept = |letter: &char| letter.is_alphanumeric() || " -_".contains(*letter);
    Some(title.to_lowercase().chars().filter(is_kept).collect::<String>().replace(' ', "-"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The findings of a small checkout after `line` is added to one of its pages.
    fn found(page: &str, line: &str) -> Vec<String> {
        let pages = [
            ("README.md", "# Enxame\n"),
            ("CONTRIBUTING.md", "# Contributing\n"),
            ("docs/pt/referencia/codigos.md", "# Códigos\n"),
            ("docs/dev/page.md", "# The page\n"),
            ("docs/es/README.md", "# Enxame\n"),
            ("docs/en/tour.md", "# A tour\n"),
            ("docs/en/grading.md", "<!-- translates: docs/pt/turma.md@0a1b2c3d -->\n"),
            ("docs/pt/ensaio.md", "# O ensaio\n"),
            ("docs/pt/turma.md", "## Na aula, com `ls` e atenção\n"),
        ];
        let others = ["lessons/jobs.md", "lessons/en/jobs.txt", "lessons/nova.md"];
        let files = pages.iter().map(|it| it.0).chain(others).map(str::to_owned).collect();
        let mut pages = BTreeMap::from(pages.map(|(name, text)| (name.into(), text.to_owned())));
        pages.get_mut(page).unwrap().push_str(line);
        let findings = Docs { files, pages }.findings();
        findings.into_iter().map(|it| format!("{} {}", it.place, it.text)).collect()
    }

    #[test]
    fn a_link_across_languages_is_refused_where_a_translation_exists() {
        for (page, line, own) in [
            ("docs/en/tour.md", "[a](../pt/turma.md)", "docs/en/grading.md"),
            ("docs/dev/page.md", "[`a`](../pt/turma.md)", "docs/en/grading.md"),
            ("README.md", "[a](docs/pt/turma.md)\n[b](docs/en/grading.md)", "docs/en/grading.md"),
            ("docs/pt/ensaio.md", "[a](../en/grading.md)", "docs/pt/turma.md"),
            ("docs/pt/referencia/codigos.md", "[a](../../en/grading.md)", "docs/pt/turma.md"),
            ("docs/en/tour.md", "[a](../../lessons/jobs.md)", "lessons/en/jobs.txt"),
        ] {
            let found = found(page, line);
            let [finding] = &found[..] else { panic!("{line}: {found:?}") };
            assert!(finding.starts_with(&format!("{page}:2 ")) && finding.ends_with(own));
        }
    }

    #[test]
    fn a_link_passes_when_the_reader_has_no_better_page() {
        for (page, line) in [
            ("docs/en/tour.md", "[a](grading.md) [b](../dev/page.md)"),
            ("docs/en/tour.md", "[a](../pt/ensaio.md) [b](../../lessons/nova.md)"),
            ("docs/pt/ensaio.md", "[a](../en/tour.md) [b](../../lessons/jobs.md)"),
            ("docs/es/README.md", "[a](../en/grading.md) [b](../../lessons/jobs.md)"),
            ("docs/en/grading.md", "[the original](../pt/turma.md)"),
            ("docs/pt/turma.md", "[in English](../en/grading.md)"),
            ("README.md", "[a](docs/en/grading.md), [em português](docs/pt/turma.md)"),
        ] {
            assert_eq!(found(page, line), [""; 0], "{line}");
        }
    }

    #[test]
    fn a_link_needs_its_file_and_its_heading() {
        let count = |line: &str| found("docs/pt/ensaio.md", line).len();
        let sound = ["[a](turma.md#na-aula-com-ls-e-atenção)", "[a](#o-ensaio)", "[a](../en)"];
        assert_eq!(sound.map(count), [0; 3]);
        let dead = ["[a](turma.md#na-aula)", "[a](#ensaio)", "[a](../e)", "![a](./mapa.png)"];
        assert_eq!(dead.map(count), [1; 4]);
    }

    #[test]
    fn examples_and_links_that_leave_the_repository_are_not_followed() {
        let count = |line: &str| found("README.md", line).len();
        let fenced = "````markdown\n```\n[a](x.md)\n```\n````\n";
        let others =
            [fenced, "`[a](x.md)`", "[a](https://example.org/x.md)", "[a](../../releases)"];
        assert_eq!(others.map(count), [0; 4]);
        assert_eq!(count(&format!("{fenced}`b` [a](x.md)")), 1);
    }

    #[test]
    fn only_a_newcomers_pages_must_write_each_path_from_the_root() {
        assert_eq!(found("CONTRIBUTING.md", "`docs/en/tour.md`").len(), 0);
        assert_eq!(found("CONTRIBUTING.md", "`en/tour.md`").len(), 1);
        assert_eq!(found("docs/dev/page.md", "`en/tour.md`").len(), 0);
    }

    #[test]
    fn a_path_in_backticks_counts_as_a_link_and_a_pattern_does_not() {
        let found = paths("`crates/a/` or `crates/NAME.rs`, `web/*.js`, web/b.js and `ls`");
        assert_eq!(Vec::from_iter(found.map(|link| link.path)), ["crates/a"]);
    }
}
