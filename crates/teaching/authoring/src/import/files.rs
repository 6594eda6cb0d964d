//! Finds the file that a block of the page belongs in, and puts the text there.

use super::Maker;
use super::prose::Cues;
use super::script::{self, Item};
use super::terminal;
use crate::page_commands::Quoted;
use crate::page_commands::programs;
use crate::page_commands::words::{self, writing};
use ::terminal::command_line;
use locale::say;

impl Maker {
    /// A block is a file if its title, its first comment, the prose or a later command names one.
    pub(super) fn file(&mut self, line: u32, language: &str, title: &str, text: &str) {
        let comment = text.lines().next().and_then(|line| line.strip_prefix('#'));
        let prose = self.context.trim_end().rsplit("\n\n").next().unwrap_or_default();
        let name = [title, comment.unwrap_or_default(), prose].into_iter().find_map(file_name);
        let is_pasted = self.next_edited().is_some_and(|path| {
            name.as_ref().is_none_or(|name| path.ends_with(name) || name.ends_with(path))
        });
        if is_pasted {
            self.clipboard = Some(text.to_owned());
            return;
        }
        let is_compose = script::is_compose(text);
        if let Some(name) = name.or_else(|| self.deployed_next().filter(|_| is_compose)) {
            if name != title {
                self.guessed(line, say!("import.file", name));
            }
            self.context.clear();
            self.lay(line, &name, text);
            return;
        }
        // Commands may stand in a block of any language.
        let mut commands = terminal::commands(text, false);
        commands.retain(|(_, quoted)| words::docker(&quoted.run).is_some());
        let runs = commands.iter().map(|(_, quoted)| quoted.run.as_str());
        if !self.unresolved(line, runs, &say!("import.in-block", language))
            && (language != "text" || is_compose)
        {
            let message = say!("import.unnamed-file", language);
            self.leave(line, "I302", message, say!("import.unnamed-file.help"));
        }
    }

    /// The file that the next block opens without giving its text.
    fn next_edited(&self) -> Option<&str> {
        let next = self.rest.as_slice().iter().find(|item| item.prose().is_none())?;
        let mut without_text = next.commands().filter(|quoted| quoted.shows.trim().is_empty());
        without_text.find_map(|quoted| script::edited(&quoted.run))
    }

    /// The Compose file that a command uses before the page shows another one.
    fn deployed_next(&self) -> Option<String> {
        let is_another =
            |item: &Item| matches!(item, Item::Shown { text, .. } if script::is_compose(text));
        let items = self.rest.as_slice().iter().take_while(|item| !is_another(item));
        // After a `cd` the name means another folder. The deploy then writes the file itself.
        let mut commands =
            items.flat_map(Item::commands).take_while(|q| words::program(&q.run) != "cd");
        commands.find_map(|quoted| {
            let is_compose =
                |words: &Vec<String>| command_line::name(words).starts_with("docker compose");
            let has_compose = programs::docker_commands(&quoted.run).iter().any(is_compose);
            words::compose_file(&quoted.run).or(has_compose.then(|| "docker-compose.yml".into()))
        })
    }

    /// For an editor or a `cat >`, a command that writes the text which the reader is to paste.
    pub(super) fn pasted(&mut self, quoted: &Quoted) -> Result<Quoted, String> {
        let Some(path) = script::edited(&quoted.run) else { return Ok(quoted.clone()) };
        let is_end = |line: &&str| ["^d", "ctrl+d"].contains(&line.trim().to_lowercase().as_str());
        let shown = Vec::from_iter(quoted.shows.lines().take_while(|line| !is_end(line)));
        let shown = Some(shown.join("\n")).filter(|text| !text.trim().is_empty());
        let text = shown.or_else(|| self.clipboard.take());
        let mut run = writing(path, &text.ok_or_else(|| say!("import.editor", path))?);
        if quoted.run.contains(">>") {
            run = run.replacen("cat >", "cat >>", 1);
        }
        Ok(Quoted { run, shows: String::new(), ..quoted.clone() })
    }

    /// A file is on the first machine from the start; a later version of it is a step.
    pub(super) fn lay(&mut self, line: u32, name: &str, text: &str) {
        let name = name.trim_start_matches("./");
        let path = if name.starts_with('/') { name.to_owned() } else { format!("/root/{name}") };
        self.names.typed(text);
        if self.moved || self.draft.files.iter().any(|(_, other, _)| *other == path) {
            let quoted = Quoted { run: writing(name, text), ..Quoted::default() };
            self.command(line, &quoted, &Cues::default());
            self.step(false);
        } else if let Some(machine) = self.machines.first().cloned() {
            self.draft.files.push(self.stage.put_file(&machine, &path, text));
        }
    }
}

/// The last name of a file in a text.
fn file_name(text: &str) -> Option<String> {
    let sign = |c: char| !(c.is_alphanumeric() || matches!(c, '.' | '-' | '_' | '/'));
    let mut words = text.rsplit(sign).map(|word| word.trim_end_matches('.'));
    words.find(|word| !word.starts_with("//") && script::is_file(word)).map(str::to_owned)
}
