//! Counts the works of a class, or of one learner for a certificate.

use crate::host;
use author::archive;
use author::class::{Class, Decimal, MoodleSheet, Report, has_ending};
use gloo_timers::future::TimeoutFuture;
use locale::{say, text};
use share::Rc;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use wasm_bindgen_futures::spawn_local;
use wire::files::{Read, Told, refused};
use wire::{Counted, Export, News, Notice, lessons};

/// Real milliseconds of counting after which the simulator takes other orders.
const PIECE_MS: f64 = 40.0;

/// The files of the class that is shown.
#[derive(Default)]
pub(crate) struct Folder {
    files: Vec<Rc<Read>>,
    /// The editions that the teacher has named as current.
    current: Vec<u64>,
    /// Tells the count that is under way to end.
    outdated: Rc<Cell<bool>>,
    /// Likewise for the count of a certificate.
    uncertified: Rc<Cell<bool>>,
    /// The last count of the class that came to its end.
    report: Rc<RefCell<Rc<Report>>>,
}

impl Folder {
    /// Counts works, with the class so far or as a new one.
    pub(crate) fn count(&mut self, files: Vec<Read>, new_class: bool) -> Option<News> {
        let is_nothing = !new_class && files.is_empty();
        if new_class {
            self.files.clear();
            self.current.clear();
        }
        self.add(files);
        self.count_again();
        is_nothing.then_some(News::Notice(Notice::Files(Told::Nothing)))
    }

    pub(crate) fn set_current(&mut self, edition: u64) {
        self.current.push(edition);
        self.count_again();
    }

    fn count_again(&mut self) {
        let mut class = Class::default();
        self.current.iter().for_each(|edition| class.set_current(*edition));
        std::mem::take(&mut self.outdated).set(true);
        let last = self.report.clone();
        let news = move |counted| {
            if let Counted::Done(report) = &counted {
                last.replace(report.clone());
            }
            News::Counted(counted)
        };
        spawn_local(count(class, self.files.clone(), self.outdated.clone(), Box::new(news)));
    }

    /// Offers a file about the class that was counted.
    pub(crate) fn export(&self, export: &Export) -> Vec<News> {
        let report = self.report.borrow();
        let (name, text) = match export {
            Export::Works(decimal) => {
                (say!("page.file.class"), report.csv(decimal.unwrap_or_else(Decimal::usual)))
            }
            Export::Certificates(today) => {
                (say!("page.file.certificates"), report.certificates(today).unwrap_or_default())
            }
            Export::Moodle => return offer_grades(report.moodle_sheets()),
            Export::MoodleOf(place) => return offer_grades(report.moodle_sheets_of(*place)),
        };
        vec![News::Download(name, text)]
    }

    /// Counts the learner's own file of works.
    pub(crate) fn certify(&mut self, files: Vec<Read>) {
        std::mem::take(&mut self.uncertified).set(true);
        let files = files.into_iter().map(Rc::new).collect();
        spawn_local(count(
            Class::default(),
            files,
            self.uncertified.clone(),
            Box::new(News::Certified),
        ));
    }

    fn add(&mut self, files: Vec<Read>) {
        let mut lessons = 0;
        for mut file in files {
            if has_ending(&file.path, "md") {
                // A text corrects those behind it, and the teacher means the one given last.
                self.files.insert(lessons, Rc::new(file));
                lessons += 1;
            } else if self.files.iter().all(|other| **other != file) {
                // Two learners may hand in files of one name.
                if self.files.iter().any(|other| other.path == file.path) {
                    let number = self.files.len() + 1;
                    file.path = match file.path.strip_suffix(".zip") {
                        Some(stem) => format!("{stem} ({number}).zip"),
                        None => format!("{} ({number})", file.path),
                    };
                }
                self.files.push(Rc::new(file));
            }
        }
    }
}

/// Several sheets go into one archive, so that one click is one download.
fn offer_grades(sheets: Vec<MoodleSheet>) -> Vec<News> {
    let name = text!("page.file.grades").read();
    let mut told = Vec::from_iter(sheets.iter().filter_map(MoodleSheet::blanks_warning));
    if let [only] = sheets.as_slice() {
        told.push(only.advice());
        let advice = News::Notice(Notice::Plain(told.join(" ")));
        return vec![News::Download(name.to_owned(), only.csv.clone()), advice];
    }
    told.push(say!("class.moodle.several", count = sheets.len()));
    let mut files = Vec::new();
    for sheet in sheets {
        let file = sheet.file_beside(name);
        told.push(format!("{file}: {}", sheet.advice()));
        files.push((file, sheet.csv.into_bytes()));
    }
    match archive::pack(&files) {
        Ok(bytes) => vec![
            News::Archive(say!("page.file.all-grades"), bytes),
            News::Notice(Notice::Plain(told.join(" "))),
        ],
        Err(why) => vec![News::Notice(refused(name, &why))],
    }
}

async fn count(
    mut class: Class,
    files: Vec<Rc<Read>>,
    outdated: Rc<Cell<bool>>,
    news: Box<dyn Fn(Counted) -> News>,
) {
    let show = |counted| {
        if !outdated.get() {
            host::tell(news(counted));
        }
    };
    show(Counted::Running(0, files.len()));
    let mut start = host::milliseconds();
    for file in files {
        let add = if file.in_folder() { Class::add } else { Class::add_named };
        add(&mut class, &file.path, file.bytes.as_deref().map_err(String::as_str));
        if host::milliseconds() - start >= PIECE_MS {
            TimeoutFuture::new(0).await;
            start = host::milliseconds();
        }
    }
    let mut texts = BTreeMap::new();
    for file in class.lessons().filter(|file| lessons::known(file)) {
        if let Err(reason) = lessons::fetch_editions(&file, &mut texts).await {
            host::tell(News::Notice(Notice::LessonFetch { file, reason }));
        }
    }
    let course = |file: &str| texts.get(file).cloned();
    while !outdated.get() {
        let start = host::milliseconds();
        while host::milliseconds() - start < PIECE_MS {
            if !class.step(&course, 0) {
                return show(Counted::Done(Rc::new(class.report())));
            }
        }
        let (done, all) = class.progress();
        show(Counted::Running(done, all));
        TimeoutFuture::new(0).await;
    }
}
