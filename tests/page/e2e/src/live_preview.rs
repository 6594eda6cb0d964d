//! `enxame site --serve` on a course of one lesson, as its author runs it.

use anyhow::{Context, Result};
use std::fs;
use std::io::{BufRead, BufReader};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::{env, process, thread};

/// The running program. It ends, and its folder goes, when this is dropped.
pub struct LivePreview {
    /// The preview's address.
    pub address: String,
    /// The folder in which the program runs.
    pub folder: PathBuf,
    program: Child,
}

impl LivePreview {
    /// Starts the program of `ENXAME_PROGRAM` with the page of `ENXAME_PAGE`. What it prints goes
    /// to the file `printed` in its folder.
    ///
    /// # Errors
    /// When it names no address.
    pub fn start(lesson: &str) -> Result<Self> {
        let folder = env::temp_dir().join(format!("enxame-preview-{}", process::id()));
        fs::create_dir_all(folder.join("lessons"))?;
        fs::write(folder.join("lessons/curso.md"), "# Curso\n## Um\n- [Aula](aula.md)\n")?;
        fs::write(folder.join("lessons/aula.md"), lesson)?;
        let mut program = Command::new(env::var("ENXAME_PROGRAM")?)
            .args(["site", "--serve", "--port=0", "--lang=pt", "--page", &env::var("ENXAME_PAGE")?])
            .current_dir(&folder)
            .stdout(fs::File::create(folder.join("printed"))?)
            .stderr(Stdio::piped())
            .spawn()?;
        let mut lines = BufReader::new(program.stderr.take().context("no output")?).lines();
        let first = lines.next().context("the program has ended")??;
        thread::spawn(move || lines.for_each(drop));
        let address = first.split(' ').find(|word| word.starts_with("http://"));
        Ok(Self { address: address.with_context(|| first.clone())?.to_owned(), folder, program })
    }

    /// Saves the lesson as many editors do, by renaming a new file.
    ///
    /// # Errors
    /// When it cannot be written.
    pub fn save(&self, lesson: &str) -> Result<()> {
        let draft = self.folder.join("lessons/.aula.md.tmp");
        fs::write(&draft, lesson)?;
        Ok(fs::rename(draft, self.folder.join("lessons/aula.md"))?)
    }
}

impl Drop for LivePreview {
    fn drop(&mut self) {
        let _ = self.program.kill().and_then(|()| self.program.wait());
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// A lesson in which each step creates a service of three replicas, and says `Passo N.`.
#[must_use]
pub fn lesson_of(steps: usize) -> String {
    let step = |number: usize| {
        format!(
            "## {number}. Serviço\n\nPasso {number}.\n\n```check\nstep s{number}\n\
             service s{number} replicas == 3/3\n```\n\n```solution\n\
             root@node1 $ docker service create --name s{number} --replicas 3 nginx\n```\n\n"
        )
    };
    let header = "---\nid: aula\ntitle: Aula\ncluster: 1 manager, 3 workers\nseed: 1\n---\n\n";
    header.to_owned() + &String::from_iter((1..=steps).map(step))
}
