//! `dd`, with which tutorials make files of some size.
//!
//! **Left out:** all operands but `if`, `of`, `bs`, `count` and `status`.

use super::{Job, MAX_INPUT};

/// `512`, `4k`, `1M`, `1MB`.
fn size(text: &str) -> Option<usize> {
    let (digits, unit) =
        text.split_at(text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len()));
    let base: usize = if unit.ends_with('B') && !unit.contains('i') { 1000 } else { 1024 };
    let power = unit.chars().next().map_or(Some(0), |c| " KMG".find(c.to_ascii_uppercase()))?;
    Some(digits.parse::<usize>().ok()?.saturating_mul(base.pow(power as u32)))
}

impl Job<'_> {
    pub(super) fn dd(&mut self, words: &[String]) {
        let (mut from, mut to, mut block, mut count, mut quiet) =
            ("-", "-", 512, usize::MAX, false);
        for word in words {
            let (name, value) = word.split_once('=').unwrap_or_default();
            match (name, size(value)) {
                ("if", _) => from = value,
                ("of", _) => to = value,
                ("status", _) => quiet = value == "none",
                ("bs", Some(number @ 1..)) => block = number,
                ("count", Some(number)) => count = number,
                _ => return self.error(api::not_modelled(word)),
            }
        }
        let most = block.saturating_mul(count);
        let mut bytes = match from {
            "/dev/zero" | "/dev/urandom" | "/dev/random" if most > MAX_INPUT => {
                return self.error(api::not_modelled(api::note!("note.sh.file", most = "32 MiB")));
            }
            "/dev/zero" => vec![0; most],
            "/dev/urandom" | "/dev/random" => crate::tool::noise(self.now, most),
            _ => match self.input(from) {
                Ok(bytes) => bytes,
                Err(error) => return self.error(format!("failed to open '{from}': {error}")),
            },
        };
        bytes.truncate(most);
        let records =
            format!("{}+{} records", bytes.len() / block, u8::from(bytes.len() % block > 0));
        let told = format!("{records} in\n{records} out\n{} bytes copied\n", bytes.len());
        match self.output(to, bytes) {
            Ok(()) if quiet => {}
            Ok(()) => self.err += &told,
            Err(error) => self.error(format!("error writing '{to}': {error}")),
        }
    }
}
