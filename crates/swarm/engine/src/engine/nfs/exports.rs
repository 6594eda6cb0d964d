//! An NFS server: `/etc/exports` as `exportfs` reads it, and which folder a client gets.
//!
//! **Left out:** netgroups, Kerberos, default options behind `-`, and blanks in a path.

use super::rights::{NOBODY, merged};
use super::{Rights, Share, Trouble, Version, Wish};
use crate::engine::Engine;
use os::files::{Entry, absolute, is_within, matches};
use os::net::Range;
use std::net::Ipv4Addr;

/// The most exports of a server.
const MAX: usize = 200;
/// Options of exports(5) that change nothing in the lab.
#[rustfmt::skip] // one name a line would fill half a page
const HARMLESS: &[&str] = &[
    "", "acl", "async", "auth_nlm", "crossmnt", "fsid", "hide", "insecure", "insecure_locks",
    "no_acl", "no_auth_nlm", "no_subtree_check", "no_wdelay", "nocrossmnt", "nohide", "nordirplus",
    "sec", "secure", "secure_locks", "subtree_check", "sync", "wdelay",
];

/// A machine's server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Server {
    /// Its unit is active.
    pub runs: bool,
    /// What `exportfs` has given it. An edit of the file does nothing until then.
    pub exports: Vec<Export>,
}

/// A folder, and those who may mount it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Export {
    /// An absolute path.
    pub path: String,
    /// A name, an address, a network or a pattern of names.
    pub client: String,
    rights: Rights,
    /// The options of [`HARMLESS`], as they were written.
    others: Vec<String>,
}

/// The machine that asks.
#[derive(Clone, Debug)]
pub struct Client {
    /// Its host name.
    pub name: String,
    /// Its address.
    pub address: String,
    /// It is the server's own machine.
    pub is_server: bool,
}

/// The kinds of clients in an export. Of those that fit, the first kind counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reach {
    Host,
    Network,
    Pattern,
    World,
}

/// What `exportfs` makes of its files.
#[derive(Debug, Default)]
pub struct Exports {
    /// In the order in which they count.
    pub list: Vec<Export>,
    /// Its warnings and errors.
    pub said: String,
    /// One of them is an error.
    pub has_failed: bool,
}

impl Export {
    fn reach(&self) -> Reach {
        match self.client.as_str() {
            "*" => Reach::World,
            client if client.contains(['*', '?']) => Reach::Pattern,
            client if client.contains('/') => Reach::Network,
            _ => Reach::Host,
        }
    }

    fn has(&self, option: &str) -> bool {
        self.others.iter().any(|own| own == option)
    }

    /// Whether both give one folder to the same clients.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        self.path == other.path && self.client == other.client
    }

    /// The error is the word that no export has.
    fn take_option<'a>(&mut self, word: &'a str) -> Result<(), &'a str> {
        let (name, value) = word.split_once('=').unwrap_or((word, ""));
        let Rights { is_writable, squashes_root, squashes_all, anonymous: (user, group), .. } =
            &mut self.rights;
        match name {
            "rw" | "ro" => *is_writable = name == "rw",
            "root_squash" | "no_root_squash" => *squashes_root = name == "root_squash",
            "all_squash" | "no_all_squash" => *squashes_all = name == "all_squash",
            "anonuid" => *user = value.parse().map_err(|_| word)?,
            "anongid" => *group = value.parse().map_err(|_| word)?,
            _ if HARMLESS.contains(&name) => self.others.push(word.to_owned()),
            _ => return Err(word),
        }
        Ok(())
    }

    /// The options as `exportfs -v` lists them.
    #[must_use]
    pub fn options(&self) -> String {
        let Rights { is_writable, squashes_root, squashes_all, anonymous, .. } = self.rights;
        let (user, group) = anonymous;
        let numbers = format!("anonuid={user},anongid={group}");
        let mut words = vec![if self.has("async") { "async" } else { "sync" }, "wdelay", "hide"];
        words.extend((!self.has("subtree_check")).then_some("no_subtree_check"));
        words.extend(
            self.others.iter().map(String::as_str).filter(|word| word.starts_with("fsid=")),
        );
        words.extend((anonymous != NOBODY).then_some(&*numbers));
        words.extend([
            "sec=sys",
            if is_writable { "rw" } else { "ro" },
            if self.has("insecure") { "insecure" } else { "secure" },
            if squashes_root { "root_squash" } else { "no_root_squash" },
            if squashes_all { "all_squash" } else { "no_all_squash" },
        ]);
        words.join(",")
    }
}

impl Exports {
    fn warn(&mut self, text: &str) {
        self.said += &format!("exportfs: {text}\n");
    }

    fn fail(&mut self, text: &str) {
        self.warn(text);
        self.has_failed = true;
    }

    /// Reads a file up to its first mistake.
    fn read(&mut self, file: &str, text: &str) {
        for (number, line) in (1..).zip(text.replace("\\\n", " ").lines()) {
            let mut words = line.split_whitespace().take_while(|word| !word.starts_with('#'));
            let Some(path) = words.next() else { continue };
            let path = absolute("/", path.trim_matches('"'));
            for word in [words.next().unwrap_or_default()].into_iter().chain(words) {
                match self.read_client(&path, word) {
                    Ok(export) => self.add(export, &format!("{file} [{number}]")),
                    Err(why) => return self.fail(&format!("{file}:{number}: {why}")),
                }
            }
        }
    }

    fn read_client(&mut self, path: &str, word: &str) -> Result<Export, String> {
        if word.starts_with(['-', '@']) || self.list.len() >= MAX {
            return Err(api::not_modelled(word).plain());
        }
        let (client, options) = word.split_once('(').unwrap_or((word, ")"));
        if client == word {
            self.warn(&format!(
                "No options for {path} {word}: suggest {word}(sync) to avoid warning"
            ));
        } else if client.is_empty() {
            self.warn(&format!(
                "No host name given with {path} {word}, suggest *{word} to avoid warning"
            ));
        }
        let client = if client.is_empty() { "*" } else { client }.to_owned();
        let mut export =
            Export { path: path.to_owned(), client, rights: Rights::default(), others: Vec::new() };
        for option in options.strip_suffix(')').ok_or("syntax error: bad option list")?.split(',') {
            export.take_option(option).map_err(|word| format!("unknown keyword \"{word}\"\n"))?;
        }
        Ok(export)
    }

    fn add(&mut self, export: Export, line: &str) {
        let name = format!("{}:{}", export.client, export.path);
        if !export.has("subtree_check") && !export.has("no_subtree_check") {
            self.warn(&format!(
                "{line}: Neither 'subtree_check' or 'no_subtree_check' specified for export \
                 \"{name}\".\n  Assuming default behaviour ('no_subtree_check').\n  NOTE: this \
                 default has changed since nfs-utils version 1.0.x\n"
            ));
        }
        let Some(earlier) = self.list.iter().find(|earlier| earlier.is_like(&export)) else {
            return self.list.push(export);
        };
        let (how, mark) =
            if *earlier == export { ("", "") } else { ("incompatible ", " [IGNORED]") };
        self.fail(&format!(
            "{how}duplicated export entries:\nexportfs: \t{name}{mark}\nexportfs: \t{name}"
        ));
    }
}

/// `192.168.0.0/24` or `192.168.0.0/255.255.255.0`
fn network(text: &str) -> Option<Range> {
    let (first, mask) = text.split_once('/')?;
    let bits = mask
        .parse()
        .ok()
        .or_else(|| Some(mask.parse::<Ipv4Addr>().ok()?.to_bits().leading_ones()))?;
    Range::read(&format!("{first}/{bits}")).ok()
}

impl Engine {
    /// Reads `/etc/exports` and `/etc/exports.d`. `resolves` tells the names that have an address.
    #[must_use]
    pub fn read_exports(&self, resolves: &dyn Fn(&str) -> bool) -> Exports {
        let mut exports = Exports::default();
        for file in ["/etc/exports".to_owned()]
            .into_iter()
            .chain(self.files.glob("/", "/etc/exports.d/*.exports"))
        {
            exports
                .read(&file, &String::from_utf8_lossy(&self.files.read(&file).unwrap_or_default()));
        }
        for export in std::mem::take(&mut exports.list) {
            if export.reach() == Reach::Host && !resolves(&export.client) {
                exports.warn(&format!("Failed to resolve {}", export.client));
                continue;
            }
            if self.folder(&export.path).is_none() {
                exports.fail(&format!("Failed to stat {}: No such file or directory", export.path));
            }
            exports.list.push(export);
        }
        exports.list.sort_by_key(Export::reach);
        exports
    }

    fn is_exported_to(&self, export: &Export, client: &Client) -> bool {
        match export.reach() {
            Reach::Host => {
                [&client.name, &client.address].contains(&&self.by_hosts_file(&export.client))
            }
            Reach::Network => {
                network(&export.client).is_some_and(|range| range.has(&client.address))
            }
            Reach::Pattern | Reach::World => matches(&export.client, &client.name),
        }
    }

    /// The path that a client means on this server, and its rights there.
    fn exported(
        &self,
        client: &Client,
        asked: &str,
        version: Version,
    ) -> Result<(String, Rights), Trouble> {
        let server =
            self.nfs.server.as_ref().filter(|server| server.runs).ok_or(Trouble::Refused)?;
        let exports = || server.exports.iter().filter(|export| self.is_exported_to(export, client));
        let root = exports().find(|export| export.has("fsid=0") || export.has("fsid=root"));
        let path = match (version, root) {
            (Version::Either, _) => {
                return match self.exported(client, asked, Version::Four) {
                    Err(Trouble::Missing) => self.exported(client, asked, Version::Three),
                    found => found,
                };
            }
            (Version::Four, Some(root)) => absolute(&root.path, asked.trim_start_matches('/')),
            (Version::Three | Version::Four, _) => asked.to_owned(),
        };
        let around = exports().filter(|export| is_within(&path, &export.path));
        match around.min_by_key(|export| (path.len() - export.path.len(), export.reach())) {
            Some(export) if self.folder(&path).is_some() => Ok((path, export.rights)),
            None if version == Version::Three || exports().next().is_none() => Err(Trouble::Denied),
            None if exports().any(|export| is_within(&export.path, &path)) => Err(Trouble::Nested),
            Some(_) | None => Err(Trouble::Missing),
        }
    }

    /// Answers a client. `change` is the folder that it got last, and the one that it has now.
    ///
    /// # Errors
    /// When the server does not give the folder.
    pub fn serve_nfs(
        &mut self,
        client: &Client,
        wish: &Wish,
        change: Option<(&Entry, &Entry)>,
    ) -> Result<Share, Trouble> {
        let (path, mut rights) = self.exported(client, &wish.path, wish.options.version)?;
        let counted = self
            .nfs
            .mounts
            .iter()
            .filter(|mount| mount.share.is_some() || mount.wish == *wish && client.is_server);
        if counted
            .map(|mount| &mount.wish.place)
            .any(|place| is_within(place, &path) || is_within(&path, place))
        {
            return Err(Trouble::Nested);
        }
        rights.is_writable &= !wish.options.is_read_only;
        rights.is_full = self.disk_full;
        let mut folder = self.folder(&path).ok_or(Trouble::Missing)?;
        if let Some((base, now)) = change.filter(|(base, now)| base != now && rights.is_writable) {
            folder = merged(base, now, &folder).unwrap_or(folder);
            self.set_folder(&path, &folder);
        }
        Ok(Share { folder, rights })
    }
}
