//! Copies the files that a command reads from the page's folder into the lab.
//!
//! **Invariant:** students can read every copied file, so a likely secret in it is replaced, and a
//! file that may be a secret as a whole is not copied.

use super::script::is_compose;
use crate::draft::sandbox::Stage;
use crate::file_import::{Handed, choose_with_reasons};
use crate::page_commands::inputs::{Input, Role, inputs};
use lesson::format::encoding::{decode, is_binary};
use locale::say;
use rehearsal::passwords::Examples;
use std::collections::{BTreeSet, VecDeque};
use terminal::{MachineFile, Workbench, absolute};

/// The directory of the lab that stands for the page's folder.
const HOME: &str = "/root";

/// Words in a path that suggest a secret.
const SECRET_WORDS: [&str; 9] = [
    "secret",
    "segredo",
    "passw",
    "senha",
    "contrase",
    "token",
    "credential",
    "credencia",
    "id_rsa",
];
const SECRET_ENDINGS: [&str; 4] = [".env", ".key", ".pem", ".tfvars"];

/// The page's folder. For a path below it, returns that file or all files in that folder.
pub type Folder = Box<dyn Fn(&str) -> Vec<Handed>>;

/// The page's folder, and what the page says about its files.
pub(super) struct Beside {
    folder: Folder,
    /// The names of the files that some command uses as a secret.
    secrets: BTreeSet<String>,
    examples: Examples,
}

/// What was copied for one command.
#[derive(Default)]
pub(super) struct Copied {
    /// Machine, path and content, as a `file` block has them.
    pub(super) files: Vec<(String, String, String)>,
    /// A sentence for each file that was left out of a copied folder.
    pub(super) skipped: Vec<String>,
    /// A sentence for each file in which secrets were replaced.
    pub(super) replaced: Vec<String>,
}

impl Beside {
    pub(super) fn new<'l>(folder: Folder, lines: impl Iterator<Item = &'l str>) -> Self {
        let mut beside = Self { folder, secrets: BTreeSet::new(), examples: Examples::default() };
        lines.for_each(|line| beside.note_secrets(&inputs(line)));
        beside
    }

    fn note_secrets(&mut self, inputs: &[Input]) {
        let secrets = inputs.iter().filter(|input| input.role == Role::Secret);
        self.secrets.extend(secrets.map(|input| file_name(&input.path).to_owned()));
    }

    /// Whether a folder lies beside the page and not yet on the machine.
    pub(super) fn has_new_folder(&self, path: &str, machine: &str, workbench: &Workbench) -> bool {
        relative(path, machine, workbench).is_some_and(|path| {
            !path.is_empty()
                && !exists(&path, machine, workbench)
                && !(self.folder)(&path).is_empty()
        })
    }

    /// Puts the files that a line reads and the machine lacks on that machine.
    ///
    /// # Errors
    /// When the line needs a file that must not or cannot be copied: a sentence says why.
    pub(super) fn copy(
        &mut self,
        line: &str,
        machine: &str,
        stage: &mut Stage,
    ) -> Result<Copied, String> {
        let (mut copied, mut seen) = (Copied::default(), BTreeSet::new());
        let mut queue = VecDeque::from(inputs(line));
        while let Some(input) = queue.pop_front() {
            let path = relative(&input.path, machine, stage.workbench());
            // The whole folder also holds the rest of the course, perhaps with its exams.
            let Some(path) = path.filter(|path| !path.is_empty()) else { continue };
            let is_folder_read = input.role == Role::Tree;
            if !seen.insert((path.clone(), is_folder_read)) {
                continue;
            }
            let mut files = (self.folder)(&path);
            files.retain(|file| is_folder_read || file.path == path);
            files.retain(|file| !exists(&file.path, machine, stage.workbench()));
            let is_copied = !files.is_empty();
            for (name, text) in self.texts(files) {
                match text.and_then(|text| self.without_secrets(&name, &text, &mut copied)) {
                    Ok(text) => copied.files.push(stage.put_file(machine, &in_lab(&name), &text)),
                    Err(why) if name == path => return Err(say!("import.not-copied", name, why)),
                    Err(why) => copied.skipped.push(say!("import.not-copied", name, why)),
                }
            }
            let file = MachineFile { machine: machine.to_owned(), path: in_lab(&path) };
            let references =
                input.references(&stage.workbench().file_text(&file).unwrap_or_default());
            let is_whole_folder = |other: &Input| {
                relative(&other.path, machine, stage.workbench())
                    .is_some_and(|path| path.is_empty())
            };
            if is_copied && references.iter().any(is_whole_folder) {
                return Err(say!("import.whole-folder", name = path));
            }
            self.note_secrets(&references);
            queue.extend(references);
        }
        Ok(copied)
    }

    fn without_secrets(
        &mut self,
        name: &str,
        text: &str,
        copied: &mut Copied,
    ) -> Result<String, String> {
        let (replaced, secrets) = self.examples.replace_in(text);
        let replaced = replaced.ok_or_else(|| say!("import.not-copied.secret"))?;
        if !secrets.is_empty() {
            let names = BTreeSet::from_iter(secrets.iter().map(|secret| secret.name.as_str()));
            copied.replaced.push(say!(
                "import.replaced",
                name,
                secrets = Vec::from_iter(names).join(", ")
            ));
        }
        Ok(replaced)
    }

    /// Each file's path, with its text or with the reason why it stays out of the lesson.
    fn texts(&self, files: Vec<Handed>) -> Vec<(String, Result<String, String>)> {
        let (chosen, omissions) = choose_with_reasons(files);
        let omitted = omissions.iter().map(|(path, reason)| (path.to_owned(), Err(reason.told())));
        chosen.iter().map(|file| (file.path.clone(), self.text(file))).chain(omitted).collect()
    }

    fn text(&self, file: &Handed) -> Result<String, String> {
        let bytes = file.bytes.as_ref().map_err(|reason| reason.told())?;
        let text = decode(bytes)
            .map_err(|why| if is_binary(bytes) { say!("import.not-copied.binary") } else { why })?;
        let path = file.path.to_lowercase();
        // A lesson about secrets has stack files with that word in their names.
        let has_secret_word = SECRET_WORDS.iter().any(|word| path.contains(word));
        let is_secret = self.secrets.contains(file_name(&file.path))
            || path.split('/').any(|name| name.starts_with('.'))
            || SECRET_ENDINGS.iter().any(|ending| path.ends_with(ending))
            || has_secret_word && !is_compose(&text)
            || text.contains("PRIVATE KEY");
        if is_secret { Err(say!("import.not-copied.secret")) } else { Ok(text) }
    }
}

/// The place in the page's folder of a relative path that is typed on a machine.
fn relative(path: &str, machine: &str, workbench: &Workbench) -> Option<String> {
    if path.starts_with(['/', '~']) {
        return None;
    }
    let path = absolute(workbench.directory(machine).unwrap_or(HOME), path) + "/";
    Some(path.strip_prefix(&in_lab(""))?.trim_end_matches('/').to_owned())
}

fn in_lab(path: &str) -> String {
    format!("{HOME}/{path}")
}

fn exists(path: &str, machine: &str, workbench: &Workbench) -> bool {
    crate::page_commands::has_file(workbench, machine, &in_lab(path))
}

fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}
