//! Evaluates `shown`: whether a command has displayed a text or an object to the student.
//!
//! An object counts if it fitted the selector when the command ended. So the player asks then, and
//! keeps the answer with the command.

use crate::checks::command_effect::{is_deed, repeats_itself};
use crate::checks::condition::{Kind, Object, Sight, Value};
use crate::checks::eval::{CheckContext, glob};
use crate::checks::facts::Fact;
use terminal::Finished;

/// The length of an id in Docker's tables.
pub(crate) const SHORT_ID: usize = 12;

/// The commands of Docker that list objects of a kind, by their shortest names.
const fn lists(kind: Kind) -> &'static [&'static str] {
    match kind {
        Kind::Node => &["node ls"],
        Kind::Service => &["service ls", "stack services"],
        Kind::Task => &["service ps", "node ps", "stack ps", "ps"],
        Kind::Container => &["ps", "compose ps", "stats"],
        Kind::Network => &["network ls"],
        Kind::Volume => &["volume ls", "system df"],
        Kind::Secret => &["secret ls"],
        Kind::Config => &["config ls"],
        Kind::Stack => &["stack ls"],
        Kind::Image => &["images", "system df"],
        Kind::Swarm | Kind::File | Kind::Machine => &[],
    }
}

/// Whether `shown` can ask for objects of a kind.
pub(crate) const fn can_be_shown(kind: Kind) -> bool {
    !lists(kind).is_empty()
}

/// Whether a command is one of Docker's, given by its shortest name.
fn is_docker(command: &Finished, name: &str) -> bool {
    let rest = command.canonical.as_deref().and_then(|line| line.strip_prefix("docker "));
    rest.and_then(|rest| rest.strip_prefix(name))
        .is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
}

fn has_flag(command: &Finished, name: &str) -> bool {
    let parts = docker::parts(&command.words);
    parts.is_some_and(|parts| parts.flags.iter().any(|flag| flag.long == name))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|sign: char| !sign.is_alphanumeric() && !"-_.:/".contains(sign))
}

fn has_id(text: &str, fact: &Fact<'_>) -> bool {
    let id = fact.field("image-id").unwrap_or_else(|| fact.id.clone());
    id.get(..SHORT_ID).is_some_and(|short| text.contains(short))
}

fn has_word(text: &str, wanted: &str) -> bool {
    words(text).any(|word| word == wanted)
}

/// Before 29, Docker lists an image's repository and its tag in two columns.
fn has_name(text: &str, fact: &Fact<'_>) -> bool {
    let parts = fact.name.rsplit_once(':').filter(|_| fact.kind == Kind::Image);
    has_word(text, &fact.name)
        || parts.is_some_and(|(repository, tag)| has_word(text, repository) && has_word(text, tag))
}

/// Whether a command was given an object, or the service of a task.
fn is_argument(command: &Finished, fact: &Fact<'_>) -> bool {
    let others = [fact.field("service"), fact.short_forms("name")];
    docker::references(&command.words).iter().any(|word| {
        *word == fact.name
            || fact.id.starts_with(word)
            || others.iter().flatten().any(|other| other == word)
    })
}

/// What a command has printed of an object: its rows of a table, or all of an `inspect`.
fn printed_of<'c>(command: &'c Finished, fact: &Fact<'_>) -> Vec<&'c str> {
    let output = command.stdout.as_str();
    let is_local = matches!(fact.kind, Kind::Image | Kind::Volume | Kind::Container);
    let is_here = !is_local || fact.field("node").is_some_and(|node| node == command.machine);
    if is_docker(command, "inspect") || is_docker(command, &format!("{} inspect", fact.kind.word()))
    {
        let is_about =
            has_id(output, fact) || fact.kind != Kind::Task && is_argument(command, fact);
        return if is_about && is_here { vec![output] } else { Vec::new() };
    }
    if !is_here || !lists(fact.kind).iter().any(|name| is_docker(command, name)) {
        return Vec::new();
    }
    let is_formatted = has_flag(command, "format");
    // The tasks of one slot share their name, and an image's tags share its id.
    let is_row = |row: &&str| match fact.kind {
        Kind::Task if !is_formatted => has_id(row, fact),
        Kind::Image => has_name(row, fact),
        Kind::Task
        | Kind::Node
        | Kind::Service
        | Kind::Container
        | Kind::Network
        | Kind::Volume
        | Kind::Secret
        | Kind::Config
        | Kind::Stack
        | Kind::Swarm
        | Kind::File
        | Kind::Machine => has_name(row, fact) || is_formatted && has_id(row, fact),
    };
    let rows = Vec::from_iter(output.lines().filter(is_row));
    // A template may leave out both the name and the id.
    let lists_all = matches!(fact.kind, Kind::Node | Kind::Service)
        && docker::references(&command.words).is_empty()
        && !has_flag(command, "filter");
    if rows.is_empty() && is_formatted && (lists_all || is_argument(command, fact)) {
        return output.lines().collect();
    }
    rows
}

impl CheckContext<'_> {
    /// Whether a command that has just ended showed one of these objects.
    pub(crate) fn shows_object(
        &self,
        command: &Finished,
        object: &Object,
        detail: Option<&Value>,
    ) -> bool {
        let Some(wanted) = detail.map_or(Some("*".to_owned()), |detail| self.value(detail)) else {
            return false;
        };
        let wanted = wanted.to_lowercase();
        let objects = self.select(object).unwrap_or_default();
        let mut printed = objects.iter().flat_map(|fact| printed_of(command, fact));
        printed.any(|text| glob(&wanted, &text.trim().to_lowercase()))
    }

    /// The lines in which a command that has just ended showed what a condition asks for.
    pub(crate) fn lines_showing<'c>(&self, command: &'c Finished, sight: &Sight) -> Vec<&'c str> {
        let (mut texts, mut lines) = (Vec::new(), Vec::new());
        let wanted = match sight {
            Sight::Text(value) => {
                texts.push(command.screen.as_str());
                self.value(value).filter(|wanted| may_show(command, wanted))
            }
            Sight::Object(object, detail) => {
                for fact in &self.select(object).unwrap_or_default() {
                    texts.extend(printed_of(command, fact));
                }
                // No line of an `inspect` stands out unless the condition asks for a text.
                texts.retain(|text| detail.is_some() || !text.contains('\n'));
                detail.as_ref().map_or(Some("*".to_owned()), |detail| self.value(detail))
            }
        };
        let Some(wanted) = wanted.map(|wanted| wanted.to_lowercase()) else { return lines };
        for line in texts.iter().flat_map(|text| text.lines()) {
            if glob(&wanted, &line.trim().to_lowercase()) {
                lines.push(line.trim_end());
            }
        }
        lines
    }
}

/// Whether a command counts as the source of a text. One that only repeats its own words does not,
/// but a query may name what it looks for.
pub(super) fn may_show(command: &Finished, wanted: &str) -> bool {
    let echoes =
        ["echo", "printf"].iter().any(|echo| command.words.iter().any(|word| has_word(word, echo)));
    let is_own_word = glob(&wanted.to_lowercase(), &command.text().to_lowercase());
    is_deed(command, "*", wanted) && !repeats_itself(command, wanted) && !(echoes && is_own_word)
}
