//! Grades the works of a class, or those of one student for a certificate.

use crate::host;
use authoring::archive;
use gloo_timers::future::TimeoutFuture;
use grading::{Class, Decimal, Maximum, MoodleSheet, Report};
use locale::{say, text};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_common::lessons;
use wire::files::{Read, refused};
use wire::{ClassInput, Counted, Export, FromWorker, Notice, Packed};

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
    /// The hashes of the submissions that came under each path.
    known: RefCell<BTreeMap<String, Vec<u64>>>,
    /// The last input, without its submissions.
    settings: RefCell<Option<ClassInput>>,
    /// Counts the runs. One that finds another number here has been replaced.
    run: Cell<u32>,
    /// None while a run is under way.
    report: RefCell<Option<support::Rc<Report>>>,
    /// The files that wait for that run, so that none has outdated grades.
    exports: RefCell<Vec<Export>>,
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

    /// Offers a file about the class, as soon as that is graded.
    pub(crate) fn export(&self, export: Export) {
        self.class.exports.borrow_mut().push(export);
        self.class.offer_exports();
    }
}

fn offer(report: &Report, export: &Export) -> Vec<FromWorker> {
    let (name, text) = match export {
        Export::Works(decimal) => {
            (say!("page.file.class"), report.csv(decimal.unwrap_or_else(Decimal::usual)))
        }
        Export::Certificates(today) => {
            (say!("page.file.certificates"), report.certificates(today).unwrap_or_default())
        }
        Export::Decisions => (say!("page.file.decisions"), report.decisions.to_text()),
        Export::Moodle(maximum) => {
            return match maximum.parse() {
                Ok(maximum) => offer_grades(report, maximum),
                Err(why) => vec![FromWorker::Notice(Notice::Plain(why))],
            };
        }
    };
    vec![FromWorker::Download(name, text)]
}

fn bytes_of(file: &Read) -> Result<&[u8], &str> {
    file.bytes.as_deref().map_err(String::as_str)
}

impl Grading {
    fn stop(&self) {
        self.run.update(|run| run + 1);
    }

    fn offer_exports(&self) {
        let Some(report) = self.report.borrow().clone() else { return };
        self.exports.take().iter().flat_map(|export| offer(&report, export)).for_each(host::tell);
    }

    fn start(self: &Rc<Self>, mut input: ClassInput, news: fn(Packed<Counted>) -> FromWorker) {
        let submissions = std::mem::take(&mut input.submissions);
        input.is_new_class = false;
        if submissions.is_empty() && self.settings.borrow().as_ref() == Some(&input) {
            return;
        }
        self.stop();
        self.report.take();
        self.settings.replace(Some(input.clone()));
        let mut class = self.class.borrow_mut();
        class.set_own_files(input.own);
        class.set_decisions(input.decisions);
        class.set_certificate(input.certificate);
        let files = submissions.into_iter().filter_map(|file| self.with_own_path(file));
        self.unread.borrow_mut().extend(files);
        spawn_local(self.clone().grade(self.run.get(), news));
    }

    /// None for a file that was given before. Two students may hand in files of one name.
    fn with_own_path(&self, mut file: Read) -> Option<Read> {
        let mut known = self.known.borrow_mut();
        let hashes = known.entry(file.path.clone()).or_default();
        let hash = support::fnv(bytes_of(&file).unwrap_or_default());
        if hashes.contains(&hash) {
            return None;
        }
        hashes.push(hash);
        let number = hashes.len();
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
        news: fn(Packed<Counted>) -> FromWorker,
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
            // The progress replaces the table, which should stay when no replay is left to run.
            let is_replayed = all > 0 && done == all;
            if !is_replayed && told.replace((done, all)) != Some((done, all)) {
                host::tell(news(Packed::of(&Counted::Running(done, all))));
            }
            TimeoutFuture::new(0).await;
        }
        false
    }

    async fn grade(self: Rc<Self>, run: u32, news: fn(Packed<Counted>) -> FromWorker) {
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
            self.report.replace(Some(report.clone()));
            host::tell(news(Packed::of(&Counted::Done(report))));
            self.offer_exports();
        }
    }
}

/// Several sheets go into one archive, so that one click is one download.
fn offer_grades(report: &Report, maximum: Maximum) -> Vec<FromWorker> {
    let (sheets, name) = (report.moodle_sheets(maximum), text!("page.file.grades").read());
    let mut advice = report.moodle_advice(&sheets);
    let download = match sheets.as_slice() {
        [] => None,
        [only] => {
            advice.push(only.advice());
            Some(FromWorker::Download(name.to_owned(), only.csv.clone()))
        }
        several => {
            let guide = say!("page.file.how-to-import");
            let (mut lines, mut files) = (advice.clone(), Vec::new());
            for (file, sheet) in MoodleSheet::file_names(several, name).into_iter().zip(several) {
                lines.push(format!("{file}: {}", sheet.advice()));
                files.push((file, sheet.csv.clone().into_bytes()));
            }
            advice.push(say!("files.moodle.guide", file = guide));
            files.push((guide, lines.join("\r\n\r\n").into_bytes()));
            match archive::pack(&files) {
                Ok(bytes) => Some(FromWorker::Archive(say!("page.file.all-grades"), bytes)),
                Err(why) => return vec![FromWorker::Notice(refused(name, &why))],
            }
        }
    };
    download.into_iter().chain([FromWorker::Notice(Notice::Plain(advice.join(" ")))]).collect()
}
