//! The conditions of the tables: about a program's version, variables, options and files.

use super::Capability;
use crate::StartContext;
use os::FileTree;

/// A setting, with the value that holds without it. A name that begins with `-` is an option of the
/// command line, and with a `*` it matches in any case. Any other is a variable, and `NAME_FILE`
/// may name a file with its value.
#[derive(Clone, Copy)]
pub(crate) struct Variable(pub(crate) &'static str, pub(crate) &'static str);

/// A value that no setting changes.
pub(crate) const fn fixed(value: &'static str) -> Variable {
    Variable("", value)
}

/// Something that holds of a [`Situation`].
#[derive(Clone, Copy)]
pub(crate) enum Condition {
    Always,
    /// The setting has one of these values, in which `*` is any text and `?` any character.
    Is(Variable, &'static [&'static str]),
    /// All these settings are given.
    Set(&'static [&'static str]),
    /// The command line has this word.
    Word(&'static str),
    /// The setting names a file or a folder.
    Exists(Variable),
    /// The setting names a folder, as Docker makes one for a bound file that is missing.
    IsFolder(Variable),
    /// The setting names a file that others than its owner may read or write.
    IsOpenToOthers(Variable),
    /// The setting names a place in a volume or a bound folder.
    IsMounted(Variable),
    /// The setting names a folder that has a file of this name.
    HasFile(Variable, &'static str),
    /// The program's user has this number.
    RunsAs(u32),
    /// The program's user is root, or stands in `/etc/passwd`.
    HasAccount,
    /// The program has this version or a later one.
    Since(&'static [u32]),
    Before(&'static [u32]),
    /// There is data, and this version or a later one wrote it.
    DataSince(&'static [u32]),
    DataBefore(&'static [u32]),
    /// The data is of a later series than the program, as 8.4 is to 8.0.
    DataIsNewer,
    /// The data is two major versions behind the program, or more.
    DataSkipsMajor,
    Not(&'static Condition),
    All(&'static [Condition]),
    Any(&'static [Condition]),
}

/// A program with all that it is started with.
#[derive(Clone, Copy)]
pub(crate) struct Situation<'a> {
    pub(crate) version: &'a str,
    pub(crate) args: &'a [String],
    pub(crate) place: &'a StartContext,
    pub(crate) files: &'a FileTree,
    /// The version that wrote its data.
    pub(crate) made_by: Option<&'a str>,
}

/// The first three numbers of a version.
pub(crate) fn numbers(version: &str) -> [u32; 3] {
    let mut parts = version.split(|c: char| !c.is_ascii_digit());
    [(); 3].map(|()| parts.next().and_then(|part| part.parse().ok()).unwrap_or(0))
}

impl Situation<'_> {
    fn path(&self, path: &str) -> String {
        os::absolute(&self.place.cwd, path)
    }

    /// The text of a file, without the end of its last line.
    pub(super) fn read(&self, path: &str) -> Option<String> {
        let bytes = self.files.read(&self.path(path)).ok()?;
        Some(String::from_utf8_lossy(&bytes).trim_end().to_owned())
    }

    /// The value of `--name=value` or `--name value`. An option without one is `true`.
    fn option(&self, name: &str) -> Option<&str> {
        let is_it = |own: &str| {
            own == name || name.contains('*') && super::lists(&[name], &own.to_ascii_lowercase())
        };
        let at = self.args.iter().rposition(|word| word.split('=').next().is_some_and(is_it))?;
        let next = self.args.get(at + 1).map(String::as_str).filter(|word| !word.starts_with('-'));
        self.args[at].split_once('=').map(|(_, value)| value).or(next).or(Some("true"))
    }

    pub(crate) fn value(&self, Variable(name, usual): Variable) -> String {
        let own = if name.starts_with('-') {
            self.option(name).unwrap_or_default().to_owned()
        } else {
            let filed = self.read(self.place.var(&format!("{name}_FILE")));
            filed.unwrap_or_else(|| self.place.var(name).to_owned())
        };
        if own.is_empty() { usual.to_owned() } else { own }
    }

    /// The value of a setting as an absolute path.
    pub(super) fn place_of(&self, setting: Variable) -> String {
        self.path(&self.value(setting))
    }

    /// The number of the program's user.
    fn user(&self) -> u32 {
        os::users::User::of_container(self.files, &self.place.user).uid
    }

    fn has_account(&self) -> bool {
        let number = self.user().to_string();
        let accounts = self.read("/etc/passwd").unwrap_or_default();
        number == "0" || accounts.lines().any(|line| line.split(':').nth(2) == Some(&number))
    }

    /// Whether the program runs as root, and lacks one of these capabilities.
    pub(super) fn is_root_without(&self, needed: &[Capability]) -> bool {
        self.place.lacking.iter().any(|lacking| needed.contains(lacking)) && self.user() == 0
    }

    /// Whether a folder is another user's, from whom the program cannot take it.
    pub(super) fn is_foreign(&self, folder: &str) -> bool {
        let Ok((owner, _)) = self.files.stat(folder).map(|entry| entry.owner) else { return false };
        self.user() != 0 && self.user() != owner
    }

    pub(crate) fn holds(&self, condition: &Condition) -> bool {
        let (own, data) = (numbers(self.version), self.made_by.map(numbers));
        match *condition {
            Condition::Always => true,
            Condition::Is(setting, values) => super::lists(values, &self.value(setting)),
            Condition::Set(names) => {
                names.iter().all(|name| !self.value(Variable(name, "")).is_empty())
            }
            Condition::Word(word) => self.args.iter().any(|arg| arg == word),
            Condition::Exists(setting) => self.files.exists(&self.place_of(setting)),
            Condition::IsFolder(setting) => self.files.is_dir(&self.place_of(setting)),
            Condition::IsOpenToOthers(setting) => self
                .files
                .stat(&self.place_of(setting))
                .is_ok_and(|file| !file.dir && file.mode & 0o77 != 0),
            Condition::IsMounted(setting) => self.files.mount_of(&self.place_of(setting)).is_some(),
            Condition::HasFile(folder, name) => {
                self.files.exists(&os::absolute(&self.place_of(folder), name))
            }
            Condition::RunsAs(user) => self.user() == user,
            Condition::HasAccount => self.has_account(),
            Condition::Since(version) => own[..] >= *version,
            Condition::Before(version) => own[..] < *version,
            Condition::DataSince(version) => data.is_some_and(|data| data[..] >= *version),
            Condition::DataBefore(version) => data.is_some_and(|data| data[..] < *version),
            Condition::DataIsNewer => data.is_some_and(|data| data[..2] > own[..2]),
            Condition::DataSkipsMajor => {
                data.is_some_and(|data| own[0].saturating_sub(data[0]) > 1)
            }
            Condition::Not(other) => !self.holds(other),
            Condition::All(all) => all.iter().all(|part| self.holds(part)),
            Condition::Any(any) => any.iter().any(|part| self.holds(part)),
        }
    }
}
