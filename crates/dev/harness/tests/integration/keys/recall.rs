//! A recalled command is the one that was run.

use super::{MACHINE, press, view, workbench};
use lesson::Lesson;
use lesson::script::transcript::Action;
use std::collections::BTreeSet;
use terminal::{Workbench, WorkbenchInput};

fn paste(workbench: &mut Workbench, command: &str) {
    workbench.input(WorkbenchInput::Text { machine: MACHINE.into(), text: format!("{command}\n") });
}

/// Copies of a workbench that have run a command again: after ↑, after Ctrl+R and after a tap.
fn run_again(workbench: &Workbench, command: &str) -> [Workbench; 3] {
    let mut copies = [workbench.clone(), workbench.clone(), workbench.clone()];
    let [arrow, search, tap] = &mut copies;
    press(arrow, "<Up>");
    press(search, &format!("<Ctrl-R>{}", command.chars().next().unwrap()));
    tap.input(WorkbenchInput::Insert { machine: MACHINE.into(), text: command.into() });
    for copy in &mut copies {
        assert_eq!(view(copy).line, command);
        press(copy, "<Enter>");
        let new = view(copy).blocks.get(view(workbench).blocks.len());
        assert_eq!(new.map(|block| block.command.as_str()), Some(command));
    }
    copies
}

/// Bash 5.2 printed these texts, both times.
#[test]
fn a_command_of_several_lines_prints_the_same_again() {
    for (command, printed) in [
        ("echo a \\\n  b", "a b"),
        ("cat <<E\nx!y\nE", "x!y"),
        ("for i in 1; do\necho $i\ndone", "1"),
        ("echo \"a!\nb\"", "a!\nb"),
    ] {
        let mut workbench = workbench();
        paste(&mut workbench, command);
        workbench.advance(api::SECOND_US);
        assert_eq!(workbench.screen(MACHINE), printed);
        for mut again in run_again(&workbench, command) {
            again.advance(api::SECOND_US);
            assert_eq!(again.screen(MACHINE), printed);
        }
    }
}

fn commands_of_solutions() -> BTreeSet<String> {
    let mut commands = BTreeSet::new();
    for (file, text) in course::lessons() {
        let lesson = Lesson::parse(file, text).unwrap().for_seed(1);
        let solutions = lesson.steps.iter().flat_map(|step| &step.solutions);
        for entry in solutions.flat_map(|solution| &solution.entries) {
            if let Action::Command { text, .. } = &entry.action {
                commands.insert(text.clone());
            }
        }
    }
    commands
}

#[test]
fn any_command_of_a_solution_is_recalled_as_it_was_run() {
    let (long, short): (Vec<_>, Vec<_>) =
        commands_of_solutions().into_iter().partition(|command| command.contains('\n'));
    println!("{} commands of several lines, {} of one", long.len(), short.len());
    let fresh = workbench();
    for command in
        [test_support::sweep::sample(20, long), test_support::sweep::sample(20, short)].concat()
    {
        let mut workbench = fresh.clone();
        paste(&mut workbench, &command);
        // The command may still run, or may have turned its machine off.
        workbench.input(WorkbenchInput::Fault(lab::Fault::PowerOn(MACHINE.into())));
        workbench.hang_up(MACHINE);
        run_again(&workbench, &command);
    }
}
