//! What a proof tells an author about a lesson.

use author::proof;
use lesson::Lesson;

/// The solution makes three replicas, and the choices foresee one or two.
const TEXT: &str = r#"---
id: x
title: X
seed: 1
cluster: 3 managers, 1 worker as node
---
## web

```check
step web
service[name == web, ports ~ "*:8080->80/tcp"] exists -> Ainda não.
```

```solution
root@node1 $ docker service create --name web -p 8080:80 --replicas 3 nginx
```
```ask
id p
Quantas?
- uma: Uma
  when service web replicas ~ "*/1"
- duas: Duas
  when service web replicas ~ "*/2"
```
"#;

#[test]
fn an_author_hears_of_choices_that_cannot_happen() {
    let found = proof::prove("x.md", &Lesson::parse("x.md", TEXT).unwrap());
    assert!(found.iter().any(|finding| finding.code == "P210"), "{found:?}");
    let misspelt = Lesson::parse("x.md", &TEXT.replacen("when service", "when servise", 1));
    let place = misspelt.unwrap_err()[0].place;
    assert!(TEXT.lines().nth(place.line as usize - 1).unwrap().ends_with("/1\""));
    assert_eq!(place.column, 8);
}

#[test]
fn a_transcript_may_quote_a_note_in_one_language_or_in_both() {
    let differs = |quoted: &str| {
        let text =
            TEXT.replace("solution\n", &format!("solution\nroot@node1 $ ligar node1\n{quoted}\n"));
        let found = proof::prove("x.md", &Lesson::parse("x.md", &text).unwrap());
        found.iter().any(|finding| finding.code == "P206")
    };
    assert!(!differs("[..]já está assim") && !differs("já está assim / already so"));
    assert!(differs("já está assim / not so"));
}

#[test]
fn a_stable_line_passes_when_its_time_is_up_and_begins_anew_after_a_break() {
    let text = "---\nid: x\ntitle: X\ncluster: 3 managers as node\nseed: 1\n---\n## A\nA.\n\
        ```check\nstep a\nstable 10s machine node3 power == off\n```\n\
        ```solution\n@poweroff node3\n```\n\
        ```solution\n@poweroff node3\n@wait 5s\n@poweron node3\n@poweroff node3\n```\n";
    let lesson = lesson::Lesson::parse("x.md", text).unwrap();
    let desk = lesson::ready_desk(&lesson, 1);
    let mut player = lesson::Player::new(lesson.clone().into());
    player.observe(&desk, &[]);
    for (way, seconds) in lesson.steps[0].solutions.iter().zip([10..=10, 15..=16]) {
        let passed = author::proof::play(&desk, &player, way, 60_000).passed.unwrap();
        assert!(seconds.contains(&(passed.since_us(desk.now()) / 1_000_000)), "{passed:?}");
    }
}
