//! Starts a lab, and plays the work that was done in it, a piece for each picture: however long
//! that takes, the page shows how far it is and can stop it.

use super::diagnoses::Diagnoses;
use super::{OpenLab, Source, playable};
use crate::host;
use api::Timestamp;
use lesson::work::{self, Again};
use lesson::{Lesson, Player, Playthrough, Work};
use locale::Language;
use rehearsal::customers::KEPT_US;
use support::Rc;
use terminal::Workbench;
use wire::recording::LAB_FILE;
use wire::{FromWorker, Keep, Notice};

/// Real milliseconds of a picture that may go into playing a kept lab again.
const PIECE_MS: f64 = 40.0;
/// The first piece may take longer: most labs are whole after it, and nothing flickers.
const FIRST_MS: f64 = 400.0;
/// The clock is looked at after so many turns.
const TURNS: u32 = 16;

/// The inputs that are left to play.
pub(super) struct Reopening {
    pub(super) again: Again,
    /// The work as it was kept, with which the end is compared.
    work: Work,
    /// Whether the reader has changed language meanwhile.
    owes_words: bool,
}

impl Default for OpenLab {
    fn default() -> Self {
        Self::without_machines(Source::default())
    }
}

impl OpenLab {
    /// The lab of a work. It stays without machines if its lesson cannot be played.
    pub(crate) fn start(work: &Work, is_foreign: bool) -> Self {
        host::tell(FromWorker::Begun);
        let source = Source::of(work, is_foreign);
        let Some(text) = source.text() else {
            return Self::open(source, work, &work.head.free_lab());
        };
        let lesson = match playable(&source.file, text) {
            Ok(lesson) => lesson.for_seed(work.head.seed),
            Err(notice) => {
                return Self {
                    out: vec![FromWorker::Notice(notice)],
                    ..Self::without_machines(source)
                };
            }
        };
        if work.inputs.is_empty() {
            host::tell(FromWorker::Preview(Box::new(web_common::steps::beginning(
                &source.file,
                &lesson,
            ))));
        }
        Self::open(source, work, &lesson)
    }

    fn without_machines(source: Source) -> Self {
        let player = Player::new(Rc::new(Lesson::free(0, 1)));
        let empty = Playthrough::trial(Workbench::new(lab::LabConfig::default()), player);
        Self::new(source, empty.unjudged())
    }

    fn open(source: Source, work: &Work, lesson: &Lesson) -> Self {
        let (start, endless) = Playthrough::before(work, lesson);
        let start = match work.head.text {
            Some(_) if work.lesson != LAB_FILE => start.with_calendar(|_| host::date()),
            Some(_) | None => start.unjudged(),
        };
        let mut lab = Self::new(source, start);
        if let Some(place) = endless {
            let (file, text) = (work.lesson.clone(), work.head.text.clone().unwrap_or_default());
            let findings = vec![authoring::validation::endless_setup(&file, place)];
            lab.out.push(FromWorker::Notice(Notice::LessonErrors { file, text, findings }));
        }
        if !work.inputs.is_empty() || Timestamp(work.now) > lab.workbench().now() {
            let again = Again::new(work);
            lab.watcher_mut().customers_from = Timestamp(again.end()).before_us(KEPT_US);
            lab.reopening = Some(Reopening { again, work: work.clone(), owes_words: false });
            lab.reopen_for(FIRST_MS);
        }
        lab
    }

    /// The reader has chosen a language. The history is played again to translate the notes under
    /// errors, because each note is made from the lab as it was then.
    pub(crate) fn speak(&mut self, language: Language) {
        language.choose();
        self.screen.frame.why = Rc::default();
        self.fleeting().diagnoses = Diagnoses::default();
        if let Some(reopening) = &mut self.reopening {
            reopening.owes_words = true;
            return;
        }
        let work = self.whole_work();
        // If nothing was done yet, the page itself restarts the lab in the new language.
        let is_used = work.inputs.iter().any(|act| act.input.is_work());
        if is_used && self.source.reword() {
            self.open_again(&work);
        } else if !self.watcher().meanings.is_empty() {
            self.history.retell();
        }
        if is_used && self.source.lacks_readers_words() {
            self.out.push(FromWorker::Notice(Notice::Plain(locale::say!("page.kept-language"))));
        }
    }

    /// Plays the work again, in the lesson's new words. Undone commands cannot be redone then.
    fn open_again(&mut self, work: &Work) {
        let page = self.watcher().page;
        *self = Self::open(self.source.clone(), work, &self.source.lesson());
        self.watcher_mut().page = self.watcher().page.min(page);
    }

    pub(crate) const fn is_reopening(&self) -> bool {
        self.reopening.is_some()
    }

    /// Plays the kept work on for one picture.
    pub(crate) fn reopen_on(&mut self) {
        self.reopen_for(PIECE_MS);
    }

    fn reopen_for(&mut self, ms: f64) {
        let start = host::milliseconds();
        let mut turns = 0_u32;
        while let Some(reopening) = &mut self.reopening {
            let playthrough = self.history.playthrough();
            let turn = reopening.again.next(playthrough.workbench(), Some(playthrough.player()));
            if self.history.repeat(turn).is_none() {
                return self.finish_reopening();
            }
            // Kept work holds no "Continuar".
            self.watcher_mut().page = self.current();
            turns += 1;
            if turns.is_multiple_of(TURNS) && host::milliseconds() - start > ms {
                return;
            }
        }
    }

    fn take_reopening(&mut self) -> Option<Reopening> {
        self.watcher_mut().customers_from = Timestamp(0);
        self.reopening.take()
    }

    fn finish_reopening(&mut self) {
        let Some(Reopening { again, work, owes_words }) = self.take_reopening() else { return };
        let now = self.workbench().now();
        self.watcher_mut().resume_demo_traffic(now);
        let had_lost = self.history.give_back(&work);
        if had_lost || again.is_retold() {
            // These inputs hold today's names: the next replay starts from them.
            self.keep_all();
        }
        if had_lost {
            self.watcher_mut().page = self.current();
            self.out.push(FromWorker::Notice(Notice::Plain(locale::say!("work.given-back"))));
        } else if work.seen != 0 && work.seen != work::seen(self.workbench()) {
            self.out.push(FromWorker::Notice(Notice::OtherEnd));
        }
        self.out.extend(self.last_terminal().map(FromWorker::Terminal));
        self.out.extend(self.last_bench());
        if owes_words {
            self.speak(Language::reader());
        }
    }

    /// Where the learner was in this step, or where it begins.
    fn last_terminal(&self) -> Option<String> {
        let begun = self.playthrough().passed_at().last().copied().unwrap_or_default();
        let mut in_step = self.inputs().iter().rev().take_while(|act| Timestamp(act.at) >= begun);
        match in_step.find_map(|act| act.input.terminal()) {
            Some(terminal) => Some(terminal.to_owned()),
            None => self.lesson()?.machines.first().cloned(),
        }
    }

    /// The lab goes on from here. All of the work is kept beside it.
    pub(crate) fn stop_here(&mut self) {
        if self.take_reopening().is_none() {
            return;
        }
        host::tell(FromWorker::Keep(Keep::Beside));
        self.keep_all();
    }
}
