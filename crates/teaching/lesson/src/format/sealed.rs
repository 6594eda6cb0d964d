//! Encrypts the messages of a homework that follow an answer, with that answer as the key.
//!
//! A sealed message is one or more copies of the form `sealed:BASE64`, one for each set of answers
//! that leads to it. A copy holds a line of JSON with the hashes of those answers, a nonce and the
//! encrypted text. A message that any wrong answer shows has no key, and is only scrambled.
//!
//! **Invariant:** saved work holds sealed messages, so the encoding must never change.

use crate::checks::condition::Cmp;
use crate::checks::hashed_answer::{hash, normalized, recover};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;

const PREFIX: &str = "sealed:";
const NONCE_BYTES: usize = 8;

/// An answer without which a message cannot be read.
#[derive(Clone)]
pub(super) struct Key {
    pub(super) question: String,
    /// `==` or `~`.
    pub(super) cmp: Cmp,
    pub(super) value: String,
}

/// The question, whether its value is a pattern, and the hash of that value.
type Lock = (String, bool, String);

/// Seals a message that any one of the `alternatives` opens.
pub(super) fn seal(message: &str, alternatives: &[Vec<Key>]) -> String {
    if alternatives.iter().any(Vec::is_empty) {
        return seal_copy(message, &[]);
    }
    Vec::from_iter(alternatives.iter().map(|keys| seal_copy(message, keys))).join(" ")
}

pub(super) fn is_sealed(message: &str) -> bool {
    message.starts_with(PREFIX)
}

/// The text of a sealed message, if the student's answers open it.
pub(super) fn open(message: &str, answers: &BTreeMap<String, String>) -> Option<String> {
    message.split(' ').find_map(|copy| open_copy(copy, answers))
}

fn seal_copy(message: &str, keys: &[Key]) -> String {
    let lock = |Key { question, cmp, value }: &Key| -> Lock {
        (question.clone(), *cmp == Cmp::Glob, hash(question, *cmp, value))
    };
    let locks = serde_json::to_vec(&Vec::from_iter(keys.iter().map(lock))).unwrap_or_default();
    let secret = String::from_iter(keys.iter().map(|key| normalized(&key.value) + "\n"));
    // Grading compares editions, so the nonce comes from the text and not from chance.
    let nonce = &Sha256::digest([&secret, message].concat())[..NONCE_BYTES];
    let bytes = [&locks, &b"\n"[..], nonce, &cipher(&secret, nonce, message.as_bytes())].concat();
    PREFIX.to_owned() + &URL_SAFE_NO_PAD.encode(bytes)
}

fn open_copy(copy: &str, answers: &BTreeMap<String, String>) -> Option<String> {
    let bytes = URL_SAFE_NO_PAD.decode(copy.strip_prefix(PREFIX)?).ok()?;
    let (locks, rest) = bytes.split_at(bytes.iter().position(|byte| *byte == b'\n')? + 1);
    let mut secret = String::new();
    for (question, is_pattern, hashed) in serde_json::from_slice::<Vec<Lock>>(locks).ok()? {
        let cmp = if is_pattern { Cmp::Glob } else { Cmp::Eq };
        secret += &(recover(&question, answers.get(&question)?, cmp, &hashed)? + "\n");
    }
    let (nonce, encrypted) = rest.split_at_checked(NONCE_BYTES)?;
    String::from_utf8(cipher(&secret, nonce, encrypted)).ok()
}

/// SHA-256 in counter mode, which the page has already. A guessable answer is the weaker part.
fn cipher(secret: &str, nonce: &[u8], bytes: &[u8]) -> Vec<u8> {
    let block = |number: u32| {
        Sha256::digest([nonce, &number.to_be_bytes(), secret.as_bytes()].concat()).to_vec()
    };
    bytes.iter().zip((0..).flat_map(block)).map(|(byte, key)| byte ^ key).collect()
}
