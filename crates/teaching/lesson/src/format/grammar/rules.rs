//! Reads `when` lines: the rules of a `feedback` block, and the outcomes of a question's choices.

use super::reader::Reader;
use super::{Lines, count};
use crate::Position;
use crate::checks::condition::{Condition, Rule};
use crate::format::diagnostic::{Findings, nearest};
use crate::format::token::{Slip, tokens};
use lesson_text::lines::{split_message, strip_comment};
use locale::say;

/// A message with all the conditions that lead to it.
struct Entry {
    conditions: Vec<(Position, Vec<Condition>)>,
    text: String,
}

/// Reads a `feedback` block. A message with several conditions becomes one rule for each.
pub(crate) fn feedback_block(lines: &Lines<'_>, found: &mut Findings) -> Vec<Rule> {
    let mut entries: Vec<Entry> = Vec::new();
    for (number, raw) in lines.iter() {
        let trimmed = raw.trim_start();
        let indent = count(raw) - count(trimmed);
        // No message begins with `or`, so that word goes on with the conditions even when indented.
        let is_open = entries.last().is_some_and(|above| above.text.is_empty());
        let raw = if is_open && trimmed.starts_with("or ") { trimmed } else { raw };
        match (raw.split_once(' '), entries.last_mut()) {
            (Some(("when", rest)), _) => entries.push(entry(lines, number, raw, rest, found)),
            (Some(("or", rest)), Some(above)) if above.text.is_empty() => {
                let Entry { conditions, text } = entry(lines, number, raw, rest, found);
                above.conditions.extend(conditions);
                above.text = text;
            }
            (_, Some(above)) if indent > 0 || trimmed.is_empty() => {
                if !above.text.is_empty() {
                    above.text.push('\n');
                }
                above.text.push_str(trimmed);
            }
            _ if trimmed.is_empty() || trimmed.starts_with("# ") => {}
            (_, above) => {
                let lacks_text =
                    above.filter(|above| above.text.is_empty()).map(|above| above.text.push('?'));
                let help = match nearest(trimmed.split(' ').next().unwrap_or(""), ["when"]) {
                    _ if raw.starts_with("or ") => say!("finding.rule.no-when.or"),
                    Some(_) if lacks_text.is_none() => say!("finding.rule.no-when.spelling"),
                    Some(_) | None => say!("finding.rule.no-when.indent"),
                };
                let place = lines.place(number, indent);
                found.error(place, "E108", say!("finding.rule.no-when"), help);
                entries.push(unreadable());
            }
        }
    }
    let mut rules = Vec::new();
    for Entry { conditions, text } in entries {
        let text = text.trim();
        if let Some((place, _)) = conditions.first().filter(|_| text.is_empty()) {
            let help = say!("finding.rule.no-text.help");
            found.error(*place, "E109", say!("finding.rule.no-text"), help);
        }
        rules.extend(conditions.into_iter().map(|(place, when)| Rule {
            place,
            when,
            text: text.to_owned(),
        }));
    }
    rules
}

/// Reads a line of conditions. `rest` is what stands behind its first word.
fn entry(lines: &Lines<'_>, number: u32, raw: &str, rest: &str, found: &mut Findings) -> Entry {
    let (source, message) = split_message(rest);
    // An arrow within a comment begins no message.
    let text = if strip_comment(source) == source { message.trim() } else { "" };
    match alternatives(source, true) {
        Ok(all) => Entry {
            conditions: all.into_iter().map(|when| (lines.place(number, 0), when)).collect(),
            text: text.to_owned(),
        },
        Err(slip) => {
            slip.report(lines.place(number, count(raw) - count(rest)), found);
            unreadable()
        }
    }
}

/// An entry without conditions. It takes the text below a line with a mistake.
fn unreadable() -> Entry {
    Entry { conditions: Vec::new(), text: "?".into() }
}

/// Reads the `when` line below a choice of a question.
pub(crate) fn outcomes(
    lines: &Lines<'_>,
    number: u32,
    raw: &str,
    choice: &str,
    found: &mut Findings,
) -> Vec<Rule> {
    let condition = raw.trim_start().trim_start_matches("when ");
    let place = lines.place(number, count(raw) - count(condition));
    let all = alternatives(condition, false).map_err(|slip| slip.report(place, found));
    let rule = |when| Rule { place, when, text: choice.to_owned() };
    all.unwrap_or_default().into_iter().map(rule).collect()
}

pub(super) fn alternatives(text: &str, feedback: bool) -> Result<Vec<Vec<Condition>>, Slip> {
    let read = |text: &str| read_alternatives(text, feedback);
    read(text).map_err(|slip| slip.verified(text, &|text| read(text).map(drop)))
}

/// `claim {and claim} {or claim {and claim}}`
fn read_alternatives(text: &str, feedback: bool) -> Result<Vec<Vec<Condition>>, Slip> {
    let tokens = tokens(strip_comment(text))?;
    let mut reader = Reader::new(&tokens, count(text));
    let mut all = Vec::new();
    loop {
        let mut conditions = vec![reader.condition(feedback)?];
        while reader.take_word("and") {
            conditions.push(reader.condition(feedback)?);
        }
        all.push(conditions);
        if !reader.take_word("or") {
            return reader.end().map(|()| all);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> (Vec<(usize, String)>, Vec<&'static str>) {
        let mut found = Findings::new("t.md");
        let rules = feedback_block(&Lines { first_line: 1, column: 0, text }, &mut found);
        let codes = found.finish().iter().map(|found| found.code).collect();
        (rules.into_iter().map(|rule| (rule.when.len(), rule.text)).collect(), codes)
    }

    #[test]
    fn a_message_stands_below_its_conditions_or_behind_an_arrow() {
        let text = "when ran \"docker run *\" on any   # a -> b\n  Só **neste nó**.\n\
                    when error ~ \"*->*\" and after 2 attempts -> Já é de\n  {svc.name}.\n";
        let rules = [(1, "Só **neste nó**.".into()), (2, "Já é de\n{svc.name}.".into())];
        assert_eq!(read(text), (rules.into(), vec![]));
    }

    #[test]
    fn conditions_joined_by_or_share_a_message() {
        let text = "when lost quorum or lost leader and after 2 attempts\nor asked task -> A.\n";
        assert_eq!(read(text).0, [(1, "A.".into()), (2, "A.".into()), (1, "A.".into())]);
        assert_eq!(read("when lost quorum\n  or lost leader\n  A.\n").0.len(), 2);
        assert_eq!(read("when lost quorum -> A.\nor lost leader\n").1, ["E108"]);
    }
}
