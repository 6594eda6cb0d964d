//! Tools for files from other systems: `file` names encoding and line ends, `dos2unix` and
//! `unix2dos` change them.
//!
//! **Left out:** the languages that `file` guesses from a text's words, and most binary formats.

use super::Job;
use os::getopt::Args;
use os::options;

const BOM: &[u8] = b"\xef\xbb\xbf";
/// Characters of a line from which `file` calls it very long.
const LONG_LINE: usize = 300;

/// A script's interpreter, what `file` calls the script, and its MIME type.
const SCRIPTS: [(&str, &str, &str); 5] = [
    ("sh", "POSIX shell script", "text/x-shellscript"),
    ("bash", "Bourne-Again shell script", "text/x-shellscript"),
    ("python", "Python script", "text/x-script.python"),
    ("python3", "Python script", "text/x-script.python"),
    ("node", "Node.js script", "application/javascript"),
];

/// Whether no text has this character.
fn is_binary(c: char) -> bool {
    c.is_ascii_control() && !matches!(c, '\x07'..='\r' | '\x1b')
}

/// The text of a file in UTF-16 that begins with its mark.
fn utf16(bytes: &[u8]) -> Option<String> {
    let (unit, rest): (fn([u8; 2]) -> u16, _) = match bytes {
        [0xff, 0xfe, rest @ ..] => (u16::from_le_bytes, rest),
        [0xfe, 0xff, rest @ ..] => (u16::from_be_bytes, rest),
        _ => return None,
    };
    char::decode_utf16(rest.as_chunks().0.iter().copied().map(unit)).map(Result::ok).collect()
}

/// The description, the MIME type and the character set.
fn describe(bytes: &[u8]) -> (String, &'static str, &'static str) {
    let binary = |what: &str, kind| (what.to_owned(), kind, "binary");
    let (text, encoding, charset) = match (bytes, utf16(bytes), std::str::from_utf8(bytes)) {
        ([], ..) => return binary("empty", "inode/x-empty"),
        ([_], ..) => return binary("very short file (no magic)", "application/octet-stream"),
        ([0x1f, 0x8b, ..], ..) => return binary("gzip compressed data", "application/gzip"),
        ([0x7f, b'E', b'L', b'F', ..], ..) => {
            return binary("ELF 64-bit LSB executable, x86-64", "application/x-executable");
        }
        _ if bytes.get(257..262) == Some(b"ustar") => {
            return binary("POSIX tar archive", "application/x-tar");
        }
        ([0xff, ..], Some(text), _) => (text, "Unicode text, UTF-16, little-endian", "utf-16le"),
        (_, Some(text), _) => (text, "Unicode text, UTF-16, big-endian", "utf-16be"),
        (.., Ok(text)) if text.is_ascii() => (text.to_owned(), "ASCII", "us-ascii"),
        (.., Ok(text)) if bytes.starts_with(BOM) => {
            (text.to_owned(), "Unicode text, UTF-8 (with BOM)", "utf-8")
        }
        (.., Ok(text)) => (text.to_owned(), "Unicode text, UTF-8", "utf-8"),
        _ => (bytes.iter().copied().map(char::from).collect(), "ISO-8859", "iso-8859-1"),
    };
    if text.contains(is_binary) {
        return binary("data", "application/octet-stream");
    }
    if text.trim_start().starts_with(['{', '['])
        && serde_json::from_str::<serde_json::Value>(&text).is_ok()
    {
        return ("JSON text data".to_owned(), "application/json", charset);
    }
    let first = text.trim_start_matches('\u{feff}').lines().next().unwrap_or_default();
    let program = first.rsplit('/').next().unwrap_or_default().trim_start_matches("env ");
    let script = SCRIPTS.iter().find(|it| program.split_whitespace().next() == Some(it.0));
    let is_html = |mark| first.to_ascii_lowercase().starts_with(mark);
    let (mut told, kind) = match (first.strip_prefix("#!"), script) {
        (Some(_), Some((_, name, kind))) => (format!("{name}, {encoding} text executable"), *kind),
        (Some(own), None) => (format!("a {own} script, {encoding} text executable"), "text/plain"),
        _ if is_html("<!doctype html") || is_html("<html") => {
            (format!("HTML document, {encoding} text"), "text/html")
        }
        _ => (format!("{encoding} text"), "text/plain"),
    };
    let longest = text.split(['\r', '\n']).map(|line| line.chars().count()).max().unwrap_or(0);
    if longest > LONG_LINE {
        told += &format!(", with very long lines ({longest})");
    }
    let both = text.matches("\r\n").count();
    let alone = |end: char| text.matches(end).count() - both;
    let counts = [("CRLF", both), ("CR", alone('\r')), ("LF", alone('\n'))];
    let ends: Vec<&str> = counts.iter().filter(|it| it.1 > 0).map(|it| it.0).collect();
    match ends.as_slice() {
        ["LF"] => {}
        [] => told += ", with no line terminators",
        ends => told += &format!(", with {} line terminators", ends.join(", ")),
    }
    (told, kind, charset)
}

fn with_line_ends(bytes: &[u8], end: &[u8]) -> Vec<u8> {
    let mut out = Vec::new();
    for line in bytes.split_inclusive(|byte| *byte == b'\n') {
        match line.strip_suffix(b"\r\n").or_else(|| line.strip_suffix(b"\n")) {
            Some(text) => out.extend(text.iter().chain(end)),
            None => out.extend(line),
        }
    }
    out
}

impl Job<'_> {
    pub(super) fn file(&mut self, words: &[String]) {
        let options = options! { "-b" "--brief", "-i" "--mime", "-L" "--dereference" };
        let args = Args::new(words, options);
        if let Some(option) = args.unknown() {
            return self.error(api::not_modelled(&option.name));
        }
        if args.rest.is_empty() {
            return self.missing("missing operand");
        }
        let shown = |file: &str| format!("{}:", if file == "-" { "/dev/stdin" } else { file });
        let width = args.rest.iter().map(|file| shown(file).chars().count()).max().unwrap_or(0);
        for file in &args.rest {
            let found = match self.input(file) {
                Ok(bytes) => Ok(describe(&bytes)),
                Err(os::Errno::IsDir) => Ok(("directory".into(), "inode/directory", "binary")),
                Err(error) => Err(format!("cannot open `{file}' ({error})")),
            };
            let told = match found {
                Ok((_, kind, charset)) if args.has("-i") => format!("{kind}; charset={charset}"),
                Ok((told, ..)) | Err(told) => told,
            };
            if !args.has("-b") {
                self.out += &format!("{:width$} ", shown(file));
            }
            self.out += &format!("{told}\n");
        }
    }

    /// Also `unix2dos`. Busybox's say nothing, and change the line ends alone.
    pub(super) fn dos2unix(&mut self, words: &[String]) {
        let options = options! {
            "-q" "--quiet", "-n" "--newfile", "-f" "--force", "-o" "--oldfile",
        };
        let args = Args::new(words, options);
        if let Some(option) = args.unknown() {
            return self.error(api::not_modelled(&option.name));
        }
        let name = self.name;
        let is_installed = self.tree.exists(&format!("/usr/bin/{name}"));
        let busybox = self.tree.exists("/bin/ash") && !is_installed;
        let (end, system) = if name == "dos2unix" { ("\n", "Unix") } else { ("\r\n", "DOS") };
        for pair in args.files().chunks(if args.has("-n") { 2 } else { 1 }) {
            let (Some(from), Some(to)) = (pair.first(), pair.last()) else { continue };
            let Some(mut bytes) = self.readable(from) else { continue };
            let target = if from == to { "" } else { &format!("file {to} in ") };
            let mut told = format!("converting file {from} to {target}{system} format...");
            if !busybox {
                bytes = utf16(&bytes).map_or(bytes, String::into_bytes);
                if name == "dos2unix" && bytes.starts_with(BOM) {
                    bytes.drain(..BOM.len());
                }
            }
            if !busybox && !args.has("-f") && bytes.iter().any(|it| is_binary(char::from(*it))) {
                told = format!("Skipping binary file {from}");
            } else if let Err(error) = self.output(to, with_line_ends(&bytes, end.as_bytes())) {
                return self.error(format!("{to}: {error}"));
            }
            if !busybox && from != "-" && !args.has("-q") {
                self.err += &format!("{name}: {told}\n");
            }
        }
    }
}
