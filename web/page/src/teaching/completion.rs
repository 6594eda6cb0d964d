//! Completes the word at the cursor of a lesson, from the tables that the parser reads.

use crate::widgets::text_editor::Completion;
use lesson::checks::claim::Kind;
use lesson::checks::columns;
use lesson::format::grammar::OPENERS;
use passage::lines::{At, FENCES, lines};

/// Words after which a claim begins.
const BEFORE_CLAIM: [&str; 9] =
    ["then", "keep", "never", "every", "shown", "or", "and", "when", "="];

/// The completions for the text before the cursor.
pub(super) fn completions(before: &str) -> Vec<Completion> {
    let (above, line) = before.rsplit_once('\n').unwrap_or(("", before));
    let start = line.trim_end_matches(|sign: char| sign.is_alphanumeric() || "-.".contains(sign));
    let typed = &line[start.len()..];
    // The added line stands where the cursor's line does.
    let words = match lines(&format!("{above}\nx")).last().map(|(_, at, _)| *at) {
        Some(At::Text) if start == "```" => FENCES.to_vec(),
        Some(At::Block("check")) => check_words(start, typed),
        Some(At::Block("feedback")) if start.starts_with("when ") => check_words(start, typed),
        Some(At::Text | At::Front | At::Fence(_) | At::Block(_)) | None => Vec::new(),
    };
    let completion = |word: &'static str| {
        Some(Completion { word, rest: word.strip_prefix(typed).filter(|rest| !rest.is_empty())? })
    };
    words.into_iter().filter_map(completion).collect()
}

fn kind_named(word: &str) -> Option<Kind> {
    Kind::ALL.iter().find(|(name, _)| *name == word).map(|(_, kind)| *kind)
}

fn columns_of(kind: Kind) -> Vec<&'static str> {
    columns::names(kind).chain(columns::prefixes(kind)).collect()
}

/// The words that may follow the start of a line of a check or a rule.
fn check_words(start: &str, typed: &str) -> Vec<&'static str> {
    let is_prose = start.matches('"').count() % 2 == 1 || start.contains("->");
    if is_prose || start.starts_with("done ") || start.starts_with("step ") {
        return Vec::new();
    }
    if let Some((head, selector)) = start.rsplit_once('[') {
        let kind = head.rsplit(' ').next().and_then(kind_named);
        let selector = selector.trim_end();
        if selector.is_empty() || selector.ends_with(',') {
            return kind.map(columns_of).unwrap_or_default();
        }
        if selector.ends_with(']') {
            return kind.map(after_object).unwrap_or_default();
        }
    }
    let mut words = start.split_whitespace().rev();
    let (last, earlier) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let subjects = Kind::ALL.iter().map(|(name, _)| *name);
    if last == "swarm" {
        return columns_of(Kind::Swarm);
    }
    match kind_named(earlier).filter(|kind| *kind != Kind::Swarm) {
        Some(kind) if !last.contains(['=', '~', '<', '>']) => after_object(kind),
        // Tab must still indent an empty line.
        _ if typed.is_empty() => Vec::new(),
        _ if last.is_empty()
            || BEFORE_CLAIM.contains(&last)
            || ["within", "stable"].contains(&earlier) =>
        {
            subjects.chain(OPENERS).collect()
        }
        _ => Vec::new(),
    }
}

fn after_object(kind: Kind) -> Vec<&'static str> {
    [columns_of(kind), vec!["exists", "count"]].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn offered(block: &str, line: &str) -> Vec<&'static str> {
        let text = format!("---\nid: x\n---\n## A\n{block}\n{line}");
        completions(&text).iter().map(|completion| completion.word).collect()
    }

    #[test]
    fn blocks_subjects_and_columns_are_completed() {
        assert_eq!(offered("", "```s"), ["setup", "solution"]);
        assert_eq!(offered("```check", "within 60s ser"), ["service"]);
        assert_eq!(offered("```check", "service web re"), ["replicas"]);
        assert_eq!(offered("```check", "network rede en"), ["encrypted"]);
        assert_eq!(offered("```check", "task[service == web, des"), ["desired", "desired-state"]);
        assert_eq!(offered("```check", "every task[service == web] ro"), ["role"]);
        assert_eq!(offered("```feedback", "when node node2 lab"), ["label."]);
        assert_eq!(offered("```check", "swarm qu"), ["quorum"]);
    }

    #[test]
    fn prose_values_and_closing_fences_are_left_alone() {
        let lines =
            ["", "```", "done O ser", "service web exists as \"O ser", "service web mode == re"];
        for line in lines {
            assert_eq!(offered("```check", line), [""; 0], "{line}");
        }
        assert_eq!(offered("", "service web re"), [""; 0]);
        assert_eq!(offered("```solution", "service web re"), [""; 0]);
    }
}
