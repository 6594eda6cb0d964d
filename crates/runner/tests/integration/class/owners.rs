//! Whose a work is, when its folder and the name in it are compared.

use super::{Sitting, as_exam, asked, file, graded, graded_after, graded_in};
use super::{remarks, sheet_rows, submitted};
use authoring::archive::pack;
use lesson::work::Student;

#[test]
fn a_name_is_asked_about_only_if_it_is_not_the_owners() {
    let question = |owner: &str, typed: &str| {
        let work = Sitting::new(1).by(typed, "");
        let report = graded(&[submitted(&format!("{owner}_1"), &work)]);
        String::from_iter(report.questions.into_iter().map(|question| question.sentence))
    };
    for (owner, typed) in [
        ("João da Silva", "JOAO SILVA"),
        ("Joa\u{303}o Nun\u{303}ez", "João Núñez"),
        ("Iña Peña", "Ina Pena"),
        ("Ana Clara Lima", "Lima, Ana Clara"),
        ("Ana Clara Lima", "Ana C. Lima"),
        ("Ana Clara Lima", "ana"),
        ("Ana Lima", "Ana Clara de Souza Lima"),
        ("Ana Lima", "ana.lima@escola.example"),
        ("Ana Lima", "AnaLima"),
        ("Rui DÁvila Júnior", "Rui D'Ávila Jr."),
        ("Ana Lima", ""),
    ] {
        assert_eq!(question(owner, typed), "", "{owner}, {typed}");
    }
    for (owner, typed) in [
        ("Ana Lima", "Ana Souza"),
        ("Bia Lima", "Lia Lima"),
        ("Aluno 1", "Aluno 12"),
        ("Ana Lima", "A"),
        ("Ana Lima", "???"),
        ("Rafael Souza", "Rafa Sousa"),
        ("Grupo 3", "Ana Lima"),
    ] {
        let expected = format!("Na pasta de «{owner}» há um trabalho assinado por «{typed}».");
        assert!(question(owner, typed).starts_with(&expected), "{owner}, {typed}");
    }
}

#[test]
fn a_classmates_file_gets_a_row_without_her_key_and_she_is_not_accused() {
    let work = Sitting::new(1).by("Gabriela Reis", "26");
    for copier in ["Beto Dias", "Gabriel Reis"] {
        for ending in ["_1_assignsubmission_file/", "_1_assignsubmission_file_"] {
            let of = |owner: &str| file(&format!("turma/{owner}{ending}a.json"), &work);
            let files = [of(copier), of("Gabriela Reis")];
            assert_eq!(sheet_rows(&graded(&files)), [""; 0]);
            for (answer, grade) in [("shared", "10.0"), ("copied", "0.0")] {
                let report = graded_after(&[answer], &files);
                let rows = ["26,Gabriela Reis,10.0", &format!(",{copier},{grade}")];
                assert_eq!(sheet_rows(&report), rows);
                assert!(report.is_settled() && report.rows[1].decision.is_none());
                assert_eq!(report.sheets_to_print("hoje").len(), 1);
            }
        }
    }
}

#[test]
fn swapped_files_give_nobody_the_others_key() {
    let report = graded_after(
        &["each", "shared"],
        &[
            submitted("Ana_1", &Sitting::new(1).by("Beto", "2")),
            submitted("Beto_2", &Sitting::new(2).by("Ana", "1")),
        ],
    );
    assert_eq!(sheet_rows(&report), [",Ana,10.0", ",Beto,10.0"]);
}

#[test]
fn a_student_who_uploaded_a_classmates_file_keeps_a_row() {
    let work = Sitting::new(1).by("Ana", "1");
    let report = graded_after(&["signer"], &["Ana_1", "Beto_2"].map(|it| submitted(it, &work)));
    assert_eq!(Vec::from_iter(report.students.iter().map(|it| &it.name)), ["Ana", "Beto"]);
    assert_eq!(sheet_rows(&report), ["1,Ana,10.0"]);
}

#[test]
fn folders_that_are_not_people_accuse_nobody() {
    let works = [(1, "Ana"), (2, "Beto"), (3, "Caio")]
        .map(|(number, name)| Sitting::new(number).by(name, ""));
    let [ana, beto, caio] = &works;
    for files in [
        vec![submitted("Alfa_1", ana), submitted("Delta_2", beto), submitted("Gama_3", caio)],
        vec![file("ana/a.json", ana), file("atrasados/b.json", beto), file("manhã/c.json", caio)],
    ] {
        let report = graded_after(&["signer"], &files);
        assert!(remarks(&report).concat().is_empty() && report.questions.len() <= 1);
        assert_eq!(sheet_rows(&report), [",Ana,10.0", ",Beto,10.0", ",Caio,10.0"]);
    }
}

#[test]
fn a_renamed_copy_and_a_picture_are_named() {
    let work = Sitting::new(1).by("Ana", "26");
    let picture = ("caio.png".into(), b"\x89PNG\0\0".to_vec());
    let report = graded(&[file("ana.json", &work), file("beto/a.json", &work), picture]);
    assert_eq!(sheet_rows(&report), ["26,Ana,10.0"]);
    let said = remarks(&report);
    assert!(said[0].contains("o mesmo trabalho: ana.json; beto/a.json"), "{said:?}");
    assert!(report.remarks[0].ends_with("ficou de fora: caio.png"), "{:?}", report.remarks);
    let listed = Vec::from_iter(report.files.iter().map(|file| &file.path));
    assert_eq!(listed, ["ana.json", "beto/a.json", "caio.png", "minha.md"]);
}

#[test]
fn a_copy_is_reported_where_the_folders_do_not_tell_whose_it_is() {
    let work = Sitting::new(1).by("Ana", "26");
    let files = ["Ana_1", "Ana_2"].map(|owner| submitted(owner, &work));
    let report = graded_after(&["separate"], &files);
    assert!(report.open_questions().any(|it| it.sentence.contains("o mesmo trabalho")));
    assert_eq!(sheet_rows(&graded_after(&["separate", "everybody"], &files)).len(), 2);
    let files = ["Participant_1", "Participant_2"].map(|owner| submitted(owner, &work));
    let said = remarks(&graded_after(&["signer"], &files));
    assert!(said.iter().all(|said| said.contains("trabalho: Participant_1")), "{said:?}");
}

#[test]
fn namesakes_have_a_row_each_and_their_common_draw_is_no_copy() {
    let text = &as_exam();
    let files = [
        submitted("Ana_1", &Sitting { text, ..Sitting::new(1) }.by("Ana", "")),
        submitted("Ana_2", &Sitting { text, steps: 1, ..Sitting::new(2) }.by("Ana", "")),
        ("Ana_3_assignsubmission_file/a.json".into(), Vec::new()),
    ];
    let report = graded_in(text, &files);
    assert_eq!(remarks(&report), ["", "", "arquivo vazio: peça-o de novo"]);
    let expected = [
        ",Ana (Ana_1_assignsubmission_file/enxame.json),10.0",
        ",Ana (Ana_2_assignsubmission_file/enxame.json),5.0",
    ];
    assert_eq!(
        (sheet_rows(&report), report.students.len()),
        (expected.map(String::from).into(), 3)
    );
}

#[test]
fn a_student_who_hands_in_twice_is_one_student() {
    let early = Sitting { steps: 1, ..Sitting::new(1) }.by("Ana Lima", "26");
    let whole = Sitting::new(1).by("Ana Lima", "26");
    let signed = |name, key| whole.clone().signed(Student::new(name, key), 2);
    let anew = Sitting::new(2).by("Lima, Ana", "alima");
    for (questions, files) in [
        (0, [file("a.json", &early), file("b.json", &signed("ANA LIMA", "26"))]),
        (0, [file("a.json", &early), file("b.json", &signed("Ana Lima", ""))]),
        (1, [file("a.json", &early), file("b.json", &signed("ana", "26"))]),
        (1, [file("a.json", &early), file("b.json", &signed("Ana Lima", "alima"))]),
        (1, [submitted("um/Ana Lima_1", &early), submitted("dois/Ana Lima_8", &anew)]),
        (1, [submitted("Ana Lima_1", &early), submitted("Ana Lima_8", &whole)]),
    ] {
        assert_eq!(asked(&graded(&files)), questions, "{}", files[1].0);
        let report = graded_after(&["mesmo aluno"], &files);
        assert_eq!(sheet_rows(&report), ["26,Ana Lima,10.0"]);
        assert!(report.rows.iter().all(|row| row.like.is_empty()));
    }
}

#[test]
fn an_exam_stays_its_students_under_a_fuller_name_or_another_kind_of_key() {
    let text = &as_exam();
    for (begun, signed, is_own) in [
        (("Ana", ""), Student::new("Ana Lima", "26"), true),
        (("Lima, Ana", "alima"), Student::new("Ana Lima", "ana@escola.example"), true),
        (("Ana Lima", "27"), Student::new("Ana Lima", "26"), false),
        (("Ana Souza", ""), Student::new("Ana Lima", ""), false),
    ] {
        let (name, key) = begun;
        let work = Sitting { text, ..Sitting::new(1) }.by(name, key).signed(signed, 2);
        let report = graded_in(text, &[file("a.json", &work)]);
        assert_eq!(asked(&report) == 0, is_own, "{begun:?}: {:?}", report.questions);
    }
}

#[test]
fn an_archive_that_lies_too_deep_still_gives_its_owner_a_row() {
    let mut inner = file("a.json", &Sitting::new(1).by("Ana", ""));
    for mark in ["10,0", "10,0", ""] {
        let bytes = pack(&[inner]).unwrap();
        let download = pack(&[("Ana_1_assignsubmission_file/a.zip".into(), bytes.clone())]);
        let report = graded(&[("turma.zip".into(), download.unwrap())]);
        assert_eq!([&report.students[0].name, &report.rows[0].mark], ["Ana", mark]);
        inner = ("a.zip".into(), bytes);
    }
}
