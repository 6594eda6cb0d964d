//! The kinds of difference between a typed command and those of the solutions.

use super::deed::name_of;
use super::meant::{Meant, commands, difference, simple, split};
use super::{Contrast, Weight};
use crate::checks::eval::Scene;
use crate::checks::sight::SHORT_ID;
use crate::coaching::difference::readable;
use crate::coaching::slip::{PATHS, path_of};
use crate::format::diagnostic::distance;
use crate::format::lesson::Step;
use locale::{Tongue, say};
use shell::Finished;

/// A longer word is a token or a whole file, and no message repeats it.
const LONGEST: usize = 48;

/// Commands of `docker` that do the same on every manager.
const OF_CLUSTER: [&str; 6] = ["service", "node", "stack", "secret", "config", "network"];

/// The first kind that fits; the surer kinds are tried first.
pub(super) fn contrast(last: &Finished, step: &Step, scene: &Scene<'_>) -> Option<Contrast> {
    // A solution's `sed` stands for an edit that the learner makes in an editor.
    if last.words.first()? == "sed" {
        return None;
    }
    let text = readable(step, scene);
    let mut all = commands(step, scene);
    let earlier = scene.done.iter().map(|done| &done.finished);
    let earlier = Vec::from_iter(earlier.filter(|own| own.number != last.number && !own.failed()));
    if !last.failed() && goes_own_way(last, &earlier, &all) {
        return None;
    }
    // What was done already is not what this command should have been.
    all.retain(|meant| {
        let is_done = |own: &&Finished| own.machine == meant.machine && own.words == meant.words;
        meant.words == last.words || !earlier.iter().any(is_done)
    });
    let pair = Pair { last, all, text, free: &step.check.free, scene, tongue: scene.tongue };
    let same = |meant: &&Meant| difference(&last.words, &meant.words) == Default::default();
    let same: Vec<&Meant> = pair.all.iter().filter(same).collect();
    let slip = pair.swapped().or_else(|| pair.other_file());
    slip.or_else(|| match same.as_slice() {
        [] => [
            Pair::help,
            Pair::late_option,
            Pair::torn,
            Pair::misspelt,
            Pair::loose,
            Pair::other_command,
            Pair::without_group,
            Pair::outside_container,
            Pair::similar_elsewhere,
            Pair::other_words,
        ]
        .iter()
        .find_map(|kind| kind(&pair)),
        same => pair.shuffled(same).or_else(|| pair.elsewhere(same)).or_else(|| pair.unpiped(same)),
    })
}

/// Whether a command works on something that the learner has named earlier in the step, and that
/// no solution has. Such a command is part of another plan, and no slip.
fn goes_own_way(last: &Finished, earlier: &[&Finished], all: &[Meant]) -> bool {
    let changing = earlier.iter().filter(|own| own.changes_state && own.words != last.words);
    let mut given = changing.flat_map(|own| own.words.iter().skip(2));
    given.any(|word| {
        let is_name = word.starts_with(char::is_alphabetic) && !is_command(word);
        is_name && last.words.contains(word) && all.iter().all(|meant| !meant.words.contains(word))
    })
}

/// A typed command beside the commands of the solutions.
struct Pair<'a> {
    last: &'a Finished,
    all: Vec<Meant>,
    /// The step's text: a message may repeat the words in it.
    text: String,
    /// The values that the learner may choose.
    free: &'a [String],
    scene: &'a Scene<'a>,
    tongue: Tongue,
}

impl Pair<'_> {
    /// The solutions' commands with the same program and subcommand.
    fn of_command(&self) -> impl Iterator<Item = &Meant> {
        let path = |words: &[String]| {
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            words.split_first().map(|(program, rest)| ((*program).to_owned(), path_of(rest)))
        };
        let own = path(&self.last.words);
        self.all.iter().filter(move |meant| path(&meant.words) == own)
    }

    fn instead(&self, weight: Weight, typed: &str, meant: &str) -> Contrast {
        let sentence = say!(self.tongue => "coach.contrast.instead", typed, meant);
        Contrast::new(weight, &[&format!("{meant}`")], sentence)
    }

    /// Two values in each other's place.
    fn swapped(&self) -> Option<Contrast> {
        let typed = &self.last.words;
        self.of_command().filter(|meant| meant.words.len() == typed.len()).find_map(|meant| {
            let unlike: Vec<_> = typed.iter().zip(&meant.words).filter(|(a, b)| a != b).collect();
            let [(a, b), (c, d)] = unlike.as_slice() else { return None };
            let is_value = |word: &str| !word.starts_with('-') && !is_command(word);
            (self.last.failed() && (a, b) == (d, c) && is_value(a) && is_value(b)).then(|| {
                let sentence = say!(self.tongue => "coach.contrast.order", first = b, second = a);
                Contrast::new(Weight::Slip, &[&format!("{b} {a}")], sentence)
            })
        })
    }

    /// A word that was typed with a blank in it: `node1 :80`, `node1 80`, `a == b`.
    fn torn(&self) -> Option<Contrast> {
        let typed = &self.last.words;
        let pieces = typed.windows(2).chain(typed.windows(3));
        pieces.filter(|words| !words.iter().any(|word| word.starts_with('-'))).find_map(|words| {
            let piece = words.join(" ");
            let meant = self.all.iter().flat_map(|meant| &meant.words).find(|word| {
                letters(word) == letters(&piece) && !typed.contains(word) && !word.starts_with('-')
            })?;
            let whole = if meant.contains(' ') { format!("\"{meant}\"") } else { meant.clone() };
            Some(self.instead(Weight::Slip, &piece, &whole))
        })
    }

    /// A value that is one of the solution's but for a letter, an accent or a sign.
    fn misspelt(&self) -> Option<Contrast> {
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
        typed.iter().filter(|word| !meant.contains(word)).find_map(|word| {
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
            let is_named = self.text.split([' ', '`', ',']).any(|own| own == word);
            (!is_named).then(|| self.instead(Weight::Slip, word, right))
        })
    }

    /// The right words, with the command's own in another order.
    fn shuffled(&self, same: &[&Meant]) -> Option<Contrast> {
        let meant = &same.first()?.words;
        (self.last.failed()
            && meant.first() != self.last.words.first()
            && meant.len() == self.last.words.len())
        .then(|| self.instead(Weight::Slip, &self.last.text(), &meant.join(" ")))
    }

    /// A misspelt file behind `<` or `>`.
    fn other_file(&self) -> Option<Contrast> {
        let meant: Vec<&String> = self.all.iter().flat_map(|meant| &meant.files).collect();
        let typed = simple("", &self.last.line).into_iter().flat_map(|command| command.files);
        typed.filter(|file| !meant.contains(&file)).find_map(|file| {
            let right =
                meant.iter().find(|right| right.len() > 4 && distance(&file, right) <= 2)?;
            Some(self.instead(Weight::Slip, &file, right))
        })
    }

    /// A whole command with `--help` left in it.
    fn help(&self) -> Option<Contrast> {
        let words = &self.last.words;
        (words.len() > 4 && words.iter().any(|word| word == "--help")).then(|| {
            let sentence = say!(self.tongue => "coach.contrast.help");
            Contrast::new(Weight::Possible, &[], sentence)
        })
    }

    /// An option of the solution that stands behind the container's program, which then gets it.
    fn late_option(&self) -> Option<Contrast> {
        let takes_image = ["docker run", "docker create", "docker service create"]
            .contains(&name_of(&self.last.words).as_str());
        let typed = docker::parts(&self.last.words).filter(|_| takes_image)?;
        let (image, program) = typed.args.split_first()?;
        let meant = self.of_command().filter_map(|meant| docker::parts(&meant.words));
        let mut options =
            meant.flat_map(|meant| meant.flags).map(|flag| ["--", flag.long].concat());
        let option = options.find(|own| program.contains(own))?;
        let sentence = say!(self.tongue => "coach.misread.late-option", option, image);
        Some(Contrast::new(Weight::Slip, &[&format!("`{option}`")], sentence))
    }

    /// A value of the solution without its option.
    fn loose(&self) -> Option<Contrast> {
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
        let sentence = say!(self.tongue => "coach.contrast.no-option", option, value);
        Some(Contrast::new(Weight::Sure, &[option], sentence))
    }

    /// A refused command that is one of the solution's with another group or subcommand.
    fn other_command(&self) -> Option<Contrast> {
        let typed = Some(&self.last.words).filter(|words| self.last.failed() && words.len() > 3)?;
        let mut twins = self.all.iter().filter(|meant| meant.words.last() == typed.last());
        twins.find_map(|meant| {
            let (own, right) = (typed.get(..3)?, meant.words.get(..3)?);
            let unlike = own.iter().zip(right).filter(|(a, b)| a != b).count();
            let fits = right.iter().skip(1).all(|word| is_command(word))
                && typed.iter().skip(3).all(|word| meant.words.contains(word));
            let is_new = self.of_command().next().is_none();
            (unlike == 1 && fits && is_new && (own.last() == right.last() || typed.len() > 4))
                .then(|| self.instead(Weight::Likely, &own.join(" "), &right.join(" ")))
        })
    }

    /// A refused command that is one of the solution's without its group: `docker ps web`.
    fn without_group(&self) -> Option<Contrast> {
        let (program, typed) = self.last.words.split_first()?;
        if program != "docker" || !self.last.failed() {
            return None;
        }
        let meant = self.all.iter().find(|meant| meant.words.get(2..) == Some(typed))?;
        let word = meant.words.get(1).filter(|word| is_command(word))?;
        let sentence = say!(self.tongue => "coach.contrast.left-out", word);
        Some(Contrast::new(Weight::Slip, &[word], sentence))
    }

    /// A program that the solutions run only in a container, typed at the machine.
    fn outside_container(&self) -> Option<Contrast> {
        let typed = &self.last.words;
        let has_inside = |meant: &Meant| {
            matches!(name_of(&meant.words).as_str(), "docker exec" | "docker run")
                && meant.words.ends_with(typed)
        };
        let program = typed.first().filter(|_| self.of_command().next().is_none())?;
        self.all.iter().any(has_inside).then(|| {
            let sentence = say!(self.tongue => "coach.contrast.outside", program);
            Contrast::new(Weight::Likely, &["docker exec"], sentence)
        })
    }

    /// The solutions' command but for one word, in another terminal. That word matters less.
    fn similar_elsewhere(&self) -> Option<Contrast> {
        let similar: Vec<&Meant> = self.of_command().collect();
        let (extra, lacking) = difference(&self.last.words, &similar.first()?.words);
        self.elsewhere(&similar).filter(|_| extra.len() + lacking.len() == 1)
    }

    /// The right command in another terminal than the text names.
    fn elsewhere(&self, same: &[&Meant]) -> Option<Contrast> {
        let (here, there) = (&self.last.machine, &same.first()?.machine);
        let is_local = match self.last.words.as_slice() {
            [program, group, ..] if program == "docker" => !OF_CLUSTER.contains(&group.as_str()),
            [program, ..] => program != "curl" && shell::spellings(program).is_empty(),
            [] => false,
        };
        let is_fixed =
            same.iter().all(|meant| meant.machine == *there) && self.text.contains(there);
        (is_local && is_fixed && here != there).then(|| {
            let sentence = say!(self.tongue => "coach.contrast.other-machine", here, there);
            Contrast::new(Weight::Sure, &[there], sentence)
        })
    }

    /// The first half of a pipe alone.
    fn unpiped(&self, same: &[&Meant]) -> Option<Contrast> {
        (same.iter().all(|meant| meant.piped) && !self.last.line.contains(['|', '>'])).then(|| {
            let sentence = say!(self.tongue => "coach.contrast.no-pipe");
            Contrast::new(Weight::Possible, &[], sentence)
        })
    }

    /// One or two words in which the nearest command of the solutions differs.
    fn other_words(&self) -> Option<Contrast> {
        let literal = self.of_command().filter(|meant| meant.is_literal());
        let (extra, lacking) = literal
            .map(|meant| difference(&self.last.words, &meant.words))
            .min_by_key(|(a, b)| {
                let (own, right) = (a.concat(), b.concat());
                let start = own.bytes().zip(right.bytes()).take_while(|(x, y)| x == y).count();
                (a.len() + b.len(), distance(&own, &right), std::cmp::Reverse(start))
            })?;
        if lacking.len() > 2
            || extra.len() > lacking.len()
            || lacking.iter().any(|word| split(word).1.len() > LONGEST)
        {
            return None;
        }
        let each = lacking.iter().filter_map(|word| {
            let (option, value) = split(word);
            let mut own = extra.iter().map(|word| split(word));
            match (own.clone().find(|own| own.0 == option), own.next()) {
                _ if lacking.len() > 1 && option.is_empty() && !extra.is_empty() => None,
                _ if self.is_learners_choice(option, value) => None,
                (Some((_, typed)), _) => self.replaced(typed, value),
                (None, Some((own, _))) if lacking.len() == 1 => {
                    // An option that the text names too is no mistake if Docker took it.
                    let is_offered = !self.last.failed() && self.names(own.trim_start_matches('-'));
                    let are_options = !own.is_empty() && !option.is_empty();
                    self.replaced(own, option).filter(|_| are_options && !is_offered)
                }
                (None, _) => self.left_out(if option.is_empty() { value } else { option }),
            }
        });
        each.reduce(|first, second| Contrast {
            sentence: [first.sentence, second.sentence].join(" "),
            words: [first.words, second.words].concat(),
            weight: first.weight.min(second.weight),
        })
    }

    /// Whether a command that went well may rightly have another value than the solution. Where the
    /// solution's name is taken already, the command has made something else, such as a helper.
    fn is_learners_choice(&self, option: &str, meant: &str) -> bool {
        let mut containers =
            self.scene.world.view().machines.iter().flat_map(|own| &own.containers);
        let is_taken = option == "--name" && containers.any(|container| container.name == meant);
        let is_free = self.free.iter().any(|free| free == meant || free == option);
        !self.last.failed() && (is_taken || is_free)
    }

    /// Whether a value that worked may stand for the solution's: it is an id, a label where the
    /// text names no label, a longer path to the same file, or the same but for blanks. The value
    /// `-` reads a pipe, which can bring anything.
    fn may_mean_the_same(&self, typed: &str, meant: &str) -> bool {
        let is_id =
            typed.len() >= SHORT_ID && typed.chars().all(|sign| sign.is_ascii_alphanumeric());
        let is_label = self.last.words.iter().any(|word| word.starts_with("--label"));
        let is_own_label = is_label && !meant.starts_with('-') && !self.text.contains(meant);
        let is_longer_path = typed.strip_suffix(meant).is_some_and(|folder| folder.ends_with('/'));
        let differs_in_blanks = typed.replace(' ', "") == meant.replace(' ', "");
        is_id || is_own_label || is_longer_path || differs_in_blanks || typed == "-"
    }

    fn names(&self, word: &str) -> bool {
        word.split([':', '=', ',']).all(|part| self.text.contains(part))
    }

    fn replaced(&self, typed: &str, meant: &str) -> Option<Contrast> {
        // The text spells a number of replicas out. Any other may be for the student to find.
        let scales = self.last.words.iter().any(|word| word == "scale" || word == "--replicas");
        let mut parts = meant.split([':', '=', ',']);
        let is_same_address = numeric(typed) == numeric(meant);
        if is_same_address || !self.last.failed() && self.may_mean_the_same(typed, meant) {
            return None;
        }
        if parts.all(|part| self.names(part) || scales && part.parse::<u8>().is_ok()) {
            let is_asked = self.names(meant)
                && !meant.starts_with('-')
                && (self.last.failed() || !self.names(typed));
            let weight = if is_asked { Weight::Likely } else { Weight::Possible };
            return Some(self.instead(weight, typed, meant));
        }
        // Where the text names no value, another one that works is not wrong.
        let sentence = say!(self.tongue => "coach.contrast.look-again", typed);
        self.last.failed().then(|| Contrast::new(Weight::Possible, &[], sentence))
    }

    fn left_out(&self, word: &str) -> Option<Contrast> {
        let (failed, is_option) = (self.last.failed(), word.starts_with('-'));
        // A second `update` can bring another option.
        let may_follow = is_option && !failed && self.last.words.iter().any(|own| own == "update");
        (self.names(word) && !may_follow).then(|| {
            let sentence = say!(self.tongue => "coach.contrast.left-out", word);
            Contrast::new(
                if is_option { Weight::Likely } else { Weight::Possible },
                &[word],
                sentence,
            )
        })
    }
}

fn numeric(address: &str) -> String {
    address.replace("localhost", "127.0.0.1")
}

fn is_command(word: &str) -> bool {
    PATHS.iter().any(|path| path.split(' ').any(|own| own == word))
}

/// A word without the signs and capitals that beginners mix up.
fn letters(word: &str) -> String {
    word.replace([' ', ':', '=', ',', '-', '_', '.', '/'], "").to_ascii_lowercase()
}
