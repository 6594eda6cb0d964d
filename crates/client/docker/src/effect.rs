//! What the lab does with a flag or a key that it accepts, and when a note tells the learner.
//!
//! Each flag's declaration has its [`Effect`]; the keys of files have theirs in `keys`.
//! A command collects the things that have no effect, and names them unless it is refused
//! ([`crate::Step::NoEffect`]).

use crate::flags::{Flag, Parsed};
use api::{Note, Words, note};

/// The decision about one flag or key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// The lab does what Docker does.
    Modelled,
    /// The lab ignores it, and a real Docker would show no difference either.
    Unseen,
    /// The lab ignores it, or at most stores it, and a real Docker would show a difference.
    Noted(&'static Rule),
}

/// Which values get a note, and how the note names them.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Rule {
    /// All values but these, which ask for what the lab does anyway.
    Unless(&'static [&'static str]),
    /// Like `Unless`, but the note also names the value, up to its `=`.
    ByValue(&'static [&'static str]),
    /// Like `Unless`, where only a part of the effect is missing. The note names that part.
    Part(Part, &'static [&'static str]),
    /// A value of the form `a=1,b=2` that has one of these options.
    Options(&'static [&'static str]),
    /// A limit of memory that a program of the lab's images could reach.
    Memory,
}

/// The part of an effect that the lab leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    Groups,
    Capabilities,
    DnsQueries,
    DnsSearch,
    Credentials,
    Domain,
    Isolation,
}

impl Part {
    fn phrase(self) -> Note {
        match self {
            Self::Groups => note!("note.docker.groups"),
            Self::Capabilities => note!("note.docker.capabilities"),
            Self::DnsQueries => note!("note.docker.dns"),
            Self::DnsSearch => note!("note.docker.dns-search"),
            Self::Credentials => note!("note.docker.socket"),
            Self::Domain => note!("note.docker.domain"),
            Self::Isolation => note!("note.docker.internal"),
        }
    }
}

/// No program of the lab's images needs so many bytes, so a real kernel would not kill it either.
const AMPLE_MEMORY: i64 = 4 << 30;

/// The most characters of a value that a note repeats.
const LONGEST: usize = 60;

pub(crate) const ANY: &Rule = &Rule::Unless(&["false"]);
pub(crate) const LIMIT: &Rule = &Rule::Unless(&["0", "-1"]);
pub(crate) const MEMORY: &Rule = &Rule::Memory;
pub(crate) const GROUP: &Rule = &Rule::Part(Part::Groups, &[]);
pub(crate) const CAPABILITY: &Rule = &Rule::Part(Part::Capabilities, &[]);
pub(crate) const DNS: &Rule = &Rule::Part(Part::DnsQueries, &[]);
pub(crate) const DNS_SEARCH: &Rule = &Rule::Part(Part::DnsSearch, &["."]);
pub(crate) const API_SOCKET: &Rule = &Rule::Part(Part::Credentials, &["false"]);
pub(crate) const DOMAIN: &Rule = &Rule::Part(Part::Domain, &[]);
pub(crate) const ENDPOINT: &Rule = &Rule::Options(&["driver-opt"]);
pub(crate) const INTERNAL: &Rule = &Rule::Part(Part::Isolation, &["false"]);
pub(crate) const LOG_DRIVER: &Rule = &Rule::ByValue(&["json-file", "local", "none"]);
pub(crate) const NETWORK_DRIVER: &Rule = &Rule::ByValue(&["bridge", "overlay", "host", "null"]);
pub(crate) const OPTION: &Rule = &Rule::ByValue(&[]);
pub(crate) const PLATFORM: &Rule =
    &Rule::ByValue(&["linux", "amd64", "x86_64", "linux/amd64", "linux/x86_64"]);
pub(crate) const NOT_DEFAULT: &Rule = &Rule::Unless(&["default"]);
pub(crate) const NOT_PRIVATE: &Rule = &Rule::Unless(&["private", "shareable"]);
/// The overlays of the lab always travel over `eth0`.
pub(crate) const DATA_PATH: &Rule = &Rule::Unless(&["eth0"]);
pub(crate) const DETACH_KEYS: &Rule = &Rule::Unless(&["ctrl-p,ctrl-q"]);
/// `--disable-content-trust` and `--ipv4` ask for something only when they are switched off.
pub(crate) const TRUST: &Rule = &Rule::Unless(&["true"]);

impl Rule {
    /// How a note names the flag or key `name` with this value, if it needs one.
    pub(crate) fn thing(&self, name: &str, value: &str) -> Option<Words> {
        match self {
            _ if value.is_empty() => None,
            Self::Unless(usual) | Self::ByValue(usual) | Self::Part(_, usual)
                if usual.contains(&value) =>
            {
                None
            }
            Self::Unless(_) => Some(name.into()),
            Self::ByValue(_) => {
                let key: String = value.chars().take_while(|c| *c != '=').take(LONGEST).collect();
                Some(format!("{name} {key}").into())
            }
            Self::Part(part, _) => Some(note!("note.part", name, part = part.phrase()).into()),
            Self::Options(keys) => {
                let options = value.split(',').filter_map(|option| option.split_once('='));
                let asked = options.filter(|(key, _)| keys.contains(key));
                let asked: Vec<&str> = asked.map(|(key, _)| key).take(keys.len()).collect();
                (!asked.is_empty()).then(|| format!("{name} ({})", asked.join(", ")).into())
            }
            Self::Memory => {
                let bytes = compose::syntax::parse_bytes(value).ok()?;
                let others = || note!("note.part", name, part = note!("note.docker.memory")).into();
                (1..AMPLE_MEMORY).contains(&bytes).then(others)
            }
        }
    }
}

/// The flags of a command line that have no effect, in the order in which they were typed.
pub(crate) fn of_flags(flags: &[Flag], parsed: &Parsed) -> Vec<Words> {
    let thing =
        |(long, value): &(&str, String)| match flags.iter().find(|flag| flag.long == *long)?.effect
        {
            Effect::Noted(rule) => rule.thing(&format!("--{long}"), value),
            Effect::Modelled | Effect::Unseen => None,
        };
    parsed.values.iter().filter_map(thing).collect()
}
