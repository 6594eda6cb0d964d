//! Faults that stand in a transcript without their `@`, or as a learner types them: `ligar node1`.

use super::{Block, Review, replace_by, rows};
use lesson::format::transcript::{VERBS, parse_verb};
use locale::{Language, say};

pub(super) fn look(blocks: &[Block<'_>], machines: &[String], review: &mut Review) {
    for row in rows(blocks, &["setup", "solution", "wrong"]) {
        let Some(line) = meant(row.text) else { continue };
        let target = row.text.split_whitespace().nth(1).unwrap_or_default();
        // Below a command, words such as `open file 1` may really be its output.
        if machines.iter().any(|machine| machine == target)
            || review.finding(row.number, &["E111"]).is_some()
        {
            review.tell(row.number, "E111", say!("proof.output.is-command"), replace_by(&line));
        }
    }
}

/// The line with `@` that does what these words say.
pub(crate) fn meant(text: &str) -> Option<String> {
    let text = text.trim();
    if parse_verb(text).is_ok() {
        return Some(format!("@{text}"));
    }
    let (word, arguments) = text.split_once(' ')?;
    let spellings = terminal::spellings(&word.to_lowercase());
    VERBS.iter().find_map(|verb| {
        let line = format!("{verb} {arguments}");
        let typed = parse_verb(&line).ok()?.typed(Language::default())?;
        spellings.contains(&typed.split(' ').next()?).then(|| format!("@{line}"))
    })
}
