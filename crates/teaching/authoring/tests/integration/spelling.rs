//! What an author writes first, without the manual, works or gets advice that does.
#![allow(clippy::unwrap_used, reason = "a test that cannot go on should stop")]

use authoring::validation::{Extent, Validator, play};
use authoring::{Recipe, lint, preview};
use lesson::format::edition::for_students;
use lesson::work::UserInput;
use lesson::{Diagnostic, Lesson, Playthrough, Script};

const HEADER: &str = "---\nid: x\ntitle: X\ncluster: 1 manager, 3 workers\nseed: 1\n---\n";

/// A service of four replicas that only node2 and node3 may run.
const PINNED: &str = "docker node update --label-add disk=ssd node2; \
    docker node update --label-add disk=ssd node3; \
    docker service create --name shop --replicas 4 --constraint 'node.labels.disk == ssd' nginx";

const QUESTION: &str = "## Think\n```ask\nWhere?\n- [ ] On node1\n- [x] Nowhere: no node fits\n\
                        - [ ] Anywhere\n```\n";

fn step(id: &str, check: &str, solution: &str) -> String {
    format!(
        "## {id}\n```check\nstep {id}\n{check}\n```\n```solution\nroot@node1 $ {solution}\n```\n"
    )
}

fn findings(text: &str) -> Vec<Diagnostic> {
    let (lesson, mut found) = lint::review("x.md", text, &|_| true);
    if lint::is_playable(&found) {
        found.extend(Validator::new("x.md", &lesson, Extent::Whole).finish());
    }
    found
}

#[test]
fn nodes_are_a_set_and_constraints_ignore_spaces() {
    let lesson =
        Lesson::parse("x.md", &[HEADER, &step("a", "node exists", "ls")].concat()).unwrap();
    let mut lab = Playthrough::new(&lesson, 1);
    let mut holds_after = |command: &str, cases: &[(&str, bool)]| {
        lab.play(&mut Script::command("node1", command));
        for (line, expected) in cases {
            let text = [HEADER, &step("a", &format!("service shop {line}"), "true")].concat();
            let player = lesson::Player::new(support::Rc::new(Lesson::parse("", &text).unwrap()));
            let run = play(lab.workbench(), &player, &lesson.steps[0].solutions[0], 0);
            assert_eq!(run.player.finished(), *expected, "{line}");
        }
    };
    holds_after(
        PINNED,
        &[
            ("nodes == node3, node2", true),
            ("nodes == \"node2, node3\"", true),
            ("nodes == node2", false),
            ("nodes != node4", true),
            ("nodes != node3", false),
            ("nodes != node1, node2", false),
            ("fits == node3, node2", true),
            ("constraint == \"node.labels.disk==ssd\"", true),
            ("constraint ~ \"*disk  ==  ssd\"", true),
            ("constraint != \"node.labels.disk==ssd\"", false),
            ("constraint == \"node.labels.disk==s sd\"", false),
        ],
    );
    let drain = |node| format!("docker node update --availability drain {node}; sleep 20");
    holds_after(&drain("node2"), &[("nodes == node3", true), ("nodes == none", false)]);
    holds_after(&drain("node3"), &[("nodes == none", true)]);
}

#[test]
fn each_suggested_word_gives_a_line_that_parses() {
    for (line, expected) in [
        ("service shop replica == 1/1", "«replicas»"),
        ("servce shop replica == 1/1", "«service»"),
        ("node node2 labels.disk == ssd", "«label.disk»"),
        ("node node2 tag == ssd", "label.…"),
        ("service shop tasks on node4", "service shop nodes == node4"),
        ("task shop.* node != node4", "task[name ~ \"shop.*\"]"),
        ("service shop nodes == node2, node9", "node9"),
    ] {
        let found = findings(&[HEADER, &step("a", line, PINNED)].concat());
        assert!(found[0].to_string().contains(expected), "{line}: {found:?}");
    }
    for line in ["service shop exists em node4", "service[exist == 1] count == 1", "lots leader"] {
        let found = findings(&[HEADER, &step("a", line, PINNED)].concat());
        assert!(!found[0].help.contains("quis dizer"), "{line}: {found:?}");
    }
    let found = findings(&[HEADER, &step("a", "task shop node == node2", PINNED)].concat());
    assert!(found[0].to_string().contains("service shop nodes =="), "{found:?}");
}

#[test]
fn validation_tries_undoing_each_earlier_step() {
    let first = step("pin", "service shop nodes == node2, node3", PINNED);
    let drain = "docker node update --availability drain";
    let second =
        step("drain", "service shop nodes == none", &format!("{drain} node2; {drain} node3"));
    let undone = |guards: &str| {
        let check = format!("service shop nodes != none\nservice shop running == 4/4\n{guards}");
        let third = step("recover", &check, "docker node update --label-add disk=ssd node4");
        let found = findings(&[HEADER, &first, &second, &third].concat());
        found.into_iter().map(|it| it.message).find(|message| message.contains("desfaz"))
    };
    let drained = "node[availability == drain] count == 2";
    assert!(undone("").unwrap().contains("--availability=active node3"));
    assert!(undone(drained).unwrap().contains("--constraint-rm="));
    assert_eq!(undone(&format!("{drained}\nservice shop constraint ~ \"*ssd\"")), None);
    assert_eq!(undone("free undo"), None);
}

/// Whether a lesson's last step passes with this answer to its first question.
fn accepts(text: &str, value: &str) -> bool {
    let lesson = Lesson::parse("x.md", text).unwrap();
    let mut lab = Playthrough::new(&lesson, 1);
    let (id, value) = (lesson.steps[0].asks[0].id.clone(), value.to_owned());
    lab.act(UserInput::Answer { id, value });
    lab.player().finished()
}

#[test]
fn a_marked_question_is_a_whole_step_and_keeps_its_answers_when_reworded() {
    let text = [HEADER, QUESTION].concat();
    assert_eq!(findings(&text), []);
    let ask = |text: &str| Lesson::parse("x.md", text).unwrap().steps.remove(0).asks.remove(0);
    assert_eq!((ask(&text).several, &*ask(&text).choices[1].1), (false, "Nowhere: no node fits"));
    let reworded = text.replace("Where?", "On which node?").replace("Nowhere", "None");
    assert_eq!(ask(&reworded.replace("Think", "Guess")).id, ask(&text).id);
    assert!(accepts(&text, "b") && accepts(&reworded, "b") && !accepts(&text, "a"));

    let several = text.replace("[ ] Anywhere", "[X] Anywhere");
    assert!(ask(&several).several && accepts(&several, "b+c") && !accepts(&several, "b"));
    let unmarked = text.replace("[x]", "[ ]");
    assert_eq!(findings(&unmarked)[0].code, "E115");
    let explained = text.replace("On node1", "On node1 -> It has no label.");
    assert_eq!(findings(&explained)[0].code, "E123");
}

#[test]
fn a_student_edition_hides_the_mark() {
    let with_check = QUESTION.to_owned() + "```check\nstep s\ndone No node fits.\n```\n";
    for (mode, body) in [("homework", QUESTION), ("homework", &with_check), ("yes", QUESTION)] {
        let text = HEADER.replace("seed: 1", &format!("exam: {mode}")) + body;
        let edition = for_students(&text);
        assert!(!edition.contains("[x]") && !edition.contains("== b"), "{edition}");
        assert!(!edition.contains("No node fits") && edition.contains("- b: Nowhere"), "{edition}");
        assert!(accepts(&edition, "b"), "{edition}");
        assert_eq!(accepts(&edition, "a"), mode == "yes", "{edition}");
    }
    let drawn = HEADER.replace("seed: 1", "draw:\n  n: [a, b]");
    let variant = QUESTION.replace("ask\n", "ask\nif n == a\n");
    let found = findings(&[&drawn, QUESTION, &variant[9..]].concat());
    assert!(found.iter().any(|finding| finding.code == "E123"), "{found:?}");
}

#[test]
fn the_starter_lesson_takes_ready_made_steps_without_a_warning() {
    let mut text = authoring::skeleton("x", "X");
    let others = Recipe::ALL.into_iter().skip(1).filter(|recipe| *recipe != Recipe::Election);
    for recipe in [Recipe::Service].into_iter().chain(test_support::sweep::sample(1, others)) {
        (text, _) = recipe.add_to(&text).unwrap();
    }
    assert_eq!(findings(&text), []);
}

#[test]
fn a_preview_stands_at_the_changed_step_in_the_students_text() {
    let steps = ["a", "b", "c"].map(|id| {
        step(id, &format!("secret {id} exists"), &format!("echo 1 | docker secret create {id} -"))
    });
    let text = HEADER.replace("seed: 1", "exam: yes") + &steps.concat();
    assert_eq!(preview::changed_step(&text, &text.replace("step b", "step d")), Some(1));
    assert_eq!(preview::changed_step(&text, &text.replace("title: X", "title: Y")), Some(0));
    let work = preview::work_at("x.md", &text, 2).unwrap();
    assert_eq!(work.passed, Some(2));
    assert!(!work.head.text.unwrap().contains("secret create"));
    let failing = text.replace("create b", "create other");
    assert_eq!(preview::work_at("x.md", &failing, 2).unwrap().passed, Some(1));
}
