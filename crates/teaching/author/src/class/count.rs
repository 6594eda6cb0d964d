//! Counts one work: an event at a time for the page, or whole on any thread for the program.

use super::edition::{Edition, Other, Plan};
use super::grade::{Graded, Remark};
use super::people::Sender;
use super::recount::{Outcome, Recount};
use super::texts::Own;
use super::{Course, Row};
use lesson::Lesson;
use lesson::work::{ReplayError, Work};

/// The count of one row, which another thread can make.
#[derive(Debug)]
pub struct Task<'c> {
    pub(super) file: &'c str,
    /// A work has shared values and cannot leave its thread, so it travels as its file's text.
    pub(super) work: Result<String, String>,
    pub(super) sender: &'c Sender,
    pub(super) texts: &'c [Own],
}

impl Task<'_> {
    /// Plays the work, and gives its row.
    #[must_use]
    pub fn count(self, course: Course<'_>) -> Row {
        let Self { file, work, sender, texts } = self;
        let work = match work.and_then(|text| Work::from_text(&text).map_err(|e| e.to_string())) {
            Ok(work) => work,
            Err(why) => return Row::new(file, sender, None, None, Err(why)),
        };
        let mut count = match Plan::of(&work, sender, texts, course) {
            Ok(plan) => Count::new(plan),
            Err(why) => return Row::new(file, sender, Some(&work), None, Err(why)),
        };
        loop {
            if let Some(outcome) = count.step(&work) {
                let outcome = outcome.map_err(|error| error.to_string());
                return Row::new(file, sender, Some(&work), Some(count.plan), outcome);
            }
        }
    }
}

/// One work on its way. It is played in the text that counts, then in its own if that is another,
/// and then in each rival version unless it has passed every step.
#[derive(Debug)]
pub(super) struct Count {
    pub(super) plan: Plan,
    recount: Option<Recount>,
    counted: Option<Outcome>,
    /// The later replays in their order. One that has failed gives nothing.
    later: Vec<Option<Outcome>>,
}

impl Count {
    pub(super) const fn new(plan: Plan) -> Self {
        Self { plan, recount: None, counted: None, later: Vec::new() }
    }

    pub(super) fn step(&mut self, work: &Work) -> Option<Result<Outcome, ReplayError>> {
        let played = self.play(work).transpose()?;
        self.recount = None;
        match played {
            _ if self.counted.is_some() => self.later.push(played.ok()),
            Ok(outcome) => self.counted = Some(outcome),
            Err(error) => return Some(Err(error)),
        }
        if self.next_replay().is_some() {
            return None;
        }
        let outcome = self.counted.take()?;
        let mut later = std::mem::take(&mut self.later).into_iter();
        let own = self.plan.other.as_ref().and_then(|_| later.next()?);
        let outcome = self.compare_with_own(outcome, own);
        Some(Ok(self.compare_with_rivals(outcome, later)))
    }

    /// The lesson of the next replay, and whether the student saw that text.
    fn next_replay(&self) -> Option<(&Lesson, bool)> {
        let Some(counted) = &self.counted else {
            return Some((&self.plan.lesson, self.plan.counts_in_own_text()));
        };
        let own = self.plan.other.iter().map(|(_, lesson)| (lesson, true));
        let can_gain = counted.graded.passed() < counted.graded.steps.len();
        let rivals = self.plan.rivals.iter().filter(|_| can_gain);
        own.chain(rivals.map(|rival| (&rival.lesson, false))).nth(self.later.len())
    }

    fn play(&mut self, work: &Work) -> Result<Option<Outcome>, ReplayError> {
        if let Some(recount) = &mut self.recount {
            return recount.step(work);
        }
        if let Some((lesson, is_own_text)) = self.next_replay() {
            self.recount = Some(Recount::new(work, lesson, is_own_text)?);
        }
        Ok(None)
    }

    fn compare_with_own(&self, mut outcome: Outcome, own: Option<Outcome>) -> Outcome {
        // A count that was given up half-way cannot be held against a whole one.
        let own = own.filter(|own| outcome.is_partial() || !own.is_partial()).map(|own| own.graded);
        let graded = &mut outcome.graded;
        let count = own.as_ref().map(|own| (own.passed(), own.steps.len()));
        let is_exam = self.plan.lesson.is_exam();
        let remark = match (&self.plan.other, &own) {
            (Some((Other::Draw, _)), _) => Some(Remark::OtherDraw(count.unwrap_or_default().0)),
            // A word that the teacher has mended since is nothing to look into.
            (_, Some(own)) if own.reach() == graded.reach() => None,
            (_, Some(own)) if !is_exam && graded.tenths() > own.tenths() => {
                outcome.comparison.own = count;
                None
            }
            _ if self.plan.edition == Edition::Changed => Some(Remark::OtherText(count)),
            _ => return outcome,
        };
        let mut remarks = Vec::from_iter(remark);
        remarks.extend(self.plan.evades_exam().then_some(Remark::NoExam));
        merge_remarks(graded, remarks, own);
        outcome
    }

    fn compare_with_rivals(
        &mut self,
        mut outcome: Outcome,
        in_rivals: impl Iterator<Item = Option<Outcome>>,
    ) -> Outcome {
        for (place, rival) in in_rivals.enumerate() {
            let is_better = |rival: &Outcome| rival.graded.tenths() > outcome.graded.tenths();
            let Some(mut rival) = rival.filter(is_better) else { continue };
            if !self.plan.rivals[place].is_current {
                let possible = &mut outcome.comparison.possible_tenths;
                *possible = rival.graded.tenths().max(*possible);
                continue;
            }
            self.plan.count_in_rival(place);
            rival.comparison.own = Some((outcome.graded.passed(), outcome.graded.steps.len()));
            merge_remarks(&mut rival.graded, Vec::new(), Some(outcome.graded));
            return rival;
        }
        outcome
    }
}

/// Only the work's own text can tell whether a replay shows what the student saw.
fn merge_remarks(graded: &mut Graded, mut remarks: Vec<Remark>, own: Option<Graded>) {
    remarks.extend(own.into_iter().flat_map(|own| own.remarks).filter(Remark::is_about_replay));
    remarks.extend(graded.remarks.drain(..).filter(|remark| !remark.is_about_replay()));
    graded.remarks = remarks;
}
