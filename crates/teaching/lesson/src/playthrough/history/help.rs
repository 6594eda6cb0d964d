//! The history's part in guiding the student: it drives the search, and goes back on request.

use super::History;
use crate::player::Message;
use crate::playthrough::checkpoint::Keeper;
use crate::playthrough::recovery::files::{self, LeftFile};
use crate::playthrough::recovery::omission::Sequel;
use crate::playthrough::{Guidance, Happened, Observer, Recovery};
use crate::script::transcript::Transcript;
use crate::work::UserInput;
use terminal::{MachineFile, WorkbenchInput};

impl<W: Observer> History<W> {
    /// Notes that the learner wants help, so a recovery is offered if there is damage. A hint, a
    /// solution and the step's start do that by themselves.
    pub fn ask_for_help(&mut self) {
        if self.present.is_none() {
            self.keeper.lookout.ask(&self.shown, &self.keeper.trail);
        }
    }

    /// Whether [`Self::search_on`] has something to do. It has only after a change or a request.
    pub fn is_searching(&self) -> bool {
        self.present.is_none() && self.keeper.lookout.is_searching(&self.shown, &self.keeper.trail)
    }

    /// Plays one more event on a copy of the lab, to find out whether the lesson can still be
    /// finished. Says whether there was one to play.
    pub fn search_on(&mut self) -> bool {
        let is_searching = self.is_searching();
        if is_searching {
            self.keeper.search_on(&self.shown);
        }
        is_searching
    }

    /// Whether the search may end in an offer at once. Any other only prepares for a request.
    pub fn is_search_urgent(&self) -> bool {
        self.keeper.lookout.is_urgent(&self.shown, &self.keeper.trail)
    }

    /// Whether the learner has asked for help, and the search has nothing to show yet.
    pub fn is_search_awaited(&self) -> bool {
        self.keeper.lookout.is_asked() && self.is_searching() && self.recovery().is_none()
    }

    /// Searches in one piece, as far as is needed to know what [`Self::guidance`] says now.
    pub fn search_at_once(&mut self) {
        while self.is_search_urgent() && self.search_on() {}
    }

    /// What the student is told now.
    pub fn guidance(&self) -> Guidance {
        self.guidance_without(&[])
    }

    /// Like [`Self::guidance`], for a student who does not read the messages with these numbers.
    pub fn guidance_without(&self, unread: &[u64]) -> Guidance {
        let (present, Keeper { lookout, trail, .. }) = (&self.shown, &self.keeper);
        let is_read = |number| !unread.contains(&number) && lookout.objection != Some(number);
        let message = present.player().standing(present.workbench());
        let message = message.filter(|message| is_read(message.number));
        Guidance::decide(message, lookout.offer(present, trail), self.due_command(), present, trail)
    }

    /// The coach's messages after that number, for a program that prints them one below the other.
    /// The one that stands is as [`Self::guidance`] has it.
    pub fn messages_after(&self, number: u64) -> Vec<Message> {
        let player = self.shown.player();
        let mut messages = player.said_after(number).to_vec();
        let standing = player.standing(self.shown.workbench()).map(|message| message.number);
        if messages.pop_if(|last| Some(last.number) == standing).is_some() {
            messages.extend(self.guidance().message);
        }
        messages
    }

    /// The recovery that [`Self::guidance`] shows.
    pub fn recovery(&self) -> Option<Recovery> {
        self.guidance().recovery().cloned()
    }

    /// The text's next command. After a slip there is none until a copy has passed with it.
    fn due_command(&self) -> Option<usize> {
        let bookmark = &self.keeper.trail.bookmark;
        let is_in_doubt = bookmark.has_strayed && self.is_trying_due_command();
        (!is_in_doubt && !self.keeper.lookout.guide.is_withdrawn()).then_some(bookmark.next)
    }

    /// Whether the search has yet to verify the highlighted command.
    pub fn is_trying_due_command(&self) -> bool {
        self.present.is_none() && self.keeper.lookout.is_guiding(&self.shown, &self.keeper.trail)
    }

    /// The solution to show for the open step: its first one, or the rest of one that was begun and
    /// cannot be typed twice. There is none if the last search found that all of those fail.
    pub fn solution(&self) -> Option<&Transcript> {
        self.keeper.lookout.solution(&self.shown)
    }

    /// Whether the search may still change what [`Self::solution`] gives.
    pub fn is_trying_solution(&self) -> bool {
        self.is_searching()
            && !self.keeper.lookout.has_cleared_step(&self.shown, &self.keeper.trail)
    }

    /// Goes back to before the move that [`Self::recovery`] names, and says whether it names one.
    /// The later inputs are played again if the offer says so. Redo comes back from there.
    pub fn go_back(&mut self) -> bool {
        let offered = self.recovery().and(self.keeper.lookout.turning_point());
        let Some(culprit) = offered.cloned() else { return false };
        let sequel = self.keeper.lookout.sequel().cloned();
        self.branch_off();
        let branch = self.branch();
        self.left_step = self.shown.player().current();
        self.go(&branch, culprit.place, culprit.at);
        if let Some(sequel) = sequel {
            self.play_sequel(&sequel);
        } else if let Some(machine) = culprit.terminal().map(str::to_owned) {
            // The command stands at its prompt again, where Enter would repeat the damage.
            self.live()
                .act(UserInput::Workbench(WorkbenchInput::Insert { machine, text: String::new() }));
        }
        self.left_files = files::edited(branch.workbench(), self.shown.workbench());
        self.undone.push(branch);
        // That state may lie halfway through a solution, of which only the rest must be shown.
        self.ask_for_help();
        true
    }

    fn play_sequel(&mut self, sequel: &Sequel) {
        self.repeat_inputs(&sequel.inputs, sequel.end);
        // Without the damage, the inputs may pass a step for the first time, which then needs a
        // date.
        let passed = self.left_step..self.shown.player().current();
        self.shown.note(&Happened { passed, ..Happened::default() });
        self.left_step = self.left_step.max(self.shown.player().current());
    }

    /// The files whose texts [`Self::go_back`] has taken away, and that were not edited since.
    pub fn left_files(&self) -> Vec<&MachineFile> {
        self.missing_files().map(|left| &left.file).collect()
    }

    /// Saves those files again, as an editor would.
    pub fn recover_files(&mut self) -> Happened {
        let mut all = Happened::default();
        for LeftFile { file, text, .. } in Vec::from_iter(self.missing_files().cloned()) {
            let MachineFile { machine, path } = file;
            all.append(self.act(UserInput::Workbench(WorkbenchInput::SaveFile {
                machine,
                path,
                text,
            })));
        }
        all
    }

    fn missing_files(&self) -> impl Iterator<Item = &LeftFile> {
        let workbench = self.shown.workbench();
        let are_wanted = self.shown.player().current() <= self.left_step;
        self.left_files
            .iter()
            .filter(move |left| are_wanted && workbench.file_text(&left.file) == left.earlier)
    }
}
