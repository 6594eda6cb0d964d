//! When a recovery is offered and when it is not, in a lesson of files, which costs little.

use api::SECOND_US;
use lesson::playthrough::{Guidance, NextAction, Way};
use lesson::script::transcript::Action;
use lesson::work::UserInput;
use lesson::{Forecast, History, Lesson, Playthrough, Script};
use terminal::WorkbenchInput;

/// The second step needs the file `base`, and a note under the name that the first one suggests.
const STEPS: &str = "\
```setup\nroot@node1 $ touch base\n```\n
## A\n
```check\nstep a\nfile[path ~ \"/root/*.nota\"] exists\n```\n
```hint\nUse touch.\n```\n
```solution\nroot@node1 $ touch a.nota\n```\n
## B\n
```check\nstep b\nfile[path == /root/b] content == x -> Falta b.\n\
never file[path == /root/proibido] exists\n```\n
```solution\nroot@node1 $ echo x >> rascunho\nroot@node1 $ cat base a.nota && cp rascunho b\n```\n
## C\n
```check\nstep c\nfile[path == /root/c] exists\n```\n
```solution\nroot@node2 $ touch c\n```\n";

pub(crate) fn text(header: &str) -> String {
    format!("---\nid: x\ntitle: X\ncluster: 2 machines\n{header}---\n\n{STEPS}")
}

pub(crate) fn begin(text: &str) -> History {
    let (lesson, _) = Lesson::read("x.md", text);
    History::new(Playthrough::new(&lesson, 1))
}

/// Types lines, and lets the search come to its end after each, as an idle page does.
pub(crate) fn enter(history: &mut History, lines: &[&str]) {
    for line in lines {
        history.play(&mut Script::command("node1", line));
        history.wait(SECOND_US);
        while history.search_on() {}
    }
}

pub(crate) fn after(lines: &[&str]) -> History {
    let mut history = begin(&text(""));
    enter(&mut history, lines);
    history
}

pub(crate) fn asked(history: &mut History) -> Option<Way> {
    history.ask_for_help();
    history.search_at_once();
    history.recovery().map(|offer| offer.way)
}

pub(crate) fn repair(lines: &[&str]) -> Option<Way> {
    let typed = |line: &&str| Action::Command { machine: "node1".into(), text: (*line).into() };
    Some(Way::Repair(lines.iter().map(typed).collect()))
}

#[test]
fn damage_is_told_unasked_only_when_the_student_is_stuck() {
    let cases: [(&[&str], Option<&str>); 8] = [
        (&["rm base"], None),
        (&["rm base", "ls", "docker ps"], None),
        (&["touch x", "touch y", "touch z"], None),
        (&["rm base", "touch x"], Some("rm base")),
        (&["rm base", "touch a.nota"], Some("rm base")),
        (&["desligar node2", "touch a.nota"], None),
        (&["touch minha.nota"], None),
        (&["touch a.nota", "touch proibido"], Some("touch proibido")),
    ];
    for (lines, culprit) in cases {
        let offer = after(lines).recovery();
        assert_eq!(offer.and_then(|offer| offer.culprit).as_deref(), culprit, "{lines:?}");
    }
}

#[test]
fn each_request_for_help_brings_the_offer_if_there_is_damage() {
    let hint = |history: &mut History| drop(history.act(UserInput::Hint));
    for request in [hint, History::note_solution, History::back_to_step] {
        for (line, is_damage) in [("touch minha.nota", true), ("touch a.nota", false)] {
            let mut history = after(&[line]);
            request(&mut history);
            history.search_at_once();
            assert_eq!(history.recovery().is_some(), is_damage, "{line}");
            assert_eq!(history.solution().is_none(), is_damage, "{line}");
        }
    }
}

#[test]
fn a_warning_stays_while_its_damage_does() {
    let mut history = after(&["desligar node2"]);
    assert_eq!(asked(&mut history), repair(&["ligar node2"]));
    enter(&mut history, &["touch a.nota", "ls"]);
    assert_eq!(history.recovery().unwrap().blocked, Some(2));
    enter(&mut history, &["ligar node2"]);
    assert_eq!(history.recovery(), None);
}

#[test]
fn no_rule_objects_to_a_repair_that_was_offered() {
    let rule = "```feedback\nstep a\nwhen ran \"ligar *\" on any -> Nada de ligar.\n```\n";
    for has_asked in [true, false] {
        let mut history = begin(&(text("") + rule));
        enter(&mut history, &["desligar node2"]);
        if has_asked {
            asked(&mut history);
        }
        enter(&mut history, &["ligar node2"]);
        let last = history.playthrough().player().messages().last().unwrap();
        assert_eq!(last.text, "Nada de ligar.");
        assert_eq!(history.guidance().message.is_none(), has_asked);
    }
}

#[test]
fn a_mystery_offers_only_going_back_and_an_exam_nothing() {
    for (header, way) in [("clues: no\n", Some(Way::Return)), ("exam: yes\n", None)] {
        let mut history = begin(&text(header));
        enter(&mut history, &["desligar node2"]);
        assert_eq!(asked(&mut history), way, "{header}");
    }
}

#[test]
fn a_solution_that_cannot_be_typed_twice_goes_on_where_the_student_is() {
    let mut history = after(&["touch a.nota", "printf 'x\\n' > rascunho"]);
    assert_eq!(asked(&mut history), None);
    enter(&mut history, &["echo x >> rascunho"]);
    assert!(history.go_back());
    history.search_at_once();
    let rest = history.solution().unwrap().clone();
    assert_eq!((rest.entries.len(), history.play(&mut Script::new(&rest)).passed), (1, 1..2));
}

#[test]
fn the_culprit_is_found_among_any_number_of_moves() {
    for (before, behind) in [(0, 0), (0, 9), (9, 0), (3, 4), (7, 60)] {
        let mut history = begin(&text(""));
        for line in [vec!["date > x"; before], vec!["rm base"], vec!["date > y"; behind]].concat() {
            history.play(&mut Script::command("node1", line));
        }
        assert_eq!(asked(&mut history), Some(Way::Return));
        assert_eq!(history.recovery().unwrap().culprit.unwrap(), "rm base", "{before} {behind}");
    }
}

#[test]
fn going_back_keeps_the_branch_and_the_edited_files() {
    let mut history = after(&["mv base a.nota", "echo meu > texto"]);
    asked(&mut history);
    assert_eq!(history.recovery().unwrap().lost, 0..1);
    let left = history.playthrough().workbench().clone();
    assert!(history.go_back() && !history.go_back());
    assert!(history.undone()[0].workbench() == &left);
    enter(&mut history, &["echo nova > a.nota"]);
    history.recover_files();
    assert!(history.left_files().is_empty() && history.left_branches().len() == 1);
    let shown = history.play(&mut Script::command("node1", "cat base texto a.nota")).lines;
    assert_eq!(shown[0].screen, "meu\nnova");
}

#[test]
fn nothing_is_claimed_of_a_step_without_a_solution() {
    let mut history = begin(&text("").replace("```solution\nroot@node1 $ touch a.nota\n```", ""));
    enter(&mut history, &["rm base", "touch x"]);
    assert_eq!(history.recovery(), None);
    assert_eq!(asked(&mut history), Some(Way::Unknown));
    assert_eq!(history.recovery().unwrap().blocked, None);
}

#[test]
fn a_terminal_that_is_in_use_is_no_damage() {
    for line in ["mv base x; sleep 60; mv x base", "watch ls", "nano base", "echo 'open"] {
        let mut history = after(&["touch y"]);
        history.act(UserInput::Workbench(WorkbenchInput::Line {
            machine: "node1".into(),
            line: line.into(),
        }));
        history.wait(SECOND_US);
        assert_eq!(asked(&mut history), None, "{line}");
    }
}

#[test]
fn a_repair_leads_back_to_the_right_prompt() {
    for (line, back) in
        [("cd /tmp", "cd /root"), ("ssh node2", "exit"), ("docker run --rm -it alpine sh", "exit")]
    {
        let mut history = begin(&text(""));
        history.act(UserInput::Workbench(WorkbenchInput::Line {
            machine: "node1".into(),
            line: line.into(),
        }));
        history.wait(10 * SECOND_US);
        assert_eq!(asked(&mut history), repair(&[back]), "{line}");
    }
}

#[test]
fn no_student_is_blamed_for_a_solution_that_never_worked() {
    let mut history = begin(&text("").replace("touch c", "touch d"));
    enter(&mut history, &["touch x", "touch y"]);
    assert_eq!(asked(&mut history), None);
}

#[test]
fn a_container_with_data_is_put_aside_and_not_removed() {
    let lesson =
        text("").replace("touch a.nota", "docker run --name web alpine true && touch a.nota");
    for (job, lines) in [
        ("true", &["docker rm -f web"][..]),
        ("sh -c 'date > /dados'", &["docker stop web", "docker rename web web-antigo"]),
    ] {
        let mut history = begin(&lesson);
        enter(&mut history, &[&format!("docker run --name web alpine {job}")]);
        assert_eq!(asked(&mut history), repair(lines));
    }
    let mut history = begin(&lesson);
    enter(&mut history, &["docker run -d --rm --name web alpine sh -c 'date > /dados; sleep 1d'"]);
    assert_eq!(asked(&mut history), Some(Way::Return));
}

#[test]
fn a_search_changes_nothing_and_neither_idling_nor_looking_starts_one() {
    let mut history = begin(&text(""));
    history.play(&mut Script::command("node1", "rm base"));
    let before = history.playthrough().clone();
    assert!(history.is_searching() && asked(&mut history).is_some());
    let now = history.playthrough();
    assert!(now.workbench() == before.workbench() && now.player() == before.player());
    assert_eq!((now.inputs(), now.effort()), (before.inputs(), before.effort()));
    history.play(&mut Script::command("node1", "docker ps | grep web; ls"));
    history.wait(600 * SECOND_US);
    assert!(!history.is_searching());
}

#[test]
fn the_coach_says_wait_only_if_waiting_is_enough() {
    for (line, is_enough) in [("echo x > b", true), ("echo y > b", false)] {
        let history = after(&["touch a.nota", &format!("(sleep 20; {line}) &"), "false"]);
        let advice = Forecast::advice_at_once(history.playthrough());
        assert_eq!(advice.is_some(), is_enough, "{line}");
    }
}

#[test]
fn a_terminal_has_the_offers_the_recovery_and_the_files() {
    let lines = "desligar node2\ndica\nligar node2\nmv base a.nota\ndica\nsolucao\nvoltar\n\
                 recuperar\ntouch proibido\ndesfazer\ntouch x\nvoltar\nls\n";
    let said = super::in_terminal("way-back", &text(""), lines);
    let said = Vec::from_iter(said.split_whitespace()).join(" ").replace('`', "");
    let mut rest = said.as_str();
    for words in [
        "rode: root@node1 $ ligar node2",
        "refazer o passo 1. Voltar para antes de mv base a.nota no node1: digite voltar.",
        "Esta solução não funciona",
        "Arquivos recuperados: node1:/root/a.nota.",
        "$ ls a.nota base 1 de 3",
    ] {
        assert!(rest.contains(words), "{words}: {said}");
        (_, rest) = rest.split_once(words).unwrap();
    }
}

#[test]
fn an_emptied_file_is_a_change_and_is_not_recovered() {
    let lesson = text("").replace("touch base", "echo x > base").replace("cat base", "grep x base");
    for line in ["> base", "cat > base < /dev/null", "grep y base > base", "dokcer ps > base"] {
        let mut history = begin(&lesson);
        enter(&mut history, &["ls", line, "ls"]);
        asked(&mut history);
        assert_eq!(history.recovery().unwrap().culprit.unwrap(), line);
        assert!(history.go_back() && history.left_files().is_empty());
    }
}

#[test]
fn a_look_that_ends_a_step_is_not_blamed() {
    let lesson = text("").replace("file[path ~ \"/root/*.nota\"] exists", "ran \"* base\" on any");
    for look in ["cat base", "stat base", "sed -n 1p base", "ls base 2> /dev/null"] {
        let mut history = begin(&lesson.replace("touch a.nota", "touch a.nota base"));
        enter(&mut history, &[look]);
        assert_eq!(asked(&mut history), Some(Way::Return), "{look}");
        let offer = history.recovery().unwrap();
        assert!(offer.culprit.is_none() && !(offer.text + &offer.button).contains(look), "{look}");
    }
}

#[test]
fn a_red_line_brings_the_offer_unasked() {
    let guard = "step a\nkeep file[path == /root/base] exists\n";
    let mut history = begin(&text("").replace("step a\n", guard));
    enter(&mut history, &["rm base"]);
    let lab = history.playthrough();
    assert!(history.recovery().is_some());
    assert_eq!(history.guidance().message, lab.player().view(lab.workbench()).message);
}

#[test]
fn the_offer_replaces_advice_that_has_failed_on_a_copy() {
    let mut history = after(&["touch a.nota", "rm base"]);
    history.wait(30 * SECOND_US);
    let Guidance { message, action } = history.guidance();
    assert!(message.is_some() && action == Some(NextAction::AskForRecovery));
    asked(&mut history);
    assert!(history.guidance().message.is_none() && history.recovery().is_some());
    assert_eq!(history.playthrough().record(), after(&["touch a.nota"]).playthrough().record());
}

#[test]
fn a_message_that_names_a_repair_keeps_another_behind_a_button() {
    let rule = "```feedback\nstep a\nwhen ran \"rm base\" -> A base sumiu. REPAIR\n```\n";
    let shown = |repair: &str| {
        let mut history = begin(
            &(text("") + &rule.replace("REPAIR", repair))
                .replace("$ touch a.nota", "$ cp base a.nota"),
        );
        enter(&mut history, &["rm base"]);
        history
    };
    assert_eq!(shown("").recovery().unwrap().way, Way::Return);
    let mut history = shown("Rode `touch base`.");
    assert_eq!(history.guidance().action, Some(NextAction::AskForRecovery));
    assert_eq!(asked(&mut history), Some(Way::Return));
    assert_eq!(history.guidance().message.unwrap().text, "A base sumiu.");
}

#[test]
fn a_long_quotation_keeps_its_wrong_word() {
    let names = String::from_iter((1..20).map(|number| format!("velho{number} ")));
    let solution = format!("rm -f {names}sobra fim; touch a.nota");
    let mut history = begin(&text("").replace("touch a.nota", &solution));
    enter(&mut history, &[&format!("rm -f {names}\\\n  base fim")]);
    asked(&mut history);
    let said = history.recovery().unwrap().text;
    assert!(said.contains(&format!("`rm -f {names}base fim`")), "{said}");
}
