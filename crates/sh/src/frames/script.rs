//! A text becomes frames: its lines up to the first mistake, then the shell's words for that.

use super::{Env, Frame, Rc, Thread, push_list};
use crate::env::{Kind, shown};
use crate::parse::{ParseError, parse_script};

/// Has a thread run a text next.
pub(crate) fn push_script(thread: &mut Thread, text: &str) {
    let (list, mistake) = parse_script(text, thread.env.kind);
    if let Some((error, line)) = mistake {
        thread.frames.push(Frame::Mistake(syntax_error(&thread.env, &error, text, line)));
    }
    push_list(thread, Rc::new(list));
}

/// The shell's words for a text that it cannot read at that line.
pub(super) fn syntax_error(env: &Env, error: &ParseError, text: &str, line: u32) -> String {
    let in_script = env.kind == Kind::Bash && !env.interactive;
    let place = match env.file() {
        _ if !in_script => env.prefix(),
        Some(file) => format!("{file}: line {line}: "),
        None => format!("{}: -c: line {line}: ", env.name),
    };
    match (error, env.kind) {
        (ParseError::NotModelled(what), _) => format!("{place}{}\n", api::not_modelled(what)),
        (ParseError::Incomplete, _) => format!("{place}syntax error: unexpected end of file\n"),
        (ParseError::Unexpected(token), Kind::Ash) => {
            format!("{place}syntax error: unexpected \"{token}\"\n")
        }
        (ParseError::Unexpected(token), Kind::Bash) => {
            let near = format!("{place}syntax error near unexpected token `{}'\n", shown(token));
            match text.split('\n').nth(line as usize - 1).filter(|_| in_script) {
                Some(written) => format!("{near}{place}`{written}'\n"),
                None => near,
            }
        }
    }
}
