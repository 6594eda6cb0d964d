//! What a student is told about variables that had no value at deployment.

use super::Diagnosis;
use super::kind::Kind;
use super::source::{Source, Unset};
use crate::read::env_file;
use locale::say;
use std::collections::BTreeSet;
use terminal::sh::quote;

const MAX_NAMED: usize = 6;

/// Makes one of `all` the cause of a diagnosis.
pub(super) fn unset_variable(
    source: &Source<'_>,
    cause: &Unset<'_>,
    all: &[Unset<'_>],
    plain: Diagnosis,
) -> Diagnosis {
    let (name, deployment) = (cause.name, source.deployment);
    let found =
        Diagnosis { kind: Kind::UnsetVariable, place: source.line_of(&cause.scalar), ..plain };
    let Some(path) = &cause.env_file else {
        let mut advice = found.kind.advice_after(&say!("diagnose.advice.unset-variable", name));
        advice.extend(listed(all.iter().filter(|other| other.name != name)));
        let sentence = say!("diagnose.unset-variable", name);
        return Diagnosis { sentence, advice, fix: None, ..found };
    };
    let sentence = say!("diagnose.ignored-env-file", name);
    let text = source.read(path).unwrap_or_default();
    // A shell would run such a line, or give its variable another value.
    if env_file::is_from_windows(&text) || !env_file::unsafe_lines(&text).is_empty() {
        let advice = found.kind.advice_after(&say!("diagnose.advice.unsafe-env-file", name));
        return Diagnosis { sentence, advice, fix: None, ..found };
    }
    let deploy = Vec::from_iter(deployment.words.iter().map(|word| quote(word))).join(" ");
    let directory = &deployment.directory;
    let beside = path.strip_prefix(directory).filter(|rest| rest.starts_with('/'));
    let path = quote(&beside.map_or_else(|| path.clone(), |rest| format!(".{rest}")));
    let mut line = format!("set -a; . {path}; set +a; {deploy}");
    if source.workbench.directory(&deployment.machine) != Some(directory) {
        line = format!("cd {}; {line}", quote(directory));
    }
    let has_files = deployment.files.iter().all(|file| file.path.is_some());
    Diagnosis {
        sentence,
        advice: say!("diagnose.advice.ignored-env-file"),
        fix: has_files.then_some(line),
        machine: deployment.machine.clone(),
        ..found
    }
}

/// Names the empty settings of a failing program, without calling them the cause.
pub(super) fn add_remark(found: &mut Diagnosis, unset: &[Unset<'_>]) {
    found.advice.extend(listed(unset.iter()));
    if unset.iter().any(|unset| unset.env_file.is_some()) {
        found.advice.extend([" ", &say!("diagnose.also-env-file")]);
    }
}

/// A sentence with a blank before it, unless there is no variable.
fn listed<'a>(unset: impl Iterator<Item = &'a Unset<'a>>) -> Option<String> {
    let mut names = Vec::from_iter(BTreeSet::from_iter(unset.map(|unset| unset.name)));
    let count = names.len();
    if count > MAX_NAMED {
        names.splice(MAX_NAMED.., ["…"]);
    }
    (count > 0)
        .then(|| format!(" {}", say!("diagnose.also-unset", count, names = names.join("`, `"))))
}
