//! A report as a person reads it: the verdict, the gravest first, and each thing once.

use crate::report::cause::Cause;
use crate::report::{Accept, Finding, Level, Report};
use locale::{say, text};

/// Findings under one heading.
pub struct Section<'a> {
    /// The heading.
    pub title: &'static str,
    /// Never empty.
    pub entries: Vec<Entry<'a>>,
}

/// One finding, or several that say the same of different services.
pub struct Entry<'a> {
    /// The first of them.
    pub finding: &'a Finding,
    /// The services, and a few words for the kind of finding.
    pub title: String,
    /// What happened, and why if no earlier entry has said so.
    pub sentences: Vec<String>,
}

fn services<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> String {
    let mut names: Vec<&str> = Vec::new();
    for Finding { service, .. } in findings {
        if !service.is_empty() && !names.contains(&service.as_str()) {
            names.push(service);
        }
    }
    names.join(", ")
}

/// Like [`services`], but `None` if there is none.
fn listed<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Option<String> {
    Some(services(findings)).filter(|list| !list.is_empty())
}

impl Finding {
    /// Its service and a few words for its kind.
    #[must_use]
    pub fn title(&self) -> String {
        self.title_for(&self.service)
    }

    fn title_for(&self, services: &str) -> String {
        match (services, self.level) {
            (_, Level::Untested) => services.to_owned(),
            ("", _) => self.code.title().to_owned(),
            (_, Level::Unknown) if self.code != crate::Code::NotTested => {
                format!("{services}: {} (?)", self.code.title())
            }
            _ => format!("{services}: {}", self.code.title()),
        }
    }

    fn shares_entry(&self, other: &Self) -> bool {
        match self.level {
            _ if self.accepted.is_some() => {
                (self.code, &self.accepted) == (other.code, &other.accepted)
            }
            Level::TradeOff => self.cause == other.cause && self.cure == other.cure,
            Level::Untested => self.message == other.message,
            Level::Serious | Level::Interruption | Level::Unknown => self == other,
        }
    }
}

impl Accept {
    /// The sentence that says that it fits no finding.
    #[must_use]
    pub fn unmatched(&self) -> String {
        let service = self.service.as_ref().map(|name| format!(":{name}")).unwrap_or_default();
        say!("rehearse.unmatched", name = [self.code.name(), &service].concat())
    }
}

impl Report {
    fn open(&self, level: Level) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(move |finding| finding.is_open() && finding.level == level)
    }

    /// The report's first line.
    #[must_use]
    pub fn verdict(&self) -> String {
        let serious = listed(self.open(Level::Serious));
        let interrupted = listed(self.open(Level::Interruption));
        let mut sentences = self.replacements();
        match (serious, interrupted) {
            (Some(list), _) => sentences.insert(0, say!("rehearse.verdict.serious", list)),
            (None, Some(list)) => sentences.push(say!("rehearse.verdict.interruption", list)),
            (None, None) if self.excused.is_empty() => {
                sentences.push(say!("rehearse.verdict.none"))
            }
            (None, None) => {}
        }
        sentences.extend(
            listed(self.open(Level::Unknown)).map(|list| say!("rehearse.verdict.unknown", list)),
        );
        sentences.join(" ")
    }

    /// The sentences that name each service for which a stand-in ran.
    fn replacements(&self) -> Vec<String> {
        let (failed, untried): (Vec<_>, Vec<_>) = self
            .caused_by(Cause::Replaced)
            .partition(|finding| self.excused.contains(&finding.service));
        let failed = listed(failed).map(|list| say!("rehearse.verdict.excused", list));
        let untried = listed(untried).map(|list| say!("rehearse.verdict.replaced", list));
        failed.into_iter().chain(untried).collect()
    }

    fn caused_by(&self, cause: Cause) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(move |finding| finding.cause == cause)
    }

    /// All between the verdict and the last line.
    #[must_use]
    pub fn sections(&self) -> Vec<Section<'_>> {
        let open = |level| self.open(level).collect::<Vec<_>>();
        let shown = |is_untested: bool| {
            self.findings.iter().filter(move |finding| {
                !finding.is_implied && (finding.level == Level::Untested) == is_untested
            })
        };
        let parts = [
            (text!("rehearse.heading.serious"), open(Level::Serious)),
            (text!("rehearse.heading.interruption"), open(Level::Interruption)),
            (text!("rehearse.heading.unknown"), open(Level::Unknown)),
            (text!("rehearse.heading.trade-off"), open(Level::TradeOff)),
            (
                text!("rehearse.heading.accepted"),
                shown(false).filter(|finding| !finding.is_open()).collect(),
            ),
            (text!("rehearse.heading.untested"), shown(true).collect()),
        ];
        let mut sections = Vec::new();
        let mut explained = Vec::new();
        for (title, mut left) in parts.into_iter().filter(|(_, findings)| !findings.is_empty()) {
            let mut entries = Vec::new();
            while let Some(&finding) = left.first() {
                let alike: Vec<_> =
                    left.extract_if(.., |other| finding.shares_entry(other)).collect();
                let mut sentences = vec![match (&finding.accepted, finding.level) {
                    (_, Level::Untested) => finding.message.clone(),
                    (Some(reason), _) => reason.clone(),
                    (None, Level::TradeOff) => String::new(),
                    (None, _) => finding.message.clone(),
                }];
                if finding.is_open() && !explained.contains(&finding.cause) {
                    explained.push(finding.cause);
                    sentences.extend(finding.cause.explanation().map(str::to_owned));
                }
                sentences.retain(|sentence| !sentence.is_empty());
                entries.push(Entry {
                    finding,
                    title: finding.title_for(&services(alike)),
                    sentences,
                });
            }
            sections.push(Section { title: title.read(), entries });
        }
        sections
    }

    /// The report's last line, which says what its verdict does not cover.
    #[must_use]
    pub fn coverage(&self) -> String {
        let gaps = [
            listed(self.caused_by(Cause::Replaced)).map(|list| say!("rehearse.gap.replaced", list)),
            listed(self.caused_by(Cause::LeftOut)).map(|list| say!("rehearse.gap.left-out", list)),
            self.caused_by(Cause::CutShort).next().map(|_| say!("rehearse.gap.cut-short")),
            Some(say!("rehearse.gap.always")),
        ];
        say!("rehearse.coverage", list = gaps.into_iter().flatten().collect::<Vec<_>>().join("; "))
    }
}
