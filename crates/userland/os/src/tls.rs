//! TLS without keys: a client says which name it wants, and a certificate is what it claims.

use crate::pem::{Claims, Label};
use serde::{Deserialize, Serialize};

/// What a client that speaks TLS says before its request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hello {
    /// The host of the address.
    pub name: String,
    /// What the client does with the certificate.
    pub intent: Intent,
}

/// What a client does with a server's certificate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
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
    /// Its own server, or an authority of that server's owner. It holds the certificate's file, if
    /// there is one, since a client can be told to trust that file or its signer.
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

    /// The first certificate of a file.
    #[must_use]
    pub fn of_file(file: &str) -> Self {
        let own = Label::Certificate.contents(file).next();
        let file = own.map_or_else(|| file.to_owned(), |own| Label::Certificate.block(&own));
        let names = Claims::read(Label::Certificate, &file).flat_map(|own| own.hosts()).collect();
        Self { names, issuer: Issuer::Itself(file) }
    }

    /// What it says, if the lab's `openssl` has made it.
    #[must_use]
    pub fn claims(&self) -> Option<Claims> {
        let Issuer::Itself(file) = &self.issuer else { return None };
        Claims::read(Label::Certificate, file).next()
    }

    /// Whether a file of trusted certificates has this one, or that of its signer.
    #[must_use]
    pub fn is_trusted_by(&self, trusted: &str) -> bool {
        let Some(own) = self.claims() else {
            return !trusted.is_empty() && Self::of_file(trusted).issuer == self.issuer;
        };
        Claims::read(Label::Certificate, trusted)
            .any(|known| known == own || known.subject == own.issuer)
    }

    /// The name that it is made out to.
    #[must_use]
    pub fn subject(&self) -> &str {
        self.names.first().map_or("", String::as_str)
    }

    /// Whether it names that host.
    #[must_use]
    pub fn covers(&self, host: &str) -> bool {
        let parent = host.split_once('.').map_or("", |(_, parent)| parent);
        self.names.iter().any(|name| {
            name.eq_ignore_ascii_case(host)
                || name.strip_prefix("*.").is_some_and(|domain| domain.eq_ignore_ascii_case(parent))
        })
    }

    /// Why a client that asked for `host` refuses it, if it does.
    #[must_use]
    pub fn flaw(&self, host: &str) -> Option<Flaw> {
        match self.issuer {
            Issuer::Itself(_) if self.claims().is_some_and(|own| own.issuer != own.subject) => {
                Some(Flaw::UnknownIssuer)
            }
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
