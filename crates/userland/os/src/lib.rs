//! PLATFORM: the files, archives and options that shells, servers and the client all need.
//!
//! | module | what it is |
//! |---|---|
//! | [`files`] | a tree of files, its mounts, globs, and questions about a host's tree |
//! | [`users`] | accounts, and what a mode allows them |
//! | [`tar`], [`gzip`] | archives |
//! | [`net`] | what a program asks of the network, and what it is told |
//! | [`tls`], [`pem`] | certificates, and their files |
//! | [`date`], [`signal`] | the calendar, and the signals of Linux |
//! | [`getopt`] | the options of a command line |
//! | [`texts`] | the format of the files that hold what programs print |
//! | [`samples`] | the repositories that `git clone` and `docker build URL` find |
//!
//! **Invariant:** it runs no program, and knows no shell, no machine and no clock.

pub mod connection;
pub mod date;
pub mod files;
pub mod getopt;
pub mod github;
pub mod gzip;
pub mod net;
pub mod pem;
pub mod samples;
pub mod signal;
pub mod tar;
pub mod texts;
pub mod tls;
pub mod users;

pub use files::{Content, Errno, FileAnswer, FileAsk, FileTree, Medium, Mount, Stat, absolute};
pub use net::{HttpOutcome, HttpRequest, HttpResponse, NetAnswer, NetRequest};
