//! Generates the files of the benchmark `features`, in any size.

use serde_json::json;

/// Paths and their texts.
pub(super) type Files = Vec<(String, String)>;

/// The file that becomes standard input.
pub(super) const TYPED: &str = "typed.txt";

const SMALL_CLUSTER: &str = "1 manager, 3 workers";
const PAUSE_US: usize = 20_000_000;

struct Step {
    command: String,
    check: String,
}

/// Every three steps create a service, update it and remove it.
fn step(number: usize) -> Step {
    let name = format!("shop{}", number / 3);
    let (command, check) = match number % 3 {
        0 => (
            format!("docker service create --name {name} --replicas 3 -p 8080:80 httpd:2.4"),
            format!("within 60s service {name} replicas == 3/3"),
        ),
        1 => (
            format!("docker service update --image nginx:1.27 {name}"),
            format!("service {name} image ~ \"nginx*\""),
        ),
        _ => (format!("docker service rm {name}"), format!("service[name == {name}] count == 0")),
    };
    Step { command, check }
}

fn commands(count: usize) -> Vec<String> {
    (0..count).map(|number| step(number).command).collect()
}

fn lesson_text(steps: usize, cluster: &str, introduction: &str) -> String {
    let mut text = format!(
        "---\nid: bench\ntitle: Bench\nlang: en\ncluster: {cluster}\ndocker: 29.7\nseed: 3\n\
         minutes: 10\n---\n\n{introduction}\n"
    );
    for number in 1..=steps {
        let Step { command, check } = step(number - 1);
        text += &format!(
            "\n## {number}. Go on\n\nRun `{command}`.\n\n\
             ```check\nstep s{number}\n{check} -> Not yet.\ndone Done.\n```\n\n\
             ```hint\nSee `docker service --help`.\n```\n\n\
             ```solution\nroot@node1 $ {command}\n```\n"
        );
    }
    text
}

/// A saved work in a lesson, or else in a free lab.
fn work(lesson: Option<&str>, lines: &[String], student: usize) -> String {
    let act = |(number, line): (usize, &String)| {
        let input = json!({"Line": {"machine": "node1", "line": line}});
        // Students with the same instants and seed would be taken for copiers.
        json!({"t": number * PAUSE_US + student * 2000, "d": {"i": input}})
    };
    let (file, head) = match lesson {
        Some(text) => ("lesson.md", json!({"seed": 3 + student, "text": text})),
        None => ("", json!({"seed": 3, "free": [1, 4]})),
    };
    let work = json!({
        "enxame": 4,
        "lesson": file,
        "head": head,
        "acts": Vec::from_iter((1..).zip(lines).map(act)),
        "now": (lines.len() + 3) * PAUSE_US,
        "name": format!("Student {student}"),
        "key": (1000 + student).to_string(),
    });
    work.to_string()
}

fn file(name: &str, text: String) -> Files {
    vec![(name.to_owned(), text)]
}

pub(super) fn lesson(steps: usize) -> Files {
    file("lesson.md", lesson_text(steps, SMALL_CLUSTER, "Run some services."))
}

pub(super) fn session(steps: usize) -> Files {
    [lesson(steps), file(TYPED, commands(steps).join("\n") + "\n")].concat()
}

fn with_work(text: String, lines: &[String]) -> Files {
    [file("work.json", work(Some(&text), lines, 0)), file("lesson.md", text)].concat()
}

pub(super) fn finished_work(steps: usize) -> Files {
    with_work(lesson_text(steps, SMALL_CLUSTER, "Run some services."), &commands(steps))
}

pub(super) fn large_lab(tasks: usize) -> Files {
    let create = format!("docker service create -d --name many --replicas {tasks} nginx");
    with_work(lesson_text(1, "1 manager, 49 workers", "Run many tasks."), &[create])
}

pub(super) fn free_work(lines: usize) -> Files {
    file("work.json", work(None, &commands(lines), 0))
}

pub(super) fn page(sections: usize) -> Files {
    let section = |command: &String| format!("## Go on\n\n```console\n$ {command}\n```\n\n");
    let sections = String::from_iter(commands(sections).iter().map(section));
    file("page.md", format!("# Services\n\nThis page uses a swarm.\n\n{sections}"))
}

pub(super) fn class(students: usize) -> Files {
    submissions(students, 1)
}

pub(super) fn versions(count: usize) -> Files {
    submissions(30, count)
}

/// The versions differ only in prose, and most students stop before the end.
fn submissions(students: usize, versions: usize) -> Files {
    let text = |version| lesson_text(6, SMALL_CLUSTER, &format!("Revision {version}."));
    let lessons = (0..versions).map(|version| (format!("lessons/{version}.md"), text(version)));
    let works = (0..students).map(|student| {
        let lines = [vec![format!("echo {student}")], commands(6 - student % 3)].concat();
        (format!("class/{student}.json"), work(Some(&text(student % versions)), &lines, student))
    });
    lessons.chain(works).collect()
}

/// Every three services are a site, a worker and a database that may leave its data behind.
pub(super) fn stack(services: usize) -> Files {
    let (mut text, mut volumes) = ("services:\n".to_owned(), "volumes:\n".to_owned());
    for number in 0..services / 3 {
        let port = 8000 + number;
        text += &format!(
            "  site{number}:\n    image: httpd:2.4\n    ports: [\"{port}:80\"]\n  \
             worker{number}:\n    image: alpine:3.20\n    command: sleep 1d\n    \
             deploy:\n      replicas: 2\n  \
             db{number}:\n    image: postgres:16\n    environment: [POSTGRES_PASSWORD=x]\n    \
             volumes: [\"data{number}:/var/lib/postgresql/data\"]\n"
        );
        volumes += &format!("  data{number}:\n");
    }
    file("stack.yml", text + &volumes)
}
