//! Compose's command lines, read by the declarations of its two programs.

mod help;
mod plugin;
mod standalone;

use crate::canonical::CanonicalLine;
use crate::complete::{Completion, Names};
use crate::effect;
use crate::flags::{self, Flag, Parsed};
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
};

/// A command line taken apart.
pub(crate) struct Line {
    /// The flags before the command.
    pub(crate) global: Parsed,
    pub(super) command: &'static str,
    pub(super) flags: Parsed,
    /// The flags that have no effect, as a note names them.
    pub(super) without_effect: Vec<String>,
}

/// What is said in place of running a command.
pub(super) enum Instead {
    Help(String),
    Refusal(i32, String),
}

/// The plugin's status for a wrong command line.
const SYNTAX: i32 = 16;

fn root(program: Program) -> &'static Command {
    program.pick(&standalone::ROOT, &plugin::ROOT)
}

fn commands(program: Program) -> &'static [Command] {
    program.pick(standalone::COMMANDS, plugin::COMMANDS)
}

fn find(name: &str, program: Program) -> Result<&'static Command, String> {
    let mut all = commands(program).iter().chain([root(program)]);
    let found = all.find(|command| command.name == name || command.alias == Some(name));
    found.ok_or_else(|| match program {
        Standalone => format!("No such command: {name}\n\n{}", help::list(program).trim_end()),
        Plugin => {
            format!(
                "{}unknown docker command: \"compose {name}\"",
                help::of(root(program), program)
            )
        }
    })
}

/// The answer of `docker-compose help NAME`.
pub(super) fn help(name: &str) -> Result<String, String> {
    find(name, Standalone).map(|command| help::of(command, Standalone))
}

fn parse(command: &Command, words: &[String], program: Program) -> Result<Parsed, String> {
    match program {
        Standalone => flags::parse_abbreviated(command.flags, words),
        Plugin => {
            flags::parse_any(command.flags, words, !matches!(command.name, "" | "exec" | "run"))
        }
    }
}

/// Reads the words behind `compose` or `docker-compose`.
pub(super) fn read(words: &[String], program: Program) -> Result<Line, Instead> {
    let refusal = |command: &Command, code: i32, why: String| match program {
        // `docker-compose` 1.29 loses whatever it has to say about `exec`.
        Standalone if command.name == "exec" => Instead::Refusal(0, String::new()),
        // It answers any other wrong line with the help, and with status 0.
        Standalone => Instead::Refusal(0, help::of(command, program)),
        Plugin => Instead::Refusal(code, why),
    };
    let root = root(program);
    let global = parse(root, words, program).map_err(|why| refusal(root, SYNTAX, why))?;
    let (name, rest) = match global.args.split_first() {
        _ if global.bool("version") && program == Standalone => {
            return Err(Instead::Help("docker-compose version 1.29.2, build unknown\n".to_owned()));
        }
        _ if global.bool("version") => ("version", &[] as &[String]),
        Some((name, rest)) if !global.help && !name.is_empty() => (name.as_str(), rest),
        None if program == Standalone && !global.help => {
            return Err(refusal(root, 0, String::new()));
        }
        _ => return Err(Instead::Help(help::of(root, program))),
    };
    let command =
        find(name, program).map_err(|why| Instead::Refusal(program.pick(1, SYNTAX), why))?;
    let flags = parse(command, rest, program).map_err(|why| refusal(command, SYNTAX, why))?;
    if flags.help {
        return Err(Instead::Help(help::of(command, program)));
    }
    let (given, least, most) = (flags.args.len(), *command.args.start(), *command.args.end());
    if !command.args.contains(&given) {
        let why = match given < least {
            true => format!("requires at least {least} arg(s), only received {given}"),
            false => format!("accepts {most} arg(s), received {given}"),
        };
        return Err(refusal(command, 1, why));
    }
    let mut without_effect = effect::of_flags(root.flags, &global);
    without_effect.extend(effect::of_flags(command.flags, &flags));
    Ok(Line { global, command: command.name, flags, without_effect })
}

impl Line {
    /// A line that Compose takes, from what [`crate::canonical::of_compose`] gives.
    pub(crate) fn taken((words, program): (&[String], Program)) -> Option<Self> {
        read(words, program).ok()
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
        const READERS: [&str; 11] = [
            "config", "events", "help", "images", "logs", "ls", "port", "ps", "top", "version",
            "wait",
        ];
        !READERS.contains(&self.command)
    }

    pub(crate) fn reads_lines(&self) -> bool {
        let attached = matches!(self.command, "exec" | "run") && !self.flags.bool("detach");
        attached || self.global.str("file") == "-"
    }
}

/// Completes the last of the words that [`crate::canonical::of_compose`] gives.
pub(crate) fn complete((words, program): (&[String], Program)) -> Completion {
    let Some((last, before)) = words.split_last() else { return Completion::default() };
    let root = root(program);
    let named = |names| Completion { words: Vec::new(), names };
    // A line that ends where a value is due does not parse.
    let Ok(global) = parse(root, before, program) else { return named(Some(Names::Files)) };
    let command = global.args.first().and_then(|name| find(name, program).ok());
    let mut words: Vec<String> = match command.map(|command| command.name) {
        _ if last.starts_with('-') => {
            let shown = command.unwrap_or(root).flags.iter().filter(|flag| !flag.hidden);
            shown.map(|flag| flag.long).chain(["help"]).map(|long| format!("--{long}")).collect()
        }
        Some("ls" | "version") => Vec::new(),
        Some("help") | None => commands(program).iter().map(|it| it.name.to_owned()).collect(),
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
    const MODELLED: &str = "abort-on-container-exit all always-recreate-deps ansi attach \
        attach-dependencies build build-arg cap-add cap-drop context detach down-project dry-run \
        entrypoint env env-file exit-code-from file filter follow force force-recreate force-rm \
        format hash host ignore-buildable ignore-pull-failures ignore-push-failures images \
        include-deps index json label name no-TTY no-ansi no-attach no-build no-cache no-deps \
        no-interpolate no-log-prefix no-parallel no-recreate no-start output privileged profile \
        profiles progress project-directory project-name protocol publish pull push quiet \
        quiet-pull remove-orphans renew-anon-volumes resolve-image-digests rm rmi scale \
        service-ports services short signal since status stop tail timeout timestamps until \
        use-aliases user version volume volumes wait wait-timeout workdir";

    #[test]
    fn each_flag_has_a_decision() {
        for program in [Standalone, Plugin] {
            let all = commands(program).iter().chain([root(program)]);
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
    fn what_a_line_does_is_known() {
        assert!(crate::changes_state(&words("docker -H node2 compose down -v")));
        assert!(!crate::changes_state(&words("docker-compose ps")));
        assert!(!crate::changes_state(&words("docker compose up --help")));
        assert!(crate::reads_lines(&words("docker-compose exec -T db psql")));
        assert!(!crate::reads_lines(&words("docker compose run -d db")));
        assert!(!crate::reads_lines(&words("docker run compose exec a b")));
    }
}
