//! The commands that make and remove variables: `declare`, `export`, `local`, `readonly`, `unset`.
//!
//! **Left out:** references (`-n`), case (`-l`, `-u`), and listing or exporting functions.

use crate::array::{Array, Assignment, subscripted};
use crate::env::{Env, Var};
use crate::thread::{Frame, Run, Thread};
use crate::tool::Flow;
use api::Complaint;

/// Prints an error of a command, and gives its status.
fn complain(env: &Env, run: &mut Run, why: impl Into<Complaint>) -> i32 {
    run.complain(why.into().behind(&env.prefix()));
    1
}

/// The letters of the options with that sign.
fn letters(args: &[&str], sign: char) -> String {
    args.iter().filter(|arg| **arg != "--").filter_map(|arg| arg.strip_prefix(sign)).collect()
}

/// `export A=1 B`, `local x=2`, `readonly C`, `declare -A d=([k]=v)`.
pub(super) fn declare(thread: &mut Thread, run: &mut Run, command: &str, args: &[&str]) -> Flow {
    let (mut on, mut off) = (letters(args, '-'), letters(args, '+'));
    match command {
        "export" if on.contains('n') => (on, off) = (on.replace('n', ""), "x".into()),
        "export" => on.push('x'),
        "readonly" => on.push('r'),
        _ => {}
    }
    if let Some(letter) = on.chars().chain(off.chars()).find(|c| !"aAgiprx".contains(*c)) {
        let why = api::not_modelled(format!("{command} -{letter}"));
        return Flow::Exit(complain(&thread.env, run, why));
    }
    let names: Vec<&str> = args.iter().copied().filter(|it| !it.starts_with(['-', '+'])).collect();
    if names.is_empty() {
        let has = |var: &Var| on.chars().all(|c| c == 'p' || attributes(var).contains(c));
        let vars = thread.env.vars.iter().filter(|(_, var)| has(var));
        let text: String = vars.map(|(name, var)| declaration(name, var)).collect();
        run.take(text.into_bytes(), Vec::new());
    }
    let is_local = !matches!(command, "export" | "readonly") && !on.contains('g');
    let mut status = 0;
    for arg in names {
        let done = match thread.env.vars.get(arg) {
            _ if !on.contains('p') => one(thread, run, arg, [&on, &off], is_local),
            Some(var) => {
                run.take(declaration(arg, var).into_bytes(), Vec::new());
                Ok(())
            }
            None => Err(format!("{arg}: not found").into()),
        };
        if let Err(why) = done {
            status = complain(&thread.env, run, why.behind(&format!("{command}: ")));
        }
    }
    Flow::Exit(status)
}

/// Declares `NAME`, `NAME=value` or `NAME[i]+=value`, with attributes to give and to take.
fn one(
    thread: &mut Thread,
    run: &mut Run,
    arg: &str,
    [on, off]: [&str; 2],
    is_local: bool,
) -> Result<(), Complaint> {
    let (target, value) = arg.split_once('=').map_or((arg, None), |(it, value)| (it, Some(value)));
    let appended = target.strip_suffix('+');
    let target = appended.unwrap_or(target);
    let (name, _) = subscripted(target);
    if !name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
        || !name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
    {
        return Err(format!("`{arg}': not a valid identifier").into());
    }
    let env = &mut thread.env;
    let call = thread.frames.iter_mut().rfind(|frame| matches!(frame, Frame::Call { .. }));
    let mut is_set = env.vars.contains_key(name);
    if let Some(Frame::Call { locals, .. }) = call
        && is_local
        && env.calls.last().is_some_and(|call| call.function.is_some())
        && !locals.contains_key(name)
        && !env.vars.get(name).is_some_and(|var| var.read_only)
    {
        let exported = env.vars.get(name).is_some_and(|var| var.exported);
        let outer = env.vars.insert(name.to_owned(), Var { exported, ..Var::default() });
        locals.insert(name.to_owned(), outer);
        is_set = false;
    }
    if on.contains(['a', 'A', 'i']) {
        let var = env.vars.entry(name.to_owned()).or_default();
        var.integer |= on.contains('i');
        match &var.array {
            Some(array) if on.contains('A') && !array.associative => {
                return Err(format!("{name}: cannot convert indexed to associative array").into());
            }
            None if on.contains('A') => *var.elements(false) = Array::new(true),
            None if on.contains('a') => _ = var.elements(is_set),
            Some(_) | None => {}
        }
    }
    if let Some(value) = value {
        env.assign(Assignment { append: appended.is_some(), ..Assignment::to(target, value) })?;
    } else if let Some(at) = run.declared.iter().position(|list| list.name == name) {
        env.assign(run.declared.remove(at))?;
    }
    if on.contains(['x', 'r']) || env.vars.contains_key(name) {
        let var = env.vars.entry(name.to_owned()).or_default();
        var.exported = (var.exported || on.contains('x')) && !off.contains('x');
        var.integer &= !off.contains('i');
        var.read_only |= on.contains('r');
    }
    Ok(())
}

fn attributes(var: &Var) -> String {
    let kind = var.array.as_ref().map(|array| if array.associative { 'A' } else { 'a' });
    let others =
        [var.integer.then_some('i'), var.read_only.then_some('r'), var.exported.then_some('x')];
    kind.into_iter().chain(others.into_iter().flatten()).collect()
}

fn in_quotes(text: &str) -> String {
    let escaped = text.replace('\\', "\\\\").replace('"', "\\\"");
    format!("\"{}\"", escaped.replace('$', "\\$").replace('`', "\\`"))
}

/// A variable's value as `set` lists it.
pub(super) fn value(var: &Var) -> String {
    let Some(array) = &var.array else { return var.value.clone() };
    let items = array.items().iter().map(|(key, value)| format!("[{key}]={}", in_quotes(value)));
    let last = if array.associative && !array.items().is_empty() { " " } else { "" };
    format!("({}{last})", items.collect::<Vec<_>>().join(" "))
}

fn declaration(name: &str, var: &Var) -> String {
    let value = if var.array.is_some() { value(var) } else { in_quotes(&var.value) };
    format!("declare -{:-<1} {name}={value}\n", attributes(var))
}

/// `unset NAME`, `unset 'NAME[i]'`, `unset -f NAME`.
pub(super) fn unset(thread: &mut Thread, run: &mut Run, args: &[&str]) -> Flow {
    let (env, options) = (&mut thread.env, letters(args, '-'));
    let mut status = 0;
    for arg in args.iter().filter(|arg| !arg.starts_with('-')) {
        let (name, subscript) = subscripted(arg);
        let done = match (env.vars.get(name).filter(|_| !options.contains('f')), subscript) {
            (None, _) => {
                env.functions.retain(|known, _| known != name || options.contains('v'));
                Ok(())
            }
            (Some(var), _) if var.read_only => {
                Err(format!("{name}: cannot unset: readonly variable").into())
            }
            (Some(_), None) => {
                env.vars.remove(name);
                Ok(())
            }
            (Some(_), Some("@" | "*")) => env.empty(name),
            (Some(_), Some(subscript)) => unset_element(env, name, subscript),
        };
        if let Err(why) = done {
            status = complain(env, run, why.behind("unset: "));
        }
    }
    Flow::Exit(status)
}

fn unset_element(env: &mut Env, name: &str, subscript: &str) -> Result<(), Complaint> {
    // the subscript of `unset 'a[$i]'` is expanded only now
    let subscript = subscript.trim_matches('"');
    let variable =
        subscript.strip_prefix('$').and_then(|it| env.param(it.trim_matches(['{', '}'])));
    let key = env.key(name, variable.as_deref().unwrap_or(subscript))?;
    env.vars.entry(name.to_owned()).or_default().elements(true).remove(&key);
    Ok(())
}
