//! What a lesson that is written in the page needs from the lab: a text to begin with, and proofs.

use super::Runner;
use crate::action::Action;
use crate::draft::{Origin, Proof, Write};
use crate::lessons;
use crate::platform::storage;
use crate::state::Notice;
use author::advice;
use author::proof::Prover;
use gloo::timers::future::TimeoutFuture;
use lesson::Lesson;
use share::Rc;
use std::cell::Cell;
use yew::AttrValue;

/// Where the text is kept: its file, a line end, the text.
const KEPT: &str = "draft";

impl Runner {
    /// Brings a text to write on.
    pub(super) fn draft(&mut self, origin: Origin) {
        let last = || {
            let kept = storage::setting(KEPT)?;
            kept.split_once('\n').map(|(file, text)| (file.to_owned(), text.to_owned()))
        };
        let found = match origin {
            Origin::Last => {
                last().or_else(|| self.own_lesson().filter(|_| !lessons::known(&self.file)))
            }
            Origin::Lesson => self.own_lesson(),
            Origin::Work => match self.recorded() {
                Ok(found) => Some(found),
                Err(reason) => {
                    self.out.push(Action::Notice(Notice::Plain(reason)));
                    return;
                }
            },
            Origin::Model => None,
        };
        let (file, text) = found.unwrap_or_else(|| {
            let text = author::skeleton("minha-licao", "Minha lição");
            ("minha-licao.md".to_owned(), text)
        });
        self.out.push(Action::Write(Write::Text(file, text.into())));
    }

    /// The lesson that is open, under a name of its own: ours stay what they are.
    fn own_lesson(&self) -> Option<(String, String)> {
        let text = self.text.as_deref()?.to_owned();
        let own = if lessons::known(&self.file) { "minha-" } else { "" };
        Some(([own, &self.file].concat(), text))
    }

    /// A lesson made of what was done here.
    fn recorded(&self) -> Result<(String, String), String> {
        let work = self.work();
        let lesson = match &self.player {
            Some(player) => player.lesson().clone(),
            None => {
                let (managers, machines) = self.head.free.unwrap_or((0, 1));
                Lesson::free(managers, machines)
            }
        };
        let made = author::record(&work, &lesson, "Gravada no laboratório");
        made.map(|made| ("gravada.md".to_owned(), made.text)).map_err(|error| error.to_string())
    }

    /// Keeps the text and says what reading it finds.
    pub(super) fn look(&mut self, file: &str, text: AttrValue) {
        self.stop_proving();
        let kept = storage::set_setting(KEPT, &[file, "\n", &text].concat());
        let (_, findings) = advice::review(file, &text, &|_| true);
        self.out.push(Action::Write(Write::Found(text, Rc::new(findings), kept)));
    }

    /// Plays the lesson's solutions and wrong ways, a step at a time: the page answers meanwhile.
    pub(super) fn prove(&mut self, file: &str, text: AttrValue) {
        let (lesson, findings) = advice::review(file, &text, &|_| true);
        if !advice::is_playable(&findings) {
            self.out.push(Action::Write(Write::Found(text, Rc::new(findings), true)));
            return;
        }
        let steps = lesson.steps.len();
        let mut prover = Prover::new(file, &lesson);
        let turns = self.stop_proving();
        let (turn, dispatch) = (turns.get(), self.dispatch.clone());
        wasm_bindgen_futures::spawn_local(async move {
            let all = |prover: &Prover| Rc::new(advice::with_proof(&findings, prover.found()));
            for step in 1.. {
                let proof = Proof::Running(steps.min(step), steps);
                dispatch.emit(Action::Write(Write::Proof(proof, all(&prover))));
                // the picture that says so comes first
                TimeoutFuture::new(20).await;
                if turns.get() != turn {
                    return;
                }
                if !prover.step() {
                    break;
                }
            }
            dispatch.emit(Action::Write(Write::Proof(Proof::Done, all(&prover))));
        });
    }

    /// A page of a course becomes a lesson, a piece at a time, and opens then.
    pub(super) fn import(&mut self, name: &str, text: &str) {
        self.open_something();
        let mut importer = author::Importer::new(name, text, None);
        let turns = self.stop_proving();
        let (turn, name, dispatch) = (turns.get(), name.to_owned(), self.dispatch.clone());
        wasm_bindgen_futures::spawn_local(async move {
            while importer.step() {
                TimeoutFuture::new(0).await;
                if turns.get() != turn {
                    return;
                }
            }
            let made = importer.finish();
            if made.steps == 0 {
                dispatch.emit(Action::Notice(Notice::NoSteps { file: name, left: made.left }));
                return;
            }
            dispatch.emit(Action::Dropped { name: name.clone(), text: made.text });
            dispatch.emit(Action::Notice(Notice::Imported { file: name, left: made.left }));
        });
    }

    /// Ends a proof that is under way: the text it is about has changed.
    fn stop_proving(&self) -> Rc<Cell<u32>> {
        self.proofs.set(self.proofs.get() + 1);
        self.proofs.clone()
    }
}
