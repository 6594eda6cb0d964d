//! RabbitMQ: a broker without messages, its checks, and the first pages of its management port.
//!
//! A command of `rabbitmqctl` or `rabbitmq-diagnostics` is answered by the text `answer.COMMAND`.
//!
//! **Left out:** AMQP, queues, changes of users, all plugins but that of management, clusters,
//! `rabbitmq.conf`.

use super::entry::cannot_write;
use super::run::{End, Run, all, or};
use super::{Server, wire};
use base64::Engine;
use os::net::{Headers, HttpRequest, HttpResponse};
use os::printed;

pub(super) const MANAGEMENT: u16 = 15672;
const AMQP: u16 = 5672;
const PLUGINS: &str = "/etc/rabbitmq/enabled_plugins";

/// The variables on which `docker-entrypoint.sh` ends (docker-library/rabbitmq at 9193c1de).
pub(crate) const FORMER_VARIABLES: &[&str] = &[
    "RABBITMQ_DEFAULT_PASS_FILE",
    "RABBITMQ_DEFAULT_USER_FILE",
    "RABBITMQ_MANAGEMENT_SSL_CACERTFILE",
    "RABBITMQ_MANAGEMENT_SSL_CERTFILE",
    "RABBITMQ_MANAGEMENT_SSL_DEPTH",
    "RABBITMQ_MANAGEMENT_SSL_FAIL_IF_NO_PEER_CERT",
    "RABBITMQ_MANAGEMENT_SSL_KEYFILE",
    "RABBITMQ_MANAGEMENT_SSL_VERIFY",
    "RABBITMQ_SSL_CACERTFILE",
    "RABBITMQ_SSL_CERTFILE",
    "RABBITMQ_SSL_DEPTH",
    "RABBITMQ_SSL_FAIL_IF_NO_PEER_CERT",
    "RABBITMQ_SSL_KEYFILE",
    "RABBITMQ_SSL_VERIFY",
    "RABBITMQ_VM_MEMORY_HIGH_WATERMARK",
];

/// The user and password that the broker was started with.
fn login<'a>(run: &'a Run<'_, '_>) -> [&'a str; 2] {
    ["RABBITMQ_DEFAULT_USER", "RABBITMQ_DEFAULT_PASS"].map(|name| or(run.cx.env(name), "guest"))
}

pub(super) fn start(server: &mut Server, run: &mut Run<'_, '_>) -> Result<(), End> {
    for &name in FORMER_VARIABLES {
        if !run.cx.env(name).is_empty() && run.since(3, 9) {
            return Err(run.fail(printed!("deprecated", name), 1));
        }
    }
    server.ports.push(AMQP);
    let plugins = run.read(PLUGINS).unwrap_or_default();
    let is_managed = run.edition == "management" || plugins.contains("rabbitmq_management");
    server.ports.extend(is_managed.then_some(MANAGEMENT));
    server.listen(run)?;
    run.print(&run.text(printed!("booting", login(run)[0])), false);
    if is_managed {
        run.log(printed!("managed"));
    }
    run.log(printed!("ready", if is_managed { "5" } else { "3" }));
    Ok(())
}

/// Starts a client. Gives its command.
pub(super) fn open(run: &mut Run<'_, '_>, options: &Headers) -> Result<Option<String>, End> {
    let words = all(options, "");
    match words.first() {
        Some(word) if word == "enable" && run.name == "rabbitmq-plugins" => {
            let before = run.cx.read(PLUGINS).unwrap_or_default();
            let before = before.trim_matches(['[', ']', '.', '\n']);
            let list = [before, &words[1..].join(",")].join(",");
            let written = run.write(PLUGINS, &["[", list.trim_matches(','), "].\n"].concat());
            written.map_err(|why| cannot_write(run, PLUGINS, why))?;
            Err(run.fail(printed!("enabled", words[1..].join("\n")), 0))
        }
        None => Err(run.help(run.name, 64)),
        Some(word) if run.text_for(word, printed!("answer", "", "", "")).is_none() => {
            Err(run.lacking(word, 64))
        }
        Some(word) => Ok(Some(word.clone())),
    }
}

pub(super) fn serve(
    server: &Server,
    run: &mut Run<'_, '_>,
    request: &HttpRequest,
    command: &str,
) -> HttpResponse {
    let seconds = run.cx.now.since_us(server.since) / 1_000_000;
    let is_managed = server.ports.contains(&MANAGEMENT);
    let listener = if is_managed { run.raw(printed!("http-listener")) } else { "" };
    let text = run
        .text_for(command, printed!("answer", seconds, login(run)[0], listener))
        .unwrap_or_default();
    // the lines that announce a command end in dots
    let is_quiet = !request.headers.get("quiet").is_empty();
    let lines = text
        .lines()
        .filter(|line| !(is_quiet && (line.ends_with("...") || line.starts_with("Will "))));
    if command == "stop" || command == "shutdown" {
        run.cx.sleep(1000);
    }
    wire::done(lines.map(|line| [line, "\n"].concat()).collect())
}

/// A request to the management port.
pub(super) fn page(run: &Run<'_, '_>, request: &HttpRequest) -> HttpResponse {
    let basic = base64::engine::general_purpose::STANDARD.encode(login(run).join(":"));
    let is_known = request.headers.get("Authorization").strip_prefix("Basic ") == Some(&basic);
    let path = request.path.split('?').next().unwrap_or_default();
    let mut notes = None;
    let (status, body) = match path.strip_prefix("/api/").and_then(|path| path.split('/').next()) {
        None if path == "/" => return wire::page(200, "text/html", run.text(printed!("page"))),
        None => (404, printed!("api-missing")),
        Some(_) if !is_known => (401, printed!("api-denied")),
        Some("health" | "healthchecks" | "aliveness-test") => (200, printed!("api-ok")),
        Some("overview") => (200, printed!("api-overview")),
        Some("queues" | "connections" | "channels" | "consumers") => (200, printed!("api-none")),
        Some(_) => {
            let note = notes.insert(api::not_modelled(path));
            (501, printed!("api-unmodelled", note.plain()))
        }
    };
    HttpResponse {
        server: "Cowboy".to_owned(),
        notes: Vec::from_iter(notes),
        ..wire::page(status, "application/json", run.text(body))
    }
}
