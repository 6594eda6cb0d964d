//! `enxame play --on`: a person types lines for real machines, and the lesson watches.

use super::notes::Notes;
use super::own::{self, Own};
use super::piped::{WIDTH, print};
use super::prose::rows;
use super::session::{answered, find_machine, solution};
use crate::real::{Class, Options, Plan};
use crate::teach::{find_lesson, parse_lesson};
use anyhow::{Context, Result, bail};
use lesson::LabWord;
use lesson::checks::environment::Environment;
use lesson::script::transcript::Action;
use locale::{Text, say, text};
use std::collections::BTreeSet;
use std::io::{IsTerminal, Write};
use std::path::Path;
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;

const HELP: Text = text!("enxame.play.real.keys");

/// Plays a lesson on real machines.
///
/// # Errors
/// When the lesson cannot be read, or the machines cannot be reached or prepared.
pub fn on_machines(out: &mut impl Write, file: &Path, options: &Options) -> Result<()> {
    let (_, text) = find_lesson(file)?;
    let file = file.display().to_string();
    let lesson = parse_lesson(&file, &text)?;
    let class = Class::prepare(&Plan::new(&file, &lesson, Vec::new())?, &text, options, out)?;
    let machine = lesson.cluster.machines.first().cloned().unwrap_or_default();
    let mut seat = Seat { class, machine, notes: Notes::default(), named: BTreeSet::new() };
    writeln!(out, "{HELP}\n")?;
    print(out, &seat.notes.beginning(&seat.class.player, &seat.class.site, WIDTH))?;
    while let Some(line) = seat.read(out)? {
        let own = own::read(&line, seat.class.site.view());
        if own == Some(Own::Leave) {
            break;
        }
        if let Err(error) = seat.obey(out, own, &line) {
            writeln!(out, "{error:#}")?;
        }
    }
    if !std::io::stdin().is_terminal() {
        seat.class.settle();
    }
    seat.tell(out)?;
    writeln!(
        out,
        "{}",
        say!(
            "enxame.play.steps-passed",
            passed = seat.class.player.current(),
            all = lesson.steps.len()
        )
    )?;
    Ok(())
}

struct Seat {
    class: Class,
    /// The machine of the prompt.
    machine: String,
    notes: Notes,
    /// The skipped lines that the person has been told of.
    named: BTreeSet<u32>,
}

impl Seat {
    fn tell(&mut self, out: &mut impl Write) -> Result<()> {
        for (line, sentence) in self.class.site.skipped.borrow().iter() {
            if self.named.insert(*line) {
                writeln!(out, "! {sentence}")?;
            }
        }
        print(out, &self.notes.news(&self.class.player, &self.class.site, WIDTH))
    }

    /// The next whole line, with its continuations. The lesson goes on watching meanwhile.
    fn read(&mut self, out: &mut impl Write) -> Result<Option<String>> {
        self.tell(out)?;
        let (mut text, mut prompted) = (String::new(), false);
        loop {
            if !std::mem::replace(&mut prompted, true) {
                let prompt = format!("root@{} $", self.machine);
                write!(out, "{} ", if text.is_empty() { &prompt } else { ">" })?;
                out.flush()?;
            }
            match self.class.keys.recv_timeout(Duration::from_secs(1)) {
                Ok(line) => {
                    if !std::io::stdin().is_terminal() {
                        writeln!(out, "{line}")?;
                    }
                    text.extend([line.as_str(), "\n"]);
                    let open = matches!(
                        terminal::sh::parse(&text),
                        Err(terminal::sh::ParseError::Incomplete)
                    );
                    if !open && !line.ends_with('\\') {
                        return Ok(Some(text.trim().to_owned()));
                    }
                    prompted = false;
                }
                Err(RecvTimeoutError::Timeout) => {
                    self.class.look(&[]);
                    let mut news = vec![b'\n'];
                    self.tell(&mut news)?;
                    if news.len() > 1 {
                        out.write_all(&news)?;
                        prompted = false;
                    }
                }
                Err(RecvTimeoutError::Disconnected) => {
                    writeln!(out)?;
                    return Ok(None);
                }
            }
        }
    }

    fn obey(&mut self, out: &mut impl Write, own: Option<Own>, line: &str) -> Result<()> {
        match own {
            Some(Own::Machine(machine)) => self.machine = machine,
            Some(Own::Typed { machine, line }) => {
                let found = find_machine(self.class.site.view(), &self.class.fill(&machine));
                self.machine = found.with_context(|| say!("enxame.play.no-machine", machine))?;
                self.typed(out, &line)?;
            }
            Some(Own::Answer { id, value }) => {
                let id = answered(&self.class.player, id.as_deref(), &value)?;
                self.class.carry_out(&Action::Answer { id, value }, out)?;
            }
            Some(Own::Verb(verb)) => {
                self.class.carry_out(&Action::Verb(verb), out)?;
            }
            Some(Own::Slip(why)) => bail!(why),
            Some(Own::Trace) => bail!(say!("enxame.play.real.no-trace")),
            Some(Own::Record(_) | Own::Back | Own::Recover) => {
                bail!(say!("enxame.play.real.only-simulated", line))
            }
            Some(Own::Skip) => self.class.player.skip(&self.class.site),
            Some(Own::Leave) => {}
            None => self.typed(out, line)?,
        }
        Ok(())
    }

    fn typed(&mut self, out: &mut impl Write, line: &str) -> Result<()> {
        let step = |class: &Class| {
            let mut steps = class.player.view(&class.site).steps.into_iter();
            steps.nth(class.player.current()).with_context(|| say!("enxame.play.all-done"))
        };
        match LabWord::of(line) {
            None if line.is_empty() => {}
            Some(LabWord::Help) => writeln!(out, "{HELP}")?,
            Some(LabWord::Step) => print(out, &self.notes.step(&step(&self.class)?, WIDTH))?,
            Some(LabWord::Hint) => {
                self.class.player.open_hint();
                let hint = step(&self.class)?
                    .hints
                    .pop()
                    .with_context(|| say!("enxame.play.real.no-hints"))?;
                print(out, &rows(&hint, WIDTH))?;
            }
            Some(LabWord::Solution) => {
                let Class { player, site, .. } = &self.class;
                if let Some(first) = player.step().and_then(|step| step.solutions.first()) {
                    write!(out, "{}", solution(first, player, site))?;
                }
            }
            Some(_) => {
                bail!(say!("enxame.play.real.only-simulated", line))
            }
            None => {
                self.class.type_line(&self.machine, &self.class.fill(line), out)?;
            }
        }
        Ok(())
    }
}
