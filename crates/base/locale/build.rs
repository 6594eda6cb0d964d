//! Puts the catalogues into a release build, which people install and copy.
//!
//! Tools and tests read them when they run, and the page fetches them. So an edited text compiles
//! nothing, although nearly every crate depends on this one.

use std::env;

fn main() {
    println!("cargo:rerun-if-changed=build.rs");
    println!("cargo:rustc-check-cfg=cfg(inside)");
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|own| own == value);
    let is_inside = match is("CARGO_CFG_TARGET_ARCH", "wasm32") {
        true => env::var_os("CARGO_FEATURE_FETCHED").is_none(),
        false => !is("PROFILE", "debug"),
    };
    if is_inside {
        println!("cargo:rustc-cfg=inside");
    }
}
