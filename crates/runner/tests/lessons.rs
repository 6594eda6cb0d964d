//! Every lesson of the course is proven in one draw. The other draws of the nights and the
//! translations are sweeps.

use author::proof::Extent;
use libtest_mimic::{Arguments, Trial};
use locale::Tongue;
use runner::report::Format;
use std::path::Path;

/// Does to a file of the course what `enxame check` does.
fn proof(name: String, file: &str, extent: Extent) -> Trial {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons").join(file);
    Trial::test(name, move || {
        let mut said = Vec::new();
        let is_proven = runner::check::run(&mut said, Format::default(), &[file], extent)?;
        if is_proven { Ok(()) } else { Err(String::from_utf8_lossy(&said).into()) }
    })
}

/// Whether a text is a lesson that differs from learner to learner.
fn is_drawn(text: &str) -> bool {
    let has_seed = course::field(text, "seed").is_some_and(|seed| seed.parse::<u64>().is_ok());
    course::field(text, "id").is_some() && (!has_seed || course::field(text, "draw").is_some())
}

fn main() {
    let files = course::ours().sources();
    let mut originals = Vec::new();
    let mut draws = Vec::new();
    let mut translations = Vec::new();
    for file in files.keys().filter(|file| !file.contains('/') && *file != "README.md") {
        if file.ends_with(".md") {
            originals.push(proof(file.clone(), file, Extent::OneDraw));
        }
        if is_drawn(&files[file]) {
            draws.push(proof(format!("{file} in every draw"), file, Extent::WithoutTricks));
        }
        for words in Tongue::ALL.iter().map(|tongue| passage::words_file(file, tongue.short())) {
            if files.contains_key(&words) {
                translations.push(proof(words.clone(), &words, Extent::Translation));
            }
        }
    }
    let mut trials = sweep::named(2, draws, Trial::name);
    trials.extend(sweep::each(originals));
    trials.extend(sweep::named(10, translations, Trial::name));
    libtest_mimic::run(&Arguments::from_args(), trials).exit();
}
