//! One transcript for several releases of Docker. A line that only some of them have begins with
//! their names, as in `@29,29.7 verify: Service web converged`.

use super::{Miss, play_one, without_misses};
use anyhow::{Context, Result};
use api::Release;
use similar::{Algorithm, DiffTag, capture_diff_slices};

/// The beginning of a line that names the only releases for which a transcript is meant.
pub(super) const ONLY: &str = "@releases ";

/// A line, and the releases that have it.
#[derive(Clone)]
struct Line<'t> {
    releases: Vec<Release>,
    text: &'t str,
}

fn named(list: &str) -> Option<Vec<Release>> {
    list.split(',').map(Release::named).collect()
}

fn marked(line: &str) -> Option<Line<'_>> {
    let line = line.strip_prefix('@')?;
    let (mark, text) = line.split_once(' ').unwrap_or((line, ""));
    Some(Line { releases: named(mark)?, text })
}

/// Whether a transcript has lines about releases, other than the `docker=` of a lab.
pub(super) fn are_told_apart(transcript: &str) -> bool {
    transcript.lines().any(|line| line.starts_with(ONLY) || marked(line).is_some())
}

/// The releases under which a transcript is played, the oldest first. One with a lab that names its
/// Docker is played once.
///
/// # Errors
/// When it names a release that does not exist.
pub fn of(transcript: &str) -> Result<Vec<Release>> {
    if let Some(list) = transcript.lines().find_map(|line| line.strip_prefix(ONLY)) {
        let releases = named(list).filter(|releases| releases.is_sorted());
        return releases.with_context(|| format!("{ONLY}{list}: name some of 20.10,29,29.7"));
    }
    let names_one =
        transcript.lines().any(|line| line.starts_with("@lab") && line.contains(" docker="));
    Ok(if names_one { vec![Release::default()] } else { Release::ALL.to_vec() })
}

/// The lines of one release, without their marks.
#[must_use]
pub fn version(transcript: &str, release: Release) -> String {
    let mut own = String::new();
    for line in transcript.lines() {
        match marked(line) {
            None => own.extend([line, "\n"]),
            Some(Line { releases, text }) if releases.contains(&release) => {
                own.extend([text, "\n"])
            }
            Some(_) => {}
        }
    }
    own
}

/// The transcript with the lab's answers under each of its releases.
///
/// # Errors
/// Like [`super::play`].
pub fn play_all(transcript: &str) -> Result<String> {
    without_misses(|misses| play_each(transcript, misses))
}

pub(super) fn play_each(transcript: &str, misses: &mut Vec<Miss>) -> Result<String> {
    let mut versions = Vec::new();
    for release in of(transcript)? {
        versions.push((release, play_one(release, transcript, misses)?));
    }
    Ok(merged(&versions))
}

fn merged(versions: &[(Release, String)]) -> String {
    let mut lines = Vec::new();
    for (release, version) in versions {
        lines = with_version(&lines, *release, version);
    }
    let mut transcript = String::new();
    for Line { releases, text } in lines {
        if releases.len() == versions.len() {
            transcript += text;
        } else {
            let names = Vec::from_iter(releases.iter().map(|release| release.name())).join(",");
            let blank = if text.is_empty() { "" } else { " " };
            transcript += &format!("@{names}{blank}{text}");
        }
        transcript.push('\n');
    }
    transcript
}

/// Adds a release to the lines that it shares, and puts its own lines between them.
fn with_version<'t>(lines: &[Line<'t>], release: Release, version: &'t str) -> Vec<Line<'t>> {
    let known = Vec::from_iter(lines.iter().map(|line| line.text));
    let own = Vec::from_iter(version.lines());
    let mut all = Vec::new();
    for operation in capture_diff_slices(Algorithm::Patience, &known, &own) {
        for mut line in lines[operation.old_range()].iter().cloned() {
            line.releases.extend((operation.tag() == DiffTag::Equal).then_some(release));
            all.push(line);
        }
        if operation.tag() != DiffTag::Equal {
            let added = own[operation.new_range()].iter();
            all.extend(added.map(|text| Line { releases: vec![release], text }));
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_release_gets_its_own_lines_back_and_shared_ones_stand_once() {
        let transcript = "a\n@20.10 old\n@29,29.7   new\n@29.7\n@wait 1s\n";
        let versions = Release::ALL.map(|release| (release, version(transcript, release)));
        assert_eq!(version(transcript, Release::V20_10), "a\nold\n@wait 1s\n");
        assert_eq!(version(transcript, Release::V29_7), "a\n  new\n\n@wait 1s\n");
        assert_eq!(merged(&versions), transcript);
    }

    #[test]
    fn a_transcript_is_for_all_releases_unless_it_says_otherwise() {
        assert_eq!(of("@lab machines=1").unwrap(), Release::ALL);
        assert_eq!(of("@releases 29,29.7").unwrap(), [Release::V29, Release::V29_7]);
        assert_eq!(of("@lab docker=29").unwrap().len(), 1);
        assert!(of("@releases 30").is_err());
    }
}
