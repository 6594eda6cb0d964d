//! `openssl rand`, with which tutorials make passwords, and `openssl req -x509`, with which they
//! make a registry's certificate. Nothing else of openssl is here, and it says so.
//!
//! **Left out:** what a certificate says: key and certificate are random bytes in the form of PEM.

use super::{Ctx, Flow};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

/// What `req` asks at a terminal when no option names the certificate's subject.
const QUESTIONS: [&str; 7] = [
    "Country Name (2 letter code) [AU]",
    "State or Province Name (full name) [Some-State]",
    "Locality Name (eg, city) []",
    "Organization Name (eg, company) [Internet Widgits Pty Ltd]",
    "Organizational Unit Name (eg, section) []",
    "Common Name (e.g. server FQDN or YOUR name) []",
    "Email Address []",
];

pub(super) fn openssl(ctx: &mut Ctx<'_>, words: &[String]) -> Flow {
    match words.split_first() {
        Some((first, rest)) if first == "rand" => rand(ctx, rest),
        Some((first, rest)) if first == "req" && rest.iter().any(|word| word == "-x509") => {
            certificate(ctx, rest)
        }
        _ => {
            let instead =
                api::note!("note.available", names = "`openssl rand`, `openssl req -x509`");
            ctx.fail(api::not_modelled_but(words.first().map_or("help", String::as_str), instead))
        }
    }
}

fn certificate(ctx: &mut Ctx<'_>, words: &[String]) -> Flow {
    let mut script = String::from("true");
    let is_told = |word: &String| matches!(word.as_str(), "-subj" | "-batch" | "-config");
    if ctx.stdin_tty && !words.iter().any(is_told) {
        for question in QUESTIONS {
            script += &format!(" && (read -p '{question}:' answer)");
        }
    }
    for (option, label) in [("-keyout", "PRIVATE KEY"), ("-out", "CERTIFICATE")] {
        let body: Vec<String> = (0..8).map(|_| STANDARD.encode(random(ctx, 48))).collect();
        let pem = format!("-----BEGIN {label}-----\n{}\n-----END {label}-----", body.join("\n"));
        match words.iter().skip_while(|word| *word != option).nth(1) {
            Some(path) => script += &format!(" && echo '{pem}' >'{}'", path.replace('\'', "'\\''")),
            None => ctx.line(&pem),
        }
    }
    Flow::Eval(script)
}

fn rand(ctx: &mut Ctx<'_>, rest: &[String]) -> Flow {
    // its options are whole words behind one dash
    let (options, sizes): (Vec<_>, Vec<_>) = rest.iter().partition(|word| word.starts_with('-'));
    let unknown = options.iter().find(|word| !matches!(word.as_str(), "-base64" | "-hex"));
    let size = sizes.last().and_then(|size| size.parse::<u64>().ok());
    let (None, Some(size @ 1..=65_536)) = (unknown, size) else {
        return ctx.fail("rand: usage: openssl rand [-base64|-hex] NUM");
    };
    let bytes = random(ctx, size);
    match options.last().map(|word| word.as_str()) {
        Some("-hex") => {
            let hex: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
            ctx.line(&hex);
        }
        Some(_) => {
            for line in STANDARD.encode(&bytes).as_bytes().chunks(64) {
                ctx.out.extend(line);
                ctx.out.push(b'\n');
            }
        }
        None => ctx.out.extend(bytes),
    }
    Flow::Exit(0)
}

fn random(ctx: &mut Ctx<'_>, size: u64) -> Vec<u8> {
    let mut state = ctx.now.0 ^ (ctx.env.random << 32);
    ctx.env.random += 1;
    (0..size).map(|_| draw(&mut state)).collect()
}

/// splitmix64
fn draw(state: &mut u64) -> u8 {
    *state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let z = (*state ^ (*state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z.to_be_bytes()[0]
}
