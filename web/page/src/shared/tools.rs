//! The tools of the lab. A lesson shows those that it uses, and one menu holds them all.

use super::Mode;
use lesson::StepView;
use lesson::format::markdown::Block;
use lesson::format::open::Opened;
use lesson::script::transcript::{Action, Verb};
use wire::LessonShown;

/// Something that a beginner's first steps can do without.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tool {
    /// A content of the map's pane.
    View(Mode),
    Faults,
    Legend,
    AddMachine,
    Models,
    Clock,
    Projector,
}

/// The tools that have a button of their own. A button that has come stays until the lab is left.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Tools {
    pub(crate) is_all: bool,
    /// An exam or an incident on call is open, so nothing links to the page of an error.
    pub(crate) hides_causes: bool,
    shown: Vec<Tool>,
}

impl Tools {
    pub(crate) fn has(&self, tool: Tool) -> bool {
        self.is_all || self.shown.contains(&tool)
    }

    pub(crate) fn show(&mut self, tool: Tool) {
        if !self.shown.contains(&tool) {
            self.shown.push(tool);
        }
    }

    /// Shows what a lesson has used up to the step that is open. A free lab shows everything, and
    /// so does an exam, where a button would be a hint.
    pub(crate) fn follow(&mut self, lesson: Option<&LessonShown>) {
        self.is_all = lesson.is_none_or(|lesson| lesson.view.is_exam);
        self.hides_causes = lesson.is_some_and(|it| {
            let is_unguided = it.step().is_some_and(|step| step.hides_clues && !step.passed);
            it.view.is_exam || it.view.is_mystery || is_unguided
        });
        let Some(LessonShown { view, page, .. }) = lesson else { return };
        for step in view.steps.iter().take(page + 1) {
            opened_in(step).for_each(|tool| self.show(tool));
            // The tools of an incident's solution would tell its cause.
            if !view.is_mystery && !step.hides_clues {
                solving(step).for_each(|tool| self.show(tool));
            }
        }
    }
}

/// The tools that the buttons in a step's text open.
fn opened_in(step: &StepView) -> impl Iterator<Item = Tool> {
    let fences = step.body.iter().filter_map(|block| {
        let Block::Fence { info, text, .. } = block else { return None };
        (info == "open").then(|| text.lines())
    });
    fences.flatten().filter_map(Opened::of).map(|opened| match opened {
        Opened::File { .. } => Tool::View(Mode::Files),
        Opened::Page(_) => Tool::View(Mode::Browser),
    })
}

/// The tools that can do what a step's first solution does.
fn solving(step: &StepView) -> impl Iterator<Item = Tool> {
    let entries = step.solutions.iter().take(1).flat_map(|solution| &solution.entries);
    entries.filter_map(|entry| match &entry.action {
        Action::Verb(Verb::Add(_)) => Some(Tool::AddMachine),
        Action::Verb(verb) => verb.typed(locale::Language::default()).map(|_| Tool::Faults),
        Action::Command { text, .. } => {
            let words: Vec<String> = text.split_whitespace().map(str::to_owned).collect();
            terminal::is_fault(&words).then_some(Tool::Faults)
        }
        Action::Answer { .. } => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(name: &str, page: usize) -> Tools {
        let (file, text) = course::lesson(name).unwrap();
        let view = lesson::Lesson::parse(file, text).unwrap().view();
        let mut tools = Tools::default();
        tools.follow(Some(&LessonShown { view, page, ..LessonShown::default() }));
        tools
    }

    #[test]
    fn a_tool_comes_with_the_step_that_uses_it() {
        assert_eq!(at("visita-guiada", 0), Tools::default());
        assert!(at("visita-guiada", 4).has(Tool::Faults));
        assert!(!at("de-um-para-tres-gerentes", 0).has(Tool::AddMachine));
        assert!(at("de-um-para-tres-gerentes", 9).has(Tool::AddMachine));
        assert!(at("conexao-nao-segura", 9).has(Tool::View(Mode::Files)));
        let mut free = Tools::default();
        free.follow(None);
        assert!(free.has(Tool::Models) && !at("conexao-nao-segura", 9).has(Tool::Models));
    }
}
