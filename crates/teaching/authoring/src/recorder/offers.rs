//! Says what a step could check beside its changes: errors, requests and looks. It then keeps the
//! statements that hold, and ticks the likely ones.

use super::Offer;
use super::entries::{is_failure, is_pause};
use super::retake::{Attempt, Retake};
use crate::draft::changes::Statement;
use crate::draft::changes::Weight::{Detail, Look, Optional, Outcome};
use crate::draft::sandbox::Stage;
use crate::draft::write::{around, short_line, value};
use crate::draft::{one_step, output_shape, ran};
use crate::recorder::settling::Rest;
use crate::validation::ANY_REPAIR;
use lab::request_trace::{Asked, RequestTrace, Scheme, Seen};
use lesson::State;
use lesson::checks::condition::{Cmp, Condition, Line, Object, Select, Value};
use lesson::script::transcript::{Action, Entry};
use locale::say;
use std::collections::BTreeSet;
use terminal::{Finished, Workbench};

const NO_SUCH_PROGRAM: i32 = 127;

/// What Docker puts before the words of an error.
const PREAMBLES: [&str; 3] = ["Error response from daemon: ", " desc = ", "Error: "];

/// The statements about a command itself. `has_effect` says that its result can be checked instead.
pub(super) fn of_command(attempt: &Attempt, has_effect: bool) -> Vec<Statement> {
    let before = &attempt.before;
    let workbench = attempt.stage.workbench();
    let Some(command) = attempt.shown.main_command() else { return Vec::new() };
    if let Some(request) = new_request(before, workbench).filter(|_| !is_of_docker(command)) {
        return of_request(request, workbench);
    }
    let Some(ran) = ran::statement(&attempt.entry, &attempt.shown, before) else {
        return Vec::new();
    };
    if is_misspelt(command) {
        return Vec::new();
    }
    if attempt.has_failed() {
        return [ran].into_iter().chain(of_error(command)).collect();
    }
    if has_effect {
        return Vec::from_iter(of_deploy(command, workbench));
    }
    let output = of_output(&attempt.shown.screen);
    if command.changes_state {
        return [Statement { weight: Detail, ..ran }].into_iter().chain(output).collect();
    }
    if attempt.shown.screen.trim().is_empty() && !attempt.shown.changes() {
        return Vec::new();
    }
    [of_table(attempt, command).unwrap_or(ran)].into_iter().chain(output).collect()
}

pub(super) fn is_of_docker(command: &Finished) -> bool {
    command.words.first().is_some_and(|program| program == "docker")
}

/// Whether a line has failed because there is no such program, or no such command of Docker.
fn is_misspelt(command: &Finished) -> bool {
    if !is_of_docker(command) {
        return command.exit == NO_SUCH_PROGRAM;
    }
    let words = Vec::from_iter(command.words.iter().skip(1).map(String::as_str));
    command.failed() && command.canonical.is_none() && docker::command_name(&words).is_none()
}

fn new_request<'d>(before: &Workbench, after: &'d Workbench) -> Option<&'d RequestTrace> {
    let last = after.lab().watched_requests().next_back()?;
    let is_new = before.lab().watched_requests().all(|known| known.id != last.id);
    (is_new && last.asked.scheme != Scheme::Tcp).then_some(last.as_ref())
}

fn of_request(request: &RequestTrace, workbench: &Workbench) -> Vec<Statement> {
    let Asked { scheme, host, port, path, .. } = &request.asked;
    let path = path.split('?').next().unwrap_or_default().trim_end_matches('/');
    let is_local = ["localhost", "127.0.0.1"].contains(&host.as_str());
    let entry = if is_local { request.caller.machine() } else { workbench.lab().resolve(host) };
    let machine = workbench.view().machines.iter().find(|own| Some(own.machine) == entry);
    let address = match (machine, scheme) {
        (Some(machine), _) => format!("{}:{port}{path}", machine.name),
        (None, Scheme::Https) => format!("https://{host}:{port}{path}"),
        (None, Scheme::Http | Scheme::Tcp) => format!("http://{host}:{port}{path}"),
    };
    let visited = format!("visited {address}");
    let Seen::Status(status) = request.seen(workbench.now()) else {
        let sentence = say!("draft.visit.failed", address);
        return vec![Statement::new(Outcome, format!("{visited} failing"), sentence)];
    };
    if status >= 400 {
        let sentence = say!("draft.visit.status", address, status);
        return vec![Statement::new(Outcome, format!("{visited} == {status}"), sentence)];
    }
    let anywhere = format!("visited any:{port}{path}");
    // The machine at which the teacher happens to sit is no choice of hers.
    let is_own = machine.is_some() && entry == request.caller.machine();
    let (here, elsewhere) = if is_own { (Optional, Outcome) } else { (Outcome, Optional) };
    let mut all = vec![
        Statement::new(here, visited.clone(), say!("draft.visit", address)),
        Statement::new(elsewhere, anywhere.clone(), say!("draft.visit.any", port)),
        Statement::new(Optional, format!("{anywhere} by other"), say!("draft.visit.other", port)),
    ];
    if let Some(text) = lasting_words(&String::from_utf8_lossy(&request.page)) {
        let condition = format!("{visited} body ~ {}", around(&text));
        all.push(Statement::new(Optional, condition, say!("draft.visit.body", address, text)));
    }
    all
}

/// A stack runs as its file says. This is never suggested, since a student may use another file.
fn of_deploy(command: &Finished, workbench: &Workbench) -> Option<Statement> {
    let parts = docker::parts(&command.words).filter(|parts| parts.command == "stack deploy")?;
    let file = parts.flags.iter().find(|flag| flag.long == "compose-file")?.value.as_ref()?;
    let path = terminal::absolute(workbench.directory(&command.terminal)?, file);
    let name = parts.args.first()?;
    let node = &command.machine;
    let condition = format!("stack {} follows {node}:{path}", value(name));
    Some(Statement::new(Optional, condition, say!("draft.follows", name, path, node)))
}

/// `ran … failing` holds after a typo too, so a wanted error is also known by its first sentence.
pub(crate) fn of_error(command: &Finished) -> Option<Statement> {
    let mut error = command.stderr.lines().find(|line| !line.trim().is_empty())?;
    for preamble in PREAMBLES {
        error = error.split_once(preamble).map_or(error, |(_, rest)| rest);
    }
    let mut sentence = error.split(". ").next()?;
    while short_line(sentence).is_none() {
        (sentence, _) = sentence.rsplit_once(' ')?;
    }
    let text = lasting_words(sentence)?;
    Some(Statement::new(Outcome, format!("shown {}", around(&text)), say!("draft.error", text)))
}

fn of_output(screen: &str) -> Option<Statement> {
    let text = lasting_words(screen)?;
    Some(Statement::new(Optional, format!("shown {}", around(&text)), say!("draft.shown", text)))
}

/// The longest part of a short output that holds no id and no time.
fn lasting_words(output: &str) -> Option<String> {
    let line = short_line(output)?;
    let masked = output_shape::common(line, line).pop()?;
    let longest = masked.split(output_shape::ANY).max_by_key(|part| part.len())?;
    short_line(longest).map(str::to_owned)
}

/// A look at one of Docker's tables, which other commands show as well.
fn of_table(attempt: &Attempt, command: &Finished) -> Option<Statement> {
    let parts = docker::parts(&command.words)?;
    let Action::Command { text, .. } = &attempt.entry.action else { return None };
    // A name that the solution does not spell out was drawn.
    let name = parts.args.first().filter(|name| text.contains(name.as_str()));
    let (condition, sentence) = match (parts.command, name) {
        ("node ls", _) => ("shown node".to_owned(), say!("draft.shown.nodes")),
        ("service ls", _) if command.stdout.lines().count() > 1 => {
            ("shown service".to_owned(), say!("draft.shown.services"))
        }
        ("service ps", Some(name)) => {
            (format!("shown task[service == {}]", value(name)), say!("draft.shown.tasks", name))
        }
        _ => return None,
    };
    Some(Statement::new(Look, condition, sentence))
}

/// Plays a step on the stage, and offers the statements that it makes true.
pub(super) fn confirmed(stage: &mut Stage, lets: &[String], step: Retake) -> Vec<Offer> {
    let mut lines = lets.to_vec();
    let mut statements = Vec::new();
    for statement in step.statements {
        if !lines.contains(&statement.condition) && is_readable(&statement.condition, lets) {
            lines.push(statement.condition.clone());
            statements.push(statement);
        }
    }
    stage.go_on(&lines);
    let hurried = hurried(stage, &step.solution);
    for entry in &step.solution {
        stage.play(entry);
    }
    let mut held = Vec::new();
    for (line, mut statement) in (lets.len()..).zip(statements) {
        if statement.weight <= Detail && hurried.as_ref().is_some_and(|own| !holds(own, line)) {
            statement.weight = Optional;
        }
        if holds(stage, line) {
            held.push(statement);
        }
    }
    with_ticks(&held)
}

/// The lab of a student who makes none of the teacher's pauses, if the commands work without them.
/// That lab can differ: if two of three managers go off at once, no leader marks the first `Down`.
fn hurried(start: &Stage, solution: &[Entry]) -> Option<Stage> {
    let (_, before_last) = solution.split_last()?;
    let mut stage = before_last.iter().any(is_pause).then(|| start.clone())?;
    for entry in solution.iter().filter(|entry| !is_pause(entry)) {
        let shown = stage.play(entry);
        if shown.changes() && is_failure(shown.exit) {
            return None;
        }
    }
    if let Some(pause) = Rest::of(stage.workbench()).pause(u64::MAX) {
        stage.play(&pause);
    }
    Some(stage)
}

/// A check line as a lesson reads it.
pub(super) fn parsed(condition: &str) -> Option<Line> {
    one_step(&[condition.to_owned()]).steps.pop()?.check.lines.pop()
}

/// The words of a step's `free` line, which tell the validation what the ticks allow on purpose.
pub(super) fn free_words(offers: &[Offer], is_mystery: bool) -> BTreeSet<String> {
    let mut words = BTreeSet::from_iter(is_mystery.then(|| ANY_REPAIR.to_owned()));
    for offer in offers {
        let Some(line) = parsed(&offer.condition) else { continue };
        if let [Condition::Follows { stack: Value::Word(stack), .. }] = line.conditions.as_slice() {
            words.insert(stack.clone());
        }
        words.extend(waived(&line).filter(|_| !offer.is_ticked).map(str::to_owned));
    }
    words
}

pub(super) fn free_line(words: BTreeSet<String>) -> Option<String> {
    (!words.is_empty()).then(|| format!("free {}", Vec::from_iter(words).join(", ")))
}

/// The validation's word for the way that only this line would refuse.
fn waived(line: &Line) -> Option<&str> {
    if let Some(Object { select: Select::Name(Value::Word(name)), .. }) = line.kept_object() {
        return Some(name);
    }
    match line.conditions.as_slice() {
        [Condition::Follows { path, .. }] => path.rsplit('/').next(),
        [Condition::Field { field, cmp: Cmp::Eq, .. }] if field == "ports" => Some("--publish-rm"),
        _ => None,
    }
}

/// A name or a label may have signs that no check line can hold.
fn is_readable(condition: &str, lets: &[String]) -> bool {
    let lesson = one_step(&[lets, &[condition.to_owned()]].concat());
    lesson.steps.first().is_some_and(|step| step.check.lines.len() == lets.len() + 1)
}

fn holds(stage: &Stage, place: usize) -> bool {
    let (workbench, player) = (stage.workbench(), stage.player());
    let Some(line) = player.step().and_then(|step| step.check.lines.get(place)) else {
        return false;
    };
    // The player judges a costly line only when all others hold, and this step never ends.
    if player.waits_for_others(place, line) {
        return line
            .conditions
            .iter()
            .any(|condition| player.scene(workbench, 0).judge(condition) == Some(true));
    }
    let (state, _) = player.line(place, workbench);
    state == State::Met
}

/// A step is about its changes. Without any it is about its errors and requests, or else its looks.
/// The means to a ticked goal are left to the student.
fn with_ticks(statements: &[Statement]) -> Vec<Offer> {
    let weightiest = statements.iter().map(|statement| statement.weight).min();
    let lightest_ticked = weightiest.unwrap_or(Look).clamp(Detail, Look);
    let mut offers = Vec::new();
    for statement in statements {
        let mut goals = statements.iter().filter(|goal| goal.weight <= lightest_ticked);
        let is_means = goals.any(|goal| statement.gives_way_to(goal));
        let Statement { condition, sentence, rule, weight, .. } = statement.clone();
        let is_ticked = weight <= lightest_ticked && !is_means;
        offers.push(Offer { condition, sentence, rule, is_ticked });
    }
    offers.sort_by_key(|offer| !offer.is_ticked);
    offers
}
