//! The page as a folder of files: what `serve` shows, and the crate `publish` makes small.
//!
//! `index.html` says what the page is made of, by marks that Trunk reads as well ([`marks`]).
//!
//! **Invariant:** every address in the page is relative: it works under any path of any server.

mod articles;
mod for_trunk;
mod local;
mod marks;
mod program;

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use locale::Language;
use sha2::{Digest, Sha256, Sha384};

use crate::common::target_dir;
use crate::{folder, languages, texts};
pub use articles::{copy_for_lessons, is_lesson_page};
pub use for_trunk::hold_marks;
pub use local::Local;
pub use marks::Mark;
use marks::marks;
pub use program::{Names, Program};

/// The packages of the page's two programs.
pub const PACKAGES: [&str; 2] = ["enxame-page", "enxame-simulator"];

/// The name of the one-file edition.
pub const ONE_FILE: &str = "enxame.html";

/// A way to make the page's files: quickly for this machine, or small for publishing.
pub trait Recipe {
    /// Builds the program that a mark of the document `index` names.
    fn program(&self, index: &Path, mark: &Mark<'_>) -> Result<Program>;

    /// A script as the page gets it.
    fn script(&self, source: &str) -> String {
        source.to_owned()
    }

    /// A style sheet as the page gets it.
    fn style(&self, source: &str) -> String {
        source.to_owned()
    }

    /// The page's program as the page gets it: whole, or with a deferred chunk behind it.
    fn page_chunks(&self, program: &Program) -> Result<Chunks> {
        Ok(Chunks::whole(program))
    }

    /// The simulator as the page gets it. The lessons stand in the page's folder already.
    fn simulator_chunks(&self, simulator: &Program, _page: &Path) -> Result<Chunks> {
        Ok(Chunks::whole(simulator))
    }
}

/// The files of a program.
pub struct Chunks {
    /// The script that starts the first module.
    pub script: String,
    /// The modules, in the order in which they are fetched.
    pub modules: Vec<Vec<u8>>,
}

impl Chunks {
    /// A program that is not split.
    fn whole(program: &Program) -> Self {
        Self { script: program.script.clone(), modules: vec![program.wasm.clone()] }
    }
}

/// Writes a document and the files that its marks name. Gives back the uncut simulator, if any.
pub fn bundle(recipe: &dyn Recipe, index: &Path, out: &Path) -> Result<Option<Program>> {
    let html = fs::read_to_string(index)?;
    let read = |name: &str| {
        let path = index.with_file_name("").join(name);
        fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))
    };
    let mut page = html.clone();
    let (mut files, mut simulator) = (Files::default(), None);
    let marks = marks(&html);
    let sheets: Vec<&Mark<'_>> = marks.iter().filter(|mark| mark.get("rel") == "css").collect();
    for mark in &marks {
        let element = match mark.get("rel") {
            "copy-file" if mark.get("href") == WORKER => {
                let script = recipe.script(&read(WORKER)?);
                alternate("worker", &files.named(WORKER, script.as_bytes()), 0)
            }
            "copy-file" => {
                files.plain(mark.get("href"), &read(mark.get("href"))?);
                String::new()
            }
            "copy-dir" if mark.get("href").ends_with(texts::FOLDER) => {
                texts::write(out)?;
                String::new()
            }
            "copy-dir" => {
                lessons(&index.with_file_name(mark.get("href")), &out.join(mark.get("href")))?;
                String::new()
            }
            "css" if sheets.first() != Some(&mark) => String::new(),
            "css" => {
                let sources = sheets.iter().map(|sheet| read(sheet.get("href")));
                let style = recipe.style(&sources.collect::<Result<String>>()?);
                let name = files.named(STYLE, style.as_bytes());
                let hash = integrity(&style);
                format!("<link rel=\"stylesheet\" href=\"./{name}\" integrity=\"{hash}\">")
            }
            "rust" if mark.is_worker() => {
                let program = simulator.insert(recipe.program(index, mark)?);
                files.simulator(mark.get("data-bin"), &recipe.simulator_chunks(program, out)?)
            }
            "rust" => {
                let program = recipe.program(index, mark)?;
                files.program(mark.get("data-bin"), &recipe.page_chunks(&program)?)
            }
            "" => {
                let script = recipe.script(&read(mark.get("src"))?);
                let name = files.named(mark.get("src"), script.as_bytes());
                let hash = integrity(&script);
                format!("<script src=\"./{name}\" integrity=\"{hash}\" type=\"module\"></script>")
            }
            other => bail!("{}: a mark `{other}` is known to Trunk alone", index.display()),
        };
        page = page.replacen(mark.text, &element, 1);
    }
    files.plain("index.html", &page);
    files.write(out)?;
    Ok(simulator)
}

/// The page's one style sheet: all marked ones, joined in the order of their marks.
const STYLE: &str = "style.css";

/// The script of the simulator's worker.
const WORKER: &str = "web/worker.js";

/// The scripts that the page fetches when they are first needed.
pub const LATER: [&str; 3] = ["editor.js", "browser.js", "report.js"];

/// The name of each chunk of the simulator begins so, and goes on with its number.
pub const CHUNK: &str = "simulator.";

/// The name of the deferred chunk of the page's program begins so.
pub const DEFERRED: &str = "deferred";

/// The number in the name of a chunk of the simulator.
pub fn chunk_number(name: &str) -> Option<usize> {
    let (number, _) = name.strip_prefix(CHUNK)?.split_once('-')?;
    number.parse().ok()
}

/// The files of a page, beside each other in one folder.
#[derive(Default)]
struct Files(Vec<(String, Vec<u8>)>);

impl Files {
    /// A file that keeps its name.
    fn plain(&mut self, path: &str, text: &str) {
        let name = path.rsplit('/').next().unwrap_or(path);
        self.0.push((name.to_owned(), text.as_bytes().to_vec()));
    }

    /// A file with a fingerprint in its name, which is given back: a browser may keep it for ever.
    fn named(&mut self, path: &str, bytes: &[u8]) -> String {
        let name = path.rsplit('/').next().unwrap_or(path);
        let (stem, ending) = name.rsplit_once('.').unwrap_or((name, ""));
        let name = format!("{stem}-{}.{ending}", fingerprint(bytes));
        self.0.push((name.clone(), bytes.to_vec()));
        name
    }

    /// The page's program with its script; the elements that name them.
    fn program(&mut self, name: &str, Chunks { script, modules }: &Chunks) -> String {
        let script = self.named(&format!("{name}.js"), script.as_bytes());
        let program = self.named(&format!("{name}.wasm"), &modules[0]);
        let mut elements = format!(
            "<link rel=\"modulepreload\" href=\"./{script}\" crossorigin=\"anonymous\">\
             <link rel=\"preload\" href=\"./{program}\" crossorigin=\"anonymous\" as=\"fetch\" \
             type=\"application/wasm\" data-bytes=\"{}\">",
            modules[0].len()
        );
        if let Some(chunk) = modules.get(1) {
            let file = self.named(&format!("{DEFERRED}.wasm"), chunk);
            elements += &alternate(DEFERRED, &file, chunk.len());
        }
        elements
    }

    /// Like [`Self::program`], for the simulator.
    fn simulator(&mut self, name: &str, Chunks { script, modules }: &Chunks) -> String {
        let script = self.named(&format!("{name}.js"), script.as_bytes());
        let mut elements = alternate("bindings", &script, 0);
        for (number, chunk) in modules.iter().enumerate() {
            elements += &alternate(
                "part",
                &self.named(&format!("{CHUNK}{number}.wasm"), chunk),
                chunk.len(),
            );
        }
        elements
    }

    /// Writes all of them in place of an earlier build's. Other files in the folder stay.
    fn write(self, out: &Path) -> Result<()> {
        fs::create_dir_all(out)?;
        for entry in fs::read_dir(out)? {
            let entry = entry?;
            if named(&entry.file_name().to_string_lossy()).is_some() {
                fs::remove_file(entry.path())?;
            }
        }
        for (name, bytes) in self.0 {
            let path = out.join(name);
            fs::write(&path, bytes).with_context(|| format!("cannot write {}", path.display()))?;
        }
        Ok(())
    }
}

/// An element that tells `web/boot.js` of a file, and makes no browser fetch it.
fn alternate(class: &str, name: &str, bytes: usize) -> String {
    format!("<link class=\"{class}\" rel=\"alternate\" href=\"./{name}\" data-bytes=\"{bytes}\">")
}

/// The value of an element's `integrity`.
fn integrity(text: &str) -> String {
    format!("sha384-{}", STANDARD.encode(Sha384::digest(text)))
}

/// The fingerprint in a file's name: `-`, 16 digits, then `.` or `_`.
pub fn named(name: &str) -> Option<&str> {
    name.split('-').skip(1).find_map(|chunk| {
        let (digits, rest) = chunk.split_at_checked(16)?;
        let hex = digits.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'));
        (hex && rest.starts_with(['.', '_'])).then_some(digits)
    })
}

/// The same bytes have the same one, other bytes another.
pub fn fingerprint(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().take(8).map(|byte| format!("{byte:02x}")).collect()
}

/// The endings of lessons and of their figures.
pub const LESSON_FILES: [&str; 3] = [".md", ".svg", ".png"];

/// The lessons lie beside the page as they are, so that an instructor can read and link them. The
/// folders of the languages and of the editions hold chunks, of which the page gets whole files.
fn lessons(from: &Path, to: &Path) -> Result<()> {
    // A lesson that was removed from the course is removed from the page too.
    let _ = fs::remove_dir_all(to);
    folder::copy(from, to, &|name| LESSON_FILES.iter().any(|ending| name.ends_with(ending)))
        .with_context(|| format!("cannot copy {} to {}", from.display(), to.display()))?;
    let words = Language::ALL.iter().map(|language| language.short());
    for chunks in words.chain([course::editions::EDITIONS, "src"]) {
        let _ = fs::remove_dir_all(to.join(chunks));
    }
    languages::write(to)
}

/// Where builds that are only looked at or measured go.
pub fn scratch() -> PathBuf {
    target_dir().join("page")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_build_replaces_the_last_one_and_nothing_else() {
        let out = std::env::temp_dir().join(format!("enxame-files-{}", std::process::id()));
        let build = |style: &str| {
            let mut files = Files::default();
            files.plain("web/icon.svg", "<svg>");
            let name = files.named(STYLE, style.as_bytes());
            files.write(&out).unwrap();
            name
        };
        let first = build("a {}");
        assert_eq!(named(&first), Some(fingerprint(b"a {}").as_str()));
        fs::write(out.join("CNAME"), "lab.example.org").unwrap();
        let second = build("b {}");
        assert_ne!(first, second);
        let there = |name: &str| out.join(name).is_file();
        assert!(!there(&first) && there(&second) && there("icon.svg") && there("CNAME"));
        fs::remove_dir_all(&out).unwrap();
    }
}
