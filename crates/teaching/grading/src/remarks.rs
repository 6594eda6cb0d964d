//! The sentences beside a work's grade: remarks that a teacher should look into, and notes.

use super::grade::minutes_and_seconds;
use super::report::plain_label;
use super::{Edition, Row};
use crate::replay::End;
use crate::text_versions::Plan;
use crate::{Graded, Remark};
use lesson::work::Build;
use locale::say;

/// A mark in tenths, as the reader writes it.
pub(crate) fn mark(tenths: usize) -> String {
    say!("class.mark", whole = tenths / 10, tenths = tenths % 10)
}

impl Row {
    /// Words the mark, the remarks and the notes, once the row has been compared with the others.
    pub(crate) fn finish_wording(&mut self) {
        self.mark = self.tenths().map(mark).unwrap_or_default();
        self.remarks.splice(..0, self.worded_remarks());
        // No grade depends on these works.
        if self.is_left_out || self.is_free_lab() {
            self.remarks.clear();
        }
        let idle = (self.end == End::Idle && self.has_open_step()).then(|| say!("class.note.idle"));
        self.notes.extend(idle);
    }

    fn worded_remarks(&self) -> Vec<String> {
        let mut out = match &self.graded {
            Err(_) if self.is_withheld || self.is_decision() => Vec::new(),
            Ok(graded) => graded.remarks.iter().map(|remark| self.worded(remark)).collect(),
            Err(why) => vec![why.clone()],
        };
        if let Some(second) = self.given_up_at() {
            out.insert(0, self.worded_limit(second));
        }
        // Whoever is stuck may look at a solution; a work that is mostly made of them is named.
        if let Some(graded) =
            self.graded.as_ref().ok().filter(|it| 2 * it.solutions() > it.steps.len())
        {
            let steps = graded.steps.len();
            out.push(say!("class.remark.solutions", count = graded.solutions(), steps));
        }
        out
    }

    fn has_open_step(&self) -> bool {
        self.graded.as_ref().is_ok_and(Graded::has_open_step)
    }

    fn worded_limit(&self, second: u64) -> String {
        let time = minutes_and_seconds(second);
        if self.has_open_step() {
            return say!("class.remark.given-up", time);
        }
        say!("class.remark.given-up-after-steps", time)
    }

    fn worded(&self, remark: &Remark) -> String {
        let passed = self.passed();
        match remark {
            Remark::Claimed(count) => self.with_builds(say!("class.remark.claimed", count, passed)),
            Remark::OtherEnd => self.with_builds(say!("class.remark.other-end")),
            Remark::Late(count, minutes) => say!("class.remark.late", count, minutes),
            Remark::NoDates => say!("class.remark.no-dates"),
            Remark::NoExam => say!("class.remark.no-exam"),
        }
    }

    /// Another build may come to another end, so such a remark names both builds.
    fn with_builds(&self, remark: String) -> String {
        let here = Build::this();
        match &self.build {
            None => say!("class.remark.earlier-build", remark, here),
            Some(build) if *build == here => remark,
            Some(build) => {
                let build = plain_label(&build.to_string());
                say!("class.remark.other-build", remark, build, here)
            }
        }
    }

    /// `own` is the result in the work's own version, if the current one gives a better one.
    pub(crate) fn note_on_text(&self, plan: &Plan, own: Option<(usize, usize)>) -> Option<String> {
        let (passed, steps) = (self.passed(), self.headings.len());
        Some(match (own, plan.edition) {
            (Some((own_passed, own_steps)), _) => {
                say!("class.note.better-version", passed, steps, own_passed, own_steps)
            }
            _ if plan.is_disowned => say!("class.note.disowned"),
            _ if plan.has_version_with_other_lab && !self.is_finished() => {
                say!("class.note.other-lab")
            }
            _ if plan.has_newer_version() => say!("class.note.own-version"),
            (_, Edition::Former) => say!("class.note.former-edition"),
            (_, Edition::Missing) => say!("work.missing-edition"),
            (_, Edition::Changed) => say!("class.note.other-text"),
            (_, Edition::Same | Edition::Unchecked) => return None,
        })
    }
}
