//! What a learner did in a work, for a teacher to read: commands, answers and files.

use super::report::plain;
use lesson::work::{Deed, Played, Work};
use serde::{Deserialize, Serialize};

/// So many files are shown, each with so many bytes at most.
const MOST_FILES: usize = 20;
const MOST_BYTES: u64 = 20_000;

/// The trail of one work.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trail {
    /// The values that were drawn for the learner, as a line; empty without any.
    pub drawn: String,
    /// Each line that was typed, behind its machine, and whether it failed.
    pub commands: Vec<(String, bool)>,
    /// Each answer that was given, with its question.
    pub answers: Vec<(String, String)>,
    /// The texts in `/root` that are new or changed at the end, each with its machine and path.
    pub files: Vec<(String, String)>,
    /// The end of an address that plays the work again.
    pub link: String,
}

impl Trail {
    pub(super) fn of(work: &Work, played: &Played) -> Self {
        let lesson = played.player.lesson();
        let commands = played
            .lines
            .iter()
            .map(|line| (lines(&format!("{} $ {}", line.terminal, line.line)), line.exit != 0));
        let answers = played.acts.iter().filter_map(|act| {
            let Deed::Answer { id, value } = &act.deed else { return None };
            let ask = lesson.steps.iter().flat_map(|step| &step.asks).find(|ask| ask.id == *id)?;
            Some((plain(&ask.question), plain(&ask.worded(value))))
        });
        Self {
            drawn: plain(&lesson::format::draw::worded(&lesson.drawn)),
            commands: commands.collect(),
            answers: answers.collect(),
            files: files(played),
            link: work.to_link(),
        }
    }
}

fn lines(text: &str) -> String {
    text.lines().map(plain).collect::<Vec<_>>().join("\n")
}

fn files(played: &Played) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for machine in &played.desk.view().machines {
        let Some(now) = played.desk.lab().files(machine.machine) else { continue };
        let before = played.start.lab().files(machine.machine);
        let own = now.walk("/root").into_iter();
        for (path, _) in own.filter(|(path, stat)| stat.size <= MOST_BYTES && !path.contains("/."))
        {
            let bytes = now.read(&path).ok();
            let new =
                bytes.filter(|new| before.and_then(|it| it.read(&path).ok()).as_ref() != Some(new));
            if let Some(text) = new.and_then(|bytes| String::from_utf8(bytes).ok()) {
                all.push((plain(&format!("{}:{path}", machine.name)), lines(&text)));
            }
        }
    }
    all.truncate(MOST_FILES);
    all
}
