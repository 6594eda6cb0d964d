//! `docker swarm unlock` (moby `daemon/cluster/swarm.go`, `UnlockSwarm`).
//!
//! The call ends when the node is ready, which needs a leader. It has no deadline, and holds the
//! daemon's `controlMutex` meanwhile, also after its client has gone.

use super::*;
use crate::calls::Call;
use crate::state::Unlocking;
use api::Request;

impl Node {
    pub(crate) fn swarm_unlock(&mut self, cx: &mut dyn NodeContext, call: CallId, key: &str) {
        match self.unlock(call, key) {
            Ok(()) => self.start_node(cx),
            Err(error) => self.fail(cx, call, error),
        }
    }

    fn unlock(&mut self, call: CallId, key: &str) -> Result<(), ApiError> {
        let swarm = self.swarm.as_mut().ok_or_else(|| unavailable(texts::NO_SWARM))?;
        if swarm.state != LocalNodeState::Locked {
            return Err(ApiError::new(409, texts::NOT_LOCKED));
        }
        if !well_formed_key(key) {
            return Err(texts::invalid("invalid key string"));
        }
        let wanted = swarm.manager.as_ref().and_then(|p| p.unlock_key.as_deref());
        if wanted != Some(key) {
            return Err(ApiError::new(401, texts::BAD_KEY));
        }
        swarm.state = LocalNodeState::Pending;
        swarm.unlocking = Some(Unlocking { call, waiting: Vec::new() });
        Ok(())
    }

    /// Makes an init, join or leave wait for an unlock that is under way. Returns whether it did.
    pub(crate) fn waits_for_unlock(&mut self, call: CallId, request: &Request) -> bool {
        let needs_mutex = matches!(
            request,
            Request::SwarmInit(_) | Request::SwarmJoin(_) | Request::SwarmLeave { .. }
        );
        let unlocking = self.swarm.as_mut().and_then(|swarm| swarm.unlocking.as_mut());
        let Some(unlocking) = unlocking.filter(|_| needs_mutex) else { return false };
        unlocking.waiting.push((call, request.clone()));
        self.calls.insert(call, Call::Entering);
        true
    }

    /// Answers an unlock whose node is ready or has failed. Returns whether it did.
    pub(super) fn finish_unlock(&mut self, cx: &mut dyn NodeContext) -> bool {
        let swarm = self.swarm.as_mut().filter(|swarm| swarm.state != LocalNodeState::Pending);
        let Some(swarm) = swarm else { return false };
        let Some(unlocking) = swarm.unlocking.take() else { return false };
        if swarm.state == LocalNodeState::Error {
            let text = format!("swarm component could not be started: {}", swarm.error);
            self.fail(cx, unlocking.call, ApiError::new(500, text));
        } else {
            self.finish(cx, unlocking.call, Ok(Response::Done));
        }
        for (call, request) in unlocking.waiting {
            let is_cancelled = !self.has_call(call);
            self.call(cx, call, request);
            if is_cancelled {
                self.cancel(call, cx.now());
            }
        }
        true
    }
}

/// Whether a key is `SWMKEY-1-` and 43 characters of base 64.
fn well_formed_key(key: &str) -> bool {
    key.strip_prefix("SWMKEY-1-").is_some_and(|rest| {
        rest.len() == 43 && rest.bytes().all(|b| b.is_ascii_alphanumeric() || b"+/".contains(&b))
    })
}
