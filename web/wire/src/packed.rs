//! A value that travels inside a message as bytes.

use crate::ours;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::marker::PhantomData;

/// The page's first download reads every message. Only deferred code unpacks this value, so its
/// decoder is deferred too.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Packed<T>(Vec<u8>, PhantomData<T>);

impl<T: Serialize + DeserializeOwned> Packed<T> {
    pub fn of(value: &T) -> Self {
        Self(ours(postcard::to_vec(value)), PhantomData)
    }

    pub fn unpack(&self) -> T {
        ours(postcard::from_bytes(&self.0))
    }
}
