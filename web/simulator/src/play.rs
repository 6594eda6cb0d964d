//! Starts a lab, and plays the work that was done in it, a piece for each picture: however long
//! that takes, the page shows how far it is and can stop it.

use super::{Runner, host};
use api::Timestamp;
use lesson::work::{self, Act, Again, Deed, Turn};
use lesson::{Lesson, Player, Work};
use locale::Tongue;
use rehearsal::customers::KEPT_US;
use share::Rc;
use shell::DeskInput;
use wire::{Keep, News, Notice};

/// The first piece may take longer: most labs are whole after it, and nothing flickers.
const FIRST_MS: f64 = 400.0;
/// The clock is looked at after so many turns.
const TURNS: u32 = 16;

/// The acts that are left to play.
pub(super) struct Play {
    again: Again,
    /// The work as it was kept, with which the end is compared.
    work: Work,
}

impl Play {
    /// How far it is, in percent.
    pub(super) fn percent(&self, now: Timestamp) -> u32 {
        self.again.percent(now)
    }
}

/// The machine at which something was typed.
fn typed_at(act: &Act) -> Option<&str> {
    let Deed::Input(
        DeskInput::Key { machine, .. }
        | DeskInput::Text { machine, .. }
        | DeskInput::Insert { machine, .. },
    ) = &act.deed
    else {
        return None;
    };
    Some(machine)
}

impl Runner {
    /// Starts another lab. It stays without machines if its lesson cannot be played.
    pub(super) fn start(&mut self, work: &Work, foreign: bool) {
        host::tell(News::Begun);
        let (file, head) = (work.lesson.clone(), work.head.clone());
        let (proofs, folder) = (self.proofs.clone(), std::mem::take(&mut self.folder));
        let record = work.record.clone();
        *self = Self { file, foreign, head, record, proofs, folder, ..Self::new() };
        // An address that names a translation asks for that text.
        if foreign || Tongue::of_file(&self.file).1.is_none() {
            self.reword();
        }
        let Some(text) = self.reworded.clone().or_else(|| self.head.text.clone()) else {
            return self.play_work(work, self.head.free_lab());
        };
        let Some(lesson) = self.playable(self.file.clone(), text) else { return };
        let lesson = lesson.for_seed(self.head.seed);
        if work.acts.is_empty() {
            host::tell(News::Preview(Box::new(wire::steps::beginning(&self.file, &lesson))));
        }
        self.play_work(work, lesson);
    }

    /// Plays the open lab again, in the lesson's new words. Undone commands cannot be redone then.
    pub(super) fn start_again(&mut self) {
        let (work, page) = (self.whole_work(), self.page);
        let Self { file, foreign, head, reworded, record, proofs, folder, rehearsal, .. } =
            std::mem::replace(self, Self::new());
        *self = Self {
            file,
            foreign,
            head,
            reworded,
            record,
            proofs,
            folder,
            rehearsal,
            ..Self::new()
        };
        self.play_work(&work, self.plan());
        self.page = self.page.min(page);
    }

    fn play_work(&mut self, work: &Work, lesson: Lesson) {
        let (desk, endless) = work.prepare(&lesson);
        self.desk = desk;
        if let Some(place) = endless {
            let (file, text) = (self.file.clone(), self.head.text.clone().unwrap_or_default());
            let findings = vec![author::proof::endless_setup(&file, place)];
            self.out.push(News::Notice(Notice::LessonErrors { file, text, findings }));
        }
        self.player = self.head.text.is_some().then(|| Player::new(Rc::new(lesson)));
        self.observe();
        self.pass_over_requests();
        let (file, _) = Tongue::of_file(&self.file);
        if file == course::ENTRANCE && !work.acts.iter().any(|act| act.deed.is_work()) {
            self.customer = self.greeting();
        }
        self.replay(work);
    }

    /// The lesson of the open lab. That of a free lab has only machines.
    pub(super) fn plan(&self) -> Lesson {
        let free = || self.head.free_lab();
        let read = |text: &String| Lesson::read(&self.file, text).0.for_seed(self.head.seed);
        self.reworded.as_ref().or(self.head.text.as_ref()).map_or_else(free, read)
    }

    fn replay(&mut self, work: &Work) {
        if let Some(player) = &mut self.player {
            player.observe(&self.desk, &[]);
        }
        self.starts_here();
        if work.acts.is_empty() && work.now <= self.desk.now().0 {
            return;
        }
        self.play = Some(Play { again: Again::new(work), work: work.clone() });
        self.play_on(FIRST_MS);
    }

    /// Plays on for so many real milliseconds.
    pub(super) fn play_on(&mut self, ms: f64) {
        let start = host::milliseconds();
        self.replaying = true;
        let mut turns = 0_u32;
        while let Some(play) = &mut self.play {
            match play.again.next(&self.desk, self.player.as_ref()) {
                Turn::Pass(until) => {
                    // Earlier customers would be forgotten by the work's end.
                    let remembered = Timestamp(play.again.end()).before_us(KEPT_US);
                    match self.desk.now() < remembered && self.traffic.is_on {
                        true => self.desk.step(until.min(remembered)),
                        false => self.step(until),
                    };
                    self.observe();
                }
                Turn::Do(act) => self.perform(act),
                Turn::Done => self.played(),
            }
            if self.play.is_some() {
                // Kept work holds no "Continuar".
                self.page = self.current();
            }
            turns += 1;
            if turns.is_multiple_of(TURNS) && host::milliseconds() - start > ms {
                self.worked(ms);
                break;
            }
        }
        self.replaying = false;
    }

    fn played(&mut self) {
        let Some(Play { again, work }) = self.play.take() else { return };
        self.ended = None;
        let had_lost = self.give_back(&work);
        if had_lost || again.is_retold() {
            // These acts hold today's names: the next replay starts from them.
            self.rewritten();
        }
        if had_lost {
            self.out.push(News::Notice(Notice::Plain(locale::say!("work.given-back"))));
        } else if work.seen != 0 && work.seen != work::seen(&self.desk) {
            self.out.push(News::Notice(Notice::OtherEnd));
        }
        // Where the learner was in this step, or where it begins.
        let begun = self.passed_at.last().map_or(0, |at| at.0);
        let here = self.acts.iter().rev().take_while(|act| act.at >= begun).find_map(typed_at);
        let machine = here.map(str::to_owned).or_else(|| self.lesson()?.machines.first().cloned());
        self.out.extend(machine.map(News::Terminal).into_iter().chain(self.last_bench()));
    }

    /// The lab goes on from here. All of the work is kept beside it.
    pub(super) fn stop_here(&mut self) {
        if self.play.take().is_none() {
            return;
        }
        host::tell(News::Keep(Keep::Beside));
        self.rewritten();
    }
}
