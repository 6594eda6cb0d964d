//! `pip`: libraries are folders in `site-packages`, with no code in them.
//!
//! A library that the lab does not know is refused, unless its version is pinned: such a name comes
//! from `pip freeze` and is no slip.

use super::libraries::{Known, PIP, PYTHON_MODULES};
use super::read::{has, source};
use super::texts::{end, end_as, exit, lacks_library, not_modelled, say, skipped, unknown_library};
use super::{Started, command_line, exists, minor, save, whole};
use crate::launch::which;
use crate::program::{Cx, put};
use os::absolute;
use os::getopt::Args;
use os::{options, printed};

/// Libraries of one command.
const MAX: usize = 500;

/// A library: its name as its authors write it, and its version.
type Library = (String, String);

fn plain(name: &str) -> String {
    name.to_ascii_lowercase().replace(['-', '.'], "_")
}

fn known(name: &str) -> Option<&'static Known> {
    let name = plain(name);
    PIP.iter().find(|it| plain(it.name) == name)
}

fn site(prefix: &str, version: &str) -> String {
    absolute(prefix, &format!("lib/python{}/site-packages", minor(version)))
}

/// The folder above the `bin` of the Python that runs.
fn prefix(cx: &Cx<'_>) -> String {
    let called = cx.argv.first().filter(|called| called.contains("/bin/")).map(|it| whole(cx, it));
    let path = called.or_else(|| which(cx.files, "python3", cx.place)).unwrap_or_default();
    let own = absolute(&path, "../..");
    if exists(cx, &format!("{own}/pyvenv.cfg")) { own } else { "/usr/local".to_owned() }
}

fn users_prefix(cx: &Cx<'_>) -> String {
    absolute(Some(cx.env("HOME")).filter(|home| !home.is_empty()).unwrap_or("/root"), ".local")
}

/// The folders in which Python looks for libraries.
fn sites(cx: &Cx<'_>, version: &str) -> Vec<String> {
    let named = cx.env("PYTHONPATH").split(':').filter(|it| !it.is_empty()).map(|it| whole(cx, it));
    named.chain([site(&prefix(cx), version), site(&users_prefix(cx), version)]).collect()
}

/// Whether Python or an installed library has that module.
pub(super) fn has_module(cx: &Cx<'_>, version: &str, module: &str) -> bool {
    PYTHON_MODULES.contains(&module)
        || sites(cx, version).iter().any(|site| cx.files.exists(&format!("{site}/{module}")))
}

fn installed(cx: &Cx<'_>, sites: &[String]) -> Vec<Library> {
    let names = sites.iter().flat_map(|site| cx.files.list(site).unwrap_or_default());
    let library = |name: String| {
        let (name, version) = name.strip_suffix(".dist-info")?.rsplit_once('-')?;
        Some((name.to_owned(), version.to_owned()))
    };
    sorted(names.filter_map(library).collect())
}

fn sorted(libraries: Vec<Library>) -> Vec<Library> {
    let by_name: std::collections::BTreeMap<_, _> = libraries
        .into_iter()
        .map(|(name, version)| (plain(&name), format!("{name} {version}")))
        .collect();
    let pair =
        |both: String| both.split_once(' ').map(|(name, version)| (name.into(), version.into()));
    by_name.into_values().filter_map(pair).collect()
}

pub(super) fn pip(cx: &mut Cx<'_>, version: &str, args: &[String]) -> Started {
    let options = options! {
        "-r" "--requirement": Value, "-t" "--target": Value, "--prefix": Value,
        "-w" "--wheel-dir": Value, "-f" "--find-links": Value, "-i" "--index-url": Value,
        "--extra-index-url": Value, "--trusted-host": Value, "--timeout": Value,
        "--default-timeout": Value, "-c" "--constraint": Value, "--root-user-action": Value,
        "-q" "-qq" "--quiet", "--version" "-V",
    };
    let words = command_line(args, options);
    let present = installed(cx, &sites(cx, version));
    match words.operand(0) {
        "install" | "wheel" => return add(cx, version, &words, &present),
        "freeze" => {
            present.iter().for_each(|(name, version)| cx.out(format!("{name}=={version}\n")))
        }
        "list" => {
            let rows = sorted([present, vec![("pip".to_owned(), "24.3.1".to_owned())]].concat());
            let wide =
                rows.iter().fold((7, 7), |(a, b), row| (a.max(row.0.len()), b.max(row.1.len())));
            let head =
                [("Package".into(), "Version".into()), ("-".repeat(wide.0), "-".repeat(wide.1))];
            for (name, version) in head.into_iter().chain(rows) {
                cx.out(format!("{name:0$} {version}\n", wide.0));
            }
        }
        "cache" | "config" | "check" => {}
        "" if words.has("--version") => {
            return end_as(cx, "pip", printed!("version", version, minor(version), ""));
        }
        _ => return not_modelled(cx),
    }
    exit(cx, 0)
}

fn add(cx: &mut Cx<'_>, version: &str, words: &Args, present: &[Library]) -> Started {
    let mut wanted = words.operands(1).to_vec();
    for file in words.values("-r") {
        let Some(list) = source(cx, file) else { return end(cx, printed!("pip-lacks-file", file)) };
        let lines = list.lines().map(|line| line.split('#').next().unwrap_or("").trim());
        wanted.extend(
            lines.filter(|line| !line.is_empty() && !line.starts_with('-')).map(Into::into),
        );
        wanted.truncate(MAX);
    }
    if wanted.is_empty() && !words.has("-r") {
        return end(cx, printed!("pip-lacks-name"));
    }
    let quiet = words.has("-q");
    let (mut new, mut next): (Vec<Library>, _) = (Vec::new(), 0);
    while let Some(wish) = wanted.get(next).filter(|_| next < MAX).cloned() {
        next += 1;
        let wheel = wish
            .strip_suffix("-py3-none-any.whl")
            .and_then(|it| it.rsplit('/').next()?.rsplit_once('-'));
        let name = wish.split(|c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c)).next()?;
        let pinned =
            wish.split_once("==").and_then(|(_, it)| it.trim().split([' ', ';', ',', '/']).next());
        let (name, pinned) = wheel.map_or((name, pinned), |(name, version)| (name, Some(version)));
        let same = |library: &&Library| plain(&library.0) == plain(name);
        let old = present.iter().find(same).filter(|old| pinned.is_none_or(|it| it == old.1));
        let library = match (known(name), pinned) {
            _ if new.iter().any(|it| same(&it)) => continue,
            _ if wish.starts_with(['.', '/']) && wheel.is_none() => {
                cx.complain(skipped(format!("pip install {wish}")));
                continue;
            }
            _ if has("pip setuptools wheel", name)
                || (old.is_some() && words.operand(0) == "install") =>
            {
                if !quiet {
                    say(cx, printed!("pip-has", wish, site(&prefix(cx), version)));
                }
                continue;
            }
            (Some(known), _) => {
                wanted.extend(known.needs.iter().map(|it| (*it).to_owned()));
                (known.name.to_owned(), pinned.unwrap_or(known.version).to_owned())
            }
            (_, Some(pinned)) if !name.is_empty() => {
                cx.complain(unknown_library(name));
                (name.to_owned(), pinned.to_owned())
            }
            _ => return lacks_library(cx, printed!("pip-lacks-library", wish), &wish, Some("==")),
        };
        if !quiet {
            say(cx, printed!("pip-collects", wish, plain(&library.0), library.1));
        }
        new.push(library);
    }
    let prefix = match words.value("--prefix") {
        Some(folder) => whole(cx, folder),
        None if words.has("--user") => users_prefix(cx),
        // pip turns to the user's own folder when it cannot write to the system's.
        None if !cx.user().is_root() && prefix(cx) == "/usr/local" => users_prefix(cx),
        None => prefix(cx),
    };
    let site = words.value("-t").map_or_else(|| site(&prefix, version), |it| whole(cx, it));
    for (name, number) in &new {
        if words.operand(0) == "wheel" {
            let folder = words.value("-w").unwrap_or(".");
            save(cx, &format!("{folder}/{}-{number}-py3-none-any.whl", plain(name)), "");
            continue;
        }
        for (_, old) in present.iter().filter(|old| old.0 == *name) {
            let _gone = cx.files.remove_all(&format!("{site}/{name}-{old}.dist-info"), cx.now);
        }
        let known = known(name);
        let module = known.and_then(|it| it.module).map_or_else(|| plain(name), Into::into);
        save(cx, &format!("{site}/{module}/__init__.py"), "");
        save(cx, &format!("{site}/{name}-{number}.dist-info/METADATA"), &format!("Name: {name}\n"));
        for program in known.iter().flat_map(|it| it.programs) {
            put(cx.files, &format!("{prefix}/bin/{program}"), &format!("lang {program} {number}"));
        }
    }
    let names: Vec<_> = new.iter().rev().map(|(name, _)| name.clone()).collect();
    let both: Vec<_> =
        sorted(new).iter().map(|(name, number)| format!("{name}-{number}")).collect();
    let tells = !quiet && !names.is_empty() && words.operand(0) == "install";
    if tells {
        end(cx, printed!("pip-installed", names.join(", "), both.join(" ")))
    } else {
        exit(cx, 0)
    }
}
