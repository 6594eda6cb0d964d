//! A certificate for each learner who finished a lesson. The work file is its proof: counting the
//! same file again gives the same lessons and the same code.

use super::report::group;
use super::{Edition, Report, Row};
use crate::Graded;
use crate::paper::{heading, html};
use lesson::format::markdown::{Block, Inline};
use lesson::work::edition;

const PROOF: &str = "Para conferir, abra o Enxame, escolha «Corrigir uma turma» e solte o arquivo \
    do aluno. O laboratório repete os comandos e gera este certificado, com o mesmo código. O \
    arquivo prova que os comandos resolvem as lições. Ele não prova quem digitou.";

impl Report {
    /// One sheet a learner, as a page to print; none if nobody finished a lesson.
    #[must_use]
    pub fn certificates(&self) -> Option<String> {
        let learners = group(&self.rows, |one, other| one.person == other.person);
        let sheets: Vec<_> = learners.iter().filter_map(|own| certificate(&own.rows)).collect();
        (!sheets.is_empty()).then(|| html::page("Certificados", "", &sheets.join(&Block::Rule)))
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
        heading(1, "Certificado de prática em Docker Swarm"),
        heading(2, name),
        Block::Paragraph(text("concluiu estas lições no laboratório Enxame:")),
        Block::Table(
            ["Lição", "Passos", "Dicas abertas"].map(text).into(),
            done.iter().map(cells).collect(),
        ),
        heading(3, &format!("Código {code:014X}")),
        Block::Paragraph(text(PROOF)),
    ])
}
