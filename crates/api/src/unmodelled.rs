//! The one wording with which the lab says that it lacks something.
//!
//! A learner must be able to tell the lab's words from those of Docker or of a real program, so
//! every crate says it in the same way. `cargo xtask tidy` refuses another spelling.

/// The lab does not have `what`: a command, an option or a size, named as the learner typed it.
#[must_use]
pub fn not_modelled(what: &str) -> String {
    [what, ": este laboratório não modela isto (not modelled in this lab)"].concat()
}

/// Like [`not_modelled`], followed by what happens instead or what the learner can do.
#[must_use]
pub fn not_modelled_but(what: &str, instead: &str) -> String {
    [&not_modelled(what), "; ", instead].concat()
}

/// The lab took `what` without an error, and it changes nothing here.
#[must_use]
pub fn without_effect(what: &str) -> String {
    not_modelled_but(what, "foi aceito, mas não tem efeito aqui")
}
