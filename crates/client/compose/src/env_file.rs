//! Files of variables as the client reads them: `--env-file`, `--label-file`, a stack's `env_file`.
//!
//! Docker: `opts/file.go`. Compose has its own reader, `project::variables`.

use api::Release;

/// Go's scanner gives up on a line of so many bytes.
const LONGEST_LINE: usize = 64 * 1024;

/// The lines that say something, each `NAME=VALUE` or a name alone. Errors call the file `path`.
pub fn lines(bytes: &[u8], path: &str, release: Release) -> Result<Vec<String>, String> {
    let refused = |before: &str, why: &str| {
        Err(release.pick(format!("{before}{why}"), format!("invalid env file ({path}): {why}")))
    };
    let mut words = Vec::new();
    for (line, number) in bytes.split(|byte| *byte == b'\n').zip(1_u32..) {
        if line.len() >= LONGEST_LINE {
            return refused("", "bufio.Scanner: token too long");
        }
        let line = line.strip_suffix(b"\r").unwrap_or(line);
        let Ok(text) = std::str::from_utf8(line) else {
            let bytes = line.iter().map(u8::to_string).collect::<Vec<_>>().join(" ");
            let why = format!("invalid utf8 bytes at line {number}: [{bytes}]");
            return refused(&format!("env file {path} contains "), &why);
        };
        let text = text.strip_prefix('\u{feff}').filter(|_| number == 1).unwrap_or(text);
        let text = text.trim_start();
        if text.is_empty() || text.starts_with('#') {
            continue;
        }
        let why = match text.split('=').next().unwrap_or("") {
            "" => format!("no variable name on line '{text}'"),
            name if name.contains([' ', '\t']) => format!("variable '{name}' contains whitespaces"),
            _ => {
                words.push(text.to_owned());
                continue;
            }
        };
        return refused("poorly formatted environment: ", &why);
    }
    Ok(words)
}
