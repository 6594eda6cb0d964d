//! What Docker 29 says, beside what 20.10 says for the same thing.
//!
//! Rules and checks see an answer in both wordings. So the common feedback is written once, and a
//! lesson keeps its rules when its header changes to `docker: 29`.

use crate::checks::capture::fits;
use std::borrow::Cow;

/// A line of 29 as a glob, and that line in 20.10. The first row that fits counts.
const LINES: &[(&str, &str)] = &[
    // names that do not exist
    ("*from daemon: service {object} not found", "Error: No such service: {object}"),
    ("*from daemon: node {object} not found", "Error: No such node: {object}"),
    ("*from daemon: secret {object} not found", "Error: No such secret: {object}"),
    ("*from daemon: config {object} not found", "Error: No such config: {object}"),
    ("*from daemon: network {object} not found", "Error: No such network: {object}"),
    ("*from daemon: volume {object} not found", "Error: No such volume: {object}"),
    ("*from daemon: get {object}: no such volume", "Error: No such volume: {object}"),
    // command lines
    ("docker: unknown command: docker {object} {reason}", NOT_OF_THE_GROUP),
    ("Usage:  docker {object}", NOT_OF_THE_GROUP),
    ("docker: unknown command: docker {object}", "docker: '{object}' is not a docker command."),
    ("*docker: 'docker buildx build' requires {count} argument", BUILD_REQUIRES),
    ("docker: '{object}' requires at {reason} argument*", REQUIRES_AT),
    ("docker: '{object}' requires {count} argument*", REQUIRES_EXACTLY),
    ("docker: '{object}' accepts no arguments", "\"{object}\" accepts no arguments."),
    ("Run '{object} --help' for more information", "See '{object} --help'."),
    (
        "*failed to connect to the docker API at unix:{object}; *",
        "Cannot connect to the Docker daemon at unix:{object}. Is the docker daemon running?",
    ),
    ("*missing mandatory field '{object}'", "missing mandatory field \"{object}\""),
    (
        "*--publish\" flag: invalid field: {object}",
        "\"-p, --publish\" flag: invalid field {object}",
    ),
    ("*invalid field key: {object}", "invalid field key {object}"),
    // containers and images
    (
        "*cannot remove container \"{object}\": container is running*",
        "Error response from daemon: You cannot remove a running container {object}.",
    ),
    (
        "*repository name ({image}) must be lowercase",
        "invalid reference format: repository name must be lowercase",
    ),
    (
        "*failed to bind host port for *:{count}:*: address already in use*",
        "listen tcp4 0.0.0.0:{count}: bind: address already in use",
    ),
    // services and stacks
    ("verify: Service {object} converged", "verify: Service converged"),
    (
        "invalid image reference for service {object}: no image specified",
        "service {object}: ContainerSpec: image reference must be provided",
    ),
];

const NOT_OF_THE_GROUP: &str = "Run 'docker {object} COMMAND --help' for more information.";

// The plural lets a rule match whether it ends in `argument*` or in `arguments*`.
const BUILD_REQUIRES: &str = "\"docker build\" requires exactly {count} argument.";
const REQUIRES_AT: &str = "\"{object}\" requires at {reason} arguments.";
const REQUIRES_EXACTLY: &str = "\"{object}\" requires exactly {count} arguments.";

/// A text as it is, and in the words of 20.10 if those are other ones.
pub(crate) fn wordings(text: &str) -> impl Iterator<Item = Cow<'_, str>> {
    let older = text.lines().any(|line| older(line).is_some()).then(|| {
        let line = |line| older(line).map_or(Cow::Borrowed(line), Cow::Owned);
        Cow::Owned(text.lines().map(line).collect::<Vec<_>>().join("\n"))
    });
    std::iter::once(Cow::Borrowed(text)).chain(older)
}

/// Whether a text has these words in one of its wordings, in capitals or not.
pub(crate) fn says(text: &str, words: &str) -> bool {
    wordings(text).any(|text| text.to_ascii_lowercase().contains(words))
}

fn older(line: &str) -> Option<String> {
    LINES.iter().find_map(|(today, then)| {
        let fill = |text: String, (name, word): (String, String)| {
            text.replace(&["{", &name, "}"].concat(), &word)
        };
        Some(fits(today, line)?.into_iter().fold((*then).to_owned(), fill))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_reworded_lines_change() {
        let text = "web\nverify: Service web converged";
        assert_eq!(Vec::from_iter(wordings(text)), [text, "web\nverify: Service converged"]);
        assert_eq!(wordings("Error: No such service: web").count(), 1);
    }
}
