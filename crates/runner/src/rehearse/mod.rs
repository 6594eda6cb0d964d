//! `enxame rehearse`: rehearses stack files, and writes their fixes if it is asked to.

mod print;

use crate::destination::{self, Replace};
use crate::progress::ProgressLine;
use crate::teach::{parse_cluster, parse_release, read};
use anyhow::{Context, Error, Result, ensure};
use api::Release;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueEnum};
use locale::say;
use rehearsal::outline::Entry;
use rehearsal::{Accept, Code, Deployment, Finding, Level, Plan, Rehearsal, Source};
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

const DEFAULT_CLUSTER: &str = "1 manager, 2 workers";

/// The command line of a rehearsal.
#[derive(Args, Debug)]
pub struct Options {
    #[arg(required_unless_present = "compose_file", help = say!("enxame.help.rehearse.file"))]
    file: Option<PathBuf>,
    #[arg(short, long, value_name = "FILE", help = say!("enxame.help.rehearse.compose-file"))]
    compose_file: Vec<PathBuf>,
    #[arg(long, help = say!("enxame.help.rehearse.name"))]
    name: Option<String>,
    #[arg(long, value_name = "[NAME=]FILE", help = say!("enxame.help.rehearse.beside"))]
    beside: Vec<String>,
    #[arg(long, value_name = "LEVEL", default_value = "serious", value_parser = levels())]
    #[arg(help = say!("enxame.help.rehearse.fail-on"))]
    fail_on: Level,
    #[arg(long, help = say!("enxame.help.rehearse.strict"))]
    strict: bool,
    #[arg(long, value_name = "CODE[:SERVICE]", value_delimiter = ',')]
    #[arg(value_parser = parse_accept, help = say!("enxame.help.rehearse.accept"))]
    accept: Vec<Accept>,
    #[arg(long, value_name = "FILE", conflicts_with_all = ["cluster", "fit_nodes"])]
    #[arg(help = say!("enxame.help.rehearse.nodes"))]
    nodes: Option<PathBuf>,
    #[arg(long, help = say!("enxame.help.rehearse.cluster", cluster = DEFAULT_CLUSTER))]
    cluster: Option<String>,
    #[arg(long, help = say!("enxame.help.rehearse.fit-nodes"))]
    fit_nodes: bool,
    #[arg(long, value_parser = parse_release, help = say!("enxame.help.record.docker"))]
    docker: Option<Release>,
    #[arg(long, value_name = "FILE", help = say!("enxame.help.rehearse.env-file"))]
    env_file: Option<PathBuf>,
    #[arg(long, help = say!("enxame.help.rehearse.write"))]
    write: bool,
    #[arg(long, conflicts_with = "write", help = say!("enxame.help.rehearse.no-cures"))]
    no_cures: bool,
    #[arg(long, help = say!("enxame.help.rehearse.trials"))]
    trials: bool,
    #[arg(long, default_value = "text", help = say!("enxame.help.rehearse.format"))]
    format: Format,
    #[arg(long, conflicts_with = "format", help = say!("enxame.help.rehearse.json"))]
    json: bool,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Format {
    Text,
    Json,
    Sarif,
    Github,
}

fn levels() -> impl TypedValueParser<Value = Level> {
    let named =
        |name: String| Level::THRESHOLDS.into_iter().find(|level| level.name() == name).ok_or(name);
    PossibleValuesParser::new(Level::THRESHOLDS.map(Level::name)).try_map(named)
}

fn parse_accept(text: &str) -> Result<Accept, String> {
    let (name, service) = text
        .split_once(':')
        .map_or((text, None), |(name, service)| (name, Some(service.to_owned())));
    Ok(Accept { code: Code::named(name)?, service, reason: String::new() })
}

impl Options {
    fn fails(&self, finding: &Finding) -> bool {
        finding.fails(self.fail_on) || self.strict && finding.leaves_doubt()
    }

    /// The main stack's files and its name. After `-c`, a word that is no file names the stack, as
    /// it does for `docker stack deploy`.
    fn main_stack(&self) -> (Vec<&PathBuf>, Option<String>) {
        let is_name = |word: &&PathBuf| {
            !self.compose_file.is_empty() && !word.is_file() && word.extension().is_none()
        };
        let name = self.file.iter().find(is_name).map(|word| word.display().to_string());
        let files = self.file.iter().filter(|word| !is_name(word)).chain(&self.compose_file);
        (files.collect(), self.name.clone().or(name))
    }

    /// A file in UTF-8 keeps its line ends and its mark, so that a fix changes nothing else.
    fn source(&self, file: &Path) -> Result<Source> {
        let path = file.display().to_string();
        let decoded = read(file)?;
        let is_same =
            |text: &String| text.trim_start_matches('\u{feff}').replace("\r\n", "\n") == decoded;
        let exact = file.is_file().then(|| fs::read_to_string(file).ok()).flatten().filter(is_same);
        ensure!(exact.is_some() || !self.write, say!("enxame.error.not-utf8", file = path));
        Ok(Source { path, text: exact.unwrap_or(decoded) })
    }

    fn stacks(&self) -> Result<Vec<Deployment>> {
        let mut stacks: Vec<Deployment> = Vec::new();
        for word in &self.beside {
            let stem = Path::new(word).file_stem().and_then(|stem| stem.to_str()).unwrap_or(word);
            let (name, file) = word.split_once('=').unwrap_or((stem, word));
            let name = Some(name.to_owned());
            let source = self.source(Path::new(file))?;
            match stacks.iter_mut().find(|stack| stack.name == name) {
                Some(stack) => stack.sources.push(source),
                None => {
                    stacks.push(Deployment { name, sources: vec![source], ..Deployment::default() })
                }
            }
        }
        let (files, name) = self.main_stack();
        let sources = files.iter().map(|file| self.source(file)).collect::<Result<_>>()?;
        stacks.push(Deployment { name, sources, ..Deployment::default() });
        Ok(stacks)
    }

    /// The plan, with the variables and files that `docker stack deploy` would find here.
    fn plan(&self) -> Result<Plan> {
        let cluster = parse_cluster(self.cluster.as_deref().unwrap_or(DEFAULT_CLUSTER))?;
        let machines = u32::try_from(cluster.machines.len())?;
        ensure!(cluster.managers > 0 || machines == 1, say!("enxame.error.no-manager"));
        let mut plan = Plan {
            stacks: self.stacks()?,
            is_shape_assumed: self.cluster.is_none() && self.nodes.is_none(),
            fits_nodes: self.fit_nodes,
            accepted: self.accept.clone(),
            ..Plan::new(String::new(), (cluster.managers.max(1), machines))
        };
        if let Some(file) = &self.nodes {
            plan.take_nodes(&read(file)?)
                .map_err(Error::msg)
                .context(file.display().to_string())?;
        }
        plan.docker = self.docker.unwrap_or(plan.docker);
        let environment: BTreeMap<_, _> = std::env::vars_os()
            .filter_map(|(name, value)| name.into_string().ok().zip(value.into_string().ok()))
            .collect();
        plan.take_variables(environment.clone());
        if let Some(file) = &self.env_file {
            let file = Source { path: file.display().to_string(), text: read(file)? };
            plan.take_env_file(&file, environment).map_err(Error::msg)?;
        }
        let main = plan.stacks.last().map(|stack| Path::new(&stack.sources[0].path));
        let beside = main.map(|file| file.with_file_name(".env")).filter(|file| file.is_file());
        plan.unread_env_file =
            beside.filter(|_| self.env_file.is_none()).map(|file| file.display().to_string());
        let mut refusal = None;
        plan.read_files(|first, path| {
            let file = Path::new(&first.path).with_file_name("").join(path);
            read_beside(&file).map_err(|error| refusal = Some(error)).ok()?
        });
        refusal.map_or(Ok(plan), Err)
    }
}

/// The text of a file that a stack names. A missing, large or binary one is left to the lab.
fn read_beside(file: &Path) -> Result<Option<String>> {
    let is_small =
        fs::metadata(file).is_ok_and(|about| about.is_file() && about.len() <= MAX_BYTES);
    let Some(bytes) = is_small.then(|| fs::read(file).ok()).flatten() else { return Ok(None) };
    let error = match String::from_utf8(bytes) {
        Ok(text) => return Ok(Some(text)),
        Err(error) => error,
    };
    let (file, bytes) = (file.display(), error.as_bytes());
    ensure!(
        !matches!(bytes, [0xff, 0xfe, ..] | [0xfe, 0xff, ..]),
        say!("enxame.error.utf16", file)
    );
    // Half of a random key's bytes are outside ASCII, and few of a text's.
    let is_key = bytes.iter().filter(|byte| !byte.is_ascii()).count() * 4 > bytes.len();
    ensure!(
        is_key || lesson::format::encoding::is_binary(bytes),
        say!("enxame.error.code-page", file)
    );
    Ok(None)
}

/// The most bytes of a file beside a stack file, which is Docker's own limit for a config.
const MAX_BYTES: u64 = 1000 << 10;

/// Rehearses a plan and proves its fixes. With `--write` they are written, and the changed files
/// are rehearsed in turn.
fn rehearse(mut plan: Plan, options: &Options) -> Result<Rehearsal> {
    let mut former = Vec::new();
    loop {
        let mut rehearsal = find(plan.clone()).map_err(Error::msg)?;
        if options.no_cures {
            return Ok(rehearsal);
        }
        prove_fixes(&mut rehearsal, former.is_empty());
        let report = rehearsal.report();
        let fixed = plan.with(&report.all_fixed);
        former.push(plan);
        // Two fixes could undo each other for ever.
        if !options.write || former.contains(&fixed) {
            return Ok(rehearsal);
        }
        for Source { path, text } in &report.all_fixed {
            destination::write(Path::new(path), text.as_bytes(), Replace::Input)?;
        }
        for Entry { title, fix, .. } in report.sections().into_iter().flat_map(|it| it.entries) {
            let Some(fix) = fix else { continue };
            let written = say!("enxame.rehearse.written", title, text = fix.advice());
            writeln!(std::io::stderr(), "{written}\n{}", fix.diff)?;
        }
        plan = fixed;
    }
}

/// Rehearses a plan until its findings are complete.
fn find(plan: Plan) -> Result<Rehearsal, String> {
    let (mut rehearsal, line) = (lesson::rehearse::begin(plan)?, ProgressLine::new());
    loop {
        line.show(&rehearsal.progress().status());
        if !rehearsal.advance()? {
            return Ok(rehearsal);
        }
    }
}

fn prove_fixes(rehearsal: &mut Rehearsal, shows_findings: bool) {
    let line = ProgressLine::new();
    if shows_findings {
        line.show(&print::headlines(rehearsal.report()));
    }
    while rehearsal.try_fixes() {
        line.show(&rehearsal.progress().status());
    }
}

/// Rehearses the files. Returns whether no finding fails the run.
///
/// # Errors
/// When a file cannot be read or written, or Docker does not deploy it.
pub fn run(out: &mut impl Write, options: &Options) -> Result<bool> {
    let plan = options.plan()?;
    let files = plan.sources().map(|source| source.path.as_str()).collect::<Vec<_>>().join(", ");
    let rehearsal = rehearse(plan, options).context(files)?;
    let report = rehearsal.report();
    for accept in &report.unmatched {
        writeln!(std::io::stderr(), "{}", accept.unmatched())?;
    }
    match if options.json { Format::Json } else { options.format } {
        Format::Text => print::text(out, report, options)?,
        Format::Json => print::json(out, report, options)?,
        Format::Sarif => writeln!(out, "{:#}", print::sarif(report, options))?,
        Format::Github => {
            print::annotations(out, report, options)?;
            print::text(out, report, options)?;
        }
    }
    Ok(!report.findings.iter().any(|finding| options.fails(finding)))
}
