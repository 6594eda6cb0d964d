//! Follows a symptom back to the line that caused it: a line of a `file` block, a command of the
//! `setup` or of a solution, the `cluster` key.

use super::cause::{Cause, Ended};
use lesson::checks::condition::{Condition, Kind};
use lesson::format::diagnostic::nearest;
use lesson::format::names::{image_help, machine_help};
use lesson::script::transcript::{Action, Transcript};
use lesson::{Cluster, Lesson, Position};
use locale::say;
use terminal::{Workbench, command_line};

/// Words that stand in a line which sets a column, beside the column's own name.
const SETS: [(&str, &[&str]); 6] = [
    ("ports", &[" -p", "publish"]),
    ("replicas", &[" scale "]),
    ("env", &[" -e"]),
    ("role", &["constraint", "mote ", " join "]),
    ("node", &["constraint"]),
    ("driver", &["network create"]),
];

/// The beginnings of constraints.
const KEYS: [&str; 6] =
    ["node.labels.", "node.role", "node.hostname", "node.id", "node.platform.", "engine.labels."];

/// The lines that made the cluster what it is, in the order in which they were played.
pub(super) struct Origins<'a> {
    lesson: &'a Lesson,
    lines: Vec<(u32, &'a str)>,
}

fn words(text: &str) -> impl Iterator<Item = &str> + Clone {
    text.split(|c: char| !c.is_alphanumeric() && !"-_".contains(c)).filter(|word| !word.is_empty())
}

fn creates(line: &str, kind: &str) -> bool {
    command_line::has(line, &format!("docker {kind} create"))
}

fn base(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

impl<'a> Origins<'a> {
    /// The files, the setup, the solutions before a step, and one way through that step.
    pub(super) fn new(lesson: &'a Lesson, step: usize, way: &'a Transcript) -> Self {
        let files = lesson.files.iter().zip(&lesson.file_lines);
        let mut lines: Vec<_> =
            files.flat_map(|(file, at)| (at + 1..).zip(file.2.lines())).collect();
        let earlier = lesson.steps.iter().take(step).filter_map(|step| step.solutions.first());
        for entry in
            [&lesson.setup].into_iter().chain(earlier).chain([way]).flat_map(|w| &w.entries)
        {
            if let Action::Command { text, .. } = &entry.action {
                lines.extend((entry.place.line..).zip(text.lines()));
            }
        }
        Self { lesson, lines }
    }

    fn last(&self, fits: impl Fn(&str) -> bool) -> Option<(u32, &'a str)> {
        self.lines.iter().rfind(|(_, text)| fits(text)).map(|(at, text)| (*at, text.trim()))
    }

    /// The cause of a command that went wrong, at another line if the command itself is right.
    pub(super) fn of_command(&self, ended: &Ended, workbench: &Workbench) -> Cause {
        let (place, message, help) = ended.cause(workbench);
        let other = self.of_file(ended).or_else(|| self.of_object(ended)).or_else(|| {
            let starved = self.of_task(workbench).filter(|_| ended.hung())?;
            Some((starved.0.line, starved.2))
        });
        match other {
            Some((line, help)) if line == place.line => (place, message, help),
            Some((line, help)) => (
                Position::of(line),
                say!("proof.origin.other-line", line = place.line, message),
                help,
            ),
            None => (place, message, help),
        }
    }

    fn of_file(&self, ended: &Ended) -> Option<(u32, String)> {
        let (typed, said) = (&ended.line.line, &ended.line.screen);
        let named = |path: &str| nearest(base(path), typed.split([' ', '=']).map(base)).is_some();
        let mut files = self.lesson.files.iter().zip(self.lesson.file_lines.iter().copied());
        let ((machine, path, content), at) = files.rfind(|(file, _)| named(&file.1))?;
        if said.contains("o such file") {
            if *machine == ended.line.machine && typed.split([' ', '=']).any(|word| word == path) {
                let help = say!("proof.origin.argument-order", path);
                return Some((ended.entry.place.line, help));
            }
            let help = say!("proof.origin.file-elsewhere", path, machine);
            return Some((at, help));
        }
        let mut lines = (at + 1..).zip(content.lines());
        if let Some((_, rest)) = said.split_once("yaml: line ") {
            let line = lines.take(words(rest).next()?.parse().ok()?).last()?.0;
            return Some((line, say!("proof.origin.bad-yaml", above = line - 1, below = line + 1)));
        }
        let signs = [
            "Additional property ",
            "undefined network ",
            "undefined secret ",
            "undefined volume ",
            "version: ",
        ];
        let word = signs.iter().find_map(|sign| words(said.split_once(sign)?.1).next());
        let word =
            word.or_else(|| words(said.split_once(" must be ")?.0).filter(|w| w.len() > 1).last())?;
        let (line, _) = lines.find(|(_, text)| words(text).any(|own| own == word))?;
        Some((line, say!("proof.origin.refused-word", word)))
    }

    fn of_object(&self, ended: &Ended) -> Option<(u32, String)> {
        let (said, here) = (&ended.line.screen, ended.entry.place.line);
        let no_swarm = self.lesson.cluster.managers == 0
            && self.last(|l| command_line::has(l, "docker swarm init")).is_none();
        if no_swarm && said.contains("not a swarm manager") {
            let help = say!("proof.origin.no-swarm");
            return Some((self.lesson.cluster_line, help));
        }
        if said.contains("o such node") {
            let help = machine_help("", &self.lesson.machines(), self.lesson.cluster_line);
            return Some((here, help));
        }
        let said = said.trim_end().lines().last()?;
        let kind =
            ["network", "secret", "config", "service"].into_iter().find(|k| said.contains(k))?;
        let earlier = self.lines.iter().filter(|(at, text)| *at < here && creates(text, kind));
        let (at, text) = earlier.clone().next_back()?;
        let name = words(said)
            .filter(|word| {
                let files = self.lesson.files.iter().flat_map(|file| words(&file.2));
                let is_typed = words(&ended.line.line).chain(files).any(|typed| typed == *word);
                is_typed && !["docker", "service", "create", kind, "external"].contains(word)
            })
            .last();
        let same = name.is_none_or(|name| text.split([' ', '=']).any(|word| word == name));
        if kind == "network" && same && !text.contains("overlay") {
            return Some((*at, say!("proof.origin.local-network")));
        }
        if said.contains("not manually attachable") {
            return Some((*at, say!("proof.origin.not-attachable")));
        }
        let lacks = ["not found", "o such", "not be found"].iter().any(|sign| said.contains(sign));
        let help = say!("proof.origin.other-name", line = at, text);
        (lacks && !same && !said.contains("command not found")).then_some((here, help))
    }

    /// A task that does not start, at the line that names its image or its constraint.
    pub(super) fn of_task(&self, workbench: &Workbench) -> Option<Cause> {
        let swarm = workbench.view().swarm.as_ref()?;
        let short =
            |id| swarm.services.iter().any(|s| Some(s.service.id) == id && s.running < s.desired);
        let task = swarm
            .tasks
            .iter()
            .find(|task| short(task.service_id) && !task.status.err.is_empty())?;
        let image = task.spec.container.image.split('@').next()?.trim_end_matches(":latest");
        let (error, constraints) = (&task.status.err, &task.spec.placement.constraints);
        let (word, help) = match constraints.last() {
            _ if task.status.kind.as_ref().is_some_and(|kind| kind.is_missing_image()) => {
                (image, image_help(image))
            }
            Some(last) if !KEYS.iter().any(|key| last.starts_with(key)) => {
                (last.as_str(), say!("proof.origin.bad-constraint", keys = KEYS.join(", ")))
            }
            Some(last) if error.contains("constraints") => {
                let label = self.last(|line| {
                    let update = command_line::find(line, &["docker node update"]);
                    update.is_some_and(|it| command_line::has_option(&it.words, "--label-add"))
                });
                let label = label
                    .map_or(say!("proof.origin.unmet-constraint.no-labels"), |(at, text)| {
                        say!("proof.origin.unmet-constraint.labels", line = at, text)
                    });
                let help = say!(
                    "proof.origin.unmet-constraint",
                    constraints = constraints.join(", "),
                    labels = label
                );
                (last.as_str(), help)
            }
            Some(_) | None => (image, say!("proof.origin.task-fails.help")),
        };
        // More machines help only where the constraints ask for a role that exists.
        let is_role = |one: &String| {
            one.starts_with("node.role")
                && ["worker", "manager"].iter().any(|role| one.ends_with(role))
        };
        let is_sound = constraints.iter().all(is_role);
        let (line, _) = self.last(|line| line.contains(word))?;
        Some((
            Position::of(line),
            say!("proof.origin.task-fails", service = task.service_annotations.name, error),
            help + &self.of_cluster(None, workbench).filter(|_| is_sound).unwrap_or_default(),
        ))
    }

    /// Names the `cluster` key, if a condition or a pending task may lack machines.
    pub(super) fn of_cluster(
        &self,
        condition: Option<&Condition>,
        workbench: &Workbench,
    ) -> Option<String> {
        let mut tasks = workbench.view().swarm.iter().flat_map(|swarm| &swarm.tasks);
        let crowded = tasks.any(|task| task.status.err.contains("no suitable node"));
        let counts = match condition {
            Some(Condition::Count(object, ..)) if object.kind == Kind::Node => true,
            Some(Condition::Field { field, .. })
                if field.contains("manager") || field == "role" =>
            {
                true
            }
            Some(condition) => {
                condition.kind() == Some(Kind::Swarm)
                    || condition.kind().is_some() && self.last(|l| l.contains("global")).is_some()
            }
            None => false,
        };
        let Cluster { machines, managers, .. } = &self.lesson.cluster;
        (crowded || counts).then(|| {
            format!(
                ". {}",
                say!(
                    "proof.origin.cluster",
                    line = self.lesson.cluster_line,
                    machines = machines.len(),
                    managers
                )
            )
        })
    }

    /// Names the line that removed an object.
    pub(super) fn of_removal(&self, kind: &str, name: &str) -> Option<String> {
        let removes = |command: &command_line::Call| {
            command_line::name(&command.words).rsplit(' ').next() == Some("rm")
                && command.words.iter().any(|word| words(word).any(|own| own == name))
        };
        let (at, _) = self.last(|line| command_line::outermost(line).iter().any(removes))?;
        Some(say!("proof.origin.removal", line = at, name, kind))
    }

    /// Names the line that gave a column its value.
    pub(super) fn of_value(&self, kind: &str, field: &str, value: &str) -> Option<String> {
        let more = SETS.iter().find(|row| row.0 == field).map_or(&[][..], |row| row.1);
        let sets = |line: &str| {
            line.contains(field.split('.').next().filter(|w| !w.is_empty()).unwrap_or("--"))
                || more.iter().any(|word| line.contains(word))
        };
        let value = value.replace("->", ":").to_ascii_lowercase();
        let first = words(&value).next();
        let has = |line: &str| words(line).any(|word| Some(word) == first);
        let (at, text) = (self.last(|line| sets(line) && has(line)))
            .or_else(|| self.last(|line| has(line) && creates(line, kind)))
            .or_else(|| {
                self.last(|line| {
                    has(line) && !line.starts_with("docker ") && !line.starts_with("version:")
                })
            })
            .or_else(|| {
                self.last(|line| {
                    sets(line) && (line.contains(kind) || !line.starts_with("docker "))
                })
            })
            .or_else(|| self.last(|line| creates(line, kind)))?;
        Some(say!("proof.origin.value", line = at, text))
    }
}
