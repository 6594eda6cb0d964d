//! Addresses of public repositories and files on GitHub, and what a person has fetched from them.

use serde::{Deserialize, Serialize};

/// The host of repositories.
pub const HOST: &str = "github.com";
/// The host of single files.
pub const RAW_HOST: &str = "raw.githubusercontent.com";
/// The name that GitHub takes for a repository's default branch.
pub const DEFAULT_BRANCH: &str = "HEAD";

/// One branch of a repository, or one file of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Source {
    /// `OWNER/NAME` in lower case, because GitHub ignores the case.
    pub repository: String,
    /// A branch or a tag.
    pub branch: String,
    /// The path of the one file, as it stands in an address.
    pub file: Option<String>,
}

/// The files that came from a source.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Download {
    /// Where they came from.
    pub source: Source,
    /// Exactly one, if the source is a file.
    pub files: Vec<File>,
    /// The files that stayed behind.
    pub skipped: Skipped,
}

/// A file of a download.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct File {
    /// Its path from the repository's root.
    pub path: String,
    /// Whether it may be run.
    pub is_executable: bool,
    /// What it holds.
    pub body: Body,
}

/// The bytes of a file. In a work's JSON a text takes a quarter of the room of its bytes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Body {
    /// They are UTF-8.
    Text(String),
    /// They are not.
    Bytes(Vec<u8>),
}

/// Files that were not brought.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Skipped {
    /// The paths of the first ones.
    pub named: Vec<String>,
    /// The number of the others.
    pub more: u32,
}

impl From<Vec<u8>> for Body {
    fn from(bytes: Vec<u8>) -> Self {
        String::from_utf8(bytes).map_or_else(|error| Self::Bytes(error.into_bytes()), Self::Text)
    }
}

impl Body {
    /// The bytes again.
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        match self {
            Self::Text(text) => text.as_bytes(),
            Self::Bytes(bytes) => bytes,
        }
    }
}

impl Skipped {
    const MAX_NAMED: usize = 12;

    /// Counts one more file.
    pub fn add(&mut self, path: &str) {
        if self.named.len() < Self::MAX_NAMED {
            self.named.push(path.to_owned());
        } else {
            self.more += 1;
        }
    }

    /// `a.png, b.pdf, +3`, unless nothing was skipped.
    #[must_use]
    pub fn listed(&self) -> Option<String> {
        let more = if self.more > 0 { format!(", +{}", self.more) } else { String::new() };
        (!self.named.is_empty()).then(|| self.named.join(", ") + &more)
    }
}

/// Whether a browser leaves this path of an address as it is. It would resolve `..` and `%2e%2e`,
/// and so fetch something else than what the person has agreed to.
fn is_plain(path: &str) -> bool {
    let is_usual = |c: char| c.is_alphanumeric() || "/-_.+@%~,=()".contains(c);
    let path = path.to_ascii_lowercase().replace("%2e", ".");
    path.chars().all(is_usual) && path.split('/').all(|name| !matches!(name, "" | "." | ".."))
}

impl Source {
    fn new(owner: &str, name: &str, branch: &str, file: Option<&str>) -> Option<Self> {
        let repository = format!("{owner}/{name}").to_ascii_lowercase();
        let is_sound = is_plain(&repository) && is_plain(branch) && file.is_none_or(is_plain);
        is_sound.then(|| Self {
            repository,
            branch: branch.to_owned(),
            file: file.map(str::to_owned),
        })
    }

    /// What `git clone` asks for, in any of the ways to write an address of GitHub.
    #[must_use]
    pub fn of_clone(url: &str, branch: Option<&str>) -> Option<Self> {
        let url = url.to_ascii_lowercase();
        let place = url.split_once("://").map_or(&*url, |(_, place)| place);
        let (authority, path) = place.split_once(if place == url { ':' } else { '/' })?;
        let (owner, name) = path.trim_end_matches('/').trim_end_matches(".git").split_once('/')?;
        if authority.rsplit('@').next()?.trim_start_matches("www.") != HOST || name.contains('/') {
            return None;
        }
        Self::new(owner, name, branch.unwrap_or(DEFAULT_BRANCH), None)
    }

    /// What a web request asks for. The page of a branch stands for its files.
    #[must_use]
    pub fn of_request(host: &str, path: &str) -> Option<Self> {
        let mut parts = path.split('?').next()?.strip_prefix('/')?.splitn(3, '/');
        let (owner, name) = (parts.next()?, parts.next()?);
        let below = match (host, parts.next()) {
            (HOST, None) => return Self::new(owner, name, DEFAULT_BRANCH, None),
            (HOST, Some(rest)) if let Some(branch) = rest.strip_prefix("tree/") => {
                return Self::new(owner, name, branch, None);
            }
            (HOST, Some(rest)) => rest.strip_prefix("raw/")?,
            (RAW_HOST, rest) => rest?,
            _ => return None,
        };
        let (branch, file) = below.trim_start_matches("refs/heads/").split_once('/')?;
        Self::new(owner, name, branch, Some(file))
    }

    /// Reads what [`Self::address`] has written.
    #[must_use]
    pub fn of_address(address: &str) -> Option<Self> {
        let place = address.strip_prefix("https://")?;
        let (host, path) = place.split_at(place.find('/')?);
        Self::of_request(host, path)
    }

    /// The path of its address.
    #[must_use]
    pub fn path(&self) -> String {
        let Self { repository, branch, file } = self;
        match file {
            Some(file) => format!("/{repository}/{branch}/{file}"),
            None if branch == DEFAULT_BRANCH => format!("/{repository}"),
            None => format!("/{repository}/tree/{branch}"),
        }
    }

    /// The address at which a person finds it.
    #[must_use]
    pub fn address(&self) -> String {
        format!("https://{}{}", if self.file.is_some() { RAW_HOST } else { HOST }, self.path())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_spelling_of_a_repository_is_one_source() {
        for url in [
            "https://github.com/Ana/Loja.git",
            "http://www.github.com/ana/loja/",
            "git@github.com:ana/loja.git",
            "ssh://git@github.com/ana/loja",
            "https://ana:senha@github.com/ana/loja",
        ] {
            assert_eq!(
                Source::of_clone(url, None).unwrap().address(),
                "https://github.com/ana/loja"
            );
            let branch = Source::of_clone(url, Some("aula/2")).unwrap();
            assert_eq!(Source::of_address(&branch.address()), Some(branch));
        }
    }

    #[test]
    fn no_address_leads_elsewhere() {
        for url in [
            "https://github.com.example/a/b",
            "https://example/github.com/a/b",
            "https://github.com/a/b/tree/c",
            "https://github.com/../b",
            "https://github.com/a/b?c",
        ] {
            assert_eq!(Source::of_clone(url, None), None, "{url}");
        }
        for path in ["/a/b/main/../../c/d", "/a/b/main/%2E%2e/c", "/a/b/main/..\\c", "/a/b/main"] {
            assert_eq!(Source::of_request(RAW_HOST, path), None, "{path}");
        }
    }
}
