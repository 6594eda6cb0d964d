//! What a session has to tell: the step that begins, checks that come true, what the player says.

use super::prose::{Row, Style, rows, said};
use super::recovery;
use super::session::Session;
use lesson::checks::environment::Environment;
use lesson::format::markdown::Block;
use lesson::{Message, MessageFrom, Player, State, StepView};
use locale::say;

/// What was told so far.
#[derive(Debug, Default)]
pub(super) struct Notes {
    step: Option<usize>,
    met: Vec<bool>,
    messages: u64,
    /// The questions of the step that were shown.
    asked: Vec<String>,
    pub(super) recovery: recovery::Told,
}

impl Notes {
    /// The lesson's beginning.
    pub(super) fn beginning(
        &mut self,
        player: &Player,
        world: &dyn Environment,
        width: usize,
    ) -> Vec<Row> {
        let view = player.view(world);
        let mut out = Vec::new();
        if !view.title.is_empty() {
            out.extend([Row::new(view.title, Style::Strong), Row::default()]);
        }
        if view.current == 0 {
            out.extend(rows(&view.intro, width));
        }
        if view.is_exam {
            out.extend(said("·", &say!("enxame.play.exam"), width, Style::Note));
        }
        self.messages = player.last_said();
        out.extend(self.news(player, world, width));
        out
    }

    /// Like [`Self::news`], with what copies of a simulated lab have found.
    pub(super) fn news_of(&mut self, session: &Session, width: usize) -> Vec<Row> {
        let messages = session.history.messages_after(self.messages);
        let mut rows = self.news_with(&messages, session.player(), session.workbench(), width);
        rows.extend(self.recovery.news(session, width));
        rows
    }

    /// What has changed since last asked.
    pub(super) fn news(
        &mut self,
        player: &Player,
        world: &dyn Environment,
        width: usize,
    ) -> Vec<Row> {
        self.news_with(player.said_after(self.messages), player, world, width)
    }

    fn news_with(
        &mut self,
        messages: &[Message],
        player: &Player,
        world: &dyn Environment,
        width: usize,
    ) -> Vec<Row> {
        let mut out = Vec::new();
        let current = player.current();
        let view = player.view(world);
        let same = self.step == Some(current);
        // of a step that was passed, all its checks are met
        let told = if same { Some(current) } else { self.step };
        if let Some(step) = told.and_then(|at| view.steps.get(at)) {
            let met: Vec<bool> =
                step.checks.iter().map(|check| check.state == State::Met).collect();
            for (k, (check, met)) in step.checks.iter().zip(&met).enumerate() {
                if *met && check.is_listed && !self.met.get(k).copied().unwrap_or(false) {
                    out.extend(said("●", &check.text, width, Style::Good));
                }
            }
            self.met = met;
            for compared in &step.comparisons {
                if !compared.said.is_empty() {
                    out.extend(said(
                        &say!("enxame.play.you-said"),
                        &compared.said,
                        width,
                        Style::Plain,
                    ));
                }
                out.extend(said(
                    &say!("enxame.play.happened"),
                    &compared.happened,
                    width,
                    Style::Plain,
                ));
            }
        }
        for message in messages {
            let (sign, style) = match message.from {
                MessageFrom::Done => ("✓", Style::Good),
                MessageFrom::Precondition
                | MessageFrom::Rule
                | MessageFrom::Common
                | MessageFrom::Assertion => ("»", Style::Note),
            };
            out.extend(said(sign, &message.text, width, style));
        }
        self.messages = player.last_said();
        if let Some(step) = view.steps.get(current).filter(|_| same) {
            out.extend(self.new_questions(step, width));
        }
        if !same {
            self.step = Some(current);
            self.met.clear();
            out.push(Row::default());
            match view.steps.get(current) {
                Some(step) => out.extend(self.step(step, width)),
                None if view.steps.is_empty() => {}
                None => {
                    out.extend(rows(&view.closing, width));
                    out.push(Row::new(say!("enxame.play.all-done"), Style::Strong));
                }
            }
        }
        out
    }

    /// The questions that were not shown yet. An incident on call asks one when the site is back.
    fn new_questions(&mut self, step: &StepView, width: usize) -> Vec<Row> {
        let mut out = Vec::new();
        for (ask, answer) in &step.asks {
            if self.asked.contains(&ask.id) {
                continue;
            }
            self.asked.push(ask.id.clone());
            out.extend(said("?", &ask.question, width, Style::Plain));
            for (value, text) in &ask.choices {
                out.extend(said(&format!("    {value}:"), text, width, Style::Plain));
            }
            let answer = answer
                .clone()
                .unwrap_or_else(|| format!("{} {} = …", locale::text!("word.answer"), ask.id));
            out.push(Row::new(format!("  {answer}"), Style::Faint));
        }
        out
    }

    /// A step as it is read.
    pub(super) fn step(&mut self, step: &StepView, width: usize) -> Vec<Row> {
        let mut out = vec![Row::new(step.heading.clone(), Style::Strong), Row::default()];
        let shown: Vec<Block> = step.body.clone();
        out.extend(rows(&shown, width));
        self.asked.clear();
        out.extend(self.new_questions(step, width));
        for check in step.listed() {
            out.extend(said(sign(check.state), &check.text, width, Style::Plain));
        }
        self.met = step.checks.iter().map(|check| check.state == State::Met).collect();
        out
    }
}

/// ○ ◐ ● ✗
pub(super) const fn sign(state: State) -> &'static str {
    match state {
        State::Pending => "○",
        State::Waiting => "◐",
        State::Met => "●",
        State::Broken => "✗",
    }
}

/// The step and its marks in one line.
pub(super) fn status(session: &Session) -> String {
    let view = session.player().view(session.workbench());
    let Some(step) = view.steps.get(view.current) else { return String::new() };
    let marks: Vec<&str> = step.listed().map(|check| sign(check.state)).collect();
    let (at, all) = (view.current + 1, view.steps.len());
    say!("enxame.play.status", at, all, marks = marks.join(" "), heading = step.heading)
}
