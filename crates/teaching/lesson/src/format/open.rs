//! The lines of an `open` block: files for the page's editor, and pages for its browser.

/// Something that a lesson offers to open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Opened<'t> {
    /// `MACHINE:/PATH`
    File {
        /// The machine that has the file.
        machine: &'t str,
        /// The file's absolute path.
        path: &'t str,
    },
    /// `http://MACHINE:PORT/PATH`, or the address of a domain of the lab
    Page(&'t str),
}

impl<'t> Opened<'t> {
    /// What a line names, if it has one of the two forms.
    #[must_use]
    pub fn of(line: &'t str) -> Option<Self> {
        let line = line.trim();
        if line.starts_with("http://") || line.starts_with("https://") {
            return Some(Self::Page(line));
        }
        let (machine, path) = line.split_once(':')?;
        (path.starts_with('/') && !path.starts_with("//")).then_some(Self::File { machine, path })
    }
}
