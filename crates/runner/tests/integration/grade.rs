//! `enxame grade` on a folder as a class hands it in.
#![allow(clippy::unwrap_used, reason = "a test that cannot go on should stop")]

use crate::common;
use grading::{Class, OwnFile, Task};
use lesson::work::{Head, Student, TimedInput, UserInput, Work};
use serde_json::Value;
use std::fs;
use std::path::Path;
use terminal::WorkbenchInput;
use test_support::one_step_lesson;

const CREATE: &str = "docker service create --name site --replicas 3 nginx";

fn work(file: &str, text: &str, lines: &[&str]) -> Work {
    let typed = |(k, line): (u64, &&str)| {
        let input = WorkbenchInput::Line { machine: "node1".into(), line: (*line).into() };
        TimedInput {
            at: k * 10_000_000,
            input: UserInput::Workbench(input),
            bindings: None,
            continues: false,
        }
    };
    let head = Head { seed: 3, text: Some(text.into()), ..Head::default() };
    Work::new(file, head, (3..).zip(lines).map(typed).collect(), 70_000_000, 0)
}

/// The exit status and the output for a folder of these files.
fn grade(name: &str, files: &[(&str, Vec<u8>)], flags: &[&str]) -> (i32, String) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("grade").join(name);
    let _ = fs::remove_dir_all(&folder);
    for (file, bytes) in files {
        let file = folder.join(file);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, bytes).unwrap();
    }
    // A flag such as `=mine` stands for that answer to each question that offers it.
    let (choices, flags): (Vec<&str>, Vec<&str>) = flags.iter().partition(|it| it.starts_with('='));
    let mut program = common::program();
    let mut ran = program.args(["grade", "."]).args(flags).current_dir(folder).output().unwrap();
    // An answer may lead to a further question.
    for _ in &choices {
        let told = String::from_utf8(ran.stderr).unwrap();
        let answers =
            told.split_whitespace().filter(|word| choices.iter().any(|it| word.ends_with(it)));
        ran = program.args(answers.flat_map(|answer| ["--answer", answer])).output().unwrap();
    }
    (ran.status.code().unwrap(), String::from_utf8(ran.stdout).unwrap().replace('\\', "/"))
}

fn utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}")
        .replace('\n', "\r\n")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect()
}

#[test]
fn a_class_is_counted_in_the_teachers_text() {
    let text = one_step_lesson("aula", "Três");
    let easy = text
        .replace("service site image ~ \"nginx*\"", "swarm exists")
        .replace("service site mode == replicated", "swarm exists")
        .replace("within 60s service site replicas == 3/3", "ran \"docker ps\"");
    let ana = work("aula-1f.md", &text, &[CREATE]).signed(Student::new("Ana", "07"), 1).to_text();
    let idle = work("aula.md", &text, &["ls", "pwd", "ls"]).to_text();
    let beto = work("x.md", &easy, &["docker ps"]).signed("Beto", 1).to_text();
    let second = one_step_lesson("b", "Outra");
    let other = work("b.md", &second, &[CREATE]).signed(Student::new("Ana", "07"), 1).to_text();
    let files = [
        ("lessons/aula.md", utf16(&text)),
        ("lessons/b.md", second.into()),
        ("ana.json", utf16(&ana)),
        ("ana2.json", other.into()),
        ("._ana.json", vec![0, 5]),
        ("beto.json", beto.into()),
        ("caio/enxame-trabalho.json", idle.clone().into()),
        ("davi.JSON", idle.into()),
        ("eva.json", ana.bytes().take(900).collect()),
        ("package.json", "{}".into()),
    ];
    let (status, told) = grade("class", &files, &["=not-mine", "=file", "=everybody"]);
    assert_eq!(status, 1);
    for words in [
        "· feito em um texto que não é seu, e corrigido com o seu\ncaio ",
        "· mesmo trabalho de davi, aceito por você",
        "! arquivo cortado: peça-o de novo\n",
        "! 2 arquivos não são trabalhos do Enxame e ficaram de fora: ./package.json; ",
        "Três: concluída por 1 de 4\n  conferida com lessons/aula.md\n  3 pararam em «",
        "2/2  Ana\n      0/2  Beto",
    ] {
        assert!(told.contains(words), "{words}\n{told}");
    }
    let (_, csv) = grade("class", &files, &["--csv", "=not-mine", "=file", "=everybody"]);
    assert!(csv.starts_with("\u{feff}nome;lição;passou;de;"), "{csv}");
    let line = "\r\nAna;Três;1;1;0;1;0;;./ana.json;\"10,0\";;2;2;\"=\"\"07\"\"\";0;0;;;\r\n";
    assert!(csv.contains(line), "{csv}");
    assert_eq!(csv.lines().count(), 7, "{csv}");
}

#[test]
fn every_folder_of_moodles_archive_gets_a_row() {
    let text = one_step_lesson("aula", "Três");
    let of = |name: &str| work("aula.md", &text, &[CREATE]).signed(name, 1).to_text();
    let handed = [
        ("Ana", "a.txt", of("Ana")),
        ("Ana", "tela.png", "PNG".into()),
        ("Bia", "a.json.txt", of("Bia")),
        ("Caio", "trabalho", of("Caio")),
        ("Davi", "a.md", of("Davi")),
        ("Eva", "relatorio.docx", "PK".into()),
        ("Gil", "work.json", String::new()),
        ("Ivo", "work.txt", of("Ivo").chars().take(900).collect()),
        ("Lia", "", String::new()),
    ];
    let path = |name, file| format!("{name}_7_assignsubmission_file/{file}");
    let packed = handed.map(|(name, file, text)| (path(name, file), text.into_bytes()));
    let files = [
        ("lessons/aula.md", text.clone().into()),
        ("figuras/rede.png", "PNG".into()),
        ("turma.zip", authoring::archive::pack(&packed).unwrap()),
    ];
    let sheet = "\u{feff}ID number,Nome,Três (0-10)\r\n,Ana,10.0\r\n,Bia,10.0\r\n,Caio,10.0\r\n\
                 ,Davi,10.0\r\n";
    assert_eq!(grade("moodle", &files, &["--moodle", "--max=10"]), (1, sheet.into()));
    let (_, told) = grade("moodle", &files, &[]);
    for words in ["só relatorio.docx", "arquivo cortado", "a pasta está vazia"] {
        assert!(told.contains(words), "{words}\n{told}");
    }
    assert!(told.contains("ficaram de fora: ./figuras/rede.png; "), "{told}");
}

fn teachers(file: &str) -> Vec<u8> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/lessons/teacher");
    fs::read(folder.join(file)).unwrap()
}

#[test]
fn two_versions_that_were_shared_by_link_give_one_column_and_two_certificates() {
    let mut class = Class::default();
    class.add("turma.zip", Ok(&teachers("two-versions.zip")));
    let mut report = class.report(&|_| None);
    while let Some(question) = { report.open_questions().next().cloned() } {
        class.answer(&question.code, &question.choices[0].value);
        report = class.report(&|_| None);
    }
    let sheet = "\u{feff}Email address,Nome,Aula 3 (0-10)\r\n\
        a2@escola.example,Aluno Dois,10.0\r\na1@escola.example,Aluno Um,10.0\r\n";
    assert_eq!(report.moodle_sheets("10".parse().unwrap())[0].csv, sheet);
    assert!(report.rows.iter().all(|row| row.remarks.is_empty()));
    assert_eq!(report.sheets_to_print("hoje").len(), 2);
    assert!(report.students.iter().all(|it| it.total.is_some_and(|(passed, all)| passed == all)));
}

#[test]
fn a_student_keeps_the_accents_of_a_name_in_explorers_zip() {
    let (_, told) = grade("explorer", &[("turma.zip", teachers("class-explorer.zip"))], &["=mine"]);
    assert!(told.contains("Aluno Não Padrão     4/4") && !told.contains("a pasta é de"), "{told}");
}

#[test]
fn a_folder_tells_a_picture_from_a_work_by_its_bytes() {
    let work =
        work("aula.md", &one_step_lesson("aula", "Três"), &["ls"]).signed("Ana", 0).to_text();
    let files = [
        ("Ana_1_assignsubmission_file/a.jpg", utf16(&work)),
        ("Bia_2_assignsubmission_file/a.jpg", (0..=u8::MAX).cycle().take(100_000).collect()),
    ];
    let (_, told) = grade("pictures", &files, &["=mine"]);
    assert!(told.contains("0/1") && told.matches("só a.jpg").count() == 1, "{told}");
    let (_, listed) = grade("pictures", &files, &["--files"]);
    assert!(listed.contains("a.jpg: 1 tentativa de Ana") && listed.contains("a.jpg: ignorado"));
}

#[test]
fn a_teacher_chooses_the_decimal_sign() {
    let text = one_step_lesson("aula", "Três");
    let work = work("aula.md", &text, &[CREATE]).signed("Ana", 1).to_text();
    let files = [("lessons/aula.md", text.into()), ("a.json", work.into())];
    let sheet =
        |more: &[&str]| grade("decimal", &files, &[&["--csv", "--lang=es"], more].concat()).1;
    assert!(sheet(&[]).contains(";./a.json;\"10,0\";"));
    assert!(sheet(&["--decimal", "point"]).contains(",./a.json,10.0,"));
}

#[test]
fn editions_of_the_course_are_told_from_changed_texts() {
    let file = "01-primeiro-servico.md";
    let today = course::text(file).unwrap();
    let former = course::text("edicoes/01-primeiro-servico.1.md").unwrap();
    let cases =
        [(today, "same", 0), (former, "former", 0), (&*today.replace("## ", "##  "), "changed", 0)];
    for (text, edition, status) in cases {
        let files = [("a.json", work(file, text, &["ls"]).to_text().into())];
        let ran = grade(edition, &files, &["--json"]);
        let row: Value = serde_json::from_str(&ran.1).unwrap();
        assert_eq!((row["edition"].as_str(), ran.0), (Some(edition), status), "{row}");
        assert_eq!(row["passed"], 0, "{row}");
    }
}

#[test]
fn a_work_that_names_a_missing_edition_says_so() {
    let file = "01-primeiro-servico.md";
    let (today, former) = (course::text(file), course::text("edicoes/01-primeiro-servico.1.md"));
    let never = today.unwrap().replace("## ", "##  ");
    for (text, edition) in [(today, "same"), (former, "former"), (Some(&*never), "missing")] {
        let named = work(file, text.unwrap(), &["ls"]).without_text().to_text();
        let (files, folder) = ([("a.json", named.into())], format!("named-{edition}"));
        let row: Value = serde_json::from_str(&grade(&folder, &files, &["--json"]).1).unwrap();
        assert_eq!(row["edition"], edition, "{row}");

        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("grade").join(&folder);
        let mut record = common::program();
        let recorded = record.args(["record", "--lang", "pt"]).arg(path.join("a.json")).output();
        let warned = String::from_utf8(recorded.unwrap().stderr).unwrap();
        for said in [grade(&folder, &files, &[]).1, warned] {
            assert_eq!(said.contains("não tem a edição"), edition == "missing", "{said}");
        }
    }
}

#[test]
fn a_certificate_names_the_lessons_that_the_file_proves() {
    let text = one_step_lesson("aula", "Três");
    let of = |name: &str, line: &str| {
        let work = work("aula.md", &text, &[line]).signed(name, 1).to_text();
        grade(
            "certificate",
            &[("lessons/aula.md", text.clone().into()), ("a.json", work.into())],
            &["--certificates"],
        )
        .1
    };
    let code = |sheet: &str| sheet.lines().find(|line| line.contains("Código ")).map(str::to_owned);
    let ana = of("<Ana>", CREATE);
    assert!(
        ana.contains("&lt;Ana&gt;") && ana.contains("<td>Três</td><td>1</td><td>0</td>"),
        "{ana}"
    );
    assert_eq!(of("<Ana>", CREATE), ana);
    assert_ne!(code(&of("Bia", CREATE)), code(&ana));
    assert_eq!(of("Caio", "ls"), "", "a total that was written by hand");
}

#[test]
fn a_certificate_of_an_earlier_release_verifies_with_its_file() {
    let corpora = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/lessons/kept");
    let files =
        fs::read_dir(corpora).unwrap().map(|it| it.unwrap().path().join("certificate.json"));
    let texts = Vec::from_iter(files.filter_map(|file| fs::read_to_string(file).ok()));
    assert!(!texts.is_empty());
    for text in texts {
        let issued: Value = serde_json::from_str(&text).unwrap();
        let proof = course::corpus::restored(issued["proof"].as_str().unwrap()).unwrap();
        let verify = ["--verify", issued["code"].as_str().unwrap().trim_start_matches("Código ")];
        let (status, sheet) = grade("issued", &[("a.json", proof.into())], &verify);
        assert_eq!(status, 0, "{sheet}");
        let lessons = issued["lessons"].as_array().unwrap();
        for printed in lessons.iter().chain([&issued["name"]]) {
            assert!(sheet.contains(printed.as_str().unwrap()), "{printed} is not in:\n{sheet}");
        }
    }
}

#[test]
fn a_sheet_is_written_to_a_file_with_its_own_bytes() {
    let text = one_step_lesson("aula", "Três");
    let work = work("aula.md", &text, &[CREATE]).signed("João", 1).to_text();
    let files = [("lessons/aula.md", text.into()), ("a.json", work.into())];
    let (_, printed) = grade("output", &files, &["--csv"]);
    assert_eq!(grade("output", &files, &["--csv", "-o", "turma.csv"]), (0, String::new()));
    let written = Path::new(env!("CARGO_TARGET_TMPDIR")).join("grade/output/turma.csv");
    assert_eq!(fs::read_to_string(written).unwrap().replace('\\', "/"), printed);
    assert!(printed.starts_with('\u{feff}') && printed.contains("João"), "{printed}");
}

#[test]
fn an_endless_work_is_given_up() {
    let mut work = work("x.md", &one_step_lesson("x", "X"), &["while true; do :; done"]);
    work.now = 600 * api::SECOND_US;
    let mut class = Class::default();
    class.set_own_files(vec![OwnFile::new("x.md", &one_step_lesson("x", "X"))]);
    class.add("a.json", Ok(work.to_text().as_bytes()));
    // The loop has a thousand events in each simulated second.
    assert!((0..10_000).any(|_| !class.step(&|_| None)));
    assert!(class.report(&|_| None).rows[0].remarks[0].starts_with("leva tempo demais"));
}

#[test]
fn the_pages_steps_give_the_grade_that_many_cores_give() {
    let class = || {
        let mut class = Class::default();
        class.add(
            "a.json",
            Ok(work("x.md", &one_step_lesson("x", "X"), &[CREATE]).to_text().as_bytes()),
        );
        class.add("b.json", Ok(b"{"));
        class.set_own_files(vec![OwnFile::new("x.md", &one_step_lesson("x", "X"))]);
        class
    };
    let report = class().report(&|_| None);
    assert!(report.rows.iter().any(|row| row.graded.as_ref().is_ok_and(|own| own.passed() == 1)));
    let mut by_tasks = class();
    by_tasks.replay_by(&|_| None, |tasks| tasks.into_iter().map(Task::run).collect());
    assert_eq!((by_tasks.progress(), by_tasks.report(&|_| None)), ((1, 1), report));
}
