//! The `#!` line of a script on a machine: which shell runs it, or why none does.

use api::Complaint;

/// The words that run the script `name`, which begins with `head`; or an error and its status.
/// A script without that line runs in a shell like its `caller`.
pub(crate) fn interpreter(
    name: &str,
    head: &str,
    caller: sh::Kind,
) -> Result<Vec<String>, (Complaint, i32)> {
    let line = head.strip_prefix("#!").and_then(|rest| rest.split('\n').next());
    // the carriage return of a Windows file belongs to the last word, as for the kernel
    let mut words = line.unwrap_or_default().split([' ', '\t']).filter(|word| !word.is_empty());
    let path =
        words.next().unwrap_or(if caller == sh::Kind::Dash { "/bin/sh" } else { "/bin/bash" });
    let installed = ["/bin/", "/usr/bin/"].iter().find_map(|folder| path.strip_prefix(folder));
    let program = match installed {
        Some("env") => words.find(|word| *word != "-S").unwrap_or_default(),
        installed => installed.unwrap_or_default(),
    };
    let options: Vec<String> = words.map(str::to_owned).collect();
    match (program, options.last()) {
        ("sh" | "bash" | "dash", Some(last)) if last == "\r" => {
            Err((format!("{path}: \r: No such file or directory").into(), 127))
        }
        ("sh" | "bash" | "dash", Some(last)) if last.ends_with('\r') => {
            Err((format!("{path}: -\r: invalid option").into(), 2))
        }
        ("sh" | "bash" | "dash", _) => Ok([vec![program.to_owned()], options].concat()),
        (tool, _) if sh::names().contains(&tool) || sh::Base::Machine.has(tool) => Err((
            api::not_modelled(format!("#!{tool}")).behind(&format!("bash: {name}: ")).into(),
            126,
        )),
        _ if installed == Some("env") => {
            let program = program.replace('\r', "\\r");
            Err((format!("{path}: ‘{program}’: No such file or directory").into(), 127))
        }
        _ => {
            let path = path.replace('\r', "^M");
            Err((
                format!("bash: {name}: {path}: bad interpreter: No such file or directory").into(),
                126,
            ))
        }
    }
}
