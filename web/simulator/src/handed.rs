//! Files that a person handed in: put on a machine, or counted as a class.

use super::{Runner, host};
use author::archive::{self, Unpacked};
use author::class::{Class, Decimal, Report, has_ending};
use author::intake;
use gloo_timers::future::TimeoutFuture;
use lesson::work::Deed;
use locale::{say, text};
use share::Rc;
use shell::DeskInput;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use wasm_bindgen_futures::spawn_local;
use wire::files::{Read, Told, refused};
use wire::{Counted, Export, News, Notice, lessons};

/// Real milliseconds of counting after which the simulator takes other orders.
const PIECE_MS: f64 = 40.0;

/// The files of the class that is shown.
#[derive(Default)]
pub(super) struct Folder {
    files: Vec<Read>,
    /// Tells the count that is under way to end.
    outdated: Rc<Cell<bool>>,
    /// Likewise for the count of a certificate.
    uncertified: Rc<Cell<bool>>,
    /// The last count of the class that came to its end.
    report: Rc<RefCell<Rc<Report>>>,
}

const fn tell(told: Told) -> News {
    News::Notice(Notice::Files(told))
}

impl Runner {
    /// Counts works, with the class so far or as a new one.
    pub(super) fn count(&mut self, files: Vec<Read>, new_class: bool) {
        if new_class {
            self.folder.files.clear();
        } else if files.is_empty() {
            self.out.push(tell(Told::Nothing));
        }
        self.folder.add(files);
        std::mem::take(&mut self.folder.outdated).set(true);
        let last = self.folder.report.clone();
        let news = move |counted| {
            if let Counted::Done(report) = &counted {
                last.replace(report.clone());
            }
            News::Counted(counted)
        };
        spawn_local(count(self.folder.files.clone(), self.folder.outdated.clone(), Box::new(news)));
    }

    /// Offers a file about the class that was counted.
    pub(super) fn export(&mut self, export: &Export) {
        let report = self.folder.report.borrow().clone();
        match export {
            Export::Works(decimal) => {
                let sheet = report.csv(decimal.unwrap_or_else(Decimal::usual));
                self.offer(text!("page.file.class").read(), &sheet);
            }
            Export::Moodle => self.offer_grades(&report),
            Export::Certificates(today) => {
                self.offer(
                    text!("page.file.certificates").read(),
                    &report.certificates(today).unwrap_or_default(),
                );
            }
        }
    }

    /// Several sheets go into one archive, so that one click is one download.
    fn offer_grades(&mut self, report: &Report) {
        let name = text!("page.file.grades").read();
        let sheets = report.moodle_sheets();
        if let [only] = sheets.as_slice() {
            self.offer(name, &only.csv);
            self.out.push(News::Notice(Notice::Plain(only.advice())));
            return;
        }
        let mut told = vec![say!("class.moodle.several", count = sheets.len())];
        let mut files = Vec::new();
        for sheet in sheets {
            let file = sheet.file_beside(name);
            told.push(format!("{file}: {}", sheet.advice()));
            files.push((file, sheet.csv.into_bytes()));
        }
        match archive::pack(&files) {
            Ok(bytes) => self.out.extend([
                News::Archive(say!("page.file.all-grades"), bytes),
                News::Notice(Notice::Plain(told.join(" "))),
            ]),
            Err(why) => self.out.push(News::Notice(refused(name, &why))),
        }
    }

    /// Counts the learner's own file of works.
    pub(super) fn certify(&mut self, files: Vec<Read>) {
        std::mem::take(&mut self.folder.uncertified).set(true);
        spawn_local(count(files, self.folder.uncertified.clone(), Box::new(News::Certified)));
    }

    /// The files that were handed in, with those inside each ZIP. A ZIP that answers an offer gives
    /// none.
    fn unpacked(&mut self, machine: &str, files: Vec<Read>) -> Vec<Unpacked> {
        let mut all = Vec::new();
        for file in files {
            let is_zip = has_ending(&file.path, "zip") && !file.in_folder();
            let inside = file.bytes.and_then(|bytes| match is_zip {
                true => intake::unzip(&bytes),
                false => Ok(vec![(file.path.clone(), Ok(bytes))]),
            });
            match inside {
                Ok(inside) if is_zip && self.supply_from_zip(machine, &inside) => {}
                Ok(inside) => all.extend(inside),
                Err(why) => self.out.push(News::Notice(refused(&file.path, &why))),
            }
        }
        all
    }

    pub(super) fn put_files(&mut self, machine: &str, files: Vec<Read>) {
        let (files, skipped) = intake::choose(self.unpacked(machine, files));
        if let Some(paths) = skipped.listed() {
            let (each, all) = (intake::MOST_EACH / 1000, intake::MOST_ALL / 1000);
            let text = say!("files.skipped", paths, each, all, most = intake::MOST_FILES);
            self.out.push(News::Notice(Notice::Plain(text)));
        }
        let dir = self.desk.directory(machine).unwrap_or("/root").trim_end_matches('/').to_owned();
        let mut there = Vec::new();
        for (path, bytes) in files {
            let Ok(bytes) = bytes else { continue };
            // A folder is named once, without its files.
            let top = [&dir, "/", path.split_inclusive('/').next().unwrap_or_default()].concat();
            let (path, content) = ([&dir, "/", &path].concat(), bytes.clone());
            let input = DeskInput::PutFile { machine: machine.into(), path: path.clone(), content };
            self.act(Deed::Input(input));
            // The desk does not say when a folder of that name stands in the way.
            let lab = self.desk.lab();
            if lab.machine(machine).and_then(|m| lab.files(m)?.read(&path).ok()) == Some(bytes) {
                there.push(top);
            } else {
                self.out.push(tell(Told::NotPut(machine.into(), path)));
            }
        }
        there.dedup();
        if !there.is_empty() {
            self.out.push(tell(Told::Put(machine.into(), there.join(", "))));
        }
    }
}

impl Folder {
    fn add(&mut self, files: Vec<Read>) {
        let mut lessons = 0;
        for mut file in files {
            if has_ending(&file.path, "md") {
                // The first text of a lesson counts, and the teacher means the one given last.
                self.files.insert(lessons, file);
                lessons += 1;
            } else if !self.files.contains(&file) {
                // Two learners may hand in files of one name.
                if self.files.iter().any(|other| other.path == file.path) {
                    let number = self.files.len() + 1;
                    file.path = match file.path.strip_suffix(".zip") {
                        Some(stem) => format!("{stem} ({number}).zip"),
                        None => format!("{} ({number})", file.path),
                    };
                }
                self.files.push(file);
            }
        }
    }
}

async fn count(files: Vec<Read>, outdated: Rc<Cell<bool>>, news: Box<dyn Fn(Counted) -> News>) {
    let show = |counted| {
        if !outdated.get() {
            host::tell(news(counted));
        }
    };
    show(Counted::Running(0, files.len()));
    let mut class = Class::default();
    for file in files {
        let add = if file.in_folder() { Class::add } else { Class::add_named };
        add(&mut class, &file.path, file.bytes.as_deref().map_err(String::as_str));
        TimeoutFuture::new(0).await;
    }
    let mut texts = BTreeMap::new();
    for file in class.lessons().filter(|file| lessons::known(file)) {
        if let Err(reason) = lessons::fetch_editions(&file, &mut texts).await {
            host::tell(News::Notice(Notice::LessonFetch { file, reason }));
        }
    }
    let course = |file: &str| texts.get(file).cloned();
    // Pauses do not count against a work: a hidden tab makes them long.
    let mut spent = 0;
    while !outdated.get() {
        let start = host::milliseconds();
        while host::milliseconds() - start < PIECE_MS {
            if !class.step(&course, spent) {
                return show(Counted::Done(Rc::new(class.report())));
            }
        }
        spent += (host::milliseconds() - start) as u64;
        let (done, all) = class.progress();
        show(Counted::Running(done, all));
        TimeoutFuture::new(0).await;
    }
}
