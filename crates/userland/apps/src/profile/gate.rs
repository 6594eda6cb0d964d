//! What a server must get past before it starts: the facts of its row, in their order.

use super::condition::numbers;
use super::{Fact, Profile, SecondWriter, access};
use crate::program::{Cx, Program, write};
use crate::{Input, Step};
use api::{ApiVersion, Request};
use os::{Errno, FileAnswer, FileAsk};

/// How long a server takes to find out that it cannot start, microseconds.
const FAILS_AFTER_US: u64 = 500_000;

/// The pause between two tries for a lock.
const RETRY_US: u64 = 1_000_000;

/// How far a program has come with its start.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Gate {
    /// `passed` facts are checked; `tries` counts the attempts to take the next lock.
    At { passed: u32, tries: u32 },
    /// It ends with these words when its timer rings.
    Failing(String),
    /// It runs. `stamp` has the path and the text of a [`Fact::Stamp`] that is not written yet.
    Open { refuses_ipv6: bool, stamp: Option<(String, String)> },
}

/// What one fact makes of a start.
enum Outcome {
    Passes,
    Waits,
    Ends(String),
}

impl Gate {
    pub(crate) const NEW: Self = Self::At { passed: 0, tries: 0 };

    /// Gives a program its input, once it is past its row.
    pub(crate) fn resume(&mut self, program: &mut dyn Program, cx: &mut Cx<'_>, input: Input) {
        match self {
            Self::Open { stamp, .. } => {
                program.resume(cx, input);
                // A server that fails before it listens has not touched the data.
                if let Some((path, text)) = stamp.take_if(|_| !program.ports().is_empty()) {
                    write(cx.files, &path, &text);
                }
            }
            Self::Failing(words) if matches!(input, Input::Timer) => cx.fail(1, words),
            Self::Failing(_) => {}
            Self::At { .. } => match program.profile(cx) {
                Some((profile, version)) => self.go_on(profile, &version, program, cx, input),
                None => {
                    *self = Self::Open { refuses_ipv6: false, stamp: None };
                    program.resume(cx, input);
                }
            },
        }
    }

    fn go_on(
        &mut self,
        profile: &Profile,
        version: &str,
        program: &mut dyn Program,
        cx: &mut Cx<'_>,
        mut input: Input,
    ) {
        let Self::At { passed, tries } = self else { return };
        let facts = profile.facts(cx.situation(version));
        let stamp = profile.stamp(cx.situation(version));
        for fact in facts.iter().skip(*passed as usize) {
            match judge(fact, cx, version, std::mem::replace(&mut input, Input::Start), tries) {
                Outcome::Passes => *passed += 1,
                Outcome::Waits => return,
                Outcome::Ends(words) => {
                    let made = stamp.and_then(|path| cx.read(&path)).unwrap_or_default();
                    *self = Self::Failing(with_versions(&words, version, made.trim()) + "\n");
                    return cx.sleep(FAILS_AFTER_US);
                }
            }
        }
        let refuses_ipv6 = facts.iter().any(|fact| matches!(fact, Fact::Ipv6(false)));
        *self =
            Self::Open { refuses_ipv6, stamp: stamp.map(|path| (path, format!("{version}\n"))) };
        self.resume(program, cx, Input::Start);
    }
}

fn with_versions(words: &str, version: &str, made: &str) -> String {
    let id = |version| {
        let [major, minor, patch] = numbers(version);
        format!("{major}{minor:02}{patch:02}")
    };
    let words = words.replace("{v}", version).replace("{id}", &id(version));
    words.replace("{made}", made).replace("{made-id}", &id(made))
}

/// Looks at one fact. `input` is [`Input::Start`], or what has come since the fact began to wait.
fn judge(fact: &Fact, cx: &mut Cx<'_>, version: &str, input: Input, tries: &mut u32) -> Outcome {
    let at = cx.situation(version);
    match (fact, input) {
        (Fact::Refuses(says), _) => Outcome::Ends((*says).to_owned()),
        (Fact::Needs(capabilities, says), _) if at.is_root_without(capabilities) => {
            Outcome::Ends((*says).to_owned())
        }
        (Fact::Owns { folder, says }, _) if at.is_foreign(&at.place_of(*folder)) => {
            Outcome::Ends(says.replace("{folder}", &at.place_of(*folder)))
        }
        (Fact::Writes { folder, says }, _) => {
            let folder = at.place_of(*folder);
            match prepare_folder(cx, &folder) {
                Ok(()) => Outcome::Passes,
                Err(why) => Outcome::Ends(access::worded(says, why).replace("{folder}", &folder)),
            }
        }
        (Fact::KeepsKey { key, file, text, says }, _) => match (at.read(file), at.value(*key)) {
            (Some(kept), key) if key.is_empty() || kept.contains(&format!("{key:?}")) => {
                Outcome::Passes
            }
            (Some(_), _) => Outcome::Ends((*says).to_owned()),
            (None, key) => {
                let drawn = crate::made_up(&cx.place.hostname).short();
                let key = if key.is_empty() { drawn } else { key };
                write(cx.files, file, &text.replace("{key}", &format!("{key:?}")));
                Outcome::Passes
            }
        },
        (Fact::OneWriter(folder, _), Input::Start | Input::Timer) => {
            let (ask, number) = (FileAsk::Lock(at.place_of(*folder)), cx.number());
            cx.step(Step::File(number, ask, cx.user()));
            Outcome::Waits
        }
        (Fact::OneWriter(..), Input::File(_, FileAnswer::Done)) => Outcome::Passes,
        (Fact::OneWriter(folder, SecondWriter::Damages), Input::File(..)) => {
            cx.complain(api::note!("note.profile.damage", folder = at.place_of(*folder)));
            Outcome::Passes
        }
        (Fact::OneWriter(folder, SecondWriter::Locked { says, tries: most }), Input::File(..)) => {
            let words = says.replace("{folder}", &at.place_of(*folder));
            *tries += 1;
            if *tries >= *most {
                return Outcome::Ends(words);
            }
            cx.err(words + "\n");
            cx.sleep(RETRY_US);
            Outcome::Waits
        }
        (Fact::Speaks { api, is_pinned, .. }, Input::Start) => {
            let chosen = ApiVersion::parse(cx.env(ApiVersion::VARIABLE));
            let spoken = if *is_pinned { *api } else { chosen.unwrap_or(*api) };
            let number = cx.number();
            cx.step(Step::Docker(number, Some(spoken), Box::new(Request::Version)));
            Outcome::Waits
        }
        (Fact::Speaks { says, ends, .. }, Input::Docker(_, answer)) => {
            match answer.err().map(|refusal| says.replace("{why}", &refusal.message)) {
                Some(words) if *ends => return Outcome::Ends(words),
                Some(words) => cx.err(words + "\n"),
                None => {}
            }
            Outcome::Passes
        }
        (Fact::OneWriter(..) | Fact::Speaks { .. }, _) => Outcome::Waits,
        _ => Outcome::Passes,
    }
}

/// Checks that the server may write in a folder, and makes a missing one for its user.
fn prepare_folder(cx: &mut Cx<'_>, folder: &str) -> Result<(), Errno> {
    cx.may_write(folder)?;
    // A file in the folder's way is left to the server's model, which has the words for it.
    if !cx.files.exists(folder) && cx.files.mkdir_all(folder, cx.now).is_ok() {
        cx.files.set_owner(folder, cx.ids(), cx.now)?;
    }
    Ok(())
}
