//! Runs a script on a machine. The script goes to the standard input of `bash` there, so no
//! command in between has to get its quotes right.

use anyhow::{Context, Result, bail};
use locale::say;
use std::io::{BufRead, BufReader, Read, Write};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::time::{Duration, Instant};

/// The last line of every script's output: without it the connection broke.
const END: &str = "\u{1e}end";

/// A script that runs.
pub(super) struct Job {
    child: Child,
    lines: Receiver<String>,
    errors: Receiver<String>,
    until: Instant,
}

/// The result of waiting for a script.
pub(super) enum Heard {
    Line(String),
    Nothing,
    End,
}

impl Job {
    /// Starts a script behind a command such as `ssh root@lab-07`.
    pub(super) fn start(command: &str, script: &str, seconds: u64) -> Result<Self> {
        let mut child = local(&format!("{command} bash"))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .with_context(|| command.to_owned())?;
        let script = format!("{{\n{script}\n}} </dev/null\necho '{END}'\n");
        let mut input = child.stdin.take().context("no standard input")?;
        std::thread::spawn(move || input.write_all(script.as_bytes()));
        let errors = lines(child.stderr.take().context("no standard error")?);
        let lines = lines(child.stdout.take().context("no standard output")?);
        Ok(Self { child, lines, errors, until: Instant::now() + Duration::from_secs(seconds) })
    }

    /// Waits a moment for the next line.
    pub(super) fn listen(&self) -> Result<Heard> {
        let moment = Duration::from_millis(200);
        match self.lines.recv_timeout(moment) {
            Ok(line) if line.ends_with(END) => Ok(Heard::End),
            Ok(line) => Ok(Heard::Line(line)),
            Err(RecvTimeoutError::Timeout) if Instant::now() < self.until => Ok(Heard::Nothing),
            Err(_) => {
                let said = std::iter::from_fn(|| self.errors.recv_timeout(moment).ok());
                let said: Vec<String> = said.take(10).collect();
                bail!(say!("enxame.real.no-answer", errors = said.join(" ")))
            }
        }
    }

    /// All lines up to the script's end.
    pub(super) fn output(self) -> Result<Vec<String>> {
        let mut all = Vec::new();
        loop {
            match self.listen()? {
                Heard::Line(line) => all.push(line),
                Heard::Nothing => {}
                Heard::End => return Ok(all),
            }
        }
    }
}

impl Drop for Job {
    fn drop(&mut self) {
        // It has usually ended by itself.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The lines of a stream, as they come.
pub(super) fn lines(stream: impl Read + Send + 'static) -> Receiver<String> {
    let (sender, receiver) = channel();
    std::thread::spawn(move || {
        BufReader::new(stream).split(b'\n').map_while(Result::ok).try_for_each(|line| {
            sender.send(String::from_utf8_lossy(&line).trim_end_matches('\r').to_owned())
        })
    });
    receiver
}

/// A line for the shell of this computer.
#[cfg(not(windows))]
pub(super) fn local(line: &str) -> Command {
    let mut command = Command::new("sh");
    command.args(["-c", line]);
    command
}

/// A line for the shell of this computer.
#[cfg(windows)]
pub(super) fn local(line: &str) -> Command {
    use std::os::windows::process::CommandExt;
    let mut command = Command::new("cmd");
    // `arg` would escape quotes with backslashes, which `cmd` does not understand.
    // With `/S`, `cmd` removes only the outer quotes.
    command.raw_arg(format!("/S /C \"{line}\""));
    command
}

/// Whether a word from a lesson is safe in a line for the shell of this computer.
pub(super) fn is_plain(word: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "._-/:@,".contains(c);
    !word.starts_with('-') && word.chars().all(is_plain)
}
