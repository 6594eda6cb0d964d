//! What the authority does by itself: it signs what nodes ask for, and brings a new root in.
//!
//! | | |
//! |---|---|
//! | runs on | the leader, after each change of a node; every 3 s while a new root comes in |
//! | writes | where nodes' certificates stand; the cluster's root and tokens |
//! | SwarmKit | `ca/server.go` (`evaluateAndSignNodeCert`), `ca/reconciler.go` |

use super::reroot;
use crate::orchestrator::after;
use crate::store::{Draft, StoreEvent};
use crate::{Store, Trace};
use api::{Issuance, NodeId, Object, Timestamp};

/// Pause between two looks at who has a certificate of the new root
/// (`defaultRootReconciliationInterval`).
const RECONCILE_US: u64 = 3_000_000;
/// Nodes told at once to ask for a new certificate (`IssuanceStateRotateMaxBatchSize`).
const BATCH: usize = 30;

/// Certificates to be signed, and the change of the root.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Authority {
    /// The nodes whose certificates wait to be signed, with one entry for each event, because
    /// SwarmKit signs once for each event too.
    to_sign: Vec<NodeId>,
    due: Option<Timestamp>,
}

impl Authority {
    pub(crate) fn elected(store: &Store, now: Timestamp) -> Self {
        let waits = store.nodes().filter(|node| waits(node.certificate));
        let to_sign = waits.map(|node| node.id).collect();
        let rotates = store.cluster().is_some_and(|cluster| cluster.root_rotation.is_some());
        Self { to_sign, due: rotates.then_some(now) }
    }

    pub(crate) fn on_event(&mut self, event: &StoreEvent, now: Timestamp) {
        if let Some(node) = event.node()
            && !event.is_removal()
            && waits(node.certificate)
        {
            self.to_sign.push(node.id);
        }
        if let StoreEvent::Updated { old: Object::Cluster(old), new: Object::Cluster(new) } = event
            && old.root_rotation != new.root_rotation
        {
            self.due = new.root_rotation.is_some().then_some(now);
        }
    }

    pub(crate) fn next_wakeup(&self) -> Option<Timestamp> {
        self.due
    }

    pub(crate) fn run(&mut self, draft: &mut Draft<'_>) {
        for node in std::mem::take(&mut self.to_sign) {
            draft.update_node(node, |node| node.certificate = Issuance::Issued);
        }
        if self.due.is_some_and(|due| due <= draft.now) {
            self.due = self.reconcile(draft).then(|| after(draft.now, RECONCILE_US));
        }
    }

    /// Tells nodes to ask for a certificate of the new root, or, once all have one, puts it in
    /// the old one's place; false: nothing is left to do.
    fn reconcile(&mut self, draft: &mut Draft<'_>) -> bool {
        let Some(cluster) = draft.cluster().cloned() else { return false };
        let Some(root) = cluster.root_rotation.as_deref().copied() else { return false };
        let behind: Vec<(NodeId, Issuance)> = draft
            .nodes()
            .filter(|node| {
                let tls = node.description.as_ref().and_then(|about| about.tls.as_ref());
                tls.is_none_or(|tls| tls.issuer != root.point)
            })
            .map(|node| (node.id, node.certificate))
            .collect();
        if behind.is_empty() {
            draft.update_cluster(|cluster| {
                cluster.ca_root = root;
                cluster.worker_token = reroot(&cluster.worker_token, root);
                cluster.manager_token = reroot(&cluster.manager_token, root);
                cluster.root_rotation = None;
            });
            draft.why(Trace::RootRotated);
            return false;
        }
        let untold = behind.into_iter().filter(|(_, state)| *state == Issuance::Issued);
        for (node, _) in untold.take(BATCH) {
            draft.update_node(node, |node| node.certificate = Issuance::Rotate);
        }
        true
    }
}

fn waits(certificate: Issuance) -> bool {
    matches!(certificate, Issuance::Pending | Issuance::Renew)
}
