//! The places in which labs are kept, and their keys in the browser's storage.
//!
//! **Invariant:** every text is the key of one slot, and that slot gives the same text back. So
//! whatever an earlier release has stored is found again.

use lesson::{Cluster, Work};

/// Where one lab is kept.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Slot {
    /// The free lab that opens until a template has begun another one.
    #[default]
    FirstFree,
    /// A free lab that a template or a restart began, with its id.
    Free(String),
    /// A free lab that came by an address, with the machines that it names, or by a work's link.
    Linked(String),
    /// The first slot for an attempt at the lesson of this file. In an address it means the lesson.
    Lesson(String),
    /// A slot for a further attempt.
    Further { file: String, id: String },
    /// A work in a lesson that came from elsewhere, or that an earlier release kept apart.
    Beside { file: String, id: String },
}

const FREE: &str = "@livre-";
/// `lesson::format::bundle::kept_as` puts this between a course's title and a lesson's file.
const COURSE_SEPARATOR: &str = "--";

impl Slot {
    /// The slot of a key. The key of a lesson's own slot is its file, and a free lab has no file.
    pub(crate) fn from_key(key: &str) -> Self {
        if let Some(dot) = key.to_ascii_lowercase().find(".md@") {
            let (file, id) = key.split_at(dot + ".md".len());
            let (file, id) = (file.to_owned(), id["@".len()..].to_owned());
            return if id.contains('-') {
                Self::Beside { file, id }
            } else {
                Self::Further { file, id }
            };
        }
        match (key.strip_prefix(FREE), key.strip_prefix('@')) {
            (Some(id), _) => Self::Free(id.to_owned()),
            (None, Some(name)) => Self::Linked(name.to_owned()),
            (None, None) if key.is_empty() => Self::FirstFree,
            (None, None) => Self::Lesson(key.to_owned()),
        }
    }

    pub(crate) fn key(&self) -> String {
        match self {
            Self::FirstFree => String::new(),
            Self::Free(id) => [FREE, id].concat(),
            Self::Linked(name) => ["@", name].concat(),
            Self::Lesson(file) => file.clone(),
            Self::Further { file, id } | Self::Beside { file, id } => [file, "@", id].concat(),
        }
    }

    /// A slot for a work that came from elsewhere. Two labs may show the same: their seeds and
    /// instants tell them apart. Where a work does not say what it showed, its inputs count.
    pub(crate) fn beside(work: &Work) -> Self {
        let done = || serde_json::to_string(&(work.head.free, &work.inputs)).unwrap_or_default();
        let seen = if work.seen == 0 { support::fnv(done().as_bytes()) } else { work.seen };
        Self::from_key(&format!("{}@{:x}-{:x}-{seen:x}", work.lesson, work.head.seed, work.now))
    }

    /// The instant that a lesson's work had reached when [`Self::beside`] gave it this slot.
    pub(super) fn arrived_at(&self) -> Option<u64> {
        let Self::Beside { id, .. } = self else { return None };
        let [_seed, now, _seen] = id.split('-').collect::<Vec<_>>().try_into().ok()?;
        u64::from_str_radix(now, 16).ok()
    }

    /// Whether its lesson came by itself, as a link or a file, and belongs to no course.
    pub(crate) fn is_loose(&self) -> bool {
        let file = self.file();
        !file.is_empty() && !web_common::lessons::known(file) && !file.contains(COURSE_SEPARATOR)
    }

    /// Where this lab begins once more while its work cannot be read.
    pub(crate) fn second(&self) -> Self {
        Self::from_key(&(self.key() + "@novo"))
    }

    /// The file of its lesson, as a work names it: empty for a free lab.
    pub(crate) fn file(&self) -> &str {
        match self {
            Self::Lesson(file) | Self::Further { file, .. } | Self::Beside { file, .. } => file,
            Self::FirstFree | Self::Free(_) | Self::Linked(_) => "",
        }
    }

    /// Whether its name is nothing but machines, from which any browser can begin the same lab.
    /// Other names end with a Docker in brackets, or tell works apart.
    pub(crate) fn is_shape(&self) -> bool {
        matches!(self, Self::Linked(name) if !name.contains('(') && Cluster::parse(name).is_some())
    }

    pub(crate) const fn is_first(&self) -> bool {
        matches!(self, Self::Lesson(_))
    }

    /// The slot by which an address names this lab. Attempts come and go, and their lesson stays.
    pub(crate) fn lasting(&self) -> Self {
        let Self::Further { file, .. } = self else { return self.clone() };
        Self::Lesson(file.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::work::Head;

    #[test]
    fn the_keys_of_earlier_releases_name_the_same_slots() {
        let file = || "05-x.md".to_owned();
        for (key, slot, file) in [
            ("", Slot::FirstFree, ""),
            ("@livre-1f", Slot::Free("1f".into()), ""),
            ("@3 managers (29)", Slot::Linked("3 managers (29)".into()), ""),
            ("@1-2-3", Slot::Linked("1-2-3".into()), ""),
            ("05-x.md", Slot::Lesson(file()), "05-x.md"),
            ("a@b.md", Slot::Lesson("a@b.md".into()), "a@b.md"),
            ("05-x.md@novo", Slot::Further { file: file(), id: "novo".into() }, "05-x.md"),
            ("05-x.md@1-2-3", Slot::Beside { file: file(), id: "1-2-3".into() }, "05-x.md"),
        ] {
            assert_eq!(
                (&Slot::from_key(key), slot.key().as_str(), slot.file()),
                (&slot, key, file)
            );
            assert_eq!((slot.second().key(), slot.second().file()), (format!("{key}@novo"), file));
        }
    }

    #[test]
    fn a_further_attempt_is_found_under_any_name_of_a_lesson() {
        for file in ["x.md", "AULA.MD", "a@b.md", "x.en.md"] {
            let slot = Slot::Further { file: file.into(), id: "2".into() };
            assert_eq!(Slot::from_key(&slot.key()), slot);
        }
    }

    #[test]
    fn works_that_do_not_say_what_they_showed_have_places_of_their_own() {
        let free = |machines| Head { free: Some((1, machines)), ..Head::default() };
        let work = |machines| Work::new("", free(machines), Vec::new(), 0, 0);
        assert_eq!(Slot::beside(&work(2)), Slot::beside(&work(2)));
        assert_ne!(Slot::beside(&work(2)), Slot::beside(&work(3)));
    }
}
