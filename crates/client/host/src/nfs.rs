//! The packages of NFS on a machine, its server's unit, `exportfs` and `showmount`.
//!
//! **Left out:** exports on the command line; the time that `showmount` takes to give up.

pub mod mount;

use super::system::{Change, Report, System};
use super::{Start, done, failed, has, lacking};
use crate::machine;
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

pub(crate) fn nfs_of(system: &System<'_>) -> Nfs {
    system.lab().at(system.machine()).map(|node| node.engine().nfs().clone()).unwrap_or_default()
}

fn resolves(system: &System<'_>, host: &str) -> bool {
    let on = system.machine();
    let host = system.lab().translated(Some(on), host);
    host == "localhost"
        || host.parse::<std::net::Ipv4Addr>().is_ok()
        || system.lab().route(Some(on), &host).is_some()
}

fn read_exports(system: &System<'_>) -> Exports {
    let resolves = |host: &str| resolves(system, host);
    system
        .lab()
        .at(system.machine())
        .map(|node| node.engine().read_exports(&resolves))
        .unwrap_or_default()
}

/// `apt` and `dpkg`. The packages of NFS are the only ones that a machine can get.
pub(crate) fn apt(system: &mut System<'_>, argv: &[String]) -> Start {
    let on = system.machine();
    let nfs = nfs_of(system);
    let is_there = |name: &str| {
        has(name)
            || CLIENT.contains(&name) && nfs.has_client
            || SERVER.contains(&name) && nfs.server.is_some()
    };
    let (printed, new) = lab::packages::on_machine(
        argv,
        system.lab().config().release,
        &is_there,
        &[CLIENT, SERVER].concat(),
    );
    if !new.is_empty() {
        system.change(Change::InstallNfsClient);
        system.report(Report::Changed);
    }
    if new.iter().any(|name| SERVER.contains(name)) {
        if system.text_of(on, EXPORTS).is_none()
            && let Err(why) = system.put_text(on, EXPORTS, NO_EXPORTS, 0o644)
        {
            return failed(format!("E: {EXPORTS}: {why}\n"), 100);
        }
        start_nfs_server(system);
    }
    Start::Done(printed)
}

/// The unit runs `exportfs -r`, and starts even if that fails.
pub(crate) fn start_nfs_server(system: &mut System<'_>) {
    let server = Server { runs: true, exports: read_exports(system).list };
    system.change(Change::SetNfsServer(server));
}

pub(crate) fn exportfs(system: &mut System<'_>, argv: &[String]) -> Start {
    let Some(mut server) = nfs_of(system).server else { return Start::NotFound };
    let args = Args::new(&argv[1..], options! { "-a", "-r", "-u", "-v", "-f" });
    if args.unknown().is_some() || !args.rest.is_empty() {
        return lacking(&argv.join(" "));
    }
    if !args.has("-a") && !args.has("-r") {
        return done(String::from_iter(
            server.exports.iter().map(|export| listed(export, args.has("-v"))),
        ));
    }
    let read = if args.has("-u") { Exports::default() } else { read_exports(system) };
    let told = read.list.iter().filter(|_| args.has("-v"));
    let out = told.map(|export| format!("exporting {}:{}\n", export.client, export.path)).collect();
    // `-a` alone takes nothing back that has left the file.
    let only_adds = !args.has("-r") && !args.has("-u");
    server.exports.retain(|old| only_adds && !read.list.iter().any(|new| new.is_like(old)));
    server.exports.extend(read.list);
    system.change(Change::SetNfsServer(server));
    system.report(Report::Changed);
    Start::Done(Printed { out, err: read.said, notes: Vec::new(), status: read.has_failed.into() })
}

pub(crate) fn showmount(system: &System<'_>, argv: &[String]) -> Start {
    let on = system.machine();
    if !nfs_of(system).has_client {
        return Start::NotFound;
    }
    let args = Args::new(&argv[1..], options! { "-e" "--exports" });
    if args.unknown().is_some() || !args.has("-e") {
        return lacking(&argv.join(" "));
    }
    let host = args.rest.first().cloned().unwrap_or_else(|| machine::name_of(system.lab(), on));
    let server = match system.lab().ask_mountd(on, &host) {
        Ok(server) => server,
        Err(_) if !resolves(system, &host) => {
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
    let table =
        String::from_iter(rows.iter().map(|(path, clients)| format!("{path:width$} {clients}\n")));
    done(format!("Export list for {host}:\n{table}"))
}
