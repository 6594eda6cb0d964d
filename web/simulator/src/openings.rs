//! The course's openings: what somebody new is likely to do first. `cargo xtask dist` plays them,
//! and the functions that they run come to a browser before the others.

use super::{RUNNER, hear, host};
use lesson::Work;
use lesson::work::Head;
use locale::Tongue;
use shell::{DeskInput, Key};
use wire::{Order, lessons};

/// How people look around in any lab. `sleep` stands for a command that is still running when the
/// next picture is due, as any command may be, and the last two lines are mistakes.
const LOOKS: [&str; 8] = [
    "sleep 1",
    "docker node ls",
    "docker service ls",
    "docker ps",
    "docker service ps site",
    "docker service inspect --pretty site",
    "docker service inspect --pretty none",
    "docker nodes",
];

/// What people do next in a free lab with a swarm.
const IN_A_SWARM: [&str; 3] = [
    "docker service create --name web --replicas 3 -p 80:80 nginx",
    "docker service ps web",
    "curl localhost",
];

/// What people type first on a single machine. Each line is an opening of its own.
const ALONE: [&str; 5] =
    ["docker swarm init", "docker version", "docker info", "docker images", "ls"];

/// When somebody needs what an opening runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Opening {
    /// For the first answer.
    First,
    /// After reading for a while.
    Later,
}

/// Plays the opening of a number, if there is one. The first one is never cut.
pub(super) fn play(number: usize) -> Option<Opening> {
    give(&Order::Language(Tongue::default()));
    let swarm = Some((3, 5));
    match number {
        0 => {
            // Another language runs functions that Portuguese does not, and needs them as early.
            let entrances = Tongue::ALL.iter().map(|it| (*it, it.file(course::ENTRANCE), None));
            let free_lab = (Tongue::default(), String::new(), swarm);
            for (tongue, file, free) in std::iter::once(free_lab).chain(entrances) {
                give(&Order::Language(tongue));
                start(&file, free);
                // Somebody reads first, and meanwhile the forecast comes to its end.
                pass(100);
                LOOKS.into_iter().for_each(run);
            }
            Some(Opening::First)
        }
        1 => {
            start("", swarm);
            IN_A_SWARM.into_iter().for_each(run);
            Some(Opening::Later)
        }
        _ => match ALONE.get(number - 2) {
            Some(line) => {
                start("", Some((0, 1)));
                run(line);
                Some(Opening::First)
            }
            None => in_a_lesson(number - 2 - ALONE.len()),
        },
    }
}

/// In each lesson somebody looks around first, and somebody else does what the first step asks for.
fn in_a_lesson(number: usize) -> Option<Opening> {
    // Nobody begins with a night on call.
    let mut all = lessons::list().iter().filter(|lesson| !course::is_night(lesson.file));
    start(all.nth(number / 2)?.file, None);
    if number.is_multiple_of(2) {
        LOOKS.into_iter().for_each(run);
        return Some(Opening::First);
    }
    give(&Order::ShowMe);
    pass(100);
    Some(Opening::Later)
}

fn give(order: &Order) {
    hear(&order.to_bytes());
}

/// The lab's first machine, at which everything is typed.
fn machine() -> String {
    RUNNER.with_borrow(|runner| runner.desk.view().machines[0].name.clone())
}

fn start(file: &str, free: Option<(u32, u32)>) {
    let text = host::file(&["lessons/", file].concat());
    let head = Head {
        seed: share::fnv(file.as_bytes()),
        text,
        free,
        docker: api::Release::NEWEST,
        ..Head::default()
    };
    let work = Work::new(&Tongue::of_file(file).0, head, Vec::new(), 0, 0);
    give(&Order::Start { work: work.into(), foreign: false });
    give(&Order::Input(DeskInput::Resize { machine: machine(), columns: 100, rows: 20 }));
}

/// Types a line as a person does, with a slip and its correction, and waits for its answer.
fn run(line: &str) {
    let press = |key| give(&Order::Input(DeskInput::Key { machine: machine(), key }));
    give(&Order::Input(DeskInput::Insert { machine: machine(), text: line.into() }));
    [Key::Escape, Key::Up, Key::Left, Key::End, Key::Ctrl('u')].into_iter().for_each(press);
    for text in [line, "x"] {
        give(&Order::Input(DeskInput::Text { machine: machine(), text: text.into() }));
    }
    [Key::Backspace, Key::Enter].into_iter().for_each(press);
    let is_busy = || RUNNER.with_borrow(|runner| runner.desk.any_busy());
    (0..100).take_while(|_| is_busy()).for_each(|_| pass(1));
    pass(5);
}

/// Lets the time of so many slow pictures pass.
fn pass(pictures: u32) {
    (0..pictures).for_each(|_| give(&Order::Auto(100)));
}
