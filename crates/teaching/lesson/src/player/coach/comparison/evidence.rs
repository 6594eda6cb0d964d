//! Weighs a mismatch against the step's checks. One that no failing check is about may belong to
//! another right way, and is dropped.

use super::mismatch::{Mismatch, What, is_same};
use crate::checks::columns::FRACTIONS;
use crate::checks::condition::{Cmp, Condition, Kind, Line, Select, Value, Visit};
use crate::checks::drill;
use crate::checks::eval::CheckContext;
use crate::checks::facts::{Fact, facts};
use crate::checks::flags;
use crate::player::judge::Judge;
use terminal::Workbench;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::player::coach) enum Evidence {
    /// A check about the same object fails.
    Likely,
    /// A check fails on this very setting.
    Sure,
}

/// The columns that say which object is meant.
const NAMES: [&str; 5] = ["name", "hostname", "path", "repository", "tag"];

/// Parts of the columns that read an option. Any other is read by its name or its flag's path.
const COLUMNS_BY_OPTION: [(&str, &[&str]); 11] = [
    ("replicas", &["replicas", "running"]),
    ("mode", &["mode", "replicas", "running"]),
    ("publish", &["ports"]),
    ("constraint", &["constraint", "fits"]),
    ("volume", &["volume", "mount"]),
    ("label-add", &["label"]),
    ("command", &["command", "args"]),
    ("placement-pref", &["preferences"]),
    ("health-cmd", &["healthcheck.test"]),
    ("name", &NAMES),
    ("machine", &["node"]),
];

/// One thing that a condition wants of an object.
struct Want<'c> {
    column: &'c str,
    cmp: Cmp,
    value: &'c Value,
}

/// What a condition says about a mismatch.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
    /// It is about the same object.
    Related,
    Accepts,
    Rejects,
}

/// The failing line that a mismatch explains, and how surely.
pub(super) fn of(
    mismatch: &Mismatch<'_>,
    is_complete: bool,
    judge: &Judge,
    workbench: &Workbench,
) -> Option<(usize, Evidence)> {
    let scene = judge.scene(workbench, 0);
    let subject = match mismatch.what {
        What::Object(_) => counterpart(mismatch.wanted, workbench)?,
        What::Kind | What::Name | What::Machine | What::Setting { .. } | What::Missing(_) => {
            mismatch.own.clone()
        }
    };
    let weigher = Weigher { mismatch, fact: subject, scene: &scene };
    let (mut likely, mut is_accepted) = (None, false);
    for (index, line) in judge.step()?.check.lines.iter().enumerate() {
        let verdicts = Vec::from_iter(
            line.conditions.iter().filter_map(|condition| weigher.verdict(condition)),
        );
        is_accepted |= verdicts.contains(&Verdict::Accepts);
        if !is_failing(index, line, judge, &scene) || verdicts.contains(&Verdict::Accepts) {
            continue;
        }
        if verdicts.contains(&Verdict::Rejects) {
            return Some((index, Evidence::Sure));
        }
        // A request or a trial may fail for any reason, such as work that is still to do.
        let asks_cluster =
            |condition: &Condition| condition.object().is_none() && condition.depends_on_cluster();
        let is_tried = is_complete && !judge.waits_for_others(index, line);
        let is_general =
            line.is_trial() || line.conditions.iter().any(|it| asks_cluster(it) && !it.stays_met());
        if !verdicts.is_empty() || is_general && is_tried {
            likely.get_or_insert((index, Evidence::Likely));
        }
    }
    likely.filter(|_| !is_accepted)
}

fn is_failing(index: usize, line: &Line, judge: &Judge, scene: &CheckContext<'_>) -> bool {
    let progress = &judge.lines[index];
    let holds = |condition: &Condition| {
        condition.object().is_some() && scene.judge(condition) == Some(true)
    };
    let is_unrequested_drill = line.drill.is_some() && drill::request(line, scene).is_none();
    judge.open_lines().any(|(open, _)| open == index)
        && !line.mode.never
        && progress.holds_since.is_none()
        && !is_unrequested_drill
        && (progress.started.is_some() || !line.then)
        && (line.is_trial() || !line.conditions.iter().any(holds))
}

/// The student's own object of the same name as the solution's.
fn counterpart<'a>(wanted: &Fact<'_>, workbench: &'a Workbench) -> Option<Fact<'a>> {
    facts(wanted.kind, workbench)?.into_iter().find(|own| is_same(own, wanted))
}

struct Weigher<'a> {
    mismatch: &'a Mismatch<'a>,
    /// The present object that the solution would have otherwise.
    fact: Fact<'a>,
    scene: &'a CheckContext<'a>,
}

impl Weigher<'_> {
    fn verdict(&self, condition: &Condition) -> Option<Verdict> {
        if let Condition::Http { port, .. } | Condition::Visited(Visit { port, .. }) = condition {
            return self.is_about_port(*port).then_some(Verdict::Rejects);
        }
        let (kind, wants) = wants_of(condition)?;
        let wanted = self.mismatch.wanted;
        let is_same_machine = (kind, wanted.kind) == (Kind::Node, Kind::Machine);
        let names_other = |want: &Want<'_>| {
            NAMES[..3].contains(&want.column)
                && want.cmp == Cmp::Eq
                && self.scene.value(want.value).is_some_and(|name| name != wanted.name)
                && !self.holds(want)
        };
        if kind != wanted.kind && !is_same_machine || wants.iter().any(names_other) {
            return None;
        }
        let option = match self.mismatch.what {
            What::Kind if condition.kind() == Some(Kind::Container) || kind == Kind::Service => {
                return is_positive(condition).then_some(Verdict::Rejects);
            }
            What::Kind => return None,
            What::Name => "name",
            What::Machine => "machine",
            What::Object(setting)
            | What::Missing(setting)
            | What::Setting { wanted: setting, .. } => setting.option,
        };
        let mut reading = wants.iter().filter(|want| reads(want.column, option)).peekable();
        if reading.peek().is_none() || !is_positive(condition) || is_same_machine {
            return Some(Verdict::Related);
        }
        Some(if reading.all(|want| self.holds(want)) { Verdict::Accepts } else { Verdict::Rejects })
    }

    /// Whether the solution publishes a port that her object does not publish in the same way.
    fn is_about_port(&self, port: u16) -> bool {
        let (What::Missing(wanted) | What::Setting { wanted, .. }) = self.mismatch.what else {
            return false;
        };
        wanted.option == "publish" && wanted.value.starts_with(&format!("{port}:"))
    }

    fn holds(&self, Want { column, cmp, value }: &Want<'_>) -> bool {
        let wanted = self.scene.value(value);
        if !FRACTIONS.contains(column) {
            return self.scene.holds(&self.fact, column, *cmp, value, wanted.as_deref());
        }
        // With the right number asked for, the tasks only have to start.
        let asked =
            |fraction: &str| fraction.rsplit('/').next()?.trim_matches('*').parse::<u64>().ok();
        let own = self.fact.field(column).and_then(|own| asked(&own));
        match (cmp, own.zip(wanted.and_then(|wanted| asked(&wanted)))) {
            (Cmp::Eq | Cmp::Glob, Some((own, wanted))) => own == wanted,
            (Cmp::Ge, Some((own, wanted))) => own >= wanted,
            _ => true,
        }
    }
}

fn reads(column: &str, option: &str) -> bool {
    if flags::named(option).is_some_and(|flag| column.ends_with(flag.path)) {
        return true;
    }
    let column = column.to_ascii_lowercase();
    match COLUMNS_BY_OPTION.iter().find(|(own, _)| *own == option) {
        Some(("name" | "machine", columns)) => columns.contains(&column.as_str()),
        Some((_, parts)) => parts.iter().any(|part| column.contains(part)),
        None => column.contains(option),
    }
}

/// Whether a condition wants an object to be there, and not to be gone.
const fn is_positive(condition: &Condition) -> bool {
    matches!(
        condition,
        Condition::Let { .. }
            | Condition::Exists(_)
            | Condition::Field { .. }
            | Condition::Count(_, Cmp::Eq | Cmp::Ge, 1..)
    )
}

/// The kind of a condition's object, and all that it wants of it. Nobody makes a task, so a
/// condition about tasks wants their service's name, image and networks.
fn wants_of(condition: &Condition) -> Option<(Kind, Vec<Want<'_>>)> {
    let object = condition.object()?;
    let mut wants = match &object.select {
        Select::All => Vec::new(),
        Select::Name(value) => vec![Want { column: "name", cmp: Cmp::Eq, value }],
        Select::Where(all) => {
            all.iter().map(|(column, cmp, value)| Want { column, cmp: *cmp, value }).collect()
        }
    };
    if let Condition::Field { field, cmp, value, .. } = condition {
        wants.push(Want { column: field, cmp: *cmp, value });
    }
    if object.kind != Kind::Task {
        return Some((object.kind, wants));
    }
    let of_service = [("service", "name"), ("networks", "network"), ("image", "image")];
    wants.retain_mut(|want| {
        let found = of_service.iter().find(|(of_task, _)| *of_task == want.column);
        found.map(|(_, column)| want.column = column).is_some()
    });
    Some((Kind::Service, wants))
}
