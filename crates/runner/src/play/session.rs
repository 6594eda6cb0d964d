//! A lab that is played in `enxame play`: its history, and the terminal that is in front.

use crate::clock;
use anyhow::{Context, Result, bail, ensure};
use authoring::recorder::Recording;
use lesson::checks::environment::Environment;
use lesson::playthrough::replay::ReplayError;
use lesson::script::transcript::{Action, Transcript, Verb};
use lesson::story::Story;
use lesson::work::UserInput;
use lesson::{History, LabWord, Lesson, Player, Playthrough, Script, StepView, Work};
use locale::{Language, say};
use terminal::{Workbench, WorkbenchInput};

pub(super) struct Session {
    pub(super) history: History,
    /// The machine whose terminal is in front.
    pub(super) machine: String,
    /// The lesson that is being recorded here.
    pub(super) recording: Option<Recording>,
    /// The lab words that were typed and not carried out yet.
    words: Vec<LabWord>,
    /// The work as it was when the session began.
    opened: Work,
}

impl Session {
    pub(super) fn new(work: Work, lesson: &Lesson) -> Self {
        let (start, _) = Playthrough::before(&work, lesson);
        Self::at(work, start)
    }

    /// Goes on where a saved work ends.
    pub(super) fn resume(work: Work, lesson: &Lesson) -> Result<Self> {
        let (start, endless) = Playthrough::before(&work, lesson);
        ensure!(endless.is_none(), ReplayError::TooLong);
        let mut session = Self::at(work, start);
        session.history.reopen(&session.opened)?;
        if let Some(last) = session.opened.inputs.iter().rev().find_map(|act| act.input.terminal())
        {
            last.clone_into(&mut session.machine);
        }
        Ok(session)
    }

    fn at(opened: Work, mut start: Playthrough) -> Self {
        if !opened.lesson.is_empty() {
            start = start.with_calendar(|_| clock::now());
        }
        let machine = first_machine(start.workbench());
        Self { history: History::new(start), machine, recording: None, words: Vec::new(), opened }
    }

    /// See [`History::give_back`].
    pub(super) fn give_back(&mut self) -> bool {
        self.history.give_back(&self.opened)
    }

    pub(super) const fn workbench(&self) -> &Workbench {
        self.history.playthrough().workbench()
    }

    pub(super) const fn player(&self) -> &Player {
        self.history.playthrough().player()
    }

    /// The work as it stands: what the page opens, and `enxame grade` counts.
    pub(super) fn work(&self) -> Work {
        let Work { lesson, head, name, key, .. } = &self.opened;
        let mut work = self.history.playthrough().work(lesson, head.clone());
        work.name.clone_from(name);
        work.key.clone_from(key);
        work
    }

    /// Does something, and keeps it.
    pub(super) fn act(&mut self, input: UserInput) {
        self.words.extend(self.history.act(input).words);
    }

    /// Carries out what a transcript says. False if it has no end, and was stopped.
    pub(super) fn carry_out(&mut self, action: &Action) -> bool {
        // A script of one line would not know the terminal of these two keys.
        let machine = self.machine.clone();
        if *action == Action::Verb(Verb::CtrlC) {
            self.act(UserInput::Workbench(WorkbenchInput::Interrupt { machine }));
            return true;
        }
        if *action == Action::Verb(Verb::CtrlD) {
            self.act(UserInput::Workbench(WorkbenchInput::Eof { machine }));
            return true;
        }
        let mut script = Script::of(action.clone());
        self.words.extend(self.history.play(&mut script).words);
        script.endless().is_none()
    }

    /// The step that is open.
    pub(super) fn step(&self) -> Option<StepView> {
        let view = self.player().view(self.workbench());
        view.steps.into_iter().nth(view.current)
    }

    /// The way of the last request, line by line.
    pub(super) fn trace(&self) -> Vec<String> {
        let (lab, language) = (self.workbench().lab(), Language::reader());
        match lab.watched_requests().next_back() {
            Some(trace) => Story::of(lab, trace, self.player().hides_causes_of(trace), language)
                .lines(language),
            None => vec![say!("enxame.play.no-request")],
        }
    }

    /// Answers a question of the step, or says why not.
    pub(super) fn answer(&mut self, id: Option<&str>, value: String) -> Result<()> {
        let id = answered(self.player(), id, &value)?;
        self.act(UserInput::Answer { id, value });
        Ok(())
    }

    /// Types a whole line at a machine.
    pub(super) fn line(&mut self, machine: &str, line: &str) {
        let (machine, line) = (machine.to_owned(), line.to_owned());
        self.act(UserInput::Workbench(WorkbenchInput::Line { machine, line }));
    }

    /// Lets simulated time pass.
    pub(super) fn pass(&mut self, us: u64) {
        self.words.extend(self.history.wait(us).words);
    }

    pub(super) fn take_words(&mut self) -> Vec<LabWord> {
        std::mem::take(&mut self.words)
    }

    /// After undo, the machine in front may be gone, and the command stands at its prompt again.
    /// That text would spoil the next `undo` that is typed there.
    pub(super) fn return_to_prompt(&mut self) {
        if self.workbench().terminal(&self.machine).is_none() {
            self.machine = first_machine(self.workbench());
        }
        for machine in self.workbench().view().machines.clone() {
            if self.workbench().terminal(&machine.name).is_some_and(|view| !view.line.is_empty()) {
                let machine = machine.name.clone();
                self.act(UserInput::Workbench(WorkbenchInput::Insert {
                    machine,
                    text: String::new(),
                }));
            }
        }
    }

    /// The machine that a word names: its name, or its number.
    pub(super) fn find(&self, word: &str) -> Option<String> {
        find_machine(self.workbench().view(), word)
    }
}

fn first_machine(workbench: &Workbench) -> String {
    workbench.view().machines.first().map(|machine| machine.name.clone()).unwrap_or_default()
}

/// A way through the open step, in the lines that this program takes.
pub(super) fn solution(way: &Transcript, player: &Player, world: &dyn Environment) -> String {
    way.entries.iter().map(|entry| player.fill(&written(&entry.action), world) + "\n").collect()
}

/// The line with which this program takes an action.
pub(super) fn written(action: &Action) -> String {
    match action {
        Action::Command { machine, text } => format!("root@{machine} $ {text}"),
        Action::Answer { id, value } => format!("{} {id} = {value}", locale::text!("word.answer")),
        Action::Verb(verb) => verb.written(),
    }
}

/// The id of the question that an answer is for: the named one, the first that has no answer, or
/// the step's only one. An exam tells nobody that an answer is wrong, so it refuses a slip.
pub(super) fn answered(player: &Player, id: Option<&str>, value: &str) -> Result<String> {
    let asks = player.step().map_or(&[][..], |step| &step.asks);
    let open = asks.iter().find(|ask| !player.answers().contains_key(&ask.id));
    let ask = match (id, open, asks) {
        (Some(id), ..) => asks.iter().find(|ask| ask.id == id),
        (None, None, [first, _, ..]) => bail!(say!("enxame.play.which-question", id = first.id)),
        (None, ..) => open.or(asks.first()),
    };
    let ask = ask.with_context(|| say!("enxame.play.no-question"))?;
    if player.lesson().is_exam() && !ask.offers(value) {
        let choices = Vec::from_iter(ask.choices.iter().map(|(value, _)| value.as_str()));
        bail!(say!("enxame.play.no-choice", value, choices = choices.join(", ")));
    }
    Ok(ask.id.clone())
}

/// The machine with that name or number.
pub(super) fn find_machine(view: &lab::View, word: &str) -> Option<String> {
    let machines = &view.machines;
    let number = word.parse::<usize>().ok().and_then(|k| k.checked_sub(1));
    let named = machines.iter().find(|machine| machine.name == word);
    named.or_else(|| machines.get(number?)).map(|machine| machine.name.clone())
}
