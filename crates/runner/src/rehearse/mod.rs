//! `enxame rehearse`: rehearses stack files, and writes their cures if it is asked to.

mod print;

use crate::teach::{parse_cluster, parse_release, read};
use anyhow::{Context, Error, Result, ensure};
use api::Release;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueEnum};
use locale::say;
use rehearsal::{Accept, Code, Deployment, Finding, Level, Plan, Rehearsal, Source};
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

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
    #[arg(long, value_name = "LEVEL", value_parser = levels())]
    #[arg(help = say!("enxame.help.rehearse.fail-on"))]
    fail_on: Option<Level>,
    #[arg(long, help = say!("enxame.help.rehearse.strict"))]
    strict: bool,
    #[arg(long, value_name = "CODE[:SERVICE]", value_delimiter = ',')]
    #[arg(value_parser = parse_accept, help = say!("enxame.help.rehearse.accept"))]
    accept: Vec<Accept>,
    #[arg(long, value_name = "FILE", conflicts_with_all = ["cluster", "fit_nodes"])]
    #[arg(help = say!("enxame.help.rehearse.nodes"))]
    nodes: Option<PathBuf>,
    #[arg(long, default_value = "1 manager, 2 workers")]
    #[arg(help = say!("enxame.help.rehearse.cluster"))]
    cluster: String,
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
        |name: String| Level::THRESHOLDS.into_iter().find(|it| it.name() == name).ok_or(name);
    PossibleValuesParser::new(Level::THRESHOLDS.map(Level::name)).try_map(named)
}

fn parse_accept(text: &str) -> Result<Accept, String> {
    let (name, service) =
        text.split_once(':').map_or((text, None), |(name, it)| (name, Some(it.to_owned())));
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
        let name = self.file.iter().find(is_name).map(|it| it.display().to_string());
        let files = self.file.iter().filter(|it| !is_name(it)).chain(&self.compose_file);
        (files.collect(), self.name.clone().or(name))
    }

    /// A file in UTF-8 keeps its line ends and its mark, so that a cure changes nothing else.
    fn source(&self, file: &Path) -> Result<Source> {
        let (path, decoded) = (file.display().to_string(), read(file)?);
        let is_same =
            |it: &String| it.trim_start_matches('\u{feff}').replace("\r\n", "\n") == decoded;
        let exact = file.is_file().then(|| fs::read_to_string(file).ok()).flatten().filter(is_same);
        ensure!(exact.is_some() || !self.write, say!("enxame.error.not-utf8", file = path));
        Ok(Source { path, text: exact.unwrap_or(decoded) })
    }

    fn stacks(&self) -> Result<Vec<Deployment>> {
        let mut stacks: Vec<Deployment> = Vec::new();
        for word in &self.beside {
            let stem = Path::new(word).file_stem().and_then(|it| it.to_str()).unwrap_or(word);
            let (name, file) = word.split_once('=').unwrap_or((stem, word));
            let (name, source) = (Some(name.to_owned()), self.source(Path::new(file))?);
            match stacks.iter_mut().find(|it| it.name == name) {
                Some(stack) => stack.sources.push(source),
                None => {
                    stacks.push(Deployment { name, sources: vec![source], ..Deployment::default() })
                }
            }
        }
        let (files, name) = self.main_stack();
        let sources = files.iter().map(|it| self.source(it)).collect::<Result<_>>()?;
        stacks.push(Deployment { name, sources, ..Deployment::default() });
        Ok(stacks)
    }

    /// The plan, with the variables and files that `docker stack deploy` would find here.
    fn plan(&self) -> Result<Plan> {
        let cluster = parse_cluster(&self.cluster)?;
        let machines = u32::try_from(cluster.machines.len())?;
        ensure!(cluster.managers > 0 || machines == 1, say!("enxame.error.no-manager"));
        let mut plan = Plan {
            stacks: self.stacks()?,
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
        plan.read_files(&|first, path| {
            let file = Path::new(&first.path).with_file_name("").join(path);
            let is_small =
                fs::metadata(&file).is_ok_and(|it| it.is_file() && it.len() <= MOST_BYTES);
            is_small.then(|| fs::read_to_string(file).ok())?
        });
        Ok(plan)
    }
}

/// The most bytes of a file beside a stack file, which is Docker's own limit for a config.
const MOST_BYTES: u64 = 1000 << 10;

/// Rehearses a plan and proves its cures. With `--write` each cure is written, and the next one is
/// proven on the changed files.
fn rehearse(mut plan: Plan, options: &Options) -> Result<Rehearsal> {
    let mut former = Vec::new();
    loop {
        let mut rehearsal = lesson::rehearse::whole(plan.clone()).map_err(Error::msg)?;
        let first = |it: &Rehearsal| {
            let mut cured =
                it.report().findings.iter().filter_map(|it| Some((it.title(), it.cure.clone()?)));
            cured.find(|it| options.write && !former.contains(&plan.with(&it.1.sources)))
        };
        while !options.no_cures && first(&rehearsal).is_none() && rehearsal.try_cures() {}
        let Some((title, cure)) = first(&rehearsal) else { return Ok(rehearsal) };
        for Source { path, text } in &cure.sources {
            fs::write(path, text).with_context(|| path.clone())?;
        }
        let written = say!("enxame.rehearse.written", title, text = cure.advice());
        writeln!(std::io::stderr(), "{written}\n{}", cure.diff)?;
        let cured = plan.with(&cure.sources);
        former.push(std::mem::replace(&mut plan, cured));
    }
}

/// Rehearses the files. Returns whether no finding fails the run.
///
/// # Errors
/// When a file cannot be read or written, or Docker does not deploy it.
pub fn run(out: &mut impl Write, options: &Options) -> Result<bool> {
    let plan = options.plan()?;
    let files = plan.sources().map(|it| it.path.as_str()).collect::<Vec<_>>().join(", ");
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
    Ok(!report.findings.iter().any(|it| options.fails(it)))
}
