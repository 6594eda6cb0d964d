//! The certificate authority: join tokens, certificates, the list of certificates refused.
//!
//! | | |
//! |---|---|
//! | runs on | the leader |
//! | writes | node objects of joiners, where certificates stand, the root that comes in |
//! | SwarmKit | `ca/server.go`, `ca/config.go`, `ca/reconciler.go` |
//!
//! **Left out:** keys and signatures. A certificate is its claims, a root is its digest.

mod authority;

pub(crate) use authority::Authority;

use crate::store::Draft;
use crate::{Members, RaftRequest, Store, Trace};
use api::dispatch::Certificate;
use api::{
    ApiError, Availability, Cluster, Code, Issuance, JoinRequest, JoinResponse, Meta, Node, NodeId,
    NodeRole, NodeSpec, NodeStatus, RootCa, Timestamp, to_base36,
};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use sim::Streams;

/// Digits of the root's digest in a token.
const DIGEST_DIGITS: usize = 50;
/// Digits of the secret in a token.
const SECRET_DIGITS: usize = 25;

/// A new root certificate.
pub(crate) fn new_root(rng: &mut Streams) -> RootCa {
    let mut root = RootCa::default();
    root.digest.0 = secret(DIGEST_DIGITS, rng);
    for coordinate in &mut root.point {
        rng.stream("ca-key").fill(&mut coordinate.0);
    }
    root
}

/// `SWMTKN-1-<root>-<secret>` with a new secret.
pub(crate) fn new_token(root: RootCa, rng: &mut Streams) -> String {
    token(root, &digits(&secret::<16>(SECRET_DIGITS, rng), SECRET_DIGITS))
}

/// The same secret under another root.
pub(crate) fn reroot(old: &str, root: RootCa) -> String {
    token(root, old.rsplit('-').next().unwrap_or(""))
}

/// Random bytes that a token shows in so many digits.
fn secret<const BYTES: usize>(width: usize, rng: &mut Streams) -> [u8; BYTES] {
    let draw = |stream: &mut sim::Stream| {
        let mut bytes = [0; BYTES];
        stream.fill(&mut bytes);
        bytes
    };
    rng.name("ca", sim::Use::Token, draw, |bytes| digits(bytes, width))
}

fn token(root: RootCa, secret: &str) -> String {
    format!("SWMTKN-1-{}-{secret}", digits(&root.digest.0, DIGEST_DIGITS))
}

fn digits(bytes: &[u8], width: usize) -> String {
    to_base36(bytes, width).into_iter().map(char::from).collect()
}

/// `SWMKEY-1-` and 32 random bytes in unpadded base64.
pub(crate) fn new_unlock_key(rng: &mut Streams) -> String {
    let draw = |stream: &mut sim::Stream| {
        let mut bytes = [0; 32];
        stream.fill(&mut bytes);
        format!("SWMKEY-1-{}", STANDARD_NO_PAD.encode(bytes))
    };
    rng.name("ca", sim::Use::Token, draw, Clone::clone)
}

/// The outcome of a joiner's call.
pub(crate) enum Outcome {
    /// Answered at once.
    Now(Result<JoinResponse, ApiError>),
    /// The draft holds what has to be committed first.
    Committed(JoinResponse),
    /// Raft has to take it in; whoever does that answers.
    Raft(RaftRequest),
}

/// Answers a call that needs no transaction; `None`: it needs one.
pub(crate) fn read(
    call: u64,
    request: &JoinRequest,
    store: &Store,
    members: &Members,
) -> Option<Outcome> {
    match request {
        JoinRequest::Health => Some(Outcome::Now(Ok(JoinResponse::Healthy))),
        JoinRequest::IssueCertificate { .. } => None,
        JoinRequest::RenewCertificate { node } => {
            may_renew(*node, store).err().map(|error| Outcome::Now(Err(error)))
        }
        JoinRequest::JoinRaft { node, addr } => Some(join_raft(call, *node, addr, store, members)),
    }
}

/// Issues the certificate of a new node and makes its node object.
pub(crate) fn issue(draft: &mut Draft<'_>, token: &str, availability: Availability) -> Outcome {
    let Some(cluster) = draft.cluster().cloned() else {
        return Outcome::Now(Err(ApiError::rpc(Code::Aborted, "CA signer is stopped")));
    };
    let role = if token == cluster.worker_token {
        NodeRole::Worker
    } else if token == cluster.manager_token {
        NodeRole::Manager
    } else {
        return Outcome::Now(Err(ApiError::rpc(
            Code::InvalidArgument,
            "A valid join token is necessary to join this cluster",
        )));
    };
    let id = NodeId::from_random(draft.id_bytes());
    draft.create_node(Node {
        id,
        meta: Meta::default(),
        spec: NodeSpec { desired_role: role, availability, ..NodeSpec::default() },
        description: None,
        status: NodeStatus::default(),
        manager_status: None,
        role,
        certificate: Issuance::Pending,
        attachments: Vec::new(),
    });
    draft.why(Trace::Certificate { node: id, role });
    Outcome::Committed(JoinResponse::Certificate(certificate(draft, &cluster, id, role)))
}

fn certificate(draft: &Draft<'_>, cluster: &Cluster, node: NodeId, role: NodeRole) -> Certificate {
    let (issued, not_after) = (draft.now, end_of_life(draft, draft.now));
    let tls = Box::new(cluster.tls());
    Certificate { node, role, swarm: cluster.id, tls, issued, not_after }
}

/// When a certificate issued now ends.
pub(crate) fn end_of_life(store: &Store, now: Timestamp) -> Timestamp {
    let ns = store.cluster().map_or(0, |cluster| cluster.spec.node_cert_expiry_ns);
    Timestamp(now.0.saturating_add(u64::try_from(ns / 1000).unwrap_or(0)))
}

fn may_renew(node: NodeId, store: &Store) -> Result<(), ApiError> {
    let Some(cluster) = store.cluster() else {
        return Err(ApiError::rpc(Code::Aborted, "CA signer is stopped"));
    };
    if cluster.blacklisted_certificates.contains_key(&node) {
        return Err(removed(node));
    }
    match store.node(node) {
        Some(_) => Ok(()),
        None => Err(ApiError::rpc(Code::NotFound, format!("node {node} not found"))),
    }
}

/// Issues a node's next certificate, in the role that it has at this moment.
pub(crate) fn renew(draft: &mut Draft<'_>, node: NodeId) -> Outcome {
    if let Err(error) = may_renew(node, draft) {
        return Outcome::Now(Err(error));
    }
    let (Some(cluster), Some(object)) = (draft.cluster().cloned(), draft.node(node).cloned())
    else {
        return Outcome::Now(Err(removed(node)));
    };
    draft.update_node(node, |node| node.certificate = Issuance::Renew);
    Outcome::Committed(JoinResponse::Certificate(certificate(draft, &cluster, node, object.role)))
}

/// A removed node's certificate is refused (SwarmKit `ca/auth.go`).
pub(crate) fn removed(node: NodeId) -> ApiError {
    ApiError::rpc(
        Code::PermissionDenied,
        format!("Permission denied: remote certificate with CN {node} is blacklisted"),
    )
}

fn join_raft(call: u64, node: NodeId, addr: &str, store: &Store, members: &Members) -> Outcome {
    let refuse = |code, text: String| Outcome::Now(Err(ApiError::rpc(code, text)));
    if members.leader != Some(members.me) {
        let text = "raft: failed to process the request: node lost leader status";
        return refuse(Code::FailedPrecondition, text.to_owned());
    }
    let valid = addr
        .rsplit_once(':')
        .is_some_and(|(host, port)| !host.is_empty() && port.parse::<u16>().is_ok());
    if !valid {
        return refuse(
            Code::InvalidArgument,
            format!("invalid address {addr} in raft join request"),
        );
    }
    match store.node(node) {
        Some(object) if object.role == NodeRole::Manager => {
            Outcome::Raft(RaftRequest::AddMember { call, node, addr: addr.to_owned() })
        }
        Some(_) => refuse(
            Code::PermissionDenied,
            "Permission denied: unauthorized peer role: rpc error: code = PermissionDenied \
             desc = Permission denied: remote certificate not authorized"
                .to_owned(),
        ),
        None => Outcome::Now(Err(removed(node))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tokens_have_fixed_widths_and_share_the_root() {
        let mut rng = Streams::new(1);
        let root = new_root(&mut rng);
        let worker = new_token(root, &mut rng);
        let manager = new_token(root, &mut rng);
        assert_eq!(worker.len(), "SWMTKN-1-".len() + 50 + 1 + 25);
        assert_eq!(worker[..60], manager[..60]);
        assert_ne!(worker, manager);
        let moved = reroot(&worker, new_root(&mut rng));
        assert_eq!(moved[60..], worker[60..]);
        assert_ne!(moved[..60], worker[..60]);
    }
}
