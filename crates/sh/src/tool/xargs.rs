//! `xargs`: builds command lines from standard input and lets the shell run them.

use super::misc::{quote, unescape};
use super::{Ctx, Event, Flow};
use serde::{Deserialize, Serialize};

/// Bytes of input. All of it becomes one script.
const MOST_BYTES: usize = 4 << 20;

/// An `xargs` that still reads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Xargs {
    read: Vec<u8>,
}

impl Xargs {
    pub(crate) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        match event {
            Event::Start => Flow::Read,
            Event::Stdin(_) if self.read.len() > MOST_BYTES => {
                ctx.fail(api::not_modelled("over 4 MiB of input"))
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
            match word.as_str() {
                "-r" | "--no-run-if-empty" => no_empty = true,
                "-t" => show = true,
                "-0" | "--null" => separator = Some('\0'),
                "-d" => separator = words.next().and_then(|it| unescape(it).0.chars().next()),
                "-I" => replace = words.next().cloned(),
                "-n" | "-L" | "-P" => {
                    let n = words.next().and_then(|n| n.parse().ok()).unwrap_or(usize::MAX);
                    if word == "-L" {
                        lines_each = Some(n);
                    } else if word != "-P" {
                        per_line = n;
                    }
                }
                other => match other.strip_prefix("-n").and_then(|n| n.parse().ok()) {
                    Some(n) => per_line = n,
                    None => match other.strip_prefix("-I") {
                        Some(mark) => replace = Some(mark.to_owned()),
                        None => {
                            let text = format!("invalid option -- '{}'", other.trim_matches('-'));
                            return ctx.fail(text);
                        }
                    },
                },
            }
        }
        let command: Vec<String> = words.cloned().collect();
        let command = if command.is_empty() { vec!["echo".to_owned()] } else { command };
        let text = String::from_utf8_lossy(&self.read);
        let mut lines: Vec<String> = Vec::new();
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
