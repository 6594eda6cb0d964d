//! Docker Hub's limit on pulls. It counts the manifests that are downloaded, so a check of an image
//! that a machine has already is free (Docker's docs, "Docker Hub pull usage and limits").
//!
//! **Left out:** paid accounts and publishers without a limit, machines behind one address, and the
//! headers that tell what is left.

use super::hub::limit;
use api::{Release, Timestamp};

/// An engine's wish for a manifest that it does not have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Download {
    /// The user whose login comes with it.
    pub user: Option<String>,
    /// An earlier question of that engine fetches the same manifest, so this one is not counted.
    pub is_shared: bool,
}

/// Whose pull it is.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Puller {
    /// The number of a machine stands for its public address.
    Machine(u32),
    User(String),
}

/// The pulls that still count.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pulls(Vec<(Puller, Timestamp)>);

impl Pulls {
    /// Counts a machine's download, unless it is one too many. Tells whether it may go on.
    pub fn admit(
        &mut self,
        release: Release,
        machine: u32,
        wish: Download,
        now: Timestamp,
    ) -> bool {
        let Some(limit) = limit(release) else { return true };
        let (puller, most) = match wish.user {
            Some(user) => (Puller::User(user), limit.logged_in),
            None => (Puller::Machine(machine), limit.anonymous),
        };
        self.0.retain(|(_, at)| now.0 < at.0 + limit.hours * 3_600_000_000);
        let has_room = self.0.iter().filter(|(own, _)| *own == puller).count() < most;
        if has_room && !wish.is_shared {
            self.0.push((puller, now));
        }
        has_room
    }
}
