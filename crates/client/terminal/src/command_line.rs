//! A typed line as the shell's parser and Docker's table of commands read it, for all who inspect
//! or edit one without running it.

use sh::Outline;
use std::ops::Range;

pub use sh::Call;

/// The simple commands of a line up to its first mistake, also those in loops and substitutions.
/// A plain `sudo` before one is left out.
#[must_use]
pub fn commands(line: &str) -> Vec<Call> {
    Outline::of(line).calls.into_iter().map(without_sudo).collect()
}

/// Like [`commands`], without those in substitutions.
#[must_use]
pub fn outermost(line: &str) -> Vec<Call> {
    let mut all = commands(line);
    all.retain(|command| !command.is_nested);
    all
}

/// The command of a line that has nothing else: no substitution, redirection or `&`.
#[must_use]
pub fn single(line: &str) -> Option<Call> {
    let Outline { calls, error: None, .. } = Outline::of(line) else { return None };
    let [call] = <[Call; 1]>::try_from(calls).ok()?;
    let whole = call.spans.first()?.start..call.spans.last()?.end;
    let is_alone = line[whole] == *line.trim() && call.reads.is_empty() && call.writes.is_empty();
    is_alone.then(|| without_sudo(call))
}

fn without_sudo(mut call: Call) -> Call {
    if matches!(&call.words[..], [sudo, next, ..] if sudo == "sudo" && !next.starts_with('-')) {
        call.start_at(1);
    }
    call
}

/// The words that name a command as it was typed: the program, and Docker's group and verb.
#[must_use]
pub fn path<W: AsRef<str>>(words: &[W]) -> &[W] {
    let word = |index: usize| words.get(index).map_or("", AsRef::as_ref);
    let length = match word(0) {
        "docker" if docker::is_group(word(1)) => 3,
        "docker" => 2,
        _ => 1,
    };
    &words[..length.min(words.len())]
}

/// A command without its options and arguments, the same in all its spellings.
#[must_use]
pub fn name(words: &[String]) -> String {
    let canonical = docker::canonical(words);
    let words = canonical.as_ref().map_or(words, |line| &line.words);
    match path(words) {
        [] => String::new(),
        [program] => crate::spellings(program).first().map_or(&**program, |own| own).to_owned(),
        [_, compose] if compose == "compose" && canonical.is_some() => {
            let verb = words[2..].iter().find(|word| !word.starts_with('-'));
            format!("docker compose {}", verb.map_or("", String::as_str))
        }
        [program, rest @ ..] => format!("{program} {}", docker::classic_path(&rest.join(" "))),
    }
}

/// The first command of a line that has one of these [names](name), outside of substitutions.
#[must_use]
pub fn find(line: &str, names: &[&str]) -> Option<Call> {
    outermost(line).into_iter().find(|command| names.contains(&name(&command.words).as_str()))
}

/// Whether a line has a command of this [`name`], outside of substitutions.
#[must_use]
pub fn has(line: &str, name: &str) -> bool {
    find(line, &[name]).is_some()
}

/// Whether two lines differ at most in their blanks.
#[must_use]
pub fn is_same(one: &str, other: &str) -> bool {
    one.split_whitespace().eq(other.split_whitespace())
}

/// Whether a command has an option, alone or as `--option=value`.
#[must_use]
pub fn has_option(words: &[String], option: &str) -> bool {
    words.iter().any(|word| word.split('=').next() == Some(option))
}

/// A line with other texts in these spans, which must be in order. An empty span inserts its text.
pub fn edited(line: &str, edits: impl IntoIterator<Item = (Range<usize>, String)>) -> String {
    let (mut out, mut done) = (String::new(), 0);
    for (span, text) in edits {
        out.extend([&line[done..span.start], &text]);
        done = span.end;
    }
    out + &line[done..]
}

/// A line with more words behind the one in this span.
#[must_use]
pub fn with_words_after(line: &str, span: &Range<usize>, words: &str) -> String {
    edited(line, [(span.end..span.end, format!(" {words}"))])
}

/// A line with an option behind the name of one of its commands.
#[must_use]
pub fn with_option(line: &str, command: &Call, option: &str) -> String {
    let last = command.spans[..path(&command.words).len()].last();
    last.map_or_else(|| line.to_owned(), |span| with_words_after(line, span, option))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_has_one_name_in_all_its_spellings() {
        for (line, expected) in [
            ("sudo docker container list -a", "docker ps"),
            ("docker -H ssh://node2 service ps web", "docker service ps"),
            ("docker service create --replcas 2 nginx", "docker service create"),
            ("docker compose -f a.yml up -d", "docker compose up"),
            ("A='b c' curl node1", "curl"),
        ] {
            assert_eq!(name(&commands(line)[0].words), expected);
        }
    }

    #[test]
    fn an_option_goes_behind_the_command_and_not_behind_a_word_like_it() {
        let line = "cd build && docker image build -t build .";
        let edited = with_option(line, &find(line, &["docker build"]).unwrap(), "-q");
        assert_eq!(edited, "cd build && docker image build -q -t build .");
    }

    #[test]
    fn a_single_command_may_have_signs_in_quotes() {
        assert_eq!(single(" sudo echo 'a | b' ").unwrap().words, ["echo", "a | b"]);
        for line in ["a | b", "a &", "a > f", "a >f b", "a $(b)", "a 'b", "for i in 1; do a; done"]
        {
            assert_eq!(single(line), None, "{line}");
        }
    }
}
