//! A typed line as text that can be changed in one place: its simple commands, and its values.
//!
//! Words keep their quotes, so a command that is written again means to the shell what it meant.

use docker::{GivenFlag, LineParts};
use std::ops::Range;
use terminal::command_line::{self, Call};

/// One simple command of a line, up to its first redirection.
#[derive(Debug, PartialEq)]
pub(super) struct Simple {
    pub(super) words: Vec<String>,
    /// Where those words stand in the line.
    range: Range<usize>,
}

impl Simple {
    pub(super) fn program(&self) -> &str {
        self.words.first().map_or("", String::as_str)
    }

    /// The line with other words in this command's place.
    pub(super) fn replaced(&self, line: &str, words: &[String]) -> String {
        [&line[..self.range.start], &words.join(" "), &line[self.range.end..]].concat()
    }

    fn of(call: &Call, line: &str) -> Self {
        let is_joined = |[before, after]: &&[Range<usize>; 2]| {
            line[before.end..after.start].trim_matches([' ', '\t', '\\', '\n']).is_empty()
        };
        let last = call.spans.array_windows().take_while(is_joined).count();
        let words = call.written(line)[..=last].iter().map(|word| (*word).to_owned()).collect();
        Self { words, range: call.spans[0].start..call.spans[last].end }
    }
}

/// The part of a line that holds commands, and the here-document below it.
pub(super) fn split_document(line: &str) -> (&str, &str) {
    line.split_once('\n').filter(|(first, _)| first.contains("<<")).unwrap_or((line, ""))
}

/// The simple commands of a line, without those inside `$(…)`.
pub(super) fn commands(line: &str) -> Vec<Simple> {
    command_line::outermost(line).iter().map(|call| Simple::of(call, line)).collect()
}

/// A line in which each simple command is written again, if the rule has other words for it.
pub(super) fn rewritten(line: &str, rule: &dyn Fn(&Simple) -> Option<Vec<String>>) -> String {
    let mut line = line.to_owned();
    for command in commands(&line).iter().rev() {
        if let Some(words) = rule(command) {
            line = command.replaced(&line, &words);
        }
    }
    line
}

/// A flag's name as the line had it.
pub(super) fn flag_name(flag: &GivenFlag) -> String {
    match flag.short.filter(|_| flag.was_short) {
        Some(letter) => format!("-{letter}"),
        None => format!("--{}", flag.long),
    }
}

/// The words of a command of Docker.
pub(super) fn docker_words(parts: &LineParts) -> Vec<String> {
    let mut words = vec!["docker".to_owned(), parts.command.to_owned()];
    for flag in &parts.flags {
        words.push(match flag.value.as_deref() {
            None => flag_name(flag),
            Some(value) if flag.was_short && value != "false" => {
                format!("{} {value}", flag_name(flag))
            }
            Some(value) => format!("{}={value}", flag_name(flag)),
        });
    }
    words.extend(parts.args.iter().cloned());
    words
}

fn is_in_value(sign: char) -> bool {
    sign.is_alphanumeric() || "_-.".contains(sign)
}

/// The names, numbers and flags of a text. A full stop behind one is no part of it.
pub(super) fn values(text: &str) -> impl Iterator<Item = &str> {
    let pieces = text.split("\\n").flat_map(|piece| piece.split(|sign| !is_in_value(sign)));
    pieces.map(|value| value.trim_end_matches('.')).filter(|value| !value.is_empty())
}

/// Where a text has a value, and not only as a part of a longer one.
fn places<'t>(text: &'t str, value: &'t str) -> impl Iterator<Item = usize> + 't {
    text.match_indices(value).map(|(at, _)| at).filter(move |at| {
        let (before, after) = (&text[..*at], &text[at + value.len()..]);
        let goes_on = after.trim_start_matches('.').starts_with(is_in_value);
        (!before.ends_with(is_in_value) || before.ends_with("\\n")) && !goes_on
    })
}

pub(super) fn has_value(text: &str, value: &str) -> bool {
    !value.is_empty() && places(text, value).next().is_some()
}

/// A text with another value wherever it had this one.
pub(super) fn with_value(text: &str, old: &str, new: &str) -> String {
    let (mut changed, mut done) = (String::new(), 0);
    for at in places(text, old) {
        changed.extend([&text[done..at], new]);
        done = at + old.len();
    }
    changed + &text[done..]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &str) -> Vec<String> {
        commands(line).iter().map(|command| command.words.join("·")).collect()
    }

    #[test]
    fn a_line_falls_into_commands_whose_words_keep_their_quotes() {
        assert_eq!(words("for i in 1; do A=b curl -s a 2>&1 | wc; done"), ["curl·-s·a", "wc"]);
        assert_eq!(words("docker exec $(docker ps -q | head) sh -c 'a; b'").len(), 1);
        assert_eq!(words("docker run \\\n  -d nginx > log && ls"), ["docker·run·-d·nginx", "ls"]);
        assert_eq!(words("cat > a <<'EOF'\nls; ls\nEOF"), ["cat"]);
    }

    #[test]
    fn a_value_is_replaced_only_where_it_stands_whole() {
        assert_eq!(
            with_value("-p 80:80 8080 1.80 80.1 80.", "80", "81"),
            "-p 81:81 8080 1.80 80.1 81."
        );
        assert!(has_value("a imagem nginx:1.25.", "nginx:1.25") && !has_value("web_1", "web"));
    }
}
