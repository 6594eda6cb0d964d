//! Keeps the storage of a browser in which lessons were begun, as the page writes it: run once for
//! a release, with its page (`ENXAME_PAGE`). Later releases must open it (`journeys/kept.rs`).

mod certificate;
mod term;

use anyhow::{Context, Result, ensure};
use e2e::kept::{RECORDED, SHOWN, entries, waits};
use e2e::key::{CONTROL, ENTER};
use e2e::{Journey, scorm};
use serde_json::{Map, Value, json};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, fs, thread};

/// Lessons that were begun, each in a language and with what was typed at its first terminal.
/// `<ID>` is copied from the screen: the last id there.
const BEGUN: [(&str, &[&str]); 4] = [
    (
        "replicas-e-scale&lang=en",
        &["docker service scale -d web=8", "docker service ps web", "docker service ls"],
    ),
    (
        "secrets-e-configs&lang=es",
        &[
            "printf 's3nh4' | docker secret create db_senha -",
            "docker service create --name db --secret db_senha redis:7",
            "docker secret ls",
            "docker secret rm <ID>",
        ],
    ),
    ("plantao-blog-do-jeito-que-estava&lang=pt", &["docker node ls", "docker stack ls"]),
    (
        "servico-e-convergencia&lang=pt",
        &[
            "docker service create -p 5000:5000 --name web sposigor/app-flask-teste:1",
            "docker service ls",
            "docker service ps <ID>",
            "docker run -d nginx:alpine",
            "docker ps",
            "docker rm <ID>",
            "docker rm -f <ID>",
        ],
    ),
];

/// The free lab, with a file from nano, a build, a registry and Compose.
const FREE: [&str; 8] = [
    "docker run -d -p 5000:5000 registry:2",
    "echo 'FROM nginx:alpine' > Dockerfile; echo 'RUN echo pronto > /pronto' >> Dockerfile",
    "docker build -t localhost:5000/site .",
    "docker push localhost:5000/site",
    "docker compose up -d",
    "docker compose exec site cat /pronto",
    "docker compose exec site cat /falta",
    "cat compose.yml",
];
const COMPOSE: &str = "services: {site: {image: localhost:5000/site, ports: [8080:80]}}";

/// The first route of our course, which the learner takes.
const ROUTE: &str = "Um site no meu servidor";

/// The prompt of the open terminal.
const FIELD: &str = "#prompt";

/// Everything that the browser holds.
const TAKE: &str = "
    const done = (r) => new Promise((yes, no) => {
        r.onsuccess = () => yes(r.result);
        r.onerror = no;
    });
    const base = await done(indexedDB.open('enxame', 1));
    const all = base.transaction('pieces').objectStore('pieces');
    const [keys, values] = [await done(all.getAllKeys()), await done(all.getAll())];
    const pieces = keys.map((key, k) => [key, values[k]]);
    return { local: Object.entries(localStorage), pieces };";

/// Plays in the page, and gives the text of a file.
type Maker = fn() -> Result<String>;

const FILES: [(&str, Maker); 6] = [
    ("storage.json", in_our_course),
    ("storage-course.json", in_a_teachers_course),
    ("storage-recording.json", in_the_recorder),
    ("storage-term.json", term::after_a_term),
    ("scorm.json", in_a_platform),
    ("certificate.json", certificate::of_two_lessons),
];

fn main() -> Result<()> {
    let folder = PathBuf::from(env::args_os().nth(1).context("usage: keep FOLDER")?);
    for (name, make) in FILES {
        // A corpus is never made again, and a run that broke off goes on where it was.
        if !folder.join(name).exists() {
            fs::write(folder.join(name), make().context(name)?)?;
        }
    }
    Ok(())
}

/// The storage, with what the page showed of each lab, as the text of a file.
fn taken(journey: &Journey, shown: &Map<String, Value>, route: Option<&str>) -> Result<String> {
    let mut kept = journey.script(&waits(TAKE), &json!([]))?;
    ensure!(kept["pieces"].as_array().is_some_and(|pieces| !pieces.is_empty()), "no long work");
    entries(&mut kept).for_each(|(_, value)| *value = course::corpus::shortened(value));
    let all = json!({
        "address": journey.address(),
        "kept": kept,
        "shown": shown,
        "route": route,
        "recorded": journey.script(RECORDED, &json!([]))?,
    });
    Ok(serde_json::to_string_pretty(&all)? + "\n")
}

fn in_our_course() -> Result<String> {
    let journey = Journey::start()?;
    let mut shown = Map::new();
    for (lesson, lines) in BEGUN {
        journey.goto(&format!("?licao={lesson}"))?;
        shown.insert(lesson.to_owned(), work(&journey, lines)?);
    }
    journey.press("[data-lesson-menu]")?;
    journey.choose_route(0)?;
    journey.press("[data-go-on]")?;
    journey.wait_for_text("[data-pane=lesson] h1", "Os primeiros contêineres")?;
    let lines = ["docker run hello-word", "docker run hello-world"];
    shown.insert("conteineres&lang=pt".to_owned(), work(&journey, &lines)?);
    free_lab(&journey)?;
    // The page's bare address opens what was open last, so that lab has to be looked at first.
    shown.shift_insert(0, String::new(), journey.script(SHOWN, &json!([]))?);
    taken(&journey, &shown, Some(ROUTE))
}

/// A student has opened a teacher's link, done a step of her lesson and skipped one of her exam.
fn in_a_teachers_course() -> Result<String> {
    let link = teachers_link()?;
    let journey = Journey::start()?;
    let mut shown = Map::new();
    journey.goto(&link)?;
    journey.pick("[data-open-lesson$='leve.md']")?;
    let lines = ["echo Olá > index.html", "docker config create ola index.html", "cat index.html"];
    shown.insert("redes-ii--leve".to_owned(), work(&journey, &lines)?);
    journey.press("[data-lesson-menu]")?;
    journey.pick("[data-open-lesson$='prova.md']")?;
    journey.enter_exam("Ana Lima", "ana@example.org")?;
    journey.press("[data-reply=rename]")?;
    journey.press("[data-skip-step]")?;
    let lines = ["docker service create -d --name outro nginx", "docker service ls"];
    shown.insert("redes-ii--prova".to_owned(), work(&journey, &lines)?);
    taken(&journey, &shown, None)
}

/// A teacher has recorded two steps, the second under traffic, and is in the middle of a third.
fn in_the_recorder() -> Result<String> {
    let journey = Journey::start()?;
    journey.goto("?licao=primeiro-servico")?;
    journey.see("[data-current-step]")?;
    journey.teachers_tool("record")?;
    journey.see("[data-record=start]:enabled")?;
    write_in_nano(&journey, "notas.txt", "para a turma")?;
    journey.press("[data-record=start]:enabled")?;
    type_line(&journey, "docker service create -q --name site -p 80:80 nginx")?;
    journey.type_into(".recorder textarea", "Um site que cresce")?;
    end_step(&journey, ".take", "Crie o `site` com `nginx` na porta 80.")?;
    type_line(&journey, "curl -s localhost | head -1")?;
    journey.press("[data-act=traffic]")?;
    type_line(&journey, "docker service update -q --replicas 3 site")?;
    end_step(&journey, ".take + .take", "Aumente para três réplicas.")?;
    type_line(&journey, "docker node promote worker1; cat notas.txt")?;
    let shown = Map::from_iter([(String::new(), journey.script(SHOWN, &json!([]))?)]);
    taken(&journey, &shown, None)
}

/// Ends a step of the recording, and writes its text. `take` is the selector of that step.
fn end_step(journey: &Journey, take: &str, text: &str) -> Result<()> {
    journey.press("[data-record=end]:enabled")?;
    journey.see(&format!("{take} :checked"))?;
    journey.type_into(&format!("{take} .words:last-child textarea"), text)
}

/// Plays half of a SCORM package's lesson, and returns the data that the platform then holds.
fn in_a_platform() -> Result<String> {
    let folder = env::temp_dir().join(format!("enxame-keep-{}", std::process::id()));
    scorm::make_package(&folder)?;
    let journey = Journey::start_on(&folder)?;
    scorm::enter(&journey, &scorm::new_student("ana"))?;
    type_line(&journey, "docker service create --nome site nginx")?;
    write_in_nano(&journey, "notas.txt", "falta aumentar")?;
    type_line(&journey, "docker service create --name site nginx")?;
    let known = scorm::leave(&journey, "50", "incomplete")?;
    fs::remove_dir_all(folder)?;
    Ok(serde_json::to_string_pretty(&known)? + "\n")
}

/// The end of the address that the page makes of the course in `tests/lessons/course`.
fn teachers_link() -> Result<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons/course");
    let mut files = Vec::new();
    for name in ["curso.md", "leve.md", "prova.md", "nos.svg"] {
        files.push((name.to_owned(), fs::read_to_string(folder.join(name))?));
    }
    link_of_course(&files, "Prova de teste")
}

/// The end of the address that the page makes of a course's files. `last` is a lesson's title.
fn link_of_course(files: &[(String, String)], last: &str) -> Result<String> {
    let journey = Journey::start()?;
    let files = Vec::from_iter(files.iter().map(|(name, text)| (name.as_str(), text.as_str())));
    journey.build_course(&files, last)?;
    journey.press("[data-build=link]:enabled")?;
    journey.offered_link()
}

/// Types lines in the lesson that is opening, and gives what the page shows then.
fn work(journey: &Journey, lines: &[&str]) -> Result<Value> {
    for css in ["[data-current-step]", "[data-simulator=here]", FIELD] {
        journey.see(css)?;
    }
    lines.iter().try_for_each(|line| type_line(journey, line))?;
    thread::sleep(Duration::from_secs(8));
    journey.script(SHOWN, &json!([]))
}

fn free_lab(journey: &Journey) -> Result<()> {
    journey.goto("?cluster=1 machine")?;
    journey.see("[data-simulator=here]")?;
    write_in_nano(journey, "compose.yml", COMPOSE)?;
    FREE.iter().try_for_each(|line| type_line(journey, line))?;
    // The page's editor saves a file, and the small browser asks for a page.
    journey.press("[data-mode=files]")?;
    journey.press("[data-new-file] input")?;
    journey.type_into("[data-new-file] input", "notas.txt")?;
    journey.press("[data-new-file] button")?;
    journey.press("[data-painted] #file")?;
    journey.keys(&format!("escrito no editor{ENTER}"))?;
    journey.press("[data-save]")?;
    journey.see("[data-saved-file=true]")?;
    journey.press("[data-open-browser]")?;
    journey.see("#address:focus")?;
    journey.chord(&[CONTROL, 'a'])?;
    journey.keys(&format!("node1:8080/visitada{ENTER}"))?;
    journey.see(".served iframe")?;
    type_line(journey, "cat notas.txt; docker compose logs site 2>&1 | grep -o 'GET /visitada'")
}

/// Writes a file, in a terminal where no command has succeeded yet.
fn write_in_nano(journey: &Journey, file: &str, text: &str) -> Result<()> {
    journey.press(FIELD)?;
    journey.type_into(FIELD, &format!("nano {file}{ENTER}"))?;
    journey.wait_for_text("[data-terminal]", "GNU nano")?;
    journey.keys(text)?;
    journey.chord(&[CONTROL, 'x'])?;
    journey.keys(&format!("y{ENTER}"))?;
    journey.see(".block[data-exit='0']")
}

fn type_line(journey: &Journey, line: &str) -> Result<()> {
    let id = "return [...document.querySelector('[role=log]').innerText.matchAll(\
        /^(?:[0-9a-z]{25}|[0-9a-f]{12}|[0-9a-z]{12})(?= )/gm)].pop()?.[0] ?? ''";
    let id = journey.script(id, &json!([]))?;
    let line = line.replace("<ID>", id.as_str().unwrap_or_default());
    journey.click(FIELD)?;
    journey.chord(&[CONTROL, 'u'])?;
    journey.type_into(FIELD, &format!("{line}{ENTER}"))?;
    journey.wait_until(&format!(
        "[...document.querySelectorAll('.block')].slice(-1).some((block) => \
         block.dataset.exit && block.innerText.includes({}))",
        json!(line)
    ))?;
    // A person reads, and tasks turn green.
    thread::sleep(Duration::from_secs(3));
    Ok(())
}
