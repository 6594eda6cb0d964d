//! The reader of `packages.txt`, and the files that a package brings.

use crate::install;
use crate::made_up;
use crate::program::{put, write};
use os::FileTree;

const TABLE: &str = include_str!("packages.txt");

/// A family of distributions, by its package manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Family {
    Apk,
    Apt,
    Dnf,
}

impl Family {
    /// Its letter in the table.
    const fn letter(self) -> char {
        match self {
            Self::Apk => 'a',
            Self::Apt => 'd',
            Self::Dnf => 'r',
        }
    }
}

/// Kilobytes of a package whose row does not tell.
const USUAL_KILOBYTES: u64 = 340;

/// A package and its row.
#[derive(Clone)]
pub(super) struct Package {
    pub(super) name: String,
    row: &'static str,
}

fn rows() -> impl Iterator<Item = &'static str> {
    TABLE.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

/// The names in a field that a family has; without one, all.
fn names(row: &str, at: usize, family: Option<Family>) -> impl Iterator<Item = &str> {
    field(row, at).split_whitespace().filter_map(move |word| match word.split_once(':') {
        Some((letters, name)) => {
            family.is_none_or(|it| letters.contains(it.letter())).then_some(name)
        }
        None => Some(word),
    })
}

fn field(row: &str, at: usize) -> &str {
    row.split('|').nth(at).unwrap_or_default()
}

/// The packages that every image of a family has.
pub(super) fn base(family: Family) -> impl Iterator<Item = &'static str> {
    rows().take(1).flat_map(move |row| names(row, 0, Some(family)))
}

impl Package {
    /// The package of that name in a family; without one, in any.
    pub(super) fn find(name: &str, family: Option<Family>) -> Option<Self> {
        let sound = name.chars().all(|c| c.is_ascii_alphanumeric() || "+-._".contains(c));
        let fits = |known: &str| match known.split_once('*') {
            Some((start, end)) => name.strip_prefix(start).is_some_and(|it| it.ends_with(end)),
            None => known == name,
        };
        // the base comes last: other rows know the versions
        let row = rows().skip(1).chain(rows().take(1)).find(|row| names(row, 0, family).any(fits));
        Some(Self { name: name.to_owned(), row: row.filter(|_| sound && name.len() < 100)? })
    }

    /// Its version, without a distribution's ending.
    pub(super) fn version(&self) -> String {
        field(self.row, 2).split_whitespace().next().map(str::to_owned).unwrap_or_else(|| {
            let [a, b, c, ..] = made_up(&self.name).0;
            format!("{}.{}.{}", 1 + a % 4, b % 12, c % 8)
        })
    }

    /// Its size when installed.
    pub(super) fn kilobytes(&self) -> u64 {
        let told = field(self.row, 2).split_whitespace().nth(1);
        told.and_then(|it| it.parse().ok()).unwrap_or(USUAL_KILOBYTES)
    }

    pub(super) fn needs(&self, family: Family) -> impl Iterator<Item = Self> {
        names(self.row, 3, Some(family)).filter_map(move |name| Self::find(name, Some(family)))
    }

    /// The words of its programs and software.
    pub(super) fn brings(&self) -> Vec<String> {
        field(self.row, 1).split_whitespace().map(|it| it.replace('=', &self.name)).collect()
    }

    /// Whether it only stands for other packages, as `build-essential` does.
    pub(super) fn is_bundle(&self) -> bool {
        self.brings().is_empty() && !field(self.row, 3).trim().is_empty()
    }

    /// Writes its files. False if the lab lacks its programs.
    pub(super) fn unpack(&self, tree: &mut FileTree) -> bool {
        let (version, brings) = (self.version(), self.brings());
        let real = brings.iter().filter(|word| bring(word, &version, tree)).count();
        real > 0 || brings.is_empty()
    }
}

/// Writes what a word of the table stands for. False for a program that the lab does not have.
pub(super) fn bring(word: &str, version: &str, tree: &mut FileTree) -> bool {
    if let Some((path, text)) = word.split_once('>') {
        match text {
            "" => drop(tree.remove_file(path, api::Timestamp(0))),
            _ => write(tree, path, &(text.replace(',', " ").replace('␤', "\n") + "\n")),
        }
        return true;
    }
    let (name, mark) = match word.split_once(':') {
        Some((name, mark)) => (name, Some(mark.replace(',', " "))),
        None if sh::is_tool(word) => (word, Some(format!("tool {word}"))),
        None if install(word, version, tree) => return true,
        None => (word, None),
    };
    let there = super::has_program(tree, name);
    if !there {
        put(tree, &os::absolute("/usr/bin", name), mark.as_deref().unwrap_or("packages missing"));
    }
    there || mark.is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_package_needs_is_a_package() {
        for (row, family) in rows()
            .flat_map(|row| [Family::Apk, Family::Apt, Family::Dnf].map(|family| (row, family)))
        {
            let offered = names(row, 0, Some(family)).next().is_some();
            for name in names(row, 3, Some(family)).filter(|_| offered) {
                assert!(Package::find(name, Some(family)).is_some(), "{family:?}:{name}");
            }
        }
    }
}
