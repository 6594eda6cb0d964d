//! The variables of a build: `ARG` and `--build-arg` (moby `builder/dockerfile/buildargs.go`).

use crate::dockerfile::{MAX_CONFIG, weight};
use api::{Complaint, Labels};

/// Programs get these without an `ARG`, also in small letters. They are no part of the history.
const PROXIES: [&str; 4] = ["FTP_PROXY", "HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY"];

/// The arguments that BuildKit declares by itself, behind `BUILD` and behind `TARGET`.
const PLATFORM: [(&str, &str); 5] = [
    ("PLATFORM", "linux/amd64"),
    ("OS", "linux"),
    ("OSVERSION", ""),
    ("ARCH", "amd64"),
    ("VARIANT", ""),
];

fn is_proxy(name: &str) -> bool {
    PROXIES.iter().any(|proxy| name == *proxy || name == proxy.to_ascii_lowercase())
}

/// The variables of a classic build, and the proxies of any.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Arguments {
    /// Values from the command line.
    given: Labels,
    /// Names from the command line that no `ARG` has asked for.
    unused: Vec<String>,
    /// Declared before the first `FROM`.
    global: Labels,
    /// Declared in the present stage.
    own: Labels,
}

impl Arguments {
    /// With `NAME=value`, or a name alone.
    pub(super) fn new(words: Vec<String>) -> Self {
        let mut all = Self::default();
        for word in &words {
            let name = word.split('=').next().unwrap_or(word);
            if let Some((_, value)) = word.split_once('=') {
                all.given.insert(name.to_owned(), value.to_owned());
            }
            if !is_proxy(name) && !all.unused.iter().any(|known| known == name) {
                all.unused.push(name.to_owned());
            }
        }
        all
    }

    /// Takes the words of an `ARG`.
    pub(super) fn declare(&mut self, words: &[String], in_stage: bool) -> Result<(), Complaint> {
        for word in words {
            let (name, default) = word.split_once('=').unzip();
            let name = name.unwrap_or(word);
            self.unused.retain(|unused| unused != name);
            let given = self.given.get(name).map(String::as_str);
            let global = self.global.get(name).map(String::as_str).filter(|_| in_stage);
            let value = given.or(default).or(global).map(str::to_owned);
            let declared = if in_stage { &mut self.own } else { &mut self.global };
            match value {
                Some(value) => declared.insert(name.to_owned(), value),
                None => declared.remove(name),
            };
            if weight(&mut declared.keys().chain(declared.values())) > MAX_CONFIG {
                return api::lacking(api::note!("note.build.arguments"));
            }
        }
        Ok(())
    }

    /// A stage begins without arguments.
    pub(super) fn begin_stage(&mut self) {
        self.own.clear();
    }

    /// `NAME=value` of those that `FROM` sees.
    pub(super) fn global(&self) -> Vec<String> {
        self.global.iter().map(|(name, value)| format!("{name}={value}")).collect()
    }

    /// `NAME=value` of the stage's arguments that no variable of `env` hides; with `proxies` also
    /// of those that need no `ARG`.
    pub(super) fn beside(&self, env: &[String], proxies: bool) -> Vec<String> {
        let mut all = self.own.clone();
        for (name, value) in self.given.iter().filter(|(name, _)| proxies && is_proxy(name)) {
            all.insert(name.clone(), value.clone());
        }
        for entry in env {
            all.remove(entry.split('=').next().unwrap_or(entry));
        }
        all.iter().map(|(name, value)| format!("{name}={value}")).collect()
    }

    /// The values from the command line.
    pub(super) const fn given(&self) -> &Labels {
        &self.given
    }

    pub(super) fn unused(&self) -> &[String] {
        &self.unused
    }
}

/// The variables of one of BuildKit's stages. Of an `ARG` and an `ENV` the later one counts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Variables {
    /// `NAME=value`.
    pub(super) env: Vec<String>,
    /// The names that `ARG` has declared, with a value or without.
    pub(super) declared: Vec<String>,
}

impl Variables {
    /// The arguments that a file has before its first line.
    pub(super) fn automatic(given: &Labels) -> Self {
        let mut all = Self::default();
        for (name, value) in PLATFORM {
            for name in ["BUILD", "TARGET"].map(|side| format!("{side}{name}")) {
                all.env.push(format!("{name}={}", given.get(&name).map_or(value, String::as_str)));
                all.declared.push(name);
            }
        }
        all
    }

    fn get(&self, name: &str) -> Option<&str> {
        self.env.iter().find_map(|entry| entry.strip_prefix(name)?.strip_prefix('='))
    }

    pub(super) fn set(&mut self, name: &str, value: &str) -> Result<(), Complaint> {
        self.env.retain(|entry| entry.split('=').next() != Some(name));
        self.env.push(format!("{name}={value}"));
        self.check_weight()
    }

    fn check_weight(&self) -> Result<(), Complaint> {
        match weight(&mut self.env.iter().chain(&self.declared)) > MAX_CONFIG {
            true => api::lacking(api::note!("note.build.arguments")),
            false => Ok(()),
        }
    }

    /// Takes the words of an `ARG`, and gives its row of the history.
    pub(super) fn declare(
        &mut self,
        words: &[String],
        given: &Labels,
        globals: Option<&Self>,
    ) -> Result<String, Complaint> {
        let mut told = "ARG".to_owned();
        for word in words {
            let (name, default) = word.split_once('=').unzip();
            let name = name.unwrap_or(word);
            let global = globals.and_then(|globals| globals.get(name));
            let value = given.get(name).map(String::as_str).or(default).or(global);
            if !self.declared.iter().any(|known| known == name) {
                self.declared.push(name.to_owned());
            }
            told += &format!(" {name}{}", value.map(|it| format!("={it}")).unwrap_or_default());
            value.map_or(Ok(()), |value| self.set(name, value))?;
            self.check_weight()?;
        }
        Ok(told)
    }

    /// The arguments as they stand in front of a `RUN` in the history: `|2 A=1 B=2 `.
    pub(super) fn told(&self) -> String {
        let pair = |name: &String| format!("{name}={} ", self.get(name).unwrap_or_default());
        match self.declared.len() {
            0 => String::new(),
            count => format!("|{count} {}", self.declared.iter().map(pair).collect::<String>()),
        }
    }
}
