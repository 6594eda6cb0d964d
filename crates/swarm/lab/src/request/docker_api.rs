//! dockerd's answer to a plain web request on its TCP port.
//!
//! **Left out:** every path but `/_ping` and the main fields of `/version`; client certificates.

use node::Node;
use os::{HttpRequest, HttpResponse};

pub(super) fn response(node: &Node, request: &HttpRequest, has_tls: bool) -> HttpResponse {
    let text = |status, body: &str| HttpResponse {
        status,
        content_type: "text/plain; charset=utf-8".to_owned(),
        body: body.into(),
        ..HttpResponse::default()
    };
    if has_tls {
        return text(400, "Client sent an HTTP request to an HTTPS server.\n");
    }
    let path = request.path.as_str();
    let unversioned = path.strip_prefix("/v1.").and_then(|rest| rest.get(rest.find('/')?..));
    let notes = vec![api::not_modelled_but(path, api::note!("note.net.docker-api"))];
    match unversioned.unwrap_or(path) {
        "/_ping" => text(200, "OK"),
        "/" => json(404, "{\"message\":\"page not found\"}\n".to_owned()),
        "/version" => {
            let info = node.engine().version();
            let body = format!(
                "{{\"Version\":{:?},\"ApiVersion\":{:?},\"MinAPIVersion\":{:?},\"Os\":{:?},\
                 \"Arch\":{:?}}}\n",
                info.version, info.api_version, info.min_api_version, info.os, info.arch
            );
            HttpResponse { notes, ..json(200, body) }
        }
        _ => HttpResponse { notes, ..text(501, "") },
    }
}

fn json(status: u16, body: String) -> HttpResponse {
    let content_type = "application/json".to_owned();
    HttpResponse { status, content_type, body: body.into_bytes(), ..HttpResponse::default() }
}
