//! `openssl genrsa`, `req` and `x509 -req`: a key, a request, and a signed certificate.

use super::{Openssl, QUESTIONS, config, random};
use crate::tool::Ctx;
use api::Complaint;
use os::getopt::Args;
use os::pem::{Claims, Identity, LINE_BYTES, Label, public_key};

/// Each line is one draw, so another number would change the later passwords of a kept work.
const KEY_LINES: usize = 16;

pub(super) fn new_key(ctx: &mut Ctx<'_>) -> String {
    let bytes: Vec<u8> = (0..KEY_LINES).flat_map(|_| random(ctx, LINE_BYTES as u64)).collect();
    Label::Key.block(&bytes)
}

/// The hosts that a section of extensions names.
fn hosts_in(file: &str, section: &str) -> Result<Vec<String>, Complaint> {
    match config::section(file, section) {
        Some(_) => Ok(config::alt_names(file, section)),
        None => Err(format!("Error checking extension section {section}").into()),
    }
}

impl Openssl {
    pub(super) fn request(&mut self, ctx: &mut Ctx<'_>, args: &Args) -> Result<(), Complaint> {
        let mut claims = Claims::default();
        claims.subject.fields = self.subject(args)?;
        claims.subject.key = match args.has("-key") {
            true => self.key(args, "-key")?,
            false => self.make_key(ctx, args),
        };
        let (label, option, setting) = match args.has("-x509") || args.has("-CA") {
            true => (Label::Certificate, "-extensions", "x509_extensions"),
            false => (Label::Request, "-reqexts", "req_extensions"),
        };
        if let Some(file) = self.input("-config")
            && let Some(section) = args.value(option).or(config::value(file, "req", setting))
        {
            claims.alt_names = hosts_in(file, section)?;
        }
        claims
            .alt_names
            .extend(args.values("-addext").flat_map(|line| config::alt_names(line, "")));
        claims.issuer =
            if args.has("-CA") { self.authority(args)? } else { claims.subject.clone() };
        self.put(args.value("-out"), claims.write(label));
        Ok(())
    }

    pub(super) fn sign(&mut self, ctx: &mut Ctx<'_>, args: &Args) -> Result<(), Complaint> {
        let mut claims = self.claims("-in", Label::Request)?;
        if !matches!(args.value("-copy_extensions"), Some("copy" | "copyall")) {
            claims.alt_names.clear();
        }
        if let Some(file) = self.input("-extfile") {
            let section = args.value("-extensions").or(config::value(file, "", "extensions"));
            claims.alt_names.extend(hosts_in(file, section.unwrap_or_default())?);
        }
        let subject = claims.subject.name(" = ", ", ");
        ctx.complain(format!("Certificate request self-signature ok\nsubject={subject}"));
        if args.has("-CA") {
            claims.issuer = self.authority(args)?;
        } else if args.has("-key") {
            claims.subject.key = self.key(args, "-key")?;
            claims.issuer = claims.subject.clone();
        } else {
            let why = "We need a private key to sign with, \
                       use -key or -CAkey or -CA with private key";
            return Err(why.into());
        }
        self.put(args.value("-out"), claims.write(Label::Certificate));
        Ok(())
    }

    fn make_key(&mut self, ctx: &mut Ctx<'_>, args: &Args) -> String {
        if !args.has("-nodes") {
            ctx.complain(api::not_modelled(api::note!("note.net.pass-phrase")));
        }
        let key = new_key(ctx);
        let public = public_key(&key).unwrap_or_default();
        self.put(args.value("-keyout").or(Some("privkey.pem")), key);
        public
    }

    fn subject(&self, args: &Args) -> Result<Vec<(String, String)>, Complaint> {
        if let Some(subject) = args.value("-subj") {
            let fields = subject.split('/').filter_map(|field| field.split_once('='));
            return Ok(fields.map(|(field, value)| (field.to_owned(), value.to_owned())).collect());
        }
        if args.has("-in") {
            return Ok(self.claims("-in", Label::Request)?.subject.fields);
        }
        let mut fields = config::subject(self.input("-config").unwrap_or_default());
        for (question, answer) in QUESTIONS.iter().zip(&self.answers) {
            let value = if answer.is_empty() { question.default } else { answer };
            if !matches!(value, "" | ".") {
                fields.push((question.field.to_owned(), value.to_owned()));
            }
        }
        Ok(fields)
    }

    fn key(&self, args: &Args, option: &'static str) -> Result<String, Complaint> {
        let file = args.value(option).unwrap_or_default();
        let Some(text) = self.input(option) else {
            return Err(
                format!("Could not open file or uri for loading private key from {file}").into()
            );
        };
        public_key(text).ok_or_else(|| format!("Could not read private key from {file}").into())
    }

    fn claims(&self, option: &str, label: Label) -> Result<Claims, Complaint> {
        let file = self.input(option).unwrap_or_default();
        match Claims::read(label, file).next() {
            Some(claims) => Ok(claims),
            None if label.contents(file).next().is_some() => {
                api::lacking(api::note!("note.net.real-certificate"))
            }
            None if label == Label::Request => {
                Err("Unable to load certificate request input".into())
            }
            None => Err("Unable to load CA certificate".into()),
        }
    }

    fn authority(&self, args: &Args) -> Result<Identity, Complaint> {
        let authority = self.claims("-CA", Label::Certificate)?.subject;
        if authority.key != self.key(args, if args.has("-CAkey") { "-CAkey" } else { "-CA" })? {
            return Err("CA certificate and CA private key do not match".into());
        }
        Ok(authority)
    }
}
