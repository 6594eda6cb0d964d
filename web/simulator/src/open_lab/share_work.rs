//! The work to take along: as a link, a file, a script or a report.

use super::OpenLab;
use lesson::{Work, work};
use locale::text;
use wire::{Form, News, Purpose, Sight, lessons};

impl OpenLab {
    pub(crate) fn work(&self) -> Work {
        self.playthrough().work(&self.source.file, self.source.head.clone())
    }

    pub(crate) fn share(&mut self, form: Form) {
        self.finish_instant();
        match form {
            Form::All(student, purpose) => self.hand_over(student, purpose),
            Form::File => {
                // An exam goes under the name with which it was begun.
                let work = self.work();
                let is_exam = self.player().is_some_and(|it| it.lesson().is_exam());
                let work = if is_exam { work.signed("", self.passed()) } else { work };
                self.offer(text!("page.file.work").read(), &work.to_text());
            }
            Form::Script => {
                let title = self.player().map_or("Enxame", |p| &p.lesson().title);
                self.offer("enxame.sh", &work::script(title, &self.history.branch().lines()));
            }
            Form::Link => self.out.push(offered_link(self.link(self.work()), self.has_passwords())),
            Form::Report => {
                // The record may name a student, and a report may become public.
                let end = self.link(self.work().with_record(work::Record::default()));
                self.out.push(News::Report { shown: self.last_command().unwrap_or_default(), end });
            }
        }
    }

    pub(crate) fn share_sight(&mut self, sight: Sight) {
        self.finish_instant();
        let end = self.link(self.work()) + &sight.to_link();
        self.out.push(offered_link(end, self.has_passwords()));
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
        self.player().is_none() && self.acts().iter().any(holds_one)
    }

    fn hand_over(&mut self, student: work::Student, purpose: Purpose) {
        let work = self.work().signed(student.clone(), self.passed());
        self.out.push(News::All(student, work.into(), purpose));
    }

    /// The end of an address that holds the work. The page that opens it has our lessons.
    fn link(&self, work: Work) -> String {
        let work = if lessons::known(&self.source.file) { work.without_text() } else { work };
        work.to_link()
    }

    /// The command that was entered last, with its prompt and with what it has printed so far.
    fn last_command(&self) -> Option<String> {
        let mut commands = self.acts().iter().rev().filter(|act| act.deed.runs());
        let machine = commands.find_map(|act| act.deed.terminal())?;
        let block =
            self.desk().terminal(machine)?.blocks.iter().rfind(|it| !it.command.is_empty())?;
        let typed = block.prompt.join("\n") + &block.command;
        let mut rows = vec![typed.as_str()];
        rows.extend((block.dropped > 0).then_some("…"));
        rows.extend(block.lines.iter().filter(|it| it.note.is_none()).map(|it| it.text.as_str()));
        Some(rows.join("\n"))
    }

    /// The same lab in a tab of its own: in a frame there may be no storage.
    pub(crate) fn outside(&mut self) {
        self.finish_instant();
        self.out.push(News::Outside(self.link(self.work())));
    }

    fn offer(&mut self, name: &str, text: &str) {
        self.out.push(News::Download(name.to_owned(), text.to_owned()));
    }
}

pub(crate) const fn offered_link(end: String, has_passwords: bool) -> News {
    if has_passwords { News::SecretLink(end) } else { News::Link(end) }
}
