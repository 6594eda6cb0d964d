//! The code on a certificate, and its verification.
//!
//! Each pair of a student and a finished lesson has a hash of 128 bits, and a code is the XOR of
//! its lessons' hashes. A later file may finish more lessons, so verification solves for the
//! subset. Which attempt finished a lesson does not count, since a browser keeps only the latest of
//! equally good ones.

use super::names::exact;
use super::report::{Report, StudentRow, plain_name};
use super::row::Row;
use super::sources::Edition;
use lesson::work::{Student, edition};
use locale::say;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};

const DIGITS: usize = 32;
/// The length of the codes of releases up to 1.4, which hashed whole files.
const FORMER_DIGITS: usize = 14;

/// What the files say of a code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verification {
    /// In the reader's language.
    pub sentence: String,
    /// The lessons that the code covers. Without any, no file confirms it.
    pub lessons: Vec<String>,
}

fn hash(student: &Student, row: &Row) -> u128 {
    let text = [&*exact(&student.name), &exact(&student.key), &row.certified_as].join("\0");
    Sha256::digest(text).iter().take(16).fold(0, |sum, byte| sum << 8 | u128::from(*byte))
}

/// The student as their latest work is signed, so that their own page prints the same code.
fn holder(done: &[&Row]) -> Student {
    let last_action = |row: &&&Row| row.graded.as_ref().ok()?.dates.map(|(_, last)| last.ms);
    match done.iter().max_by_key(last_action) {
        Some(row) if row.signer.name.is_empty() => Student::new(&row.name, &row.signer.key),
        Some(row) => row.signer.clone(),
        None => Student::default(),
    }
}

/// The code for the attempts with which one student has finished some lessons.
pub(crate) fn code_of(done: &[&Row]) -> String {
    let student = holder(done);
    let hashes = BTreeSet::from_iter(done.iter().map(|row| hash(&student, row)));
    let code = hashes.into_iter().fold(0, |code, hash| code ^ hash);
    let groups =
        (0..DIGITS / 4).rev().map(|place| format!("{:04X}", code >> (16 * place) & 0xffff));
    Vec::from_iter(groups).join("-")
}

/// The places of the hashes whose XOR is the code, by Gaussian elimination.
fn subset(hashes: &[u128], code: u128) -> Option<BTreeSet<usize>> {
    let mut basis: Vec<(u128, BTreeSet<usize>)> = Vec::new();
    let reduce = |basis: &[(u128, BTreeSet<usize>)], mut value: u128, mut used: BTreeSet<usize>| {
        for (vector, parts) in basis {
            if value ^ vector < value {
                (value, used) = (value ^ vector, &used ^ parts);
            }
        }
        (value, used)
    };
    for (place, hash) in hashes.iter().enumerate() {
        basis.push(reduce(&basis, *hash, [place].into()));
    }
    let (rest, used) = reduce(&basis, code, BTreeSet::new());
    (rest == 0 && !used.is_empty()).then_some(used)
}

/// One student's attempts that finish their lessons.
struct Proof<'r> {
    student: &'r StudentRow,
    finished: Vec<&'r Row>,
}

impl<'r> Proof<'r> {
    /// The student may have corrected the name or added an ID since the certificate was printed.
    fn signatures(&self) -> Vec<Student> {
        let all = self.finished.iter().flat_map(|row| [&row.signer, &row.beginner]);
        let names = all.clone().map(|it| it.name.as_str()).chain([self.student.name.as_str()]);
        let keys = BTreeSet::from_iter(all.map(|it| it.key.as_str()).chain([""]));
        let with_keys = |name| keys.iter().map(move |key| Student::new(name, key));
        BTreeSet::from_iter(names).into_iter().flat_map(with_keys).collect()
    }

    fn covered(&self, code: u128) -> Option<(String, Vec<&'r Row>)> {
        let mut rows = self.finished.clone();
        // Of several attempts at a lesson, one in a confirmed text is the better proof.
        rows.sort_by_key(|row| row.edition == Some(Edition::Unchecked));
        let mut seen = BTreeSet::new();
        rows.retain(|row| seen.insert(&row.certified_as));
        self.signatures().into_iter().find_map(|student| {
            let places = subset(&Vec::from_iter(rows.iter().map(|row| hash(&student, row))), code)?;
            Some((student.name, places.into_iter().map(|place| rows[place]).collect()))
        })
    }

    /// Such a code needs the very files from which it was made.
    fn covered_by_former(&self, code: u128) -> Option<(String, Vec<&'r Row>)> {
        let mut rows = self.finished.clone();
        rows.sort_by_key(|row| (row.passed(), row.print));
        let counted = Vec::from_iter(
            BTreeMap::from_iter(rows.iter().map(|row| (&row.column, *row))).into_values(),
        );
        let prints = counted.iter().fold(0, |sum, row| sum ^ row.print);
        let fits =
            |it: &Student| !counted.is_empty() && u128::from(edition(&it.name) ^ prints) == code;
        Some((self.signatures().into_iter().find(fits)?.name, counted))
    }
}

impl Report {
    pub(crate) fn verify(&self, code: &str) -> Verification {
        let digits = String::from_iter(code.chars().filter(|it| !it.is_whitespace() && *it != '-'));
        let is_former = digits.len() == FORMER_DIGITS;
        let number =
            u128::from_str_radix(&digits, 16).ok().filter(|_| is_former || digits.len() == DIGITS);
        let Some(number) = number else {
            let sentence = say!("class.verify.no-code", code = plain_name(code));
            return Verification { sentence, lessons: Vec::new() };
        };
        let covered = self.students.iter().enumerate().find_map(|(person, student)| {
            let own = self.rows.iter().filter(|row| row.person == Some(person)).map(Row::replayed);
            let finished =
                own.filter(|row| row.column.is_some() && row.is_finished() && !row.is_classmates);
            let proof = Proof { student, finished: finished.collect() };
            if is_former { proof.covered_by_former(number) } else { proof.covered(number) }
        });
        let Some((name, rows)) = covered else {
            let sentence = match is_former {
                true => say!("class.verify.no-former-file"),
                false => say!("class.verify.no-file"),
            };
            return Verification { sentence, lessons: Vec::new() };
        };
        let lesson = |row: &Row| match row.edition {
            Some(Edition::Unchecked) => say!("class.verify.own-text", title = row.title),
            _ => row.title.clone(),
        };
        Verification {
            sentence: say!("class.verify.confirmed", name, count = rows.len()),
            lessons: rows.into_iter().map(lesson).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_solved_for_its_lessons_among_a_whole_course() {
        let hash = |number: u8| {
            Sha256::digest([number]).iter().fold(0, |sum, it| sum << 8 | u128::from(*it))
        };
        let hashes = Vec::from_iter((0..105).map(hash));
        for step in [1, 2, 7, 200] {
            let chosen = BTreeSet::from_iter((0..hashes.len()).step_by(step));
            let code = chosen.iter().fold(0, |code, place| code ^ hashes[*place]);
            assert_eq!(subset(&hashes, code), Some(chosen));
            assert_eq!(subset(&hashes[1..], code), None, "a lesson is missing");
            assert_eq!(subset(&hashes, code ^ 1), None, "a digit is wrong");
        }
        assert_eq!(subset(&hashes, 0), None);
    }
}
