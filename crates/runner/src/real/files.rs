//! Writes a lesson's files, and keeps the run from overwriting any outside `/root` and `/tmp`.

use super::calls::{Call, file_name};
use super::hosts::{Host, Hosts};
use super::plan::Plan;
use anyhow::{Context, Result, ensure};
use locale::say;
use std::collections::BTreeMap;
use terminal::sh::quote;

/// The only directories in which a file may be replaced.
const REPLACEABLE: [&str; 2] = ["/root/", "/tmp/"];

/// A file that a command would overwrite.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Output {
    /// `None`: any machine.
    machine: Option<String>,
    path: String,
}

/// A `file` block that may be written.
pub(super) struct Upload {
    machine: String,
    path: String,
    content: String,
    exists: bool,
}

/// The files that a command names as its output. Appending to a file does not overwrite it.
pub(super) fn outputs(call: &Call) -> Vec<Output> {
    let mut paths = call.outputs.clone();
    if let Some((program, arguments)) = call.words.split_first() {
        paths.extend(output_operands(file_name(program), arguments));
    }
    let paths = paths.iter().map(|path| terminal::absolute(&call.directory, path));
    let files = paths.filter(|path| !path.starts_with("/dev/"));
    files.map(|path| Output { machine: call.machine.clone(), path }).collect()
}

fn output_operands(program: &str, arguments: &[String]) -> Vec<String> {
    let (options, operands): (Vec<String>, Vec<String>) =
        arguments.iter().cloned().partition(|word| word.starts_with('-'));
    let has_option = |short: char, long: &str| {
        let is_short = |option: &str| !option.starts_with("--") && option.contains(short);
        options.iter().any(|option| is_short(option) || option.starts_with(long))
    };
    match (program, operands.as_slice()) {
        ("tee", _) if !has_option('a', "--append") => operands,
        ("sed", [_script, files @ ..]) if has_option('i', "--in-place") => files.to_vec(),
        // Only the machine knows whether the target is a directory.
        ("cp" | "mv", [sources @ .., target]) => {
            let inside = sources.iter().map(|source| format!("{target}/{}", file_name(source)));
            inside.chain([target.clone()]).collect()
        }
        _ => Vec::new(),
    }
}

/// Fails if the plan would overwrite a file that it must not. It changes nothing.
pub(super) fn validate(plan: &Plan<'_>, hosts: &Hosts, reset: bool) -> Result<Vec<Upload>> {
    // As in the simulator, the last block of a path counts.
    let mut blocks = BTreeMap::new();
    for (machine, path, content) in &plan.lesson.files {
        blocks.insert((machine, terminal::absolute("/", path)), content);
    }
    let mut uploads = Vec::new();
    for ((machine, path), content) in blocks {
        let (_, host) = hosts.find(machine)?;
        let exists = holds(host, &format!("test -e {0} || test -L {0}", quote(&path)))?;
        let resolved = if exists { replaceable_path(host, &path)? } else { path.clone() };
        ensure!(reset || !exists, say!("enxame.real.file-exists", path, machine));
        let content = hosts.outward(content);
        uploads.push(Upload { machine: machine.clone(), path: resolved, content, exists });
    }
    for Output { machine, path } in &plan.outputs {
        let path = hosts.outward(path);
        let is_meant = |host: &&Host| machine.as_ref().is_none_or(|name| *name == host.name);
        for host in hosts.0.iter().filter(is_meant) {
            if holds(host, &format!("test -e {0} && test ! -d {0}", quote(&path)))? {
                replaceable_path(host, &path)?;
            }
        }
    }
    Ok(uploads)
}

fn holds(host: &Host, test: &str) -> Result<bool> {
    let status = host.run(&format!("{test}; echo $?"), 30)?.pop().unwrap_or_default();
    ensure!(status == "0" || status == "1", say!("enxame.real.odd-answer", answer = status));
    Ok(status == "0")
}

/// Resolves the symbolic links in the path of an existing file. Fails if it must not be replaced.
fn replaceable_path(host: &Host, path: &str) -> Result<String> {
    let is_replaceable = |path: &str| REPLACEABLE.iter().any(|prefix| path.starts_with(prefix));
    let refusal = || say!("enxame.real.protected-file", path, machine = host.name);
    ensure!(is_replaceable(path), refusal());
    let resolved = host.run(&format!("readlink -f {}", quote(path)), 30)?.pop();
    resolved.filter(|path| is_replaceable(path)).with_context(refusal)
}

pub(super) fn write(uploads: &[Upload], hosts: &Hosts) -> Result<()> {
    for Upload { machine, path, content, exists } in uploads {
        let (path, content) = (quote(path), quote(content));
        // Writing into the old file would also change its hard links, which may be anywhere.
        let prepare = match exists {
            true => format!("rm -f {path}"),
            false => format!("mkdir -p \"$(dirname {path})\""),
        };
        let script = format!("{prepare}\nset -o noclobber\nprintf %s {content} >{path}");
        hosts.find(machine)?.1.must(&script)?;
    }
    Ok(())
}
