//! No command of `enxame` loses a user's file.

use super::{LESSON, Sitting, as_exam, common};
use std::fs;
use std::path::{Path, PathBuf};

const PAGE: &str = "# Page\n\n## Create\n\n```sh\ndocker service create --name web nginx\n```\n";

/// A folder with an exam, a lesson, a course page and a student's work.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("outputs").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("class")).unwrap();
    let work = Sitting::new(1).by("Ana", "1").to_text();
    let files = [("exam.md", &*as_exam()), ("aula.md", LESSON), ("page.md", PAGE)];
    for (file, text) in files.into_iter().chain([("class/ana.json", &*work)]) {
        fs::write(folder.join(file), text).unwrap();
    }
    folder
}

/// The exit code of a command line, and its standard error.
fn run(folder: &Path, line: &str) -> (i32, String) {
    let output = common::program().args(line.split(' ')).current_dir(folder).output().unwrap();
    (output.status.code().unwrap(), String::from_utf8(output.stderr).unwrap())
}

fn assert_refused(folder: &Path, line: &str, file: &str, words: &str) {
    let before = fs::read(folder.join(file)).unwrap();
    let (status, error) = run(folder, line);
    assert!(status == 2 && error.contains(words), "{line}: {status} {error}");
    assert_eq!(fs::read(folder.join(file)).unwrap(), before, "{line}");
}

#[test]
fn an_input_is_never_overwritten() {
    let folder = folder("input");
    for (line, file) in [
        ("export exam.md --students -o exam.md", "exam.md"),
        ("export aula.md --html -o class/../aula.md", "aula.md"),
        ("import page.md -o page.md", "page.md"),
        ("record class/ana.json -o class/ana.json", "class/ana.json"),
        ("grade class aula.md --csv -o class/ana.json", "class/ana.json"),
        ("grade class --lessons . -o aula.md", "aula.md"),
    ] {
        assert_refused(&folder, &format!("{line} --force"), file, "este comando lê");
    }
}

#[test]
fn no_command_replaces_an_unrelated_file() {
    const UNRELATED: &str = "Notes of the term, which exist nowhere else.\n";
    for (line, file, words) in [
        ("import page.md -o notes.md", "notes.md", "--force"),
        ("record -o notes.md", "notes.md", "--force"),
        ("record class/ana.json --lessons aula.md -o notes.md", "notes.md", "--force"),
        ("new notes", "notes.md", "--force"),
        ("export aula.md -o stack.yml", "stack.yml", "--force"),
        ("export exam.md --students -o notes.md", "notes.md", "--force"),
        ("export aula.md --html -o notes.html", "notes.html", "--force"),
        ("grade class --lessons aula.md --csv -o term.csv", "term.csv", "--force"),
        ("grade class --lessons aula.md --json -o class/term.json", "class/term.json", "--force"),
        ("grade class --lessons aula.md --moodle --max 10 -o term.csv", "term.csv", "--force"),
        ("grade class aula.md --decisions term.json --answer a=b", "term.json", "term.json"),
        ("play aula.md --save term.json", "term.json", "term.json"),
        ("translate aula.md --to en", "en/aula.txt", "aula.txt"),
        ("init . --repository a/b", "README.md", "já existe"),
    ] {
        let folder = folder("unrelated");
        fs::create_dir_all(folder.join("en")).unwrap();
        fs::write(folder.join(file), UNRELATED).unwrap();
        assert_refused(&folder, line, file, words);
    }
}

#[test]
fn a_report_is_replaced_by_force_or_by_itself_even_among_the_submissions() {
    let folder = folder("again");
    for (line, file) in [
        ("export aula.md --html -o handout.html", "handout.html"),
        ("grade class --lessons aula.md --json -o class/report.json", "class/report.json"),
    ] {
        fs::write(folder.join(file), "outdated").unwrap();
        assert_eq!(run(&folder, &format!("{line} --force")).0, 0, "{line}");
        assert!(fs::read_to_string(folder.join(file)).unwrap().len() > 100);
        assert_eq!(run(&folder, line).0, 0, "{line}");
    }
}

#[cfg(target_os = "linux")]
#[test]
fn a_terminal_is_asked_before_a_file_is_replaced() {
    use std::process::Command;
    let folder = folder("asked");
    let line = format!("'{}' --lang=pt export aula.md -o page.md", env!("CARGO_BIN_EXE_enxame"));
    for (answer, is_kept) in [("\n", true), ("s\n", false)] {
        fs::write(folder.join("answer"), answer).unwrap();
        let mut terminal = Command::new("script");
        terminal.args(["--quiet", "--command", &line, "/dev/null"]).current_dir(&folder);
        let output = terminal.stdin(fs::File::open(folder.join("answer")).unwrap()).output();
        assert!(String::from_utf8(output.unwrap().stdout).unwrap().contains("Substituir? [s/N]"));
        assert_eq!(fs::read_to_string(folder.join("page.md")).unwrap() == PAGE, is_kept);
    }
}

#[cfg(unix)]
#[test]
fn a_replaced_file_keeps_its_link_and_its_mode() {
    use std::os::unix::fs::{PermissionsExt, symlink};
    let folder = folder("link");
    let target = folder.join("private.html");
    fs::write(&target, "outdated").unwrap();
    fs::set_permissions(&target, fs::Permissions::from_mode(0o600)).unwrap();
    symlink("private.html", folder.join("link.html")).unwrap();
    assert_eq!(run(&folder, "export aula.md --html -o link.html --force").0, 0);
    assert!(fs::read_to_string(&target).unwrap().starts_with("<!doctype html>"));
    assert_eq!(target.metadata().unwrap().permissions().mode() & 0o777, 0o600);

    symlink("aula.md", folder.join("alias.md")).unwrap();
    assert_refused(&folder, "export aula.md -o alias.md --force", "aula.md", "este comando lê");
}

#[test]
fn a_named_lesson_above_the_limit_is_refused_with_the_limit() {
    let folder = folder("large");
    fs::File::create(folder.join("large.md")).unwrap().set_len(33_000_000).unwrap();
    let (status, error) = run(&folder, "grade class --lessons large.md");
    assert!(status == 2 && error.contains("32 MB"), "{error}");
}
