//! The texts that a teacher's browser keeps for grading.

use super::lab::text;
use super::scenes::empty_browser;
use crate::storage::handed_out::{HandedOut, all, forget_exams, keep, was_homework};
use serde_json::json;

fn names(texts: &[HandedOut]) -> Vec<String> {
    texts.iter().map(|kept| format!("{} {}", kept.id(), kept.number)).collect()
}

#[test]
fn figures_take_no_room() {
    empty_browser();
    let figures = format!(
        "<!-- enxame-anexos {}-->\n",
        json!({ "figures": [["a", "x".repeat(300_000)]], "terms": [] })
    );
    for text in [text("a", 0), text("b", 0) + &figures, text("b", 1) + &figures] {
        assert_eq!(keep(&text, None).unwrap().evicted, []);
    }
    assert_eq!(names(&all()), ["b 2", "b 1", "a 1"]);
}

#[test]
fn every_evicted_text_is_named_and_one_that_cannot_fit_evicts_none() {
    empty_browser();
    let long = |version, bytes| text("b", version) + &"x".repeat(bytes);
    keep(&text("a", 0), None);
    keep(&long(0, 300_000), None);
    assert_eq!(keep(&long(1, 600_000), None), None);
    let receipt = keep(&long(1, 300_000), None).unwrap();
    assert_eq!((receipt.number, names(&receipt.evicted)), (2, vec!["a 1".into(), "b 1".into()]));
    assert_eq!(names(&all()), ["b 2"]);
}

#[test]
fn a_text_keeps_its_number_and_exams_go_with_their_course() {
    empty_browser();
    let exam = text("p", 0).replace("cluster:", "exam: yes\ncluster:");
    let texts = [text("a", 0), text("a", 1), exam, text("a", 0), text("a", 2)];
    assert_eq!(texts.map(|text| keep(&text, None).unwrap().number), [1, 2, 1, 1, 3]);
    forget_exams();
    assert_eq!(names(&all()), ["a 3", "a 1", "a 2"]);
}

#[test]
fn a_correction_of_homework_is_homework_too() {
    empty_browser();
    let homework = lesson::format::edition::with_homework(&text("a", 0), true);
    for (text, is_homework) in [(text("a", 0), false), (homework, true), (text("a", 0), false)] {
        assert_eq!(keep(&text, None).unwrap().number, 1);
        assert_eq!([was_homework("a"), was_homework("b")], [is_homework, false]);
    }
    let of_release_1_4 =
        serde_json::json!([{"text": text("a", 0), "number": 1, "is_homework": true}]);
    crate::storage::set_setting("handed-out", &of_release_1_4.to_string());
    assert!(was_homework("a"));
}

#[test]
fn a_copy_with_a_new_title_names_the_lesson_whose_id_it_has() {
    empty_browser();
    let copy = |version| text("a", version).replace("title: a", "title: c");
    let titles =
        [text("a", 0), copy(0), copy(0), copy(1)].map(|it| keep(&it, None).unwrap().former_title);
    assert_eq!(titles, [None, Some("a".into()), Some("a".into()), None]);
}
