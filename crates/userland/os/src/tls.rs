//! TLS without keys: a client says which name it wants, and a certificate is what it claims.

use serde::{Deserialize, Serialize};

/// What a client that speaks TLS says before its request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hello {
    /// The host of the address.
    pub name: String,
    /// What the client does with the certificate.
    pub intent: Intent,
}

/// What a client does with a server's certificate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Intent {
    /// It hangs up on a certificate with a [`Flaw`], so the server never sees its request.
    #[default]
    Verify,
    /// It sends its request whatever the certificate says.
    Trust,
    /// It is Let's Encrypt, and wants the answer to a TLS challenge.
    Challenge,
}

/// A server's certificate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Certificate {
    /// The names that it is for. The first one is its subject.
    pub names: Vec<String>,
    /// The signer of the certificate.
    pub issuer: Issuer,
}

/// The signer of a certificate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Issuer {
    /// Its own server. A client can be told to trust the file with this fingerprint.
    Itself(String),
    /// Let's Encrypt, which every client trusts.
    LetsEncrypt,
    /// Let's Encrypt's server for trials, which no client trusts.
    Staging,
}

/// Why a client refuses a certificate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Flaw {
    /// Its server has signed it.
    SelfSigned,
    /// The client does not know its issuer.
    UnknownIssuer,
    /// It is for other names.
    OtherName,
}

impl Certificate {
    /// A certificate that a server has made for itself.
    #[must_use]
    pub fn self_signed(subject: &str) -> Self {
        Self { names: vec![subject.to_owned()], issuer: Issuer::Itself(String::new()) }
    }

    /// The name that it is made out to.
    #[must_use]
    pub fn subject(&self) -> &str {
        self.names.first().map_or("", String::as_str)
    }

    /// Whether it names that host.
    #[must_use]
    pub fn covers(&self, host: &str) -> bool {
        self.names.iter().any(|name| name.eq_ignore_ascii_case(host))
    }

    /// Why a client that asked for `host` refuses it, if it does.
    #[must_use]
    pub fn flaw(&self, host: &str) -> Option<Flaw> {
        match self.issuer {
            Issuer::Itself(_) => Some(Flaw::SelfSigned),
            Issuer::Staging => Some(Flaw::UnknownIssuer),
            Issuer::LetsEncrypt => (!self.covers(host)).then_some(Flaw::OtherName),
        }
    }
}

impl Hello {
    /// The hello of a client that verifies certificates, unless it `trusts` all.
    #[must_use]
    pub fn new(name: &str, trusts: bool) -> Self {
        let intent = if trusts { Intent::Trust } else { Intent::Verify };
        Self { name: name.to_ascii_lowercase(), intent }
    }

    /// Whether the client sends its request after this answer. `None` is a server without TLS.
    #[must_use]
    pub fn accepts(&self, certificate: Option<&Certificate>) -> bool {
        certificate.is_some_and(|it| self.intent != Intent::Verify || it.flaw(&self.name).is_none())
    }
}
