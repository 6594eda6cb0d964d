//! Dockerfiles as each release reads them (BuildKit `frontend/dockerfile`).
//!
//! | module | what it does |
//! |---|---|
//! | here | lines, comments, continuations and parser directives |
//! | `instruction` | one instruction: its flags and arguments, and what is wrong with them |
//! | `words` | quotes and variables |
//! | `settings` | what an instruction changes in an image's configuration |
//! | `document`, `mount` | here-documents and `RUN --mount`, which only BuildKit builds |
//! | `style` | BuildKit's remarks on style |
//!
//! **Limits:** a file has at most 100,000 lines, 4 MiB and 500 instructions. An instruction has at
//! most 128 KiB and 1,000 arguments. An image's configuration has at most 64 KiB.

mod document;
mod instruction;
mod mount;
mod settings;
mod style;
mod words;

pub(crate) use instruction::Instruction;
pub(crate) use mount::{Mount, MountKind};
pub(crate) use settings::{MAX_CONFIG, apply, command, shell, told_by_buildkit, weight};
pub(crate) use style::{Seen, Style};
pub(crate) use words::{Expander, Reading};

use api::{Complaint, Lines, Release};
use document::Document;

/// Instructions of a file, and steps of a build with its triggers.
pub(crate) const MAX_INSTRUCTIONS: usize = 500;
const MAX_LINES: usize = 100_000;
const MAX_BYTES: usize = 4 << 20;
/// Bytes of a line (Go's `bufio.Scanner`).
const LONGEST_LINE: usize = 65_535;
/// Bytes of an instruction with its continuation lines.
const LONGEST_INSTRUCTION: usize = 128 << 10;

/// Characters of a word for which another is suggested.
const LONGEST_GUESS: usize = 40;
/// Words that are tried for one suggestion.
const MAX_GUESSES: usize = 200;

/// What is wrong with a file.
#[derive(Debug)]
pub(crate) struct Mistake {
    pub(crate) text: Complaint,
    /// Where, if BuildKit shows the place.
    pub(crate) lines: Option<Lines>,
}

impl From<String> for Mistake {
    fn from(text: String) -> Self {
        Complaint::from(text).into()
    }
}

impl From<Complaint> for Mistake {
    fn from(text: Complaint) -> Self {
        Self { text, lines: None }
    }
}

impl From<Mistake> for Complaint {
    fn from(mistake: Mistake) -> Self {
        mistake.text
    }
}

/// Makes a text the mistake of these lines. A trigger of a base image has none.
pub(crate) fn at(lines: Lines) -> impl Fn(Complaint) -> Mistake + Copy {
    move |text| Mistake { text, lines: (lines.0 != 0).then_some(lines) }
}

/// A file taken apart. Its instructions are not checked yet.
#[derive(Debug, Default)]
pub(crate) struct Dockerfile {
    pub(crate) instructions: Vec<Instruction>,
    /// The character that continues lines and protects others.
    pub(crate) escape: char,
    /// The image that `# syntax=` names, and the directive's line.
    pub(crate) syntax: Option<(String, u32)>,
    /// The value of `# check=`.
    pub(crate) checks: String,
    /// The classic builder's lines for standard error.
    pub(crate) warnings: String,
}

/// `# escape=\`` as (`escape`, `` ` ``), if it is a directive that exists.
fn directive(line: &str, release: Release) -> Option<(&'static str, &str)> {
    let (key, value) = line.strip_prefix('#')?.split_once('=')?;
    let mut known = ["escape", "syntax", "check"].into_iter().take(release.pick(2, 3));
    let key = known.find(|name| key.trim().eq_ignore_ascii_case(name))?;
    (!value.is_empty()).then_some((key, value.trim()))
}

/// Go's `strconv.ParseBool`.
fn truth(word: &str) -> Option<bool> {
    match word {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Some(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Some(false),
        _ => None,
    }
}

/// How many letters must be put in, left out or changed to make one word of the other.
fn distance(one: &[u8], other: &[u8]) -> usize {
    let mut row: Vec<usize> = (1..=other.len()).collect();
    let mut left = other.len();
    for (done, letter) in one.iter().enumerate() {
        let mut corner = done;
        left = done + 1;
        for (above, theirs) in row.iter_mut().zip(other) {
            let change = corner + usize::from(!letter.eq_ignore_ascii_case(theirs));
            (corner, left) = (*above, change.min(left + 1).min(*above + 1));
            *above = left;
        }
    }
    left
}

/// ` (did you mean …?)` with the nearest of the known words behind `sign`; empty if none is near.
pub(crate) fn suggest<'k>(
    word: &str,
    known: impl IntoIterator<Item = &'k str>,
    sign: &str,
) -> String {
    let alike = |other: &&str| !other.is_empty() && other.len().abs_diff(word.len()) < 3;
    let known = known.into_iter().take(if word.len() > LONGEST_GUESS { 0 } else { MAX_GUESSES });
    let far = |other: &'k str| (distance(word.as_bytes(), other.as_bytes()), other);
    match known.filter(alike).map(far).min_by_key(|(far, _)| *far) {
        Some((1 | 2, other)) => format!(" (did you mean {sign}{other}?)"),
        Some(_) | None => String::new(),
    }
}

/// A line without the escape character at its end, if it has one.
fn continued(line: &str, escape: char) -> Option<&str> {
    line.trim_end_matches([' ', '\t']).strip_suffix(escape).filter(|rest| !rest.ends_with(escape))
}

impl Dockerfile {
    /// A file that has only the directives at the top of this text.
    fn directed(text: &str, release: Release) -> Result<Self, Mistake> {
        let (mut file, mut seen) = (Self { escape: '\\', ..Self::default() }, Vec::new());
        let directives = text.lines().map_while(|line| directive(line.trim_start(), release));
        for (line, (key, value)) in (1..).zip(directives) {
            if seen.contains(&key) {
                return Err(at((1, 1))(
                    format!("only one {key} parser directive can be used").into(),
                ));
            }
            seen.push(key);
            match (key, value) {
                ("escape", "`") => file.escape = '`',
                ("escape", "\\") => {}
                ("syntax", _) => file.syntax = Some((value.to_owned(), line)),
                ("check", _) => value.clone_into(&mut file.checks),
                _ => {
                    let why = format!("invalid escape token '{value}' does not match ` or \\");
                    return Err(why.into());
                }
            }
        }
        Ok(file)
    }

    /// Finds the instructions and their arguments.
    pub(crate) fn read(bytes: &[u8], release: Release) -> Result<Self, Mistake> {
        let text = String::from_utf8_lossy(bytes.get(..MAX_BYTES).unwrap_or(bytes));
        let text = text.strip_prefix('\u{feff}').unwrap_or(&text);
        let too_much = |what| Err(Complaint::from(api::not_modelled(what)).into());
        if bytes.len() > MAX_BYTES || text.lines().count() > MAX_LINES {
            return too_much(api::note!("note.build.dockerfile"));
        }
        if text.lines().any(|line| line.len() > LONGEST_LINE) {
            let why = format!("dockerfile line greater than max allowed size of {LONGEST_LINE}");
            return Err(why.into());
        }
        let mut file = Self::directed(text, release)?;
        let mut lines = (1..).zip(text.lines());
        let counts = |line: &str| !line.trim().is_empty() && !line.trim_start().starts_with('#');
        while let Some((number, first)) = lines.find(|(_, line)| counts(line)) {
            let (mut whole, mut last, mut gap) = (String::new(), first.trim_start(), false);
            let mut last_line = number;
            while let Some(part) = continued(last, file.escape) {
                whole += part;
                let next = lines.find(|(_, line)| {
                    gap |= line.trim().is_empty();
                    counts(line)
                });
                (last_line, last) = next.unwrap_or((last_line, ""));
            }
            whole += last;
            if whole.len() > LONGEST_INSTRUCTION {
                return too_much(api::note!("note.build.instruction"));
            }
            if file.instructions.len() == MAX_INSTRUCTIONS {
                return too_much(api::note!("note.build.instructions"));
            }
            if gap {
                file.warnings +=
                    &format!("[WARNING]: Empty continuation line found in:\n    {whole}\n");
            }
            let read = Instruction::read(number, whole.trim(), file.escape, release);
            let mut one = read.map_err(at((number, last_line)))?;
            for document in &mut one.documents {
                loop {
                    let open = || at((number, last_line))("unterminated heredoc".into());
                    let (place, line) = lines.next().ok_or_else(open)?;
                    last_line = place;
                    if document.ends_with(line) {
                        break;
                    }
                    document.text.extend([line, "\n"]);
                }
            }
            if one.documents.iter().map(|it| it.text.len()).sum::<usize>() > LONGEST_INSTRUCTION {
                return too_much(api::note!("note.build.instruction"));
            }
            file.instructions.push(Instruction { last_line, has_gap: gap, ..one });
        }
        if !file.warnings.is_empty() {
            file.warnings +=
                "[WARNING]: Empty continuation lines will become errors in a future release.\n";
        }
        let last = u32::try_from(text.lines().count()).unwrap_or(0);
        match file.instructions.is_empty() {
            true => Err(at((last, last))("file with no instructions".into())),
            false => Ok(file),
        }
    }

    /// Refuses a file that no build can begin with.
    pub(crate) fn check(&self) -> Result<(), Mistake> {
        let mut in_stage = false;
        for instruction in &self.instructions {
            let (line, here) = (instruction.line, at(instruction.lines()));
            let on = instruction.release.pick("", "on ");
            let at_line = |why: Complaint| {
                here(why.behind(&format!("dockerfile parse error {on}line {line}: ")))
            };
            instruction.check().map_err(at_line)?;
            in_stage |= instruction.name == "FROM";
            if !in_stage && instruction.name != "ARG" {
                return Err(here("no build stage in current context".into()));
            }
        }
        Ok(())
    }
}

/// Reads a file as a build of that release does, and tries each instruction on one configuration.
///
/// # Errors
/// The text that a build would end with.
pub fn check(release: Release, bytes: &[u8]) -> Result<(), Complaint> {
    let file = Dockerfile::read(bytes, release)?;
    Style::new(&file.checks)?.file(&file)?;
    let (mut config, mut has_cmd) = (crate::registry::ImageConfig::default(), false);
    for instruction in &file.instructions {
        let instruction = Expander::new(&config.env, file.escape).instruction(instruction)?;
        for mount in instruction.values("mount").filter(|_| release >= Release::V29) {
            // The base image is not known, and with it the folder of a relative target.
            Mount::read(mount, "/unknown")?;
        }
        apply(&instruction, &mut config, &mut has_cmd)?;
    }
    Ok(())
}

/// Names the first thing in a file that only BuildKit builds: `RUN --mount`, `COPY --chmod`,
/// `<<EOF` or `$BUILDPLATFORM`. Nothing if BuildKit would not read the file either.
#[must_use]
pub fn only_buildkit(bytes: &[u8]) -> Option<String> {
    let file = Dockerfile::read(bytes, Release::V29).ok()?;
    file.check().ok()?;
    file.instructions.iter().find_map(|one| {
        let platform = one.flag("platform").replace(['{', '}'], "");
        let automatic = matches!(platform.as_str(), "$BUILDPLATFORM" | "$TARGETPLATFORM");
        let mut flags = one.flags.iter().filter_map(|flag| flag.split('=').next());
        let flag = flags.find(|flag| !instruction::OF_THE_CLASSIC_BUILDER.contains(flag));
        let document = one.documents.first().map(|Document { name, .. }| format!("<<{name}"));
        let flag = flag.map(|flag| format!("{} --{flag}", one.name));
        flag.or(document).or(automatic.then_some(platform))
    })
}
