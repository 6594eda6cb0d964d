//! An `.env` file as Compose reads it, and the lines that a shell would read otherwise.

use crate::read::plan::Source;
use api::Release;
use compose::Vars;
use compose::project::Program;
use compose::project::variables::Expander;

/// What a shell interprets in a value without quotes, beside blanks and `$`.
const SPECIAL: &str = "&;|<>()`\"'\\~";

/// Its values, which may name the variables of the `environment`. The error has Compose's words.
pub(crate) fn values(file: &Source, release: Release, environment: Vars) -> Result<Vars, String> {
    let mut expander = Expander::new(Program::Plugin, release, environment);
    let entries =
        expander.dotenv(file.text.as_bytes(), &file.path, false).map_err(super::file::worded)?;
    let entries = entries.into_iter();
    Ok(entries.filter_map(|(name, value)| Some((name, value.as_str()?.to_owned()))).collect())
}

/// Whether it has the line ends or the byte order mark of Windows, which a shell takes for text.
pub(crate) fn is_from_windows(text: &str) -> bool {
    text.starts_with('\u{feff}') || text.contains('\r')
}

/// The numbers of the lines that `. ./.env` may run as a command, or give another value.
pub(crate) fn unsafe_lines(text: &str) -> Vec<usize> {
    let lines = (1..).zip(text.trim_start_matches('\u{feff}').lines());
    lines.filter(|(_, line)| !is_safe(line.trim())).map(|(number, _)| number).collect()
}

fn is_safe(line: &str) -> bool {
    if line.is_empty() || line.starts_with('#') {
        return true;
    }
    let line = line.strip_prefix("export ").unwrap_or(line);
    let Some((_, value)) = line.split_once('=').filter(|(name, _)| is_name(name)) else {
        return false;
    };
    let inside = |quote: char| {
        let (inner, rest) = value.strip_prefix(quote)?.rsplit_once(quote)?;
        (!inner.contains(quote) && without_comment(rest).is_empty()).then_some(inner)
    };
    if inside('\'').is_some() {
        return true;
    }
    if let Some(inner) = inside('"') {
        return !inner.contains(['\\', '`']) && has_only_plain_variables(inner);
    }
    let value = without_comment(value);
    !value.contains(|c: char| c.is_whitespace() || SPECIAL.contains(c))
        && has_only_plain_variables(value)
}

fn without_comment(value: &str) -> &str {
    value.split(" #").next().unwrap_or(value).trim_end()
}

/// Whether each `$` begins a `${NAME}`. Any other is more likely part of a password.
fn has_only_plain_variables(value: &str) -> bool {
    let name = |rest: &'_ str| Some(is_name(rest.strip_prefix('{')?.split_once('}')?.0));
    value.split('$').skip(1).all(|rest| name(rest) == Some(true))
}

/// Whether a shell takes a word as the name of a variable.
pub(crate) fn is_name(word: &str) -> bool {
    word.starts_with(|c: char| !c.is_ascii_digit())
        && word.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}
