//! Lists the Markdown files of this folder.

use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo:rerun-if-changed=.");
    let mut files = Vec::new();
    list(Path::new("."), "", &mut files)?;
    files.sort();
    let here = env::current_dir()?;
    let text = |name: &String| format!("include_str!({:?})", here.join(name));
    let common = || files.iter().filter(|name| name.starts_with("comum."));
    write("files.rs", files.iter().map(|name| format!("({name:?}, {})", text(name))))?;
    write("common_names.rs", common().map(|name| format!("{name:?}")))?;
    write("common_texts.rs", common().map(text))
}

/// Writes a slice of these expressions, for the crate to include.
fn write(file: &str, items: impl Iterator<Item = String>) -> io::Result<()> {
    let out = env::var("OUT_DIR").map_err(io::Error::other)?;
    fs::write(Path::new(&out).join(file), format!("&[{}]", items.collect::<Vec<_>>().join(", ")))
}

fn list(folder: &Path, prefix: &str, files: &mut Vec<String>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
        if entry.file_type()?.is_dir() {
            list(&entry.path(), &format!("{name}/"), files)?;
        } else if name.ends_with(".md") {
            files.push(name);
        }
    }
    Ok(())
}
