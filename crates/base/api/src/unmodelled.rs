//! The notes with which the lab says that it lacks something.
//!
//! A learner must be able to tell the lab's words from those of Docker or of a real program, so
//! every crate says it in the same way. `cargo xtask tidy` refuses another spelling.

use crate::{Complaint, Note, Words, note};

/// The lab does not have `what`: a command or an option as the learner typed it, or a phrase.
#[must_use]
pub fn not_modelled(what: impl Into<Words>) -> Note {
    note!("note.not-modelled", what)
}

/// Like [`not_modelled`], as an error.
///
/// # Errors
/// Always.
pub fn lacking<T>(what: impl Into<Words>) -> Result<T, Complaint> {
    Err(not_modelled(what).into())
}

/// Like [`not_modelled`], followed by what happens instead or what the learner can do.
#[must_use]
pub fn not_modelled_but(what: impl Into<Words>, instead: Note) -> Note {
    // The lab plays a part of a hosted app, so "simulated" says it better than "not modelled".
    if instead == note!("note.stand-in.checks") {
        return note!("note.simulated", what, instead);
    }
    note!("note.not-modelled-but", what, instead)
}

/// The lab took `what` without an error, and it changes nothing here.
#[must_use]
pub fn without_effect(what: impl Into<Words>) -> Note {
    not_modelled_but(what, note!("note.without-effect"))
}

impl Note {
    /// What the lab lacks, if the note is one of this module's.
    #[must_use]
    pub fn lacks(&self) -> Option<&Words> {
        self.value("what")
    }

    /// Whether the note says that something is lacking, and nothing happens in its place.
    #[must_use]
    pub fn is_refusal(&self) -> bool {
        self.lacks().is_some() && self.value("instead").is_none()
    }

    /// Whether the note says that a setting was taken and changes nothing.
    #[must_use]
    pub fn is_without_effect(&self) -> bool {
        self.value("instead") == Some(&note!("note.without-effect").into())
    }

    /// The fixed words that stand for such a note inside a program's text, a file or the body of a
    /// response. Like all that a program prints, they are the same for every reader.
    #[must_use]
    pub fn plain(&self) -> String {
        let name = match self.lacks() {
            Some(Words::Typed(name)) => [name, ": "].concat(),
            Some(Words::Phrase(_)) | None => String::new(),
        };
        [&self.place, &name, "not modelled in this lab"].concat()
    }
}
