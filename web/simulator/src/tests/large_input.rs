//! Long lines and long pastes cost one input, a question or a refusal.

use super::Page;
use api::Release;
use lesson::Work;
use lesson::work::{Head, TimedInput, UserInput};
use terminal::{LineEdit, MAX_LINE_CHARACTERS, WorkbenchInput};
use wire::{FromWorker, Notice, ToWorker};

fn free_lab(inputs: Vec<TimedInput>) -> Page {
    Page::of(&Work::new("", Head::free(1, (0, 1), Release::NEWEST), inputs, 0, 0))
}

fn text(text: &str) -> WorkbenchInput {
    WorkbenchInput::Text { machine: "node1".into(), text: text.into() }
}

fn edit(deleted: u32, text: &str) -> WorkbenchInput {
    let edit = LineEdit { deleted, text: text.into(), ..LineEdit::default() };
    WorkbenchInput::Edit { machine: "node1".into(), edit }
}

impl Page {
    fn notice_after(&mut self, input: WorkbenchInput) -> Option<Notice> {
        let notice = |news| if let FromWorker::Notice(notice) = news { Some(notice) } else { None };
        self.give(ToWorker::Input(input)).into_iter().find_map(notice)
    }

    fn line(&self) -> &str {
        &self.worker.lab.workbench().terminal("node1").unwrap().line
    }
}

#[test]
fn deleting_a_long_selection_is_one_small_act() {
    let mut page = free_lab(Vec::new());
    page.notice_after(text(&format!("echo {}", "x".repeat(100_000))));
    page.notice_after(edit(100_000, "oi"));
    assert_eq!((page.line(), page.stored.inputs.len()), ("echo oi", 2));
    assert!(serde_json::to_string(&page.stored.inputs[1]).unwrap().len() < 200);
    page.open(&Work::from_link(&page.stored.to_link()).unwrap());
    assert_eq!(page.line(), "echo oi");
}

#[test]
fn only_new_input_is_refused_for_the_length_of_its_line() {
    let longest = "é".repeat(MAX_LINE_CHARACTERS);
    let mut page = free_lab(Vec::new());
    assert_eq!(page.notice_after(text(&longest)), None);
    for input in [text("x"), edit(1, "xx"), text(&format!("\n{longest}x\n"))] {
        assert!(matches!(page.notice_after(input), Some(Notice::Plain(_))));
    }
    assert_eq!((page.line(), page.stored.inputs.len()), (&*longest, 1));

    let input = UserInput::Workbench(text(&format!("{longest}xx")));
    let mut page = free_lab(vec![TimedInput { at: 0, input, bindings: None, continues: false }]);
    assert_eq!(page.notice_after(edit(1, "")), None);
    assert_eq!(page.line(), format!("{longest}x"));
}

#[test]
fn a_paste_of_many_commands_runs_only_when_it_is_confirmed() {
    let paste = "echo x >> log\r\n".repeat(101);
    let mut page = free_lab(Vec::new());
    let asked = Notice::LongPaste { machine: "node1".into(), text: paste.clone() };
    assert_eq!(page.notice_after(text(&paste)), Some(asked));
    assert_eq!(page.stored.inputs, []);
    page.give(ToWorker::ConfirmedPaste(text(&paste)));
    page.wait(1);
    let log = terminal::MachineFile { machine: "node1".into(), path: "/root/log".into() };
    assert_eq!(page.worker.lab.workbench().file_text(&log), Some("x\n".repeat(101)));
}

#[test]
fn the_lines_of_a_file_are_no_commands() {
    let lines = "a: 1\n".repeat(150);
    for pastes in [
        vec!["true\n\n".repeat(100)],
        vec![format!("cat > f <<EOF\n{lines}EOF\n")],
        vec!["cat > f <<EOF\n".to_owned(), lines.clone()],
        vec!["cat > f\n".to_owned(), lines.clone()],
        vec!["nano f\n".to_owned(), lines.clone()],
    ] {
        let mut page = free_lab(Vec::new());
        for paste in &pastes {
            assert_eq!(page.notice_after(text(paste)), None, "{:?}", pastes[0].lines().next());
            page.wait(1);
        }
        assert_eq!(page.stored.inputs.len(), pastes.len());
    }
}
