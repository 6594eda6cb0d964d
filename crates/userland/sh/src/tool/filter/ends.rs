//! `head` and `tail`: how many lines or bytes their words ask for, and how `tail` follows files.

use super::super::{Ctx, Flow};
use super::settings::{Settings, known};
use super::{Filter, Kind, State};
use crate::step::{Answer, Ask, FOREVER};
use os::Content;
use os::getopt::{Args, Opt};
use os::options;
use os::{FileAnswer, FileAsk};

/// The pause between two looks of `tail -f`.
const FOLLOW_US: u64 = 1_000_000;

pub(super) fn ends_options(name: &str) -> &'static [Opt] {
    match name {
        "head" => options! {
            "-n" "--lines": Value, "-c" "--bytes": Value, "-q" "--quiet" "--silent",
            "-v" "--verbose",
        },
        _ => options! {
            "-n" "--lines": Value, "-c" "--bytes": Value, "-q" "--quiet" "--silent",
            "-v" "--verbose", "-f" "-F" "--follow",
        },
    }
}

/// `head` and `tail`.
pub(super) fn ends(ctx: &mut Ctx<'_>, name: &str, words: &[String]) -> Settings {
    // `-5` is an old way to write `-n 5`
    let mut words = words.to_vec();
    if let Some(first) = words.first_mut()
        && let Some(n) = first.strip_prefix('-')
        && n.starts_with(|c: char| c.is_ascii_digit())
    {
        *first = format!("-n{n}");
    }
    let args = Args::new(&words, ends_options(name));
    known(ctx, &args)?;
    let quiet = args.has("-q");

    let (mut lines, mut bytes, mut from, mut others) = (Some(10), 0, false, false);
    for option in args.given.iter().filter(|it| it.is("-n") || it.is("-c")) {
        let value = option.text();
        from = value.starts_with('+');
        others = name == "head" && value.starts_with('-');
        let digits = value.trim_start_matches(['+', '-']);
        let factor = match digits.chars().last() {
            Some('k' | 'K') => 1024,
            Some('M') => 1024 * 1024,
            _ => 1,
        };
        let number = digits
            .trim_end_matches(['k', 'K', 'M'])
            .parse::<u64>()
            .map(|n| n.saturating_mul(factor));
        match (number, option.key()) {
            (Ok(n), "lines") => lines = Some(n),
            (Ok(n), _) => {
                lines = None;
                bytes = n;
            }
            (Err(_), what) => {
                ctx.complain(format!("{name}: invalid number of {what}: '{value}'"));
                return Err(1);
            }
        }
    }
    let kind = if name == "head" && !others {
        Kind::Head { lines, bytes, left: 0, quiet, headed: false }
    } else {
        Kind::Tail { lines, bytes, from, others, held: Content::default(), quiet, headed: false }
    };
    Ok((kind, args.rest))
}

impl Filter {
    /// What `tail -f` does when it has read its files. Nothing for any other filter.
    pub(super) fn begin_to_follow(&mut self) -> Option<Flow> {
        self.followed.first()?;
        self.state = State::Following(0);
        // `tail -f /dev/null` keeps a container alive, and must cost nothing
        self.followed.retain(|(file, _)| !file.starts_with("/dev/"));
        Some(Flow::Ask(Ask::Sleep(if self.followed.is_empty() { FOREVER } else { FOLLOW_US })))
    }

    /// Prints what is new in one file, and asks for the next.
    pub(super) fn follow(&mut self, ctx: &mut Ctx<'_>, answer: Answer) -> Flow {
        let State::Following(mut at) = self.state else { return Flow::Exit(1) };
        let is_read = matches!(answer, Answer::File(_));
        if let Answer::File(FileAnswer::Bytes(content)) = answer
            && let Some((file, seen)) = self.followed.get_mut(at as usize)
        {
            let mut from = std::mem::replace(seen, content.len() as u64) as usize;
            if from > content.len() {
                ctx.complain(format!("tail: {file}: file truncated"));
                from = 0;
            }
            if from < content.len() && *file != self.current {
                self.current = file.clone();
                self.file_begins(ctx);
            }
            ctx.out.extend(content.part(from, usize::MAX));
        }
        at += u32::from(is_read);
        let next = self.followed.get(at as usize);
        self.state = State::Following(next.map_or(0, |_| at));
        let read = |(file, _): &(String, u64)| Ask::File(FileAsk::Read(ctx.path(file)));
        Flow::Ask(next.map_or(Ask::Sleep(FOLLOW_US), read))
    }

    pub(super) fn tail(&mut self, ctx: &mut Ctx<'_>) {
        let Kind::Tail { lines, bytes, from, others, held, .. } = &mut self.kind else { return };
        let all = std::mem::take(held).to_vec();
        let start = match (lines, *from) {
            (None, true) => usize::try_from(bytes.saturating_sub(1)).unwrap_or(usize::MAX),
            (None, false) => {
                all.len().saturating_sub(usize::try_from(*bytes).unwrap_or(usize::MAX))
            }
            (Some(n), true) => {
                let skip = usize::try_from(n.saturating_sub(1)).unwrap_or(usize::MAX);
                all.split_inclusive(|b| *b == b'\n').take(skip).map(<[u8]>::len).sum()
            }
            (Some(n), false) => {
                let count = all.split_inclusive(|b| *b == b'\n').count();
                let skip = count.saturating_sub(usize::try_from(*n).unwrap_or(usize::MAX));
                all.split_inclusive(|b| *b == b'\n').take(skip).map(<[u8]>::len).sum()
            }
        };
        let (before, after) = all.split_at(start.min(all.len()));
        ctx.out.extend(if *others { before } else { after });
    }
}
