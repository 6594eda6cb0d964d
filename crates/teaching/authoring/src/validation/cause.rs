//! Why a way does not pass, said at the line that the author has to change.

use super::origin::Origins;
use super::{Run, play};
use crate::lint::guesses::{faults, replace_by};
use lesson::checks::condition::{
    Cmp, Condition, End, Kind, Line, Object, Response, Rule, Select, Sight, Value, Where,
};
use lesson::checks::eval::{CheckContext, glob, typed};
use lesson::checks::notes::noted;
use lesson::explanations::common;
use lesson::explanations::waiting::INTERRUPTED;
use lesson::format::diagnostic::{meant_or_all, nearest};
use lesson::format::names::image_help;
use lesson::format::transcript::{FORMS, VERBS, matches};
use lesson::player::Player;
use lesson::script::transcript::{Action, Entry, Transcript, Verb};
use lesson::{Position, Step};
use locale::{Language, say};
use terminal::{Finished, FinishedLine, Workbench};

/// A place, the mistake there, and its fix.
pub(super) type Cause = (Position, String, String);

/// Words that begin a command rather than a line of output.
const TYPED: &[&str] = &[
    "docker",
    "curl",
    "echo",
    "printf",
    "cat",
    "ls",
    "cd",
    "cp",
    "mkdir",
    "sed",
    "sleep",
    "export",
    "sudo",
    "systemctl",
    "for",
    "answer",
    "resposta",
];

/// How much longer a solution is given, to see whether it only lacks time.
const LONGER_MS: u64 = 120_000;

/// The exit status of a line whose terminal was ended under it.
const KILLED: i32 = 137;

/// A command of a transcript that has ended.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Ended {
    pub(super) entry: Entry,
    pub(super) line: FinishedLine,
    pub(super) last: Option<Finished>,
    /// The line ended with its machine's power, as `poweroff` and `reboot` are meant to.
    took_power: bool,
}

impl Ended {
    /// A line that has just ended at this workbench.
    pub(super) fn new(
        entry: Entry,
        line: FinishedLine,
        last: Option<Finished>,
        workbench: &Workbench,
    ) -> Self {
        let mut machines = workbench.view().machines.iter();
        let took_power =
            line.exit == KILLED && machines.any(|own| own.name == line.machine && !own.powered);
        Self { entry, line, last, took_power }
    }

    /// Whether a condition allows for an error of this command.
    fn is_expected_by(&self, condition: &Condition) -> bool {
        match condition {
            Condition::Visited(visit) => {
                let is_request = self.last.as_ref().is_some_and(|last| typed(last, "curl *"));
                is_request && visit.end != End::Well
            }
            Condition::Shown(Sight::Text(Value::Text(wanted))) => {
                glob(&wanted.to_lowercase(), &self.line.screen.to_lowercase())
            }
            Condition::Ran { glob: Value::Text(glob), failing: true, .. }
            | Condition::Output { glob: Value::Text(glob), .. } => {
                let start = glob.split('{').next().unwrap_or(glob);
                self.last.as_ref().is_some_and(|last| typed(last, &format!("{start}*")))
            }
            Condition::Let { .. }
            | Condition::Exists(_)
            | Condition::Count(..)
            | Condition::Field { .. }
            | Condition::Changed(..)
            | Condition::Ran { .. }
            | Condition::Output { .. }
            | Condition::Shown(_)
            | Condition::Follows { .. }
            | Condition::Http { .. }
            | Condition::Try { .. }
            | Condition::Rehearsal { .. }
            | Condition::Answer { .. }
            | Condition::Commands(_)
            | Condition::Error(..)
            | Condition::ErrorIs(..)
            | Condition::After(_)
            | Condition::Lost(_)
            | Condition::Asked(_) => false,
        }
    }

    /// The command ended in an error that neither its transcript nor the step's check expects.
    pub(super) fn failed(&self, step: &Step) -> bool {
        let shown = &self.entry.expected;
        ![0, INTERRUPTED].contains(&self.line.exit)
            && !self.took_power
            && (shown.is_empty() || !self.shows(shown))
            && !step
                .check
                .lines
                .iter()
                .flat_map(|line| &line.conditions)
                .any(|condition| self.is_expected_by(condition))
    }

    /// Whether the line's output is this one, with or without the lab's notes: in one language, or
    /// in both of those that released lessons quote.
    fn shows(&self, expected: &[String]) -> bool {
        let FinishedLine { screen, notes, .. } = &self.line;
        let worded = Language::ALL.iter().map(|it| api::with_notes(screen, notes, &it.wording()));
        matches(expected, screen)
            || worded.chain(noted(screen, notes)).any(|text| matches(expected, &text))
    }

    /// The command waited for a service until the validation gave it up.
    pub(super) fn hung(&self) -> bool {
        let screen = &self.line.screen;
        self.entry.expected.is_empty() && screen.contains("Operation continuing in background")
    }

    /// Docker's own words, and the explanation that a learner would get.
    pub(super) fn cause(&self, workbench: &Workbench) -> Cause {
        let FinishedLine { line, screen, notes, machine, .. } = &self.line;
        let screen = &api::with_notes(screen, notes, &locale::Language::reader().wording());
        let lines = || screen.lines().map(str::trim).filter(|line| !line.is_empty());
        let telling = ["Error", "unknown ", "No such", "no suitable", "non-zero"];
        let said = lines().find(|line| telling.iter().any(|word| line.contains(word)));
        let said = said
            .or_else(|| {
                lines().find(|line| {
                    !["Creating ", "Updating ", "Ignoring "].iter().any(|w| line.starts_with(w))
                })
            })
            .unwrap_or("");
        let image = screen.split_once(" could not be accessed").map(|(start, _)| start);
        let here = workbench.view().machines.iter().find(|own| own.name == *machine);
        let is_worker = here.is_some_and(|here| here.role == Some(api::NodeRole::Worker));
        let help = if let Some(sign) = odd_sign(line) {
            sign
        } else if self.entry.expected.first().is_some_and(|next| next.starts_with("  ")) {
            say!("proof.command.continue")
        } else if is_worker
            && matches!(crate::page_commands::words::docker(line), Some(("service" | "stack", _)))
        {
            say!("proof.command.on-worker", machine)
        } else if let Some(image) = image.and_then(|start| start.rsplit(' ').next()) {
            image_help(image)
        } else {
            common::of_line(workbench, &self.line, self.last.as_ref(), Language::reader())
                .unwrap_or_else(|| say!("proof.command.help"))
        };
        let command = line.lines().next().unwrap_or("");
        let message = match self.hung() {
            true => say!("proof.command.hangs", command, machine, said),
            false if said.is_empty() => {
                say!("proof.command.fails-silently", command, machine, status = self.line.exit)
            }
            false => say!("proof.command.fails", command, machine, said),
        };
        (self.entry.place, message, help)
    }
}

fn odd_sign(line: &str) -> Option<String> {
    if line.contains(['–', '—']) {
        return Some(say!("proof.command.long-dash"));
    }
    line.contains(['“', '”', '‘', '’']).then(|| say!("proof.command.curly-quotes"))
}

/// The first line of an expected output that the lab does not print.
pub(super) fn difference(ended: &Ended) -> Option<Cause> {
    let (Entry { expected, place, .. }, got) = (&ended.entry, &ended.line.screen);
    if expected.is_empty() || ended.shows(expected) {
        return None;
    }
    let is_action = |line: &String| {
        let word = line.split_whitespace().next().unwrap_or("");
        let named =
            TYPED.contains(&word) || VERBS.contains(&word) || !terminal::spellings(word).is_empty();
        let marked = word.contains(['@', '$'])
            || word.starts_with("--")
            || line.contains("$ docker")
            || line.contains("| docker");
        (named || marked) && !got.contains(word)
    };
    let action = expected.iter().position(is_action);
    let counts: Vec<usize> = (1..expected.len()).collect();
    let right = counts.partition_point(|count| {
        let start: Vec<String> =
            expected.iter().take(*count).cloned().chain(["...".into()]).collect();
        matches(&start, got)
    });
    let below = ended.line.line.lines().count() + action.unwrap_or(right);
    let place = Position { line: place.line + u32::try_from(below).unwrap_or(0), ..*place };
    Some(if let Some(action) = action {
        let help = match faults::meant(&expected[action]) {
            Some(line) => replace_by(&line),
            None => say!("proof.output.is-command.help", forms = FORMS),
        };
        (place, say!("proof.output.is-command"), help)
    } else {
        let message = say!("proof.output.differs", expected = expected.join("\n"), got);
        (place, message, say!("proof.output.differs.help"))
    })
}

/// The first command that went wrong, or else the first line of the check that does not hold.
pub(super) fn of(step: &Step, way: &Transcript, start: (&Workbench, &Player), run: &Run) -> Cause {
    let open = run.player.open_lines();
    let mut lines = open.iter().filter_map(|k| Some((*k, step.check.lines.get(*k)?)));
    let judged = lines.clone().find(|(k, line)| !run.player.waits_for_others(*k, line));
    let Some((index, line)) = judged.or_else(|| lines.next()) else {
        return (step.check.place, say!("proof.line.none"), String::new());
    };
    let origins = Origins::new(run.player.lesson(), run.player.current(), way);
    let wrong = |ended: &&Ended| {
        let lacks_image = ended.line.screen.contains(" could not be accessed");
        ended.failed(step) || ended.hung() || lacks_image || odd_sign(&ended.line.line).is_some()
    };
    let command =
        run.seen.ended.iter().find(wrong).map(|ended| origins.of_command(ended, &run.workbench));
    let of_cluster = line.conditions.iter().any(Condition::depends_on_cluster);
    let task = || origins.of_task(&run.workbench).filter(|_| of_cluster);
    if let Some((place, message, help)) = command.or_else(task) {
        return (place, say!("proof.line.unmet-because", message, line = line.place.line), help);
    }
    if let Some(cause) = unfinished(way, run).or_else(|| run.seen.ended.iter().find_map(difference))
    {
        return cause;
    }
    if let Some(cause) = moved(step, line, start, run) {
        return cause;
    }
    let later = play(&run.workbench, &run.player, &Transcript::default(), LONGER_MS).passed;
    let help = if let Some((passed, begun)) = later.zip(run.seen.begun.last()) {
        let seconds = (passed.since_us(*begun) / 10_000_000 + 2) * 10;
        say!("proof.line.needs-time", seconds)
    } else if line.mode.never {
        say!("proof.line.never")
    } else {
        let fact = run.player.line(index, &run.workbench).1.unwrap_or_default().fact;
        line.conditions
            .first()
            .and_then(|condition| instead(condition, line.then, &origins, run))
            .unwrap_or(fact)
    };
    let from = way.entries.first().map_or(0, |entry| entry.place.line);
    let condition =
        run.player.fill(line.source.split(" as \"").next().unwrap_or(""), &run.workbench);
    let faults = run.player.lesson().setup.entries.iter().chain(&way.entries).filter_map(|entry| {
        let Action::Verb(
            Verb::PowerOff(m)
            | Verb::PowerOn(m)
            | Verb::Cut(m)
            | Verb::Heal(m)
            | Verb::Freeze(m)
            | Verb::Close(m, _)
            | Verb::Open(m, _),
        ) = &entry.action
        else {
            return None;
        };
        Some(format!(
            ". {}",
            say!(
                "proof.line.fault",
                line = entry.place.line,
                machine = run.player.fill(m, &run.workbench)
            )
        ))
    });
    let by_fault = !line.mode.never && of_cluster;
    let help = help + &faults.take(if by_fault { 3 } else { 0 }).collect::<String>();
    let help =
        help + &origins.of_cluster(line.conditions.first(), &run.workbench).unwrap_or_default();
    (line.place, say!("proof.line.unmet", claim = condition, line = from), help)
}

/// A `let` whose variable went on to a newer task or container during the step.
fn moved(
    step: &Step,
    open: &Line,
    (workbench, player): (&Workbench, &Player),
    run: &Run,
) -> Option<Cause> {
    step.check.lines.iter().find_map(|line| {
        let Condition::Let { var, at_start: false, .. } = line.conditions.first()? else {
            return None;
        };
        let id = format!("{{{var}.id}}");
        let before = player.fill(&id, workbench);
        let uses = open.source.contains(&format!("{{{var}"));
        (uses && before != id && before != run.player.fill(&id, &run.workbench)).then(|| {
            let message = say!("proof.line.moved-variable", variable = var, line = open.place.line);
            (line.place, message, say!("proof.line.moved-variable.help"))
        })
    })
}

/// The lines of a check that accept more than their author may think, each with its stricter form.
pub(super) fn lax(step: &Step) -> String {
    let lines = step.check.lines.iter().enumerate().filter_map(|(k, line)| {
        let fix = match line.conditions.first()? {
            _ if line.mode.never || line.mode.keep => say!("proof.lax.watch"),
            _ if line.conditions.len() > 1 => say!("proof.lax.or"),
            condition if condition.stays_met() && k > 0 && !line.then => {
                say!("proof.lax.order")
            }
            Condition::Field { every: false, object, .. }
                if matches!(object.select, Select::Where(_)) =>
            {
                say!("proof.lax.one-object")
            }
            Condition::Field { cmp, .. }
            | Condition::Count(_, cmp, _)
            | Condition::Answer { cmp, .. }
            | Condition::Output { cmp, .. }
            | Condition::Try { cmp, .. }
            | Condition::Http { cmp, .. }
                if *cmp != Cmp::Eq =>
            {
                say!("proof.lax.comparison")
            }
            Condition::Http { at: Where::Any, .. } => say!("proof.lax.one-node"),
            Condition::Ran { .. } => say!("proof.lax.pattern"),
            Condition::Exists(_) => say!("proof.lax.exists"),
            Condition::Let { .. }
            | Condition::Count(..)
            | Condition::Field { .. }
            | Condition::Changed(..)
            | Condition::Output { .. }
            | Condition::Visited(_)
            | Condition::Shown(_)
            | Condition::Follows { .. }
            | Condition::Http { .. }
            | Condition::Try { .. }
            | Condition::Rehearsal { .. }
            | Condition::Answer { .. }
            | Condition::Commands(_)
            | Condition::Error(..)
            | Condition::ErrorIs(..)
            | Condition::After(_)
            | Condition::Lost(_)
            | Condition::Asked(_) => return None,
        };
        Some(format!(". {}", say!("proof.lax", line = line.place.line, cure = fix)))
    });
    lines.collect()
}

/// Why these rules do not hold after a way.
pub(super) fn silent(rules: &[Rule], way: &Transcript, run: &Run) -> String {
    let scene = run.player.scene(&run.workbench, 0);
    let origins = Origins::new(run.player.lesson(), run.player.current(), way);
    let silent = rules.iter().take(4).filter_map(|rule| {
        let condition = rule.when.iter().find(|condition| scene.judge(condition) == Some(false))?;
        Some(
            say!(
                "proof.line.silent-rule",
                line = rule.place.line,
                why = instead(condition, false, &origins, run)?
            ) + " ",
        )
    });
    silent.collect()
}

/// A command whose shell still waits for more lines.
pub(super) fn unfinished(way: &Transcript, run: &Run) -> Option<Cause> {
    let entry = way.entries.iter().find(|entry| {
        let Action::Command { machine, text } = &entry.action else { return false };
        run.workbench.unfinished(machine).is_some_and(|open| open.starts_with(text))
    })?;
    let help = say!("proof.command.unfinished.help");
    Some((entry.place, say!("proof.command.unfinished"), help))
}

/// The state that the solution left in place of the one that a condition wants.
fn instead(condition: &Condition, then: bool, origins: &Origins<'_>, run: &Run) -> Option<String> {
    let scene = run.player.scene(&run.workbench, 0);
    if condition.kind().is_some() && scene.judge(condition).is_none() {
        return Some(say!("proof.instead.no-manager"));
    }
    Some(match condition {
        Condition::Let { object, .. } | Condition::Exists(object) => {
            absent(object, origins, &scene)?
        }
        Condition::Count(object, ..) => match scene.select(object)?.len() {
            0 => absent(object, origins, &scene)?,
            count if has_old_tasks(object, &scene) => {
                say!("proof.instead.count-with-old-tasks", count)
            }
            count => say!("proof.instead.count", count),
        },
        Condition::Field { every: true, object, .. } if has_old_tasks(object, &scene) => {
            say!("proof.instead.old-tasks")
        }
        Condition::Field { object, field, .. } => {
            absent(object, origins, &scene).or_else(|| values(object, field, origins, &scene))?
        }
        _ if condition.stays_met() && then && scene.judge(condition)? => {
            say!("proof.instead.early-command")
        }
        Condition::Visited(_) => say!("proof.instead.no-visit"),
        Condition::Shown(Sight::Object(object, _)) => {
            absent(object, origins, &scene).unwrap_or_else(|| say!("proof.instead.not-shown"))
        }
        Condition::Shown(Sight::Text(_)) => say!("proof.instead.not-shown"),
        Condition::Follows { .. } => say!("proof.instead.other-stack"),
        Condition::Ran { glob, .. } | Condition::Output { glob, .. } => {
            commands(glob, condition, run)
        }
        Condition::Answer { id, .. } => match run.player.answers().get(id) {
            Some(given) => say!("proof.instead.other-answer", given),
            None => say!("proof.instead.no-answer", id),
        },
        Condition::Http { at: Where::Site { .. }, .. }
        | Condition::Http { wanted: Response::Data(..), .. }
        | Condition::Changed(..)
        | Condition::Try { .. }
        | Condition::Rehearsal { .. } => return None,
        Condition::Http { port, .. } => ports(*port, origins, &scene)?,
        Condition::Error(..) | Condition::ErrorIs(..) => {
            say!(
                "proof.instead.other-error",
                error = run.seen.ended.last()?.last.as_ref()?.stderr.trim()
            )
        }
        Condition::Commands(_) | Condition::After(_) | Condition::Lost(_) | Condition::Asked(_) => {
            return None;
        }
    })
}

fn has_old_tasks(object: &Object, scene: &CheckContext<'_>) -> bool {
    let all = scene.select(object).unwrap_or_default();
    all.iter().any(|task| task.field("desired").is_some_and(|desired| desired == "shutdown"))
}

/// Why a port does not answer as a condition wants.
fn ports(asked: u16, origins: &Origins<'_>, scene: &CheckContext<'_>) -> Option<String> {
    let answers = |port| {
        let (method, path, wanted) = ("GET".into(), "/".into(), Response::Status(200));
        scene.judge(&Condition::Http { method, at: Where::Any, port, path, cmp: Cmp::Eq, wanted })
            == Some(true)
    };
    if answers(asked) {
        return Some(say!("proof.instead.port-answers", asked));
    }
    let all = Object { kind: Kind::Service, select: Select::All };
    let shown: String = scene.select(&all)?.iter().filter_map(|fact| fact.field("ports")).collect();
    let mut published = shown.split("*:").filter_map(|rest| rest.split("->").next()?.parse().ok());
    let fix = match published.find(|port| answers(*port)) {
        Some(port) => say!("proof.instead.other-port", port, asked),
        None => say!("proof.instead.no-port", asked),
    };
    Some(format!("{fix}. {}", values(&all, "ports", origins, scene)?))
}

fn commands(glob: &Value, condition: &Condition, run: &Run) -> String {
    let (Value::Text(glob) | Value::Word(glob)) = glob else { return String::new() };
    let glob = run.player.fill(glob, &run.workbench);
    let mut ended = run.seen.ended.iter().filter_map(|ended| ended.last.as_ref());
    match ended.clone().find(|last| typed(last, &glob)) {
        Some(last) if matches!(condition, Condition::Output { .. }) => {
            say!("proof.instead.other-output", output = last.screen)
        }
        Some(last) if last.failed() => say!("proof.instead.ran-with-error", machine = last.machine),
        Some(last) => say!("proof.instead.ran-without-error", machine = last.machine),
        None if ended.clone().any(|last| typed(last, &format!("{glob}*"))) => {
            say!("proof.instead.whole-command", pattern = format!("{glob}*"))
        }
        None if ended.any(|last| typed(last, &format!("*{glob}*"))) => {
            say!("proof.instead.whole-command", pattern = format!("*{glob}*"))
        }
        None => {
            let all: Vec<&str> = run.seen.ended.iter().map(|ended| &*ended.line.line).collect();
            say!("proof.instead.other-commands", commands = all.join("; "))
        }
    }
}

/// Why a selector finds nothing.
fn absent(object: &Object, origins: &Origins<'_>, scene: &CheckContext<'_>) -> Option<String> {
    if !scene.select(object)?.is_empty() {
        return None;
    }
    let (kind, word) = (object.kind, object.kind.word());
    if let Select::Name(Value::Word(name) | Value::Text(name)) = &object.select
        && let Some(removal) = origins.of_removal(word, name)
    {
        return Some(removal);
    }
    let all = scene.select(&Object { kind, select: Select::All })?;
    match &object.select {
        _ if all.is_empty() => Some(say!("proof.instead.no-object", kind = word)),
        Select::Name(Value::Word(name) | Value::Text(name))
            if all.iter().any(|task| task.field("service").as_ref() == Some(name)) =>
        {
            Some(say!("proof.instead.service-as-task", name))
        }
        Select::Name(Value::Word(name) | Value::Text(name)) => {
            let names: Vec<&str> = all.iter().take(12).map(|fact| &*fact.name).collect();
            let origin = origins.of_value(
                word,
                "name",
                nearest(name, names.iter().copied()).or(names.first().copied())?,
            );
            let fix = origin.unwrap_or_else(|| say!("proof.instead.other-name.help"));
            Some(say!(
                "proof.instead.other-name",
                kind = word,
                name,
                known = meant_or_all(name, &names),
                cure = fix
            ))
        }
        Select::Where(conditions) => {
            let first = |count| Object {
                kind,
                select: Select::Where(conditions.iter().take(count).cloned().collect()),
            };
            let empties = |k: &usize| scene.select(&first(k + 1)).is_some_and(|all| all.is_empty());
            let culprit = (0..conditions.len()).find(empties)?;
            values(&first(culprit), &conditions.get(culprit)?.0, origins, scene)
        }
        Select::All | Select::Name(Value::Ref(_)) => None,
    }
}

/// The values that a field has.
fn values(
    object: &Object,
    field: &str,
    origins: &Origins<'_>,
    scene: &CheckContext<'_>,
) -> Option<String> {
    let facts = scene.select(object)?;
    let mut values: Vec<String> = facts.iter().filter_map(|fact| fact.field(field)).collect();
    values.sort();
    values.dedup();
    if values.is_empty() && field.starts_with('.') {
        return Some(path(field, &|path| facts.first()?.field(path)));
    }
    values.truncate(8);
    let made = if object.kind == Kind::Task { Kind::Service } else { object.kind };
    let origin = origins.of_value(made.word(), field, values.first().map_or("", String::as_str));
    // Faults, and no command, set the state of a machine.
    let origin = origin.filter(|_| object.kind != Kind::Machine && field != "status");
    let fix = origin.unwrap_or_else(|| match field {
        "power" => {
            say!("proof.instead.other-value.power")
        }
        "cable" => say!("proof.instead.other-value.cable"),
        _ => say!("proof.instead.other-value.help"),
    });
    Some(say!(
        "proof.instead.other-value",
        column = field,
        values = values.join("\", \""),
        cure = fix
    ))
}

/// The fix for a path of `docker inspect` that leads nowhere.
fn path(field: &str, read: &dyn Fn(&str) -> Option<String>) -> String {
    let mut path = String::new();
    for part in field.split('.').skip(1) {
        let json = read(if path.is_empty() { "." } else { &path }).unwrap_or_default();
        let mut keys: Vec<&str> = json.split("\":").filter_map(|s| s.rsplit('"').next()).collect();
        keys.extend(["ID", "Spec", "Status", "Endpoint", "Description"]);
        keys.retain(|key| read(&format!("{path}.{key}")).is_some());
        keys.sort_unstable();
        keys.dedup();
        match nearest(part, keys.iter().copied()) {
            Some(key) => path = format!("{path}.{key}"),
            None => return say!("proof.instead.no-path", path, part, keys = keys.join(", ")),
        }
    }
    say!("finding.did-you-mean", meant = path)
}
