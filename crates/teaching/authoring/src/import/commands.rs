//! Makes steps of a block's commands, and tells the author where they differ from the page.

use super::attempt::Attempt;
use super::checks::{power_lines, restarted_machines};
use super::prose::{Cues, Target};
use super::{Maker, Open, effects, script};
use crate::draft::output_shape;
use crate::draft::sandbox::put;
use crate::draft::write::fence;
use crate::import::page_files::Copied;
use crate::page_commands::Quoted;
use crate::page_commands::words::{self, docker};
use lesson::format::markdown::{Block, Inline, plain, write};
use lesson::format::transcript::matches;
use locale::say;

impl Maker {
    /// The commands of one block.
    pub(super) fn commands(&mut self, commands: &[(u32, Quoted)]) {
        let mut cues = self.cues();
        let last_fails = std::mem::take(&mut cues.fails);
        if cues.target.is_some() {
            self.seat = self.machines_of(cues.target.as_ref(), false).into_iter().next();
            self.enter_seat();
        }
        for (number, (line, quoted)) in (1..).zip(commands) {
            cues.fails = number == commands.len() && (last_fails || self.is_corrected(quoted));
            self.add_comments(&quoted.comments);
            self.command(*line, quoted, &cues);
        }
        if matches!(cues.target, Some(Target::Each(_))) {
            self.seat = None;
        }
        self.step(false);
        self.context.clear();
    }

    /// A comment may be all that explains its command, so it becomes a paragraph.
    fn add_comments(&mut self, comments: &str) {
        if !comments.is_empty() {
            let paragraph =
                Block::Paragraph(vec![Inline::Text(comments.trim().replace('\n', " "))]);
            let text = self.names.prose(&write::text(&[paragraph], plain));
            self.add(&text);
        }
    }

    /// Whether the page repeats a `swarm init` with the address that it lacked.
    fn is_corrected(&self, quoted: &Quoted) -> bool {
        let is_bare = words::split(&quoted.run).ends_with(&["swarm", "init"]);
        let mut later = self.later_commands().filter(|next| docker(&next.run).is_some());
        is_bare
            && later.next().is_some_and(|next| {
                docker(&next.run) == Some(("swarm", "init"))
                    && words::has_option(&next.run, "--advertise-addr")
            })
    }

    /// A step ends with each command that changes something, so that no command undoes what its
    /// own step checks. A command that the lab refuses stays as text.
    pub(super) fn command(&mut self, line: u32, quoted: &Quoted, cues: &Cues) {
        let meant = match self.pasted(quoted).map(|pasted| self.unnested(&pasted)) {
            Ok(Some(meant)) => self.with_folder(meant),
            Ok(None) => {
                // The prose speaks of the line that opens a container's shell.
                if docker(&quoted.run).is_some() {
                    self.add(&fence("text", &quoted.run));
                }
                return self.changed(line, say!("import.shell", command = brief(&quoted.run)));
            }
            Err(why) => return self.drop_command(line, quoted, &quoted.run, why),
        };
        let told = self.told_machines(&meant, cues);
        let mut changes = false;
        for turn in 0..told.len().max(1) {
            let best = match self.chosen(line, &meant, told.get(turn), cues.fails) {
                Ok(best) => best,
                Err(why) => {
                    self.step(changes);
                    return self.drop_command(line, quoted, &meant.run, why);
                }
            };
            if turn == 0 {
                self.report_lines(line, quoted, &best);
                self.report_machines(line, &meant, &best, &told, cues);
            }
            changes |= best.changes;
            let restarted = restarted_machines(&best);
            let each = (told.len() > 1).then_some(Target::Hosts(Vec::new()));
            let target = each.as_ref().or(cues.target.as_ref()).filter(|_| !told.is_empty());
            self.keep(line, &meant, best, target, &restarted);
            if !restarted.is_empty() {
                // The lab ends as it began, so a comparison would not find the restart.
                self.step(false);
            }
        }
        if changes {
            self.step(true);
        }
    }

    /// A `cd` into a folder beside the page creates it first, since only files are copied.
    fn with_folder(&mut self, quoted: Quoted) -> Quoted {
        let (words, workbench) = (words::split(&quoted.run), self.stage.workbench());
        let ["cd", folder] = words.as_slice() else { return quoted };
        let machine = self.translator.clone().place(&quoted, &self.last_machine, workbench);
        if !self.beside.has_new_folder(folder, &machine, workbench) {
            return quoted;
        }
        Quoted { run: format!("mkdir -p {folder} && cd {folder}"), ..quoted }
    }

    /// The failure that the prose speaks of, or else the best way to make the command work.
    fn chosen(
        &mut self,
        line: u32,
        quoted: &Quoted,
        told: Option<&String>,
        fails: bool,
    ) -> Result<Attempt, String> {
        if effects::takes_power(&quoted.run) {
            // It works on any machine, so trying it cannot tell which one the page means.
            let named = self.translator.clone().host(&quoted.machine, self.stage.workbench());
            let only = self.machines.first().filter(|_| self.machines.len() == 1);
            let machine = named.as_ref().or(told).or(self.seat.as_ref()).or(only).cloned();
            let command = brief(&quoted.run);
            return self
                .best(quoted, &[machine.ok_or_else(|| say!("import.which-machine", command))?]);
        }
        let usual = self.usual_machines(quoted);
        if !fails || !quoted.shows.trim().is_empty() {
            let hosts = self.hosts_in_output(quoted);
            return self.best(
                quoted,
                &Vec::from_iter(told.into_iter().chain(&usual).chain(&hosts).cloned()),
            );
        }
        let command = brief(&quoted.run);
        let machine = told.or(self.machines.first()).cloned().unwrap_or_default();
        if let Some(failure) = self.failure(quoted, &machine) {
            let error = failure.shown.screen.lines().next().unwrap_or_default();
            self.guessed(line, say!("import.meant-to-fail", command, error));
            return Ok(failure);
        }
        let best = self.chosen(line, quoted, told, false)?;
        self.guessed(line, say!("import.does-not-fail", command));
        Ok(best)
    }

    /// Leaves a command out of the steps. `meant` is the line that the lesson would have typed.
    fn drop_command(&mut self, line: u32, quoted: &Quoted, meant: &str, why: String) {
        self.step(false);
        self.translator.show(&quoted.shows);
        if self.unresolved(line, [meant], &why) {
            if !quoted.shows.trim().is_empty() {
                self.add(&fence("text", &quoted.shows));
            }
            return;
        }
        self.add(&fence("text", &format!("{}\n{}", quoted.run, quoted.shows)));
        let file = quoted.run.strip_prefix("cat ").filter(|name| script::is_file(name));
        match file.filter(|_| !quoted.shows.is_empty()) {
            Some(name) => {
                self.guessed(line, say!("import.file", name));
                self.lay(line, name, &quoted.shows);
            }
            None => self.leave(line, "I304", why, say!("import.kept-as-text")),
        }
    }

    /// Lists the lines that the page does not have.
    fn report_lines(&mut self, line: u32, quoted: &Quoted, attempt: &Attempt) {
        let Some(((_, typed), added)) = attempt.lines.split_last() else { return };
        let (command, typed) = (brief(&quoted.run), brief(typed));
        for (machine, text) in added {
            self.changed(line, say!("import.added", command, added = brief(text), machine));
        }
        if typed != command {
            self.changed(line, say!("import.rewritten", command, typed));
        }
    }

    fn report_files(&mut self, line: u32, copied: &Copied) {
        for (machine, path, _) in &copied.files {
            let message = say!("import.copied", path, machine);
            self.leave(line, "I310", message, say!("import.copied.help"));
        }
        for message in &copied.replaced {
            self.leave(line, "I310", message.clone(), say!("import.replaced.help"));
        }
        for message in &copied.skipped {
            self.leave(line, "I310", message.clone(), say!("import.not-copied.help"));
        }
    }

    /// Lists the machines, unless the page has named this one or the command before ran on it.
    fn report_machines(
        &mut self,
        line: u32,
        quoted: &Quoted,
        attempt: &Attempt,
        told: &[String],
        cues: &Cues,
    ) {
        let machine = &attempt.machine;
        let is_known = match &cues.target {
            _ if !quoted.machine.is_empty() => {
                let is_new = !self.translator.hosts().any(|host| *host == quoted.machine);
                quoted.machine == *machine || !is_new && *machine == self.last_machine
            }
            Some(Target::Hosts(hosts)) => hosts == told && told.first() == Some(machine),
            Some(_) | None => told.len() <= 1 && *machine == self.last_machine,
        };
        if !is_known {
            let machines = if told.len() > 1 { told.join(", ") } else { machine.clone() };
            self.guessed(line, say!("import.machine", command = brief(&quoted.run), machines));
        }
    }

    /// Adds a command that works to the open step.
    fn keep(
        &mut self,
        line: u32,
        quoted: &Quoted,
        best: Attempt,
        target: Option<&Target>,
        restarted: &[String],
    ) {
        let mut ran = power_lines(&best.switched_off, restarted);
        if ran.is_empty() {
            ran = self.ran_lines(&best, target);
        } else {
            // The page's `ssh` session has ended with the machine.
            (self.host, self.seat) = (String::new(), None);
        }
        self.report_files(line, &best.copied);
        ran.retain(|_| words::program(&quoted.run) != "export");
        let (start, _) = std::mem::replace(&mut self.stage, best.stage).playthrough.into_parts();
        let (solution, outputs) = Default::default();
        let open =
            self.open.get_or_insert(Open { line, start, solution, ran: Vec::new(), outputs });
        best.copied.files.iter().for_each(|file| open.start.input(put(file)));
        self.draft.files.extend(best.copied.files);
        open.ran.retain(|other| !ran.contains(other));
        open.ran.extend(ran);
        self.translator = best.translator;
        self.moved |=
            best.shown.finished.iter().any(|f| terminal::command_line::name(&f.words) == "cd");
        self.has_failed = best.shown.exit != 0 && best.switched_off.is_empty();
        // After a join, a page returns to the manager without saying so.
        let is_visit = matches!(docker(&quoted.run), Some(("swarm", "join" | "leave")));
        self.seat.take_if(|seat| is_visit || *seat != best.machine);
        self.last_machine = best.machine;
        self.names.learn(self.stage.workbench());
        let screen = &best.shown.screen;
        for (theirs, ours) in output_shape::counterparts(&quoted.shows, screen) {
            if words::is_id(&theirs) || words::is_drawn(&theirs) && words::is_drawn(&ours) {
                self.names.alias(&theirs, &ours);
            }
        }
        // The prose may refer to an excerpt, which the lab's whole output does not replace.
        let has_own_output = !quoted.shows.trim().is_empty() && !quoted.is_output_in_prose;
        if has_own_output && !begin_alike(&quoted.shows, screen) {
            let lead = say!(self.language => "import.page-output");
            open.outputs += &format!("\n{lead}\n\n{}", fence("text", quoted.shows.trim_end()));
        }
        open.solution.extend(best.entries);
        let Some(entry) = open.solution.last_mut() else { return };
        let shared = output_shape::common(&quoted.shows, screen);
        let says = shared.iter().any(|line| !matches!(line.as_str(), "..." | "[..]"));
        if best.like >= 50 && says && matches(&shared, screen) {
            entry.expected = shared;
        } else if best.like < 50 && !begin_alike(&quoted.shows, screen) {
            let [typed, says] = [&quoted.run, screen].map(|text| text.lines().next().unwrap_or(""));
            let message = say!("import.other-output", command = typed, output = says);
            self.leave(line, "I303", message, say!("import.other-output.help"));
        }
    }
}

/// A command on one line, without the text of its here-document.
fn brief(command: &str) -> String {
    let line = if command.contains("<<") { command.lines().next() } else { None };
    words::split(line.unwrap_or(command)).join(" ")
}

/// Whether two outputs are the same table or message, whatever their rows.
fn begin_alike(a: &str, b: &str) -> bool {
    let [a, b] = [a, b].map(|text| text.split_whitespace().next().unwrap_or_default());
    a == b || words::is_id(a) && words::is_id(b)
}
