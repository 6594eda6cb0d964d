//! Counts one work: an event at a time for the page, or whole on any thread for the program.

use super::edition::{Edition, Other, Plan};
use super::grade::Remark;
use super::people::Sender;
use super::recount::{Outcome, Recount};
use super::texts::Own;
use super::{Course, Row};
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

/// One work on its way: played in the text that counts, then in its own if that is another.
#[derive(Debug)]
pub(super) struct Count {
    pub(super) plan: Plan,
    recount: Option<Recount>,
    first: Option<Outcome>,
}

impl Count {
    pub(super) const fn new(plan: Plan) -> Self {
        Self { plan, recount: None, first: None }
    }

    pub(super) fn step(&mut self, work: &Work) -> Option<Result<Outcome, ReplayError>> {
        let played = self.play(work).transpose()?;
        self.recount = None;
        let (mut outcome, own) = match (self.first.take(), played) {
            (Some(first), own) => (first, own.ok()),
            (None, Ok(first)) if self.plan.other.is_some() => {
                self.first = Some(first);
                return None;
            }
            (None, Ok(first)) => (first, None),
            (None, Err(error)) => return Some(Err(error)),
        };
        // A count that was given up half-way cannot be held against a whole one.
        let own = own.filter(|own| outcome.is_partial() || !own.is_partial()).map(|own| own.graded);
        let graded = &mut outcome.graded;
        let count = own.as_ref().map(|own| (own.passed(), own.steps.len()));
        let remark = match (&self.plan.other, &own) {
            (Some((Other::Draw, _)), _) => Some(Remark::OtherDraw(count.unwrap_or_default().0)),
            // A word that the teacher has mended since is nothing to look into.
            (_, Some(own)) if own.reach() == graded.reach() => None,
            _ if self.plan.edition == Edition::Changed => Some(Remark::OtherText(count)),
            _ => return Some(Ok(outcome)),
        };
        let mut remarks = Vec::from_iter(remark);
        remarks.extend(self.plan.evades_exam().then_some(Remark::NoExam));
        remarks.extend(own.into_iter().flat_map(|own| own.remarks).filter(Remark::is_about_replay));
        remarks.extend(graded.remarks.drain(..).filter(|remark| !remark.is_about_replay()));
        graded.remarks = remarks;
        Some(Ok(outcome))
    }

    fn play(&mut self, work: &Work) -> Result<Option<Outcome>, ReplayError> {
        if let Some(recount) = &mut self.recount {
            return recount.step(work);
        }
        self.recount = Some(match &self.plan.other {
            Some((_, own)) if self.first.is_some() => Recount::new(work, own, true)?,
            _ => Recount::new(work, &self.plan.lesson, self.plan.counts_in_own_text())?,
        });
        Ok(None)
    }
}
