//! The notes of a free lab, whose student mostly copies a tutorial with its author's ids, names and
//! addresses. Unlike a lesson's notes, these give the line that works here.

use api::{LocalNodeState, Noun, Reachability};
use lab::View;
use locale::say;
use terminal::Finished;

/// The note below a command that Docker has refused, if there is a better one than the common one.
pub(super) fn note(view: &View, command: &Finished) -> Option<String> {
    if command.stderr.is_empty() {
        return None;
    }
    let words: Vec<&str> = command.canonical.as_ref()?.split(' ').collect();
    let of_command = match words[1..] {
        ["swarm", "init", ..] => own_address(view, command),
        ["node", "rm" | "demote", ..] => lost_manager(view, command),
        ["service", "create", ..] => owner_of_port(view, command),
        _ => None,
    };
    of_command.or_else(|| foreign_id(command))
}

fn own_address(view: &View, command: &Finished) -> Option<String> {
    let is_about_address = ["address to advertise", "advertise address must"]
        .iter()
        .any(|refusal| command.stderr.contains(refusal));
    let machine = view.machine(&command.machine).filter(|_| is_about_address)?;
    if machine.swarm == LocalNodeState::Inactive {
        return Some(say!("coach.slip.init-line", machine = machine.name));
    }
    Some(say!("coach.slip.rescue-line", machine = machine.name))
}

/// The tutorial's author has lost another manager than the student has.
fn lost_manager(view: &View, command: &Finished) -> Option<String> {
    let swarm = view.swarm.as_ref().filter(|_| command.stderr.contains("FailedPrecondition"))?;
    let (mut lost, mut named) = (None, None);
    for node in &swarm.nodes {
        let (Some(manager), Some(description)) = (&node.manager_status, &node.description) else {
            continue;
        };
        let name = &description.hostname;
        if manager.reachability == Reachability::Unreachable {
            lost = Some(name);
        } else if command.words.contains(name) {
            named = Some(name);
        }
    }
    Some(say!("coach.slip.lost-manager", named = named?, lost = lost?))
}

fn owner_of_port(view: &View, command: &Finished) -> Option<String> {
    let services = view.swarm.as_ref()?.services.iter();
    let mut names = services.map(|own| &own.service.spec.annotations.name);
    let service =
        names.find(|name| command.stderr.contains(&format!("in use by service '{name}'")))?;
    Some(say!("coach.slip.port-has-owner", service))
}

fn foreign_id(command: &Finished) -> Option<String> {
    let (noun, id) = command.kinds.iter().find_map(docker::MessageKind::missing)?;
    if !looks_drawn(id) {
        return None;
    }
    if noun == Noun::Container {
        return Some(say!("coach.slip.foreign-container", id, machine = command.machine));
    }
    matches!(noun, Noun::Service | Noun::Node).then(|| say!("coach.slip.foreign-id", id, noun))
}

/// Whether a word is rather an id than a name such as `web2` or `n8n`.
fn looks_drawn(word: &str) -> bool {
    /// Docker's tables shorten an id to this length.
    const SHORT_ID: usize = 12;
    let is_digit = |letter: char| letter.is_ascii_digit();
    let has_inner_digit = word.trim_end_matches(is_digit).contains(is_digit);
    word.chars().all(|letter| letter.is_ascii_lowercase() || is_digit(letter))
        && (word.starts_with(is_digit) || word.len() >= SHORT_ID && has_inner_digit)
}
