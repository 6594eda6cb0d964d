//! The limits, and downloads from a mock that answers as GitHub's docs describe.

use super::github::{Failure, Fetching, Reply, of_zip};
use super::*;
use lab::os::github::{Download, Source};
use lesson::work::{Head, TimedInput, UserInput, Work};
use serde_json::json;
use terminal::{Supply, Workbench, WorkbenchInput};

const LISTING: &str = "https://api.github.com/repos/ana/loja/git/trees/HEAD?recursive=1";
const REPOSITORY: &str = "https://github.com/ana/loja";
const RAW: &str = "https://raw.githubusercontent.com/ana/loja/main/stack.yml";

fn github(address: &str) -> Reply {
    let listing = json!({ "sha": "9fb0", "truncated": false, "tree": [
        { "path": "aula 1", "mode": "040000", "type": "tree" },
        { "path": "aula 1/pão#.txt", "mode": "100644", "type": "blob", "size": 5 },
        { "path": "deploy.sh", "mode": "100755", "type": "blob", "size": 11 },
        { "path": "foto.png", "mode": "100644", "type": "blob", "size": 100_001 },
        { "path": "link", "mode": "120000", "type": "blob", "size": 9 },
        { "path": "tema", "mode": "160000", "type": "commit" },
        { "path": "../fora", "mode": "100644", "type": "blob", "size": 1 },
    ]});
    match address.trim_start_matches("https://raw.githubusercontent.com/ana/loja/") {
        LISTING => Reply::Body(listing.to_string().into()),
        "HEAD/aula%201/p%C3%A3o%23.txt" => Reply::Body("broa\n".into()),
        "HEAD/deploy.sh" => Reply::Body("echo no ar\n".into()),
        "main/stack.yml" => Reply::Body("services:\n".into()),
        _ => Reply::Status(404),
    }
}

fn fetch(address: &str, ask: impl Fn(&str) -> Reply) -> Result<Download, Failure> {
    let mut fetching = Fetching::new(Source::of_address(address).unwrap());
    while let Some(address) = fetching.addresses().first() {
        fetching.hear(ask(address))?;
    }
    Ok(fetching.download)
}

fn head() -> Head {
    Head::free(7, (0, 2), api::Release::NEWEST)
}

fn run(workbench: &mut Workbench, line: &str) -> String {
    workbench.input(WorkbenchInput::Line { machine: "node1".into(), line: line.into() });
    workbench.advance(20_000_000);
    workbench.screen("node1").trim().to_owned()
}

/// Fetches what is offered under the last line, which must be this address.
fn accept(workbench: &mut Workbench, address: &str) {
    let offered = |workbench: &Workbench| {
        workbench.terminal("node1").unwrap().blocks.last().unwrap().offer.sources.clone()
    };
    assert_eq!(Vec::from_iter(offered(workbench).iter().map(Source::address)), [address]);
    workbench.input(WorkbenchInput::Supply(Supply::Files(fetch(address, github).unwrap().into())));
    assert_eq!(offered(workbench), []);
}

#[test]
fn a_fetched_repository_is_cloned_on_every_machine() {
    let workbench = &mut lesson::ready_workbench(&head().free_lab(), 7);
    let clone =
        "git clone -q https://github.com/Ana/loja.git && cd loja && ./deploy.sh && cat aula*/*";
    assert!(run(workbench, clone).contains("fatal: unable to access"));
    accept(workbench, REPOSITORY);
    assert_eq!(run(workbench, clone), "no ar\nbroa");
    assert_eq!(
        workbench.notes("node1"),
        [api::note!("note.git.skipped", paths = "link, tema, ../fora, foto.png")]
    );
    assert_eq!(run(workbench, &format!("ssh node2 '{clone}'")), "no ar\nbroa");
    assert_eq!(run(workbench, "echo >> deploy.sh; git status -s"), "M deploy.sh");
    assert_eq!(run(workbench, "git checkout aula-2; echo $?"), "128");
    let unplugged = format!("cortar node1; timeout 9 git clone -q {REPOSITORY} outra; ls outra");
    assert!(run(workbench, &unplugged).contains("No such file"));
}

#[test]
fn a_raw_file_reaches_machines_and_containers() {
    let workbench = &mut lesson::ready_workbench(&head().free_lab(), 7);
    let inside = format!("docker run -q --rm alpine wget -qO- {RAW}");
    run(workbench, &inside);
    accept(workbench, RAW);
    assert_eq!(run(workbench, &inside), "services:");
    assert_eq!(run(workbench, &format!("curl -sO {RAW}; cat stack.yml")), "services:");
    assert_eq!(
        run(workbench, &format!("curl -sL {REPOSITORY}/raw/refs/heads/main/stack.yml")),
        "services:"
    );
}

#[test]
fn no_path_in_a_strangers_work_leaves_the_clone() {
    let workbench = &mut lesson::ready_workbench(&head().free_lab(), 7);
    let mut download = fetch(REPOSITORY, github).unwrap();
    download.files[0].path = "../../etc/fora".to_owned();
    let supply = WorkbenchInput::Supply(Supply::Files(download.into()));
    let work = Work::new(
        "",
        head(),
        vec![TimedInput::new(workbench, UserInput::Workbench(supply.clone()))],
        0,
        0,
    );
    assert_eq!(Work::from_link(&work.to_link()).unwrap().inputs, work.inputs);
    workbench.input(supply);
    assert_eq!(
        run(workbench, &format!("git clone -q {REPOSITORY}; find / -name fora")),
        "/root/loja/etc/fora"
    );
}

#[test]
fn each_failure_has_its_own_message_with_the_zip_as_the_way_out() {
    let mut messages = std::collections::BTreeSet::new();
    for (reply, failure) in [
        (Reply::Nothing, Failure::Offline),
        (Reply::Status(404), Failure::Missing),
        (Reply::Status(403), Failure::RateLimit),
        (Reply::Status(429), Failure::RateLimit),
        (Reply::Body(r#"{"tree":[],"truncated":true}"#.into()), Failure::CutOff),
        (Reply::Body("<h1>Wi-Fi</h1>".into()), Failure::Unexpected(200)),
    ] {
        assert_eq!(fetch(REPOSITORY, |_| reply.clone()), Err(failure));
        messages.insert(failure.told(&Source::of_address(REPOSITORY).unwrap()));
    }
    assert_eq!(messages.iter().filter(|message| message.contains("Download ZIP")).count(), 5);
    let breaks_off =
        |address: &str| if address == LISTING { github(address) } else { Reply::Nothing };
    assert_eq!(fetch(REPOSITORY, breaks_off), Err(Failure::Offline));
    assert_eq!(fetch(RAW, |_| Reply::Body(vec![0; MAX_EACH + 1])), Err(Failure::TooLarge));
}

#[test]
fn the_room_goes_to_what_docker_reads() {
    let file = |path: &str, size| (path.to_owned(), Ok(vec![0; size]));
    for (size, fitting) in [(1, MAX_FILES), (MAX_EACH, MAX_ALL / MAX_EACH)] {
        let mut files = Vec::from_iter((0..300).map(|number| file(&format!("{number}.js"), size)));
        files.push(file("z/z/Dockerfile", size));
        let (chosen, skipped) = choose(files);
        assert_eq!((chosen.len(), chosen.last().unwrap().path()), (fitting, "z/z/Dockerfile"));
        assert_eq!(skipped.named.len() + skipped.more as usize, 301 - fitting);
    }
    let deep = "a/".repeat(MAX_DEPTH) + "b";
    let paths = ["/etc/a", "a/../../b", "..\\a", "a\nb", &deep, "a/.git/b", "a/.git/c"];
    let (chosen, skipped) = choose(paths.map(|path| file(path, 1)).to_vec());
    assert_eq!((chosen.len(), skipped.named.len()), (0, 6));
}

#[test]
fn a_zip_answers_only_for_its_own_repository_and_branch() {
    let files = [("Loja-main/", 0), ("Loja-main/stack.yml", 9), ("Loja-main/a.pdf", 200_000)];
    let zip =
        archive::pack(&files.map(|(path, size)| (path.to_owned(), vec![b'x'; size]))).unwrap();
    let download =
        |address: &str| of_zip(&Source::of_address(address).unwrap(), &unzip(&zip).unwrap());
    assert_eq!(download(REPOSITORY).unwrap().skipped.named, ["a.pdf"]);
    assert_eq!(download(RAW).unwrap().files[0].path, "stack.yml");
    for other in
        ["https://github.com/ana/lo", &format!("{REPOSITORY}/tree/dev"), &format!("{RAW}x")]
    {
        assert_eq!(download(other), None, "{other}");
    }
    assert!(!is_zip_of_repository(&zip));
    assert!(is_zip_of_repository(&[&zip[..zip.len() - 2], &[40, 0], &[b'a'; 40]].concat()));
}
