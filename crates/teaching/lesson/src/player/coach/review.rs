//! Remarks on what the repair of an incident has made less safe. The step passes all the same.

use crate::checks::condition::{Condition, Select, Value, Where};
use crate::checks::environment::Environment;
use crate::checks::safety::{self, Change, Opening, Protection, Safety, Weakening};
use crate::checks::subject::Subject;
use crate::format::lesson::Lesson;
use crate::player::judge::Judge;
use locale::{Language, say};
use std::collections::BTreeMap;
use support::Rc;

/// MySQL and MariaDB, PostgreSQL, Redis, MongoDB.
const DATABASE_PORTS: [u16; 4] = [3306, 5432, 6379, 27017];
/// A site needs both, for redirects and certificates, whichever of them a check asks.
const SITE_PORTS: [u16; 2] = [80, 443];

/// How safe the lab of an incident was at first, and what was said of it since.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Review {
    machines: Option<Rc<Vec<Safety>>>,
    /// A swarm that begins locked or without power is seen only later.
    swarm: Option<Rc<Vec<Safety>>>,
    told: Vec<Weakening>,
    /// The remark on each step that got one.
    remarks: BTreeMap<usize, String>,
}

impl Review {
    /// Notes the first sight of an incident's machines and swarm.
    pub(crate) fn begin(&mut self, lesson: &Lesson, world: &dyn Environment) {
        if self.swarm.is_some() || !lesson.is_mystery || lesson.is_exam() {
            return;
        }
        let Some(workbench) = world.workbench() else { return };
        self.machines.get_or_insert_with(|| Rc::new(safety::of_machines(workbench.lab())));
        let swarm = workbench.view().swarm.as_deref().filter(|swarm| swarm.cluster.is_some());
        self.swarm = swarm.map(|swarm| Rc::new(safety::of_swarm(swarm)));
    }

    /// Words the remark on the step that is ending. No weakening is told twice.
    pub(super) fn end_step(&mut self, judge: &Judge, world: &dyn Environment) {
        let language = judge.language();
        for weakening in self.weakenings(world) {
            if self.told.contains(&weakening) || is_asked_for(&weakening, &judge.lesson) {
                continue;
            }
            let remark = self
                .remarks
                .entry(judge.current)
                .or_insert_with(|| say!(language => "coach.weaker.opening"));
            remark.push(' ');
            remark.push_str(&sentence(&weakening, language));
            self.told.push(weakening);
        }
    }

    /// A step's `done` text, with its remark behind it.
    pub(crate) fn with_remark(&self, step: usize, done: String) -> String {
        match self.remarks.get(&step) {
            Some(remark) => format!("{done} {remark}").trim_start().to_owned(),
            None => done,
        }
    }

    fn weakenings(&self, world: &dyn Environment) -> Vec<Weakening> {
        let mut all = Vec::new();
        if let Some((before, swarm)) = self.swarm.as_ref().zip(world.view().swarm.as_deref()) {
            all.extend(safety::weakenings(before, &safety::of_swarm(swarm)));
        }
        if let Some((before, workbench)) = self.machines.as_ref().zip(world.workbench()) {
            all.extend(safety::weakenings(before, &safety::of_machines(workbench.lab())));
        }
        all
    }
}

/// A port that the lesson's own checks need is rightly open.
fn is_asked_for(weakening: &Weakening, lesson: &Lesson) -> bool {
    let Change::Opened(Opening::Port { published, .. }) = weakening.change else { return false };
    let lines = lesson.steps.iter().flat_map(|step| &step.check.lines);
    let mut conditions = lines.filter(|line| !line.mode.never).flat_map(|line| &line.conditions);
    conditions.any(|condition| needs_port(condition, published))
}

fn needs_port(condition: &Condition, port: u16) -> bool {
    if matches!(condition, Condition::Http { at: Where::Site { .. }, .. })
        && SITE_PORTS.contains(&port)
    {
        return true;
    }
    if let Condition::Field { field, value, .. } = condition
        && names_port(field, value, port)
    {
        return true;
    }
    if let Some(Select::Where(conditions)) = condition.object().map(|object| &object.select) {
        return conditions.iter().any(|(field, _, value)| names_port(field, value, port));
    }
    [Subject::Request(port), Subject::Visit(port)].contains(&condition.subject())
}

fn names_port(field: &str, value: &Value, port: u16) -> bool {
    let (Value::Word(text) | Value::Text(text)) = value else { return false };
    let mut numbers = text.split(|sign: char| !sign.is_ascii_digit());
    field == "ports" && numbers.any(|number| number.parse() == Ok(port))
}

fn sentence(Weakening { name, change }: &Weakening, language: Language) -> String {
    match change {
        Change::Opened(Opening::Port { published, target }) if DATABASE_PORTS.contains(target) => {
            say!(language => "coach.weaker.database-port", name, port = published)
        }
        Change::Opened(Opening::Port { published, .. }) => {
            say!(language => "coach.weaker.port", name, port = published)
        }
        Change::Opened(Opening::Password(variable)) => {
            say!(language => "coach.weaker.password", name, variable)
        }
        Change::Opened(Opening::Socket) => say!(language => "coach.weaker.socket", name),
        Change::Dropped(protection) => match protection {
            Protection::Healthcheck => say!(language => "coach.weaker.healthcheck", name),
            Protection::MemoryLimit => say!(language => "coach.weaker.memory-limit", name),
            Protection::CpuLimit => say!(language => "coach.weaker.cpu-limit", name),
            Protection::Secrets => say!(language => "coach.weaker.secrets", name),
            Protection::ReadOnly => say!(language => "coach.weaker.read-only", name),
            Protection::User => say!(language => "coach.weaker.user", name),
            Protection::Encryption => say!(language => "coach.weaker.encryption", name),
            Protection::Internal => say!(language => "coach.weaker.internal", name),
            Protection::Autolock => say!(language => "coach.weaker.autolock"),
            Protection::Firewall => say!(language => "coach.weaker.firewall", name),
            Protection::SwarmPorts => say!(language => "coach.weaker.swarm-ports", name),
        },
    }
}
