//! `enxame scorm`: what a package is called, what it carries, and what its teacher is told.
#![allow(clippy::expect_used, reason = "a test that cannot go on should stop")]

use crate::common;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

const INDEX: &str = "<html data-languages=\"pt-BR en es\">\
    <meta name=\"enxame-course\" content=\"\"><script></script>";

const EMPTY_FILES: [&str; 17] = [
    "scorm.js",
    "texts/pt.txt",
    "texts/pt.later.txt",
    "texts/en.txt",
    "texts/en.later.txt",
    "texts/es.txt",
    "lessons/curso.md",
    "lessons/comum.md",
    "lessons/comum.es.md",
    "lessons/visita-guiada.md",
    "lessons/jobs.es.md",
    "lessons/compose.md",
    "lessons/edicoes/jobs.es.1.md",
    "lessons/edicoes/compose.1.md",
    "lessons/en/0a.md",
    "lessons/malha.svg",
    "lessons/quorum.svg",
];

/// A lesson with one more line in its header.
fn lesson(header: &str) -> String {
    format!(
        "---\nid: aula\ntitle: Nós / 1\ncluster: 1 machine\n{header}\n---\n## 1. Veja\nListe.\n\
         ```check\nstep veja\nran \"docker ps\"\n```\n```solution\nroot@node1 $ docker ps\n```\n"
    )
}

/// A folder with a small page, and a course of this lesson and one of ours.
fn folder(name: &str, own: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    let write = |path: &str, text: &str| {
        let path = folder.join(path);
        fs::create_dir_all(path.parent().expect("a parent")).expect("a folder");
        fs::write(path, text).expect("a file");
    };
    let mut page = BTreeMap::from(EMPTY_FILES.map(|path| (path, "")));
    page.insert("lessons/jobs.md", course::text("jobs.md").expect("our lesson"));
    page.insert("lessons/edicoes/jobs.1.md", "![A malha](malha.svg)\n");
    for (path, text) in &page {
        write(&format!("page/{path}"), text);
    }
    let list = serde_json::json!({ "files": Vec::from_iter(page.keys()), "worker": "" });
    write("page/site.json", &list.to_string());
    write("page/index.html", INDEX);
    write("lessons/curso.md", "# Redes & cia\n## Um\n- [A](aula.md)\n- [J](jobs.md)\n");
    write("lessons/aula.md", own);
    folder
}

/// Makes a package, and gives what the teacher is told.
fn scorm(folder: &Path, args: &[&str]) -> String {
    let mut program = common::program();
    program.current_dir(folder).args(["scorm", "--force", "--page", "page"]);
    let output = program.args(args).output().expect("the program");
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stderr).expect("text")
}

/// The texts of the last package, by their paths.
fn unpacked(folder: &Path) -> BTreeMap<String, String> {
    let zip = fs::read(folder.join("scorm.zip")).expect("a package");
    let mut texts = BTreeMap::new();
    for (path, bytes) in authoring::archive::unpack(&zip, |_| true).expect("an archive") {
        texts.insert(path, String::from_utf8(bytes.expect("a whole file")).expect("text"));
    }
    texts
}

fn names_in(package: &BTreeMap<String, String>, folder: &str) -> String {
    Vec::from_iter(package.keys().filter_map(|path| path.strip_prefix(folder))).join(" ")
}

#[test]
fn a_package_is_named_after_its_title_and_keeps_the_released_name_too() {
    let folder = folder("scorm-names", &lesson("lang: pt-BR"));
    let read = |name: &str| fs::read(folder.join(name)).unwrap();
    scorm(&folder, &["-o", "meu.zip"]);
    assert!(!folder.join("scorm.zip").exists());
    assert!(scorm(&folder, &["lessons"]).starts_with("scorm-redes-cia.zip ("));
    assert_eq!(read("scorm-redes-cia.zip"), read("meu.zip"));
    scorm(&folder, &["lessons/aula.md"]);
    assert_eq!(read("scorm-nós-1.zip"), read("scorm.zip"));
}

#[test]
fn neither_a_package_nor_a_site_replaces_an_unrelated_file() {
    for (line, file) in [
        ("scorm -o mine.zip", "mine.zip"),
        ("scorm", "scorm-redes-cia.zip"),
        ("scorm", "scorm.zip"),
        ("site", "site/index.html"),
    ] {
        let folder = folder("scorm-unrelated", &lesson("lang: pt-BR"));
        fs::create_dir(folder.join("site")).unwrap();
        fs::write(folder.join(file), "mine").unwrap();
        let mut program = common::program();
        let output = program.current_dir(&folder).args(line.split(' ')).arg("--page=page").output();
        assert_eq!(output.unwrap().status.code(), Some(2), "{line}");
        assert_eq!(fs::read_to_string(folder.join(file)).unwrap(), "mine");
    }
}

#[test]
fn a_package_of_own_lessons_has_only_their_languages_and_its_makers() {
    let folder = folder("scorm-own", &lesson("lang: pt-BR"));
    scorm(&folder, &["lessons/aula.md"]);
    let package = unpacked(&folder);
    assert_eq!(names_in(&package, "lessons/"), "comum.md curso.md visita-guiada.md");
    assert_eq!(names_in(&package, "texts/"), "en.txt pt.later.txt pt.txt");
    assert!(package["index.html"].contains("data-languages=\"pt-BR\" data-lessons=\"\""));

    fs::write(folder.join("lessons/aula.md"), lesson("lang: es")).unwrap();
    scorm(&folder, &["lessons/aula.md", "--lang", "en"]);
    let package = unpacked(&folder);
    assert_eq!(names_in(&package, "texts/"), "en.later.txt en.txt es.txt pt.txt");
    assert!(package["index.html"].contains("data-languages=\"en es\""));
}

#[test]
fn a_lesson_of_ours_brings_its_translations_its_editions_and_their_figures() {
    let folder = folder("scorm-ours", "");
    scorm(&folder, &["jobs"]);
    let package = unpacked(&folder);
    assert_eq!(
        names_in(&package, "lessons/"),
        "comum.es.md comum.md curso.md edicoes/jobs.1.md edicoes/jobs.es.1.md jobs.es.md jobs.md \
         malha.svg visita-guiada.md"
    );
    assert!(package["index.html"].contains("\"pt-BR en es\" data-lessons=\"jobs.md\""));
}

#[test]
fn a_site_has_the_lessons_that_its_course_lists_or_links_to_and_keeps_only_those() {
    let folder = folder("site-contents", &lesson("lang: pt-BR"));
    let files = serde_json::json!({ "": "", "lessons/jobs.md": "1", "lessons/compose.md": "2" });
    let mut list: serde_json::Value =
        serde_json::from_slice(&fs::read(folder.join("page/site.json")).unwrap()).unwrap();
    list["groups"] =
        serde_json::json!([{ "kind": "page", "files": files, "pack": "p", "bytes": 1 }]);
    fs::write(folder.join("page/site.json"), list.to_string()).unwrap();
    fs::write(folder.join("lessons/curso.md"), "# C\n## Um\n- [A](aula.md)\n").unwrap();
    let built = |own: &str| {
        fs::write(folder.join("lessons/aula.md"), own).unwrap();
        let output = common::program().current_dir(&folder).args(["site", "--page=page"]).output();
        assert!(output.unwrap().status.success());
        let has = |name: &&str| folder.join("site/lessons").join(name).exists();
        let names = ["jobs.md", "compose.md", "edicoes/compose.1.md", "comum.es.md", "quorum.svg"];
        let kept = fs::read_to_string(folder.join("site/sw.js")).unwrap();
        assert!(kept.contains("\"pack\":null") && !kept.contains("jobs.md"), "{kept}");
        assert_eq!(kept.contains("compose.md"), has(&"compose.md"));
        Vec::from_iter(names.into_iter().filter(has))
    };
    let linking = lesson("").replace("Liste.", "Veja [esta](compose.md).");
    assert_eq!(built(&linking), ["compose.md", "edicoes/compose.1.md", "comum.es.md"]);
    assert_eq!(built(&lesson("")), ["comum.es.md"]);
}

#[test]
fn the_teacher_is_told_what_an_exam_means_for_the_gradebook() {
    let folder = folder("scorm-exam", &lesson("exam: yes"));
    assert!(scorm(&folder, &["lessons/aula.md"]).contains("«Nota máxima» da atividade em 0"));
    assert!(scorm(&folder, &["lessons"]).contains("conta só as lições"));
    assert!(!scorm(&folder, &["jobs"]).contains("prova"));
}

#[test]
fn a_site_and_a_package_find_a_course_in_capitals_and_warn_of_an_omitted_lesson() {
    let folder = folder("scorm-omitted", &lesson("lang: pt-BR"));
    fs::rename(folder.join("lessons/curso.md"), folder.join("lessons/curso.MD")).unwrap();
    let omitted = lesson("lang: pt-BR").replace("id: aula", "id: esquecida");
    fs::write(folder.join("lessons/esquecida.md"), omitted).unwrap();
    for args in [["site", "lessons"], ["scorm", "lessons/curso.MD"]] {
        let mut program = common::program();
        let output = program.current_dir(&folder).args(args).args(["--page", "page"]).output();
        let output = output.unwrap();
        let found = String::from_utf8_lossy(&output.stdout);
        assert!(output.status.success() && found.contains("esquecida.md"), "{output:?}");
    }
}
