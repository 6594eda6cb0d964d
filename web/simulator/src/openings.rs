//! The course's openings: what somebody new is likely to do first. `cargo xtask dist` plays them,
//! and the functions that they run come to a browser before the others.
//!
//! They are everyday commands in each language, each lesson's start and first step, four draws of
//! each incident, and every command of the client. The clock is made up, so the same source gives
//! the same parts. Commands are played again with a slow clock, because a slow processor runs other
//! code. An edit of a lesson may change the parts, which browsers then fetch again.

use super::{WORKER, hear, host};
use api::Release;
use docker::Coverage;
use lesson::Work;
use lesson::format::attached::attach;
use lesson::work::Head;
use locale::Language;
use terminal::{Key, WorkbenchInput};
use web_common::{lessons, steps};
use wire::ToWorker;

/// The first lesson begins with it, and so do most people in a free lab.
const FIRST_COMMAND: &str = "docker node ls";

/// How people look around in any lab. `sleep` stands for a command that is still running when the
/// next picture is due, as any command may be. In most labs the last line is a mistake.
const LOOKS: [&str; 5] =
    ["sleep 1", FIRST_COMMAND, "docker service ls", "docker ps", "docker service ps site"];

/// An incident's seed chooses values such as its images, and another image runs other code.
const INCIDENT_SEEDS: [u64; 3] = [1, 2, 3];

/// The managers and the machines of two free labs.
const SWARM: Option<(u32, u32)> = Some((3, 5));
const ALONE: Option<(u32, u32)> = Some((0, 1));

/// Beginnings that the client's table of commands does not give. The second one has mistakes.
const OTHERS: [&[&str]; 9] = [
    &["docker swarm init"],
    &["docker nodes", "docker service inspect none", "docker ps --none", "docker run"],
    &["docker", "docker --version", "docker service", "docker service create --help"],
    &["docker version", "docker info", "docker images", "ls"],
    &["docker node ls --format '{{json .}}' --filter role=manager"],
    &["docker run hello-world"],
    &["docker run --rm -it alpine sh"],
    &["docker compose version", "docker compose ls", "docker compose up"],
    &["docker service create --name web --replicas 3 -p 80:80 nginx", "curl localhost"],
];

/// What stands for the words of a command's usage in the first lesson's lab.
const ARGUMENTS: [(&str, &str); 12] = [
    ("(worker|manager)", "worker"),
    ("COMMAND", "ls"),
    ("CONTAINER", "$(docker ps -q)"),
    ("HOST:PORT", "node2:2377"),
    ("NAME|ID", "site"),
    ("NETWORK", "ingress"),
    ("NODE", "node2"),
    ("SERVICE", "site"),
    ("SERVICE=REPLICAS", "site=4"),
    ("SERVICE|TASK", "site"),
    ("file|-", "/etc/hostname"),
    ("self|NODE", "self"),
];

/// Any other word becomes this one, which names an image and will do as a new name.
const ANY: &str = "nginx";

/// The switches with which a command takes another way.
const SWITCHES: [&str; 4] = ["--all", "--detach", "--force", "--pretty"];

/// How soon somebody needs what an opening runs. `publish/split/profile.rs` has the same numbers.
#[derive(Clone, Copy)]
pub(super) enum Need {
    /// For any answer in some lab.
    Start = 0,
    /// For the answer to some first command.
    Command = 1,
    /// After reading for a while.
    Later = 2,
}

/// Plays the opening of a number, if there is one. The first one makes the first part, and the
/// second one begins the next.
pub(super) fn play(number: usize) -> Option<Need> {
    give(&ToWorker::Language(Language::default()));
    let all = || lessons::list().iter().map(|lesson| lesson.file);
    // The client's table comes last: an opening that asks for it brings all of it along.
    let mut numbers = 0..;
    let mut is_due = || numbers.next() == Some(number);
    if is_due() {
        enter(&[&[FIRST_COMMAND]], &[SWARM]);
        return Some(Need::Start);
    }
    if is_due() {
        // The coach takes `sleep` for an attempt, and treats a look differently after one.
        let [_sleep, only_looks @ ..] = LOOKS;
        enter(&[&LOOKS, &only_looks], &[SWARM, ALONE]);
        return Some(Need::Start);
    }
    if let Some(file) = all().find(|_| is_due()) {
        return Some(look_into(file));
    }
    if let Some(file) =
        all().find(|file| !course::is_error(file) && !course::is_incident(file) && is_due())
    {
        start(file, None);
        give(&ToWorker::ShowMe);
        pass(100);
        return Some(Need::Later);
    }
    if is_due() {
        follow_a_link();
    } else if is_due() {
        watch_demo();
    } else if let Some(lines) = OTHERS.iter().find(|_| is_due()) {
        for (file, free) in [("", ALONE), (course::ENTRANCE, None)] {
            start(file, free);
            lines.iter().copied().for_each(run);
        }
    } else {
        let mut rows = docker::commands();
        rows.retain(|row| row.releases.has(Release::NEWEST));
        try_out(rows.chunk_by(|a, b| a.command == b.command).find(|_| is_due())?);
    }
    Some(Need::Command)
}

/// Types each list of lines in these free labs, and in the first lesson.
fn enter(sessions: &[&[&str]], free_labs: &[Option<(u32, u32)>]) {
    // Another language runs functions that Portuguese does not, and needs them as early.
    let entrances = Language::ALL.iter().map(|it| (*it, it.file(course::ENTRANCE), None));
    let free_labs = free_labs.iter().map(|free| (Language::default(), String::new(), *free));
    for (language, file, free) in free_labs.chain(entrances) {
        give(&ToWorker::Language(language));
        // Somebody types at once, or reads first while the forecast comes to its end.
        for reading in [0, 100] {
            for lines in sessions {
                start(&file, free);
                pass(reading);
                lines.iter().copied().for_each(run);
            }
        }
    }
}

/// Looks around in a lesson or an incident. In the lab of an error, the failing command is typed.
fn look_into(file: &str) -> Need {
    if course::is_incident(file) {
        for seed in INCIDENT_SEEDS {
            start_with_seed(file, None, seed);
            run(FIRST_COMMAND);
        }
    }
    start(file, None);
    let shown = WORKER.with_borrow(|worker| worker.lab.lesson()).filter(|_| course::is_error(file));
    if let Some((machine, line)) = shown.and_then(|it| steps::first_command_in(&it.instruction)) {
        run_at(&machine, &line);
        return Need::Command;
    }
    LOOKS.into_iter().for_each(run);
    Need::Start
}

/// Presses the first screen's button, and looks at the result.
fn watch_demo() {
    start(course::ENTRANCE, None);
    pass(20);
    let demo = WORKER.with_borrow(|worker| worker.lab.demo());
    if let Some(wire::Demo { machine, .. }) = demo {
        give(&ToWorker::Input(WorkbenchInput::Fault(lab::Fault::PowerOff(machine))));
    }
    pass(200);
    run(FIRST_COMMAND);
}

/// Opens somebody's work.
fn follow_a_link() {
    start(course::ENTRANCE, None);
    LOOKS.into_iter().for_each(run);
    let work = WORKER.with_borrow(|worker| worker.lab.whole_work());
    give(&ToWorker::Check(work.lesson.clone(), work.head.text.clone().unwrap_or_default()));
    give(&ToWorker::Start { work: work.into(), foreign: true });
    pass(10);
}

/// Types one command of the client, given its own row and those of its flags.
fn try_out(rows: &[Coverage]) {
    start(course::ENTRANCE, None);
    for row in rows.iter().filter(|row| row.flag.is_empty() || SWITCHES.contains(&&*row.flag)) {
        let usage = row.usage.trim_start_matches("[OPTIONS]").split(['[', '\n']).next();
        let arguments = usage.unwrap_or_default().split_whitespace().map(|word| {
            ARGUMENTS.iter().find(|(own, _)| *own == word).map_or(ANY, |(_, argument)| argument)
        });
        let words: Vec<_> =
            ["docker", row.command, &row.flag].into_iter().chain(arguments).collect();
        run(&words.join(" "));
        // Some commands go on until they are stopped.
        give(&ToWorker::Input(WorkbenchInput::Interrupt { machine: machine() }));
        pass(5);
    }
}

fn give(order: &ToWorker) {
    hear(&order.to_bytes());
}

/// The lab's first machine.
fn machine() -> String {
    WORKER.with_borrow(|worker| worker.lab.workbench().view().machines[0].name.clone())
}

fn start(file: &str, free: Option<(u32, u32)>) {
    start_with_seed(file, free, support::fnv(file.as_bytes()));
}

fn start_with_seed(file: &str, free: Option<(u32, u32)>, seed: u64) {
    let beside = |file: &str| host::file(&["lessons/", file].concat());
    let figure = |file: &str| beside(file).map(String::into_bytes);
    let text = beside(file).map(|text| attach(&text, &figure, &[]));
    let head = Head { seed, text, free, docker: Release::NEWEST, ..Head::default() };
    // The head must be like the page's, or the code that reads it comes in a later part.
    let work = Work::new(&Language::of_file(file).0, head.in_this_build(), Vec::new(), 0, 0);
    give(&ToWorker::Start { work: work.into(), foreign: false });
    give(&ToWorker::Input(WorkbenchInput::Resize { machine: machine(), columns: 100, rows: 20 }));
}

fn run(line: &str) {
    run_at(&machine(), line);
}

/// Types a line as a person does, with a slip and its correction, and waits for its answer.
fn run_at(machine: &str, line: &str) {
    let machine = || machine.to_owned();
    let press = |key| give(&ToWorker::Input(WorkbenchInput::Key { machine: machine(), key }));
    give(&ToWorker::Input(WorkbenchInput::Insert { machine: machine(), text: line.into() }));
    [Key::Escape, Key::Up, Key::Left, Key::End, Key::Ctrl('u')].into_iter().for_each(press);
    for text in [line, "x"] {
        give(&ToWorker::Input(WorkbenchInput::Text { machine: machine(), text: text.into() }));
    }
    [Key::Backspace, Key::Enter].into_iter().for_each(press);
    // The next picture may be due while the command still runs.
    give(&ToWorker::Auto(1));
    let is_busy = || WORKER.with_borrow(|worker| worker.lab.workbench().any_busy());
    (0..100).take_while(|_| is_busy()).for_each(|_| pass(1));
    pass(5);
}

/// Lets the time of so many slow pictures pass.
fn pass(pictures: u32) {
    (0..pictures).for_each(|_| give(&ToWorker::Auto(100)));
}
