//! A session without a terminal: each line of the input is typed when the one before has ended.

use super::notes::Notes;
use super::own::{self, Own};
use super::prose::Row;
use super::session::Session;
use super::{lab_words, recording};
use anyhow::Result;
use lesson::script::transcript::{Action, Verb};
use lesson::work::UserInput;
use locale::{Language, say};
use std::io::{BufRead, Write};

/// Text is as wide as a terminal usually is.
pub(super) const WIDTH: usize = 80;

/// Types the lines, then gives the last step the time it asks for.
pub(super) fn run(
    out: &mut impl Write,
    session: &mut Session,
    input: &mut dyn BufRead,
) -> Result<()> {
    let mut notes = Notes::default();
    print(out, &notes.beginning(session.player(), session.workbench(), WIDTH))?;
    let mut lines = input.lines();
    while let Some(line) = lines.next().transpose()? {
        // A line of a here-document may begin with the recorder's word.
        let is_open = session.workbench().unfinished(&session.machine).is_some();
        let own = own::read(&line, session.workbench().view());
        let own = own.filter(|own| !is_open || !matches!(own, Own::Record(_)));
        match own {
            Some(Own::Leave) => break,
            Some(Own::Trace) => writeln!(out, "{}", session.trace().join("\n"))?,
            // The lesson itself may go to standard output.
            Some(Own::Record(wish)) => {
                writeln!(std::io::stderr(), "{}", recording::carry_out(session, wish).join("\n"))?;
            }
            Some(Own::Skip) => session.act(UserInput::Skip),
            Some(Own::Back) => print(out, &lab_words::go_back(session, &mut notes, WIDTH).rows)?,
            Some(Own::Recover) => writeln!(out, "{}", lab_words::recover(session))?,
            Some(Own::Machine(machine)) => session.machine = machine,
            Some(Own::Typed { machine, line }) => match session.find(&machine) {
                Some(machine) => {
                    session.machine = machine;
                    typed(out, session, &line)?;
                }
                None => writeln!(out, "{}", say!("enxame.play.no-machine", machine))?,
            },
            Some(Own::Answer { id, value }) => {
                if let Err(why) = session.answer(id.as_deref(), value) {
                    writeln!(out, "{why}")?;
                }
            }
            Some(Own::Slip(why)) => writeln!(out, "{why}")?,
            Some(Own::Verb(verb)) => {
                session.carry_out(&Action::Verb(verb));
            }
            None => {
                let end = session.workbench().end_of_overlong_document(&session.machine, &line);
                typed(out, session, &line)?;
                // The rest of a refused here-document is text, and must not run.
                while let Some(end) = &end
                    && let Some(line) = lines.next().transpose()?
                    && line.trim_start_matches('\t') != end
                {}
            }
        }
        print(out, &lab_words::obey(session, &mut notes, WIDTH).rows)?;
        print_news(out, session, &mut notes)?;
    }
    session.carry_out(&Action::Verb(Verb::Settle));
    print_news(out, session, &mut notes)?;
    let all = session.player().lesson().steps.len();
    let passed =
        (0..session.player().current()).filter(|k| session.player().failure(*k).is_none()).count();
    if all > 0 {
        writeln!(out, "{}", say!("enxame.play.steps-passed", passed, all))?;
    }
    Ok(())
}

fn print_news(out: &mut impl Write, session: &mut Session, notes: &mut Notes) -> Result<()> {
    session.history.search_at_once();
    print(out, &notes.news_of(session, WIDTH))
}

/// A command with what its terminal shows at the end.
fn typed(out: &mut impl Write, session: &mut Session, line: &str) -> Result<()> {
    let machine = session.machine.clone();
    writeln!(out, "root@{machine} $ {line}")?;
    let text = line.to_owned();
    let ends = session.carry_out(&Action::Command { machine: machine.clone(), text });
    let (screen, notes) =
        (session.workbench().screen(&machine), session.workbench().notes(&machine));
    let shown = api::with_notes(&screen, &notes, &Language::reader().wording());
    // While a command waits for more lines, the screen is still that of the one before.
    if !shown.is_empty()
        && !line.trim().is_empty()
        && session.workbench().unfinished(&machine).is_none()
    {
        writeln!(out, "{shown}")?;
    }
    if !ends {
        writeln!(out, "{}", say!("enxame.play.endless-line", line))?;
    }
    Ok(())
}

pub(super) fn print(out: &mut impl Write, rows: &[Row]) -> Result<()> {
    for row in rows {
        writeln!(out, "{}", row.text)?;
    }
    Ok(())
}
