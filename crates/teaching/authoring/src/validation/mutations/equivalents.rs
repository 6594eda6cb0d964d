//! Right ways that reach a step's goal by other means than its solution. Each of them should pass.

use super::super::{Run, typed};
use super::line::{Simple, commands, docker_words, rewritten, values, with_value};
use super::named::Text;
use super::variants::other_number;
use super::{Ground, command, failures, with_commands};
use crate::draft::changes::{SAME_ROLE, has_constraint};
use crate::draft::write::around;
use docker::{GivenFlag, LineParts};
use lesson::checks::comparison::Comparison;
use lesson::checks::condition::{Cmp, Condition, Kind, Line, Select, Value};
use lesson::format::diagnostic::Findings;
use lesson::script::transcript::Entry;
use locale::say;
use terminal::command_line;

/// Flags of `service create`, each with the flag of `service update` that sets the same.
const LATER: [(&str, &str); 5] = [
    ("replicas", "replicas"),
    ("publish", "publish-add"),
    ("env", "env-add"),
    ("network", "network-add"),
    ("constraint", "constraint-add"),
];

/// How a label says "contains" in the three languages.
const CONTAINS: [&str; 3] = ["contém", "contains", "contiene"];

/// How a way differs from the solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Means {
    /// `node.role!=manager` for `node.role==worker`, which is the solution's constraint.
    OtherRole(&'static str),
    /// `docker inspect` for the `inspect` of this object.
    PlainInspect { kind: String, name: String },
    /// More than this minimum.
    More(String),
    /// An update sets one of a command's flags.
    Split,
    /// Two commands on different machines change their order.
    Order,
}

impl Means {
    /// The word with which an `exact` line refuses it on purpose.
    const fn word(&self) -> &'static str {
        match self {
            Self::OtherRole(_) => "role",
            Self::PlainInspect { .. } => "inspect",
            Self::More(_) => "more",
            Self::Split => "split",
            Self::Order => "order",
        }
    }

    /// A line that accepts both ways, in the place of the one that has refused this one.
    fn fix(&self, refusing: &Line) -> Option<String> {
        match self {
            Self::OtherRole(rule) => Some(has_constraint(service_of(refusing)?, rule)),
            Self::PlainInspect { kind, name } => Some(format!("shown {kind} {name}")),
            Self::More(count) => Some(format!(
                "within 60s task[service == {}, desired == running, current == running] \
                 count >= {count}",
                service_of(refusing)?
            )),
            Self::Split | Self::Order => None,
        }
    }
}

fn service_of(line: &Line) -> Option<&str> {
    let Some(Condition::Field { object, .. }) = line.conditions.first() else { return None };
    let Select::Name(Value::Word(name)) = &object.select else { return None };
    (object.kind == Kind::Service).then_some(name)
}

impl Ground<'_> {
    pub(super) fn try_equivalents(&self, found: &mut Findings) {
        self.step.check.lines.iter().for_each(|line| warn_of_whole_content(line, found));
        let mut warned = Vec::new();
        for (means, way) in self.equivalents() {
            let run = self.play(way.clone(), self.step.patience_ms());
            let open = run.player.open_lines().first().copied();
            let open = open.filter(|at| !warned.contains(at) && self.is_refused(&means, &run));
            let Some(line) = open.and_then(|at| self.step.check.lines.get(at)) else { continue };
            warned.extend(open);
            let word = means.word();
            let help = match means.fix(line) {
                Some(line) => say!("proof.equivalent.help", line, word),
                None => say!("proof.spelling.help", word),
            };
            let (machine, command) = self.first_difference(&way);
            let message = say!("proof.spelling", step = self.step.check.id, command, machine);
            found.warn(line.place, "W221", message, help);
        }
    }

    /// Whether a way has done the work and still fails.
    fn is_refused(&self, means: &Means, run: &Run) -> bool {
        let failed = |run: &Run| failures(run).into_iter().filter(|has_failed| *has_failed).count();
        let must_end_alike = matches!(means, Means::Split | Means::Order);
        run.passed.is_none()
            && failed(run) == failed(&self.solved.run)
            && (!must_end_alike
                || Comparison::by_name(&run.workbench, &self.solved.run.workbench).is_same())
    }

    /// The machine and the first row of a way that the solution does not have in that place.
    fn first_difference<'w>(&self, way: &'w [Entry]) -> (&'w str, &'w str) {
        let own = self.solved.way.entries.iter().filter_map(command);
        let mut pairs = way.iter().filter_map(command).zip(own);
        let ((machine, line), (_, own)) =
            pairs.find(|(other, own)| other != own).unwrap_or_default();
        let row = line.lines().zip(own.lines()).find(|(other, own)| other != own);
        (machine, row.map_or(line, |(other, _)| other.trim()))
    }

    /// The ways that differ from the solution and that the step's text allows.
    pub(super) fn equivalents(&self) -> Vec<(Means, Vec<Entry>)> {
        let solution = self.solution();
        let text = Text::of(self.step, &|text| self.solved.run.player.fill(text, self.workbench));
        let mut ways = Vec::new();
        for (_, line) in solution.iter().filter_map(command) {
            for (means, other) in other_lines(line, &text) {
                let replaced =
                    |_, own: &str| if own == line { other.clone() } else { own.to_owned() };
                ways.push((means, with_commands(&solution, &replaced)));
            }
        }
        // A text that shows its commands has also given their order.
        if self.step.console.entries.is_empty() {
            ways.extend(self.rearranged());
        }
        ways.retain(|(means, _)| !self.step.check.exact.iter().any(|word| word == means.word()));
        ways
    }

    /// The solution with one command split in two, or with two neighbouring changes swapped.
    pub(super) fn rearranged(&self) -> Vec<(Means, Vec<Entry>)> {
        let (solution, changes) = (self.solution(), &self.solved.run.seen.changes);
        let mut ways = Vec::new();
        for &at in changes {
            let Some((machine, line)) = solution.get(at).and_then(command) else { continue };
            let next = solution.get(at + 1).filter(|_| changes.contains(&(at + 1)));
            if next.and_then(command).is_some_and(|(other, _)| other != machine) {
                let mut way = solution.clone();
                way.swap(at, at + 1);
                ways.push((Means::Order, way));
            }
            if let Some(lines) = split_in_two(line) {
                let mut way = solution.clone();
                way.splice(at..=at, lines.map(|line| typed(machine, &line)));
                ways.push((Means::Split, way));
            }
        }
        ways
    }
}

fn other_lines(line: &str, text: &Text) -> Vec<(Means, String)> {
    let mut found = Vec::new();
    // A constraint is removed by its exact text.
    let removes = |it: &command_line::Call| command_line::has_option(&it.words, "--constraint-rm");
    let is_role_free = !text.has("node.role") && !command_line::commands(line).iter().any(removes);
    for [own, other] in SAME_ROLE.into_iter().filter(|_| is_role_free) {
        let spaced = own.replace("==", " == ");
        let changed = line.replace(own, other).replace(&spaced, &other.replace("!=", " != "));
        found.push((Means::OtherRole(own), changed));
    }
    for number in values(line).filter(|value| text.is_minimum(value)) {
        let more = other_number(number, 1).map(|more| with_value(line, number, &more));
        found.extend(more.map(|line| (Means::More(number.to_owned()), line)));
    }
    if !text.has("inspect") {
        for parts in commands(line).iter().filter_map(|simple| docker::parts(&simple.words)) {
            let object = parts.command.strip_suffix(" inspect").zip(parts.args.first());
            let Some((kind, name)) = object else { continue };
            let means = Means::PlainInspect { kind: kind.to_owned(), name: name.clone() };
            found.push((means, rewritten(line, &plain_inspect)));
        }
    }
    found.retain(|(_, other)| other != line);
    found
}

fn plain_inspect(simple: &Simple) -> Option<Vec<String>> {
    let mut parts = docker::parts(&simple.words).filter(|it| it.command.ends_with(" inspect"))?;
    parts.flags.retain(|flag| flag.long == "format");
    Some(docker_words(&LineParts { command: "inspect", ..parts }))
}

/// The two commands that do the work of one `service create` or `service update`.
fn split_in_two(line: &str) -> Option<[String; 2]> {
    let [simple] = <[_; 1]>::try_from(commands(line)).ok()?;
    let mut first = docker::parts(&simple.words)?;
    let later = |flag: &GivenFlag| match first.command {
        "service create" => LATER.iter().find(|(own, _)| *own == flag.long).map(|pair| pair.1),
        "service update" if first.flags.len() > 1 && flag.long != "detach" => Some(flag.long),
        _ => None,
    };
    let (at, long) =
        (0..first.flags.len()).rev().find_map(|at| Some(at).zip(later(&first.flags[at])))?;
    let moved = GivenFlag { long, short: None, was_short: false, ..first.flags.remove(at) };
    let service = match first.command {
        "service create" => first.flags.iter().find(|flag| flag.long == "name")?.value.clone()?,
        _ => first.args.first()?.clone(),
    };
    let mut flags = Vec::from_iter(first.flags.iter().filter(|it| it.long == "detach").cloned());
    flags.push(moved);
    let second = LineParts { command: "service update", flags, args: vec![service] };
    Some([first, second].map(|parts| docker_words(&parts).join(" ")))
}

/// Earlier recorders wrote "contains" beside a line that wants the whole content.
fn warn_of_whole_content(line: &Line, found: &mut Findings) {
    let [
        Condition::Field {
            field, cmp: Cmp::Eq, value: Value::Text(text) | Value::Word(text), ..
        },
    ] = line.conditions.as_slice()
    else {
        return;
    };
    let label = line.label.as_deref().unwrap_or_default();
    if field == "content"
        && values(label).any(|word| CONTAINS.contains(&word))
        && let Some((object, _)) = line.source.split_once(" content ==")
    {
        let fix = format!("{object} content ~ {}", around(text));
        let help = say!("proof.whole-content.help", line = fix);
        found.warn(line.place, "W221", say!("proof.whole-content", text), help);
    }
}
