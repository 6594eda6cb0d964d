//! Doing a [`Fault`] to the machines.
//!
//! **Left out:** clocks that go wrong; disks that fill up by themselves: one is full or is not.

use crate::decision_log::TraceEvent;
use crate::lab::Lab;
use crate::{Fault, FaultError, Machine};
use api::ContainerStatusWord;
use node::Node;
use sim::{Host, Span};

impl Lab {
    /// Does something to the machines from outside, at once.
    ///
    /// # Errors
    /// When there is nothing to do it to.
    pub fn fault(&mut self, fault: &Fault) -> Result<(), FaultError> {
        self.note(None, TraceEvent::Fault(fault.clone()));
        let result = self.do_fault(fault);
        self.after_change();
        result
    }

    /// Signals the first process of a running container from its machine. False if `pid` is no
    /// such process.
    pub fn signal_process(&mut self, machine: Machine, pid: u32, number: i32) -> bool {
        let now = self.now();
        let sent = self.act(machine, |node, _| node.kernel_mut().signal_process(pid, number, now));
        self.after_change();
        sent == Some(true)
    }

    /// Lets all machines notice that the world around them has changed.
    pub(crate) fn after_change(&mut self) {
        self.check_gossip();
        for machine in self.all() {
            self.drain(machine);
        }
        // a fault may change the links of machines that it does not touch
        self.looked.touch_all();
        self.refresh_view();
    }

    fn named(&self, name: &str) -> Result<Machine, FaultError> {
        self.resolve(name).ok_or_else(|| FaultError::NoSuchMachine(name.to_owned()))
    }

    fn do_fault(&mut self, fault: &Fault) -> Result<(), FaultError> {
        match fault {
            Fault::PowerOff(name) => self.power_off(name),
            Fault::PowerOn(name) => self.power_on(name),
            Fault::Freeze(name) => {
                let machine = self.named(name)?;
                self.change(machine, |node| node.freeze(true))
            }
            Fault::Thaw(name) => {
                let machine = self.named(name)?;
                self.change(machine, |node| node.freeze(false))?;
                for event in self.held.remove(&machine).unwrap_or_default() {
                    self.after(0, event);
                }
                Ok(())
            }
            Fault::Cut(name) => {
                let host = Host(self.named(name)?.0);
                if self.net.is_cut(host) {
                    return Err(FaultError::AlreadySo);
                }
                self.net.cut(host);
                Ok(())
            }
            Fault::Heal(name) => {
                let host = Host(self.named(name)?.0);
                if !self.net.is_cut(host) && self.net.slowness(host) == Span::ZERO {
                    return Err(FaultError::AlreadySo);
                }
                self.net.heal(host);
                self.net.slow(host, Span::ZERO);
                Ok(())
            }
            Fault::Slow(name, ms) => {
                let host = Host(self.named(name)?.0);
                self.net.slow(host, Span::ms(*ms));
                Ok(())
            }
            Fault::Close(name, port) => self.close_port(self.named(name)?, *port),
            Fault::Open(name, port) => self.open_port(self.named(name)?, *port),
            Fault::Split(groups) => self.split(groups),
            Fault::Unsplit => {
                if !self.net.is_split() {
                    return Err(FaultError::AlreadySo);
                }
                self.net.unsplit();
                Ok(())
            }
            Fault::DaemonStop(name) => self.daemon_stop(name),
            Fault::DaemonStart(name) => self.daemon_start(name),
            Fault::DaemonKill(name) => self.daemon_kill(name),
            Fault::KillContainer { service, slot } => self.kill_container(service, *slot),
            Fault::PullFail(image) => {
                self.pull_fails.insert(image.clone());
                Ok(())
            }
            Fault::PullWork(image) => {
                self.pull_fails.remove(image);
                Ok(())
            }
            Fault::RegistryOff => {
                self.registry_off = true;
                Ok(())
            }
            Fault::RegistryOn => {
                self.registry_off = false;
                Ok(())
            }
            Fault::Fill(name) | Fault::Empty(name) => {
                let machine = self.named(name)?;
                let full = matches!(fault, Fault::Fill(_));
                self.change(machine, |node| node.fill_disk(full))
            }
        }
    }

    fn change(
        &mut self,
        machine: Machine,
        change: impl FnOnce(&mut Node) -> bool,
    ) -> Result<(), FaultError> {
        let changed = self.act(machine, |node, _| change(node)) == Some(true);
        if changed { Ok(()) } else { Err(FaultError::AlreadySo) }
    }

    fn split(&mut self, groups: &[Vec<String>]) -> Result<(), FaultError> {
        let mut sides = Vec::new();
        for group in groups {
            let side: Result<Vec<Host>, _> =
                group.iter().map(|name| self.named(name).map(|m| Host(m.0))).collect();
            sides.push(side?);
        }
        let rest: Vec<Host> = self
            .all()
            .map(|m| Host(m.0))
            .filter(|h| sides.iter().all(|side| !side.contains(h)))
            .collect();
        if !rest.is_empty() {
            sides.push(rest);
        }
        self.net.split(&sides);
        Ok(())
    }

    fn power_off(&mut self, name: &str) -> Result<(), FaultError> {
        let machine = self.named(name)?;
        if self.act(machine, |node, cx| node.power_off(cx)) != Some(true) {
            return Err(FaultError::AlreadySo);
        }
        self.held.remove(&machine);
        self.close_all_connections(machine);
        Ok(())
    }

    fn power_on(&mut self, name: &str) -> Result<(), FaultError> {
        let machine = self.named(name)?;
        let on = self.act(machine, |node, cx| node.power_on(cx)) == Some(true);
        if on { Ok(()) } else { Err(FaultError::AlreadySo) }
    }

    /// A machine with a daemon that runs.
    fn with_daemon(&self, name: &str) -> Result<Machine, FaultError> {
        let machine = self.named(name)?;
        let up = self.at(machine).is_some_and(Node::daemon_up);
        if up { Ok(machine) } else { Err(FaultError::AlreadySo) }
    }

    fn daemon_stop(&mut self, name: &str) -> Result<(), FaultError> {
        let machine = self.with_daemon(name)?;
        self.act(machine, |node, cx| node.stop_daemon(cx));
        self.hang_up(machine);
        Ok(())
    }

    fn daemon_kill(&mut self, name: &str) -> Result<(), FaultError> {
        let machine = self.with_daemon(name)?;
        self.act(machine, |node, cx| node.kill_daemon(cx));
        self.hang_up(machine);
        Ok(())
    }

    /// The process is gone: its connections break, and the other ends see it.
    pub(crate) fn hang_up(&mut self, machine: Machine) {
        for other in self.all().filter(|other| *other != machine) {
            if self.at(other).is_some_and(|node| node.agent_via() == Some(machine)) {
                self.act(machine, |node, cx| node.hang_up(cx, other));
            }
        }
        self.close_daemon_connections(machine);
    }

    fn daemon_start(&mut self, name: &str) -> Result<(), FaultError> {
        let machine = self.named(name)?;
        if !self.at(machine).is_some_and(|node| node.is_powered() && !node.engine().is_up()) {
            return Err(FaultError::AlreadySo);
        }
        self.act(machine, |node, cx| node.start_daemon(cx));
        Ok(())
    }

    fn kill_container(&mut self, service: &str, slot: u64) -> Result<(), FaultError> {
        let text = format!("{service}.{slot}");
        let none = || FaultError::NoSuchTask(text.clone());
        let swarm = self.view.swarm.clone().ok_or_else(none)?;
        let found = swarm
            .tasks
            .iter()
            .filter(|t| t.service_annotations.name == service && (slot == 0 || t.slot == slot))
            .filter(|t| t.status.state == api::TaskState::Running)
            .find_map(|t| {
                let container = t.status.container.as_ref()?.id;
                let node = t.node_id?;
                // A machine without power keeps its containers' last state.
                let machine = self.all().find(|m| {
                    self.at(*m).is_some_and(|s| {
                        s.node_id() == Some(node)
                            && s.is_powered()
                            && s.engine().summaries().iter().any(|c| {
                                c.id == container && c.state.status == ContainerStatusWord::Running
                            })
                    })
                })?;
                Some((machine, container))
            });
        let (machine, container) = found.ok_or_else(none)?;
        self.act(machine, |node, cx| node.kill_container(cx, container));
        Ok(())
    }
}
