//! A worse device or network than the test's own, as Chromium emulates them.

use anyhow::Result;
use serde_json::json;

use crate::Journey;

impl Journey {
    /// Makes requests for these addresses fail. Each call replaces the list.
    ///
    /// # Errors
    /// When the browser is no Chromium.
    pub fn block(&self, urls: &[&str]) -> Result<()> {
        self.devtools("Network.enable", &json!({}))?;
        // Files that an earlier visit kept would come all the same.
        self.devtools("Network.setBypassServiceWorker", &json!({ "bypass": true }))?;
        self.devtools("Network.setCacheDisabled", &json!({ "cacheDisabled": true }))?;
        self.devtools("Network.setBlockedURLs", &json!({ "urls": urls })).map(drop)
    }

    /// Makes the processor so many times slower; 1 is its own speed.
    ///
    /// # Errors
    /// When the browser is no Chromium.
    pub fn slow_down(&self, times: u32) -> Result<()> {
        self.devtools("Emulation.setCPUThrottlingRate", &json!({ "rate": times })).map(drop)
    }
}
