//! NFS between the machines: whether a client reaches its server, and the files on their way.

use crate::established::Purpose;
use crate::lab::Lab;
use crate::{HostPort, HostServer, Machine, Origin, Verdict};
use api::Protocol;
use engine::Engine;
use engine::nfs::{Client, Mount, Server, Share, Trouble, Version};
use node::Node;
use os::files::Entry;
use support::Rc;

const NFS: u16 = 2049;
const RPCBIND: u16 = 111;
/// mountd draws its port at each start, so only a rule for the whole client lets it through.
const MOUNTD: u16 = 45_817;

impl Lab {
    fn kernel_mut(&mut self, Machine(index): Machine) -> Option<&mut Engine> {
        Some(Rc::make_mut(self.nodes.get_mut(index as usize)?.as_mut()?).kernel_mut())
    }

    /// Changes what a machine exports or mounts.
    pub fn change_nfs<R>(
        &mut self,
        machine: Machine,
        change: impl FnOnce(&mut Engine) -> R,
    ) -> Option<R> {
        self.act(machine, |node, _| change(node.kernel_mut()))
    }

    fn running_server(&self, machine: Machine) -> Option<&Server> {
        self.at(machine)?.engine().nfs().server.as_ref().filter(|server| server.runs)
    }

    /// The rows of [`Self::own_ports`] for a machine's server.
    pub(crate) fn nfs_ports(&self, machine: Machine) -> Vec<HostPort<'static>> {
        let ports = [(RPCBIND, "rpcbind"), (NFS, "nfsd"), (MOUNTD, "rpc.mountd")]
            .map(|(port, name)| HostPort::tcp(port, HostServer::Nfs(name)));
        self.running_server(machine).map(|_| ports.to_vec()).unwrap_or_default()
    }

    fn find_server(&self, from: Machine, host: &str) -> Option<Machine> {
        let host = self.translated(Some(from), host);
        if is_loopback(&host) { Some(from) } else { self.route(Some(from), &host) }
    }

    pub(crate) fn has_working_mount(&self, client: &Node, server: Machine) -> bool {
        client.engine().nfs().mounts.iter().any(|mount| {
            mount.share.is_some()
                && mount.trouble.is_none()
                && self.find_server(client.machine(), &mount.wish.host) == Some(server)
        })
    }

    fn reach_server(&self, from: Machine, host: &str, ports: &[u16]) -> Result<Machine, Trouble> {
        let server = self
            .find_server(from, host)
            .filter(|to| *to == from || self.obstacle(Origin::Machine(from), *to).is_none())
            .ok_or(Trouble::NoRoute)?;
        let is_mounted = || self.at(from).is_some_and(|node| self.has_working_mount(node, server));
        for port in ports.iter().copied() {
            match self.verdict_between(from, server, port, Protocol::Tcp) {
                Verdict::Accept => {}
                _ if port == NFS
                    && self.spares(from, server, NFS, Purpose::Nfs)
                    && is_mounted() => {}
                Verdict::Drop => return Err(Trouble::TimedOut),
                Verdict::Reject => return Err(Trouble::Refused),
            }
        }
        Ok(server)
    }

    /// The server that `showmount` asks.
    ///
    /// # Errors
    /// When its mountd does not answer.
    pub fn ask_mountd(&self, from: Machine, host: &str) -> Result<&Server, Trouble> {
        self.running_server(self.reach_server(from, host, &[RPCBIND, MOUNTD])?)
            .ok_or(Trouble::Refused)
    }

    /// Brings each mount's changes to its server, and then each server's folders to its clients.
    pub fn share_folders(&mut self) {
        // A machine that is acting is not in the lab. Its changes travel when it is back.
        if self.nodes.iter().any(Option::is_none) {
            return;
        }
        let mut mounts = Vec::new();
        for node in self.nodes().filter(|node| self.is_on(node.machine())) {
            mounts.extend(
                node.engine().nfs().mounts.iter().map(|mount| (node.machine(), mount.clone())),
            );
        }
        for (client, mount) in &mounts {
            let own = self.at(*client).and_then(|node| node.engine().folder(&mount.wish.place));
            let change = mount.share.as_ref().map(|share| &share.folder).zip(own.as_ref());
            if change.is_some_and(|(base, own)| base != own) {
                let _heard_below = self.call_server(*client, mount, change);
            }
        }
        for (client, mount) in &mounts {
            let (answer, now) = (self.call_server(*client, mount, None), self.now);
            if let Some(kernel) = self.kernel_mut(*client) {
                kernel.hear_server(&mount.wish.place, answer, now);
            }
        }
    }

    fn call_server(
        &mut self,
        from: Machine,
        mount: &Mount,
        change: Option<(&Entry, &Entry)>,
    ) -> Result<Share, Trouble> {
        let wish = &mount.wish;
        let asks_mountd = wish.options.version == Version::Three && mount.share.is_none();
        let server = self.reach_server(
            from,
            &wish.host,
            if asks_mountd { &[RPCBIND, MOUNTD, NFS] } else { &[NFS] },
        )?;
        let own = self.config_of(from).ok_or(Trouble::NoRoute)?;
        let (name, address) = if is_loopback(&wish.host) {
            ("localhost", "127.0.0.1")
        } else {
            (&*own.name, &*own.ip)
        };
        let client = Client {
            name: name.to_owned(),
            address: address.to_owned(),
            is_server: server == from,
        };
        self.kernel_mut(server).ok_or(Trouble::NoRoute)?.serve_nfs(&client, wish, change)
    }
}

fn is_loopback(host: &str) -> bool {
    matches!(host, "localhost" | "127.0.0.1")
}
