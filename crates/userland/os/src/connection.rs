//! A TCP connection that outlives its request.
//!
//! The network hands one to the client with a response. A client that gives it back with its next
//! request reaches the same container, without a look-up and without a turn of any balancer.

use api::{ContainerId, TaskId, Timestamp};

/// A proxy meets new addresses for as long as it runs.
const MAX_IN_POOL: usize = 16;

/// What a server does with a connection that is idle.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum KeepAlive {
    /// It leaves the connection open.
    #[default]
    Unlimited,
    /// It closes the connection after so many seconds; with 0, after each response.
    Seconds(u32),
    /// It leaves the connection open and probes it, so that no balancer forgets it.
    Probed,
}

/// An open connection, as its client holds it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Connection {
    /// The host as the client named it.
    pub host: String,
    /// The port that the client called.
    pub port: u16,
    /// The address that the host had.
    pub address: String,
    /// The number of the server's machine.
    pub machine: u32,
    /// The server's container.
    pub server: ContainerId,
    /// The task that a balancer chose, if the connection passes one.
    pub balanced_to: Option<TaskId>,
    /// When its first request was sent.
    pub opened: Timestamp,
    /// When the last response came.
    pub idle_since: Timestamp,
    /// The server's rule.
    pub keep_alive: KeepAlive,
    /// The client fails when the connection is lost. Any other client just makes a new one.
    pub is_session: bool,
}

impl Connection {
    /// Whether it has been idle for at least so many seconds.
    #[must_use]
    pub fn is_idle_for(&self, seconds: u32, now: Timestamp) -> bool {
        now.since_us(self.idle_since) >= u64::from(seconds) * 1_000_000
    }
}

/// A client's idle connections: the latest one to each host and port.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pool {
    idle: Vec<Connection>,
}

impl Pool {
    /// Takes the connection to a host and port out of the pool, for one request.
    pub fn take(&mut self, host: &str, port: u16) -> Option<Box<Connection>> {
        let at = self.idle.iter().position(|idle| idle.host == host && idle.port == port)?;
        Some(Box::new(self.idle.remove(at)))
    }

    /// Keeps the connection of a response, if its server left it open.
    pub fn keep(&mut self, response: &crate::HttpResponse) {
        let Some(connection) = response.connection.as_deref() else { return };
        self.take(&connection.host, connection.port);
        if self.idle.len() == MAX_IN_POOL {
            self.idle.remove(0);
        }
        self.idle.push(connection.clone());
    }
}
