//! An open line of the checks leads on, and gives nothing away that the lesson keeps back.

use super::Page;
use lesson::Work;
use lesson::work::Head;
use wire::Lead;

const STEP: &str = "## A\n\n```ask\nid nome\nQual?\n```\n\n\
    ```check\nstep a\nanswer nome == a as \"O nome\"\n\
    volume um exists as \"O volume\" -> Crie o volume.\n\
    volume[driver == local] count == 1 as \"Um só\" -> Há mais de um.\n```\n\n\
    ```solution\nroot@node1 $ docker volume create um\n```\n";

fn leads_after(header: &str, lines: &[&str]) -> Vec<(usize, Lead)> {
    let text = format!("---\nid: x\ntitle: X\ncluster: 1 machine\n{header}---\n\n{STEP}");
    let head = Head { text: Some(text), ..Head::default() };
    let mut page = Page::of(&Work::new("x.md", head.in_this_build(), Vec::new(), 0, 0));
    for line in lines {
        page.enter("node1", line);
        page.wait(2);
    }
    page.frame.lesson.unwrap().leads.clone()
}

#[test]
fn a_line_gives_its_reason_only_once_the_lines_above_it_hold() {
    let question = || (0, Lead::Question(0));
    let waits = || (2, Lead::After("O volume".into()));
    assert_eq!(leads_after("", &[]), [question(), (1, Lead::Untried), waits()]);
    let two = ["docker volume create um", "docker volume create dois"];
    assert_eq!(leads_after("", &two), [question(), (2, Lead::Reason("Há mais de um.".into()))]);
    let reason = (1, Lead::Reason("Crie o volume.".into()));
    assert_eq!(leads_after("", &["docker volume create x"]), [question(), reason, waits()]);
    assert_eq!(leads_after("clues: no\n", &two), [question()]);
}
