//! The work to take along: as a link, a file, a script or a report.

use super::{OpenLab, labels};
use lesson::{Work, work};
use locale::text;
use rehearsal::passwords::{Secret, mask};
use web_common::lessons;
use wire::{Form, FromWorker, Link, Purpose, Sight};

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
            Form::Link => self.offer_link(""),
            Form::Report => {
                // The record may name a student, and a report may become public.
                let end = self.link(self.work().with_record(work::WorkMetadata::default()));
                let secrets = self.secrets_in(&end);
                let shown = mask(&self.last_command().unwrap_or_default(), &secrets);
                self.out.push(FromWorker::Report { shown, end, secrets: labels(&secrets) });
            }
        }
    }

    pub(crate) fn share_sight(&mut self, sight: Sight) {
        self.finish_instant();
        self.offer_link(&sight.to_link());
    }

    /// A lab must replay exactly, so its link cannot have other values for its secrets.
    fn offer_link(&mut self, suffix: &str) {
        let end = self.link(self.work()) + suffix;
        let secrets = labels(&self.secrets_in(&end));
        self.out.push(FromWorker::Link(Link { end, secrets }));
    }

    /// A link lacks most typos that the work has, so the link itself is searched.
    fn secrets_in(&self, link: &str) -> Vec<Secret> {
        // A link can be too large for any page to open, and still be unpacked by other means.
        let linked = Work::from_link(link);
        self.secrets(linked.as_ref().map_or(self.inputs(), |work| &work.inputs))
    }

    fn hand_over(&mut self, student: work::Student, purpose: Purpose) {
        let work = self.work().signed(student.clone(), self.passed());
        self.out.push(FromWorker::All(student, work.into(), purpose));
    }

    /// The end of an address that holds the work. The page that opens it has our lessons.
    fn link(&self, work: Work) -> String {
        let work = if lessons::known(&self.source.file) { work.without_text() } else { work };
        work.to_link()
    }

    /// The command that was entered last, with its prompt and with what it has printed so far.
    fn last_command(&self) -> Option<String> {
        let mut commands = self.inputs().iter().rev().filter(|act| act.input.runs());
        let machine = commands.find_map(|act| act.input.terminal())?;
        let block =
            self.workbench().terminal(machine)?.blocks.iter().rfind(|it| !it.command.is_empty())?;
        let typed = block.prompt.join("\n") + &block.command;
        let mut rows = vec![typed.as_str()];
        rows.extend((block.dropped > 0).then_some("…"));
        rows.extend(block.lines.iter().filter(|it| it.note.is_none()).map(|it| it.text.as_str()));
        Some(rows.join("\n"))
    }

    /// The same lab in a tab of its own: in a frame there may be no storage.
    pub(crate) fn outside(&mut self) {
        self.finish_instant();
        self.out.push(FromWorker::Outside(self.link(self.work())));
    }

    fn offer(&mut self, name: &str, text: &str) {
        self.out.push(FromWorker::Download(name.to_owned(), text.to_owned()));
    }
}
