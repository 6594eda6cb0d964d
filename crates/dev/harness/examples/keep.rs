//! Plays some lessons and free labs as a person would, with mistakes and detours, and writes what a
//! page keeps of them.
//!
//! `cargo run -p enxame-harness --example keep -- tests/lessons/kept/NAME` is run once for a
//! release; later releases must open what it wrote (`crates/dev/harness/tests/kept.rs`).

use anyhow::{Context, Error, Result, ensure};
use api::{Release, Timestamp};
use harness::kept::Outcome;
use harness::transcript::keys;
use lab::os::github::{Body, Download, File, Skipped};
use lesson::format::attached::attach;
use lesson::format::bundle::Bundle;
use lesson::format::exam;
use lesson::playthrough::replay::replay;
use lesson::script::transcript::{Action, Entry, Transcript, Verb};
use lesson::work::{Date, Head, Student, UserInput, Work, WorkMetadata};
use lesson::{History, Lesson, Player, Playthrough, Script, Step, Switch, rehearse};
use rayon::prelude::*;
use rehearsal::Plan;
use std::fs;
use std::path::Path;
use terminal::{Browse, Key, Offer, Supply, Workbench, WorkbenchInput};

/// Simulated microseconds between two keys.
const KEY_US: u64 = 120_000;
/// How long a person waits for a command or a step.
const PATIENCE_US: u64 = 240_000_000;
/// How long a person watches tasks turn green before the next command.
const WATCHES_US: u64 = 40_000_000;
/// The real date at which each work begins.
const BEGUN: Date = Date { ms: 1_798_336_800_000, zone: -180 };

/// A lesson for each feature that a work can hold.
const LESSONS: [&str; 11] = [
    // The beginning of the weekend's route.
    "conteineres.md",
    "um-dockerfile.md",
    // Translations.
    "visita-guiada.en.md",
    "primeira-stack.es.md",
    // Docker 20.10, and so format 3.
    "primeiro-servico.md",
    // Faults, guesses and answers.
    "eleicao-do-lider.md",
    "rolling-update.md",
    // SSH keys, and cron.
    "deploy-de-outra-maquina.md",
    "saber-antes-do-cliente.md",
    // A hard incident, and the page of an error.
    "plantao-fila-casa-cheia.md",
    "erro-no-suitable-node.md",
];

/// What a person does after the last step of a lesson: ids and names are copied from the screen.
/// `<2 NAMES>` stands for the second row of the column NAMES in the last output.
const AFTERWARDS: [&str; 20] = [
    "docker node ls",
    "docker node inspect --format '{{.Description.Hostname}}' <1 ID>",
    "docker service ls",
    "docker service ps --no-trunc <1 ID>",
    "docker inspect --format '{{.Slot}} {{.Spec.ContainerSpec.Image}}' <1 ID>",
    "docker network ls",
    "docker network inspect --format '{{.Name}} {{.Driver}}' <1 NETWORK ID>",
    "docker run -d nginx:alpine",
    "docker run -d redis:alpine",
    "docker ps",
    "docker logs <2 NAMES>",
    "docker exec <2 CONTAINER ID> hostname",
    "docker stop <1 NAMES>",
    "docker ps -a",
    "docker rm <1 CONTAINER ID>",
    "docker ps",
    "docker rm -f <1 NAMES>",
    "docker ps",
    "docker rm -f <1 CONTAINER ID>",
    "docker ps",
];

/// Three managers and two workers, without a quorum and with a cut cable.
const BROKEN: [(&str, &str); 14] = [
    ("manager1", "docker service create --name site -p 8080:80 --replicas 5 nginx"),
    ("worker1", "docker ps"),
    ("worker1", "docker exec -it <1 CONTAINER ID> sh"),
    ("worker1", "hostname"),
    ("worker1", "exit"),
    ("manager1", "cortar worker2"),
    ("manager1", "desligar manager2"),
    ("manager1", "desligar manager3"),
    ("manager1", "sleep 20"),
    ("manager1", "docker node ls"),
    ("manager1", "docker service scale site=9"),
    ("worker1", "docker ps"),
    ("worker1", "docker rm -f <1 CONTAINER ID>"),
    ("worker1", "curl -s -o /dev/null -w '%{http_code}' localhost:8080"),
];

/// Files written in nano and vi.
const EDITORS: [(&str, &str); 17] = [
    ("manager1", "nano stack.yml"),
    ("manager1", "version: \"3.8\"<Enter>services:<Enter><Tab>web:<Enter><Tab>image: nginx<Enter>"),
    ("manager1", "deploy: {replicas: 3<Backspace>2}<Ctrl-O><Enter><Ctrl-X>"),
    ("manager1", "docker stack deploy -c stack.yml loja"),
    ("manager1", "nano stack.yml"),
    ("manager1", "<Down><Down><Down><Down><End><Left><Backspace>4<Ctrl-X>y<Enter>"),
    ("manager1", "docker stack deploy -c stack.yml loja"),
    ("manager1", "cat stack.yml"),
    ("manager1", "docker stack services loja"),
    ("worker1", "vi notas.txt"),
    ("worker1", "ium<Enter>dois<Enter>três<Escape>kddp:wq<Enter>"),
    ("worker1", "vi notas.txt"),
    ("worker1", "Aerrado<Escape>:q!<Enter>"),
    ("worker1", "cat notas.txt"),
    ("worker2", "nano aberto.txt"),
    ("worker2", "ainda aberto<Ctrl-O><Enter> e não salvo"),
    ("manager2", "ssh worker2 cat aberto.txt"),
];

/// An image is built twice, pushed to a registry in the swarm, and run as a service.
const BUILDS: [(&str, &str); 15] = [
    ("manager1", "docker service create --name registry -p 5000:5000 registry:2"),
    ("manager1", "mkdir site; cd site; echo '<h1>Padaria</h1>' > index.html"),
    ("manager1", "echo 'FROM nginx:alpine' > Dockerfile"),
    ("manager1", "echo 'RUN apk add --no-cache jq' >> Dockerfile"),
    ("manager1", "echo 'COPY index.html /usr/share/nginx/html/' >> Dockerfile"),
    ("manager1", "docker build -t 127.0.0.1:5000/site:1 ."),
    ("manager1", "docker push 127.0.0.1:5000/site:1"),
    ("manager1", "docker service create --name site -p 80:80 --replicas 3 127.0.0.1:5000/site:1"),
    ("manager1", "sed -i s/Padaria/Confeitaria/ index.html; docker build -t novo ."),
    ("manager1", "docker images --format 'table {{.ID}}' novo"),
    ("manager1", "docker tag <1 IMAGE ID> 127.0.0.1:5000/site:2"),
    ("manager1", "docker push 127.0.0.1:5000/site:2"),
    ("manager1", "docker service update -q --image 127.0.0.1:5000/site:2 site"),
    ("worker1", "curl -s 127.0.0.1:5000/v2/site/tags/list"),
    ("worker2", "curl -s localhost"),
];

/// Both Composes, with a database whose data outlive their container.
const COMPOSE: [(&str, &str); 14] = [
    ("manager1", "mkdir app; cd app; echo SENHA=s3nh4 > .env; echo services: > compose.yml"),
    ("manager1", "echo '  web: {image: nginx, ports: [8080:80], depends_on: [db]}' >> compose.yml"),
    ("manager1", "printf '  db:\\n    image: postgres:16\\n' >> compose.yml"),
    ("manager1", "echo '    environment: [POSTGRES_PASSWORD=$SENHA]' >> compose.yml"),
    ("manager1", "echo '    volumes: [dados:/var/lib/postgresql/data]' >> compose.yml"),
    ("manager1", "echo 'volumes: {dados: {}}' >> compose.yml"),
    ("manager1", "docker compose up -d; sleep 10"),
    ("manager1", "docker compose exec db psql -U postgres -c 'create table t (a text)'"),
    ("manager1", "docker compose exec db psql -U postgres -c \"insert into t values ('pão')\""),
    ("manager1", "docker compose down"),
    ("manager1", "docker-compose up -d; sleep 10"),
    ("manager1", "docker-compose exec db psql -U postgres -c 'select * from t'"),
    ("manager1", "docker-compose ps"),
    ("worker1", "curl -sI manager1:8080 | head -1"),
];

/// A site behind Traefik, as the page's editor saves it. Its certificate is Traefik's own.
const SITE: &str = "\
services:
  traefik:
    image: traefik:v3.6
    command:
      - --providers.swarm.exposedbydefault=false
      - --entrypoints.web.address=:80
      - --entrypoints.web.http.redirections.entrypoint.to=websecure
      - --entrypoints.websecure.address=:443
    ports: [80:80, 443:443]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
  web:
    image: nginx:alpine
    volumes: [/root/site:/usr/share/nginx/html]
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.site.rule=Host(`padaria.com.br`)
        - traefik.http.routers.site.tls=true
        - traefik.http.services.site.loadbalancer.server.port=80
";

/// The options of Traefik that get it a certificate which a browser believes.
const RESOLVER: &str = "command:
      - --certificatesresolvers.le.acme.email=lucia@padaria.com.br
      - --certificatesresolvers.le.acme.httpchallenge.entrypoint=web";

/// A work with its name in the corpus, its link and what it comes to.
struct Kept {
    name: String,
    work: Work,
    link: String,
    outcome: Outcome,
}

impl Kept {
    /// The link holds all that the file does.
    fn new(name: &str, work: Work, lesson: &Lesson) -> Result<Self> {
        let outcome = Outcome::of(&replay(&work, lesson, &mut |_, _| {})?);
        let name = name.trim_end_matches(".md").to_owned();
        Ok(Self { name, link: work.to_link(), work, outcome })
    }
}

fn main() -> Result<()> {
    let folder = std::env::args().nth(1).context("usage: keep FOLDER")?;
    let folder = Path::new(&folder);
    fs::create_dir_all(folder.join("works"))?;
    let (mut links, mut outcomes) = (String::new(), Vec::new());
    let all = [teachers_course()?, free_labs()?, our_lessons()?, vec![rehearsed()?]];
    for Kept { name, work, link, outcome } in all.iter().flatten() {
        let file = course::corpus::shortened(&work.to_text());
        fs::write(folder.join("works").join(format!("{name}.json")), file)?;
        links.push_str(&format!("{name} {link}\n"));
        outcomes.push(format!("{name:?}: {}", serde_json::to_string(outcome)?));
    }
    fs::write(folder.join("links.txt"), links)?;
    fs::write(folder.join("outcomes.json"), format!("{{\n{}\n}}\n", outcomes.join(",\n")))?;
    Ok(())
}

fn our_lessons() -> Result<Vec<Kept>> {
    let seeded = Vec::from_iter((5_000..).zip(LESSONS));
    seeded.into_par_iter().map(|(seed, name)| our_lesson(name, seed)).collect()
}

fn our_lesson(name: &str, seed: u64) -> Result<Kept> {
    let text = course::text(name).with_context(|| format!("there is no {name}"))?;
    let text = attach(text, &|figure| course::text(figure).map(Into::into), &[]);
    let (original, _) = locale::Language::of_file(name);
    let kept = solved(name, &original, text, seed)?;
    // The page leaves the text of its own lessons out of a link.
    Ok(Kept { link: kept.work.clone().without_text().to_link(), ..kept })
}

/// The replay of a rehearsal's last trial, in which a person then looks around.
fn rehearsed() -> Result<Kept> {
    let stack = fs::read_to_string("tests/docker/stacks/naive.yml")?;
    let rehearsal = rehearse::whole(Plan::new(stack, (1, 3))).map_err(Error::msg)?;
    let last = rehearsal.report().trials.len() - 1;
    let (_, work) = rehearse::work(&rehearsal, last).context("the trial has no replay")?;
    let lab = work.head.free_lab();
    let mut person = Person::after(&work, &lab)?;
    for line in ["sleep 60", "docker stack ps", "docker stack ls"] {
        person.line("node1", line);
    }
    Kept::new("ensaio", person.work("", work.head), &lab)
}

/// A lesson of a teacher's own course, and her exam: once solved, and once with a skipped step.
fn teachers_course() -> Result<Vec<Kept>> {
    let folder = Path::new("tests/lessons/course");
    let read = |name: &str| -> Result<String> {
        let text = fs::read_to_string(folder.join(name))?;
        Ok(attach(&text, &|figure| fs::read(folder.join(figure)).ok(), &[]))
    };
    let full = read("prova.md")?;
    let lessons = vec![("leve.md".into(), read("leve.md")?), ("prova.md".into(), full.clone())];
    let hers = Bundle { course: read("curso.md")?, lessons };
    let (theirs, _) = authoring::publish::for_students(&hers, &|file| course::text(file).is_some());
    let text = |file| theirs.text(file).map(str::to_owned).context("her course lacks a lesson");
    let mut all = vec![solved("curso-leve", "redes-ii--leve.md", text("leve.md")?, 61)?];
    for (name, who, steps) in [("curso-prova", "Ana", 2), ("curso-prova-pulada", "Beto", 1)] {
        let student = Student::new(who, &format!("{}@example.org", who.to_lowercase()));
        let seed = exam::seed_of("prova", student.identity());
        let lesson = parsed("prova.md", &text("prova.md")?)?;
        let begun = Work::new("", Head { seed, ..Head::default() }, Vec::new(), 0, 0);
        let mut person =
            Person::after(&begun.with_record(WorkMetadata::of_exam(student, BEGUN)), &lesson)?;
        // Only the teacher's text has the solutions.
        person.solves(&parsed("prova.md", &full)?.for_seed(seed).steps[..steps])?;
        if steps < lesson.steps.len() {
            person.act(UserInput::Skip);
        }
        person.line("node1", "docker service ls");
        let head = Head { seed, text: Some(text("prova.md")?), ..Head::default() };
        all.push(Kept::new(name, person.work("redes-ii--prova.md", head), &lesson)?);
    }
    Ok(all)
}

fn free_labs() -> Result<Vec<Kept>> {
    type Lines<'a> = &'a [(&'a str, &'a str)];
    let typed: [(&str, Release, Lines<'_>); 4] = [
        ("livre-quebrado", Release::V20_10, &BROKEN),
        ("livre-imagens", Release::V29, &BUILDS),
        ("livre-editores", Release::NEWEST, &EDITORS),
        ("livre-compose", Release::NEWEST, &COMPOSE),
    ];
    let free = |name: &str, head: Head, does: &dyn Fn(&mut Person)| {
        let lab = head.free_lab();
        let mut person = Person::new(&lab, head.seed);
        does(&mut person);
        person.pass(20_000_000);
        Kept::new(name, person.work("", head), &lab)
    };
    let mut all = Vec::new();
    for (seed, (name, docker, lines)) in (71..).zip(typed) {
        all.push(free(name, Head::free(seed, (3, 5), docker), &|person| person.types(lines)));
    }
    let server = Head { are_servers: true, ..Head::free(91, (0, 1), Release::NEWEST) };
    all.push(free("livre-https", server, &serves_a_site));
    all.push(free("livre-tutorial", Head::free(92, (1, 3), Release::NEWEST), &follows_a_tutorial));
    all.push(free(
        "livre-trafego",
        Head::free(93, (1, 3), Release::NEWEST),
        &updates_under_traffic,
    ));
    all.into_iter().collect()
}

/// A repository is fetched, its stack file is changed in nano, and its image gets a stand-in.
fn follows_a_tutorial(person: &mut Person) {
    const CLONE: &str = "git clone https://github.com/ana/aula.git";
    const STACK: &str = "services: {loja: {image: ana/loja:2, ports: [80:3000]}}\n";
    let machine = &person.first_machine();
    person.line(machine, CLONE);
    for source in person.offer(machine).sources {
        let files = vec![
            File { path: "stack.yml".into(), is_executable: false, body: Body::Text(STACK.into()) },
            File { path: "logo.png".into(), is_executable: false, body: Body::Bytes(vec![137, 0]) },
        ];
        let skipped = Skipped { named: vec!["aula.mp4".into()], more: 0 };
        let download = Download { source, files, skipped };
        person.act(UserInput::Workbench(WorkbenchInput::Supply(Supply::Files(download.into()))));
    }
    person.types(&[
        (machine, CLONE),
        (machine, "nano aula/stack.yml"),
        (machine, "# minha cópia<Enter><Ctrl-X>y<Enter>"),
        (machine, "docker stack deploy -c aula/stack.yml aula"),
    ]);
    let images = person.offer(machine).images;
    person.act(UserInput::Workbench(WorkbenchInput::Supply(Supply::StandIns(images))));
    person.line(machine, "sleep 30; docker service ls; cat aula/stack.yml; wc -c aula/logo.png");
}

/// Customers call a service during its update, and the small browser opens a new connection to it.
fn updates_under_traffic(person: &mut Person) {
    let machine = &person.first_machine();
    person.line(machine, "docker service create --name web -p 80:80 --replicas 2 nginx");
    if let Some(switch) = Switch::of(machine) {
        person.act(UserInput::Traffic(switch));
    }
    person.line(machine, "docker service update -q --image nginx:alpine web");
    person.act(UserInput::Traffic(Switch::Off));
    for click in [Browse::Open(machine.clone()), Browse::Reconnect] {
        person.act(UserInput::Workbench(WorkbenchInput::Browse(click)));
        person.pass(3_000_000);
    }
    person.line(machine, "docker service ls; docker service logs web 2>&1 | grep -o 'GET / '");
}

/// A site is written in the page's editor and visited in the small browser, first in spite of its
/// certificate and then with a good one. The server's log shows which requests came.
fn serves_a_site(person: &mut Person) {
    let saves = |person: &mut Person, path: &str, text: &str| {
        let (machine, path, text) = ("node1".to_owned(), path.to_owned(), text.to_owned());
        person.act(UserInput::Workbench(WorkbenchInput::SaveFile { machine, path, text }));
        person.pass(2_000_000);
    };
    let browses = |person: &mut Person, clicks: &[Browse]| {
        for click in clicks {
            person.act(UserInput::Workbench(WorkbenchInput::Browse(click.clone())));
            person.pass(3_000_000);
        }
    };
    let deploy = "docker stack deploy -c site.yml site; sleep 60";
    saves(person, "/root/site/index.html", "<a href=paes.html>Pães</a>\n");
    saves(person, "/root/site/paes.html", "<form method=post><input name=n></form>\n");
    saves(person, "/root/site.yml", SITE);
    for line in ["docker swarm init", "dominio padaria.com.br node1", deploy] {
        person.line("node1", line);
    }
    let post = Browse::Post { to: "paes.html".into(), form: "n=3".into() };
    let open = Browse::Open("http://padaria.com.br".into());
    browses(person, &[open, Browse::Trust, Browse::Follow("paes.html".into()), post, Browse::Back]);
    person.line("node1", "curl -s https://padaria.com.br");
    let signed = SITE.replace("command:", RESOLVER).replace("tls=true", "tls.certresolver=le");
    saves(person, "/root/site.yml", &signed);
    person.line("node1", deploy);
    browses(person, &[Browse::Open("https://padaria.com.br/falta".into()), Browse::Reload]);
    person.line("node1", "curl -s https://padaria.com.br/paes.html");
    person.line("node1", r#"docker service logs --raw site_web 2>&1 | grep -o '"[GP][^"]*" ...'"#);
}

fn parsed(file: &str, text: &str) -> Result<Lesson> {
    Lesson::parse(file, text).ok().with_context(|| format!("{file} does not open"))
}

/// A lesson done from its first step to its last, with one hint, and some commands more.
fn solved(name: &str, file: &str, text: String, seed: u64) -> Result<Kept> {
    let lesson = parsed(file, &text)?;
    let mut person = Person::new(&lesson, seed);
    person.act(UserInput::Hint);
    person.solves(&lesson.for_seed(seed).steps).with_context(|| name.to_owned())?;
    let machines = &person.workbench().view().machines;
    let leads = machines.iter().find(|machine| machine.leads && machine.powered);
    let machine = leads.or(machines.first()).map(|m| m.name.clone()).unwrap_or_default();
    for line in AFTERWARDS {
        person.copies(&machine, line);
    }
    person.pass(15_000_000);
    let head = Head { seed, text: Some(text), ..Head::default() };
    Kept::new(name, person.work(file, head), &lesson)
}

/// Somebody at the terminals of a lab.
#[derive(Clone)]
struct Person {
    playthrough: Playthrough,
    typed: u32,
    /// What the commands have printed, each with its machine.
    shown: Vec<(String, String)>,
}

impl Person {
    fn new(lesson: &Lesson, seed: u64) -> Self {
        Self::at(Playthrough::new(lesson, seed))
    }

    /// Somebody who goes on where a work ends.
    fn after(work: &Work, lesson: &Lesson) -> Result<Self> {
        let (start, _) = Playthrough::before(work, lesson);
        let mut history = History::new(start);
        history.reopen(work)?;
        Ok(Self::at(history.playthrough().clone()))
    }

    fn at(playthrough: Playthrough) -> Self {
        Self { playthrough: playthrough.with_calendar(date), typed: 0, shown: Vec::new() }
    }

    const fn workbench(&self) -> &Workbench {
        self.playthrough.workbench()
    }

    const fn player(&self) -> &Player {
        self.playthrough.player()
    }

    fn work(&self, file: &str, head: Head) -> Work {
        let work = self.playthrough.work(file, head.in_this_build());
        work.signed("", u32::try_from(self.player().current()).unwrap_or(0))
    }

    fn first_machine(&self) -> String {
        self.workbench().view().machines[0].name.clone()
    }

    /// What the lab offers under the last line of a terminal.
    fn offer(&self, machine: &str) -> Offer {
        let last = self.workbench().terminal(machine).and_then(|view| view.blocks.last());
        last.map(|block| block.offer.clone()).unwrap_or_default()
    }

    fn pass(&mut self, us: u64) {
        self.playthrough.wait(us);
    }

    fn act(&mut self, input: UserInput) {
        self.playthrough.act(input);
    }

    /// Does the steps from the current one on. Each gets a slip, a wrong way and its last solution,
    /// or less of that if the lesson could not be finished afterwards.
    fn solves(&mut self, steps: &[Step]) -> Result<()> {
        while let Some(step) = steps.get(self.player().current()) {
            let detours = step.wrong.iter().map(Some).chain([None]);
            let mut tries = detours.filter_map(|wrong| self.after_detour(step, wrong));
            match tries.find(|person| person.can_finish(steps)) {
                Some(person) => *self = person,
                None => ensure!(self.passes(&step.solutions[0]), "{} fails", step.check.id),
            }
        }
        Ok(())
    }

    /// The person after a detour through the current step, if the step passes that way.
    fn after_detour(&self, step: &Step, wrong: Option<&Transcript>) -> Option<Self> {
        let mut person = self.clone();
        let machine = self.workbench().view().machines.iter().find(|machine| machine.powered)?;
        person.line(&machine.name, "docker servic ls");
        for entry in wrong.into_iter().flat_map(|way| &way.entries) {
            person.follows(entry);
        }
        person.passes(step.solutions.last()?).then_some(person)
    }

    fn can_finish(&self, steps: &[Step]) -> bool {
        let mut person = self.clone();
        steps.iter().skip(self.player().current()).all(|step| person.passes(&step.solutions[0]))
    }

    /// Follows a way, and waits for the current step to pass.
    fn passes(&mut self, way: &Transcript) -> bool {
        let step = self.player().current();
        for entry in &way.entries {
            self.follows(entry);
        }
        let until = self.workbench().now().0 + PATIENCE_US;
        while self.player().current() == step && self.workbench().now().0 < until {
            self.pass(1_000_000);
        }
        self.player().current() > step
    }

    /// Types lines at their machines. A line with a `<Key>` in it is typed key by key.
    fn types(&mut self, lines: &[(&str, &str)]) {
        for (machine, line) in lines {
            let keys = keys(line);
            if keys.iter().all(|key| matches!(key, Key::Char(_))) {
                self.copies(machine, line);
            } else {
                self.presses(machine, keys);
            }
        }
    }

    /// Does one entry of a solution, a command with its ids as the screen shows them.
    fn follows(&mut self, entry: &Entry) {
        if let Action::Command { machine, text } = &entry.action {
            let (machine, text) = (
                self.player().fill(machine, self.workbench()),
                self.player().fill(text, self.workbench()),
            );
            let text = self.looked_up(&machine, text);
            self.line(&machine, &text);
            return;
        }
        if entry.action == Action::Verb(Verb::CtrlC) {
            let machine =
                self.playthrough.inputs().iter().rev().find_map(|act| act.input.terminal());
            let machine = machine.unwrap_or_default().to_owned();
            return self.act(UserInput::Workbench(WorkbenchInput::Interrupt { machine }));
        }
        self.playthrough.play(&mut Script::of(entry.action.clone()));
        self.pass(2_000_000);
    }

    /// A command within `$(…)` is run first, and what it prints is typed in its place.
    fn looked_up(&mut self, machine: &str, text: String) -> String {
        let inner = text.split_once("$(docker ").and_then(|(_, rest)| rest.split_once(')'));
        // In several lines it is part of a script that is being written.
        let Some((inner, _)) = inner.filter(|_| !text.contains('\n')) else { return text };
        let (inner, whole) = (format!("docker {inner}"), format!("$(docker {inner})"));
        self.line(machine, &inner);
        let ids: Vec<String> =
            self.workbench().screen(machine).lines().map(str::to_owned).collect();
        text.replace(&whole, &ids.join(" "))
    }

    /// Types a line in which `<ROW COLUMN>` is copied from the last table that has it.
    fn copies(&mut self, machine: &str, line: &str) {
        let mut text = line.to_owned();
        if let Some((before, rest)) = line.split_once('<')
            && let Some((place, after)) = rest.split_once('>')
            && let Some((row, column)) = place.split_once(' ')
            && let Ok(row) = row.parse()
        {
            let shown = self.shown.iter().rev().filter(|(on, _)| on == machine);
            let has = |text: &&String| text.lines().next().is_some_and(|l| l.contains(column));
            let table = shown.map(|(_, text)| text).find(has);
            let Some(cell) = table.and_then(|text| cell(text, row, column)) else { return };
            text = [before, &cell, after].concat();
        }
        self.line(machine, &text);
    }

    /// Presses keys one by one; a letter comes as text, as it does from the page.
    fn presses(&mut self, machine: &str, keys: Vec<Key>) {
        for key in keys {
            let machine = machine.to_owned();
            self.act(UserInput::Workbench(if let Key::Char(letter) = key {
                WorkbenchInput::Text { machine, text: letter.to_string() }
            } else {
                WorkbenchInput::Key { machine, key }
            }));
            self.pass(KEY_US);
        }
    }

    /// Types a line in one of the ways in which lines come, and waits for its end.
    fn line(&mut self, machine: &str, line: &str) {
        let machine = machine.to_owned();
        let text = |text: String| {
            UserInput::Workbench(WorkbenchInput::Text { machine: machine.clone(), text })
        };
        let in_container = self.workbench().terminal(&machine).is_some_and(|view| view.raw);
        self.typed += 1;
        match self.typed % 4 {
            0 => {
                for letter in line.chars() {
                    self.act(text(letter.to_string()));
                    self.pass(KEY_US);
                }
            }
            1 if !line.contains('\n') && !in_container => {
                let (machine, text) = (machine.clone(), line.to_owned());
                self.act(UserInput::Workbench(WorkbenchInput::Insert { machine, text }));
                self.pass(5 * KEY_US);
            }
            _ => {
                self.act(text(line.to_owned()));
                self.pass(5 * KEY_US);
            }
        }
        self.act(UserInput::Workbench(WorkbenchInput::Key {
            machine: machine.clone(),
            key: Key::Enter,
        }));
        let until = self.workbench().now().0 + PATIENCE_US;
        // The next line may be for a shell inside a container.
        let reads =
            |workbench: &Workbench| workbench.terminal(&machine).is_some_and(|view| view.raw);
        while self.workbench().busy(&machine)
            && !reads(self.workbench())
            && self.workbench().now().0 < until
        {
            self.pass(100_000);
        }
        if self.workbench().busy(&machine) && !reads(self.workbench()) {
            self.act(UserInput::Workbench(WorkbenchInput::Interrupt { machine: machine.clone() }));
        }
        // A person reads the answer and watches the map before typing on.
        let until = self.workbench().now().0 + WATCHES_US;
        self.pass(2_000_000 + u64::from(self.typed % 3) * 1_500_000);
        while !self.workbench().lab().quiet() && self.workbench().now().0 < until {
            self.pass(500_000);
        }
        self.shown.push((machine.clone(), self.workbench().screen(&machine)));
    }
}

/// The date on the person's device, whose clock goes as fast as the lab's.
fn date(Timestamp(us): Timestamp) -> Date {
    BEGUN.after(u32::try_from(us / 60_000_000).unwrap_or(0))
}

/// A cell of a table as docker prints it: its columns begin where their titles do.
fn cell(screen: &str, row: usize, column: &str) -> Option<String> {
    let mut lines = screen.lines();
    let from = lines.next()?.match_indices(column).map(|(at, _)| at).next()?;
    let rest: String = lines.nth(row.checked_sub(1)?)?.chars().skip(from).collect();
    let cell = rest.split("  ").next()?.trim();
    // `docker node ls` marks the node that answers.
    let cell = cell.split(' ').next()?;
    (!cell.is_empty()).then(|| cell.to_owned())
}
