//! A person does random things, and the lab must come back the same from its link, from its file
//! and from what a browser stores.

use api::{SECOND_US, Timestamp};
use harness::transcript::keys;
use lab::Fault;
use lesson::Work;
use lesson::playthrough::replay::replay;
use lesson::work::{Head, TimedInput, UserInput, seen};
use scenarios::seeded::Draws;
use terminal::{Browse, Key, Workbench, WorkbenchInput};

const MACHINES: [&str; 2] = ["node1", "node2"];
/// Things done in one work.
const TURNS: u64 = 14;

/// What is typed, in the notation of a transcript's `@keys`. Whatever happens to be open gets it.
const TYPED: &[&str] = &[
    "echo um >> a.txt<Enter>",
    "cat a.txt b.txt<Enter>",
    "docker service create -d --name web nginx<Enter>",
    "docker service ls<Enter>",
    "docker run -d nginx:alpine<Enter>",
    "docker run -it alpine sh<Enter>",
    "docker run -it python:3.12-alpine<Enter>",
    "docker system prune<Enter>",
    "docker ps -a<Enter>",
    "watch -n 1 docker ps<Enter>",
    "sleep 1; nano b.txt<Enter>",
    "sleep 1; reboot<Enter>",
    "read -s word; echo $word<Enter>",
    "cat > b.txt<Enter>",
    "ssh node2<Enter>",
    "exit<Enter>",
    "echo 'aberto<Enter>",
    "y<Enter>",
    "nano a.txt<Enter>",
    "nano a.txt<Enter>texto<Ctrl-X>n",
    "nano a.txt<Enter>texto<Ctrl-X>y<Enter>",
    "nano a.txt<Enter>x<Backspace><Ctrl-X>",
    "nano<Enter>um<Enter>dois<Ctrl-Z><Ctrl-O>b.txt<Enter><Ctrl-X>",
    "vi b.txt<Enter>",
    "vi b.txt<Enter>itexto<Escape>ZZ",
    "vi b.txt<Enter>oum<Escape>x<Backspace>:wq<Enter>",
    "<Escape>:q!<Enter>",
    "<Ctrl-X>",
    "<Ctrl-R>ech",
    "doc<Tab>s<Tab>ex<Backspace><Tab>",
    "echo pão<Backspace><Backspace><Home>time <Enter>",
];

/// Keys that are pressed alone.
const KEYS: &str = "nyZx:i <Enter><Backspace><Tab><Escape><Up><Left><Home><Delete><Ctrl-A><Ctrl-K>\
    <Ctrl-O><Ctrl-R><Ctrl-U><Ctrl-X><Ctrl-Z><Ctrl-L>";

const PASTED: &[&str] = &[
    "echo a\necho b\n",
    "ls\r",
    "\nls\r\n",
    "a:\n\tb: c",
    "cat <<E > b.txt\n$HOME\nE\n",
    "ZZls\n",
];

/// Somebody at the terminals of a free lab.
struct Person {
    draws: Draws,
    workbench: Workbench,
    inputs: Vec<TimedInput>,
    /// The lab before each input that ran something, and the number of inputs until then.
    points: Vec<(Workbench, usize)>,
    machine: String,
}

impl Person {
    fn turn(&mut self) {
        let machine = self.machine.clone();
        match self.draws.below(20) {
            0..=9 => {
                keys(self.draws.pick::<&str>(TYPED)).into_iter().for_each(|key| self.press(key))
            }
            10..=12 => {
                let key = *self.draws.pick(&keys(KEYS));
                self.press(key);
            }
            13 => {
                let text = (*self.draws.pick(PASTED)).to_owned();
                self.act(WorkbenchInput::Text { machine, text });
            }
            14 => {
                let fault = self.draws.pick(&[Fault::PowerOff, Fault::Freeze, Fault::Cut])(machine);
                self.act(WorkbenchInput::Fault(fault));
            }
            15 => {
                for mend in [Fault::PowerOn, Fault::Thaw, Fault::Heal] {
                    self.act(WorkbenchInput::Fault(mend(machine.clone())));
                }
            }
            16 => {
                if let Some((workbench, inputs)) = self.points.pop() {
                    self.workbench = workbench;
                    self.inputs.truncate(inputs);
                }
            }
            17 => self.machine = (*self.draws.pick(&MACHINES)).to_owned(),
            18 => self.act(WorkbenchInput::Interrupt { machine }),
            _ => {
                let text = "s -".to_owned();
                let edit = terminal::LineEdit { move_before: -1, deleted: 2, text, move_after: 1 };
                let inputs = [
                    WorkbenchInput::Eof { machine: machine.clone() },
                    WorkbenchInput::Insert {
                        machine: machine.clone(),
                        text: "docker info".to_owned(),
                    },
                    WorkbenchInput::Edit { machine: machine.clone(), edit },
                    WorkbenchInput::Resize { machine, columns: 60, rows: 12 },
                ];
                let input = self.draws.pick(&inputs).clone();
                self.act(input);
            }
        }
        let us = self.draws.below(3 * SECOND_US);
        self.wait(us);
    }

    /// Uses the page's editor or its browser, whatever the terminals are doing.
    fn use_the_page(&mut self) {
        let (machine, path) = (self.machine.clone(), "/root/a.txt".to_owned());
        let serve = "docker run -d -p 80:80 nginx:alpine\n".to_owned();
        let inputs = [
            WorkbenchInput::Text { machine: machine.clone(), text: serve },
            WorkbenchInput::Browse(Browse::Open(machine.clone())),
            WorkbenchInput::Browse(Browse::Follow("outra.html".to_owned())),
            WorkbenchInput::Browse(Browse::Post { to: "/".to_owned(), form: "a=b".to_owned() }),
            WorkbenchInput::Browse(Browse::Reload),
            WorkbenchInput::Browse(Browse::Reconnect),
            WorkbenchInput::Browse(Browse::Back),
            WorkbenchInput::Key { machine: machine.clone(), key: Key::Click(1, 3) },
            WorkbenchInput::SaveFile { machine, path, text: "a:\n  b: ç\n".to_owned() },
        ];
        let input = self.draws.pick(&inputs).clone();
        self.act(input);
        let us = self.draws.below(3 * SECOND_US);
        self.wait(us);
    }

    /// Presses a key. A letter comes as text, as it does from the page.
    fn press(&mut self, key: Key) {
        let machine = self.machine.clone();
        let searches = self.workbench.terminal(&machine).is_some_and(|view| view.searches());
        self.act(match (key, searches) {
            (Key::Char(letter), false) => {
                WorkbenchInput::Text { machine, text: letter.to_string() }
            }
            (key, _) => WorkbenchInput::Key { machine, key },
        });
        let us = self.draws.below(SECOND_US / 5);
        self.wait(us);
    }

    /// Lets time pass. Now and then the clock stands, or goes to the next event as its button does.
    fn wait(&mut self, us: u64) {
        let until = match (self.draws.below(8), self.workbench.next_event()) {
            (0, _) => self.workbench.now(),
            (1, Some(next)) => next,
            _ => Timestamp(self.workbench.now().0 + us),
        };
        while self.workbench.step(until) {}
    }

    fn act(&mut self, input: WorkbenchInput) {
        self.workbench.advance(0);
        let act = TimedInput::new(&self.workbench, UserInput::Workbench(input.clone()));
        if act.input.runs() {
            self.points.push((self.workbench.clone(), self.inputs.len()));
        }
        self.inputs.push(act);
        self.workbench.input(input);
    }
}

/// Plays the work of one seed, and opens it in the three ways. With an odd seed the person keeps to
/// the terminals.
///
/// # Errors
/// Which way leads to another lab, the first difference, and the work's file.
pub fn run(seed: u64) -> Result<(), String> {
    run_as(api::Release::NEWEST, seed)
}

/// Like [`run`], in another release than the newest.
///
/// # Errors
/// Like [`run`].
pub fn run_as(release: api::Release, seed: u64) -> Result<(), String> {
    let mut head = Head::free(seed, (1, 2), release).in_this_build();
    if release != api::Release::NEWEST {
        // The older Dockers also try continued work, with the quirks of format 2.
        let old = Work::from_text(r#"{"enxame":2,"lesson":"","head":{"seed":1},"acts":[]}"#);
        head.legacy = old.map_err(|error| error.to_string())?.head.legacy;
    }
    let lesson = head.free_lab();
    let (workbench, _) = Work::new("", head.clone(), Vec::new(), 0, 0).prepare(&lesson);
    let machine = MACHINES[0].to_owned();
    let mut person =
        Person { draws: Draws(seed), workbench, inputs: Vec::new(), points: Vec::new(), machine };
    for _ in 0..TURNS {
        person.turn();
        if seed.is_multiple_of(2) {
            person.use_the_page();
        }
    }
    let Person { mut workbench, inputs, .. } = person;
    workbench.advance(0);
    let work = Work::new("", head.clone(), inputs, workbench.now().0, seen(&workbench));
    // A browser stores the inputs alone, and knows no digest.
    let stored = serde_json::to_string(&work.inputs).and_then(|text| serde_json::from_str(&text));
    let stored = Work::new("", head, stored.map_err(|error| error.to_string())?, work.now, 0);
    let expected = told(workbench);
    for (way, opened) in [
        ("link", Work::from_link(&work.to_link())),
        ("file", Work::from_text(&work.to_text())),
        ("reload", Ok(stored)),
    ] {
        let opened = opened.map_err(|error| format!("its {way} is not read: {error}"))?;
        let played = replay(&opened, &lesson, &mut |_, _| {}).map_err(|error| error.to_string())?;
        let found = told(played.workbench);
        if let Some((was, is)) = expected.iter().zip(&found).find(|(was, is)| was != is) {
            return Err(format!("its {way} is another lab\n- {was}\n+ {is}\n{}", work.to_text()));
        }
    }
    Ok(())
}

/// All that a person can find out about a lab: as it is, and after some more typing has brought
/// out what an editor, a history or a random stream held.
fn told(mut workbench: Workbench) -> Vec<String> {
    let mut all = looks(&workbench);
    for machine in MACHINES {
        for key in keys("<Tab><Up><Ctrl-Z><Ctrl-X><Enter><Ctrl-C>docker volume create<Enter>") {
            workbench.input(WorkbenchInput::Key { machine: machine.to_owned(), key });
            workbench.advance(SECOND_US / 100);
        }
    }
    workbench.advance(SECOND_US);
    all.extend(looks(&workbench));
    all
}

/// Terminals, files and the view, without the counters that only tell the page what to draw again.
fn looks(workbench: &Workbench) -> Vec<String> {
    let view = workbench.view();
    let mut all =
        vec![format!("{:?}", (workbench.now(), workbench.page())), format!("{:?}", view.swarm)];
    for (name, machine) in MACHINES.into_iter().zip(&view.machines) {
        assert_eq!(name, machine.name, "what is typed reaches no machine");
        let Some(terminal) = workbench.terminal(name) else { continue };
        let blocks = terminal.blocks.iter().map(|b| (&b.command, &b.lines, b.status, b.ended));
        all.push(format!("{:?}", blocks.collect::<Vec<_>>()));
        let terminal::TerminalView { prompt, line, cursor, busy, screen, choices, .. } = terminal;
        all.push(format!("{:?}", (prompt, line, cursor, busy, screen, choices)));
        let files =
            workbench.lab().machine(name).and_then(|machine| workbench.lab().files(machine));
        let read = |path| files.map(|files| files.read(path));
        all.push(format!("{:?}", ["/root/a.txt", "/root/b.txt"].map(read)));
        all.push(format!("{machine:?}"));
    }
    all
}
