//! The teacher learns where students had trouble, and why.

use super::*;
use locale::Language;

/// Each difficult step as its heading, how many stopped and stumbled, and its sentences.
fn difficult_steps(report: &Report) -> Vec<String> {
    let mut told = Vec::new();
    for difficult in report.sheets()[0].difficult_steps() {
        told.push(format!("{} {} {}", difficult.heading, difficult.stopped, difficult.stumbled));
        told.extend(difficult.reasons(Language::Portuguese));
    }
    told
}

fn trail(row: &Row) -> Vec<String> {
    let mut told = Vec::new();
    for step in row.trail_by_step(Language::Portuguese) {
        told.push(step.heading);
        told.extend(step.lines.into_iter().map(|line| line.text));
    }
    told
}

/// The output after the teacher has confirmed the lesson's text.
fn printed(file: &Path, flags: &[&str]) -> String {
    let mut program = common::program();
    let asked = program.arg("grade").arg(file).args(flags).output().unwrap().stderr;
    let asked = String::from_utf8(asked).unwrap();
    let answer = asked.split_whitespace().find(|word| word.ends_with("=mine")).unwrap();
    String::from_utf8(program.args(["--answer", answer]).output().unwrap().stdout).unwrap()
}

#[test]
fn the_program_names_the_open_check_and_the_shared_error() {
    let summary = "  2 pararam em «1. Política»
    mais 1 aluno teve dificuldade aqui
    o que faltou para 2 alunos: O serviço loja está configurado com --update-failure-action=rollback
    erro mais comum, de 3 alunos: invalid argument \"5\" for \"--update-delay\"";
    let told = printed(&teachers("shared-error.zip"), &[]);
    assert!(told.contains(summary), "{told}");
}

#[test]
fn the_program_shows_a_students_errors_and_open_checks() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("recount-ana.json");
    let work = work(LESSON, &[line(1, "docker ps --al")], 2).signed("Ana", 0);
    std::fs::write(&file, work.to_text()).unwrap();
    let told = printed(&file, &["--student", "ana"]);
    let trail =
        "Um\n✗ node1 $ docker ps --al\n    unknown flag: --al\n○ faltou: O volume um existe";
    assert!(told.contains(trail), "{told}");
    let json: serde_json::Value = serde_json::from_str(&printed(&file, &["--json"])).unwrap();
    assert_eq!(json["journal"][0]["commands"][0]["error"], "unknown flag: --al");
}

#[test]
fn a_command_stands_under_the_step_in_which_it_was_typed() {
    let slow = format!("{FIRST}; sleep 2");
    let inputs =
        [line(1, &slow), line(5, "docker ps --al | grep x"), line(6, SECOND), line(7, "sleep 99")];
    let wanted = [
        "Um",
        "  node1 $ docker volume create um; sleep 2",
        "Dois",
        "✗ node1 $ docker ps --al | grep x",
        "    unknown flag: --al",
        "  node1 $ docker volume create dois",
        "Depois do último passo",
        "… node1 $ sleep 99",
    ];
    assert_eq!(trail(&row(work(LESSON, &inputs, 9))), wanted);
}

#[test]
fn students_are_counted_and_not_their_commands_or_attempts() {
    let of = |name: &str, lines: &[&str], passed| {
        let inputs = Vec::from_iter((1..).zip(lines).map(|(second, typed)| line(second, typed)));
        let mut work = work(LESSON, &inputs, 9);
        work.head.seed = name.as_bytes()[0].into();
        work.signed(lesson::work::Student::new(name, name), passed)
    };
    let works = [
        of("Ana", &["docker ps --aa", "docker ps --aa", "docker ps --aa", FIRST, SECOND], 2),
        of("Ana", &["ls"], 0),
        of("Bia", &["docker ps --bb", FIRST, SECOND], 2),
        of("Caio", &["docker ps --bb", FIRST], 1),
    ];
    let wanted = [
        "Dois 1 0",
        "o que faltou para 1 aluno: O volume dois existe",
        "Um 0 3",
        "erro mais comum, de 2 alunos: unknown flag: --bb",
    ];
    assert_eq!(difficult_steps(&report(LESSON, &works)), wanted);
}

#[test]
fn an_interruption_and_an_error_that_the_lesson_asks_for_are_no_trouble() {
    let inputs = [
        line(1, "sleep 9"),
        interrupt(2),
        line(3, "docker node ls"),
        line(4, FIRST),
        line(5, SECOND),
    ];
    let in_solution = LESSON.replace(FIRST, &format!("docker node ls\nroot@node1 $ {FIRST}"));
    let in_check =
        LESSON.replace("step um", "step um\noutput \"docker *\" ~ \"*not a swarm manager*\"");
    for (text, is_trouble) in [(LESSON, true), (&*in_solution, false), (&*in_check, false)] {
        let told = difficult_steps(&report(text, &[work(text, &inputs, 9)]));
        assert_eq!(!told.is_empty(), is_trouble, "{told:?}");
    }
}

#[test]
fn an_exam_tells_what_a_skipped_step_lacked_and_who_answered_wrongly() {
    let question = "```ask\nid n\nQuantos?\n```\n\n```check\nstep dois\nanswer n == 2";
    let exam = LESSON.replace("lang:", "exam: yes\nlang:").replace("```check\nstep dois", question);
    let answer = UserInput::Answer { id: "n".into(), value: "3".into() };
    let inputs = [act(1, UserInput::Skip), line(2, SECOND), act(3, answer)];
    let work = work(&lesson::format::edition::for_students(&exam), &inputs, WEEK).signed("Ana", 2);
    let report = report(&exam, &[work]);
    assert_unremarked(&report.rows[0], 0);
    let wanted = [
        "Um 1 0",
        "o que faltou para 1 aluno: O volume um existe",
        "Dois 0 1",
        "1 aluno errou uma resposta",
    ];
    assert_eq!(difficult_steps(&report), wanted);
}
