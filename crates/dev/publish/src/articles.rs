//! The page of each lesson in each language. The built simulator writes them under node
//! (`articles.js`), with the renderer of the handout.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Result, ensure};
use course::pages::{INDEX, PREVIEW};
use xtask::common::{find, root, run, say, target_dir};
use xtask::page::{Program, copy_for_lessons};

/// Puts each lesson's text into its copy. `address` is where the folder will be served.
pub(super) fn write(out: &Path, simulator: &Program, address: Option<&str>) -> Result<()> {
    copy_for_lessons(out)?;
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
