//! Remarks on what the repair of a night has made less safe. The step passes all the same.

use crate::checks::claim::{Claim, Select, Value, Where};
use crate::checks::safety::{self, Change, Opening, Protection, Safety, Weakening};
use crate::checks::subject::Subject;
use crate::checks::world::World;
use crate::format::lesson::Lesson;
use crate::player::judge::Judge;
use locale::{Tongue, say};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use support::Rc;

/// MySQL and MariaDB, PostgreSQL, Redis, MongoDB.
const DATABASE_PORTS: [u16; 4] = [3306, 5432, 6379, 27017];
/// A site needs both, for redirects and certificates, whichever of them a check asks.
const SITE_PORTS: [u16; 2] = [80, 443];

/// How safe the lab of a night was at first, and what was said of it since.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Review {
    machines: Option<Rc<Vec<Safety>>>,
    /// A swarm that begins locked or without power is seen only later.
    swarm: Option<Rc<Vec<Safety>>>,
    told: Vec<Weakening>,
    /// The remark on each step that got one.
    remarks: BTreeMap<usize, String>,
}

impl Review {
    /// Notes the first sight of a night's machines and swarm.
    pub(crate) fn begin(&mut self, lesson: &Lesson, world: &dyn World) {
        if self.swarm.is_some() || !lesson.is_mystery || lesson.is_exam() {
            return;
        }
        let Some(desk) = world.desk() else { return };
        self.machines.get_or_insert_with(|| Rc::new(safety::of_machines(desk.lab())));
        let swarm = desk.view().swarm.as_deref().filter(|swarm| swarm.cluster.is_some());
        self.swarm = swarm.map(|swarm| Rc::new(safety::of_swarm(swarm)));
    }

    /// Words the remark on the step that is ending. No weakening is told twice.
    pub(super) fn end_step(&mut self, judge: &Judge, world: &dyn World) {
        let tongue = judge.tongue();
        for weakening in self.weakenings(world) {
            if self.told.contains(&weakening) || is_asked_for(&weakening, &judge.lesson) {
                continue;
            }
            let remark = self
                .remarks
                .entry(judge.current)
                .or_insert_with(|| say!(tongue => "coach.weaker.opening"));
            remark.push(' ');
            remark.push_str(&sentence(&weakening, tongue));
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

    fn weakenings(&self, world: &dyn World) -> Vec<Weakening> {
        let mut all = Vec::new();
        if let Some((before, swarm)) = self.swarm.as_ref().zip(world.view().swarm.as_deref()) {
            all.extend(safety::weakenings(before, &safety::of_swarm(swarm)));
        }
        if let Some((before, desk)) = self.machines.as_ref().zip(world.desk()) {
            all.extend(safety::weakenings(before, &safety::of_machines(desk.lab())));
        }
        all
    }
}

/// A port that the lesson's own checks need is rightly open.
fn is_asked_for(weakening: &Weakening, lesson: &Lesson) -> bool {
    let Change::Opened(Opening::Port { published, .. }) = weakening.change else { return false };
    let lines = lesson.steps.iter().flat_map(|step| &step.check.lines);
    let mut claims = lines.filter(|line| !line.mode.never).flat_map(|line| &line.claims);
    claims.any(|claim| needs_port(claim, published))
}

fn needs_port(claim: &Claim, port: u16) -> bool {
    if matches!(claim, Claim::Http { at: Where::Site { .. }, .. }) && SITE_PORTS.contains(&port) {
        return true;
    }
    if let Claim::Field { field, value, .. } = claim
        && names_port(field, value, port)
    {
        return true;
    }
    if let Some(Select::Where(conditions)) = claim.object().map(|object| &object.select) {
        return conditions.iter().any(|(field, _, value)| names_port(field, value, port));
    }
    [Subject::Request(port), Subject::Visit(port)].contains(&claim.subject())
}

fn names_port(field: &str, value: &Value, port: u16) -> bool {
    let (Value::Word(text) | Value::Text(text)) = value else { return false };
    let mut numbers = text.split(|sign: char| !sign.is_ascii_digit());
    field == "ports" && numbers.any(|number| number.parse() == Ok(port))
}

fn sentence(Weakening { name, change }: &Weakening, tongue: Tongue) -> String {
    match change {
        Change::Opened(Opening::Port { published, target }) if DATABASE_PORTS.contains(target) => {
            say!(tongue => "coach.weaker.database-port", name, port = published)
        }
        Change::Opened(Opening::Port { published, .. }) => {
            say!(tongue => "coach.weaker.port", name, port = published)
        }
        Change::Opened(Opening::Password(variable)) => {
            say!(tongue => "coach.weaker.password", name, variable)
        }
        Change::Opened(Opening::Socket) => say!(tongue => "coach.weaker.socket", name),
        Change::Dropped(protection) => match protection {
            Protection::Healthcheck => say!(tongue => "coach.weaker.healthcheck", name),
            Protection::MemoryLimit => say!(tongue => "coach.weaker.memory-limit", name),
            Protection::CpuLimit => say!(tongue => "coach.weaker.cpu-limit", name),
            Protection::Secrets => say!(tongue => "coach.weaker.secrets", name),
            Protection::ReadOnly => say!(tongue => "coach.weaker.read-only", name),
            Protection::User => say!(tongue => "coach.weaker.user", name),
            Protection::Encryption => say!(tongue => "coach.weaker.encryption", name),
            Protection::Internal => say!(tongue => "coach.weaker.internal", name),
            Protection::Autolock => say!(tongue => "coach.weaker.autolock"),
            Protection::Firewall => say!(tongue => "coach.weaker.firewall", name),
            Protection::SwarmPorts => say!(tongue => "coach.weaker.swarm-ports", name),
        },
    }
}
