//! Changes to one service in its stack's files, and the diff that they make.

use super::{reminders, shared_blocks};
use crate::read::file::pairs;
use crate::read::plan::Source;
use crate::read::setup::Declared;
use crate::report::cause::{Keys, LABELS};
use crate::report::diff::masked_diff;
use crate::report::{Fix, Reminder};
use api::Release;
use locale::say;
use serde_json::{Value, json};
use yaml::Dialect;

#[derive(Clone)]
pub(super) struct Draft<'a> {
    service: &'a Declared,
    files: Vec<Value>,
    sentences: Vec<String>,
    reminders: Vec<Reminder>,
    has_stand_in: bool,
}

impl<'a> Draft<'a> {
    pub(super) fn new(service: &'a Declared) -> Self {
        Self {
            service,
            files: service.stack.raws.clone(),
            sentences: Vec::new(),
            reminders: Vec::new(),
            has_stand_in: !service.is_modelled(),
        }
    }

    pub(super) fn say(mut self, sentence: String) -> Self {
        if !self.sentences.contains(&sentence) {
            self.sentences.push(sentence);
        }
        self
    }

    /// Says a sentence about data that the change could strand, also in a comment of the file.
    pub(super) fn remind(mut self, text: String) -> Self {
        self.add_reminder(Reminder { service: self.service.key.clone(), text: text.clone() });
        self.say(text)
    }

    fn add_reminder(&mut self, reminder: Reminder) {
        if !self.reminders.contains(&reminder) {
            self.reminders.push(reminder);
        }
    }

    /// The file that has most of these keys. A later one counts first, as it does for Docker.
    fn file(&mut self, keys: Keys) -> &mut Value {
        let path = [&["services", &self.service.key], keys].concat();
        let depth = |at: &usize| {
            let below = path.iter().scan(&self.files[*at], |value, key| {
                *value = value.get(key)?;
                Some(())
            });
            below.count()
        };
        let at = (0..self.files.len()).max_by_key(depth).unwrap_or_default();
        &mut self.files[at]
    }

    /// The value at these keys. Those that are missing are added.
    fn value(&mut self, keys: Keys) -> &mut Value {
        let name = &self.service.key;
        keys.iter().fold(&mut self.file(keys)["services"][name], |value, key| &mut value[key])
    }

    pub(super) fn set(mut self, keys: Keys, value: impl Into<Value>) -> Self {
        *self.value(keys) = value.into();
        self
    }

    pub(super) fn push(mut self, keys: Keys, item: String) -> Self {
        let list = self.value(keys);
        match list.as_array_mut() {
            Some(items) => items.push(item.into()),
            None => *list = json!([item]),
        }
        self
    }

    /// Changes the value at these keys in each file that has one.
    pub(super) fn each(mut self, keys: &[&str], mut change: impl FnMut(&mut Value)) -> Self {
        let path = [&["services", &self.service.key], keys].concat();
        for file in &mut self.files {
            path.iter()
                .try_fold(file, |value, key| value.get_mut(key))
                .into_iter()
                .for_each(&mut change);
        }
        self
    }

    pub(super) fn remove(self, keys: Keys) -> Self {
        let Some((last, above)) = keys.split_last() else { return self };
        self.each(above, |parent| {
            drop(parent.as_object_mut().map(|fields| fields.shift_remove(*last)))
        })
    }

    /// Changes each text at these keys, whether it stands alone or in a list.
    pub(super) fn reword(self, keys: Keys, change: &dyn Fn(&str) -> String) -> Self {
        self.each(keys, |value| {
            let texts =
                if let Value::Array(all) = value { all } else { std::slice::from_mut(value) };
            for text in texts {
                if let Value::String(text) = text {
                    *text = change(text);
                }
            }
        })
    }

    /// Sets a label under `deploy`, in the form that the file uses.
    pub(super) fn label(mut self, key: &str, value: &str) -> Self {
        let labels = self.value(LABELS);
        let at = pairs(labels).iter().position(|(own, _)| *own == key);
        match (labels, at) {
            (labels @ Value::Object(_), _) => labels[key] = value.into(),
            (labels, Some(at)) => labels[at] = format!("{key}={value}").into(),
            (_, None) => return self.push(LABELS, format!("{key}={value}")),
        }
        self
    }

    /// Declares a volume, and mounts it.
    pub(super) fn volume(mut self, name: &str, target: &str) -> Self {
        self.file(&["volumes"])["volumes"][name] = Value::Null;
        self.push(&["volumes"], format!("{name}:{target}"))
    }

    /// Adds the changes of a fix for any service of the same stack.
    pub(super) fn join(mut self, fix: &Fix, release: Release) -> Option<Self> {
        let stack = &self.service.stack;
        for Source { path, text } in &fix.sources {
            let at = stack.given.sources.iter().position(|source| source.path == *path)?;
            let mut fixed = compose::stack::parse(text.as_bytes(), release).ok()?;
            // Whether a shared block changes depends on all the fixes together.
            for (key, block) in fixed.iter_mut().filter(|(key, _)| key.starts_with("x-")) {
                block.clone_from(&stack.raws[at][key]);
            }
            let fixed = Value::Object(fixed);
            carry_over(&stack.raws[at], &fixed, &mut self.files[at]);
        }
        fix.reminders.iter().for_each(|reminder| self.add_reminder(reminder.clone()));
        self.has_stand_in |= !fix.is_proven;
        Some(fix.sentences.iter().cloned().fold(self, Self::say))
    }

    /// The fix, unless nothing has changed or a file cannot keep its layout.
    pub(super) fn finish(self, release: Release) -> Option<Fix> {
        let stack = &self.service.stack;
        let dialect = release.pick(Dialect::Stack, Dialect::Stack29);
        let mut sources = Vec::new();
        let (mut diff, mut has_copy) = (String::new(), false);
        let mut left = self.reminders.clone();
        for (at, Source { path, text: old }) in stack.given.sources.iter().enumerate() {
            let edit = shared_blocks::edit(old, &stack.raws[at], &self.files[at], dialect)?;
            let mut text = edit.text;
            if text == *old {
                continue;
            }
            has_copy |= edit.has_copy;
            left.retain(|it| reminders::add(&text, it).map(|longer| text = longer).is_none());
            diff += &masked_diff(path, old, &text);
            sources.push(Source { path: path.clone(), text });
        }
        let cost = has_copy.then(|| say!("rehearse.cure.own-copy"));
        (!sources.is_empty()).then(|| Fix {
            text: Vec::from_iter(self.sentences.iter().cloned().chain(cost)).join(" "),
            diff,
            sources,
            is_proven: !self.has_stand_in,
            sentences: self.sentences,
            reminders: self.reminders,
        })
    }
}

/// Makes in `target` the changes that lead from `old` to `new`.
fn carry_over(old: &Value, new: &Value, target: &mut Value) {
    if old == new || target == new {
        return;
    }
    // Two fixes may each add to one list, such as that of the constraints.
    if target != old
        && let (Value::Array(new_items), Value::Array(items)) = (new, &mut *target)
    {
        let old_items = old.as_array().map_or(&[][..], Vec::as_slice);
        items.retain(|item| !old_items.contains(item) || new_items.contains(item));
        for item in new_items {
            if !old_items.contains(item) && !items.contains(item) {
                items.push(item.clone());
            }
        }
        return;
    }
    let (Value::Object(new_fields), Value::Object(fields)) = (new, &mut *target) else {
        target.clone_from(new);
        return;
    };
    fields.retain(|key, _| old.get(key).is_none() || new_fields.contains_key(key));
    for (key, value) in new_fields {
        if old.get(key) != Some(value) {
            carry_over(&old[key], value, fields.entry(key).or_insert(Value::Null));
        }
    }
}
