//! The command lines of `sudo` and `su`.

/// What is to run, as whom, and with which variables.
#[derive(Default)]
pub(super) struct Wish {
    pub(super) user: String,
    /// Empty if nothing is to run.
    pub(super) command: Vec<String>,
    /// The command begins in the user's home.
    pub(super) login: bool,
    pub(super) sets_home: bool,
    pub(super) keeps_all: bool,
    pub(super) kept: Vec<String>,
    pub(super) assigned: Vec<(String, String)>,
}

/// The options of a program.
struct Known {
    program: &'static str,
    long: &'static [(&'static str, char)],
    /// The letters that stand alone, that take a value, and that the lab lacks.
    plain: &'static str,
    valued: &'static str,
    lacking: &'static str,
    usage: &'static str,
}

#[rustfmt::skip] // one option a line would fill a page
const SUDO: Known = Known {
    program: "sudo",
    long: &[
        ("askpass", 'A'), ("background", 'b'), ("chdir", 'D'), ("edit", 'e'), ("group", 'g'),
        ("help", 'h'), ("list", 'l'), ("login", 'i'), ("non-interactive", 'n'),
        ("preserve-env", 'E'), ("preserve-groups", 'P'), ("prompt", 'p'),
        ("remove-timestamp", 'K'), ("reset-timestamp", 'k'), ("set-home", 'H'), ("shell", 's'),
        ("stdin", 'S'), ("user", 'u'), ("validate", 'v'), ("version", 'V'),
    ],
    plain: "EHKSiknsv",
    valued: "pu",
    lacking: "ABCDNPRTUVbeghlrt",
    usage: "usage: sudo [-EHnS] [-u user] [VAR=value] [-i | -s] [command [arg ...]]",
};

#[rustfmt::skip] // as above
const SU: Known = Known {
    program: "su",
    long: &[
        ("command", 'c'), ("group", 'g'), ("help", 'h'), ("login", 'l'),
        ("preserve-environment", 'p'), ("pty", 'P'), ("shell", 's'), ("version", 'V'),
        ("whitelist-environment", 'w'),
    ],
    plain: "lmp",
    valued: "csw",
    lacking: "GPVfgh",
    usage: "Try 'su --help' for more information.",
};

/// Options by letter, each with its value.
type Given = Vec<(char, Option<String>)>;

impl Known {
    fn wrong(&self, why: &str) -> String {
        format!("{}: {why}\n{}", self.program, self.usage)
    }

    /// Reads the options at the beginning of `words`, and leaves the rest there.
    fn read(&self, words: &mut &[String]) -> Result<Given, String> {
        let mut given = Vec::new();
        while let Some(word) = words.first().filter(|it| it.starts_with('-') && it.len() > 1) {
            words.split_off_first();
            let (letters, mut value) = match word.strip_prefix("--") {
                Some("") => break,
                Some(long) => {
                    let (name, value) = long.split_once('=').unzip();
                    let found = self.long.iter().find(|(it, _)| *it == name.unwrap_or(long));
                    let unknown = || self.wrong(&format!("unrecognized option '{word}'"));
                    (found.ok_or_else(unknown)?.1.to_string(), value.map(str::to_owned))
                }
                None => (word.chars().skip(1).collect(), None),
            };
            let mut letters = letters.chars();
            while let Some(letter) = letters.next() {
                if self.lacking.contains(letter) {
                    return Err(api::not_modelled(&format!("{} {word}", self.program)));
                } else if self.valued.contains(letter) {
                    let glued =
                        Some(letters.by_ref().collect::<String>()).filter(|it| !it.is_empty());
                    value = value.or(glued).or_else(|| words.split_off_first().cloned());
                    if value.is_none() {
                        return Err(
                            self.wrong(&format!("option requires an argument -- '{letter}'"))
                        );
                    }
                } else if !self.plain.contains(letter) {
                    return Err(self.wrong(&format!("invalid option -- '{letter}'")));
                }
                given.push((letter, value.take()));
            }
        }
        Ok(given)
    }
}

/// A word for the shell of `sudo -i` and `sudo -s`, in which only `$` keeps its meaning.
fn escaped(word: &str) -> String {
    let is_plain = |c: char| c.is_alphanumeric() || "_-$".contains(c);
    word.chars().flat_map(|c| (!is_plain(c)).then_some('\\').into_iter().chain([c])).collect()
}

impl Wish {
    pub(super) fn of_sudo(mut words: &[String], shell: &str) -> Result<Self, String> {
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
                // the others are about the password, for which root is not asked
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
            (false, []) if !may_be_alone => return Err(SUDO.usage.to_owned()),
            (false, words) => words.to_vec(),
            (true, []) => vec![shell.to_owned()],
            (true, words) => {
                let text: Vec<String> = words.iter().map(|word| escaped(word)).collect();
                vec![shell.to_owned(), "-c".to_owned(), text.join(" ")]
            }
        };
        Ok(wish)
    }

    pub(super) fn of_su(mut words: &[String], shell: &str) -> Result<Self, String> {
        let mut wish = Self { command: vec![shell.to_owned()], sets_home: true, ..Self::default() };
        let mut rest = Vec::new();
        // options may also follow the user's name
        while !words.is_empty() {
            for option in SU.read(&mut words)? {
                match option {
                    ('c', Some(text)) => wish.command.extend(["-c".to_owned(), text]),
                    ('s', Some(path)) if path.ends_with("/sh") || path.ends_with("/bash") => {}
                    ('s', Some(path)) => return Err(api::not_modelled(&format!("su -s {path}"))),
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
