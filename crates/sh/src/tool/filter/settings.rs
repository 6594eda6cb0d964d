//! A filter's command line: which filter it names, with which options and files.

use super::columns::{cut_settings, tr_settings};
use super::ends::ends;
use super::grep::grep_settings;
use super::sort::sort_settings;
use super::{Filter, Kind};
use crate::content::Content;
use crate::tool::Ctx;
use crate::tool::awk::Awk;
use crate::tool::files::Args;
use crate::tool::sed::Sed;

impl Filter {
    /// Reads the command line. The error is the exit status.
    pub(super) fn settings(&mut self, ctx: &mut Ctx<'_>) -> Result<(), i32> {
        let Kind::Named(name) = std::mem::take(&mut self.kind) else { return Ok(()) };
        let words = ctx.args();
        let (kind, files) = match name.as_str() {
            "cat" | "less" | "more" => {
                let (args, _) = Args::new(&words, "");
                if let Some(text) = args.unknown("nbuvet", &["number"]) {
                    return Err(usage(ctx, &text));
                }
                let numbered = args.has('n', "number") || args.has('b', "");
                let kind = Kind::Number { n: 0, blank: !args.has('b', "") };
                (if numbered { kind } else { Kind::Cat }, args.rest)
            }
            "nl" => (Kind::Number { n: 0, blank: false }, Args::new(&words, "bw").0.rest),
            "head" | "tail" => ends(ctx, &name, &words)?,
            "grep" | "egrep" | "fgrep" => grep_settings(ctx, &name, &words)?,
            "wc" => {
                let (args, _) = Args::new(&words, "");
                known(ctx, &args, "lwcm", &["lines", "words", "bytes", "chars"])?;
                let (l, w, c, m) = (
                    args.has('l', "lines"),
                    args.has('w', "words"),
                    args.has('c', "bytes"),
                    args.has('m', "chars"),
                );
                let all = !(l || w || c || m);
                let (lines, words, bytes) = (l || all, w || all, c || all);
                let kind =
                    Kind::Wc { lines, words, bytes, chars: m, now: [0; 4], rows: Vec::new() };
                (kind, args.rest)
            }
            "sort" => sort_settings(ctx, &words)?,
            "uniq" => {
                let (args, _) = Args::new(&words, "fs");
                let long = ["count", "repeated", "unique", "ignore-case"];
                known(ctx, &args, "cdui", &long)?;
                let flags = "cdui".chars().zip(long).filter(|(c, long)| args.has(*c, long));
                let flags = flags.map(|(c, _)| c).collect();
                (Kind::Uniq { flags, last: None, count: 0 }, args.rest)
            }
            "cut" => cut_settings(ctx, &words)?,
            "tr" => (tr_settings(ctx, &words)?, Vec::new()),
            "sed" => {
                let (sed, files) = Sed::new(&words).map_err(|text| {
                    ctx.complain(text);
                    1
                })?;
                (Kind::Sed(Box::new(sed)), files)
            }
            "awk" | "gawk" => {
                let (awk, files) = Awk::new(&words).map_err(|text| {
                    ctx.complain(text);
                    2
                })?;
                (Kind::Awk(Box::new(awk)), files)
            }
            "tee" => {
                let (args, _) = Args::new(&words, "");
                known(ctx, &args, "ai", &["append", "ignore-interrupts"])?;
                let append = args.has('a', "append");
                let kind = Kind::Tee { files: args.rest, append, held: Content::default() };
                (kind, Vec::new())
            }
            "rev" => (Kind::Rev, words),
            "tac" => (Kind::Tac(Content::default()), words),
            "envsubst" => (Kind::Envsubst(Content::default()), Vec::new()),
            _ => {
                let (args, _) = Args::new(&words, "w");
                let decode = args.has('d', "decode") || args.has('D', "");
                (Kind::Base64 { decode, held: Content::default() }, args.rest)
            }
        };
        self.kind = kind;
        self.many = files.len() > 1 || self.recursive();
        self.files = files.into();
        if self.files.is_empty() {
            self.files.push_back("-".into());
        }
        Ok(())
    }
}

/// Complains about the command line, and gives the exit status.
pub(super) fn usage(ctx: &mut Ctx<'_>, text: &str) -> i32 {
    let name = ctx.name().to_owned();
    ctx.complain(format!("{name}: {text}\nTry '{name} --help' for more information."));
    1
}

/// Refuses an option that the tool does not have.
pub(super) fn known(
    ctx: &mut Ctx<'_>,
    args: &Args,
    letters: &str,
    long: &[&str],
) -> Result<(), i32> {
    args.unknown(letters, long).map_or(Ok(()), |text| Err(usage(ctx, &text)))
}

/// A filter and its files, or the exit status.
pub(super) type Settings = Result<(Kind, Vec<String>), i32>;
