//! A certificate for each learner who finished a lesson. The work file is its proof: counting the
//! same file again gives the same lessons and the same code.

use super::report::group;
use super::{Edition, Report, Row};
use crate::Graded;
use crate::paper::{heading, html};
use lesson::format::markdown::{Block, Inline};
use lesson::work::edition;
use locale::{Text, say, text};

const PROOF: Text = text!("certificate.how-to-verify");

impl Report {
    /// One sheet a learner, as a page to print; none if nobody finished a lesson.
    #[must_use]
    pub fn certificates(&self) -> Option<String> {
        let learners = group(&self.rows, |one, other| one.person == other.person);
        let sheets: Vec<_> = learners.iter().filter_map(|own| certificate(&own.rows)).collect();
        (!sheets.is_empty()).then(|| {
            html::page(text!("certificate.page-title").read(), "", &sheets.join(&Block::Rule))
        })
    }
}

fn certificate(rows: &[&Row]) -> Option<Vec<Block>> {
    let mut done: Vec<&Row> = Vec::new();
    for row in rows {
        // A text that only the learner's file holds proves nothing.
        let counts =
            row.edition != Some(Edition::Unchecked) && row.passed() == row.headings.len().max(1);
        if counts && done.iter().all(|other| other.id != row.id) {
            done.push(row);
        }
    }
    let name = &done.first()?.name;
    let code = done.iter().fold(edition(name), |code, row| code ^ row.print);
    let text = |text: &str| vec![Inline::Text(text.to_owned())];
    let cells = |row: &&Row| {
        let hints = row.graded.as_ref().map_or(0, Graded::hints);
        vec![text(&row.title), text(&row.passed().to_string()), text(&hints.to_string())]
    };
    Some(vec![
        heading(1, text!("certificate.title").read()),
        heading(2, name),
        Block::Paragraph(text(text!("certificate.finished").read())),
        Block::Table(
            [
                text!("certificate.column.lesson").read(),
                text!("certificate.column.steps").read(),
                text!("certificate.column.hints").read(),
            ]
            .map(text)
            .into(),
            done.iter().map(cells).collect(),
        ),
        heading(3, &say!("certificate.code", code = format!("{code:014X}"))),
        Block::Paragraph(text(PROOF.read())),
    ])
}
