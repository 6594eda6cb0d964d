//! The real machines as the world of a lesson's player. What nobody could tell at the last look is
//! undecided, so no check passes on an old answer.

use super::hosts::Hosts;
use super::survey::{self, Answers, Seen, objects, text};
use super::{Options, skips, tables};
use anyhow::Result;
use api::{NodeRole, Timestamp};
use lab::View;
use lesson::Lesson;
use lesson::checks::condition::{Condition, Kind, Line, Select, Value};
use lesson::checks::environment::{Environment, Outside, Page, Reply, Row, Source};
use locale::say;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::time::Instant;
use terminal::sh::quote;

/// The kinds that machines hold, each with the question that must have been answered.
const LOCAL: [(Kind, &str); 6] = [
    (Kind::Machine, "containers"),
    (Kind::File, "containers"),
    (Kind::Container, "containers"),
    (Kind::Image, "images"),
    (Kind::Volume, "volumes"),
    (Kind::Network, "networks"),
];

/// The machines, as last seen.
pub(crate) struct Site {
    pub(super) options: Options,
    pub(super) hosts: Hosts,
    pub(super) seen: Vec<Seen>,
    /// The last answers of a manager.
    pub(super) swarm: Answers,
    /// The ports of the mesh. Workers keep them when the last manager has left.
    pub(super) mesh: Vec<String>,
    /// Faults that were no typed command.
    pub(super) faults: usize,
    /// The numbers of the lines that were skipped, each with a sentence.
    pub(crate) skipped: RefCell<BTreeMap<u32, String>>,
    /// The requests made since the last look.
    replies: RefCell<BTreeMap<String, Option<Reply>>>,
    rows: BTreeMap<Kind, Vec<Row>>,
    folders: Vec<String>,
    view: View,
    began: Instant,
}

impl Site {
    /// Finds the lesson's machines and looks at them. Nothing is changed there.
    pub(super) fn open(lesson: &Lesson, text: &str, options: &Options) -> Result<Self> {
        let lab = lab::LabConfig::with_names(1, lesson.machines());
        let mut site = Self {
            options: options.clone(),
            hosts: Hosts::meet(&lab, text, options)?,
            seen: lab.machines.iter().map(|_| Seen::default()).collect(),
            swarm: Answers::new(),
            mesh: Vec::new(),
            faults: 0,
            skipped: RefCell::default(),
            replies: RefCell::default(),
            rows: BTreeMap::new(),
            folders: conditions(lesson).filter_map(folder).collect(),
            view: View::planned(&lab),
            began: Instant::now(),
        };
        site.look();
        Ok(site)
    }

    pub(super) fn clock(&self) -> Timestamp {
        Timestamp(u64::try_from(self.began.elapsed().as_micros()).unwrap_or(u64::MAX))
    }

    /// Reads the current state of the machines.
    pub(super) fn look(&mut self) {
        survey::machines(&self.hosts, &mut self.seen, &self.folders);
        self.rows.clear();
        self.replies.get_mut().clear();
        self.look_at_swarm();
        for (kind, question) in LOCAL {
            let told =
                |seen: &Seen| seen.faulty() || seen.stopped() || seen.fresh.contains(&question);
            let shared = self.rows.remove(&kind);
            let whole = kind != Kind::Network || shared.is_some() || self.swarm.is_empty();
            if whole && self.seen.iter().all(told) {
                let each = self.hosts.0.iter().zip(&self.seen);
                let own = each.flat_map(|(host, seen)| tables::of_machine(kind, &host.name, seen));
                self.rows.insert(kind, shared.into_iter().flatten().chain(own).collect());
            }
        }
        let leader = self.rows(Kind::Swarm).and_then(|rows| rows.first()?.field("leader"));
        for (machine, seen) in self.view.machines.iter_mut().zip(&self.seen) {
            let machine = support::Rc::make_mut(machine);
            machine.powered = !seen.off;
            machine.role = seen.role();
            machine.node_id = api::NodeId::parse(&seen.info("/Swarm/NodeID"));
            machine.leads = leader.as_ref() == Some(&machine.name);
        }
        self.view.now = self.clock();
        self.view.revision += 1;
    }

    fn look_at_swarm(&mut self) {
        let answers = survey::swarm(&self.hosts, &self.seen);
        let fresh = answers.is_some();
        let outside =
            |seen: &Seen| seen.state() == "inactive" || seen.role() == Some(NodeRole::Worker);
        if fresh || self.seen.iter().all(|seen| outside(seen) && seen.state() != "pending") {
            self.swarm = answers.unwrap_or_default();
        }
        if self.swarm.is_empty() {
            return;
        }
        self.mesh = skips::ports(&self.swarm).collect();
        let swarm = tables::swarm(&self.swarm, fresh, &self.seen);
        // Without a majority the store cannot change: its last answers still hold.
        if fresh || swarm.field("quorum").as_deref() == Some("lost") {
            let now = self.seen.iter().map(|seen| tables::instant(&seen.info("/SystemTime"))).max();
            self.rows.extend(tables::of_swarm(&self.swarm, now.unwrap_or_default()));
            self.rows.insert(Kind::Swarm, vec![swarm]);
        }
    }

    /// Whether a task or an update is on its way.
    pub(super) fn busy(&self) -> bool {
        let moves = |task| {
            let state = text(task, "/Status/State");
            text(task, "/DesiredState") != "shutdown"
                && !matches!(state.as_str(), "running" | "complete")
                && text(task, "/Status/Err").is_empty()
        };
        let updates = |service| {
            matches!(text(service, "/UpdateStatus/State").as_str(), "updating" | "rollback_started")
        };
        objects(&self.swarm, "tasks").iter().any(moves)
            || objects(&self.swarm, "services").iter().any(updates)
    }

    /// Another machine asks where there is one, so that the request passes cable and firewall.
    fn request(&self, machine: &str, port: u16, path: &str) -> Option<Reply> {
        let (_, to) = self.hosts.find(machine).ok()?;
        let able = self.hosts.0.iter().zip(&self.seen).filter(|(_, seen)| !seen.faulty());
        let (from, _) = able.min_by_key(|(host, _)| host.name == machine)?;
        let script = format!(
            "LC_ALL=C curl -sv -m 5 --noproxy '*' -o /dev/null -w '\\nstatus %{{http_code}}\\n' \
             {} 2>&1",
            quote(&format!("http://{}:{port}{path}", to.address))
        );
        let said = from.run(&script, 20).ok()?;
        Some(match said.iter().find_map(|line| line.strip_prefix("status ")?.parse().ok())? {
            0 if said.iter().any(|line| line.contains("refused")) => Reply::Refused,
            0 if said.iter().any(|line| line.contains("timed out")) => Reply::Silence,
            0 => Reply::Failed,
            // A line about the body is skipped.
            status => Reply::Answer(status, String::new()),
        })
    }
}

impl Environment for Site {
    fn view(&self) -> &View {
        &self.view
    }

    fn source(&self) -> Source<'_> {
        Source::Outside(self)
    }

    fn token(&self, role: NodeRole) -> Option<String> {
        let which = if role == NodeRole::Manager { "Manager" } else { "Worker" };
        Some(text(self.swarm.get("swarm")?, &format!("/JoinTokens/{which}")))
    }

    fn http(&self, machine: &str, Page { port, path, .. }: Page<'_>) -> Option<Reply> {
        let mut replies = self.replies.borrow_mut();
        let known = replies.entry(format!("{machine}:{port}{path}"));
        known.or_insert_with(|| self.request(machine, port, path)).clone()
    }

    fn inputs(&self) -> usize {
        self.faults
    }

    fn faults_after(&self, inputs: usize) -> usize {
        self.faults.saturating_sub(inputs)
    }
}

impl Outside for Site {
    fn rows(&self, kind: Kind) -> Option<&[Row]> {
        self.rows.get(&kind).map(Vec::as_slice)
    }

    fn skips(&self, line: &Line) -> bool {
        let Some(why) = skips::reason(line, &self.mesh, &self.options) else { return false };
        let sentence = say!("enxame.real.skipped", why, line = line.source);
        self.skipped.borrow_mut().insert(line.place.line, sentence);
        true
    }
}

/// The conditions of a lesson's checks, rules and questions.
pub(super) fn conditions(lesson: &Lesson) -> impl Iterator<Item = &Condition> {
    lesson.steps.iter().flat_map(lesson::Step::conditions)
}

/// Where a condition's files are looked for, as a word of `bash`: a real disk is too large to list.
fn folder(condition: &Condition) -> Option<String> {
    let object = condition.object()?;
    let path = |value: &Value| {
        let (Value::Word(path) | Value::Text(path)) = value else { return None };
        let fixed = match path.split_once(['*', '?', '{']) {
            Some((before, _)) => before.rsplit_once('/')?.0,
            None => path,
        };
        fixed.starts_with('/').then(|| quote(fixed))
    };
    let named = match &object.select {
        Select::All => None,
        Select::Name(name) => path(name),
        Select::Where(conditions) => conditions.iter().find_map(|(_, _, value)| path(value)),
    };
    (object.kind == Kind::File).then(|| named.unwrap_or_else(|| "~".to_owned()))
}
