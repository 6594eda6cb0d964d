//! A whole lab as bytes, and back. Only tests do this: saved work is a log of inputs.
//!
//! These functions are not generic, so serde's code for the model is compiled once, here.

use anyhow::Result;
use terminal::Workbench;

/// Equal labs have the same bytes.
pub fn save(workbench: &Workbench) -> Result<Vec<u8>> {
    Ok(postcard::to_vec(workbench)?)
}

/// Only the build that saved the bytes can load them.
pub fn load(bytes: &[u8]) -> Result<Workbench> {
    Ok(postcard::from_bytes(bytes)?)
}
