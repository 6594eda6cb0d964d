//! A filter's command line: which filter it names, with which options and files.

use super::cat::{cat_settings, nl_settings};
use super::columns::{cut_settings, tr_settings};
use super::ends::ends;
use super::grep::grep_settings;
use super::sort::sort_settings;
use super::{Filter, Kind};
use crate::tool::Ctx;
use crate::tool::awk::Awk;
use crate::tool::files::{Args, shortened};
use crate::tool::sed::Sed;
use os::Content;

impl Filter {
    /// Reads the command line, with the text of [`script_file`]. The error is the exit status.
    pub(super) fn settings(
        &mut self,
        ctx: &mut Ctx<'_>,
        script: Option<String>,
    ) -> Result<(), i32> {
        let Kind::Named(name) = std::mem::take(&mut self.kind) else { return Ok(()) };
        let words = ctx.args();
        let (kind, files) = match name.as_str() {
            "cat" | "less" | "more" => cat_settings(ctx, &words)?,
            "nl" => nl_settings(ctx, &words),
            "head" | "tail" => ends(ctx, &name, &words)?,
            "grep" | "egrep" | "fgrep" => grep_settings(ctx, &name, &words, script)?,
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
                let (sed, files) = Sed::new(&words, script).map_err(|text| {
                    ctx.complain(text);
                    1
                })?;
                (Kind::Sed(Box::new(sed)), files)
            }
            "awk" | "gawk" => {
                let (awk, files) = Awk::new(&words, script).map_err(|text| {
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
            "rev" => (Kind::Rev, words.clone()),
            "tac" => (Kind::Tac(Content::default()), words.clone()),
            "envsubst" => (Kind::Envsubst(Content::default()), Vec::new()),
            _ => {
                let (args, _) = Args::new(&shortened(&words, "w wrap"), "w");
                if let Some(width) = super::count::wrap(ctx).filter(|it| it != "0" && it != "76") {
                    ctx.complain(api::without_effect(&format!("base64 -w {width}")));
                }
                let decode = args.has('d', "decode") || args.has('D', "");
                (Kind::Base64 { decode, held: Content::default() }, args.rest)
            }
        };
        self.kind = kind;
        self.many = files.len() > 1 || self.recursive();
        if matches!(name.as_str(), "head" | "tail") {
            let (args, _) = Args::new(&words, "nc");
            self.many |= args.has('v', "verbose");
            // a pipe is not followed
            let follows =
                |file: &&String| *file != "-" && (args.has('f', "follow") || args.has('F', ""));
            self.followed = files.iter().filter(follows).map(|file| (file.clone(), 0)).collect();
        }
        self.files = files.into();
        // awk reads its standard input also behind words that only set variables
        let only_sets =
            matches!(self.kind, Kind::Awk(_)) && self.files.iter().all(|it| it.contains('='));
        if self.files.is_empty() || only_sets {
            self.files.push_back("-".into());
        }
        Ok(())
    }
}

/// The file from which `sed`, `awk` or `grep` is to read its program.
pub(super) fn script_file(ctx: &Ctx<'_>) -> Option<String> {
    let valued = match ctx.name() {
        "sed" => "efi",
        "awk" | "gawk" => "fFv",
        "grep" | "egrep" | "fgrep" => "efmABC",
        _ => return None,
    };
    // sed's `-i` has a value only within its own word
    let words: Vec<String> = ctx
        .args()
        .into_iter()
        .filter(|word| !word.ends_with('i') || !word.starts_with('-'))
        .collect();
    let (_, values) = Args::new(&shortened(&words, "f file"), valued);
    values.into_iter().find(|(letter, _)| *letter == 'f').map(|(_, file)| file)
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
