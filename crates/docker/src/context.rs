//! `docker context ls`, `inspect`, `use`: there is one context, `default`, the machine's own
//! daemon.
//!
//! Docker: `cli/command/context`.

use crate::inspection::{self, How};
use crate::prelude::*;
use crate::values::quote;
use serde_json::json;

const DEFAULT: &str = "default";
const SOCKET: &str = "unix:///var/run/docker.sock";

static LS_FLAGS: &[Flag] = &[
    flag("format", Kind::Str, "Pretty-print contexts using a Go template"),
    short('q', "quiet", Kind::Bool, "Only show context names"),
];
pub(crate) const LS: Command = Command {
    path: "context ls",
    usage: "[OPTIONS]",
    short: "List contexts",
    aliases: &["list"],
    flags: LS_FLAGS,
    start: ls,
    ..COMMAND_DEFAULTS
};

fn ls(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let row = Row::from([
        ("Name", DEFAULT.into()),
        ("Current", true.into()),
        ("Description", "Current DOCKER_HOST based configuration".into()),
        ("DockerEndpoint", SOCKET.into()),
        ("KubernetesEndpoint", "".into()),
        ("StackOrchestrator", "swarm".into()),
    ]);
    let listing = Listing {
        type_name: "*formatter.clientContextContext",
        table: "{{.Name}}{{if .Current}} *{{end}}\t{{.Description}}\t{{.DockerEndpoint}}\t\
                {{.KubernetesEndpoint}}\t{{.StackOrchestrator}}",
        quiet: "{{.Name}}",
        headers: &[
            ("Name", "NAME"),
            ("Current", ""),
            ("Description", "DESCRIPTION"),
            ("DockerEndpoint", "DOCKER ENDPOINT"),
            ("KubernetesEndpoint", "KUBERNETES ENDPOINT"),
            ("StackOrchestrator", "ORCHESTRATOR"),
        ],
        rows: vec![row],
    };
    objects::show(cx, parsed, &listing)
}

static INSPECT_FLAGS: &[Flag] =
    &[short('f', "format", Kind::Str, "Format the output using the given Go template")];
pub(crate) const INSPECT: Command = Command {
    path: "context inspect",
    usage: "[OPTIONS] [CONTEXT] [CONTEXT...]",
    short: "Display detailed information on one or more contexts",
    args: Args::AtLeast(0),
    flags: INSPECT_FLAGS,
    start: inspect,
    ..COMMAND_DEFAULTS
};

fn inspect(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let own = [DEFAULT.to_owned()];
    let names = if parsed.args.is_empty() { &own[..] } else { &parsed.args };
    let mut found = Vec::new();
    for name in names {
        if name != DEFAULT {
            found.push(Err(unknown(name)));
            continue;
        }
        found.push(Ok((
            json!({
                "Name": DEFAULT,
                "Metadata": { "StackOrchestrator": "swarm" },
                "Endpoints": { "docker": { "Host": SOCKET, "SkipTLSVerify": false } },
                "TLSMaterial": {},
                "Storage": { "MetadataPath": "<IN MEMORY>", "TLSPath": "<IN MEMORY>" },
            }),
            template::types::opaque("context.contextWithTLSListing"),
        )));
    }
    let how = How { raw: false, ..How::LOCAL };
    inspection::print(cx, found, parsed.str("format"), how)
}

fn unknown(name: &str) -> String {
    format!("context {} does not exist", quote(name))
}

pub(crate) const USE: Command = Command {
    path: "context use",
    usage: "CONTEXT",
    short: "Set the current docker context",
    args: Args::Exactly(1),
    start: switch,
    ..COMMAND_DEFAULTS
};

fn switch(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let name = parsed.arg(0);
    if name != DEFAULT {
        return fail(unknown(name));
    }
    cx.line(name);
    cx.err_line(format!("Current context is now {}", quote(name)));
    Ok(())
}
