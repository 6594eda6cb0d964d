//! The page of each lesson in each language. The built simulator writes them under node
//! (`articles.js`), with the renderer of the handout.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use course::pages::{self, INDEX, PREVIEW, SITEMAP, WITH_PAGES};
use locale::Tongue;

use super::program::Program;
use crate::common::{find, root, run, say, target_dir};
use crate::languages;

/// Puts a copy of the page at each lesson's address. The page reads the lesson's name from there.
pub(super) fn copies(out: &Path) -> Result<()> {
    let page = fs::read_to_string(out.join(INDEX))?.replacen("<html", WITH_PAGES, 1);
    let mut names: Vec<String> = Tongue::ALL.iter().map(|tongue| tongue.file(INDEX)).collect();
    for lesson in languages::course()?.listed() {
        names.extend(lesson.tongues.iter().map(|tongue| pages::name(&lesson.file, *tongue)));
    }
    // An earlier build's page of a lesson that is gone would ask for programs that are gone too.
    for entry in fs::read_dir(out)? {
        let path = entry?.path();
        let is_ours = || fs::read_to_string(&path).is_ok_and(|text| text.contains(WITH_PAGES));
        if path.extension().is_some_and(|it| it == "html") && is_ours() {
            fs::remove_file(&path)?;
        }
    }
    for path in names.iter().map(|name| out.join(name)) {
        fs::write(&path, &page).with_context(|| format!("cannot write {}", path.display()))?;
    }
    Ok(())
}

/// Puts each lesson's text into its copy. `address` is where the folder will be served.
pub(super) fn write(out: &Path, simulator: &Program, address: Option<&str>) -> Result<()> {
    copies(out)?;
    if find("node").is_none() {
        say("no node: the lessons' pages open the lab, but have no text of their own");
        return Ok(());
    }
    if address.is_none() {
        say("no address: canonical links, previews and the sitemap are relative, which search \
             engines and chats do not accept; name it with `dist --address URL`");
    }
    fs::copy(root().join("web").join(PREVIEW), out.join(PREVIEW))?;
    let folder = target_dir().join("articles");
    fs::create_dir_all(&folder)?;
    fs::write(folder.join("simulator.wasm"), &simulator.wasm)?;
    fs::write(folder.join("bindings.js"), &simulator.script)?;
    fs::write(folder.join("articles.cjs"), include_str!("articles.js"))?;
    run(Command::new("node").arg(folder.join("articles.cjs")).arg(out).args(address))
}

/// The value of `--address` with one slash at its end.
pub(super) fn folder_address(given: &str) -> Result<String> {
    let folder = given.trim_end_matches(INDEX).trim_end_matches('/');
    let is_web = ["https://", "http://"].iter().any(|it| folder.starts_with(it));
    ensure!(
        is_web && !folder.contains(['?', '#', ' ']),
        "`--address` takes the address of a folder, such as https://example.org/turma/"
    );
    Ok([folder, "/"].concat())
}

/// Whether a file of the built page is one of those pages, their sitemap or their picture.
pub(crate) fn is_lesson_page(name: &str) -> bool {
    let (original, tongue) = Tongue::of_file(name);
    let is_lesson = |stem: &str| course::text(&[stem, ".md"].concat()).is_some();
    [SITEMAP, PREVIEW].contains(&name)
        || original == INDEX && tongue.is_some()
        || original.strip_suffix(".html").is_some_and(is_lesson)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_a_folder_on_the_web() {
        for given in ["https://a.br/turma", "https://a.br/turma/", "https://a.br/turma/index.html"]
        {
            assert_eq!(folder_address(given).unwrap(), "https://a.br/turma/");
        }
        for given in ["a.br/turma", "https://", "https://a.br/?licao=jobs", ""] {
            assert!(folder_address(given).is_err(), "{given}");
        }
    }
}
