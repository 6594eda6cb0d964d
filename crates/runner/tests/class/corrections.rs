//! A corrected check helps the students whom it stopped, once the teacher has named her version.

use crate::moodle::on_disk;
use crate::{File, LESSON, Sitting, common, count, file, remarks, sheet_rows};
use author::class::{Class, Report};
use lesson::work::{self, Work};
use std::process::Output;

/// The first step refuses `pwd`, which is the right answer.
fn too_strict() -> String {
    LESSON.replace("ran \"pwd\"", "ran \"pwd -P\"")
}

fn by_ana(text: &str) -> Work {
    Sitting { text, ..Sitting::new(1) }.by("Ana", "")
}

fn with_versions(work: &Work, versions: &[(&str, &str)], current: Option<&str>) -> Report {
    let mut class = Class::default();
    class.add("a.json", Ok(work.to_text().as_bytes()));
    for (name, text) in versions {
        class.add(name, Ok(text.as_bytes()));
    }
    current.iter().for_each(|text| class.set_current(work::edition(text)));
    count(class)
}

#[test]
fn work_counts_in_its_own_version_or_in_the_named_one_if_that_is_better() {
    let strict = &too_strict();
    for (done_in, current, grade, is_asked) in [
        (strict.as_str(), None, "0.0", true),
        (strict, Some(LESSON), "10.0", false),
        (strict, Some(strict.as_str()), "0.0", false),
        (LESSON, None, "10.0", false),
        (LESSON, Some(strict), "10.0", false),
    ] {
        for names in [["aula.md", "nova.md"], ["aula.md", "aula.md"]] {
            let mut versions = [(names[0], strict.as_str()), (names[1], LESSON)];
            for _ in ["in order", "reversed"] {
                let report = with_versions(&by_ana(done_in), &versions, current);
                assert_eq!(sheet_rows(&report), [format!(",Ana,{grade}")], "{current:?}");
                let waiting: usize =
                    report.version_questions().iter().map(|asked| asked.students).sum();
                assert_eq!(usize::from(is_asked), waiting, "{current:?}");
                // `Sitting` claims every step, which is another remark.
                assert!(!remarks(&report)[0].contains("não é o seu"));
                versions.reverse();
            }
        }
    }
}

#[test]
fn a_version_that_the_teacher_lacks_is_remarked_only_where_it_is_the_easier_one() {
    let strict = &too_strict();
    let helped = with_versions(&by_ana(strict).signed("Ana", 0), &[("a.md", LESSON)], None);
    assert_eq!(
        (sheet_rows(&helped), remarks(&helped)),
        (vec![",Ana,10.0".into()], vec!["".into()])
    );
    assert!(helped.rows[0].notes[0].contains("0/2") && helped.rows[0].notes[0].contains("2/2"));
    let eased = with_versions(&by_ana(LESSON), &[("a.md", strict)], None);
    assert_eq!(sheet_rows(&eased), [",Ana,0.0"]);
    assert!(remarks(&eased)[0].contains("não é o seu"));
}

#[test]
fn nobody_is_asked_about_a_student_who_has_replayed_in_the_new_version() {
    let strict = &too_strict();
    let mut class = Class::default();
    class.add("a.json", Ok(work::all_to_text(vec![by_ana(strict), by_ana(LESSON)]).as_bytes()));
    class.add("1.md", Ok(strict.as_bytes()));
    class.add("2.md", Ok(LESSON.as_bytes()));
    let report = count(class);
    assert_eq!(
        (sheet_rows(&report), report.version_questions()),
        (vec![",Ana,10.0".into()], vec![])
    );
}

#[test]
fn an_exam_counts_in_its_own_version_whichever_is_named() {
    let [strict, wide] =
        [&too_strict(), LESSON].map(|text| text.replace("limit:", "exam: yes\nlimit:"));
    let report =
        with_versions(&by_ana(&strict), &[("1.md", &strict), ("2.md", &wide)], Some(&wide));
    assert_eq!(
        (sheet_rows(&report), report.version_questions()),
        (vec![",Ana,0.0".into()], vec![])
    );
}

#[test]
fn the_program_asks_for_the_current_version_and_exits_with_zero() {
    let strict = too_strict();
    let files: Vec<File> = vec![
        file("a.json", &by_ana(&strict).signed("Ana", 0)),
        ("antiga.md".into(), strict.into()),
    ];
    let folder = on_disk("current", files);
    let grade = |options: &[&str]| {
        let mut program = common::program();
        let Output { status, stdout, stderr } = program
            .args(["grade", "--moodle", "."])
            .args(options)
            .current_dir(&folder)
            .output()
            .unwrap();
        assert!(status.success());
        [stdout, stderr].map(|bytes| String::from_utf8(bytes).unwrap())
    };
    let [sheet, told] = grade(&[]);
    assert!(sheet.ends_with(",Ana,0.0\r\n") && told.contains("--current ./aula.md"), "{told}");
    let [sheet, told] = grade(&["--current", "aula.md"]);
    assert!(sheet.ends_with(",Ana,10.0\r\n") && !told.contains("--current"), "{told}");
}

#[test]
fn a_suggested_file_name_is_quoted_for_the_shell() {
    let strict = too_strict();
    let files: Vec<File> = vec![
        file("a.json", &by_ana(&strict).signed("Ana", 0)),
        ("Ana's (1); $HOME.md".into(), strict.into()),
    ];
    let folder = on_disk("quoted", files);
    let output = common::program().args(["grade", "."]).current_dir(folder).output().unwrap();
    let told = String::from_utf8(output.stderr).unwrap();
    assert!(told.contains(r"--current './Ana'\''s (1); $HOME.md'"), "{told}");
}
