//! The ports at which a file expects a program, and those on which the program listens.

use crate::file::deploy_labels;
use crate::setup::Declared;
use crate::stage::Stage;
use compose::value::{maps, number, sub, words};

/// The address in a health check that asks the container itself.
pub(crate) struct Asked {
    /// The host and the port as they are written, such as `localhost:8080`.
    pub(crate) written: String,
    pub(crate) port: u16,
    pub(crate) path: String,
    /// The check does nothing but ask for that page.
    pub(crate) is_all: bool,
}

pub(crate) fn asked_by_check(service: &Declared) -> Option<Asked> {
    let test = words(sub(&service.body, "healthcheck")?, "test").join(" ");
    let command = test.trim_end().trim_end_matches("|| exit 1").split_whitespace().skip(1);
    let is_all =
        command.filter(|it| !it.starts_with('-') && !it.ends_with("/dev/null")).count() == 2;
    let mut words = test.split([' ', '"', '\'', ';']);
    words.find(|it| matches!(it.rsplit('/').next(), Some("curl" | "wget")))?;
    words.find_map(|word| {
        let rest = word.strip_prefix("http://").unwrap_or(word);
        let (written, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let (host, port) = written.split_once(':').unwrap_or((written, "80"));
        let port = port.parse().ok().filter(|_| matches!(host, "localhost" | "127.0.0.1"))?;
        Some(Asked { written: written.to_owned(), port, path: path.to_owned(), is_all })
    })
}

/// The `published` or the `target` side of a service's ports.
pub(crate) fn side(service: &Declared, side: &str) -> Vec<u16> {
    maps(&service.body, "ports").filter_map(|it| number(it, side)?.try_into().ok()).collect()
}

/// The labels that tell Traefik a port, each with that port.
pub(crate) fn labelled(service: &Declared) -> Vec<(String, u16)> {
    let labels = deploy_labels(&service.body).into_iter();
    let own = labels.filter(|(key, _)| key.to_lowercase().ends_with(".loadbalancer.server.port"));
    own.filter_map(|(key, port)| Some((key, port.parse().ok()?))).collect()
}

/// The ports to which requests from outside are led.
pub(crate) fn targets(service: &Declared) -> Vec<u16> {
    labelled(service).into_iter().map(|it| it.1).chain(side(service, "target")).collect()
}

/// Of the ports that a service's file or image names, those on which one of its tasks listens now.
pub(crate) fn listening(stage: &Stage, service: &Declared) -> Vec<u16> {
    let exposed = service.image.iter().flat_map(|it| &it.config.ports).map(|it| it.0);
    let named = exposed.chain(targets(service)).chain(asked_by_check(service).map(|it| it.port));
    let listens = |port: &u16| {
        stage.alive(&service.whole).any(|(_, machine, container)| {
            stage
                .desk
                .lab()
                .at(machine.machine)
                .is_some_and(|it| it.engine().listens(container, *port))
        })
    };
    named.filter(listens).collect()
}
