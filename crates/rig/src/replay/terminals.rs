//! The recorder's hands: it types commands and keys, presses Ctrl+C, and reads the screens.

use super::{Replay, US};
use crate::replay::compare::{Shown, wrap};
use crate::replay::recording::Step;
use api::Timestamp;
use shell::{Desk, DeskInput};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A command may run so much longer than the recorded one before the next is typed into the same
/// terminal all the same.
const PATIENCE_MS: u64 = 3_000;
/// Times Ctrl-C is sent, and the pause between two.
const CTRL_C: (u32, u64) = (5, 3_000);
/// The recorder looks whether something is due after each output, and after so long a silence.
const LOOK_US: u64 = 100_000;
/// It is not put off for longer.
const LOOK_MOST_US: u64 = 400_000;
/// How much later than the machine's own clocks it does.
const LATE_US: u64 = 500;

/// A command that was typed and has not come back.
pub(super) struct Open {
    at: usize,
    pub(super) typed: Timestamp,
    /// Prefixes that were typed otherwise: (recorded, simulated).
    short: Vec<(String, String)>,
    /// When Ctrl-C is due next, and how often it still may be sent.
    ctrl_c: Option<(Timestamp, u32)>,
    /// The recorder's next look, once it is due.
    look: Option<Timestamp>,
    /// The terminal's last change.
    changed: (u64, Timestamp),
    kill_at: Option<Timestamp>,
    keys: VecDeque<(Timestamp, String)>,
}

impl Replay<'_> {
    pub(super) fn type_command(&mut self, at: usize) {
        let Some(step) = self.steps.get(at).copied() else { return };
        let terminal = self.terminal_for(at, step);
        self.steering.before_command(&mut self.desk, step);
        self.draw_for(step);
        let translated = self.bindings.translate(&step.cmd, &self.names);
        let command = self.tokens(step, &translated.line);
        if let Some(pace) = self.steering.pace_for(&self.desk, step, &terminal, &command) {
            self.desk.lab_mut().set_pace(pace);
        }
        self.steering.order_bars(&mut self.desk, step, &terminal, &command);
        let now = self.desk.now();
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
        self.desk.input(DeskInput::Line { machine: terminal, line: command });
        self.collect();
    }

    /// The terminal that a step is typed into, free.
    fn terminal_for(&mut self, at: usize, step: &Step) -> String {
        if self.beside.contains(&at)
            && let Some(terminal) = self.desk.open_beside(&step.node)
        {
            let machine = terminal.clone();
            self.desk.input(DeskInput::Resize { machine, columns: 200, rows: 50 });
            return terminal;
        }
        self.free(&step.node);
        step.node.clone()
    }

    /// A terminal's last command gets a little more time, then it is ended.
    pub(super) fn free(&mut self, terminal: &str) {
        if self.open.contains_key(terminal) {
            let until = Timestamp(self.desk.now().0 + PATIENCE_MS * US);
            self.advance_until(until, |replay| !replay.open.contains_key(terminal));
        }
        if self.open.contains_key(terminal) {
            self.give_up(terminal);
        }
    }

    /// Lets time pass, with interrupts and keys on the way.
    pub(super) fn advance_to(&mut self, until: Timestamp) {
        self.advance_until(until, |_| false);
    }

    pub(super) fn advance_until(&mut self, until: Timestamp, done: impl Fn(&Self) -> bool) {
        loop {
            self.collect();
            if done(self) {
                return;
            }
            let now = self.desk.now();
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
            let news = |desk: &Desk| {
                self.open.iter().any(|(terminal, open)| {
                    let redrawn =
                        desk.terminal(terminal).is_some_and(|view| view.revision != open.changed.0);
                    !desk.busy(terminal) || (open.ctrl_c.is_some() && redrawn)
                })
            };
            if !self.steering.advance(&mut self.desk, stop, &news) && due.is_none() {
                self.collect();
                return;
            }
        }
    }

    /// When the recorder sees that an interrupt is due. A client that polls is met while it
    /// sleeps or while it asks: which, is the host's timing, and shows in what the terminal kept
    /// of the echo.
    fn look_at_terminals(&mut self) {
        let now = self.desk.now();
        for (terminal, open) in &mut self.open {
            let revision = self.desk.terminal(terminal).map_or(0, |view| view.revision);
            if open.changed.0 != revision {
                open.changed = (revision, now);
                open.look = None;
            }
            let Some((at, _)) = open.ctrl_c.filter(|(at, _)| *at <= now) else { continue };
            if open.look.is_none() {
                let asleep = self.steps.get(open.at).is_some_and(|s| s.screen.contains("^C"));
                let mut looks = at.since_us(open.changed.1).div_ceil(LOOK_US);
                if asleep == (looks % 2 == 0) && now.since_us(at) < LOOK_MOST_US {
                    looks += 1;
                }
                open.look = Some(Timestamp(open.changed.1.0 + looks * LOOK_US + LATE_US));
            }
        }
    }

    /// Interrupts and keys that are due.
    fn prod(&mut self) {
        let now = self.desk.now();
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
                inputs.push(DeskInput::Interrupt { machine: machine.clone() });
                let next = Timestamp(now.0 + CTRL_C.1 * US);
                open.ctrl_c = (left > 1).then_some((next, left - 1));
            }
            if open.kill_at.is_some_and(|at| at <= now) {
                open.kill_at = None;
                killed.push(machine);
            }
        }
        for input in inputs {
            if let DeskInput::Interrupt { machine } = &input {
                let terminal = machine.clone();
                self.desk.input(input);
                self.drop_line(&terminal);
            } else {
                self.desk.input(input);
            }
        }
        for terminal in killed {
            self.give_up(&terminal);
        }
    }

    /// The recorder ends a command: its screen so far, exit 137. The shell and its variables stay,
    /// unless the command does not let go.
    pub(super) fn give_up(&mut self, terminal: &str) {
        if let Some(open) = self.open.remove(terminal)
            && let Some(slot) = self.shown.get_mut(open.at)
        {
            let screen = self.desk.terminal(terminal).map(last_screen).unwrap_or_default();
            *slot = Some(Shown { screen, exit: 137 });
        }
        self.desk.input(DeskInput::Interrupt { machine: terminal.to_owned() });
        if self.desk.busy(terminal) {
            self.desk.hang_up(terminal);
        }
        self.collect();
    }

    /// A line that was never finished (`> `) ends when Ctrl-C brings the prompt back.
    fn drop_line(&mut self, terminal: &str) {
        self.collect();
        if self.desk.busy(terminal) {
            return;
        }
        if let Some(open) = self.open.remove(terminal)
            && let Some(slot) = self.shown.get_mut(open.at)
        {
            *slot = Some(Shown { screen: "> ^C".to_owned(), exit: 130 });
        }
    }

    /// Lines that ended.
    pub(super) fn collect(&mut self) {
        for line in self.desk.take_lines() {
            let Some(open) = self.open.remove(&line.terminal) else { continue };
            self.steering.after_command(&mut self.desk);
            let Some(step) = self.steps.get(open.at).copied() else { continue };
            self.bind_nodes();
            let printed = self.bindings.read_back(&line.screen, &open.short);
            // recorded on a terminal only: its rows; else also as lines, which compare better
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
        let _ = self.desk.take_finished();
        let _ = self.desk.take_events();
    }
}

/// Steps in the background: a record stands where its command ended, so behind such as were typed
/// later on its node.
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

/// Typed text as inputs: control characters are keys of their own.
fn keys(machine: &str, text: &str) -> Vec<DeskInput> {
    let mut out = Vec::new();
    let machine = machine.to_owned();
    for c in text.chars() {
        out.push(match c {
            '\u{3}' => DeskInput::Interrupt { machine: machine.clone() },
            '\u{4}' => DeskInput::Eof { machine: machine.clone() },
            '\r' | '\n' => DeskInput::Text { machine: machine.clone(), text: "\n".into() },
            c if u32::from(c) < 32 => DeskInput::Key {
                machine: machine.clone(),
                key: shell::Key::Ctrl(char::from_u32(u32::from(c) + 96).unwrap_or('c')),
            },
            c => DeskInput::Text { machine: machine.clone(), text: c.to_string() },
        });
    }
    out
}

/// What the command that runs has shown so far.
fn last_screen(view: &shell::TerminalView) -> String {
    let lines = view.blocks.last().map(|block| {
        block.lines.iter().map(|line| line.text.as_str()).collect::<Vec<_>>().join("\n")
    });
    lines.unwrap_or_default()
}
