//! The files and folders that a newcomer's first pages name: each opens as written, from the root.
//!
//! Other pages may shorten a path, so `links` checks only those that begin at the root.

/// The pages for which the rule holds.
pub(super) const PAGES: [&str; 2] = ["ARCHITECTURE.md", "CONTRIBUTING.md"];

/// The endings that make a word a path, wherever it begins.
const ENDINGS: [&str; 8] = ["/", ".rs", ".md", ".toml", ".txt", ".js", ".css", ".html"];

/// The beginnings of paths that no checkout has: those of a machine, and those of a build.
const ELSEWHERE: [&str; 4] = ["/", "~", "target/", "dist/"];

/// The faults of the paths that a line has in backticks, given the files of the checkout.
pub(super) fn faults(line: &str, files: &[String]) -> Vec<String> {
    let codes = line.split('`').skip(1).step_by(2);
    let dead = codes.filter(|code| is_path(code, files) && !exists(code, files));
    dead.map(|path| format!("names {path}, which does not exist: write it from the root")).collect()
}

fn is_path(code: &str, files: &[String]) -> bool {
    if code.contains([' ', ':']) || ELSEWHERE.iter().any(|start| code.starts_with(start)) {
        return false;
    }
    ENDINGS.iter().any(|ending| code.ends_with(ending) && code != *ending)
        || code.split_once('/').is_some_and(|(first, _)| is_name(first, files))
}

/// Whether some file or folder has this name, at any depth.
fn is_name(name: &str, files: &[String]) -> bool {
    files.iter().flat_map(|file| file.split('/')).any(|part| part == name)
}

/// Whether a part of a path stands for many names, as `NAME.rs` does and `README.md` does not.
fn is_pattern(part: &str, files: &[String]) -> bool {
    let has_capitals = part.chars().filter(char::is_ascii_uppercase).count() > 1;
    part.contains(['*', '…']) || has_capitals && !is_name(part, files)
}

/// Whether a path exists, up to its first pattern.
fn exists(path: &str, files: &[String]) -> bool {
    let parts = path.trim_end_matches('/').split('/');
    let fixed: Vec<&str> = parts.take_while(|part| !is_pattern(part, files)).collect();
    files.iter().any(|file| file.split('/').take(fixed.len()).eq(fixed.iter().copied()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn count(code: &str) -> usize {
        let files = ["Cargo.toml", "README.md", "crates/lab/src/step.rs"].map(str::to_owned);
        faults(&format!("See `{code}`, and not gone.rs."), &files).len()
    }

    #[test]
    fn a_path_from_the_root_passes() {
        let paths = ["README.md", "crates/lab", "crates/lab/", "crates/lab/src/step.rs"];
        assert_eq!(paths.map(count), [0; 4]);
    }

    #[test]
    fn a_shortened_or_dead_path_is_refused() {
        assert_eq!(["step.rs", "lab/step.rs", "lab/src", "src/"].map(count), [1; 4]);
        let dead = ["crates/la", "gone/step.rs", "crates/Cargo.toml", "crates/README.md"];
        assert_eq!(dead.map(count), [1; 4]);
    }

    #[test]
    fn a_pattern_needs_its_folder() {
        assert_eq!(["crates/lab/NAME.rs", "crates/*/src"].map(count), [0; 2]);
        assert_eq!(["lab/NAME.rs", "crates/gone/*.rs"].map(count), [1; 2]);
    }

    #[test]
    fn other_words_are_not_paths() {
        let words = ["3/3", ".rs", "/etc/", "target/a.txt", "cat a.md", "http://a/", "self.lab"];
        assert_eq!(words.map(count), [0; 7]);
    }
}
