//! Records which flags the commands read, with the feature `asked` only. Tests compare that with
//! the table of modelled flags ([`crate::commands`]).

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;

type Asked = BTreeSet<(&'static str, String)>;

thread_local! {
    static COMMAND: Cell<&'static str> = const { Cell::new("") };
    static ASKED: RefCell<Asked> = const { RefCell::new(Asked::new()) };
}

/// The command whose function runs now, or none.
pub(crate) fn running(path: &'static str) {
    COMMAND.set(path);
}

pub(crate) fn note(long: &str) {
    let path = COMMAND.get();
    if !path.is_empty() {
        ASKED.with_borrow_mut(|asked| asked.insert((path, format!("--{long}"))));
    }
}

/// Commands with their flags (`--replicas`) looked at in this thread since last asked.
#[must_use]
pub fn take() -> Asked {
    ASKED.take()
}
