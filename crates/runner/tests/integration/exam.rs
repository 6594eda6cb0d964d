//! A teacher's course in `tests/lessons/course`: its exam holds, and its grades tell the truth.
#![allow(clippy::unwrap_used, clippy::panic, reason = "a test that cannot go on should stop")]

use crate::common;
use authoring::archive;
use grading::{Choice, Class, OwnFile, Report, Row};
use lesson::Lesson;
use lesson::format::edition::for_students;
use lesson::format::{draw, exam};
use lesson::playthrough::replay::replay;
use lesson::script::transcript::Action;
use lesson::work::{Date, Head, Student, TimedInput, UserInput, Work, WorkMetadata};
use rayon::prelude::*;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use terminal::WorkbenchInput;

const BEGUN: Date = Date { ms: 1_798_336_800_000, zone: -180 };

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/lessons/course")
}

fn full() -> String {
    fs::read_to_string(folder().join("prova.md")).unwrap()
}

/// Student number `k` does the teacher's solutions for the own draw, at an own pace, and ends the
/// steps so many minutes after beginning.
fn sits(text: &str, k: u64, minutes: u32) -> Work {
    let student = Student::new(&format!("Aluno {k}"), &format!("2026{k:03}"));
    let lesson = Lesson::parse("prova.md", text).unwrap();
    let seed =
        if lesson.is_exam() { exam::seed_of(&lesson.id, student.identity()) } else { 1000 + k };
    let lesson = lesson.for_seed(seed);
    let entries = lesson.steps.iter().flat_map(|step| &step.solutions[0].entries);
    let act = |(n, entry): (u64, &lesson::script::transcript::Entry)| {
        let input = match entry.action.clone() {
            Action::Command { machine, text } => {
                UserInput::Workbench(WorkbenchInput::Line { machine, line: text })
            }
            Action::Answer { id, value } => UserInput::Answer { id, value },
            Action::Verb(verb) => panic!("{verb:?}"),
        };
        TimedInput { at: n * 25_000_000 + k * 70_000, input, bindings: None, continues: false }
    };
    let inputs: Vec<TimedInput> = (1..).zip(entries).map(act).collect();
    let head = Head { seed, text: Some(for_students(text)), ..Head::default() };
    let work = Work::new("prova.md", head, inputs, 85_000_000, 0);
    let begun = Date { ms: BEGUN.ms + i64::try_from(k).unwrap(), ..BEGUN };
    let mut record = WorkMetadata::of_exam(student.clone(), begun);
    let player = lesson::Player::new(support::Rc::new(lesson));
    record.note_ended(0..2, &player, begun.after(minutes));
    work.with_record(record).signed(student, 2)
}

fn graded(files: &[(&str, Vec<u8>)]) -> Report {
    let mut class = Class::default();
    let (own, works): (Vec<_>, Vec<_>) = files.iter().partition(|(file, _)| file.ends_with(".md"));
    let own = own.iter().map(|(file, bytes)| OwnFile::new(file, str::from_utf8(bytes).unwrap()));
    class.set_own_files(own.collect());
    works.iter().for_each(|(file, bytes)| class.add(file, Ok(bytes)));
    loop {
        let report = class.report(&|_| None);
        let Some(question) = report.open_questions().next() else { return report };
        // Only Aluno Um's file was handed in by a classmate. Other odd names are nicknames.
        let folder = if question.sentence.contains("«Aluno Um»") { "copied" } else { "owner" };
        // Three test accounts of the real download share one work. Elsewhere, Aluno has done it.
        let author =
            if question.sentence.contains("Aluno Seis") { "Fizeram" } else { "É de Aluno" };
        let is_true = |choice: &&Choice| {
            ["not-mine", "separate", folder].contains(&&*choice.value)
                || choice.label.starts_with(author)
        };
        class.answer(&question.code, &question.choices.iter().find(is_true).unwrap().value);
    }
}

fn moodle_sheets(report: &Report) -> Vec<String> {
    report.moodle_sheets("10".parse().unwrap()).into_iter().map(|sheet| sheet.csv).collect()
}

/// The row that gives the grade of each work's student, in the order of the works.
fn rows(text: &str, works: &[Work]) -> Vec<Row> {
    let names: Vec<String> = (0..works.len()).map(|k| format!("{k:02}.json")).collect();
    let files = names.iter().zip(works).map(|(name, work)| (&**name, work.to_text().into()));
    let report = graded(&files.chain([("prova.md", text.into())]).collect::<Vec<_>>());
    let lines = report.lines();
    let row = |work: &Work| lines.iter().find(|it| Some(&it.row.name) == work.name.as_ref());
    works.iter().map(|work| row(work).unwrap().row.clone()).collect()
}

fn assert_copied(row: &Row, source: &str) {
    let decision = &row.decision.as_ref().unwrap().sentence;
    assert!(row.mark == "0,0" && decision.ends_with(&format!("ao de {source}")), "{row:?}");
}

fn assert_named(row: &Row, mark: &str, words: &str) {
    assert!(row.remarks.concat().contains(words), "{words}: {:?}", row.remarks);
    assert_eq!(row.mark, mark, "{words}");
}

#[test]
fn the_course_is_proven_and_its_lax_checks_leave_the_exit_status_alone() {
    let ran = common::program().arg("check").arg(folder()).output();
    let ran = ran.unwrap();
    let said = String::from_utf8([ran.stdout, ran.stderr].concat()).unwrap();
    assert!(said.contains("leve.md: 5 passos") && said.contains("prova.md: 2 passos"), "{said}");
    assert!(ran.status.success(), "{said}");
    // The exam does not check its image, and passes a service that is removed and created again.
    let warnings = [said.matches(": W").count(), said.matches(": W220").count()];
    assert_eq!(warnings, [3, 3], "{said}");
}

#[test]
fn thirty_students_pass_their_own_exam_and_nobody_elses() {
    let text = full();
    let works: Vec<Work> = (0..30).map(|k| sits(&text, k, 20)).collect();
    for row in rows(&text, &works) {
        assert_eq!((&*row.mark, &row.remarks[..], &row.notes[..]), ("10,0", &[][..], &[][..]));
    }
    let victims = test_support::sweep::sample(2, &works);
    let passed = victims.par_iter().map(|victim| {
        let lesson = exam::keyed("prova.md", &text, victim.head.seed);
        let passes = |other: &&Work| {
            let mut copy = Work::clone(other);
            copy.head.seed = victim.head.seed;
            replay(&copy, &lesson, &mut |_, _| {}).unwrap().player.current() > 0
        };
        works.iter().filter(passes).map(|work| work.name.clone()).collect::<Vec<_>>()
    });
    assert_eq!(
        passed.collect::<Vec<_>>(),
        victims.iter().map(|work| vec![work.name.clone()]).collect::<Vec<_>>()
    );
}

#[test]
fn neither_the_edition_nor_a_work_holds_a_solution() {
    let text = full();
    let mut begun = sits(&text, 1, 20);
    begun.inputs.clear();
    for given in [for_students(&text), begun.to_text()] {
        for secret in ["SEGREDO", "--publish", "--image", "--constraint-rm", "== {defeito}"] {
            assert!(text.contains(secret) && !given.contains(secret), "{secret} in {given}");
        }
    }
    let report = graded(&[("a.json", begun.to_text().into())]);
    assert!(report.questions[0].sentence.starts_with("Falta o seu arquivo da prova"));
    assert!(report.rows[0].graded.is_err());
}

#[test]
fn each_cheat_in_an_exam_is_named() {
    let text = full();
    let of = |k| sits(&text, k, 20);
    let colleagues = of(0).signed(Student::new("Caio", "77"), 2);
    let mut idle = of(1);
    idle.inputs.clear();
    let mut eased = of(2);
    eased.inputs.truncate(1);
    let easy = for_students(&text).replace("replicas == 1/1", "exists");
    eased.head.text = Some(easy.replace("answer causa ~ \"*\"\n", ""));
    let mut undated = of(4);
    undated.record.begun = None;
    let mut guessed = of(5);
    guessed.inputs[2].input = UserInput::Answer { id: "causa".into(), value: "memoria".into() };
    let works = [of(0), colleagues, idle, eased, sits(&text, 3, 57), undated, guessed];
    let rows = rows(&text, &works);
    assert!(rows[0].remarks.is_empty() && rows[0].notes[0].ends_with("por Caio"), "{:?}", rows[0]);
    assert_copied(&rows[1], "Aluno 0");
    assert_named(&rows[2], "0,0", "o arquivo diz 2 passos");
    assert!(rows[3].mark == "5,0" && rows[3].notes[0].contains("não é seu"), "{:?}", rows[3]);
    assert_named(&rows[4], "10,0", "até 7 min depois");
    assert_named(&rows[5], "10,0", "não traz as datas");
    let wrong = rows[6].graded.as_ref().unwrap().wrong();
    assert_eq!((&*rows[6].mark, wrong, rows[6].remarks.len()), ("5,0", 1, 0));
}

#[test]
fn each_cheat_in_homework_is_named_and_no_honest_work() {
    let text = full().replace("exam: yes\nlimit: 50\n", "");
    let of = |k| sits(&text, k, 20);
    let mut moved = of(0).signed("Beto", 2);
    moved.record = WorkMetadata::default();
    moved.inputs[0].at += 1;
    let mut retyped = of(1).signed("Caio", 2);
    retyped.inputs.iter_mut().for_each(|act| act.at += 500_000);
    let mut shown = of(2);
    let (mut begun, lesson) = (shown.clone(), Lesson::parse("prova.md", &text).unwrap());
    for inputs in [1, 0] {
        begun.inputs.truncate(inputs);
        let played = replay(&begun, &lesson, &mut |_, _| {}).unwrap();
        shown.record.note_solution(&played.player);
    }
    let mut before_a_mend = of(3);
    before_a_mend.head.text = Some(text.replace("Conserte-o", "Concerte-o"));
    let mut on_a_mac = of(4);
    on_a_mac.head.text = Some(text.replace('ç', "c\u{327}"));
    let rows = rows(&text, &[of(0), moved, of(1), retyped, shown, before_a_mend, on_a_mac]);
    assert_copied(&rows[1], "Aluno 0");
    assert_copied(&rows[3], "Aluno 1");
    assert_named(&rows[4], "10,0", "abriu a solução em 2 de 2 passos");
    for honest in [&rows[2], &rows[5], &rows[6]] {
        assert_eq!((&*honest.mark, &honest.remarks[..]), ("10,0", &[][..]), "{}", honest.file);
    }
    assert!(rows[5].notes[0].contains("outra versão") && rows[6].notes.is_empty());
}

#[test]
fn a_platforms_archive_gives_a_row_a_student_and_a_column_a_lesson() {
    let exam = full();
    let homework = exam.replace("exam: yes\nlimit: 50\n", "").replace("id: prova", "id: casa");
    let homework = homework.replace("Prova de teste", "Casa, parte 1");
    let mut second = sits(&homework, 2, 20);
    second.lesson = "casa.md".into();
    let works =
        [("b/a.json", sits(&exam, 2, 20)), ("b/b.json", second), ("a.json", sits(&exam, 1, 9))];
    let mut packed = works.map(|(file, work)| (file.to_owned(), work.to_text().into())).to_vec();
    packed.push(("__MACOSX/._a.json".into(), vec![0, 5]));
    let report = graded(&[
        ("curso.md", "# C\n## U\n- [C](casa.md)\n- [P](prova.md)\n".into()),
        ("turma.zip", archive::pack(&packed).unwrap()),
        ("prova.md", exam.clone().into()),
        ("casa.md", homework.into()),
    ]);
    let expected = [
        "\u{feff}ID number,Nome,Prova de teste (0-10)\r\n\
         2026001,Aluno 1,10.0\r\n2026002,Aluno 2,10.0\r\n",
        "\u{feff}ID number,Nome,\"Casa, parte 1 (0-10)\"\r\n2026002,Aluno 2,10.0\r\n",
    ];
    assert_eq!(moodle_sheets(&report), expected);
    let row = report.rows.iter().find(|row| row.file == "turma.zip/a.json").unwrap();
    let trail = &row.graded.as_ref().unwrap().trail;
    let lesson = Lesson::parse("prova.md", &exam).unwrap().for_seed(sits(&exam, 1, 9).head.seed);
    assert_eq!(trail.drawn, draw::worded(&lesson.drawn));
    assert_eq!((trail.commands.len(), trail.answers.len()), (2, 1));
}

/// A file of `tests/lessons/teacher`, with its name.
fn teachers(file: &str) -> (&str, Vec<u8>) {
    (file, fs::read(folder().join("../teacher").join(file)).unwrap())
}

#[test]
fn a_real_download_gives_each_student_a_row_that_moodle_imports_or_the_teacher_fills_in() {
    let report = graded(&["class.zip", "exam.md", "drain.md"].map(teachers));
    let sheet = |field, lesson, rows| format!("\u{feff}{field},Nome,{lesson} (0-10)\r\n{rows}\r\n");
    let (drain, by_email) = ("Manutenção: drain e nova eleição", "Email address");
    let both = "a4@escola.example,Aluno Quatro,10.0\r\nA6@escola.example,Aluno Seis,10.0";
    let expected = [
        sheet(by_email, drain, both),
        sheet(by_email, "Prova 1", "a1@escola.example,Aluno Um,10.0"),
        sheet("ID number", drain, "002603,Aluno Três,10.0"),
        sheet("ID number", "Prova 1", ",Aluno Dois,0.0"),
    ];
    assert_eq!(moodle_sheets(&report), expected);
    let row = |name: &str| report.rows.iter().find(|it| it.name == name && it.counts).unwrap();
    assert_copied(row("Aluno Dois"), "Aluno Um");
    assert!(report.questions.iter().any(|it| it.sentence.contains("assinado por «=1+1»")));
    assert_eq!(row("Aluno Um").remarks, [""; 0]);
}

fn teachers_text(file: &str) -> String {
    let (_, bytes) = teachers(file);
    String::from_utf8(bytes).unwrap()
}

#[test]
fn an_exam_that_was_kept_just_before_its_end_and_is_opened_later_stays_punctual() {
    let mut work = Work::from_text(&teachers_text("exam-in-class.json")).unwrap();
    // The platform had the record of the finished exam, and the clock of its last input.
    let last = work.inputs.iter().rposition(|act| act.input.runs()).unwrap();
    work.inputs.truncate(last + 1);
    work.now = work.inputs[last].at;
    work.passed = Some(1);
    let lesson = lesson::playthrough::replay::lesson_of(&work, &|_| None).unwrap();
    let mut played = replay(&work, &lesson, &mut |_, _| {}).unwrap();
    assert_eq!(played.player.current(), 1);

    played.settle();
    assert!(played.player.finished());
    work.record.note_ended(1..2, &played.player, work.record.begun.unwrap().after(17));
    work.now = played.workbench.now().0;
    let row = &rows(&teachers_text("exam.md"), &[work.signed("", 2)])[0];
    assert_eq!([&row.mark, &row.remarks.concat()], ["10,0", ""]);
}

/// Whether `enxame play` took these lines in the exam, and all that it said.
fn played(flags: &[&str], lines: &str) -> (bool, String) {
    let mut play = common::program();
    play.args(["play", "--lang", "pt"]).arg(folder().join("prova.md")).args(flags);
    let play = play.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = play.spawn().unwrap();
    // A program that refuses its flags reads nothing.
    let _ = child.stdin.take().unwrap().write_all(lines.as_bytes());
    let ran = child.wait_with_output().unwrap();
    (ran.status.success(), String::from_utf8([ran.stdout, ran.stderr].concat()).unwrap())
}

#[test]
fn an_exam_in_the_terminal_refuses_a_slip_takes_a_correction_and_gives_no_advice() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("exam-in-the-terminal.json");
    let _ = fs::remove_file(&file);
    let save = file.to_str().unwrap();
    let lines = "pular\nanswer memorai\nanswer imagem\nanswer memoria\nanswer memoria\n@wait 2m\n";
    let (_, said) = played(&["--name", "Ana", "--save", save], lines);
    assert!(said.contains("pular") && said.contains("«memorai» não é uma das opções"), "{said}");
    assert!(!said.lines().any(|line| line.starts_with('»')), "{said}");
    let work = Work::from_text(&fs::read_to_string(&file).unwrap()).unwrap();
    let answers = work.inputs.iter().filter_map(|act| match &act.input {
        UserInput::Answer { value, .. } => Some(value.as_str()),
        UserInput::Workbench(_)
        | UserInput::Hint
        | UserInput::Skip
        | UserInput::Own(_)
        | UserInput::Traffic(_) => None,
    });
    assert_eq!(Vec::from_iter(answers), ["imagem", "memoria", "memoria"]);

    let (is_taken, said) = played(&["--name", "Bia", "--save", save], "");
    assert!(!is_taken && said.contains("o trabalho de «Ana»"), "{said}");
    assert!(played(&["--name", "ana", "--save", save], "").0);
}

const HOMEWORK: &str = "---\nid: dever\ntitle: Dever\ncluster: 1 manager\nexam: homework\n---
## Crie
Crie o serviço `web`. <!-- secret comment -->

```check
step crie
service web exists -> Falta o `web`.
```

```hint
Use `docker service create`.
```

```feedback
when ran \"docker run *\" -> Isso não é um serviço.
```

```wrong
root@node1 $ docker run -d --name secret-wrong nginx
```

```solution
root@node1 $ docker service create -d --name web --env secret=1 nginx
```

## Remova
Agora remova-o.

```check
step remova
service web count == 0
```

<details><summary>Dica</summary>

Veja `docker service --help`.

</details>
<details markdown><summary>Solução</summary>

The secret explanation.

```console
root@node1 $ docker service rm web # secret
```

</details>
";

#[test]
fn homework_loses_only_its_solutions_and_is_graded_by_the_teachers_text() {
    let handed_out = for_students(HOMEWORK);
    assert!(!handed_out.contains("secret"), "{handed_out}");
    assert_eq!(for_students(&handed_out), handed_out);
    let lesson = Lesson::parse("", &handed_out).unwrap();
    let parts = |step: &lesson::Step| [step.solutions.len(), step.hints.len(), step.feedback.len()];
    assert_eq!(Vec::from_iter(lesson.steps.iter().map(parts)), [[0, 1, 1], [0, 1, 0]]);

    let mut student = lesson::Playthrough::new(&lesson, 1);
    student.play(&mut lesson::Script::command("node1", "docker run -d nginx"));
    assert_eq!(student.player().said_after(0)[0].text, "Isso não é um serviço.");

    let row = rows(HOMEWORK, &[sits(HOMEWORK, 1, 5)]).remove(0);
    assert_eq!((&*row.mark, &row.remarks[..]), ("10,0", &[][..]));
}

fn editions() -> PathBuf {
    folder().join("../editions")
}

/// The `.txt` files are what `enxame export --students` of the release in their name wrote.
#[test]
fn an_edition_of_an_earlier_release_is_graded_as_the_teachers_own() {
    for (name, release) in [("exam", "1.3"), ("homework", "1.3"), ("messages", "1.4")] {
        let read = |file: String| fs::read_to_string(editions().join(file)).unwrap();
        let text = read(format!("{name}.md"));
        let mut work = sits(&text, 1, 5);
        work.now += 60_000_000;
        work.passed = Lesson::parse("", &text).unwrap().steps.len().try_into().ok();
        work.head.text = Some(read(format!("{name}.{release}.txt")));
        let row = rows(&text, &[work]).remove(0);
        assert_eq!((&*row.mark, &row.remarks[..]), ("10,0", &[][..]), "{name}");
    }
}

#[test]
fn a_lesson_that_was_handed_out_as_homework_is_graded_by_its_unchanged_file() {
    let practice = HOMEWORK.replace("exam: homework\n", "");
    let row = rows(&practice, &[sits(HOMEWORK, 1, 5)]).remove(0);
    assert_eq!((&*row.mark, &row.remarks[..]), ("10,0", &[][..]));
}

#[test]
fn work_from_before_the_homework_tick_is_graded_by_the_ticked_file() {
    let practice = HOMEWORK.replace("exam: homework\n", "");
    let row = rows(HOMEWORK, &[sits(&practice, 1, 5)]).remove(0);
    assert_eq!((&*row.mark, &row.remarks[..]), ("10,0", &[][..]));
}

#[test]
fn only_the_answer_key_of_a_printout_has_the_solutions() {
    let export = |file: &Path, flags: &[&str]| {
        let output = common::program().arg("export").arg(file).args(flags).output().unwrap();
        (output.status.code(), String::from_utf8(output.stdout).unwrap())
    };
    let homework = editions().join("homework.md");
    for flags in [&[][..], &["--html"], &["--students"], &["--students", "--html"]] {
        let (status, text) = export(&homework, flags);
        assert!(status == Some(0) && text.contains("Which word?"), "{flags:?}");
        assert!(!text.contains("SECRETMARK"), "{flags:?}: {text}");
    }
    assert!(export(&homework, &["--answers"]).1.contains("Maçã SECRETMARK"));

    let text = fs::read_to_string(&homework).unwrap();
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("refused.md");
    for (from, to, flag) in [
        ("exam: homework", "homework: yes", "--html"),
        ("exam: homework", "homework: yes", "--students"),
        ("answer count = 3", "answer count = 4", "--students"),
    ] {
        fs::write(&file, text.replace(from, to)).unwrap();
        assert_eq!(export(&file, &[flag]), (Some(1), String::new()), "{to} {flag}");
    }
}

#[test]
fn marked_choices_grade_an_exam_when_reworded_but_not_when_reordered() {
    let exam = |choices: &str| {
        let step = |title| format!("## {title}\n```ask\n{title}?\n{choices}```\n");
        let header = "---\nid: p\ntitle: P\ncluster: 1 machine\nexam: yes\n---\n";
        [header.to_owned(), step("Um"), step("Dois")].concat()
    };
    let work = sits(&exam("- [ ] Não\n- [x] Sim\n"), 1, 5).to_text();
    let passed = |choices: &str| {
        let mut class = Class::default();
        class.set_own_files(vec![OwnFile::new("prova.md", &exam(choices))]);
        class.add("a.json", Ok(work.as_bytes()));
        let report = class.report(&|_| None);
        report.open_questions().next().is_none().then(|| report.rows[0].passed())
    };
    assert_eq!(passed("- [ ] Nunca\n- [x] Sempre\n"), Some(2));
    assert_eq!(passed("- [x] Sim\n- [ ] Não\n"), None);
}
