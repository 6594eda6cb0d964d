//! A derive macro that generates nothing. `support::snapshot` puts it in the place of serde's.

use proc_macro::TokenStream;

/// Declares serde's attributes, so a type keeps them in a build that does not serialize it.
#[proc_macro_derive(Nothing, attributes(serde))]
pub fn nothing(_: TokenStream) -> TokenStream {
    TokenStream::new()
}
