//! Where the open lines of a step lead: to their question, or to the reason why they are open.

use lesson::checks::condition::Line;
use lesson::checks::subject::Subject;
use lesson::{CheckView, Player, State, StepView};
use terminal::Workbench;
use wire::Lead;

/// The leads of the open step by their lines' places. `has_run` says that a command ran in it.
pub(super) fn of(
    player: &Player,
    workbench: &Workbench,
    step: &StepView,
    has_run: bool,
) -> Vec<(usize, Lead)> {
    let Some(lines) = player.step().map(|step| &step.check.lines) else { return Vec::new() };
    let lesson = player.lesson();
    let keeps_back = lesson.is_exam() || player.hides_clues() || lesson.is_challenge();
    let open = player.open_lines();
    let mut leads = Vec::new();
    for check in step.checks.iter().filter(|check| check.state != State::Met) {
        let lead = match question(&lines[check.line], step) {
            Some(place) => Some(Lead::Question(place)),
            None if keeps_back => None,
            None => match first_cause(check, &open, lines, step) {
                Cause::Shown(other) => Some(Lead::After(other.text.clone())),
                // An author's message often holds the command, which is for those who have tried.
                Cause::Line(_) if !has_run && check.state == State::Pending => Some(Lead::Untried),
                Cause::Line(place) => reason(player, workbench, place),
            },
        };
        leads.extend(lead.map(|lead| (check.line, lead)));
    }
    leads
}

/// The place of the question that a line judges, if the step shows that question.
fn question(line: &Line, step: &StepView) -> Option<usize> {
    let is_judged =
        |id| line.conditions.iter().any(|condition| condition.subject() == Subject::Answer(id));
    step.asks.iter().position(|(ask, _)| is_judged(&ask.id))
}

enum Cause<'s> {
    /// Another line of the list comes first.
    Shown(&'s CheckView),
    /// The line at this place, which is the same one or a hidden one.
    Line(usize),
}

/// A line's message may be false until the lines above it hold: "there is more than one container"
/// is also the message for none. A question above matters only to a line that waits for it.
fn first_cause<'s>(
    check: &CheckView,
    open: &[usize],
    lines: &[Line],
    step: &'s StepView,
) -> Cause<'s> {
    if check.state == State::Broken {
        return Cause::Line(check.line);
    }
    let comes_first = |place: &&usize| match check.later {
        true => **place != check.line,
        false => **place < check.line && !lines[**place].judges_answer(),
    };
    let Some(&first) = open.iter().find(comes_first) else { return Cause::Line(check.line) };
    step.checks.iter().find(|other| other.line == first).map_or(Cause::Line(first), Cause::Shown)
}

fn reason(player: &Player, workbench: &Workbench, place: usize) -> Option<Lead> {
    let reason = player.told_reason(place, workbench);
    Some(reason?.text()).filter(|text| !text.is_empty()).map(Lead::Reason)
}
