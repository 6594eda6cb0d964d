//! Traefik's static configuration. It comes from a file, or else from options, or else from
//! variables: the first source that is there takes the place of the others.

use super::keys::{self, Keys, Major, Part, known};
use crate::program::Cx;
use api::Complaint;

const FILES: [&str; 2] = ["/etc/traefik/traefik", "/traefik"];

/// Options of version 2 that version 3 refuses with an explanation.
const REMOVED: [(&str, &str); 2] = [
    (
        "providers.docker.swarmmode",
        "Docker provider `swarmMode` option has been removed in v3, please use the Swarm Provider \
         instead.",
    ),
    (
        "pilot",
        "Pilot configuration has been removed in v3, please remove all Pilot-related install \
         configuration for Traefik to start.",
    ),
];

/// The settings, and the words in which the log names their source. The error is Traefik's.
pub(super) fn read(
    cx: &Cx<'_>,
    args: &[String],
    major: Major,
) -> Result<(Keys, String), Complaint> {
    let flags = flags(args, major)?;
    let named = flags.iter().find(|(key, _)| key.eq_ignore_ascii_case("configfile"));
    let usual =
        FILES.iter().flat_map(|file| ["toml", "yaml", "yml"].map(|end| format!("{file}.{end}")));
    let mut paths = named.map(|(_, path)| path.clone()).into_iter().chain(usual);
    if let Some((text, path)) = paths.find_map(|path| Some((cx.read(&path)?, path))) {
        let mut pairs = keys::of_file(&path, &text)?;
        // A file may hold anything beside Traefik's own groups.
        pairs.retain(|(key, _)| {
            let group = key.split('.').next().unwrap_or_default();
            major == Major::One || known(major, Part::Static, group).is_ok()
        });
        return Ok((Keys::checked(major, Part::Static, pairs)?, format!("file: {path}")));
    }
    let variables = cx.place.env.iter().filter_map(|(name, value)| {
        let key = name.strip_prefix("TRAEFIK_")?.replace('_', ".").to_lowercase();
        let group = key.split('.').next().unwrap_or_default();
        known(major, Part::Static, group).is_ok().then(|| (key.clone(), value.clone()))
    });
    let variables: Vec<_> = variables.collect();
    let (pairs, source) = match flags.is_empty() && !variables.is_empty() {
        true => (variables, "environment variables"),
        false => (flags, "flags"),
    };
    let keys = Keys::checked(major, Part::Static, pairs);
    let keys =
        keys.map_err(|why| why.behind(&format!("failed to decode configuration from {source}: ")))?;
    Ok((keys, format!("{source}.")))
}

/// The options up to the first other word. An option that Traefik lacks takes the next word.
fn flags(args: &[String], major: Major) -> Result<Vec<(String, String)>, Complaint> {
    let (mut all, mut words) = (Vec::new(), args.iter().peekable());
    while let Some(word) = words.next_if(|word| word.starts_with('-')) {
        let option = word.trim_start_matches('-');
        let (key, value) = match option.split_once('=') {
            Some(pair) => pair,
            None if major != Major::One && known(major, Part::Static, option).is_err() => {
                let missing = || format!("flag needs an argument: -{option}");
                (option, words.next().ok_or_else(missing)?.as_str())
            }
            None => {
                let takes_value = known(major, Part::Static, option)
                    .is_ok_and(|it| it.kind != keys::Kind::Switch);
                let value = words.next_if(|next| takes_value && !next.starts_with('-'));
                (option, value.map_or("true", String::as_str))
            }
        };
        all.push((key.to_owned(), value.to_owned()));
    }
    Ok(all)
}

/// Why version 3 does not start with these settings.
pub(super) fn removed(settings: &Keys) -> Option<&'static str> {
    let is_given = |key: &str| settings.0.contains_key(key) || settings.has(key);
    REMOVED.iter().find(|(key, _)| is_given(key)).map(|(_, why)| *why)
}
