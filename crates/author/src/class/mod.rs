//! A class's files become a [`Report`]. The caller reads the files and holds the clock, so the page
//! can answer between two pieces of the count.

mod certificate;
mod copies;
mod edition;
pub(crate) mod grade;
mod remarks;
mod report;
mod spreadsheet;
mod trail;

pub use edition::Edition;
pub use report::{Report, Row, Sheet, Total};
pub use trail::Trail;

use crate::archive;
use crate::class::grade::{Graded, Remark};
use edition::{Other, Own, Plan};
use lesson::format::course;
use lesson::format::encoding::decode;
use lesson::work::{self, Work, WorkError};
use lesson::work::{Replay, ReplayError};
use locale::{Tongue, say};

/// Real milliseconds that one replay may take; the rest of the class does not wait for it.
const LIMIT_MS: u64 = 20_000;

/// Gives a file of the course's folder, former editions too.
pub type Course<'c> = &'c dyn Fn(&str) -> Option<String>;

/// Whether a file that lies in a class's folder is a work, a lesson or an archive, by its name.
#[must_use]
pub fn belongs(file: &str) -> bool {
    // macOS leaves a hidden twin beside each file of an archive.
    !base(file).starts_with('.') && ["json", "md", "zip"].iter().any(|it| has_ending(file, it))
}

/// Whether a file's name ends so behind its last dot, in capitals or not.
#[must_use]
pub fn has_ending(file: &str, ending: &str) -> bool {
    file.rsplit_once('.').is_some_and(|(_, own)| own.eq_ignore_ascii_case(ending))
}

fn base(file: &str) -> &str {
    file.rsplit(['/', '\\']).next().unwrap_or(file)
}

/// A class that is being counted.
#[derive(Debug, Default)]
pub struct Class {
    own: Vec<Own>,
    /// Lessons from archives. A learner may have handed one in, so any other text comes first.
    packed: Vec<Own>,
    /// The files of the teacher's course, in its order.
    order: Vec<String>,
    /// Each work with its file, or why the file has none.
    works: Vec<(String, Result<Work, String>)>,
    /// A row for each of the first works.
    rows: Vec<Row>,
    count: Option<Count>,
}

impl Class {
    /// Takes a file of works, a lesson or the course of the teacher, or an archive of such files.
    /// Of two texts of a lesson the first counts.
    pub fn add(&mut self, file: &str, bytes: Result<&[u8], &str>) {
        self.add_within(0, file, bytes);
    }

    /// Like [`Self::add`], for a file that lies within so many archives.
    fn add_within(&mut self, archives: u8, file: &str, bytes: Result<&[u8], &str>) {
        // A platform packs the archives that learners have handed in.
        if let Some(bytes) = bytes.ok().filter(|_| has_ending(file, "zip") && archives < 2) {
            match archive::unpack(bytes, belongs) {
                Ok(files) if files.is_empty() => self.refuse(file, say!("class.file.empty-zip")),
                Ok(files) => files.into_iter().for_each(|(path, bytes)| {
                    let bytes = bytes.as_deref().map_err(String::as_str);
                    self.add_within(archives + 1, &format!("{file}/{path}"), bytes);
                }),
                Err(why) => self.refuse(file, why),
            }
            return;
        }
        match bytes.map_err(str::to_owned).and_then(decode) {
            Ok(text) if base(file) == course::FILE => {
                let (course, _) = lesson::Course::read(file, &text, &|_| true);
                self.order.extend(course.lessons().map(|file| base(file).to_owned()));
            }
            Ok(text) if has_ending(file, "md") => {
                let lessons = if archives == 0 { &mut self.own } else { &mut self.packed };
                lessons.extend(Own::read(file, text).filter(Own::can_grade));
            }
            text => match text.and_then(|text| works_in(&text)) {
                Ok(works) => self.works.extend(works.into_iter().map(|w| (file.into(), Ok(w)))),
                Err(why) => self.refuse(file, why),
            },
        }
    }

    fn refuse(&mut self, file: &str, why: String) {
        self.works.push((file.into(), Err(why)));
    }

    /// The lessons' files that the count asks for: that of each work in its own language, and in
    /// the reader's.
    pub fn lessons(&self) -> impl Iterator<Item = String> {
        let works = self.works.iter().filter_map(|(_, work)| work.as_ref().ok());
        works.flat_map(|work| {
            [work.file_in_its_language(), Tongue::reader().file(&Tongue::of_file(&work.lesson).0)]
        })
    }

    /// Works that are counted, and all.
    #[must_use]
    pub const fn progress(&self) -> (usize, usize) {
        (self.rows.len(), self.works.len())
    }

    /// Counts for one event of a lab; `ms` is the real time spent on the class so far. Whether
    /// there is more to count.
    pub fn step(&mut self, course: Course<'_>, ms: u64) -> bool {
        let Some((file, work)) = self.works.get(self.rows.len()) else { return false };
        let counted = match (work, &mut self.count) {
            (Err(why), _) => Err(why.clone()),
            (Ok(work), Some(count)) => match count.step(work, ms) {
                Some(counted) => counted.map_err(|error| error.to_string()),
                None => return true,
            },
            (Ok(work), None) => match Plan::of(work, &self.own, &self.packed, course) {
                Ok(plan) => {
                    self.count = Some(Count { plan, replay: None, first: None });
                    return true;
                }
                Err(why) => Err(why),
            },
        };
        let plan = self.count.take().map(|count| count.plan);
        self.rows.push(Row::new(file, work.as_ref().ok(), plan, counted));
        true
    }

    /// The result of the count.
    #[must_use]
    pub fn report(mut self) -> Report {
        let none = Work::default();
        let works: Vec<&Work> = self.works.iter().map(|w| w.1.as_ref().unwrap_or(&none)).collect();
        report::join_people(&mut self.rows);
        copies::mark(&works, &mut self.rows);
        Report::new(self.rows, &self.order)
    }
}

fn works_in(text: &str) -> Result<Vec<Work>, String> {
    let why = match work::all_from_text(text) {
        Ok(works) if works.is_empty() => say!("class.file.no-work"),
        Ok(works) => return Ok(works),
        Err(newer @ WorkError::Newer(_)) => return Err(newer.to_string()),
        Err(_) if text.trim().is_empty() => say!("class.file.empty"),
        Err(WorkError::CutShort(_)) => say!("class.file.cut-short"),
        Err(_) if text.contains("\"enxame\"") => say!("class.file.damaged"),
        Err(_) => say!("class.file.foreign"),
    };
    Err(why)
}

/// One work on its way: played in the text that counts, then in its own if that is another.
#[derive(Debug)]
struct Count {
    plan: Plan,
    /// With the real time of its start.
    replay: Option<(Replay, u64)>,
    first: Option<Graded>,
}

impl Count {
    fn step(&mut self, work: &Work, ms: u64) -> Option<Result<Graded, ReplayError>> {
        let played = self.play(work, ms).transpose()?;
        self.replay = None;
        let (mut graded, own) = match (self.first.take(), played) {
            (Some(first), own) => (first, own.ok()),
            (None, Ok(first)) if self.plan.other.is_some() => {
                self.first = Some(first);
                return None;
            }
            (None, Ok(first)) => (first, None),
            (None, Err(error)) => return Some(Err(error)),
        };
        let count = own.as_ref().map(|own| (own.passed(), own.steps.len()));
        let remark = match (&self.plan.other, &own) {
            (Some((Other::Draw, _)), _) => Some(Remark::OtherDraw(count.unwrap_or_default().0)),
            // A word that the teacher has mended since is nothing to look into.
            (_, Some(own)) if own.reach() == graded.reach() => None,
            _ if self.plan.edition == Edition::Changed => Some(Remark::OtherText(count)),
            _ => return Some(Ok(graded)),
        };
        // The file's total and its last screen speak of its own text.
        graded.remarks =
            remark.into_iter().chain(own.into_iter().flat_map(|it| it.remarks)).collect();
        Some(Ok(graded))
    }

    fn play(&mut self, work: &Work, ms: u64) -> Result<Option<Graded>, ReplayError> {
        let Some((replay, start)) = &mut self.replay else {
            let other = self.plan.other.as_ref().filter(|_| self.first.is_some());
            let lesson = other.map_or(&self.plan.lesson, |(_, lesson)| lesson);
            self.replay = Some((Replay::new(work, lesson)?, ms));
            return Ok(None);
        };
        if ms > *start + LIMIT_MS {
            return Err(ReplayError::TooLong);
        }
        let more = replay.step(&mut |_, _| {})?;
        Ok((!more).then(|| Graded::of(work, &replay.played)))
    }
}
