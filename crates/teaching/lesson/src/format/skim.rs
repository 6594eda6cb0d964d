//! What the lines of a lesson tell without a reader of Markdown or of checks.
//!
//! Those readers would be a fifth of the page's program, so the page only skims. Nothing here finds
//! a mistake, and no lesson is played as it was skimmed.

use crate::format::hidden::Hidden;
use crate::format::lesson::Lesson;
use crate::format::markdown::Mention;
use crate::format::saved::as_meant;
use lesson_text::lines::{At, lines};

/// A lesson at a glance.
#[derive(Debug)]
pub struct Skimmed {
    /// The lesson with only its header and its title.
    pub header: Lesson,
    /// Its steps.
    pub steps: Vec<Section>,
}

/// A step at a glance.
#[derive(Debug, Default)]
pub struct Section {
    /// Its heading, as Markdown.
    pub heading: String,
    /// The lines of the `console` blocks in its text.
    pub console: String,
    /// The lines of its `solution` blocks.
    pub solutions: String,
}

impl Skimmed {
    /// Skims a lesson's file.
    #[must_use]
    pub fn of(text: &str) -> Self {
        let (mut header, mut steps) = (Lesson::header(text), Vec::new());
        let (mut open, mut is_step) = (Section::default(), false);
        let (mut hidden, mut in_hint, mut above) = (Hidden::default(), false, String::new());
        for (_, at, line) in lines(&as_meant(text)) {
            in_hint ^= at == At::Fence("hint");
            let shown = if at == At::Text && !in_hint { hidden.shown(line) } else { String::new() };
            if let Some(heading) = heading(above.trim(), shown.trim()) {
                let next = Section { heading: heading.to_owned(), ..Section::default() };
                let closed = std::mem::replace(&mut open, next);
                steps.extend(is_step.then_some(closed));
                is_step = true;
            } else if let Some(title) = shown.strip_prefix("# ").filter(|_| header.title.is_empty())
            {
                title.trim().clone_into(&mut header.title);
            } else if at == At::Block("solution") {
                open.solutions.extend([line, "\n"]);
            } else if at == At::Block("console") && !in_hint && !hidden.is_open() {
                open.console.extend([line, "\n"]);
            }
            // A check before the first heading makes a step too.
            is_step |= at == At::Block("check") && !hidden.is_open();
            above = shown;
        }
        steps.extend(is_step.then_some(open));
        Self { header, steps }
    }
}

/// A step's heading stands behind `##`, or is a paragraph that is underlined.
fn heading<'t>(above: &'t str, line: &'t str) -> Option<&'t str> {
    let underlines = line.starts_with("--") && line.chars().all(|c| c == '-');
    line.strip_prefix("## ")
        .or((underlines && above.starts_with(char::is_alphabetic)).then_some(above))
}

/// The figures and terms that a text may mention. It can name one too many, such as one in a
/// comment, which then travels with the lesson unseen.
pub(super) fn mentions(text: &str) -> Vec<Mention> {
    let prose = lines(text).into_iter().filter(|(_, at, _)| *at == At::Text);
    let prose = prose.map(|(.., line)| line).collect::<Vec<_>>().join("\n");
    let mention = |(at, _): (usize, &str)| {
        let (before, rest) = (prose.get(..at)?, prose.get(at + 1..)?);
        // Each search ends where the next one begins, so a text of brackets takes no longer.
        let inner = rest.strip_prefix('[').unwrap_or(rest).split('[').next()?;
        let word = || inner.split_once("]]")?.0.split('|').next();
        match (before.ends_with('!'), rest.starts_with('[')) {
            (true, true) => Mention::figure(word()?),
            (false, true) => Mention::term(word()?),
            (true, false) => Mention::figure(target(rest.split("![").next()?.split_once("](")?.1)?),
            (false, false) => Mention::figure(target(inner.split_once("]:")?.1)?),
        }
    };
    prose.match_indices('[').filter_map(mention).collect()
}

/// The address with which the rest of a link begins. It may hold parentheses of its own.
fn target(rest: &str) -> Option<&str> {
    if let Some(quoted) = rest.trim_start().strip_prefix('<') {
        return quoted.split('>').next();
    }
    let mut depth = 0;
    let ends = |c: char| {
        depth += i32::from(c == '(') - i32::from(c == ')');
        depth < 0 || c.is_whitespace()
    };
    rest.trim_start().split(ends).next()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::format::markdown;

    #[test]
    fn skimming_finds_the_figures_and_terms_that_reading_does() {
        let odd = "![a\nb](./a.svg \"A\"), ![[b.png|9]] ![c [1]](<c d.png>) (![e](e%20(1).png))\n\
            [[nó|nós]] [[ -f a ]] [link](f.svg) ![g](https://a.b/g.png) ![h][1]\n\n[1]: h.svg\n\n\
            ```text\n![i](i.svg)\n```\n```hint\n![j](j.svg)\n```\n";
        assert_eq!(mentions(odd).len(), 7);
        for (file, text) in course::lessons().chain([("odd", odd)]) {
            let read: Vec<_> = markdown::mentions(text).into_iter().map(|it| it.1).collect();
            assert_eq!(mentions(text), read, "{file}");
        }
    }

    #[test]
    fn skimming_finds_the_title_and_the_steps_that_reading_does() {
        let step = |id| format!("```check\nstep {id}\n```\n```solution\n```\n");
        let [a, b, c, d] = ["a", "b", "c", "d"].map(step);
        let odd = format!(
            "---\nid: x\ncluster: 1 machine\n---\n# T\n{a}\n---\n\nB\n---\n{b}\
             <!--\n## C\n{c}-->\n## D\n{d}```hint\n## E\n```\n"
        );
        for (file, text) in
            course::lessons().map(|it| (it.0, it.1.to_owned())).chain([("odd", odd)])
        {
            let (skimmed, read) = (Skimmed::of(&text), Lesson::parse(file, &text).unwrap());
            assert_eq!((skimmed.header.title, skimmed.steps.len()), (read.title, read.steps.len()));
        }
    }
}
