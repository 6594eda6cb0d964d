//! What the page shows of a lab before the simulator has started it: the lesson as it begins, its
//! machines, and a prompt in each terminal in which one can type.

use api::NodeRole;
use lab::View;
use lesson::{Lesson, LessonView};
use share::Rc;
use shell::TerminalView;
use wire::{Frame, LessonShown, Wait, steps};

/// The picture of a lesson's lab, or of a free one, whose `file` is empty. Of a lab with kept work
/// only the machines are sure, and the number of steps that were passed: that is `kept`.
pub(super) fn of(file: &str, plan: &Lesson, kept: Option<usize>) -> Frame {
    let view = machines(plan);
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

fn shown(file: &str, plan: &Lesson, kept: Option<usize>) -> LessonShown {
    let mut view = plan.view();
    let step = view.steps.get(kept.unwrap_or_default());
    let solution = step.map(|s| steps::solution(s, &str::to_owned)).unwrap_or_default();
    let machines = step.map(|step| steps::about(step, &solution)).unwrap_or_default();
    let instruction = step.map(|step| steps::instruction(&step.body, &[])).unwrap_or_default();
    let (file, lang) = (file.to_owned(), plan.lang.clone());
    if kept.is_some() {
        view = LessonView { intro: Vec::new(), steps: Vec::new(), ..view };
        return LessonShown { file, lang, machines, view, ..LessonShown::default() };
    }
    LessonShown { file, lang, machines, instruction, solution, view, ..LessonShown::default() }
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
    use lesson::{Player, ready_desk};

    /// A lesson without `setup`: its preview can be exact.
    fn first() -> (&'static str, Lesson) {
        let (file, text) = course::lesson("primeiro-servico").unwrap();
        (file, Lesson::parse(file, text).unwrap())
    }

    #[test]
    fn the_preview_is_what_the_desk_then_shows() {
        let (file, lesson) = first();
        let front = of(file, &lesson, None);
        let desk = ready_desk(&lesson, 1);
        let mut player = Player::new(Rc::new(lesson));
        player.observe(&desk, &[]);
        let mut real = player.view(&desk);
        // Why a line is unmet is not drawn, and comes from judging it.
        real.steps.iter_mut().flat_map(|s| &mut s.checks).for_each(|c| c.message.clear());
        assert!(front.lesson.as_ref().unwrap().view == real, "the lesson is another one");

        for (machine, preview) in front.terminals.iter() {
            let real = desk.terminal(machine).unwrap();
            assert_eq!((&preview.prompt, &preview.machine), (&real.prompt, &real.machine));
        }

        let picture = |view: &View| Picture::of(view, &Hues::new(), &[]).cards;
        let (preview, real) = (picture(&front.view), picture(desk.view()));
        assert_eq!(preview.len(), real.len());
        for (a, b) in preview.iter().zip(&real) {
            let standing = match b.standing {
                Standing::Leader => Standing::Manager,
                same @ (Standing::None
                | Standing::Locked
                | Standing::Worker
                | Standing::Manager) => same,
            };
            assert_eq!((&a.name, &a.ip, a.standing), (&b.name, &b.ip, standing));
            assert_eq!((a.powered, a.daemon, a.plugged), (b.powered, b.daemon, b.plugged));
        }
    }

    #[test]
    fn of_kept_work_nothing_is_shown_that_may_be_otherwise() {
        let (file, lesson) = first();
        let front = of(file, &lesson, Some(0));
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
