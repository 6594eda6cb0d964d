//! What the lab shows about an open line, beside a setting that differs from the solution's.

use super::command::quoted;
use super::comparison::{Evidence, Origin};
use super::diagnosis::Diagnosis;
use super::reason::{hides_causes, line_to_explain};
use crate::checks::condition::{Condition, End, Kind, Line, Server, Visit, Where};
use crate::checks::eval::CheckContext;
use crate::player::judge::Judge;
use crate::script::transcript::Action;
use api::{Note, Task, TaskState, Timestamp, UpdateState, note};
use rehearsal::diagnosis::task::{self, FailedProbe};
use terminal::{Workbench, command_line};

/// The first symptom of the line that the coach would explain.
pub(super) fn first(
    origin: &Origin,
    judge: &Judge,
    workbench: &Workbench,
) -> Option<(Diagnosis, Evidence)> {
    let (index, line) = line_to_explain(judge, workbench).filter(|(_, line)| !line.mode.never)?;
    let progress = judge.lines.get(index).filter(|progress| progress.holds_since.is_none())?;
    let (scene, (_, from)) = (judge.scene(workbench, 0), progress.started?);
    let was_met =
        |condition: &Condition| condition.stays_met() && scene.judge(condition) == Some(true);
    let is_early = from > 0 && !line.is_trial() && line.conditions.iter().any(was_met);
    let needs_tasks =
        line.conditions.iter().any(Condition::depends_on_cluster) && !hides_causes(judge);
    // A lesson may lead into a failure on purpose.
    let strongest =
        if origin.is_followed(judge, workbench) { Evidence::Likely } else { Evidence::Sure };
    let (phrase, evidence) = if let Some(phrase) = beside_file(line, judge, &scene) {
        (phrase, strongest)
    } else if let Some(phrase) = other_visit(line, &scene) {
        (phrase, strongest)
    } else if is_early && workbench.lab().quiet() {
        (note!("coach.contrast.too-early"), Evidence::Likely)
    } else if !needs_tasks {
        return None;
    } else if let Some(phrase) = failing_probe(origin, workbench) {
        // A right health check also fails while its program starts.
        (phrase, Evidence::Likely)
    } else {
        let (phrase, evidence) = failing_task(origin, workbench)?;
        (phrase, evidence.min(strongest))
    };
    Some((Diagnosis::finding(phrase, index), evidence))
}

/// The value that she has given may have been right, and a rollback has taken it away.
pub(super) fn rolled_back(
    origin: &Origin,
    judge: &Judge,
    workbench: &Workbench,
) -> Option<(Diagnosis, Evidence)> {
    let (index, line) = line_to_explain(judge, workbench)?;
    let wants_setting =
        |condition: &Condition| matches!(condition.kind(), Some(Kind::Service | Kind::Task));
    if !line.conditions.iter().any(wants_setting) || solution_has(judge, rolls_back) {
        return None;
    }
    let mut services = workbench.view().swarm.as_ref()?.services.iter().map(|view| &view.service);
    let service = services.find(|service| {
        let Some(update) = &service.update_status else { return false };
        let earlier = origin.service(service).and_then(|it| it.update_status.as_ref());
        matches!(update.state, UpdateState::RollbackStarted | UpdateState::RollbackCompleted)
            && earlier.is_none_or(|earlier| earlier.started_at != update.started_at)
    })?;
    let phrase = note!("coach.contrast.rolled-back", service = &service.spec.annotations.name);
    Some((Diagnosis::finding(phrase, index), Evidence::Sure))
}

/// The word is a command, an option, or a value in an option or in a stack file's here-document.
fn rolls_back(line: &str) -> bool {
    line.split(|sign: char| !sign.is_alphabetic()).any(|word| word == "rollback")
}

fn solution_has(judge: &Judge, is_wanted: impl Fn(&str) -> bool) -> bool {
    let mut entries =
        judge.step().into_iter().flat_map(|it| &it.solutions).flat_map(|it| &it.entries);
    entries.any(|it| matches!(&it.action, Action::Command { text, .. } if is_wanted(text)))
}

/// The error of a task that keeps a service which she has changed from running.
fn failing_task(origin: &Origin, workbench: &Workbench) -> Option<(Note, Evidence)> {
    let swarm = workbench.view().swarm.as_ref()?;
    let short = swarm.services.iter().filter(|view| view.running < view.desired);
    for service in short.map(|view| &view.service) {
        if origin.service(service).is_some_and(|earlier| earlier.spec == service.spec) {
            continue;
        }
        let failed = swarm.tasks.iter().filter(|task| {
            task.service_id == Some(service.id)
                && task.spec == service.spec.task
                && !task.status.err.is_empty()
                && task::fault(workbench.lab(), task).is_some()
        });
        if let Some(task) = failed.max_by_key(|task| task.status.timestamp) {
            let (service, error) =
                (&service.spec.annotations.name, task.status.err.replace('`', "'"));
            // A task may wait only until an old one has freed its port.
            let is_waiting = task.status.state == TaskState::Pending && !workbench.lab().quiet();
            let evidence = if is_waiting { Evidence::Likely } else { Evidence::Sure };
            return Some((note!("coach.contrast.task-error", service, error), evidence));
        }
    }
    None
}

/// The last error of a health check that she has changed, if no task has passed that check.
fn failing_probe(origin: &Origin, workbench: &Workbench) -> Option<Note> {
    let swarm = workbench.view().swarm.as_ref()?;
    let mut failures = Vec::new();
    for task in swarm.tasks.iter().filter(|task| task.spec.container.healthcheck.is_some()) {
        let service = &swarm.service(&task.service_annotations.name)?.service;
        let is_old = origin.service(service).is_some_and(|earlier| earlier.spec == service.spec);
        if is_old || task.spec != service.spec.task {
            continue;
        }
        if task.status.state == TaskState::Running {
            return None;
        }
        failures.extend(last_probe(task, workbench).map(|(at, error)| (at, error, service)));
    }
    let (_, error, service) = failures.into_iter().max_by_key(|(at, ..)| *at)?;
    Some(note!("coach.contrast.probe-error", service = &service.spec.annotations.name, error))
}

/// When a task's last probe ended, and what it printed, if it failed.
fn last_probe(task: &Task, workbench: &Workbench) -> Option<(Timestamp, String)> {
    let FailedProbe { ended, status, output } = task::failed_probe(workbench.lab(), task)?;
    Some((ended, output.map_or_else(|| format!("exit {status}"), |line| line.replace('`', "'"))))
}

/// A line asks for a stack's file, and she has changed the stack's service by a command.
fn beside_file(line: &Line, judge: &Judge, scene: &CheckContext<'_>) -> Option<Note> {
    let condition = line.conditions.first()?;
    let is_of_file =
        matches!(condition, Condition::Follows { .. }) || condition.kind() == Some(Kind::File);
    let last = scene.done.iter().map(|done| &done.finished).rfind(|own| own.changes_state)?;
    let is_patch = matches!(
        &*command_line::name(&last.words),
        "docker service update" | "docker service scale"
    );
    let is_of_stack = last.words.iter().any(|word| word.contains('_'));
    (is_of_file
        && is_patch
        && is_of_stack
        && !last.failed()
        && solution_has(judge, |line| command_line::has(line, "docker stack deploy")))
    .then(|| note!("coach.contrast.beside-file", command = quoted(&last.words)))
}

/// She has sent a request that is the wanted one but for its machine or its page.
fn other_visit(line: &Line, scene: &CheckContext<'_>) -> Option<Note> {
    let [Condition::Visited(wanted)] = line.conditions.as_slice() else { return None };
    let scene = CheckContext { done: std::slice::from_ref(scene.done.last()?), ..*scene };
    if wanted.end == End::Failing || scene.has_visited(wanted) {
        return None;
    }
    let with_any_page = Visit { end: End::Well, ..wanted.clone() };
    if matches!(wanted.end, End::With(..)) && scene.has_visited(&with_any_page) {
        return Some(note!("coach.contrast.other-page"));
    }
    let anywhere = Visit { at: Where::Any, by: None, ..wanted.clone() };
    let by_anyone = Visit { by: None, ..wanted.clone() };
    if wanted.by == Some(Server::Other) && scene.has_visited(&by_anyone) {
        return Some(note!("coach.contrast.own-task"));
    }
    let is_elsewhere = scene.has_visited(&anywhere) && !scene.has_visited(&by_anyone);
    is_elsewhere.then(|| note!("coach.contrast.other-entry"))
}
