//! Slips in the steps that can be told without playing them: machines that the cluster lacks,
//! answers that the page cannot give, values that a column never has.

use lesson::checks::columns::NO_NODES;
use lesson::checks::condition::{
    Cmp, Condition, Kind, Object, Response, Select, Sight, Value, Visit, Where,
};
use lesson::checks::eval::bare;
use lesson::format::ask::Ask;
use lesson::format::diagnostic::{Findings, meant_or_all};
use lesson::format::names::{machine_help, question_help};
use lesson::format::transcript::FORMS;
use lesson::script::transcript::{Action, Entry, Verb};
use lesson::{Lesson, Position, Step};
use lesson_text::lines::{At, lines};
use locale::{say, text};

const STATES: &[&str] = &[
    "new",
    "pending",
    "assigned",
    "accepted",
    "preparing",
    "ready",
    "starting",
    "running",
    "complete",
    "shutdown",
    "failed",
    "rejected",
    "remove",
    "orphaned",
];

/// Columns that have one of a few values.
pub(crate) const COLUMN_VALUES: [(Kind, &str, &[&str]); 21] = [
    (Kind::Network, "encrypted", &["yes", "no"]),
    (Kind::Network, "attachable", &["yes", "no"]),
    (Kind::Machine, "firewall", &["on", "off"]),
    (Kind::Image, "built", &["yes", "no"]),
    (Kind::Service, "exposed", &["yes", "no"]),
    (Kind::Node, "status", &["ready", "down", "unknown", "disconnected"]),
    (Kind::Node, "availability", &["active", "pause", "drain"]),
    (Kind::Node, "role", &["manager", "worker"]),
    (Kind::Node, "manager-status", &["leader", "reachable", "unreachable", "unknown"]),
    (Kind::Service, "mode", &["replicated", "global"]),
    (
        Kind::Service,
        "update",
        &[
            "updating",
            "paused",
            "completed",
            "rollback_started",
            "rollback_paused",
            "rollback_completed",
        ],
    ),
    (Kind::Task, "desired", STATES),
    (Kind::Task, "current", STATES),
    (
        Kind::Container,
        "state",
        &["created", "running", "paused", "restarting", "removing", "exited", "dead"],
    ),
    (Kind::Container, "health", &["healthy", "unhealthy", "starting", "none"]),
    (Kind::Swarm, "quorum", &["ok", "lost"]),
    (Kind::Machine, "power", &["on", "off"]),
    (Kind::Machine, "cable", &["in", "cut"]),
    (Kind::Machine, "docker", &["running", "stopped"]),
    (Kind::Machine, "swarm", &["inactive", "pending", "active", "locked", "error"]),
    (Kind::Machine, "role", &["manager", "worker"]),
];

/// Words that stand where a machine does.
pub(crate) const PLACES: [&str; 5] = ["manager", "worker", "leader", "any", "every"];

struct Look<'a> {
    text: &'a str,
    /// The lines of files and of commands, with their numbers.
    played: Vec<(u32, &'a str)>,
    variables: Vec<(&'a str, Kind)>,
    machines: Vec<&'a str>,
    cluster_line: u32,
    /// The questions up to the present step.
    asks: Vec<&'a Ask>,
    place: Position,
    found: &'a mut Findings,
}

pub(super) fn look(text: &str, lesson: &Lesson, found: &mut Findings) {
    let machines = lesson.machines();
    let played = lines(text)
        .into_iter()
        .filter(|line| matches!(line.1, At::Block("file" | "setup" | "solution" | "console")));
    let mut look = Look {
        played: played.map(|line| (line.0, line.2)).collect(),
        text,
        variables: super::text::kinds(lesson),
        machines,
        cluster_line: lesson.cluster_line,
        asks: Vec::new(),
        place: Position::of(1),
        found,
    };
    for pair in lines(text).windows(2) {
        if let [(_, At::Fence("file"), _), (number, At::Block(_), first)] = pair {
            look.place = Position::of(*number);
            look.machine(first.trim().split(':').next().unwrap_or(""), &[]);
        }
    }
    for (file, line) in lesson.files.iter().zip(&lesson.file_lines) {
        if file.2.trim().is_empty() {
            let help = say!("advice.empty-file.help");
            look.found.warn(Position::of(*line), "W409", say!("advice.empty-file"), help);
        }
    }
    lesson.setup.entries.iter().for_each(|entry| look.entry(entry));
    lesson.steps.iter().for_each(|step| look.step(step));
}

impl<'a> Look<'a> {
    fn error(&mut self, code: &'static str, message: String, help: impl Into<String>) {
        self.found.error(self.place, code, message, help);
    }

    fn step(&mut self, step: &'a Step) {
        step.asks.iter().for_each(|ask| self.ask(ask));
        if step.check.lines.is_empty() {
            self.place = step.check.place;
            let help = say!("advice.empty-check.help");
            self.error("E124", say!("advice.empty-check"), help);
        }
        let rules = step.feedback.iter().chain(step.asks.iter().flat_map(|ask| &ask.outcomes));
        let lines = step.check.lines.iter().map(|line| (line.place, &line.conditions));
        for (place, conditions) in lines.chain(rules.map(|rule| (rule.place, &rule.when))) {
            self.place = place;
            conditions.iter().for_each(|condition| self.condition(condition));
        }
        for rule in step.asks.iter().flat_map(|ask| &ask.outcomes).chain(&step.feedback) {
            self.place = rule.place;
            rule.when
                .iter()
                .for_each(|condition| self.service(condition, step.feedback.contains(rule)));
        }
        for line in &step.check.lines {
            self.place = line.place;
            self.literal_id(&line.source);
        }
        let console = Some(&step.console).filter(|console| !step.solutions.contains(console));
        for entry in step.solutions.iter().chain(console).flat_map(|way| &way.entries) {
            self.entry(entry);
            if let Action::Command { text, .. } = &entry.action {
                self.literal_id(text);
            }
        }
        step.wrong.iter().flat_map(|way| &way.entries).for_each(|entry| self.entry(entry));
    }

    fn ask(&mut self, ask: &'a Ask) {
        self.place = ask.place;
        if let Some(other) = self.asks.iter().find(|other| other.id == ask.id) {
            let message = say!("advice.question-twice", line = other.place.line, id = ask.id);
            self.error("E117", message, say!("advice.question-twice.help"));
        }
        self.twins(ask);
        if ask.question.is_empty() {
            self.error("E123", say!("advice.empty-question"), say!("advice.empty-question.help"));
        }
        self.asks.push(ask);
    }

    /// Options with the same value or the same text.
    fn twins(&mut self, ask: &Ask) {
        let below = (1..).zip(self.text.lines()).skip(ask.place.line as usize);
        let options = below.filter(|line| line.1.trim_start().starts_with("- "));
        let options: Vec<(u32, _)> = options.map(|line| line.0).zip(&ask.choices).collect();
        for (at, (value, text)) in &options {
            for (first, other) in options.iter().take_while(|option| option.0 < *at) {
                let help = say!("advice.same-choices.help", line = first);
                if other.0 == *value {
                    let message = say!("advice.same-values", value);
                    self.found.error(Position::of(*at), "E123", message, help);
                } else if other.1 == *text {
                    self.found.warn(Position::of(*at), "W409", say!("advice.same-choices"), help);
                }
            }
        }
    }

    /// A rule about a service that no line names is decided before the learner begins.
    fn service(&mut self, condition: &Condition, is_feedback: bool) {
        let Some(object) = condition.object().filter(|_| condition.binding().is_none()) else {
            return;
        };
        // Feedback may foresee a service with a wrong name.
        if is_feedback && matches!(condition, Condition::Exists(_)) && object.kind == Kind::Service
        {
            return;
        }
        let name = match &object.select {
            Select::Name(name) if object.kind == Kind::Service => literal(name),
            Select::Where(all) => {
                all.iter().find(|c| c.0 == "service" && c.1 == Cmp::Eq).and_then(|c| literal(&c.2))
            }
            Select::Name(_) | Select::All => None,
        };
        let parts = |text| str::split(text, |c: char| !c.is_alphanumeric());
        let used = |part| self.played.iter().any(|line| parts(line.1).any(|own| own == part));
        if let Some(name) = name.filter(|name| !parts(name).all(used)) {
            let message = say!("advice.unmade-service", service = name);
            self.found.warn(self.place, "W411", message, say!("advice.unmade-service.help"));
        }
    }

    fn entry(&mut self, entry: &Entry) {
        self.stray_lines(entry);
        self.place = entry.place;
        match &entry.action {
            Action::Answer { id, value } if value.starts_with('=') => {
                let help = say!("advice.double-equals.help", id, value);
                self.error("E118", say!("advice.double-equals"), help);
            }
            Action::Answer { id, value } => self.answer(id, Some(value)),
            Action::Command { machine, .. }
            | Action::Verb(
                Verb::PowerOff(machine)
                | Verb::PowerOn(machine)
                | Verb::Freeze(machine)
                | Verb::Thaw(machine)
                | Verb::Cut(machine)
                | Verb::Heal(machine)
                | Verb::Fill(machine)
                | Verb::Close(machine, _)
                | Verb::Open(machine, _)
                | Verb::Slow { machine, .. },
            ) => self.machine(machine, &[]),
            Action::Verb(Verb::Split(groups)) => {
                groups.iter().flatten().for_each(|machine| self.machine(machine, &[]));
            }
            Action::Verb(_) => {}
        }
    }

    /// Lines that belong to an entry otherwise than their author meant.
    fn stray_lines(&mut self, entry: &Entry) {
        if let Action::Command { text, .. } = &entry.action {
            let open = text.contains("<<") || text.contains(" do");
            let mut quotes = 0;
            for ((line, next), number) in
                text.lines().zip(text.lines().skip(1)).zip(entry.place.line..)
            {
                quotes += line.matches(['"', '\'']).count();
                if !open
                    && quotes % 2 == 0
                    && (line.contains('-') || line.starts_with("docker ") || next.starts_with('-'))
                    && !line.ends_with(['\\', '|', '&', ';'])
                {
                    let help = say!("advice.broken-command.help");
                    self.found.warn(
                        Position::of(number),
                        "W409",
                        say!("advice.broken-command"),
                        help,
                    );
                }
            }
        } else if let Some(line) = entry.expected.iter().find(|line| !line.trim().is_empty()) {
            let mut below = (1..).zip(self.text.lines()).skip(entry.place.line as usize);
            self.place =
                below.find(|(_, own)| own == line).map_or(entry.place, |at| Position::of(at.0));
            self.error("E111", say!("advice.idle-line", text = line), FORMS.read());
        }
    }

    fn condition(&mut self, condition: &Condition) {
        if let Condition::Http { port, wanted: Response::Status(_) | Response::Body(_), .. } =
            condition
        {
            self.port(*port);
        }
        if let Condition::Http {
            cmp,
            wanted: Response::Body(value) | Response::Data(_, value),
            ..
        }
        | Condition::Try { cmp, value, .. } = condition
        {
            self.star(*cmp, value);
        }
        match condition {
            Condition::Let { object, .. }
            | Condition::Exists(object)
            | Condition::Count(object, ..)
            | Condition::Shown(Sight::Object(object, _))
            | Condition::Changed(object, _) => {
                self.object(object);
            }
            Condition::Field { object, field, cmp, value, .. } => {
                self.object(object);
                self.value(object.kind, field, *cmp, value);
            }
            Condition::Ran { on: Some(Where::Machine(name)), .. }
            | Condition::Try { on: Where::Machine(name), .. }
            | Condition::Rehearsal { machine: name, .. }
            | Condition::Follows { machine: name, .. }
            | Condition::Visited(Visit { at: Where::Machine(name), .. })
            | Condition::Http { at: Where::Machine(name), .. } => self.machine(name, &PLACES),
            Condition::Answer { id, is_hashed: true, .. } => self.answer(id, None),
            Condition::Answer { id, cmp, value, .. } => {
                self.star(*cmp, value);
                self.answer(id, literal(value).filter(|text| *cmp == Cmp::Eq && *text != "*"));
            }
            Condition::Output { cmp, value, .. } => self.star(*cmp, value),
            Condition::Error(cmp, value) => {
                self.star(*cmp, value);
                if let Some(text) = literal(value).filter(|t| *cmp == Cmp::Glob && !t.contains('*'))
                {
                    let help = say!("advice.whole-error.help", text);
                    self.found.warn(self.place, "W409", say!("advice.whole-error"), help);
                }
            }
            Condition::After(count) if !(1..20).contains(count) => {
                let message = say!("advice.odd-attempts", count);
                self.found.warn(
                    self.place,
                    "W409",
                    message,
                    say!("finding.check.expected-attempts.help"),
                );
            }
            Condition::Ran { .. }
            | Condition::Visited(_)
            | Condition::Shown(Sight::Text(_))
            | Condition::Http { .. }
            | Condition::Try { .. }
            | Condition::Commands(_)
            | Condition::After(_)
            | Condition::Lost(_)
            | Condition::ErrorIs(..)
            | Condition::Asked(_) => {}
        }
    }

    /// A port that should answer has to be published by some line.
    fn port(&mut self, port: u16) {
        let forms = [format!("{port}:"), format!("published={port}"), format!("published: {port}")];
        let publishes = |line: &str| {
            let mut starts = forms.iter().flat_map(|form| line.match_indices(form));
            starts.any(|(at, _)| !line.split_at(at).0.ends_with(|c: char| c.is_ascii_digit()))
        };
        let lines = || self.played.iter();
        // Docker picks ports from 30000 on by itself.
        if port < 30_000 && !lines().any(|line| publishes(line.1)) {
            let near = lines()
                .find(|line| line.1.contains(&format!(":{port}")) && !line.1.contains("curl"));
            let near = near.or_else(|| {
                lines().find(|line| line.1.contains(" -p ") || line.1.contains("ports:"))
            });
            let rule = say!("advice.unpublished-port.help");
            let near = near.map(|line| say!("advice.unpublished-port.compare", line = line.0));
            let help = [rule].into_iter().chain(near).collect::<Vec<_>>().join("; ");
            self.found.warn(self.place, "W411", say!("advice.unpublished-port", port), help);
        }
    }

    fn object(&mut self, object: &Object) {
        match &object.select {
            Select::All => {}
            Select::Name(name) if let Some(name) = literal(name).filter(|it| it.ends_with('*')) => {
                let text = format!("{}[name ~ \"{name}\"]", object.kind.word());
                self.error("E125", say!("advice.star-in-name"), say!("advice.write", text));
            }
            Select::Name(name) => self.value(object.kind, "name", Cmp::Eq, name),
            Select::Where(all) => {
                all.iter().for_each(|(field, cmp, v)| self.value(object.kind, field, *cmp, v));
            }
        }
    }

    fn star(&mut self, cmp: Cmp, value: &Value) {
        if cmp == Cmp::Eq && literal(value).is_some_and(|text| text.ends_with('*')) {
            self.error("E125", say!("advice.literal-star"), say!("advice.literal-star.help"));
        }
    }

    fn value(&mut self, kind: Kind, field: &str, cmp: Cmp, value: &Value) {
        self.star(cmp, value);
        let Some(text) = literal(value).filter(|text| !text.contains(['*', '?'])) else { return };
        let var = text.split('.').next().unwrap_or(text);
        if var != text
            && self.variables.iter().any(|row| row.0 == var)
            && !text.ends_with(|c: char| c.is_ascii_digit())
            && kind != Kind::File
        {
            let help = say!("advice.no-braces.help", reference = format!("{{{text}}}"));
            return self.found.warn(
                self.place,
                "W409",
                say!("advice.no-braces", word = text),
                help,
            );
        }
        let known = COLUMN_VALUES.iter().find(|row| (row.0, row.1) == (kind, field));
        let known = known.map_or(&[][..], |row| row.2);
        let first = text.split(' ').next().unwrap_or(text);
        match (kind, field) {
            (_, "node") | (Kind::Machine | Kind::Node, "name" | "hostname") if !is_drawn(text) => {
                self.machine(text, &[]);
            }
            (Kind::Service, "nodes") if text != NO_NODES => {
                text.split(',').for_each(|name| self.machine(name.trim(), &[NO_NODES]));
            }
            (Kind::Service, "replicas" | "running") if text.parse::<u32>().is_ok() => {
                let message = say!("advice.bare-replicas", number = text);
                self.error("E125", message, say!("advice.bare-replicas.help", number = text));
            }
            _ if known.is_empty() || known.iter().any(|k| k.eq_ignore_ascii_case(first)) => {}
            _ => {
                let has = |values: &[&str]| values.iter().any(|v| v.eq_ignore_ascii_case(text));
                let help = match COLUMN_VALUES.iter().find(|row| row.0 == kind && has(row.2)) {
                    Some((_, column, _)) => {
                        say!(
                            "advice.impossible-value.of-another",
                            values = known.join(", "),
                            value = text,
                            column
                        )
                    }
                    None => meant_or_all(text, known),
                };
                self.error(
                    "E125",
                    say!("advice.impossible-value", column = field, value = text),
                    help,
                );
            }
        }
    }

    fn machine(&mut self, name: &str, others: &[&str]) {
        let inner = name.strip_prefix('{').and_then(|name| name.split(['.', '}']).next());
        if let Some((var, Kind::Task | Kind::Container)) =
            self.variables.iter().find(|row| Some(row.0) == inner)
            && !name.ends_with(".node}")
        {
            let help = say!("advice.write-reference", reference = format!("{{{var}.node}}"));
            return self.error("E119", say!("advice.task-for-machine", reference = name), help);
        }
        if !name.contains('{') && !self.machines.contains(&name) {
            let help = machine_help(name, &[&self.machines, others].concat(), self.cluster_line);
            self.error("E119", say!("finding.name.unknown-machine", machine = name), help);
        }
    }

    /// The page answers with the values of the chosen options, in their order, joined by `+`.
    fn answer(&mut self, id: &str, value: Option<&str>) {
        let Some(ask) = self.asks.iter().rfind(|ask| ask.id == id) else {
            let message = say!("finding.name.unknown-question", id);
            return self.error("E118", message, question_help(id, &self.asks));
        };
        let Some(value) = value.filter(|v| !v.contains('{') && !ask.choices.is_empty()) else {
            return;
        };
        let same = |a: &str, b: &str| bare(a).eq_ignore_ascii_case(&bare(b));
        let offered: Vec<&str> = ask.choices.iter().map(|choice| &*choice.0).collect();
        let mut chosen = offered.clone();
        chosen.retain(|choice| value.split(['+', ',', ';']).any(|part| same(choice, part)));
        let given = chosen.join("+");
        let help = match chosen.len() {
            _ if offered.iter().any(|choice| same(choice, value)) => return,
            2.. if !ask.several => say!("advice.unknown-choice.several"),
            _ if same(&given, value) => return,
            2.. => say!("advice.write", text = given),
            _ => say!(
                "advice.unknown-choice.help",
                choices = offered.join(", "),
                line = ask.place.line,
                value
            ),
        };
        self.error("E126", say!("advice.unknown-choice", value), help);
    }

    fn literal_id(&mut self, text: &str) {
        let mut words = text.split([' ', '"', ',', ']']);
        if let Some(id) = words.find(|word| is_drawn(word)) {
            let help = text!("advice.drawn-id.help").read();
            let message = say!("advice.drawn-id", id);
            self.found.warn(self.place, "W410", message, help);
        }
    }
}

/// Whether a word looks like an id or a token that Docker generated.
fn is_drawn(word: &str) -> bool {
    let plain = word.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit());
    let stem = word.trim_end_matches(|c: char| c.is_ascii_digit());
    let mixed = stem.contains(|c: char| c.is_ascii_digit());
    plain && mixed && [12, 25, 64].contains(&word.len())
        || word.starts_with("SWMTKN-1-") && word.len() > 20
}

fn literal(value: &Value) -> Option<&str> {
    let (Value::Word(text) | Value::Text(text)) = value else { return None };
    (!text.is_empty() && !text.contains('{')).then_some(text)
}
