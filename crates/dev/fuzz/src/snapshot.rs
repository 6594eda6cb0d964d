//! A whole lab as bytes, and back. Only tests do this: saved work is a log of inputs.
//!
//! These functions are not generic, so serde's code for the model is compiled once, here.

use anyhow::Result;
use terminal::Desk;

/// Equal labs have the same bytes.
pub fn save(desk: &Desk) -> Result<Vec<u8>> {
    Ok(postcard::to_vec(desk)?)
}

/// Only the build that saved the bytes can load them.
pub fn load(bytes: &[u8]) -> Result<Desk> {
    Ok(postcard::from_bytes(bytes)?)
}
