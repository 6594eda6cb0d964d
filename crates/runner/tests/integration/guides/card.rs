//! The command card names only what the lab models: Docker's commands with their long options, and
//! the lab's own words.

use super::common::program;
use super::page::{Page, code_spans};
use serde::Deserialize;

/// The card's programs that `enxame coverage` does not describe.
const UNCOVERED: [&str; 3] = ["curl ", "df ", "docker compose "];

/// A row of `enxame coverage`. The row of a command itself has an empty flag.
#[derive(Deserialize)]
struct Covered {
    command: String,
    flag: String,
    state: String,
}

fn modelled() -> Vec<Covered> {
    let output = program().args(["coverage", "--json"]).output().unwrap();
    let rows = serde_json::Deserializer::from_slice(&output.stdout).into_iter::<Covered>();
    // A flag such as `run --network` is "noted" although only some of its values get a note.
    rows.map(Result::unwrap).filter(|row| row.state != "not-modelled").collect()
}

fn is_modelled(line: &str, modelled: &[Covered]) -> bool {
    let words: Vec<&str> = line.split([' ', '=']).collect();
    let ["docker", arguments @ ..] = &words[..] else {
        return !terminal::spellings(words[0]).is_empty();
    };
    let flags: Vec<&str> = modelled
        .iter()
        .filter(|row| arguments.starts_with(&Vec::from_iter(row.command.split(' '))))
        .map(|row| row.flag.as_str())
        .collect();
    let mut options = arguments.iter().filter(|word| word.starts_with("--"));
    flags.contains(&"") && options.all(|option| flags.contains(option))
}

#[test]
fn the_lab_models_the_commands_of_the_card() {
    let modelled = modelled();
    for page in Page::reference("commands", "comandos") {
        let mut lines: Vec<&str> = page.rows().flat_map(|row| code_spans(row.rest)).collect();
        lines.retain(|line| !UNCOVERED.iter().any(|program| line.starts_with(program)));
        assert!(!lines.is_empty(), "{} shows no command", page.file);
        lines.retain(|line| !is_modelled(line, &modelled));
        assert!(lines.is_empty(), "{}: the lab does not model {lines:?}", page.file);
    }
    for line in ["docker node drain NODE", "docker ps --replicas 3", "docker bake", "off NODE"] {
        assert!(!is_modelled(line, &modelled), "{line}");
    }
}
