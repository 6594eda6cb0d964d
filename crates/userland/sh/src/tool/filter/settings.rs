//! A filter's command line: which filter it names, with which options and files.

use super::cat::{cat_settings, nl_settings};
use super::columns::{cut_settings, tr_settings};
use super::ends::ends;
use super::grep::grep_settings;
use super::sort::sort_settings;
use super::{Filter, Kind};
use crate::tool::Ctx;
use crate::tool::awk::Awk;
use crate::tool::sed::SED;
use crate::tool::sed::Sed;
use os::Content;
use os::getopt::Args;
use os::options;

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
                let options = options! {
                    "-l" "--lines", "-w" "--words", "-c" "--bytes", "-m" "--chars",
                };
                let args = Args::new(&words, options);
                known(ctx, &args)?;
                let (l, w, c, m) = (args.has("-l"), args.has("-w"), args.has("-c"), args.has("-m"));
                let all = !(l || w || c || m);
                let (lines, words, bytes) = (l || all, w || all, c || all);
                let kind =
                    Kind::Wc { lines, words, bytes, chars: m, now: [0; 4], rows: Vec::new() };
                (kind, args.rest)
            }
            "sort" => sort_settings(ctx, &words)?,
            "uniq" => {
                let options = options! {
                    "-c" "--count", "-d" "--repeated", "-u" "--unique", "-i" "--ignore-case",
                    "-f": Value, "-s": Value,
                };
                let args = Args::new(&words, options);

                known(ctx, &args)?;
                let flags = "cdui".chars().filter(|letter| args.has_letter(*letter)).collect();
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
                let options = options! { "-a" "--append", "-i" "--ignore-interrupts" };
                let args = Args::new(&words, options);
                known(ctx, &args)?;
                let append = args.has("-a");
                let kind = Kind::Tee { files: args.rest, append, held: Content::default() };
                (kind, Vec::new())
            }
            "rev" => (Kind::Rev, words.clone()),
            "tac" => (Kind::Tac(Content::default()), words.clone()),
            "envsubst" => (Kind::Envsubst(Content::default()), Vec::new()),
            _ => {
                let options = options! { "-w" "--wrap": Value, "-d" "-D" "--decode" };
                let args = Args::new(&words, options);
                if let Some(width) = args.value("-w").filter(|it| !matches!(*it, "0" | "76")) {
                    ctx.complain(api::without_effect(format!("base64 -w {width}")));
                }
                let decode = args.has("-d");
                (Kind::Base64 { decode, held: Content::default() }, args.rest)
            }
        };
        self.kind = kind;
        self.many = files.len() > 1 || self.recursive();
        if matches!(name.as_str(), "head" | "tail") {
            let args = Args::new(&words, super::ends::ends_options(&name));
            self.many |= args.has("-v");
            // a pipe is not followed
            let follows = |file: &&String| *file != "-" && args.has("-f");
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
    let options = match ctx.name() {
        "sed" => SED,
        "awk" | "gawk" => options! { "-f" "--file": Value, "-F": Value, "-v": Value },
        "grep" | "egrep" | "fgrep" => super::grep::GREP,
        _ => return None,
    };
    Args::new(&ctx.args(), options).values("-f").next().map(str::to_owned)
}

/// Complains about the command line, and gives the exit status.
pub(super) fn usage(ctx: &mut Ctx<'_>, text: &str) -> i32 {
    let name = ctx.name().to_owned();
    ctx.complain(format!("{name}: {text}\nTry '{name} --help' for more information."));
    1
}

/// Refuses an option that the tool does not have.
pub(super) fn known(ctx: &mut Ctx<'_>, args: &Args) -> Result<(), i32> {
    args.unknown().map_or(Ok(()), |option| Err(usage(ctx, &option.complaint())))
}

/// A filter and its files, or the exit status.
pub(super) type Settings = Result<(Kind, Vec<String>), i32>;
