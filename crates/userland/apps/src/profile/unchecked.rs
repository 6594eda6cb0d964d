//! What a container is given and its image's row does not speak of. The lab says yes to such a
//! thing without knowing, so a note names it.

use super::condition::Situation;
use super::furnish::EXTRAS;
use super::{Fact, HealthCheck, Profile, SecondWriter, Usage, lists};
use crate::StartContext;
use crate::packages::has_program;
use api::{Words, note};
use os::FileTree;
use serde::{Deserialize, Serialize};

/// Variables that stop no server.
pub(super) const HARMLESS: &[&str] = &["TZ", "LANG", "LC_*", "PUID", "PGID", "UMASK"];

/// The lab reads a script of these and does not run it.
const LANGUAGES: &[&str] = &["node", "python*", "php", "ruby", "java"];

/// Places that people mount into any container.
const USUAL_MOUNTS: &[&str] = &["/etc/localtime", "/etc/timezone", "/run/secrets/*"];

/// Which public image an image is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Origin {
    /// Its repository, as `images.txt` writes it.
    pub repository: String,
    /// Its version in full.
    pub version: String,
    /// Its server is a page that stands for the real program.
    pub is_stand_in: bool,
}

/// What the facts of a row cover.
#[derive(Default)]
struct Covered {
    tools: bool,
    ipv6: bool,
    all_writes: bool,
    versions: bool,
    /// A dropped capability is known to stop the server. No fact says that the others are spare.
    capabilities: bool,
    reads: Option<&'static [&'static str]>,
    configuration: Option<&'static [&'static str]>,
    variables: Vec<&'static str>,
    options: Vec<&'static str>,
    modelled_file: Option<String>,
    paths: Vec<&'static str>,
    /// The folders that the server writes.
    folders: Vec<String>,
    /// The folder that takes one writer.
    single: Option<(String, &'static SecondWriter)>,
}

impl Covered {
    fn by(facts: Vec<&'static Fact>, at: Situation<'_>) -> Self {
        let mut all = Self::default();
        for fact in facts {
            match fact {
                Fact::Tools(_) | Fact::NoShell => all.tools = true,
                Fact::Ipv6(_) => all.ipv6 = true,
                Fact::WritesNoMore => all.all_writes = true,
                Fact::Stamp(..) => all.versions = true,
                Fact::Needs(needed, _) => all.capabilities |= at.is_root_without(needed),
                Fact::Reads(names) => all.reads = Some(names),
                Fact::Configuration(places) => all.configuration = Some(places),
                Fact::ModelledFile(file) => all.modelled_file = Some(at.place_of(*file)),
                Fact::Variables(names) => all.variables.extend(*names),
                Fact::Options(names) => all.options.extend(*names),
                Fact::Answers(paths) => all.paths.extend(*paths),
                Fact::Writes { folder, .. } => all.folders.push(at.place_of(*folder)),
                Fact::OneWriter(folder, second) => {
                    all.single = Some((at.place_of(*folder), second));
                }
                Fact::User(..)
                | Fact::Folder(..)
                | Fact::Owns { .. }
                | Fact::Holds(..)
                | Fact::Keeps(..)
                | Fact::MayKeep(..)
                | Fact::Disposable(_)
                | Fact::KeepsByHostname
                | Fact::Clusters
                | Fact::HoldsKeys
                | Fact::Database
                | Fact::NoPassword
                | Fact::Volume(_)
                | Fact::WritableVolume(_)
                | Fact::EndsCleanly
                | Fact::ReadsSwarm
                | Fact::AnyWord(_)
                | Fact::KeepsKey { .. }
                | Fact::Refuses(_)
                | Fact::Speaks { .. } => {}
            }
        }
        all
    }

    fn has_variable(&self, name: &str) -> bool {
        lists(HARMLESS, name)
            || lists(&self.variables, name)
            || self.reads.is_some_and(|read| !lists(read, name))
    }

    fn has_mount(&self, place: &str) -> bool {
        lists(USUAL_MOUNTS, place)
            || self.modelled_file.as_ref().is_some_and(|file| is_within(file, place))
            || self.folders.iter().any(|folder| is_within(folder, place))
            || self.configuration.is_some_and(|unread| !lists(unread, place))
    }

    /// Whether two tasks may damage a folder without any sign of it in the lab.
    fn may_clash_in(&self, place: &str, is_stand_in: bool) -> bool {
        match &self.single {
            Some((folder, SecondWriter::Damages)) => is_within(folder, place),
            Some((_, SecondWriter::Locked { .. })) => false,
            None => is_stand_in && !self.all_writes,
        }
    }

    /// The options of a command that no fact covers. Any other word but the first may be a
    /// password, and is never named.
    fn of_command<'a>(
        &self,
        args: &'a [String],
        is_stand_in: bool,
        files: &FileTree,
    ) -> Vec<&'a str> {
        let Some(first) = args.first() else { return Vec::new() };
        let name = first.rsplit('/').next().unwrap_or(first);
        // A tool or a client has a model of its own, which judges its options.
        let is_client = !is_stand_in && has_program(files, name) && !lists(&self.options, name);
        if is_client || matches!(name, "sh" | "bash") || sh::names().contains(&name) {
            return Vec::new();
        }
        let mut names = vec![name_of(first)];
        for (before, word) in args.iter().zip(&args[1..]) {
            // PostgreSQL takes its settings as `-c name=value`.
            let is_setting = before == "-c" && word.contains('=');
            if is_setting || word.starts_with('-') {
                names.push(name_of(word));
            }
        }
        names.retain(|name| !lists(&self.options, name));
        names
    }

    /// The words of a health check on which its result rests, and that no fact covers.
    fn of_check(&self, test: &[String], is_stand_in: bool, files: &FileTree) -> Vec<String> {
        if test.is_empty() {
            return Vec::new();
        }
        let check = HealthCheck::parse(test);
        let tool = check.programs().find(|name| *name == "curl" || EXTRAS.contains(name));
        let program = match tool {
            Some(_) if self.tools => None,
            Some(tool) => Some(tool),
            None => check.program.as_deref().filter(|name| is_stand_in || lists(LANGUAGES, name)),
        };
        let prefers_ipv6 = tool == Some("wget") && crate::shell::wget_prefers_ipv6(files);
        let address =
            check.address().filter(|address| !self.has_address(address, is_stand_in, prefers_ipv6));
        program.into_iter().chain(address).map(str::to_owned).collect()
    }

    fn has_address(&self, address: &str, is_stand_in: bool, prefers_ipv6: bool) -> bool {
        let host_and_path = address.rsplit("://").next().unwrap_or_default();
        if prefers_ipv6 && host_and_path.starts_with("localhost") && !self.ipv6 {
            return false;
        }
        let path = host_and_path.find('/').map_or("/", |at| &host_and_path[at..]);
        !is_stand_in || lists(&self.paths, path)
    }
}

fn is_within(inner: &str, outer: &str) -> bool {
    os::files::parts(inner).starts_with(&os::files::parts(outer))
}

impl Origin {
    /// The parts of a usage that the lab cannot judge. `files` and `env` are the image's own.
    #[must_use]
    pub fn unchecked(&self, usage: &Usage, files: &FileTree, env: &[String]) -> Vec<Words> {
        let pairs = usage.env.iter().chain(env).filter_map(|entry| entry.split_once('='));
        let env = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        let lacking = usage.lacking.clone();
        let place =
            &StartContext { env, user: usage.user.clone(), lacking, ..StartContext::default() };
        let args = &usage.args[..];
        let at = Situation { version: &self.version, args, place, files, made_by: None };
        let facts = Profile::of(&self.repository).map(|row| row.facts(at)).unwrap_or_default();
        let is_unknown = facts.is_empty();
        let covered = Covered::by(facts, at);

        let mut all: Vec<Words> = Vec::new();
        if let words @ [_, ..] = &covered.of_check(&usage.check, self.is_stand_in, files)[..] {
            all.push(note!("note.profile.check", words = words.join(" ")).into());
        }
        // The image of a system or a language has no server of its own.
        if !self.is_stand_in && covered.reads.is_none() {
            return all;
        }
        if usage.is_read_only && !covered.all_writes {
            all.push("read_only".into());
        }
        if usage.drops_capabilities && !covered.capabilities {
            all.push("cap_drop".into());
        }
        if let Some(image) = usage.former.as_ref().filter(|_| self.is_stand_in && !covered.versions)
        {
            all.push(note!("note.profile.data", image).into());
        }
        let clashes =
            usage.shared.iter().filter(|place| covered.may_clash_in(place, self.is_stand_in));
        all.extend(clashes.map(|folder| note!("note.profile.writers", folder).into()));
        let mounts =
            usage.bound.iter().map(String::as_str).filter(|place| !covered.has_mount(place));
        let options = covered.of_command(args, self.is_stand_in, files);
        let variables = usage.env.iter().map(|entry| name_of(entry));
        let variables = variables.filter(|name| !covered.has_variable(name));
        all.extend(mounts.chain(options).chain(variables).map(Words::from));
        if is_unknown && all.is_empty() {
            all.push(note!("note.profile.start").into());
        }
        all
    }
}

fn name_of(setting: &str) -> &str {
    setting.split(['=', ' ']).next().unwrap_or_default()
}
