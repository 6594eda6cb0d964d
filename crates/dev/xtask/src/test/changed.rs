//! The stage `changed`: those cases of the sweeps that are named after a changed file. Each sweep
//! plays at most as many of them as its sample has.

use anyhow::{Result, ensure};
use test_support::sweep::Tier;

use super::Run;
use super::stage::{Done, counted};
use crate::common::{git, say};

/// The folders whose files give their names to cases.
const FOLDERS: [&str; 2] = ["lessons/", "tests/"];

/// The programs that have such cases.
const PROGRAMS: [&str; 5] = [
    "harness/kept",
    "harness/transcripts",
    "runner/attempts",
    "runner/lessons",
    "runner/mutations",
];

pub(super) fn test(run: &Run) -> Result<Done> {
    let names = names_in(run, &FOLDERS)?;
    if names.is_empty() || run.sweep.tier == Tier::All {
        return Ok(Done("nothing to add".to_owned()));
    }
    let mut passed = 0;
    for program in PROGRAMS {
        let count = counted(
            run.command(program)?.env(test_support::sweep::CHANGED, &names).arg("--quiet"),
        )?;
        if !count.is_success {
            run.repeat(&format!("native --program {program}"), Tier::All, &count.failed);
        }
        ensure!(count.is_success, "in {program}");
        passed += count.passed;
    }
    Ok(Done(format!("{passed} tests")))
}

/// The changed files of some folders, in the form of [`test_support::sweep::CHANGED`].
pub(super) fn names_in(run: &Run, folders: &[&str]) -> Result<String> {
    match files(run.since.as_deref()) {
        Ok(files) => Ok(names(&files, folders)),
        Err(error) if run.since.is_some() => Err(error),
        Err(error) => {
            say(&format!("without git's history no file counts as changed: {error:#}"));
            Ok(String::new())
        }
    }
}

fn names(files: &[String], folders: &[&str]) -> String {
    let within = files.iter().filter(|file| folders.iter().any(|folder| file.starts_with(folder)));
    Vec::from_iter(within.filter_map(|file| file.rsplit('/').next()?.split('.').next())).join(" ")
}

/// The files that differ from a commit. Without one they are those that are not committed yet, or
/// else those of the last commit.
pub(super) fn files(since: Option<&str>) -> Result<Vec<String>> {
    let new = git(&["ls-files", "--others", "--exclude-standard", "-z"])?;
    let against = |commit| git(&["diff", "--name-only", "--no-renames", "-z", commit, "--"]);
    let mut names = against(since.unwrap_or("HEAD"))? + &new;
    if names.is_empty() && since.is_none() {
        names = against("HEAD~")?;
    }
    Ok(names.split_terminator('\0').map(str::to_owned).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_has_one_name_in_all_its_files_and_code_names_no_case() {
        let files = ["lessons/en/jobs.txt", "lessons/edicoes/1/jobs.md.diff", "web/embed.js"];
        assert_eq!(names(&files.map(String::from), &FOLDERS), "jobs jobs");
    }
}
