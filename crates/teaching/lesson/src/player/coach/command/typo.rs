//! The slips by which a typed command differs from one of the solutions.

use super::meant::{Meant, commands, difference, simple, split};
use crate::checks::eval::CheckContext;
use crate::explanations::typos::{PATHS, path_of};
use crate::format::diagnostic::distance;
use crate::player::coach::comparison::StepText;
use crate::player::judge::Judge;
use api::{Note, note};
use terminal::{Finished, command_line};

/// A longer word is a token or a whole file, and no message repeats it.
const LONGEST: usize = 48;

/// Commands of `docker` that do the same on every manager.
const OF_CLUSTER: [&str; 6] = ["service", "node", "stack", "secret", "config", "network"];

/// A typed command beside the commands of the solutions that are still to be typed.
pub(super) struct Pair<'a> {
    last: &'a Finished,
    all: Vec<Meant>,
    text: StepText,
}

impl<'a> Pair<'a> {
    pub(super) fn new(last: &'a Finished, judge: &Judge, scene: &CheckContext<'_>) -> Option<Self> {
        let step = judge.step()?;
        // A drill judges what a command does, and a solution's `sed` stands for an editor.
        let is_free = step.check.lines.iter().any(|line| line.drill.is_some())
            || last.words.first()? == "sed"
            || judge.has_brought_back(last);
        // This reads all commands of the step, and a loop adds thousands of them.
        if is_free || judge.is_late_turn(last) {
            return None;
        }
        let earlier = scene.done.iter().map(|done| &done.finished);
        let earlier =
            Vec::from_iter(earlier.filter(|own| own.number != last.number && !own.failed()));
        let mut all = commands(step, scene);
        all.retain(|meant| {
            let is_done =
                |own: &&Finished| own.machine == meant.machine && own.words == meant.words;
            meant.words == last.words && meant.machine == last.machine
                || !earlier.iter().any(is_done)
        });
        Some(Self { last, all, text: StepText::of(step, scene) })
    }

    /// The first slip that fits. The surer ones are tried first.
    pub(super) fn typo(&self) -> Option<Note> {
        let same = self.differing_in(0);
        let slip = self.swapped().or_else(|| self.other_file());
        if !same.is_empty() {
            return slip.or_else(|| self.shuffled(&same)).or_else(|| self.elsewhere(&same));
        }
        slip.or_else(|| self.torn())
            .or_else(|| self.misspelt())
            .or_else(|| self.loose())
            .or_else(|| self.other_command())
            .or_else(|| self.without_group())
            .or_else(|| self.without_force())
            .or_else(|| self.outside_container())
            .or_else(|| self.elsewhere(&self.differing_in(1)))
    }

    /// A solution's command that was typed in another place.
    pub(super) fn misplaced(&self) -> Option<Note> {
        self.elsewhere(&self.differing_in(0)).or_else(|| self.outside_container())
    }

    /// The solutions' commands that lack or add at most so many words.
    fn differing_in(&self, count: usize) -> Vec<&Meant> {
        let is_near = |meant: &&Meant| {
            let (extra, lacking) = difference(&self.last.words, &meant.words);
            // Only a run would tell which value a substitution stands for.
            extra.len().max(lacking.len()) <= count
                && !lacking.iter().any(|word| word.contains("$("))
                && (count == 0
                    || command_line::name(&meant.words) == command_line::name(&self.last.words))
        };
        self.all.iter().filter(is_near).collect()
    }

    /// The solutions' commands with the same program and subcommand.
    fn of_command(&self) -> impl Iterator<Item = &Meant> {
        let path = |words: &[String]| {
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            words.split_first().map(|(program, rest)| ((*program).to_owned(), path_of(rest)))
        };
        let own = path(&self.last.words);
        self.all.iter().filter(move |meant| path(&meant.words) == own)
    }

    /// Two values in each other's place.
    fn swapped(&self) -> Option<Note> {
        let typed = &self.last.words;
        self.of_command().filter(|meant| meant.words.len() == typed.len()).find_map(|meant| {
            let unlike: Vec<_> = typed.iter().zip(&meant.words).filter(|(a, b)| a != b).collect();
            let [(a, b), (c, d)] = unlike.as_slice() else { return None };
            let is_value = |word: &str| !word.starts_with('-') && !is_command(word);
            (self.last.failed() && (a, b) == (d, c) && is_value(a) && is_value(b))
                .then(|| note!("coach.contrast.order", first = b, second = a))
        })
    }

    /// A word that was typed with a blank in it: `node1 :80`, `node1 80`, `a == b`.
    fn torn(&self) -> Option<Note> {
        let typed = &self.last.words;
        let pieces = typed.windows(2).chain(typed.windows(3));
        pieces.filter(|words| !words.iter().any(|word| word.starts_with('-'))).find_map(|words| {
            let piece = words.join(" ");
            let meant = self.all.iter().flat_map(|meant| &meant.words).find(|word| {
                letters(word) == letters(&piece) && !typed.contains(word) && !word.starts_with('-')
            })?;
            let whole = if meant.contains(' ') { format!("\"{meant}\"") } else { meant.clone() };
            Some(instead(&piece, &whole))
        })
    }

    /// A value that is one of the solution's but for a letter, an accent or a sign.
    fn misspelt(&self) -> Option<Note> {
        let values = |words: &[String]| -> Vec<String> {
            let values = words.iter().skip(1).map(|word| split(word).1);
            // A folder is the same with a slash at its end.
            let values = values.map(|v| if v.contains(' ') { v } else { v.trim_end_matches('/') });
            values.filter(|v| !v.starts_with('-') && !is_command(v)).map(str::to_owned).collect()
        };
        let typed = values(&self.last.words);
        let meant: Vec<String> = self.of_command().flat_map(|m| values(&m.words)).collect();
        // Another digit names another thing.
        let stem = |word: &str| letters(word).replace(|c: char| c.is_ascii_digit(), "");
        let mut slips = typed.iter().filter(|word| !meant.contains(word)).filter_map(|word| {
            let is_near = |right: &&String| {
                let slips = distance(&letters(word), &letters(right));
                slips <= (right.len() / 4).min(2)
                    && (slips == 0 || stem(word) != stem(right))
                    && word.replace(' ', "") != **right
                    && right.len() <= LONGEST
                    && !typed.contains(right)
                    && !right.contains(['$', '*', '{'])
            };
            let right = meant.iter().filter(is_near).min_by_key(|right| distance(word, right))?;
            let is_named = self.text.has_word(word);
            (!is_named).then(|| instead(word, right))
        });
        // Several such values are another way to write the command, as in a list with commas.
        slips.next().filter(|_| slips.next().is_none())
    }

    /// The right words, with the command's own in another order.
    fn shuffled(&self, same: &[&Meant]) -> Option<Note> {
        let meant = &same.first()?.words;
        (self.last.failed()
            && meant.first() != self.last.words.first()
            && meant.len() == self.last.words.len())
        .then(|| instead(&self.last.text(), &meant.join(" ")))
    }

    /// A misspelt file behind `<` or `>`.
    fn other_file(&self) -> Option<Note> {
        let meant: Vec<&String> = self.all.iter().flat_map(|meant| &meant.files).collect();
        let typed = simple("", &self.last.line).into_iter().flat_map(|command| command.files);
        typed.filter(|file| !meant.contains(&file)).find_map(|file| {
            let right =
                meant.iter().find(|right| right.len() > 4 && distance(&file, right) <= 2)?;
            Some(instead(&file, right))
        })
    }

    /// A value of the solution without its option.
    fn loose(&self) -> Option<Note> {
        let typed = docker::canonical(&self.last.words)?.words;
        let lines = self.of_command().filter_map(|meant| docker::canonical(&meant.words));
        let meant: Vec<String> = lines.flat_map(|line| line.words).collect();
        let (option, value) = meant.iter().map(|word| split(word)).find(|(option, value)| {
            let has = |words: &[String]| words.iter().any(|word| word == value);
            let is_given = typed.iter().any(|word| split(word).0 == *option);
            has(&typed) && !has(&meant) && !is_given && value.len() <= LONGEST
        })?;
        let mut written =
            self.of_command().flat_map(|meant| meant.words.iter().zip(meant.words.iter().skip(1)));
        let option = written.find(|pair| pair.1 == value).map_or(option, |pair| pair.0);
        Some(note!("coach.contrast.no-option", option, value))
    }

    /// A refused command that is one of the solution's with another group or subcommand.
    fn other_command(&self) -> Option<Note> {
        let typed = Some(&self.last.words).filter(|words| self.last.failed() && words.len() > 3)?;
        let mut twins = self.all.iter().filter(|meant| meant.words.last() == typed.last());
        twins.find_map(|meant| {
            let (own, right) = (typed.get(..3)?, meant.words.get(..3)?);
            let unlike = own.iter().zip(right).filter(|(a, b)| a != b).count();
            let fits = right.iter().skip(1).all(|word| is_command(word))
                && typed.iter().skip(3).all(|word| meant.words.contains(word));
            let is_new = self.of_command().next().is_none();
            (unlike == 1 && fits && is_new && (own.last() == right.last() || typed.len() > 4))
                .then(|| instead(&own.join(" "), &right.join(" ")))
        })
    }

    /// A refused command that is one of the solution's without its group: `docker ps web`.
    fn without_group(&self) -> Option<Note> {
        let (program, typed) = self.last.words.split_first()?;
        if program != "docker" || !self.last.failed() {
            return None;
        }
        let meant = self.all.iter().find(|meant| meant.words.get(2..) == Some(typed))?;
        let word = meant.words.get(1).filter(|word| is_command(word))?;
        Some(note!("coach.contrast.left-out", word))
    }

    /// A command of the swarm that the text forces on purpose. The usual advice for its refusal
    /// would lead away from the step.
    fn without_force(&self) -> Option<Note> {
        let typed = &self.last.words;
        if !self.last.failed() || command_line::path(typed).get(1)? != "swarm" {
            return None;
        }
        self.of_command().filter(|meant| meant.machine == self.last.machine).find_map(|meant| {
            let (_, lacking) = difference(typed, &meant.words);
            let [word] = lacking.as_slice() else { return None };
            let is_forced = word.starts_with("--force") && self.text.has_word(word);
            is_forced.then(|| note!("coach.contrast.left-out", word))
        })
    }

    /// A program that the solutions run only in a container, typed at the machine.
    fn outside_container(&self) -> Option<Note> {
        let typed = &self.last.words;
        let has_inside = |meant: &Meant| {
            matches!(command_line::name(&meant.words).as_str(), "docker exec" | "docker run")
                && meant.words.ends_with(typed)
        };
        let program = typed.first().filter(|_| self.of_command().next().is_none())?;
        self.all.iter().any(has_inside).then(|| note!("coach.contrast.outside", program))
    }

    /// The right command in another terminal than the text names.
    fn elsewhere(&self, same: &[&Meant]) -> Option<Note> {
        let here = &self.last.machine;
        let is_local = match self.last.words.as_slice() {
            [program, group, ..] if program == "docker" => !OF_CLUSTER.contains(&group.as_str()),
            [program, ..] => program != "curl" && terminal::spellings(program).is_empty(),
            [] => false,
        };
        let there = same.iter().map(|meant| &meant.machine).find(|own| self.text.has(own))?;
        let is_elsewhere = is_local && same.iter().all(|meant| meant.machine != *here);
        is_elsewhere.then(|| note!("coach.contrast.other-machine", here, there))
    }
}

fn instead(typed: &str, meant: &str) -> Note {
    note!("coach.contrast.instead", typed, meant)
}

fn is_command(word: &str) -> bool {
    PATHS.iter().any(|path| path.split(' ').any(|own| own == word))
}

/// A word without the signs and capitals that beginners mix up.
fn letters(word: &str) -> String {
    word.replace([' ', ':', '=', ',', '-', '_', '.', '/'], "").to_ascii_lowercase()
}
