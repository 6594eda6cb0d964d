//! A person's own files go through the rehearsal, and come out as a download.

use super::Page;
use api::Release;
use lesson::Work;
use lesson::work::Head;
use rehearsal::Source;
use std::collections::BTreeMap;
use wire::files::Read;
use wire::rehearsing::{Asked, Form, Reading, Stand, Told};
use wire::{FromWorker, ToWorker};

const STACK: &str = "services:
  proxy:
    image: nginx
    ports: ['80:80']
    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
  api:
    image: registry.acme.com.br/vendas/api:2
    secrets: [token]
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: '${DB_PASSWORD}'}
    volumes: ['data:/var/lib/postgresql/data']
volumes: {data: {}}
configs: {site: {file: ./nginx.conf}}
secrets: {token: {file: ./secrets/token.txt}}
";

const FILES: [(&str, &str); 4] = [
    (".env", "DB_PASSWORD=hunter2-db\n"),
    ("nginx.conf", "server { listen 80; location / { proxy_pass http://api:3000; } }\n"),
    ("secrets/token.txt", "hunter2-token\n"),
    ("stack.yml", STACK),
];

impl Page {
    fn ask(&mut self, asked: Asked) -> Told {
        let told = |news| if let FromWorker::Rehearsed(told) = news { Some(told) } else { None };
        self.give(ToWorker::Rehearse(asked)).into_iter().find_map(told).expect("an answer")
    }

    fn hand_in(&mut self, files: Vec<Read>) -> Form {
        let Told::Sorted { stack, others } = self.ask(Asked::Sort(files)) else {
            panic!("unsorted")
        };
        Form { stack: Vec::from_iter(stack), others, ..Form::of(String::new()) }
    }

    fn reading(&mut self, form: &Form) -> Reading {
        let Told::Needs(reading) = self.ask(Asked::Needs(form.clone())) else { panic!("unread") };
        reading
    }

    fn rehearse(&mut self, form: &Form) -> Stand {
        loop {
            let Told::Stand(_, stand) = self.ask(Asked::Next(form.clone())) else {
                panic!("no stand")
            };
            if stand.progress.is_none() {
                return stand;
            }
        }
    }
}

/// The files of the download, as a new worker makes it after a reload.
fn download(stand: &Stand) -> BTreeMap<String, String> {
    let news = Page::default().give(ToWorker::Rehearse(Asked::Download(stand.kept.clone())));
    let zip = |news| if let FromWorker::Archive(_, bytes) = news { Some(bytes) } else { None };
    let files =
        authoring::archive::unpack(&news.into_iter().find_map(zip).unwrap(), |_| true).unwrap();
    files
        .into_iter()
        .map(|(path, bytes)| (path, String::from_utf8(bytes.unwrap()).unwrap()))
        .collect()
}

fn paths(files: &[Source]) -> Vec<&str> {
    files.iter().map(|file| file.path.as_str()).collect()
}

fn codes(stand: &Stand) -> Vec<&str> {
    stand.report.iter().flat_map(|it| &it.entries).map(|it| it.code.as_str()).collect()
}

#[test]
fn several_files_are_fixed_and_downloaded_without_their_secrets() {
    let mut page = Page::default();
    let picked = FILES.map(|(path, text)| Read::of_text(path.trim_start_matches("secrets/"), text));
    let mut form = Form { name: "vendas".into(), ..page.hand_in(picked.into()) };
    assert_eq!(paths(&form.stack), ["stack.yml"]);
    let reading = page.reading(&form);
    assert!(reading.warning.is_empty() && reading.needs.variables.is_empty(), "{reading:?}");

    let first = page.rehearse(&form);
    assert!(codes(&first).contains(&"data-left-behind"), "{first:?}");
    assert!(download(&first)["LEIA-ME.html"].contains("ainda não recebeu"));
    form.stack = first.all_fixed;
    let fixed = page.rehearse(&form);
    assert!(!codes(&fixed).contains(&"data-left-behind"), "{fixed:?}");

    let files = download(&fixed);
    assert_eq!(Vec::from_iter(files.keys()), ["LEIA-ME.html", "nginx.conf", "stack.yml"]);
    assert!(files["stack.yml"].contains("node.hostname == ${NODE_OF_DB:?}"));
    assert!(files.values().all(|text| !text.contains("hunter2")));
    let html = files["LEIA-ME.html"].replace("&amp;", "&").replace("&quot;", "\"");
    for wanted in [
        "docker login registry.acme.com.br",
        "(set -a && . ./.env && : \"${NODE_OF_DB:?}\" && \
         docker stack deploy -c stack.yml --with-registry-auth vendas)",
        "três gerentes",
        "Um volume novo começa vazio",
    ] {
        assert!(html.contains(wanted), "{wanted}: {html}");
    }
    // Docker waits five seconds before it restarts a task.
    let after_kill = html.split("<tr><td>db</td><td>").nth(1).unwrap().split(" s<").next().unwrap();
    assert!((5..15).contains(&after_kill.parse::<u32>().unwrap()), "{html}");
}

#[test]
fn a_folder_brings_only_what_its_stack_uses() {
    let more = [("src/main.js", "let a"), ("logo.png", "\0\0\0"), ("compose.yml", STACK)];
    let all =
        FILES.iter().chain(&more).map(|(path, text)| Read::of_text(&format!("a/{path}"), text));
    let form = Page::default().hand_in(all.collect());
    assert_eq!(paths(&form.stack), ["stack.yml"]);
    assert_eq!(paths(&form.others), [".env", "compose.yml", "nginx.conf", "secrets/token.txt"]);
}

#[test]
fn what_is_wrong_with_a_form_is_said_before_it_runs() {
    let mut page = Page::default();
    let only_env = page.hand_in(vec![Read::of_text(".env", "A=1")]);
    assert!(page.reading(&only_env).error.contains("`services:`"));
    let warning = page.reading(&Form::of(STACK.into())).warning;
    assert!(warning.contains("`nginx.conf`, `secrets/token.txt`"), "{warning}");

    let mut form = Form::of("services: {a: {image: nginx, ports: ['${PORT}:80']}}".into());
    form.variables.push(("PORT".into(), "eighty".into()));
    let reading = page.reading(&form);
    assert!(!reading.error.is_empty() && reading.needs.variables[0].0 == "PORT", "{reading:?}");
}

#[test]
fn the_example_loses_data_and_has_a_fix() {
    let mut page = Page::default();
    let Told::Filled(form) = page.ask(Asked::Example) else { panic!("no example") };
    let stand = page.rehearse(&form);
    assert!(codes(&stand).contains(&"data-left-behind") && !stand.all_fixed.is_empty());
}

#[test]
fn a_lab_gives_its_files_variables_and_nodes_and_stays_as_it_was() {
    let head = Head::free(1, (1, 4), Release::V29);
    let mut page = Page::of(&Work::new("", head, Vec::new(), 0, 0));
    let pinned =
        "image: postgres:${PG}\n    deploy: {placement: {constraints: [node.labels.db == 1]}}";
    let stack = STACK.replace("image: postgres:17", pinned);
    let files = FILES.iter().copied().chain([("notes.txt", "mine")]).map(|(path, text)| {
        Read::of_text(&format!("shop/{path}"), if text == STACK { &stack } else { text })
    });
    page.give(ToWorker::Put("node1".into(), files.collect()));
    assert!(page.frame.stacks.is_empty());
    for line in [
        "docker node update --label-add db=1 node3",
        "PG=17 docker stack deploy -c shop/stack.yml vendas",
        "docker service scale -d vendas_proxy=2",
        "echo '# edited' >> shop/stack.yml",
    ] {
        page.enter("node1", line);
        page.wait(5);
    }
    assert_eq!(page.frame.stacks[0].name, "vendas");
    let before = (page.stored.inputs.clone(), page.worker.lab.workbench().view().clone());

    let asked = Asked::FromLab { stack: "vendas".into(), slot: String::new() };
    let Told::Filled(form) = page.ask(asked) else { panic!("no form") };
    assert_eq!(form.stack[0].text, stack + "# edited\n");
    assert_eq!(paths(&form.others), [".env", "nginx.conf", "secrets/token.txt"]);
    assert_eq!(form.variables, [("PG".to_owned(), "17".to_owned())]);
    assert!(page.reading(&form).notes.concat().contains("vendas_proxy"));

    let stand = page.rehearse(&form);
    let mut entries = stand.report.iter().flat_map(|it| &it.entries);
    let deployed = entries.find(|it| it.title == "Fazer o deploy").unwrap();
    assert!(deployed.sentences.contains(&"db: roda em node3.".to_owned()), "{deployed:?}");
    let Told::Replay(_, work) = page.ask(Asked::Replay(form, deployed.replay.unwrap())) else {
        panic!("no replay")
    };
    let replay = Page::of(&Work::from_text(&work).unwrap());
    assert!(
        replay.worker.lab.workbench().deployments().count() == 1 && replay.frame.stacks.is_empty()
    );
    let html = &download(&stand)["LEIA-ME.html"];
    assert!(html.contains("Máquinas ao todo: 4") && html.contains(Release::V29.engine()), "{html}");
    assert!(before == (page.stored.inputs.clone(), page.worker.lab.workbench().view().clone()));
}
