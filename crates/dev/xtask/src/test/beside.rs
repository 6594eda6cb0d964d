//! Clippy checks while other stages run, because the tests leave a processor idle for minutes.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command};

use anyhow::{Context, Result, ensure};

use crate::common::{find, show};

/// A command under way, and the file that gets its output.
pub(super) struct Job {
    child: Child,
    shown: String,
    log: PathBuf,
}

impl Job {
    pub(super) fn start(command: Command, log: PathBuf) -> Result<Self> {
        let shown = show(&command);
        let out = File::create(&log)?;
        let child = at_low_priority(command).stdout(out.try_clone()?).stderr(out).spawn()?;
        Ok(Self { child, shown, log })
    }

    /// Waits for the end, and shows what the command said.
    pub(super) fn finish(mut self) -> Result<()> {
        let status = self.child.wait()?;
        let said = fs::read(&self.log).context("the command's output is gone")?;
        eprint!("{}", String::from_utf8_lossy(&said));
        ensure!(status.success(), "`{}` failed ({status})", self.shown);
        Ok(())
    }
}

/// At the lowest priority a job would get too little time: its last minutes would come after the
/// tests, with one processor idle.
fn at_low_priority(command: Command) -> Command {
    let Some(nice) = find("nice") else { return command };
    let mut lowered = Command::new(nice);
    lowered.args(["-n", "8"]).arg(command.get_program()).args(command.get_args());
    if let Some(folder) = command.get_current_dir() {
        lowered.current_dir(folder);
    }
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => lowered.env(name, value),
            None => lowered.env_remove(name),
        };
    }
    lowered
}

#[cfg(test)]
mod tests {
    use std::{env, process};

    use super::*;
    use crate::common::cargo;

    #[test]
    fn a_job_fails_only_if_its_command_does() {
        let log = env::temp_dir().join(format!("enxame-job-{}.log", process::id()));
        for (flag, is_known) in [("--version", true), ("--no-such-flag", false)] {
            let mut command = cargo();
            command.arg(flag);
            let job = Job::start(command, log.clone()).unwrap();
            assert_eq!(job.finish().is_ok(), is_known, "{flag}");
        }
        fs::remove_file(log).unwrap();
    }
}
