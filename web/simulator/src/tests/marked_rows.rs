//! The rows of an output that have met a `shown` check.

use super::Page;
use lesson::Work;
use lesson::work::Head;

/// The rows that are marked after a line, in a lesson with that head and those checks.
fn marked(head: &str, checks: &str, line: &str) -> Vec<String> {
    let text = format!(
        "---\nid: x\ntitle: X\nseed: 1\ncluster: 1 manager, 2 workers as node\n{head}---\n\
         ## Um\n```check\nstep um\n{checks}\ndone Viu.\n```\n\
         ```solution\nroot@node1 $ docker node ls\n```\n"
    );
    let head = Head { seed: 1, text: Some(text), ..Head::default() };
    let mut page = Page::of(&Work::new("x.md", head.in_this_build(), Vec::new(), 0, 0));
    page.enter("node1", line);
    page.wait(2);
    assert_eq!(page.frame.lesson.as_ref().map(|lesson| lesson.view.steps.len()), Some(1));
    page.frame.meanings.iter().flat_map(|meaning| meaning.met.clone()).collect()
}

#[test]
fn only_the_rows_that_a_check_asks_for_are_marked() {
    for (checks, line, wanted) in [
        ("shown node[role == worker]", "docker node ls", &["node2", "node3"][..]),
        ("shown node ~ \"*leader*\"", "docker node ls; sleep 1", &["node1"]),
        ("shown node node2 ~ \"*hostname*\"", "docker node inspect node2", &["\"node2\""]),
        ("shown node node2", "docker node inspect node2", &[]),
        ("shown \"*swarm: active*\"", "docker info", &["Swarm: active"]),
        ("shown \"*swarm: active*\"", "echo Swarm: active", &[]),
        ("shown node[status == down]", "docker node ls", &[]),
    ] {
        let rows = marked("", checks, line);
        let fits = rows.iter().zip(wanted).all(|(row, word)| row.contains(word));
        assert!(fits && rows.len() == wanted.len(), "{checks}: {rows:?}");
    }
}

#[test]
fn an_exam_or_a_lesson_without_clues_marks_no_row() {
    assert_eq!(marked("", "shown node", "docker node ls").len(), 3);
    assert!(marked("clues: no\n", "shown node", "docker node ls").is_empty());
    assert!(marked("exam: yes\n", "shown node", "docker node ls").is_empty());
}
