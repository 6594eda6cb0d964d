//! Users, as `/etc/passwd` and `/etc/group` list them, and what a file's mode allows them.

use crate::files::{FileTree, Stat};

/// The identity of a process. Its groups are those of the moment when it logged in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct User {
    /// As it was given: a name or a number, perhaps with `:group`.
    pub name: String,
    /// The user's number.
    pub uid: u32,
    /// The number of the group that gets its new files.
    pub gid: u32,
    /// Its supplementary groups.
    pub groups: Vec<u32>,
}

/// A line of `/etc/passwd`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Account {
    /// The identity that a login gets now.
    pub user: User,
    /// Its home directory.
    pub home: String,
    /// The path of its login shell.
    pub shell: String,
}

/// The `PATH` of root, and of `sudo`.
pub const ROOT_PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

fn rows(files: &FileTree, list: &str) -> Vec<Vec<String>> {
    let bytes = files.read(list).unwrap_or_default();
    let split = |line: &str| line.split(':').map(str::to_owned).collect();
    String::from_utf8_lossy(&bytes).lines().map(split).collect()
}

/// The number of a group, given by name or number.
#[must_use]
pub fn group_id(files: &FileTree, group: &str) -> Option<u32> {
    let named = || rows(files, "/etc/group").into_iter().find(|row| row[0] == group);
    group.parse().ok().or_else(|| named()?.get(2)?.parse().ok())
}

/// The `HOME` that runc gives a container's `USER` or `USER:GROUP`.
#[must_use]
pub fn home_in_container(files: &FileTree, who: &str) -> String {
    match who.split(':').next().unwrap_or_default() {
        "" | "0" | "root" => "/root".to_owned(),
        user => Account::find(files, user).map_or_else(|| "/".to_owned(), |account| account.home),
    }
}

impl Account {
    /// Root's account on a new machine.
    #[must_use]
    pub fn root() -> Self {
        Self { user: User::root(), home: "/root".to_owned(), shell: "/bin/bash".to_owned() }
    }

    /// The account of a name or a number.
    #[must_use]
    pub fn find(files: &FileTree, who: &str) -> Option<Self> {
        let is_it = |row: &Vec<String>| row[0] == who || row.get(2).is_some_and(|id| id == who);
        let row = rows(files, "/etc/passwd").into_iter().find(is_it)?;
        let [name, _, uid, gid, _, home, shell] = <[String; 7]>::try_from(row).ok()?;
        let group_of = |row: Vec<String>| {
            let is_member = row.get(3)?.split(',').any(|member| member == name);
            row[2].parse().ok().filter(|_| is_member)
        };
        let groups = rows(files, "/etc/group").into_iter().filter_map(group_of).collect();
        let user = User { name, uid: uid.parse().ok()?, gid: gid.parse().ok()?, groups };
        Some(Self { user, home, shell })
    }

    /// What its shell prints, if that is a program which ends every login.
    #[must_use]
    pub fn refusal(&self) -> Option<&'static str> {
        match self.shell.rsplit('/').next() {
            Some("nologin") => Some("This account is currently not available.\n"),
            Some("false") => Some(""),
            Some(_) | None => None,
        }
    }

    /// The `PATH` of a login. Only root's has the folders `sbin`.
    #[must_use]
    pub const fn path(&self) -> &'static str {
        if self.user.is_root() { ROOT_PATH } else { "/usr/local/bin:/usr/bin:/bin:/usr/games" }
    }
}

impl Default for User {
    fn default() -> Self {
        Self::root()
    }
}

impl User {
    /// The user who may do everything.
    #[must_use]
    pub fn root() -> Self {
        Self { name: "root".to_owned(), uid: 0, gid: 0, groups: Vec::new() }
    }

    /// The identity of a container's `USER` or `USER:GROUP`. An unknown name counts as root.
    #[must_use]
    pub fn of_container(files: &FileTree, who: &str) -> Self {
        let name = who.to_owned();
        if matches!(who, "" | "root") {
            return Self { name, ..Self::root() };
        }
        let (user, group) = who.split_once(':').unwrap_or((who, ""));
        let unlisted = || Self { uid: user.parse().unwrap_or(0), ..Self::root() };
        let user = Account::find(files, user).map_or_else(unlisted, |account| account.user);
        match group {
            "" => Self { name, ..user },
            _ => {
                Self { name, gid: group_id(files, group).unwrap_or(0), groups: Vec::new(), ..user }
            }
        }
    }

    /// Whether modes and owners do not bind it.
    #[must_use]
    pub const fn is_root(&self) -> bool {
        self.uid == 0
    }

    /// The owner and group of its new files.
    #[must_use]
    pub const fn ids(&self) -> (u32, u32) {
        (self.uid, self.gid)
    }

    /// Whether it belongs to a group.
    #[must_use]
    pub fn is_in(&self, group: u32) -> bool {
        self.gid == group || self.groups.contains(&group)
    }

    fn has_bit(&self, stat: &Stat, bit: u32) -> bool {
        let shift = match stat.owner {
            (owner, _) if owner == self.uid => 6,
            (_, group) if self.is_in(group) => 3,
            _ => 0,
        };
        self.is_root() || stat.mode >> shift & bit != 0
    }

    /// Whether it may read a file or list a folder.
    #[must_use]
    pub fn may_read(&self, stat: &Stat) -> bool {
        self.has_bit(stat, 0o4)
    }

    /// Whether it may change a file, or the names in a folder.
    #[must_use]
    pub fn may_write(&self, stat: &Stat) -> bool {
        self.has_bit(stat, 0o2)
    }

    /// Whether it may reach what is in a folder.
    #[must_use]
    pub fn may_enter(&self, stat: &Stat) -> bool {
        self.has_bit(stat, 0o1)
    }
}
