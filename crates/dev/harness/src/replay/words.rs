//! Tells ids of containers from chosen names among the words of recorded commands.

use crate::replay::recording::{Line, Recording};
use std::collections::BTreeSet;

/// The words of a command that may be container ids: whole ids anywhere, and prefixes of three or
/// more digits where the client expects a container.
#[must_use]
pub(crate) fn containers_named(command: &str) -> Vec<&str> {
    let mut words = command.split_whitespace();
    if words.next() != Some("docker") {
        return Vec::new();
    }
    let takes = |word: &&str| {
        let verbs = "exec kill stop start restart pause unpause top port attach cp diff wait logs";
        verbs.split(' ').any(|verb| verb == *word)
    };
    let mut verb = words.next().filter(|word| *word != "container");
    verb = verb.or_else(|| words.next()).filter(takes);
    let hex = |word: &str| word.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'));
    let mut out = Vec::new();
    for word in words.filter(|word| !word.starts_with('-')) {
        let word = word.split(':').next().unwrap_or_default();
        let short = verb.is_some() && (3..12).contains(&word.len());
        if hex(word) && (short || matches!(word.len(), 12 | 64)) {
            out.push(word);
        }
        if verb == Some("exec") {
            verb = None;
        }
    }
    out
}

/// Host names, and names that people gave in commands.
#[must_use]
pub(crate) fn chosen_names(recording: &Recording) -> BTreeSet<String> {
    let mut names: BTreeSet<String> =
        ["docker", "service", "node", "swarm", "stack", "network", "volume", "rm", "ls", "ps"]
            .iter()
            .map(|w| (*w).to_owned())
            .collect();
    names.extend(recording.topology.iter().map(|h| h.node.clone()));
    let set_up = recording.lines.iter().filter_map(|line| match line {
        Line::Setup(_, setup) => Some(setup.run.iter().map(|(_, command)| command.as_str())),
        Line::Command(_) | Line::Event { .. } => None,
    });
    let steps = recording.commands();
    // A name with an underscore that an earlier output showed was generated, not chosen.
    let shown = |at: usize, name: &str| {
        let before = steps.get(..at).unwrap_or_default();
        name.contains('_') && before.iter().any(|(_, step)| step.screen.contains(name))
    };
    let typed = steps.iter().enumerate().map(|(at, (_, step))| (at, step.cmd.as_str()));
    let id = |word: &str| {
        word.bytes().all(|b| b.is_ascii_hexdigit()) && word.bytes().any(|b| b.is_ascii_digit())
    };
    for (at, command) in set_up.flatten().map(|command| (0, command)).chain(typed) {
        let words: Vec<&str> = command.split_whitespace().collect();
        for pair in words.windows(2) {
            if let [flag, name] = pair
                && (*flag == "--name" || *flag == "create" || *flag == "-c")
                && !shown(at, name)
            {
                names.insert((*name).to_owned());
            }
        }
        for word in &words {
            if let Some(name) = word.strip_prefix("--name=")
                && !shown(at, name)
            {
                names.insert(name.to_owned());
            }
        }
        // The first three words of a command are the client's own, unless they look like ids.
        names.extend(
            words.iter().take(3).filter(|w| w.len() > 3 && !id(w)).map(|w| (*w).to_owned()),
        );
    }
    names.retain(|name| {
        !name.bytes().any(|b| b.is_ascii_digit()) || name.contains('-') || name.len() < 8
    });
    names
}

#[cfg(test)]
mod tests {
    use super::containers_named;

    #[test]
    fn ids_of_containers_may_be_short() {
        assert_eq!(containers_named("docker exec -it 3fa sh -c abc"), ["3fa"]);
        assert_eq!(containers_named("docker container stop 0b1 0c2"), ["0b1", "0c2"]);
        assert_eq!(containers_named("docker cp 3fa12:/etc/passwd ."), ["3fa12"]);
        assert!(containers_named("docker service ps 3fa").is_empty());
    }
}
