//! The page's reducer: what follows from what.

use super::*;
use crate::shared::{Menu, Speed};
use crate::teaching::draft::Write;
use lesson::format::edition::{for_students, with_homework};

/// The state after an action, and its effects.
fn after(mut state: State, action: Action) -> (State, Vec<Effect>) {
    let effects = reduce(&mut state, action);
    (state, effects)
}

#[test]
fn a_chosen_speed_replaces_the_labs_own_pace() {
    let mut state = State::default();
    assert_eq!(after(state.clone(), Action::Tick(16)).1, [Effect::Workbench(ToWorker::Auto(16))]);
    state.time.speed = Speed::Times(1);
    assert_eq!(after(state, Action::Tick(16)).1, [Effect::Workbench(ToWorker::Advance(16_000))]);
}

#[test]
fn paused_time_stands_and_a_long_sleep_is_no_jump() {
    let mut state = State::default();
    state.time.paused = true;
    assert!(after(state, Action::Tick(16)).1.is_empty());
    let effects = after(State::default(), Action::Tick(60_000)).1;
    assert_eq!(effects, [Effect::Workbench(ToWorker::Auto(100))]);
}

#[test]
fn time_stands_when_nobody_is_there_and_goes_on_with_any_input() {
    let (mut state, effects) = after(State::default(), Action::Rested(600_000));
    assert!(effects.is_empty() && state.absence.stands());
    assert!(reduce(&mut state, Action::Tick(16)).is_empty());
    reduce(&mut state, Action::Attend);
    assert_eq!(reduce(&mut state, Action::Tick(16)), [Effect::Workbench(ToWorker::Auto(16))]);
}

#[test]
fn choosing_a_speed_ends_a_pause() {
    let mut state = State::default();
    state.time.paused = true;
    let (state, _) = after(state, Action::Page(Intent::Speed(Speed::Times(100))));
    assert!(!state.time.paused);
}

#[test]
fn the_same_menu_again_closes_it() {
    let open = Action::Page(Intent::Menu(Some(Menu::Help)));
    let (state, _) = after(State::default(), open.clone());
    assert_eq!(state.shared.menu, Some(Menu::Help));
    assert_eq!(after(state, open).0.shared.menu, None);
}

#[test]
fn a_solution_opens_and_closes() {
    let solution = || Action::Learn(learning::Action::Solution("a".into()));
    let (state, effects) = after(State::default(), solution());
    assert_eq!(effects, [Effect::Reveal(Part::Solution), Effect::Workbench(ToWorker::Solution)]);
    assert_eq!(state.learning.solved, ["a"]);
    assert!(after(state, solution()).0.learning.solved.is_empty());
}

#[test]
fn a_draft_is_saved_under_its_id_and_tried_at_its_own_machine() {
    let write = |write| Action::Teach(teaching::Action::Write(write));
    let (mut state, text) = (State::default(), test_support::one_step_lesson("redes", "Redes"));
    state.terminal.open = "node2".into();
    reduce(&mut state, write(Write::Text("minha-licao.md".into(), text.clone().into())));
    let saved = reduce(&mut state, write(Write::Download));
    assert_eq!(saved, [Effect::Download { name: "redes.md".into(), text }]);
    reduce(&mut state, write(Write::Try));
    assert_eq!(state.terminal.open, "", "the next frame chooses the step's machine");
}

#[test]
fn the_editor_does_not_open_a_student_edition() {
    let text = for_students(&with_homework(&test_support::one_step_lesson("redes", "Redes"), true));
    let open = Action::Teach(teaching::Action::Write(Write::Text("a.md".into(), text.into())));
    let (state, effects) = after(State::default(), open);
    assert!(state.teaching.draft.is_none() && effects.is_empty());
    assert_eq!(state.shared.notices.len(), 1);
}

#[test]
fn a_download_waits_until_unsaved_text_is_saved_or_given_up() {
    let at = wire::Path { machine: "node1".into(), path: "/root/a.yml".into() };
    let edits = vec![wire::Edit { at, text: "typed".into(), base: 0 }];
    let form = wire::Form::All(Student::default(), wire::Purpose::Leaving);
    let share = Effect::Workbench(ToWorker::Share(form.clone()));
    let (state, _) = after(State::default(), Action::Edit(editing::Action::Kept(edits.clone())));
    let (asked, effects) = after(state, Action::Page(Intent::Share(form.clone())));
    assert!(!effects.contains(&share));
    for (answer, is_shared, unsaved) in [
        (Action::Page(Intent::ShareAsSaved(form.clone())), true, 1),
        (Action::EditsSaved(edits, form.clone()), true, 0),
        (Action::EditsSaved(Vec::new(), form), false, 1),
    ] {
        let (state, effects) = after(asked.clone(), answer);
        assert_eq!(
            (effects.contains(&share), state.shared.notices.is_empty()),
            (is_shared, is_shared)
        );
        assert_eq!(state.editing.unsaved.len(), unsaved);
    }
}

#[test]
fn only_an_order_for_another_lab_closes_what_is_open_and_a_break_keeps_the_terminal() {
    let left = |order: LabCommand| {
        let mut state = State::default();
        (state.terminal.open, state.time.paused) = ("node2".into(), true);
        assert_eq!(reduce(&mut state, Action::labs(order.clone()))[0], Effect::Labs(order));
        (state.terminal.open, state.time.paused)
    };
    assert_eq!(left(LabCommand::Restart), (String::new(), false));
    assert_eq!(left(LabCommand::BreakOff), ("node2".into(), false));
    assert_eq!(left(LabCommand::KeepHere), ("node2".into(), true));
}

#[test]
fn a_success_expires_and_a_failure_stays() {
    let offer = |has_failed| Notice::from(wire::Notice::Offer { text: "x".into(), has_failed });
    let put = Notice::files(wire::files::Told::Put("node1".into(), "a".into()));
    let (state, _) = after(State::default(), Action::Notice(put));
    let (state, _) = after(state, Action::Notice(offer(false)));
    assert_eq!(state.shared.notices, [offer(false)]);
    let (state, effects) = after(state, Action::ExpireNotices);
    assert!(state.shared.notices.is_empty() && effects.is_empty());
    let (state, _) = after(state, Action::Notice(offer(true)));
    assert_eq!(after(state, Action::ExpireNotices).0.shared.notices, [offer(true)]);
}

#[test]
fn a_trials_notice_and_clock_stay_in_its_lab() {
    let replay = wire::rehearsing::Told::Replay("x".into(), Default::default());
    let (state, _) = after(State::default(), Action::Rehearse(rehearsing::Action::Heard(replay)));
    assert_eq!(state.shared.notices, [Notice::Trial("x".into())]);
    assert!(state.time.is_shown(&state.shared));
    let (state, _) = after(state, Action::labs(LabCommand::FreeLab));
    assert!(state.shared.notices.is_empty() && !state.time.is_shown(&state.shared));
}
