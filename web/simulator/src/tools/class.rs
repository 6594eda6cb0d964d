//! Grades the works of a class, or those of one student for a certificate.

use crate::host;
use authoring::archive;
use gloo_timers::future::TimeoutFuture;
use grading::{Class, Decimal, MoodleSheet, Report};
use locale::{say, text};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_common::lessons;
use wire::files::{Read, refused};
use wire::{ClassInput, Counted, Export, FromWorker, Notice};

/// Real milliseconds of counting after which the simulator takes other orders.
const PIECE_MS: f64 = 40.0;
/// Most steps are one event, which takes little longer than a look at the clock.
const STEPS_PER_LOOK: usize = 16;

/// The class that is shown, and the works for a certificate.
#[derive(Default)]
pub(crate) struct Folder {
    class: Rc<Grading>,
    certificate: Rc<Grading>,
}

/// A class keeps its replays, so an answer or one more file costs only what it changes.
#[derive(Default)]
struct Grading {
    class: RefCell<Class>,
    /// The submissions that the class has not read yet.
    unread: RefCell<VecDeque<Read>>,
    /// The path and a hash of each submission.
    known: RefCell<Vec<(String, u64)>>,
    /// Counts the runs. One that finds another number here has been replaced.
    run: Cell<u32>,
    /// The result of the last run that came to its end.
    report: RefCell<support::Rc<Report>>,
}

impl Folder {
    pub(crate) fn count(&mut self, input: ClassInput) {
        if input.is_new_class {
            std::mem::take(&mut self.class).stop();
        }
        self.class.start(input, FromWorker::Counted);
    }

    pub(crate) fn certify(&mut self, input: ClassInput) {
        std::mem::take(&mut self.certificate).stop();
        self.certificate.start(input, FromWorker::Certified);
    }

    /// Offers a file about the class that was graded.
    pub(crate) fn export(&self, export: &Export) -> Vec<FromWorker> {
        let report = self.class.report.borrow();
        let (name, text) = match export {
            Export::Works(decimal) => {
                (say!("page.file.class"), report.csv(decimal.unwrap_or_else(Decimal::usual)))
            }
            Export::Certificates(today) => {
                (say!("page.file.certificates"), report.certificates(today).unwrap_or_default())
            }
            Export::Moodle(maximum) => {
                return match maximum.parse() {
                    Ok(maximum) => offer_grades(report.moodle_sheets(maximum)),
                    Err(why) => vec![FromWorker::Notice(Notice::Plain(why))],
                };
            }
        };
        vec![FromWorker::Download(name, text)]
    }
}

fn bytes_of(file: &Read) -> Result<&[u8], &str> {
    file.bytes.as_deref().map_err(String::as_str)
}

impl Grading {
    fn stop(&self) {
        self.run.update(|run| run + 1);
    }

    fn start(self: &Rc<Self>, input: ClassInput, news: fn(Counted) -> FromWorker) {
        self.stop();
        let mut class = self.class.borrow_mut();
        input.own.iter().for_each(|file| class.add_own(&file.path, bytes_of(file)));
        input.answers.iter().for_each(|(code, choice)| class.answer(code, choice));
        let files = input.submissions.into_iter().filter_map(|file| self.with_own_path(file));
        self.unread.borrow_mut().extend(files);
        spawn_local(self.clone().grade(self.run.get(), news));
    }

    /// None for a file that was given before. Two students may hand in files of one name.
    fn with_own_path(&self, mut file: Read) -> Option<Read> {
        let mut known = self.known.borrow_mut();
        let print = (file.path.clone(), support::fnv(bytes_of(&file).unwrap_or_default()));
        if known.contains(&print) {
            return None;
        }
        let number = known.iter().filter(|(path, _)| *path == file.path).count() + 1;
        known.push(print);
        if number > 1 {
            file.path = match file.path.rsplit_once('.') {
                Some((stem, ending)) => format!("{stem} ({number}).{ending}"),
                None => format!("{} ({number})", file.path),
            };
        }
        Some(file)
    }

    fn read_next(&self) -> bool {
        let Some(file) = self.unread.borrow_mut().pop_front() else { return false };
        self.class.borrow_mut().add(&file.path, bytes_of(&file));
        true
    }

    /// Repeats `work` while it has more to do. Whether the run is still the latest.
    async fn in_pieces(
        &self,
        run: u32,
        news: fn(Counted) -> FromWorker,
        work: impl Fn() -> bool,
    ) -> bool {
        let mut told = None;
        while self.run.get() == run {
            let start = host::milliseconds();
            while host::milliseconds() - start < PIECE_MS {
                if !(0..STEPS_PER_LOOK).all(|_| work()) {
                    return true;
                }
            }
            let (done, all) = self.class.borrow().progress();
            if told.replace((done, all)) != Some((done, all)) {
                host::tell(news(Counted::Running(done, all)));
            }
            TimeoutFuture::new(0).await;
        }
        false
    }

    async fn grade(self: Rc<Self>, run: u32, news: fn(Counted) -> FromWorker) {
        if !self.in_pieces(run, news, || self.read_next()).await {
            return;
        }
        let mut texts = BTreeMap::new();
        let needed = self.class.borrow().lessons();
        for file in needed.filter(|file| lessons::known(file)) {
            if let Err(reason) = lessons::fetch_editions(&file, &mut texts).await {
                host::tell(FromWorker::Notice(Notice::LessonFetch { file, reason }));
            }
        }
        let course = |file: &str| texts.get(file).cloned();
        if self.in_pieces(run, news, || self.class.borrow_mut().step(&course)).await {
            let report = support::Rc::new(self.class.borrow_mut().report(&course));
            self.report.replace(report.clone());
            host::tell(news(Counted::Done(report)));
        }
    }
}

/// Several sheets go into one archive, so that one click is one download.
fn offer_grades(sheets: Vec<MoodleSheet>) -> Vec<FromWorker> {
    let name = text!("page.file.grades").read();
    let tell = |text| FromWorker::Notice(Notice::Plain(text));
    match sheets.as_slice() {
        [] => return vec![tell(say!("class.moodle.none"))],
        [only] => {
            return vec![
                FromWorker::Download(name.to_owned(), only.csv.clone()),
                tell(only.advice()),
            ];
        }
        _ => {}
    }
    let guide = say!("page.file.how-to-import");
    let several = say!("class.moodle.several", count = sheets.len());
    let (mut advice, mut files) = (several.clone(), Vec::new());
    for sheet in sheets {
        let file = sheet.file_beside(name);
        advice += &format!("\r\n\r\n{file}: {}", sheet.advice());
        files.push((file, sheet.csv.into_bytes()));
    }
    files.push((guide.clone(), advice.into_bytes()));
    match archive::pack(&files) {
        Ok(bytes) => vec![
            FromWorker::Archive(say!("page.file.all-grades"), bytes),
            tell(format!("{several} {}", say!("files.moodle.guide", file = guide))),
        ],
        Err(why) => vec![FromWorker::Notice(refused(name, &why))],
    }
}
