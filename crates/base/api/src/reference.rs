//! Names of images: `nginx`, `sposigor/app-flask-teste:1`, `host:5000/x@sha256:…`.
//!
//! docker/distribution: `reference/{normalize,reference,regexp}.go`.

use crate::{ApiError, Digest, ErrorKind, Release};
use serde::{Deserialize, Serialize};
use std::fmt;

/// A parsed and completed name of an image.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Reference {
    /// Registry host; `docker.io` if none was named.
    pub host: String,
    /// Path at the registry; `library/` is added for official images.
    pub path: String,
    /// Tag, if named.
    pub tag: Option<String>,
    /// Manifest digest, if named.
    pub digest: Option<Digest>,
}

const DEFAULT_HOST: &str = "docker.io";
const INVALID: &str = "invalid reference format";

/// The longest name, host and path together.
const LONGEST: usize = 255;

impl Reference {
    /// Parses a name that any release accepts (`ParseNormalizedNamed`).
    ///
    /// # Errors
    /// The text of Docker 20.10.
    pub fn parse(text: &str) -> Result<Self, String> {
        Self::parse_as(Release::V20_10, text)
            .or_else(|error| Self::parse_as(Release::V29, text).map_err(|_| error.message))
    }

    /// Like [`Self::parse`], for the place that first gets a name from a user.
    ///
    /// # Errors
    /// That release's error.
    pub fn parse_as(release: Release, text: &str) -> Result<Self, ApiError> {
        let invalid = |why: String| ApiError::new(400, why);
        if text.len() == 64 && Digest::parse(text).is_some() {
            return Err(invalid(format!(
                "invalid repository name ({text}), cannot specify 64-byte hexadecimal strings"
            )));
        }
        let (host, rest) = match text.split_once('/') {
            // No repository has capitals, so 29 takes such a first part for a host.
            Some(parts) if release.pick(false, parts.0.contains(char::is_uppercase)) => parts,
            Some(_) | None => split_host(text),
        };
        let before_colon = rest.split(':').next().unwrap_or_default();
        if before_colon.chars().any(|c| c.is_ascii_uppercase()) {
            let official = host == DEFAULT_HOST && !before_colon.contains('/');
            let library = if official { "library/" } else { "" };
            let kind = ErrorKind::UppercaseRepository(format!("{library}{before_colon}"));
            return Err(ApiError::of(400, kind, release));
        }
        let (name, digest) = rest.split_once('@').map_or((rest, None), |(n, d)| (n, Some(d)));
        let (path, tag) = name.split_once(':').map_or((name, None), |(p, t)| (p, Some(t)));
        let well_formed = path.split('/').all(is_component)
            && tag.is_none_or(is_tag)
            && digest.is_none_or(is_digest);
        if !well_formed || !is_host(host) {
            let has_capitals = host.contains(char::is_uppercase);
            let fits_lowercase = well_formed && has_capitals && is_component(&host.to_lowercase());
            let why = if fits_lowercase { "repository name must be lowercase" } else { INVALID };
            return Err(invalid(why.to_owned()));
        }
        let official = host == DEFAULT_HOST && !path.contains('/');
        let path = if official { format!("library/{path}") } else { path.to_owned() };
        if host.len() + 1 + path.len() > LONGEST {
            let why = format!("repository name must not be more than {LONGEST} characters");
            return Err(invalid(why));
        }
        let digest = digest.map(sha256).transpose().map_err(invalid)?;
        Ok(Self { host: host.to_owned(), path, tag: tag.map(str::to_owned), digest })
    }

    /// Whether it has neither tag nor digest (`IsNameOnly`).
    #[must_use]
    pub const fn is_name_only(&self) -> bool {
        self.tag.is_none() && self.digest.is_none()
    }

    /// The repository alone (`TrimNamed`).
    #[must_use]
    pub fn name_only(&self) -> Self {
        Self { host: self.host.clone(), path: self.path.clone(), tag: None, digest: None }
    }

    /// The same with tag `latest` if it names neither tag nor digest (`TagNameOnly`).
    #[must_use]
    pub fn with_default_tag(mut self) -> Self {
        if self.is_name_only() {
            self.tag = Some("latest".to_owned());
        }
        self
    }

    /// Without tag and digest, as people write it: `nginx`, `sposigor/app-flask-teste`.
    #[must_use]
    pub fn familiar_name(&self) -> String {
        if self.host == DEFAULT_HOST {
            self.path.strip_prefix("library/").unwrap_or(&self.path).to_owned()
        } else {
            format!("{}/{}", self.host, self.path)
        }
    }

    /// `name:tag` as people write it, without the digest.
    #[must_use]
    pub fn familiar_tagged(&self) -> String {
        match &self.tag {
            Some(tag) => format!("{}:{tag}", self.familiar_name()),
            None => self.familiar_name(),
        }
    }

    /// Name, tag and digest as people write them.
    #[must_use]
    pub fn familiar(&self) -> String {
        match self.digest {
            Some(digest) => format!("{}@sha256:{digest}", self.familiar_tagged()),
            None => self.familiar_tagged(),
        }
    }
}

impl fmt::Display for Reference {
    /// The full form: `docker.io/library/nginx:latest`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.host, self.path)?;
        if let Some(tag) = &self.tag {
            write!(f, ":{tag}")?;
        }
        match self.digest {
            Some(digest) => write!(f, "@sha256:{digest}"),
            None => Ok(()),
        }
    }
}

/// The id, if the text is a whole one, with `sha256:` or without (the rest of `ParseAnyReference`).
#[must_use]
pub fn image_id(text: &str) -> Option<Digest> {
    Digest::parse(text.strip_prefix("sha256:").unwrap_or(text))
}

/// The registry and the rest of a name: a first part with a dot, a port or `localhost` is a host.
#[must_use]
pub fn split_host(name: &str) -> (&str, &str) {
    match name.split_once('/') {
        Some((host, path)) if host.contains(['.', ':']) || host == "localhost" => {
            (if host == "index.docker.io" { DEFAULT_HOST } else { host }, path)
        }
        _ => (DEFAULT_HOST, name),
    }
}

/// Words of letters, digits and inner dashes, joined by dots, and perhaps a port.
fn is_host(host: &str) -> bool {
    let (names, port) = host.split_once(':').unwrap_or((host, "0"));
    let is_end = |c: char| c.is_ascii_alphanumeric();
    !port.is_empty()
        && port.bytes().all(|b| b.is_ascii_digit())
        && names.split('.').all(|name| {
            name.starts_with(is_end)
                && name.ends_with(is_end)
                && name.chars().all(|c| is_end(c) || c == '-')
        })
}

fn is_tag(tag: &str) -> bool {
    tag.len() <= 128
        && tag.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '_')
        && tag.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-'))
}

/// Lower-case words joined by `.`, `_`, `__` or dashes.
fn is_component(part: &str) -> bool {
    let is_word = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    part.starts_with(is_word)
        && part.ends_with(is_word)
        && part
            .split(is_word)
            .all(|joint| matches!(joint, "." | "_" | "__") || joint.bytes().all(|b| b == b'-'))
}

fn is_digest(digest: &str) -> bool {
    digest.split_once(':').is_some_and(|(algorithm, hex)| {
        algorithm.starts_with(|c: char| c.is_ascii_alphabetic())
            && algorithm.chars().all(|c| c.is_ascii_alphanumeric() || "-_+.".contains(c))
            && hex.len() >= 32
            && hex.bytes().all(|b| b.is_ascii_hexdigit())
    })
}

/// The digest itself. No image of the lab has one of another kind than SHA-256.
fn sha256(digest: &str) -> Result<Digest, String> {
    let (algorithm, hex) = digest.split_once(':').unwrap_or_default();
    let digits = match algorithm {
        "sha256" => 64,
        "sha384" => 96,
        "sha512" => 128,
        _ => 0,
    };
    if digits != 0 && hex.len() != digits {
        return Err("invalid checksum digest length".to_owned());
    }
    let known = (algorithm == "sha256").then(|| Digest::parse(hex)).flatten();
    known.ok_or_else(|| "unsupported digest algorithm".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_completed_and_shortened_again() {
        let one = Reference::parse("nginx").unwrap();
        assert_eq!(one.familiar(), "nginx");
        let one = one.with_default_tag();
        assert_eq!(one.to_string(), "docker.io/library/nginx:latest");
        assert_eq!(one.familiar(), "nginx:latest");
        let two = Reference::parse("localhost:5000/a/b:v1").unwrap();
        assert_eq!(
            (two.host.as_str(), two.familiar().as_str()),
            ("localhost:5000", "localhost:5000/a/b:v1")
        );
        let hex = "a".repeat(64);
        let three = Reference::parse(&format!("x/y:1@sha256:{hex}")).unwrap();
        assert_eq!(three.familiar_tagged(), "x/y:1");
        assert_eq!(three.digest, Digest::parse(&hex));
        assert_eq!(Reference::parse("index.docker.io/nginx").unwrap().familiar(), "nginx");
    }

    #[test]
    fn good_names() {
        for good in ["a--b", "a__b.c_d", "registry.example.com/x-y", "Abc.x/abc", "h:80/a/b:V_1.0-"]
        {
            assert!(Reference::parse(good).is_ok(), "{good}");
        }
    }

    /// Texts of a real client, 20.10.24.
    #[test]
    fn bad_names_have_dockers_words() {
        let bad = |text: &str, why: &str| assert_eq!(Reference::parse(text).unwrap_err(), why);
        for text in [
            "",
            "a b",
            "a:",
            ":a",
            "a:b:c",
            "a..b",
            "a___b",
            "a-_b",
            "a//b",
            "-h.x/abc",
            "h:80x/abc",
            "busybox###",
            "a@sha256:1",
        ] {
            bad(text, INVALID);
        }
        assert!(Reference::parse_as(Release::V20_10, "Abc/abc").is_err());
        assert_eq!(Reference::parse_as(Release::V29, "Abc/abc").unwrap().host, "Abc");
        for text in ["NGINX", "LOCALHOST/Abc", "A_bc/abc"] {
            bad(text, "invalid reference format: repository name must be lowercase");
        }
        let (hex, short) = ("0123456789".repeat(7), "0123456789".repeat(4));
        bad(&format!("x@sha256:{short}"), "invalid checksum digest length");
        bad(&format!("x@md5:{short}"), "unsupported digest algorithm");
        let id = &hex[..64];
        bad(
            id,
            &format!("invalid repository name ({id}), cannot specify 64-byte hexadecimal strings"),
        );
        bad(&"x".repeat(250), "repository name must not be more than 255 characters");
    }
}
