//! Records a lesson in the open lab. The page keeps the recording, and shows its outline.

use super::writing::Proofs;
use crate::host;
use crate::open_lab::OpenLab;
use author::recorder::Recording;
use lesson::{Diagnostic, Severity};
use locale::say;
use wire::recording::{Asked, Made, Told};
use wire::{News, Proof};

/// The lesson that is being recorded. It outlives the lab in which its teacher tries it.
#[derive(Default)]
pub(crate) struct Recorder {
    recording: Option<Recording>,
    /// A hash of each text that the page was told to keep. If the page brings one of them back,
    /// the recording here is no older: a full storage may have refused the later texts.
    told: Vec<u64>,
}

impl Recorder {
    pub(crate) fn answer(&mut self, asked: Asked, lab: &OpenLab, proofs: &Proofs) -> Vec<News> {
        let is_edit = matches!(asked, Asked::Edit(_));
        let outcome = match (asked, &mut self.recording) {
            (Asked::Finish, _) => {
                self.finish(proofs);
                return Vec::new();
            }
            (Asked::Open(kept), _) => self.resume(&kept),
            (Asked::Start, _) => self.start(lab),
            (Asked::EndStep, Some(recording)) => {
                recording.end_step(&lab.work(), &lab.source.lesson()).map_err(|why| why.to_string())
            }
            (Asked::ReopenStep, Some(recording)) => {
                recording.reopen_step();
                Ok(())
            }
            (Asked::Edit(edit), Some(recording)) => {
                recording.outline.edit(edit);
                Ok(())
            }
            (Asked::Discard, _) => {
                *self = Self::default();
                return [Told::Keep(String::new()), Told::Outline(None)].map(News::Recorded).into();
            }
            (Asked::EndStep | Asked::ReopenStep | Asked::Edit(_), None) => Ok(()),
        };
        if let Err(reason) = outcome {
            return vec![News::Recorded(Told::Refused(reason))];
        }
        let mut told = Vec::from_iter(self.text_to_keep().map(Told::Keep));
        if !is_edit {
            told.push(Told::Outline(self.recording.as_ref().map(|own| own.outline.clone())));
        }
        told.into_iter().map(News::Recorded).collect()
    }

    /// Without a recording there is no text, since only a discard may erase the stored one.
    fn text_to_keep(&mut self) -> Option<String> {
        let text = serde_json::to_string(self.recording.as_ref()?).ok()?;
        self.told.push(share::fnv(text.as_bytes()));
        Some(text)
    }

    fn resume(&mut self, kept: &str) -> Result<(), String> {
        if kept.is_empty() || self.told.contains(&share::fnv(kept.as_bytes())) {
            return Ok(());
        }
        let read = serde_json::from_str(kept).map_err(|why| say!("draft.refusal.damaged", why));
        self.recording = Some(read?);
        self.told = vec![share::fnv(kept.as_bytes())];
        Ok(())
    }

    fn start(&mut self, lab: &OpenLab) -> Result<(), String> {
        let started = Recording::start(&lab.work(), &lab.source.lesson());
        self.recording = Some(started.map_err(|error| error.to_string())?);
        Ok(())
    }

    fn finish(&self, proofs: &Proofs) {
        let Some(recording) = &self.recording else { return };
        let file = format!("{}.md", recording.id());
        let text = recording.text();
        proofs.prove_and_tell(&file.clone(), &text.clone(), move |proof, findings| {
            if !matches!(proof, Proof::Running(..)) {
                host::tell(News::Recorded(Told::Made(made(&file, &text, &findings))));
            }
        });
    }
}

fn made(file: &str, text: &str, findings: &[Diagnostic]) -> Made {
    Made {
        file: file.to_owned(),
        text: text.to_owned(),
        link: lesson::work::lesson_to_link(text),
        findings: findings.iter().map(|finding| author::recorder::worded(finding, text)).collect(),
        errors: findings.iter().filter(|finding| finding.severity == Severity::Error).count(),
    }
}
