//! What the page is told after each frame: terminals, lesson, decisions, only if they changed.

use super::watcher::Watcher;
use super::{OpenLab, past, requests, subjects};
use api::{SECOND_US, Timestamp};
use lesson::Player;
use lesson::explanations::waiting::end_of_sleep;
use support::Rc;
use terminal::TerminalView;
use wire::rehearsing::DeployedStack;
use wire::{Because, Customer, Frame, FromWorker, LessonShown, Mark, Path, Picked, Survey};

/// Decisions shown under "why".
const WHY: usize = 40;

/// What the page shows, and what it has asked to see.
#[derive(Default)]
pub(crate) struct Screen {
    /// The last frame that the page has got.
    pub(super) frame: Frame,
    pub(super) sources: requests::Sources,
    pub(super) results: requests::Results,
    pub(super) why_of: Option<Picked>,
    /// The path that the editor shows.
    pub(crate) open: Option<Path>,
    /// The customer whom the next frame shows.
    pub(super) customer: Option<Customer>,
}

impl Screen {
    pub(crate) fn pick(&mut self, picked: Option<Picked>) {
        self.why_of = picked;
        self.frame.why = Rc::default();
    }
}

impl OpenLab {
    /// The new frame, if anything one can see has changed. A reopening has only its first frame
    /// and its last, because those between would cost more than the replay.
    pub(super) fn publish(&mut self) -> Option<FromWorker> {
        let playing = self.reopening.as_ref().map(|own| own.again.percent(self.workbench().now()));
        if playing.is_some() && self.screen.frame.playing.is_some() {
            return playing.map(FromWorker::Played);
        }
        let requests = self.stories();
        let last_past_request = self.last_past_request();
        let traffic = self.traffic_shown();
        let diagnoses = self.diagnoses();
        let ended = self.fleeting().ended.take();
        let customer = self.screen.customer.take();
        let Watcher { annals, fleeting, meanings, .. } = self.watcher();
        let old = &self.screen.frame;
        let view = self.workbench().view();
        let view = if fleeting.shown_revision == Some(view.revision) && !old.terminals.is_empty() {
            old.view.clone()
        } else {
            Rc::new(view.clone())
        };
        // The reason of an unmet line tells the cluster's present state.
        let explains = old.lesson.as_ref().is_some_and(|lesson| !lesson.message.is_empty());
        let store = |view: &lab::View| view.swarm.as_ref().map(|swarm| swarm.store_index);
        let has_view_changed = !Rc::ptr_eq(&view, &old.view);
        let has_lesson_changed = !fleeting.is_lesson_shown
            || store(&view) != store(&old.view) && (explains || self.is_solution_outdated())
            || has_view_changed && self.have_subjects_changed();
        // A proxy may read new rules without any change of the view.
        let is_new_second = self.workbench().now().0 / SECOND_US != old.now.0 / SECOND_US;
        let lesson = if has_lesson_changed { self.lesson() } else { old.lesson.clone() };
        let (mut survey, mut narration) = (old.survey.clone(), old.narration.clone());
        if has_view_changed || has_lesson_changed || is_new_second {
            survey = shared(Some(&survey), self.survey(self.workbench().lab(), lesson.as_deref()));
            narration = shared(Some(&narration), self.narration(lesson.as_deref()));
        }
        let why = match &self.screen.why_of {
            None => Rc::new(Vec::new()),
            Some(_) if Rc::ptr_eq(&view, &old.view) && !old.why.is_empty() => old.why.clone(),
            Some(picked) => Rc::new(self.decisions(picked)),
        };
        let can_explain = self.can_explain(lesson.as_deref(), &requests);
        let present = self.history.present();
        let marks = &present.map_or(annals, |branch| branch.memory()).marks;
        let names = view.machines.iter().map(|machine| &machine.name);
        let frame = Frame {
            now: self.workbench().now(),
            terminals: self.terminals(),
            hiding: names.filter(|name| self.workbench().hides_input(name)).cloned().collect(),
            hang: self.hang(),
            undone: fleeting.undone.clone(),
            is_searching: self.wants_to_search() || self.wants_to_diagnose(),
            stacks: match lesson.is_some() {
                true => shared(Some(&old.stacks), Vec::new()),
                false => shared(Some(&old.stacks), self.deployed_stacks()),
            },
            lesson,
            marks: if old.marks == *marks { old.marks.clone() } else { marks.clone() },
            meanings: meanings.clone(),
            undo: self.history.undoable().is_some(),
            redo: self.history.can_redo(),
            end: present.map_or(self.workbench().now(), |branch| branch.workbench().now()),
            awaited: fleeting.skip.max(end_of_sleep(self.workbench())).unwrap_or_default(),
            past: present.is_some(),
            others: self.left_branches(marks),
            can_explain,
            playing,
            log: self
                .screen
                .why_of
                .as_ref()
                .and_then(|it| self.log(it))
                .map(|it| shared(old.log.as_ref(), it)),
            opened: self
                .screen
                .open
                .as_ref()
                .map(|at| shared(old.opened.as_ref(), self.opened(at))),
            error: annals.error.clone(),
            page: self.workbench().page().clone(),
            images: match ended.is_none() && Rc::ptr_eq(&view, &old.view) {
                true => old.images.clone(),
                false => shared(Some(&old.images), self.images()),
            },
            ended,
            why,
            requests,
            last_past_request,
            traffic,
            customer,
            demo: self.demo(),
            election: annals.chronicle.shown(self.workbench().lab()),
            refusals: self.refusals(),
            diagnoses,
            narration,
            view,
            survey,
            preview: false,
            wait: wire::Wait::Nothing,
        };
        let same = Rc::ptr_eq(&frame.view, &old.view)
            && Rc::ptr_eq(&frame.survey, &old.survey)
            && Rc::ptr_eq(&frame.narration, &old.narration)
            && Rc::ptr_eq(&frame.diagnoses, &old.diagnoses)
            && Rc::ptr_eq(&frame.terminals, &old.terminals)
            && Rc::ptr_eq(&frame.marks, &old.marks)
            && Rc::ptr_eq(&frame.meanings, &old.meanings)
            && Rc::ptr_eq(&frame.stacks, &old.stacks)
            && frame.hiding == old.hiding
            && frame.why == old.why
            && (&frame.log, &frame.opened) == (&old.log, &old.opened)
            && frame.error == old.error
            && Rc::ptr_eq(&frame.page, &old.page)
            && Rc::ptr_eq(&frame.requests, &old.requests)
            && frame.last_past_request == old.last_past_request
            && (&frame.traffic, &frame.demo) == (&old.traffic, &old.demo)
            && (&frame.election, &frame.refusals) == (&old.election, &old.refusals)
            && frame.customer.is_none()
            && frame.ended.is_none()
            && frame.lesson == old.lesson
            && frame.is_searching == old.is_searching
            && (frame.undo, frame.redo) == (old.undo, old.redo)
            && (&frame.hang, &frame.undone) == (&old.hang, &old.undone)
            && (frame.past, frame.playing) == (old.past, old.playing)
            && Rc::ptr_eq(&frame.others, &old.others)
            && frame.can_explain == old.can_explain
            && !is_new_second;
        let fleeting = self.fleeting();
        fleeting.shown_revision = Some(frame.view.revision);
        fleeting.is_lesson_shown = true;
        fleeting.is_traffic_shown = true;
        if same {
            return None;
        }
        self.screen.frame = frame.clone();
        Some(FromWorker::Frame(Box::new(frame)))
    }

    fn deployed_stacks(&self) -> Vec<DeployedStack> {
        let stack = |deployment: &terminal::Deployment| {
            let paths = deployment.files.iter().filter_map(|file| file.path.clone());
            let files = paths.map(|path| wire::Path { machine: deployment.machine.clone(), path });
            DeployedStack { name: deployment.stack.clone(), files: files.collect() }
        };
        // The replay of a trial has files with stand-ins, which must not end up in a download.
        let own =
            self.workbench().deployments().filter(|it| !it.directory.starts_with(rehearsal::HOME));
        own.map(stack).collect()
    }

    /// The survey of a lab, without what the lesson keeps back.
    pub(super) fn survey(&self, lab: &lab::Lab, lesson: Option<&LessonShown>) -> Survey {
        let mut survey = Survey::of(lab);
        if self.player().is_some_and(Player::hides_causes) {
            survey.rules.clear();
        }
        self.withhold_volumes(&mut survey.volumes, lesson);
        survey
    }

    fn have_subjects_changed(&self) -> bool {
        let Some(shown) = &self.screen.frame.lesson else { return false };
        shown.subjects != subjects::of(shown.step(), self.workbench().lab())
    }

    /// The end and the name of each branch that was left. A branch is named when the list changes.
    fn left_branches(&self, marks: &[Mark]) -> Rc<Vec<(Timestamp, String)>> {
        let old = &self.screen.frame.others;
        let branches = self.history.left_branches();
        let ends = branches.iter().map(|branch| branch.workbench().now());
        if ends.clone().eq(old.iter().map(|(end, _)| *end)) {
            return old.clone();
        }
        Rc::new(ends.zip(branches.iter().map(|branch| past::label(branch, marks))).collect())
    }

    /// The terminals, shared with the last frame where they are as they were.
    pub(super) fn terminals(&self) -> Rc<Vec<(String, Rc<TerminalView>)>> {
        let old = &self.screen.frame.terminals;
        let mut changed = false;
        let mut list = Vec::with_capacity(old.len());
        for (k, machine) in self.workbench().view().machines.iter().enumerate() {
            let Some(view) = self.workbench().terminal(&machine.name) else { continue };
            match old.get(k) {
                Some((name, kept)) if *name == machine.name && **kept == *view => {
                    list.push((name.clone(), kept.clone()));
                }
                _ => {
                    changed = true;
                    list.push((machine.name.clone(), Rc::new(view.clone())));
                }
            }
        }
        if changed || list.len() != old.len() { Rc::new(list) } else { old.clone() }
    }

    /// Decisions about a thing from the model's own trace, newest first.
    pub(super) fn decisions(&self, picked: &Picked) -> Vec<Because> {
        // What happened in a task's slot after its end is the story of another task.
        let mut until = self.workbench().now();
        let names: Vec<String> = match picked {
            Picked::Service(name) => vec![name.clone()],
            Picked::Machine(name) => {
                let node = self.workbench().view().machine(name).and_then(|m| m.node_id);
                let short = node.map(|n| n.short().to_owned());
                std::iter::once(name.clone()).chain(short).collect()
            }
            Picked::Task(id) => {
                let swarm = self.workbench().view().swarm.as_ref();
                let task = swarm.and_then(|s| s.tasks.iter().find(|t| t.id == *id));
                let ended = task.filter(|t| t.status.state > api::TaskState::Running);
                until = ended.map_or(until, |t| t.status.applied_at.unwrap_or(t.status.timestamp));
                let name = task.map(|t| match t.slot {
                    0 => t.service_annotations.name.clone(),
                    slot => format!("{}.{slot}", t.service_annotations.name),
                });
                name.into_iter().collect()
            }
        };
        let lines = self.workbench().lab().trace().iter().rev().filter(|(at, _)| at.0 <= until.0);
        let because = |(at, line): (_, &lab::TraceLine)| {
            let english = line.what.to_string();
            let about = names.iter().any(|name| mentions(&english, name));
            about.then(|| Because {
                at,
                places: line.what.source() == "scheduler",
                text: lesson::why(&line.what, self.workbench().view()),
            })
        };
        lines.map(|(at, line)| (Timestamp(at.0), line)).filter_map(because).take(WHY).collect()
    }
}

/// A part of a frame, shared with the last frame if it is as it was.
pub(super) fn shared<T: PartialEq>(old: Option<&Rc<T>>, new: T) -> Rc<T> {
    old.filter(|old| ***old == new).cloned().unwrap_or_else(|| Rc::new(new))
}

/// Whether a line names something as a word of its own: `web.1` is not in `web.12`.
pub(super) fn mentions(line: &str, name: &str) -> bool {
    line.match_indices(name).any(|(at, _)| {
        let before = line.get(..at).and_then(|t| t.chars().next_back());
        let after = line.get(at + name.len()..).and_then(|t| t.chars().next());
        let part =
            |c: Option<char>| c.is_some_and(|c| c.is_alphanumeric() || matches!(c, '-' | '_'));
        !part(before) && !part(after)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_found_only_as_a_whole_word() {
        assert!(mentions("scheduler web.1: assigned to node2", "web.1"));
        assert!(!mentions("scheduler web.12: assigned to node2", "web.1"));
        assert!(mentions("assigned to node2", "node2"));
        assert!(!mentions("assigned to node21", "node2"));
    }
}
