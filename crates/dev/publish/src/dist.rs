//! `dist`: the published page, as a folder or as one document.

use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Context, Result, bail, ensure};
use course::pages::INDEX;
use locale::Language;
use xtask::common::{root, say};
use xtask::page::{ONE_FILE, bundle, scratch};
use xtask::{flags, offline};

use crate::recipe::Published;
use crate::{articles, one_file, xz};

/// The attribute of the document that tells `size` how many chunks the worst opening needs.
const OPENING_CHUNKS: &str = "data-opening-parts=\"";

/// `cargo xtask dist`
pub(crate) fn command(flags: flags::Dist) -> Result<()> {
    let here = env::current_dir()?;
    let mut out = flags.out.map_or_else(|| root().join("dist"), |folder| here.join(folder));
    let languages = match flags.lang {
        None => Language::ALL.to_vec(),
        Some(_) if !flags.single_file => bail!("`--lang` goes with `--single-file`"),
        Some(tag) => vec![Language::known(&tag).with_context(|| format!("no language {tag}"))?],
    };
    if out.join("Cargo.toml").exists() {
        bail!("{} holds sources, which the page would replace: name another folder", out.display());
    }
    let address = match flags.address {
        None => course::project::site(),
        Some(_) if flags.single_file => bail!("`--address` does not go with `--single-file`"),
        Some(given) => Some(articles::folder_address(&given)?),
    };
    ensure!(flags.single_file || flags.from.is_none(), "`--from` goes with `--single-file`");
    if flags.single_file {
        let folder = flags.from.map_or_else(build_scratch, Ok)?;
        fs::create_dir_all(&out)?;
        out.push(ONE_FILE);
        fs::write(&out, one_file::pack(&folder, &languages)?)?;
    } else {
        build(&out, address.as_deref())?;
    }
    say(&format!("the page is in {}", out.display()));
    Ok(())
}

/// Builds a page that is only looked at or measured, and gives its folder.
pub(crate) fn build_scratch() -> Result<PathBuf> {
    build(&scratch(), course::project::site().as_deref())?;
    Ok(scratch())
}

/// The page's own lessons are published as they are, with their solutions.
fn refuse_teachers_texts() -> Result<()> {
    for (file, text) in course::lessons() {
        ensure!(
            !course::is_teachers_only(text),
            "lessons/{file} is an exam or a homework, and its solutions would be published: keep \
             it elsewhere, and put the output of `enxame export --students` in its place"
        );
    }
    Ok(())
}

/// Builds the page into a folder that will be served at `address`.
fn build(out: &Path, address: Option<&str>) -> Result<()> {
    refuse_teachers_texts()?;
    say("building the page; many minutes the first time, and a few when no code has changed");
    let recipe = Published::new()?;
    let simulator = bundle(&recipe, &root().join(INDEX), out)?;
    mark_as_published(out, recipe.opening_chunks.get())?;
    // GitHub Pages would make HTML of the lessons otherwise, where it publishes a branch.
    fs::write(out.join(".nojekyll"), "")?;
    articles::write(out, &simulator.context("index.html names no simulator")?, address)?;
    one_file::write(out)?;
    offline::write_shortened(out, xz::pack, crate::slim::lines)
}

/// A browser keeps only a page that has `data-published` (`web/keeping.js`).
fn mark_as_published(out: &Path, opening_chunks: usize) -> Result<()> {
    const BEFORE: &str = "data-languages=";
    let marks = format!("data-published {OPENING_CHUNKS}{opening_chunks}\" {BEFORE}");
    let document = fs::read_to_string(out.join(INDEX))?.replacen(BEFORE, &marks, 1);
    Ok(fs::write(out.join(INDEX), document)?)
}

/// How many of the simulator's chunks the worst opening of a published page needs.
pub(crate) fn opening_chunks(folder: &Path) -> Result<usize> {
    let document = fs::read_to_string(folder.join(INDEX))?;
    Ok(one_file::between(&document, OPENING_CHUNKS, "\"")?.parse()?)
}
