//! Texts.

use super::{Dialect, Subject};

pub(super) const SUBJECT: Subject = Subject {
    setup: &[],
    dialects: &[Dialect {
        path: "/root/text",
        line: "cat text",
        sound: &["a"],
        crumbs: &["("],
        hostile: &[["", "(", "1", ")", ""]],
    }],
};
