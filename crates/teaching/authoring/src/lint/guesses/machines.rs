//! A lesson that calls its machines `node1`… where `cluster:` makes `manager1`…, or the reverse.

use super::{Block, Review, Row, replace_by, rows};
use lesson::{Cluster, Lesson};
use lesson_text::lines::{split_message, strip_comment};
use locale::say;

/// Puts one finding at `cluster:` in the place of one at each use. Gives the machines that the
/// author means.
pub(super) fn look(
    text: &str,
    lesson: &Lesson,
    blocks: &[Block<'_>],
    review: &mut Review,
) -> Vec<String> {
    let own: Vec<String> = lesson.machines().into_iter().map(str::to_owned).collect();
    let Some(value) = other_naming(text, lesson.cluster_line) else { return own };
    let Some(Cluster { machines: other, .. }) = Cluster::parse(&value) else { return own };
    let played = rows(blocks, &["setup", "console", "solution", "wrong", "check", "file"]);
    // In a lesson that has both kinds of names, each wrong name is a mistake of its own.
    if !names_any(&played, &other) || names_any(&played, &lesson.cluster.machines) {
        return own;
    }
    review.earlier.retain(|found| found.code != "E119");
    let message = say!("advice.guess.machines", own = own.join(", "), used = other.join(", "));
    review.tell(lesson.cluster_line, "E119", message, replace_by(&format!("cluster: {value}")));
    other
}

/// The value of `cluster:` with `as node` if it lacks those words, and otherwise without them.
fn other_naming(text: &str, cluster_line: u32) -> Option<String> {
    let line = text.lines().nth(cluster_line.checked_sub(1)? as usize)?;
    let (_, value) = strip_comment(line).split_once(':')?;
    let value = value.trim().trim_matches(['"', '\'']);
    Some(match value.strip_suffix("as node") {
        Some(roles) => roles.to_owned(),
        None => format!("{value} as node"),
    })
}

fn names_any(rows: &[Row<'_>], machines: &[String]) -> bool {
    rows.iter().any(|row| {
        let (played, _) = split_message(row.text);
        let mut words = played.split(|c: char| !c.is_alphanumeric());
        words.any(|word| machines.iter().any(|machine| machine == word))
    })
}
