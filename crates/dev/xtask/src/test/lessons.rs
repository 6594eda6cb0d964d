//! The stage `lessons`: `enxame check` proves every lesson, and a share of the translations.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Result, ensure};
use locale::Language;
use test_support::sweep::Tier;

use super::Run;
use super::stage::{Done, quiet};
use crate::common::root;

const FOLDER: &str = "lessons";

/// The lessons of this run's sweep.
pub(super) fn all(run: &Run) -> Result<Done> {
    if let Some(text) = &run.only {
        return named(run, &|name| name.contains(text));
    }
    if run.sweep.tier == Tier::All {
        // The folder also has what a teacher keeps in folders of her own.
        return validate(run, &[FOLDER.into()]);
    }
    let files = [run.sweep.each(originals()?), run.sweep.share(translations()?)];
    validate(run, &files.concat())
}

/// The lessons whose names, without an ending, are wanted, in every language.
pub(super) fn named(run: &Run, wanted: &dyn Fn(&str) -> bool) -> Result<Done> {
    let mut files = [originals()?, translations()?].concat();
    files.retain(|file| wanted(&file.file_stem().unwrap_or_default().to_string_lossy()));
    validate(run, &files)
}

fn validate(run: &Run, files: &[PathBuf]) -> Result<Done> {
    ensure!(!files.is_empty(), "no lesson has that name");
    // The mutations that `--quick` leaves out are a sweep among the native tests.
    let done = quiet(run.command("enxame")?.args(["check", "--quick"]).args(files))?;
    // A checker that accepts everything would accept this too.
    let nothing = run.command("enxame")?.args(["check", "lessons/no-such-lesson.md"]).output()?;
    ensure!(!nothing.status.success(), "`enxame check` accepts a lesson that is not there");
    Ok(done)
}

fn originals() -> Result<Vec<PathBuf>> {
    let mut files = files(Path::new(FOLDER), "md")?;
    files.retain(|file| !file.ends_with("README.md"));
    Ok(files)
}

fn translations() -> Result<Vec<PathBuf>> {
    let others = Language::ALL.iter().filter(|language| **language != Language::default());
    let files = others.map(|language| files(&Path::new(FOLDER).join(language.short()), "txt"));
    // The names of the story are no lesson's words.
    let has_original = |words: &PathBuf| {
        let original = root().join(FOLDER).join(words.file_name().unwrap_or_default());
        ["md", "svg"].iter().any(|ending| original.with_extension(ending).is_file())
    };
    Ok(files.collect::<Result<Vec<_>>>()?.concat().into_iter().filter(has_original).collect())
}

/// The files with an ending in a folder of the checkout, sorted.
fn files(folder: &Path, ending: &str) -> Result<Vec<PathBuf>> {
    let names = fs::read_dir(root().join(folder))?.map(|entry| Ok(folder.join(entry?.file_name())));
    let mut files = names.collect::<Result<Vec<_>>>()?;
    files.retain(|file| file.extension().is_some_and(|it| it == ending));
    files.sort();
    Ok(files)
}
