//! A phone's keyboard, as Chromium's own tools model it.

use crate::Journey;
use anyhow::Result;
use serde_json::json;

impl Journey {
    /// Makes this text the open word, which the keyboard may still change.
    pub fn compose(&self, text: &str) -> Result<()> {
        let end = text.chars().count();
        let word = json!({ "text": text, "selectionStart": end, "selectionEnd": end });
        self.devtools("Input.imeSetComposition", &word)?;
        self.settle();
        Ok(())
    }

    /// Types a text without any key, in place of the open word.
    pub fn commit(&self, text: &str) -> Result<()> {
        self.devtools("Input.insertText", &json!({ "text": text }))?;
        self.settle();
        Ok(())
    }
}
