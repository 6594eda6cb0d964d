//! Complaints about a command line, and about a daemon that does not answer.
