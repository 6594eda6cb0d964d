//! The work that one request of a client may cause, on all servers together.
//!
//! Servers that ask one another in a circle can multiply a request without end. Each request and
//! each response therefore carries the work so far, in steps of the reader of apps.

use super::front::refused;
use os::net::{HttpRequest, HttpResponse, NetAnswer};

/// The least that a server counts for a request, or for an answer to its own question.
pub(crate) const LEAST: u32 = 1000;

/// With so much work done, no server asks another one.
const MAX: u32 = 400 * LEAST;

/// The work so far, when a question that was sent with `effort` has its answer.
pub(crate) fn after(effort: u32, answer: &NetAnswer) -> u32 {
    if let NetAnswer::Http { response, .. } = answer {
        effort.max(response.effort)
    } else if matches!(answer, NetAnswer::NoAnswer { .. }) && effort > LEAST {
        // The silent server may still be at work, so the next one gets only half of what is left.
        effort.midpoint(MAX)
    } else {
        effort
    }
}

/// The response to a request that may cause no more work.
pub(crate) fn refusal(request: &HttpRequest) -> Option<HttpResponse> {
    (request.effort >= MAX).then(|| {
        let instead = api::note!("note.web.circle");
        let why = api::not_modelled_but(api::note!("note.web.effort"), instead);
        refused(508, why)
    })
}
