//! Work in the browser's storage and its database, and work whose replay ends otherwise.

use super::mounted::{count, open, press, read, reload, run, see};
use super::ordered::Lab;
use super::{eventually, small_storage, start_afresh};
use crate::storage::{self, Found, Journal, Open, Save, Seat, Slot};
use lesson::work::{Build, Head, TimedInput, UserInput, Work};
use terminal::{Key, WorkbenchInput};
use wasm_bindgen_test::wasm_bindgen_test;
use wire::ToWorker;

/// A work of so many inputs, kept in a slot.
async fn kept(inputs: u64) -> (Slot, Open, Work) {
    start_afresh().await;
    let inputs = (0..inputs).map(|at| TimedInput {
        at,
        input: UserInput::Hint,
        bindings: None,
        continues: false,
    });
    let head = Head { text: Some(LESSON.into()), ..Head::default() };
    let work = Work::new("x.md", head, inputs.collect(), 0, 0);
    let lab = Open::new_attempt(Seat::present(), work.clone());
    (lab.slot().clone(), lab, work)
}

fn item(key: &str) -> Option<String> {
    small_storage().get_item(key).unwrap()
}

#[wasm_bindgen_test]
async fn a_long_work_moves_to_the_database_and_comes_back_without_what_was_undone() {
    let (slot, mut lab, work) = kept(150).await;
    assert!(eventually(|| item("enxame.1/x.md/1").is_none()).await, "a whole piece has not moved");
    assert!(item("enxame.1/x.md/2").is_some());
    assert_eq!(Journal::of(&slot).peek().await.unwrap().inputs, work.inputs);

    lab.keep_reached(150, 1, String::new());
    lab.keep_inputs(work.inputs[..70].to_vec(), 70, 1);
    let undone = Journal::of(&slot).peek().await.unwrap();
    assert_eq!((undone.inputs.as_slice(), undone.passed), (&work.inputs[..70], Some(1)));
}

#[wasm_bindgen_test]
async fn only_the_page_that_opened_a_lab_last_writes_into_it() {
    let (slot, mut first, work) = kept(3).await;
    let found = Journal::of(&slot).load(&storage::pieces(&slot).await);
    assert!(matches!(found, Found::Lab(_)), "{found:?}");
    first.keep_act(work.inputs[2].clone());
    assert_eq!(first.journal.state(), Save::Elsewhere);
    assert_eq!(Journal::of(&slot).peek().await.unwrap().inputs, work.inputs);
}

#[wasm_bindgen_test]
async fn a_damaged_work_is_set_aside_and_not_deleted() {
    let (slot, mut lab, _) = kept(3).await;
    small_storage().set_item("enxame.1/x.md/0", "[{half").unwrap();
    assert!(matches!(lab.journal.load(&storage::pieces(&slot).await), Found::Corrupt(_)));
    assert!(item("enxame.1/x.md/aside").unwrap().ends_with("[{half"));
    assert!(!storage::is_kept(&slot));
}

#[wasm_bindgen_test]
async fn a_new_work_names_its_build_and_outlasts_a_reload() {
    open("?cluster=1 machine").await;
    let printed = run("docker volume create").await;
    reload().await;
    read(".block", &printed).await;
    let head = Journal::of(&storage::last_open().unwrap()).head().unwrap();
    assert_eq!(head.build, Some(Build::this()));
}

/// Other acts are not counted, because a terminal may be resized at any moment.
async fn kept_commands(slot: &Slot) -> usize {
    let work = Journal::of(slot).peek().await.unwrap();
    work.inputs.iter().filter(|act| act.input.runs()).count()
}

#[wasm_bindgen_test]
async fn a_line_that_was_undone_leaves_the_kept_work() {
    open("?cluster=1 machine").await;
    run("docker volume create first").await;
    run("docker volume create second").await;
    let slot = storage::last_open().unwrap();
    assert_eq!(kept_commands(&slot).await, 2);
    let blocks = count(".block");
    press("[data-undo]:enabled").await;
    assert!(eventually(|| count(".block") < blocks).await, "the line is still in the terminal");
    assert_eq!(kept_commands(&slot).await, 1);
}

const LESSON: &str = "---\nid: x\ntitle: X\ncluster: 1 machine\nseed: 1\n---\n\
    ## A\nA.\n```check\nstep a\nvolume va exists\n```\n\
    ```solution\nroot@node1 $ docker volume create va\n```\n\
    ## B\nB.\n```check\nstep b\nvolume vb exists\n```\n\
    ```solution\nroot@node1 $ docker volume create vb\n```\n";

/// A work at its second step, with a file from nano. Its first line made that file and passed the
/// first step, and is now refused, as it could be after a correction of the model.
async fn outdated_work() -> Work {
    let head = Head { text: Some(LESSON.into()), ..Head::default() };
    let mut lab = Lab::start(Work::new("x.md", head, Vec::new(), 0, 0)).await;
    lab.output("node1", "docker volume create va && echo volume > notas").await;
    lab.types("node1", "nano notas\n").await;
    lab.order(ToWorker::Advance(1_000_000)).await;
    lab.types("node1", "meu ").await;
    for key in [Key::Ctrl('o'), Key::Enter, Key::Ctrl('x')] {
        lab.order(ToWorker::Input(WorkbenchInput::Key { machine: "node1".into(), key })).await;
    }
    Work::from_text(&lab.work.to_text().replace("create va &&", "create --once va &&")).unwrap()
}

#[wasm_bindgen_test]
async fn a_work_whose_first_step_now_fails_opens_at_its_step_with_its_file() {
    open(&outdated_work().await.to_link()).await;
    read("[data-notice]", "do passo em que parou").await;
    see("[aria-current][data-step=b]").await;
    assert_eq!(count("[data-undo]:enabled"), 0, "undo would take the steps away again");
    assert!(run("cat notas").await.contains("meu volume"));

    reload().await;
    read(".block", "meu volume").await;
    run("docker volume create vb").await;
    see("[data-step=b][data-step-state=passed]").await;
    assert_eq!(count("[data-notice]"), 0);
}
