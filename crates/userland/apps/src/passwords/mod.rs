//! The hashed passwords of `htpasswd`, as the programs that read its files check them.

pub(crate) mod bcrypt;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use md5::{Digest, Md5};
use os::HttpRequest;
use sha1::Sha1;

const APR1: &str = "$apr1$";
const LETTERS: &[u8; 64] = b"./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

/// User and password of a request.
pub fn credentials(request: &HttpRequest) -> Option<(String, String)> {
    let encoded = request.headers.get("Authorization").strip_prefix("Basic ")?;
    let text = String::from_utf8(STANDARD.decode(encoded).ok()?).ok()?;
    text.split_once(':').map(|(user, password)| (user.to_owned(), password.to_owned()))
}

/// Whether a hash of any kind was made from this password.
pub(crate) fn verify(password: &str, hashed: &str) -> bool {
    match hashed.strip_prefix(APR1).and_then(|rest| rest.split_once('$')) {
        Some((salt, _)) => apr1(password, salt) == hashed,
        None => sha(password) == hashed || bcrypt::verify(password, hashed),
    }
}

/// The hash of `htpasswd -s`.
pub(crate) fn sha(password: &str) -> String {
    format!("{{SHA}}{}", STANDARD.encode(Sha1::digest(password)))
}

/// Apache's MD5, the default of `htpasswd`.
pub(crate) fn apr1(password: &str, salt: &str) -> String {
    let (key, seed) = (password.as_bytes(), salt.as_bytes());
    let mixed = Md5::digest([key, seed, key].concat());
    let mut first = [key, APR1.as_bytes(), seed].concat();
    first.extend(mixed.iter().cycle().take(key.len()));
    let mut bits = key.len();
    while bits > 0 {
        first.push(if bits & 1 == 1 { 0 } else { key[0] });
        bits >>= 1;
    }
    let mut sum = Md5::digest(first);
    for round in 0..1000 {
        let (head, tail): (&[u8], &[u8]) = if round % 2 == 1 { (key, &sum) } else { (&sum, key) };
        let unless = |divisor: u32, bytes| if round % divisor == 0 { &[][..] } else { bytes };
        sum = Md5::digest([head, unless(3, seed), unless(7, key), tail].concat());
    }
    let mut text = format!("{APR1}{salt}$");
    for group in [&[0, 6, 12][..], &[1, 7, 13], &[2, 8, 14], &[3, 9, 15], &[4, 10, 5], &[11]] {
        let value = group.iter().fold(0, |value, at| value << 8 | usize::from(sum[*at]));
        text.extend((0..=group.len()).map(|place| char::from(LETTERS[value >> (6 * place) & 63])));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The real Traefik takes these hashes for the password `test`.
    #[test]
    fn hashes_of_real_programs_are_checked() {
        for hashed in ["$apr1$H6uskkkW$IgXLP6ewTrSuBkTrqE8wj/", "{SHA}qUqP5cyxm6YcTAhz05Hph5gvu9M="]
        {
            assert!(verify("test", hashed), "{hashed}");
            assert!(!verify("Test", hashed), "{hashed}");
        }
        assert!(!verify("test", "test"));
    }
}
