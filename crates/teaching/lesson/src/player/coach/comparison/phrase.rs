//! A mismatch as "you have X, and the step needs Y", with no more of Y than the step's text has.

use super::evidence::Evidence;
use super::mismatch::{Mismatch, What};
use crate::checks::condition::Kind;
use crate::checks::eval::{CheckContext, NUMBERS};
use crate::checks::facts::Fact;
use crate::checks::flags::{self, Setting};
use crate::explanations::explain;
use crate::format::lesson::Step;
use crate::format::markdown::plain_blocks;
use crate::player::coach::diagnosis::Diagnosis;
use api::{Note, note};

/// A longer value is a list or a program, which no sentence should repeat.
const MAX_VALUE_BYTES: usize = 90;

/// All that a student reads of a step without asking for help: its text and its checklist.
pub(in crate::player::coach) struct StepText {
    lowercase: String,
    /// Where a step shows no command, finding the option is the task.
    shows_commands: bool,
    free: Vec<String>,
}

impl StepText {
    pub(in crate::player::coach) fn of(step: &Step, scene: &CheckContext<'_>) -> Self {
        let mut text = scene.fill(&[step.heading.clone(), plain_blocks(&step.body)].join("\n"));
        for line in &step.check.lines {
            text.push('\n');
            text += &explain::label(line, scene.language, &|reference| scene.look_up(reference));
        }
        let (shows_commands, free) = (!step.console.entries.is_empty(), step.check.free.clone());
        Self { lowercase: text.to_lowercase(), shows_commands, free }
    }

    /// Whether the text names each part of a value. It spells small numbers out.
    pub(in crate::player::coach) fn has(&self, value: &str) -> bool {
        let words = || self.lowercase.split(|sign: char| !sign.is_alphanumeric());
        let is_named = |part: &str| match part.parse::<usize>() {
            Ok(number) => {
                let spelt = NUMBERS.get(number).copied().unwrap_or_default();
                words().any(|word| word == part || spelt.contains(&word))
            }
            Err(_) => self.lowercase.contains(part) || ["source", "target", "type"].contains(&part),
        };
        let value = value.to_lowercase();
        !value.is_empty() && value.split([':', '=', '!', ',', ' ']).all(is_named)
    }

    pub(in crate::player::coach) fn has_word(&self, word: &str) -> bool {
        self.lowercase.split([' ', '\n', '`', ',']).any(|own| own == word)
    }

    /// Without a check that fails on the setting itself, the text must ask for the wanted value.
    pub(super) fn diagnosis(
        &self,
        mismatch: &Mismatch<'_>,
        line: usize,
        evidence: Evidence,
    ) -> Option<Diagnosis> {
        let Mismatch { own, wanted, what } = *mismatch;
        let value = match what {
            What::Kind | What::Name | What::Object(_) => file_name(&wanted.name),
            What::Machine => wanted.machine(),
            What::Missing(setting) | What::Setting { wanted: setting, .. } => &setting.value,
        };
        let is_named = self.has(value);
        let is_free =
            matches!(what, What::Name) || self.free.iter().any(|free| value.contains(free));
        if evidence == Evidence::Likely && (!is_named || is_free) {
            return None;
        }
        let phrase = match what {
            What::Kind if own.kind == Kind::Container => note!("coach.compare.container"),
            What::Kind => note!("coach.compare.service"),
            What::Object(_) if is_named => {
                note!("coach.compare.object", own = &own.name, wanted = &wanted.name)
            }
            What::Name if is_named => {
                note!(
                    "coach.compare.name",
                    kind = subject(own)?,
                    own = file_name(&own.name),
                    wanted = value
                )
            }
            What::Machine if is_named => {
                let (kind, name) = (subject(own)?, file_name(&own.name));
                note!("coach.compare.machine", kind, name, own = own.machine(), wanted = value)
            }
            What::Object(_) | What::Name | What::Machine => return None,
            What::Missing(wanted) => self.of_missing(own, wanted)?,
            What::Setting { own: setting, wanted } => self.of_setting(own, setting, wanted)?,
        };
        Some(Diagnosis::finding(phrase, line))
    }

    fn knows_option(&self, object: &Fact<'_>, setting: &Setting) -> bool {
        let name = option_name(object, setting);
        let last = name.rsplit('.').next().unwrap_or_default().trim_start_matches('-');
        self.shows_commands || self.lowercase.contains(last)
    }

    fn of_missing(&self, object: &Fact<'_>, setting: &Setting) -> Option<Note> {
        if setting.option == "role" {
            return Some(wrong_role(object));
        }
        let wanted = match (self.knows_option(object, setting), self.has(&setting.value)) {
            (true, true) => written(object, setting)?,
            (true, false) => written(object, setting).and(Some(option_name(object, setting)))?,
            // A number says nothing without its option.
            (false, true) if setting.value.parse::<u64>().is_err() => {
                written(object, setting).and(Some(setting.value.clone()))?
            }
            (false, _) => return None,
        };
        Some(note!("coach.compare.missing", kind = subject(object)?, name = &object.name, wanted))
    }

    fn of_setting(&self, object: &Fact<'_>, setting: &Setting, goal: &Setting) -> Option<Note> {
        let (kind, name, own) = (subject(object)?, &object.name, written(object, setting)?);
        if setting.option == "role" {
            return Some(wrong_role(object));
        }
        let is_same_option = setting.option == goal.option;
        Some(if self.has(&goal.value) && (is_same_option || self.knows_option(object, goal)) {
            note!("coach.compare.setting", kind, name, own, wanted = written(object, goal)?)
        } else if is_same_option {
            note!("coach.compare.other-value", kind, name, own)
        } else {
            note!("coach.compare.other-option", kind, name, own)
        })
    }
}

fn wrong_role(node: &Fact<'_>) -> Note {
    match node.setting("role") {
        Some("manager") => note!("coach.compare.role.manager", name = &node.name),
        _ => note!("coach.compare.role.worker", name = &node.name),
    }
}

fn file_name(name: &str) -> &str {
    name.strip_prefix("/root/").unwrap_or(name)
}

fn option_name(object: &Fact<'_>, Setting { option, .. }: &Setting) -> String {
    if !object.is_from_file() {
        return ["--", option].concat();
    }
    flags::compose_key(option).to_owned()
}

/// A setting as a command or a file has it. A mere state has no such form.
fn written(object: &Fact<'_>, setting: &Setting) -> Option<String> {
    let Setting { option, value, .. } = setting;
    if *option == "state" || value.len() > MAX_VALUE_BYTES || value.contains(['\n', '`']) {
        return None;
    }
    Some(match (option_name(object, setting), object.is_from_file()) {
        (key, true) => format!("{key}: {value}"),
        (flag, false) if option == value || flags::is_switch(option) => flag,
        (_, false) if ["image", "command", "role"].contains(option) => value.clone(),
        (flag, false) => format!("{flag} {value}"),
    })
}

fn subject(object: &Fact<'_>) -> Option<Note> {
    Some(match object.kind {
        Kind::Service => note!("coach.compare.the.service"),
        Kind::Container => note!("coach.compare.the.container"),
        Kind::Node => note!("coach.compare.the.node"),
        Kind::Network => note!("coach.compare.the.network"),
        Kind::Volume => note!("coach.compare.the.volume"),
        Kind::Secret => note!("coach.compare.the.secret"),
        Kind::Config => note!("coach.compare.the.config"),
        Kind::Stack => note!("coach.compare.the.stack"),
        Kind::Image => note!("coach.compare.the.image"),
        Kind::File => note!("coach.compare.the.file"),
        Kind::Task | Kind::Swarm | Kind::Machine => return None,
    })
}
