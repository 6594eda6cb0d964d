//! A corrected check helps the students whom it stopped, once the teacher has named the version.

use super::moodle::on_disk;
use super::{File, LESSON, Sitting, answered, as_exam, asked, class_of, count, enxame, file};
use super::{remarks, sheet_rows, skipping, titles};
use grading::{Change, Class, HandOut, OwnFile, Question, Role};
use lesson::work::{self, Date, TimedInput, UserInput, Work};

/// The first step refuses `pwd`, which is the right answer.
fn too_strict() -> String {
    LESSON.replace("ran \"pwd\"", "ran \"pwd -P\"")
}

fn by_ana(text: &str) -> Work {
    Sitting { text, ..Sitting::new(1) }.by("Ana", "")
}

fn with_versions(work: &Work, versions: &[(&str, &str)]) -> Class {
    class_of(versions, &[file("a.json", work)])
}

#[test]
fn work_counts_in_its_own_version_or_in_the_current_one_if_that_is_better() {
    let strict = &too_strict();
    for (done_in, current, grade) in [
        (strict.as_str(), "nenhuma", None),
        (strict, "(nova.md)", Some("10.0")),
        (strict, "(antiga.md)", Some("0.0")),
        (LESSON, "nenhuma", Some("10.0")),
        (LESSON, "(antiga.md)", Some("10.0")),
    ] {
        let mut versions = [("antiga.md", strict.as_str()), ("nova.md", LESSON)];
        for _ in ["in order", "reversed"] {
            let report = answered(with_versions(&by_ana(done_in), &versions), &[current]);
            let expected = Vec::from_iter(grade.map(|grade| format!(",Ana,{grade}")));
            assert_eq!((sheet_rows(&report), asked(&report)), (expected, 1 - grade.iter().count()));
            versions.reverse();
        }
    }
}

#[test]
fn a_version_that_the_teacher_lacks_is_shown_and_asked_about() {
    let strict = &too_strict();
    let class = || with_versions(&by_ana(LESSON), &[("a.md", strict)]);
    let report = count(&mut class());
    let changes = [Change::Removed("ran \"pwd -P\"".into()), Change::Added("ran \"pwd\"".into())];
    assert_eq!(report.questions[0].changes[1..], changes);
    assert!(report.rows[0].is_withheld && sheet_rows(&report).is_empty());
    assert_eq!(sheet_rows(&answered(class(), &["not-mine"])), [",Ana,0.0"]);
    assert_eq!(sheet_rows(&answered(class(), &["mine"])), [",Ana,10.0"]);
}

#[test]
fn a_correction_of_prose_asks_nothing_and_adds_no_replay() {
    let reworded = &LESSON.replace("## Um\n", "## Primeiro\n\nOnde você está?\n");
    let work = Sitting { steps: 1, ..Sitting::new(1) }.by("Ana", "");
    for versions in [&[("1.md", LESSON), ("2.md", reworded)][..], &[("2.md", reworded)]] {
        let mut class = with_versions(&work, versions);
        let report = count(&mut class);
        assert_eq!((sheet_rows(&report), class.progress()), (vec![",Ana,5.0".into()], (1, 1)));
    }
}

#[test]
fn a_student_who_did_both_versions_has_one_line_with_the_better_grade() {
    let strict = &too_strict();
    let both = ("a.json".into(), work::all_to_text(vec![by_ana(strict), by_ana(LESSON)]).into());
    let report = answered(class_of(&[("1.md", strict), ("2.md", LESSON)], &[both]), &["(1.md)"]);
    assert_eq!((sheet_rows(&report), report.lines().len()), (vec![",Ana,10.0".into()], 1));
    assert_eq!(report.students[0].total, Some((2, 2)));
}

/// An exam whose second question asks for `hostname`, with the check and the answer key given.
fn exam(check: &str, key: &str) -> String {
    let third = format!(
        "\n## Três\n\n```ask\nid cor\nQual?\n- a: Azul.\n- b: Verde.\n```\n\n```check\nstep tres\n\
        ran \"whoami\"\nanswer cor == {key}\n```\n```solution\nroot@node1 $ whoami\n```\n"
    );
    as_exam().replace("ran \"hostname\"", &format!("ran \"{check}\"")) + &third
}

/// Ana does what each question asks, skips the one that refuses her, and answers `a`.
fn with_skip(text: &str) -> File {
    let mut work = skipping(Sitting { text, steps: 3, ..Sitting::new(1) }.by("Ana", ""), 2);
    let input = UserInput::Answer { id: "cor".into(), value: "a".into() };
    work.inputs.push(TimedInput { at: 3_500_000, input, ..work.inputs[0].clone() });
    file("a.json", &work)
}

#[test]
fn a_corrected_exam_is_applied_and_a_skip_stays_with_its_question() {
    let [strict, fixed] = [exam("hostname -f", "a"), exam("hostname", "a")];
    let (both, only_fixed) = ([("1.md", &*strict), ("2.md", &*fixed)], [("2.md", &*fixed)]);
    for (own, answer, grade) in [
        (&both[..], "(2.md)", "10.0"),
        (&both, "(1.md)", "6.7"),
        (&only_fixed, "earlier", "10.0"),
        (&only_fixed, "not-mine", "10.0"),
    ] {
        let class = || class_of(own, &[with_skip(&strict)]);
        let open = count(&mut class());
        assert_eq!((asked(&open), sheet_rows(&open)), (1, vec![]), "{answer}");
        assert_eq!(
            sheet_rows(&answered(class(), &[answer])),
            [format!(",Ana,{grade}")],
            "{answer}"
        );
    }
}

#[test]
fn an_earlier_exam_without_its_file_takes_the_answers_of_the_corrected_one() {
    // The correction is stricter in the second question, so the earlier version is her better one.
    let earlier = exam("hostname", "a");
    let mut work = Work::from_text(str::from_utf8(&with_skip(&earlier).1).unwrap()).unwrap();
    work.inputs.retain(|act| act.input != UserInput::Skip);
    for (key, grade) in [("a", ",Ana,10.0"), ("b", ",Ana,6.7")] {
        let class = with_versions(&work, &[("2.md", &exam("hostname -f", key))]);
        assert_eq!(sheet_rows(&answered(class, &["earlier"])), [grade]);
    }
}

#[test]
fn a_skip_reaches_its_question_when_the_correction_adds_one_before_it() {
    let added = "## Zero\n\n```check\nstep zero\nran \"id\"\n```\n\
        ```solution\nroot@node1 $ id\n```\n\n## Dois";
    let (strict, longer) =
        (exam("hostname -f", "a"), exam("hostname", "a").replace("## Dois", added));
    let report = answered(class_of(&[("2.md", &longer)], &[with_skip(&strict)]), &["not-mine"]);
    let steps = &report.rows[0].graded.as_ref().unwrap().steps;
    assert_eq!(Vec::from_iter(steps.iter().map(|it| it.passed)), [true, false, false, true]);
}

#[test]
fn an_exam_with_other_draws_is_no_correction() {
    let strict = exam("hostname -f", "a");
    let redrawn = exam("hostname", "a").replace("100..999", "10..99");
    let report =
        count(&mut class_of(&[("1.md", &strict), ("2.md", &redrawn)], &[with_skip(&strict)]));
    assert_eq!(sheet_rows(&report), [",Ana,6.7"]);
    assert!(report.rows[0].notes[0].contains("muda a preparação ou o sorteio"));
    let unknown = count(&mut class_of(&[("2.md", &redrawn)], &[with_skip(&strict)]));
    let values = Vec::from_iter(unknown.questions[0].choices.iter().map(|it| it.value.as_str()));
    assert_eq!(values, ["mine", "not-mine"]);
}

#[test]
fn a_missing_exam_is_one_question_that_names_the_button() {
    let text = exam("hostname", "a");
    let mut class = class_of(
        &[],
        &[
            with_skip(&text),
            file("b.json", &Sitting { text: &text, ..Sitting::new(2) }.by("Bia", "")),
        ],
    );
    let report = count(&mut class);
    assert_eq!(
        (asked(&report), report.withheld(), remarks(&report).concat()),
        (1, 2, String::new())
    );
    assert!(report.questions[0].facts[0].contains("«Suas lições»"));
    class.set_own_files(vec![OwnFile::new("prova.md", &text)]);
    assert_eq!(asked(&count(&mut class)), 0);
}

#[test]
fn versions_are_in_order_with_their_numbers_dates_and_steps() {
    let strict = too_strict();
    let handed_out = |number, text: &str| {
        let date = Some(Date { ms: 1_798_336_800_000 + i64::from(number) * 86_400_000, zone: 0 });
        OwnFile {
            role: Role::HandedOut(HandOut { number, date }),
            ..OwnFile::new(&format!("{number}.md"), text)
        }
    };
    for (earlier, later) in [(&*strict, LESSON), (LESSON, &*strict)] {
        let bia = Sitting::new(2).by("Bia", "");
        let mut class = class_of(&[], &[file("a.json", &by_ana(&strict)), file("b.json", &bia)]);
        class.set_own_files(vec![handed_out(3, later), handed_out(1, earlier)]);
        let Question { sentence, facts, .. } = &count(&mut class).questions[0];
        assert!(
            facts[0].starts_with("A versão 1,") && facts[0].contains("28/12/2026"),
            "{facts:?}"
        );
        assert!(
            facts[1].starts_with("A versão 3,") && facts[1].contains("confere em «Um»"),
            "{facts:?}"
        );
        assert!(!(facts.concat() + sentence).contains("ran "), "{facts:?}");
    }
}

#[test]
fn the_columns_follow_the_course_under_any_file_names() {
    let other = LESSON.replace("id: aula", "id: b").replace("title: Aula", "title: Zebra");
    let works = [by_ana(LESSON), by_ana(&other)];
    let course = "# C\n## U\n- [Z](z.md)\n- [A](a.md)\n";
    let own = [
        ("0.md", LESSON),
        ("1.md", &other),
        ("z.md", &other),
        ("a.md", LESSON),
        ("curso.md", course),
    ];
    let both = ("a.json".into(), work::all_to_text(works.into()).into());
    assert_eq!(titles(&count(&mut class_of(&own, &[both]))), ["Zebra", "Aula"]);
}

#[test]
fn the_program_withholds_a_grade_until_it_gets_the_answer_that_it_printed() {
    let strict = too_strict();
    let work = file("a.json", &by_ana(&strict).signed("Ana", 0));
    let folder = &on_disk("current", vec![work, ("lessons/antiga.md".into(), strict.into())]);
    let line = "grade --moodle --max 100 a.json";
    let (status, sheet, told) = enxame(folder, line);
    assert_eq!((status, &*sheet), (Some(1), ""), "{told}");
    let offer = told.lines().find(|it| it.contains("--answer") && it.contains("aula.md")).unwrap();
    let answer = Vec::from_iter(offer.split_whitespace().take(2)).join(" ");
    for option in [&*answer, "--current lessons/aula.md"] {
        let (status, sheet, told) = enxame(folder, &format!("{line} {option}"));
        assert!(status == Some(0) && sheet.ends_with(",Ana,100.0\r\n"), "{sheet}{told}");
    }
    let (_, row, _) = enxame(folder, "grade --json a.json");
    assert!(row.contains("\"passed\":null") && row.contains("\"counts\":false"), "{row}");
}
