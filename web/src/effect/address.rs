//! Which lab the page's address asks for.

use crate::action::Keeping;
use crate::lessons;
use crate::platform::{dom, frame, storage};
use crate::state::Notice;
use lesson::work::{LESSON_LINK, LINK};

/// Behind the page's address: a lesson's name or address.
const LESSON: &str = "?licao=";
/// A free lab's machines, as lessons write them.
const CLUSTER: &str = "?cluster=";
/// The panes that a course's page wants of this one in its frame, then `&cluster=…` or `&licao=…`,
/// and `&from=` its origin (`web/embed.js`).
const EMBED: &str = "?embed=";

/// The order that opens the first lab, and the question that goes with it, if any.
pub(super) fn asked() -> (Keeping, Option<Notice>) {
    let asked = dom::take_address(&[LINK, LESSON_LINK, LESSON, CLUSTER, EMBED]);
    let asked = asked.map(|asked| own_part(&held(asked))).unwrap_or_default();
    if asked.starts_with(LINK) || asked.starts_with(LESSON_LINK) {
        return (Keeping::OpenWork(asked), None);
    }
    if let Some(shape) = asked.strip_prefix(CLUSTER) {
        return (Keeping::OpenLesson(["@", shape].concat()), None);
    }
    let first = || lessons::LIST.first().map(|lesson| lesson.file.to_owned());
    let file = |name: &str| [name.trim_end_matches(".md"), ".md"].concat();
    let last = || storage::setting("open").or_else(first).unwrap_or_default();
    match asked.strip_prefix(LESSON) {
        Some(address) if address.starts_with("https://") => {
            (Keeping::OpenLesson(last()), Some(Notice::AskLesson { address: address.to_owned() }))
        }
        name => (Keeping::OpenLesson(name.map_or_else(last, file)), None),
    }
}

/// The request of a page around this one, in the form of an address.
fn held(asked: String) -> String {
    let Some(wanted) = asked.strip_prefix(EMBED) else { return asked };
    let mut lab = String::new();
    for (k, part) in wanted.split('&').enumerate() {
        match part.strip_prefix("from=") {
            Some(origin) => dom::set_root(frame::FROM, origin),
            None if k == 0 => dom::set_root(frame::PANES, part),
            None => lab = ["?", part].concat(),
        }
    }
    lab
}

/// What other sites put behind an address that they pass on, as far as it could belong to an
/// address of a lesson.
const FOREIGN: [&str; 6] = ["fbclid=", "gclid=", "utm_", "igsh", "mc_", "ref="];

/// An address' end without what was put behind it. No name of a lesson and no cluster has an `&`.
fn own_part(asked: &str) -> String {
    let mut parts = asked.split('&');
    let first = parts.next().unwrap_or_default();
    if !first.contains("://") {
        return first.to_owned();
    }
    let own = parts.filter(|part| !FOREIGN.iter().any(|name| part.starts_with(name)));
    own.fold(first.to_owned(), |address, part| [&address, "&", part].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_other_sites_put_behind_an_address_is_left_out() {
        assert_eq!(own_part("?licao=18-overlay&fbclid=x&a=b"), "?licao=18-overlay");
        assert_eq!(own_part("?cluster=2 machines"), "?cluster=2 machines");
        let file = "?licao=https://a.b/c.md?x=1&y=2";
        assert_eq!(own_part(&[file, "&utm_source=chat"].concat()), file);
    }
}
