//! Steers a replay with the real engine's random draws and the delays of the recorder's host. It
//! never steers what the engine decides by rule.
//!
//! The engine draws which of equally good nodes gets a task, which tasks of a group wait, and which
//! slot a rolling update takes next. When an event's outcome differs from the recording, the event
//! is played again from the workbench before it, with draws that lead to the recorded outcome. A
//! recorded choice that is not among the lab's candidates stays a difference.
//!
//! Ids, the order of Go's maps, who campaigns when, and when agents beat are draws too. How long
//! the host took with containers is read from the tables of tasks, or found by trying a command on
//! a copy of the workbench until it keeps step with the recording. The agreement that `enxame
//! replay` prints is agreement given those answers.

mod elections;
mod frames;
mod host_steps;
mod losses;
mod nodes;
mod orders;
mod pace;
mod placing;
mod reconnects;
mod renewals;
mod returns;

use crate::replay::history::{History, Shown};
use crate::replay::recording::{Line, Recording, Step};
use api::{TaskId, TaskState, Timestamp};
use elections::Elections;
use host_steps::HostSteps;
use lab::{Decision as Trace, Machine, Note, Pace, TraceEvent};
use losses::Losses;
pub(crate) use nodes::Nodes;
use placing::Pass;
use reconnects::Reconnects;
pub(crate) use renewals::renewals;
use returns::Returns;
use serde_json::Value;
use std::collections::{BTreeMap, VecDeque};
use terminal::{Workbench, WorkbenchInput};

/// The most events that are played between two copies of the workbench.
const BATCH: u32 = 128;
/// The most attempts to steer one event to the recorded choices.
const ATTEMPTS: u32 = 6;
/// The lab's usual time from `service create` to the first `verify` line, when images are present.
const USUAL_START_MS: u64 = 700;
/// A longer start is not put down to a slow host.
const LONGEST_START_MS: u64 = 2_500;
/// The time from the first `verify` line to the end of the command.
const VERIFIED_MS: u64 = 5_100;
/// The time to reap an ended program on a slow host, and on a quick one.
const REAPED_US: (u64, u64) = (400_000, 10_000);

/// Each host delivers its logs this much later than the host before it.
const LOGS_US: u64 = 4_000;

/// The longest time that a started daemon waits for its node before it answers.
const NODE_WAIT_US: u64 = 20_000_000;
/// The time that a node takes to get ready when it waits for nobody.
const NODE_USUAL_US: u64 = 100_000;

/// Everything that the replay has read ahead in the recording.
#[derive(Clone)]
pub(crate) struct Steering {
    /// The duration of each start of a daemon, in µs and in order, by node.
    starts: BTreeMap<String, VecDeque<u64>>,
    history: History,
    /// The recorded task that was matched with each task of the lab.
    wishes: BTreeMap<TaskId, Shown>,
    timers: Timers,
    usual: Pace,
    /// The machines in the order in which the last command received their logs.
    log_order: Vec<Machine>,
    /// The lab's time at the start of the recording.
    zero: Timestamp,
}

/// The timers that are steered before an event, so that the event need not be played again.
#[derive(Clone)]
struct Timers {
    elections: Elections,
    returns: Returns,
    reconnects: Reconnects,
    losses: Losses,
    host_steps: HostSteps,
}

/// The draws with which an event is played again, by random stream.
#[derive(Clone, Default, PartialEq)]
struct Draws {
    /// The number of ids to skip.
    ids: u32,
    updater: Vec<u64>,
    placed: Vec<u64>,
    scheduler: Vec<u64>,
    slots: Vec<u64>,
}

impl Draws {
    fn play(&self, before: &Workbench, workbench: &mut Workbench, until: Timestamp) {
        *workbench = before.clone();
        let leader = workbench.view().swarm.as_ref().and_then(|swarm| swarm.leader);
        if let Some(leader) = leader {
            for _ in 0..self.ids {
                workbench.lab_mut().stir(leader, "ids");
            }
        }
        let streams = [
            ("updater", &self.updater),
            ("scheduler.placed", &self.placed),
            ("scheduler", &self.scheduler),
            ("scheduler.slots", &self.slots),
        ];
        for (stream, draws) in streams {
            if !draws.is_empty() {
                workbench.lab_mut().steer(leader, stream, draws);
            }
        }
        workbench.step(until);
    }
}

impl Steering {
    /// Reads a whole recording. Starts take `slower_ms` longer where no command tells their pace.
    #[must_use]
    pub(crate) fn new(recording: &Recording, slower_ms: i32) -> Self {
        let mut starts: BTreeMap<String, VecDeque<u64>> = BTreeMap::new();
        for line in &recording.lines {
            let Line::Event { event, node, all, .. } = line else { continue };
            if event == "daemon-up" {
                let took = all.get("after_s").and_then(Value::as_f64).unwrap_or(1.0);
                starts.entry(node.clone()).or_default().push_back(micros(took));
            }
        }
        Self {
            starts,
            history: History::new(recording),
            wishes: BTreeMap::new(),
            timers: Timers {
                elections: Elections::new(recording),
                returns: Returns::new(recording),
                reconnects: Reconnects::new(recording),
                losses: Losses::new(recording),
                host_steps: HostSteps::new(recording),
            },
            usual: Pace { start_us: i64::from(slower_ms) * 1_000, reap_us: None },
            log_order: Vec::new(),
            zero: Timestamp(0),
        }
    }

    /// Notes that the recording starts at `now`.
    pub(crate) const fn begin(&mut self, now: Timestamp) {
        self.zero = now;
    }

    /// Sets the duration of a daemon's next start to the recorded one.
    pub(crate) fn before_start(&mut self, workbench: &mut Workbench, node: &str) {
        if let Some(took) = self.starts.get_mut(node).and_then(VecDeque::pop_front) {
            // Only the host's share is steered: a daemon waits for its node by rule.
            let waited = if took > NODE_WAIT_US { NODE_WAIT_US } else { NODE_USUAL_US };
            let alone = workbench.view().swarm.as_ref().is_some_and(|s| s.leader.is_none());
            let host = (!alone || took > NODE_WAIT_US).then(|| took.saturating_sub(waited));
            workbench.lab_mut().set_daemon_start_us(host);
        }
    }

    /// Steers the orders that a command will show, and the pace of containers while it runs.
    pub(crate) fn before_command(&mut self, workbench: &mut Workbench, step: &Step) {
        orders::steer(workbench, step);
        self.log_order = orders::of_logs(workbench, step);
        if step.cmd.contains("docker service create") && !pace::tells(step) {
            workbench.lab_mut().set_pace(self.first_pace(step));
        }
    }

    /// A first guess of the pace, from the progress display of a new service.
    fn first_pace(&self, step: &Step) -> Pace {
        if !step.cmd.contains("docker service create") {
            return self.usual;
        }
        let start = start_ms(step).filter(|ms| *ms < LONGEST_START_MS);
        let more_ms = start.unwrap_or(0).saturating_sub(USUAL_START_MS);
        // The client sees a program that fails at once as running only if the host reaps it slowly.
        let (slow, quick) = REAPED_US;
        let seen = step.screen.contains("Detected task failure");
        Pace {
            start_us: self.usual.start_us + i64::try_from(more_ms * 1_000).unwrap_or(0),
            reap_us: step.ctrl_c_after_s.map(|_| if seen { slow } else { quick }),
        }
    }

    /// Steers which slot gets which line of the progress display. The command is first tried on a
    /// copy of the workbench, where the lines stand in the order of the slots.
    pub(crate) fn order_bars(
        &self,
        workbench: &mut Workbench,
        step: &Step,
        terminal: &str,
        line: &str,
    ) {
        let recorded = orders::bars(&step.screen);
        if !step.cmd.contains("service create") || recorded.iter().min() == recorded.iter().max() {
            return;
        }
        let (mut copy, mut steering) = (workbench.clone(), self.clone());
        let until = Timestamp(copy.now().0 + step.ms * 1_000);
        copy.input(WorkbenchInput::Line { machine: terminal.to_owned(), line: line.to_owned() });
        while steering.advance(&mut copy, until, &|_| false) {}
        if let Some(order) = orders::of_bars(&recorded, &orders::bars(&copy.screen(terminal))) {
            workbench.set_client_order(order);
        }
    }

    /// Restores the usual pace and order after a command.
    pub(crate) fn after_command(&mut self, workbench: &mut Workbench) {
        workbench.set_client_order(Vec::new());
        workbench.lab_mut().set_pace(self.usual);
    }

    /// Sets the time that the pull of each layer takes from now on.
    pub(crate) fn layer_us(&mut self, workbench: &mut Workbench, us: u64) {
        workbench.lab_mut().set_layer_us(us);
    }

    /// Plays a batch of events with the recorded draws, or fewer if `stop` holds. Returns false
    /// when `until` is reached.
    ///
    /// A copy of the workbench costs more than an event, and few events need one. So the workbench
    /// is copied once, and played forward to the event that went astray.
    pub(crate) fn advance(
        &mut self,
        workbench: &mut Workbench,
        until: Timestamp,
        stop: &dyn Fn(&Workbench) -> bool,
    ) -> bool {
        let start = (workbench.clone(), self.timers.clone());
        for played in 0..BATCH {
            self.set_timers(workbench);
            let waits = self.anything_waits(workbench);
            let from = workbench.lab().trace().position();
            if !workbench.step(until) {
                return false;
            }
            if self.went_astray(workbench, from, waits) {
                (*workbench, self.timers) = start;
                for _ in 0..played {
                    self.set_timers(workbench);
                    workbench.step(until);
                }
                self.set_timers(workbench);
                return self.lead(workbench, until);
            }
            if stop(workbench) {
                break;
            }
        }
        true
    }

    fn set_timers(&mut self, workbench: &mut Workbench) {
        let now = workbench.now().since_us(self.zero) / 1_000;
        self.timers.elections.steer(workbench, now);
        self.timers.returns.steer(workbench, self.zero);
        self.timers.reconnects.steer(workbench, self.zero);
        self.timers.losses.steer(workbench, self.zero);
        self.timers.host_steps.steer(workbench, &self.wishes, self.zero);
        workbench.lab_mut().slow_logs(&|machine| {
            self.log_order.iter().position(|own| *own == machine).unwrap_or(0) as u64 * LOGS_US
        });
    }

    /// Whether other draws would bring the last event nearer to the recording.
    fn went_astray(&mut self, workbench: &Workbench, from: u64, waits: bool) -> bool {
        if workbench.lab().trace().position() == from {
            return false;
        }
        let pass = Pass::read(workbench, from, &self.wishes);
        let draws =
            pass.placed(workbench, &self.wishes).or_else(|| pass.better()).or_else(|| pass.slots());
        (waits && draws.is_some())
            || has_wordy_id(workbench, from)
            || self.update_slots(workbench, from).is_some()
    }

    /// Plays one event again and again, until its choices are the recorded ones or no attempt is
    /// left.
    fn lead(&mut self, workbench: &mut Workbench, until: Timestamp) -> bool {
        let waits = self.anything_waits(workbench);
        let before = workbench.clone();
        let more = workbench.step(until);
        let from = before.lab().trace().position();
        let mut draws = Draws::default();
        while draws.ids < ATTEMPTS && has_wordy_id(workbench, from) {
            draws.ids += 1;
            draws.play(&before, workbench, until);
        }
        for _ in 0..ATTEMPTS {
            let Some(next) = self.update_slots(workbench, from).filter(|n| *n != draws.updater)
            else {
                break;
            };
            draws.updater = next;
            draws.play(&before, workbench, until);
        }
        if !waits {
            return more;
        }
        if let Some(placed) =
            Pass::read(workbench, from, &self.wishes).placed(workbench, &self.wishes)
        {
            draws.placed = placed;
            draws.play(&before, workbench, until);
        }
        for _ in 0..ATTEMPTS {
            let pass = Pass::read(workbench, from, &self.wishes);
            let Some(next) = pass.better().filter(|next| *next != draws.scheduler) else { break };
            draws.scheduler = next;
            draws.play(&before, workbench, until);
        }
        if let Some(slots) = Pass::read(workbench, from, &self.wishes).slots() {
            draws.slots = slots;
            draws.play(&before, workbench, until);
        }
        more
    }

    fn now_ms(&self, workbench: &Workbench) -> i64 {
        i64::try_from(workbench.now().since_us(self.zero) / 1_000).unwrap_or(i64::MAX)
    }

    /// Matches the tasks that have no node yet with recorded ones, and returns whether any has a
    /// match.
    fn anything_waits(&mut self, workbench: &Workbench) -> bool {
        let Some(swarm) = &workbench.view().swarm else { return false };
        let mut any = false;
        for task in &swarm.tasks {
            if task.node_id.is_some() || task.status.state > TaskState::Pending {
                continue;
            }
            if !self.wishes.contains_key(&task.id) {
                let (name, image) = (&task.service_annotations.name, &task.spec.container.image);
                if let Some(shown) =
                    self.history.take(name, task.slot, image, self.now_ms(workbench))
                {
                    self.wishes.insert(task.id, shown);
                }
            }
            any |= self.wishes.contains_key(&task.id);
        }
        any
    }

    /// The draws that make updates take their slots in the recorded order; `None` if they already
    /// do.
    fn update_slots(&mut self, workbench: &Workbench, from: u64) -> Option<Vec<u64>> {
        let swarm = workbench.view().swarm.as_ref()?;
        let mut draws = Vec::new();
        let mut other = false;
        for (_, line) in workbench.lab().trace().since(from) {
            let TraceEvent::Node(Note::Manager(Trace::UpdateSlot {
                service,
                name,
                slot,
                of: from,
                ..
            })) = &line.what
            else {
                continue;
            };
            if from.len() < 2 {
                continue;
            }
            let found = swarm.services.iter().find(|s| s.service.id == *service);
            let image = found.map(|s| s.service.spec.task.container.image.clone());
            let image = image.unwrap_or_default();
            let made = from
                .iter()
                .filter_map(|slot| Some((self.history.made(name, *slot, &image)?, *slot)));
            let wanted = made.min().map_or(*slot, |(_, slot)| slot);
            other |= wanted != *slot;
            let at = from.iter().position(|slot| *slot == wanted).unwrap_or(0);
            draws.push(u64::try_from(at).unwrap_or(0));
        }
        other.then_some(draws)
    }
}

/// The time that a new service took to start, in ms, as far as its progress display tells.
fn start_ms(step: &Step) -> Option<u64> {
    let waited = step.screen.split("verify: Waiting ").nth(1);
    let left = waited.and_then(|rest| rest.split(' ').next()?.parse::<u64>().ok());
    match (left, step.ctrl_c_ms()) {
        // The display counts whole seconds, so a point near the middle of that second is taken.
        (Some(left), Some(pressed)) => (pressed + left * 1_000).checked_sub(VERIFIED_MS + 400),
        _ => step.first_shown("verify: W"),
    }
}

/// Whether the event made a task whose short id has no digit. The yardstick takes such an id for a
/// word, and one id in fifty is like that.
fn has_wordy_id(workbench: &Workbench, from: u64) -> bool {
    workbench.lab().trace().since(from).any(|(_, line)| {
        matches!(&line.what, TraceEvent::Node(Note::Manager(Trace::TaskCreated { task, .. }))
            if !task.short().bytes().any(|b| b.is_ascii_digit()))
    })
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "recorded times are small and not negative"
)]
fn micros(seconds: f64) -> u64 {
    (seconds * 1_000_000.0).round().max(0.0) as u64
}
