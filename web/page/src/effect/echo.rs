//! Shows in the prompts what was typed and has not been answered, so that typing never waits.
//!
//! The keys go into the line editor that the workbench uses. What a line leads to is not guessed:
//! an entered one stands there as a command that runs. The workbench gets every key and has the
//! last word.

use support::Rc;
use terminal::sh::{Edited, Editor};
use terminal::{Block, Key, TerminalView, WorkbenchInput};
use wire::{Frame, ToWorker};

/// Adds the effect of these orders on the prompts to a picture.
pub(super) fn apply(frame: &mut Frame, orders: &[&ToWorker]) {
    for place in 0..frame.terminals.len() {
        let (machine, view) = &frame.terminals[place];
        if view.raw || view.off || view.searches() || frame.hiding.contains(machine) {
            // What a key does there is for a program to say, or must not be seen.
            continue;
        }
        let mut seat = None;
        let inputs = orders.iter().filter_map(|order| order.input());
        for input in inputs.filter(|input| typed_at(input) == Some(machine)) {
            seat.get_or_insert_with(|| Seat::of(view)).input(input);
        }
        if let Some(Seat { view, .. }) = seat {
            Rc::make_mut(&mut frame.terminals)[place].1 = Rc::new(view);
        }
    }
}

/// Whether a person waits for more of an order than [`apply`] shows.
pub(super) fn asks(order: &ToWorker) -> bool {
    let Some(input) = order.input() else {
        let unasked = matches!(
            order,
            ToWorker::Why(_) | ToWorker::Open(None) | ToWorker::TurnPage | ToWorker::Language(_)
        );
        return !(unasked || order.is_routine() || matches!(order, ToWorker::Start { .. }));
    };
    let edits = matches!(input, WorkbenchInput::Insert { .. } | WorkbenchInput::Resize { .. })
        || matches!(input, WorkbenchInput::Edit { .. })
        || matches!(input, WorkbenchInput::Key { key, .. } if !matches!(key, Key::Enter | Key::Tab))
        || matches!(input, WorkbenchInput::Text { text, .. } if !text.contains('\n'));
    !edits
}

/// The machine at whose prompt an input edits.
fn typed_at(input: &WorkbenchInput) -> Option<&String> {
    let (WorkbenchInput::Key { machine, .. }
    | WorkbenchInput::Text { machine, .. }
    | WorkbenchInput::Insert { machine, .. }
    | WorkbenchInput::Edit { machine, .. }
    | WorkbenchInput::Interrupt { machine }) = input
    else {
        return None;
    };
    Some(machine)
}

/// One terminal.
struct Seat {
    view: TerminalView,
    editor: Editor,
    /// Only the workbench knows what the line is now. Until the line ends, what is typed is not
    /// shown.
    unknown: bool,
}

impl Seat {
    fn of(view: &TerminalView) -> Self {
        let mut editor = Editor::default();
        editor.set(&view.line);
        for _ in view.cursor as usize..view.line.chars().count() {
            editor.key(Key::Left);
        }
        Self { view: view.clone(), editor, unknown: false }
    }

    fn input(&mut self, input: &WorkbenchInput) {
        if let WorkbenchInput::Key { key, .. } = input {
            self.key(*key);
        } else if let WorkbenchInput::Text { text, .. } = input {
            self.text(text);
        } else if let WorkbenchInput::Insert { text, .. } = input {
            self.editor.set(text);
        } else if let WorkbenchInput::Edit { edit, .. } = input {
            if !self.unknown {
                self.editor.apply(edit);
            }
        } else {
            self.key(Key::Ctrl('c'));
        }
        (self.view.line, self.view.cursor) = (self.editor.line(), self.editor.cursor());
        self.view.revision += 1;
    }

    fn key(&mut self, key: Key) {
        // The workbench has the history, the names to complete, and what was cut or changed before.
        let recalls = matches!(key, Key::Ctrl('p' | 'n' | 'r' | 'y' | '_') | Key::Alt('.'));
        if matches!(key, Key::Up | Key::Down | Key::Tab) || recalls {
            self.unknown = true;
        } else if !self.unknown {
            if let Edited::Enter(line) = self.editor.key(key) {
                self.entered(line);
            }
        } else if matches!(key, Key::Enter | Key::Ctrl('c')) {
            self.unknown = false;
            self.editor.set("");
            self.view.busy |= key == Key::Enter;
        }
    }

    fn text(&mut self, text: &str) {
        for (k, piece) in text.split('\n').enumerate() {
            if k > 0 {
                self.key(Key::Enter);
            }
            if !self.unknown {
                self.editor.insert(&piece.replace('\t', " "));
            }
        }
    }

    /// The first line runs, and the others are typed ahead.
    fn entered(&mut self, command: String) {
        let view = &mut self.view;
        if view.busy || command.trim().is_empty() {
            return;
        }
        let id = view.blocks.last().map_or(1, |block| block.id + 1);
        let mut prompt = std::mem::take(&mut view.prompt);
        if prompt.is_empty() {
            // The preview of kept work has no prompt, because its folder is not known.
            prompt.extend(TerminalView::fresh("", "").prompt.pop());
        }
        view.blocks.push(Rc::new(Block { id, prompt, command, ..Block::default() }));
        view.busy = true;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use terminal::Workbench;

    fn key(key: Key) -> WorkbenchInput {
        WorkbenchInput::Key { machine: "node1".into(), key }
    }

    fn text(text: &str) -> WorkbenchInput {
        WorkbenchInput::Text { machine: "node1".into(), text: text.into() }
    }

    fn workbench() -> Workbench {
        Workbench::new(lab::LabConfig::with_names(1, ["node1"]))
    }

    fn echoed(workbench: &Workbench, inputs: &[WorkbenchInput]) -> Rc<TerminalView> {
        let view = Rc::new(workbench.terminal("node1").unwrap().clone());
        let terminals = Rc::new(vec![("node1".into(), view)]);
        let hiding = workbench.hides_input("node1").then(|| "node1".into()).into_iter().collect();
        let mut frame = Frame { terminals, hiding, ..Frame::default() };
        let orders: Vec<ToWorker> = inputs.iter().cloned().map(ToWorker::Input).collect();
        apply(&mut frame, &orders.iter().collect::<Vec<_>>());
        frame.terminals[0].1.clone()
    }

    #[test]
    fn the_echo_is_what_the_workbench_then_shows_from_wherever_it_begins() {
        let inputs = [
            text("sleep 9z"),
            key(Key::Left),
            key(Key::Delete),
            WorkbenchInput::Edit {
                machine: "node1".into(),
                edit: terminal::LineEdit {
                    move_before: 0,
                    deleted: 1,
                    text: "8 ".into(),
                    move_after: -1,
                },
            },
            text(" #é\ta"),
            key(Key::Enter),
            text("ls"),
        ];
        for answered in 0..inputs.len() {
            for typed in answered..=inputs.len() {
                let mut workbench = workbench();
                inputs[..answered].iter().for_each(|input| workbench.input(input.clone()));
                let echo = echoed(&workbench, &inputs[answered..typed]);
                inputs[answered..typed].iter().for_each(|input| workbench.input(input.clone()));
                let shown = |view: &TerminalView| {
                    let last = view.blocks.last().map(|it| (it.id, it.command.clone()));
                    (view.line.clone(), view.cursor, view.prompt.clone(), view.busy, last)
                };
                assert_eq!(shown(&echo), shown(workbench.terminal("node1").unwrap()));
            }
        }
    }

    #[test]
    fn after_tab_the_line_is_the_workbenches_until_it_ends() {
        let inputs = [text("docker se"), key(Key::Tab), text("ls"), key(Key::Enter)];
        assert_eq!(echoed(&workbench(), &inputs[..3]).line, "docker se");
        let entered = echoed(&workbench(), &inputs);
        assert!(entered.blocks.is_empty(), "a line that is not known was shown");
        assert!(entered.line.is_empty());
    }

    #[test]
    fn a_password_is_not_echoed() {
        let mut workbench = workbench();
        workbench.input(text("docker login -u ana\n"));
        workbench.advance(2_000_000);
        assert!(workbench.screen("node1").contains("Password:"));
        assert_eq!(echoed(&workbench, &[text("segredo")]).line, "");
    }

    #[test]
    fn only_what_cannot_be_seen_yet_is_said_to_wait() {
        let quiet =
            [ToWorker::Input(text("docker")), ToWorker::Input(key(Key::Left)), ToWorker::Why(None)];
        assert!(!quiet.iter().any(asks));
        let fault = WorkbenchInput::Fault(lab::Fault::RegistryOff);
        let inputs =
            [text("docker ps\n"), key(Key::Enter), key(Key::Tab), fault].map(ToWorker::Input);
        assert!(inputs.iter().chain(&[ToWorker::Hint, ToWorker::Undo]).all(asks));
    }
}
