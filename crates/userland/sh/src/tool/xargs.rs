//! `xargs`: builds command lines from standard input and lets the shell run them.

use super::misc::unescape;
use super::{Ctx, Event, Flow};
use crate::quote;

/// Bytes of input. All of it becomes one script.
const MAX_BYTES: usize = 4 << 20;

/// An `xargs` that still reads.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Xargs {
    read: Vec<u8>,
}

impl Xargs {
    pub(crate) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        match event {
            Event::Start => Flow::Read,
            Event::Stdin(_) if self.read.len() > MAX_BYTES => {
                ctx.fail(api::not_modelled(api::note!("note.sh.input", most = "4 MiB")))
            }
            Event::Stdin(bytes) => {
                self.read.extend(bytes);
                Flow::Read
            }
            Event::Eof => self.lines(ctx),
            Event::Answer(_) => Flow::Exit(1),
            Event::Interrupt => Flow::Exit(130),
        }
    }

    fn lines(&self, ctx: &mut Ctx<'_>) -> Flow {
        let (mut per_line, mut replace, mut no_empty, mut show) = (usize::MAX, None, false, false);
        let (words, mut separator, mut lines_each) = (ctx.args(), None, None);
        let mut words = words.iter().peekable();
        while let Some(word) = words.next_if(|w| w.starts_with('-') && w.len() > 1) {
            let (option, glued) = word.split_at_checked(2).unwrap_or((word, ""));
            let mut value = || {
                Some(glued).filter(|it| !it.is_empty()).or_else(|| words.next().map(String::as_str))
            };
            match (word.as_str(), option) {
                ("-r" | "--no-run-if-empty", _) => no_empty = true,
                ("-t", _) => show = true,
                ("-0" | "--null", _) => separator = Some('\0'),
                (_, "-d") => separator = value().and_then(|it| unescape(it).0.chars().next()),
                (_, "-I") => replace = value().map(str::to_owned),
                (_, "-n") => per_line = value().and_then(|n| n.parse().ok()).unwrap_or(usize::MAX),
                (_, "-L") => lines_each = value().and_then(|n| n.parse().ok()),
                (_, "-P") => {
                    if value() != Some("1") {
                        ctx.complain(api::not_modelled_but(
                            "xargs -P",
                            api::note!("note.sh.one-at-a-time"),
                        ));
                    }
                }
                _ => return ctx.fail(api::not_modelled(word)),
            }
        }
        let command: Vec<String> = words.cloned().collect();
        let command = if command.is_empty() { vec!["echo".to_owned()] } else { command };
        let text = String::from_utf8_lossy(&self.read);
        let mut lines: Vec<String> = Vec::new();
        // each item may bring a copy of the command, and each mark a copy of the item
        let marks = replace.as_ref().map_or(0, |mark| command.concat().matches(mark).count());
        let copies = if per_line == usize::MAX && lines_each.is_none() && marks == 0 {
            1
        } else {
            text.split_whitespace().count()
        };
        let size = copies.saturating_mul(command.concat().len());
        if size.max(marks.saturating_mul(text.len())) > MAX_BYTES {
            return ctx.fail(api::not_modelled(api::note!("note.sh.commands")));
        }
        if let Some(mark) = replace {
            for item in text.split(separator.unwrap_or('\n')).filter(|l| !l.trim().is_empty()) {
                let words = command.iter().map(|w| quote(&w.replace(&mark, item.trim_start())));
                lines.push(words.collect::<Vec<_>>().join(" "));
            }
        } else {
            let ends_item = |c: char| separator.map_or(" \t\n\0".contains(c), |own| c == own);
            let items = |text| str::split(text, ends_item).filter(|item| !item.is_empty());
            let whole: Vec<&str> = match lines_each {
                Some(_) => text.lines().filter(|line| !line.trim().is_empty()).collect(),
                None => items(&text).collect(),
            };
            if whole.is_empty() && !no_empty {
                lines.push(command.iter().map(|w| quote(w)).collect::<Vec<_>>().join(" "));
            }
            for chunk in whole.chunks(lines_each.unwrap_or(per_line).clamp(1, 5_000)) {
                let words =
                    command.iter().map(String::as_str).chain(chunk.iter().flat_map(|it| items(it)));
                lines.push(words.map(quote).collect::<Vec<_>>().join(" "));
            }
        }
        if show {
            for line in &lines {
                ctx.complain(line);
            }
        }
        // any command that failed makes the whole fail with 123
        let mut text = String::from("__x=0\n");
        for line in lines {
            text.push_str(&line);
            text.push_str(" </dev/null || __x=123\n");
        }
        text.push_str("(exit $__x)");
        Flow::Eval(text)
    }
}
