//! A session in a real terminal: keys go to the workbench's own line editor, what its terminals
//! show is drawn as it changes, and simulated time runs beside the real one.

#![allow(clippy::disallowed_types, reason = "time runs as fast as the person's who plays")]

use super::area::{Area, height};
use super::lab_words::{self, HELP, Reply};
use super::notes::{Notes, status};
use super::own::{self, Own};
use super::prose::{Row, Style, said};
use super::recording;
use super::session::Session;
use ::terminal::{Block, Key, WorkbenchInput};
use anyhow::{Result, bail};
use crossterm::event::{self, Event, KeyCode, KeyEvent, KeyEventKind, KeyModifiers};
use crossterm::terminal;
use lesson::script::transcript::{Action, Verb};
use lesson::work::UserInput;
use locale::say;
use std::collections::BTreeMap;
use std::io::Write;
use std::time::{Duration, Instant};

/// Between two pictures.
const FRAME: Duration = Duration::from_millis(33);

/// The terminal's own line editing is off while this lives.
struct Raw;

impl Raw {
    fn on() -> Result<Self> {
        terminal::enable_raw_mode()?;
        Ok(Self)
    }
}

impl Drop for Raw {
    fn drop(&mut self) {
        // who leaves has no use for the reason
        let _ = terminal::disable_raw_mode();
    }
}

/// How far a machine's terminal was printed.
#[derive(Clone, Copy, Default)]
struct Printed {
    /// The last block that is done with.
    block: u64,
    /// Lines of the next one that stay.
    lines: u64,
}

struct Live<'a> {
    session: &'a mut Session,
    notes: Notes,
    area: Area,
    printed: BTreeMap<String, Printed>,
    /// To be printed above what is drawn anew.
    above: Vec<Row>,
    size: (usize, usize),
    ends: bool,
}

/// Plays until the person leaves; `keep` is called after each line.
pub(super) fn run(
    out: &mut impl Write,
    session: &mut Session,
    speed: u32,
    keep: &mut dyn FnMut(&Session) -> Result<()>,
) -> Result<()> {
    let _raw = Raw::on()?;
    let mut live = Live {
        session,
        notes: Notes::default(),
        area: Area::default(),
        printed: BTreeMap::new(),
        above: Vec::new(),
        size: (80, 24),
        ends: false,
    };
    live.measure()?;
    live.above = live.notes.beginning(live.session.player(), live.session.workbench(), live.size.0);
    live.above.extend(said("·", HELP.read(), live.size.0, Style::Faint));
    let mut before = Instant::now();
    while !live.ends {
        live.draw(out)?;
        let mut wait = live.search()?;
        while event::poll(wait)? {
            let is_line = live.event(event::read()?)?;
            live.words()?;
            if is_line {
                keep(live.session)?;
            }
            wait = Duration::ZERO;
        }
        let now = Instant::now();
        let real = u64::try_from((now - before).as_micros()).unwrap_or(u64::MAX);
        before = now;
        // a terminal that was stopped has not lived meanwhile
        live.session.pass(real.min(1_000_000) * u64::from(speed));
        live.words()?;
    }
    live.draw(out)?;
    write!(out, "\r\n")?;
    out.flush()?;
    Ok(())
}

impl Live<'_> {
    fn measure(&mut self) -> Result<()> {
        let (columns, rows) = terminal::size()?;
        self.size = (usize::from(columns).max(20), usize::from(rows).max(5));
        let machines: Vec<String> = self
            .session
            .workbench()
            .view()
            .machines
            .iter()
            .map(|machine| machine.name.clone())
            .collect();
        for machine in machines {
            let (columns, rows) = (u32::from(columns), u32::from(rows));
            self.session.act(UserInput::Workbench(WorkbenchInput::Resize {
                machine,
                columns,
                rows,
            }));
        }
        Ok(())
    }

    /// Searches for a recovery until a key comes or the next picture is due. Gives the time that is
    /// left until then.
    fn search(&mut self) -> Result<Duration> {
        let start = Instant::now();
        while self.session.history.is_searching()
            && start.elapsed() < FRAME
            && !event::poll(Duration::ZERO)?
        {
            self.session.history.search_on();
        }
        Ok(FRAME.saturating_sub(start.elapsed()))
    }

    /// Whether a line was entered.
    fn event(&mut self, event: Event) -> Result<bool> {
        match event {
            Event::Key(key) if key.kind != KeyEventKind::Release => return self.key(key),
            Event::Paste(text) => {
                let machine = self.session.machine.clone();
                self.session.act(UserInput::Workbench(WorkbenchInput::Text { machine, text }));
            }
            Event::Resize(..) => self.measure()?,
            Event::Key(_) | Event::FocusGained | Event::FocusLost | Event::Mouse(_) => {}
        }
        Ok(false)
    }

    fn key(&mut self, event: KeyEvent) -> Result<bool> {
        let Some(key) = key_of(event) else { return Ok(false) };
        if let Key::Alt(number @ '1'..='9') = key {
            if let Some(machine) = self.session.find(&number.to_string()) {
                self.go(machine);
            }
            return Ok(false);
        }
        let machine = self.session.machine.clone();
        let view = self.session.workbench().terminal(&machine);
        // only at the machine's own prompt a line may be for this program
        let line =
            view.filter(|v| !v.busy && !v.raw && v.machine == machine && v.prompt.len() == 2);
        let line = line.map(|view| view.line.clone());
        if key == Key::Ctrl('d') && line.as_deref() == Some("") {
            self.ends = true;
            return Ok(true);
        }
        if key == Key::Enter
            && let Some(own) =
                line.as_deref().and_then(|line| own::read(line, self.session.workbench().view()))
        {
            let text = line.unwrap_or_default();
            self.above.push(Row::new(format!("$ {text}"), Style::Faint));
            let empty = WorkbenchInput::Insert { machine, text: String::new() };
            self.session.act(UserInput::Workbench(empty));
            self.own(own)?;
            return Ok(true);
        }
        self.session.act(UserInput::Workbench(WorkbenchInput::Key { machine, key }));
        Ok(key == Key::Enter)
    }

    fn go(&mut self, machine: String) {
        self.session.machine = machine;
    }

    fn own(&mut self, own: Own) -> Result<()> {
        match own {
            Own::Machine(machine) => self.go(machine),
            Own::Typed { machine, line } => match self.session.find(&machine) {
                Some(machine) => {
                    self.session.line(&machine, &line);
                    self.go(machine);
                }
                None => self.say(&say!("enxame.play.no-machine", machine)),
            },
            Own::Answer { id, value } => {
                if let Err(why) = self.session.answer(id.as_deref(), value) {
                    self.say(&why.to_string());
                }
            }
            Own::Verb(Verb::Wait { ms }) => self.session.pass(ms.saturating_mul(1000)),
            Own::Verb(verb) => {
                self.session.carry_out(&Action::Verb(verb));
            }
            Own::Slip(why) => self.say(&why),
            Own::Trace => self.session.trace().iter().for_each(|line| self.say(line)),
            Own::Record(wish) => {
                let lines = recording::carry_out(self.session, wish);
                self.above.extend(lines.into_iter().map(|line| Row::new(line, Style::Note)));
            }
            Own::Skip => self.session.act(UserInput::Skip),
            Own::Back => {
                let (width, _) = self.size;
                let reply = lab_words::go_back(self.session, &mut self.notes, width);
                self.take_reply(reply)?;
            }
            Own::Recover => {
                let recovered = lab_words::recover(self.session);
                self.say(&recovered);
            }
            Own::Leave => self.ends = true,
        }
        Ok(())
    }

    fn say(&mut self, text: &str) {
        self.above.extend(said("·", text, self.size.0, Style::Note));
    }

    /// Carries out the lab words that were typed.
    fn words(&mut self) -> Result<()> {
        let (width, _) = self.size;
        let reply = lab_words::obey(self.session, &mut self.notes, width);
        self.take_reply(reply)
    }

    fn take_reply(&mut self, reply: Reply) -> Result<()> {
        self.above.extend(reply.rows);
        if !reply.has_jumped {
            return Ok(());
        }
        // what the terminals showed by then was printed already
        for machine in &self.session.workbench().view().machines {
            let view = self.session.workbench().terminal(&machine.name);
            let block = view.and_then(|view| view.blocks.last()).map_or(0, |block| block.id);
            self.printed.insert(machine.name.clone(), Printed { block, lines: 0 });
        }
        self.measure()
    }

    fn draw(&mut self, out: &mut impl Write) -> Result<()> {
        let (width, tall) = self.size;
        let machine = self.session.machine.clone();
        let Some(view) = self.session.workbench().terminal(&machine) else { bail!("no {machine}") };
        let mut printed = self.printed.get(&machine).copied().unwrap_or_default();
        let mut above = Vec::new();
        let mut live = Vec::new();
        let done = printed.block;
        for block in view.blocks.iter().filter(|block| block.id > done) {
            let rows = block_rows(block, printed.lines);
            if block.ended.is_some() {
                above.extend(rows);
                printed = Printed { block: block.id, lines: 0 };
            } else {
                live = rows;
            }
        }
        // what is higher than the terminal cannot be drawn anew: it stays
        let most = tall.saturating_sub(5).max(1);
        while live.iter().map(|row| height(row, width)).sum::<usize>() > most {
            above.push(live.remove(0));
            printed.lines += 1;
        }
        if let Some(screen) = &view.screen {
            let line = |line: &String| {
                Row::new(line.chars().take(width).collect::<String>(), Style::Plain)
            };
            live = screen.iter().take(most).map(line).collect();
        }
        let mut prompt = view.prompt.clone();
        let last = prompt.pop().unwrap_or_default();
        live.extend(prompt.into_iter().map(|line| Row::new(line, Style::Faint)));
        let at = (live.len(), last.chars().count() + view.cursor as usize);
        live.push(Row::new(format!("{last}{}", view.line), Style::Plain));
        if !view.choices.is_empty() {
            let choices: String = view.choices.join("  ").chars().take(2 * width).collect();
            live.push(Row::new(choices, Style::Plain));
        }
        let status = status(self.session);
        let status =
            if view.off { say!("enxame.play.machine-off", machine, status) } else { status };
        if !status.is_empty() {
            live.push(Row::new(status.chars().take(width).collect::<String>(), Style::Faint));
        }
        self.printed.insert(machine, printed);
        above.append(&mut self.above);
        above.extend(self.notes.news_of(self.session, width));
        let text = self.area.draw(&above, live, at, width);
        if !text.is_empty() {
            out.write_all(text.as_bytes())?;
            out.flush()?;
        }
        Ok(())
    }
}

/// A block's lines that are not printed yet, under its prompt and command.
fn block_rows(block: &Block, printed: u64) -> Vec<Row> {
    let mut all = Vec::new();
    let (mark, place) = block
        .prompt
        .split_last()
        .map_or(("", [].as_slice()), |(mark, place)| (mark.as_str(), place));
    all.extend(place.iter().map(|line| Row::new(line.clone(), Style::Faint)));
    if !block.prompt.is_empty() {
        let command = block.command.replace('\n', "\n> ");
        let lines = format!("{mark}{command}");
        all.extend(lines.lines().map(|line| Row::new(line, Style::Plain)));
    }
    let noted = |note: &api::Note| {
        Row::new(note.worded(&locale::Language::reader().wording()), Style::Note)
    };
    let row = |line: &::terminal::Line| {
        line.note.as_deref().map_or_else(|| Row::new(line.text.clone(), Style::Plain), noted)
    };
    all.extend(block.lines.iter().map(row));
    all.extend(block.notes_below().iter().map(noted));
    // lines that the terminal has forgotten were printed long ago
    let printed = usize::try_from(printed.saturating_sub(block.dropped)).unwrap_or(usize::MAX);
    all.split_off(printed.min(all.len()))
}

/// A key as the workbench names it.
fn key_of(event: KeyEvent) -> Option<Key> {
    let control = event.modifiers.contains(KeyModifiers::CONTROL);
    let alt = event.modifiers.contains(KeyModifiers::ALT);
    Some(match event.code {
        KeyCode::Char(c) if control => Key::Ctrl(c.to_ascii_lowercase()),
        KeyCode::Char(c) if alt => Key::Alt(c.to_ascii_lowercase()),
        KeyCode::Char(c) => Key::Char(c),
        KeyCode::Enter => Key::Enter,
        KeyCode::Backspace if alt => Key::AltBackspace,
        KeyCode::Backspace if control => Key::CtrlBackspace,
        KeyCode::Backspace => Key::Backspace,
        KeyCode::Delete if control => Key::CtrlDelete,
        KeyCode::Delete => Key::Delete,
        KeyCode::Left if control => Key::CtrlLeft,
        KeyCode::Left => Key::Left,
        KeyCode::Right if control => Key::CtrlRight,
        KeyCode::Right => Key::Right,
        KeyCode::Up => Key::Up,
        KeyCode::Down => Key::Down,
        KeyCode::Home => Key::Home,
        KeyCode::End => Key::End,
        KeyCode::PageUp => Key::PageUp,
        KeyCode::PageDown => Key::PageDown,
        KeyCode::Tab => Key::Tab,
        KeyCode::BackTab => Key::BackTab,
        KeyCode::Esc => Key::Escape,
        KeyCode::Insert
        | KeyCode::F(_)
        | KeyCode::Null
        | KeyCode::CapsLock
        | KeyCode::ScrollLock
        | KeyCode::NumLock
        | KeyCode::PrintScreen
        | KeyCode::Pause
        | KeyCode::Menu
        | KeyCode::KeypadBegin
        | KeyCode::Media(_)
        | KeyCode::Modifier(_) => return None,
    })
}
