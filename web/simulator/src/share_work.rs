//! The work to take along: as a link, a file, a script or a report.

use super::Runner;
use lesson::{Work, work};
use locale::text;
use wire::{Form, News, Purpose, lessons};

impl Runner {
    pub(super) fn work(&self) -> Work {
        let (now, seen) = (self.desk.now().0, work::seen(&self.desk));
        let mut work = Work::new(&self.file, self.head.clone(), self.acts.clone(), now, seen);
        work.passed = self.player.is_some().then(|| self.passed());
        work.with_record(self.record.clone())
    }

    pub(super) fn share(&mut self, form: Form) {
        self.finish_instant();
        match form {
            Form::All(student) => self.hand_over(student, Purpose::Download),
            Form::Certificate(student) => self.hand_over(student, Purpose::Certificate),
            Form::File => {
                // An exam goes under the name with which it was begun.
                let work = self.work();
                let is_exam = self.player.as_ref().is_some_and(|it| it.lesson().exam.is_some());
                let work = if is_exam { work.signed("", self.passed()) } else { work };
                self.offer(text!("page.file.work").read(), &work.to_text());
            }
            Form::Script => {
                let title = self.player.as_ref().map_or("Enxame", |p| &p.lesson().title);
                self.offer("enxame.sh", &work::script(title, &self.lines()));
            }
            Form::Link => self.offer_link(self.link(self.work()), self.has_passwords()),
            Form::Report => {
                // The record may name a student, and a report may become public.
                let end = self.link(self.work().with_record(work::Record::default()));
                self.out.push(News::Report { shown: self.last_command().unwrap_or_default(), end });
            }
            Form::Lesson => {
                let text = self.head.text.clone().unwrap_or_default();
                self.out.push(News::Link(work::lesson_to_link(&text)));
            }
        }
    }

    pub(super) fn offer_link(&mut self, end: String, has_passwords: bool) {
        self.out.push(if has_passwords { News::SecretLink(end) } else { News::Link(end) });
    }

    /// Whether a file with a password was brought into a free lab. Those of lessons are examples.
    fn has_passwords(&self) -> bool {
        let holds_one = |act: &work::Act| match &act.deed {
            work::Deed::Input(shell::DeskInput::PutFile { content, .. }) => {
                rehearsal::has_passwords(&String::from_utf8_lossy(content))
            }
            work::Deed::Input(shell::DeskInput::SaveFile { text, .. }) => {
                rehearsal::has_passwords(text)
            }
            work::Deed::Input(_)
            | work::Deed::Answer { .. }
            | work::Deed::Hint
            | work::Deed::Skip
            | work::Deed::Own(_)
            | work::Deed::Traffic(_) => false,
        };
        self.player.is_none() && self.acts.iter().any(holds_one)
    }

    fn hand_over(&mut self, student: work::Student, purpose: Purpose) {
        let work = self.work().signed(student.clone(), self.passed());
        self.out.push(News::All(student, work.into(), purpose));
    }

    /// The end of an address that holds the work. The page that opens it has our lessons.
    fn link(&self, work: Work) -> String {
        let work = if lessons::known(&self.file) { work.without_text() } else { work };
        work.to_link()
    }

    /// The command that was entered last, with its prompt and with what it has printed so far.
    fn last_command(&self) -> Option<String> {
        let machine = self.acts.iter().rev().filter(|act| act.deed.runs()).find_map(|act| {
            use shell::DeskInput::{Key, Line, Text};
            let work::Deed::Input(
                Key { machine, .. } | Text { machine, .. } | Line { machine, .. },
            ) = &act.deed
            else {
                return None;
            };
            Some(machine)
        })?;
        let block =
            self.desk.terminal(machine)?.blocks.iter().rfind(|it| !it.command.is_empty())?;
        let typed = block.prompt.join("\n") + &block.command;
        let mut rows = vec![typed.as_str()];
        rows.extend((block.dropped > 0).then_some("…"));
        rows.extend(block.lines.iter().filter(|it| it.note.is_none()).map(|it| it.text.as_str()));
        Some(rows.join("\n"))
    }

    /// The same lab in a tab of its own: in a frame there may be no storage.
    pub(super) fn outside(&mut self) {
        self.finish_instant();
        self.out.push(News::Outside(self.link(self.work())));
    }

    pub(super) fn offer(&mut self, name: &str, text: &str) {
        self.out.push(News::Download(name.to_owned(), text.to_owned()));
    }

    /// All lines that were typed, with what they showed: told by a copy that lives it again.
    fn lines(&self) -> Vec<shell::FinishedLine> {
        let Some(mut desk) = self.first_desk() else { return Vec::new() };
        let mut lines = Vec::new();
        for act in &self.acts {
            desk.advance(act.at.saturating_sub(desk.now().0));
            if let work::Deed::Input(input) = &act.deed {
                desk.input(input.clone());
            }
            lines.extend(desk.take_lines());
        }
        desk.advance(self.desk.now().0.saturating_sub(desk.now().0));
        lines.extend(desk.take_lines());
        lines
    }
}
