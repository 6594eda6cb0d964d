//! What the lab knows of an image and of its server: a row of facts, each with its source.
//!
//! Four mechanisms act on every row. [`Profile::furnish`] gives an image its tools, user and
//! folders. The `gate` keeps a server from starting where the real one would not.
//! [`Origin::unchecked`] names what a container is given and no fact speaks of. [`ImageTraits`]
//! tells a rehearsal what the server keeps and reads.
//!
//! A modelled program names its own row, so that a first command need not load them all.
//!
//! A new fact needs a source that you opened: a `File` with repository and version, a `Report`, or
//! `Model` for what the lab's own program checks. List a variable or an option only if the lab
//! obeys it or it cannot stop the real server, because a listed one gets no note. In the fact's
//! transcript (`tests/docker/transcripts/public`) the server fails, and runs once it is cured.
//!
//! **Left out:** the rights of the files inside a folder and of the
//! folders above it, and locks between machines.

pub(crate) mod access;
mod capability;
mod check;
pub(crate) mod condition;
pub(crate) mod furnish;
pub(crate) mod gate;
pub(crate) mod rows;
mod traits;
mod unchecked;
mod usage;

pub use capability::Capability;
pub use check::{Asked, HealthCheck};
pub use furnish::{Variant, furnish_everyday};
pub use traits::{ImageTraits, Kept, Writers};
pub use unchecked::Origin;
pub use usage::Usage;

use api::ApiVersion;
use condition::{Condition, Situation, Variable};

/// The row of some images that are alike.
pub struct Profile {
    /// Their repositories, as `images.txt` writes them.
    images: &'static [&'static str],
    facts: &'static [Stated],
}

/// A fact, where it holds, and how it is known.
struct Stated {
    fact: Fact,
    when: Condition,
    /// Only tests have the source, so that the page does not load it.
    #[cfg(test)]
    source: Source,
}

/// How a fact is known.
#[derive(Clone, Copy)]
#[cfg_attr(not(test), expect(dead_code, reason = "only people read a source"))]
enum Source {
    /// A repository on GitHub, a tag or a commit of it, and the file that was read there.
    File(&'static str, &'static str, &'static str),
    /// A repository on GitHub, and the number of a report in it.
    Report(&'static str, u32),
    /// The fact says what the lab's own model of the program reads or checks.
    Model,
}

/// Something that is known of an image. Names and paths in lists may have `*`.
///
/// A `says` is the end of the program's log. In it `{v}` is the version, `{folder}` the folder,
/// and `{why}`, `{Why}`, `{ERRNO}` and `{errno}` are the error as Go, C, Node and a number spell
/// it. `{made}` is the version in the [`Fact::Stamp`]; `{made-id}` and `{id}` are that and `{v}` as
/// MySQL numbers them.
enum Fact {
    /// Which of `curl` and the [`furnish::EXTRAS`] it has. BusyBox always has the extras, so there
    /// `wget` means GNU's. A variant `slim` has none, and a variant `alpine` those of BusyBox.
    Tools(&'static [&'static str]),
    /// It has neither a shell nor tools, unless it is a variant `alpine`.
    NoShell,
    /// The name, number and group of the user that it runs as, if that is not root.
    User(&'static str, u32, u32),
    /// A folder of the image, with its owner, group and mode. An empty volume takes them over.
    Folder(&'static str, (u32, u32), u32),
    /// A file of the image, with its text.
    Holds(&'static str, &'static str),
    /// The server ends unless it may write in that folder, which it makes if need be.
    Writes { folder: Variable, says: &'static str },
    /// The server ends unless that folder is its user's. Root takes the folder over.
    Owns { folder: Variable, says: &'static str },
    /// A server that starts as root ends with these words if it lacks one of the capabilities.
    Needs(&'static [Capability], &'static str),
    /// The server needs to write nowhere else, so a read-only root holds no surprise.
    WritesNoMore,
    /// The folder takes one server at a time, and this happens to a second one.
    OneWriter(Variable, SecondWriter),
    /// The server keeps data in this folder or file that its owner cannot do without.
    Keeps(Variable, Writers),
    /// Like [`Fact::Keeps`], but people also run the server on purpose without a volume there.
    MayKeep(Variable, Writers),
    /// Mounts at these places hold nothing to lose: caches, logs, or files that are only read.
    /// What the server keeps in a volume counts first, so `*` means every other place.
    Disposable(&'static [&'static str]),
    /// An image that the lab lacks declares this `VOLUME`, which hides a mount around it.
    Volume(&'static str),
    /// The server is not root, and its image prepares this folder for its data. A new volume at a
    /// folder that the image lacks would belong to root.
    WritableVolume(&'static str),
    /// The server files its data under its host name, so another name finds none.
    KeepsByHostname,
    /// Several such servers form a cluster, in which each has a folder of its own on purpose.
    Clusters,
    /// It holds its clients' keys in its own memory, where no second server sees them.
    HoldsKeys,
    /// It is a database, whose port is seldom meant for the internet.
    Database,
    /// Anybody who reaches its port may log in, unless a configuration file says otherwise.
    NoPassword,
    /// The real server of a stand-in exits with 0 on its stop signal.
    EndsCleanly,
    /// The server asks the machine's Docker socket about the swarm, which only a manager answers.
    ReadsSwarm,
    /// Variables and options with which the server starts if they hold a short word that a
    /// rehearsal has made up. A word with a meaning, such as `root`, may still stop it.
    AnyWord(&'static [&'static str]),
    /// The file in a folder where the server records its version, for [`Condition::DataSince`].
    Stamp(Variable, &'static str),
    /// The server keeps a key in a file at its first start, and ends if it later gets another.
    /// `text` is that of the file, in which `{key}` is the key in quotes.
    KeepsKey { key: Variable, file: &'static str, text: &'static str, says: &'static str },
    /// The server ends at its start with these words. The fact's condition says when.
    Refuses(&'static str),
    /// The server speaks this version of Docker's API. `{why}` is the daemon's refusal.
    /// `DOCKER_API_VERSION` chooses another version, unless it `is_pinned`.
    Speaks { api: ApiVersion, is_pinned: bool, says: &'static str, ends: bool },
    /// Whether the server also listens on `::1`.
    Ipv6(bool),
    /// Paths that a health check can ask the server for.
    Answers(&'static [&'static str]),
    /// The only variables that the server reads. Without this fact, any may matter.
    Reads(&'static [&'static str]),
    /// Variables that the lab obeys, or whose values cannot keep the server from answering.
    Variables(&'static [&'static str]),
    /// Like [`Fact::Variables`], for the options and other words of its command.
    Options(&'static [&'static str]),
    /// The only places where a mounted file can stop the server without the lab's reading it.
    /// Without this fact, that is any place but those of its folders.
    Configuration(&'static [&'static str]),
    /// The lab's model reads and judges this file, so the mount that brings it needs no note.
    ModelledFile(Variable),
}

/// What happens to the second server on a folder.
enum SecondWriter {
    /// It finds a lock, says so once a second for so many tries, and ends.
    Locked { says: &'static str, tries: u32 },
    /// It starts, and the two damage each other's data.
    Damages,
}

impl Fact {
    #[cfg_attr(not(test), expect(unused_variables, reason = "only people read a source"))]
    const fn by(self, source: Source) -> Stated {
        Stated {
            fact: self,
            when: Condition::Always,
            #[cfg(test)]
            source,
        }
    }
}

impl Stated {
    const fn when(self, when: Condition) -> Self {
        Self { when, ..self }
    }
}

impl Profile {
    /// The row of a repository. This loads all rows.
    #[must_use]
    pub fn of(repository: &str) -> Option<&'static Self> {
        rows::all().find(|row| row.images.contains(&repository))
    }

    /// The path of its [`Fact::Stamp`].
    fn stamp(&self, at: Situation<'_>) -> Option<String> {
        self.facts.iter().find_map(|stated| {
            let Fact::Stamp(folder, name) = stated.fact else { return None };
            Some(format!("{}/{name}", at.place_of(folder)))
        })
    }

    /// The facts that hold in a situation.
    fn facts(&self, at: Situation<'_>) -> Vec<&'static Fact> {
        let stamp = self.stamp(at).and_then(|path| at.read(&path));
        let at = Situation { made_by: stamp.as_deref(), ..at };
        self.facts
            .iter()
            .filter(|stated| at.holds(&stated.when))
            .map(|stated| &stated.fact)
            .collect()
    }

    /// Whether a health check can ask the server for that path.
    pub(crate) fn answers(&self, at: Situation<'_>, path: &str) -> bool {
        self.facts(at).iter().any(|fact| matches!(fact, Fact::Answers(paths) if lists(paths, path)))
    }

    /// The last words of a server that lacks what it [`Fact::Needs`], for a model without a gate.
    pub(crate) fn unmet_need(&self, at: Situation<'_>) -> Option<&'static str> {
        self.facts(at).into_iter().find_map(|fact| {
            let Fact::Needs(capabilities, says) = fact else { return None };
            at.is_root_without(capabilities).then_some(*says)
        })
    }

    /// The API that a version of the server speaks; `None` if it negotiates.
    pub(crate) fn api(&self, version: &str) -> Option<ApiVersion> {
        self.facts_of(version).into_iter().find_map(|fact| {
            let Fact::Speaks { api, .. } = fact else { return None };
            Some(*api)
        })
    }

    /// The facts that hold for a version without any setting.
    fn facts_of(&self, version: &str) -> Vec<&'static Fact> {
        let (place, files) = &Default::default();
        self.facts(Situation { version, args: &[], place, files, made_by: None })
    }
}

fn lists(patterns: &[&str], name: &str) -> bool {
    patterns.iter().any(|pattern| os::files::matches(pattern, name))
}
