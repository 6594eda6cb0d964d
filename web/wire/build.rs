//! Lists the lessons. Their texts are read from beside the page, in the reader's language.

use course::field;
use locale::Tongue;
use std::{env, fs, io, path::Path};

fn main() -> io::Result<()> {
    // Cargo watches the whole folder otherwise, and compiles the page again for each change in it.
    println!("cargo:rerun-if-changed=build.rs");
    let list: Vec<(&str, &str)> = course::lessons().collect();
    let place = |id: &str| list.iter().position(|(_, text)| field(text, "id") == Some(id.trim()));
    let mut rows = String::new();
    for (file, text) in &list {
        let has = |tongue: &&Tongue| course::text(&tongue.file(file)).is_some();
        let tongues = Tongue::ALL.iter().filter(has).map(|tongue| format!("Tongue::{tongue:?}, "));
        let tongues: String = tongues.collect();
        let in_sequence = course::in_sequence(text);
        let title = field(text, "title").unwrap_or_default();
        let steps = steps(text);
        let minutes: u32 = field(text, "minutes").and_then(|it| it.parse().ok()).unwrap_or(0);
        let wanted = field(text, "requires").unwrap_or_default();
        let before: Vec<usize> = wanted.split(['[', ',', ']']).filter_map(place).collect();
        let former = |stem| {
            let last = course::editions(file).filter(|it| field(it, "id") == Some(stem)).last();
            (format!("{stem}.md"), last.map_or(steps, self::steps))
        };
        let formerly: Vec<(String, usize)> = course::formerly(text).map(former).collect();
        rows.push_str(&format!(
            "Listed {{ file: {file:?}, title: {title:?}, steps: {steps}, minutes: {minutes}, \
             topics: \"\", tongues: &[{tongues}], in_sequence: {in_sequence}, \
             before: &{before:?}, formerly: &{formerly:?} }}, "
        ));
    }
    let out = env::var("OUT_DIR").map_err(io::Error::other)?;
    // Texts that were replaced are kept for the works done in them (lesson::work::text_of).
    let counted = course::FILES.iter().map(|(file, _)| (file, course::editions(file).count()));
    let rewritten: Vec<_> = counted.filter(|(_, count)| *count > 0).collect();
    let code = format!(
        "/// Lessons with former texts, and how many.\n\
         const REWRITTEN: &[(&str, u32)] = &{rewritten:?};\n\
         /// All lessons.\npub const LIST: &[Listed] = &[{rows}];\n"
    );
    fs::write(Path::new(&out).join("lessons.rs"), code)
}

fn steps(text: &str) -> usize {
    text.lines().filter(|line| *line == "```check").count()
}
