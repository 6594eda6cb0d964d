//! The course's openings: what somebody new is likely to do first. `cargo xtask dist` plays them,
//! and the functions that they run come to a browser before the others.

use super::{hear, host};
use crate::lessons;
use crate::wire::Order;
use lesson::Work;
use lesson::work::Head;
use locale::Tongue;
use shell::{DeskInput, Key};

/// What people type first in a free lab with a swarm.
const IN_A_SWARM: [&str; 9] = [
    "docker node ls",
    "docker service ls",
    "docker service inspect --pretty web",
    "docker service create --name web --replicas 3 -p 80:80 nginx",
    "docker service ps web",
    "docker service inspect --pretty web",
    "docker ps",
    "curl localhost",
    "docker nodes",
];

/// What people type first on a single machine. Each line is an opening of its own.
const ALONE: [&str; 6] = [
    "docker swarm init",
    "docker version",
    "docker info",
    "docker",
    "docker run hello-world",
    "ls",
];

/// Plays the opening of a number, if there is one. The first one is never cut.
pub fn rehearse(number: usize) -> bool {
    give(&Order::Language(Tongue::default()));
    let Some(number) = number.checked_sub(1) else {
        start("", Some((3, 5)));
        IN_A_SWARM.into_iter().for_each(run);
        start(lessons::LIST[0].file, None);
        run(IN_A_SWARM[0]);
        return true;
    };
    if let Some(line) = ALONE.get(number) {
        start("", Some((0, 1)));
        run(line);
        return true;
    }
    let number = number - ALONE.len();
    let Some(lesson) = lessons::LIST.get(number / 2) else { return false };
    start(lesson.file, None);
    // Somebody looks around first, and somebody else does what the first step asks for.
    if number.is_multiple_of(2) {
        run(IN_A_SWARM[0]);
    } else {
        give(&Order::ShowMe);
        pass(100);
    }
    true
}

fn give(order: &Order) {
    hear(&order.to_bytes());
}

fn start(file: &str, free: Option<(u32, u32)>) {
    let text = host::file(&["lessons/", file].concat());
    let head = Head { seed: share::fnv(file.as_bytes()), text, free, ..Head::default() };
    give(&Order::Start { work: Work::new(file, head, Vec::new(), 0, 0), foreign: false });
    give(&Order::Input(DeskInput::Resize { machine: "node1".into(), columns: 100, rows: 20 }));
    pass(5);
}

/// Types a line as a person does, with a slip and its correction, and waits for its answer.
fn run(line: &str) {
    let machine = || "node1".to_owned();
    let press = |key| give(&Order::Input(DeskInput::Key { machine: machine(), key }));
    give(&Order::Input(DeskInput::Insert { machine: machine(), text: line.into() }));
    [Key::Escape, Key::Up, Key::Left, Key::End, Key::Ctrl('u')].into_iter().for_each(press);
    give(&Order::Input(DeskInput::Text { machine: machine(), text: [line, "x"].concat() }));
    [Key::Backspace, Key::Enter].into_iter().for_each(press);
    pass(50);
}

/// Lets the time of so many slow pictures pass.
fn pass(pictures: u32) {
    (0..pictures).for_each(|_| give(&Order::Auto(100)));
}
