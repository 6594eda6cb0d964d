//! memcached: it reads its options and listens.
//!
//! **Left out:** its commands. No client of the lab speaks to it.

use super::Server;
use super::run::{End, Run};
use crate::Step;

pub(super) fn start(
    server: &mut Server,
    run: &mut Run<'_, '_>,
    args: &[String],
) -> Result<(), End> {
    server.config = run.options(args)?;
    server.listen(run)?;
    if !server.config.get("daemon").is_empty() {
        run.cx.step(Step::Detach);
    }
    Ok(())
}
