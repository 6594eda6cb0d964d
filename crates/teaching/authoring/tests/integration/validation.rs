//! What a validation tells an author about a lesson.

use authoring::validation;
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
    let found = validation::validate("x.md", &Lesson::parse("x.md", TEXT).unwrap());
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
        let found = validation::validate("x.md", &Lesson::parse("x.md", &text).unwrap());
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
    let workbench = lesson::ready_workbench(&lesson, 1);
    let mut player = lesson::Player::new(lesson.clone().into());
    player.observe(&workbench, &[]);
    for (way, seconds) in lesson.steps[0].solutions.iter().zip([10..=10, 15..=16]) {
        let passed = authoring::validation::play(&workbench, &player, way, 60_000).passed.unwrap();
        assert!(seconds.contains(&(passed.since_us(workbench.now()) / 1_000_000)), "{passed:?}");
    }
}

/// A step that passes some seconds after its input, when the swarm misses the node.
const SLOW_STEP: &str = "let antiga = network[driver == overlay]\nnode node2 status == down\n```\n\
    ```solution\n@poweroff node2\n@wait 20s";

/// Each line of a second step that traps a hasty student, with its fix.
fn traps(first: &str, check: &str, commands: &[&str]) -> Vec<String> {
    let solution = commands.join("\nroot@node1 $ ");
    let text = format!(
        "---\nid: x\ntitle: X\nseed: 1\ncluster: 1 manager, 1 worker\n---\n\
         ```setup\nroot@node1 $ docker volume create dados\n```\n\
         ## A\n```check\nstep a\n{first}\n```\n\
         ## B\n```check\nstep b\n{check}\n```\n```solution\nroot@node1 $ {solution}\n```\n"
    );
    let (lesson, read) = Lesson::read("x.md", &text);
    assert!(authoring::lint::is_playable(&read), "{read:?}");
    let lines = Vec::from_iter(text.lines());
    let mut traps = Vec::new();
    for finding in validation::try_haste("x.md", &lesson, 1) {
        assert_eq!(finding.code, "W222", "{finding}");
        traps.push(format!("{}: {}", lines[finding.place.line as usize - 1], finding.help));
    }
    traps
}

/// Asserts that the first line of a check traps a hasty student, and that its goal does not.
#[track_caller]
fn assert_trap(first: &str, commands: &[&str], check: &str, fix: &str, goal: &str) {
    let found = traps(first, check, commands);
    let line = check.lines().next().unwrap_or_default();
    assert!(found.len() == 1 && found[0].starts_with(line) && found[0].contains(fix), "{found:?}");
    assert_eq!(traps(first, goal, commands), [""; 0]);
}

#[test]
fn a_change_that_comes_before_its_step_is_a_trap() {
    let waiting_command = "service web running == 1/1\n```\n\
        ```solution\nroot@node1 $ docker service create --name web nginx";
    for first in [SLOW_STEP, waiting_command] {
        let pause = ["docker node update --availability pause node2"];
        let goal = "node node2 availability != active";
        assert_trap(first, &pause, "node node2 availability changed", "!= Active»", goal);
    }
}

#[test]
fn a_variable_that_is_bound_after_the_input_is_a_trap() {
    let check = "let v = volume dados at start\nvolume {v} count == 0";
    assert_trap(SLOW_STEP, &["docker volume rm dados"], check, "«v»", "volume dados count == 0");
    let create = ["docker network create -d overlay rede"];
    let check = "network[name == rede, id != {antiga.id}] exists";
    assert_trap(SLOW_STEP, &create, check, "«antiga»", "network rede exists");
}

#[test]
fn a_command_or_a_look_that_cannot_be_repeated_is_a_trap() {
    let commands = ["docker volume ls", "docker volume rm dados"];
    for check in ["ran \"docker volume rm *\"", "shown volume dados"] {
        let goal = format!("{check} or volume dados count == 0");
        assert_trap(SLOW_STEP, &commands, check, "«or»", &goal);
    }
}

#[test]
fn a_prohibition_that_haste_breaks_is_a_trap() {
    let create = ["docker service create -d --name web --replicas 2 nginx"];
    let check = "never task[node == node2] exists\nservice web running == 2/2";
    let goal = "keep task[node == node2, desired == running] count == 0\n\
        then service web running == 2/2";
    assert_trap(SLOW_STEP, &create, check, "«keep»", goal);
}

#[test]
fn a_state_that_is_over_before_its_step_is_a_trap() {
    let commands = ["docker volume create novo", "docker volume rm dados"];
    let goal = "volume novo exists\nthen volume dados count == 0";
    assert_trap(SLOW_STEP, &commands, &format!("volume dados exists\n{goal}"), "final", goal);
}

#[test]
fn what_a_hasty_student_can_do_again_is_no_trap() {
    let look = ["docker network create rede", "docker network ls"];
    assert_eq!(traps(SLOW_STEP, "shown network rede", &look), [""; 0]);
    let rotate = ["docker swarm join-token --rotate worker"];
    assert_eq!(traps(SLOW_STEP, "swarm worker-token changed", &rotate), [""; 0]);
}

#[test]
fn a_step_is_not_blamed_when_haste_undoes_the_one_before_it() {
    assert_eq!(traps(SLOW_STEP, "machine node2 power changed", &["ligar node2"]), [""; 0]);
}

#[test]
fn nobody_is_ahead_of_a_step_that_passes_at_once_or_waits_for_a_look() {
    let at_once = "machine node2 power == off\n```\n```solution\n@poweroff node2\n@wait 5s";
    let look = "shown node[status == down]\n```\n\
        ```solution\n@poweroff node2\n@wait 20s\nroot@node1 $ docker node ls";
    for first in [at_once, look] {
        let found = traps(first, "ran \"docker volume rm *\"", &["docker volume rm dados"]);
        assert_eq!(found, [""; 0]);
    }
}
