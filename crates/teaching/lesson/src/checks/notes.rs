//! The lab's notes as a lesson's `error` and `output` see them.
//!
//! A rule does not depend on the reader. Released lessons look for a note's Portuguese words or for
//! its English ones, so a rule sees both below what the command printed.

use api::Note;
use locale::Language;
use terminal::Finished;

/// A text that a command printed, followed by its notes, if it has any.
#[must_use]
pub fn noted(printed: &str, notes: &[Note]) -> Option<String> {
    let both = |note: &Note| {
        [Language::Portuguese, Language::English].map(|it| note.worded(&it.wording())).join(" / ")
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
    use terminal::{Browse, Workbench, WorkbenchInput};

    const WORDS: &str = "a etapa foi pulada: qual imagem? / which image?";

    fn workbench() -> Workbench {
        Workbench::new(LabConfig::with_names(1, ["node1"]))
    }

    /// Types a line, and gives what it printed and its notes in English.
    fn typed(workbench: &mut Workbench, line: &str) -> (String, String) {
        workbench.input(WorkbenchInput::Line { machine: "node1".into(), line: line.into() });
        workbench.advance(60_000_000);
        assert!(!workbench.busy("node1"), "{line}");
        (
            workbench.screen("node1"),
            api::with_notes("", &workbench.notes("node1"), &Language::English.wording()),
        )
    }

    #[test]
    fn what_a_student_prints_or_serves_is_no_note() {
        let workbench = &mut workbench();
        let own = (WORDS.to_owned(), String::new());
        assert_eq!(typed(workbench, &format!("echo '{WORDS}' | tee index.html")), own);
        typed(workbench, "docker run -d -p 80:80 -v /root:/usr/share/nginx/html nginx");
        assert_eq!(typed(workbench, "curl localhost"), own);
        workbench.input(WorkbenchInput::Browse(Browse::Open("node1".into())));
        workbench.advance(1_000_000);
        let Content::Document { file, .. } = &workbench.page().content else { panic!("no page") };
        assert_eq!((&file.bytes, &file.notes[..]), (&format!("{WORDS}\n").into_bytes(), &[][..]));
    }

    #[test]
    fn a_note_reaches_the_terminal_from_wherever_it_is_raised() {
        let workbench = &mut workbench();
        typed(workbench, "docker swarm init --advertise-addr eth0");
        typed(workbench, "docker run -d --name box  alpine sh -c 'echo | xargs -P 2; sleep 9999'");
        typed(
            workbench,
            "docker service create --name s alpine sh -c 'echo | xargs -P 2; sleep 9999'",
        );
        typed(workbench, "printf 'FROM alpine\\nRUN echo | xargs -P 2\\n' > Dockerfile");
        typed(
            workbench,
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
            let (printed, notes) = typed(workbench, line);
            assert!(
                notes.ends_with("; the commands run one at a time"),
                "{line}: {printed}{notes}"
            );
            assert!(!printed.contains("one at a time"), "{line}: {printed}");
        }
    }

    #[test]
    fn a_rule_sees_the_words_that_released_lessons_look_for() {
        let workbench = &mut workbench();
        let mut error = |line| {
            typed(workbench, line);
            noted_error(&workbench.take_finished().pop().unwrap()).unwrap_or_default()
        };
        assert_eq!(error("ligar node1"), "já está assim / already so");
        assert!(error("desligar node").contains("node: máquina desconhecida"));
        assert!(error("fechar node1").contains("uma máquina e uma porta"));
        assert_eq!(error("curl https://get.docker.com"), "");
    }
}
