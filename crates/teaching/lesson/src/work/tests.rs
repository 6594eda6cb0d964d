//! Tests of works as files, links and scripts.

use super::*;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

fn text(at: u64, text: &str) -> TimedInput {
    typed(at, WorkbenchInput::Text { machine: "node1".into(), text: text.into() })
}

fn key(at: u64, key: Key) -> TimedInput {
    typed(at, WorkbenchInput::Key { machine: "node1".into(), key })
}

fn typed(at: u64, input: WorkbenchInput) -> TimedInput {
    TimedInput {
        at: at * 100_000,
        input: UserInput::Workbench(input),
        bindings: None,
        continues: false,
    }
}

fn work() -> Work {
    let mut inputs: Vec<TimedInput> =
        (1..).zip("docker infp".chars()).map(|(k, c)| text(k, &c.to_string())).collect();
    inputs.extend([key(12, Key::Backspace), text(13, "o"), key(14, Key::Enter)]);
    inputs.extend([text(30, "docker swarm init"), key(31, Key::Home), text(32, "time ")]);
    inputs.extend([key(33, Key::Enter), text(34, "docker node ls\n")]);
    Work::new("", Head { seed: 7, ..Head::default() }, inputs, 9_000_000, 0)
}

/// The lab that a work leads to, and the work as a page keeps it.
fn play(work: &Work) -> (Workbench, Work) {
    let mut workbench =
        Workbench::new(lab::LabConfig::with_names(work.head.seed, ["node1", "node2"]));
    let mut inputs = Vec::new();
    for act in &work.inputs {
        workbench.advance(act.at - workbench.now().0);
        inputs.push(TimedInput::new(&workbench, act.input.clone()));
        if let UserInput::Workbench(input) = &act.input {
            workbench.input(input.clone());
        }
    }
    workbench.advance(work.now - workbench.now().0);
    (workbench, Work { inputs, ..work.clone() })
}

#[test]
fn a_link_brings_the_same_lab_with_fewer_inputs() {
    let (one, work) = play(&work());
    let back = Work::from_link(&work.to_link()).unwrap();
    assert_eq!(back.inputs.len(), 5, "{:?}", back.inputs);
    let (two, _) = play(&back);
    assert!(one.screen("node1").contains("swarm"), "{}", one.screen("node1"));
    assert_eq!(seen(&one), seen(&two));
    assert_ne!(seen(&one), seen(&play(&Work { inputs: Vec::new(), ..work }).0));
}

#[test]
fn a_link_joins_what_is_written_in_an_editor_or_a_container_but_no_answer_to_nano() {
    let mut inputs = vec![text(1, "nano a\n"), text(2, "o"), text(3, "i"), key(4, Key::Ctrl('x'))];
    inputs.extend([text(5, "n"), text(6, "docker run -it alpine\n")]);
    inputs.extend([text(300, "l"), text(301, "s"), text(302, " "), key(303, Key::Enter)]);
    let (_, work) = play(&Work::new("", Head::default(), inputs, 40_000_000, 0));
    let link = Work::from_link(&work.to_link()).unwrap();
    let texts = link.inputs.iter().filter_map(|act| {
        let UserInput::Workbench(WorkbenchInput::Text { text, .. }) = &act.input else {
            return None;
        };
        Some(text.as_str())
    });
    let expected = ["nano a\n", "oi", "n", "docker run -it alpine\n", "ls \n"];
    assert_eq!(texts.collect::<Vec<_>>(), expected);
}

#[test]
fn a_file_comes_back_as_it_was() {
    let work = work();
    assert_eq!(Work::from_text(&work.to_text()), Ok(work.clone()));
    assert!(!work.to_text().contains("passed"));
    let signed = work.clone().signed(" Ana ", 3);
    assert_eq!((signed.name.as_deref(), signed.passed), (Some("Ana"), Some(3)));
    assert_eq!(Work::from_text(&signed.to_text()), Ok(signed.clone()));
    let all = all_to_text(vec![work.clone(), signed.clone()]);
    assert_eq!(all_from_text(&all), Ok(vec![work.clone(), signed]));
    assert!(matches!(Work::from_text(&all), Err(WorkError::Damaged(_))));
}

/// Links of this form stay readable: they stand in chats and courses for years.
#[test]
fn a_lesson_travels_in_a_link() {
    let text = "---\ntitle: Ação\n---\n## Um passo\n".repeat(9);
    let link = lesson_to_link(&text);
    assert!(link.starts_with(LESSON_LINK) && link.len() < text.len());
    assert_eq!(lesson_from_link(&link).unwrap(), text);
    assert!(lesson_from_link("#l1.~~~").is_err());
}

#[test]
fn a_link_ends_in_a_letter_or_a_digit() {
    for length in 0..200 {
        let text = format!("id: {}", "aula ".repeat(length));
        let link = lesson_to_link(&text);
        assert!(link.ends_with(|end: char| end.is_ascii_alphanumeric()), "{link}");
        assert_eq!(lesson_from_link(&link).unwrap(), text);
    }
}

#[test]
fn a_file_that_an_editor_saved_again_is_read() {
    let work = work().signed("Ana\u{1b}[31m", 1);
    let text = ["\u{feff}", &work.to_text()].concat();
    assert_eq!(Work::from_text(&text).unwrap().name.as_deref(), Some("Ana[31m"));
}

#[test]
fn only_older_work_has_the_same_random_numbers_for_every_seed() {
    let drawn = |text: &str| {
        let work = Work::from_link(&Work::from_text(text).unwrap().to_link()).unwrap();
        let (mut workbench, _) = work.prepare(&Lesson::free(0, 1));
        workbench
            .input(WorkbenchInput::Line { machine: "node1".into(), line: "echo $RANDOM".into() });
        workbench.advance(1_000_000);
        workbench.screen("node1").parse::<u32>().unwrap()
    };
    let old =
        |seed| drawn(&format!(r#"{{"enxame":2,"lesson":"","head":{{"seed":{seed}}},"acts":[]}}"#));
    assert_eq!(old(1), old(2));
    let new = |seed| drawn(&Work { head: Head { seed, ..Head::default() }, ..work() }.to_text());
    assert_ne!(new(1), new(2));
}

#[test]
fn an_old_link_still_opens() {
    let link = include_str!("../../tests/link-v1.txt").trim();
    assert_eq!(Work::from_link(link).unwrap().inputs, in_lines(&work().inputs));
}

#[test]
fn rubbish_is_an_error_with_a_reason() {
    let good = work().to_link();
    for bad in ["", "#v1.", "#v1.!!", &good[..good.len() / 2], "#v1.AAAA", "%00"] {
        assert!(matches!(Work::from_link(bad), Err(WorkError::Damaged(_))), "{bad}");
    }
    assert_eq!(Work::from_text(r#"{"enxame":9,"x":1}"#), Err(WorkError::Newer(9)));
    let back = r#"{"enxame":1,"lesson":"","head":{"seed":1},
        "acts":[{"t":9,"d":"h"},{"t":3,"d":"h"}]}"#;
    assert!(matches!(Work::from_text(back), Err(WorkError::Damaged(_))));
    // a megabyte of zeros packs well: what it unpacks to is bounded
    let bomb = miniz_oxide::deflate::compress_to_vec(&vec![b' '; support::MAX_EXPANDED + 1], 9);
    let bomb = URL_SAFE_NO_PAD.encode(bomb);
    assert!(matches!(Work::from_link(&bomb), Err(WorkError::Damaged(_))));
}

#[test]
fn a_script_names_machines_and_comments_what_was_printed() {
    let line = |terminal: &str, line: &str, screen: &str| FinishedLine {
        terminal: terminal.into(),
        machine: terminal.into(),
        line: line.into(),
        exit: 0,
        screen: screen.into(),
        notes: Vec::new(),
        started: api::Timestamp(0),
        ended: api::Timestamp(0),
    };
    let lines = [line("a", "ls", "x\ny"), line("a", "pwd", "/root"), line("b", "true", "")];
    assert_eq!(
        script("T", &lines),
        "#!/bin/sh\n# T\n\n# === a ===\nls\n#> x\n#> y\npwd\n#> /root\n\n# === b ===\ntrue\n"
    );
}
