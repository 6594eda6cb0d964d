//! What a lesson that is written in the page needs from the lab: a text to begin with, and proofs.

use super::{Runner, host};
use author::advice;
use author::proof::Prover;
use gloo_timers::future::TimeoutFuture;
use lesson::Diagnostic;
use locale::text;
use share::Rc;
use std::cell::Cell;
use wire::{News, Notice, Origin, Proof, Recipe, lessons};

impl Runner {
    /// Brings a text to write on.
    pub(super) fn draft(&mut self, origin: Origin) {
        let found = match origin {
            Origin::Last => self.own_lesson().filter(|_| !lessons::known(&self.file)),
            Origin::Lesson => self.own_lesson(),
            Origin::Model => None,
        };
        let (file, text) = found.unwrap_or_else(|| {
            let id = text!("page.file.my-lesson").read();
            let text = author::skeleton(id, text!("page.my-lesson").read());
            ([id, ".md"].concat(), text)
        });
        self.out.push(News::Draft(file, text));
    }

    /// The lesson that is open, under a name of its own: ours stay what they are.
    fn own_lesson(&self) -> Option<(String, String)> {
        let text = self.head.text.clone()?;
        let own = if lessons::known(&self.file) { "minha-" } else { "" };
        Some(([own, &self.file].concat(), text))
    }

    pub(super) fn add_step(&mut self, recipe: Recipe, text: &str) {
        self.out.push(match recipe.add_to(text) {
            Ok((text, place)) => News::StepAdded(text, place),
            Err(reason) => News::Notice(Notice::Plain(reason)),
        });
    }

    /// Says what reading a text finds.
    pub(super) fn look(&mut self, file: &str, text: String) {
        self.stop_proving();
        let (_, findings) = advice::review(file, &text, &|_| true);
        self.out.push(News::Found(text, findings));
    }

    /// Says whether a lesson can be played.
    pub(super) fn check(&mut self, file: String, text: String) {
        let is_playable = self.playable(file, text.clone()).is_some();
        self.out.push(News::Checked(text, is_playable));
    }

    /// Reads a lesson, or says why it cannot be played.
    pub(super) fn playable(&mut self, file: String, text: String) -> Option<lesson::Lesson> {
        let read = lesson::Lesson::parse(&file, &text);
        let tell = |findings| News::Notice(Notice::LessonErrors { file, text, findings });
        read.map_err(|findings| self.out.push(tell(findings))).ok()
    }

    pub(super) fn prove(&self, file: &str, text: String) {
        self.prove_and_tell(file, &text.clone(), move |proof, findings| {
            host::tell(match proof {
                Proof::None => News::Found(text.clone(), findings),
                Proof::Running(..) | Proof::Done => News::Proof(proof, findings),
            });
        });
    }

    /// Plays the lesson's solutions and wrong ways, a step at a time: the lab goes on meanwhile.
    /// `tell` hears how far that is, or [`Proof::None`] if the text cannot be played.
    pub(super) fn prove_and_tell(
        &self,
        file: &str,
        text: &str,
        tell: impl Fn(Proof, Vec<Diagnostic>) + 'static,
    ) {
        let (lesson, findings) = advice::review(file, text, &|_| true);
        if !advice::is_playable(&findings) {
            return tell(Proof::None, findings);
        }
        let steps = lesson.steps.len();
        let mut prover = Prover::new(file, &lesson, author::proof::Extent::Whole);
        let turns = self.stop_proving();
        let turn = turns.get();
        wasm_bindgen_futures::spawn_local(async move {
            let all = |prover: &Prover| advice::with_proof(&findings, prover.found());
            for step in 1.. {
                let proof = Proof::Running(steps.min(step), steps);
                tell(proof, all(&prover));
                TimeoutFuture::new(0).await;
                if turns.get() != turn {
                    return;
                }
                if !prover.step() {
                    break;
                }
            }
            tell(Proof::Done, all(&prover));
        });
    }

    /// A page of a course becomes a lesson, a piece at a time, and opens then.
    pub(super) fn import(&mut self, name: String, text: &str) {
        let mut importer = author::Importer::new(&name, text, None, None);
        let turns = self.stop_proving();
        let turn = turns.get();
        wasm_bindgen_futures::spawn_local(async move {
            while importer.step() {
                TimeoutFuture::new(0).await;
                if turns.get() != turn {
                    return;
                }
            }
            let made = importer.finish();
            if made.steps == 0 {
                host::tell(News::Notice(Notice::NoSteps { file: name, left: made.left }));
                return;
            }
            host::tell(News::Imported(name.clone(), made.text));
            host::tell(News::Notice(Notice::Imported { file: name, left: made.left }));
        });
    }

    /// Ends a proof that is under way: the text it is about has changed.
    fn stop_proving(&self) -> Rc<Cell<u32>> {
        self.proofs.set(self.proofs.get() + 1);
        self.proofs.clone()
    }
}
