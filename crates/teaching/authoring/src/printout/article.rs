//! What anybody may read of a lesson or of the course, without a lab.
//!
//! **Invariant:** an article has no hint, solution or closing text, and does not say which answer
//! is right. No lesson is played for it.

use super::html::{self, escaped};
use super::{Outputs, heading, machines, remark, step, with_outputs};
use course::pages;
use lesson::format::markdown::{Block, Inline, blocks, plain};
use lesson::{Course, Lesson};
use locale::{Language, say};

/// Search engines show about so many characters of a description.
const DESCRIPTION: usize = 160;

/// The content of one page.
pub(super) struct Article {
    pub(super) title: String,
    pub(super) description: String,
    pub(super) html: String,
}

impl Article {
    /// The article of a lesson, an incident or an error.
    pub(super) fn of(file: &str, lesson: &Lesson) -> Self {
        let (mut view, none) = (lesson.view(), Outputs::new());
        let mut top = vec![heading(1, &lesson.title)];
        if course::is_error(file) {
            // The introduction explains the error, and the step makes sense only in its lab.
            view.steps.clear();
        } else {
            top.push(remark(machines(lesson)));
        }
        if view.is_exam || view.limit.is_some() {
            // Nobody reads these before their time has begun.
            (view.intro, view.steps) = (Vec::new(), Vec::new());
        }
        // A check's words may tell what a guess before it asks for.
        view.steps.iter_mut().for_each(|it| it.checks.clear());
        if view.is_mystery {
            // A later step or one of a question's choices would name the cause.
            view.steps.truncate(1);
            view.steps.iter_mut().for_each(|it| it.asks.clear());
        }
        if !lesson.draws.is_empty() {
            top.push(remark(say!("paper.page.drawn")));
        }
        for block in &view.intro {
            // No step's heading stands between the title and a heading of the introduction.
            top.push(if let Block::Heading(level @ 3.., inner) = block {
                Block::Heading(level - 1, inner.clone())
            } else {
                with_outputs(block, &none)
            });
        }
        let mut html = public(top);
        for view in &view.steps {
            let (id, text) = (escaped(&view.id), public(step(view, &none)));
            html += &format!("<section data-section=\"{id}\">\n{text}</section>\n");
        }
        let text = view.intro.iter().chain(view.steps.iter().flat_map(|it| &it.body));
        Self { title: lesson.title.clone(), description: description(text), html }
    }

    /// The course's table of contents. `lessons` are the files that have a page in this language.
    pub(super) fn contents(language: Language, lessons: &[(&str, Self)]) -> Self {
        let course = Course::ours(language);
        let mut all = [vec![heading(1, &course.title)], blocks(&course.about)].concat();
        let mut left: Vec<&(&str, Self)> = lessons.iter().collect();
        let mut list = |title: &str, belongs: &dyn Fn(&str) -> bool| {
            let link = |(file, article): &(&str, Self)| {
                let words = vec![Inline::Text(article.title.clone())];
                vec![Block::Paragraph(vec![Inline::Link(pages::name(file, language), words)])]
            };
            let links: Vec<_> = left.extract_if(.., |it| belongs(it.0)).map(link).collect();
            if !links.is_empty() {
                all.extend([heading(2, title), Block::List(None, links)]);
            }
        };
        for unit in &course.units {
            list(&unit.title, &|file| unit.lessons.iter().any(|it| it == file));
        }
        list(&say!("page.home.errors"), &course::is_error);
        list(&say!("page.night"), &course::is_incident);
        list(&say!("paper.page.others"), &|_| true);
        let description = description(all.iter());
        Self { title: course.title.clone(), description, html: html::blocks(&all) }
    }
}

/// Blocks as HTML, without what their author has folded away and without the lab's buttons.
fn public(mut all: Vec<Block>) -> String {
    all.retain(|block| !matches!(block, Block::Details { .. }));
    all.retain(|block| !matches!(block, Block::Fence { info, .. } if info == "open"));
    all.iter_mut().for_each(link_block);
    html::blocks(&all)
}

fn link_block(block: &mut Block) {
    match block {
        Block::Heading(_, inner) | Block::Paragraph(inner) => inner.iter_mut().for_each(link),
        Block::List(_, items) => items.iter_mut().flatten().for_each(link_block),
        Block::Quote(body) | Block::Details { body, .. } => body.iter_mut().for_each(link_block),
        Block::Table(head, rows) => rows.iter_mut().flatten().chain(head).flatten().for_each(link),
        Block::Fence { .. } | Block::Rule => {}
    }
}

/// Lets a link to one of our lessons lead to that lesson's page. On paper it leads nowhere.
fn link(inline: &mut Inline) {
    if let Inline::Strong(inner) | Inline::Emphasis(inner) = inline {
        inner.iter_mut().for_each(link);
    } else if let Inline::Lesson(file, words) = inline
        && let Some(listed) = course::listed().iter().find(|it| it.file == *file)
    {
        let language = Some(Language::reader()).filter(|it| listed.languages.contains(it));
        *inline = Inline::Link(pages::name(file, language.unwrap_or_default()), words.clone());
    }
}

/// The first words of the paragraphs among some blocks.
fn description<'b>(all: impl Iterator<Item = &'b Block>) -> String {
    let mut out = String::new();
    for block in all {
        let Block::Paragraph(inner) = block else { continue };
        for word in plain(inner).split_whitespace() {
            if out.chars().chain(word.chars()).count() >= DESCRIPTION {
                return [out.trim_end_matches([' ', ',', '.', ':', ';']), "…"].concat();
            }
            out.extend([word, " "]);
        }
        if out.len() > DESCRIPTION / 2 {
            break;
        }
    }
    out.trim_end().to_owned()
}
