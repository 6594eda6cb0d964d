//! `openssl s_client`: a server's certificate, and whether it is trusted.
//!
//! **Left out:** the lines about ciphers and the session, and data. A note says so.

use crate::step::Ask;
use crate::tool::{Ctx, Flow};
use os::getopt::Args;
use os::pem::Label;
use os::tls::{Certificate, Hello, Issuer};
use os::{HttpRequest, NetAnswer, NetRequest};

const USUAL_PORT: u16 = 4433;

/// The names of a certificate's owner and signer, with a program's signs within and between parts.
pub(in crate::tool) fn subject_and_issuer(
    certificate: &Certificate,
    within: &str,
    between: &str,
) -> (String, String) {
    if let Some(claims) = certificate.claims() {
        return (claims.subject.name(within, between), claims.issuer.name(within, between));
    }
    let subject = format!("CN{within}{}", certificate.subject());
    let (owner, name) = match certificate.issuer {
        Issuer::Itself(_) => return (subject.clone(), subject),
        Issuer::LetsEncrypt => ("Let's Encrypt", "R12"),
        Issuer::Staging => ("(STAGING) Let's Encrypt", "(STAGING) Riddling Rhubarb R12"),
    };
    (subject, format!("C{within}US{between}O{within}{owner}{between}CN{within}{name}"))
}

pub(super) fn connect(args: &Args) -> Flow {
    let place = args.value("-connect").unwrap_or(args.operand(1));
    let (host, port) = place.split_once(':').unwrap_or((place, ""));
    let host = if host.is_empty() { "localhost" } else { host };
    let port = port.parse().unwrap_or(USUAL_PORT);
    let tls = Some(Hello::new(args.value("-servername").unwrap_or(host), false));
    let request = HttpRequest { tls, ..HttpRequest::get(host, port, "/") };
    Flow::Ask(Ask::Net(NetRequest::Http { host: host.to_owned(), port, request }))
}

pub(super) fn tell(ctx: &mut Ctx<'_>, answer: &NetAnswer, trusted: &str) -> Flow {
    let errno = match answer {
        NetAnswer::Http { response, .. } if let Some(certificate) = &response.certificate => {
            tell_certificate(ctx, certificate, trusted);
            return Flow::Exit(0);
        }
        NetAnswer::Http { .. } | NetAnswer::EmptyReply { .. } => {
            ctx.print("CONNECTED(00000003)\n---\nno peer certificate available\n---\n");
            return Flow::Exit(1);
        }
        NetAnswer::NoAnswer { .. } => 110,
        NetAnswer::Refused { .. } => 111,
        NetAnswer::Unreachable { .. } => 113,
        _ => return ctx.fail("Name or service not known"),
    };
    ctx.complain(format!("connect:errno={errno}"));
    Flow::Exit(1)
}

fn tell_certificate(ctx: &mut Ctx<'_>, certificate: &Certificate, trusted: &str) {
    let (subject, issuer) = subject_and_issuer(certificate, " = ", ", ");
    let verdict = match certificate.issuer {
        Issuer::LetsEncrypt => "0 (ok)",
        Issuer::Staging => "20 (unable to get local issuer certificate)",
        Issuer::Itself(_) if certificate.is_trusted_by(trusted) => "0 (ok)",
        Issuer::Itself(_) if subject == issuer => "18 (self-signed certificate)",
        Issuer::Itself(_) => "21 (unable to verify the first certificate)",
    };
    let file = certificate.claims().map(|own| own.write(Label::Certificate)).unwrap_or_default();
    ctx.print(format!(
        "CONNECTED(00000003)\n---\nCertificate chain\n 0 s:{subject}\n   i:{issuer}\n---\n\
         Server certificate\n{file}subject={subject}\nissuer={issuer}\n---\n\
         Verify return code: {verdict}\n---\n"
    ));
    ctx.complain(api::not_modelled(api::note!("note.net.tls-session")));
}
