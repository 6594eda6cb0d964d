//! A true certificate verifies with any later file of its student.

use super::{File, LESSON, Sitting, as_exam, class_of, count, file, graded_in};
use grading::{Report, Verification};
use lesson::work::{Student, Work, all_to_text};

fn lesson(number: u32) -> String {
    LESSON.replace("id: aula", &format!("id: a{number}")).replace("Aula", &format!("Aula {number}"))
}

fn finished(number: u32, sitting: u32) -> Work {
    Sitting { text: &lesson(number), ..Sitting::new(sitting) }.by("Ana Lima", "")
}

fn all_of(path: &str, signer: (&str, &str), works: &[Work]) -> File {
    let signed = works.iter().map(|work| work.clone().signed(Student::new(signer.0, signer.1), 2));
    (path.into(), all_to_text(signed.collect()).into())
}

fn with_texts(files: &[File], code: Option<&str>) -> Report {
    let texts = [1, 2, 3].map(lesson);
    let course = "# Redes\n## U\n- [1](1.md)\n- [2](2.md)\n";
    let mut class = class_of(
        &[("1.md", &texts[0]), ("2.md", &texts[1]), ("3.md", &texts[2]), ("curso.md", course)],
        files,
    );
    class.set_certificate(code.map(str::to_owned));
    count(&mut class)
}

fn code_of(files: &[File]) -> String {
    let page = with_texts(files, None).certificates("hoje").unwrap();
    page.split_once("Código ").unwrap().1.split('<').next().unwrap().to_owned()
}

fn verified(code: &str, file: File) -> Verification {
    with_texts(&[file], Some(code)).verification.unwrap()
}

const ANA: (&str, &str) = ("Ana Lima", "");

#[test]
fn the_code_is_the_same_from_each_file_that_finishes_the_same_lessons() {
    let works = [finished(1, 1), finished(2, 2)];
    let mut later = works.clone();
    later.iter_mut().for_each(|work| work.now += 77_000_000);
    let (first_week, last) = (all_of("a.json", ANA, &works[..1]), all_of("b.json", ANA, &later));
    let code = code_of(&[all_of("proof.json", ANA, &works)]);
    assert_eq!(
        [code_of(&[first_week.clone(), last.clone()]), code_of(&[last])],
        [code.clone(), code.clone()]
    );
    assert_ne!(code_of(&[first_week]), code);
}

#[test]
fn a_later_file_names_the_lessons_that_the_code_covers() {
    let code = code_of(&[all_of("a.json", ANA, &[finished(1, 1), finished(3, 3)])]);
    // She has done the first lesson again, finished another, and completed her name.
    let later = [finished(1, 11), finished(2, 2), finished(3, 3)];
    let found = verified(
        &code.to_lowercase().replace('-', " "),
        all_of("b.json", ("Ana C. Lima", "26"), &later),
    );
    assert!(
        found.lessons == ["Aula 1", "Aula 3"] && found.sentence.contains("de Ana Lima"),
        "{found:?}"
    );

    let bias = [1, 3].map(|it| Sitting { text: &lesson(it), ..Sitting::new(9) }.by("Bia", ""));
    for file in [all_of("b.json", ("Bia", ""), &bias), all_of("a.json", ANA, &later[..2])] {
        assert_eq!(verified(&code, file).lessons, [""; 0]);
    }
    assert!(
        verified(&code[1..], all_of("a.json", ANA, &later)).sentence.contains("não é um código")
    );
}

#[test]
fn a_verifier_without_the_teachers_texts_answers_no_question() {
    let proof = all_of("a.json", ANA, &[finished(1, 1)]);
    let mut class = class_of(&[], std::slice::from_ref(&proof));
    class.set_certificate(Some(code_of(&[proof])));
    let report = count(&mut class);
    let lessons = &report.verification.as_ref().unwrap().lessons;
    assert_eq!(lessons, &["Aula 1 (conferida com o texto que veio no arquivo do aluno)"]);
    assert!(report.withheld() == 1 && !report.has_certificates());
}

#[test]
fn a_certificate_names_the_course_of_its_lessons_and_no_exam_earns_one() {
    let names_course = |works: &[Work]| {
        let page = with_texts(&[all_of("a.json", ANA, works)], None).certificates("hoje");
        page.unwrap().contains("do curso «Redes»")
    };
    assert!(names_course(&[finished(1, 1)]) && !names_course(&[finished(1, 1), finished(3, 3)]));
    let text = &as_exam();
    let report =
        graded_in(text, &[file("a.json", &Sitting { text, ..Sitting::new(1) }.by("Ana", ""))]);
    assert!(report.rows[0].mark == "10,0" && !report.has_certificates());
}
