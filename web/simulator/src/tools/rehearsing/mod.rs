//! The simulator's part in "Testar minha stack". Each order does one piece, so the page lives on.
//!
//! Each order also carries the whole form, so the simulator needs no state after a reload.

mod download;
mod files;
mod from_lab;

use crate::open_lab::labels;
use lesson::rehearse;
use locale::{Language, say};
use rehearsal::passwords::{self, Examples, Field};
use rehearsal::{Level, Progress, Rehearsal, Step, Verdict, outline};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use support::Rc;
use terminal::Workbench;
use wire::rehearsing::{Asked, Entry, Form, LINK, Section, StackLink, Stand, Told};
use wire::{FromWorker, Notice};

#[derive(Default)]
pub(crate) struct Rehearser {
    last: Option<Begun>,
}

struct Begun {
    form: Form,
    /// The language of its report.
    language: Language,
    rehearsal: Rehearsal,
}

/// What a [`Stand::kept`] holds, so that a reload needs no second rehearsal.
#[derive(Serialize, Deserialize)]
struct Kept {
    form: Form,
    stand: Stand,
    /// The HTML of the download.
    page: String,
}

impl Rehearser {
    pub(crate) fn answer(&mut self, asked: Asked, workbench: &Workbench) -> Vec<FromWorker> {
        let told = match asked {
            Asked::Sort(handed) => return files::sort(handed),
            Asked::Example => {
                let text = [&say!("rehearse.example"), "\n", include_str!("example.yml")].concat();
                Some(Told::Filled(Form { name: "blog".to_owned(), ..Form::of(text) }))
            }
            Asked::FromLab { stack, slot } => match from_lab::form(workbench, &stack, slot) {
                Some(form) => Some(Told::Filled(form)),
                None => {
                    return vec![FromWorker::Notice(Notice::Plain(say!(
                        "rehearse.files.gone",
                        stack
                    )))];
                }
            },
            Asked::Needs(form) => Some(Told::Needs(files::reading(&form))),
            Asked::Next(form) => {
                let stand = self.rehearsal_of(&form).and_then(|it| next(&form, it));
                let stand = stand.unwrap_or_else(|status| Stand { status, ..Stand::default() });
                Some(Told::Stand(form, stand))
            }
            Asked::Stop(form) => {
                let stand = self.rehearsal_of(&form).map(|it| stopped(&form, it));
                Some(Told::Stand(form, stand.unwrap_or_default()))
            }
            Asked::Restore(kept) => {
                let read = serde_json::from_str(&kept).ok();
                read.map(|Kept { form, stand, .. }| Told::Restored(form, Stand { kept, ..stand }))
            }
            Asked::Download(kept) => {
                return vec![
                    self.download(&kept)
                        .unwrap_or_else(|why| FromWorker::Notice(Notice::Plain(why))),
                ];
            }
            Asked::Replay(form, trial) => {
                self.rehearsal_of(&form).ok().and_then(|it| replay(it, trial))
            }
            Asked::Link(text) => return vec![FromWorker::Rehearsed(Told::Link(link(&text)))],
        };
        told.map(FromWorker::Rehearsed).into_iter().collect()
    }

    /// Reuses the last rehearsal if the form and the language are unchanged. Otherwise, and after a
    /// reload or a restart of the worker, starts a new one.
    fn rehearsal_of(&mut self, form: &Form) -> Result<&mut Rehearsal, String> {
        let language = Language::reader();
        let begun = match self.last.take().filter(|it| it.language == language && it.form == *form)
        {
            Some(begun) => begun,
            None => {
                let (plan, _) = files::plan(form)?;
                Begun { form: form.clone(), language, rehearsal: rehearse::begin(plan)? }
            }
        };
        Ok(&mut self.last.insert(begun).rehearsal)
    }

    fn download(&mut self, kept: &str) -> Result<FromWorker, String> {
        let Kept { form, page, .. } = serde_json::from_str(kept).map_err(|why| why.to_string())?;
        download::archive(self.rehearsal_of(&form)?, page)
    }
}

fn link(stack: &str) -> StackLink {
    let pack = |text: &str| lesson::format::link::pack(LINK, text);
    let (replaced, secrets) = Examples::default().replace_in(stack);
    let text = replaced.as_deref().unwrap_or(stack);
    let mut fields = passwords::fields(text);
    fields.sort_by_key(|field| field.is_harmless);
    let mut listed = BTreeSet::new();
    let mut values = Vec::from_iter(fields.into_iter().map(|Field { name, span, .. }| {
        let separator = if name == "#" { "" } else { ":" };
        format!("{name}{separator} {}", text[span].trim().trim_matches(['"', '\'']))
    }));
    values.retain(|value| listed.insert(value.clone()));
    let redacted = replaced.as_deref().map(pack);
    StackLink { whole: pack(stack), secrets: labels(&secrets), redacted, values }
}

fn replay(rehearsal: &mut Rehearsal, trial: usize) -> Option<Told> {
    while rehearsal.progress() == Progress::Deploying {
        rehearsal.advance().ok()?;
    }
    rehearse::work(rehearsal, trial).map(|(title, work)| Told::Replay(title, work.to_text()))
}

fn next(form: &Form, rehearsal: &mut Rehearsal) -> Result<Stand, String> {
    if !rehearsal.advance()? && !rehearsal.try_fixes() {
        return Ok(reported(form, rehearsal, say!("rehearse.status.done")));
    }
    let status = rehearsal.progress().status();
    let (done, all) = match rehearsal.progress() {
        Progress::Deploying => (0, 1),
        Progress::Trials(done, all) | Progress::Fixes(done, all) => (done, all),
    };
    // A reload stops the rehearsal, so what is kept says that.
    Ok(Stand { status, progress: Some((done, all)), ..stopped(form, rehearsal) })
}

fn stopped(form: &Form, rehearsal: &Rehearsal) -> Stand {
    match rehearsal.progress() {
        Progress::Fixes(..) => reported(form, rehearsal, say!("rehearse.status.stopped-cures")),
        Progress::Deploying | Progress::Trials(..) => {
            Stand { status: say!("rehearse.status.stopped"), ..Stand::default() }
        }
    }
}

fn reported(form: &Form, rehearsal: &Rehearsal, status: String) -> Stand {
    let (report, all_fixed) = (Rc::new(sections(rehearsal)), rehearsal.report().all_fixed.clone());
    let stand = Stand { status, report, all_fixed, ..Stand::default() };
    let kept = Kept { form: form.clone(), stand, page: download::page(rehearsal) };
    Stand { kept: serde_json::to_string(&kept).unwrap_or_default(), ..kept.stand }
}

fn entry(entry: outline::Entry<'_>, has_several_files: bool) -> Entry {
    let outline::Entry { finding, mut title, mut sentences, fix } = entry;
    let place = (finding.is_open() && finding.level < Level::TradeOff).then_some(&finding.place);
    match place {
        Some(place) if has_several_files => title = format!("{title} ({place})"),
        Some(place) => title = say!("rehearse.at-line", title, line = place.line),
        None => {}
    }
    sentences.extend(fix.map(rehearsal::Fix::advice));
    // The diff's first two lines name a file.
    let skipped = if has_several_files { 0 } else { 2 };
    let hunks = |diff: &str| diff.split_inclusive('\n').skip(skipped).collect();
    Entry {
        code: finding.code.name().to_owned(),
        title,
        sentences,
        commands: String::new(),
        line: place.map(|place| (place.file.clone(), place.line)),
        fix: fix.map(|it| (hunks(&it.diff), it.sources.clone())),
        replay: finding.trial,
    }
}

fn step((number, Step { text, commands }): (usize, Step)) -> Entry {
    let sentences = vec![format!("{number}. {text}")];
    Entry { sentences, commands: commands.join("\n"), ..Entry::default() }
}

fn sections(rehearsal: &Rehearsal) -> Vec<Section> {
    let report = rehearsal.report();
    let has_several_files = rehearsal.plan().sources().count() > 1;
    let sentence = |title| Section { title, ..Section::default() };
    let level = match report.verdict(Level::Serious) {
        Verdict::Problems => report.findings.iter().find(|it| it.is_open()).map(|it| it.level),
        Verdict::Undecided => Some(Level::Unknown),
        Verdict::Passed => None,
    };
    let level = level.unwrap_or(Level::Untested).name().to_owned();
    let mut all = vec![Section { level, ..sentence(report.summary(Level::Serious).join(" ")) }];
    all.extend(report.unmatched.iter().map(|it| sentence(it.unmatched())));
    all.extend(report.sections().into_iter().map(|it| Section {
        is_open: it.entries.iter().any(|it| it.finding.level < Level::Untested),
        entries: it.entries.into_iter().map(|own| entry(own, has_several_files)).collect(),
        ..sentence(it.title.to_owned())
    }));
    let steps = (1..).zip(rehearsal.steps()).map(step).collect();
    all.push(Section { entries: steps, ..sentence(say!("rehearse.heading.steps")) });
    let trials = report.trials.iter().enumerate().map(|(number, trial)| Entry {
        title: trial.title.clone(),
        sentences: trial.outcome.clone(),
        replay: Some(number),
        ..Entry::default()
    });
    all.push(Section { entries: trials.collect(), ..sentence(say!("rehearse.heading.trials")) });
    all.push(sentence(report.coverage()));
    if !rehearse::can_replay(rehearsal.plan()) {
        all.iter_mut().flat_map(|it| &mut it.entries).for_each(|entry| entry.replay = None);
    }
    all
}
