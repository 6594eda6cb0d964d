//! Feedback common to all lessons: the rules of `lessons/comum.md`, in the lesson's language.
//!
//! The files come with the program, so that a lesson from anywhere has them, without a network too.

use crate::checks::capture::fits;
use crate::checks::claim::{Claim, Cmp, Reference, Rule, Value};
use crate::coaching::slip::slip;
use crate::coaching::waiting::{INTERRUPTED, unanswered};
use crate::format::diagnostic::{Diagnostic, Findings};
use crate::format::lesson::{feedback_of, fill};
use crate::tongue::say;
use locale::Tongue;
use shell::{Desk, Finished, FinishedLine};
use std::sync::LazyLock;

static PORTUGUESE: LazyLock<Vec<Rule>> = LazyLock::new(|| read("", course::COMMON).0);
static ENGLISH: LazyLock<Vec<Rule>> = LazyLock::new(|| read("", course::COMMON_IN_ENGLISH).0);

/// The rules in a language, in the order in which they are tried.
pub(crate) fn rules(tongue: Tongue) -> &'static [Rule] {
    match tongue {
        Tongue::Portuguese => &PORTUGUESE,
        Tongue::English => &ENGLISH,
    }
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
    desk: &Desk,
    line: &FinishedLine,
    last: Option<&Finished>,
    tongue: Tongue,
) -> Option<String> {
    if line.line.starts_with("# docker ") {
        return Some(say!(
            tongue,
            "Uma linha que começa com `#` é um comentário. Digite o comando sem o `#`.",
            "A line that begins with `#` is a comment. Type the command without the `#`."
        ));
    }
    let own = match line.exit {
        0 => return None,
        INTERRUPTED => unanswered(desk, &line.machine, &line.line, tongue),
        _ => last.and_then(|last| slip(last, tongue)),
    };
    own.or_else(|| meaning(tongue, &line.machine, &line.screen))
}

/// What an error means that stands in what a machine printed; none for what is not known. Only
/// rules about nothing but an error tell that.
#[must_use]
pub fn meaning(tongue: Tongue, machine: &str, text: &str) -> Option<String> {
    rules(tongue).iter().find_map(|rule| {
        let [Claim::Error(Cmp::Glob, Value::Text(pattern))] = rule.when.as_slice() else {
            return None;
        };
        let words = fits(pattern, text)?;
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
    fn both_files_are_read_without_a_finding() {
        for text in [course::COMMON, course::COMMON_IN_ENGLISH] {
            let (rules, found) = read("comum.md", text);
            assert!(found.is_empty(), "{found:?}");
            assert!(rules.len() > 50, "{} rules", rules.len());
        }
    }

    #[test]
    fn an_error_is_explained_in_the_language_asked_for() {
        let error = "Error: No such node: n9\n";
        let said = |tongue| meaning(tongue, "node1", error).unwrap();
        assert!(said(Tongue::Portuguese).starts_with("Não há nó chamado n9."));
        assert!(said(Tongue::English).starts_with("There is no node called n9."));
        let worker = "Error response from daemon: This node is not a swarm manager. Worker nodes \
                      can't be used to view or modify cluster state.";
        assert!(meaning(Tongue::Portuguese, "node2", worker).unwrap().starts_with("O node2 é"));
        assert_eq!(meaning(Tongue::English, "node1", "all is well"), None);
    }
}
