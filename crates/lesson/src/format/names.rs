//! Names that a lesson uses must be defined: steps once, and variables, questions and machines.

use crate::checks::capture;
use crate::checks::claim::{Claim, Loss, Object, Reference, Select, Value, Where};
use crate::format::ask::Ask;
use crate::format::diagnostic::{Findings, Place, meant_or_all, nearest};
use crate::format::lesson::{FREE, Lesson};
use crate::format::transcript::Action;
use std::collections::BTreeSet;

/// Checks across lines: ids, variables, machines, questions.
pub(crate) fn lint(lesson: &Lesson, found: &mut Findings) {
    let mut ids = BTreeSet::new();
    let mut vars = BTreeSet::new();
    let mut questions: Vec<&Ask> = Vec::new();
    for step in &lesson.steps {
        if !ids.insert(step.check.id.as_str()) {
            found.error(
                step.check.place,
                "E117",
                format!("o passo «{}» se repete", step.check.id),
                "dê outro nome a este passo",
            );
        }
        questions.extend(&step.asks);
        for line in &step.check.lines {
            for claim in &line.claims {
                variables(claim, line.place, &mut vars, found);
                if let Claim::Answer { id, .. } = claim
                    && questions.iter().all(|ask| ask.id != *id)
                {
                    let help = question_help(id, &questions);
                    let message = format!("nenhuma pergunta tem o id «{id}»");
                    found.error(line.place, "E118", message, help);
                }
            }
        }
        for rule in step.asks.iter().flat_map(|ask| &ask.outcomes) {
            for claim in &rule.when {
                variables(claim, rule.place, &mut vars, found);
            }
        }
        let mut named = vars.clone();
        named.extend(capture::NAMES.iter().chain(&["machine"]).map(|name| (*name).to_owned()));
        for rule in &step.feedback {
            for claim in &rule.when {
                variables(claim, rule.place, &mut named, found);
            }
        }
    }
    machines(lesson, found);
}

/// The cure for an id that no question has.
pub fn question_help(id: &str, known: &[&Ask]) -> String {
    let near = known.iter().find(|ask| nearest(id, [&*ask.id]).is_some()).or(known.last());
    let near = near
        .map(|ask| format!("a linha {} tem «{}»: use o mesmo id nas duas", ask.place.line, ask.id));
    format!("{} escreva um bloco ask com «id {id}»", or_else(&near.unwrap_or_default()))
        .trim()
        .into()
}

/// The cure for a machine that the cluster lacks.
pub fn machine_help(name: &str, known: &[&str], cluster_line: u32) -> String {
    if name.ends_with(".node") || name.ends_with(".leader") {
        return format!("uma variável fica entre chaves: «{{{name}}}»");
    }
    format!(
        "há {}; para outras máquinas, mude «cluster:» na linha {cluster_line}",
        known.join(", ")
    )
}

fn or_else(first: &str) -> String {
    if first.is_empty() { String::new() } else { format!("{first} — ou") }
}

fn machines(lesson: &Lesson, found: &mut Findings) {
    let known = lesson.machines();
    let ways = lesson.steps.iter().flat_map(|step| step.solutions.iter().chain(&step.wrong));
    for entry in ways.chain([&lesson.setup]).flat_map(|way| &way.entries) {
        if let Action::Command { machine, .. } = &entry.action
            && !machine.starts_with('{')
            && !known.contains(&machine.as_str())
        {
            let help = machine_help(machine, &known, lesson.cluster_line);
            found.error(entry.place, "E119", format!("a máquina «{machine}» não existe"), help);
        }
    }
}

/// Variables of a claim: those it uses must be known, those it binds become known.
fn variables(claim: &Claim, place: Place, vars: &mut BTreeSet<String>, found: &mut Findings) {
    let mut used: Vec<&str> = Vec::new();
    let mut bound = None;
    match claim {
        Claim::Let { var, object, .. } => {
            used.extend(object_vars(object));
            bound = Some(var.clone());
        }
        Claim::Exists(object) | Claim::Count(object, ..) => used.extend(object_vars(object)),
        Claim::Field { object, value, .. } => {
            used.extend(object_vars(object));
            used.extend(value_var(value));
        }
        Claim::Ran { on, .. } => used.extend(on.as_ref().and_then(where_var)),
        Claim::Http { at, .. } => used.extend(where_var(at)),
        Claim::Output { value, .. } | Claim::Answer { value, .. } | Claim::Error(_, value) => {
            used.extend(value_var(value));
        }
        Claim::Lost(Loss::Object(var)) => used.push(var),
        Claim::Lost(Loss::Quorum | Loss::Leader | Loss::Needed(_))
        | Claim::Asked(_)
        | Claim::Commands(_)
        | Claim::After(_) => {}
    }
    for var in used {
        if !FREE.contains(&var) && !vars.contains(var) {
            let meant =
                or_else(&meant_or_all(var, &vars.iter().map(String::as_str).collect::<Vec<_>>()));
            let help = format!("{meant} escreva ou corrija, acima, a linha «let {var} = …»")
                .trim()
                .to_owned();
            found.error(place, "E105", format!("variável «{var}» usada antes do let"), help);
        }
    }
    vars.extend(bound);
}

fn object_vars(object: &Object) -> Vec<&str> {
    match &object.select {
        Select::All => Vec::new(),
        Select::Name(value) => value_var(value).into_iter().collect(),
        Select::Where(conditions) => {
            conditions.iter().filter_map(|(_, _, value)| value_var(value)).collect()
        }
    }
}

fn value_var(value: &Value) -> Option<&str> {
    match value {
        Value::Ref(Reference { var, .. }) => Some(var),
        Value::Word(_) | Value::Text(_) => None,
    }
}

fn where_var(place: &Where) -> Option<&str> {
    match place {
        Where::Ref(Reference { var, .. }) => Some(var),
        Where::Machine(_)
        | Where::Leader
        | Where::Manager
        | Where::Worker
        | Where::Any
        | Where::Every => None,
    }
}

/// The images that lessons use most.
pub const IMAGES: [&str; 10] = [
    "nginx", "httpd", "redis", "postgres", "mysql", "mariadb", "mongo", "alpine", "busybox",
    "ubuntu",
];

/// The cure for an image that the lab lacks.
pub fn image_help(image: &str) -> String {
    let name = image.split(':').next().unwrap_or(image);
    let cure = match crate::format::diagnostic::nearest(name, IMAGES) {
        Some(meant) if meant == name => "confira a tag".into(),
        Some(meant) => format!("você quis dizer «{meant}»?"),
        None => "confira o nome e a tag".into(),
    };
    format!("o laboratório não tem a imagem {image}: {cure}")
}
