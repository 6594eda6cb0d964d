//! The kinds of errors that a rule can name with `error is`, and Docker's answers in the words of
//! 20.10 for the rules and checks that quote those.

use crate::checks::capture::{Words, fits};
use api::{ContainerStatusWord, ErrorKind, Noun, Unbound};
use docker::{Args, BadPort, MessageKind};
use std::borrow::Cow;

/// Gives the value of a message that is of the kind: the name, word or number that it is about.
type Value = fn(&MessageKind) -> Option<String>;

macro_rules! value {
    ($pattern:pat $(if $guard:expr)? => $value:expr) => {
        |kind| match kind {
            $pattern $(if $guard)? => Some($value.to_string()),
            _ => None,
        }
    };
}

/// The name of each kind in a lesson.
#[allow(clippy::wildcard_enum_match_arm, reason = "each row picks one kind")]
#[rustfmt::skip]
const KINDS: &[(&str, Value)] = {
    use MessageKind::{Daemon, FlagHint, UnknownCommand, UnknownSubcommand};
    &[
        ("no-such-config", |kind| missing(kind, Noun::Config)),
        ("no-such-container", |kind| missing(kind, Noun::Container)),
        ("no-such-network", |kind| missing(kind, Noun::Network)),
        ("no-such-node", |kind| missing(kind, Noun::Node)),
        ("no-such-secret", |kind| missing(kind, Noun::Secret)),
        ("no-such-service", |kind| missing(kind, Noun::Service)),
        ("no-such-volume", |kind| missing(kind, Noun::Volume)),
        ("no-daemon", value!(Daemon(ErrorKind::NoDaemon { address }) => address)),
        ("container-running", value!(
            Daemon(ErrorKind::NotEnded { name, status: ContainerStatusWord::Running, .. }) => name
        )),
        ("address-in-use", value!(
            Daemon(ErrorKind::CannotBind { port, why: Unbound::InUse, .. }) => port
        )),
        ("uppercase-image", value!(Daemon(ErrorKind::UppercaseRepository(name)) => name)),
        ("unknown-command", value!(UnknownCommand(word) => word)),
        ("unknown-subcommand", |kind| match kind {
            UnknownSubcommand { group, .. } => Some(group.clone()),
            // A flag stands where the group's command should.
            FlagHint { path, help, .. } if !path.is_empty() && !help.is_empty() => {
                Some(path.clone())
            }
            _ => None,
        }),
        ("flag-before-command", value!(FlagHint { path, .. } if path.is_empty() => "docker")),
        ("too-few-arguments", |kind| {
            command(kind, |wanted| matches!(wanted, Args::AtLeast(_) | Args::Between(..)))
        }),
        ("wrong-argument-count", |kind| command(kind, |wanted| matches!(wanted, Args::Exactly(_)))),
        ("takes-no-arguments", |kind| command(kind, |wanted| wanted == Args::None)),
        ("publish-missing-field", value!(MessageKind::BadPort(BadPort::NoTarget) => "target")),
        ("publish-unnamed-field", value!(MessageKind::BadPort(BadPort::Field(field)) => field)),
        ("publish-unknown-field", value!(MessageKind::BadPort(BadPort::Key(key)) => key)),
    ]
};

/// The name that no object of this noun has, if the message says that.
pub(crate) fn missing(kind: &MessageKind, noun: Noun) -> Option<String> {
    kind.missing().filter(|(missing, _)| *missing == noun).map(|(_, name)| name.to_owned())
}

/// The command whose arguments were miscounted, if it wants them in this way.
fn command(kind: &MessageKind, wants: fn(Args) -> bool) -> Option<String> {
    let MessageKind::Arity { path, wanted, .. } = kind else { return None };
    wants(*wanted).then(|| format!("docker {}", docker::classic_path(path)))
}

/// The names that may follow `error is`.
pub fn names() -> impl Iterator<Item = &'static str> {
    KINDS.iter().map(|(name, _)| *name)
}

/// Whether one of `kinds` has this name, and what the placeholders stand for. Without a pattern
/// for the kind's value, `{object}` is that value.
pub(crate) fn is(kinds: &[MessageKind], name: &str, pattern: Option<&str>) -> Option<Words> {
    let (_, value) = KINDS.iter().find(|(known, _)| *known == name)?;
    kinds.iter().filter_map(value).find_map(|value| match pattern {
        Some(pattern) => fits(pattern, &value),
        None => Some(vec![("object".to_owned(), value)]),
    })
}

/// A text as it is, and with the sentences of its kinds in the words of 20.10 if those differ. So a
/// lesson keeps its rules when its header changes to `docker: 29`.
pub(crate) fn wordings<'a>(text: &'a str, kinds: &[MessageKind]) -> Vec<Cow<'a, str>> {
    let older = kinds.iter().fold(text.to_owned(), |text, kind| kind.as_in_20_10(text));
    let older = (older != text).then_some(Cow::Owned(older));
    std::iter::once(Cow::Borrowed(text)).chain(older).collect()
}
