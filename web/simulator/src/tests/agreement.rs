//! A learner makes random moves in a lesson, in the page and in `enxame play` by turns. Wherever
//! the work stands, the worker, `enxame play` and the grade reach the same workbench and the same
//! steps.

use super::{Page, begun};
use grading::Class;
use lesson::playthrough::replay::{lesson_of, replay};
use lesson::script::transcript::{Action, Transcript, Verb};
use lesson::work::{Student, seen};
use lesson::{Next, Playthrough, Script, Work};
use std::fs;
use std::path::Path;
use terminal::WorkbenchInput;
use wire::{Form, ToWorker};

const ROUNDS: usize = 2;
const MOVES_IN_THE_PAGE: usize = 6;

/// What may be typed in any lesson.
const STRAY_LINES: [&str; 6] = [
    "docker ps",
    "docker servic ls",
    "docker service create -d --name extra alpine sleep 1d",
    "echo $RANDOM > extra.txt",
    "curl -s -m 2 localhost:8080",
    "dica",
];

struct Learner {
    page: Page,
    dice: u64,
}

impl Learner {
    fn roll(&mut self, sides: usize) -> usize {
        self.dice = support::fnv(&self.dice.to_le_bytes());
        usize::try_from(self.dice >> 32).unwrap() % sides
    }

    const fn playthrough(&self) -> &Playthrough {
        self.page.worker.lab.playthrough()
    }

    fn any_machine(&mut self) -> String {
        let place = self.roll(self.playthrough().workbench().view().machines.len());
        self.playthrough().workbench().view().machines[place].name.clone()
    }

    /// A solution, a wrong way, a stray line, a fault or a wait.
    fn any_actions(&mut self) -> Vec<Action> {
        let step = self.playthrough().player().step().cloned().unwrap_or_default();
        let machine = self.any_machine();
        match self.roll(10) {
            0..5 => actions_of(step.solutions.first()),
            5 => actions_of(step.wrong.first()),
            6 | 7 => {
                let text = STRAY_LINES[self.roll(STRAY_LINES.len())].into();
                vec![Action::Command { machine, text }]
            }
            8 => [Verb::Cut(machine.clone()), Verb::Wait { ms: 9_000 }, Verb::Heal(machine)]
                .map(Action::Verb)
                .into(),
            _ => vec![Action::Verb(Verb::Wait { ms: 1 + self.roll(20_000) as u64 })],
        }
    }

    fn move_in_the_page(&mut self) {
        let now = self.playthrough().now();
        let orders = match self.roll(15) {
            0 => vec![ToWorker::Undo],
            1 => vec![ToWorker::Undo, ToWorker::Undo, ToWorker::Redo],
            2 => vec![ToWorker::StepStart],
            3 => vec![ToWorker::Choose(0)],
            4 => {
                vec![ToWorker::Travel(now.before_us(self.roll(30_000_000) as u64)), ToWorker::Hint]
            }
            5 => return self.reload(),
            6 => return self.go_back(),
            _ => return self.any_actions().into_iter().for_each(|action| self.carry_out(action)),
        };
        for order in orders {
            self.page.give(order);
        }
    }

    fn go_back(&mut self) {
        self.page.give(ToWorker::Solution);
        self.page.let_search();
        self.page.give(ToWorker::GoBack);
        self.page.give(ToWorker::RecoverFiles);
    }

    fn reload(&mut self) {
        let before = self.playthrough().clone();
        self.page = Page::of(&self.page.stored);
        assert_eq!(self.playthrough().inputs(), before.inputs());
        assert_eq!(self.playthrough().passed_at(), before.passed_at());
        assert_eq!(self.playthrough().record(), before.record());
    }

    /// Gives the orders of an action, with pictures of uneven length.
    fn carry_out(&mut self, action: Action) {
        let mut script = Script::of(action);
        loop {
            let picture_us = 1 + self.roll(900_000) as u64;
            match script.next(self.playthrough().workbench(), Some(self.playthrough().player())) {
                Next::Input(WorkbenchInput::Line { machine, line }) if !line.contains('\n') => {
                    self.page.enter(&machine, &line)
                }
                Next::Input(input) => self.page.give(ToWorker::Input(input)),
                Next::Answer { id, .. } if !self.is_asked(&id) => continue,
                Next::Answer { id, value } => self.page.give(ToWorker::Answer { id, value }),
                Next::Event => self.page.give(ToWorker::Advance(picture_us)),
                Next::Done => return,
            };
        }
    }

    /// The page has fields only for the questions of the open step.
    fn is_asked(&self, id: &str) -> bool {
        let step = self.playthrough().player().step();
        step.is_some_and(|step| step.asks.iter().any(|ask| ask.id == id))
    }

    fn any_piped_lines(&mut self) -> String {
        let mut lines = String::new();
        for _ in 0..2 {
            for action in self.any_actions() {
                lines += &match action {
                    Action::Command { machine, text } => format!("root@{machine} $ {text}\n"),
                    Action::Answer { id, value } => format!("answer {id} = {value}\n"),
                    Action::Verb(verb) => verb.written() + "\n",
                };
            }
            lines += ["", "", "undo\n", "undo\nundo\nredo\n"][self.roll(4)];
        }
        lines
    }

    /// The open lab is the one to which a replay of its work leads, and has the grade's steps.
    fn agreed_work(&mut self) -> Work {
        self.page.give(ToWorker::Share(Form::File));
        let work = self.page.worker.lab.work();
        let open = self.playthrough();
        assert_eq!(self.page.stored.inputs, work.inputs);
        let played = replay(&work, &lesson_of(&work, &|_| None).unwrap(), &mut |_, _| {}).unwrap();
        assert_eq!(played.passed_at, open.passed_at());
        assert!(played.workbench == *open.workbench(), "the replay has another desk");
        assert_eq!(played.player.messages(), open.player().messages());
        work
    }
}

fn actions_of(way: Option<&Transcript>) -> Vec<Action> {
    way.iter().flat_map(|way| &way.entries).map(|entry| entry.action.clone()).collect()
}

/// The work as `enxame play --save` leaves it after these lines.
fn piped(work: &Work, lines: &str) -> Work {
    let save = std::env::temp_dir().join(format!("enxame-agreement-{}.json", std::process::id()));
    fs::write(&save, work.to_text()).unwrap();
    let (file, nobody) = (Path::new(&work.lesson), Student::default());
    runner::play::lesson_from_lines(&mut vec![], &mut lines.as_bytes(), file, Some(&save), nobody)
        .unwrap();
    let saved = Work::from_text(&fs::read_to_string(&save).unwrap()).unwrap();
    fs::remove_file(save).unwrap();
    saved
}

/// The steps that the grade counts. A grade remarks on another workbench, and on other steps.
fn graded(work: &Work) -> usize {
    let mut class = Class::default();
    class.add("work.json", Ok(work.to_text().as_bytes()));
    let graded =
        class.report(&|file| course::text(file).map(str::to_owned)).rows.remove(0).graded.unwrap();
    assert_eq!(graded.remarks, []);
    graded.passed()
}

fn play(file: &str, seed: u64) {
    println!("{file} with the seed {seed}");
    let mut learner = Learner { page: Page::of(&begun(file, seed)), dice: seed };
    for _ in 0..ROUNDS {
        for _ in 0..MOVES_IN_THE_PAGE {
            learner.move_in_the_page();
        }
        let saved = piped(&learner.agreed_work(), &learner.any_piped_lines());
        learner.page = Page::of(&saved);
        assert_eq!(learner.playthrough().inputs(), saved.inputs);
        assert_eq!(seen(learner.playthrough().workbench()), saved.seen);
        assert_eq!(learner.page.worker.lab.work().passed, saved.passed);
    }
    let passed = graded(&learner.page.worker.lab.work());
    assert_eq!(passed, learner.playthrough().player().current());
    println!("{passed} steps have passed");
}

#[test]
fn the_worker_the_terminal_and_the_grade_agree() {
    let lessons = course::lessons().map(|(file, _)| file);
    for file in test_support::sweep::named(2, lessons, |file| file) {
        play(
            file,
            (support::fnv(file.as_bytes()) >> 32) + test_support::sweep::Sweep::asked().seed as u64,
        );
    }
}
