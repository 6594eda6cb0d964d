//! The tools, the user and the folders that an image gets from its row.

use super::{Fact, Profile, rows};
use crate::program::{mark, put, write};
use crate::shell::is_busybox;
use api::Timestamp;
use os::FileTree;

/// Tools that BusyBox has, and that other distributions leave to packages.
pub(crate) const EXTRAS: [&str; 9] =
    ["wget", "nc", "ping", "nslookup", "ip", "ifconfig", "netstat", "ps", "top"];

const FOLDERS: [&str; 3] = ["/bin", "/sbin", "/usr/bin"];
const BUILT: Timestamp = Timestamp(0);

/// The system of a tag, where it is another than that of its repository.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variant {
    /// The tag names no other system.
    Usual,
    /// Debian without further packages.
    Slim,
    /// Alpine, with BusyBox.
    Alpine,
}

/// Like [`Profile::furnish`] for `nginx` or `redis`, which a first command needs before the other
/// rows are loaded.
pub fn furnish_everyday(repository: &str, version: &str, files: &mut FileTree) {
    let variant = if is_busybox(files) { Variant::Alpine } else { Variant::Usual };
    for row in [&rows::web::NGINX, &rows::data::REDIS] {
        if row.images.contains(&repository) {
            row.furnish(files, version, variant);
        }
    }
}

fn remove_tools(files: &mut FileTree, is_meant: fn(&str) -> bool) {
    for folder in FOLDERS {
        for name in files.list(folder).unwrap_or_default().iter().filter(|name| is_meant(name)) {
            let path = format!("{folder}/{name}");
            let text = String::from_utf8(files.read(&path).unwrap_or_default()).unwrap_or_default();
            if mark(&text).is_some_and(|mark| mark.starts_with("tool ")) {
                let removed = files.remove_file(&path, BUILT);
                assert!(removed.is_ok(), "an image cannot lose its tool {path}");
            }
        }
    }
}

impl Profile {
    /// Gives an image's files what the row states. Returns the image's user, if the row has one.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the other facts are about its server")]
    pub fn furnish(&self, files: &mut FileTree, version: &str, variant: Variant) -> Option<&str> {
        let mut user = None;
        for fact in self.facts_of(version) {
            match *fact {
                Fact::Tools(_) | Fact::NoShell if variant == Variant::Alpine => {}
                Fact::Tools(tools) => {
                    if !is_busybox(files) {
                        remove_tools(files, |name| EXTRAS.contains(&name));
                    }
                    remove_tools(files, |name| name == "curl");
                    let tools = if variant == Variant::Slim { &[] } else { tools };
                    for tool in tools {
                        put(files, &format!("/usr/bin/{tool}"), &format!("tool {tool}"));
                    }
                    if tools.contains(&"wget") {
                        write(files, "/etc/wgetrc", "");
                    }
                }
                Fact::NoShell => remove_tools(files, |_| true),
                Fact::User(name, id, group) => {
                    set_account(
                        files,
                        "/etc/passwd",
                        name,
                        &format!("{id}:{group}::/home/{name}:/bin/sh"),
                    );
                    if group != 0 {
                        set_account(files, "/etc/group", name, &format!("{group}:"));
                    }
                    user = Some(name);
                }
                Fact::Folder(path, owner, mode) => {
                    let made = files
                        .mkdir_all(path, BUILT)
                        .and_then(|()| files.set_owner(path, owner, BUILT))
                        .and_then(|()| files.set_mode(path, mode, BUILT));
                    assert!(made.is_ok(), "an image cannot get its folder {path}");
                }
                Fact::Holds(path, text) => write(files, path, text),
                _ => {}
            }
        }
        user
    }
}

/// Puts a line into a list of users or groups, in place of an earlier one of that name.
fn set_account(files: &mut FileTree, list: &str, name: &str, fields: &str) {
    let text = String::from_utf8(files.read(list).unwrap_or_default()).unwrap_or_default();
    let others = text.split_inclusive('\n').filter(|line| line.split(':').next() != Some(name));
    write(files, list, &format!("{}{name}:x:{fields}\n", others.collect::<String>()));
}
