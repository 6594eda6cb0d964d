//! The work to take along: as a link, a file or a script.

use super::Runner;
use lesson::{Work, work};
use locale::text;
use wire::{Form, News, Purpose, lessons};

impl Runner {
    pub(super) fn work(&self) -> Work {
        let (now, seen) = (self.desk.now().0, work::seen(&self.desk));
        Work::new(&self.file, self.head.clone(), self.acts.clone(), now, seen)
            .with_record(self.record.clone())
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
            Form::Link => self.offer_link(self.link(), self.has_passwords()),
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
            | work::Deed::Skip => false,
        };
        self.player.is_none() && self.acts.iter().any(holds_one)
    }

    fn hand_over(&mut self, student: work::Student, purpose: Purpose) {
        let work = self.work().signed(student.clone(), self.passed());
        self.out.push(News::All(student, work.into(), purpose));
    }

    /// The end of an address that holds the work. The page that opens it has our lessons.
    fn link(&self) -> String {
        let work = self.work();
        let work = if lessons::known(&self.file) { work.without_text() } else { work };
        work.to_link()
    }

    /// The same lab in a tab of its own: in a frame there may be no storage.
    pub(super) fn outside(&mut self) {
        self.finish_instant();
        self.out.push(News::Outside(self.link()));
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
