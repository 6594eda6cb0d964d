//! The packages of NFS on a machine, its server's unit, `exportfs` and `showmount`.
//!
//! **Left out:** exports on the command line; the time that `showmount` takes to give up.

pub(crate) mod mount;

use super::{Start, done, failed, has, lacking};
use crate::desk::Desk;
use crate::session::At;
use crate::world::{self, Machine};
use lab::Printed;
use lab::nfs::{Export, Exports, Nfs, Server, Trouble};
use os::getopt::Args;
use os::options;

const CLIENT: [&str; 2] = ["nfs-common", "nfs-client"];
const SERVER: [&str; 2] = ["nfs-kernel-server", "nfs-server"];
const EXPORTS: &str = "/etc/exports";
const NO_EXPORTS: &str = "# The folders that other machines may mount. See exports(5).\n\
                          # /srv/files  192.168.0.0/24(rw,sync,no_subtree_check)\n";

fn listed(export: &Export, with_options: bool) -> String {
    let Export { path, client, .. } = export;
    let client = if client == "*" { "<world>" } else { client };
    let options = if with_options { format!("({})", export.options()) } else { String::new() };
    let gap = if path.len() > 14 { "\n\t\t" } else { "\t" };
    format!("{path:<14}{gap}{client}{options}\n")
}

impl Desk {
    pub(super) fn nfs_of(&self, on: Machine) -> Nfs {
        self.lab.at(on).map(|node| node.engine().nfs().clone()).unwrap_or_default()
    }

    fn resolves(&self, on: Machine, host: &str) -> bool {
        let host = self.lab.translated(Some(on), host);
        host == "localhost"
            || host.parse::<std::net::Ipv4Addr>().is_ok()
            || self.lab.route(Some(on), &host).is_some()
    }

    fn read_exports(&self, on: Machine) -> Exports {
        let resolves = |host: &str| self.resolves(on, host);
        self.lab.at(on).map(|node| node.engine().read_exports(&resolves)).unwrap_or_default()
    }

    /// `apt` and `dpkg`. The packages of NFS are the only ones that a machine can get.
    pub(super) fn apt(&mut self, at: At, on: Machine, argv: &[String]) -> Start {
        let nfs = self.nfs_of(on);
        let is_there = |name: &str| {
            has(name)
                || CLIENT.contains(&name) && nfs.has_client
                || SERVER.contains(&name) && nfs.server.is_some()
        };
        let (printed, new) = world::packages::on_machine(
            argv,
            self.lab.config().release,
            &is_there,
            &[CLIENT, SERVER].concat(),
        );
        if !new.is_empty() {
            self.lab.change_nfs(on, |kernel| kernel.nfs_mut().has_client = true);
            self.count_as_change(at);
        }
        if new.iter().any(|name| SERVER.contains(name)) {
            if self.text_of(on, EXPORTS).is_none()
                && let Err(why) = self.put_text(at, on, EXPORTS, NO_EXPORTS, 0o644)
            {
                return failed(format!("E: {EXPORTS}: {why}\n"), 100);
            }
            self.start_nfs_server(on);
        }
        Start::Done(printed)
    }

    pub(super) fn set_nfs_server(&mut self, on: Machine, server: Server) {
        self.lab.change_nfs(on, |kernel| kernel.nfs_mut().server = Some(server));
    }

    /// The unit runs `exportfs -r`, and starts even if that fails.
    pub(super) fn start_nfs_server(&mut self, on: Machine) {
        self.set_nfs_server(on, Server { runs: true, exports: self.read_exports(on).list });
    }

    pub(super) fn exportfs(&mut self, at: At, on: Machine, argv: &[String]) -> Start {
        let Some(mut server) = self.nfs_of(on).server else { return Start::NotFound };
        let args = Args::new(&argv[1..], options! { "-a", "-r", "-u", "-v", "-f" });
        if args.unknown().is_some() || !args.rest.is_empty() {
            return lacking(&argv.join(" "));
        }
        if !args.has("-a") && !args.has("-r") {
            return done(String::from_iter(
                server.exports.iter().map(|export| listed(export, args.has("-v"))),
            ));
        }
        let read = if args.has("-u") { Exports::default() } else { self.read_exports(on) };
        let told = read.list.iter().filter(|_| args.has("-v"));
        let out =
            told.map(|export| format!("exporting {}:{}\n", export.client, export.path)).collect();
        // `-a` alone takes nothing back that has left the file.
        let only_adds = !args.has("-r") && !args.has("-u");
        server.exports.retain(|old| only_adds && !read.list.iter().any(|new| new.is_like(old)));
        server.exports.extend(read.list);
        self.set_nfs_server(on, server);
        self.count_as_change(at);
        Start::Done(Printed {
            out,
            err: read.said,
            notes: Vec::new(),
            status: read.has_failed.into(),
        })
    }

    pub(super) fn showmount(&self, on: Machine, argv: &[String]) -> Start {
        if !self.nfs_of(on).has_client {
            return Start::NotFound;
        }
        let args = Args::new(&argv[1..], options! { "-e" "--exports" });
        if args.unknown().is_some() || !args.has("-e") {
            return lacking(&argv.join(" "));
        }
        let host = args.rest.first().cloned().unwrap_or_else(|| self.name(on));
        let server = match self.lab.ask_mountd(on, &host) {
            Ok(server) => server,
            Err(_) if !self.resolves(on, &host) => {
                return failed("clnt_create: RPC: Unknown host\n", 1);
            }
            Err(Trouble::TimedOut) => return failed("clnt_create: RPC: Timed out\n", 1),
            Err(_) => return failed("clnt_create: RPC: Unable to receive\n", 1),
        };
        let mut rows: Vec<(&str, String)> = Vec::new();
        for Export { path, client, .. } in server.exports.iter().rev() {
            match rows.iter_mut().find(|(own, _)| own == path) {
                Some((_, clients)) => clients.extend([",", client]),
                None => rows.push((path, client.clone())),
            }
        }
        let width = rows.iter().map(|(path, _)| path.len()).max().unwrap_or(0);
        let table = String::from_iter(
            rows.iter().map(|(path, clients)| format!("{path:width$} {clients}\n")),
        );
        done(format!("Export list for {host}:\n{table}"))
    }
}
