//! Dockerfiles as the classic builder reads them (BuildKit 0.8, `frontend/dockerfile`).
//!
//! | module | what it does |
//! |---|---|
//! | here | lines, comments, continuations and parser directives |
//! | `instruction` | one instruction: its flags and arguments, and what is wrong with them |
//! | `words` | quotes and variables |
//! | `settings` | what an instruction changes in an image's configuration |
//!
//! **Limits:** a file has at most 100,000 lines, 4 MiB and 500 instructions. An instruction has at
//! most 128 KiB and 1,000 arguments. An image's configuration has at most 64 KiB.
//!
//! **Left out:** `# syntax=` is read and has no effect, as in the classic builder.

mod instruction;
mod settings;
mod words;

pub(crate) use instruction::Instruction;
pub(crate) use settings::{MOST_CONFIG, apply, command, shell, weight};
pub(crate) use words::Expander;

/// Instructions of a file, and steps of a build with its triggers.
pub(crate) const MOST_INSTRUCTIONS: usize = 500;
const MOST_LINES: usize = 100_000;
const MOST_BYTES: usize = 4 << 20;
/// Bytes of a line (Go's `bufio.Scanner`).
const LONGEST_LINE: usize = 65_535;
/// Bytes of an instruction with its continuation lines.
const LONGEST_INSTRUCTION: usize = 128 << 10;

/// A file taken apart. Its instructions are not checked yet.
#[derive(Debug)]
pub(crate) struct Dockerfile {
    pub(crate) instructions: Vec<Instruction>,
    /// The character that continues lines and protects others.
    pub(crate) escape: char,
    /// Lines for standard error.
    pub(crate) warnings: String,
}

/// `# escape=\`` as (`escape`, `` ` ``), if it is a directive that exists.
fn directive(line: &str) -> Option<(&'static str, &str)> {
    let (key, value) = line.strip_prefix('#')?.split_once('=')?;
    let key =
        ["escape", "syntax"].into_iter().find(|name| key.trim().eq_ignore_ascii_case(name))?;
    (!value.is_empty()).then_some((key, value.trim()))
}

/// The escape character that the directives at the file's top choose.
fn escape_of(text: &str) -> Result<char, String> {
    let (mut escape, mut seen) = ('\\', Vec::new());
    for (key, value) in text.lines().map_while(|line| directive(line.trim_start())) {
        if seen.contains(&key) {
            return Err(format!("only one {key} parser directive can be used"));
        }
        seen.push(key);
        match (key, value) {
            ("escape", "`") => escape = '`',
            ("escape", "\\") | ("syntax", _) => {}
            _ => return Err(format!("invalid escape token '{value}' does not match ` or \\")),
        }
    }
    Ok(escape)
}

/// A line without the escape character at its end, if it has one.
fn continued(line: &str, escape: char) -> Option<&str> {
    line.trim_end_matches([' ', '\t']).strip_suffix(escape).filter(|rest| !rest.ends_with(escape))
}

impl Dockerfile {
    /// Finds the instructions and their arguments.
    pub(crate) fn read(bytes: &[u8]) -> Result<Self, String> {
        let text = String::from_utf8_lossy(bytes.get(..MOST_BYTES).unwrap_or(bytes));
        let text = text.strip_prefix('\u{feff}').unwrap_or(&text);
        if bytes.len() > MOST_BYTES || text.lines().count() > MOST_LINES {
            return Err(api::not_modelled("um Dockerfile com mais de 100.000 linhas ou 4 MiB"));
        }
        if text.lines().any(|line| line.len() > LONGEST_LINE) {
            return Err(format!("dockerfile line greater than max allowed size of {LONGEST_LINE}"));
        }
        let escape = escape_of(text)?;
        let mut file = Self { instructions: Vec::new(), escape, warnings: String::new() };
        let mut lines =
            (1..).zip(text.lines()).filter(|(_, line)| !line.trim_start().starts_with('#'));
        while let Some((number, first)) = lines.find(|(_, line)| !line.trim().is_empty()) {
            let (mut whole, mut last, mut gap) = (String::new(), first.trim_start(), false);
            while let Some(part) = continued(last, escape) {
                whole += part;
                let next = lines.find(|(_, line)| {
                    gap |= line.trim().is_empty();
                    !line.trim().is_empty()
                });
                last = next.map_or("", |(_, line)| line);
            }
            whole += last;
            if whole.len() > LONGEST_INSTRUCTION {
                return Err(api::not_modelled("uma instrução com mais de 128 KiB"));
            }
            if file.instructions.len() == MOST_INSTRUCTIONS {
                return Err(api::not_modelled("um Dockerfile com mais de 500 instruções"));
            }
            if gap {
                file.warnings +=
                    &format!("[WARNING]: Empty continuation line found in:\n    {whole}\n");
            }
            file.instructions.push(Instruction::read(number, whole.trim(), escape)?);
        }
        if !file.warnings.is_empty() {
            file.warnings +=
                "[WARNING]: Empty continuation lines will become errors in a future release.\n";
        }
        match file.instructions.is_empty() {
            true => Err("file with no instructions".to_owned()),
            false => Ok(file),
        }
    }

    /// Refuses a file that no build can begin with.
    pub(crate) fn check(&self) -> Result<(), String> {
        let mut in_stage = false;
        for instruction in &self.instructions {
            let line = instruction.line;
            let at_line = |why| format!("dockerfile parse error line {line}: {why}");
            instruction.check().map_err(at_line)?;
            in_stage |= instruction.name == "FROM";
            if !in_stage && instruction.name != "ARG" {
                return Err("no build stage in current context".to_owned());
            }
        }
        Ok(())
    }
}

/// Reads a file as a build does, and tries each instruction on one configuration. For the fuzz.
///
/// # Errors
/// The text that a build would end with.
pub fn check(bytes: &[u8]) -> Result<(), String> {
    let file = Dockerfile::read(bytes)?;
    file.check()?;
    let (mut config, mut has_cmd) = (crate::registry::ImageConfig::default(), false);
    for instruction in &file.instructions {
        let instruction = Expander::new(&config.env, file.escape).instruction(instruction)?;
        apply(&instruction, &mut config, &mut has_cmd)?;
    }
    Ok(())
}
