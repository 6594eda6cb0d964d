//! Feedback common to all lessons: the rules of `lessons/comum.md`, in the lesson's language.
//!
//! The files come with the program, so that a lesson from anywhere has them. A browser fetches only
//! the one that it needs.

use crate::checks::capture::fits;
use crate::checks::condition::{Cmp, Condition, Reference, Rule, Value};
use crate::checks::errors;
use crate::checks::reference::fill;
use crate::explanations::failure::{other_daemon, told_to_join};
use crate::explanations::typos::slip;
use crate::explanations::waiting::{INTERRUPTED, found_no_machine, unanswered};
use crate::format::blocks::feedback_of;
use crate::format::diagnostic::{Diagnostic, Findings};
use docker::MessageKind;
use locale::{Language, say};
use std::sync::OnceLock;
use terminal::{Finished, FinishedLine, Workbench};

/// The rules in a language, in the order in which they are tried. A language without a file of its
/// own has the course's, and a browser that can fetch neither has its reader's.
pub(crate) fn rules(language: Language) -> &'static [Rule] {
    [language, Language::default(), Language::reader()]
        .into_iter()
        .find_map(own_rules)
        .unwrap_or_default()
}

/// The rules of a language's own file. A file that did not come is asked for again the next time.
fn own_rules(language: Language) -> Option<&'static [Rule]> {
    static READ: [OnceLock<Vec<Rule>>; Language::ALL.len()] =
        [const { OnceLock::new() }; Language::ALL.len()];
    let rules = &READ[language as usize];
    if rules.get().is_none() {
        let text = text_in(language)?;
        rules.get_or_init(|| read("", text).0);
    }
    rules.get().map(Vec::as_slice)
}

/// The text of `comum.md` in a language.
fn text_in(language: Language) -> Option<&'static str> {
    crate::format::course::our_file("comum.md", language)
}

/// Whether a file is one of common rules, `comum.md` or a translation of it.
#[must_use]
pub fn is_common(file: &str) -> bool {
    let name = file.rsplit(['/', '\\']).next().unwrap_or(file);
    name.strip_prefix("comum.").is_some_and(|rest| rest.ends_with("md"))
}

/// Reads a file of common rules, with all findings.
#[must_use]
pub fn read(file: &str, text: &str) -> (Vec<Rule>, Vec<Diagnostic>) {
    let mut found = Findings::new(file);
    let mut rules = feedback_of(text, &mut found);
    // lines are broken in the file for those who write it
    rules.iter_mut().for_each(|rule| rule.text = rule.text.replace('\n', " "));
    (rules, found.finish())
}

/// The explanation that a terminal shows below a line, with or without a lesson. `last` is the
/// line's last command.
#[must_use]
pub fn of_line(
    workbench: &Workbench,
    line: &FinishedLine,
    last: Option<&Finished>,
    language: Language,
) -> Option<String> {
    if line.line.starts_with("# docker ") {
        return Some(say!(language => "coach.comment-line"));
    }
    // The terminal shows a note already.
    let block = workbench.terminal(&line.terminal).and_then(|terminal| terminal.blocks.last());
    if block.is_some_and(|block| !block.offer.is_empty()) || last.and_then(gone_image).is_some() {
        return None;
    }
    let no_container = |kind| errors::missing(kind, api::Noun::Container).is_some();
    let own = match line.exit {
        // `docker rm --force` complains of a missing container, and ends well.
        0 if last
            .is_some_and(|last| !last.stderr.is_empty() && last.kinds.iter().any(no_container)) =>
        {
            None
        }
        0 => return just_elected(last?, language),
        exit if exit == INTERRUPTED || found_no_machine(workbench, &line.terminal) => {
            unanswered(workbench, &line.terminal, &line.line)
        }
        _ => last.and_then(|last| {
            other_daemon(last, workbench.view())
                .or_else(|| slip(last, workbench.view().release))
                .or_else(|| told_to_join(last, workbench.view()))
        }),
    };
    let own = own.map(|phrase| phrase.worded(&language.wording()));
    own.or_else(|| {
        meaning(language, &line.machine, &line.screen, &workbench.kinds_in(&line.screen))
    })
}

/// The lab's note about an image that is gone. The rules would take its refusal for a misspelling,
/// or advise a stand-in.
pub(crate) fn gone_image(command: &Finished) -> Option<api::Note> {
    command.notes.iter().find(|note| note.is_gone_image()).cloned()
}

/// Why `docker node ls` calls nodes Unknown: a new leader has not heard from them yet.
fn just_elected(command: &Finished, language: Language) -> Option<String> {
    let lists = command.canonical.as_ref()?.starts_with("docker node ls");
    let is_unknown = |row: &str| row.contains(" Unknown ") && row.contains(" Leader ");
    (lists && command.screen.lines().any(is_unknown))
        .then(|| say!(language => "coach.just-elected"))
}

/// Explains the error in a machine's output, by the first rule that is about nothing but an error.
fn meaning(language: Language, machine: &str, text: &str, kinds: &[MessageKind]) -> Option<String> {
    let texts = errors::wordings(text, kinds);
    rules(language).iter().find_map(|rule| {
        let words = match rule.when.as_slice() {
            [Condition::ErrorIs(name, glob)] => errors::is(kinds, name, glob.as_deref()),
            [Condition::Error(Cmp::Glob, Value::Text(pattern))] => {
                texts.iter().find_map(|text| fits(pattern, text))
            }
            _ => None,
        }?;
        let look_up = |reference: &Reference| match reference.var.as_str() {
            "machine" => Some(machine.to_owned()),
            var => Some(words.iter().find(|(name, _)| name == var)?.1.clone()),
        };
        Some(fill(&rule.text, &look_up))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_language_has_a_file_that_is_read_without_a_finding() {
        let texts: Vec<&str> = Language::ALL.iter().copied().filter_map(text_in).collect();
        assert_eq!(texts.len(), Language::ALL.len());
        for text in texts {
            let (rules, found) = read("comum.md", text);
            assert!(found.is_empty(), "{found:?}");
            assert!(rules.len() > 50, "{} rules", rules.len());
        }
    }

    #[test]
    fn an_error_is_explained_in_the_language_asked_for() {
        let kinds = [MessageKind::NoSuch { noun: api::Noun::Node, name: "n9".to_owned() }];
        let said = |language| meaning(language, "node1", "", &kinds).unwrap();
        assert!(said(Language::Portuguese).starts_with("Não há nó chamado n9."));
        assert!(said(Language::English).starts_with("There is no node called n9."));
        let worker = "Error response from daemon: This node is not a swarm manager. Worker nodes \
                      can't be used to view or modify cluster state.";
        assert!(
            meaning(Language::Portuguese, "node2", worker, &[]).unwrap().starts_with("O node2 é")
        );
        assert_eq!(meaning(Language::English, "node1", "all is well", &[]), None);
    }
}
