//! The files of keys and certificates. They look like PEM, but a key is random bytes and a
//! certificate holds its [`Claims`] as JSON, so the lab cannot read a real certificate.
//!
//! **Left out:** dates, intermediate authorities, and every extension but `subjectAltName`.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};

/// The bytes on one line of a file.
pub const LINE_BYTES: usize = 48;

/// What a block of a file holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Label {
    /// A private key.
    Key,
    /// A request for a certificate.
    Request,
    /// A certificate.
    Certificate,
}

impl Label {
    const fn words(self) -> &'static str {
        match self {
            Self::Key => "PRIVATE KEY",
            Self::Request => "CERTIFICATE REQUEST",
            Self::Certificate => "CERTIFICATE",
        }
    }

    /// A block of this kind with these bytes.
    #[must_use]
    pub fn block(self, bytes: &[u8]) -> String {
        let lines: String =
            bytes.chunks(LINE_BYTES).map(|line| STANDARD.encode(line) + "\n").collect();
        format!("-----BEGIN {0}-----\n{lines}-----END {0}-----\n", self.words())
    }

    /// The bytes of each block of this kind in a file.
    pub fn contents(self, file: &str) -> impl Iterator<Item = Vec<u8>> {
        file.split("-----BEGIN ").skip(1).filter_map(move |block| {
            let (label, rest) = block.split_once("-----")?;
            let (body, _) =
                rest.split_once("-----END").filter(|_| label.ends_with(self.words()))?;
            STANDARD.decode(body.split_whitespace().collect::<String>()).ok()
        })
    }
}

/// What stands for the public half of the first key in a file.
#[must_use]
pub fn public_key(file: &str) -> Option<String> {
    Some(STANDARD.encode(Label::Key.contents(file).next()?.rchunks(LINE_BYTES).next()?))
}

/// The owner or the signer of a certificate.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Identity {
    /// See [`public_key`].
    pub key: String,
    /// The parts of its name, such as `CN` with `localhost`.
    pub fields: Vec<(String, String)>,
}

impl Identity {
    /// Its name, with a program's signs within and between the parts.
    #[must_use]
    pub fn name(&self, within: &str, between: &str) -> String {
        let parts = self.fields.iter().map(|(field, value)| format!("{field}{within}{value}"));
        parts.collect::<Vec<_>>().join(between)
    }
}

/// What a certificate, or a request for one, says.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claims {
    /// Its owner.
    pub subject: Identity,
    /// Its signer.
    pub issuer: Identity,
    /// The hosts and addresses of `subjectAltName`.
    pub alt_names: Vec<String>,
}

impl Claims {
    /// The claims of those blocks of a file that the lab has written.
    pub fn read(label: Label, file: &str) -> impl Iterator<Item = Self> {
        label.contents(file).filter_map(|bytes| serde_json::from_slice(&bytes).ok())
    }

    /// A file with these claims.
    #[must_use]
    pub fn write(&self, label: Label) -> String {
        label.block(&serde_json::to_vec(self).unwrap_or_default())
    }

    /// The hosts that it is for. The common name counts only without other names.
    #[must_use]
    pub fn hosts(&self) -> Vec<String> {
        if !self.alt_names.is_empty() {
            return self.alt_names.clone();
        }
        let common = self.subject.fields.iter().filter(|(field, _)| field == "CN");
        common.map(|(_, name)| name.clone()).collect()
    }
}
