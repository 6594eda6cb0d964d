//! Firefox, spoken to by its own protocol: the commands are WebDriver's, a line of JSON each.
//!
//! Source: Firefox's `remote/marionette`; the same commands reach it through geckodriver, which
//! would have to be built for this alone.

use std::fs;
use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Mutex;
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};
use serde_json::{Value, json};

use crate::webdriver::{Driver, program};

/// Firefox may take so long until it listens.
const STARTS: Duration = Duration::from_secs(40);

/// A Firefox of our own; it ends when dropped.
pub(crate) struct Firefox {
    browser: Child,
    profile: PathBuf,
    line: Mutex<Line>,
}

/// The connection, and the number of the last command.
struct Line {
    stream: TcpStream,
    last: u64,
}

impl Firefox {
    /// A fresh one with an empty profile.
    pub(crate) fn start(profile: PathBuf) -> Result<Self> {
        let port = TcpListener::bind("127.0.0.1:0")?.local_addr()?.port();
        fs::create_dir_all(&profile)?;
        fs::write(profile.join("user.js"), settings(port))?;
        let firefox = program("FIREFOX")?;
        let mut command = Command::new(&firefox);
        command.args(["--headless", "--marionette", "--no-remote", "--profile"]).arg(&profile);
        command.env("HOME", &profile).stdout(Stdio::null()).stderr(Stdio::null());
        let mut browser =
            command.spawn().with_context(|| format!("cannot start {}", firefox.display()))?;
        let stream = match connect(port) {
            Ok(stream) => stream,
            Err(error) => {
                let _ = browser.kill();
                return Err(error);
            }
        };
        let mut line = Line { stream, last: 0 };
        line.receive()?;
        let capabilities = json!({ "capabilities": { "alwaysMatch": {} } });
        line.ask("WebDriver:NewSession", &capabilities)?;
        Ok(Self { browser, profile, line: Mutex::new(line) })
    }
}

/// Asks nobody for anything, and listens on this port.
fn settings(port: u16) -> String {
    let off = [
        "app.update.enabled",
        "browser.safebrowsing.malware.enabled",
        "browser.shell.checkDefaultBrowser",
        "datareporting.policy.dataSubmissionEnabled",
        "extensions.getAddons.cache.enabled",
        "network.captive-portal-service.enabled",
        "network.connectivity-service.enabled",
        "toolkit.telemetry.enabled",
    ];
    let off = off.map(|name| format!("user_pref(\"{name}\", false);\n")).concat();
    let language = "user_pref(\"intl.accept_languages\", \"pt-BR\");\n";
    format!("{off}{language}user_pref(\"marionette.port\", {port});\n")
}

fn connect(port: u16) -> Result<TcpStream> {
    let deadline = Instant::now() + STARTS;
    loop {
        match TcpStream::connect((Ipv4Addr::LOCALHOST, port)) {
            Ok(stream) => {
                stream.set_read_timeout(Some(Duration::from_secs(120)))?;
                return Ok(stream);
            }
            Err(_) if Instant::now() < deadline => sleep(Duration::from_millis(50)),
            Err(error) => return Err(error).context("Firefox does not answer"),
        }
    }
}

impl Line {
    fn ask(&mut self, command: &str, body: &Value) -> Result<Value> {
        self.last += 1;
        let message = json!([0, self.last, command, body]).to_string();
        write!(self.stream, "{}:{message}", message.len())?;
        let answer = self.receive().with_context(|| format!("no answer to {command}"))?;
        if let Some(error) = answer[2]["error"].as_str() {
            let message = answer[2]["message"].as_str().unwrap_or("");
            bail!("{error}: {}", message.lines().next().unwrap_or(""));
        }
        Ok(answer[3].clone())
    }

    /// `LENGTH:JSON`
    fn receive(&mut self) -> Result<Value> {
        let mut length = 0;
        loop {
            let mut byte = [0];
            self.stream.read_exact(&mut byte)?;
            match byte[0] {
                b':' => break,
                digit @ b'0'..=b'9' => length = length * 10 + usize::from(digit - b'0'),
                other => bail!("{other} is no part of a length"),
            }
        }
        let mut message = vec![0; length];
        self.stream.read_exact(&mut message)?;
        Ok(serde_json::from_slice(&message)?)
    }
}

impl Driver for Firefox {
    fn command(&self, method: &str, path: &str, body: &Value) -> Result<Value> {
        let mut body = if body.is_null() { json!({}) } else { body.clone() };
        let parts: Vec<&str> = path.split('/').collect();
        if let ["element", id, ..] = parts.as_slice() {
            body["id"] = json!(id);
        }
        let name = match (method, parts.as_slice()) {
            ("POST", ["url"]) => "Navigate",
            ("POST", ["refresh"]) => "Refresh",
            ("POST", ["element"]) => "FindElement",
            ("POST", ["element", _, "click"]) => "ElementClick",
            ("POST", ["element", _, "value"]) => "ElementSendKeys",
            ("POST", ["actions"]) => "PerformActions",
            ("POST", ["execute", "sync"]) => "ExecuteScript",
            ("GET", ["title"]) => "GetTitle",
            ("GET", ["screenshot"]) => "TakeScreenshot",
            ("GET", ["window"]) => "GetWindowHandle",
            ("POST", ["window"]) => "SwitchToWindow",
            ("POST", ["window", "new"]) => "NewWindow",
            ("POST", ["window", "rect"]) => "SetWindowRect",
            _ => bail!("Firefox has no {method} {path}"),
        };
        let mut line = self.line.lock().ok().context("the connection broke")?;
        let answer = line.ask(&format!("WebDriver:{name}"), &body)?;
        // Most answers stand in `value`, as WebDriver has them.
        Ok(answer.get("value").cloned().unwrap_or(answer))
    }
}

impl Drop for Firefox {
    fn drop(&mut self) {
        let _ = self.browser.kill();
        let _ = self.browser.wait();
        remove(&self.profile);
    }
}

/// Its processes may still write when the first one has ended.
fn remove(profile: &Path) {
    for _ in 0..20 {
        if fs::remove_dir_all(profile).is_ok() {
            return;
        }
        sleep(Duration::from_millis(50));
    }
}
