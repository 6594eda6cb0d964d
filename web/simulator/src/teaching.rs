//! The page's own part in a lesson: the step that the learner reads, the time that a line still
//! needs, the meaning of errors. None of it is kept with a work.

use super::{Runner, host};
use lesson::coaching::waiting::{INTERRUPTED, hang};
use lesson::format::markdown::blocks;
use lesson::{Forecast, Message, MessageFrom, Player};
use locale::Tongue;
use share::Rc;
use shell::{Finished, FinishedLine};
use wire::{LessonShown, MarkKind, Meaning, News, steps};

/// Real milliseconds of a picture that may go into looking ahead.
const FORECAST_MS: f64 = 3.0;

impl Runner {
    /// The step that the player judges.
    pub(super) fn current(&self) -> usize {
        self.player.as_ref().map_or(0, Player::current)
    }

    /// The number of steps passed.
    pub(super) fn passed(&self) -> u32 {
        u32::try_from(self.current()).unwrap_or(0)
    }

    /// The reader has chosen a language. Only the lab of each error's instant can explain that
    /// error anew.
    pub(super) fn speak(&mut self, language: Tongue) {
        language.choose();
        self.shown.why = Rc::default();
        // The page begins a lab anew in which nothing was done.
        let is_used = self.whole_work().acts.iter().any(|act| act.deed.is_work());
        self.owes_words = self.play.is_some();
        if is_used && !self.owes_words && self.reword() {
            self.start_again();
        } else if !self.meanings.is_empty() {
            self.live_again();
        }
    }

    /// "Continuar": the learner leaves a finished step.
    pub(super) fn turn_page(&mut self) {
        if self.page >= self.current() {
            return;
        }
        self.page += 1;
        self.follow_traffic_blocks();
        // Commands that were typed while reading were no attempts at the new step.
        let last = self.player.as_ref().and_then(|player| player.messages().last());
        self.unmeant = last.filter(|m| m.from != MessageFrom::Precondition).map(|m| m.number);
        self.lesson_changed = true;
        let machine = self.lesson().and_then(|lesson| lesson.machines.first().cloned());
        let machine = machine.filter(|machine| self.desk.terminal(machine).is_some());
        self.out.extend(machine.map(News::Terminal));
    }

    /// The lab has another future than the one that was looked at.
    pub(super) fn forget_forecast(&mut self) {
        self.lesson_changed |= self.forecast.take().is_some_and(|old| !old.met().is_empty());
        self.skip = None;
    }

    /// Looks a little further into the future of the present step.
    pub(super) fn look_ahead(&mut self) {
        let Some(player) = self.player.as_ref().filter(|player| !player.finished()) else { return };
        if self.past.present.is_some() {
            return;
        }
        let forecast = self.forecast.get_or_insert_with(|| Forecast::new(&self.desk, player));
        let (start, before) = (host::milliseconds(), forecast.met().last().copied());
        while forecast.look_on() && host::milliseconds() - start < FORECAST_MS {}
        self.lesson_changed |= forecast.met().last().copied() != before;
    }

    /// Remembers what the error of a line means, if it is a known one.
    pub(super) fn explain(&mut self, line: &FinishedLine, ended: &[Finished]) -> Option<String> {
        let block = self.desk.terminal(&line.terminal)?.blocks.last()?.id;
        // After an undo another line is that block.
        let other = |m: &Meaning| (&m.terminal, m.block) != (&line.terminal, block);
        if !self.meanings.iter().all(other) {
            Rc::make_mut(&mut self.meanings).retain(other);
        }
        let last = ended.iter().rfind(|command| command.terminal == line.terminal);
        let said = self.new_message();
        let text = lesson::coaching::common::of_line(&self.desk, line, last, Tongue::reader());
        // What is said after Ctrl+C tells why a request had no answer.
        let is_hidden = line.exit == INTERRUPTED && self.hides_request(&line.terminal);
        let text = text.filter(|text| !is_hidden && self.note_speaks(said, text));
        let page = self.error_page(line).map(str::to_owned);
        if text.is_some() || page.is_some() {
            let (terminal, line) = (line.terminal.clone(), line.line.clone());
            let meaning = Meaning { terminal, block, line, text: text.clone(), page };
            Rc::make_mut(&mut self.meanings).push(meaning);
        }
        text
    }

    /// The page about an error that a line has printed. It would solve an exam or a night on call.
    fn error_page(&self, line: &FinishedLine) -> Option<&'static str> {
        let mut lesson = self.player.iter().map(lesson::Player::lesson);
        let is_secret = lesson.any(|it| it.is_mystery || it.exam.is_some());
        ::course::error_page(&line.screen).filter(|page| !is_secret && *page != self.file)
    }

    fn hides_request(&self, terminal: &str) -> bool {
        self.player.as_ref().is_some_and(|player| player.hides_request(&self.desk, terminal))
    }

    /// Why a command hangs, where no open step tells it.
    pub(super) fn hang(&self) -> Option<String> {
        if self.player.as_ref().is_some_and(|player| player.current() <= self.page) {
            return None;
        }
        let mut machines =
            self.desk.view().machines.iter().filter(|own| !self.hides_request(&own.name));
        machines.find_map(|machine| hang(&self.desk, &machine.name, Tongue::reader()))
    }

    /// The coach's newest message, if it was said since this was asked last.
    pub(super) fn new_message(&mut self) -> Option<Message> {
        let last = self.player.as_ref()?.messages().last()?;
        (self.heard.replace(last.number) != Some(last.number)).then(|| last.clone())
    }

    /// Whether the note below the command is shown in place of what the coach has `said`. An error
    /// gets one message, and the coach's wins if it knows more than the error's words.
    fn note_speaks(&mut self, said: Option<Message>, note: &str) -> bool {
        let Some((said, player)) = said.zip(self.player.as_ref()) else { return true };
        let is_heard = self.page >= player.current() || self.replaying;
        let is_understood = Tongue::of(&player.lesson().lang) == Tongue::reader();
        let knows_more = match said.from {
            MessageFrom::Precondition | MessageFrom::Rule => true,
            MessageFrom::Common => said.text != note,
            MessageFrom::Assertion | MessageFrom::Done => false,
        };
        if knows_more && is_heard && is_understood {
            return false;
        }
        let is_own = matches!(said.from, MessageFrom::Precondition | MessageFrom::Rule);
        self.noted = (!is_own).then_some(said.number);
        true
    }

    pub(super) fn lesson(&self) -> Option<Rc<LessonShown>> {
        let player = self.player.as_ref()?;
        let view = player.view(&self.desk);
        let page = self.page.min(view.current);
        let open = page == view.current;
        let is_due = |m: &&Message| open && ![self.unmeant, self.noted].contains(&Some(m.number));
        let message = view.message.as_ref().filter(is_due);
        let asked = self.asked.clone().filter(|it| Some(it.1) == message.map(|m| m.number));
        let begun = self.passed_at.last().copied().unwrap_or_default();
        let run = self.marks.iter().filter(|it| it.at >= begun && it.kind == MarkKind::Command);
        let run: Vec<&str> = run.map(|mark| mark.label.as_str()).collect();
        let step = view.steps.get(page);
        let fill = |text: &str| player.fill(text, &self.desk);
        let solution = step.map(|s| steps::solution(s, &fill)).unwrap_or_default();
        let forecast = self.forecast.as_ref().filter(|_| open);
        Some(Rc::new(LessonShown {
            file: self.file.clone(),
            foreign: self.foreign,
            lang: player.lesson().lang.clone(),
            page,
            message: message.map(|message| blocks(&message.text)).unwrap_or_default(),
            due: forecast.map(|forecast| forecast.met().to_vec()).unwrap_or_default(),
            showing: self.show.is_some(),
            student: self.record.student.clone().filter(|_| view.is_exam).map(|it| it.name),
            deadline: self.record.begun.zip(view.limit).map(|(at, limit)| at.after(limit).time()),
            asked: asked.map(|(id, _)| id),
            machines: step.map(|step| steps::about(step, &solution)).unwrap_or_default(),
            instruction: step.map(|it| steps::instruction(&it.body, &run)).unwrap_or_default(),
            solution,
            view,
        }))
    }
}
