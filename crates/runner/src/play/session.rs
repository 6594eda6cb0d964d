//! A lab being played, with everything that was done in it: the page's own way of keeping it.

use crate::clock;
use anyhow::{Context, Result, bail};
use api::Timestamp;
use author::recorder::Recording;
use lesson::checks::world::World;
use lesson::format::transcript::{Action, Entry, Transcript};
use lesson::player::script::step;
use lesson::story::Story;
use lesson::work::replay;
use lesson::work::{Act, Deed, Owned, seen, settled};
use lesson::{Lesson, Next, Player, Script, StepView, Work, ready_desk};
use locale::{Tongue, say};
use share::Rc;
use shell::{Desk, DeskEvent, DeskInput};

/// The desk, its player, and the acts that led there.
pub(super) struct Session {
    pub(super) desk: Desk,
    pub(super) player: Player,
    /// The machine whose terminal is in front.
    pub(super) machine: String,
    /// The lesson that is being recorded here.
    pub(super) recording: Option<Recording>,
    /// What the desk hands to its owner since last asked.
    events: Vec<DeskEvent>,
    work: Work,
    /// The steps whose end the work's record has been told.
    ended: usize,
}

impl Session {
    pub(super) fn new(work: Work, lesson: Lesson) -> Self {
        let lesson = lesson.for_seed(work.head.seed);
        let desk = ready_desk(&lesson, work.head.seed);
        let mut player = Player::new(Rc::new(lesson));
        player.observe(&desk, &[]);
        Self::at(work, desk, player)
    }

    /// Goes on where a saved work ends.
    pub(super) fn resume(work: Work, lesson: Lesson) -> Result<Self> {
        let played = replay(&work, &lesson, &mut |_, _| {})?;
        let typed = work.acts.iter().rev().find_map(|act| match &act.deed {
            Deed::Input(DeskInput::Line { machine, .. } | DeskInput::Text { machine, .. }) => {
                Some(machine.clone())
            }
            Deed::Input(_)
            | Deed::Answer { .. }
            | Deed::Hint
            | Deed::Skip
            | Deed::Own(_)
            | Deed::Traffic(_) => None,
        });
        let mut session = Self::at(work, played.desk, played.player);
        session.machine = typed.unwrap_or(session.machine);
        // The work has noted those texts already.
        session.desk.take_saved();
        Ok(session)
    }

    /// Gives the learner the steps and the files that the replay did not bring back. Whether there
    /// were any.
    pub(super) fn give_back(&mut self) -> bool {
        let (owed, record) = (self.work.owed(&self.desk, &self.player), self.work.record.clone());
        for owned in &owed {
            self.act(Deed::Own(owned.clone()));
        }
        // The steps keep the dates at which they were done.
        self.work.record = record;
        !owed.is_empty()
    }

    fn at(work: Work, desk: Desk, player: Player) -> Self {
        let first = desk.view().machines.first().map(|machine| machine.name.clone());
        let (machine, ended) = (first.unwrap_or_default(), player.current());
        Self { desk, player, machine, recording: None, events: Vec::new(), work, ended }
    }

    /// The work as it stands: what the page opens, and `enxame grade` counts.
    pub(super) fn work(&self) -> Work {
        let lesson = !self.player.lesson().steps.is_empty();
        let passed = u32::try_from(self.player.current()).ok().filter(|_| lesson);
        let mut work = self.work.clone();
        (work.now, work.seen, work.passed) = (self.desk.now().0, seen(&self.desk), passed);
        work
    }

    /// Does something, and keeps it.
    pub(super) fn act(&mut self, deed: Deed) {
        self.pass(0);
        self.work.acts.push(Act::new(&self.desk, deed.clone()));
        deed.clone().carry_out(&mut self.desk, &mut self.player);
        self.work.record.note(&deed, &self.player, &self.desk);
        if deed.runs() && !self.work.lesson.is_empty() {
            self.work.record.note_date(clock::now());
        }
        self.look();
        for file in self.desk.take_saved() {
            if let Some(text) = Owned::text_of(file, &self.desk) {
                self.act(Deed::Own(text));
            }
        }
    }

    /// Carries out what a transcript says. False if it has no end, and was stopped.
    pub(super) fn carry_out(&mut self, action: &Action) -> bool {
        let entry = Entry {
            place: lesson::Place::default(),
            action: action.clone(),
            expected: Vec::new(),
            hint: String::new(),
        };
        let mut script = Script::new(&Transcript { entries: vec![entry] });
        loop {
            match script.next(&self.desk, Some(&self.player)) {
                Next::Input(input) => self.act(Deed::Input(input)),
                Next::Answer { id, value } => self.act(Deed::Answer { id, value }),
                Next::Event => {
                    step(&mut self.desk);
                    self.look();
                }
                Next::Done => return script.endless().is_none(),
            }
        }
    }

    /// The step that is open.
    pub(super) fn step(&self) -> Option<StepView> {
        let view = self.player.view(&self.desk);
        view.steps.into_iter().nth(view.current)
    }

    /// The first way through it, as commands.
    pub(super) fn solution(&mut self) -> Option<String> {
        self.work.record.note_solution(&self.player);
        solution(&self.player, &self.desk)
    }

    /// The way of the last request, line by line.
    pub(super) fn trace(&self) -> Vec<String> {
        let (lab, tongue) = (self.desk.lab(), Tongue::reader());
        match lab.watched_requests().next_back() {
            Some(trace) => Story::of(lab, trace, self.player.hides_causes(), tongue).lines(tongue),
            None => vec![say!("enxame.play.no-request")],
        }
    }

    /// Answers a question of the step, or says why not.
    pub(super) fn answer(&mut self, id: Option<&str>, value: String) -> Result<()> {
        let id = answered(&self.player, id, &value)?;
        self.act(Deed::Answer { id, value });
        Ok(())
    }

    /// Types a whole line at a machine.
    pub(super) fn line(&mut self, machine: &str, line: &str) {
        let (machine, line) = (machine.to_owned(), line.to_owned());
        self.act(Deed::Input(DeskInput::Line { machine, line }));
    }

    /// Lets simulated time pass, looking after each event.
    pub(super) fn pass(&mut self, us: u64) {
        let until = Timestamp(self.desk.now().0.saturating_add(us));
        while self.desk.step(until) {
            self.look();
        }
        self.look();
    }

    fn look(&mut self) {
        let finished = self.desk.take_finished();
        self.player.observe(&self.desk, &finished);
        let steps = std::mem::replace(&mut self.ended, self.player.current())..self.ended;
        if !steps.is_empty() {
            self.work.record.note_ended(steps, &self.player, clock::now());
        }
        self.events.extend(self.desk.take_events());
        let _ = (self.desk.take_lines(), self.desk.take_replies());
    }

    /// Lab words that were typed since last asked.
    pub(super) fn words(&mut self) -> Vec<String> {
        let events = std::mem::take(&mut self.events);
        events.into_iter().map(|DeskEvent::Word { word, .. }| word).collect()
    }

    /// Takes back the last things done, the word that asked for it among them.
    pub(super) fn undo(&mut self, mut things: usize) -> Result<()> {
        let mut acts = self.work.acts.clone();
        // Only a new start goes back before steps that were given back.
        let least = if things == usize::MAX { 0 } else { settled(&acts) };
        while things > 0 && acts.len() > least {
            let Some(act) = acts.pop() else { break };
            things -= usize::from(act.deed.runs());
        }
        // what was typed for the line that is gone goes with it
        let ended = acts.iter().rposition(|act| act.deed.runs()).map_or(0, |at| at + 1);
        acts.truncate(ended.max(least));
        let now = acts.last().map_or(0, |act| act.at);
        let mut work = self.work.clone();
        (work.acts, work.now) = (acts, now);
        let (lesson, machine) = (self.player.lesson().clone(), self.machine.clone());
        *self = Self { machine, recording: self.recording.clone(), ..Self::resume(work, lesson)? };
        Ok(())
    }

    /// The machine that a word names: its name, or its number.
    pub(super) fn find(&self, word: &str) -> Option<String> {
        find_machine(self.desk.view(), word)
    }
}

/// The first way through the open step, as commands.
pub(super) fn solution(player: &Player, world: &dyn World) -> Option<String> {
    let step = player.step()?;
    let mut out = String::new();
    for entry in &step.solutions.first()?.entries {
        let line = match &entry.action {
            Action::Command { machine, text } => format!("{machine} $ {text}\n"),
            Action::Answer { id, value } => {
                format!("{} {id} = {value}\n", locale::text!("word.answer"))
            }
            Action::Verb(verb) => format!("{verb:?}\n"),
        };
        out.push_str(&player.fill(&line, world));
    }
    Some(out)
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
    if player.lesson().exam.is_some() && !ask.offers(value) {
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
