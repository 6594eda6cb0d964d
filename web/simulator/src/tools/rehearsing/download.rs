//! What a person takes to their server: the rehearsed files, and a page about deploying them.

use lesson::format::markdown::{Block, Inline};
use locale::{Language, say};
use rehearsal::{Level, Rehearsal, Report, Step, outline};
use wire::FromWorker;

/// The page. Its texts come from the report and the steps, which have no value of a variable.
pub(super) fn page(rehearsal: &Rehearsal) -> String {
    let (report, plan) = (rehearsal.report(), rehearsal.plan());
    let (managers, machines) = plan.shape;
    let title = say!("rehearse.download.title", name = rehearsal.name());
    let engine = plan.docker.engine();
    let mut blocks = vec![heading(1, title.clone())];
    let strong = |line: &String| Block::Paragraph(vec![Inline::Strong(inlines(line))]);
    blocks.extend(report.summary(Level::Serious).iter().map(strong));
    blocks.extend([
        paragraph(&say!("rehearse.download.about", engine, managers, machines)),
        heading(2, say!("rehearse.heading.steps")),
        Block::List(Some(1), rehearsal.steps().iter().map(step).collect()),
        heading(2, say!("rehearse.download.risks")),
    ]);
    blocks.extend(risks(report));
    blocks.extend(outages(report));
    authoring::html_page(&title, Language::reader().tag(), &blocks)
}

pub(super) fn archive(rehearsal: &Rehearsal, page: String) -> Result<FromWorker, String> {
    let own = rehearsal.shareable_files().into_iter();
    let mut files = Vec::from_iter(own.map(|file| (file.path, file.text.into_bytes())));
    let mut name = say!("rehearse.download.file");
    while files.iter().any(|(path, _)| path.eq_ignore_ascii_case(&name)) {
        name.insert(0, '_');
    }
    files.push((name, page.into_bytes()));
    Ok(FromWorker::Archive(format!("{}.zip", rehearsal.name()), authoring::archive::pack(&files)?))
}

fn heading(level: u8, text: String) -> Block {
    Block::Heading(level, vec![Inline::Text(text)])
}

/// Only backticks are markup, because a sentence may quote the person's files and logs.
fn inlines(sentence: &str) -> Vec<Inline> {
    let parts = sentence.split('`').map(str::to_owned).enumerate();
    parts
        .map(|(at, part)| if at % 2 == 1 { Inline::Code(part) } else { Inline::Text(part) })
        .collect()
}

fn paragraph(sentence: &str) -> Block {
    Block::Paragraph(inlines(sentence))
}

fn step(Step { text, commands }: &Step) -> Vec<Block> {
    let fence = Block::Fence { info: String::new(), text: commands.join("\n"), at: 0 };
    [paragraph(text)].into_iter().chain((!commands.is_empty()).then_some(fence)).collect()
}

fn risks(report: &Report) -> Vec<Block> {
    let mut blocks = Vec::new();
    for outline::Section { title, mut entries } in report.sections() {
        entries.retain(|entry| entry.finding.level != Level::Untested);
        if !entries.is_empty() {
            blocks.push(heading(3, title.to_owned()));
            blocks.push(Block::List(None, entries.into_iter().map(risk).collect()));
        }
    }
    blocks.push(paragraph(&report.coverage()));
    blocks
}

fn risk(outline::Entry { title, mut sentences, fix, .. }: outline::Entry<'_>) -> Vec<Block> {
    sentences.extend(fix.map(|_| say!("rehearse.download.unapplied")));
    let mut line = vec![Inline::Strong(inlines(&format!("{title}. ")))];
    line.extend(inlines(&sentences.join(" ")));
    vec![Block::Paragraph(line)]
}

fn outages(report: &Report) -> Vec<Block> {
    let cells = |row: Vec<String>| row.into_iter().map(|cell| vec![Inline::Text(cell)]).collect();
    let mut rows: Vec<Vec<_>> = report.outages.table().into_iter().map(cells).collect();
    let head = rows.remove(0);
    if rows.is_empty() {
        return Vec::new();
    }
    vec![
        heading(2, say!("rehearse.download.outages")),
        Block::Table(head, rows),
        paragraph(&say!("rehearse.download.outages.about")),
    ]
}
