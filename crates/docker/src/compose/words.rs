//! Compose's command lines. The help texts declare commands and flags, as they do for docopt.
//!
//! In `old.txt` and `plugin.txt` a line `@@NAME` begins a command's text. Flags behind a line `%%`
//! are taken but not shown.

use crate::canonical::CanonicalLine;
use crate::complete::{Completion, Names};
use crate::effect;
use crate::flags::Parsed;
use compose::project::Program;
use compose::project::Program::{Plugin, Standalone};

/// A command line taken apart.
pub(crate) struct Line {
    /// The flags before the command.
    pub(crate) global: Parsed,
    pub(super) command: &'static str,
    pub(super) flags: Parsed,
}

/// What is said in place of running a command.
pub(super) enum Instead {
    Help(&'static str),
    Refusal(i32, String),
}

/// The plugin's status for a wrong command line.
const SYNTAX: i32 = 16;

/// Flags of either program that have no effect here, where the real one would show a difference.
const NOTED: [&str; 17] = [
    "archive",
    "builder",
    "compatibility",
    "log-level",
    "memory",
    "no-consistency",
    "no-normalize",
    "no-path-resolution",
    "no-rm",
    "ssh",
    "tls",
    "tlscacert",
    "tlscert",
    "tlskey",
    "tlsverify",
    "verbose",
    "watch",
];

/// The commands with their texts; the program's own has no name.
fn texts(program: Program) -> impl Iterator<Item = (&'static str, &'static str)> {
    let all =
        if program == Standalone { include_str!("old.txt") } else { include_str!("plugin.txt") };
    all.split("@@").filter_map(|text| text.split_once('\n'))
}

fn find(name: &str, program: Program) -> Result<(&'static str, &'static str), String> {
    let name = if program == Plugin && name == "convert" { "config" } else { name };
    texts(program).find(|(command, _)| *command == name).ok_or_else(|| {
        let own = texts(program).next().map_or("", |(_, text)| shown(text));
        match own.split_once("Commands:").filter(|_| program == Standalone) {
            Some((_, list)) => format!("No such command: {name}\n\nCommands:{}", list.trim_end()),
            None => format!("{own}unknown docker command: \"compose {name}\""),
        }
    })
}

fn shown(text: &'static str) -> &'static str {
    text.split("%%").next().unwrap_or(text)
}

/// The help of a command.
pub(super) fn help(name: &str, program: Program) -> Result<&'static str, String> {
    find(name, program).map(|(_, text)| shown(text))
}

#[derive(Clone, Copy, Default)]
struct Flag {
    short: &'static str,
    /// Empty for a few flags of `docker-compose`.
    long: &'static str,
    takes_value: bool,
}

impl Flag {
    /// The long name, which for those without one is the plugin's.
    fn name(self) -> &'static str {
        match (self.long, self.short) {
            ("", "T") => "no-TTY",
            ("", "e") => "env",
            ("", "s") => "signal",
            ("", _) => "volumes",
            (long, _) => long,
        }
    }
}

fn declared(text: &'static str) -> Vec<Flag> {
    let lines = text.lines().skip_while(|line| *line != "Options:");
    let lines = lines.filter(|line| line.get(..7).is_some_and(|s| s.trim_start().starts_with('-')));
    let flag = |line: &'static str| {
        let mut flag = Flag::default();
        let head = line.trim_start().split("  ").next().unwrap_or("");
        for word in head.split([' ', ',', '=']).filter(|word| !word.is_empty()) {
            match (word.strip_prefix("--"), word.strip_prefix('-')) {
                (Some(long), _) => flag.long = long,
                (None, Some(short)) => flag.short = short,
                (None, None) => flag.takes_value = true,
            }
        }
        flag
    };
    lines.map(flag).chain([Flag { short: "h", long: "help", takes_value: false }]).collect()
}

/// Reads flags as pflag does. For `docker-compose` the beginning of a long name is enough.
fn parse(
    text: &'static str,
    words: &[String],
    program: Program,
    mixed: bool,
) -> Result<Parsed, String> {
    let known = declared(text);
    let mut parsed = Parsed::default();
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        if word == "--" {
            break;
        }
        if let Some(long) = word.strip_prefix("--") {
            let (name, value) = long.split_once('=').map_or((long, None), |(n, v)| (n, Some(v)));
            let mut begun =
                known.iter().filter(|flag| program == Standalone && flag.long.starts_with(name));
            let only = begun.next().filter(|_| begun.next().is_none());
            let flag = known.iter().find(|flag| flag.name() == name).or(only);
            let flag = flag.ok_or_else(|| format!("unknown flag: --{name}"))?;
            let value = match value {
                None if flag.takes_value => rest.next().map(String::as_str),
                value => value.or(Some("true")),
            };
            let value = value.ok_or_else(|| format!("flag needs an argument: {word}"))?;
            parsed.values.push((flag.name(), value.to_owned()));
        } else if let Some(mut group) = word.strip_prefix('-').filter(|group| !group.is_empty()) {
            while let Some(c) = group.chars().next() {
                let flag = known.iter().find(|flag| flag.short.starts_with(c));
                let flag =
                    flag.ok_or_else(|| format!("unknown shorthand flag: '{c}' in -{group}"))?;
                let missing = || format!("flag needs an argument: '{c}' in -{c}");
                group = group.get(1..).unwrap_or("");
                let value = match group {
                    _ if !flag.takes_value => "true",
                    "" => rest.next().ok_or_else(missing)?,
                    _ => std::mem::take(&mut group).trim_start_matches('='),
                };
                parsed.values.push((flag.name(), value.to_owned()));
            }
        } else {
            parsed.args.push(word.clone());
            if !mixed {
                break;
            }
        }
    }
    parsed.args.extend(rest.cloned());
    Ok(parsed)
}

/// Reads the words behind `compose` or `docker-compose`.
pub(super) fn read(words: &[String], program: Program) -> Result<Line, Instead> {
    // `docker-compose` 1.29 answers a wrong line with the help, and with status 0
    let refusal = |text: &str, code: i32, why: String| match program {
        Standalone => Instead::Refusal(0, text.to_owned()),
        Plugin => Instead::Refusal(code, why),
    };
    let unknown = |why| Instead::Refusal(program.pick(1, SYNTAX), why);
    let (_, own) = find("", program).map_err(unknown)?;
    let global = parse(own, words, program, false).map_err(|why| refusal(own, SYNTAX, why))?;
    let (name, rest) = match global.args.split_first() {
        _ if global.bool("version") && program == Standalone => {
            return Err(Instead::Help("docker-compose version 1.29.2, build unknown\n"));
        }
        _ if global.bool("version") => ("version", &[] as &[String]),
        Some((name, rest)) if !global.bool("help") && !name.is_empty() => (name.as_str(), rest),
        None if program == Standalone && !global.bool("help") => {
            return Err(refusal(own, 0, String::new()));
        }
        _ => return Err(Instead::Help(shown(own))),
    };
    let (command, text) = find(name, program).map_err(unknown)?;
    let mixed = program == Plugin && !matches!(command, "exec" | "run");
    // `docker-compose` 1.29 loses whatever it has to say about `exec`
    let told = if command == "exec" { "" } else { text };
    let flags = parse(text, rest, program, mixed).map_err(|why| refusal(told, SYNTAX, why))?;
    if flags.bool("help") {
        return Err(Instead::Help(shown(text)));
    }
    let given = flags.args.len();
    let (least, most) = match command {
        "exec" => (2, given),
        "run" | "wait" => (1, given),
        "port" | "cp" => (2, 2),
        "help" => (0, 1),
        "version" | "down" | "config" if program == Standalone => (0, 0),
        _ => (0, given),
    };
    if given < least || given > most {
        let why = match given < least {
            true => format!("requires at least {least} arg(s), only received {given}"),
            false => format!("accepts {most} arg(s), received {given}"),
        };
        return Err(refusal(told, 1, why));
    }
    Ok(Line { global, command, flags })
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

    /// The flags that have no effect, as a note names them.
    pub(super) fn without_effect(&self) -> Vec<String> {
        let given = self.global.values.iter().chain(&self.flags.values);
        let noted = given.filter(|(name, _)| NOTED.contains(name));
        noted.filter_map(|(name, value)| effect::ANY.thing(&format!("--{name}"), value)).collect()
    }

    pub(crate) fn changes_state(&self) -> bool {
        let readers = "config events help images logs ls port ps top version wait";
        !readers.split(' ').any(|reader| reader == self.command)
    }

    pub(crate) fn reads_lines(&self) -> bool {
        let attached = matches!(self.command, "exec" | "run") && !self.flags.bool("detach");
        attached || self.global.str("file") == "-"
    }
}

/// Completes the last of the words that [`crate::canonical::of_compose`] gives.
pub(crate) fn complete((words, program): (&[String], Program)) -> Completion {
    let Some((last, before)) = words.split_last() else { return Completion::default() };
    let own = texts(program).next().map_or("", |(_, text)| text);
    let named = |names| Completion { words: Vec::new(), names };
    // a line that ends where a value is due does not parse
    let Ok(global) = parse(own, before, program, false) else { return named(Some(Names::Files)) };
    let command = global.args.first().and_then(|name| find(name, program).ok());
    let mut words: Vec<String> = match command {
        _ if last.starts_with('-') => {
            let flags = declared(shown(command.map_or(own, |(_, text)| text))).into_iter();
            flags.filter(|flag| !flag.long.is_empty()).map(|f| format!("--{}", f.long)).collect()
        }
        Some(("ls" | "version", _)) => Vec::new(),
        Some((name, _)) if name != "help" => return named(Some(Names::ComposeServices)),
        _ => texts(program).skip(1).map(|(name, _)| name.to_owned()).collect(),
    };
    words.retain(|word| word.starts_with(last));
    words.sort();
    Completion { words, names: None }
}

#[cfg(test)]
mod tests {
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
        format hash help host ignore-buildable ignore-pull-failures ignore-push-failures images \
        include-deps index json label name no-TTY no-ansi no-attach no-build no-cache no-deps \
        no-interpolate no-log-prefix no-parallel no-recreate no-start output privileged profile \
        profiles progress project-directory project-name protocol publish pull push quiet \
        quiet-pull remove-orphans renew-anon-volumes resolve-image-digests rm rmi scale \
        service-ports services short signal since status stop tail timeout timestamps until \
        use-aliases user version volume volumes wait wait-timeout workdir";

    /// Flags that ask for what the lab does anyway, or for a difference in speed or colour.
    const UNSEEN: &str = "compress follow-link interactive no-color parallel skip-hostname-check \
        tty";

    #[test]
    fn each_flag_has_a_decision() {
        let texts = super::texts(super::Standalone).chain(super::texts(super::Plugin));
        for name in texts.flat_map(|(_, text)| super::declared(text)).map(super::Flag::name) {
            let silent = MODELLED.split(' ').chain(UNSEEN.split(' ')).any(|other| other == name);
            assert!(silent != super::NOTED.contains(&name), "{name}");
        }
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
