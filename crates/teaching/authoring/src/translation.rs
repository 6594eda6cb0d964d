//! Compares a translation that is a whole file with its original: text may differ, all that is
//! played may not, but for the words that the translation `renames`. One that holds only words
//! ([`lesson_text`]) cannot differ.

use lesson::Position;
use lesson::format::diagnostic::{Diagnostic, Findings};
use lesson_text::lines::{At, is_condition, is_outcome, lines, split_message, strip_comment};
use locale::say;

/// A line that both files must have: its number and what may not differ.
type Bone = (u32, String);

/// How far the comparison looks for a line that the other file lacks.
const AHEAD: usize = 40;

/// The original that a translation's front matter names: the file, the stamp, the line.
#[must_use]
pub fn source_of(text: &str) -> Option<(String, String, u32)> {
    let (line, value) = lesson_text::header::find(text, "translates")?;
    let (file, stamp) = value.split_once('@').unwrap_or((&value, ""));
    Some((file.to_owned(), stamp.to_owned(), line))
}

/// Finds the parts that a translation lacks, adds or changes. Each finding names both lines.
#[must_use]
pub fn compare(source: (&str, &str), translated: (&str, &str)) -> Vec<Diagnostic> {
    let (mut from, to) = (bones(source.1), bones(translated.1));
    let renames = course::field(translated.1, "renames").unwrap_or_default();
    // A step keeps its id, and the header its values.
    let body = from.iter_mut().skip(1).skip_while(|bone| bone.1 != "---");
    for (_, line) in body.filter(|bone| !bone.1.starts_with("step ")) {
        *line = renamed(line, &renames);
    }
    let name = source.0.rsplit('/').next().unwrap_or(source.0);
    let mut found = Findings::new(translated.0);
    let last = to.last().map_or(1, |(number, _)| *number);
    let (mut i, mut j) = (0, 0);
    while i < from.len() || j < to.len() {
        let (a, b) = (from.get(i), to.get(j));
        if a.map(|bone| &bone.1) == b.map(|bone| &bone.1) {
            (i, j) = (i + 1, j + 1);
            continue;
        }
        let gap = |list: &[Bone], from: usize, wanted: Option<&Bone>| {
            let rest = list.iter().skip(from).take(AHEAD);
            wanted.and_then(|wanted| rest.map(|bone| &bone.1).position(|line| *line == wanted.1))
        };
        let line = b.map_or(last, |(number, _)| *number);
        let original = a.or(from.last()).map_or(1, |(number, _)| *number);
        let (missing, extra) = (gap(&from, i, b), gap(&to, j, a));
        let (message, help) = match (a, b, missing, extra) {
            (Some(a), None, ..) | (Some(a), Some(_), Some(_), None) => {
                i += 1;
                (
                    say!("translation.missing-line", line = original, file = name),
                    say!("translation.missing-line.help", text = a.1),
                )
            }
            (None, Some(b), ..) | (Some(_), Some(b), None, Some(_)) => {
                j += 1;
                let help = say!("translation.extra-line.help", line = original, text = b.1);
                (say!("translation.extra-line", file = name), help)
            }
            (Some(a), Some(_), ..) => {
                (i, j) = (i + 1, j + 1);
                (
                    say!("translation.other-line", line = original, file = name),
                    say!("translation.other-line.help", text = a.1),
                )
            }
            (None, None, ..) => break,
        };
        found.error(Position { line, column: 1 }, "E121", message, help);
    }
    found.finish()
}

/// A line with the words of `[loja=shop, ruim=bad]` replaced.
fn renamed(line: &str, renames: &str) -> String {
    let is_sign = |c: char| !c.is_alphanumeric();
    let rename = |piece: &str| {
        let word = piece.trim_end_matches(is_sign);
        let mut pairs = renames.split(['[', ',', ']']).filter_map(|pair| pair.split_once('='));
        let new = pairs.find(|(old, _)| old.trim() == word).map_or(word, |(_, new)| new.trim());
        piece.replacen(word, new, 1)
    };
    line.split_inclusive(is_sign).map(rename).collect()
}

fn bones(text: &str) -> Vec<Bone> {
    let placed = lines(text);
    let choices = lesson_text::choices::of_file(&placed);
    let bone = |&(number, at, line): &(u32, At<'_>, &str)| match choices.get(&number) {
        Some(choice) if choice.value.is_none() => {
            Some((number, line.trim().strip_suffix(choice.text)?.to_owned()))
        }
        _ => Some((number, bone(at, line)?)),
    };
    placed.iter().filter_map(bone).collect()
}

/// The part of a line that may not differ; none if the line is all text.
fn bone(at: At<'_>, line: &str) -> Option<String> {
    let line = line.trim_end();
    let words = line.trim_start();
    let kept = match at {
        At::Front => {
            let free = ["title:", "lang:", "translates:", "renames:"]
                .iter()
                .any(|key| line.starts_with(key));
            return (!free).then(|| line.to_owned());
        }
        At::Text if line.starts_with("## ") => "##",
        At::Text if line.starts_with("<details") => {
            let summary = line.split_once("<summary>")?.1.to_lowercase();
            let hint = ["dica", "hint", "pista"].iter().any(|word| summary.starts_with(word));
            if hint { "<details>" } else { "<details> (solução)" }
        }
        At::Fence(word) => return Some(["```", word].concat()),
        At::Block("check") if words.starts_with("done ") => "done",
        At::Block("check") if words.starts_with("->") => return None,
        At::Block("check") => {
            let condition = strip_comment(split_message(words).0);
            condition.split(" as \"").next().unwrap_or(condition).trim_end()
        }
        At::Block("feedback") if is_condition(line) || line.starts_with("step ") => {
            strip_comment(split_message(line).0).trim_end()
        }
        At::Block("ask") if words.starts_with("id ") || is_outcome(line) => words,
        At::Block("ask") if words.starts_with("- ") => words.split(':').next()?,
        At::Block("ask" | "feedback" | "text") | At::Text => return None,
        At::Block(_) if words.starts_with("# ") => return None,
        At::Block(_) => line,
    };
    (!kept.is_empty()).then(|| kept.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = "---\nid: x\ntitle: Olá\nlang: pt-BR\n---\n## \
        Um\n\nOi.\n\n```check\nstep um\n\
        service web exists as \"Há\" -> Ainda não.\ndone Há.\n```\n```ask\nid q\nQual?\n\
        - a: isto\n```\n\
        ```solution\nroot@node1 $ ls\n```\n";

    fn said(translated: &str) -> Vec<String> {
        let found = compare(("a.md", SOURCE), ("a.en.md", translated));
        found.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn text_is_free_and_what_is_played_is_not() {
        let good = SOURCE
            .replace("Olá", "Hello")
            .replace("pt-BR", "en\ntranslates: a.md@0")
            .replace("\"Há\" -> Ainda não.", "\"There is one\"\n  -> Not yet.")
            .replace("Qual?", "Which one,\nplease?")
            .replace("isto", "this");
        assert_eq!(said(&good), Vec::<String>::new());
        assert!(said(&SOURCE.replace("web", "wbe"))[0].contains("a.en.md:12:1: E121 difere"));
        assert!(said(&SOURCE.replace("- a: isto\n", ""))[0].contains("falta a linha 18 de a.md"));
        assert!(said(&SOURCE.replace("id q", "id p")).len() == 1);
        let more = SOURCE.replace("$ ls", "$ ls\nroot@node1 $ pwd");
        assert!(said(&more)[0].starts_with("a.en.md:22:1: E121 esta linha não está em a.md"));
        let shorter = SOURCE.split("```solution").next().unwrap();
        assert_eq!(said(shorter).len(), 3);
    }

    #[test]
    fn a_translation_renames_a_word_everywhere() {
        let declared = SOURCE.replace("pt-BR", "en\nrenames: [web=shop, um=one]");
        assert_eq!(said(&declared.replace("service web", "service shop")), Vec::<String>::new());
        assert!(said(&declared)[0].contains("service shop exists"));
    }

    #[test]
    fn a_header_names_the_original() {
        let text = "---\nid: x\ntranslates: 06-a.md@01234567\n---\n";
        assert_eq!(source_of(text), Some(("06-a.md".into(), "01234567".into(), 3)));
        assert_eq!(source_of(SOURCE), None);
    }
}
