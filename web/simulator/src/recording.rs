//! Records a lesson in the open lab. The page keeps the recording, and shows its outline.

use super::{Runner, host};
use author::recorder::Recording;
use lesson::{Diagnostic, Severity};
use locale::say;
use wire::recording::{Asked, Made, Told};
use wire::{News, Proof};

impl Runner {
    pub(super) fn record_lesson(&mut self, asked: Asked) {
        let is_edit = matches!(asked, Asked::Edit(_));
        let outcome = match (asked, &mut self.recording) {
            (Asked::Finish, _) => return self.finish_recording(),
            (Asked::Open(kept), _) if !kept.is_empty() => self.resume_recording(&kept),
            (Asked::Start, _) => self.start_recording(),
            (Asked::EndStep, _) => self.end_recorded_step(),
            (Asked::ReopenStep, Some(recording)) => {
                recording.reopen_step();
                Ok(())
            }
            (Asked::Edit(edit), Some(recording)) => {
                recording.outline.edit(edit);
                Ok(())
            }
            (Asked::Discard, recording) => {
                *recording = None;
                Ok(())
            }
            (Asked::Open(_) | Asked::ReopenStep | Asked::Edit(_), _) => Ok(()),
        };
        if let Err(reason) = outcome {
            return self.out.push(News::Recorded(Told::Refused(reason)));
        }
        let recording = self.recording.as_ref();
        let text = recording.and_then(|recording| serde_json::to_string(recording).ok());
        self.out.push(News::Recorded(Told::Keep(text.unwrap_or_default())));
        if !is_edit {
            let outline = recording.map(|recording| recording.outline.clone());
            self.out.push(News::Recorded(Told::Outline(outline)));
        }
    }

    fn resume_recording(&mut self, kept: &str) -> Result<(), String> {
        let read = serde_json::from_str(kept).map_err(|why| say!("draft.refusal.damaged", why));
        self.recording = Some(read?);
        Ok(())
    }

    fn start_recording(&mut self) -> Result<(), String> {
        let started = Recording::start(&self.work(), &self.plan());
        self.recording = Some(started.map_err(|error| error.to_string())?);
        Ok(())
    }

    fn end_recorded_step(&mut self) -> Result<(), String> {
        let work = self.work();
        let lesson = self.plan();
        let Some(recording) = &mut self.recording else { return Ok(()) };
        recording.end_step(&work, &lesson).map_err(|refusal| refusal.to_string())
    }

    fn finish_recording(&mut self) {
        let Some(recording) = &self.recording else { return };
        let file = format!("{}.md", recording.id());
        let text = recording.text();
        self.prove_and_tell(&file.clone(), &text.clone(), move |proof, findings| {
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
