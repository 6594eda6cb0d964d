//! Reads a lesson, types its commands, undoes a mistake, and prints the verdict.

#![allow(clippy::print_stdout, reason = "the verdict is this program's output")]

use lesson::{History, Lesson, Playthrough, Script};

const FILE: &str = "visita-guiada.md";

fn main() -> Result<(), String> {
    let text = course::text(FILE).ok_or("the course has no such lesson")?;
    let lesson = Lesson::parse(FILE, text).map_err(|findings| format!("{findings:?}"))?;
    let mut history = History::new(Playthrough::new(&lesson, 1));

    // The lesson needs this service, so its removal is taken back.
    history.play(&mut Script::command("node1", "docker service rm site"));
    history.undo();

    for step in &lesson.steps {
        let happened = history.play(&mut Script::new(&step.solutions[0]));
        for line in happened.lines {
            println!("{} $ {}\n{}", line.terminal, line.line, line.screen);
        }
        // The swarm needs some time to do what it was told.
        history.wait(60 * api::SECOND_US);
    }

    let player = history.playthrough().player();
    println!("{} of {} steps have passed.", player.current(), lesson.steps.len());
    if player.finished() { Ok(()) } else { Err("the lesson is not finished".into()) }
}
