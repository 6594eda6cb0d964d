//! Hears the page as VoiceOver does: all of a live region, each time that the region changes.

use crate::Journey;
use anyhow::Result;
use serde_json::json;

const LISTEN: &str = "window.heard = []; new MutationObserver((changes) => { \
    const regions = changes.map(({ target }) => target.closest?.('[aria-live=polite]')); \
    for (const region of new Set(regions)) \
    if (region?.textContent) heard.push(region.innerText); \
    }).observe(document, { childList: true, subtree: true })";

impl Journey {
    /// Listens to the open page, and to each one that opens later.
    pub fn listen(&self) -> Result<()> {
        self.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": LISTEN }))?;
        self.script(LISTEN, &json!([])).map(drop)
    }

    /// Waits until some words have been said so many times. Gives all that has them.
    pub fn hear(&self, words: &str, times: usize) -> Result<String> {
        self.wait_until(&format!("heard.join('\\n').split({}).length > {times}", json!(words)))?;
        let with_words = "return heard.filter((it) => it.includes(arguments[0])).join('\\n')";
        Ok(serde_json::from_value(self.script(with_words, &json!([words]))?)?)
    }
}
