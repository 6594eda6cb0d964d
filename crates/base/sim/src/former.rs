//! What the first release of the lab would have called things.
//!
//! Works of form 1 hold ids and generated names as people typed them then. They follow from the
//! seed, in the order in which that release drew them: so each draw of a name is made once more
//! from streams of its own, and both answers are noted side by side.
//!
//! **Invariant:** a draw that the first release did not make goes through
//! [`Streams::stream`](crate::Streams::stream), and leaves these streams where they are.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::Stream;

/// The first release may have drawn so many names more by the time that one of them was typed.
const AHEAD: usize = 64;

/// No duration has changed since the first release. The test `pace` in the crate `harness` fails
/// when one does, and asks for `false` here.
const FIRST_PACE: bool = true;

/// Whether every duration in the lab is that of the first release. If not, the inputs of format 1
/// wait until earlier commands have ended.
#[must_use]
pub fn first_pace() -> bool {
    FIRST_PACE && !crate::is_altered()
}

/// The use of a drawn name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Use {
    /// People see and type it.
    Shown,
    /// An id that nobody types.
    Hidden,
    /// People type it, and the stream also draws names of other lengths.
    Token,
}

/// The streams as they would be, and what they have given.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Former(BTreeMap<String, Names>);

/// Names of one stream, in the order of their draws.
#[derive(Clone, Debug, PartialEq)]
struct Names {
    stream: Stream,
    then: Vec<String>,
    /// Today's, and whether people see them.
    now: Vec<(String, bool)>,
}

impl Former {
    /// Makes a draw once more.
    pub(crate) fn note(
        &mut self,
        new: impl FnOnce() -> Stream,
        name: &str,
        draw: impl Fn(&mut Stream) -> String,
        now: String,
        what: Use,
    ) {
        let names = self.0.entry(name.to_owned()).or_insert_with(|| {
            let (then, now) = (Vec::new(), Vec::new());
            Names { stream: new(), then, now }
        });
        names.now.push((now, what != Use::Hidden));
        let ahead = if what == Use::Token { 0 } else { AHEAD };
        while names.then.len() < names.now.len() + ahead {
            names.then.push(draw(&mut names.stream));
        }
    }

    /// See [`Streams::present_name`](crate::Streams::present_name). If this release has made more
    /// or fewer things than the first one, all later names are shifted against their draws. The
    /// shift is the one that also fits the names `told` before and those typed `next`.
    pub(crate) fn present(
        &self,
        typed: &str,
        told: &BTreeMap<String, String>,
        next: &[String],
        exists: &dyn Fn(&str) -> bool,
    ) -> Option<&str> {
        self.0.values().find_map(|names| {
            let place = |typed: &str| names.then.iter().position(|then| then.starts_with(typed));
            let at = place(typed)?;
            let now = |at: usize| names.now.get(at).map(|(now, _)| now.as_str());
            let is_there =
                |at: usize| names.now.get(at).is_some_and(|(now, shown)| *shown && exists(now));
            if now(at) == names.then.get(at).map(String::as_str) && is_there(at) {
                return now(at);
            }
            let next: Vec<usize> = next.iter().filter_map(|typed| place(typed)).collect();
            let told = told.iter().filter_map(|(typed, name)| {
                Some((place(typed)?, names.now.iter().position(|(now, _)| now == name)?))
            });
            let told: Vec<(usize, usize)> = told.collect();
            let fits = |to: &usize| {
                let moved = next.iter().filter_map(|next| (next + to).checked_sub(at));
                let fitting = moved.filter(|at| is_there(*at)).count();
                let alike = told.iter().filter(|(then, now)| then + to == now + at).count();
                // Without a reason to the contrary nothing has moved.
                (fitting + 3 * alike + usize::from(*to == at), Reverse(to.abs_diff(at)))
            };
            let found = (0..names.now.len()).filter(|to| is_there(*to)).max_by_key(fits);
            now(found.unwrap_or(at))
        })
    }
}
