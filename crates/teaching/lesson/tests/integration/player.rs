//! What a learner is told that no rule of the step answers, and what a challenge counts.

#![allow(clippy::unwrap_used, reason = "what is not there is a failed test")]
#![allow(clippy::disallowed_types, reason = "what is measured is real time")]

use api::Timestamp;
use lesson::format::transcript::parse_verb;
use lesson::script;
use lesson::script::transcript::{Action, Entry, Transcript};
use lesson::{
    Forecast, Lesson, MessageFrom, Next, Player, Position, Script, State, ready_workbench,
};
use std::time::Instant;
use support::Rc;
use terminal::{Workbench, WorkbenchInput};

const HEAD: &str = "---\nid: x\ntitle: X\nseed: 1\ncluster: 3 managers, 1 worker as node\n";

/// A lesson at its first step.
fn begin(lang: &str, steps: &str) -> (Workbench, Player) {
    let text = format!("{HEAD}lang: {lang}\n---\n{steps}");
    let lesson = Lesson::parse("x.md", &text).unwrap();
    let workbench = ready_workbench(&lesson, 1);
    let mut player = Player::new(Rc::new(lesson));
    player.observe(&workbench, &[]);
    (workbench, player)
}

/// A step that waits for a service on port 8080.
fn step(id: &str, more: &str) -> String {
    format!(
        "## {id}\n\n```check\nstep {id}\n{more}service[name == {id}, ports ~ \"*:8080->80/tcp\"] \
         exists -> Ainda não.\n```\n\n```solution\nroot@node1 $ ls\n```\n"
    )
}

/// Does something and answers with what was said last.
fn act(lab: &mut (Workbench, Player), place: &str, text: &str) -> (MessageFrom, String) {
    let action = match text.strip_prefix('@') {
        Some(verb) => Action::Verb(parse_verb(verb).unwrap()),
        None => Action::Command { machine: place.to_owned(), text: text.to_owned() },
    };
    let (place, expected, hint) = (Position::default(), Vec::new(), String::new());
    let entries = vec![Entry { place, action, expected, hint }];
    let said = lab.1.last_said();
    play(lab, &Transcript { entries });
    let last = lab.1.said_after(said).last();
    last.map_or((MessageFrom::Done, String::new()), |message| (message.from, message.text.clone()))
}

/// Like [`act`], for a student who then does nothing until she counts as stuck.
fn act_and_wait(lab: &mut (Workbench, Player), place: &str, text: &str) -> String {
    act(lab, place, text).1 + &act(lab, "", "@wait 16s").1
}

/// Plays a transcript, and then waits up to a second for the step to pass.
fn play((workbench, player): &mut (Workbench, Player), transcript: &Transcript) {
    let (mut script, before, mut until) = (Script::new(transcript), player.current(), None);
    loop {
        match script.next(workbench, Some(player)) {
            Next::Input(input) => workbench.input(input),
            Next::Answer { id, value } => player.answer(&id, &value, workbench),
            Next::Event => script::step(workbench),
            Next::Done => {
                let until = *until.get_or_insert(Timestamp(workbench.now().0 + 1_000_000));
                if player.current() != before || workbench.now() >= until {
                    return;
                }
                script::step(workbench);
            }
        }
        let finished = workbench.take_finished();
        player.observe(workbench, &finished);
    }
}

#[test]
fn common_rules_answer_what_the_step_does_not() {
    let mut lab = begin("pt-BR", &step("web", ""));
    let (from, said) = act(&mut lab, "node4", "docker service create -p 80:8080 nginx");
    assert!(from == MessageFrom::Common && said.starts_with("O node4 é trabalhador"), "{said}");
    let said = act_and_wait(&mut lab, "node1", "docker run -d nginx");
    assert!(said.contains("só no node1") && said.contains("docker service create"), "{said}");
    let said =
        act_and_wait(&mut lab, "node1", "docker service create -d --name web -p 80:8080 nginx");
    assert!(said.contains("As portas estão trocadas"), "{said}");
    let (_, said) = act(&mut lab, "node1", "docker service ps web.1");
    assert!(said.starts_with("`web.1` é uma tarefa."), "{said}");
    let said =
        act_and_wait(&mut lab, "node1", "docker service create -d --name x -p 8080:8080 nginx");
    assert!(!said.contains("trocadas") && said.starts_with("Ainda não."), "{said}");
}

/// Whether a rule of a lesson of Docker 29 answers the last of some lines.
fn answers(when: &str, lines: &[&str]) -> bool {
    let rule = format!("```feedback\nstep web\nwhen {when} -> Minha regra.\n```\n");
    let mut lab = begin("pt-BR\ndocker: 29", &(step("web", "") + "\n" + &rule));
    let said = lines.iter().map(|line| act(&mut lab, "node1", line).1).collect::<Vec<_>>();
    said.last().unwrap().ends_with("Minha regra.")
}

#[test]
fn the_coach_advises_a_stand_in_only_for_an_image_that_may_exist() {
    for command in ["docker pull", "docker service create -d"] {
        let said = |image: &str| {
            let mut lab = begin("pt-BR\ndocker: 29.7", &step("web", ""));
            act(&mut lab, "node1", &format!("{command} {image}")).1
        };
        assert!(said("ana/loja").contains("substituir"), "{command}");
        let gone = said("minio/minio");
        assert!(gone.contains("quay.io/minio/minio") && !gone.contains("substituir"), "{gone}");
    }
}

#[test]
fn a_rule_matches_the_kind_of_an_error_and_its_value() {
    for (when, line, holds) in [
        ("error is no-such-service", "docker service rm zz", true),
        ("error is no-such-service", "docker service ps zz", true),
        ("error is no-such-service", "docker node rm zz", false),
        ("error is no-such-service", "docker service rm zz; cat zz", false),
        ("error is no-such-service", "echo 'no such service: zz' >&2; false", false),
        ("error is no-such-service \"z*\"", "docker service rm zz", true),
        ("error is no-such-service \"z*\"", "docker service rm yy", false),
        ("error is wrong-argument-count \"docker build\"", "docker build", true),
        ("error is too-few-arguments", "docker build", false),
    ] {
        assert_eq!(answers(when, &[line]), holds, "{when}: {line}");
    }
    let unknown =
        format!("{HEAD}---\n{}```feedback\nstep a\nwhen error is odd -> X.\n```\n", step("a", ""));
    assert!(format!("{:?}", Lesson::parse("x.md", &unknown).unwrap_err()).contains("no-such-node"));
}

#[test]
fn a_rule_in_the_words_of_20_10_holds_under_29() {
    for (text, line, holds) in [
        ("Error: No such service: zz", "docker service rm zz", true),
        ("Error: No such service: zz", "docker service rm yy", false),
        ("*No such volume: zz", "docker volume rm zz", true),
        ("*'zz' is not a docker command*", "docker zz", true),
        ("*Run 'docker node COMMAND --help'*", "docker node zz", true),
        ("*unknown flag*See 'docker ps --help'*", "docker ps --zz", true),
        ("*?docker build? requires exactly 1 argument*", "docker build", true),
        ("*?docker build? requires exactly 1 argument*", "docker tag", false),
        ("*name must be lowercase*See 'docker run --help'*", "docker run NGINX", true),
        ("*missing mandatory field ?target?*", "docker service create -p published=1 nginx", true),
    ] {
        assert_eq!(answers(&format!("error ~ \"{text}\""), &[line]), holds, "{text}: {line}");
    }
}

#[test]
fn rules_about_missing_images_hold_under_29_7() {
    let task = "task[error ~ \"*No such image*\"] exists";
    let manifest = "error ~ \"*manifest for nginx:no not found*\"";
    for (when, line, holds) in [
        (task, "docker service create -d nginx:no; sleep 20; false", true),
        (task, "docker service create -d nosuch/x; sleep 20; false", true),
        (task, "docker service create -d nginx false; sleep 20; false", false),
        (manifest, "docker pull nginx:no", true),
        (manifest, "docker pull nosuch", false),
    ] {
        let rule = format!("```feedback\nstep web\nwhen {when} -> Minha regra.\n```\n");
        let mut lab = begin("pt-BR\ndocker: 29.7", &(step("web", "") + "\n" + &rule));
        assert_eq!(act(&mut lab, "node1", line).1.ends_with("Minha regra."), holds, "{line}");
    }
}

#[test]
fn a_check_in_the_words_of_20_10_sees_what_was_passed_on() {
    let passes = |condition: &str, lines: &[&str]| {
        let solution = "```solution\nroot@node1 $ ls\n```";
        let check = format!(
            "## a\n\n```check\nstep a\n{condition}\n```\n\n{solution}\n\n{}",
            step("b", "")
        );
        let mut lab = begin("pt-BR\ndocker: 29", &check);
        for line in lines {
            act(&mut lab, "node1", line);
        }
        lab.1.current() == 1
    };
    let cat = "output \"cat*\" ~ \"*No such node: zz*\"";
    assert!(passes(cat, &["docker node rm zz 2>&1 | cat"]));
    assert!(passes(cat, &["docker node rm zz 2> erro", "cat erro"]));
    assert!(!passes(cat, &["docker node rm zz", "docker node rm yy 2>&1 | cat"]));
    let ssh = "output \"ssh *\" == \"Error: No such node: zz\"";
    assert!(passes(ssh, &["ssh node2 docker node rm zz"]));
    assert!(passes("try \"docker node rm zz\" on node1 ~ \"*No such node*\"", &["ls"]));
    assert!(!passes("try \"docker secret rm zz\" on node1 ~ \"*No such node*\"", &["ls"]));

    let web = "docker service create --name web -p 80:80 nginx";
    assert!(passes("output \"docker *\" ~ \"*1 out of 1*verify: Service converged*\"", &[web]));
    let ingress = "docker run -d -p 80:80 nginx";
    assert!(passes("output \"docker *\" ~ \"*listen tcp4 0.0.0.0:80: bind*\"", &[web, ingress]));

    // Only 20.10 ends the error of a task with `unknown`.
    let task = "output \"docker service ps*\" ~ \"*not found in $PATH: unknown*\"";
    let ps = "sleep 20; docker service ps --no-trunc b";
    assert!(passes(task, &["docker service create -d --name b --entrypoint zz nginx", ps]));
    assert!(!passes(task, &["docker service create -d --name b nginx false", ps]));
}

#[test]
fn an_exam_gives_no_advice() {
    let check = "## a\n\n```check\nstep a\nservice web exists\n```\n";
    let mut lab = begin("pt-BR\nexam: student", check);
    let (from, said) = act(&mut lab, "node1", "docker run -d nginx");
    assert!(from != MessageFrom::Common && !said.contains("docker service create"), "{said}");
}

#[test]
fn a_line_gets_one_message_however_many_commands_it_has() {
    let mut lab = begin("pt-BR", &step("web", ""));
    let said = |lab: &(Workbench, Player)| lab.1.messages().len();
    let (_, first) = act(&mut lab, "node1", "for i in 1 2 3 4; do curl -s localhost:8080; done");
    assert_eq!((said(&lab), first.is_empty()), (1, false), "{:?}", lab.1.messages());
    // of two different commands the later one is answered
    let (_, last) = act(&mut lab, "node1", "curl -s localhost:81; docker service ps nada");
    assert_eq!(said(&lab), 2, "{:?}", lab.1.messages());
    assert!(last.contains("nada"), "{last}");
}

#[test]
fn a_majority_is_lost_once() {
    let mut lab = begin("pt-BR", &step("web", ""));
    let (_, said) = act(&mut lab, "", "@poweroff node2");
    assert!(!said.contains("gerentes"), "{said}");
    let (_, said) = act(&mut lab, "", "@poweroff node3");
    assert!(said.starts_with("Restam 1 de 3 gerentes"), "{said}");
    let (_, said) = act(&mut lab, "", "@poweroff node4");
    assert!(!said.contains("Restam"), "{said}");
}

#[test]
fn an_english_lesson_is_answered_in_english() {
    let mut lab = begin("en", &step("web", ""));
    let (_, said) = act(&mut lab, "node4", "docker node ls");
    assert!(said.starts_with("node4 is a worker"), "{said}");
    let view = lab.1.view(&lab.0);
    assert!(view.steps[0].checks[0].text.starts_with("Service with name web"), "{view:?}");
}

#[test]
fn a_command_counts_also_when_its_words_fit_only_later() {
    let steps = "## um\n\n```check\nstep um\n\
                 let svc = service[image ~ \"nginx*\"] -> Falta o serviço.\n\
                 ran \"echo {svc}\" -> Diga o nome.\n```\n\n\
                 ```solution\nroot@node1 $ ls\n```\n";
    let mut lab = begin("pt-BR", steps);
    act(&mut lab, "node1", "docker service create -d --name a nginx");
    act(&mut lab, "node1", "echo b");
    assert_eq!(lab.1.current(), 0, "the service is called a");
    act(&mut lab, "node1", "docker service create -d --name b nginx");
    assert!(lab.1.finished(), "the newest service is the one that was named before");
}

#[test]
fn many_commands_cost_as_much_each_as_few() {
    let (mut workbench, start) =
        begin("pt-BR", &step("web", "ran \"echo nunca\" -> Diga nunca.\n"));
    workbench.input(WorkbenchInput::Line { machine: "node1".into(), line: "ls".into() });
    while workbench.busy("node1") && workbench.step(Timestamp(u64::MAX)) {}
    let finished = workbench.take_finished();
    assert_eq!(finished.len(), 1);
    let spent = |commands: u32| {
        let mut player = start.clone();
        let clock = Instant::now();
        (0..commands).for_each(|_| {
            player.observe(&workbench, &finished);
        });
        clock.elapsed() / commands
    };
    spent(300);
    let (few, many) = (spent(300), spent(4_000));
    assert!(many < few * 4, "{many:?} each, and {few:?} each of few");
}

#[test]
fn a_challenge_counts_from_its_beginning() {
    let ahead = "never service[name == mau] exists -> Não.\ncommands <= 2\n";
    let steps = [step("um", ""), step("dois", ahead)].concat();
    let mut lab = begin("pt-BR", &steps);
    act(&mut lab, "node1", "docker service create -d --name mau nginx");
    act(&mut lab, "node1", "docker service rm mau");
    act(&mut lab, "node1", "docker service create -d --name um -p 8080:80 nginx");
    assert_eq!(lab.1.current(), 1);
    let states = |(workbench, player): &(Workbench, Player)| {
        let view = player.view(workbench);
        view.steps[1].checks.iter().map(|check| check.state).collect::<Vec<_>>()
    };
    assert_eq!(states(&lab), [State::Broken, State::Broken, State::Pending]);
    act(&mut lab, "node1", "docker service rm um");
    act(&mut lab, "node1", "docker service create -d --name dois -p 8080:80 nginx");
    assert!(lab.1.finished(), "harm does not stop who repairs the rest");
    assert_eq!(states(&lab)[0], State::Broken);
}

#[test]
fn every_column_that_a_check_may_ask_can_hold() {
    let steps = |line: &str, command: &str| {
        let solution = format!("```solution\nroot@node1 $ {command}\n```\n");
        format!("## a\n\n```check\nstep a\n{line} -> Não.\n```\n\n{solution}")
    };
    let holds = |line: &str, command: &str| {
        let mut lab = begin("pt-BR", &steps(line, command));
        act(&mut lab, "node1", command);
        lab.1.view(&lab.0).steps[0].checks[0].state == State::Met
    };
    let run = "docker run -d --name loja -p 9000:80 nginx";
    assert!(holds("container loja ports ~ \"*:9000->80/tcp*\"", run));
    assert!(holds("container loja command ~ \"*nginx*\"", run));
    let host = "docker service create --name web -p mode=host,target=80,published=8080 nginx";
    assert!(holds("task[service == web] ports ~ \"*:8080->80/tcp*\"", host));

    let text = format!("{HEAD}---\n{}", steps("secret loja node == node1", "ls"));
    let refused = Lesson::parse("x.md", &text).unwrap_err();
    assert!(refused.iter().any(|slip| slip.code == "E104"), "{refused:?}");
}

/// The message that a page shows.
fn shown(lab: &(Workbench, Player)) -> String {
    lab.1.view(&lab.0).message.map(|message| message.text).unwrap_or_default()
}

/// Gives an input and lets time pass, whether a command ends or not.
fn give(lab: &mut (Workbench, Player), input: WorkbenchInput, seconds: u64) {
    lab.0.input(input);
    let until = Timestamp(lab.0.now().0 + seconds * 1_000_000);
    loop {
        let finished = lab.0.take_finished();
        lab.1.observe(&lab.0, &finished);
        if !lab.0.step(until) {
            break;
        }
    }
}

fn line(text: &str) -> WorkbenchInput {
    WorkbenchInput::Line { machine: "node1".into(), line: text.into() }
}

const GUESS: &str = "```ask\nid p\nQuantas?\n- uma: Uma\n  when service web replicas ~ \"*/1\"\n\
    - duas: Duas\n  when service web replicas ~ \"*/2\"\n```\n";

#[test]
fn a_guess_is_compared_with_the_cluster() {
    for (guess, replicas, said, happened) in [("uma", 2, "Uma", "Duas"), ("", 1, "", "Uma")] {
        let mut lab = begin("pt-BR", &(step("web", "answer p ~ \"*\"\n") + GUESS));
        lab.1.answer("p", guess, &lab.0);
        assert_eq!(shown(&lab), "");
        let create =
            format!("docker service create -d --name web -p 8080:80 --replicas {replicas}");
        act(&mut lab, "node1", &(create + " nginx"));
        let compared = &lab.1.view(&lab.0).steps[0].comparisons[0];
        assert_eq!((&*compared.said, &*compared.happened), (said, happened));
    }
}

#[test]
fn a_message_goes_with_its_reason() {
    let mut lab = begin("pt-BR", &step("web", ""));
    act(&mut lab, "node1", "docker nodes ls");
    assert!(shown(&lab).contains("docker node"), "{}", shown(&lab));
    act(&mut lab, "node1", "docker service update --help");
    assert_eq!(shown(&lab), "");
    act(&mut lab, "", "@poweroff node2");
    act(&mut lab, "", "@poweroff node3");
    act(&mut lab, "node1", "docker ps");
    assert!(shown(&lab).contains("sem maioria"), "{}", shown(&lab));
    act(&mut lab, "", "@poweron node3");
    act(&mut lab, "", "@wait 10s");
    assert!(!shown(&lab).contains("sem maioria"), "{}", shown(&lab));
}

#[test]
fn a_command_that_hangs_is_explained_while_it_hangs() {
    let rule = "```feedback\nwhen service[image ~ \"ngnix*\"] exists\n  É `nginx`.\n```\n";
    let lab = begin("pt-BR", &(step("web", "") + rule));
    for (typed, said) in [
        ("docker service create 80:80 nginx", "`-p"),
        ("docker service create ngnix", "É `nginx`. Ctrl+C"),
        ("docker service create alpine", "termina logo"),
        ("docker service create --constraint node.labels.a==b nginx", "nenhum nó serve"),
    ] {
        let mut lab = lab.clone();
        give(&mut lab, line(typed), 20);
        assert!(lab.0.busy("node1") && shown(&lab).contains(said), "{typed}: {}", shown(&lab));
    }
}

#[test]
fn a_command_without_a_majority_is_explained_before_and_after_ctrl_c() {
    let mut lab = begin("pt-BR", &step("web", ""));
    give(&mut lab, line("desligar node2; desligar node3"), 1);
    give(&mut lab, line("docker service create nginx"), 7);
    assert!(shown(&lab).contains("contar com 1 de 3") && shown(&lab).contains("Ctrl+C"));
    give(&mut lab, WorkbenchInput::Interrupt { machine: "node1".into() }, 1);
    assert!(shown(&lab).ends_with("contar com 1 de 3."), "{}", shown(&lab));
}

#[test]
fn the_neighbouring_thing_is_told_from_the_wanted_one() {
    for (wanted, machine, done, said) in [
        ("node node4 availability == drain\n", "", "@poweroff node4", "Desligar é uma falha"),
        ("machine node4 power == off\n", "node4", "docker swarm leave", "diferente de falhar"),
    ] {
        let told = act_and_wait(&mut begin("pt-BR", &step("web", wanted)), machine, done);
        assert!(told.contains(said), "{told}");
    }
}

#[test]
fn a_forecast_names_only_the_lines_that_time_will_meet() {
    let mut lab = begin("pt-BR", &step("web", "within 60s node node4 status == down\n"));
    let forecast = |lab: &(Workbench, Player)| {
        let mut forecast = Forecast::new(&lab.0, &lab.1);
        while forecast.look_on() {}
        forecast.met().to_vec()
    };
    assert_eq!(forecast(&lab), []);
    act(&mut lab, "", "@poweroff node4");
    let met = forecast(&lab);
    assert_eq!((met.len(), met[0].0), (1, 0));
    for (at, holds) in [(met[0].1.0 - 1, false), (met[0].1.0, true)] {
        while lab.0.step(Timestamp(at)) {
            lab.1.observe(&lab.0, &[]);
        }
        assert_eq!(lab.1.line(0, &lab.0).0 == State::Met, holds);
    }
}

#[test]
fn no_expression_of_a_check_reaches_a_learner() {
    let lines = "let s = service[image ~ \"nginx*\"]\nservice {s} replicas == 2/2 -> {s.name}?\n\
        task[service == {s}] count >= 2\n";
    for lang in ["pt-BR", "en"] {
        let lab = begin(lang, &step("web", lines));
        for check in &lab.1.view(&lab.0).steps[0].checks {
            let read = [&*check.text, &check.message, &check.fact].concat();
            assert!(!read.contains(['{', '=', '~', '[', '*']), "{read}");
        }
    }
}

#[test]
fn the_page_names_the_word_that_differs_from_the_solution() {
    let step = "## Um\nCrie a rede `loja`.\n```check\nstep um\n\
        network loja exists -> Falta a rede.\n```\n\
        ```solution\nroot@node1 $ docker network create -d overlay loja\n```\n";
    let mut lab = begin("pt-BR", step);
    give(&mut lab, line("docker network create -d overlay lojas"), 70);
    let told = "A rede ficou com o nome `lojas`, e o passo pede `loja`.";
    assert_eq!(shown(&lab), told);
}

#[test]
fn a_slip_is_named_only_in_a_command_with_an_error() {
    let step = "## Um\nRode no node2.\n```check\nstep um\nservice x exists\n```\n\
        ```solution\nroot@node2 $ cp /etc/hosts copia\n```\n";
    for (machine, typed, remark) in [
        ("node2", "cp etc/hosts copia", "Você escreveu `etc/hosts`, e o passo usa `/etc/hosts`."),
        ("node2", "cp copia /etc/hosts", "Escreva `/etc/hosts` antes de `copia`."),
        ("node1", "cp /etc/hosts copia", ""),
        ("node2", "cp /etc/hosts outra", ""),
        (
            "node2",
            "/etc/hosts cp copia",
            "Você escreveu `/etc/hosts cp copia`, e o passo usa `cp /etc/hosts copia`.",
        ),
    ] {
        assert_eq!(act(&mut begin("pt-BR", step), machine, typed).1, remark);
    }
}

#[test]
fn a_lesson_without_clues_says_only_what_its_author_wrote() {
    let steps = "## a\n\n```check\nstep a\nhttp GET node2:8080 == 200 -> O site caiu.\n```\n\n\
        ```solution\nroot@node1 $ docker service create -d --name web -p 8080:80 nginx\n```\n";
    let told = |header: &str| {
        let mut lab = begin(header, steps);
        act_and_wait(&mut lab, "node1", "docker service create --name web -p 8081:80 nginx")
    };
    assert_eq!(told("pt-BR\nclues: no"), "O site caiu.");
    assert!(told("pt-BR").contains("8081:80"), "{}", told("pt-BR"));
}

#[test]
fn the_cause_of_a_failed_request_is_kept_back_only_where_finding_it_is_the_exercise() {
    let asking = |wanted: &str| {
        step("a", &format!("answer q {wanted} -> Não.\n"))
            .replace("```check", "```ask\nid q\nQual?\n```\n```check")
    };
    for (header, steps, hides) in [
        ("pt-BR", step("a", ""), false),
        ("pt-BR\nclues: no", step("a", ""), true),
        ("pt-BR\nexam: yes", step("a", ""), true),
        ("pt-BR", asking("~ \"*\""), false),
        ("pt-BR", asking("== sim"), true),
    ] {
        assert_eq!(begin(header, &steps).1.hides_causes(), hides, "{header} {steps}");
    }
    let (workbench, mut player) = begin("pt-BR", &asking("== sim"));
    for (answer, hides) in [("nao", true), ("sim", false)] {
        player.answer("q", answer, &workbench);
        assert_eq!(player.hides_causes(), hides, "{answer}");
    }
}
