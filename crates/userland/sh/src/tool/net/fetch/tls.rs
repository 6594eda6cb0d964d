//! What `curl` and `wget` say about a server's certificate.

use super::Fetch;
use crate::tool::openssl::subject_and_issuer;
use crate::tool::{Ctx, Flow};
use os::pem::{Claims, Label};
use os::tls::{Certificate, Flaw};
use os::{FileAnswer, NetAnswer};

/// What a server that speaks plain HTTP makes of a client's first encrypted words.
const WRONG_VERSION: &str = "OpenSSL/3.0.15: error:0A00010B:SSL routines::wrong version number";

const ADVICE: &str = "More details here: https://curl.se/docs/sslcerts.html\n\n\
    curl failed to verify the legitimacy of the server and therefore could not\n\
    establish a secure connection to it. To learn more about this situation and\n\
    how to fix it, please visit the web page mentioned above.";

/// OpenSSL's words and number for a flaw.
const fn verdict(flaw: Flaw) -> (&'static str, u8) {
    match flaw {
        Flaw::SelfSigned => ("self-signed certificate", 18),
        Flaw::UnknownIssuer => ("unable to get local issuer certificate", 20),
        Flaw::OtherName => ("hostname mismatch", 62),
    }
}

/// curl's exit status and words for a server that has no certificate, or one with a flaw.
pub(super) fn refusal(host: &str, certificate: Option<&Certificate>) -> (i32, String) {
    match certificate.and_then(|own| Some((own, own.flaw(host)?))) {
        Some((certificate, flaw)) => refusal_for(flaw, host, certificate),
        None => (35, WRONG_VERSION.to_owned()),
    }
}

fn refusal_for(flaw: Flaw, host: &str, certificate: &Certificate) -> (i32, String) {
    let why = match flaw {
        Flaw::OtherName if certificate.claims().is_some_and(|own| own.alt_names.is_empty()) => {
            format!(
                "SSL: certificate subject name '{}' does not match target host name '{host}'",
                certificate.subject()
            )
        }
        Flaw::OtherName => format!(
            "SSL: no alternative certificate subject name matches target host name '{host}'"
        ),
        Flaw::SelfSigned | Flaw::UnknownIssuer => {
            let (words, _) = verdict(flaw);
            format!("SSL certificate problem: {words}")
        }
    };
    (60, format!("{why}\n{ADVICE}"))
}

impl Fetch {
    /// curl opens the file of `--cacert` only when it must verify a server.
    pub(super) const fn awaits_authorities(&self) -> bool {
        self.secure && !self.trusts && self.authorities_file.is_some()
    }

    pub(super) fn take_authorities(&mut self, ctx: &mut Ctx<'_>, answer: &FileAnswer) -> Flow {
        let file = self.authorities_file.take().unwrap_or_default();
        if let FileAnswer::Bytes(content) = answer {
            let text = String::from_utf8_lossy(&content.to_vec()).into_owned();
            if Label::Certificate.contents(&text).next().is_some() {
                self.authorities = Some(text);
                return self.next(ctx);
            }
        }
        self.error(ctx, 77, &format!("error setting certificate file: {file}"));
        Flow::Exit(77)
    }

    /// curl's exit status and words for a server for which `--cacert` does not vouch.
    pub(super) fn verify(&self, ctx: &mut Ctx<'_>, answer: &NetAnswer) -> Option<(i32, String)> {
        let NetAnswer::Http { response, .. } = answer else { return None };
        let (authorities, certificate) =
            self.authorities.as_ref().zip(response.certificate.as_ref())?;
        let are_both_real = certificate.claims().is_none()
            && Claims::read(Label::Certificate, authorities).next().is_none();
        if are_both_real {
            ctx.complain(api::note!("note.unchecked", things = "curl --cacert"));
            return None;
        }
        Some(refusal_for(self.flaw_of(certificate)?, &self.host, certificate))
    }

    fn flaw_of(&self, certificate: &Certificate) -> Option<Flaw> {
        if self.authorities.as_ref().is_some_and(|trusted| certificate.is_trusted_by(trusted)) {
            return (!certificate.covers(&self.host)).then_some(Flaw::OtherName);
        }
        certificate.flaw(&self.host)
    }

    /// The lines of `-v` about a certificate.
    pub(super) fn tell_certificate(&self, ctx: &mut Ctx<'_>, certificate: &Certificate) {
        let (subject, issuer) = subject_and_issuer(certificate, "=", "; ");
        let result = self.flaw_of(certificate).map(verdict).map_or_else(
            || "ok.".to_owned(),
            |(why, number)| format!("result: {why} ({number}), continuing anyway."),
        );
        ctx.complain(format!(
            "* Server certificate:\n*  subject: {subject}\n*  issuer: {issuer}\n\
             *  SSL certificate verify {result}"
        ));
    }
}
