//! The page as a folder of files: what `dist` writes, `serve` shows and `size` weighs.
//!
//! `index.html` says what the page is made of, by marks that Trunk reads as well ([`marks`]).
//!
//! **Invariant:** every address in the page is relative: it works under any path of any server.

mod articles;
mod for_trunk;
mod imports;
mod marks;
mod program;
mod streams;

use std::env;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use locale::Tongue;
use sha2::{Digest, Sha256, Sha384};

use crate::common::{WASM, cargo, find, root, run, say, target_dir};
use crate::setup::{self, PageTools};
use crate::{flags, languages, offline, one_file, split, texts};
pub(crate) use articles::is_lesson_page;
pub(crate) use for_trunk::hold_marks;
use marks::marks;
use program::Program;
use xtask::folder;

/// The packages of the page's two programs.
pub(crate) const PACKAGES: [&str; 2] = ["enxame-page", "enxame-simulator"];

/// The purpose of a build.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Edition {
    /// Quick to build again, and a panic names its line.
    Debug,
    /// The same programs, and the one-file edition for a teacher's course. The browser is on the
    /// same machine, so bytes cost nothing, and the wait for the build does.
    Local,
    /// As small as it can be, and the simulator in parts.
    Published,
}

/// `cargo xtask dist`
pub(crate) fn command(flags: flags::Dist) -> Result<()> {
    let here = env::current_dir()?;
    let mut out = flags.out.map_or_else(|| root().join("dist"), |folder| here.join(folder));
    let tongues = match flags.lang {
        None => Tongue::ALL.to_vec(),
        Some(_) if !flags.single_file => bail!("`--lang` goes with `--single-file`"),
        Some(tag) => vec![Tongue::known(&tag).with_context(|| format!("no language {tag}"))?],
    };
    if out.join("Cargo.toml").exists() {
        bail!("{} holds sources, which the page would replace: name another folder", out.display());
    }
    let address = match flags.address {
        None => course::project::site(),
        Some(_) if flags.single_file => bail!("`--address` does not go with `--single-file`"),
        Some(given) => Some(articles::folder_address(&given)?),
    };
    let tools = setup::page()?;
    if flags.single_file {
        let folder = scratch();
        build(&tools, &folder)?;
        fs::create_dir_all(&out)?;
        out.push(one_file::NAME);
        fs::write(&out, one_file::pack(&folder, &tongues)?)?;
    } else {
        build_for(&tools, &out, address.as_deref())?;
    }
    say(&format!("the page is in {}", out.display()));
    Ok(())
}

/// Builds the page for publishing into `out`.
pub(crate) fn build(tools: &PageTools, out: &Path) -> Result<()> {
    build_for(tools, out, course::project::site().as_deref())
}

/// Like [`build`], for a folder that will be served at `address`.
fn build_for(tools: &PageTools, out: &Path, address: Option<&str>) -> Result<()> {
    say("building the page; minutes the first time, seconds when little has changed");
    let simulator = bundle(tools, &root().join("index.html"), out, Edition::Published)?;
    // GitHub Pages would make HTML of the lessons otherwise, where it publishes a branch.
    fs::write(out.join(".nojekyll"), "")?;
    articles::write(out, &simulator.context("index.html names no simulator")?, address)?;
    one_file::write(out)?;
    offline::write(out)
}

/// Builds the page for a browser on this machine into `out`.
pub(crate) fn build_local(tools: &PageTools, out: &Path, edition: Edition) -> Result<()> {
    // One call compiles the two programs side by side.
    run(cargo().args(["build", "--target", WASM]).args(PACKAGES.map(|it| format!("-p{it}"))))?;
    bundle(tools, &root().join("index.html"), out, edition)?;
    articles::copies(out)?;
    // Packing takes too long to do it at each change.
    if edition != Edition::Debug {
        one_file::write(out)?;
    }
    offline::forget(out)
}

/// Builds the page that does nothing, by the same means.
pub(crate) fn build_floor(tools: &PageTools, out: &Path) -> Result<()> {
    bundle(tools, &root().join("tests/page/floor/index.html"), out, Edition::Published).map(drop)
}

/// Writes a document and the files that its marks name. Gives back the uncut simulator, if any.
fn bundle(
    tools: &PageTools,
    index: &Path,
    out: &Path,
    edition: Edition,
) -> Result<Option<Program>> {
    let publish = edition == Edition::Published;
    let html = fs::read_to_string(index)?;
    let read = |name: &str| {
        let path = index.with_file_name("").join(name);
        fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))
    };
    let mut page = html.clone();
    let (mut files, mut simulator) = (Files::default(), None);
    for mark in marks(&html) {
        let element = match mark.get("rel") {
            "copy-file" if mark.get("href") == WORKER => {
                let script = read(WORKER)?;
                let script = if publish { slim(&script) } else { script };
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
            "css" => {
                let style = read(mark.get("href"))?;
                let style = if publish { tight(&slim(&without_comments(&style))) } else { style };
                let name = files.named(mark.get("href"), style.as_bytes());
                let hash = integrity(&style);
                format!("<link rel=\"stylesheet\" href=\"./{name}\" integrity=\"{hash}\">")
            }
            "rust" => {
                let mut program = program::build(tools, index, &mark, edition)?;
                if publish && mark.get("data-streams") == "true" {
                    program.wasm = streams::sorted(&program.wasm)?;
                }
                match mark.get("data-type") {
                    "worker" => files.simulator(
                        mark.get("data-bin"),
                        simulator.insert(program),
                        publish,
                        out,
                    )?,
                    _ => files.program(mark.get("data-bin"), program, publish),
                }
            }
            "" => {
                let script = read(mark.get("src"))?;
                let script = if publish { slim(&script) } else { script };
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

/// The script of the simulator's worker.
const WORKER: &str = "web/worker.js";

/// The scripts that the page fetches when they are first needed.
pub(crate) const LATER: [&str; 3] = ["editor.js", "browser.js", "report.js"];

/// The name of each part of the simulator begins so, and goes on with its number.
pub(crate) const PART: &str = "simulator.";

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
    fn program(&mut self, name: &str, built: Program, publish: bool) -> String {
        let script = if publish { slim(&built.script) } else { built.script };
        let script = self.named(&format!("{name}.js"), script.as_bytes());
        let program = self.named(&format!("{name}.wasm"), &built.wasm);
        format!(
            "<link rel=\"modulepreload\" href=\"./{script}\" crossorigin=\"anonymous\">\
             <link rel=\"preload\" href=\"./{program}\" crossorigin=\"anonymous\" as=\"fetch\" \
             type=\"application/wasm\" data-bytes=\"{}\">",
            built.wasm.len()
        )
    }

    /// Like [`Self::program`], for the simulator. To publish it is to cut it into parts, for which
    /// it plays the lessons that stand in `out` already.
    fn simulator(
        &mut self,
        name: &str,
        built: &Program,
        publish: bool,
        out: &Path,
    ) -> Result<String> {
        let (script, parts) = if publish {
            (waiting(&slim(&built.script))?, parts(built, out)?)
        } else {
            (built.script.clone(), vec![built.wasm.clone()])
        };
        let script = self.named(&format!("{name}.js"), script.as_bytes());
        let mut elements = alternate("bindings", &script, 0);
        for (number, part) in parts.iter().enumerate() {
            elements +=
                &alternate("part", &self.named(&format!("{PART}{number}.wasm"), part), part.len());
        }
        Ok(elements)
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

/// An element that tells `web/boot.js` of a file for the worker, and makes no browser fetch it.
fn alternate(class: &str, name: &str, bytes: usize) -> String {
    format!("<link class=\"{class}\" rel=\"alternate\" href=\"./{name}\" data-bytes=\"{bytes}\">")
}

/// The files of the simulator's parts.
fn parts(built: &Program, page: &Path) -> Result<Vec<Vec<u8>>> {
    let openings = if find("node").is_some() {
        let folder = target_dir().join("rehearsal");
        split::profile::rehearse(&built.wasm, &built.script, &folder, page)?
    } else {
        say("no node: the first answer will wait for the whole simulator");
        Vec::new()
    };
    let parts = split::split(&built.linked, &built.wasm, &openings)?;
    parts.iter().map(|part| streams::sorted(part)).collect()
}

/// The simulator's script, which also gives its first part a way to wait for the later ones.
fn waiting(script: &str) -> Result<String> {
    const IMPORTS: &str = "const imports = __wbg_get_imports();";
    if !script.contains(IMPORTS) {
        bail!("wasm-bindgen's script has another form: no {IMPORTS}");
    }
    Ok(script.replace(IMPORTS, &format!("{IMPORTS}\nimports.wait = host.wait;")))
}

/// A script or a style without indentation, empty lines and lines that only comment.
fn slim(text: &str) -> String {
    let lines = text.lines().map(str::trim).filter(|l| !l.is_empty() && !l.starts_with("//"));
    lines.collect::<Vec<_>>().join("\n")
}

/// A style sheet without `/* … */`; ours has none inside a text.
fn without_comments(style: &str) -> String {
    let mut pieces = style.split("/*");
    let first = pieces.next().unwrap_or_default().to_owned();
    pieces.fold(first, |text, piece| text + piece.split_once("*/").map_or("", |(_, rest)| rest))
}

/// A style sheet without the blanks around its punctuation. Its texts, which all stand between
/// double quotes, stay as they are.
fn tight(style: &str) -> String {
    let blanks = [(": ", ":"), (" { ", "{"), ("; }", "}"), ("; ", ";"), (", ", ",")];
    let pieces = style.split('"').enumerate().map(|(k, piece)| {
        let own = blanks.iter().filter(|_| k % 2 == 0);
        own.fold(piece.to_owned(), |piece, (wide, narrow)| piece.replace(wide, narrow))
    });
    pieces.collect::<Vec<_>>().join("\"")
}

/// The value of an element's `integrity`.
fn integrity(text: &str) -> String {
    format!("sha384-{}", STANDARD.encode(Sha384::digest(text)))
}

/// The fingerprint in a file's name: `-`, 16 digits, then `.` or `_`.
pub(crate) fn named(name: &str) -> Option<&str> {
    name.split('-').skip(1).find_map(|part| {
        let (digits, rest) = part.split_at_checked(16)?;
        let hex = digits.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'));
        (hex && rest.starts_with(['.', '_'])).then_some(digits)
    })
}

/// The same bytes have the same one, other bytes another.
pub(crate) fn fingerprint(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().take(8).map(|byte| format!("{byte:02x}")).collect()
}

/// The endings of lessons and of their figures.
pub(crate) const LESSON_FILES: [&str; 3] = [".md", ".svg", ".png"];

/// The lessons lie beside the page as they are, so that an instructor can read and link them. The
/// folders of the languages and of the editions hold parts, of which the page gets whole files.
fn lessons(from: &Path, to: &Path) -> Result<()> {
    // A lesson that was removed from the course is removed from the page too.
    let _ = fs::remove_dir_all(to);
    folder::copy(from, to, &|name| LESSON_FILES.iter().any(|ending| name.ends_with(ending)))
        .with_context(|| format!("cannot copy {} to {}", from.display(), to.display()))?;
    let words = Tongue::ALL.iter().map(|tongue| tongue.short());
    for parts in words.chain([course::editions::EDITIONS, "src"]) {
        let _ = fs::remove_dir_all(to.join(parts));
    }
    languages::write(to)
}

/// Where builds that are only looked at or measured go.
pub(crate) fn scratch() -> PathBuf {
    target_dir().join("page")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tight_style_keeps_its_texts() {
        let style = "a :hover, b { content: \"x: y, z\"; margin: 0 1px; }";
        assert_eq!(super::tight(style), "a :hover,b{content:\"x: y, z\";margin:0 1px}");
    }

    #[test]
    fn a_build_replaces_the_last_one_and_nothing_else() {
        let out = env::temp_dir().join(format!("enxame-files-{}", std::process::id()));
        let build = |style: &str| {
            let mut files = Files::default();
            files.plain("web/icon.svg", "<svg>");
            let name = files.named("web/style.css", style.as_bytes());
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
