//! Types commands and keys as the recorder did, presses Ctrl+C, and reads the screens.

use super::{Replay, US};
use crate::replay::compare::{Shown, wrap};
use crate::replay::recording::Step;
use api::Timestamp;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use terminal::{Workbench, WorkbenchInput};

/// How long a command may still run when the next one is due in its terminal.
const PATIENCE_MS: u64 = 3_000;
/// How often Ctrl+C is sent at most, and the pause between two, in ms.
const CTRL_C: (u32, u64) = (5, 3_000);
/// The recorder checks for a due interrupt after each output, and after a silence of this length.
const LOOK_US: u64 = 100_000;
/// An interrupt that is this late is not put off by another look.
const LOOK_MAX_US: u64 = 400_000;
/// The recorder's looks come this much after the machine's own timers.
const LATE_US: u64 = 500;

/// A command that was typed and has not ended.
pub(super) struct Open {
    at: usize,
    pub(super) typed: Timestamp,
    /// The prefixes of ids that were replaced, as pairs of recorded and simulated.
    short: Vec<(String, String)>,
    /// The time of the next Ctrl+C, and how many may still be sent.
    ctrl_c: Option<(Timestamp, u32)>,
    /// The instant at which the recorder notices a due Ctrl+C.
    look: Option<Timestamp>,
    /// The terminal's latest revision, and when it was first seen.
    changed: (u64, Timestamp),
    kill_at: Option<Timestamp>,
    keys: VecDeque<(Timestamp, String)>,
}

impl Replay<'_> {
    pub(super) fn type_command(&mut self, at: usize) {
        let Some(step) = self.steps.get(at).copied() else { return };
        let terminal = self.terminal_for(at, step);
        self.steering.before_command(&mut self.workbench, step);
        self.draw_for(step);
        let translated = self.bindings.translate(&step.cmd, &self.names);
        let command = self.tokens(step, &translated.line);
        if let Some(pace) = self.steering.pace_for(&self.workbench, step, &terminal, &command) {
            self.workbench.lab_mut().set_pace(pace);
        }
        self.steering.order_bars(&mut self.workbench, step, &terminal, &command);
        let now = self.workbench.now();
        let after = |ms: u64| Timestamp(now.0 + ms * US);
        self.open.insert(
            terminal.clone(),
            Open {
                at,
                typed: now,
                short: translated.short,
                ctrl_c: step.ctrl_c_ms().map(|ms| (after(ms), CTRL_C.0)),
                look: None,
                changed: (0, now),
                kill_at: step.killed_ms().map(after),
                keys: step
                    .key_times()
                    .into_iter()
                    .map(|(ms, k)| (after(ms), self.bindings.translate(&k, &self.names).line))
                    .collect(),
            },
        );
        self.workbench.input(WorkbenchInput::Line { machine: terminal, line: command });
        self.collect();
    }

    /// Returns an idle terminal for a step: the node's own, or a second one for a background step.
    fn terminal_for(&mut self, at: usize, step: &Step) -> String {
        if self.beside.contains(&at)
            && let Some(terminal) = self.workbench.open_beside(&step.node)
        {
            let machine = terminal.clone();
            self.workbench.input(WorkbenchInput::Resize { machine, columns: 200, rows: 50 });
            return terminal;
        }
        self.free(&step.node);
        step.node.clone()
    }

    /// Gives a terminal's running command a little more time, and then ends it.
    pub(super) fn free(&mut self, terminal: &str) {
        if self.open.contains_key(terminal) {
            let until = Timestamp(self.workbench.now().0 + PATIENCE_MS * US);
            self.advance_until(until, |replay| !replay.open.contains_key(terminal));
        }
        if self.open.contains_key(terminal) {
            self.give_up(terminal);
        }
    }

    /// Lets time pass, and sends the interrupts and keys that fall due.
    pub(super) fn advance_to(&mut self, until: Timestamp) {
        self.advance_until(until, |_| false);
    }

    pub(super) fn advance_until(&mut self, until: Timestamp, done: impl Fn(&Self) -> bool) {
        loop {
            self.collect();
            if done(self) {
                return;
            }
            let now = self.workbench.now();
            self.look_at_terminals();
            let due = self.open.values().flat_map(due_times).min().filter(|at| *at <= until);
            let stop = due.unwrap_or(until);
            if stop <= now {
                if due.is_none() {
                    return;
                }
                self.prod();
                continue;
            }
            let news = |workbench: &Workbench| {
                self.open.iter().any(|(terminal, open)| {
                    let redrawn = workbench
                        .terminal(terminal)
                        .is_some_and(|view| view.revision != open.changed.0);
                    !workbench.busy(terminal) || (open.ctrl_c.is_some() && redrawn)
                })
            };
            if !self.steering.advance(&mut self.workbench, stop, &news) && due.is_none() {
                self.collect();
                return;
            }
        }
    }

    /// Sets the instant at which each due interrupt is sent. On the real host it reached a polling
    /// client either asleep or during a request. A `^C` left on the recorded screen means asleep.
    fn look_at_terminals(&mut self) {
        let now = self.workbench.now();
        for (terminal, open) in &mut self.open {
            let revision = self.workbench.terminal(terminal).map_or(0, |view| view.revision);
            if open.changed.0 != revision {
                open.changed = (revision, now);
                open.look = None;
            }
            let Some((at, _)) = open.ctrl_c.filter(|(at, _)| *at <= now) else { continue };
            if open.look.is_none() {
                let asleep = self.steps.get(open.at).is_some_and(|s| s.screen.contains("^C"));
                let mut looks = at.since_us(open.changed.1).div_ceil(LOOK_US);
                if asleep == (looks % 2 == 0) && now.since_us(at) < LOOK_MAX_US {
                    looks += 1;
                }
                open.look = Some(Timestamp(open.changed.1.0 + looks * LOOK_US + LATE_US));
            }
        }
    }

    /// Sends the interrupts and keys that are due, and kills the commands whose time is up.
    fn prod(&mut self) {
        let now = self.workbench.now();
        let mut inputs = Vec::new();
        let mut killed = Vec::new();
        for (terminal, open) in &mut self.open {
            let machine = terminal.clone();
            while open.keys.front().is_some_and(|(at, _)| *at <= now) {
                if let Some((_, text)) = open.keys.pop_front() {
                    inputs.extend(keys(&machine, &text));
                }
            }
            if let (Some((_, left)), Some(look)) = (open.ctrl_c, open.look)
                && look <= now
            {
                open.look = None;
                inputs.push(WorkbenchInput::Interrupt { machine: machine.clone() });
                let next = Timestamp(now.0 + CTRL_C.1 * US);
                open.ctrl_c = (left > 1).then_some((next, left - 1));
            }
            if open.kill_at.is_some_and(|at| at <= now) {
                open.kill_at = None;
                killed.push(machine);
            }
        }
        for input in inputs {
            if let WorkbenchInput::Interrupt { machine } = &input {
                let terminal = machine.clone();
                self.workbench.input(input);
                self.drop_line(&terminal);
            } else {
                self.workbench.input(input);
            }
        }
        for terminal in killed {
            self.give_up(&terminal);
        }
    }

    /// Kills a command as the recorder does, and keeps its screen with exit status 137. The shell
    /// and its variables survive, unless the command ignores the interrupt.
    pub(super) fn give_up(&mut self, terminal: &str) {
        if let Some(open) = self.open.remove(terminal)
            && let Some(slot) = self.shown.get_mut(open.at)
        {
            let screen = self.workbench.terminal(terminal).map(last_screen).unwrap_or_default();
            *slot = Some(Shown { screen, exit: 137 });
        }
        self.workbench.input(WorkbenchInput::Interrupt { machine: terminal.to_owned() });
        if self.workbench.busy(terminal) {
            self.workbench.hang_up(terminal);
        }
        self.collect();
    }

    /// Ends the step of an unfinished line (`> `) when Ctrl+C has brought the prompt back.
    fn drop_line(&mut self, terminal: &str) {
        self.collect();
        if self.workbench.busy(terminal) {
            return;
        }
        if let Some(open) = self.open.remove(terminal)
            && let Some(slot) = self.shown.get_mut(open.at)
        {
            *slot = Some(Shown { screen: "> ^C".to_owned(), exit: 130 });
        }
    }

    /// Stores the outputs of the commands that have ended, and binds the values in them.
    pub(super) fn collect(&mut self) {
        for line in self.workbench.take_lines() {
            let Some(open) = self.open.remove(&line.terminal) else { continue };
            self.steering.after_command(&mut self.workbench);
            let Some(step) = self.steps.get(open.at).copied() else { continue };
            self.bind_nodes();
            let printed = self.bindings.read_back(&line.screen, &open.short);
            // A step that was recorded only on a terminal is compared as wrapped rows. Unwrapped
            // lines compare better where a second run has them.
            let rows = step.stdout.is_none();
            let screen = if rows { wrap(&printed) } else { printed };
            let shown = Shown { screen, exit: line.exit };
            if self.yard.agrees(step, &shown) {
                self.bindings.learn(self.yard, &step.screen, &shown.screen);
                if let Some(stdout) = &step.stdout {
                    let both = format!("{stdout}{}", step.stderr.as_deref().unwrap_or_default());
                    self.bindings.learn(self.yard, &both, &shown.screen);
                }
            } else {
                self.bindings.learn_lines(self.yard, &step.screen, &shown.screen);
            }
            if let Some(slot) = self.shown.get_mut(open.at) {
                *slot = Some(shown);
            }
        }
        let _ = self.workbench.take_finished();
        let _ = self.workbench.take_events();
    }
}

/// The indexes of the steps that ran in the background. A record is written when its command ends,
/// so such a step stands behind commands that were typed later on its node.
pub(super) fn beside(steps: &[&Step]) -> BTreeSet<usize> {
    let mut latest: BTreeMap<&str, u64> = BTreeMap::new();
    let mut out = BTreeSet::new();
    for (at, step) in steps.iter().enumerate() {
        let last = latest.entry(&step.node).or_default();
        if *last > step.t {
            out.insert(at);
        }
        *last = step.t.max(*last);
    }
    out
}

fn due_times(open: &Open) -> impl Iterator<Item = Timestamp> {
    let ctrl_c = open.look.or(open.ctrl_c.map(|(at, _)| at));
    let key = open.keys.front().map(|(at, _)| *at);
    [ctrl_c, open.kill_at, key].into_iter().flatten()
}

/// Turns typed text into inputs. Control characters become keys of their own.
fn keys(machine: &str, text: &str) -> Vec<WorkbenchInput> {
    let mut out = Vec::new();
    let machine = machine.to_owned();
    for c in text.chars() {
        out.push(match c {
            '\u{3}' => WorkbenchInput::Interrupt { machine: machine.clone() },
            '\u{4}' => WorkbenchInput::Eof { machine: machine.clone() },
            '\r' | '\n' => WorkbenchInput::Text { machine: machine.clone(), text: "\n".into() },
            c if u32::from(c) < 32 => WorkbenchInput::Key {
                machine: machine.clone(),
                key: terminal::Key::Ctrl(char::from_u32(u32::from(c) + 96).unwrap_or('c')),
            },
            c => WorkbenchInput::Text { machine: machine.clone(), text: c.to_string() },
        });
    }
    out
}

/// The output of the running command so far.
fn last_screen(view: &terminal::TerminalView) -> String {
    let lines = view.blocks.last().map(|block| {
        block.lines.iter().map(|line| line.text.as_str()).collect::<Vec<_>>().join("\n")
    });
    lines.unwrap_or_default()
}
