//! The daemon's own words (moby `daemon/cluster/errors.go`, `cluster.go`, `swarm.go`).

use api::dispatch::Certificate;
use api::{ApiError, Code, ErrorKind, Noun, Release, Timestamp};
use os::date::Civil;

/// A manager of 29 looks among the cluster's volumes for one that its engine lacks, and says in
/// other words that it is not there either. Any other error stays as it is.
pub(crate) fn no_cluster_volume(release: Release, error: ApiError) -> ApiError {
    let Some(ErrorKind::NotFound { noun: Noun::Volume, name }) = error.kind.as_deref() else {
        return error;
    };
    ApiError::of(404, ErrorKind::NoClusterVolume { name: name.clone() }, release)
}

/// The machine is in no swarm (503).
pub(crate) const NO_SWARM: &str = "This node is not a swarm manager. Use \"docker swarm init\" or \
\"docker swarm join\" to connect this node to swarm and try again.";
/// The node is a worker (503).
pub(crate) const WORKER: &str = "This node is not a swarm manager. Worker nodes can't be used to \
view or modify cluster state. Please run this command on a manager node or promote the current \
node to a manager.";
/// The node's manager cannot talk to anyone yet (503).
pub(crate) const PREPARING: &str = "This node is not a swarm manager. Manager is being prepared \
or has trouble connecting to the cluster.";
/// Autolock is on, and the key was not given since the daemon started (503).
pub(crate) const LOCKED: &str = "Swarm is encrypted and needs to be unlocked before it can be \
used. Please use \"docker swarm unlock\" to unlock it.";
/// A locked node is told to leave.
pub(crate) const LEAVE_LOCKED: &str = "Swarm is encrypted and locked. Please unlock it first or \
    use `--force` to ignore this message.";
/// A machine in no swarm is told to leave, or asked for the unlock key.
pub(crate) const NOT_PART: &str = "This node is not part of a swarm";
/// A machine that is in a swarm is told to init or join.
pub(crate) const ALREADY_PART: &str = "This node is already part of a swarm. Use \"docker swarm \
leave\" to leave this swarm and join another one.";
/// A join takes longer than 20 s.
pub(crate) const JOIN_TIMEOUT: &str = "Timeout was reached before node joined. The attempt to \
join the swarm will continue in the background. Use the \"docker info\" command to see the current \
swarm status of your node.";
/// The manager has had no leader for more than ten ticks.
pub(crate) const NO_LEADER: &str = "The swarm does not have a leader. It's possible that too few \
managers are online. Make sure more than half of the managers are online.";
/// An unlock has the wrong key.
pub(crate) const BAD_KEY: &str = "swarm could not be unlocked: invalid key provided";
/// An unlock meets a swarm that is not locked.
pub(crate) const NOT_LOCKED: &str = "swarm is not locked";

/// A manager's key does not open its raft log.
pub(crate) const UNDECRYPTABLE: &str = "manager stopped: can't initialize raft node: failed to \
decrypt WAL: no decryption key for record encrypted with SECRETBOX_SALSA20_POLY1305";
/// The only manager has made a new root certificate, whose swarm is not in its log.
pub(crate) const NO_CLUSTER: &str = "manager stopped: unable to get current cluster";
/// A node has made a new root certificate, and tries to join its old managers with it.
pub(crate) const UNKNOWN_AUTHORITY: &str = "manager stopped: can't initialize raft node: rpc \
error: code = Unavailable desc = connection error: desc = \"transport: authentication handshake \
failed: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly \
because of \\\"x509: ECDSA verification failure\\\" while trying to verify candidate authority \
certificate \\\"swarm-ca\\\")\"";

/// 503 with a text.
pub(crate) fn unavailable(text: impl Into<api::Complaint>) -> ApiError {
    ApiError::new(503, text)
}

/// 400 with a text.
pub(crate) fn invalid(text: impl Into<api::Complaint>) -> ApiError {
    ApiError::new(400, text)
}

/// The error of a node that cannot start because its certificate has expired (SwarmKit
/// `ca/certificates.go`, `validateChain`).
pub(crate) fn expired(certificate: &Certificate, now: Timestamp) -> String {
    let date = |at| Civil::at(at).format("%a, %d %b %Y %H:%M:%S UTC");
    format!(
        "error while loading TLS certificate in \
         /var/lib/docker/swarm/certificates/swarm-node.crt: certificate (1 - {}) not valid after \
         {}, and it is currently {}: x509: certificate has expired or is not yet valid",
        certificate.node,
        date(certificate.not_after),
        date(now)
    )
}

/// dockerd's last words when its raft lacks entries that it has acknowledged.
pub(crate) fn lost_entries(commit: u64, last: u64) -> String {
    format!(
        "level=panic msg=\"tocommit({commit}) is out of range [lastIndex({last})]. Was the raft \
         log corrupted, truncated, or lost?\" module=raft"
    )
}

/// A swarm whose authority has no key refuses every change of its settings.
pub(crate) fn no_ca_key() -> ApiError {
    let text = "there must be at least one valid, reachable external CA corresponding to the \
                current CA certificate";
    ApiError::rpc(Code::InvalidArgument, text)
}

/// The control API did not answer within 20 s.
pub(crate) fn deadline() -> ApiError {
    ApiError::rpc(Code::DeadlineExceeded, "context deadline exceeded")
}

/// The daemon calls a manager that it has stopped.
pub(crate) fn connection_closing() -> ApiError {
    ApiError::new(500, "rpc error: code = Canceled desc = grpc: the client connection is closing")
}

/// A connection to another daemon could not be made.
pub(crate) fn cannot_dial(release: Release, addr: &str, why: &str) -> ApiError {
    let text = format!(
        "connection error: desc = \"transport: Error while dialing{} dial tcp {addr}: connect: \
         {why}\"",
        release.pick("", ":")
    );
    ApiError::rpc(Code::Unavailable, text)
}

/// Raft knows of no leader.
pub(crate) fn no_leader() -> ApiError {
    ApiError::rpc(Code::Unknown, NO_LEADER)
}

/// A proposal was under way when leadership was lost.
pub(crate) fn lost_leadership() -> ApiError {
    ApiError::rpc(Code::Unknown, "raft: failed to process the request: node lost leader status")
}

/// What `swarm leave` without force says on an active manager (moby `daemon/cluster/swarm.go`,
/// `Leave`). `managers` counts the reachable managers, this one included, and the unreachable ones;
/// it is `None` if no leader answered.
pub(crate) fn leave_warning(managers: Option<(usize, usize)>) -> ApiError {
    match managers {
        Some((1, 0)) => leave_refused(
            "Removing the last manager erases all current state of the swarm. Use `--force` to \
             ignore this message. ",
        ),
        Some((reachable, unreachable)) if reachable < unreachable + 3 => {
            let (left, all) = (reachable.saturating_sub(1), reachable + unreachable);
            leave_refused(&format!(
                "Removing this node leaves {left} managers out of {all}. Without a Raft quorum \
                 your swarm will be inaccessible. {RESTORE}"
            ))
        }
        Some(_) | None => leave_refused(RESTORE),
    }
}

/// Like [`leave_warning`], for a manager that takes no part in raft.
pub(crate) fn leave_warning_inactive() -> ApiError {
    leave_refused(&format!("Doing so may lose the consensus of your cluster. {RESTORE}"))
}

const RESTORE: &str = "The only way to restore a swarm that has lost consensus is to \
reinitialize it with `--force-new-cluster`. Use `--force` to suppress this message.";

fn leave_refused(why: &str) -> ApiError {
    unavailable(format!(
        "You are attempting to leave the swarm on a node that is participating as a manager. {why}"
    ))
}

/// The warning when a registry does not tell an image's digest.
pub(crate) fn digest_warning(image: &str) -> String {
    format!(
        "image {image} could not be accessed on a registry to record\nits digest. Each node will \
         access {image} independently,\npossibly leading to different nodes running different\n\
         versions of the image.\n"
    )
}
