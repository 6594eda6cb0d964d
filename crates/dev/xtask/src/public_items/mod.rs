//! `public-items`: no public Rust item of the last release is broken, whatever the version says.

mod libraries;
mod tool;

use anyhow::{Context, Result, ensure};
use course::Folder;
use course::editions::{RELEASES, Released};

use crate::common::{git, root, say, target_dir};
use crate::editions;
use crate::private_flags::PublicItems;
use libraries::Library;

/// `cargo xtask public-items [PACKAGE…] [--since COMMIT]`
pub(crate) fn command(flags: &PublicItems) -> Result<()> {
    let release = match &flags.since {
        Some(commit) => hash_of(commit)?,
        None => last_release()?,
    };
    let checkout = editions::checkout(&release)?;
    let promised = chosen(libraries::list(&checkout)?, &flags.package)?;
    let lost = lost(&promised, &libraries::list(&root())?);
    ensure!(lost.is_empty(), "gone since {release}: {}", lost.join(", "));

    let program = tool::ensure()?;
    // Each side has its own build folder, so that cargo cannot take one's crates for the other's.
    let builds = target_dir().join("public-items");
    let released = libraries::describe(&promised, &checkout, &builds.join(&release))?;
    let today = libraries::describe(&promised, &root(), &builds.join("today"))?;
    let mut broken = Vec::new();
    for library in &promised {
        say(&format!("== {}", library.package));
        let file = format!("{}.json", library.name);
        if tool::finds_break(&program, &released.join(&file), &today.join(&file))? {
            broken.push(library.package.as_str());
        }
    }
    ensure!(
        broken.is_empty(),
        "public items of {release} are broken in {}: keep them, and add new ones beside them",
        broken.join(", ")
    );
    println!("public-items: no break since {release}; libraries compared: {}", promised.len());
    Ok(())
}

fn last_release() -> Result<String> {
    let lessons = Folder::read(&root().join("lessons"))?;
    let last = Released::releases(lessons.released()).pop().map(str::to_owned);
    last.with_context(|| format!("lessons/{RELEASES} lists no release"))
}

/// Folders are named after the commit, and a branch or a tag can move.
fn hash_of(commit: &str) -> Result<String> {
    let hash = git(&["rev-parse", "--verify", "--short=8", &format!("{commit}^{{commit}}")])?;
    Ok(hash.trim().to_owned())
}

/// The libraries of the named packages, or all if none is named.
fn chosen(mut libraries: Vec<Library>, packages: &[String]) -> Result<Vec<Library>> {
    for package in packages {
        let is_known = libraries.iter().any(|library| library.package == *package);
        ensure!(is_known, "the release has no publishable library in a package `{package}`");
    }
    libraries.retain(|library| packages.is_empty() || packages.contains(&library.package));
    Ok(libraries)
}

/// The libraries and features that are gone. The tool gets no manifest, so it cannot miss them.
fn lost(promised: &[Library], today: &[Library]) -> Vec<String> {
    let mut lost = Vec::new();
    for Library { package, name, features } in promised {
        let kept = today.iter().find(|kept| kept.package == *package && kept.name == *name);
        let Some(kept) = kept else {
            lost.push(format!("the library {name} of {package}"));
            continue;
        };
        for feature in features.iter().filter(|feature| !kept.features.contains(feature)) {
            lost.push(format!("the feature {feature} of {package}"));
        }
    }
    lost
}

#[cfg(test)]
mod tests {
    use super::*;

    fn library(name: &str, features: &[&str]) -> Library {
        let features = features.iter().copied().map(str::to_owned).collect();
        Library { package: format!("enxame-{name}"), name: name.to_owned(), features }
    }

    #[test]
    fn libraries_and_features_may_come_but_not_go() {
        let (less, more) = ([library("a", &[])], [library("a", &["pack"]), library("b", &[])]);
        assert!(lost(&less, &more).is_empty());
        let gone = ["the feature pack of enxame-a", "the library b of enxame-b"];
        assert_eq!(lost(&more, &less), gone);
    }

    #[test]
    fn a_misspelt_package_is_refused() {
        let all = || vec![library("a", &[]), library("b", &[])];
        assert_eq!(chosen(all(), &[]).unwrap().len(), 2);
        assert_eq!(chosen(all(), &["enxame-b".into()]).unwrap().len(), 1);
        assert!(chosen(all(), &["enxame-c".into()]).is_err());
    }
}
