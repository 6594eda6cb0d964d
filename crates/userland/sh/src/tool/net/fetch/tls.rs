//! What `curl` and `wget` say about a server's certificate.

use super::Fetch;
use crate::tool::Ctx;
use os::tls::{Certificate, Flaw, Issuer};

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
    let why = match certificate.and_then(|it| it.flaw(host)) {
        None => return (35, WRONG_VERSION.to_owned()),
        Some(Flaw::OtherName) => format!(
            "SSL: no alternative certificate subject name matches target host name '{host}'"
        ),
        Some(flaw) => format!("SSL certificate problem: {}", verdict(flaw).0),
    };
    (60, format!("{why}\n{ADVICE}"))
}

impl Fetch {
    /// The lines of `-v` about a certificate.
    pub(super) fn tell_certificate(&self, ctx: &mut Ctx<'_>, certificate: &Certificate) {
        let subject = format!("CN={}", certificate.subject());
        let issuer = match certificate.issuer {
            Issuer::Itself(_) => &subject,
            Issuer::LetsEncrypt => "C=US; O=Let's Encrypt; CN=R12",
            Issuer::Staging => "C=US; O=(STAGING) Let's Encrypt; CN=(STAGING) Riddling Rhubarb R12",
        };
        let result = certificate.flaw(&self.host).map(verdict).map_or_else(
            || "ok.".to_owned(),
            |(why, number)| format!("result: {why} ({number}), continuing anyway."),
        );
        ctx.complain(format!(
            "* Server certificate:\n*  subject: {subject}\n*  issuer: {issuer}\n\
             *  SSL certificate verify {result}"
        ));
    }
}
