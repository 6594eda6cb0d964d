//! What a replay of a recording does at a workbench and no person can: the one door for all of it.
//!
//! Nothing done here is in the log of inputs.

use crate::Workbench;
use crate::terminal::Terminal;
use crate::workbench::BESIDE;
use lab::{Lab, Machine};

impl Workbench {
    /// The lab, to answer its draws (see `steer` in crate `lab`).
    pub fn lab_mut(&mut self) -> &mut Lab {
        &mut self.lab
    }

    /// The order of chance in which the next docker commands go through names.
    pub fn set_client_order(&mut self, names: Vec<String>) {
        self.client_order = names;
    }

    /// Another terminal on a machine: what one person typed into several at once. Its name
    /// (`node1#2`) stands for it wherever a machine's does.
    pub fn open_beside(&mut self, machine: &str) -> Option<String> {
        let at = self.lab.machine(machine)?;
        let used = self.terminals.keys().filter(|key| key.0 % BESIDE == at.0).count();
        let key = Machine(at.0 + BESIDE * u32::try_from(used).ok()?);
        self.terminals.insert(key, Terminal::new(at));
        self.open_session(key, at);
        self.drive();
        Some(self.name(key))
    }

    /// Kills everything in a terminal, and leaves it as after a login.
    pub fn hang_up(&mut self, terminal: &str) {
        let Some(key) = self.seat(terminal) else { return };
        self.close_terminal(key);
        let Some(open) = self.terminals.get_mut(&key) else { return };
        let at = open.machine;
        (open.reading, open.raw, open.full, open.view.screen) = (None, None, None, None);
        if !open.off {
            self.open_session(key, at);
        }
        self.drive();
    }
}
