//! `dist --single-file`: the whole page as one document that works from a disk, by a double click.
//!
//! It is made from the built page: style and script go into the document, the programs, the
//! texts and the lessons into the script (`web/one_file.js` hands them out).
//! The policy names both by their hash.
//!
//! **Invariant:** the document asks for no file and no server.

use std::fs;
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result, bail};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use flate2::Compression;
use flate2::write::GzEncoder;
use locale::Language;
use serde_json::Value;
use sha2::{Digest, Sha256};

use xtask::common::root;
use xtask::languages::needs;
use xtask::page::{LATER, LESSON_FILES, ONE_FILE};

/// Writes the document beside the page in `folder`, which puts a teacher's course into it.
pub(crate) fn write(folder: &Path) -> Result<()> {
    fs::write(folder.join(ONE_FILE), pack(folder, Language::ALL)?)
        .context("cannot write the one-file edition")
}

/// Makes one document of the page in `folder`, which speaks these languages.
pub(crate) fn pack(folder: &Path, languages: &[Language]) -> Result<String> {
    let index = course::pages::bare(&read(folder, "index.html")?);
    let style = read(folder, &between(&index, "<link rel=\"stylesheet\" href=\"./", "\"")?)?;
    let own = between(&index, "<style>", "</style>")?;
    let style = as_parsed(&(style + &own));
    let named = |element: &str| read(folder, &between(&index, element, "\"")?);
    let bindings = named("<link rel=\"modulepreload\" href=\"./")?;
    let for_worker = |class| named(&format!("<link class=\"{class}\" rel=\"alternate\" href=\"./"));
    let worker = Value::from(
        [
            read(folder, &format!("transfer{}", between(&index, "src=\"./transfer", "\"")?))?,
            for_worker("bindings")?,
            for_worker("worker")?,
        ]
        .join("\n"),
    );

    let mut script = [
        &inside(folder, languages)?,
        &format!("const WORKER = {worker};\n"),
        &fs::read_to_string(root().join("web/one_file.js"))?,
        &change(&bindings, "export { initSync, __wbg_init as default };", "")?,
    ]
    .map(String::as_str)
    .concat();
    let mut page = change(&index, &format!("<style>{own}</style>"), "")?;
    // The document's own script asks again for lost files, and this edition has none to lose.
    let inline = between(&page, "<script>", "</script>")?;
    page = change(&page, &format!("<script>{inline}</script>"), "")?;
    while let Ok(name) = between(&page, "<script src=\"./", "\"") {
        // Each script stands in a block, where its names are its own.
        script += &format!("{{\n{}\n}}\n", read(folder, &name)?);
        page = change(&cut(&page, "<script src=")?, "</script>", "")?;
    }
    for name in LATER {
        script += &format!("{{\n{}\n}}\n", read(folder, name)?);
    }
    let script = change(&script, "await import(script)", "{ default: __wbg_init }")?;
    let script = as_parsed(&script);
    if script.contains("</script") || style.contains("</style") {
        bail!("the script or the style would end the element it stands in");
    }
    let policy = format!(
        "default-src 'none'; script-src '{}' 'wasm-unsafe-eval'; style-src '{}'; \
         style-src-attr 'unsafe-inline'; img-src data: blob:; connect-src https:; \
         worker-src blob:; base-uri 'none'; form-action 'none'",
        hash(&script),
        hash(&style)
    );

    let page = cut(&page, "<link rel=\"manifest\"")?;
    let page = cut(&cut(&page, "<link rel=\"modulepreload\"")?, "<link rel=\"stylesheet\"")?;
    // by name only: whoever preloads would ask for the file
    let page = change(&page, "<link rel=\"preload\"", "<link rel=\"alternate\"")?;
    let page = change(&page, "<html ", "<html data-offline ")?;
    let tags: Vec<&str> = languages.iter().map(|language| language.tag()).collect();
    let all = between(&page, "data-languages=\"", "\"")?;
    let page = change(&page, &format!("=\"{all}\""), &format!("=\"{}\"", tags.join(" ")))?;
    let old = between(&page, "http-equiv=\"Content-Security-Policy\" content=\"", "\"")?;
    let page = change(&page, &old, &policy)?;
    let head = format!("<style>{style}</style><script type=\"module\">{script}</script></head>");
    change(&page, "</head>", &head)
}

fn read(folder: &Path, name: &str) -> Result<String> {
    fs::read_to_string(folder.join(name)).with_context(|| format!("the page has no {name}"))
}

/// The programs, the catalogues, the lessons and their former texts, as an object by name.
fn inside(folder: &Path, languages: &[Language]) -> Result<String> {
    let mut text = String::from("const INSIDE = {\n");
    let lessons = LESSON_FILES.map(|ending| ("lessons/", ending)).into_iter();
    let lessons = lessons.chain([("lessons/edicoes/", ".md")]);
    for (prefix, ending) in [("", ".wasm"), ("texts/", ".txt")].into_iter().chain(lessons) {
        let mut names = Vec::new();
        for entry in fs::read_dir(folder.join(prefix)).into_iter().flatten() {
            names.push(entry?.file_name().to_string_lossy().into_owned());
        }
        names.sort();
        names.retain(|name| languages.iter().any(|it| needs(*it, &[prefix, name].concat())));
        for name in names.iter().filter(|name| name.ends_with(ending)) {
            let mut packed = GzEncoder::new(Vec::new(), Compression::best());
            packed.write_all(&fs::read(folder.join(prefix).join(name))?)?;
            let packed = STANDARD.encode(packed.finish()?);
            let name = Value::from(format!("{prefix}{name}"));
            text.push_str(&format!("{name}: \"{packed}\",\n"));
        }
    }
    text.push_str("};\n");
    Ok(text)
}

/// A text as a browser has it after it read the document: with other line ends its hash would not
/// fit.
fn as_parsed(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// A source for a content-security policy.
fn hash(text: &str) -> String {
    format!("sha256-{}", STANDARD.encode(Sha256::digest(text)))
}

pub(crate) fn between(text: &str, before: &str, after: &str) -> Result<String> {
    let found = text.split_once(before).and_then(|(_, rest)| rest.split_once(after));
    found.map(|(inner, _)| inner.to_owned()).with_context(|| format!("no `{before}` in the page"))
}

fn change(text: &str, old: &str, new: &str) -> Result<String> {
    let Some((before, after)) = text.split_once(old) else { bail!("no `{old}` in the page") };
    Ok([before, new, after].concat())
}

/// Without the element that begins so.
fn cut(text: &str, begin: &str) -> Result<String> {
    let rest = between(text, begin, ">")?;
    change(text, &format!("{begin}{rest}>"), "")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A built page as small as `pack` takes it, with the line ends of Windows.
    const PAGE: [(&str, &str); 11] = [
        ("transfer.js", "let t;\r\n"),
        ("worker.js", "let b;\r\n"),
        ("editor.js", "let e;\r\n"),
        ("browser.js", "let f;\r\n"),
        ("report.js", "let r;\r\n"),
        ("style.css", "a {\r\n}\r\n"),
        ("boot.js", "await import(script);\r\n"),
        ("web.js", "let a;\r\nexport { initSync, __wbg_init as default };\r\n"),
        ("lessons/jobs.md", "---\r\n"),
        ("lessons/jobs.es.md", "---\r\n"),
        (
            "index.html",
            "<html lang=\"pt\" data-languages=\"pt en\"><head>\r\n\
             <meta http-equiv=\"Content-Security-Policy\" content=\"script-src 'self'\">\r\n\
             <link rel=\"manifest\" href=\"m\">\r\n\
             <link rel=\"modulepreload\" href=\"./web.js\">\r\n\
             <link rel=\"preload\" href=\"./web.wasm\">\r\n\
             <link class=\"worker\" rel=\"alternate\" href=\"./worker.js\">\r\n\
             <link class=\"bindings\" rel=\"alternate\" href=\"./worker.js\">\r\n\
             <link rel=\"stylesheet\" href=\"./style.css\">\r\n\
             <script>let i;</script><script src=\"./transfer.js\"></script>\r\n\
             <script src=\"./boot.js\" type=\"module\"></script>\r\n\
             <style>\r\nb {}\r\n</style>\r\n</head></html>\r\n",
        ),
    ];

    #[test]
    fn the_policy_fits_what_the_browser_reads_whatever_the_line_ends() {
        let folder = std::env::temp_dir().join(format!("enxame-one-{}", std::process::id()));
        fs::create_dir_all(folder.join("lessons")).unwrap();
        for (name, text) in PAGE {
            fs::write(folder.join(name), text).unwrap();
        }
        let page = pack(&folder, &[Language::Spanish]).unwrap();
        fs::remove_dir_all(&folder).unwrap();
        let read = as_parsed(&page);
        for (begin, end) in [("<style>", "</style>"), ("<script type=\"module\">", "</script>")] {
            let inner = between(&read, begin, end).unwrap();
            assert!(page.contains(&hash(&inner)), "the policy refuses {begin}");
        }
        assert_eq!(page.matches("<style>").count(), 1);
        assert!(page.contains("data-languages=\"es\"") && page.contains("\"lessons/jobs.es.md\""));
        assert!(!page.contains("\"lessons/jobs.md\""));
    }

    #[test]
    fn the_page_names_every_language() {
        let page = fs::read_to_string(root().join("index.html")).unwrap();
        let named = between(&page, "data-languages=\"", "\"").unwrap();
        assert!(named.split(' ').eq(Language::ALL.iter().map(|language| language.tag())));
    }

    #[test]
    fn the_page_allows_its_own_style_and_script() {
        let page = as_parsed(&fs::read_to_string(root().join("index.html")).unwrap());
        for kind in ["style", "script"] {
            let own = hash(&between(&page, &format!("<{kind}>"), &format!("</{kind}>")).unwrap());
            assert!(page.contains(&own), "{kind}-src in index.html wants '{own}'");
        }
    }
}
