//! The catalogues of texts: what each language lacks, and the files that the page fetches.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, anyhow, bail};
use locale::Tongue;

/// The catalogues' folder beside the page.
pub(crate) const FOLDER: &str = "texts";

/// `cargo xtask texts`
pub(crate) fn command(args: &[String]) -> Result<()> {
    if !args.is_empty() {
        bail!("usage: cargo xtask texts");
    }
    for tongue in Tongue::ALL {
        let lacking = lacking(*tongue)?;
        println!("# {}.txt lacks {} texts", tongue.short(), lacking.len());
        print!("{}", written(&lacking));
    }
    Ok(())
}

/// Writes each language into a folder, with Portuguese in its gaps: a student downloads one file.
pub(crate) fn write(folder: &Path) -> Result<()> {
    fs::create_dir_all(folder)?;
    for tongue in Tongue::ALL {
        let text = written(&texts(*tongue)?) + &written(&lacking(*tongue)?);
        fs::write(folder.join(format!("{}.txt", tongue.short())), text)?;
    }
    Ok(())
}

fn texts(tongue: Tongue) -> Result<Vec<(&'static str, String)>> {
    let read = locale::format::read(tongue.catalogue().context("no catalogue")?);
    read.map_err(|line| anyhow!("line {line} of {}.txt has no key", tongue.short()))
}

/// The Portuguese texts that a language has not translated.
fn lacking(tongue: Tongue) -> Result<Vec<(&'static str, String)>> {
    let own = texts(tongue)?;
    let mut source = texts(Tongue::default())?;
    source.retain(|(key, _)| own.iter().all(|(has, _)| *has != key.trim_end_matches(".one")));
    Ok(source)
}

fn written(texts: &[(&str, String)]) -> String {
    texts.iter().map(|(key, text)| locale::format::line(key, text)).collect()
}
