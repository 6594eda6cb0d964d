//! A browser of our own: its driver, one session, and what WebDriver can ask of it.
//!
//! Source: W3C WebDriver; `goog:` is Chrome's own and reaches the DevTools protocol.

use std::env;
use std::fs;
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU32, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};
use serde_json::{Value, json};

use xtask::chromium;

use crate::http::request;
use crate::marionette::Firefox;
use crate::webkit::WebKit;

/// How WebDriver spells an element in JSON.
const ELEMENT: &str = "element-6066-11e4-a52e-4f735466cecf";

/// The browsers in which journeys are made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Browser {
    /// It makes all of them.
    Chromium,
    /// It makes those that need none of Chromium's own tools.
    Firefox,
    /// The engine of Safari and of every iPhone, as GTK's port has it.
    WebKit,
}

impl Browser {
    /// The one whose program the environment names.
    pub fn wanted() -> Self {
        let others = [("WEBKIT_DRIVER", Self::WebKit), ("FIREFOX", Self::Firefox)];
        others
            .iter()
            .find(|(name, _)| env::var_os(name).is_some())
            .map_or(Self::Chromium, |it| it.1)
    }
}

/// Carries WebDriver's commands to a browser.
pub(crate) trait Driver {
    /// One command of the session; `path` is what stands behind the session's own.
    fn command(&self, method: &str, path: &str, body: &Value) -> Result<Value>;
}

/// One browser with an empty profile; it ends when dropped.
pub(crate) struct Session(Box<dyn Driver>);

impl Session {
    /// The browser that is wanted.
    pub(crate) fn start() -> Result<Self> {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        let name =
            format!("enxame-{}-{}", std::process::id(), COUNT.fetch_add(1, Ordering::SeqCst));
        Ok(Self(match Browser::wanted() {
            Browser::Chromium => Box::new(start_chromium(env::temp_dir().join(name))?),
            // Ubuntu's Firefox is a snap, which cannot see the temporary folder. This program lies
            // under `target`.
            Browser::Firefox => Box::new(Firefox::start(env::current_exe()?.with_file_name(name))?),
            Browser::WebKit => Box::new(WebKit::start(env::temp_dir().join(name))?),
        }))
    }

    /// A command of the session with arguments.
    pub(crate) fn post(&self, command: &str, body: &Value) -> Result<Value> {
        self.0.command("POST", command, body)
    }

    /// A question to the session.
    pub(crate) fn get(&self, command: &str) -> Result<Value> {
        self.0.command("GET", command, &Value::Null)
    }

    /// Runs a script's body in the page and gives back what it returns.
    pub(crate) fn script(&self, body: &str, args: &Value) -> Result<Value> {
        self.post("execute/sync", &json!({ "script": body, "args": args }))
    }

    /// A command of the DevTools protocol; only Chromium has it.
    pub(crate) fn devtools(&self, method: &str, params: &Value) -> Result<Value> {
        self.post("goog/cdp/execute", &json!({ "cmd": method, "params": params }))
    }

    /// The first element that fits a CSS selector, as WebDriver names it.
    pub(crate) fn element(&self, css: &str) -> Result<String> {
        let found = self.post("element", &json!({ "using": "css selector", "value": css }))?;
        found[ELEMENT].as_str().map(str::to_owned).with_context(|| format!("no element {css}"))
    }
}

/// A program that speaks WebDriver over HTTP, with its one browser.
pub(crate) struct Remote {
    driver: Child,
    port: u16,
    /// `/session/ID`
    path: String,
    profile: PathBuf,
}

impl Remote {
    /// Starts a driver, and has it open a browser with these capabilities. The profile is deleted
    /// at the end.
    pub(crate) fn start(mut driver: Command, wanted: &Value, profile: PathBuf) -> Result<Self> {
        let port = TcpListener::bind("127.0.0.1:0")?.local_addr()?.port();
        driver.arg(format!("--port={port}")).stdout(Stdio::null()).stderr(Stdio::null());
        let driver = driver.spawn().with_context(|| format!("cannot start {driver:?}"))?;
        let mut remote = Self { driver, port, path: String::new(), profile };
        remote.wait_ready()?;
        let wanted = json!({ "capabilities": { "alwaysMatch": wanted } });
        let session = request(port, "POST", "/session", Some(&wanted))?;
        remote.path = format!("/session/{}", session["sessionId"].as_str().context("no session")?);
        Ok(remote)
    }

    fn wait_ready(&self) -> Result<()> {
        let deadline = Instant::now() + Duration::from_secs(20);
        loop {
            match request(self.port, "GET", "/status", None) {
                Ok(status) if status["ready"] == true => return Ok(()),
                Ok(_) | Err(_) if Instant::now() < deadline => sleep(Duration::from_millis(20)),
                Ok(status) => bail!("the driver is not ready: {status}"),
                Err(error) => return Err(error.context("the driver does not answer")),
            }
        }
    }
}

impl Driver for Remote {
    fn command(&self, method: &str, path: &str, body: &Value) -> Result<Value> {
        let body = Some(body).filter(|body| !body.is_null());
        request(self.port, method, &format!("{}/{path}", self.path), body)
    }
}

impl Drop for Remote {
    fn drop(&mut self) {
        if !self.path.is_empty() {
            // Closes the browser; whatever is left ends with its driver.
            let _ = request(self.port, "DELETE", &self.path, None);
        }
        let _ = self.driver.kill();
        let _ = self.driver.wait();
        let _ = fs::remove_dir_all(&self.profile);
    }
}

fn start_chromium(profile: PathBuf) -> Result<Remote> {
    let mut args = chromium::ARGS.map(str::to_owned).to_vec();
    args.push(format!("--user-data-dir={}", profile.display()));
    let wanted = json!({
        "pageLoadStrategy": "none",
        "goog:chromeOptions": { "binary": program("CHROMIUM")?, "args": args },
        "goog:loggingPrefs": { "browser": "ALL" },
    });
    Remote::start(Command::new(program("CHROMEDRIVER")?), &wanted, profile)
}

/// A program named in the environment, as `cargo xtask test` does.
pub(crate) fn program(name: &str) -> Result<PathBuf> {
    let file = env::var_os(name).with_context(|| {
        format!("{name} names no program: run the journeys by `cargo xtask test journeys`")
    })?;
    Ok(file.into())
}
