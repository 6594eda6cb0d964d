//! What a lesson is about, for the course's search.

/// The phrases of a lesson that say what it teaches.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Topics<'t> {
    /// What its prose sets in bold, as it does with the terms that it explains.
    pub explained: Vec<&'t str>,
    /// The headings of its steps.
    pub headings: Vec<&'t str>,
    /// The terms that it marks, and the commands and options that it shows or asks for.
    pub used: Vec<&'t str>,
}

impl<'t> Topics<'t> {
    /// The topics of a lesson's text.
    #[must_use]
    pub fn of(lesson: &'t str) -> Self {
        let mut topics = Self::default();
        let mut is_prose = true;
        for part in lesson.split("\n```") {
            if is_prose {
                topics.take_prose(part);
            } else if part.starts_with("console") || part.starts_with("solution") {
                part.lines().for_each(|line| topics.take_command(line));
            }
            is_prose = !is_prose;
        }
        topics
    }

    fn take_prose(&mut self, prose: &'t str) {
        self.headings.extend(prose.lines().filter_map(|line| line.strip_prefix("## ")));
        for bold in prose.split("**").skip(1).step_by(2) {
            add(&mut self.explained, bold);
        }
        for marked in prose.split("[[").skip(1) {
            add(&mut self.used, marked.split(['|', ']']).next().unwrap_or_default());
        }
    }

    /// Takes a command's name and its long options. Docker's commands have up to three words.
    fn take_command(&mut self, line: &'t str) {
        let Some((_, command)) = line.split_once(" $ ") else { return };
        let is_plain = |word: &&str| word.chars().all(|letter| matches!(letter, 'a'..='z' | '-'));
        let most_words = if command.starts_with("docker ") { 3 } else { 1 };
        let name = command.split_inclusive(' ').take(most_words);
        let length = name.take_while(|word| is_plain(&word.trim_end())).map(str::len).sum();
        let (name, _) = command.split_at(length);
        add(&mut self.used, name.trim_end());
        for option in command.split([' ', '=']).filter(is_plain) {
            if option.starts_with("--") {
                add(&mut self.used, option);
            }
        }
    }

    /// The topics as an entry of a catalogue: a line for each kind, with `|` between its phrases.
    #[must_use]
    pub fn to_text(&self) -> String {
        let kinds = [&self.explained, &self.headings, &self.used];
        kinds.map(|phrases| phrases.join("|").replace('\n', " ")).join("\n")
    }

    /// Reads what [`Self::to_text`] wrote.
    #[must_use]
    pub fn from_text(text: &'t str) -> Self {
        let mut lines = text.lines();
        let mut phrases = || lines.next().unwrap_or_default().split_terminator('|').collect();
        Self { explained: phrases(), headings: phrases(), used: phrases() }
    }
}

fn add<'t>(phrases: &mut Vec<&'t str>, phrase: &'t str) {
    if !phrase.is_empty() && !phrases.contains(&phrase) {
        phrases.push(phrase);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_the_student_reads_or_types_is_a_topic() {
        let topics = Topics::of(
            "O **Raft** tem um [[líder|chefe]].\n```setup\nroot@a $ mkdir **x**\n```\n## 1. Veja\n\
             ```solution\nroot@a $ docker node update --role=worker b\n```\n",
        );
        assert_eq!(topics.to_text(), "Raft\n1. Veja\nlíder|docker node update|--role");
        assert_eq!(Topics::from_text(&topics.to_text()), topics);
    }
}
