//! Whole classes as they are handed in: nobody is missing, and nobody is wrongly accused.
#![allow(clippy::unwrap_used, reason = "a test that cannot go on should stop")]

mod certificates;
mod clones;
mod copies;
mod corrections;
mod dates;
mod decisions;
mod generated;
mod handed_in;
mod identities;
mod moodle;
mod namesakes;
mod other_files;
mod outputs;
mod oversized;
mod owners;
mod rules;
mod sittings;
mod spreadsheets;
mod systems;
mod terms;
mod versions;

use crate::common;
use grading::{Class, MoodleSheet, OwnFile, Question, Report};
use lesson::format::edition::for_students;
use lesson::format::exam;
use lesson::work::{Date, Head, Student, TimedInput, UserInput, Work, WorkMetadata};
use lesson::{Lesson, Player};
use std::fs;
use std::path::Path;
use terminal::WorkbenchInput;

/// A lesson without a swarm, so that a replay costs next to nothing.
const LESSON: &str = "---\nid: aula\ntitle: Aula\ncluster: 1 machine\nlimit: 10\n---\n\
    ## Um\n\n```check\nstep um\nran \"pwd\"\n```\n\
    ```solution\nroot@node1 $ pwd\n```\n\n\
    ## Dois\n\n```check\nstep dois\nran \"hostname\"\n```\n\
    ```solution\nroot@node1 $ hostname\n```\n";

type File = (String, Vec<u8>);

/// How a student does the lesson.
#[derive(Clone, Copy)]
struct Sitting<'t> {
    text: &'t str,
    /// Gives the work its own seed, instants and first date.
    number: u32,
    steps: usize,
    minutes: u32,
}

impl Sitting<'_> {
    const fn new(number: u32) -> Self {
        Self { text: LESSON, number, steps: 2, minutes: 5 }
    }

    fn by(self, name: &str, key: &str) -> Work {
        let student = Student::new(name, key);
        let lesson = Lesson::parse("aula.md", self.text).unwrap();
        let seed = match lesson.is_exam() {
            true => exam::seed_of(&lesson.id, student.identity()),
            false => self.number.into(),
        };
        let mut inputs = Vec::new();
        let solutions = self.text.lines().filter_map(|line| line.strip_prefix("root@node1 $ "));
        for (second, line) in (1..).zip(solutions).take(self.steps) {
            let input = UserInput::Workbench(WorkbenchInput::Line {
                machine: "node1".into(),
                line: line.into(),
            });
            let at = second * 1_000_000 + u64::from(self.number) * 2000;
            inputs.push(TimedInput { at, input, bindings: None, continues: false });
        }
        let begun = Date { ms: self.number.into(), zone: 0 };
        let mut record = WorkMetadata::of_exam(student.clone(), begun);
        let ended = begun.after(self.minutes);
        record.note_ended(0..self.steps, &Player::new(support::Rc::new(lesson)), ended);
        record.note_date(ended);
        let head = Head { seed, text: Some(for_students(self.text)), ..Head::default() };
        let work = Work::new("aula.md", head, inputs, 4_000_000, 0).with_record(record);
        work.signed(student, self.steps.try_into().unwrap())
    }
}

fn as_exam() -> String {
    LESSON.replace("limit:", "exam: yes\ndraw:\n  n: 100..999\nlimit:").replace("Um", "Um {n}")
}

/// Inserts the skip of an exam question after the first `commands` commands.
fn skipping(mut work: Work, commands: usize) -> Work {
    let at = work.inputs[commands - 1].at + 500_000;
    let skip = TimedInput { at, input: UserInput::Skip, bindings: None, continues: false };
    work.inputs.insert(commands, skip);
    work
}

/// Another version of [`LESSON`]. No work in that one passes its first step.
fn second_version() -> String {
    let step = "## Zero\n\n```check\nstep zero\nran \"whoami\"\n```\n\
        ```solution\nroot@node1 $ whoami\n```\n\n## Um";
    LESSON.replace("## Um", step)
}

/// A file of `tests/lessons/teacher`.
fn teachers(name: &str) -> File {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/lessons/teacher");
    (name.to_owned(), fs::read(folder.join(name)).unwrap())
}

fn file(path: &str, work: &Work) -> File {
    (path.to_owned(), work.to_text().into())
}

/// A work in the folder that Moodle names after `owner`, which ends in a number.
fn submitted(owner: &str, work: &Work) -> File {
    file(&format!("{owner}_assignsubmission_file/enxame.json"), work)
}

/// A class with the teacher's own lessons, and with what was handed in.
fn class_of(own: &[(&str, &str)], files: &[File]) -> Class {
    let mut class = Class::default();
    class.set_own_files(own.iter().map(|(path, text)| OwnFile::new(path, text)).collect());
    files.iter().for_each(|(path, bytes)| class.add(path, Ok(bytes)));
    class
}

fn count(class: &mut Class) -> Report {
    // The page fetches only the lessons that the class asks for, with their editions.
    let asked = Vec::from_iter(class.lessons());
    class.report(&|file| {
        let is_there = file.starts_with("edicoes/") || asked.iter().any(|name| name == file);
        course::text(file).filter(|_| is_there).map(str::to_owned)
    })
}

/// Answers until no question is left to which `choose` has an answer.
fn interviewed(class: &mut Class, mut choose: impl FnMut(&Question) -> Option<String>) -> Report {
    loop {
        let report = count(class);
        let answer = report.open_questions().find_map(|it| Some((it.code.clone(), choose(it)?)));
        let Some((code, choice)) = answer else { return report };
        class.answer(&code, &choice);
    }
}

/// Answers each question with the first of these choices that it offers: a value, or words of one.
fn answered(mut class: Class, choices: &[&str]) -> Report {
    interviewed(&mut class, |question| {
        let offered = |wanted: &&str| {
            let mut all = question.choices.iter();
            all.find(|it| it.value == *wanted || it.label.contains(wanted))
        };
        choices.iter().find_map(offered).map(|choice| choice.value.clone())
    })
}

fn counted(files: &[File]) -> Report {
    count(&mut class_of(&[], files))
}

fn graded_in(text: &str, files: &[File]) -> Report {
    count(&mut class_of(&[("minha.md", text)], files))
}

fn graded(files: &[File]) -> Report {
    graded_in(LESSON, files)
}

/// Like [`graded`], with the teacher's answers.
fn graded_after(choices: &[&str], files: &[File]) -> Report {
    answered(class_of(&[("minha.md", LESSON)], files), choices)
}

fn sheets(report: &Report) -> Vec<MoodleSheet> {
    report.moodle_sheets("10".parse().unwrap())
}

/// The students' rows of all sheets for Moodle.
fn sheet_rows(report: &Report) -> Vec<String> {
    sheets(report).iter().flat_map(|sheet| sheet.csv.lines().skip(1)).map(str::to_owned).collect()
}

fn titles(report: &Report) -> Vec<&str> {
    report.lessons.iter().map(|lesson| lesson.title.as_str()).collect()
}

fn asked(report: &Report) -> usize {
    report.open_questions().count()
}

/// The exit code, the standard output and the standard error of `enxame` in a folder.
fn enxame(folder: &Path, line: &str) -> (Option<i32>, String, String) {
    let ran = common::program().args(line.split(' ')).current_dir(folder).output().unwrap();
    let [out, told] = [ran.stdout, ran.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    (ran.status.code(), out, told)
}

fn remarks(report: &Report) -> Vec<String> {
    report.rows.iter().map(|row| row.remarks.join("; ")).collect()
}
