//! Traefik's own services: `ping`, the API's lists, and a dashboard that lists the routers.
//!
//! **Left out:** the other pages and lists of the dashboard, and metrics.

use super::Traefik;
use super::middleware::lacking;
use super::routers::Router;
use crate::web::front::{TEXT, response};
use crate::web::html::{document, escaped, is_wanted};
use crate::web::page::stand_in_page;
use os::{HttpRequest, HttpResponse};
use serde_json::{Value, json};

const STYLE: &str = "body{background:#fff;color:#14202a}table{border-collapse:collapse}\
    td,th{padding:.3rem .6rem;border-bottom:1px solid #ccd;text-align:left;vertical-align:top}\
    .disabled,.warning{color:#a11}";

const fn status(router: &Router) -> &'static str {
    match (&router.ready, router.errors.is_empty()) {
        (None, _) => "disabled",
        (Some(_), false) => "warning",
        (Some(_), true) => "enabled",
    }
}

/// Adds name and provider to an object of the API, and takes its empty fields away.
fn named(mut object: Value, name: &str) -> Value {
    object["name"] = name.into();
    object["provider"] = name.rsplit('@').next().into();
    if let Some(fields) = object.as_object_mut() {
        fields.retain(|_, value| !value.is_null() && *value != json!([]));
    }
    object
}

fn moved(status: u16, place: &str) -> HttpResponse {
    let mut moved = response(status, TEXT, os::net::reason(status));
    moved.headers.set("Location", place);
    moved
}

impl Traefik {
    /// The answer of a service of the provider `internal`.
    pub(super) fn own_answer(&self, service: &str, request: &HttpRequest) -> HttpResponse {
        let path = request.path.split('?').next().unwrap_or_default();
        let has_dashboard = self.settings.is("api.dashboard", true);
        match (service, path) {
            ("ping", _) => response(200, TEXT, "OK"),
            ("noop", _) => response(418, "", ""),
            ("api" | "dashboard", _) if path.starts_with("/api/") => self.list(path),
            ("api", "/") if has_dashboard => moved(302, "/dashboard/"),
            ("dashboard", "/") if has_dashboard => moved(301, "/dashboard/"),
            ("api", "/dashboard/") | ("dashboard", "/dashboard" | "/dashboard/")
                if has_dashboard =>
            {
                self.dashboard(request)
            }
            ("api" | "dashboard", _) if path != "/metrics" => super::not_found(),
            _ => lacking(path),
        }
    }

    fn list(&self, path: &str) -> HttpResponse {
        let routers = || self.routers.iter().map(|router| self.described(router));
        let services = || {
            self.declared.services.iter().map(|(name, service)| {
                let servers: Value =
                    service.servers.iter().map(|it| json!({"url": it.url()})).collect();
                named(json!({"loadBalancer": {"servers": servers}, "status": "enabled"}), name)
            })
        };
        let by_name = |all: &mut dyn Iterator<Item = Value>| -> Value {
            all.map(|it| (it["name"].as_str().unwrap_or_default().to_owned(), it)).collect()
        };
        let list: Value = match path {
            "/api/version" => json!({"Version": self.version}),
            "/api/http/routers" => routers().collect(),
            "/api/http/services" => services().collect(),
            "/api/http/middlewares" => {
                let all = self.declared.middlewares.iter();
                all.map(|(name, keys)| named(json!({"type": keys.heads().first()}), name)).collect()
            }
            "/api/entrypoints" => {
                let all = self.entries.iter();
                all.map(|it| json!({"address": it.keys.get("address"), "name": it.name})).collect()
            }
            "/api/rawdata" | "/api/providers" => {
                json!({"routers": by_name(&mut routers()), "services": by_name(&mut services())})
            }
            _ => return lacking(path),
        };
        response(200, "application/json", &format!("{list}\n"))
    }

    fn described(&self, router: &Router) -> Value {
        let using = self.entries.iter().map(|it| &it.name).filter(|it| router.entries.contains(it));
        let resolver = router.keys.get("tls.certresolver");
        let tls = if resolver.is_empty() { json!({}) } else { json!({"certResolver": resolver}) };
        let object = json!({
            "entryPoints": router.entries,
            "middlewares": router.keys.list("middlewares"),
            "service": router.keys.get("service"),
            "rule": router.keys.get("rule"),
            "tls": router.keys.has("tls").then_some(tls),
            "error": router.errors,
            "status": status(router),
            "using": using.collect::<Vec<_>>(),
        });
        named(object, &router.name)
    }

    fn dashboard(&self, request: &HttpRequest) -> HttpResponse {
        let remark = api::not_modelled_but(
            api::note!("note.traefik.dashboard"),
            api::note!("note.traefik.routers"),
        );
        if !is_wanted(request) {
            return stand_in_page(request, "Traefik", remark);
        }
        let mut page = "<h1>Traefik: HTTP Routers</h1><table><tr><th>Status<th>Rule\
                        <th>Entrypoints<th>Name<th>Service"
            .to_owned();
        for router in &self.routers {
            let (status, keys) = (status(router), &router.keys);
            let said = [&[status.to_owned()], &router.errors[..]].concat().join(": ");
            let cells = [
                &said,
                keys.get("rule"),
                &router.entries.join(", "),
                &router.name,
                keys.get("service"),
            ];
            page += &format!("<tr class={status}><td>{}", cells.map(escaped).join("<td>"));
        }
        HttpResponse { notes: vec![remark], ..document("Traefik", STYLE, &(page + "</table>")) }
    }
}
