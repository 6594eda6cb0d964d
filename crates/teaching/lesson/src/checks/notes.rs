//! The lab's notes as a lesson's `error` and `output` see them.
//!
//! A rule does not depend on the reader. Released lessons look for a note's Portuguese words or for
//! its English ones, so a rule sees both below what the command printed.

use api::Note;
use locale::Tongue;
use terminal::Finished;

/// A text that a command printed, followed by its notes, if it has any.
#[must_use]
pub fn noted(printed: &str, notes: &[Note]) -> Option<String> {
    let both = |note: &Note| {
        [Tongue::Portuguese, Tongue::English].map(|it| note.worded(&it.wording())).join(" / ")
    };
    let notes = notes.iter().map(both).reduce(|all, next| all + "\n" + &next)?;
    Some([printed.trim_end(), &notes].join("\n").trim_start().to_owned())
}

/// A command's standard error, followed by its notes. The notes about an answer that came well,
/// such as a stand-in's page, are no error.
pub(crate) fn noted_error(command: &Finished) -> Option<String> {
    noted(&command.stderr, &command.notes).filter(|_| command.failed() || command.stdout.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab::LabConfig;
    use terminal::browser::Content;
    use terminal::{Browse, Desk, DeskInput};

    const WORDS: &str = "a etapa foi pulada: qual imagem? / which image?";

    fn desk() -> Desk {
        Desk::new(LabConfig::with_names(1, ["node1"]))
    }

    /// Types a line, and gives what it printed and its notes in English.
    fn typed(desk: &mut Desk, line: &str) -> (String, String) {
        desk.input(DeskInput::Line { machine: "node1".into(), line: line.into() });
        desk.advance(60_000_000);
        assert!(!desk.busy("node1"), "{line}");
        (
            desk.screen("node1"),
            api::with_notes("", &desk.notes("node1"), &Tongue::English.wording()),
        )
    }

    #[test]
    fn what_a_student_prints_or_serves_is_no_note() {
        let desk = &mut desk();
        let own = (WORDS.to_owned(), String::new());
        assert_eq!(typed(desk, &format!("echo '{WORDS}' | tee index.html")), own);
        typed(desk, "docker run -d -p 80:80 -v /root:/usr/share/nginx/html nginx");
        assert_eq!(typed(desk, "curl localhost"), own);
        desk.input(DeskInput::Browse(Browse::Open("node1".into())));
        desk.advance(1_000_000);
        let Content::Document { file, .. } = &desk.page().content else { panic!("no page") };
        assert_eq!((&file.bytes, &file.notes[..]), (&format!("{WORDS}\n").into_bytes(), &[][..]));
    }

    #[test]
    fn a_note_reaches_the_terminal_from_wherever_it_is_raised() {
        let desk = &mut desk();
        typed(desk, "docker swarm init --advertise-addr eth0");
        typed(desk, "docker run -d --name box  alpine sh -c 'echo | xargs -P 2; sleep 9999'");
        typed(desk, "docker service create --name s alpine sh -c 'echo | xargs -P 2; sleep 9999'");
        typed(desk, "printf 'FROM alpine\\nRUN echo | xargs -P 2\\n' > Dockerfile");
        typed(
            desk,
            "echo \"services: {a: {image: alpine, command: sh -c 'echo | xargs -P 2'}}\" \
             > compose.yml",
        );
        for line in [
            "echo | xargs -P 2 >/dev/null 2>&1",
            "ssh node1 'echo | xargs -P 2'",
            "docker run alpine sh -c 'echo | xargs -P 2'",
            "docker exec box sh -c 'echo | xargs -P 2'",
            "docker logs box",
            "docker service logs s",
            "docker build -q .",
            "docker compose up",
            "docker compose logs",
        ] {
            let (printed, notes) = typed(desk, line);
            assert!(
                notes.ends_with("; the commands run one at a time"),
                "{line}: {printed}{notes}"
            );
            assert!(!printed.contains("one at a time"), "{line}: {printed}");
        }
    }

    #[test]
    fn a_rule_sees_the_words_that_released_lessons_look_for() {
        let desk = &mut desk();
        let mut error = |line| {
            typed(desk, line);
            noted_error(&desk.take_finished().pop().unwrap()).unwrap_or_default()
        };
        assert_eq!(error("ligar node1"), "já está assim / already so");
        assert!(error("desligar node").contains("node: máquina desconhecida"));
        assert!(error("fechar node1").contains("uma máquina e uma porta"));
        assert_eq!(error("curl https://get.docker.com"), "");
    }
}
