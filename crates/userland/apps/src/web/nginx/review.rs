//! The mistakes that nginx sees between directives. The messages are those of 1.22.1.

use super::config::{Directive, not_there};
use super::directives::{Context, Directives};
use super::route::{has, target};
use super::variables;
use crate::web::findings::Findings;
use os::FileTree;
use std::collections::BTreeSet;

/// Checks a configuration whose single directives are in order.
pub(super) fn check(
    main: &Directive,
    known: &Directives,
    files: &FileTree,
    folder: &str,
    findings: &mut Findings,
) -> Result<(), String> {
    let mut all = Vec::new();
    check_block(main, Context::Main, known, &mut all)?;
    let Some(http) = main.all("http").next() else { return Ok(()) };
    check_upstreams(http, &all)?;
    check_listeners(http, findings)?;
    check_declarations(&all)?;
    all.iter().try_for_each(|directive| check_certificate(directive, files, folder))?;
    variables::check(&all, known.has_modules, findings)?;
    all.iter().try_for_each(|directive| check_log(directive, files))
}

/// nginx makes the file of a log, but not its folder.
fn check_log(directive: &Directive, files: &FileTree) -> Result<(), String> {
    let path = directive.arg(0);
    let is_log = directive.name == "access_log" || directive.name == "error_log";
    if !is_log || !path.starts_with('/') || path.contains('$') {
        return Ok(());
    }
    let folder = os::absolute(path, "..");
    // A real container has these folders, and the lab's may lack them.
    let is_usual = matches!(folder.as_str(), "/var/log" | "/var/log/nginx")
        || path.starts_with("/dev/")
        || path.starts_with("/proc/");
    if is_usual || files.is_dir(&folder) { Ok(()) } else { Err(not_there(path)) }
}

/// Checks the neighbours in a block and in those inside it, and gathers all their directives.
fn check_block<'a>(
    block: &'a Directive,
    context: Context,
    known: &Directives,
    all: &mut Vec<&'a Directive>,
) -> Result<(), String> {
    if context == Context::Unread {
        return Ok(());
    }
    let (mut names, mut prefixes, mut exacts) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for directive in &block.block {
        let name = directive.name.as_str();
        if !names.insert(name) && known.is_single(name) {
            return directive.refuse(format!("\"{name}\" directive is duplicate"));
        }
        if names.contains("root") && names.contains("alias") {
            let other = if name == "root" { "alias" } else { "root" };
            return directive.refuse(format!(
                "\"{name}\" directive is duplicate, \"{other}\" directive was specified earlier"
            ));
        }
        if name == "proxy_pass" {
            check_path(directive, block)?;
        }
        if let Some(path) = plain_location(directive) {
            let earlier = if directive.arg(0) == "=" { &mut exacts } else { &mut prefixes };
            if !earlier.insert(path) {
                return directive.refuse(format!("duplicate location \"{path}\""));
            }
            if let Some(outer) = plain_location(block).filter(|outer| !path.starts_with(outer)) {
                return directive
                    .refuse(format!("location \"{path}\" is outside location \"{outer}\""));
            }
        }
        all.push(directive);
        check_block(directive, context.inside(name), known, all)?;
    }
    Ok(())
}

/// The path of a location that has neither a pattern nor a name.
fn plain_location(directive: &Directive) -> Option<&str> {
    let is_plain = directive.name == "location" && !directive.arg(0).starts_with(['~', '@']);
    directive.args.last().filter(|_| is_plain).map(String::as_str)
}

/// A path in `proxy_pass` replaces the location's prefix, so there must be one.
fn check_path(pass: &Directive, block: &Directive) -> Result<(), String> {
    let (host, path) = target(pass.arg(0));
    if path.is_empty()
        || host == "unix:"
        || pass.arg(0).contains('$')
        || plain_location(block).is_some()
    {
        return Ok(());
    }
    pass.refuse(
        "\"proxy_pass\" cannot have URI part in location given by regular expression, or inside \
         named location, or inside \"if\" statement, or inside \"limit_except\" block",
    )
}

fn check_upstreams(http: &Directive, all: &[&Directive]) -> Result<(), String> {
    let mut names = BTreeSet::new();
    for group in http.all("upstream") {
        let name = group.arg(0);
        if !names.insert(name) {
            return group.refuse(format!("duplicate upstream \"{name}\""));
        }
        if group.all("server").next().is_none() {
            return group.refuse("no servers are inside upstream");
        }
        if group.all("server").all(|server| has(server, "backup")) {
            return group.refuse(format!("no servers in upstream \"{name}\""));
        }
    }
    for pass in all.iter().filter(|own| own.name == "proxy_pass" && !own.arg(0).contains('$')) {
        let (address, _) = target(pass.arg(0));
        if let Some((host, port)) = address.split_once(':').filter(|(host, _)| names.contains(host))
        {
            return pass.refuse(format!("upstream \"{host}\" may not have port {port}"));
        }
    }
    Ok(())
}

/// The address of a `listen` as nginx writes it.
fn address_of(listen: &Directive) -> String {
    let written = listen.arg(0);
    match written.trim_start_matches("*:").parse::<u16>() {
        Ok(port) => format!("0.0.0.0:{port}"),
        Err(_) => written.to_owned(),
    }
}

fn check_listeners(http: &Directive, findings: &mut Findings) -> Result<(), String> {
    let (mut defaults, mut sites) = (BTreeSet::new(), BTreeSet::new());
    for server in http.all("server") {
        let mut own = BTreeSet::new();
        for listen in server.all("listen").filter(|listen| !has(listen, "quic")) {
            let address = address_of(listen);
            if !own.insert(address.clone()) {
                return listen.refuse(format!("a duplicate listen {address}"));
            }
            if has(listen, "default_server") && !defaults.insert(address.clone()) {
                return listen.refuse(format!("a duplicate default server for {address}"));
            }
        }
        // One address is enough to show a conflict, and all of them would multiply the work.
        let address = own.first().map_or("0.0.0.0:80", String::as_str);
        let names = server.all("server_name").flat_map(|names| &names.args);
        for name in names.collect::<BTreeSet<_>>() {
            let site = format!("\"{name}\" on {address:.64}");
            if let Some(site) = sites.replace(site) {
                findings.warning(&format!("conflicting server name {site}, ignored"));
            }
        }
    }
    Ok(())
}

fn zone_of(directive: &Directive) -> Option<&str> {
    directive.args.iter().find_map(|arg| arg.strip_prefix("zone=")?.split(':').next())
}

/// Checks that the formats of logs and the zones of limits are declared.
fn check_declarations(all: &[&Directive]) -> Result<(), String> {
    // The real image's `nginx.conf` declares `main`, and the lab's shorter one does not.
    let mut formats = BTreeSet::from(["", "combined", "main"]);
    let zones: BTreeSet<&str> = all
        .iter()
        .filter(|own| own.name == "limit_req_zone")
        .filter_map(|own| zone_of(own))
        .collect();
    for directive in all {
        match (directive.name.as_str(), zone_of(directive)) {
            ("log_format", _) => formats.extend([directive.arg(0)]),
            ("access_log", _) if !formats.contains(directive.arg(1)) => {
                return directive.refuse(format!("unknown log format \"{}\"", directive.arg(1)));
            }
            ("limit_req", Some(zone)) if !zones.contains(zone) => {
                return Err(format!("zero size shared memory zone \"{zone}\""));
            }
            _ => {}
        }
    }
    Ok(())
}

fn check_certificate(directive: &Directive, files: &FileTree, folder: &str) -> Result<(), String> {
    let what = match directive.name.as_str() {
        "ssl_certificate" => "certificate",
        "ssl_certificate_key" => "certificate key",
        _ => return Ok(()),
    };
    let path = os::absolute(folder, directive.arg(0));
    if path.contains(['$', ':']) || files.exists(&path) {
        return Ok(());
    }
    Err(format!(
        "cannot load {what} \"{path}\": BIO_new_file() failed (SSL: error:80000002:system \
         library::No such file or directory:calling fopen({path}, r) error:10000080:BIO \
         routines::no such file)"
    ))
}
