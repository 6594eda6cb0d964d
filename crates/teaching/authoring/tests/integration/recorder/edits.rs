//! A lesson's file opens in the recorder. An edit changes what it concerns, and loses nothing.

use super::goals::{script, write};
use super::{Teacher, proven, teachers_file, ticked};
use authoring::recorder::{Edit, Field, Recording, Refusal, Unopened};
use authoring::validation::Extent;
use lesson::format::edition::for_students;
use lesson::format::markdown::plain_blocks;
use lesson::playthrough::replay::{lesson_of, replay};
use lesson::{Lesson, Work};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;
use std::collections::BTreeMap;
use terminal::WorkbenchInput;

fn by_hand() -> String {
    teachers_file("by-hand.md")
}

impl Teacher {
    fn in_work(work: Work) -> Self {
        let lab = lesson_of(&work, &|_| None).unwrap();
        Self { workbench: replay(&work, &lab, &mut |_, _| {}).unwrap().workbench, lab, work }
    }
}

fn redo(recording: &mut Recording, step: usize, lines: &str) {
    Teacher::in_work(recording.redo_step(step).unwrap()).step(recording, &script(lines)).unwrap();
}

fn ids(text: &str) -> Vec<String> {
    let (lesson, _) = Lesson::read("", text);
    lesson.steps.into_iter().map(|step| step.check.id).collect()
}

/// The lines of a text that another one lacks.
fn only_in<'t>(text: &'t str, other: &str) -> Vec<&'t str> {
    let others = Vec::from_iter(other.split_inclusive('\n'));
    text.split_inclusive('\n').filter(|line| !others.contains(line)).map(str::trim_end).collect()
}

/// A text as several programs save it.
fn savings(text: &str) -> [String; 5] {
    [
        text.to_owned(),
        format!("\u{feff}{}", text.replace('\n', "\r\n")),
        text.trim_end().to_owned(),
        text.replace("\n\n`", "\n`"),
        text.replace('ã', "a\u{303}").replace(" -> ", " → "),
    ]
}

#[test]
fn every_lesson_comes_out_as_it_went_in() {
    let own = savings(&by_hand());
    for (file, text) in [
        Vec::from_iter(course::lessons()),
        own.each_ref().map(|text| ("by-hand", &**text)).to_vec(),
    ]
    .concat()
    {
        let recording = Recording::open(text).unwrap();
        assert_eq!(recording.text(), text, "{file}");
        assert!(recording.outline.steps.iter().all(|step| !step.text.is_empty()), "{file}");
    }
}

#[test]
fn a_reworded_lesson_differs_in_those_lines_alone() {
    let ours = test_support::sweep::sample(2, course::lessons())
        .into_iter()
        .map(|(_, text)| text.to_owned());
    for text in ours.chain(savings(&by_hand())) {
        for step in 0..ids(&text).len() {
            let mut recording = Recording::open(&text).unwrap();
            assert!(!recording.has_changes());
            let longer = format!("{}\n\nMais isto.", recording.outline.steps[step].text);
            write(&mut recording, step, &longer);
            recording.outline.edit(Edit::Write(Field::Heading(step), "Outro título".into()));
            recording.reword(step, 0, "Uma \"frase\" -> #1");
            let changed = recording.text();
            assert_eq!(
                [only_in(&changed, &text).len(), ids(&changed).len()],
                [3, ids(&text).len()],
                "{changed}"
            );
            assert!(recording.has_changes() && only_in(&text, &changed).len() <= 2, "{changed}");
            assert_eq!(Recording::open(&changed).unwrap().outline, recording.outline);
        }
    }
}

#[test]
fn a_step_moves_and_goes_with_all_that_is_its_own() {
    let ours = test_support::sweep::sample(2, course::lessons())
        .into_iter()
        .map(|(_, text)| text.to_owned());
    for text in ours.chain(savings(&by_hand())).filter(|text| ids(text).len() > 1) {
        let shape = |text: &str| {
            let (lesson, found) = Lesson::read("", text);
            assert!(found.iter().all(|finding| finding.code != "E117"), "{text}");
            let steps = lesson.steps.iter().map(|step| {
                let counts = [step.feedback.len(), step.wrong.len(), step.hints.len()];
                (step.check.id.clone(), counts)
            });
            (BTreeMap::from_iter(steps), lesson.setup.entries.len(), plain_blocks(&lesson.closing))
        };
        let (steps, setup, closing) = shape(&text);
        for (step, id) in ids(&text).iter().enumerate() {
            let mut recording = Recording::open(&text).unwrap();
            recording.move_step(step, 0);
            assert_eq!(ids(&recording.text())[0], *id);
            recording.remove_step(0);
            let (mut left, same_setup, ending) = shape(&recording.text());
            assert_eq!(left.insert(id.clone(), steps[id]), None);
            assert_eq!((&left, same_setup), (&steps, setup), "{id}");
            assert!(ending.ends_with(&closing), "{id}: {ending}");
            recording.restore_step(0);
            recording.move_step(0, step);
            assert_eq!(recording.text(), text);
        }
    }
}

#[test]
fn a_redone_step_keeps_its_words_its_question_and_its_draws() {
    let mut recording = Recording::open(&by_hand()).unwrap();
    let (_, name) = Lesson::parse("", &by_hand()).unwrap().drawn.remove(0);
    redo(&mut recording, 1, &format!("docker volume create {name}-novo"));
    let text = recording.text();
    let lost = [
        "volume {nome}-copia exists as \"A cópia existe\"",
        "  -> Falta a cópia.",
        "root@node1 $ docker volume create {nome}-copia",
        "root@node1 $ docker volume create --name {nome}-copia",
    ];
    assert_eq!(only_in(&by_hand(), &text), lost);
    assert_eq!(ticked(&recording, 1), ["answer quantos == 2", "volume {nome}-novo exists"]);
    assert_eq!(recording.outline.steps[1].remarks.len(), 2);

    // The last step removes the copy, which is no longer made.
    let [error] = &recording.lesson().found[2..] else { unreachable!("{text}") };
    assert_eq!(recording.step_of(error, &Lesson::parse("", &text).unwrap()), Some(2));
    recording.remove_step(2);
    proven(&recording.text(), Extent::WithoutTricks);
}

#[test]
fn an_inserted_step_gets_a_new_id_and_no_lab_passes_a_broken_one() {
    let mut recording = Recording::open(&by_hand()).unwrap();
    let mut teacher = Teacher::in_work(recording.insert_step(1).unwrap());
    teacher.step(&mut recording, &script("docker network create rede")).unwrap();
    let text = recording.text();
    assert_eq!(ids(&text), ["crie", "passo-1", "copie", "apague"]);
    assert_eq!(only_in(&by_hand(), &text), ["## 2. Copie", "## 3. Apague"]);
    proven(&text, Extent::OneDraw);

    recording.move_step(3, 0);
    assert_eq!(teacher.step(&mut recording, &script("touch a")), Err(Refusal::OtherLab));
    assert_eq!(recording.insert_step(2).unwrap_err().step, 0);
}

#[test]
fn a_step_is_added_to_each_lesson() {
    add_a_step_to(course::lessons().filter(|(file, _)| !course::is_incident(file)));
}

#[test]
fn a_step_is_added_to_each_incident() {
    add_a_step_to(course::lessons().filter(|(file, _)| course::is_incident(file)));
}

/// The solutions bring a lab to the end of each file.
fn add_a_step_to(files: impl Iterator<Item = (&'static str, &'static str)>) {
    for (file, text) in test_support::sweep::sample(1, files) {
        let mut recording = Recording::open(text).unwrap();
        let mut teacher = Teacher::in_work(recording.insert_step(usize::MAX).expect(file));
        let machine = teacher.workbench.view().machines.iter().find(|machine| machine.powered);
        let line = format!("root@{} $ touch /root/fim", machine.unwrap().name);
        teacher.step(&mut recording, &line).expect(file);
        let longer = recording.text();
        assert_eq!(only_in(text, &longer), [""; 0], "{file}");
        Recording::open(&longer).expect(file).insert_step(usize::MAX).expect(file);
    }
}

#[test]
fn a_file_without_solutions_or_with_an_error_says_why_it_does_not_open() {
    let unsolved = by_hand().replacen("```console", "```text", 1);
    assert_eq!(Recording::open(&unsolved), Err(Unopened::NoSolutions));
    let exam = &teachers_file("exam.md");
    assert_eq!(Recording::open(exam).unwrap().text(), *exam);
    assert_eq!(Recording::open(&for_students(exam)), Err(Unopened::NoSolutions));
    let refusal = Recording::open(&by_hand().replace("1 machine", "muitas")).unwrap_err();
    assert!(matches!(refusal, Unopened::Unreadable(error) if error.place.line == 4));
}

#[test]
fn a_file_that_is_dropped_during_a_step_is_there_beforehand_only_if_she_says_so() {
    let mut teacher = Teacher::new(0, 1);
    let file = |path: &str| WorkbenchInput::PutFile {
        machine: "node1".into(),
        path: path.into(),
        content: b"dados\n".into(),
    };
    teacher.input(file("/root/dado"));
    let mut recording = teacher.start_after("");
    teacher.input(file("/root/pedido"));
    teacher.step(&mut recording, &script("docker volume create \"$(cat pedido)\"")).unwrap();
    for (is_given, files, commands) in [(false, 1, 2), (true, 2, 1)] {
        recording.give_files(0, is_given);
        let lesson = proven(&recording.text(), Extent::OneDraw);
        assert_eq!(
            [lesson.files.len(), lesson.steps[0].solutions[0].entries.len()],
            [files, commands]
        );
    }
}

#[test]
fn a_saved_lesson_becomes_one_of_find_and_mend_and_back() {
    let text = teachers_file("mend.md");
    let mut recording = Recording::open(&text).unwrap();
    recording.hide_causes(true);
    let lesson = proven(&recording.text(), super::affordable_extent());
    let other_way = script("docker service update --constraint-rm node.labels.disco==ssd site");
    assert!(lesson.is_mystery && super::passes(&lesson, &other_way));
    recording.hide_causes(false);
    assert_eq!(recording.text(), text);
}

/// A teacher who edits at random, and remembers each word that she has typed.
struct Editor {
    recording: Recording,
    teacher: Teacher,
    random: Pcg32,
    /// Each word, with the id of its step.
    typed: Vec<(String, String)>,
}

impl Editor {
    fn edit(&mut self, turn: usize) {
        let Self { recording, teacher, random, .. } = self;
        let steps = recording.outline.steps.len();
        let [step, other] = [(); 2].map(|()| random.random_range(0..steps.max(1)));
        let mut go_to = |lab: Option<Work>| lab.map(|work| *teacher = Teacher::in_work(work));
        match random.random_range(0..16) {
            0 => _ = go_to(recording.redo_step(step).ok()),
            1 | 2 => _ = go_to(recording.insert_step(step + other).ok()),
            3..6 => _ = teacher.step(recording, &script(&format!("docker volume create v{turn}"))),
            6 => recording.reopen_step(),
            7 => recording.move_step(step, other),
            8 => recording.remove_step(step),
            9 => recording.restore_step(other),
            10 => recording.outline.edit(Edit::Toggle { step, offer: 0 }),
            11 => recording.free(step, 0),
            12 => recording.hide_causes(turn.is_multiple_of(2)),
            _ if steps > 0 => self.type_in(step, turn),
            _ => {}
        }
        let kept = serde_json::to_string(&self.recording).unwrap();
        self.recording = serde_json::from_str(&kept).unwrap();
    }

    fn type_in(&mut self, step: usize, turn: usize) {
        let was = self.recording.outline.steps[step].clone();
        let id = self.recording.overview().steps.remove(step).id;
        let [heading, text, sentence] = ["h", "t", "s"].map(|field| format!(" {field}{turn}z"));
        self.recording.outline.edit(Edit::Write(Field::Heading(step), was.heading + &heading));
        write(&mut self.recording, step, &(was.text + "\n\nE" + &text));
        self.recording.reword(step, 0, &(was.offers[0].sentence.clone() + &sentence));
        self.typed.extend([heading, text, sentence].map(|word| (word, id.clone())));
    }

    /// Each word is in its step or with those set aside, and what is ticked is in the file.
    fn lost_words(&self) -> Vec<&str> {
        let overview = self.recording.overview();
        let file = self.recording.text();
        let mut lost = Vec::new();
        for (word, id) in &self.typed {
            let place = overview.steps.iter().position(|step| step.id == *id);
            let is_there = match place.map(|place| &self.recording.outline.steps[place]) {
                None => format!("{:?}", overview.aside).contains(word),
                Some(step) => {
                    let ticked = Vec::from_iter(step.ticked());
                    let is_due = !ticked.is_empty()
                        && format!("{}{}{ticked:?}", step.heading, step.text).contains(word);
                    format!("{step:?}").contains(word) && (!is_due || file.contains(word))
                }
            };
            lost.extend((!is_there).then_some(word.as_str()));
        }
        lost
    }
}

#[test]
fn random_edits_lose_no_typed_field() {
    for seed in test_support::sweep::sample(3, 0..100_u64) {
        let mut teacher = Teacher::new(0, 1);
        let mut recording = teacher.start_after("");
        teacher.step(&mut recording, &script("docker volume create v")).unwrap();
        if seed % 3 > 0 {
            recording = Recording::open(&savings(&by_hand())[seed as usize % 5]).unwrap();
        }
        let mut editor =
            Editor { recording, teacher, random: Pcg32::seed_from_u64(seed), typed: Vec::new() };
        editor.type_in(0, 0);
        for turn in 1..30 {
            editor.edit(turn);
            assert_eq!(editor.lost_words(), [""; 0], "seed {seed}, turn {turn}");
        }
    }
}
