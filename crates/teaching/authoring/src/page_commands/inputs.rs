//! The files that a line of a page reads, and the files that those files name.

use super::programs::{operands, programs};
use serde_json::Value;
use terminal::command_line::Call;

/// Programs that read the files among their operands.
const READERS: [&str; 13] = [
    "cat", "head", "tail", "less", "more", "grep", "sed", "awk", "jq", "wc", "diff", "base64",
    "chmod",
];
/// Programs whose last operand is the destination.
const COPIERS: [&str; 4] = ["cp", "mv", "scp", "rsync"];
const SHELLS: [&str; 4] = ["sh", "bash", "source", "."];
/// The files that Compose looks for when no `-f` names one.
const COMPOSE_FILES: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml"];

/// A path that is read, as it is written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Input {
    pub(crate) path: String,
    pub(crate) role: Role,
}

/// What an input is read as.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    File,
    /// A file, or a folder with everything in it.
    Tree,
    /// The value of a secret, a password or a list of variables.
    Secret,
    Script,
    Compose,
    Dockerfile {
        context: String,
    },
}

impl Input {
    fn new(path: &str, role: Role) -> Self {
        Self { path: path.to_owned(), role }
    }

    /// The same input, for a path that was written relative to `folder`.
    fn below(self, folder: &str) -> Self {
        let role = match &self.role {
            Role::Dockerfile { context } => Role::Dockerfile { context: join(folder, context) },
            Role::File | Role::Tree | Role::Secret | Role::Script | Role::Compose => self.role,
        };
        Self { path: join(folder, &self.path), role }
    }

    /// The inputs that this one names, if it has this text.
    pub(crate) fn references(&self, text: &str) -> Vec<Self> {
        let (found, folder) = match &self.role {
            Role::File | Role::Tree | Role::Secret => return Vec::new(),
            Role::Script => (inputs(text), ""),
            Role::Compose => (of_compose(text), self.path.rsplit_once('/').map_or("", |it| it.0)),
            Role::Dockerfile { context } => (of_dockerfile(text), context.as_str()),
        };
        found.into_iter().map(|input| input.below(folder)).collect()
    }
}

fn join(folder: &str, path: &str) -> String {
    if folder.is_empty() || path.starts_with(['/', '~']) {
        return path.to_owned();
    }
    format!("{folder}/{path}")
}

/// The inputs of a line, relative to the directory in which it starts.
pub(crate) fn inputs(line: &str) -> Vec<Input> {
    let programs = programs(line).unwrap_or_default();
    // A pipe or a `$(…)` may bring any file of the line to the command that takes the secret.
    let is_secret = programs.iter().any(takes_secret);
    let (mut found, mut folder) = (Vec::new(), String::new());
    for program in &programs {
        if program.program() == "cd" {
            folder = join(&folder, operands(program).first().unwrap_or(&"~"));
        }
        let stdin = program.reads.iter().map(|path| Input::new(path, Role::File));
        for input in of_program(program).into_iter().chain(stdin) {
            let input = if is_secret { Input { role: Role::Secret, ..input } } else { input };
            found.push(input.below(&folder));
        }
    }
    found
}

fn takes_secret(program: &Call) -> bool {
    docker::parts(&program.words).is_some_and(|it| matches!(it.command, "secret create" | "login"))
}

fn of_program(program: &Call) -> Vec<Input> {
    let operands = operands(program);
    let (paths, role) = match (program.program(), operands.as_slice()) {
        ("docker-compose", _) | ("docker", ["compose", ..]) => return of_compose_line(program),
        ("docker", _) => return docker::parts(&program.words).map(of_docker).unwrap_or_default(),
        (name, _) if name.contains('/') => return vec![Input::new(name, Role::Script)],
        (name, [script, ..]) if SHELLS.contains(&name) => (vec![*script], Role::Script),
        (name, [sources @ .., _]) if COPIERS.contains(&name) => (sources.to_vec(), Role::Tree),
        (name, all) if READERS.contains(&name) => (all.to_vec(), Role::File),
        _ => return Vec::new(),
    };
    paths.into_iter().map(|path| Input::new(path, role.clone())).collect()
}

fn of_compose_line(program: &Call) -> Vec<Input> {
    let words = docker::canonical(&program.words).map(|line| line.words).unwrap_or_default();
    let given = |flag| words.iter().filter_map(move |word| word.strip_prefix(flag));
    let mut files = Vec::from_iter(given("--file="));
    if files.is_empty() {
        files.extend(COMPOSE_FILES);
    }
    let variables = given("--env-file=").map(|path| Input::new(path, Role::Secret));
    files.into_iter().map(|path| Input::new(path, Role::Compose)).chain(variables).collect()
}

fn of_docker(line: docker::LineParts) -> Vec<Input> {
    let given = |long| {
        let flags = line.flags.iter().filter(move |flag| flag.long == long);
        flags.filter_map(|flag| flag.value.as_deref())
    };
    let mut found = Vec::new();
    let compose_files = given("compose-file").flat_map(|list| list.split(','));
    found.extend(compose_files.map(|path| Input::new(path, Role::Compose)));
    found.extend(given("env-file").map(|path| Input::new(path, Role::Secret)));
    found.extend(given("volume").filter_map(bind_mount));
    let settings = given("mount").flat_map(|mount| mount.split(','));
    let sources = settings.filter_map(|it| it.strip_prefix("source=").or(it.strip_prefix("src=")));
    found.extend(sources.filter_map(bind_mount));
    match (line.command, line.args.as_slice()) {
        ("secret create" | "config create", [_, path]) => found.push(Input::new(path, Role::File)),
        ("cp", [source, _]) => found.push(Input::new(source, Role::Tree)),
        ("build" | "builder build", [context]) => {
            let path = given("file").next().map_or_else(|| join(context, "Dockerfile"), Into::into);
            found.push(Input { path, role: Role::Dockerfile { context: context.clone() } });
        }
        _ => {}
    }
    found
}

/// The source of `./site:/srv`. A source without a leading dot is a volume or an absolute path.
fn bind_mount(mount: &str) -> Option<Input> {
    let source = mount.split(':').next().filter(|source| source.starts_with('.'))?;
    Some(Input::new(source, Role::Tree))
}

fn of_compose(text: &str) -> Vec<Input> {
    let top = yaml::read(text.as_bytes(), yaml::Dialect::Plugin, "").unwrap_or_default();
    let members =
        |key| top.get(key).and_then(Value::as_object).into_iter().flat_map(|it| it.values());
    let mut found = Vec::new();
    for (key, role) in [("secrets", Role::Secret), ("configs", Role::File)] {
        let paths = members(key).filter_map(|member| member["file"].as_str());
        found.extend(paths.map(|path| Input::new(path, role.clone())));
    }
    for service in members("services") {
        let variables = paths(&service["env_file"], "path");
        found.extend(variables.map(|path| Input::new(path, Role::Secret)));
        found.extend(paths(&service["volumes"], "source").filter_map(bind_mount));
        let extended = service["extends"]["file"].as_str();
        found.extend(extended.map(|path| Input::new(path, Role::Compose)));
        for context in paths(&service["build"], "context") {
            let name = service["build"]["dockerfile"].as_str().unwrap_or("Dockerfile");
            let role = Role::Dockerfile { context: context.to_owned() };
            found.push(Input::new(&join(context, name), role));
        }
    }
    found
}

/// Compose takes one entry or a list, and each entry as a text or as a mapping with `key`.
fn paths<'v>(value: &'v Value, key: &'v str) -> impl Iterator<Item = &'v str> {
    let entries = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
    entries.iter().filter_map(move |entry| entry.as_str().or(entry[key].as_str()))
}

fn of_dockerfile(text: &str) -> Vec<Input> {
    let mut found = Vec::new();
    for line in text.replace("\\\n", " ").lines().filter(|line| !line.contains("--from=")) {
        let words = line.split([' ', '\t', '[', ']', ',', '"']);
        let words = Vec::from_iter(words.filter(|it| !it.is_empty() && !it.starts_with("--")));
        if let [instruction, sources @ .., _] = words.as_slice()
            && ["COPY", "ADD"].contains(&instruction.to_ascii_uppercase().as_str())
        {
            found.extend(sources.iter().map(|path| Input::new(path, Role::Tree)));
        }
    }
    found
}
