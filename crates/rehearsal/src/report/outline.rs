//! A report as a person reads it: the gravest first, and each thing once.

use crate::report::cause::Cause;
use crate::report::{Accept, Code, Finding, Fix, Level, Report};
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
    /// The change that fixes all of them, unless an earlier entry has shown it.
    pub fix: Option<&'a Fix>,
}

/// What a report shows as a finding's fix.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Remedy<'a> {
    None,
    ShownAbove,
    Change(&'a Fix),
}

/// A finding as the report shows it.
#[derive(Clone, Copy)]
struct Item<'a> {
    finding: &'a Finding,
    remedy: Remedy<'a>,
}

pub(super) fn services<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Vec<&'a str> {
    let mut names: Vec<&str> = Vec::new();
    for Finding { service, .. } in findings {
        if !service.is_empty() && !names.contains(&service.as_str()) {
            names.push(service);
        }
    }
    names
}

/// Names as a sentence lists them: "a, b and c".
fn joined(names: &[&str]) -> String {
    match names {
        [] | [_] => names.concat(),
        [others @ .., last] => say!("rehearse.and", names = others.join(", "), last),
    }
}

/// The services of some findings as a sentence lists them, or `None` if there is none.
pub(super) fn listed<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Option<String> {
    Some(joined(&services(findings))).filter(|list| !list.is_empty())
}

impl Finding {
    /// Its service and a few words for its kind.
    #[must_use]
    pub fn title(&self) -> String {
        self.title_for(&[self.service.as_str()])
    }

    fn title_for(&self, names: &[&str]) -> String {
        let services = joined(names);
        match (services.as_str(), self.level) {
            (_, Level::Untested) => services.clone(),
            ("", _) => self.code.title().to_owned(),
            (_, Level::Unknown) if self.code == Code::NotTested => {
                say!("rehearse.question", services)
            }
            (_, Level::Unknown) => format!("{services}: {} (?)", self.code.title()),
            _ if self.code == Code::SingleCopy => {
                say!("rehearse.single-copy", services, count = names.len())
            }
            _ => format!("{services}: {}", self.code.title()),
        }
    }

    /// The level under whose heading it stands; `None` for the heading of what is accepted.
    fn heading(&self) -> Option<Level> {
        (self.accepted.is_none() || self.level == Level::Untested).then_some(self.level)
    }
}

impl Item<'_> {
    fn shares_entry(&self, other: &Self) -> bool {
        let Self { finding, remedy } = *self;
        match finding.heading() {
            None => {
                finding.code == other.finding.code && finding.accepted == other.finding.accepted
            }
            Some(Level::Untested) => finding.message == other.finding.message,
            Some(_) => finding.has_same_ruling(other.finding) && remedy == other.remedy,
        }
    }
}

impl<'a> Entry<'a> {
    /// The entry for some findings. `explained` has the causes that earlier entries have explained.
    fn of(alike: &[Item<'a>], explained: &mut Vec<Cause>) -> Self {
        let Item { finding, remedy } = alike[0];
        let findings: Vec<_> = alike.iter().map(|item| item.finding).collect();
        let mut sentences = match finding.heading() {
            None => Vec::from_iter(finding.accepted.clone().filter(|reason| !reason.is_empty())),
            Some(Level::Untested) => vec![finding.message.clone()],
            Some(Level::TradeOff) => Vec::new(),
            Some(_) => what_happened(finding, &findings[1..]),
        };
        if finding.is_open() && !explained.contains(&finding.cause) {
            explained.push(finding.cause);
            sentences.extend(finding.cause.explanation().map(str::to_owned));
        }
        if remedy == Remedy::ShownAbove {
            sentences.push(say!("rehearse.cured-above"));
        }
        let fix = if let Remedy::Change(fix) = remedy { Some(fix) } else { None };
        Self { finding, title: finding.title_for(&services(findings)), sentences, fix }
    }
}

/// Tells of the first finding, and of each other one that has particulars of its own.
fn what_happened(first: &Finding, others: &[&Finding]) -> Vec<String> {
    if others.is_empty() {
        return vec![first.message.clone()];
    }
    // These follow from a setting alone, so their messages differ only in the trial.
    let is_of_policy = matches!(
        first.code,
        Code::NotRestarted | Code::StaysStopped | Code::GivesUp | Code::BadRelease
    );
    let mut sentences = vec![format!("{}: {}", first.service, first.message)];
    let mut same = Vec::new();
    for Finding { service, place, message, .. } in others {
        if is_of_policy || *message == first.message {
            same.push(format!("{service} ({place})"));
        } else {
            sentences.push(format!("{service} ({place}): {message}"));
        }
    }
    if !same.is_empty() {
        sentences.insert(1, say!("rehearse.likewise", list = same.join(", ")));
    }
    sentences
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
    pub(super) fn caused_by(&self, cause: Cause) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(move |finding| finding.cause == cause)
    }

    /// All between the verdict and the last line.
    #[must_use]
    pub fn sections(&self) -> Vec<Section<'_>> {
        let mut sections = Vec::new();
        let mut explained = Vec::new();
        for (title, heading) in [
            (text!("rehearse.heading.serious"), Some(Level::Serious)),
            (text!("rehearse.heading.interruption"), Some(Level::Interruption)),
            (text!("rehearse.heading.unknown"), Some(Level::Unknown)),
            (text!("rehearse.heading.trade-off"), Some(Level::TradeOff)),
            (text!("rehearse.heading.accepted"), None),
            (text!("rehearse.heading.untested"), Some(Level::Untested)),
        ] {
            let mut left = self.items_under(heading);
            let mut entries = Vec::new();
            while let Some(&first) = left.first() {
                let alike: Vec<_> =
                    left.extract_if(.., |other| first.shares_entry(other)).collect();
                entries.push(Entry::of(&alike, &mut explained));
            }
            if !entries.is_empty() {
                sections.push(Section { title: title.read(), entries });
            }
        }
        sections
    }

    fn items_under(&self, heading: Option<Level>) -> Vec<Item<'_>> {
        // A reminder stands under the verdict.
        let all = self.findings.iter().enumerate().filter(|(_, it)| it.cause != Cause::Reminder);
        let shown = all.filter(|(_, finding)| !finding.is_implied && finding.heading() == heading);
        shown.map(|(at, finding)| Item { finding, remedy: self.remedy(at) }).collect()
    }

    fn remedy(&self, at: usize) -> Remedy<'_> {
        if self.repeats_fix(at) {
            return Remedy::ShownAbove;
        }
        self.fix_of(at).map_or(Remedy::None, Remedy::Change)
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
