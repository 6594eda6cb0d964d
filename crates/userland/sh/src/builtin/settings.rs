//! `umask`, `ulimit`, `shopt`, `stty` and `disown`: commands about settings that the lab lacks.
//!
//! A change succeeds with a note, so that a script goes on. A question fails with one.

use crate::thread::Run;
use crate::tool::Flow;

pub(super) fn answer(run: &mut Run, name: &str, args: &[&str]) -> Flow {
    let has_operand = args.iter().any(|arg| !arg.starts_with('-'));
    let is_change = match (name, args) {
        // The lab makes all files with this mask.
        ("umask", []) => {
            run.take(b"0022\n".to_vec(), Vec::new());
            return Flow::Exit(0);
        }
        ("umask", [mask]) if mask.trim_start_matches('0') == "22" => return Flow::Exit(0),
        ("umask" | "ulimit", _) => has_operand,
        ("shopt", [option, _, ..]) => option.starts_with('-') && option.contains(['s', 'u']),
        ("shopt", _) | ("stty", [] | ["-a" | "-g" | "size" | "speed"]) => false,
        _ => true,
    };
    let line = run.words.join(" ");
    run.complain(if is_change { api::without_effect(line) } else { api::not_modelled(line) });
    Flow::Exit(i32::from(!is_change))
}
