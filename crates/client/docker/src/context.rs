//! `docker context ls`, `inspect`, `show`, `use`: there is one context, `default`, the machine's
//! own daemon.
//!
//! Docker: `cli/command/context`.

use crate::inspection::{self, How};
use crate::prelude::*;
use crate::values::quote;
use crate::wording::usage;
use crate::{command, endpoint};
use api::Releases;
use serde_json::json;

const DEFAULT: &str = "default";

/// Where `default` leads. 29 follows `-H` and `DOCKER_HOST`.
fn address(cx: &Cx<'_>) -> String {
    cx.release().pick(endpoint::LOCAL.to_owned(), endpoint::daemon_address(cx.argv, &cx.env.vars))
}

fn current(cx: &Cx<'_>) -> String {
    endpoint::context(&command::global(cx), &cx.env.vars).to_owned()
}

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
    let (release, current) = (cx.release(), current(cx));
    let row = |name: &str, about: &str, address: &str, error: &str| {
        let mut row = Row::from([
            ("Name", name.into()),
            ("Current", (name == current).into()),
            ("Description", about.into()),
            ("DockerEndpoint", address.into()),
        ]);
        row.extend(release.pick(
            Row::from([("KubernetesEndpoint", "".into()), ("StackOrchestrator", "swarm".into())]),
            Row::from([("Error", error.into())]),
        ));
        row
    };
    let mut rows = vec![row(DEFAULT, "Current DOCKER_HOST based configuration", &address(cx), "")];
    if current != DEFAULT {
        let error: String = usage::no_context(release, &current).chars().take(44).collect();
        rows.insert(usize::from(*current > *DEFAULT), row(&current, "", "", &format!("{error}…")));
    }
    let listing = Listing {
        type_name: "*formatter.clientContextContext",
        table: release.pick(
            "{{.Name}}{{if .Current}} *{{end}}\t{{.Description}}\t{{.DockerEndpoint}}\t\
             {{.KubernetesEndpoint}}\t{{.StackOrchestrator}}",
            "{{.Name}}{{if .Current}} *{{end}}\t{{.Description}}\t{{.DockerEndpoint}}\t{{.Error}}",
        ),
        quiet: "{{.Name}}",
        headers: &[
            ("Name", "NAME"),
            ("Current", ""),
            ("Description", "DESCRIPTION"),
            ("DockerEndpoint", "DOCKER ENDPOINT"),
            ("KubernetesEndpoint", "KUBERNETES ENDPOINT"),
            ("StackOrchestrator", "ORCHESTRATOR"),
            ("Error", "ERROR"),
        ],
        rows,
    };
    objects::show(cx, parsed, &listing)?;
    if release >= Release::V29 && cx.env.vars.get("DOCKER_HOST").is_some_and(|v| !v.is_empty()) {
        cx.err_line(
            "Warning: DOCKER_HOST environment variable overrides the active context. To use a \
             context, either set the global --context flag, or unset DOCKER_HOST environment \
             variable.",
        );
    }
    Ok(())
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
    let own = [current(cx)];
    let names = if parsed.args.is_empty() { &own[..] } else { &parsed.args };
    let mut found = Vec::new();
    for name in names {
        if name != DEFAULT {
            found.push(Err(usage::no_context(cx.release(), name).into()));
            continue;
        }
        found.push(Ok((
            json!({
                "Name": DEFAULT,
                "Metadata": cx.release().pick(json!({ "StackOrchestrator": "swarm" }), json!({})),
                "Endpoints": { "docker": { "Host": address(cx), "SkipTLSVerify": false } },
                "TLSMaterial": {},
                "Storage": { "MetadataPath": "<IN MEMORY>", "TLSPath": "<IN MEMORY>" },
            }),
            template::types::opaque("context.contextWithTLSListing"),
        )));
    }
    let how = How { raw: false, ..How::LOCAL };
    inspection::print(cx, found, parsed.str("format"), how)
}

pub(crate) const SHOW: Command = Command {
    path: "context show",
    short: "Print the name of the current context",
    releases: Releases::since(Release::V29),
    start: |cx, _| {
        cx.line(current(cx));
        Ok(())
    },
    ..COMMAND_DEFAULTS
};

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
    let fits = |c: char| c.is_ascii_alphanumeric() || "_.+-".contains(c);
    let good = name.len() > 1 && name.starts_with(char::is_alphanumeric) && name.chars().all(fits);
    if !good && cx.release() >= Release::V29 {
        return fail(format!(
            "context name {} is invalid, names are validated against regexp \
             \"^[a-zA-Z0-9][a-zA-Z0-9_.+-]+$\"",
            quote(name)
        ));
    }
    if name != DEFAULT {
        return fail(usage::no_context(cx.release(), name));
    }
    cx.line(name);
    cx.err_line(format!("Current context is now {}", quote(name)));
    Ok(())
}
