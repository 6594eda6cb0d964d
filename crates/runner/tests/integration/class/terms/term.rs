//! One generated school term, with the true grade of each student in each lesson.

use crate::class::{File, Sitting, file, skipping};
use grading::OwnFile;
use lesson::work::{Student, Work, all_to_text};
use std::collections::BTreeMap;
use test_support::dice::Dice;

const STEPS: usize = 3;
const LESSONS: usize = 3;
const NAMES: [&str; 5] = ["Ana Lima", "Ana Lima Dias", "João Sá", "Joana Sá", "Bia Reis"];

/// Which text of a lesson a student has.
#[derive(Clone, Copy, PartialEq)]
enum Version {
    Current,
    /// Its second check refuses the right command.
    TooStrict,
    /// It lacks the last step.
    Shorter,
    /// A student has replaced the last check.
    Eased,
}

struct Assignment {
    number: usize,
    id: String,
    mode: &'static str,
    /// What the teacher handed out before the current version.
    earlier: Option<Version>,
    is_retitled: bool,
}

impl Assignment {
    fn text(&self, version: Version) -> String {
        let Self { number, id, mode, .. } = self;
        let is_earlier = Some(version) == self.earlier;
        let note = if is_earlier && self.is_retitled { " (rascunho)" } else { "" };
        let mut text =
            format!("---\nid: {id}\ntitle: Casa {number}{note}\n{mode}cluster: 1 machine\n---\n");
        for step in 1..=STEPS - usize::from(version == Version::Shorter) {
            let typed = match (version, step) {
                (Version::Eased, STEPS) => "ls".to_owned(),
                _ => format!("echo c{number}p{step}"),
            };
            let more = if (version, step) == (Version::TooStrict, 2) { " agora" } else { "" };
            text +=
                &format!("## Passo {step}\n\n```check\nstep p{step}\nran \"{typed}{more}\"\n```\n");
            text += &format!("```solution\nroot@node1 $ {typed}\n```\n\n");
        }
        text
    }

    fn is_exam(&self) -> bool {
        self.mode.contains("yes")
    }

    /// The work of a student who types the first commands of a version, and its mark in tenths.
    fn done(&self, version: Version, steps: usize, number: u32, by: &Student) -> (Work, usize) {
        let sitting = Sitting { text: &self.text(version), steps, ..Sitting::new(number) };
        let mut work = sitting.by(&by.name, &by.key);
        if self.is_exam() && version == Version::TooStrict && steps == STEPS {
            work = skipping(work, 2);
        }
        let of_three = [0, 33, 67, 100];
        let tenths = match version {
            Version::Shorter => [0, 50, 100, 100][steps],
            Version::Eased => of_three[steps.min(2)],
            Version::Current | Version::TooStrict => of_three[steps],
        };
        (work, tenths)
    }
}

/// The numbers of a student and of a lesson.
pub(super) type Key = (usize, usize);

#[derive(Default)]
pub(super) struct Term {
    pub(super) own: Vec<OwnFile>,
    pub(super) files: Vec<File>,
    /// The true marks in tenths.
    pub(super) truth: BTreeMap<Key, usize>,
    /// For each copy, the student from whom it was taken.
    pub(super) copies: BTreeMap<Key, usize>,
    /// For each exam that was taken twice, whether the teacher wants the second sitting to count.
    pub(super) retakes: BTreeMap<Key, bool>,
    /// It has nothing that could raise a question.
    pub(super) is_ordinary: bool,
    is_moodle: bool,
    names: BTreeMap<usize, &'static str>,
    /// The works that a classmate may still copy.
    lying_about: BTreeMap<Key, Work>,
}

/// A student with a device.
struct Pupil {
    number: usize,
    name: &'static str,
    email: String,
    usual_key: String,
    works: Vec<Work>,
}

impl Term {
    pub(super) fn new(seed: u64) -> Self {
        let dice = &mut Dice::new(seed);
        let mut term = Self {
            is_ordinary: dice.index(5) == 0,
            is_moodle: dice.index(2) == 0,
            ..Self::default()
        };
        let lessons = Vec::from_iter((1..=LESSONS).map(|number| term.assign(number, dice)));
        for lesson in &lessons {
            term.keep_files(lesson, &lessons, dice);
        }
        for number in 1..=NAMES.len() {
            let mut pupil = term.enrol(number, dice);
            for lesson in &lessons {
                term.attend(&mut pupil, lesson, dice);
            }
            if term.files.is_empty() {
                // Somebody has a name, or else each file would count as a student.
                let signer = Student::new(pupil.name, &pupil.usual_key);
                let (work, tenths) = lessons[0].done(Version::Current, 2, 1, &signer);
                term.files.push(file("aluno1-0.json", &work));
                term.truth.insert((1, 1), tenths);
            }
        }
        term
    }

    fn is_odd(&self, dice: &mut Dice) -> bool {
        !self.is_ordinary && dice.index(4) == 0
    }

    fn is_rare(&self, dice: &mut Dice) -> bool {
        self.is_odd(dice) && dice.index(2) == 0
    }

    fn assign(&self, number: usize, dice: &mut Dice) -> Assignment {
        let is_corrected = !self.is_ordinary && dice.index(2) == 0;
        Assignment {
            number,
            // The teacher began with a copy of the first week's file.
            id: format!("casa-{}", if self.is_odd(dice) { 1 } else { number }),
            mode: dice.pick(&["", "exam: homework\n", "exam: yes\n"]),
            earlier: is_corrected.then(|| dice.pick(&[Version::TooStrict, Version::Shorter])),
            is_retitled: dice.index(2) == 0,
        }
    }

    /// A cleared browser forgets the earlier versions. An exam that shares its id needs them.
    fn keep_files(&mut self, lesson: &Assignment, all: &[Assignment], dice: &mut Dice) {
        let own = |name, version| {
            OwnFile::new(&format!("{name}-{}.md", lesson.number), &lesson.text(version))
        };
        let is_needed = lesson.is_exam() && all.iter().filter(|it| it.id == lesson.id).count() > 1;
        let earlier = lesson.earlier.filter(|_| is_needed || dice.index(2) == 0);
        self.own.extend(earlier.map(|version| own("antiga", version)));
        self.own.push(own("atual", Version::Current));
    }

    fn enrol(&mut self, number: usize, dice: &mut Dice) -> Pupil {
        let is_namesake = self.is_odd(dice);
        let name = if is_namesake { dice.pick(&NAMES) } else { NAMES[number - 1] };
        // Namesakes have addresses that differ only in their dots.
        let place = NAMES.iter().position(|it| *it == name).unwrap();
        let dots = if place + 1 == number { 0 } else { number };
        let email = format!("a{}{place}@escola.example", ".".repeat(dots));
        let usual_key = dice.pick(&[format!("00{number}"), email.clone()]);
        self.names.insert(number, name);
        Pupil { number, name, email, usual_key, works: Vec::new() }
    }

    fn signature(&self, pupil: &Pupil, dice: &mut Dice) -> Student {
        let keys = [format!("00{}", pupil.number), pupil.email.clone(), String::new()];
        let key = if self.is_odd(dice) { dice.pick(&keys) } else { pupil.usual_key.clone() };
        if pupil.number > 1 && self.is_odd(dice) && dice.index(3) == 0 {
            return Student::default();
        }
        if !self.is_moodle && self.is_rare(dice) {
            return Student::new(&format!("Errado{}", pupil.number), &key);
        }
        Student::new(&dice.pick(&[pupil.name.to_owned(), pupil.name.to_uppercase()]), &key)
    }

    /// Nothing could tell a namesake's copy from the student's own file.
    fn copy(&mut self, pupil: &Pupil, lesson: &Assignment, dice: &mut Dice) -> Option<Work> {
        let is_source = |(student, number): &&Key| {
            *number == lesson.number && self.names[student] != pupil.name
        };
        let source =
            dice.try_pick(&Vec::from_iter(self.lying_about.keys().filter(is_source).copied()))?;
        self.copies.insert((pupil.number, lesson.number), source.0);
        self.lying_about.remove(&source)
    }

    /// Each week the student hands in all the work that the device has.
    fn attend(&mut self, pupil: &mut Pupil, lesson: &Assignment, dice: &mut Dice) {
        let version = match self.is_rare(dice) {
            true => Version::Eased,
            false => dice.pick(&[Version::Current, lesson.earlier.unwrap_or(Version::Current)]),
        };
        let (key, steps) = ((pupil.number, lesson.number), dice.index(STEPS + 1));
        if steps == 0 {
            return;
        }
        let signer = self.signature(pupil, dice);
        let number = (10 * pupil.number + lesson.number).try_into().unwrap();
        // Without a signature, a copy goes under the name of the student who began it.
        let is_signed = !signer.name.is_empty();
        let has_copied = self.copies.keys().any(|(student, _)| *student == pupil.number);
        let copy =
            if is_signed && self.is_odd(dice) { self.copy(pupil, lesson, dice) } else { None };
        let (work, tenths) = match copy {
            Some(work) => (work, 0),
            None => lesson.done(version, steps, number, &signer),
        };
        let is_own = !self.copies.contains_key(&key);
        if is_own && version != Version::Eased && is_signed {
            self.lying_about.insert(key, work.clone());
        }
        self.truth.insert(key, tenths);
        // Another device has none of the earlier work.
        if dice.index(3) == 0 || has_copied && !is_signed {
            pupil.works.clear();
        }
        pupil.works.push(work);
        let folder = match self.is_moodle {
            true => format!("semana/{}_{}_assignsubmission_file/", pupil.name, pupil.number),
            false => String::new(),
        };
        let path = format!("{folder}aluno{}-{}", pupil.number, lesson.number);
        let signed = pupil.works.iter().map(|work| work.clone().signed(signer.clone(), 0));
        self.files.push((format!("{path}.json"), all_to_text(signed.collect()).into()));
        if is_own && version == Version::Eased && dice.index(2) == 0 {
            self.files.push((format!("{path}.md"), lesson.text(version).into()));
        }
        if is_own && lesson.is_exam() && self.is_odd(dice) {
            let steps = 1 + dice.index(STEPS);
            let (again, tenths) = lesson.done(Version::Current, steps, number + 100, &signer);
            self.files.push(file(&format!("{path}-de-novo.json"), &again));
            if *self.retakes.entry(key).or_insert(dice.index(2) == 0) {
                self.truth.insert(key, tenths);
            }
        }
    }
}
