//! Lists the Markdown files and the drawings of this folder, and each of them in every language
//! whose folder has its words.

use locale::Tongue;
use passage::{Words, translate};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

/// The files by their names, each with the path of its text.
type Files = BTreeMap<String, PathBuf>;

fn main() -> io::Result<()> {
    println!("cargo:rerun-if-changed=.");
    let (here, out) =
        (env::current_dir()?, PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default()));
    let originals = list(&here, "")?;
    let mut files = list(&here.join("edicoes"), "edicoes/")?;
    let mut renamed = Vec::new();
    for (name, path) in originals {
        let text = fs::read_to_string(&path)?;
        for tongue in Tongue::ALL {
            let Some(words) = Words::load(&here, &name, tongue.short())? else { continue };
            let name = tongue.file(&name);
            fs::write(out.join(&name), translate(&text, tongue.tag(), &words, &words.names).text)?;
            files.insert(name.clone(), out.join(name));
        }
        let list =
            text.lines().find_map(|line| line.strip_prefix("formerly: [")?.strip_suffix(']'));
        let former = list.into_iter().flat_map(|list| list.split(','));
        let today = name.trim_end_matches(".md");
        renamed.extend(former.map(|former| format!("({:?}, {today:?})", former.trim())));
        files.insert(name, path);
    }
    let rows = files.iter().map(|(name, path)| format!("({name:?}, include_str!({path:?}))"));
    fs::write(out.join("files.rs"), format!("&[{}]", rows.collect::<Vec<_>>().join(", ")))?;
    fs::write(out.join("renamed.rs"), format!("&[{}]", renamed.join(", ")))
}

fn list(folder: &Path, prefix: &str) -> io::Result<Files> {
    let mut files = Files::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
        if name.ends_with(".md") || name.ends_with(".svg") {
            files.insert(name, entry.path());
        }
    }
    Ok(files)
}
