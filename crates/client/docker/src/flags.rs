//! Flags as pflag reads them: the grammar and its words of complaint.
//!
//! This module finds which value belongs to which flag; whether the value is a good one, its
//! [`Kind`] decides (`values`).

use crate::effect::{Effect, Rule};
use crate::message::{Message, MessageKind};
use crate::values;
use crate::wording::usage::deprecated;
use api::{Release, Releases};

/// The kind of a flag's value: its word in `--help` and its check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Bool,
    Str,
    /// A list flag; every occurrence adds one.
    List,
    /// pflag's `StringSlice`: commas separate.
    Strings,
    Map,
    /// Kernel parameters.
    Sysctl,
    StringMap,
    Filter,
    Int,
    Uint,
    Uint16,
    Uint32,
    Float,
    Decimal,
    Bytes,
    /// A size, or -1 (`MemSwapBytes`).
    Swap,
    Duration,
    /// A duration that may not be negative (`PositiveDurationOpt`).
    Positive,
    Port,
    Mount,
    Network,
    Secret,
    ConfigRef,
    CredentialSpec,
    Command,
    Pref,
    Ulimit,
    Tag,
    Env,
    Label,
    IpAddr,
    /// One address, as pflag reads it.
    Ip,
    /// Addresses; commas separate.
    Ips,
    Host,
    Domain,
    Generic,
    GpuRequest,
    Pem,
    ExternalCa,
    Pools,
    NodeAddr,
    /// Any text, which help calls by this word.
    Named(&'static str),
}

impl Kind {
    /// The word behind the flag's name in help texts.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Bool => "",
            Self::Str => "string",
            Self::List
            | Self::Env
            | Self::Tag
            | Self::Label
            | Self::IpAddr
            | Self::Host
            | Self::Domain
            | Self::Generic => "list",
            Self::Strings => "strings",
            Self::Ip => "ip",
            Self::Ips => "ipSlice",
            Self::Map | Self::Sysctl => "map",
            Self::StringMap => "stringToString",
            Self::Filter => "filter",
            Self::Int => "int",
            Self::Uint => "uint",
            Self::Uint16 => "uint16",
            Self::Uint32 => "uint32",
            Self::Float => "float",
            Self::Decimal => "decimal",
            Self::Bytes | Self::Swap => "bytes",
            Self::Duration | Self::Positive => "duration",
            Self::Port => "port",
            Self::Mount => "mount",
            Self::Network => "network",
            Self::Secret => "secret",
            Self::ConfigRef => "config",
            Self::CredentialSpec => "credential-spec",
            Self::Command => "command",
            Self::Pref => "pref",
            Self::Ulimit => "ulimit",
            Self::GpuRequest => "gpu-request",
            Self::Pem => "pem-file",
            Self::ExternalCa => "external-ca",
            Self::Pools => "ipNetSlice",
            Self::NodeAddr => "node-addr",
            Self::Named(word) => word,
        }
    }
}

/// One flag of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Flag {
    pub(crate) long: &'static str,
    pub(crate) short: Option<char>,
    pub(crate) kind: Kind,
    pub(crate) help: &'static str,
    /// Not shown by `--help`.
    pub(crate) hidden: bool,
    /// Another spelling of the flag that `help` names.
    spelling: bool,
    /// What the lab does with it.
    pub(crate) effect: Effect,
    /// The releases that have it.
    pub(crate) releases: Releases,
}

/// A flag without a short name.
pub(crate) const fn flag(long: &'static str, kind: Kind, help: &'static str) -> Flag {
    Flag {
        long,
        short: None,
        kind,
        help,
        hidden: false,
        spelling: false,
        effect: Effect::Modelled,
        releases: Releases::ALL,
    }
}

/// A flag with a short name.
pub(crate) const fn short(short: char, long: &'static str, kind: Kind, help: &'static str) -> Flag {
    Flag { short: Some(short), ..flag(long, kind, help) }
}

/// A flag that help texts do not show.
pub(crate) const fn hidden(long: &'static str, kind: Kind, help: &'static str) -> Flag {
    flag(long, kind, help).hidden()
}

/// Another spelling of the flag `of`, which help texts do not show.
pub(crate) const fn spelling(long: &'static str, of: &'static str, kind: Kind) -> Flag {
    Flag { spelling: true, ..hidden(long, kind, of) }
}

/// The flag that every command has, unless the command declares one of that name itself.
const HELP: Flag = short('h', "help", Kind::Bool, "Print usage");

/// Two lists in the order of their names, as one.
pub(crate) const fn merged<const N: usize>(mut a: &[Flag], mut b: &[Flag]) -> [Flag; N] {
    let mut all = [HELP; N];
    let mut free: &mut [Flag] = &mut all;
    while let Some((place, rest)) = free.split_first_mut() {
        *place = match (a.split_first(), b.split_first()) {
            (Some((one, after)), Some((other, _))) if comes_first(one.long, other.long) => {
                a = after;
                *one
            }
            (_, Some((other, after))) => {
                b = after;
                *other
            }
            (Some((one, after)), None) => {
                a = after;
                *one
            }
            (None, None) => break,
        };
        free = rest;
    }
    all
}

const fn comes_first(a: &str, b: &str) -> bool {
    let (mut a, mut b) = (a.as_bytes(), b.as_bytes());
    while let (Some((x, more_a)), Some((y, more_b))) = (a.split_first(), b.split_first()) {
        if *x != *y {
            return *x < *y;
        }
        (a, b) = (more_a, more_b);
    }
    a.len() < b.len()
}

impl Flag {
    /// Help texts do not show the flag.
    pub(crate) const fn hidden(self) -> Self {
        Self { hidden: true, ..self }
    }

    /// Earlier releases do not have the flag.
    pub(crate) const fn since(self, release: Release) -> Self {
        Self { releases: Releases::since(release), ..self }
    }

    /// Later releases do not have the flag.
    pub(crate) const fn until(self, release: Release) -> Self {
        Self { releases: Releases { until: release, ..self.releases }, ..self }
    }

    /// Whether a release's help and completion show the flag.
    pub(crate) fn is_shown(&self, release: Release) -> bool {
        self.releases.has(release) && !self.hidden && deprecated(release, self.long).is_none()
    }

    /// The flag has no effect, and a real Docker would show none either.
    pub(crate) const fn unseen(self) -> Self {
        Self { effect: Effect::Unseen, ..self }
    }

    /// The flag has no effect, and a note says so for the values that the rule names.
    pub(crate) const fn noted(self, rule: &'static Rule) -> Self {
        Self { effect: Effect::Noted(rule), ..self }
    }

    /// `-f, --filter` or `--filter`; a deprecated short name is not told.
    fn names(&self) -> String {
        match self.short {
            Some(short) if self.long != "help" => format!("-{short}, --{}", self.long),
            Some(_) | None => format!("--{}", self.long),
        }
    }
}

#[cfg(feature = "asked")]
use crate::flag_usage::note;
#[cfg(not(feature = "asked"))]
const fn note(_: &str) {}

/// A command line taken apart.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Parsed {
    /// (flag, value) in the order given.
    pub(crate) values: Vec<(&'static str, String)>,
    /// For each value its flag as it was spelt, and whether that was by the short name.
    pub(crate) typed: Vec<(&'static Flag, bool)>,
    /// The words that are no flags.
    pub(crate) args: Vec<String>,
    /// `--help` was among the flags.
    pub(crate) help: bool,
    /// `-h` was, which docker calls deprecated.
    pub(crate) short_help: bool,
}

impl Parsed {
    /// Whether the flag was given.
    pub(crate) fn changed(&self, long: &str) -> bool {
        note(long);
        self.values.iter().any(|(name, _)| *name == long)
    }

    /// Whether any of these was given.
    pub(crate) fn any_changed(&self, longs: &[&str]) -> bool {
        longs.iter().any(|long| self.changed(long))
    }

    /// The last value given.
    pub(crate) fn get(&self, long: &str) -> Option<&str> {
        note(long);
        self.values.iter().rev().find(|(name, _)| *name == long).map(|(_, value)| value.as_str())
    }

    /// The last value given, else nothing.
    pub(crate) fn str(&self, long: &str) -> &str {
        self.get(long).unwrap_or("")
    }

    /// A switch.
    pub(crate) fn bool(&self, long: &str) -> bool {
        self.get(long).is_some_and(|value| values::parse_bool(value).unwrap_or(false))
    }

    /// Every value, in order.
    pub(crate) fn list(&self, long: &str) -> Vec<String> {
        note(long);
        self.values
            .iter()
            .filter(|(name, _)| *name == long)
            .map(|(_, value)| value.clone())
            .collect()
    }

    /// Every value with commas as separators.
    pub(crate) fn strings(&self, long: &str) -> Vec<String> {
        self.list(long).iter().flat_map(|v| v.split(',')).map(str::to_owned).collect()
    }

    /// A signed number.
    pub(crate) fn i64(&self, long: &str) -> Option<i64> {
        self.get(long).and_then(|value| values::parse_int(value).ok())
    }

    /// An unsigned number.
    pub(crate) fn u64(&self, long: &str) -> Option<u64> {
        self.get(long).and_then(|value| values::parse_uint(value).ok())
    }

    /// A duration in nanoseconds.
    pub(crate) fn duration(&self, long: &str) -> Option<i64> {
        self.get(long).and_then(|value| values::parse_duration(value).ok())
    }

    /// A size in bytes.
    pub(crate) fn bytes(&self, long: &str) -> Option<i64> {
        self.get(long).and_then(|value| compose::syntax::parse_bytes(value).ok())
    }

    /// The n-th argument, or nothing.
    pub(crate) fn arg(&self, k: usize) -> &str {
        self.args.get(k).map_or("", String::as_str)
    }

    /// `--filter` values by key.
    pub(crate) fn filters(&self) -> api::Filters {
        let mut filters = api::Filters::new();
        for value in self.list("filter").into_iter().filter(|value| !value.is_empty()) {
            let (key, value) = value.split_once('=').unwrap_or((&value, ""));
            let (key, value) = (key.trim().to_lowercase(), value.trim().to_owned());
            filters.entry(key).or_default().insert(value);
        }
        filters
    }
}

/// Reads a command line as a release does; the error is pflag's text.
pub(crate) fn parse(
    release: Release,
    flags: &'static [Flag],
    words: &[String],
    interspersed: bool,
) -> Result<Parsed, Message> {
    let flags = flags.iter().filter(|flag| flag.releases.has(release)).collect();
    parse_by(named, &Known { flags, release }, words, interspersed)
}

/// Like [`parse`], with the flags of all releases. It serves those who ask what a line means,
/// whichever Docker it was typed at.
pub(crate) fn parse_any(
    flags: &'static [Flag],
    words: &[String],
    interspersed: bool,
) -> Result<Parsed, Message> {
    let of = |release| {
        parse_by(named, &Known { flags: flags.iter().collect(), release }, words, interspersed)
    };
    of(Release::V20_10).or_else(|why| of(Release::NEWEST).map_err(|_| why))
}

/// Like [`parse_any`], but as docopt does: flags stand first, and the beginning of a long name is
/// enough if no other flag begins so.
pub(crate) fn parse_abbreviated(
    flags: &'static [Flag],
    words: &[String],
) -> Result<Parsed, Message> {
    let find = |flags: &Known, name: &str| {
        let shown = flags.iter().chain([&HELP]).filter(|flag| !flag.hidden);
        let mut begun = shown.filter(|flag| flag.long.starts_with(name));
        named(flags, name).or(begun.next().filter(|_| begun.next().is_none()))
    };
    parse_by(find, &Known { flags: flags.iter().collect(), release: Release::V20_10 }, words, false)
}

/// The flags that a line may have, and the release that judges their values.
struct Known {
    flags: Vec<&'static Flag>,
    release: Release,
}

impl Known {
    fn iter(&self) -> impl Iterator<Item = &'static Flag> {
        self.flags.iter().copied()
    }
}

/// Finds the flag that the name behind `--` means.
type Find = fn(&Known, &str) -> Option<&'static Flag>;

fn named(flags: &Known, name: &str) -> Option<&'static Flag> {
    flags.iter().chain([&HELP]).find(|flag| flag.long == name)
}

fn parse_by(
    find: Find,
    flags: &Known,
    words: &[String],
    interspersed: bool,
) -> Result<Parsed, Message> {
    let mut parsed = Parsed::default();
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        if word.len() < 2 || !word.starts_with('-') {
            parsed.args.push(word.clone());
            if !interspersed {
                parsed.args.extend(rest.cloned());
                break;
            }
        } else if word == "--" {
            parsed.args.extend(rest.cloned());
            break;
        } else if let Some(long) = word.strip_prefix("--") {
            long_flag(find, flags, word, long, &mut rest, &mut parsed)?;
        } else {
            short_flags(flags, word, &mut rest, &mut parsed)?;
        }
    }
    Ok(parsed)
}

type Words<'a> = std::slice::Iter<'a, String>;

fn long_flag(
    find: Find,
    flags: &Known,
    word: &str,
    long: &str,
    rest: &mut Words<'_>,
    parsed: &mut Parsed,
) -> Result<(), Message> {
    if long.starts_with(['-', '=']) {
        return Err(format!("bad flag syntax: {word}").into());
    }
    let (name, value) = match long.split_once('=') {
        Some((name, value)) => (name, Some(value.to_owned())),
        None => (long, None),
    };
    let unknown = || Message::of(MessageKind::UnknownFlag(name.to_owned()), flags.release);
    let flag = find(flags, name).ok_or_else(unknown)?;
    let value = match value {
        Some(value) => value,
        None if flag.kind == Kind::Bool => "true".to_owned(),
        None => rest.next().cloned().ok_or_else(|| format!("flag needs an argument: {word}"))?,
    };
    set(flags.release, (flag, false), value, parsed)
}

fn short_flags(
    flags: &Known,
    word: &str,
    rest: &mut Words<'_>,
    parsed: &mut Parsed,
) -> Result<(), Message> {
    // a command's own `--help` takes the place of the common one, also of its short name
    let own_help = flags.iter().any(|flag| flag.long == "help");
    let common = (!own_help).then_some(&HELP);
    let mut group = word.get(1..).unwrap_or("");
    // pflag goes byte by byte: of a letter beyond ASCII it names the first one
    while let Some(c) = group.bytes().next().map(char::from) {
        let known = flags.iter().chain(common).find(|flag| flag.short == Some(c));
        let Some(flag) = known else {
            if c == 'h' {
                parsed.help = true;
                return Ok(());
            }
            return Err(Message::of(
                MessageKind::UnknownShorthand(group.to_owned()),
                flags.release,
            ));
        };
        parsed.short_help |= flag.long == "help";
        let after = group.get(1..).unwrap_or("");
        match after.strip_prefix('=') {
            Some(value) if !value.is_empty() => {
                return set(flags.release, (flag, true), value.to_owned(), parsed);
            }
            Some(_) | None => {}
        }
        if flag.kind == Kind::Bool {
            set(flags.release, (flag, true), "true".to_owned(), parsed)?;
            group = after;
            continue;
        }
        if !after.is_empty() {
            return set(flags.release, (flag, true), after.to_owned(), parsed);
        }
        let Some(value) = rest.next() else {
            let c = values::quote_char(c);
            return Err(format!("flag needs an argument: {c} in -{group}").into());
        };
        return set(flags.release, (flag, true), value.clone(), parsed);
    }
    Ok(())
}

fn set(
    release: Release,
    typed: (&'static Flag, bool),
    value: String,
    parsed: &mut Parsed,
) -> Result<(), Message> {
    let (flag, _) = typed;
    values::check(release, flag.kind, &value).map_err(|why| {
        let quoted = values::quote(&value);
        why.after(&format!("invalid argument {quoted} for {:?} flag: ", flag.names()))
    })?;
    if flag.long == "help" {
        parsed.help = values::parse_bool(&value).unwrap_or(false);
        return Ok(());
    }
    let value = values::plain(release, flag.kind, value);
    parsed.typed.push(typed);
    parsed.values.push((if flag.spelling { flag.help } else { flag.long }, value));
    Ok(())
}
