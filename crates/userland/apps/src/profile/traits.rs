//! What a row says about a server's data and inputs, for those who judge a stack file.

use super::condition::Situation;
use super::unchecked::HARMLESS;
use super::{Fact, lists, rows};
use crate::StartContext;
use os::FileTree;

/// How many servers may work on the same data at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Writers {
    /// A second one is locked out or damages the data, as with any database.
    One,
    /// The data are plain files, such as uploads.
    Many,
}

/// A place in a container where its server keeps data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Kept {
    /// The absolute path of the folder or file.
    pub place: String,
    /// How many servers it takes.
    pub writers: Writers,
    /// Leaving it without a volume is a mistake, and not a choice.
    pub needs_volume: bool,
}

/// The facts about a server as it is started. Of an image without a row nothing is known.
#[derive(Clone, Debug, Default)]
pub struct ImageTraits {
    /// Where it keeps data.
    pub kept: Vec<Kept>,
    /// The volumes that its image declares, if the lab lacks that image.
    pub volumes: Vec<String>,
    /// It asks the machine's Docker socket about the swarm.
    pub reads_swarm: bool,
    /// It finds its data only under the host name that wrote them.
    pub needs_hostname: bool,
    /// Its replicas form a cluster, in which each has data of its own.
    pub clusters: bool,
    /// It holds its clients' keys in its own memory, where no second server sees them.
    pub holds_keys: bool,
    /// It is a database, whose port is seldom meant for the internet.
    pub is_database: bool,
    /// Its variables and options ask no client for a password.
    pub lacks_password: bool,
    /// It exits with 0 on its stop signal, although the lab plays only a stand-in.
    pub ends_cleanly: bool,
    /// The folder at which a new volume must lie, if the server could not write one elsewhere.
    pub writable_volume: Option<&'static str>,
    disposable: Vec<&'static str>,
    reads: Option<&'static [&'static str]>,
    any_word: Vec<&'static str>,
}

impl ImageTraits {
    /// Looks a server up. `env` has the service's variables, and then those of the image.
    #[must_use]
    pub fn of(
        repository: &str,
        version: &str,
        args: &[String],
        env: Vec<(String, String)>,
    ) -> Self {
        let place = &StartContext { env, ..StartContext::default() };
        let files = &FileTree::default();
        let at = Situation { version, args, place, files, made_by: None };
        let row = rows::with_unplayed().find(|row| row.images.contains(&repository));
        let mut all = Self::default();
        for fact in row.map(|row| row.facts(at)).unwrap_or_default() {
            #[expect(clippy::wildcard_enum_match_arm, reason = "the lab plays the other facts")]
            match fact {
                Fact::Keeps(place, writers) | Fact::MayKeep(place, writers) => {
                    let needs_volume = matches!(fact, Fact::Keeps(..));
                    let place = at.place_of(*place);
                    all.kept.push(Kept { place, writers: *writers, needs_volume });
                }
                Fact::Disposable(places) => all.disposable.extend(*places),
                Fact::Volume(place) => all.volumes.push((*place).to_owned()),
                Fact::WritableVolume(folder) => all.writable_volume = Some(folder),
                Fact::KeepsByHostname => all.needs_hostname = true,
                Fact::Clusters => all.clusters = true,
                Fact::HoldsKeys => all.holds_keys = true,
                Fact::Database => all.is_database = true,
                Fact::NoPassword => all.lacks_password = true,
                Fact::EndsCleanly => all.ends_cleanly = true,
                Fact::ReadsSwarm => all.reads_swarm = true,
                Fact::Reads(names) => all.reads = Some(names),
                Fact::AnyWord(names) => all.any_word.extend(*names),
                _ => {}
            }
        }
        all
    }

    /// Whether a mount at that place holds nothing to lose, unless the server keeps data in it.
    #[must_use]
    pub fn is_disposable(&self, place: &str) -> bool {
        lists(&self.disposable, place)
    }

    /// Whether the server may read a variable.
    #[must_use]
    pub fn reads(&self, variable: &str) -> bool {
        !lists(HARMLESS, variable) && self.reads.is_none_or(|read| lists(read, variable))
    }

    /// Whether the server starts with any word in a variable or an option.
    #[must_use]
    pub fn takes_any_word(&self, variable: &str) -> bool {
        lists(&self.any_word, variable)
    }
}
