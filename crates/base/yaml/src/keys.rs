//! Finds the keys that a mapping has twice, which yaml.v3 refuses.

use std::collections::BTreeMap;

/// The keys of the mappings that are being read, and the complaints about those that were read.
#[derive(Default)]
pub(super) struct Keys {
    /// Each with its line, the innermost mapping's last.
    open: Vec<(String, usize)>,
    complaints: Vec<String>,
}

/// How many keys and complaints there were when a value began.
#[derive(Clone, Copy)]
pub(super) struct Begun(usize, usize);

impl Keys {
    pub(super) const fn begin(&self) -> Begun {
        Begun(self.open.len(), self.complaints.len())
    }

    pub(super) fn add(&mut self, key: String, line: usize) {
        self.open.push((key, line));
    }

    /// Ends a value. The complaints about a mapping replace those about the values in it.
    pub(super) fn end(&mut self, Begun(keys, complaints): Begun, is_mapping: bool) {
        let mut firsts = BTreeMap::new();
        let mut twice = Vec::new();
        for (key, line) in self.open.drain(keys..).filter(|_| is_mapping) {
            match firsts.get(&key) {
                Some(first) => twice.push((*first, line, template::quote(&key))),
                None => drop(firsts.insert(key, line)),
            }
        }
        if !twice.is_empty() {
            self.complaints.truncate(complaints);
        }
        twice.sort();
        self.complaints.extend(twice.into_iter().map(|(first, line, key)| {
            format!("line {line}: mapping key {key} already defined at line {first}")
        }));
    }

    /// Fails with all complaints, if there are any.
    pub(super) fn report(&self) -> Result<(), String> {
        if self.complaints.is_empty() {
            return Ok(());
        }
        Err(format!("yaml: unmarshal errors:\n  {}", self.complaints.join("\n  ")))
    }
}
