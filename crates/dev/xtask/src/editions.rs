//! `cargo xtask editions`: keeps in `lessons/edicoes` what the released lessons were made of.
//!
//! The files come from the release's commit, so the command can run at any time after an edit, and
//! a text that was never released is never kept.
//!
//! Only changed files are kept, each as `NAME.diff` against the next newer one unless it was mostly
//! rewritten. If `translate` makes something else of the same files, the command builds the
//! release's own program, and keeps the affected translations whole. No test reads git.

use std::path::PathBuf;
use std::{fs, mem};

use anyhow::{Context, Result, bail, ensure};
use course::editions::{EDITIONS, RELEASES, Released};
use course::{Folder, Sources};
use locale::Language;

use crate::common::{cargo, git, root, run, say, target_dir};

/// Gives the files of a release, by its commit.
type Source<'s> = &'s dyn Fn(&str) -> Result<Folder>;

/// Where the past comes from.
struct Past<'s> {
    /// The release's folder of lessons.
    lessons: Source<'s>,
    /// The release's translations, whole, as its own program makes them. That takes a build.
    translations: Source<'s>,
}

/// `cargo xtask editions [--add COMMIT]`
pub(crate) fn command(new: Option<&str>) -> Result<()> {
    let past = Past {
        lessons: &|release| {
            let files = checkout(release, &["lessons", ":!lessons/edicoes"])?;
            Ok(Folder::read(&files.join("lessons"))?)
        },
        translations: &translations,
    };
    let path = root().join("lessons");
    let before = Folder::files(&path)?;
    let mut after = before.clone();
    if let Some(release) = new {
        add(&mut after, release, &past)?;
    }
    let after = Folder::new(kept(after, &past)?)?.stored();
    for (name, text) in after.iter().filter(|(name, text)| before.get(*name) != Some(text)) {
        fs::create_dir_all(path.join(name).parent().context("a file has a folder")?)?;
        fs::write(path.join(name), text)?;
        println!("wrote lessons/{name}");
    }
    for name in before.keys().filter(|name| !after.contains_key(*name)) {
        fs::remove_file(path.join(name))?;
        println!("removed lessons/{name}");
    }
    Ok(())
}

/// Lists the texts of a new release.
fn add(sources: &mut Sources, release: &str, past: &Past<'_>) -> Result<()> {
    let is_hash = release.len() >= 7 && release.bytes().all(|byte| byte.is_ascii_hexdigit());
    ensure!(is_hash, "`{release}` is not a commit's hash: a branch or a tag can move");
    let is_it = |own: &str| own.starts_with(release) || release.starts_with(own);
    let is_listed = Folder::new(sources.clone())?.released().iter().any(|it| is_it(&it.release));
    ensure!(!is_listed, "lessons/{RELEASES} lists {release} already");
    let then = (past.lessons)(release)?;
    let has_words = then.names().any(|name| !then.sources().contains_key(name));
    let made = has_words.then(|| (past.translations)(release)).transpose()?;
    let list = sources.entry(RELEASES.to_owned()).or_default();
    for (file, _) in then.lessons() {
        for file in Language::ALL.iter().map(|language| language.file(file)) {
            let mut texts = made.iter().chain([&then]).filter_map(|it| it.sources().get(&file));
            list.extend(
                texts.next().map(|it| format!("{release} {file} {}\n", lesson_text::stamp(it))),
            );
        }
    }
    Ok(())
}

/// The same files, with all that the released texts need and with no other edition.
fn kept(sources: Sources, past: &Past<'_>) -> Result<Sources> {
    let mut folder = Folder::new(sources)?;
    if let Some(orphan) = folder.orphans().next() {
        let (file, release) = (&orphan.file, &orphan.release);
        bail!("{file} of {release} has no successor: list its name in a lesson's `formerly:`");
    }
    let releases = Released::releases(folder.released());
    let releases = Vec::from_iter(releases.into_iter().map(str::to_owned));
    // An older release uses the files of the newer ones.
    for release in releases.iter().rev() {
        // A restored original can break a translation that today's files still made, so this goes
        // on until nothing more is restored. Only then is a build worth its minutes.
        let mut missing = missing_files(&folder, release);
        loop {
            folder = completed(folder, release, past.lessons)?;
            let before = mem::replace(&mut missing, missing_files(&folder, release));
            if missing.iter().all(|file| before.contains(file)) {
                break;
            }
        }
        folder = completed(folder, release, past.translations)?;
    }
    if let Some(lost) = folder.missing().next() {
        bail!("{} of {} is not the text that lessons/{RELEASES} lists", lost.file, lost.release);
    }
    let mut sources = folder.sources().clone();
    for name in folder.superfluous() {
        sources.remove(name);
    }
    Ok(sources)
}

fn missing_files(folder: &Folder, release: &str) -> Vec<String> {
    folder.missing_of(release).map(|text| text.file.clone()).collect()
}

/// The folder with those files of `source` that belong to the release's missing texts.
fn completed(folder: Folder, release: &str, source: Source<'_>) -> Result<Folder> {
    let missing: Vec<_> = folder.missing_of(release).collect();
    if missing.is_empty() {
        return Ok(folder);
    }
    let (then, mut sources) = (source(release)?, folder.sources().clone());
    for text in missing {
        let is_whole = then.sources().contains_key(&text.file);
        for name in if is_whole { vec![text.file.clone()] } else { text.parts() } {
            // An empty file hides shared names that the release did not have yet.
            let empty = sources.keys().any(|path| path.ends_with(&name)).then(String::new);
            let file = then.sources().get(&name).cloned().or(empty);
            sources.extend(file.map(|file| (format!("{EDITIONS}{release}/{name}"), file)));
        }
    }
    Ok(Folder::new(sources)?)
}

/// Puts some paths of a release into a folder of their own.
fn checkout(release: &str, paths: &[&str]) -> Result<PathBuf> {
    let folder = target_dir().join("releases").join(release);
    fs::create_dir_all(&folder)?;
    let tree = format!("--work-tree={}", folder.display());
    git(&[&[&tree, "restore", "--source", release, "--"], paths].concat()).with_context(|| {
        format!("git cannot give {release}; a shallow clone needs `git fetch --unshallow` first")
    })?;
    Ok(folder)
}

/// Builds the release's own commands, and has them write its translations.
fn translations(release: &str) -> Result<Folder> {
    say(&format!("building {release}, whose own program writes its translations; minutes"));
    let folder = checkout(release, &["."])?;
    let page = folder.join("target/translations");
    fs::create_dir_all(page.join("lessons"))?;
    let mut subcommand = cargo();
    subcommand.current_dir(&folder).env("CARGO_TARGET_DIR", "target");
    run(subcommand.args(["xtask", "translations"]).env("TRUNK_STAGING_DIR", &page))?;
    Ok(Folder::read(&page.join("lessons"))?)
}

#[cfg(test)]
mod tests {
    use super::*;

    const OLD: &str = "aaaaaaa";
    const NEW: &str = "bbbbbbb";

    /// A course of one lesson with one sentence, in two languages.
    fn course(file: &str, portuguese: &str, english: &str) -> Sources {
        let text = format!("---\nid: a\nformerly: [old]\nlang: pt-BR\n---\n\n{portuguese}\n");
        let words = format!("{} = {english}\n", lesson_text::passages(&text)[0].key());
        [(format!("{file}.md"), text), (format!("en/{file}.txt"), words)].into()
    }

    /// Two releases. Their own programs end each translation with `ending`.
    fn with_past<T>(ending: &str, work: impl FnOnce(&Past<'_>) -> T) -> T {
        let lessons = |release: &str| {
            let sources = match release {
                OLD => course("old", "Um.", "One."),
                _ => course("a", "Dois.", "Two."),
            };
            Ok(Folder::new(sources)?)
        };
        let translations = |release: &str| {
            let then: Folder = lessons(release)?;
            let names = then.names().filter(|name| name.ends_with(".en.md"));
            let whole =
                |name: &str| (name.to_owned(), then.text(name).unwrap().to_owned() + ending);
            Ok(Folder::new(names.map(whole).collect())?)
        };
        work(&Past { lessons: &lessons, translations: &translations })
    }

    /// The folder at the second release.
    fn released(ending: &str) -> Sources {
        let mut sources = course("a", "Dois.", "Two.");
        with_past(ending, |past| {
            [OLD, NEW].iter().for_each(|release| add(&mut sources, release, past).unwrap());
            assert!(
                add(&mut sources, NEW, past).is_err() && add(&mut sources, "v1", past).is_err()
            );
            kept(sources, past).unwrap()
        })
    }

    fn edited(mut sources: Sources, portuguese: &str, english: &str) -> Sources {
        sources.extend(course("a", portuguese, english));
        with_past("", |past| kept(sources, past).unwrap())
    }

    /// The files that are kept of the second release.
    fn files(sources: &Sources) -> Vec<&str> {
        sources.keys().filter_map(|name| name.strip_prefix("edicoes/bbbbbbb/")).collect()
    }

    /// The last line of each English edition.
    fn english(sources: &Sources) -> Vec<String> {
        let folder = Folder::new(sources.clone()).unwrap();
        let texts = (1..).map_while(|number| folder.text(&format!("edicoes/a.en.{number}.md")));
        texts.map(|text| text.lines().last().unwrap().to_owned()).collect()
    }

    #[test]
    fn many_changes_leave_one_edition_and_going_back_leaves_none() {
        let mut sources = released("");
        assert_eq!((files(&sources), english(&sources)), (vec![], vec!["One.".into()]));
        for number in 3..8 {
            sources = edited(sources, &format!("Vez {number}."), &format!("Time {number}."));
            assert_eq!(files(&sources), ["a.md", "en/a.txt"]);
            assert_eq!(english(&sources), ["One.", "Two."]);
        }
        assert_eq!(edited(sources, "Dois.", "Two."), released(""));
    }

    #[test]
    fn changed_words_keep_only_their_own_file() {
        let sources = edited(released(""), "Dois.", "A pair.");
        assert_eq!(files(&sources), ["en/a.txt"]);
        assert_eq!(english(&sources), ["One.", "Two."]);
        assert_eq!(Folder::new(sources).unwrap().editions("a.md").len(), 1);
    }

    #[test]
    fn an_edit_makes_texts_missing_until_the_subcommand_has_run() {
        let mut sources = released("");
        assert_eq!(Folder::new(sources.clone()).unwrap().missing().count(), 0);
        sources.extend(course("a", "Três.", "Three."));
        sources.insert("edicoes/a.1.md".into(), "never released".into());
        let folder = Folder::new(sources).unwrap();
        assert!(folder.missing().map(|it| &it.file).eq(["a.md", "a.en.md"]));
        assert_eq!(folder.superfluous(), ["edicoes/a.1.md"]);
    }

    #[test]
    fn a_translation_that_its_words_no_longer_make_is_kept_whole() {
        let sources = released("As it was written then.\n");
        assert_eq!(files(&sources), ["a.en.md"]);
        assert_eq!(english(&sources), ["As it was written then."; 2]);
    }

    #[test]
    fn a_new_original_with_the_same_translation_builds_no_release() {
        let mut sources = released("");
        sources.extend(course("a", "Um par.", "Two."));
        let translations = |release: &str| bail!("{release} was built");
        let sources = with_past("", |past| {
            kept(sources, &Past { lessons: past.lessons, translations: &translations }).unwrap()
        });
        assert_eq!(files(&sources), ["a.md", "en/a.txt"]);
    }

    #[test]
    fn a_released_lesson_cannot_vanish() {
        let mut sources = released("");
        sources.remove("a.md");
        let error = with_past("", |past| kept(sources, past)).unwrap_err();
        assert!(error.to_string().contains("formerly:"), "{error}");
    }
}
