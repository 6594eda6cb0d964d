//! A class's files become a [`Report`]. The caller reads the files and drives the count, so the
//! page can answer between two pieces of the count.

mod archives;
mod certificate;
mod choice;
mod columns;
mod copies;
mod count;
mod edition;
mod former_edition;
pub(crate) mod grade;
mod handed;
mod hurdles;
mod identity;
mod keys;
mod limit;
mod moodle;
mod names;
mod owners;
mod people;
mod recount;
mod remarks;
mod report;
mod spreadsheet;
mod tail;
mod texts;
mod trail;
mod versions;

pub use count::Task;
pub use edition::Edition;
pub use handed::{has_ending, is_visible, may_hold_work};
pub use hurdles::Hurdle;
pub use identity::{is_same_student, may_be_same_student};
pub use moodle::MoodleSheet;
pub use report::{Report, Row, Sheet, Total};
pub use spreadsheet::Decimal;
pub use trail::{Trail, TrailLine, TrailStep};
pub use versions::{Version, VersionQuestion};

use count::Count;
use edition::Plan;
use handed::base;
use lesson::format::course;
use lesson::format::encoding::decode;
use lesson::work::{self, Work, WorkError};
use locale::{Tongue, say};
use people::Roll;
use std::collections::BTreeMap;
use texts::{Handed, Own};

/// Gives a file of the course's folder, former editions too.
pub type Course<'c> = &'c dyn Fn(&str) -> Option<String>;

/// A class that is being counted.
#[derive(Debug, Default)]
pub struct Class {
    /// The lessons among the files, in the order in which they came.
    given: Vec<Own>,
    /// Those of them that may count, once the count has begun.
    texts: Vec<Own>,
    /// The editions that the teacher has named as current, the latest last.
    current: Vec<u64>,
    /// The files of the teacher's course, in its order.
    order: Vec<String>,
    /// Each work with its file, or why the file has none.
    works: Vec<(String, Result<Work, String>)>,
    /// For each student's folder, the names of the files in it that are no works.
    others: BTreeMap<String, Vec<String>>,
    roll: Roll,
    /// A row for each of the first works.
    rows: Vec<Row>,
    count: Option<Count>,
}

impl Class {
    /// Takes a file of works, a lesson or the course of the teacher, or an archive of such files.
    /// A work is known by its content, and counts in the version of its lesson that it was done in.
    pub fn add(&mut self, file: &str, bytes: Result<&[u8], &str>) {
        self.add_within(0, file, bytes);
    }

    /// Like [`Self::add`], for a file that lies within so many archives.
    fn add_within(&mut self, archives: u8, file: &str, bytes: Result<&[u8], &str>) {
        if let Some(bytes) = bytes.ok().filter(|_| has_ending(file, "zip")) {
            return self.add_archive(archives, file, bytes);
        }
        let may_be_teachers = handed::submission(file).is_none();
        match bytes.map_err(str::to_owned).and_then(decode) {
            Ok(text) if may_be_teachers && course::is_file_name(base(file)) => {
                let (course, _) = lesson::Course::read(file, &text, &|_| true);
                self.order.extend(course.lessons().map(|file| base(file).to_owned()));
            }
            Ok(text) if is_work(&text) => self.add_works(file, Ok(text)),
            Ok(text) if may_be_teachers && has_ending(file, "md") => {
                match Own::read(file, text).filter(Own::can_grade) {
                    Some(lesson) => self.add_lesson(archives, lesson),
                    None => self.add_other(archives, file),
                }
            }
            text if ["json", "zip"].iter().any(|it| has_ending(file, it)) => {
                self.add_works(file, text);
            }
            Ok(_) | Err(_) => self.add_other(archives, file),
        }
    }

    /// Takes a file that was named as a work, so it gets a row whatever it holds.
    pub fn add_named(&mut self, file: &str, bytes: Result<&[u8], &str>) {
        let known = self.works.len();
        self.add(file, bytes);
        if self.works.len() == known && !has_ending(file, "md") && !has_ending(file, "zip") {
            self.add_works(file, bytes.map_err(str::to_owned).and_then(decode));
        }
    }

    /// Names the current version of a lesson among the added files, by [`work::edition`] of its
    /// text. A work then counts in this version wherever that is better than in its own.
    pub fn set_current(&mut self, edition: u64) {
        self.current.push(edition);
        self.roll = Roll::default();
    }

    fn add_lesson(&mut self, archives: u8, mut lesson: Own) {
        lesson.is_packed = archives > 0;
        self.given.push(lesson);
        // A count that has begun did not know this text, and begins again.
        self.roll = Roll::default();
    }

    fn add_works(&mut self, file: &str, text: Result<String, String>) {
        match text.and_then(|text| works_in(&text)) {
            Ok(works) => self.works.extend(works.into_iter().map(|it| (file.into(), Ok(it)))),
            Err(why) => self.refuse(file, why),
        }
    }

    /// Notes a file that is no work, or a folder of an archive. What lies about in the teacher's
    /// own folders is nobody's.
    fn add_other(&mut self, archives: u8, file: &str) {
        let packed = (archives > 0).then(|| handed::folder(file));
        if let Some(owner) = handed::submission(file).or(packed) {
            let name = Some(base(file).to_owned()).filter(|name| !name.is_empty());
            self.others.entry(owner.to_owned()).or_default().extend(name);
        }
    }

    /// Gives a row to each student whose folder holds no work.
    fn refuse_others(&mut self) {
        let others = std::mem::take(&mut self.others);
        // The folders within a folder come first, and their rows also stand for it.
        for (owner, mut names) in others.into_iter().rev() {
            let is_lessons = || self.given.iter().any(|text| text.file.starts_with(&owner));
            let has_row = self.works.iter().any(|(file, _)| file.starts_with(&owner));
            if has_row || names.is_empty() && is_lessons() {
                continue;
            }
            names.sort();
            let why = match names.as_slice() {
                [] => say!("class.file.empty-folder"),
                names => say!("class.file.only-others", files = report::plain(&names.join(", "))),
            };
            self.refuse(&owner, why);
        }
    }

    /// Finds whose each work is. That takes all files, so it waits for the count to begin.
    fn call_roll(&mut self) {
        self.roll = Roll::of(&self.works);
        // A file that came later may change whose an earlier one is.
        self.rows.clear();
        self.count = None;
    }

    fn rank_texts(&mut self) {
        let mut works = Vec::new();
        for ((file, work), sender) in self.works.iter().zip(&self.roll.senders) {
            works.extend(work.is_ok().then_some(Handed { file, sender }));
        }
        self.texts = texts::ranked(&self.given, &self.current, &works);
    }

    fn refuse(&mut self, file: &str, why: String) {
        self.works.push((file.into(), Err(why)));
    }

    /// The lessons' files that the count asks for: that of each work, and ours with the id of any
    /// text. Each comes in its own language and in the reader's.
    pub fn lessons(&self) -> impl Iterator<Item = String> {
        let mut files =
            Vec::from_iter(self.given.iter().filter_map(|own| choice::our_file(&own.text)));
        for work in self.works.iter().filter_map(|(_, work)| work.as_ref().ok()) {
            files.push(work.file_in_its_language());
            files.extend(work.head.text.as_deref().and_then(choice::our_file));
        }
        files.into_iter().flat_map(|file| {
            let (original, _) = Tongue::of_file(&file);
            [file, Tongue::reader().file(&original)]
        })
    }

    /// Works that are counted, and all.
    #[must_use]
    pub const fn progress(&self) -> (usize, usize) {
        (self.rows.len(), self.works.len())
    }

    /// Whether nobody has handed in anything.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.works.is_empty() && self.others.is_empty()
    }

    /// Settles whose each work is, and which texts count, unless that is done.
    fn prepare(&mut self) {
        self.refuse_others();
        if self.roll.senders.len() != self.works.len() {
            self.call_roll();
            self.rank_texts();
        }
    }

    /// Counts the whole class in the caller's way, which may use many threads. `count_all` must
    /// give the row of each task, in the tasks' order.
    #[must_use]
    pub fn report_by(mut self, count_all: impl FnOnce(Vec<Task<'_>>) -> Vec<Row>) -> Report {
        self.prepare();
        let mut tasks = Vec::new();
        for ((file, work), sender) in self.works.iter().zip(&self.roll.senders) {
            let work = work.as_ref().map(Work::to_text).map_err(String::clone);
            tasks.push(Task { file, work, sender, texts: &self.texts });
        }
        self.rows = count_all(tasks);
        self.report()
    }

    /// Counts for one event of a lab, and says whether there is more to count. The second argument
    /// is ignored: a grade must not depend on real time.
    pub fn step(&mut self, course: Course<'_>, _ms: u64) -> bool {
        self.prepare();
        let Some((file, work)) = self.works.get(self.rows.len()) else { return false };
        let sender = &self.roll.senders[self.rows.len()];
        let counted = match (work, &mut self.count) {
            (Err(why), _) => Err(why.clone()),
            (Ok(work), Some(count)) => match count.step(work) {
                Some(counted) => counted.map_err(|error| error.to_string()),
                None => return true,
            },
            (Ok(work), None) => match Plan::of(work, sender, &self.texts, course) {
                Ok(plan) => {
                    self.count = Some(Count::new(plan));
                    return true;
                }
                Err(why) => Err(why),
            },
        };
        let plan = self.count.take().map(|count| count.plan);
        self.rows.push(Row::new(file, sender, work.as_ref().ok(), plan, counted));
        true
    }

    /// The result of the count.
    #[must_use]
    pub fn report(mut self) -> Report {
        let none = Work::default();
        let works: Vec<&Work> = self.works.iter().map(|w| w.1.as_ref().unwrap_or(&none)).collect();
        columns::separate(&mut self.rows);
        copies::mark(&works, &mut self.rows);
        Report::new(self.rows, self.roll.people, &self.order)
    }
}

/// Whether a text is meant as a work, even if it is cut off or damaged.
#[must_use]
pub fn is_work(text: &str) -> bool {
    text.trim_start().starts_with('{') && text.contains("\"enxame\":")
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
