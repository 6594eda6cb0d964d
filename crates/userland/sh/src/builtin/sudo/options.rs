//! The command lines of `sudo` and `su`.

use api::Complaint;
use os::getopt::{self, Args, Opt, Style};
use os::options;

/// What is to run, as whom, and with which variables.
#[derive(Default)]
pub(super) struct Wish {
    pub(super) user: String,
    /// Empty if nothing is to run.
    pub(super) command: Vec<String>,
    /// The command begins in the user's home.
    pub(super) login: bool,
    pub(super) sets_home: bool,
    /// `su -s`: the account's own shell does not count.
    pub(super) names_shell: bool,
    /// `sudo -n`: a password is an error.
    pub(super) never_asks: bool,
    /// `sudo -S`: a password needs no terminal.
    pub(super) reads_password: bool,
    pub(super) keeps_all: bool,
    pub(super) kept: Vec<String>,
    pub(super) assigned: Vec<(String, String)>,
}

/// The options of a program.
struct Known {
    program: &'static str,
    /// Each has a letter as its last name, and so as its key.
    options: &'static [Opt],
    /// The letters of the options that the lab lacks.
    lacking: &'static str,
    usage: &'static str,
}

const SUDO: Known = Known {
    program: "sudo",
    options: options! {
        "--askpass" "-A", "--background" "-b", "--chdir" "-D", "--edit" "-e", "--group" "-g",
        "--help" "-h", "--list" "-l", "--login" "-i", "--non-interactive" "-n",
        "--preserve-env" "-E", "--preserve-groups" "-P", "--prompt" "-p": Value,
        "--remove-timestamp" "-K", "--reset-timestamp" "-k", "--set-home" "-H", "--shell" "-s",
        "--stdin" "-S", "--user" "-u": Value, "--validate" "-v", "--version" "-V",
    },
    lacking: "ABCDNPRTUVbeghlrt",
    usage: "usage: sudo [-EHnS] [-u user] [VAR=value] [-i | -s] [command [arg ...]]",
};

const SU: Known = Known {
    program: "su",
    options: options! {
        "--command" "-c": Value, "--group" "-g", "--help" "-h", "--login" "-l", "-m",
        "--preserve-environment" "-p", "--pty" "-P", "--shell" "-s": Value, "--version" "-V",
        "--whitelist-environment" "-w": Value,
    },
    lacking: "GPVfgh",
    usage: "Try 'su --help' for more information.",
};

/// Options by letter, each with its value.
type Given = Vec<(char, Option<String>)>;

impl Known {
    fn wrong(&self, why: &str) -> Complaint {
        format!("{}: {why}\n{}", self.program, self.usage).into()
    }

    /// Reads the options at the beginning of `words`, and leaves the rest there.
    fn read(&self, words: &mut &[String]) -> Result<Given, Complaint> {
        let args = Args::read(words, self.options, Style::Posix);
        *words = &words[words.len() - args.rest.len()..];
        let checked = |option: &getopt::Given| match option.key().parse::<char>() {
            Ok(letter) if self.lacking.contains(letter) => {
                api::lacking(format!("{} {}", self.program, option.word))
            }
            Ok(letter) if option.lacks_value() => {
                Err(self.wrong(&format!("option requires an argument -- '{letter}'")))
            }
            Ok(letter) if option.takes().is_some() => Ok((letter, option.value.clone())),
            Ok(_) | Err(_) => Err(self.wrong(&option.complaint())),
        };
        args.given.iter().map(checked).collect()
    }
}

/// A word for the shell of `sudo -i` and `sudo -s`, in which only `$` keeps its meaning.
fn escaped(word: &str) -> String {
    let is_plain = |c: char| c.is_alphanumeric() || "_-$".contains(c);
    word.chars().flat_map(|c| (!is_plain(c)).then_some('\\').into_iter().chain([c])).collect()
}

impl Wish {
    pub(super) fn of_sudo(mut words: &[String], shell: &str) -> Result<Self, Complaint> {
        let mut wish = Self { user: "root".into(), ..Self::default() };
        let (mut in_shell, mut may_be_alone) = (false, false);
        for option in SUDO.read(&mut words)? {
            match option {
                ('E', None) => wish.keeps_all = true,
                ('E', Some(names)) => wish.kept.extend(names.split(',').map(str::to_owned)),
                ('u', Some(user)) => wish.user = user,
                ('H', _) => wish.sets_home = true,
                ('i', _) => wish.login = true,
                ('s', _) => in_shell = true,
                ('n', _) => wish.never_asks = true,
                ('S', _) => wish.reads_password = true,
                (letter, _) => may_be_alone |= "Kkv".contains(letter),
            }
        }
        while let Some((name, value)) = words.first().and_then(|word| word.split_once('=')) {
            wish.assigned.push((name.to_owned(), value.to_owned()));
            words.split_off_first();
        }
        if wish.login && (in_shell || wish.keeps_all) {
            let other = if in_shell { 's' } else { 'E' };
            return Err(
                SUDO.wrong(&format!("you may not specify both the -i and -{other} options"))
            );
        }
        wish.command = match (wish.login || in_shell, words) {
            (false, []) if !may_be_alone => return Err(SUDO.usage.into()),
            (false, words) => words.to_vec(),
            (true, []) => vec![shell.to_owned()],
            (true, words) => {
                let text: Vec<String> = words.iter().map(|word| escaped(word)).collect();
                vec![shell.to_owned(), "-c".to_owned(), text.join(" ")]
            }
        };
        Ok(wish)
    }

    pub(super) fn of_su(mut words: &[String], shell: &str) -> Result<Self, Complaint> {
        let mut wish = Self { command: vec![shell.to_owned()], sets_home: true, ..Self::default() };
        let mut rest = Vec::new();
        // options may also follow the user's name
        while !words.is_empty() {
            for option in SU.read(&mut words)? {
                match option {
                    ('c', Some(text)) => wish.command.extend(["-c".to_owned(), text]),
                    ('s', Some(path)) if path.ends_with("/sh") || path.ends_with("/bash") => {
                        wish.names_shell = true
                    }
                    ('s', Some(path)) => return api::lacking(format!("su -s {path}")),
                    ('w', Some(names)) => wish.kept.extend(names.split(',').map(str::to_owned)),
                    ('l', _) => wish.login = true,
                    _ => wish.sets_home = false,
                }
            }
            match words.split_off_first() {
                Some(word) if word == "-" => wish.login = true,
                word => rest.extend(word.cloned()),
            }
        }
        let mut rest = rest.into_iter();
        wish.user = rest.next().unwrap_or_else(|| "root".into());
        wish.command.extend(rest);
        wish.keeps_all = !wish.login;
        Ok(wish)
    }
}
