//! The sentences beside a work's grade: remarks that a teacher should look into, and notes.

use super::copies::Likeness;
use super::grade::minutes_and_seconds;
use super::recount::End;
use super::report::{plain, plain_label};
use super::{Edition, Row};
use crate::{Graded, Remark};
use lesson::work::Build;
use locale::say;

/// A remark names so many files, and counts the others.
const MAX_FILES: usize = 3;

impl Row {
    pub(super) fn worded_remarks(&self) -> Vec<String> {
        let mut out = match &self.graded {
            Ok(graded) => graded.remarks.iter().map(|remark| self.worded(remark)).collect(),
            Err(why) => vec![why.clone()],
        };
        if let Some(second) = self.given_up_at() {
            out.insert(0, self.worded_limit(second));
        }
        if let Some(name) = &self.signed_as {
            out.insert(0, say!("class.remark.other-name", owner = self.name, name));
        }
        out.extend(self.files(Likeness::Log).map(|files| say!("class.remark.copy", files)));
        out.extend(self.files(Likeness::Draw).map(|files| say!("class.remark.same-draw", files)));
        if !self.joined_keys.is_empty() {
            out.push(say!("class.remark.joined-keys", keys = plain(&self.joined_keys.join(", "))));
        }
        let key = plain(&self.key);
        out.extend(
            self.files(Likeness::Key).map(|files| say!("class.remark.same-key", key, files)),
        );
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

    fn files(&self, likeness: Likeness) -> Option<String> {
        let like = self.like.iter().filter(|(how, _)| *how == likeness);
        let mut files: Vec<&str> = like.map(|(_, file)| file.as_str()).collect();
        files.sort_unstable();
        files.dedup();
        let named = Vec::from_iter(files.iter().take(MAX_FILES).map(|file| plain_label(file)));
        match files.len() {
            0 => None,
            1..=MAX_FILES => Some(named.join(", ")),
            all => {
                Some(say!("class.more-files", files = named.join(", "), count = all - MAX_FILES))
            }
        }
    }

    fn worded(&self, remark: &Remark) -> String {
        let (passed, steps) = (self.passed(), self.headings.len());
        match remark {
            Remark::Claimed(count) => self.with_builds(say!("class.remark.claimed", count, passed)),
            Remark::OtherEnd => self.with_builds(say!("class.remark.other-end")),
            Remark::OtherText(Some((own, of))) => {
                say!("class.remark.other-text", passed, steps, own_passed = own, own_steps = of)
            }
            Remark::OtherText(None) => say!("class.remark.other-text-fails", passed, steps),
            Remark::OtherDraw(own) => {
                say!(
                    "class.remark.other-draw",
                    name = self.begun_by,
                    passed,
                    steps,
                    own_passed = own
                )
            }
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

    pub(super) fn worded_notes(&self, is_twice: bool) -> Vec<String> {
        let graded = self.graded.as_ref().ok();
        let is_remarked = |it: &Remark| matches!(it, Remark::OtherText(_) | Remark::OtherDraw(_));
        let edition = match self.edition {
            Some(Edition::Former) => Some(say!("class.note.former-edition")),
            Some(Edition::Missing) => Some(say!("work.missing-edition")),
            Some(Edition::Unchecked) => Some(say!("class.note.unchecked-text")),
            Some(Edition::Changed) if self.comparison.own.is_some() => None,
            Some(Edition::Changed)
                if graded.is_some_and(|it| !it.remarks.iter().any(is_remarked)) =>
            {
                Some(say!("class.note.other-text"))
            }
            Some(Edition::Same | Edition::Changed) | None => None,
        };
        let source = self.files(Likeness::Source).map(|files| say!("class.note.source", files));
        let twice = is_twice.then(|| say!("class.note.twice"));
        let doubted = self.doubted.as_ref().map(|file| say!("class.note.doubted-text", file));
        let idle = (self.end == End::Idle && self.has_open_step()).then(|| say!("class.note.idle"));
        let id = plain_label(&self.column.id);
        let shared_id = self.shares_id.then(|| say!("class.note.shared-id", id));
        let notes = [edition, self.version_note(), shared_id, doubted, source, twice, idle];
        notes.into_iter().flatten().collect()
    }
}
