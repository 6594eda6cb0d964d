//! Help texts that 29 words otherwise than the declarations do.

use crate::command::Command;
use api::Release;

/// Phrases of the declarations and those of 29, for the commands whose path ends as the first
/// column says.
const PHRASES: &[(&str, &str, &str)] = &[
    ("", "\"|\"", "\", \""),
    ("create", "\"missing\", ", "\"|missing\", "),
    ("", "Manage Docker configs", "Manage Swarm configs"),
    ("", "Manage Docker secrets", "Manage Swarm secrets"),
    ("", "Manage Docker stacks", "Manage Swarm stacks"),
    ("", "Manage services", "Manage Swarm services"),
    ("", "Run a command in a new container", "Create and run a new container from an image"),
    ("", "Run a command in a running", "Execute a command in a running"),
    ("", "Pull an image or a repository", "Download an image"),
    ("", "Push an image or a repository", "Upload an image"),
    ("", "Push all tagged images in", "Push all tags of an image to"),
    ("", "Search the Docker Hub", "Search Docker Hub"),
    ("", "search results (default 25)", "search results"),
    ("", "Log in to a Docker registry", "Authenticate to a registry"),
    ("", "Log out from a Docker registry", "Log out from a registry"),
    (
        "login",
        "If no server is specified, the default is defined by the daemon.",
        "Defaults to Docker Hub if no server is specified.",
    ),
    ("login", "Password", "Password or Personal Access Token (PAT)"),
    ("login", "the password", "the Password or Personal Access Token (PAT)"),
    ("", "container when it exits", "container and its associated anonymous volumes when it exits"),
    ("", "stop a container (default \"SIGTERM\")", "stop the container"),
    ("kill", " (default \"KILL\")", ""),
    ("", "follow symbol link", "follow symlinks"),
    ("", "hides intermediate images", "hides intermediate and dangling images"),
    ("update", "'-1'", "-1"),
    ("", "Return JSON for specified type", "Only inspect objects of the given type"),
    ("", "Enable IPv6 networking", "Enable or disable IPv6 address assignment"),
    ("", "Prune volumes", "Prune anonymous volumes"),
    ("", "Remove all unused local volumes", "Remove unused local volumes"),
    ("", "Set the current docker context", "Set the default docker context"),
    ("", "tar or kubeconfig file", "tar archive FILE or a tar stream on STDOUT."),
    ("", KUBERNETES, ""),
    ("volume rm", "$ docker volume rm hello\nhello\n", ""),
    (
        "",
        "replicated, global, replicated-job, or global-job",
        "\"replicated\", \"global\", \"replicated-job\", \"global-job\"",
    ),
];

/// What 29 puts in quotes, in the same commands.
const QUOTED: &[(&str, &str)] = &[
    ("exec", "<name|uid>[:<group|gid>]"),
    ("logs", "2013-01-02T13:23:37Z"),
    ("logs", "42m"),
    ("node update", "key=value"),
    ("service update", "host:ip"),
    ("", "<ip|interface>[:port]"),
    ("", "<ip|interface>"),
];

const KUBERNETES: &str = "\
Kubernetes endpoint config:

NAME                 DESCRIPTION
from                 Copy named context's Kubernetes endpoint configuration
config-file          Path to a Kubernetes config file
context-override     Overrides the context set in the kubernetes config file
namespace-override   Overrides the namespace set in the kubernetes config file

";

const TABLES: &str = "\
'table':            Print output in table format with column headers (default)
'table TEMPLATE':   Print output in table format using the given Go template
";

fn formats(tables: &str) -> String {
    format!(
        "Format output using a custom template:\n{tables}\
         'json':             Print in JSON format\n\
         'TEMPLATE':         Print output using the given Go template.\n\
         Refer to https://docs.docker.com/go/formatting/ for more information about formatting \
         output with templates"
    )
}

/// A text of the declaration of `docker PATH`, as a release words it.
pub(crate) fn text(release: Release, path: &str, declared: &str) -> String {
    let mut text = declared.to_owned();
    if release == Release::V20_10 {
        return text;
    }
    if text == "Format the output using the given Go template" {
        return formats("");
    }
    if text.starts_with("Pretty-print ") && !matches!(path, "search" | "node ps" | "service ps") {
        return formats(TABLES);
    }
    if text.contains("(e.g. '") {
        text = text.replace('\'', "\"");
    }
    for (_, old, new) in PHRASES.iter().filter(|(end, ..)| path.ends_with(end)) {
        text = text.replace(old, new);
    }
    for (_, word) in QUOTED.iter().filter(|(end, _)| path.ends_with(end)) {
        if !text.contains(&format!("\"{word}")) {
            text = text.replace(word, &format!("\"{word}\""));
        }
    }
    text
}

/// The other last words of a command that a release's help shows.
pub(crate) fn aliases(release: Release, command: &Command) -> &'static [&'static str] {
    let newer: &[&str] = match command.path {
        "container ls" => &["list", "ps"],
        "container rm" | "image rm" => &["remove"],
        _ => command.aliases,
    };
    release.pick(command.aliases, newer)
}

/// The last line of `docker --help`.
pub(crate) fn guides(release: Release) -> &'static str {
    release.pick(
        "To get more help with docker, check out our guides at https://docs.docker.com/go/guides/",
        "For more help on how to use Docker, head to https://docs.docker.com/go/guides/",
    )
}
