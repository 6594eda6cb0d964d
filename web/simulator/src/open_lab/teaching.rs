//! The page's own part in a lesson: the step that the learner reads, and the time that a line
//! still needs. None of it is kept with a work.

use super::watcher::{Transient, Watcher};
use super::{OpenLab, recovery, subjects};
use crate::host;
use lesson::explanations::waiting::hang;
use lesson::format::markdown::blocks;
use lesson::playthrough::{Guidance, NextAction};
use lesson::{Forecast, MessageFrom, Player};
use locale::{Language, say};
use support::Rc;
use web_common::steps;
use wire::{FromWorker, LessonShown};

/// Real milliseconds of a picture that may go into looking ahead.
const FORECAST_MS: f64 = 3.0;

impl OpenLab {
    /// The step that the player judges.
    pub(super) fn current(&self) -> usize {
        self.player().map_or(0, Player::current)
    }

    /// The number of steps passed.
    pub(super) fn passed(&self) -> u32 {
        u32::try_from(self.current()).unwrap_or(0)
    }

    /// "Continuar": the learner leaves a finished step.
    pub(crate) fn turn_page(&mut self) {
        let (watcher, playthrough) = self.history.witness_mut();
        let player = playthrough.player();
        if watcher.page >= player.current() {
            return;
        }
        watcher.page += 1;
        watcher.follow_traffic_blocks(player);
        // Commands that were typed while reading were no attempts at the new step.
        let last = player.messages().last().filter(|last| last.from != MessageFrom::Precondition);
        watcher.fleeting.unmeant = last.map(|last| last.number);
        watcher.fleeting.is_lesson_shown = false;
        let machine = self.lesson().and_then(|lesson| lesson.machines.first().cloned());
        let machine = machine.filter(|machine| self.workbench().terminal(machine).is_some());
        self.out.extend(machine.map(FromWorker::Terminal));
    }

    /// Looks a little further into the future of the present step.
    pub(super) fn look_ahead(&mut self) {
        if self.is_in_past() || self.player().is_none_or(Player::finished) {
            return;
        }
        let (watcher, now) = self.history.witness_mut();
        let Transient { forecast, is_lesson_shown, .. } = &mut watcher.fleeting;
        let forecast = forecast.get_or_insert_with(|| Forecast::new(now.workbench(), now.player()));
        let (start, before) = (host::milliseconds(), forecast.met().last().copied());
        while forecast.look_on() && host::milliseconds() - start < FORECAST_MS {}
        *is_lesson_shown &= forecast.met().last().copied() == before;
    }

    fn hides_request(&self, terminal: &str) -> bool {
        self.player().is_some_and(|player| player.hides_request(self.workbench(), terminal))
    }

    /// Why a command hangs, where no open step tells it.
    pub(super) fn hang(&self) -> Option<String> {
        if self.player().is_some_and(|player| player.current() <= self.watcher().page) {
            return None;
        }
        let mut machines =
            self.workbench().view().machines.iter().filter(|own| !self.hides_request(&own.name));
        machines.find_map(|machine| hang(self.workbench(), &machine.name, Language::reader()))
    }

    /// Whether a token or a name of the shown solution is no longer the lab's.
    pub(super) fn is_solution_outdated(&self) -> bool {
        let Some((shown, player)) = self.screen.frame.lesson.as_ref().zip(self.player()) else {
            return false;
        };
        let fill = |text: &str| player.fill(text, self.workbench());
        shown.step().is_some_and(|step| steps::solution(step, &fill) != shown.solution)
    }

    pub(crate) fn lesson(&self) -> Option<Rc<LessonShown>> {
        let player = self.player()?;
        let Watcher { annals, fleeting, .. } = self.watcher();
        let record = self.playthrough().record();
        let mut view = player.view(self.workbench());
        let page = self.watcher().page.min(view.current);
        let open = page == view.current;
        let open_step = view.steps.get_mut(page).filter(|_| open);
        let solution_state = open_step.map(|step| self.fit_solution(step)).unwrap_or_default();
        // The demonstration has its own sentence and button, and its fault was no attempt.
        let is_about_answer = |number| fleeting.asked.as_ref().is_some_and(|it| it.1 == number);
        let of_demo = annals.demo.as_ref().map(|_| player.last_said());
        let of_demo = of_demo.filter(|number| !is_about_answer(*number));
        let unread = [fleeting.unmeant, annals.noted, of_demo].into_iter().flatten();
        let unread = Vec::from_iter(unread);
        let guidance =
            if open { self.history.guidance_without(&unread) } else { Guidance::default() };
        let message = guidance.message.as_ref();
        let asked = fleeting.asked.clone().filter(|it| Some(it.1) == message.map(|m| m.number));
        let step = view.steps.get(page);
        let guided = step.zip(if open { guidance.command() } else { Some(0) });
        let due_part = guided.and_then(|(step, command)| steps::due_part(step, command));
        let fill = |text: &str| player.fill(text, self.workbench());
        let solution = step.map(|s| steps::solution(s, &fill)).unwrap_or_default();
        let forecast = fleeting.forecast.as_ref().filter(|_| open);
        let mut said = message.map(|message| message.text.clone()).unwrap_or_default();
        if let Some(wait) = message.and(forecast).and_then(|own| own.advice(self.playthrough())) {
            said = format!("{said} {wait}");
        }
        if open && self.is_search_awaited() {
            let language = Language::of(&player.lesson().lang);
            said = format!("{said}\n\n{}", say!(language => "way-back.searching"));
        }
        Some(Rc::new(LessonShown {
            has_traffic: steps::has_traffic(player.lesson()),
            file: self.source.file.clone(),
            foreign: self.source.is_foreign,
            lang: player.lesson().lang.clone(),
            page,
            message: blocks(&said),
            solution_state,
            offer: guidance.recovery().map(recovery::offer),
            has_way_back: guidance.action == Some(NextAction::AskForRecovery),
            left_files: self.history.left_files().iter().map(|file| file.path.clone()).collect(),
            due: forecast.map(|forecast| forecast.met().to_vec()).unwrap_or_default(),
            showing: self.show.is_some(),
            student: record.student.clone().filter(|_| view.is_exam).map(|it| it.name),
            deadline: record.begun.zip(view.limit).map(|(at, limit)| at.after(limit).time()),
            asked: asked.map(|(id, _)| id),
            machines: step.map(|step| steps::about(step, &solution)).unwrap_or_default(),
            subjects: subjects::of(step, self.workbench().lab()),
            instruction: guided.map(|(it, _)| steps::instruction(it, due_part)).unwrap_or_default(),
            due_part,
            solution,
            view,
        }))
    }
}
