//! The simulator's part in "Ensaiar a stack". Each order does one piece, so the page stays alive.

use super::Runner;
use lesson::rehearse;
use locale::say;
use rehearsal::{Code, Finding, Rehearsal, Report};
use share::Rc;
use wire::News;
use wire::rehearsing::{Asked, Entry, LINK, Section, Stand, Told};

impl Runner {
    pub(super) fn rehearse(&mut self, asked: Asked) {
        let told = match asked {
            Asked::Needs(plan) => Told::Needs(plan.needs()),
            Asked::Start(plan) => match rehearse::begin(plan) {
                Ok(rehearsal) => {
                    self.rehearsal = Some(rehearsal);
                    Told::Stand(Stand::Running(0, 0))
                }
                Err(why) => Told::Stand(Stand::Refused(why)),
            },
            // The rehearsal is lost when the worker restarts.
            Asked::Next => Told::Stand(self.rehearsal.as_mut().map_or(Stand::Waiting, next)),
            Asked::Replay(trial) => {
                match self.rehearsal.as_ref().and_then(|it| rehearse::work(it, trial)) {
                    Some((title, work)) => Told::Replay(title.to_owned(), work.to_text()),
                    None => Told::Needs(Err(say!("rehearse.gone"))),
                }
            }
            Asked::Link(text) => {
                return self
                    .offer_link(lesson::work::pack(LINK, &text), rehearsal::has_passwords(&text));
            }
        };
        self.out.push(News::Rehearsed(told));
    }
}

fn next(rehearsal: &mut Rehearsal) -> Stand {
    match rehearsal.advance() {
        Ok(true) => {
            let (done, all) = rehearsal.progress();
            Stand::Running(done, all)
        }
        Ok(false) => Stand::Done(Rc::new(sections(rehearsal.report()))),
        Err(why) => Stand::Refused(why),
    }
}

fn sections(report: &Report) -> Vec<Section> {
    let entry = |finding: &Finding| Entry {
        code: finding.code.name().to_owned(),
        title: if finding.code == Code::NotTested {
            finding.service.clone()
        } else {
            format!("{}: {}", finding.service, finding.code.title())
        },
        sentences: vec![finding.message.clone()],
        cures: finding.cures.iter().map(|cure| (cure.line, cure.text.clone())).collect(),
        replay: finding.trial.filter(|_| finding.code != Code::NotTested),
    };
    let (untested, found): (Vec<_>, Vec<_>) =
        report.findings.iter().partition(|it| it.code == Code::NotTested);
    let trials = report.trials.iter().enumerate().map(|(number, trial)| Entry {
        code: String::new(),
        title: trial.title.clone(),
        sentences: trial.outcome.clone(),
        cures: Vec::new(),
        replay: Some(number),
    });
    let title = if found.is_empty() {
        say!("rehearse.nothing-found")
    } else {
        say!("rehearse.heading.findings")
    };
    vec![
        Section { title, entries: found.into_iter().map(entry).collect() },
        Section {
            title: say!("rehearse.heading.untested"),
            entries: untested.into_iter().map(entry).collect(),
        },
        Section { title: say!("rehearse.heading.trials"), entries: trials.collect() },
    ]
}
