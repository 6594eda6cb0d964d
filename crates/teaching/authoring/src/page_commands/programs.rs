//! The programs that a line of a page starts. Unlike a typed line, it may have placeholders.

use terminal::command_line::{self, Call};
use terminal::sh;

/// Programs that start the program which follows their options.
const WRAPPERS: [&str; 6] = ["sudo", "watch", "xargs", "nohup", "env", "timeout"];

/// The commands of a line up to its first mistake, each without its wrappers.
pub(crate) fn commands(line: &str) -> Vec<Call> {
    command_line::commands(&masked(line)).into_iter().map(unwrapped).collect()
}

/// All programs of a line, with `.` for the working directory. `None` after a syntax error.
pub(crate) fn programs(line: &str) -> Option<Vec<Call>> {
    sh::parse(&masked(line)).ok()?;
    let mut all = Vec::new();
    for mut command in commands(line) {
        for word in command.words.iter_mut().chain(&mut command.reads) {
            *word = word.replace("${PWD}", ".").replace("$(pwd)", ".");
        }
        match command.words.as_slice() {
            // `watch` takes its command as one word too.
            [line] if line.contains(' ') && !line.contains("$(") => all.extend(commands(line)),
            _ => all.push(command),
        }
    }
    Some(all)
}

/// The words of each docker command of a line, also of one that `docker-machine ssh` runs.
pub(crate) fn docker_commands(line: &str) -> Vec<Vec<String>> {
    let remote = super::words::remote(line).map(|(_, run)| run);
    let all = commands(remote.as_deref().unwrap_or(line)).into_iter().map(|command| command.words);
    all.filter(|words| matches!(&*words[0], "docker" | "docker-compose")).collect()
}

/// The arguments that are not options.
pub(crate) fn operands(program: &Call) -> Vec<&str> {
    let arguments = program.words.iter().skip(1).map(String::as_str);
    arguments.filter(|word| !word.starts_with('-')).collect()
}

/// The shell would read the brackets of `<container id>` as redirections, so it gets a variable of
/// the same length. The spans of its words then fit the page's line.
pub(super) fn masked(line: &str) -> String {
    let mut pieces = line.split('<');
    let mut out = pieces.next().unwrap_or_default().to_owned();
    let is_name = |name: &str| {
        name.starts_with(char::is_alphabetic) && !name.ends_with(' ') && !name.contains('\n')
    };
    for piece in pieces {
        match piece.split_once('>').filter(|(name, _)| is_name(name) && !out.ends_with('<')) {
            Some((name, rest)) => out.extend(["$_", &"_".repeat(name.len()), rest]),
            None => out.extend(["<", piece]),
        }
    }
    out
}

fn unwrapped(mut command: Call) -> Call {
    let is_program = |word: &String| {
        word.starts_with(|c: char| c.is_alphabetic() || matches!(c, '.' | '/'))
            && !word.contains('=')
            && !WRAPPERS.contains(&word.as_str())
    };
    if WRAPPERS.contains(&command.program()) {
        command.start_at(command.words.iter().position(is_program).unwrap_or(0));
    }
    command
}
