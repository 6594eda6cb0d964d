//! `ss` and `netstat`: the ports on which something listens.
//!
//! **Left out:** connections, which are over before anybody could look; filters; names of ports.

use crate::step::{Facts, Listener};
use crate::tool::Ctx;
use os::getopt::Args;
use os::options;

/// The columns that only some calls show.
#[derive(Clone, Copy)]
struct Columns {
    netid: bool,
    process: bool,
}

pub(super) fn list(ctx: &mut Ctx<'_>, facts: &Facts) {
    let options = options! { "-t" "--tcp", "-u" "--udp", "-l" "--listening", "-n" "--numeric" };
    let args = Args::new(&ctx.args(), options);
    let (is_netstat, shows_both) = (ctx.name() == "netstat", args.has("-t") == args.has("-u"));
    let columns = Columns { netid: shows_both, process: args.has_letter('p') };
    if !args.has("-l") && !args.has_letter('a') {
        let instead = api::note!("note.net.listening");
        return ctx.complain(api::not_modelled_but(api::note!("note.net.connections"), instead));
    }
    if !args.rest.is_empty() {
        ctx.complain(api::without_effect(args.rest.join(" ")));
    }
    if is_netstat {
        let process = if columns.process { "       PID/Program name" } else { "" };
        ctx.print(format!(
            "Active Internet connections (only servers)\n\
             Proto Recv-Q Send-Q Local Address           Foreign Address         State{process}\n"
        ));
    } else if !args.has_letter('H') {
        let netid = if columns.netid { "Netid " } else { "" };
        let process = if columns.process { " Process" } else { "" };
        ctx.print(format!(
            "{netid}State  Recv-Q Send-Q Local Address:Port  Peer Address:Port{process}\n"
        ));
    }
    let row = if is_netstat { netstat_row } else { ss_row };
    for listener in facts.listening.iter().filter(|own| shows_both || own.udp == args.has("-u")) {
        ctx.line(row(listener, columns).trim_end());
    }
}

/// The address of a socket that takes IPv4 alone.
fn ipv4_address(listener: &Listener) -> Option<&str> {
    let (_, name) = &listener.program;
    listener.address.as_deref().or(name.is_empty().then_some("0.0.0.0"))
}

fn netstat_row(listener: &Listener, columns: Columns) -> String {
    let Listener { port, udp, program: (pid, name), .. } = listener;
    let (protocol, state) = if *udp { ("udp", "") } else { ("tcp", "LISTEN") };
    let program = match columns.process {
        true if name.is_empty() => "-".to_owned(),
        true => format!("{pid}/{name}"),
        false => String::new(),
    };
    let (family, own, peer) = match ipv4_address(listener) {
        Some(address) => (' ', format!("{address}:{port}"), "0.0.0.0:*"),
        None => ('6', format!(":::{port}"), ":::*"),
    };
    format!("{protocol}{family}       0      0 {own:<23} {peer:<23} {state:<11} {program}")
}

fn ss_row(listener: &Listener, columns: Columns) -> String {
    let Listener { port, udp, program: (pid, name), .. } = listener;
    let (netid, state, backlog) =
        if *udp { ("udp   ", "UNCONN", 0) } else { ("tcp   ", "LISTEN", 4096) };
    let netid = if columns.netid { netid } else { "" };
    let program = match columns.process && !name.is_empty() {
        true => format!("users:((\"{name}\",pid={pid},fd=7))"),
        false => String::new(),
    };
    let (host, peer) = ipv4_address(listener).map_or(("*", "*:*"), |own| (own, "0.0.0.0:*"));
    let own = format!("{host}:{port:<5}");
    format!("{netid}{state} 0      {backlog:<6} {own:>19} {peer:>14}     {program}")
}
