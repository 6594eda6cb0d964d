//! The page builds while other stages run: its last crate takes one processor for minutes, and the
//! tests leave one idle for as long.

use std::env;
use std::fs::{self, File};
use std::io::Write;
use std::path::PathBuf;
use std::process::{Child, Command};

use anyhow::{Context, Result, bail};

use crate::common::{find, target_dir};
use crate::page;

/// A build under way, and the file that gets its output.
pub(super) struct Building {
    child: Child,
    log: PathBuf,
}

impl Building {
    /// Starts `cargo xtask dist` at a low priority. At the lowest, the build gets too little time:
    /// its last minutes would come after the tests, with one processor idle.
    pub(super) fn start() -> Result<Self> {
        let log = target_dir().join("page.log");
        let out = File::create(&log)?;
        let program = env::current_exe()?;
        let mut command = match find("nice") {
            Some(nice) => {
                let mut command = Command::new(nice);
                command.args(["-n", "8"]).arg(program);
                command
            }
            None => Command::new(program),
        };
        command.args(["dist", "--out"]).arg(page::scratch());
        let child = command.stdout(out.try_clone()?).stderr(out).spawn()?;
        Ok(Self { child, log })
    }

    /// Waits for the end, and shows what the build said.
    pub(super) fn finish(mut self) -> Result<()> {
        let status = self.child.wait()?;
        let said = fs::read(&self.log).context("the build's output is gone")?;
        std::io::stderr().write_all(&said)?;
        if !status.success() {
            bail!("the page does not build ({status})");
        }
        Ok(())
    }
}
