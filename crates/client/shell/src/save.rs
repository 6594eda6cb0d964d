//! A desk as bytes, and back.
//!
//! postcard's form: no names of fields, half of JSON's size when packed and several times faster.
//! A save is for the build that made it; what has to last for years are the inputs
//! ([`crate::InputLog`]), which any later build plays again.
//!
//! Both functions are `#[inline]`, so that their code is generated only in a crate that calls them.
//! That code is serde's for the whole model, and more than all the rest of this crate.
//!
//! **Left out:** compression, which is for those who store or send it.

use crate::Desk;
use postcard::{DeserializerError, SerializerError, UnexpectedEnd};
use std::convert::Infallible;

impl Desk {
    /// Everything this desk is. A desk that equals it has the same bytes.
    ///
    /// # Errors
    /// None is known; postcard's, were there a value in the model that has no such form.
    #[inline]
    pub fn save(&self) -> Result<Vec<u8>, SerializerError<Infallible, Infallible>> {
        postcard::to_vec(self)
    }

    /// The desk that [`Desk::save`] wrote.
    ///
    /// # Errors
    /// If the bytes are no desk of this build: cut short, damaged, or another build's.
    #[inline]
    pub fn load(bytes: &[u8]) -> Result<Self, DeserializerError<UnexpectedEnd, Infallible>> {
        postcard::from_bytes(bytes)
    }
}
