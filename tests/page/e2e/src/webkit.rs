//! WebKitGTK's small browser and its driver. It needs a screen, and gets one from Xvfb.

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use anyhow::{Context, Result};
use serde_json::{Value, json};
use xtask::folder;

use crate::webdriver::{Driver, Remote, program};

const LOCALE: &str = "pt_BR.UTF-8";

/// A WebKit of our own; it ends when dropped, before its screen.
pub(crate) struct WebKit {
    browser: Remote,
    _screen: Screen,
}

struct Screen(Child);

impl WebKit {
    pub(crate) fn start(profile: PathBuf) -> Result<Self> {
        let mut xvfb = Command::new("Xvfb");
        xvfb.args(["-displayfd", "1", "-screen", "0", "2000x1300x24", "-nolisten", "tcp"]);
        xvfb.stdout(Stdio::piped()).stderr(Stdio::null());
        let mut screen = Screen(xvfb.spawn().context("cannot start Xvfb")?);
        let mut number = String::new();
        BufReader::new(screen.0.stdout.take().context("no pipe")?).read_line(&mut number)?;
        let mut driver = Command::new(program("WEBKIT_DRIVER")?);
        driver.env("DISPLAY", format!(":{}", number.trim())).env("HOME", &profile);
        // The browser takes its language from the name of its locale, which must exist.
        folder::copy(Path::new("/usr/lib/locale/C.utf8"), &profile.join(LOCALE), &|_| true)?;
        driver.env("LOCPATH", &profile).env("LC_ALL", LOCALE).env_remove("LANGUAGE");
        driver.env("WEBKIT_DISABLE_COMPOSITING_MODE", "1");
        let browser = Remote::start(driver, &json!({}), profile)?;
        Ok(Self { browser, _screen: screen })
    }
}

impl Driver for WebKit {
    fn command(&self, method: &str, path: &str, body: &Value) -> Result<Value> {
        self.browser.command(method, path, body)
    }
}

impl Drop for Screen {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
