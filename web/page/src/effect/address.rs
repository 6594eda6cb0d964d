//! What the page's address asks for when the page opens, and where a link leads.

use super::Effects;
use super::entrance::exam_beginner;
use crate::lessons::{self, own_course};
use crate::platform::{dom, frame, location};
use crate::shared::{Destination, Intent, LabCommand, Notice, Screen};
use crate::state::Action;
use crate::storage::{self, Seat, Slot, exams, tab};
use crate::teaching::building::Build;
use crate::{map, rehearsing, revision, teaching};
use api::Release;
use lesson::Lesson;
use lesson::work::{self, LESSON_LINK, LINK};
use wire::Sight;

/// Behind the page's address: a lesson's name or address.
const LESSON: &str = "?licao=";
/// A free lab's machines, as lessons write them.
const CLUSTER: &str = "?cluster=";
/// A free lab's Docker: alone, or before or behind its machines.
const DOCKER: &str = "?docker=";
/// The panes that a course's page wants of this one in its frame, then `&cluster=…` or `&licao=…`,
/// perhaps `&docker=…`, and `&from=` its origin (`web/embed.js`).
const EMBED: &str = "?embed=";

/// The beginnings of the addresses that name a lab.
const LABS: [&str; 6] = [LINK, LESSON_LINK, LESSON, CLUSTER, DOCKER, EMBED];

/// The address of a stack file to rehearse. Without one, only the screen for that opens.
const STACK: &str = "?stack=";

/// The notice for a language that the address names and `web/boot.js` did not find.
pub(super) fn unknown_language() -> Option<Notice> {
    dom::root("data-unknown-language").map(|tag| Notice::UnknownLanguage { tag })
}

/// The actions for an address that brings a stack file, or names one.
pub(super) fn stack() -> Vec<Action> {
    let Some(asked) = location::take(&[wire::rehearsing::LINK, STACK]) else {
        return Vec::new();
    };
    let then =
        match (own_part(&asked).strip_prefix(STACK), asked.strip_prefix(wire::rehearsing::LINK)) {
            (Some(""), _) | (None, None) => None,
            (Some(address), _) => {
                Some(Action::Notice(Notice::AskStack { address: address.to_owned() }))
            }
            (None, Some(packed)) => Some(match lesson::format::link::unpack(&own_part(packed)) {
                Ok(text) => Action::Rehearse(rehearsing::Action::Text(text)),
                Err(why) => Action::Notice(Notice::plain(why.to_string())),
            }),
        };
    [Action::Rehearse(rehearsing::Action::Open)].into_iter().chain(then).collect()
}

/// Chooses the page's course. Unless the address names a view, a teacher's course begins at its
/// home, and so does ours after a finished lesson.
pub(super) fn course() -> Vec<Action> {
    let damaged = own_course::choose().err().map(|_| Action::Notice(Notice::BadCourse));
    let is_plain =
        location::asked(&LABS).is_none() && Destination::of(&location::whole()).is_none();
    let is_home = is_plain && (own_course::get().is_some() || is_last_lesson_finished());
    damaged
        .into_iter()
        .chain(is_home.then_some(Action::Page(Intent::Screen(Screen::Home))))
        .collect()
}

/// Whether the address is that of an exam, as far as can be told before a course is chosen.
pub(crate) fn names_exam() -> bool {
    let address = location::whole();
    if let Some(at) = address.find(LESSON_LINK) {
        let text = work::lesson_from_link(&own_part(&address[at..]));
        return text.is_ok_and(|text| Lesson::header(&text).is_exam());
    }
    let name = address.split_once(LESSON).map(|(_, rest)| own_part(rest));
    name.is_some_and(|name| exams::is_begun(&[name.trim_end_matches(".md"), ".md"].concat()))
}

/// A lesson that came as a file has no next one to offer.
fn is_last_lesson_finished() -> bool {
    let last = storage::last_open().filter(|slot| lessons::known(slot.file()));
    last.is_some_and(|slot| storage::is_finished(&lessons::place(slot)))
}

/// The order that opens the first lab, and what follows it.
pub(super) fn asked() -> (LabCommand, Option<Action>) {
    let is_ours = own_course::get().is_none();
    let first = || is_ours.then(|| Slot::Lesson(course::ENTRANCE.to_owned()));
    let last = || LabCommand::Open(storage::last_open().or_else(first).unwrap_or_default());
    let place = match location::asked(&LABS).map(held) {
        None => Destination::of(&location::whole()),
        Some(asked) => {
            // A lesson names its own Docker, so it counts also behind `?docker=`.
            let lesson = asked.strip_prefix(DOCKER).and_then(|rest| rest.split_once("&licao="));
            let asked = lesson.map_or_else(|| asked.clone(), |(_, name)| [LESSON, name].concat());
            if let Some((order, notice)) = free_lab(&asked) {
                return (order, notice.map(Action::Notice));
            }
            let sight = Sight::of_link(&asked).map(|sight| Action::Map(map::Action::Await(sight)));
            let asked = own_part(&asked);
            match asked.strip_prefix(LESSON) {
                _ if asked.starts_with('#') => return (LabCommand::OpenWork(asked), sight),
                Some(address) if address.starts_with("https://") => {
                    let question = Notice::AskLesson { address: address.to_owned() };
                    return (last(), Some(Action::Notice(question)));
                }
                name => name.map(Destination::lesson),
            }
        }
    };
    match place {
        Some(Destination::Lab(slot)) if can_open(&slot) => (LabCommand::Open(slot), None),
        Some(Destination::FreeLab) => (LabCommand::FreeLab, None),
        other => (last(), other.map(Action::Go)),
    }
}

/// A reload returns to this tab's attempt, whichever one the lesson opens in elsewhere.
pub(super) fn in_own_attempt(first: LabCommand) -> LabCommand {
    let LabCommand::Open(lesson @ Slot::Lesson(_)) = &first else { return first };
    let own = tab::attempt(Seat::present(), lessons::place(lesson.clone()).file());
    own.map_or(first, LabCommand::Restore)
}

/// Whether a slot can be opened in this browser. A lesson that is unknown says so itself.
fn can_open(slot: &Slot) -> bool {
    matches!(slot, Slot::FirstFree | Slot::Lesson(_)) || slot.is_shape() || storage::is_kept(slot)
}

impl Effects {
    /// Whether an address means the open lab. The way back to an exam leads through its gate.
    fn is_behind_screen(&self, slot: &Slot) -> bool {
        let slot = lessons::place(slot.clone());
        slot.lasting() == self.slot() && exam_beginner(&slot).is_none()
    }

    /// Shows a place. The lab that is open is not played again for it.
    pub(super) fn go(&mut self, place: Destination) {
        let show = |screen| Action::Page(Intent::Screen(screen));
        let action = match place {
            Destination::FreeLab if storage::free_lab() == self.slot() => show(Screen::Lab),
            Destination::FreeLab => Action::labs(LabCommand::FreeLab),
            Destination::Lab(slot) if self.is_behind_screen(&slot) => show(Screen::Lab),
            Destination::Lab(slot) if can_open(&slot) => Action::labs(LabCommand::Open(slot)),
            Destination::Lab(_) => Action::Notice(Notice::NotKeptHere),
            Destination::Screen(Screen::Certificate) => Action::Page(Intent::Certificate),
            Destination::Screen(screen @ (Screen::Revision | Screen::Summary)) => {
                Action::Revise(revision::Action::Open(screen))
            }
            Destination::Screen(Screen::Builder) => {
                Action::Teach(teaching::Action::Build(Build::Open))
            }
            Destination::Screen(Screen::Rehearsal) => Action::Rehearse(rehearsing::Action::Open),
            Destination::Screen(screen) => show(screen),
        };
        self.out.push(action);
    }
}

/// The free lab that an address asks for, if it asks for one.
fn free_lab(asked: &str) -> Option<(LabCommand, Option<Notice>)> {
    let value = |key: &str| {
        let key = key.trim_start_matches('?');
        asked.strip_prefix('?')?.split('&').find_map(|part| part.strip_prefix(key))
    };
    if !asked.starts_with(CLUSTER) && !asked.starts_with(DOCKER) {
        return None;
    }
    let (shape, docker) = (value(CLUSTER).unwrap_or("1 machine"), value(DOCKER));
    Some(match docker.and_then(Release::named) {
        Some(release) => (LabCommand::FreeWith(shape.to_owned(), release), None),
        None => {
            let unknown = docker.map(|docker| Notice::UnknownDocker { docker: docker.to_owned() });
            (LabCommand::Open(Slot::Linked(shape.to_owned())), unknown)
        }
    })
}

/// The request of a page around this one, in the form of an address. Courses that name no Docker
/// were written for 20.10.
fn held(asked: String) -> String {
    let Some(wanted) = asked.strip_prefix(EMBED) else { return asked };
    let (mut lab, mut docker) = (String::new(), Release::default().name());
    for (k, part) in wanted.split('&').enumerate() {
        match part.split_once('=') {
            Some(("from", origin)) => dom::set_root(frame::FROM, origin),
            Some(("docker", name)) => docker = name,
            Some(_) | None if k == 0 => dom::set_root(frame::PANES, part),
            Some(_) | None => lab = ["?", part].concat(),
        }
    }
    if lab.starts_with(CLUSTER) { [&lab, "&docker=", docker].concat() } else { lab }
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
    fn an_address_names_machines_and_docker_in_either_order() {
        let with = |shape: &str| Some((LabCommand::FreeWith(shape.into(), Release::V20_10), None));
        assert_eq!(free_lab("?docker=20.10"), with("1 machine"));
        assert_eq!(free_lab("?docker=20.10&cluster=2 machines"), with("2 machines"));
        assert_eq!(free_lab("?cluster=2 machines&docker=20.10&fbclid=x"), with("2 machines"));
        let plain = LabCommand::Open(Slot::Linked("2 machines".into()));
        assert_eq!(free_lab("?cluster=2 machines"), Some((plain.clone(), None)));
        let unknown = Notice::UnknownDocker { docker: "25".into() };
        assert_eq!(free_lab("?cluster=2 machines&docker=25"), Some((plain, Some(unknown))));
        assert_eq!(free_lab("?licao=a&docker=29"), None);
    }

    #[test]
    fn what_other_sites_put_behind_an_address_is_left_out() {
        assert_eq!(own_part("?licao=18-overlay&fbclid=x&a=b"), "?licao=18-overlay");
        assert_eq!(own_part("?cluster=2 machines"), "?cluster=2 machines");
        let file = "?licao=https://a.b/c.md?x=1&y=2";
        assert_eq!(own_part(&[file, "&utm_source=chat"].concat()), file);
    }
}
