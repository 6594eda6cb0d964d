//! Shell patterns: `*`, `?` and `[a-z]`, for one name or for the paths of a tree.

use super::{FileTree, MAX, absolute};

/// Characters between `[` and `]`.
const LONGEST_CLASS: usize = 1_000;

impl FileTree {
    /// Paths that match a pattern (`*`, `?`, `[a-z]`; a leading dot only literally), in order.
    ///
    /// `*/../*/../*` names the same files ever more often. A pattern that looks at more names than
    /// three trees hold matches nothing, so the program that gets it complains of it.
    #[must_use]
    pub fn glob(&self, cwd: &str, pattern: &str) -> Vec<String> {
        let mut seen = 0;
        let mut found = vec![if pattern.starts_with('/') { "/".to_owned() } else { String::new() }];
        for part in pattern.split('/').filter(|part| !part.is_empty()) {
            let mut next = Vec::new();
            for base in &found {
                let names = if part.contains(['*', '?', '[']) {
                    let here = absolute(cwd, if base.is_empty() { "." } else { base });
                    let mut names = self.list(&here).unwrap_or_default();
                    seen += names.len() as u64;
                    names.retain(|name| {
                        (part.starts_with('.') || !name.starts_with('.')) && matches(part, name)
                    });
                    names
                } else {
                    vec![part.to_owned()]
                };
                seen += 1;
                if seen > 3 * MAX.files {
                    return Vec::new();
                }
                for name in names {
                    let path = match base.as_str() {
                        "" => name,
                        "/" => format!("/{name}"),
                        base => format!("{base}/{name}"),
                    };
                    if self.exists(&absolute(cwd, &path)) {
                        next.push(path);
                    }
                }
            }
            found = next;
        }
        found.retain(|path| !path.is_empty());
        if pattern.ends_with('/') {
            found.retain(|path| self.is_dir(&absolute(cwd, path)));
            found.iter_mut().for_each(|path| path.push('/'));
        }
        found
    }
}

/// Whether `name` matches a shell pattern.
#[must_use]
pub fn matches(pattern: &str, name: &str) -> bool {
    let pattern: Vec<char> = pattern.chars().collect();
    let name: Vec<char> = name.chars().collect();
    let (mut pattern, mut name) = (pattern.as_slice(), name.as_slice());
    // behind the last `*`, and where the name went on then: only that one can still give way
    let mut star = None;
    loop {
        if let Some(('*', rest)) = pattern.split_first() {
            star = Some((rest, name));
            pattern = rest;
        } else if let Some(rest) = one(pattern, name.first().copied()) {
            pattern = rest;
            name = name.get(1..).unwrap_or_default();
        } else if pattern.is_empty() && name.is_empty() {
            return true;
        } else if let Some((rest, [_, tail @ ..])) = star {
            star = Some((rest, tail));
            (pattern, name) = (rest, tail);
        } else {
            return false;
        }
    }
}

/// What follows a pattern's first item, if that fits the character.
fn one(pattern: &[char], c: Option<char>) -> Option<&[char]> {
    let (c, (first, rest)) = (c?, pattern.split_first()?);
    match first {
        '?' => Some(rest),
        '[' => match class(rest) {
            Some((set, after)) => set(c).then_some(after),
            None => (c == '[').then_some(rest),
        },
        first => (*first == c).then_some(rest),
    }
}

/// A character class behind `[`, and what follows its `]`.
#[expect(clippy::type_complexity, reason = "a test and a rest, used once")]
fn class(rest: &[char]) -> Option<(Box<dyn Fn(char) -> bool + '_>, &[char])> {
    let (negated, body) = match rest.split_first() {
        Some(('!' | '^', body)) => (true, body),
        _ => (false, rest),
    };
    // each `[` of a long pattern must not search all the rest of it
    let end = body.iter().skip(1).take(LONGEST_CLASS).position(|c| *c == ']')? + 1;
    let (set, after) = (body.get(..end)?, body.get(end + 1..)?);
    let test = move |c: char| {
        let mut hit = false;
        let mut at = 0;
        while let Some(low) = set.get(at) {
            match (set.get(at + 1), set.get(at + 2)) {
                (Some('-'), Some(high)) => {
                    hit |= (*low..=*high).contains(&c);
                    at += 3;
                }
                _ => {
                    hit |= *low == c;
                    at += 1;
                }
            }
        }
        hit != negated
    };
    Some((Box::new(test), after))
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::Timestamp;

    const T: Timestamp = Timestamp(5);

    #[test]
    fn patterns_find_what_a_shell_finds() {
        let mut tree = FileTree::new();
        for name in ["/a1.txt", "/a2.txt", "/b.txt", "/.hidden"] {
            tree.write(name, Vec::new(), T).unwrap();
        }
        tree.mkdir("/sub", T).unwrap();
        tree.write("/sub/a3.txt", Vec::new(), T).unwrap();
        assert_eq!(tree.glob("/", "a*.txt"), ["a1.txt", "a2.txt"]);
        assert_eq!(tree.glob("/", "[!a]*.txt"), ["b.txt"]);
        assert_eq!(tree.glob("/", "a[2-9].txt"), ["a2.txt"]);
        assert_eq!(tree.glob("/sub", "*"), ["a3.txt"]);
        assert_eq!(tree.glob("/", "/*/a?.txt"), ["/sub/a3.txt"]);
        assert!(tree.glob("/", "z*").is_empty());
    }
}
