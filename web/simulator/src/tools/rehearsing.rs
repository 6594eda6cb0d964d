//! The simulator's part in "Testar minha stack". Each order does one piece, so the page lives on.
//!
//! Each order also carries the whole form, so the simulator needs no state after a reload.

use crate::open_lab::labels;
use lesson::rehearse;
use locale::say;
use rehearsal::{Level, Plan, Progress, Rehearsal, Report, outline, passwords};
use share::Rc;
use wire::rehearsing::{Asked, Entry, Form, LINK, Section, Stand, Told};
use wire::{Link, News};

#[derive(Default)]
pub(crate) struct Rehearser {
    /// The last rehearsal of a stack file, and the language of its report.
    rehearsal: Option<(locale::Tongue, Rehearsal)>,
}

impl Rehearser {
    pub(crate) fn answer(&mut self, asked: Asked) -> Option<News> {
        let told = match asked {
            Asked::Needs(form) => Some(Told::Needs(plan(&form).needs())),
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
                serde_json::from_str(&kept).ok().map(|(form, stand)| Told::Restored(form, stand))
            }
            Asked::Replay(form, trial) => {
                self.rehearsal_of(&form).ok().and_then(|it| replay(it, trial))
            }
            Asked::Link(text) => return Some(News::Link(link(&text))),
        };
        told.map(News::Rehearsed)
    }

    /// The rehearsal of a form in the reader's language. It begins anew after a new form or
    /// language, a reload or a restart of the worker.
    fn rehearsal_of(&mut self, form: &Form) -> Result<&mut Rehearsal, String> {
        let (plan, tongue) = (plan(form), locale::Tongue::reader());
        let kept = self.rehearsal.take().filter(|it| (it.0, it.1.plan()) == (tongue, &plan));
        let rehearsal = kept.map_or_else(|| rehearse::begin(plan), |it| Ok(it.1))?;
        Ok(&mut self.rehearsal.insert((tongue, rehearsal)).1)
    }
}

fn link(stack: &str) -> Link {
    let pack = |text: &str| lesson::work::pack(LINK, text);
    let (replaced, secrets) = passwords::replace_in_stack(stack);
    let redacted = replaced.as_deref().filter(|_| !secrets.is_empty()).map(pack);
    Link { end: pack(stack), secrets: labels(&secrets), redacted }
}

fn plan(form: &Form) -> Plan {
    let Form { text, shape, variables, creates_external, fits_nodes } = form.clone();
    let variables = variables.into_iter().collect();
    Plan { variables, creates_external, fits_nodes, ..Plan::new(text, shape) }
}

fn replay(rehearsal: &mut Rehearsal, trial: usize) -> Option<Told> {
    while rehearsal.progress() == Progress::Deploying {
        rehearsal.advance().ok()?;
    }
    rehearse::work(rehearsal, trial).map(|(title, work)| Told::Replay(title, work.to_text()))
}

fn next(form: &Form, rehearsal: &mut Rehearsal) -> Result<Stand, String> {
    if !rehearsal.advance()? && !rehearsal.try_cures() {
        return Ok(reported(form, rehearsal.report(), say!("rehearse.status.done")));
    }
    let (status, done, all) = match rehearsal.progress() {
        Progress::Deploying => (say!("rehearse.status.deploying"), 0, 1),
        Progress::Trials(done, all) => (say!("rehearse.status.trials", done, all), done, all),
        Progress::Cures(done, all) => (say!("rehearse.status.cures", done, all), done, all),
    };
    // A reload stops the rehearsal, so what is kept says that.
    Ok(Stand { status, progress: Some((done, all)), ..stopped(form, rehearsal) })
}

fn stopped(form: &Form, rehearsal: &Rehearsal) -> Stand {
    match rehearsal.progress() {
        Progress::Cures(..) => {
            reported(form, rehearsal.report(), say!("rehearse.status.stopped-cures"))
        }
        Progress::Deploying | Progress::Trials(..) => {
            Stand { status: say!("rehearse.status.stopped"), ..Stand::default() }
        }
    }
}

fn reported(form: &Form, report: &Report, status: String) -> Stand {
    let stand = Stand { status, report: Rc::new(sections(report)), ..Stand::default() };
    Stand { kept: serde_json::to_string(&(form, &stand)).unwrap_or_default(), ..stand }
}

fn entry(outline::Entry { finding, title, mut sentences, cure }: outline::Entry<'_>) -> Entry {
    let line = (finding.is_open() && finding.level < Level::TradeOff).then_some(finding.place.line);
    sentences.extend(cure.map(rehearsal::Cure::advice));
    // The diff's first two lines name a file, and the page has only one.
    let hunks = |diff: &str| diff.split_inclusive('\n').skip(2).collect();
    Entry {
        code: finding.code.name().to_owned(),
        title: line.map(|line| say!("rehearse.at-line", title, line)).unwrap_or(title),
        sentences,
        line,
        cure: cure.and_then(|it| Some((hunks(&it.diff), it.sources.first()?.text.clone()))),
        replay: finding.trial,
    }
}

fn sections(report: &Report) -> Vec<Section> {
    let sentence = |title| Section { title, ..Section::default() };
    let gravest = report.findings.iter().find(|it| it.is_open()).map_or("", |it| it.level.name());
    let verdict = report.verdict(Level::Serious);
    let mut all = vec![Section { level: gravest.to_owned(), ..sentence(verdict) }];
    all.extend(report.unmatched.iter().map(|it| sentence(it.unmatched())));
    all.extend(report.sections().into_iter().map(|it| Section {
        is_open: it.entries.iter().any(|it| it.finding.level < Level::Untested),
        entries: it.entries.into_iter().map(entry).collect(),
        ..sentence(it.title.to_owned())
    }));
    let trials = report.trials.iter().enumerate().map(|(number, trial)| Entry {
        title: trial.title.clone(),
        sentences: trial.outcome.clone(),
        replay: Some(number),
        ..Entry::default()
    });
    all.push(Section { entries: trials.collect(), ..sentence(say!("rehearse.heading.trials")) });
    all.push(sentence(report.coverage()));
    all
}
