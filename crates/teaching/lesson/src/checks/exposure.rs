//! Finds the text of a secret where anybody can read it.

use crate::checks::columns::text;
use lab::{Lab, SwarmView};

/// Whether the text of one of a service's secrets stands in the specification of some service, or
/// in a YAML file below `/root`.
pub(super) fn is_exposed(service: &api::Service, lab: &Lab) -> bool {
    let Some(swarm) = lab.view().swarm.as_deref() else { return false };
    let used = &service.spec.task.container.secrets;
    let own =
        swarm.secrets.iter().filter(|it| used.iter().any(|u| u.name == it.spec.annotations.name));
    own.map(|secret| text(&secret.spec.data)).filter(|secret| !secret.is_empty()).any(|secret| {
        let mut specified = swarm.services.iter().flat_map(|it| texts(&it.service));
        specified.any(|text| has_word(text, &secret))
            || stack_files(lab).any(|file| has_word(&file, &secret))
    })
}

/// Whether a text holds that of any secret of the swarm.
pub(super) fn holds_secret(file: &str, swarm: &SwarmView) -> bool {
    let mut secrets = swarm.secrets.iter().map(|secret| text(&secret.spec.data));
    secrets.any(|secret| !secret.is_empty() && has_word(file, &secret))
}

/// What a person has written into a service: values of variables and labels, and commands.
fn texts(service: &api::Service) -> impl Iterator<Item = &str> {
    let container = &service.spec.task.container;
    let test = container.healthcheck.iter().flat_map(|check| &check.test);
    let labels = service.spec.annotations.labels.iter().chain(&container.labels).map(|it| it.1);
    let values = container.env.iter().filter_map(|it| Some(it.split_once('=')?.1));
    let words = container.command.iter().chain(&container.args).chain(test).chain(labels);
    words.map(String::as_str).chain(values)
}

fn stack_files(lab: &Lab) -> impl Iterator<Item = String> {
    lab.machines().filter_map(|(machine, _)| lab.files(machine)).flat_map(|files| {
        let paths = files.walk("/root").into_iter().map(|it| format!("/root{}", it.0));
        let is_yaml = |path: &String| matches!(path.rsplit_once('.'), Some((_, "yml" | "yaml")));
        paths.filter(is_yaml).filter_map(|path| Some(text(&files.read(&path).ok()?)))
    })
}

/// Whether a word stands by itself: `senha` is not in `senha_do_banco`.
fn has_word(text: &str, word: &str) -> bool {
    let joins = |c: char| c.is_alphanumeric() || c == '_';
    text.match_indices(word).any(|(at, _)| {
        let (before, rest) = text.split_at(at);
        !before.ends_with(joins) && !rest.split_at(word.len()).1.starts_with(joins)
    })
}
