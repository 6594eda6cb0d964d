//! The life of a node's certificate: renewed in time, or expired (SwarmKit
//! `ca/renewer.go`, `ca/certificates.go`).
//!
//! **Left out:** the growing pauses after failed attempts. Pauses grow only after a certificate
//! came in the wrong role.

use super::*;

const MINUTE_US: u64 = 60_000_000;
/// A certificate is backdated by this time (SwarmKit `CertBackdate`).
const BACKDATE_US: u64 = 60 * MINUTE_US;

impl Node {
    /// Plans the next renewal. Its time is drawn in whole minutes, between half and four fifths of
    /// the certificate's life (`calculateRandomExpiry`).
    pub(super) fn plan_renewal(&mut self, cx: &mut dyn NodeContext) {
        let now = cx.now();
        let Some(swarm) = &mut self.swarm else { return };
        let Some(certificate) = &swarm.certificate else { return };
        let life = certificate.not_after.since_us(certificate.issued) + BACKDATE_US;
        let (low, high) = (life / MINUTE_US / 2, life / MINUTE_US * 4 / 5);
        let minutes = self.rng.stream("renewal").range(low, high.max(low + 1));
        let after_issue = (minutes * MINUTE_US).saturating_sub(BACKDATE_US);
        let at = Timestamp(certificate.issued.0 + after_issue).max(now);
        swarm.renew_at = Some(at);
        self.after(cx, at.since_us(now), Timer::Swarm(SwarmStep::RenewInTime));
    }

    /// Asks for a new certificate in the same role, unless one has come meanwhile.
    pub(super) fn renew_in_time(&mut self, cx: &mut dyn NodeContext) {
        let Some(swarm) = &mut self.swarm else { return };
        // A newer certificate has moved the time, so this alarm may be stale. On a machine that was
        // frozen the alarm rings late, and still counts.
        if swarm.renew_at.is_none_or(|at| at > cx.now()) || swarm.renewing.is_some() {
            return;
        }
        swarm.renew_at = None;
        swarm.renewing = swarm.certificate.as_ref().map(|c| c.role);
        self.ask_renewal(cx);
    }

    /// Whether its certificate has expired, so that others refuse to speak to it.
    #[must_use]
    pub fn is_expired(&self, now: Timestamp) -> bool {
        let certificate = self.swarm.as_ref().and_then(|swarm| swarm.certificate.as_ref());
        certificate.is_some_and(|certificate| certificate.not_after < now)
    }
}
