//! Tells whether a step's text names a value of its solution. Only such a value is asked for.

use super::line::{commands, has_value, split_document, values};
use lesson::Step;
use lesson::checks::eval::NUMBERS;
use lesson::format::markdown::{Block, Inline, plain_blocks};

/// How the three languages say that a number is a minimum, before it and after it.
const AT_LEAST: [&str; 6] =
    ["pelo menos", "no mínimo", "ao menos", "at least", "al menos", "como mínimo"];
const OR_MORE: [&str; 3] = ["ou mais", "or more", "o más"];

/// How they say that the object which is named next must not be changed.
const HANDS_OFF: [&str; 12] = [
    "sem mexer",
    "sem alterar",
    "sem mudar",
    "não mexa",
    "não altere",
    "não mude",
    "without changing",
    "without touching",
    "do not change",
    "don't change",
    "sin cambiar",
    "sin tocar",
];

/// What a learner reads of a step.
pub(super) struct Text {
    /// The heading and all of the body.
    whole: String,
    /// The same without the commands that a click types.
    prose: String,
    /// What the prose has between backticks, or in a block.
    code: String,
}

impl Text {
    /// `fill` puts the present names in the place of references.
    pub(super) fn of(step: &Step, fill: &dyn Fn(&str) -> String) -> Self {
        let mut prose = step.body.clone();
        prose.retain(|block| !matches!(block, Block::Fence { info, .. } if info == "console"));
        let headed = |body: &[Block]| fill(&[step.heading.clone(), plain_blocks(body)].join("\n"));
        let mut code = Vec::new();
        code_of_blocks(&prose, &mut code);
        Self { whole: headed(&step.body), prose: headed(&prose), code: fill(&code.join("\n")) }
    }

    /// Whether the text has a word anywhere.
    pub(super) fn has(&self, word: &str) -> bool {
        has_value(&self.whole, word)
    }

    /// Whether the text asks for at least this number.
    pub(super) fn is_minimum(&self, number: &str) -> bool {
        let prose = self.prose.to_lowercase().replace('\n', " ");
        let spelt = number.parse::<usize>().ok().and_then(|number| NUMBERS.get(number).copied());
        spelt.unwrap_or_default().iter().chain([&number]).any(|number| {
            AT_LEAST.iter().any(|words| has_value(&prose, &format!("{words} {number}")))
                || OR_MORE.iter().any(|words| has_value(&prose, &format!("{number} {words}")))
        })
    }

    /// Whether the text forbids changing the object of this name.
    pub(super) fn protects(&self, name: &str) -> bool {
        let (prose, name) = (self.prose.to_lowercase().replace('\n', " "), name.to_lowercase());
        let mut clauses = HANDS_OFF.iter().flat_map(|words| prose.split(words).skip(1));
        // The name follows within a few words: "sem mexer no serviço teste".
        clauses.any(|clause| {
            let clause = clause.split([',', '.', ':']).next().unwrap_or_default();
            values(clause).take(3).any(|word| word == name)
        })
    }

    /// Whether the text names a value of a line. A file and a sentence have many common words, so
    /// those count only where the prose marks them as code.
    pub(super) fn names(&self, value: &str, line: &str) -> bool {
        let (head, _) = split_document(line);
        let text = if has_value(head, value) { &self.whole } else { &self.prose };
        if value.starts_with(|sign: char| sign.is_ascii_digit()) {
            return has_value(text, value) || is_spelt_out(value, text);
        }
        let words = commands(line).into_iter().flat_map(|command| command.words);
        let is_argument =
            words.filter(|word| !word.contains(' ')).any(|word| has_value(&word, value));
        has_value(if is_argument { text } else { &self.code }, value)
    }
}

fn is_spelt_out(number: &str, text: &str) -> bool {
    // The words for 0 and 1 are also articles.
    let number = number.parse::<usize>().ok().filter(|number| *number > 1);
    let words = number.and_then(|number| NUMBERS.get(number).copied()).unwrap_or_default();
    words.iter().any(|word| has_value(&text.to_lowercase(), word))
}

fn code_of_blocks(blocks: &[Block], found: &mut Vec<String>) {
    for block in blocks {
        match block {
            Block::Heading(_, line) | Block::Paragraph(line) => code_of_line(line, found),
            Block::List(_, items) => items.iter().for_each(|item| code_of_blocks(item, found)),
            Block::Quote(body) | Block::Details { body, .. } => code_of_blocks(body, found),
            Block::Table(_, rows) => {
                rows.iter().flatten().for_each(|cell| code_of_line(cell, found))
            }
            Block::Fence { text, .. } => found.push(text.clone()),
            Block::Rule => {}
        }
    }
}

fn code_of_line(line: &[Inline], found: &mut Vec<String>) {
    for inline in line {
        match inline {
            Inline::Code(code) => found.push(code.clone()),
            Inline::Strong(inner)
            | Inline::Emphasis(inner)
            | Inline::Link(_, inner)
            | Inline::Lesson(_, inner)
            | Inline::Term(inner, _) => code_of_line(inner, found),
            Inline::Text(_) | Inline::Break | Inline::Figure { .. } => {}
        }
    }
}
