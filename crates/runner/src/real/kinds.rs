//! The kinds of what a real Docker has said.
//!
//! Only text comes from a real machine. So kinds are guessed, from the command's words and from the
//! words of its answer, and a guess counts if the answer has its sentence as some release words it.

use api::{ContainerStatusWord, ErrorKind, Noun, Protocol, Release, Timestamp, Unbound};
use docker::{Env, Input, MessageKind, Now, Step};
use std::collections::BTreeSet;

/// Errors stand at the end of an answer, so only this many of its last lines give guesses.
const LAST_LINES: usize = 40;

const NOUNS: [Noun; 7] = [
    Noun::Config,
    Noun::Container,
    Noun::Network,
    Noun::Node,
    Noun::Secret,
    Noun::Service,
    Noun::Volume,
];

/// The kinds of the sentences in the answer to a command.
pub(super) fn of(command: &[String], answer: &str) -> Vec<MessageKind> {
    let words = answer.lines().rev().take(LAST_LINES).flat_map(str::split_whitespace);
    let words: BTreeSet<&str> =
        words.flat_map(|word| [word, word.trim_matches(['"', '(', ')', '.', ':', ';'])]).collect();
    let named = words.into_iter().filter(|word| !word.is_empty()).flat_map(about);
    let guesses =
        Release::ALL.into_iter().flat_map(|release| refusals(command, release)).chain(named);
    let known: Vec<_> = guesses
        .flat_map(|kind| Release::ALL.map(|release| (kind.headline(release), kind.clone())))
        .collect();
    docker::repeated_in(answer, &known)
}

/// What the lab's client says to a command before it asks a daemon anything.
fn refusals(command: &[String], release: Release) -> Vec<MessageKind> {
    if command.first().is_none_or(|program| program != "docker") {
        return Vec::new();
    }
    let mut client = docker::start(command, Env { release, columns: 80, ..Env::default() });
    let kind = |step| if let Step::Kind(kind) = step { Some(kind) } else { None };
    client.resume(Now(Timestamp::default()), Input::Start).into_iter().filter_map(kind).collect()
}

/// The kinds whose sentence could name this word.
fn about(word: &str) -> Vec<MessageKind> {
    let name = || word.to_owned();
    let errors = [
        ErrorKind::NoClusterVolume { name: name() },
        ErrorKind::NoDaemon { address: name() },
        ErrorKind::NotEnded { name: name(), id: name(), status: ContainerStatusWord::Running },
        ErrorKind::UppercaseRepository(name()),
    ];
    let not_found = NOUNS.map(|noun| ErrorKind::NotFound { noun, name: name() });
    let no_manifest = api::Reference::parse(word).map(ErrorKind::NoManifest);
    let errors = errors.into_iter().chain(not_found).chain(port_in_use(word)).chain(no_manifest);
    let own = NOUNS.map(|noun| MessageKind::NoSuch { noun, name: name() });
    let more =
        [MessageKind::NoImage { service: name() }, MessageKind::Converged { service: name() }];
    errors.map(MessageKind::Daemon).chain(own).chain(more).collect()
}

/// Reads `ADDRESS:PORT`, and the `:INSIDE/PROTOCOL` that 29 writes behind it.
fn port_in_use(word: &str) -> Option<ErrorKind> {
    let (place, protocol) = word.split_once('/').unwrap_or((word, "tcp"));
    let protocol = if protocol == "udp" { Protocol::Udp } else { Protocol::Tcp };
    let mut parts = place.splitn(3, ':').map(str::to_owned);
    let (address, port) = (parts.next()?, parts.next()?.parse().ok()?);
    let inside = parts.next().unwrap_or_default();
    Some(ErrorKind::CannotBind { address, port, inside, protocol, why: Unbound::InUse })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The answer with the sentences of its kinds in the words of 20.10.
    fn older(line: &str, answer: &str) -> String {
        let command: Vec<String> = line.split(' ').map(str::to_owned).collect();
        of(&command, answer).iter().fold(answer.to_owned(), |text, kind| kind.as_in_20_10(text))
    }

    #[test]
    fn answers_of_29_get_their_kinds() {
        for (line, answer, wanted) in [
            (
                "docker service rm zz",
                "Error response from daemon: service zz not found",
                "Error: No such service: zz",
            ),
            ("docker zz", "docker: unknown command: docker zz", "'zz' is not a docker command"),
            (
                "docker service ps",
                "docker: 'docker service ps' requires at least 1 argument",
                "\"docker service ps\" requires at least 1 argument.",
            ),
            (
                "docker rm um",
                "Error response from daemon: cannot remove container \"um\": container is running: \
                 stop the container before removing or force remove",
                "You cannot remove a running container",
            ),
            (
                "docker start um",
                "endpoint um (12): failed to bind host port for 0.0.0.0:80:172.17.0.2:80/tcp: \
                 address already in use",
                "listen tcp4 0.0.0.0:80: bind: address already in use",
            ),
            (
                "docker ps",
                "failed to connect to the docker API at unix:///var/run/docker.sock; check if the \
                 path is correct and if the daemon is running: dial unix /var/run/docker.sock: \
                 connect: no such file or directory",
                "Cannot connect to the Docker daemon",
            ),
            (
                "docker pull nginx:no",
                "failed to resolve reference \"docker.io/library/nginx:no\": \
                 docker.io/library/nginx:no: not found",
                "manifest for nginx:no not found",
            ),
            ("docker service scale web=2", "verify: Service web converged", "Service converged"),
        ] {
            assert!(older(line, answer).contains(wanted), "{}", older(line, answer));
        }
    }

    #[test]
    fn a_guess_counts_only_if_the_answer_has_its_sentence() {
        let command = ["docker".to_owned(), "zz".to_owned()];
        assert_eq!(of(&command, "zz is a plugin here, and service zz was found"), []);
        let kinds = of(&[], "Error: No such node: n9");
        assert_eq!(kinds, [MessageKind::NoSuch { noun: Noun::Node, name: "n9".to_owned() }]);
    }
}
