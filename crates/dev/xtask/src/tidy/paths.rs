//! Finds the paths in a Rust file, such as `crate::a::B`, without parsing the rest of it.

/// A file below a crate's `src`.
pub(super) struct Source<'a> {
    pub(super) file: &'a str,
    /// The file's module, from the crate's root.
    pub(super) module: Vec<&'a str>,
    pub(super) paths: Vec<Path<'a>>,
}

/// One path. A list in braces gives one for each of its members.
#[derive(Clone)]
pub(super) struct Path<'a> {
    /// The line in which it begins.
    pub(super) line: usize,
    /// Its names. `crate`, `self` and `super` are replaced by the module that they mean.
    pub(super) names: Vec<&'a str>,
    /// Whether it began with one of those, so that its names start at the crate's root.
    pub(super) is_absolute: bool,
    /// The name that a `pub use` gives it.
    pub(super) exported_as: Option<&'a str>,
}

impl<'a> Source<'a> {
    pub(super) fn read(file: &'a str, text: &'a str) -> Self {
        let module = match file.trim_end_matches(".rs").trim_end_matches("/mod") {
            "lib" => Vec::new(),
            module => module.split('/').collect(),
        };
        let mut reader =
            Reader { tokens: tokens(text), at: 0, module: module.clone(), paths: Vec::new() };
        reader.read_file();
        Self { file, module, paths: reader.paths }
    }
}

/// A word or a sign.
#[derive(Clone, Copy)]
struct Token<'a> {
    line: usize,
    text: &'a str,
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// The tokens of all lines that are not comments.
fn tokens(text: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    for (line, mut rest) in (1..).zip(text.lines().map(str::trim_start)) {
        if rest.starts_with("//") {
            continue;
        }
        while let Some(first) = rest.chars().next() {
            let word = rest.len() - rest.trim_start_matches(is_in_word).len();
            let (text, behind) = rest.split_at(word.max(first.len_utf8()));
            tokens.push(Token { line, text });
            rest = behind.trim_start();
        }
    }
    tokens
}

struct Reader<'a> {
    tokens: Vec<Token<'a>>,
    at: usize,
    /// The module in which the next token stands. `mod tests` reaches to the file's end.
    module: Vec<&'a str>,
    paths: Vec<Path<'a>>,
}

impl<'a> Reader<'a> {
    fn read_file(&mut self) {
        while let Some(&Token { line, text }) = self.tokens.get(self.at) {
            if self.take(&["mod", "tests", "{"]) {
                self.module.push("tests");
            } else if text.starts_with(is_in_word) {
                let is_export = self.take(&["pub", "use"]);
                let empty = Path { line, names: Vec::new(), is_absolute: false, exported_as: None };
                self.read_tree(empty, is_export);
            } else {
                self.at += 1;
            }
        }
    }

    /// Reads what follows the beginning of a path: more names, or a list in braces.
    fn read_tree(&mut self, mut path: Path<'a>, is_export: bool) {
        if self.take(&["{"]) {
            while self.at < self.tokens.len() && !self.take(&["}"]) {
                self.read_tree(path.clone(), is_export);
                self.take(&[","]);
            }
            return;
        }
        let Some(name) = self.take_any() else { return };
        // A keyword alone, as in `pub(super)`, is no path.
        let goes_on = self.take(&[":", ":"]);
        if goes_on && !path.is_absolute && ["crate", "self", "super"].contains(&name) {
            path.is_absolute = true;
            path.names.clone_from(&self.module);
        }
        match name {
            "crate" => path.names.clear(),
            "super" => drop(path.names.pop()),
            "self" => {}
            name => path.names.push(name),
        }
        if goes_on {
            return self.read_tree(path, is_export);
        }
        let new_name = self.take_new_name();
        if is_export {
            path.exported_as = new_name.or(path.names.last().copied());
        }
        self.paths.push(path);
    }

    /// Takes the `as NAME` of an import. The type of a cast may be a path, and is left to be read.
    fn take_new_name(&mut self) -> Option<&'a str> {
        let ends = [",", ";", "}"].contains(&self.tokens.get(self.at + 2)?.text);
        if ends && self.take(&["as"]) { self.take_any() } else { None }
    }

    /// Takes the next tokens if they are these.
    fn take(&mut self, wanted: &[&str]) -> bool {
        let next = self.tokens[self.at..].iter().take(wanted.len());
        let fits = next.map(|token| &token.text).eq(wanted);
        if fits {
            self.at += wanted.len();
        }
        fits
    }

    fn take_any(&mut self) -> Option<&'a str> {
        let token = self.tokens.get(self.at)?;
        self.at += 1;
        Some(token.text)
    }
}
