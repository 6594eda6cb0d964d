//! Why Docker has refused a `stack deploy` or a `service create`.

use super::Diagnosis;
use super::kind::Kind;
use super::source::{Source, Unset, has_word};
use super::unset::unset_variable;
use crate::read::file::Stack;
use crate::read::plan::{self, Plan};
use api::{Noun, Reference};
use compose::value::{sub, text, words};
use compose::{Dict, Vars};
use locale::say;
use terminal::sh::quote;
use terminal::{RefusedDeployment, Workbench};

/// `None` for a `service create` with a mistake in its line, which the terminal explains.
#[must_use]
pub fn of_refusal(workbench: &Workbench, refused: &RefusedDeployment) -> Option<Diagnosis> {
    let source = refused.deployment.as_ref().map(|deployment| Source::new(workbench, deployment));
    let subject = match &refused.deployment {
        Some(deployment) => format!("stack deploy {}", deployment.stack),
        None => "service create".to_owned(),
    };
    let error = refused.command.stderr.lines().rfind(|line| !line.trim().is_empty());
    let plain = Diagnosis {
        subject,
        kind: Kind::Refused,
        sentence: say!("diagnose.refused"),
        evidence: error.map(str::to_owned).into_iter().collect(),
        inspection: None,
        place: None,
        advice: Kind::Refused.advice_after(&say!("diagnose.advice.refused")),
        fix: None,
        machine: refused.command.machine.clone(),
    };
    if let Some((noun, name)) = &refused.missing {
        return Some(missing_object(workbench, source.as_ref(), *noun, name, plain));
    }
    let source = source?;
    if let Some(note) = refused.command.notes.iter().find(|note| note.is_refusal()) {
        let (_, advice) = Kind::NotModelled.row();
        let sentence = note.worded(&locale::Language::reader().wording());
        return Some(Diagnosis {
            kind: Kind::NotModelled,
            sentence,
            advice: advice.to_string(),
            ..plain
        });
    }
    if let Some(found) = error.and_then(|error| changed_contents(&source, error, &plain)) {
        return Some(found);
    }
    let unset = source.unset(&[]);
    let is_named =
        |own: &&Unset<'_>| error.is_some_and(|it| has_word(it, &own.scalar.keys.join(".")));
    Some(
        match unset.iter().find(is_named).or_else(|| needed_variable(workbench, &source, &unset)) {
            Some(cause) => unset_variable(&source, cause, &unset, plain),
            None => plain,
        },
    )
}

fn missing_object(
    workbench: &Workbench,
    source: Option<&Source<'_>>,
    noun: Noun,
    name: &str,
    plain: Diagnosis,
) -> Diagnosis {
    let quoted = quote(name);
    let (kind, section, sentence, step) = if noun == Noun::Secret {
        let step = say!("diagnose.advice.missing-secret", name = quoted);
        (Kind::MissingSecret, "secrets", say!("diagnose.missing-secret", name), step)
    } else if noun == Noun::Config {
        let step = say!("diagnose.advice.missing-config", name = quoted);
        (Kind::MissingConfig, "configs", say!("diagnose.missing-config", name), step)
    } else {
        let step = say!("diagnose.advice.missing-network");
        (Kind::MissingNetwork, "networks", say!("diagnose.missing-network", name), step)
    };
    let place = source.and_then(|source| {
        source.line_of_key(&[section, name]).or_else(|| source.line_with(&[section], name))
    });
    let found = Diagnosis { kind, sentence, place, ..plain };
    if exists(workbench, noun, name) {
        return Diagnosis { advice: say!("diagnose.advice.created", name), ..found };
    }
    let fix = (noun == Noun::Network).then(|| format!("docker network create -d overlay {quoted}"));
    Diagnosis { advice: kind.advice_after(&step), fix, ..found }
}

/// A config or a secret can only be replaced by one with another name.
fn changed_contents(source: &Source<'_>, error: &str, plain: &Diagnosis) -> Option<Diagnosis> {
    let failed = error.strip_suffix("only updates to Labels are allowed")?;
    let (object, _) = failed.strip_prefix("failed to update ")?.split_once(':')?;
    let (noun, name) = object.split_once(' ')?;
    let section = format!("{noun}s");
    let key = source.key_of(&section, name)?;
    let kind = Kind::ChangedContents;
    Some(Diagnosis {
        kind,
        sentence: say!("diagnose.changed-contents", name),
        place: source.line_of_key(&[&section, key]),
        advice: kind.advice_after(&say!("diagnose.advice.changed-contents", key, name)),
        ..plain.clone()
    })
}

fn exists(workbench: &Workbench, noun: Noun, name: &str) -> bool {
    let Some(swarm) = &workbench.view().swarm else { return false };
    if noun == Noun::Secret {
        swarm.secrets.iter().any(|secret| secret.spec.annotations.name == name)
    } else if noun == Noun::Config {
        swarm.configs.iter().any(|config| config.spec.annotations.name == name)
    } else {
        swarm.networks.iter().any(|network| network.spec.annotations.name == name)
    }
}

/// An unset variable without which the files are invalid, while they are valid with all of them.
fn needed_variable<'u, 's>(
    workbench: &Workbench,
    source: &Source<'_>,
    unset: &'u [Unset<'s>],
) -> Option<&'u Unset<'s>> {
    let texts = source.deployment.files.iter();
    let sources = texts.map(|file| plan::Source { path: String::new(), text: file.text.clone() });
    let given = plan::Deployment { sources: sources.collect(), ..plan::Deployment::default() };
    let release = workbench.lab().config().release;
    let is_valid = |variables: &Vars| {
        Stack::read(&given, source.folder(), variables, release)
            .is_ok_and(|stack| stack.services().all(|(_, body)| passes_daemon(body)))
    };
    let plan =
        Plan { stacks: vec![given.clone()], docker: release, ..Plan::new(String::new(), (1, 1)) };
    let mut complete = Vars::from_iter(plan.file_variables().open);
    complete.extend(source.env_file().into_iter().flat_map(|(_, variables)| variables));
    complete.extend(source.deployment.variables.clone().into_iter().filter(|it| !it.1.is_empty()));
    if !is_valid(&complete) {
        return None;
    }
    unset.iter().find(|unset| {
        let mut without = complete.clone();
        without.remove(unset.name);
        !is_valid(&without)
    })
}

/// The loader leaves it to the daemon to refuse an empty tag, or a constraint without a value.
fn passes_daemon(service: &Dict) -> bool {
    let placement = sub(service, "deploy").and_then(|deploy| sub(deploy, "placement"));
    let constraints = placement.map(|own| words(own, "constraints")).unwrap_or_default();
    Reference::parse(text(service, "image")).is_ok()
        && constraints.iter().all(|rule| lab::Constraint::read(rule).is_some())
}
