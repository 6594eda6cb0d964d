//! Lessons and transcripts as text: what [`Lesson::parse`](lesson::Lesson::parse) reads again.

use lesson::Cluster;
use lesson::checks::facts::Fact;
pub(crate) use lesson::format::transcript::command;
use lesson::script::transcript::{Action, Entry};

/// Beginnings of a line that a transcript does not take for output.
const SIGNS: [&str; 6] = ["root@", "@", "answer ", "> ", "# ", "```"];

/// A transcript's lines.
pub(crate) fn transcript(entries: &[Entry]) -> String {
    let mut out = String::new();
    for entry in entries {
        if !entry.hint.is_empty() {
            out.push_str(&format!("# {}\n", entry.hint));
        }
        out.push_str(&match &entry.action {
            Action::Command { machine, text } => command(machine, text),
            Action::Answer { id, value } => format!("answer {id} = {value}"),
            Action::Verb(verb) => verb.written(),
        });
        out.push('\n');
        for line in &entry.expected {
            out.push_str(&expected(line));
            out.push('\n');
        }
    }
    out
}

/// A line of output; one that would be read as something else begins with "whatever".
fn expected(line: &str) -> String {
    let sign = SIGNS.iter().find(|sign| line.starts_with(**sign));
    sign.map_or_else(|| line.to_owned(), |sign| line.replacen(sign, "[..]", 1))
}

/// A fenced block without blank lines at its end.
pub(crate) fn fence(info: &str, text: &str) -> String {
    lesson::format::markdown::write::fence(info, &[text.trim_end_matches('\n'), "\n"].concat())
}

/// The `file` block of a machine, a path and a content.
pub(crate) fn file((machine, path, content): &(String, String, String)) -> String {
    fence("file", &format!("{machine}:{path}\n{content}"))
}

/// The words of `cluster:` that give these machines, if any do.
pub(crate) fn cluster(cluster: &Cluster) -> Option<String> {
    let all = cluster.machines.len();
    let managers = cluster.managers as usize;
    let workers = all.checked_sub(managers)?;
    let plural = |n: usize, word: &str| format!("{n} {word}{}", if n == 1 { "" } else { "s" });
    let roles = match workers {
        0 => plural(managers, "manager"),
        _ => format!("{}, {}", plural(managers, "manager"), plural(workers, "worker")),
    };
    let ways = match managers {
        0 => vec![plural(all, "machine"), plural(all, "server")],
        _ => vec![roles.clone(), format!("{roles} as node")],
    };
    ways.into_iter().find(|way| Cluster::parse(way).as_ref() == Some(cluster))
}

/// A value of a check line: bare when it is a word.
pub(crate) fn value(text: &str) -> String {
    let word = !text.is_empty()
        && !matches!(text, "exists" | "count")
        && text.chars().all(|c| c.is_alphanumeric() || "._-:/+@".contains(c));
    if word {
        return text.to_owned();
    }
    quoted(text)
}

/// A text of a check line, in quotes.
pub(crate) fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}

/// A check line with the words that a student reads for it.
pub(crate) fn labelled(condition: &str, sentence: &str) -> String {
    format!("{condition} as {}", quoted(&sentence.replace('\n', " ")))
}

/// A glob for any text with this part.
pub(crate) fn around(part: &str) -> String {
    value(&format!("*{part}*"))
}

/// The words of a check line that choose one object.
pub(crate) fn selector(fact: &Fact<'_>) -> String {
    let kind = fact.kind.word();
    let name = value(&fact.name);
    match fact.field("node") {
        Some(node) => format!("{kind}[name == {name}, node == {node}]"),
        None => format!("{kind} {name}"),
    }
}

/// A text that a sentence can quote: one short line, in which nothing reads as a reference.
pub(crate) fn short_line(text: &str) -> Option<&str> {
    let text = text.trim();
    ((1..=80).contains(&text.len()) && !text.contains(['\n', '{', '`'])).then_some(text)
}

/// A word for a lesson's or a step's id: small letters, figures and `-`.
pub fn id(text: &str) -> String {
    let mut out = String::new();
    for c in lesson::checks::eval::bare(text).to_lowercase().chars() {
        if c.is_ascii_alphanumeric() {
            out.push(c);
        } else if !out.is_empty() && !out.ends_with('-') {
            out.push('-');
        }
    }
    out.chars().take(40).collect::<String>().trim_matches('-').to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::format::diagnostic::Findings;
    use lesson::format::grammar::Lines;
    use lesson::format::transcript;

    fn read(text: &str) -> Vec<Entry> {
        let mut found = Findings::new("");
        let read = transcript::transcript(&Lines { first_line: 1, column: 0, text }, &mut found);
        assert!(found.finish().is_empty(), "{text}");
        read.entries
    }

    #[test]
    fn transcripts_come_back_as_they_were() {
        let text = "root@node1 $ cat > f <<E\n> oi\n> E\nroot@node2 $ ls\nf\n@wait \
            1500ms\n@settle\n\
                    # olhe\nanswer no = {t.node}\n@kill web.2\n@split a,b|c\n@slow a 2s\n@ctrl-c\n";
        assert_eq!(transcript(&read(text)), text);
    }

    #[test]
    fn output_is_never_read_as_a_command() {
        let mut entries = read("root@node1 $ cat f\n");
        let shown = ["root@node1 $ x", "@wait 2s", "> a", "# b", "```"].map(String::from);
        entries[0].expected = shown.to_vec();
        let again = read(&transcript(&entries));
        assert_eq!((again.len(), again[0].expected.len()), (1, 5));
        assert!(transcript::matches(&again[0].expected, &shown.join("\n")));
        assert!(fence("text", "```\nx\n```").starts_with("````text\n"));
    }

    #[test]
    fn clusters_are_named_when_they_can_be() {
        for text in ["1 manager", "1 manager, 4 workers", "3 managers, 2 workers", "5 machines"] {
            assert_eq!(cluster(&Cluster::parse(text).unwrap()).unwrap(), text);
        }
        let nodes = Cluster::parse("3 managers, 2 workers as node").unwrap();
        assert_eq!(cluster(&nodes).unwrap(), "3 managers, 2 workers as node");
        let odd = Cluster { machines: vec!["ana".into()], managers: 0, are_servers: false };
        assert_eq!(cluster(&odd), None);
    }

    #[test]
    fn ids_are_plain_words() {
        assert_eq!(id("3. Réplicas, `scale` e global!"), "3-replicas-scale-e-global");
        assert_eq!(value("*:80->80/tcp"), "\"*:80->80/tcp\"");
        assert_eq!(value("nginx:1.25"), "nginx:1.25");
    }
}
