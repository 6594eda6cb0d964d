//! Errors that a daemon answers with.

use crate::{Complaint, ErrorKind, Note, Noun, Release};
use serde::{Deserialize, Serialize};

/// gRPC's code names, as they stand in `rpc error: code = …` texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Code {
    Unknown,
    InvalidArgument,
    DeadlineExceeded,
    NotFound,
    AlreadyExists,
    PermissionDenied,
    FailedPrecondition,
    Aborted,
    Unimplemented,
    Internal,
    Unavailable,
    Unauthenticated,
}

/// What the engine's HTTP API answers when it refuses: a status and one text.
/// The client prints it behind `Error response from daemon: `.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiError {
    /// HTTP status.
    pub status: u16,
    /// The message, without the client's prefix.
    pub message: String,
    /// What went wrong, for those who act on it. The message may have more words around its own.
    pub kind: Option<Box<ErrorKind>>,
    /// What the lab says about it. The client shows this below the error.
    pub note: Option<Box<Note>>,
}

impl ApiError {
    /// The HTTP status of an answer that began well.
    const BEGUN: u16 = 200;

    /// An error of the daemon's own.
    #[must_use]
    pub fn new(status: u16, message: impl Into<Complaint>) -> Self {
        let Complaint { text: message, note } = message.into().spelt_out();
        Self { status, message, kind: None, note }
    }

    /// An error of a kind, in the words of a release.
    #[must_use]
    pub fn of(status: u16, kind: ErrorKind, release: Release) -> Self {
        let error = Self::new(status, kind.worded(release));
        Self { kind: Some(Box::new(kind)), ..error }
    }

    /// No object has this name. All releases word that alike.
    #[must_use]
    pub fn not_found(noun: Noun, name: &str) -> Self {
        Self::of(404, ErrorKind::NotFound { noun, name: name.to_owned() }, Release::default())
    }

    /// The same error behind words that say what failed by it.
    #[must_use]
    pub fn within(self, what: &str) -> Self {
        Self { message: format!("{what}: {}", self.message), ..self }
    }

    /// A gRPC error of the swarm's control API as the daemon passes it on:
    /// `rpc error: code = X desc = Y` with the HTTP status of the code (moby `errdefs`).
    #[must_use]
    pub fn rpc(code: Code, desc: impl Into<Complaint>) -> Self {
        let status = match code {
            Code::InvalidArgument | Code::FailedPrecondition => 400,
            Code::NotFound => 404,
            Code::AlreadyExists => 409,
            Code::PermissionDenied => 403,
            Code::Unauthenticated => 401,
            Code::Unimplemented => 501,
            Code::Unavailable => 503,
            Code::Unknown | Code::DeadlineExceeded | Code::Aborted | Code::Internal => 500,
        };
        Self::new(
            status,
            desc.into().within(|it| format!("rpc error: code = {code:?} desc = {it}")),
        )
    }

    /// An error that comes after the answer has begun: its HTTP status was sent already.
    #[must_use]
    pub fn in_stream(message: impl Into<Complaint>) -> Self {
        Self::new(Self::BEGUN, message)
    }

    /// Whether the answer had begun before the error.
    #[must_use]
    pub const fn is_in_stream(&self) -> bool {
        self.status == Self::BEGUN
    }

    /// Whether the client treats it as "not there".
    #[must_use]
    pub const fn is_not_found(&self) -> bool {
        self.status == 404
    }
}

impl From<ApiError> for Complaint {
    fn from(error: ApiError) -> Self {
        Self { text: error.message, note: error.note }
    }
}
