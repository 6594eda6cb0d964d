//! Users and groups, as `/etc/passwd` and `/etc/group` list them: who one is, and new ones.
//!
//! `adduser` and `addgroup` take busybox's options and Debian's. Both are as quiet as busybox's.
//!
//! **Left out:** passwords and `/etc/shadow`, `/etc/skel`, deleting users.

use super::Job;
use os::getopt::{Args, Opt};
use os::options;
use std::collections::BTreeMap;

/// Long options of all five tools. `_` changes nothing here, nor does `p` with its value.
const ACCOUNT: &[Opt] = options! {
    "-u" "--uid": Value, "--gid" "--ingroup": Value, "--groups": Value,
    "-d" "--home" "--home-dir": Value, "-s" "--shell": Value, "-c" "--gecos" "--comment": Value,
    "-p" "--password": Value, "-g": Value, "-G": Value, "-h": Value, "-k": Value, "-K": Value,
    "-r" "-S" "--system", "-m" "--create-home", "-M" "-H" "--no-create-home",
    "-U" "--group" "--user-group", "-N" "--no-user-group", "-a" "--append", "-o" "--non-unique",
    "-f" "--force", "-q" "--quiet", "-l" "--no-log-init",
    "-D" "--disabled-password" "--disabled-login",
};

/// A line of one of the lists. Its third field is the number.
type Row = Vec<String>;

fn field(row: &Row, at: usize) -> &str {
    row.get(at).map_or("", String::as_str)
}

/// A refusal, and the status that `useradd` gives it.
type Done<T = ()> = Result<T, (api::Complaint, i32)>;

impl Job<'_> {
    /// The lines of `passwd` or `group`.
    fn rows(&self, list: &str) -> Vec<Row> {
        let text = self.text(&format!("/etc/{list}"));
        text.lines().map(|line| line.split(':').map(str::to_owned).collect()).collect()
    }

    /// The line of a name or a number. Root is known without a list.
    fn row(&self, list: &str, who: &str) -> Option<Row> {
        let root = ["root", "x", "0", "0"].map(str::to_owned).to_vec();
        let mut rows = self.rows(list).into_iter().chain([root]);
        rows.find(|row| field(row, 0) == who || field(row, 2) == who)
    }

    /// The name of a user or group, else its number.
    pub(super) fn name_of(&self, list: &str, id: u32) -> String {
        let id = id.to_string();
        self.row(list, &id).and_then(|row| row.into_iter().next()).unwrap_or(id)
    }

    pub(super) fn id_of(&self, list: &str, who: &str) -> Option<u32> {
        who.parse().ok().or_else(|| field(&self.row(list, who)?, 2).parse().ok())
    }

    /// `id`, `whoami` and `groups`.
    pub(super) fn id(&mut self, words: &[String]) {
        let options = options! { "-u" "--user", "-g" "--group", "-G" "--groups", "-n" "--name" };
        let args = Args::new(words, options);
        let own = self.caller.map_or("", |caller| &caller.user);
        let who = args.rest.first().map_or(own, String::as_str);
        let (user, group) = who.split_once(':').unwrap_or((who, ""));
        let user = if user.is_empty() { "0" } else { user };
        let row = self.row("passwd", user).unwrap_or_default();
        let Some(uid) = self.id_of("passwd", user) else {
            return self.error(format!("'{user}': no such user"));
        };
        let gid = self.id_of("group", if group.is_empty() { field(&row, 3) } else { group });
        let process = self.tree.user().filter(|_| args.rest.is_empty()).cloned();
        let gid = process.as_ref().map(|process| process.gid).or(gid);
        let mut groups = vec![gid.unwrap_or(0)];
        // a group that is given with the user is the only one
        for line in self.rows("group").iter().filter(|_| group.is_empty() && !row.is_empty()) {
            let is_listed = field(line, 3).split(',').any(|name| name == field(&row, 0));
            // A process keeps the groups of its login.
            let has = |id: &u32| process.as_ref().map_or(is_listed, |process| process.is_in(*id));
            groups.extend(field(line, 2).parse().ok().filter(|id| has(id) && gid != Some(*id)));
        }
        let is_supplemented = args.rest.is_empty() && !self.groups.is_empty();
        if is_supplemented {
            self.add_supplementary(&mut groups);
        }
        let names = self.name != "id" || args.has("-n");
        let whole = !names && args.given.is_empty();
        let shown = |list: &str, ids: &[u32]| {
            // The first line with a number names it.
            let rows = self.rows(list);
            let mut known = BTreeMap::from([("0", "root")]);
            known.extend(rows.iter().rev().map(|row| (field(row, 2), field(row, 0))));
            let name_of =
                |id: String| known.get(&*id).map_or(id.clone(), |name| (*name).to_owned());
            let one = |id: &u32| match name_of(id.to_string()) {
                name if names => name,
                name if whole && name != id.to_string() => format!("{id}({name})"),
                _ => id.to_string(),
            };
            ids.iter().map(one).collect::<Vec<_>>().join(if whole { "," } else { " " })
        };
        let (user, group) = (shown("passwd", &[uid]), shown("group", &groups[..1]));
        if whole && is_supplemented {
            groups.sort_unstable();
        }
        let text = match self.name {
            "whoami" if row.is_empty() => return self.error(format!("unknown uid {uid}")),
            "id" if whole => format!("uid={user} gid={group} groups={}", shown("group", &groups)),
            "id" if args.has("-g") => group,
            name if name == "whoami" || args.has("-u") => user,
            _ => shown("group", &groups),
        };
        self.out += &format!("{text}\n");
    }

    /// Adds the groups that the program was started with, in order behind its first one.
    fn add_supplementary(&mut self, groups: &mut Vec<u32>) {
        for name in self.groups {
            match self.id_of("group", name) {
                Some(id) if groups.contains(&id) => {}
                Some(id) => groups.push(id),
                // The lab's images have fewer groups than the real ones.
                None => self.notes.push(api::not_modelled(format!("{name} (/etc/group)"))),
            }
        }
        groups[1..].sort_unstable();
    }

    /// `adduser`, `addgroup`, `useradd`, `groupadd` and `usermod`.
    pub(super) fn accounts(&mut self, words: &[String]) {
        if let Err((why, status)) = self.account(words) {
            self.error(why);
            self.status = if self.name.starts_with("add") { 1 } else { status };
        }
    }

    fn account(&mut self, words: &[String]) -> Done {
        let args = Args::new(words, ACCOUNT);
        if let Some(option) = args.unknown() {
            return Err((api::not_modelled(&option.name).into(), 2));
        }
        if self.tree.user().is_some() {
            return Err((self.only_for_root().into(), 1));
        }
        let value = |names: &[&'static str]| names.iter().find_map(|name| args.value(name));
        let (system, busybox) = (args.has("-r"), self.name == "adduser");
        let name = match (self.name, args.rest.as_slice()) {
            ("adduser" | "addgroup", [user, group]) => return self.join(user, group),
            (_, [name]) => name.as_str(),
            _ => return Err(("one name is needed".into(), 2)),
        };
        let odd = name.is_empty() || name.contains(|c: char| c == ':' || c.is_whitespace());
        if odd || args.given.iter().any(|it| it.text().contains([':', '\n'])) {
            return Err((format!("invalid name or field for '{name}'").into(), 3));
        }
        // `-g` and `-G` mean other things to `adduser`
        let (group, others, about): (&[_], &[_], &[_]) = match busybox {
            true => (&["--gid", "-G"], &["--groups"], &["-c", "-g"]),
            false => (&["--gid", "-g"], &["--groups", "-G"], &["-c"]),
        };
        match self.name {
            "groupadd" if args.has("-f") && self.row("group", name).is_some() => return Ok(()),
            "addgroup" | "groupadd" => {
                let gid =
                    self.free_id("group", name, value(&["--gid", "-g"]), system, args.has("-o"))?;
                return self.add_row("group", &format!("{name}:x:{gid}:"));
            }
            "usermod" => {
                let gid = value(group).map(|group| self.known("group", group)).transpose()?;
                let gid = gid.as_ref().map(|row| field(row, 2));
                let new = [args.value("-u"), gid, value(about), args.value("-d"), args.value("-s")];
                self.change_row("passwd", name, &|row| {
                    for (old, new) in row.iter_mut().skip(2).zip(new) {
                        new.unwrap_or(&old.clone()).clone_into(old);
                    }
                })?;
                if let Some(groups) = value(others).filter(|_| !args.has("-a")) {
                    groups
                        .split_terminator(',')
                        .try_for_each(|it| self.known("group", it).map(drop))?;
                    self.leave_groups(name)?;
                }
            }
            _ => {
                let uid = self.free_id("passwd", name, args.value("-u"), system, args.has("-o"))?;
                let shares = args.has("-N") || busybox && system && !args.has("-U");
                let gid = match value(group) {
                    Some(group) => self.known("group", group)?.swap_remove(2),
                    None if shares => self.id_of("group", "nogroup").unwrap_or(65_534).to_string(),
                    None => {
                        let same = Some(uid.as_str()).filter(|id| self.row("group", id).is_none());
                        let gid = self.free_id("group", name, same, system, false)?;
                        self.add_row("group", &format!("{name}:x:{gid}:"))?;
                        gid
                    }
                };
                let home =
                    value(&["-d", "-h"]).map_or_else(|| format!("/home/{name}"), str::to_owned);
                let is_debians = busybox && !system && self.tree.is_dir("/etc/apt");
                let shell = match (busybox, system) {
                    (true, true) => "/sbin/nologin",
                    _ if is_debians => "/bin/bash",
                    _ => "/bin/sh",
                };
                let (about, shell) =
                    (value(about).unwrap_or(""), args.value("-s").unwrap_or(shell));
                self.add_row("passwd", &format!("{name}:x:{uid}:{gid}:{about}:{home}:{shell}"))?;
                let homeless = args.has("-M");
                if (args.has("-m") || busybox && !homeless) && !self.tree.exists(&home) {
                    let owner = (uid.parse().unwrap_or(0), gid.parse().unwrap_or(0));
                    let made = self.tree.mkdir_all(&home, self.now);
                    let made = made.and_then(|()| self.tree.set_owner(&home, owner, self.now));
                    made.map_err(|error| {
                        (format!("cannot create directory {home}: {error}").into(), 12)
                    })?;
                }
                if is_debians {
                    self.finish_as_debian(name, &home, args.has("-D"))?;
                }
            }
        }
        let mut groups = value(others).unwrap_or("").split_terminator(',');
        groups.try_for_each(|group| self.join(name, group))
    }

    /// Debian's `adduser` also closes the home, adds the group `users`, and asks for a password.
    fn finish_as_debian(&mut self, user: &str, home: &str, skips_password: bool) -> Done {
        if self.tree.stat(home).is_ok_and(|stat| stat.entries == 0) {
            let _closed = self.tree.set_mode(home, 0o700, self.now);
        }
        self.notes.extend((!skips_password).then(|| api::note!("note.sh.password")));
        self.join(user, "users")
    }

    fn only_for_root(&self) -> String {
        if self.name.starts_with("add") {
            return "Only root may add a user or group to the system.".to_owned();
        }
        let list = if self.name == "groupadd" { "group" } else { "passwd" };
        format!("Permission denied.\n{}: cannot lock /etc/{list}; try again later.", self.name)
    }

    /// Takes a user out of all supplementary groups.
    fn leave_groups(&mut self, user: &str) -> Done {
        let mut rows = self.rows("group");
        for members in rows.iter_mut().filter_map(|row| row.get_mut(3)) {
            *members = Vec::from_iter(members.split(',').filter(|it| *it != user)).join(",");
        }
        self.put_rows("group", &rows)
    }

    /// `gpasswd -a USER GROUP` and `gpasswd -d USER GROUP`.
    pub(super) fn gpasswd(&mut self, words: &[String]) {
        if let Err((why, status)) = self.change_members(words) {
            self.error(why);
            self.status = status;
        }
    }

    fn change_members(&mut self, words: &[String]) -> Done {
        let args = Args::new(words, options! { "-a" "--add": Value, "-d" "--delete": Value });
        let ([option], [group], None) = (&args.given[..], &args.rest[..], args.unknown()) else {
            let instead = api::note!("note.use", tool = "`gpasswd -a USER GROUP`");
            return Err((api::not_modelled_but(words.join(" "), instead).into(), 2));
        };
        let user = option.text();
        if option.is("-a") {
            self.known("passwd", user).map_err(|(why, _)| (why, 3))?;
        }
        let Some(row) = self.row("group", group) else {
            return Err((format!("group '{group}' does not exist in /etc/group").into(), 3));
        };
        if option.is("-a") {
            self.out += &format!("Adding user {user} to group {group}\n");
            return self.join(user, group);
        }
        self.out += &format!("Removing user {user} from group {group}\n");
        let (gone, others): (Vec<_>, Vec<_>) =
            field(&row, 3).split(',').partition(|name| *name == user);
        if gone.is_empty() {
            return Err((format!("user '{user}' is not a member of '{group}'").into(), 3));
        }
        self.change_row("group", group, &|row| row[3] = others.join(","))
    }

    fn known(&self, list: &str, who: &str) -> Done<Row> {
        let kind = if list == "group" { list } else { "user" };
        let row = self.row(list, who).filter(|row| row.len() > 3);
        row.ok_or_else(|| (format!("{kind} '{who}' does not exist").into(), 6))
    }

    /// The number for a new name: the one that is asked for, or the first that is free.
    fn free_id(
        &self,
        list: &str,
        name: &str,
        asked: Option<&str>,
        system: bool,
        shared: bool,
    ) -> Done<String> {
        let (kind, id) = if list == "group" { (list, "GID") } else { ("user", "UID") };
        if self.row(list, name).is_some() {
            return Err((format!("{kind} '{name}' already exists").into(), 9));
        }
        let taken: Vec<u32> =
            self.rows(list).iter().flat_map(|row| field(row, 2).parse()).collect();
        let free = |id: &u32| !taken.contains(id);
        let found = match asked.map(|text| (text, text.parse())) {
            Some((text, Err(_))) => return Err((format!("invalid {kind} ID '{text}'").into(), 3)),
            Some((_, Ok(number))) if shared || free(&number) => Some(number),
            Some((text, Ok(_))) => return Err((format!("{id} {text} is not unique").into(), 4)),
            None if !system => (1000..2000).find(free),
            None if self.name.starts_with("add") => (100..1000).find(free),
            None => (100..1000).rfind(free),
        };
        found.map(|id| id.to_string()).ok_or_else(|| (format!("no {id} is free").into(), 4))
    }

    fn join(&mut self, user: &str, group: &str) -> Done {
        self.known("passwd", user)?;
        self.change_row("group", group, &|row| {
            if let Some(members) = row.get_mut(3).filter(|all| all.split(',').all(|it| it != user))
            {
                members.extend([if members.is_empty() { "" } else { "," }, user]);
            }
        })
    }

    fn change_row(&mut self, list: &str, who: &str, change: &dyn Fn(&mut Row)) -> Done {
        let (old, mut rows) = (self.known(list, who)?, self.rows(list));
        rows.iter_mut().filter(|row| **row == old).for_each(change);
        self.put_rows(list, &rows)
    }

    fn add_row(&mut self, list: &str, line: &str) -> Done {
        self.put_rows(list, &[self.rows(list), vec![vec![line.to_owned()]]].concat())
    }

    fn put_rows(&mut self, list: &str, rows: &[Row]) -> Done {
        let text: String = rows.iter().map(|row| row.join(":") + "\n").collect();
        let path = format!("/etc/{list}");
        self.output(&path, text.into()).map_err(|error| (format!("{path}: {error}").into(), 1))
    }
}
