//! What a service's file adds to a finding, where Docker reads it otherwise than people expect.

use crate::read::setup::Declared;
use crate::report::cause::{ATTEMPTS, CONDITION, Cause, Keys};
use crate::trials::proxy;
use compose::value::{flag, labels, words};
use locale::say;

const RESTART: Keys = &["restart"];

/// The keys at which a finding of this cause points.
pub(super) fn keys(service: &Declared, cause: Cause) -> Keys {
    let (_, _, usual) = cause.row();
    let has_short_policy =
        service.body.contains_key("restart") && service.deploy()["restart_policy"].is_null();
    if has_short_policy && [CONDITION, ATTEMPTS].contains(&usual) { RESTART } else { usual }
}

pub(super) fn sentences(service: &Declared, cause: Cause) -> Vec<String> {
    let mut all = Vec::new();
    if keys(service, cause) == RESTART {
        all.push(say!("rehearse.hint.restart"));
    }
    if cause == Cause::OldApi && proxy::version(service).is_some() {
        all.push(say!("rehearse.hint.traefik"));
    }
    let may_be_failure =
        cause.may_follow_from_peer() || matches!(cause, Cause::Unreached | Cause::Replaced);
    if !may_be_failure {
        return all;
    }
    if flag(&service.body, "read_only") && service.written("/tmpfs").next().is_some() {
        all.push(say!("rehearse.hint.tmpfs"));
    }
    all.extend(kept_comment(service));
    all
}

/// The sentence for the first comment under `env_file` that has become part of a value.
fn kept_comment(service: &Declared) -> Option<String> {
    let variables = labels(&service.body, "environment");
    words(&service.body, "env_file").into_iter().find_map(|file| {
        let mut entries =
            service.stack.file(&file)?.lines().filter_map(|line| line.split_once('='));
        let (name, _) = entries.find(|(name, value)| {
            value.contains(" #") && variables.get(*name).is_some_and(|taken| taken == value)
        })?;
        Some(say!("rehearse.hint.comment", file, name))
    })
}
