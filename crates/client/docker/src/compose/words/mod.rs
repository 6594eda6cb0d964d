//! Compose's command lines, read by the declarations of its two programs.

mod help;
mod plugin;
mod standalone;

use super::Voice;
use crate::canonical::CanonicalLine;
use crate::complete::{Completion, Names};
use crate::effect;
use crate::flags::{self, Flag, Parsed};
use crate::message::Message;
use api::Release::{self, V20_10, V29};
use api::Releases;
use compose::project::Program::{self, Plugin, Standalone};
use std::ops::RangeInclusive;

/// A command of one of the programs.
struct Command {
    /// Empty for the program itself.
    name: &'static str,
    /// The plugin's other name for it.
    alias: Option<&'static str>,
    /// What follows the name in the plugin's help.
    usage: &'static str,
    /// Its line in the list of commands.
    short: &'static str,
    /// The columns at which the help of `docker-compose` begins its flags, and their texts.
    margins: (usize, usize),
    /// How many arguments it takes.
    args: RangeInclusive<usize>,
    flags: &'static [Flag],
    /// The releases that have it.
    releases: Releases,
}

const MANY: usize = usize::MAX;

/// What most commands have.
const COMMAND: Command = Command {
    name: "",
    alias: None,
    usage: "[OPTIONS] [SERVICE...]",
    short: "",
    margins: (0, 0),
    args: 0..=MANY,
    flags: &[],
    releases: Releases::ALL,
};

/// A command line taken apart.
pub(crate) struct Line {
    /// The flags before the command.
    pub(crate) global: Parsed,
    pub(super) command: &'static str,
    pub(super) flags: Parsed,
    /// The flags that have no effect, as a note names them.
    pub(super) without_effect: Vec<api::Words>,
}

/// What is said in place of running a command.
pub(super) enum Instead {
    Help(String),
    Refusal(i32, Message),
}

/// The status of the plugin 2.21 for a wrong command line.
const SYNTAX: i32 = 16;

fn root(program: Program) -> &'static Command {
    program.pick(&standalone::ROOT, &plugin::ROOT)
}

/// A program's commands, in no particular order.
fn commands(voice: Voice) -> impl Iterator<Item = &'static Command> {
    let lists: &[&[Command]] =
        voice.pick(std::slice::from_ref(&standalone::COMMANDS), &plugin::COMMANDS);
    lists.iter().copied().flatten().filter(move |command| command.releases.has(voice.release))
}

fn find(name: &str, voice: Voice) -> Option<&'static Command> {
    let mut all = commands(voice).chain([root(voice.program)]);
    all.find(|command| command.name == name || command.alias == Some(name))
}

fn unknown(name: &str, voice: Voice, columns: usize) -> String {
    if voice.is(Standalone) {
        return format!("No such command: {name}\n\n{}", help::list(voice).trim_end());
    }
    format!("{}unknown docker command: \"compose {name}\"", help::of(&plugin::ROOT, voice, columns))
}

/// The help of a command; without a name, of the program.
pub(super) fn help(name: &str, voice: Voice, columns: usize) -> Result<String, String> {
    let command = find(name, voice).ok_or_else(|| unknown(name, voice, columns))?;
    Ok(help::of(command, voice, columns))
}

fn parse(command: &Command, words: &[String], voice: Voice) -> Result<Parsed, Message> {
    let interspersed = !matches!(command.name, "" | "exec" | "run");
    match voice.program {
        Standalone => flags::parse_abbreviated(command.flags, words),
        Plugin => flags::parse(voice.release, command.flags, words, interspersed),
    }
}

/// Reads the words behind `compose` or `docker-compose`. The help of 5.5 fills `columns`.
pub(super) fn read(words: &[String], voice: Voice, columns: usize) -> Result<Line, Instead> {
    let (program, syntax) = (voice.program, voice.status(SYNTAX));
    let help = |command: &Command| help::of(command, voice, columns);
    let refusal = |command: &Command, code: i32, why: Message| match program {
        // `docker-compose` 1.29 loses whatever it has to say about `exec`.
        Standalone if command.name == "exec" => Instead::Refusal(0, Message::default()),
        // It answers any other wrong line with the help, and with status 0.
        Standalone => Instead::Refusal(0, help(command).into()),
        Plugin => Instead::Refusal(code, why),
    };
    let root = root(program);
    let global = parse(root, words, voice).map_err(|why| refusal(root, syntax, why))?;
    let (name, rest) = match global.args.split_first() {
        _ if global.bool("version") && program == Standalone => {
            return Err(Instead::Help("docker-compose version 1.29.2, build unknown\n".to_owned()));
        }
        _ if global.bool("version") => ("version", &[] as &[String]),
        Some((name, rest)) if !global.help && !name.is_empty() => (name.as_str(), rest),
        None if program == Standalone && !global.help => {
            return Err(refusal(root, 0, Message::default()));
        }
        _ => return Err(Instead::Help(help(root))),
    };
    let command = find(name, voice)
        .ok_or_else(|| Instead::Refusal(syntax, unknown(name, voice, columns).into()))?;
    let flags = parse(command, rest, voice).map_err(|why| refusal(command, syntax, why))?;
    if flags.help {
        return Err(Instead::Help(help(command)));
    }
    if let ("ls" | "version", Some(word), true) = (name, flags.args.first(), voice.is_5()) {
        let why = format!("unknown command \"{word}\" for \"docker compose {name}\"");
        return Err(Instead::Refusal(1, why.into()));
    }
    let (given, least, most) = (flags.args.len(), *command.args.start(), *command.args.end());
    if !command.args.contains(&given) {
        let why = match given < least {
            true => format!("requires at least {least} arg(s), only received {given}"),
            false => format!("accepts {most} arg(s), received {given}"),
        };
        return Err(refusal(command, 1, why.into()));
    }
    let mut without_effect = effect::of_flags(root.flags, &global);
    without_effect.extend(effect::of_flags(command.flags, &flags));
    Ok(Line { global, command: command.name, flags, without_effect })
}

impl Line {
    /// A line that Compose takes in some release, from what [`crate::canonical::of_compose`] gives.
    pub(crate) fn taken((words, program): (&[String], Program)) -> Option<Self> {
        let by = |release| read(words, Voice::of(program, release), 0).ok();
        // `docker-compose` 1.29 takes a flag behind a service for another service.
        let misread = |line: &Self| {
            !matches!(line.command, "exec" | "run")
                && line.flags.args.iter().any(|word| word.starts_with('-'))
        };
        match by(V20_10) {
            Some(line) if misread(&line) => by(V29).or(Some(line)),
            line => line.or_else(|| by(V29)),
        }
    }

    /// Both programs have the plugin's spelling. Flags before the command keep their order, which
    /// matters for files.
    pub(crate) fn canonical(self) -> CanonicalLine {
        let spelt = |(name, value): &(&str, String)| match value.as_str() {
            "true" => format!("--{name}"),
            value => format!("--{name}={value}"),
        };
        let mut flags: Vec<String> = self.flags.values.iter().map(spelt).collect();
        flags.sort();
        let mut words = super::owned(&["docker", "compose"]);
        words.extend(self.global.values.iter().map(spelt));
        words.push(self.command.to_owned());
        words.extend(flags.into_iter().chain(self.flags.args));
        CanonicalLine { words }
    }

    pub(crate) fn changes_state(&self) -> bool {
        #[rustfmt::skip]
        const READERS: &[&str] = &[
            "attach", "config", "events", "export", "help", "images", "logs", "ls", "port", "ps",
            "stats", "top", "version", "volumes", "wait",
        ];
        !READERS.contains(&self.command)
    }

    pub(crate) fn reads_lines(&self) -> bool {
        let attached =
            matches!(self.command, "attach" | "exec" | "run") && !self.flags.bool("detach");
        attached || self.global.str("file") == "-"
    }
}

/// Completes the last of the words that [`crate::canonical::of_compose`] gives.
pub(crate) fn complete(release: Release, (words, program): (&[String], Program)) -> Completion {
    let Some((last, before)) = words.split_last() else { return Completion::default() };
    let voice = Voice::of(program, release);
    let root = root(voice.program);
    let named = |names| Completion { words: Vec::new(), names };
    // A line that ends where a value is due does not parse.
    let Ok(global) = parse(root, before, voice) else { return named(Some(Names::Files)) };
    let command = global.args.first().and_then(|name| find(name, voice));
    let mut words: Vec<String> = match command.map(|command| command.name) {
        _ if last.starts_with('-') => {
            let shown = help::flags(command.unwrap_or(root), release).into_iter();
            shown.map(|flag| flag.long).chain(["help"]).map(|long| format!("--{long}")).collect()
        }
        Some("ls" | "version") => Vec::new(),
        Some("help") | None => commands(voice).map(|it| it.name.to_owned()).collect(),
        Some(_) => return named(Some(Names::ComposeServices)),
    };
    words.retain(|word| word.starts_with(last));
    words.sort();
    Completion { words, names: None }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &str) -> Vec<String> {
        line.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn both_programs_have_one_spelling() {
        for line in [
            "docker-compose -f a.yml up -d --build web",
            "docker compose -fa.yml up web --build -d",
        ] {
            let line = crate::canonical(&words(line)).unwrap().to_string();
            assert_eq!(line, "docker compose --file=a.yml up --build --detach web");
        }
        assert_eq!(crate::canonical(&words("docker compose up --nada")), None);
    }

    /// Flags that a command of Compose, or the command of `docker` that it runs, obeys.
    const MODELLED: &str = "abort-on-container-exit abort-on-container-failure all all-resources \
        always-recreate-deps ansi attach attach-dependencies author build build-arg cap-add \
        cap-drop change check context detach detach-keys down-project dry-run entrypoint env \
        env-file env-from-file environment exit-code-from file filter follow force force-recreate \
        force-rm format hash host ignore-buildable ignore-pull-failures ignore-push-failures \
        images include-deps index json label lock-image-digests message models name networks \
        no-TTY no-ansi no-attach no-build no-cache no-deps no-interpolate no-log-prefix \
        no-parallel no-recreate no-start no-stdin no-stream no-trunc no-tty orphans output policy \
        print privileged profile profiles progress project-directory project-name protocol publish \
        pull push quiet quiet-build quiet-pull remove-orphans renew-anon-volumes \
        resolve-image-digests rm rmi scale service-ports services short sig-proxy signal since \
        status stop tail timeout timestamps until use-aliases user variables version volume \
        volumes wait wait-timeout with-dependencies workdir";

    #[test]
    fn each_flag_has_a_decision() {
        for (program, release) in [(Standalone, V20_10), (Plugin, V29)] {
            let all = commands(Voice::of(program, release)).chain([root(program)]);
            for flag in all.flat_map(|command| command.flags) {
                let obeyed = MODELLED.split(' ').any(|name| name == flag.long);
                assert_eq!(flag.effect == effect::Effect::Modelled, obeyed, "{}", flag.long);
            }
        }
    }

    #[test]
    fn only_docker_compose_takes_the_beginning_of_a_name() {
        let line = crate::canonical(&words("docker-compose run --no --e sh web")).unwrap();
        assert_eq!(line.to_string(), "docker compose run --entrypoint=sh --no-deps web");
        assert_eq!(crate::canonical(&words("docker-compose up --no")), None);
        assert_eq!(crate::canonical(&words("docker compose up --det")), None);
    }

    #[test]
    fn the_lines_of_29_have_that_spelling_too() {
        for (typed, spelt) in [
            ("docker-compose up web -d", "docker compose up --detach web"),
            ("docker-compose up -y --wait", "docker compose up --wait --yes"),
            (
                "docker compose run -P --no-tty web",
                "docker compose run --no-TTY --service-ports web",
            ),
            ("docker compose scale web=2", "docker compose scale web=2"),
        ] {
            assert_eq!(crate::canonical(&words(typed)).unwrap().to_string(), spelt);
        }
        assert!(crate::changes_state(&words("docker compose scale web=2")));
        assert!(!crate::changes_state(&words("docker-compose volumes")));
    }

    #[test]
    fn what_a_line_does_is_known() {
        assert!(crate::changes_state(&words("docker -H node2 compose down -v")));
        assert!(!crate::changes_state(&words("docker-compose ps")));
        assert!(!crate::changes_state(&words("docker compose up --help")));
        assert!(crate::reads_lines(&words("docker-compose exec -T db psql")));
        assert!(!crate::reads_lines(&words("docker compose run -d db")));
        assert!(!crate::reads_lines(&words("docker run compose exec a b")));
    }
}
