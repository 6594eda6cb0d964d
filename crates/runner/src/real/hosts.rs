//! The real machines behind a lesson's names and addresses. Lines are translated on their way out
//! and answers on their way back, so the player hears only the lesson's words.

use super::link::Job;
use super::{Options, given};
use anyhow::{Context, Result, bail, ensure};
use lab::{LabConfig, MachineConfig};
use locale::say;

/// Prints the host name, the first address, the daemon's socket and the missing programs.
const INTRODUCE: &str = r#"echo "$(uname -n)"
echo "$(ip -4 -o addr show scope global | awk '$2 !~ /^(docker|br-)/ { print $4; exit }')"
echo "${DOCKER_HOST:-$(docker context inspect -f '{{.Endpoints.docker.Host}}')}"
echo $(for p in docker curl timeout base64 readlink ip awk; do
  command -v $p >/dev/null || echo $p; done)"#;

/// One machine.
pub(super) struct Host {
    /// Its name in the lesson.
    pub(super) name: String,
    /// Its address in the lesson.
    pub(super) ip: String,
    /// The value of `{machine}`.
    pub(super) target: String,
    /// Its real address.
    pub(super) address: String,
    /// The path of its daemon's socket.
    pub(super) socket: String,
    hostname: String,
    command: String,
}

impl Host {
    fn meet(machine: &MachineConfig, options: &Options) -> Result<Self> {
        let name = &machine.name;
        let command = options.command(name)?;
        let said = Job::start(&command, INTRODUCE, 30)?.output()?;
        let [.., hostname, address, socket, missing] = said.as_slice() else {
            bail!(say!("enxame.real.odd-answer", answer = said.join(" ")))
        };
        ensure!(missing.is_empty(), say!("enxame.real.missing-tools", missing));
        let socket =
            socket.strip_prefix("unix://").with_context(|| say!("enxame.real.remote-daemon"))?;
        let address = given(&options.address, name).or(address.split('/').next());
        let address = address.filter(|text| text.parse::<std::net::Ipv4Addr>().is_ok());
        let address = address.with_context(|| say!("enxame.real.no-address", name))?;
        Ok(Self {
            name: name.clone(),
            ip: machine.ip.clone(),
            target: options.target(name).to_owned(),
            address: address.to_owned(),
            socket: socket.to_owned(),
            hostname: hostname.clone(),
            command,
        })
    }

    pub(super) fn start(&self, script: &str, seconds: u64) -> Result<Job> {
        Job::start(&self.command, script, seconds)
    }

    pub(super) fn run(&self, script: &str, seconds: u64) -> Result<Vec<String>> {
        self.start(script, seconds)?.output().with_context(|| self.name.clone())
    }

    /// Runs commands that must all succeed.
    pub(super) fn must(&self, script: &str) -> Result<()> {
        let mut said = self.run(&format!("(set -e\n{script}\n) 2>&1\necho $?"), 120)?;
        ensure!(said.pop().as_deref() == Some("0"), "{}: {}", self.name, said.join("\n"));
        Ok(())
    }
}

/// The machines in the lesson's order.
pub(super) struct Hosts(pub(super) Vec<Host>);

impl Hosts {
    /// Asks each machine who it is. `text` is the lesson's.
    pub(super) fn meet(lab: &LabConfig, text: &str, options: &Options) -> Result<Self> {
        let mut all: Vec<Host> = Vec::new();
        for machine in &lab.machines {
            let name = &machine.name;
            let host = Host::meet(machine, options).with_context(|| name.clone())?;
            let Host { hostname, address, .. } = &host;
            for other in &all {
                ensure!(
                    other.hostname != *hostname,
                    say!("enxame.real.same-hostname", name, hostname, other = other.name)
                );
                ensure!(
                    other.address != *address,
                    say!("enxame.real.same-address", name, address, other = other.name)
                );
            }
            let mut words = text.split(|c| !in_word(c)).chain(["manager", "worker", "swarm"]);
            ensure!(
                lab.machines.iter().any(|m| m.name == *hostname) || !words.any(|w| w == hostname),
                say!("enxame.real.ambiguous-hostname", name, hostname)
            );
            all.push(host);
        }
        Ok(Self(all))
    }

    /// A machine and its place, by its name in the lesson.
    pub(super) fn find(&self, name: &str) -> Result<(usize, &Host)> {
        let found = self.0.iter().enumerate().find(|(_, host)| host.name == name);
        found.with_context(|| say!("enxame.real.unknown-machine", name))
    }

    /// A text of the lesson with the real names and addresses.
    pub(super) fn outward(&self, text: &str) -> String {
        let pairs = self.0.iter().flat_map(|h| [(&h.name, &h.hostname), (&h.ip, &h.address)]);
        replace_words(text, pairs.collect())
    }

    /// A text of a machine with the lesson's names and addresses.
    pub(super) fn inward(&self, text: &str) -> String {
        let pairs = self.0.iter().flat_map(|h| [(&h.hostname, &h.name), (&h.address, &h.ip)]);
        replace_words(text, pairs.collect())
    }
}

fn in_word(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '-' | '_')
}

/// Replaces whole words in one pass: one machine's real address may be another's in the lesson.
fn replace_words(text: &str, mut pairs: Vec<(&String, &String)>) -> String {
    pairs.retain(|(from, to)| from != to && !from.is_empty());
    if pairs.is_empty() {
        return text.to_owned();
    }
    let (mut out, mut rest) = (String::new(), text.chars());
    loop {
        let found = pairs.iter().filter(|_| !out.ends_with(in_word)).find_map(|(from, to)| {
            let after = rest.as_str().strip_prefix(from.as_str())?;
            (!after.starts_with(in_word)).then_some((to, after))
        });
        if let Some((to, after)) = found {
            out.push_str(to);
            rest = after.chars();
        }
        let Some(c) = rest.next() else { return out };
        out.push(c);
    }
}
