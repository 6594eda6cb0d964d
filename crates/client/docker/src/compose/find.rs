//! Finds a project's files and reads them, with the files that they name.
//!
//! A command's function runs again after each answer, so whatever takes long is done `once`.

use super::words::Line;
use super::{Member, Voice};
use crate::script::{Cx, Flow, Stop, exit, fail};
use api::Complaint;
use compose::project::Program::{self, Plugin, Standalone};
use compose::project::file::File;
use compose::project::model::{Project, Sources};
use compose::project::variables::Expander;
use compose::value::{items, sub};
use compose::{Dict, Vars, absolute};
use std::rc::Rc;

/// The most files that are read for one project.
const MAX_FILES: usize = 100;

/// The statuses of the plugin 2.21 for a file that is not there, and for one that is wrong.
const NOT_FOUND: i32 = 14;
const WRONG: i32 = 15;

const OBSOLETE: &str = "the attribute `version` is obsolete, it will be ignored, please remove it \
                        to avoid potential confusion";

const NO_FILE: &str = "
        Can't find a suitable configuration file in this directory or any
        parent. Are you in the right directory?

        Supported filenames: docker-compose.yml, docker-compose.yaml, compose.yml, compose.yaml
        ";

/// Commands that need no more than the containers: `docker-compose` does not warn of variables
/// for them, and the plugin does without a file if the project is named.
const OF_CONTAINERS: &[&str] = &[
    "events", "exec", "kill", "logs", "pause", "ps", "restart", "rm", "start", "stop", "top",
    "unpause",
];

/// More commands for which the plugin does without a file if the project is named.
const OF_LABELS: &[&str] =
    &["attach", "commit", "cp", "down", "export", "images", "port", "stats", "volumes", "wait"];

/// Commands for which 5.5 reads the files only to learn the project's name.
pub(super) const BY_NAME: &[&str] =
    &["attach", "commit", "cp", "exec", "export", "images", "port", "stats", "top"];

fn needs_no_file(command: &str) -> bool {
    OF_CONTAINERS.contains(&command) || OF_LABELS.contains(&command)
}

/// A project that is known by its containers alone.
fn of_containers(cx: &mut Cx<'_>, name: &str) -> Flow<Project> {
    Ok(Project::of_services(name, Member::all(cx, name)?.iter().map(Member::service)))
}

/// The project that a command line means.
pub(super) fn project(cx: &mut Cx<'_>, voice: Voice, line: &Line) -> Flow<Project> {
    let global = &line.global;
    let without_file = !global.changed("file") || BY_NAME.contains(&line.command);
    match global.get("project-name").filter(|name| !name.is_empty()) {
        // 5.5 does not even look for a file.
        Some(name) if voice.is_5() && without_file && needs_no_file(line.command) => {
            of_containers(cx, &name.to_lowercase())
        }
        _ => of_files(cx, voice, line),
    }
}

fn of_files(cx: &mut Cx<'_>, voice: Voice, line: &Line) -> Flow<Project> {
    let (global, cwd) = (&line.global, &cx.env.cwd.clone());
    let simple = OF_CONTAINERS.contains(&line.command);
    let mut names = global.list("file");
    let first_dir = |names: &[String]| match (global.get("project-directory"), names.first()) {
        (Some(dir), _) => absolute(cwd, dir),
        (None, Some(first)) => folder(&absolute(cwd, first)).to_owned(),
        (None, None) => cwd.clone(),
    };
    let mut vars = environment(cx, voice, global.list("env-file"), &first_dir(&names))?;
    if let Some(list) = vars.get("COMPOSE_FILE").filter(|list| names.is_empty() && !list.is_empty())
    {
        names = list.split(':').map(str::to_owned).collect();
    }
    if names.is_empty() {
        names = usual(cx, voice, global.get("project-directory").unwrap_or("."))?;
        // the file may be in a folder above, and its `.env` with it
        if voice.is(Plugin) && first_dir(&names) != *cwd {
            vars = environment(cx, voice, global.list("env-file"), &first_dir(&names))?;
        }
    } else if voice.is(Standalone) {
        for name in names.iter_mut().filter(|name| !name.starts_with('/') && *name != "-") {
            name.insert_str(0, "./");
        }
    }
    let given = global.get("project-name").or(vars.get("COMPOSE_PROJECT_NAME").map(String::as_str));
    let given = given.filter(|name| !name.is_empty());
    match given {
        Some(name) if voice.is(Plugin) && normal(name, Plugin) != name => {
            if voice.is_5() && needs_no_file(line.command) {
                return of_containers(cx, &name.to_lowercase());
            }
            return exit(
                voice.status(WRONG),
                format!(
                    "invalid project name \"{name}\": must consist only of lowercase alphanumeric \
                 characters, hyphens, and underscores as well as start with a letter or number"
                ),
            );
        }
        _ if !names.is_empty() => {}
        Some(name) if voice.is(Plugin) && needs_no_file(line.command) => {
            return of_containers(cx, name);
        }
        _ if voice.is(Standalone) => return fail(NO_FILE),
        _ => return exit(voice.status(NOT_FOUND), "no configuration file provided: not found"),
    }
    let dir = first_dir(&names);
    let mut reader = Reader {
        voice,
        vars: &vars,
        interpolate: !line.flags.bool("no-interpolate"),
        unset: Vec::new(),
        sources: Sources::default(),
        bytes: 0,
    };
    let read = reader.all(cx, &names, &dir);
    // a question that is still open has nothing to say yet
    if read != Err(Stop::Pending) && !(voice.is(Standalone) && simple) {
        for name in reader.unset.iter().take(MAX_FILES) {
            let name = voice.pick(name.clone(), format!("\"{name}\""));
            voice.warn(
                cx,
                &format!("The {name} variable is not set. Defaulting to a blank string."),
            );
        }
    }
    for file in reader.sources.known.iter().filter(|file| file.versioned && voice.is_5()) {
        if read != Err(Stop::Pending) {
            voice.warn(cx, &format!("{}: {OBSOLETE}", file.path));
        }
    }
    read?;
    let mut sources = reader.sources;
    let wrong = |why: Complaint| Stop::Fail { code: voice.status(WRONG), text: why.into() };
    for path in cx.once(|_| Ok(sources.paths()))?.iter() {
        if sources.read.len() >= MAX_FILES {
            return fail(api::not_modelled(api::note!("note.compose.files", most = MAX_FILES)));
        }
        let content = cx.once(|cx| cx.read_file(path))?;
        sources.read.insert(path.clone(), content);
    }
    let own = sources.laid.iter().rev().find_map(|file| file.top.get("name")?.as_str());
    let name = given.or(own).unwrap_or(dir.rsplit('/').next().unwrap_or(""));
    let mut project =
        Project { name: normal(name, voice.program), dir: dir.clone(), ..Project::default() };
    if project.name.is_empty() {
        "default".clone_into(&mut project.name);
    }
    let label =
        |name: &String| voice.pick(name.trim_start_matches("./").to_owned(), absolute(cwd, name));
    project.files = names.iter().map(label).collect::<Vec<_>>().join(",");
    project.profiles = global.list("profile");
    if let Some(list) = vars.get("COMPOSE_PROFILES").filter(|_| project.profiles.is_empty()) {
        project.profiles = list.split(',').map(str::to_owned).collect();
    }
    (project.vars, project.release) = ((*vars).clone(), voice.release);
    let builds = line.command != "pull" && !line.flags.bool("no-build");
    let mut warnings = Vec::new();
    let mut filled = project.fill(voice.program, &sources, builds, &mut warnings);
    if filled.is_ok() && voice.is(Standalone) && line.command != "config" {
        filled = compose::project::checks::usable(&project, &sources, &mut warnings)
            .map_err(Complaint::from);
    }
    warnings.iter().for_each(|text| voice.warn(cx, text));
    filled.map(|()| project).map_err(wrong)
}

fn folder(path: &str) -> &str {
    path.rsplit_once('/').map_or("/", |(folder, _)| if folder.is_empty() { "/" } else { folder })
}

/// A project's name in the letters that it may have.
fn normal(name: &str, program: Program) -> String {
    let name = name
        .to_lowercase()
        .replace(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_', "");
    if program == Standalone { name } else { name.trim_start_matches(['-', '_']).to_owned() }
}

/// The client's variables over those of `.env`, or of the files that `--env-file` names.
fn environment(cx: &mut Cx<'_>, voice: Voice, files: Vec<String>, dir: &str) -> Flow<Rc<Vars>> {
    cx.once(|cx| {
        let mut expander = Expander::new(voice.program, voice.release, cx.env.vars.clone());
        let usual = files.is_empty().then(|| format!("{dir}/.env"));
        for file in files.iter().rev().chain(&usual) {
            let path = absolute(&cx.env.cwd, file);
            match cx.read_file(&path)? {
                Ok(bytes) => drop(expander.dotenv(&bytes, &path, true).or_else(fail)?),
                Err(_) if usual.is_some() => {}
                Err(_) => {
                    let could_not = voice.release.pick("Couldn't", "couldn't");
                    return fail(format!("{could_not} find env file: {path}"));
                }
            }
        }
        Ok(expander.vars)
    })
}

/// The file of a usual name in a folder or above it, and its override.
fn usual(cx: &mut Cx<'_>, voice: Voice, start: &str) -> Flow<Vec<String>> {
    let order = voice.pick(
        ["docker-compose.yml", "docker-compose.yaml", "compose.yml", "compose.yaml"],
        ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"],
    );
    let mut shown = start.to_owned();
    loop {
        let dir = absolute(&cx.env.cwd, &shown);
        let listing = cx.read_file(&format!("{dir}/"))?.unwrap_or_default();
        let listing = String::from_utf8_lossy(&listing);
        let there = |name: &String| listing.lines().any(|line| line == name);
        let found: Vec<String> = order.into_iter().map(str::to_owned).filter(there).collect();
        let Some(first) = found.first() else {
            if folder(&dir) == dir || shown.len() > 1000 {
                return Ok(Vec::new());
            }
            shown = if shown.starts_with('/') { folder(&shown).to_owned() } else { shown + "/.." };
            continue;
        };
        if found.len() > 1 {
            let told = |name: &String| voice.pick(name.clone(), format!("{dir}/{name}"));
            let all = found.iter().map(told).collect::<Vec<_>>().join(", ");
            voice.warn(cx, &format!("Found multiple config files with supported names: {all}"));
            voice.warn(cx, &format!("Using {}{}", told(first), voice.pick("\n", "")));
        }
        let over = order.into_iter().map(|name| name.replace(".y", ".override.y")).find(there);
        return Ok([first]
            .into_iter()
            .chain(&over)
            .map(|name| format!("{shown}/{name}"))
            .collect());
    }
}

struct Reader<'a> {
    voice: Voice,
    vars: &'a Vars,
    interpolate: bool,
    /// Variables that were named and are not set.
    unset: Vec<String>,
    sources: Sources,
    /// Of all files so far.
    bytes: usize,
}

/// A file, the variables that it missed, and its length.
type Outcome = (Result<Rc<File>, Complaint>, Vec<String>, usize);

impl Reader<'_> {
    /// Reads the named files, those that they include, and those that their services extend.
    fn all(&mut self, cx: &mut Cx<'_>, names: &[String], dir: &str) -> Flow {
        for name in names {
            let file = self.one(cx, name, dir)?;
            self.sources.laid.push(file);
        }
        let mut next = 0;
        while let Some(file) = self.sources.known.get(next).cloned() {
            next += 1;
            let included = items(&file.top, "include")
                .filter_map(|item| item.get("path").unwrap_or(item).as_str());
            let included = included.map(|path| (absolute(folder(&file.path), path), true));
            let services = sub(&file.top, "services").into_iter().flat_map(Dict::values);
            let extended = services.filter_map(|service| service["extends"]["file"].as_str());
            for (path, laid) in included.chain(extended.map(|path| (path.to_owned(), false))) {
                if self.sources.known.iter().all(|known| known.path != path) {
                    let file = self.one(cx, &path, folder(&path))?;
                    if laid {
                        self.sources.laid.insert(0, file);
                    }
                }
            }
        }
        Ok(())
    }

    fn one(&mut self, cx: &mut Cx<'_>, name: &str, dir: &str) -> Flow<Rc<File>> {
        let voice = self.voice;
        if self.sources.known.len() >= MAX_FILES {
            return fail(api::not_modelled(api::note!("note.compose.files", most = MAX_FILES)));
        }
        if self.bytes > compose::MAX_BYTES {
            return fail(api::not_modelled(api::note!(
                "note.compose.file-bytes",
                most = compose::MAX_BYTES
            )));
        }
        let outcome = cx.once(|cx| {
            let path = absolute(&cx.env.cwd, name);
            let bytes = if name == "-" { Ok(cx.stdin_all()?) } else { cx.read_file(&path)? };
            match bytes {
                Ok(bytes) => {
                    let told = voice.pick(if name == "-" { "None" } else { name }, &path);
                    Ok(self.parse(&bytes, told, &path, dir))
                }
                Err(why) if voice.is_5() => fail(match why.as_str() {
                    "is a directory" => format!("compose file \"{path}\" is invalid: {path} {why}"),
                    _ => format!("compose file \"{path}\" is invalid: open {path}: {why}"),
                }),
                Err(why) if voice.is(Plugin) => exit(NOT_FOUND, format!("stat {path}: {why}")),
                Err(why) => fail(match why.as_str() {
                    "is a directory" => {
                        format!(".IsADirectoryError: [Errno 21] Is a directory: '{name}'")
                    }
                    _ => {
                        format!(".FileNotFoundError: [Errno 2] No such file or directory: '{name}'")
                    }
                }),
            }
        })?;
        let (file, unset, bytes) = &*outcome;
        self.bytes += bytes;
        for name in unset.iter().take(MAX_FILES) {
            if voice.is_5() || !self.unset.contains(name) {
                self.unset.push(name.clone());
            }
        }
        let file = file.clone().or_else(|why| exit(voice.status(WRONG), why))?;
        self.sources.known.push(Rc::clone(&file));
        Ok(file)
    }

    /// `name` is the file's name in errors.
    fn parse(&self, bytes: &[u8], name: &str, path: &str, dir: &str) -> Outcome {
        let mut expander = Expander::new(self.voice.program, self.voice.release, self.vars.clone());
        let file = File::parse(bytes, name, path, dir, &mut expander, self.interpolate);
        (file.map(Rc::new), expander.unset, bytes.len())
    }
}

/// A file loaded, printed and turned into containers, for the fuzzer: how many services
/// it has.
///
/// # Errors
///
/// The text that `docker-compose` or `docker compose` ends with.
pub fn check(text: &[u8], program: Program, release: api::Release) -> Result<usize, Complaint> {
    let voice = Voice::of(program, release);
    let project = Project::alone(text, voice.program, release)?;
    let flags = &crate::flags::Parsed::default();
    let run = super::Run { voice, command: "up", flags, project: &project, all_resources: true };
    drop(run.as_yaml(&run.shown(&project.services.iter().collect::<Vec<_>>())));
    for service in &project.services {
        run.create_words(&service.spec)?;
    }
    Ok(project.services.len())
}
