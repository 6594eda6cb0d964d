//! The commands that make a swarm: they carry the author's addresses and tokens.

use super::words::{docker, has_option, is_address, split, with_option};
use super::{Quoted, Translator, Typed, manager};
use api::{LocalNodeState, NodeRole};
use terminal::Workbench;

/// Finds the machine that is to join. If it is in the swarm already, these lines take it out.
fn make_room(
    quoted: &Quoted,
    machine: &mut String,
    leader: &str,
    workbench: &Workbench,
) -> Vec<Typed> {
    let view = workbench.view();
    let member = |name: &str| view.machine(name).filter(|m| m.swarm != LocalNodeState::Inactive);
    if member(machine).is_some() && (quoted.machine.is_empty() || machine == leader) {
        let free = view.machines.iter().find(|m| m.swarm == LocalNodeState::Inactive);
        if let Some(next) = free.or(view.machines.last()) {
            machine.clone_from(&next.name);
        }
    }
    let Some(member) = member(machine).filter(|m| m.name != leader) else { return Vec::new() };
    let mut lines = Vec::new();
    if member.role == Some(NodeRole::Manager) {
        lines.push((leader.to_owned(), format!("docker node demote {machine} && sleep 5")));
    }
    lines.push((machine.clone(), "docker swarm leave --force".to_owned()));
    // two nodes of one name would make that name ambiguous
    lines.push((leader.to_owned(), format!("docker node rm --force {machine}")));
    lines
}

impl Translator {
    /// `swarm init` with this machine's address. On a machine that is in a swarm the page begins a
    /// new cluster, so all machines leave the old one.
    pub(super) fn init(
        &mut self,
        quoted: &Quoted,
        machine: &str,
        workbench: &Workbench,
        before: &mut Vec<Typed>,
    ) -> String {
        let asks = quoted.fails() || has_option(&quoted.run, "--help");
        let Some(here) = workbench.view().machine(machine).filter(|_| !asks) else {
            return quoted.run.clone();
        };
        if self.expects_failure {
            return self.own_addresses(&quoted.run, &here.ip);
        }
        if here.swarm != LocalNodeState::Inactive && !has_option(&quoted.run, "--force-new-cluster")
        {
            let all = workbench.view().machines.iter().rev();
            let members = all.filter(|m| m.powered && m.swarm != LocalNodeState::Inactive);
            before.extend(members.map(|m| (m.name.clone(), "docker swarm leave --force".into())));
        }
        (self.joins, self.manager_next) = (false, false);
        let text = self.own_addresses(&quoted.run, &here.ip);
        if has_option(&text, "--advertise-addr") {
            return text;
        }
        with_option(&text, &format!("--advertise-addr {}", here.ip))
    }

    /// The command on one line, with `ip` in the options that name the machine itself.
    fn own_addresses(&mut self, command: &str, ip: &str) -> String {
        let command = command.replace("-addr=", "-addr ");
        let mut out: Vec<&str> = Vec::new();
        for word in split(&command) {
            let host = word.split(':').next().unwrap_or(word);
            let works = matches!(word, "eth0" | "$(hostname -i)") || host == "0.0.0.0";
            let own = out.last().is_some_and(|option| option.ends_with("-addr")) && !works;
            if own && is_address(host) {
                self.addresses.insert(host.to_owned(), ip.to_owned());
            }
            out.push(if own { ip } else { word });
        }
        out.join(" ")
    }

    /// `swarm join` with this swarm's token and address.
    pub(super) fn join(
        &mut self,
        quoted: &Quoted,
        machine: &mut String,
        workbench: &Workbench,
        before: &mut Vec<Typed>,
    ) -> String {
        let view = workbench.view();
        let cluster = view.swarm.as_ref().and_then(|swarm| swarm.cluster.as_ref());
        let known = cluster.zip(manager(workbench)).filter(|_| has_option(&quoted.run, "--token"));
        let Some((cluster, leader)) = known else { return quoted.run.clone() };
        self.joins = true;
        if !self.is_refused(quoted) {
            before.extend(make_room(quoted, machine, &leader.name, workbench));
        }
        let ip = view.machine(machine).map_or("", |m| &m.ip);
        let text = self.own_addresses(&quoted.run.replace("--token=", "--token "), ip);
        let target = format!("{}:2377", leader.ip);
        let mut out: Vec<&str> = Vec::new();
        for word in split(&text) {
            let last = out.last().copied().unwrap_or_default();
            if last == "--token" && !self.is_refused(quoted) {
                let manages = self.is_for_managers(word, &quoted.shows);
                out.push(if manages { &cluster.manager_token } else { &cluster.worker_token });
            } else if !out.contains(&"join") || last.starts_with('-') || word.starts_with('-') {
                out.push(word);
            } else if let Some((theirs, _)) = word.split_once(':') {
                self.addresses.insert(theirs.to_owned(), leader.ip.clone());
            }
        }
        out.push(&target);
        out.join(" ")
    }

    /// The answer says the role, or the output that showed the token, or the token's placeholder.
    fn is_for_managers(&self, token: &str, shows: &str) -> bool {
        let above = self.shown.iter().rev().skip_while(|line| !line.contains(token));
        let told = above.take(5).find(|line| line.contains("To add a")).map_or("", String::as_str);
        let role = [shows, told, &token.to_ascii_lowercase()].into_iter().find_map(|text| {
            let manages = text.contains("manager");
            (manages || text.contains("worker")).then_some(manages)
        });
        role.unwrap_or(self.manager_next)
    }

    /// Joins the nodes that a command names or lists, where the page only says "paste the command".
    pub(super) fn missing_nodes(
        &self,
        command: &str,
        shows: &str,
        workbench: &Workbench,
    ) -> Vec<Typed> {
        let cluster = workbench.view().swarm.as_ref().and_then(|swarm| swarm.cluster.as_ref());
        let wanted = !self.joins && matches!(docker(command), Some(("node", _)));
        let Some((cluster, leader)) = cluster.zip(manager(workbench)).filter(|_| wanted) else {
            return Vec::new();
        };
        let listed = shows.lines().filter(|line| line.contains(" Ready ")).count();
        let join = format!("docker swarm join --token {} {}:2377", cluster.worker_token, leader.ip);
        let all = workbench.view().machines.iter().enumerate();
        all.filter(|(k, m)| *k < listed || split(command).contains(&m.name.as_str()))
            .filter(|(_, m)| m.swarm == LocalNodeState::Inactive)
            .map(|(_, m)| (m.name.clone(), join.clone()))
            .collect()
    }
}
