//! What the client says, with the kinds that travel beside the text.
//!
//! A kind is for a sentence that the releases word differently, or that somebody acts on: another
//! part of the client, or a lesson's coach. Nobody has to search the sentence then.

use crate::command::Args;
use crate::wording::swarm::{self, BadPort};
use crate::wording::usage;
use api::{ApiError, Complaint, ErrorKind, Note, Noun, Release};
use serde::{Deserialize, Serialize};

/// The words with which the client passes on a daemon's refusal.
pub(crate) const FROM_DAEMON: &str = "Error response from daemon: ";

/// What a sentence of the client means, with the values that it names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MessageKind {
    /// An error of the daemon, or one that the client finds by the daemon's rules.
    Daemon(ErrorKind),
    /// The client's own words for a name that nothing has. Commands differ in how they begin them.
    NoSuch { noun: Noun, name: String },
    /// The first word is no command.
    UnknownCommand(String),
    /// A word is no command of its group.
    UnknownSubcommand { word: String, group: String, usage: String, help: String },
    /// A command has got too many arguments, or too few.
    Arity { path: String, usage: String, summary: String, wanted: Args, given: usize },
    /// A long flag, without its hyphens.
    UnknownFlag(String),
    /// The letters of a word, from the one that is no flag.
    UnknownShorthand(String),
    /// The lines below a complaint about a flag. Only a word with commands below it has `help`.
    FlagHint { path: String, usage: String, help: String },
    /// The line below a complaint about a new container.
    HelpHint { path: String },
    /// The long form of `--publish` is wrong.
    BadPort(BadPort),
    /// A service of a stack file has no image.
    NoImage { service: String },
    /// The last line of a service's progress display.
    Converged { service: String },
}

impl MessageKind {
    /// The sentence of a release. An arm for `_` holds for every release that has no arm above it.
    #[must_use]
    pub fn worded(&self, release: Release) -> String {
        use Release::V20_10;
        match (self, release) {
            (Self::Daemon(kind), _) => kind.worded(release),
            (Self::NoSuch { noun, name }, _) => format!("no such {noun}: {name}"),
            (Self::UnknownCommand(word), V20_10) => {
                format!("docker: '{word}' is not a docker command.\nSee 'docker --help'")
            }
            (Self::UnknownCommand(word), _) => format!(
                "docker: unknown command: docker {word}\n\nRun 'docker --help' for more information"
            ),
            (Self::UnknownSubcommand { help, .. }, V20_10) => format!("\n{}", help.trim_end()),
            (Self::UnknownSubcommand { word, group, usage, .. }, _) => {
                let footer = usage::footer("Run", group, usage);
                format!("docker: unknown command: docker {group} {word}{footer}")
            }
            (Self::Arity { path, usage, summary, wanted, .. }, V20_10) => {
                let path = classic_path(path);
                let why = format!("\"docker {path}\" {}.", usage::wants(*wanted, "exactly "));
                usage::with_summary(&why, path, usage, summary)
            }
            // This command alone leaves the counting to cobra.
            (Self::Arity { path, given, .. }, _) if path == "context use" => {
                format!("accepts 1 arg(s), received {given}")
            }
            (Self::Arity { path, usage, wanted, .. }, _) => {
                let verb = if matches!(wanted, Args::AtLeast(_)) { "See" } else { "Run" };
                let (why, footer) = (usage::wants(*wanted, ""), usage::footer(verb, path, usage));
                format!("docker: 'docker {path}' {why}{footer}")
            }
            (Self::UnknownFlag(name), _) => format!("unknown flag: --{name}"),
            (Self::UnknownShorthand(letters), _) => {
                // pflag goes byte by byte: of a letter beyond ASCII it names the first one.
                let letter = letters.bytes().next().map(char::from).unwrap_or_default();
                let letter = crate::values::quote_char(letter);
                format!("unknown shorthand flag: {letter} in -{letters}")
            }
            (Self::FlagHint { path, help, .. }, V20_10) => {
                let gap = if help.is_empty() { "" } else { "\n\n" };
                format!("\nSee '{} --help'.{gap}{help}", crate::help::join("docker", path))
            }
            (Self::FlagHint { path, usage, .. }, _) => usage::footer("Run", path, usage),
            (Self::HelpHint { path }, V20_10) => format!("\nSee 'docker {path} --help'."),
            (Self::HelpHint { path }, _) => {
                format!("\n\nRun 'docker {path} --help' for more information")
            }
            (Self::BadPort(bad), _) => swarm::bad_port(release, bad),
            // The client of 20.10 leaves this to the swarm, whose refusal has these words.
            (Self::NoImage { service }, V20_10) => {
                format!("service {service}: ContainerSpec: image reference must be provided")
            }
            (Self::NoImage { service }, _) => {
                format!("invalid image reference for service {service}: no image specified")
            }
            (Self::Converged { .. }, V20_10) => "Service converged".to_owned(),
            (Self::Converged { service }, _) => format!("Service {service} converged"),
        }
    }

    /// The object that is not there, if that is what the sentence says.
    #[must_use]
    pub fn missing(&self) -> Option<(Noun, &str)> {
        match self {
            Self::Daemon(kind) => kind.missing(),
            Self::NoSuch { noun, name } => Some((*noun, name)),
            _ => None,
        }
    }

    /// The first line of the sentence.
    #[must_use]
    pub fn headline(&self, release: Release) -> String {
        self.worded(release).trim_start().lines().next().unwrap_or_default().to_owned()
    }

    /// Puts the sentence of 20.10 in the place of this kind's sentence in a text.
    #[must_use]
    pub fn as_in_20_10(&self, mut text: String) -> String {
        for release in Release::ALL {
            let (now, then) = (self.worded(release), self.worded(Release::V20_10));
            if let Some((noun, name)) = self.missing() {
                let own = Message::no_such("Error: No", noun, name);
                text = text.replace(&format!("{FROM_DAEMON}{now}"), &own.text);
            }
            text = match text.contains(now.trim()) {
                true => text.replace(now.trim(), then.trim()),
                false => text.replace(&self.headline(release), &self.headline(Release::V20_10)),
            };
        }
        text
    }
}

/// The command by which people know the plugin's `buildx build`.
#[must_use]
pub fn classic_path(path: &str) -> &str {
    if path == "buildx build" { "build" } else { path }
}

/// The kinds whose sentence a text repeats, at most one a line. This is for text that has come
/// without its kinds: through a pipe, a file or `ssh`. `known` has each kind behind its headline.
#[must_use]
pub fn repeated_in(text: &str, known: &[(String, MessageKind)]) -> Vec<MessageKind> {
    if known.is_empty() {
        return Vec::new();
    }
    let text = text.to_ascii_lowercase();
    let known = known.iter().map(|(headline, kind)| (headline.to_ascii_lowercase(), kind));
    let known: Vec<_> = known.filter(|(headline, _)| text.contains(headline)).collect();
    let mut kinds = Vec::new();
    for line in text.lines() {
        // The longest counts, because a sentence about `web` also begins one about `web2`.
        let fitting = known.iter().filter(|(headline, _)| line.contains(headline));
        let kind = fitting.max_by_key(|(headline, _)| headline.len()).map(|(_, kind)| *kind);
        kinds.extend(kind.filter(|kind| !kinds.contains(*kind)).cloned());
    }
    kinds
}

/// A text of the client, and the kinds of the sentences in it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Message {
    pub(crate) text: String,
    pub(crate) kinds: Vec<MessageKind>,
    /// The text is a daemon's refusal, behind [`FROM_DAEMON`].
    pub(crate) is_refusal: bool,
    /// What the lab says about it. If the text is empty, the note says all.
    pub(crate) note: Option<Box<Note>>,
}

impl Message {
    /// A kind in the words of a release.
    pub(crate) fn of(kind: MessageKind, release: Release) -> Self {
        Self::default().then(kind, release)
    }

    /// Says that nothing has a name. `start` is the command's own way to write "no".
    pub(crate) fn no_such(start: &str, noun: Noun, name: &str) -> Self {
        let kinds = vec![MessageKind::NoSuch { noun, name: name.to_owned() }];
        Self { kinds, ..format!("{start} such {noun}: {name}").into() }
    }

    /// A daemon's refusal, as the client passes it on.
    pub(crate) fn refusal(why: impl Into<Self>) -> Self {
        Self { is_refusal: true, ..why.into().after(FROM_DAEMON) }
    }

    /// Adds the sentence of another kind.
    pub(crate) fn then(mut self, kind: MessageKind, release: Release) -> Self {
        self.text += &kind.worded(release);
        self.kinds.push(kind);
        self
    }

    /// The same kinds in a text that is made from this one.
    pub(crate) fn map(self, text: impl FnOnce(&str) -> String) -> Self {
        let Complaint { text, note } = Complaint { text: self.text, note: self.note }.within(text);
        Self { text, note, is_refusal: false, kinds: self.kinds }
    }

    /// The message after other words.
    pub(crate) fn after(self, words: &str) -> Self {
        self.map(|text| format!("{words}{text}"))
    }

    /// Several messages, one a line.
    pub(crate) fn lines(all: Vec<Self>) -> Self {
        let join = |mut all: Self, next: Self| {
            all.kinds.extend(next.kinds);
            let next = Complaint { text: next.text, note: next.note }.spelt_out();
            let all = all.map(|text| format!("{text}\n{}", next.text));
            Self { note: all.note.or(next.note), ..all }
        };
        all.into_iter().reduce(join).unwrap_or_default()
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.text.is_empty() && self.note.is_none()
    }

    /// Whether it tells of an error of the daemon that passes a test.
    pub(crate) fn tells_of(&self, test: fn(&ErrorKind) -> bool) -> bool {
        self.kinds.iter().any(|kind| matches!(kind, MessageKind::Daemon(error) if test(error)))
    }
}

impl From<String> for Message {
    fn from(text: String) -> Self {
        Self { text, ..Self::default() }
    }
}

impl From<&str> for Message {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

impl From<&String> for Message {
    fn from(text: &String) -> Self {
        text.clone().into()
    }
}

impl From<Complaint> for Message {
    fn from(Complaint { text, note }: Complaint) -> Self {
        Self { note, ..text.into() }
    }
}

impl From<Note> for Message {
    fn from(note: Note) -> Self {
        Complaint::from(note).into()
    }
}

/// An error's own words, with nothing before them.
impl From<ApiError> for Message {
    fn from(error: ApiError) -> Self {
        let kinds = error.kind.map(|kind| MessageKind::Daemon(*kind)).into_iter().collect();
        Self { kinds, ..error.message.into() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn no_container(name: &str) -> MessageKind {
        MessageKind::NoSuch { noun: Noun::Container, name: name.to_owned() }
    }

    #[test]
    fn only_the_sentence_of_a_kind_is_worded_again() {
        let kind = MessageKind::Converged { service: "web".to_owned() };
        let said = |text: &str| kind.as_in_20_10(text.to_owned());
        assert_eq!(said("web\nverify: Service web converged"), "web\nverify: Service converged");
        assert_eq!(said("verify: Service db converged"), "verify: Service db converged");
    }

    #[test]
    fn a_line_repeats_the_longest_sentence_that_it_has() {
        let known = ["web", "web2"].map(no_container).map(|it| (it.headline(Release::V29), it));
        let text = "Error: No such container: web2\nweb\nError: No such container: web";
        assert_eq!(repeated_in(text, &known), ["web2", "web"].map(no_container));
        assert_eq!(repeated_in("Error: No such container: db", &known), []);
    }
}
