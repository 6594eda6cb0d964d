//! `dnf`, `yum`, `microdnf` and `rpm` of Fedora and its relatives, all in the words of dnf 4.

use super::job::{Done, Job, Stop, names};
use os::getopt::Opt;
use os::options;

pub(super) const OPTIONS: &[Opt] = options! {
    "--setopt": Value, "--enablerepo": Value, "--disablerepo": Value, "--releasever": Value,
    "--add-repo": Value, "-x": Value, "-q" "--quiet", "-y" "--assumeyes",
};
pub(super) const RPM_OPTIONS: &[Opt] = options! { "-q" "--query", "-a" "--all" };

/// The words of dnf's commands that are left out.
const OTHERS: &str = "info search provides repolist history group groupinstall module \
    config-manager localinstall downgrade repoquery";

pub(super) fn run(job: &mut Job<'_>) -> Done {
    let verb = job.verb();
    let changes = matches!(verb, "install" | "remove" | "erase" | "update" | "upgrade");
    match job.barrier().filter(|_| changes) {
        Some(_) if !job.root => {
            let rest = "superuser privileges (under the root user on most systems).";
            return job.fail(1, format!("Error: This command has to be run with {rest}"));
        }
        Some((number, why)) => {
            return job
                .fail(1, format!("Config error: [Errno {number}] {why}: '/var/log/dnf.log'"));
        }
        None => {}
    }
    match verb {
        "" if job.has("--version") => job.say("4.14.0"),
        "" => return job.fail(1, format!("usage: {} [options] COMMAND", job.program)),
        "install" | "reinstall" => return install(job),
        "remove" | "erase" | "autoremove" => {
            let doomed = job.doomed(true);
            transaction(job, ["Removing", "Remove", "Erasing", "Removed"], &doomed)?;
            job.remove(&doomed);
        }
        "update" | "upgrade" => return transaction(job, [""; 4], &[]),
        "clean" => tell(job, "0 files removed"),
        "makecache" => tell(job, "Metadata cache created."),
        "check-update" => {}
        "list" => {
            job.say("Installed Packages");
            for name in job.installed() {
                job.say(format!(
                    "{:40} {:24} @System",
                    format!("{name}.x86_64"),
                    job.version(&name)
                ));
            }
        }
        _ if OTHERS.split(' ').any(|it| it == verb) => return job.not_modelled(verb),
        _ => {
            let text =
                format!("No such command: {verb}. Please use /usr/bin/{} --help", job.program);
            return job.fail(1, text);
        }
    }
    Ok(())
}

fn tell(job: &mut Job<'_>, line: &str) {
    if !job.has("-q") {
        job.say(line);
    }
}

fn full_name(job: &Job<'_>, name: &str) -> String {
    format!("{name}-{}.x86_64", job.version(name))
}

fn install(job: &mut Job<'_>) -> Done {
    let unknown = job.unknown();
    unknown.iter().for_each(|word| job.say(format!("No match for argument: {word}")));
    if !unknown.is_empty() {
        return job.fail(1, format!("Error: Unable to find a match: {}", unknown.join(" ")));
    }
    for name in job.installed() {
        if job.is_named(&name) {
            tell(job, &format!("Package {} is already installed.", full_name(job, &name)));
        }
    }
    let plan = job.plan("");
    transaction(job, ["Installing", "Install", "Installing", "Installed"], &names(&plan))?;
    job.install(plan, "");
    Ok(())
}

/// Prints a transaction, asks for confirmation, and prints its progress. `words` are the heading,
/// summary, progress and final labels.
fn transaction(job: &mut Job<'_>, words: [&str; 4], names: &[String]) -> Done {
    let [heading, summary, step, done] = words;
    tell(job, "Dependencies resolved.");
    if names.is_empty() {
        tell(job, "Nothing to do.\nComplete!");
        return Ok(());
    }
    let rule = "=".repeat(80);
    let row = |cells: [&str; 5]| {
        let [name, platform, version, repository, size] = cells;
        format!(" {name:23} {platform:13} {version:18} {repository:12} {size:>8}")
    };
    let titles = row(["Package", "Architecture", "Version", "Repository", "Size"]);
    tell(job, &format!("{rule}\n{titles}\n{rule}\n{heading}:"));
    for name in names {
        let size = format!("{} k", job.kilobytes(std::slice::from_ref(name)));
        tell(job, &row([name, "x86_64", &job.version(name), "baseos", &size]));
    }
    let (count, plural) = (names.len(), if names.len() == 1 { "" } else { "s" });
    tell(job, &format!("\nTransaction Summary\n{rule}\n{summary}  {count} Package{plural}\n"));
    if !job.has("-y") {
        job.confirm("Is this ok [y/N]: ", "Operation aborted.")?;
    }
    tell(job, "Running transaction");
    let names: Vec<String> = names.iter().map(|name| full_name(job, name)).collect();
    for (at, name) in names.iter().enumerate() {
        tell(job, &format!("  {step:17}: {name:52} {:>5}", format!("{}/{count}", at + 1)));
    }
    tell(job, &format!("\n{done}:\n  {}\n\nComplete!", names.join("\n  ")));
    Ok(())
}

pub(super) fn rpm(job: &mut Job<'_>) -> Done {
    if !job.has("-q") {
        return job.not_modelled(job.first_option());
    }
    let (installed, mut result) = (job.installed(), Ok(()));
    for name in installed.iter().filter(|_| job.has("-a")).collect::<Vec<_>>() {
        job.say(full_name(job, name));
    }
    for word in job.words.clone() {
        if installed.iter().any(|name| name == word) {
            job.say(full_name(job, word));
        } else {
            job.say(format!("package {word} is not installed"));
            result = Err(Stop::Status(1));
        }
    }
    result
}
