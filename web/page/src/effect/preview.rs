//! What the page shows of a lab before the simulator has started it: the lesson's title, its
//! machines, and a prompt in each terminal in which one can type.

use crate::shared::Model;
use crate::storage::Slot;
use api::NodeRole;
use lab::View;
use lesson::format::markdown::Block;
use lesson::format::skim::{Section, Skimmed};
use lesson::work::Head;
use lesson::{Lesson, LessonView};
use support::Rc;
use terminal::TerminalView;
use web_common::steps;
use wire::{Frame, LessonShown, Wait};

/// The lesson of a lab with this beginning. A free lab gets its shape here, if it has none yet.
pub(super) fn plan(slot: &Slot, head: &mut Head) -> Skimmed {
    if let Some(text) = &head.text {
        return Skimmed::of(text);
    }
    head.free = head.free.or_else(|| Model::of_slot(slot).head(0, head.docker).free);
    Skimmed { header: head.free_lab(), steps: Vec::new() }
}

/// The picture of a lesson's lab, or of a free one, whose `file` is empty. Of a lab with kept work
/// only the machines are sure, and the number of steps that were passed: that is `kept`.
pub(super) fn of(file: &str, plan: &Skimmed, kept: Option<usize>) -> Frame {
    let view = machines(&plan.header);
    let terminal = |machine: &Rc<lab::MachineView>| {
        let mut terminal = TerminalView::fresh(&machine.name, &machine.ip);
        if kept.is_some() {
            terminal.prompt.clear();
        }
        (machine.name.clone(), Rc::new(terminal))
    };
    Frame {
        terminals: view.machines.iter().map(terminal).collect(),
        view: Rc::new(view),
        lesson: (!file.is_empty()).then(|| Rc::new(shown(file, plan, kept))),
        preview: true,
        wait: if kept.is_some() { Wait::Work } else { Wait::Nothing },
        ..Frame::default()
    }
}

fn shown(file: &str, plan: &Skimmed, kept: Option<usize>) -> LessonShown {
    let (header, step) = (&plan.header, plan.steps.get(kept.unwrap_or_default()));
    let typed = step.map(|it| [&*it.console, &it.solutions].concat()).unwrap_or_default();
    let console =
        |it: &Section| Block::Fence { info: "console".into(), text: it.console.clone(), at: 0 };
    LessonShown {
        file: file.to_owned(),
        lang: header.lang.clone(),
        machines: steps::commands(&typed).into_iter().map(|(machine, ..)| machine).collect(),
        instruction: step.filter(|_| kept.is_none()).map(console).into_iter().collect(),
        view: LessonView::of_header(header),
        ..LessonShown::default()
    }
}

/// The machines, in the roles that the lesson gives them. Who leads is not known yet.
fn machines(plan: &Lesson) -> View {
    let mut view = View::planned(&lesson::lab_config(plan, 0));
    let managers = plan.cluster.managers;
    for (k, machine) in (0..).zip(&mut view.machines) {
        if managers > 0 {
            let role = if k < managers { NodeRole::Manager } else { NodeRole::Worker };
            Rc::make_mut(machine).role = Some(role);
        }
    }
    view
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::{Hues, Picture, Standing};
    use lesson::ready_workbench;

    /// A lesson without `setup`: its preview can be exact.
    fn first() -> (&'static str, &'static str) {
        course::lesson("primeiro-servico").unwrap()
    }

    #[test]
    fn each_preview_opens_the_terminal_and_knows_the_command_of_the_first_step() {
        for (file, text) in course::lessons() {
            let lesson = Lesson::parse(file, text).unwrap();
            if lesson.draws.is_empty() {
                let preview = shown(file, &Skimmed::of(text), None);
                let whole = steps::beginning(file, &lesson);
                assert_eq!(preview.machines.first(), whole.machines.first(), "{file}");
                // The whole lesson's instruction may be a guess that comes before the command.
                let command = whole.step().and_then(|step| steps::first_command_in(&step.body));
                assert_eq!(steps::first_command_in(&preview.instruction), command, "{file}");
            }
        }
    }

    #[test]
    fn the_preview_is_what_the_workbench_then_shows() {
        let (file, text) = first();
        let front = of(file, &Skimmed::of(text), None);
        let workbench = ready_workbench(&Lesson::parse(file, text).unwrap(), 1);
        for (machine, preview) in front.terminals.iter() {
            let real = workbench.terminal(machine).unwrap();
            assert_eq!((&preview.prompt, &preview.machine), (&real.prompt, &real.machine));
        }

        let picture = |view: &View, survey| Picture::of(view, &survey, &Hues::new(), &[]).cards;
        let (preview, real) = (
            picture(&front.view, wire::Survey::default()),
            picture(workbench.view(), wire::Survey::of(workbench.lab())),
        );
        assert_eq!(preview.len(), real.len());
        for (a, b) in preview.iter().zip(&real) {
            let standing = match b.standing {
                Standing::Leader => Standing::Manager,
                same @ (Standing::None
                | Standing::Locked
                | Standing::Removed
                | Standing::Worker
                | Standing::Manager) => same,
            };
            assert_eq!((&a.name, &a.ip, a.standing), (&b.name, &b.ip, standing));
            assert_eq!((a.powered, a.daemon, a.plugged), (b.powered, b.daemon, b.plugged));
        }
    }

    #[test]
    fn of_kept_work_nothing_is_shown_that_may_be_otherwise() {
        let (file, text) = first();
        let front = of(file, &Skimmed::of(text), Some(0));
        let lesson = front.lesson.as_ref().unwrap();
        assert_eq!(
            lesson.machines.first().map(String::as_str),
            Some("node2"),
            "where the step's first command goes"
        );
        assert!(lesson.view.steps.is_empty() && !lesson.view.title.is_empty());
        assert!(front.terminals.iter().all(|(_, view)| view.prompt.is_empty()));
    }
}
