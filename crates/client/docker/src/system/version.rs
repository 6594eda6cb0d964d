//! `docker version`: show the Docker version information.
//!
//! Docker: `cli/command/system/version.go`.

use crate::format::inspect::Obj;
use crate::format::listing::{spelt_out, unescape};
use crate::format::template::{Data, Kind as DataKind, Template, named};
use crate::prelude::*;
use crate::wording::system::{Facts, facts, with_types};
use api::VersionInfo;
use serde_json::{Value, json};

static FLAGS: &[Flag] = &[
    short('f', "format", Kind::Str, "Format the output using the given Go template"),
    flag("kubeconfig", Kind::Str, "Kubernetes config file").unseen().until(Release::V20_10),
];

pub(crate) const COMMAND: Command = Command {
    path: "version",
    usage: "[OPTIONS]",
    short: "Show the Docker version information",
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

/// `docker -v`.
pub(crate) fn line(release: Release) -> String {
    format!("Docker version {}, build {}", release.client(), facts(release).commit)
}

/// The template of `version` and `info`. Only 20.10 turns `\t` into a tab there.
pub(super) fn source(release: Release, format: &str) -> String {
    release.pick(unescape(format), spelt_out(release, format).to_owned())
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let release = cx.release();
    let server = match cx.try_ask(Request::Version)? {
        Ok(Response::Version(server)) => Ok(server),
        Ok(_other) => return confused(),
        Err(error) => Err(error_text(&error)),
    };
    if let Some(format) = parsed.get("format").filter(|format| !format.is_empty()) {
        let template = match Template::parse(&source(release, format)) {
            Ok(template) => template,
            Err(why) => {
                return exit(64, named(&format!("template parsing error: {why}"), "version"));
            }
        };
        let root = data(release, server.as_deref().ok(), format.contains("json"));
        let data =
            Data { root: &root, kind: DataKind::Struct(template::types::engine::VERSION_INFO) };
        match template.execute(&data) {
            Ok(text) => cx.line(text),
            Err(why) => {
                cx.line("");
                let why = with_types(release, named(&why, "version"));
                return fail(release.pick(None, server.err()).unwrap_or(why.into()));
            }
        }
    } else {
        cx.out(client_text(release, server.is_ok()));
        if let Ok(server) = &server {
            cx.out(server_text(server));
        }
    }
    match server {
        Ok(_) => Ok(()),
        Err(why) => fail(why),
    }
}

fn client_text(release: Release, answered: bool) -> String {
    let Facts { commit, go, built, api, .. } = facts(release);
    let api = match release.api() {
        agreed if answered && agreed != *api => format!("{agreed} (downgraded from {api})"),
        _ => (*api).to_owned(),
    };
    format!(
        "Client:\n Version:           {}\n API version:       {api}\n \
         Go version:        {go}\n Git commit:        {commit}\n \
         Built:             {built}\n OS/Arch:           linux/amd64\n \
         Context:           default\n{}",
        release.client(),
        release.pick(" Experimental:      true\n", "")
    )
}

fn server_text(server: &VersionInfo) -> String {
    let mut text = format!(
        "\nServer:\n Engine:\n  Version:          {}\n  \
         API version:      {} (minimum version {})\n  Go version:       {}\n  \
         Git commit:       {}\n  Built:            {}\n  OS/Arch:          {}/{}\n  \
         Experimental:     {}\n",
        server.version,
        server.api_version,
        server.min_api_version,
        server.go_version,
        server.git_commit,
        server.build_time,
        server.os,
        server.arch,
        server.experimental
    );
    for (name, version, commit) in &server.components {
        text += &format!(" {name}:\n  Version:          {version}\n  GitCommit:        {commit}\n");
    }
    text
}

/// What templates see of the client; `api` is the version that it has agreed on with a daemon.
pub(super) fn client(release: Release, api: Option<&str>) -> Obj {
    let facts = facts(release);
    Obj::new()
        .opt("Platform", release.pick(json!({ "Name": "" }), Value::Null))
        .put("Version", release.client())
        .opt("ApiVersion", api.unwrap_or(""))
        .put("DefaultAPIVersion", facts.api)
        .put("GitCommit", facts.commit)
        .put("GoVersion", facts.go)
        .put("Os", "linux")
        .put("Arch", "amd64")
        .put("BuildTime", facts.built)
        .put("Context", "default")
        .opt("Experimental", release.pick(true, false))
}

/// The fields of the server in the order of 29.
const SERVER_29: [&str; 7] =
    ["Platform", "Version", "ApiVersion", "MinAPIVersion", "Os", "Arch", "Components"];

/// The values for templates; for `json` Go leaves out the false ones.
fn data(release: Release, server: Option<&VersionInfo>, for_json: bool) -> Value {
    let api = server.map_or(facts(release).api, |_| release.api());
    let client = client(release, Some(api)).done();
    let server = server.map_or(Value::Null, |server| {
        let engine = json!({
            "ApiVersion": server.api_version, "Arch": server.arch,
            "BuildTime": server.build_time, "Experimental": server.experimental.to_string(),
            "GitCommit": server.git_commit, "GoVersion": server.go_version,
            "KernelVersion": server.kernel_version, "MinAPIVersion": server.min_api_version,
            "Os": server.os,
        });
        let component = |name: &str, version: &str, details: Value| {
            json!({ "Name": name, "Version": version, "Details": details })
        };
        let others = server.components.iter().map(|(name, version, commit)| {
            component(name, version, json!({ "GitCommit": commit }))
        });
        let components: Vec<Value> =
            std::iter::once(component("Engine", &server.version, engine)).chain(others).collect();
        let mut server = json!({
            "Platform": { "Name": "" }, "Components": components,
            "Version": server.version, "ApiVersion": server.api_version,
            "MinAPIVersion": server.min_api_version, "GitCommit": server.git_commit,
            "GoVersion": server.go_version, "Os": server.os, "Arch": server.arch,
            "KernelVersion": server.kernel_version, "Experimental": server.experimental,
            "BuildTime": server.built_at,
        });
        if for_json
            && let Value::Object(fields) = &mut server
            && fields.get("Experimental") == Some(&Value::Bool(false))
        {
            fields.shift_remove("Experimental");
        }
        if let Value::Object(fields) = &mut server {
            for (at, key) in release.pick(&[][..], &SERVER_29).iter().enumerate() {
                let value = fields.shift_remove(*key).unwrap_or_default();
                fields.shift_insert(at, (*key).to_owned(), value);
            }
        }
        server
    });
    json!({ "Client": client, "Server": server })
}
