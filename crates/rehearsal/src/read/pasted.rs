//! Explains a refusal that comes from pasting a file. Docker's error names neither the character
//! nor, often, its line.

use crate::read::plan::Deployment;
use crate::report::Location;
use locale::say;

/// A line that pasting may have damaged.
struct Suspect {
    /// The index of its file.
    source: usize,
    /// The index of the line.
    line: usize,
    damage: Damage,
}

#[derive(Clone, Copy)]
enum Damage {
    Fence,
    Character(char),
}

/// What a character stands for, if web pages and word processors put it in place of a plain one.
const fn plain(character: char) -> Option<&'static str> {
    Some(match character {
        '\t' => "  ",
        '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{3000}' => " ",
        '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' => "",
        '‘' | '’' => "'",
        '“' | '”' => "\"",
        '–' | '—' => "-",
        _ => return None,
    })
}

impl Damage {
    fn of(line: &str) -> Option<Self> {
        if ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence)) {
            return Some(Self::Fence);
        }
        line.chars().find(|character| plain(*character).is_some()).map(Self::Character)
    }

    fn repair(self, line: &str) -> String {
        match self {
            Self::Fence => String::new(),
            Self::Character(_) => {
                line.chars().map(|own| plain(own).map_or(own.to_string(), str::to_owned)).collect()
            }
        }
    }

    fn explanation(self, place: &Location) -> String {
        let Self::Character(character) = self else { return say!("rehearse.pasted.fence", place) };
        let code = format!("U+{:04X}", u32::from(character));
        match (character, plain(character).unwrap_or_default()) {
            ('\t', _) => say!("rehearse.pasted.tab", place),
            (_, " ") => say!("rehearse.pasted.space", place, code),
            (_, "") => say!("rehearse.pasted.invisible", place, code),
            (_, plain) => say!("rehearse.pasted.sign", place, character, plain),
        }
    }
}

fn suspects(given: &Deployment) -> Vec<Suspect> {
    let mut all = Vec::new();
    for (source, file) in given.sources.iter().enumerate() {
        for (line, text) in file.text.trim_start_matches('\u{feff}').split('\n').enumerate() {
            all.extend(Damage::of(text).map(|damage| Suspect { source, line, damage }));
        }
    }
    all
}

fn repaired(given: &Deployment, suspects: &[Suspect]) -> Deployment {
    let mut repaired = given.clone();
    for (source, file) in repaired.sources.iter_mut().enumerate() {
        let mut lines = Vec::from_iter(file.text.split('\n').map(str::to_owned));
        for suspect in suspects.iter().filter(|suspect| suspect.source == source) {
            lines[suspect.line] = suspect.damage.repair(&lines[suspect.line]);
        }
        file.text = lines.join("\n");
    }
    repaired
}

/// Names the first damaged line that changes what `refusal` says of the files. The same character
/// does no harm in a comment or a quoted text, and only the parser can tell.
pub(super) fn explanation(
    given: &Deployment,
    refusal: impl Fn(Deployment) -> Option<String>,
) -> Option<String> {
    let suspects = suspects(given);
    let with_all_repaired = refusal(repaired(given, &suspects));
    let indices = Vec::from_iter(0..suspects.len());
    let harmless = indices
        .partition_point(|at| refusal(repaired(given, &suspects[at + 1..])) == with_all_repaired);
    let Suspect { source, line, damage } = suspects.get(harmless)?;
    let file = given.sources[*source].path.clone();
    Some(damage.explanation(&Location { file, line: u32::try_from(line + 1).ok()? }))
}
