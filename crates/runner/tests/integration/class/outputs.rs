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
fn a_lesson_or_a_work_is_replaced_only_by_force() {
    let folder = folder("force");
    for (line, file) in [
        ("import page.md -o aula.md", "aula.md"),
        ("record -o aula.md", "aula.md"),
        ("new other -o page.md", "page.md"),
        ("export aula.md -o exam.md", "exam.md"),
        ("export aula.md -o class/ana.json", "class/ana.json"),
        ("grade class aula.md -o exam.md", "exam.md"),
    ] {
        assert_refused(&folder, line, file, "--force");
    }
    assert_eq!(run(&folder, "import page.md -o aula.md --force").0, 0);
    assert!(fs::read_to_string(folder.join("aula.md")).unwrap().contains("--name web"));
}

#[test]
fn a_report_is_regenerated_even_among_the_submissions() {
    let folder = folder("again");
    for (line, file) in [
        ("export aula.md --html -o handout.html", "handout.html"),
        ("grade class --lessons aula.md --json -o class/report.json", "class/report.json"),
    ] {
        fs::write(folder.join(file), "outdated").unwrap();
        assert_eq!(run(&folder, line).0, 0, "{line}");
        assert!(fs::read_to_string(folder.join(file)).unwrap().len() > 100);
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
    assert_eq!(run(&folder, "export aula.md --html -o link.html").0, 0);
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
