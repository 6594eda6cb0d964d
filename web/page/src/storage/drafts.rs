//! The lesson that is being written, and every draft that another one has replaced.
//!
//! A draft is stored as its file name, a line end and its text. Each former draft has a key of its
//! own, so two tabs never overwrite each other's list.

use super::{Seat, device, rescued_setting, set_or_rescue_setting, set_setting, setting};

const CURRENT: &str = "draft";
/// The beginning of the names of former drafts. The time of their replacement follows.
const FORMER: &str = "former-draft";

/// A lesson's text, with the name of its file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Draft {
    pub(crate) file: String,
    pub(crate) text: String,
}

impl Draft {
    fn read(stored: &str) -> Option<Self> {
        let (file, text) = stored.split_once('\n')?;
        Some(Self { file: file.to_owned(), text: text.to_owned() })
    }

    fn stored(&self) -> String {
        [&self.file, "\n", &self.text].concat()
    }
}

/// The draft that was written last, in any tab.
pub(crate) fn current() -> Option<Draft> {
    Draft::read(&rescued_setting(CURRENT)?)
}

/// The replaced drafts, the latest first.
pub(crate) fn former() -> Vec<Draft> {
    former_names().iter().filter_map(|name| Draft::read(&setting(name)?)).collect()
}

fn former_names() -> Vec<String> {
    let mut names = Vec::<String>::new();
    for key in device::keys() {
        if let Some(name) = key.strip_prefix("enxame.").filter(|name| name.starts_with(FORMER)) {
            names.insert(names.partition_point(|other| other.as_str() > name), name.to_owned());
        }
    }
    names
}

/// Adds a draft to the former ones, unless it is blank or there already. False without room.
fn archive(draft: &Draft) -> bool {
    if draft.text.trim().is_empty() || former().iter().any(|kept| kept.text == draft.text) {
        return true;
    }
    let name = format!("{FORMER}-{}-{}", device::now_ms(), device::random());
    set_setting(&name, &draft.stored())
}

/// Stores the draft of this page.
#[derive(Default)]
pub(crate) struct Writer {
    /// The draft in the editor. A full storage may not have it.
    own: Option<Draft>,
    /// What the storage held after the last write. Anything else there is another tab's draft.
    seen: Option<String>,
}

/// The result of storing a draft.
pub(crate) struct Written {
    pub(crate) is_kept: bool,
    /// Whether [`former`] may have changed.
    pub(crate) has_replaced: bool,
    /// The replaced drafts for which the storage had no room.
    pub(crate) unkept: Vec<Draft>,
}

impl Writer {
    /// Stores a text that takes the place of the draft.
    pub(crate) fn replace(&mut self, draft: Draft) -> Written {
        let replaced = self.own.take().or_else(current).filter(|old| old.text != draft.text);
        let unkept = replaced.filter(|old| !archive(old));
        let mut written = self.edit(draft.clone());
        written.has_replaced = true;
        written.unkept.extend(unkept.filter(|old| !written.unkept.contains(old)));
        // A former draft that is open again will be archived when it is next replaced.
        for name in former_names().iter().filter(|_| written.is_kept) {
            if setting(name) == Some(draft.stored()) {
                device::remove(&Seat::default().key(name));
            }
        }
        written
    }

    /// Stores the draft after the teacher has changed it.
    pub(crate) fn edit(&mut self, draft: Draft) -> Written {
        let stored = setting(CURRENT).filter(|stored| Some(stored) != self.seen.as_ref());
        let foreign = stored.as_deref().and_then(Draft::read).filter(|it| it.text != draft.text);
        let has_replaced = foreign.is_some();
        let unkept = foreign.filter(|foreign| !archive(foreign));
        let is_kept = set_or_rescue_setting(CURRENT, &draft.stored());
        // After a failed write the other draft is still there, and is still not this page's.
        if is_kept || unkept.is_none() {
            self.seen = setting(CURRENT);
        }
        self.own = Some(draft);
        Written { is_kept, has_replaced, unkept: Vec::from_iter(unkept.filter(|_| is_kept)) }
    }
}
