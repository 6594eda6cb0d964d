//! A text as yaml.v3 writes it: bare, in one of two kinds of quotes, or as a block of lines.

use super::Dialect;
use super::resolve::{date, plain};

/// Only a value has an `indent` for further lines.
pub(super) fn write(text: &str, indent: Option<usize>) -> String {
    let special = text.contains(|c| is_special(c) && !matches!(c, '\n' | '\t'));
    let fits_a_block = !special && !text.ends_with(' ') && !text.contains(" \n");
    match indent {
        Some(indent) if fits_a_block && text.contains('\n') => block(text, indent),
        _ if text.contains(is_special) || is_no_text(text) => escaped(text),
        _ if has_marks(text) || text.starts_with("---") || text.starts_with("...") => {
            format!("'{}'", text.replace('\'', "''"))
        }
        _ => text.to_owned(),
    }
}

/// Whether a reader would take a part of the bare text for syntax.
pub(super) fn has_marks(text: &str) -> bool {
    text.starts_with(|c| " #,[]{}&*!|>'\"%@`".contains(c))
        || ["-", "?"].contains(&text.split(' ').next().unwrap_or(""))
        || text.ends_with([' ', ':'])
        || [": ", " #", "\n"].iter().any(|mark| text.contains(mark))
}

/// Whether a reader of YAML 1.1 would take the bare text for another kind of value.
fn is_no_text(text: &str) -> bool {
    let digits = |part: &str| part.chars().all(|c| c.is_ascii_digit() || c == '_');
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    let (whole, fraction) = unsigned.split_once('.').unwrap_or((unsigned, ""));
    let base_60 = whole.split_once(':').is_some_and(|(first, rest)| {
        let sixtieth = |part: &str| part.len() <= 2 && part.parse::<u8>().is_ok_and(|n| n < 60);
        first.starts_with(|c: char| c.is_ascii_digit())
            && digits(first)
            && digits(fraction)
            && rest.split(':').all(sixtieth)
    });
    let (day, time) = text.split_once('T').unwrap_or((text, ":Z"));
    let instant = date(day).is_some() && time.contains(':') && time.contains(['Z', '+', '-']);
    let endless = [".inf", ".Inf", ".INF", ".nan", ".NaN", ".NAN"].contains(&unsigned);
    base_60 || instant || endless || !plain(text, Dialect::Stack).is_string()
}

fn is_special(c: char) -> bool {
    c.is_control() || matches!(c, '\u{feff}' | '\u{2028}' | '\u{2029}' | '\u{fffe}'..)
}

/// The text in double quotes.
pub(super) fn escaped(text: &str) -> String {
    let one = |c: char| match c {
        '"' | '\\' => format!("\\{c}"),
        '\0' => "\\0".to_owned(),
        '\u{7}'..='\r' => {
            let letter = ('\u{7}'..).zip("abtnvfr".chars()).find(|(own, _)| *own == c);
            format!("\\{}", letter.map_or(c, |(_, letter)| letter))
        }
        '\u{1b}' => "\\e".to_owned(),
        _ if !is_special(c) => c.to_string(),
        ..='\u{ff}' => format!("\\x{:02X}", u32::from(c)),
        ..='\u{ffff}' => format!("\\u{:04X}", u32::from(c)),
        _ => format!("\\U{:08X}", u32::from(c)),
    };
    format!("\"{}\"", text.chars().map(one).collect::<String>())
}

fn block(text: &str, indent: usize) -> String {
    let depth = if text.starts_with([' ', '\n']) { "2" } else { "" };
    let (lines, ending) = match text.strip_suffix('\n') {
        None => (text, "-"),
        Some(lines) if lines.is_empty() || lines.ends_with('\n') => (lines, "+"),
        Some(lines) => (lines, ""),
    };
    let line = |line: &str| match line {
        "" => "\n".to_owned(),
        line => format!("\n{}{line}", " ".repeat(indent)),
    };
    format!("|{depth}{ending}{}", lines.split('\n').map(line).collect::<String>())
}
