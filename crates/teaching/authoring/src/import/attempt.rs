//! Tries a command of the page in the lab: on which machine, and after which wait, it does what the
//! page shows.

use super::checks::longest_word;
use super::{Maker, effects};
use crate::draft::output_shape;
use crate::draft::sandbox::{INTERRUPTED, Shown, Stage, command, wait};
use crate::import::page_files::Copied;
use crate::page_commands::words::{self, docker};
use crate::page_commands::{Quoted, Translator, Typed, programs};
use lesson::script::transcript::Entry;
use locale::say;
use terminal::{Finished, Workbench};

/// Docker prints this for a stack that does not exist, and still exits with 0.
const NO_STACK: &str = "Nothing found in stack";

/// A way to type a command, with its result.
pub(super) struct Attempt {
    pub(super) entries: Vec<Entry>,
    /// The lines as the lesson has them. The last one is the command itself.
    pub(super) lines: Vec<Typed>,
    /// The machine on which the command was typed.
    pub(super) machine: String,
    pub(super) shown: Shown,
    pub(super) stage: Stage,
    pub(super) translator: Translator,
    /// How much of the page's output it printed, in percent.
    pub(super) like: usize,
    /// The command, or a line that prepares it, changed the lab.
    pub(super) changes: bool,
    /// The machines that the command has switched off, for good or to restart them.
    pub(super) switched_off: Vec<String>,
    pub(super) copied: Copied,
    /// It ended as in the page: well, or with the error shown.
    works: bool,
}

impl Maker {
    /// The way to type a command that comes nearest to the page, or why there is none.
    pub(super) fn best(&mut self, quoted: &Quoted, places: &[String]) -> Result<Attempt, String> {
        self.names.typed(&quoted.run);
        let first = quoted.run.lines().next().unwrap_or_default();
        let (mut best, mut obstacle): (Option<Attempt>, _) = (None, None);
        let now = places.iter().map(|machine| (machine, 0));
        let later = places.iter().take(1).flat_map(|machine| [(machine, 15), (machine, 45)]);
        for (machine, pause) in now.chain(later) {
            let tried = match self.attempt(quoted, machine, pause, self.translator.clone()) {
                Ok(tried) => tried,
                Err(why) => {
                    obstacle.get_or_insert(why);
                    continue;
                }
            };
            // only a command that reads can do better on another machine or after a wait
            let done = tried.changes && !quoted.fails();
            let enough = tried.works && (tried.like == 100 || done)
                || matches!(tried.shown.exit, INTERRUPTED | 127);
            if best.as_ref().is_none_or(|b| (b.works, b.like) < (tried.works, tried.like)) {
                best = Some(tried);
            }
            if enough {
                break;
            }
        }
        let best = best.ok_or_else(|| obstacle.unwrap_or_else(|| say!("import.no-machine")))?;
        let service =
            docker(&quoted.run).filter(|(noun, verb)| *noun == "service" && *verb != "logs");
        if let Some((_, verb)) = service.filter(|_| best.shown.exit == INTERRUPTED)
            && !words::has_option(&quoted.run, "--detach")
            && ["create", "update", "scale"].contains(&verb)
        {
            // before 17.10 Docker did not wait for a service that never converges
            let run = words::with_option(&quoted.run, "--detach");
            return self.best(&Quoted { run, ..quoted.clone() }, places);
        }
        // Only a ping that ends tells by its status whether it was answered.
        if service.is_none()
            && best.shown.exit == INTERRUPTED
            && let Some(run) = words::with_ping_count(&quoted.run)
        {
            return self.best(&Quoted { run, ..quoted.clone() }, places);
        }
        if !best.stage.has_prompts() || !best.works && best.shown.exit == INTERRUPTED {
            return Err(say!("import.no-prompt", command = first));
        }
        if best.works { Ok(best) } else { Err(refusal(first, &best.shown)) }
    }

    /// The command without corrections, if it then fails as it would on a real machine.
    pub(super) fn failure(&mut self, quoted: &Quoted, machine: &str) -> Option<Attempt> {
        self.names.typed(&quoted.run);
        let translator = Translator::expecting_failure(&self.translator);
        let attempt = self.attempt(quoted, machine, 0, translator).ok()?;
        // The page's author had the files that the lab lacks.
        let lacks_file = attempt.shown.screen.to_lowercase().contains("no such file or directory");
        let is_real = unknown(&attempt.shown).is_none()
            && !(lacks_file && effects::may_change_cluster(&quoted.run))
            && attempt.shown.finished.iter().all(|finished| finished.notes.is_empty());
        let fails = !matches!(attempt.shown.exit, 0 | INTERRUPTED) && attempt.stage.has_prompts();
        (is_real && fails && attempt.switched_off.is_empty()).then_some(attempt)
    }

    /// Types a command on a copy of the lab, or says why it cannot be typed.
    fn attempt(
        &mut self,
        quoted: &Quoted,
        open: &str,
        pause: u64,
        mut translator: Translator,
    ) -> Result<Attempt, String> {
        // A leader answers for some seconds after losing its quorum, but no student is that fast.
        let pause = if self.lacks_quorum { pause.max(45) } else { pause };
        let mut stage = self.stage.clone();
        let (mut entries, mut lines, mut last_machine) = (Vec::new(), Vec::new(), String::new());
        if pause > 0 {
            entries.push(wait(pause * 1_000_000));
            stage.play(&wait(pause * 1_000_000));
        }
        self.names.learn(stage.workbench());
        let origin = translator.clone().place(quoted, open, stage.workbench());
        let copied = self.beside.copy(&quoted.run, &origin, &mut stage)?;
        copied.files.iter().for_each(|(_, _, text)| self.names.typed(text));
        let powered = powered_machines(stage.workbench());
        let (mut shown, mut changes) = (Shown::default(), false);
        let translated = translator.translate(quoted, open, stage.workbench());
        let last = translated.last().cloned().unwrap_or_default();
        for (machine, text) in translated {
            if !powered.contains(&machine) {
                return Err(say!("import.machine-off", machine));
            }
            last_machine.clone_from(&machine);
            let (machine, mut text) = self.names.plain(&machine, &text);
            if last_machine != last.0 && docker(&text).is_none() {
                // A file follows a task's container, whose machine may differ between students.
                let target = self.names.plain(&last.0, &last.1).0;
                text =
                    words::replace(&text, &mut |_, word| (word == last.0).then(|| target.clone()));
            }
            stage.begin(&self.names.lets(&format!("{machine} {text}")));
            let entry = command(&machine, &text);
            let typed = stage.workbench().now();
            shown = stage.play(&entry);
            // The step before may have passed while its command still ran.
            shown.finished.retain(|finished| finished.typed >= typed);
            changes |= shown.changes();
            entries.push(entry);
            lines.push((machine, text));
        }
        translator.ended(quoted, &shown.screen);
        let told = !quoted.shows.trim().is_empty();
        let like = if told { output_shape::likeness(&quoted.shows, &shown.screen) } else { 100 };
        let (mut switched_off, still_powered) = (powered, powered_machines(stage.workbench()));
        switched_off.retain(|machine| !still_powered.contains(machine));
        changes |= !switched_off.is_empty() || effects::controls_machine(&quoted.run);
        let shows_error = quoted.fails() || quoted.shows.contains(NO_STACK) && shown.exit == 0;
        let ends = has_worked(&shown) || shows_error && like >= 50 || !switched_off.is_empty();
        let works = ends && unknown(&shown).is_none();
        let machine = last_machine;
        Ok(Attempt {
            entries,
            lines,
            machine,
            shown,
            stage,
            translator,
            like,
            changes,
            switched_off,
            copied,
            works,
        })
    }

    /// Returns to the container's shell that the page has left open at the present seat.
    pub(super) fn enter_seat(&mut self) {
        if let Some(shell) = self.seat.as_ref().and_then(|seat| self.shells.get(seat)) {
            self.inside = Some(shell.clone());
        }
    }

    /// Follows the page into a container's shell or onto another machine, and out again. A step
    /// ends at a machine's prompt, so what is typed inside becomes a `docker exec`. `None`: the
    /// command only opens or closes such a shell.
    pub(super) fn unnested(&mut self, quoted: &Quoted) -> Option<Quoted> {
        let mut quoted = quoted.clone();
        let all = words::split(&quoted.run);
        match all.as_slice() {
            ["exit" | "logout"] => {
                self.shells.retain(|_, shell| Some(&*shell) != self.inside.as_ref());
                if self.inside.take().is_none() {
                    self.host.clear();
                }
                return None;
            }
            ["ssh", host] | ["docker-machine" | "vagrant", "ssh", host] => {
                self.host = host.rsplit('@').next()?.to_owned();
                return None;
            }
            _ => {}
        }
        if self.inside.is_none() && words::is_id(&quoted.machine) {
            let run = format!("docker exec {}", quoted.machine);
            self.inside = Some(Quoted { run, ..Quoted::default() });
        }
        if words::opens_shell(&quoted.run) {
            let kept = all.iter().filter(|word| {
                !["-it", "-ti", "-i", "-t", "--interactive", "--tty"].contains(word)
            });
            let kept = kept.copied().collect::<Vec<_>>().join(" ");
            if matches!(docker(&kept), Some((_, "exec"))) {
                let run = kept.rsplit_once(' ')?.0.to_owned();
                self.inside = Some(Quoted { run, ..quoted });
                self.shells.extend(self.seat.clone().zip(self.inside.clone()));
                return None;
            }
            let run = format!("docker exec <container-{}>", self.draft.steps.len());
            self.inside = Some(Quoted { run, ..quoted.clone() });
            (quoted.run, quoted.shows) = (words::with_option(&kept, "-dit"), String::new());
        } else if let Some(shell) = self.inside.take().filter(|shell| {
            !quoted.needs_host()
                || shell.machine == quoted.machine
                    && programs::docker_commands(&quoted.run).is_empty()
        }) {
            quoted.run = match needs_shell(&quoted.run) {
                true => format!("{} sh -c {}", shell.run, terminal::sh::quote(&quoted.run)),
                false => format!("{} {}", shell.run, quoted.run),
            };
            quoted.machine.clone_from(&shell.machine);
            self.inside = Some(shell);
        }
        let is_local = matches!(docker(&quoted.run), Some(("swarm" | "", _)))
            || effects::controls_machine(&quoted.run);
        if quoted.machine.is_empty() && is_local {
            quoted.machine.clone_from(&self.host);
        }
        Some(quoted)
    }
}

/// Whether the machine's shell would take part of a line for itself, were it behind `docker exec`.
fn needs_shell(line: &str) -> bool {
    let expands = |word: &String| word.contains(['*', '$']);
    terminal::command_line::single(line).is_none_or(|command| command.words.iter().any(expands))
}

fn powered_machines(workbench: &Workbench) -> Vec<String> {
    let machines = workbench.view().machines.iter().filter(|machine| machine.powered);
    machines.map(|machine| machine.name.clone()).collect()
}

/// Whether a line has succeeded, or has printed something until it was interrupted. The status of
/// a line alone does not tell: `docker … | head` hides a failure.
fn has_worked(shown: &Shown) -> bool {
    let is_good = |command: &Finished| match command.exit {
        INTERRUPTED => longest_word(&command.screen).is_some(),
        status => status == 0 && !found_nothing(command),
    };
    let changing = shown.finished.iter().filter(|command| command.changes_state);
    matches!(shown.exit, 0 | INTERRUPTED) && changing.chain(shown.main_command()).all(is_good)
}

/// Whether Docker has said that the command's object is missing, as `rm --force` does.
fn found_nothing(command: &Finished) -> bool {
    let mut missing = command.kinds.iter().filter_map(docker::MessageKind::missing);
    command.stderr.contains(NO_STACK) || missing.any(|(noun, _)| noun == api::Noun::Container)
}

/// The program that the shell did not find, wherever it stands in the line.
fn unknown(shown: &Shown) -> Option<&str> {
    let line = shown.screen.lines().find_map(|line| line.strip_suffix(": command not found"))?;
    line.rsplit(": ").next()
}

/// The first line of an error. Compose 1 writes `ERROR:` alone, and its cause in the lines below.
fn first_words(error: &str) -> Option<String> {
    let mut lines = error.lines().map(str::trim);
    let first = lines.next()?;
    let cause = lines.take_while(|line| first.ends_with(':') && !line.is_empty());
    Some(std::iter::once(first).chain(cause).collect::<Vec<_>>().join(" "))
}

fn refusal(command: &str, shown: &Shown) -> String {
    if let Some(program) = unknown(shown) {
        return say!("import.unknown-program", program);
    }
    let errors = shown.finished.iter().map(|finished| finished.stderr.as_str());
    let notes = shown.finished.iter().flat_map(|finished| &finished.notes);
    let noted = notes.last().map(|note| note.worded(&locale::Language::reader().wording()));
    match errors.chain(noted.as_deref()).chain([shown.screen.as_str()]).find_map(first_words) {
        Some(says) => say!("import.command-fails", command, error = says),
        None => say!("import.command-fails-silently", command, status = shown.exit),
    }
}
