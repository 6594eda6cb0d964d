//! Generated school terms. The generator knows who typed each command in which text, so it knows
//! each grade, and it answers the questions as a truthful teacher would.

use super::{File, Sitting, asked, class_of, count, file, interviewed, sheets};
use grading::{Change, Class, Question, Report};
use lesson::work::{Work, all_to_text};
use std::collections::{BTreeMap, BTreeSet};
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

    /// The mark in tenths of a student who typed the first commands of a version.
    fn tenths(&self, version: Version, typed: usize) -> usize {
        let of_three = [0, 33, 67, 100];
        match version {
            Version::Shorter => [0, 50, 100, 100][typed],
            Version::TooStrict if self.is_exam() => of_three[typed.min(1)],
            Version::Eased => of_three[typed.min(2)],
            Version::Current | Version::TooStrict => of_three[typed],
        }
    }
}

#[derive(Default)]
struct Term {
    own: Vec<(String, String)>,
    files: Vec<File>,
    /// The true mark in tenths, by the numbers of the student and the lesson.
    truth: BTreeMap<(usize, usize), usize>,
    /// It has nothing that could raise a question.
    is_ordinary: bool,
    is_moodle: bool,
}

impl Term {
    fn new(seed: u64) -> Self {
        let dice = &mut Dice::new(seed);
        let mut term = Self {
            is_ordinary: dice.index(5) == 0,
            is_moodle: dice.index(2) == 0,
            ..Self::default()
        };
        let lessons = Vec::from_iter((1..=LESSONS).map(|number| term.assign(number, dice)));
        for student in 1..=NAMES.len() {
            let name = if term.is_odd(dice) { dice.pick(&NAMES) } else { NAMES[student - 1] };
            term.attend(student, name, &lessons, dice);
        }
        term
    }

    fn is_odd(&self, dice: &mut Dice) -> bool {
        !self.is_ordinary && dice.index(4) == 0
    }

    fn assign(&mut self, number: usize, dice: &mut Dice) -> Assignment {
        let is_corrected = !self.is_ordinary && dice.index(2) == 0;
        let lesson = Assignment {
            number,
            // The teacher began with a copy of the first week's file.
            id: format!("casa-{}", if self.is_odd(dice) { 1 } else { number }),
            mode: dice.pick(&["", "exam: homework\n", "exam: yes\n"]),
            earlier: is_corrected.then(|| dice.pick(&[Version::TooStrict, Version::Shorter])),
            is_retitled: dice.index(2) == 0,
        };
        self.own.push((format!("atual-{number}.md"), lesson.text(Version::Current)));
        // A cleared browser forgets the earlier versions, but the teacher keeps those of exams.
        if let Some(earlier) = lesson.earlier.filter(|_| lesson.is_exam() || dice.index(2) == 0) {
            self.own.push((format!("antiga-{number}.md"), lesson.text(earlier)));
        }
        lesson
    }

    /// Each week the student hands in all the work that the device has.
    fn attend(&mut self, student: usize, name: &str, lessons: &[Assignment], dice: &mut Dice) {
        let (number, email) = (format!("00{student}"), format!("a{student}@escola.example"));
        let usual_key = dice.pick(&[&number, &email]);
        let mut works: Vec<Work> = Vec::new();
        for lesson in lessons {
            let version = match self.is_odd(dice) && dice.index(2) == 0 {
                true => Version::Eased,
                false => dice.pick(&[Version::Current, lesson.earlier.unwrap_or(Version::Current)]),
            };
            let (text, steps) = (&lesson.text(version), dice.index(STEPS + 1));
            if steps == 0 {
                continue;
            }
            self.truth.insert((student, lesson.number), lesson.tenths(version, steps));
            let key =
                if self.is_odd(dice) { dice.pick(&[&*number, &email, ""]) } else { usual_key };
            let typed = dice.pick(&[name.to_owned(), name.to_uppercase()]);
            let is_nameless = student > 1 && self.is_odd(dice) && dice.index(3) == 0;
            let (typed, key) = if is_nameless { ("", "") } else { (&*typed, key) };
            // Another device has none of the earlier work.
            if dice.index(3) == 0 {
                works.clear();
            }
            let own_seed = (10 * student + lesson.number).try_into().unwrap();
            works.push(Sitting { text, steps, ..Sitting::new(own_seed) }.by(typed, key));
            let signer = lesson::work::Student::new(typed, key);
            let signed = works.iter().map(|work| work.clone().signed(signer.clone(), 0));
            let folder = match self.is_moodle {
                true => format!("semana/{name}_{student}_assignsubmission_file/"),
                false => String::new(),
            };
            let path = format!("{folder}aluno{student}-{}", lesson.number);
            self.files.push((format!("{path}.json"), all_to_text(signed.collect()).into()));
            if version == Version::Eased && dice.index(2) == 0 {
                self.files.push((format!("{path}.md"), text.clone().into()));
            }
        }
        if self.files.is_empty() {
            // Somebody has a name, or else each file would count as a student.
            let work = Sitting { text: &lessons[0].text(Version::Current), ..Sitting::new(1) };
            self.files.push(file("aluno1-0.json", &work.by(name, usual_key)));
            self.truth.insert((1, 1), 67);
        }
    }

    fn class(&self, files: &[File]) -> Class {
        class_of(&Vec::from_iter(self.own.iter().map(|(file, text)| (&**file, &**text))), files)
    }

    /// The marks that a report shows, each of which must be the true one.
    fn true_marks(&self, report: &Report, seed: u64) -> BTreeMap<(usize, usize), usize> {
        let mut marks = BTreeMap::new();
        for line in report.lines().iter().filter(|line| line.row.counts) {
            let key = (digit_after("aluno", &line.row.file), digit_after("Casa ", line.title));
            let tenths = line.row.mark.replace(',', "").parse().unwrap();
            assert_eq!(Some(&tenths), self.truth.get(&key), "term {seed}, {key:?}");
            assert_eq!(marks.insert(key, tenths), None, "term {seed} has {key:?} twice");
        }
        marks
    }
}

fn digit_after(word: &str, text: &str) -> usize {
    let after =
        text.match_indices(word).filter_map(|(at, _)| text[at + word.len()..].chars().next());
    after.filter_map(|digit| digit.to_digit(10)).next().unwrap() as usize
}

/// What a teacher answers who reads the question. File names tell whose each file is.
fn truthful(question: &Question) -> String {
    let offers = |value: &str| question.choices.iter().any(|choice| choice.value == value);
    let labelled = |is_it: &dyn Fn(&str) -> bool| {
        question.choices.iter().find(|choice| is_it(&choice.label)).map(|it| it.value.clone())
    };
    if offers("mine") {
        let is_eased = question.changes.contains(&Change::Added("ran \"ls\"".into()));
        return if is_eased { "not-mine" } else { "mine" }.into();
    }
    if offers("yes") {
        return "yes".into();
    }
    let is_text =
        [&question.sentence].into_iter().chain(&question.facts).any(|it| it.contains("«Casa"));
    let word = if is_text { "Casa " } else { "aluno" };
    let is_chief = |label: &str| !is_text || label.contains("atual-");
    if question.facts.is_empty() {
        let own = digit_after(word, &question.sentence);
        let is_own = |label: &str| label.contains(&format!("{word}{own}")) && label.contains('(');
        let joined = labelled(&|label| is_own(label) && is_chief(label));
        return joined.unwrap_or_else(|| if offers("file") { "file" } else { "separate" }.into());
    }
    match BTreeSet::from_iter(question.facts.iter().map(|fact| digit_after(word, fact))).len() {
        1 => labelled(&is_chief).unwrap(),
        distinct if distinct == question.facts.len() => "separate".into(),
        _ => "mixed".into(),
    }
}

fn moodle_grades(report: &Report) -> Vec<usize> {
    let mut grades = Vec::new();
    for sheet in sheets(report) {
        let cells = sheet.csv.lines().skip(1).flat_map(|row| row.split(',').skip(2));
        grades.extend(cells.map(|grade| grade.replace('.', "").parse::<usize>().unwrap()));
    }
    grades.sort_unstable();
    grades
}

fn assert_invariants(seed: u64) {
    let term = Term::new(seed);
    let dice = &mut Dice::new(!seed);
    let mut class = term.class(&term.files);
    let unanswered = count(&mut class);
    assert!(
        !term.is_ordinary || asked(&unanswered) == 0,
        "term {seed}: {:#?}",
        unanswered.questions
    );
    let listed = unanswered.files.iter().map(|file| &file.path);
    let given = term.files.iter().map(|file| &file.0).chain(term.own.iter().map(|file| &file.0));
    assert_eq!(Vec::from_iter(listed), Vec::from_iter(BTreeSet::from_iter(given)), "term {seed}");

    // Whichever questions are still open, each grade is true or withheld.
    let mut report = unanswered;
    let mut answers = Vec::new();
    while asked(&report) > 0 {
        let shown = term.true_marks(&report, seed);
        assert!(moodle_grades(&report).len() <= shown.len(), "term {seed}");
        let question = dice.pick(&Vec::from_iter(report.open_questions()));
        answers.push((question.code.clone(), truthful(question)));
        class.answer(&question.code, &truthful(question));
        assert!(answers.len() < 100, "term {seed} does not take the answer to {question:#?}");
        report = count(&mut class);
    }
    assert_eq!(term.true_marks(&report, seed), term.truth, "term {seed}");
    let mut true_grades = Vec::from_iter(term.truth.values().copied());
    true_grades.sort_unstable();
    assert_eq!(moodle_grades(&report), true_grades, "term {seed}");

    // The same answers fit the files in another order and under other names.
    let mut files = term.files.clone();
    dice.shuffle(&mut files);
    for (number, (path, _)) in files.iter_mut().enumerate() {
        *path = path.replace("aluno", &format!("{number}-aluno"));
    }
    let known = BTreeMap::from_iter(answers);
    let again = interviewed(&mut term.class(&files), |it| known.get(&it.code).cloned());
    assert_eq!(term.true_marks(&again, seed), term.truth, "term {seed}: {:#?}", again.questions);
}

#[test]
fn each_grade_of_a_term_is_true_or_withheld() {
    // In term 177, one student hands in three files and never gives a name.
    [177].into_iter().chain(test_support::sweep::sample(6, 0..2000)).for_each(assert_invariants);
}
