//! Replays what the recorder did beside its commands: machines, set-ups and faults.

use super::{Replay, US};
use crate::replay::recording::{Recording, Setup};
use api::Timestamp;
use lab::{Fault, LabConfig, MachineConfig};
use serde_json::Value;
use std::collections::BTreeSet;
use terminal::WorkbenchInput;

/// The longest time that a command of a set-up may take.
const SETUP_MS: u64 = 120_000;

pub(super) fn config(recording: &Recording, seed: u64) -> LabConfig {
    let machines = recording
        .topology
        .iter()
        .map(|host| MachineConfig {
            name: host.node.clone(),
            ip: host.ip.clone(),
            hardware: lab::Hardware::default(),
            extra_ips: host
                .extra
                .iter()
                .zip(1..)
                .filter_map(|(extra, k): (&Value, u32)| {
                    let text = extra.as_str().or_else(|| extra.get("ip").and_then(Value::as_str));
                    let pair = extra.as_array().and_then(|a| {
                        Some((a.first()?.as_str()?.to_owned(), a.get(1)?.as_str()?.to_owned()))
                    });
                    let bare = |ip: &str| ip.split('/').next().unwrap_or_default().to_owned();
                    match (pair, text) {
                        (Some((name, ip)), _) => Some((name, bare(&ip))),
                        (None, Some(ip)) => Some((format!("eth{k}"), bare(ip))),
                        (None, None) => None,
                    }
                })
                .collect(),
        })
        .collect();
    LabConfig { seed, machines, nameless: true, ..LabConfig::default() }
}

impl Replay<'_> {
    pub(super) fn set_up(&mut self, setup: &Setup) {
        for (node, files) in &setup.files {
            for (path, content) in files {
                self.workbench.input(WorkbenchInput::PutFile {
                    machine: node.clone(),
                    path: path.clone(),
                    content: content.clone().into_bytes(),
                });
            }
        }
        if let Some(swarm) = &setup.swarm {
            self.steer_root(self.workbench.now().since_us(self.zero) / US);
            self.set_up_swarm(&swarm.managers, &swarm.workers);
        }
        let hosts: Vec<String> = self.recording.topology.iter().map(|h| h.node.clone()).collect();
        for image in &setup.images {
            for node in &hosts {
                self.unrecorded(node, format!("docker pull -q {image}"));
            }
        }
        if setup.pull_layer_ms > 0 {
            self.steering.layer_us(&mut self.workbench, setup.pull_layer_ms * US);
        }
        self.set_up_commands(&setup.run);
        self.advance_to(Timestamp(self.workbench.now().0 + setup.then_ms * US));
    }

    fn set_up_swarm(&mut self, managers: &[String], workers: &[String]) {
        let Some(first) = managers.first() else { return };
        let ip = |name: &str| {
            let host = self.recording.topology.iter().find(|h| h.node == name);
            host.map(|h| h.ip.clone()).unwrap_or_default()
        };
        let address = ip(first);
        let t = self.workbench.now().since_us(self.zero) / US;
        self.steer_node(first, t, true);
        self.unrecorded(first, format!("docker swarm init --advertise-addr {address}"));
        let cluster = self.workbench.view().swarm.as_ref().and_then(|s| s.cluster.clone());
        let Some(cluster) = cluster else { return };
        let joins = managers
            .iter()
            .skip(1)
            .map(|m| (m, &cluster.manager_token))
            .chain(workers.iter().map(|w| (w, &cluster.worker_token)));
        for (node, token) in joins {
            self.steer_node(node, t, false);
            let line = format!("docker swarm join --token {token} {address}:2377");
            self.unrecorded(node, line);
        }
        self.advance_to(Timestamp(self.workbench.now().0 + 3_000 * US));
    }

    /// Runs the commands of a set-up. Their objects get the ids that later steps reveal.
    fn set_up_commands(&mut self, run: &[(String, String)]) {
        let mut counted = BTreeSet::new();
        for (node, command) in run {
            if let Some(kind) = self.ids.kind_of(command).map(str::to_owned) {
                if counted.insert(kind.clone()) {
                    let all = if kind == "container" { " -a" } else { "" };

                    self.unrecorded(node, format!("docker {kind} ls -q{all}"));
                    let ids = self.workbench.screen(node);
                    self.ids.there_are(&kind, &ids.lines().collect::<Vec<_>>());
                }
                let draws = self.ids.draws_for(command);
                if kind == "container" {
                    let machine = self.workbench.view().machine(node).map(|m| m.machine);
                    let stream = format!("engine/{node}/ids");
                    if machine.is_some() {
                        self.workbench.lab_mut().steer(machine, &stream, &draws);
                    }
                } else {
                    self.steer_ids(&draws);
                }
            }
            self.unrecorded(node, command.clone());
        }
    }

    pub(super) fn preload(&mut self, images: &[String]) {
        for host in &self.recording.topology {
            let machine = self.workbench.view().machine(&host.node).map(|m| m.machine);
            for image in images {
                if let Some(machine) = machine {
                    self.workbench.lab_mut().preload(machine, image);
                }
            }
        }
    }

    /// Runs a command whose output is not compared.
    fn unrecorded(&mut self, node: &str, line: String) {
        self.free(node);
        self.workbench.input(WorkbenchInput::Line { machine: node.to_owned(), line });
        let until = Timestamp(self.workbench.now().0 + SETUP_MS * US);
        while self.workbench.busy(node) {
            if !self
                .steering
                .advance(&mut self.workbench, until, &|workbench| !workbench.busy(node))
            {
                break;
            }
        }
        self.collect();
    }

    pub(super) fn event(&mut self, event: &str, node: &str, all: &Value) {
        let name = node.to_owned();
        let fault = match event {
            "daemon-kill" => {
                let signal = all.get("signal").and_then(Value::as_str).unwrap_or("KILL");
                if signal == "TERM" { Fault::DaemonStop(name) } else { Fault::DaemonKill(name) }
            }
            "daemon-restart" => {
                // If the daemon cannot be stopped, the later steps show the difference.
                self.fault(Fault::DaemonStop(name.clone()));
                Fault::DaemonStart(name)
            }
            "daemon-start" => {
                self.steering.before_start(&mut self.workbench, &name);
                Fault::DaemonStart(name)
            }
            "link-down" => Fault::Cut(name),
            "link-up" => Fault::Heal(name),
            "poweroff" => Fault::PowerOff(name),
            "poweron" => {
                self.steering.before_start(&mut self.workbench, &name);
                Fault::PowerOn(name)
            }
            "registry-off" => Fault::RegistryOff,
            "cleanup" => {
                let line = "docker service rm $(docker service ls -q)".to_owned();
                self.unrecorded(node, line);
                return;
            }
            _ => return,
        };
        self.fault(fault);
    }

    fn fault(&mut self, fault: Fault) {
        self.workbench.input(WorkbenchInput::Fault(fault));
        self.collect();
    }
}
