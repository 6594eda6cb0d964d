//! `apk` of Alpine Linux, in the words of apk-tools 2.14.

use super::job::{Done, Installed, Job, Stop, bare, names};
use os::date::Civil;
use os::getopt::Opt;
use os::options;

const INDEX: &str = "/var/cache/apk/APKINDEX.tar.gz";

pub(super) const OPTIONS: &[Opt] = options! {
    "-t" "--virtual": Value, "-X" "--repository": Value, "-p" "--root": Value, "--arch": Value,
    "--cache-dir": Value, "-V" "--version", "-e" "--installed", "-v" "--verbose", "-q" "--quiet",
    "-U" "--update" "--update-cache", "-s" "--simulate",
};

pub(super) fn run(job: &mut Job<'_>) -> Done {
    let verb = job.verb();
    let changes = matches!(verb, "add" | "del" | "update" | "upgrade" | "fix");
    if let Some((_, why)) = job.barrier().filter(|_| changes) {
        job.warn(format!("ERROR: Unable to lock database: {why}"));
        return job.fail(99, format!("ERROR: Failed to open apk database: {why}"));
    }
    match verb {
        "" if job.has("-V") => job.say("apk-tools 2.14.0, compiled for x86_64."),
        "" => return job.fail(1, "usage: apk [<OPTIONS>...] COMMAND [<ARGUMENTS>...]"),
        "add" => return add(job),
        "del" => return del(job),
        "update" => {
            fetch(job, true);
            tell(job, "OK: 20071 distinct packages available");
        }
        "upgrade" | "fix" => {
            fetch(job, false);
            sum_up(job);
        }
        "info" | "list" if job.has("-e") && !job.words.is_empty() => {
            let found: Vec<_> = job.installed().into_iter().filter(|it| job.is_named(it)).collect();
            found.iter().for_each(|name| job.say(name));
            if found.len() < job.words.len() {
                return Err(Stop::Status(1));
            }
        }
        "info" | "list" if job.words.is_empty() => {
            for name in job.installed() {
                let full = format!("{name}-{}", job.version(&name));
                match verb {
                    "list" => job.say(format!("{full} x86_64 {{{name}}} [installed]")),
                    _ => job.say(if job.has("-v") { full } else { name }),
                }
            }
        }
        "search" => {
            for word in job.words.clone() {
                if job.find(word).is_some() {
                    job.say(format!("{word}-{}", job.version(word)));
                }
            }
        }
        "cache" => {}
        "info" | "list" | "audit" | "dot" | "fetch" | "index" | "manifest" | "policy" | "stats"
        | "verify" | "version" => return job.not_modelled(verb),
        _ => {
            let text = format!("ERROR: '{verb}' is not an apk command. See 'apk --help'.");
            return job.fail(1, text);
        }
    }
    Ok(())
}

/// A line that `-q` keeps back.
fn tell(job: &mut Job<'_>, line: &str) {
    if !job.has("-q") {
        job.say(line);
    }
}

/// Fetches the lists of packages, unless they are in the cache.
fn fetch(job: &mut Job<'_>, is_update: bool) {
    let no_cache = job.has("--no-cache");
    if is_update || no_cache || job.has("-U") || !job.files.exists(INDEX) {
        for line in job.text("/etc/apk/repositories").lines().take(20) {
            if let Some(url) = line.split(' ').find(|word| word.starts_with("http")) {
                tell(job, &format!("fetch {url}/x86_64/APKINDEX.tar.gz"));
            }
        }
    }
    if !no_cache {
        crate::program::write(job.files, INDEX, "");
    }
}

fn steps(job: &mut Job<'_>, verb: &str, names: &[String]) {
    for (at, name) in names.iter().enumerate() {
        let version = match job.find(name) {
            Some(_) => job.version(name),
            None => Civil::at(job.now).format("%Y%m%d.%H%M%S"),
        };
        tell(job, &format!("({}/{}) {verb} {name} ({version})", at + 1, names.len()));
    }
    if !names.is_empty() {
        tell(job, &format!("Executing busybox-{}.trigger", job.version("busybox")));
    }
}

fn sum_up(job: &mut Job<'_>) {
    let all = job.installed();
    let mebibytes = 3 + job.kilobytes(&all) / 1024;
    tell(job, &format!("OK: {mebibytes} MiB in {} packages", all.len()));
}

fn add(job: &mut Job<'_>) -> Done {
    fetch(job, false);
    let unknown = job.unknown();
    if !unknown.is_empty() {
        job.warn("ERROR: unable to select packages:");
        for word in &unknown {
            job.say(format!("  {} (no such package):\n    required by: world[{word}]", bare(word)));
        }
        return Err(Stop::Status(i32::try_from(unknown.len().min(99)).unwrap_or(1)));
    }
    let holder = job.options.value("-t").unwrap_or_default();
    let holder = holder.split_whitespace().next().unwrap_or_default();
    let mut plan = job.plan(holder);
    if !holder.is_empty() && !job.installed().iter().any(|name| name == holder) {
        plan.push(Installed::holder(holder));
    }
    steps(job, "Installing", &names(&plan));
    if !job.has("-s") {
        job.install(plan, holder);
    }
    sum_up(job);
    Ok(())
}

fn del(job: &mut Job<'_>) -> Done {
    let all = job.installed();
    if let Some(word) = job.unknown().into_iter().find(|word| all.iter().all(|it| it != word)) {
        return job.fail(1, format!("ERROR: No such package: {word}"));
    }
    let doomed = job.doomed(true);
    steps(job, "Purging", &doomed);
    job.remove(&doomed);
    sum_up(job);
    Ok(())
}
