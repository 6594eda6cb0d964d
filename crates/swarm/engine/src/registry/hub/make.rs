//! From a row and a tag to an image: its layers, its configuration, its files.

use super::files::{self, codename_version};
use super::recorded::{DAY, PATH, layer, put_hello};
use super::row::Row;
use super::tag::{TaggedImage, stem};
use crate::registry::{ImageConfig, ImageData, made_up};
use api::{HealthConfig, Protocol, Timestamp};
use apps::profile::{Origin, Profile, Variant};
use apps::program::{first_word, put};
use apps::{install, packages};
use os::FileTree;

/// A megabyte as docker counts them.
const MEGABYTE: u64 = 1_000_000;

/// An image of that size with nothing in it. Its digests are made from `name`.
pub(super) fn blank(name: &str, megabytes: u64) -> ImageData {
    let id = made_up(&format!("{name} id"));
    let layers = 1 + megabytes.min(300) / 50;
    let size = megabytes * MEGABYTE / layers + 13_256;
    ImageData {
        id,
        manifest: made_up(&format!("{name} manifest")),
        created_before_s: (30 + u64::from(id.0[0]) * 3) * DAY,
        layers: (0..layers).map(|k| layer("", "", "", size + k, &format!("{name} {k}"))).collect(),
        ..ImageData::default()
    }
}

/// One image of a row.
pub(super) struct Recipe<'a> {
    pub(super) row: &'a Row,
    /// Its repository, as the table writes it.
    pub(super) name: &'a str,
    pub(super) tagged: TaggedImage<'a>,
}

impl Recipe<'_> {
    /// The last part of its repository's name.
    fn short_name(&self) -> &str {
        self.name.rsplit('/').next().unwrap_or_default()
    }

    /// A field with this image's name and version filled in.
    fn field(&self, key: &str) -> String {
        let version = self.tagged.version;
        let major = version.split('.').next().unwrap_or_default();
        let has = |word: &str| word == major || self.variant(word).is_some();
        let text = self.row.field_of(&has, key).replace('␤', "\n");
        text.replace("{v}", version).replace("{major}", major).replace("{name}", self.short_name())
    }

    fn variant(&self, wanted: &str) -> Option<&str> {
        self.tagged.variants.iter().copied().find(|word| stem(word) == wanted)
    }

    /// Its size. `first`: the rule of the first release, which knew one size a repository.
    pub(super) fn megabytes(&self, first: bool) -> u64 {
        let (system, usual) = first_word(self.row.field("on"));
        let own = self.field("size");
        let sizes = if own.is_empty() { usual } else { &own };
        let size = |at| sizes.split('/').nth(at).filter(|_| at == 0 || !first)?.parse().ok();
        let whole: u64 = size(0).unwrap_or(0);
        if self.variant("alpine").is_some() && system != "alpine" {
            size(2).unwrap_or(whole / 4)
        } else {
            self.variant("slim").and_then(|_| size(1)).unwrap_or(whole)
        }
    }

    /// The files of its distribution.
    fn base(&self) -> FileTree {
        let (system, _) = first_word(self.row.field("on"));
        let codename = self.tagged.variants.iter().find_map(|word| codename_version(word));
        match (system.strip_suffix('='), self.variant("alpine"), codename) {
            (Some(system), ..) => files::base(system, self.tagged.version),
            (_, Some(word), _) => files::base("alpine", word.trim_start_matches("alpine")),
            (_, _, Some(version)) if version.contains('.') => files::base("ubuntu", version),
            (_, _, Some(version)) => files::base("debian", version),
            _ => files::base(system, ""),
        }
    }

    /// The mark of a server that has no program of its own.
    fn server(&self) -> String {
        let (ports, log) = (self.field("ports"), self.field("log"));
        let page = match (self.field("page"), self.field("title")) {
            _ if ports.is_empty() => String::new(),
            (page, _) if !page.is_empty() => page,
            (_, title) if !title.is_empty() => format!("<title>{title}</title>"),
            _ => format!("<title>{}</title>", self.short_name()),
        };
        let kind = match Profile::of(self.name) {
            _ if self.is_demonstration() => "page".to_owned(),
            Some(_) => format!("known {} {}", self.name, self.tagged.version),
            None => "one-page".to_owned(),
        };
        format!("web {kind} {ports}|{log}|{page}")
    }

    /// A page that names its host is that of a demonstration, which has no other.
    fn is_demonstration(&self) -> bool {
        let page = self.field("page");
        page.contains("{host}") && !page.contains("\"version\"") || page.contains("{$")
    }

    /// Gives the files what the image's profile states. Returns the user that it names.
    fn furnish(&self, files: &mut FileTree) -> Option<&str> {
        let variant = match (self.variant("alpine"), self.variant("slim")) {
            _ if self.row.field("on").starts_with("alpine") => Variant::Usual,
            (Some(_), _) => Variant::Alpine,
            (None, Some(_)) => Variant::Slim,
            (None, None) => Variant::Usual,
        };
        Profile::of(self.name)?.furnish(files, self.tagged.version, variant)
    }

    /// Entry point and command, and whether their server is a page. Programs that they name and no
    /// software brought are written.
    fn start(&self, files: &mut FileTree, dir: &str) -> (Vec<String>, Vec<String>, bool) {
        let mut text = self.field("start");
        if text.is_empty() {
            text = format!("{} :", self.short_name());
        } else if text.starts_with('>') {
            text.insert_str(0, "docker-entrypoint.sh ");
        }
        let mut command = words(text.trim_start_matches('-'));
        let mut entry = Vec::new();
        if let Some(at) = command.iter().position(|word| word == ">" || word == ":") {
            entry.extend(command.drain(..=at));
        }
        let is_script = entry.pop().is_some_and(|sign| sign == ">");
        let mut write = |name: Option<&String>, mark: &str| match name {
            Some(name) if !packages::has_program(files, name) => {
                let folder = if name.contains('/') { dir } else { "/usr/local/bin" };
                put(files, &os::absolute(folder, name), mark);
                true
            }
            _ => false,
        };
        if is_script {
            write(entry.first(), &format!("entry {}", command.first().map_or("", String::as_str)));
        }
        let has_page =
            write(entry.first().filter(|_| !is_script).or(command.first()), &self.server());
        (entry, command, has_page)
    }

    /// Gives an image its files and its configuration.
    pub(super) fn fill(&self, image: ImageData) -> ImageData {
        let base = self.base();
        let mut files = base.clone();
        let is = self.field("is");
        match is.split_once('=').unwrap_or((&is, self.tagged.version)) {
            ("", _) => {}
            ("hello", _) => put_hello(&mut files),
            (software, version) => {
                install(software, version, &mut files);
            }
        }
        for name in self.field("has").split_whitespace().filter(|name| *name != "-") {
            packages::provide(name, &mut files);
        }
        let check = self.field("check");
        if let Some((program, _)) = check.split_once(' ') {
            put(&mut files, &format!("/usr/bin/{program}"), &format!("packages check {check}"));
        }
        let (user, working_dir) = (self.field("user"), self.field("dir"));
        for dir in words(&format!("{working_dir} {}", self.field("dirs"))) {
            let _made = files.mkdir_all(&dir, Timestamp(0));
        }
        let (entrypoint, cmd, has_page) = self.start(&mut files, &working_dir);
        let is_distribution = first_word(self.row.field("on")).0.ends_with('=');
        if !is_distribution && is != "hello" {
            let runs_as_root =
                user.is_empty() && is != "stand-in" && self.furnish(&mut files.clone()).is_none();
            files.assume_attributes(&|path| runs_as_root && files::is_left_to_root(&base, path));
        }
        for account in words(&format!("{user} {}", self.field("users"))) {
            files::add_user(&mut files, &account);
        }
        let user = self.furnish(&mut files).unwrap_or(&user);
        let origin = (!matches!(&*is, "stand-in" | "hello")).then(|| Origin {
            repository: self.name.to_owned(),
            version: self.tagged.version.to_owned(),
            is_stand_in: has_page && !self.is_demonstration(),
        });
        let path = match self.field("path").as_str() {
            "" => PATH.to_owned(),
            more => PATH.replacen('=', &format!("={more}:"), 1),
        };
        let (ports, health) = (self.field("ports"), self.field("health"));
        let config = ImageConfig {
            env: words(&format!("{path} {}", self.field("env"))),
            cmd,
            entrypoint,
            ports: ports
                .split(' ')
                .filter_map(|it| Some((it.parse().ok()?, Protocol::Tcp)))
                .collect(),
            working_dir,
            user: user.split(':').next().unwrap_or_default().to_owned(),
            stop_signal: self.field("stop"),
            volumes: words(&self.field("volumes")),
            healthcheck: (!health.is_empty()).then(|| HealthConfig {
                test: vec!["CMD-SHELL".to_owned(), health],
                ..HealthConfig::default()
            }),
            ..ImageConfig::default()
        };
        ImageData { config, files, origin, ..image }
    }
}

/// The words of a field; `␣` is a blank inside one.
fn words(text: &str) -> Vec<String> {
    text.split_whitespace().map(|word| word.replace('␣', " ")).collect()
}
