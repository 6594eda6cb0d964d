//! The files beside a page come into the lesson if its commands read them, and secrets never do.

use super::solution;
use crate::teach::{Ran, enxame, folder, good, has_all, input};
use std::fs;
use std::path::{Path, PathBuf};

/// The content of every file that must stay out of the lesson.
const PRIVATE: &str = "hunter2\n";

fn course(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = folder(name);
    for (path, text) in files {
        let file = folder.join(path);
        fs::create_dir_all(file.parent().expect("a folder")).expect("a folder");
        fs::write(file, text).expect("a file");
    }
    folder
}

/// Imports `course/p.md` from the folder above it.
fn import(folder: &Path) -> (String, Ran) {
    let ran = enxame(folder, &["import", "course/p.md", "-o", "l.md"], "");
    let lesson = fs::read_to_string(folder.join("l.md")).expect(&ran.err);
    assert!(!lesson.contains(PRIVATE.trim()), "{lesson}");
    (lesson, ran)
}

fn files(lesson: &str) -> Vec<&str> {
    lesson.split("```file\nnode1:/root/").skip(1).filter_map(|rest| rest.lines().next()).collect()
}

#[test]
fn a_stack_file_beside_the_page_is_deployed() {
    let [page, stack] =
        ["page.md", "stack.yml"].map(|name| input(&format!("lessons/import/beside/{name}")));
    let folder = course("beside-stack", &[("course/p.md", &page), ("course/stack.yml", &stack)]);
    let (lesson, ran) = import(&folder);
    assert_eq!(ran.status, 0, "{}", ran.err);
    assert_eq!(solution(&lesson)[0], "node1 $ docker stack deploy -c stack.yml escola");
    has_all(&ran.err, &["p.md:6:1: I310", "/root/stack.yml"]);
    has_all(&good(&folder, &["check", "--quick", "l.md"], ""), &["3 passos validados"]);
}

#[test]
fn files_that_other_files_name_are_copied_and_no_others() {
    let page = "```sh\necho notes.txt\ndocker stack deploy -c deploy/s.yml s\ncd app\n\
                docker build -t shop .\n```\n";
    let stack = "version: '3.8'\nservices:\n  web:\n    image: nginx\n    configs: [c]\n\
                 configs:\n  c:\n    file: ./c.conf\n";
    let folder = course(
        "beside-named",
        &[
            ("course/p.md", page),
            ("course/notes.txt", PRIVATE),
            ("course/deploy/s.yml", stack),
            ("course/deploy/c.conf", "a\n"),
            ("course/deploy/other.conf", PRIVATE),
            ("course/app/Dockerfile", "FROM nginx\nCOPY site /srv\n"),
            ("course/app/site/index.html", "b\n"),
            ("course/app/site/.env", PRIVATE),
        ],
    );
    let (lesson, ran) = import(&folder);
    assert_eq!(ran.status, 0, "{}", ran.err);
    let copied = ["deploy/s.yml", "deploy/c.conf", "app/Dockerfile", "app/site/index.html"];
    assert_eq!(files(&lesson), copied);
    has_all(&ran.err, &["app/site/.env não foi copiado"]);
    good(&folder, &["check", "--quick", "l.md"], "");
}

#[test]
fn a_password_in_a_copied_file_is_replaced_and_reported() {
    let page = "```sh\ndocker config create a a.conf\ndocker config create b b.conf\n```\n";
    let folder = course(
        "beside-passwords",
        &[
            ("course/p.md", page),
            ("course/a.conf", "port = 80\npassword = hunter2\n"),
            ("course/b.conf", "CHAVE_API=abc123\nSENHA=hunter2\n"),
        ],
    );
    let (lesson, ran) = import(&folder);
    has_all(&lesson, &["port = 80\npassword = example_password_1\n"]);
    has_all(&lesson, &["CHAVE_API=example_password_2\nSENHA=example_password_1\n"]);
    has_all(&ran.err, &["na cópia de b.conf", "senha: CHAVE_API, SENHA"]);
}

#[test]
fn secrets_and_files_outside_the_folder_are_never_copied() {
    let stack = "version: '3.8'\nservices:\n  web:\n    image: nginx\n    env_file: vars\n";
    let key = format!("-----BEGIN PRIVATE KEY-----\n{PRIVATE}");
    let folder = course(
        "beside-private",
        &[
            ("outside.txt", PRIVATE),
            ("course/.env", PRIVATE),
            ("course/db.txt", PRIVATE),
            ("course/piped.txt", PRIVATE),
            ("course/vars", PRIVATE),
            ("course/api-token.txt", PRIVATE),
            ("course/tls.txt", &key),
            ("course/s.yml", stack),
            ("course/Dockerfile", "FROM nginx\nCOPY . /srv\n"),
        ],
    );
    let outside = folder.join("outside.txt").display().to_string();
    let mut paths = vec!["../outside.txt", &outside, ".env", "api-token.txt", "tls.txt"];
    #[cfg(unix)]
    for (link, target) in [("link.txt", "../outside.txt"), ("up", ".."), ("plain", ".env")] {
        std::os::unix::fs::symlink(target, folder.join("course").join(link)).unwrap();
    }
    paths.extend(["link.txt", "up/outside.txt", "plain"]);
    let mut refused = Vec::from_iter(paths.iter().map(|it| format!("docker config create c {it}")));
    refused.extend(
        [
            "docker secret create a db.txt",
            "cat piped.txt | docker secret create b -",
            "docker stack deploy -c s.yml s",
            "docker build -t all .",
        ]
        .map(String::from),
    );
    let page =
        format!("```sh\ndocker volume create data\ncat db.txt\n{}\n```\n", refused.join("\n"));
    fs::write(folder.join("course/p.md"), page).unwrap();
    let (lesson, ran) = import(&folder);
    assert_eq!((ran.status, files(&lesson)), (1, vec![]));
    assert_eq!(lesson.matches("```unresolved").count(), refused.len(), "{}", ran.err);
    has_all(&ran.err, &["db.txt não foi copiado para a lição (ele pode ter segredos"]);
}
