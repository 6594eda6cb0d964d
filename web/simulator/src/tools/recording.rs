//! Records a lesson in the open lab. The page keeps the recordings, and shows the open one.
//!
//! The ends of steps are places in the lab's work, and no inputs. To redo or insert a step, the
//! solutions are played into a new work, which the page opens in a slot of its own. When the
//! storage is full, the tab's `sessionStorage` carries the recording through a reload.

use super::hand_out::hand_out;
use super::writing::Validations;
use crate::host;
use crate::open_lab::OpenLab;
use authoring::recorder::{Recording, Unsolved, worded};
use lesson::{Diagnostic, Lesson, Severity, Work};
use locale::say;
use wire::recording::{Asked, Change, Finding, Made, Told};
use wire::{FromWorker, ValidationState};

/// The lessons that are being recorded. They outlive the lab in which their teacher tries one.
#[derive(Default)]
pub(crate) struct Recorder {
    open: Option<Recording>,
    /// The recordings that have made way for another one.
    others: Vec<Recording>,
    /// A hash of each text that the page was told to keep. If the page brings one of them back,
    /// the recordings here are no older: a full storage may have refused the later texts.
    told: Vec<u64>,
}

fn tell(told: Told) {
    host::tell(FromWorker::Recorded(told));
}

impl Recorder {
    pub(crate) fn answer(&mut self, asked: Asked, lab: &OpenLab, validations: &Validations) {
        validations.stop_proving();
        let is_typed = matches!(&asked, Asked::Change(change) if change.is_typed());
        let may_erase = matches!(asked, Asked::Discard | Asked::Another);
        let opens = matches!(asked, Asked::File { .. } | Asked::Other(_));
        let mut is_to_validate = asked == Asked::Finish || self.affects_later_steps(&asked);
        if let Err(reason) = self.carry_out(asked, lab) {
            return tell(Told::Refused(reason));
        }
        let text = self.text_to_keep();
        if may_erase || !text.is_empty() {
            self.told.push(support::fnv(text.as_bytes()));
            tell(Told::Keep(text));
        }
        let overview = self.open.as_ref().map(Recording::overview).unwrap_or_default();
        // A lesson opens at a step that does not pass, and only the validation can say why.
        is_to_validate |= opens && overview.is_redo;
        tell(Told::Overview(overview));
        if is_typed {
            return;
        }
        tell(Told::Outline {
            outline: self.open.as_ref().map(|open| open.outline.clone()),
            others: self.others.iter().map(title).collect(),
            is_proving: is_to_validate,
        });
        if let Some(recording) = self.open.clone().filter(|_| is_to_validate) {
            validate(recording, validations);
        }
    }

    fn affects_later_steps(&self, asked: &Asked) -> bool {
        let (Asked::Change(change), Some(recording)) = (asked, &self.open) else { return false };
        let steps = recording.outline.steps.len();
        if *change == Change::EndStep {
            return recording.overview().next.is_some_and(|next| next < steps);
        }
        steps > 1 && matches!(change, Change::Move { .. } | Change::Remove(_) | Change::Restore(_))
    }

    fn carry_out(&mut self, asked: Asked, lab: &OpenLab) -> Result<(), String> {
        match (asked, &mut self.open) {
            (Asked::Open(kept), _) => self.resume(&kept)?,
            (Asked::Start, _) => {
                let started = Recording::start(&lab.work(), &lab.source.lesson());
                self.replace(Some(started.map_err(|error| error.to_string())?));
            }
            (Asked::File { name, text }, _) => match Recording::open(&text) {
                Ok(recording) => self.go_on_with(recording),
                Err(why) => tell(Told::Unopened { name, text, reason: why.to_string() }),
            },
            (Asked::Other(place), _) if place < self.others.len() => {
                let other = self.others.remove(place);
                self.go_on_with(other);
            }
            (Asked::Another, _) => self.replace(None),
            (Asked::Discard, open) => *open = None,
            (Asked::Change(change), Some(recording)) => apply(change, recording, lab)?,
            (Asked::Download, Some(recording)) => {
                host::tell(FromWorker::Download(file_name(recording), recording.text()));
            }
            (Asked::HandOut, Some(recording)) => {
                recording.keep_id();
                let text = recording.text();
                hand_out(&text, &text);
            }
            (Asked::Finish | Asked::Other(_), _)
            | (Asked::Change(_) | Asked::Download | Asked::HandOut, None) => {}
        }
        Ok(())
    }

    fn replace(&mut self, recording: Option<Recording>) {
        let former = std::mem::replace(&mut self.open, recording);
        self.others.extend(former.filter(Recording::has_changes));
    }

    /// Opens a recording behind its last step, or else before the first one that does not pass.
    fn go_on_with(&mut self, mut recording: Recording) {
        let lab = recording.insert_step(usize::MAX);
        if let Ok(work) = lab.or_else(|unsolved| recording.redo_step(unsolved.step)) {
            tell(Told::Lab(work.into()));
        }
        self.replace(Some(recording));
    }

    /// One line of JSON for each recording. The first line is the open one, and empty without it.
    fn text_to_keep(&self) -> String {
        let all = [self.open.as_ref()].into_iter().chain(self.others.iter().map(Some));
        let line = |recording: Option<&Recording>| serde_json::to_string(recording?).ok();
        Vec::from_iter(all.map(|recording| line(recording).unwrap_or_default())).join("\n")
    }

    fn resume(&mut self, kept: &str) -> Result<(), String> {
        if kept.is_empty() || self.told.contains(&support::fnv(kept.as_bytes())) {
            return Ok(());
        }
        let read =
            |line| serde_json::from_str(line).map_err(|why| say!("draft.refusal.damaged", why));
        let mut lines = kept.lines();
        let open = lines.next().filter(|line| !line.is_empty()).map(read).transpose()?;
        let others = lines.map(read).collect::<Result<_, _>>()?;
        *self = Self { open, others, told: vec![support::fnv(kept.as_bytes())] };
        Ok(())
    }
}

fn apply(change: Change, recording: &mut Recording, lab: &OpenLab) -> Result<(), String> {
    match change {
        Change::EndStep => {
            recording.end_step(&lab.work(), &lab.source.lesson()).map_err(|why| why.to_string())?;
        }
        Change::ReopenStep => recording.reopen_step(),
        Change::Edit(edit) => recording.outline.edit(edit),
        Change::Reword { step, offer, sentence } => recording.reword(step, offer, &sentence),
        Change::Free { step, offer } => recording.free(step, offer),
        Change::HideCauses(is_hidden) => recording.hide_causes(is_hidden),
        Change::GiveFiles { step, are_given } => recording.give_files(step, are_given),
        Change::Redo(step) => bring(recording.redo_step(step))?,
        Change::Insert(before) => bring(recording.insert_step(before))?,
        Change::Move { from, to } => recording.move_step(from, to),
        Change::Remove(step) => recording.remove_step(step),
        Change::Restore(aside) => recording.restore_step(aside),
    }
    Ok(())
}

fn bring(lab: Result<Work, Unsolved>) -> Result<(), String> {
    tell(Told::Lab(lab.map_err(|unsolved| unsolved.to_string())?.into()));
    Ok(())
}

fn title(recording: &Recording) -> String {
    let title = recording.outline.title.trim();
    if title.is_empty() { say!("draft.title") } else { title.to_owned() }
}

fn file_name(recording: &Recording) -> String {
    format!("{}.md", recording.id())
}

fn validate(recording: Recording, validations: &Validations) {
    let text = recording.text();
    validations.validate_and_tell(
        &file_name(&recording),
        &text.clone(),
        move |validation, findings| {
            if !matches!(validation, ValidationState::Running(..)) {
                tell(Told::Made(made(&recording, &text, &findings)));
            }
        },
    );
}

fn made(recording: &Recording, text: &str, findings: &[Diagnostic]) -> Made {
    let (lesson, _) = Lesson::read("", text);
    let mut findings = findings.to_vec();
    findings.sort_by_key(|finding| finding.severity != Severity::Error);
    let placed = findings.iter().map(|finding| Finding {
        step: recording.step_of(finding, &lesson),
        sentence: worded(finding, text),
    });
    Made {
        file: file_name(recording),
        text: text.to_owned(),
        findings: placed.collect(),
        errors: findings.iter().filter(|finding| finding.severity == Severity::Error).count(),
    }
}
