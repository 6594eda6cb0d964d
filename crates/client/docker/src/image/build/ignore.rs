//! `.dockerignore`: which files stay out of a build's context (moby `builder/dockerignore`,
//! `pkg/fileutils`).
//!
//! **Left out:** `**` within a name is taken as `*`; a backslash protects nothing.

use api::Complaint;
use os::files::{Entry, matches, parts};

/// Bytes of patterns times bytes of paths. Each path is tried with each pattern.
const MAX_WORK: usize = 100_000_000;
/// What a pattern or a path weighs beside its bytes.
const WEIGHT: usize = 8;

/// A line of the file.
struct Pattern<'t> {
    parts: Vec<&'t str>,
    /// It begins with `!`: what it means is sent.
    exception: bool,
}

impl Pattern<'_> {
    /// Whether it means a path, or the folder as deep as itself that the path is in.
    fn means(&self, path: &[&str]) -> bool {
        // for each length: whether so many names of the path fit the parts so far
        let mut fits: Vec<bool> = (0..=path.len()).map(|len| len == 0).collect();
        for (at, part) in self.parts.iter().enumerate() {
            let (mut before, mut any) = (false, false);
            for (fit, name) in fits.iter_mut().zip([""].iter().chain(path)) {
                let was = *fit;
                *fit = match *part {
                    "**" => any || (was && at + 1 < self.parts.len()),
                    part => before && matches(part, name),
                };
                (before, any) = (was, any || was);
            }
        }
        [path.len(), self.parts.len()].iter().any(|len| fits.get(*len) == Some(&true))
    }
}

/// The patterns of a `.dockerignore`.
pub(super) struct Ignore<'t> {
    patterns: Vec<Pattern<'t>>,
    weight: usize,
    /// Each hidden folder is entered, for any exception.
    thorough: bool,
}

impl<'t> Ignore<'t> {
    pub(super) fn read(text: &'t str) -> Result<Self, Complaint> {
        let mut all = Self { patterns: Vec::new(), weight: 0, thorough: false };
        let lines = text.trim_start_matches('\u{feff}').lines().filter(|l| !l.starts_with('#'));
        for line in lines.map(str::trim).filter(|line| !line.is_empty()) {
            let pattern = line.strip_prefix('!').map_or(line, str::trim_start);
            if pattern.is_empty() {
                return Err("illegal exclusion pattern: \"!\"".into());
            }
            if pattern.rfind('[') > pattern.rfind(']') {
                return Err("syntax error in pattern".into());
            }
            all.weight += line.len() + WEIGHT;
            let pattern = Pattern { parts: parts(pattern), exception: line.starts_with('!') };
            all.patterns.extend((!pattern.parts.is_empty()).then_some(pattern));
        }
        Ok(all)
    }

    /// The patterns as BuildKit applies them: `!*/keep.md` also counts in a hidden folder.
    pub(super) fn for_buildkit(self) -> Self {
        Self { thorough: true, ..self }
    }

    /// The last pattern that means a path decides.
    pub(super) fn hides(&self, path: &str) -> bool {
        let path = parts(path);
        self.patterns.iter().rfind(|one| one.means(&path)).is_some_and(|last| !last.exception)
    }

    /// Drops what is hidden from a folder's members, parents first. `needed` stay.
    pub(super) fn apply(
        &self,
        members: &mut Vec<(String, Entry)>,
        needed: &[String],
    ) -> Result<(), Complaint> {
        let (mut skipped, mut work) = (String::new(), 0_usize);
        members.retain(|(path, _)| {
            if needed.contains(path) {
                return true;
            }
            if work > MAX_WORK || (!skipped.is_empty() && path.starts_with(&skipped)) {
                return false;
            }
            work = work.saturating_add(self.weight.saturating_mul(path.len() + WEIGHT));
            if work > MAX_WORK || !self.hides(path) {
                return true;
            }
            // The classic builder enters a hidden folder only for an exception that names it.
            let own = parts(path);
            let leads_in = |one: &Pattern<'_>| self.thorough || one.parts.starts_with(&own);
            if !self.patterns.iter().any(|one| one.exception && leads_in(one)) {
                skipped = format!("{path}/");
            }
            false
        });
        match work > MAX_WORK {
            true => api::lacking(api::note!("note.build.ignore")),
            false => Ok(()),
        }
    }
}
