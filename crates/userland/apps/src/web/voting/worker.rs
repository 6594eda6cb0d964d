//! The voting app's worker, which carries votes from Redis to PostgreSQL.

use super::{database, queue};
use crate::Input;
use crate::data::reply_text;
use crate::program::{Cx, Program};

/// The pause after an empty queue or a failure, in microseconds.
const PAUSE_US: u64 = 1_000_000;

const TABLE: &str = "CREATE TABLE IF NOT EXISTS votes \
    (id VARCHAR(255) NOT NULL UNIQUE, vote VARCHAR(255) NOT NULL)";

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Worker {
    next: Question,
    /// A vote that has left the queue and is not in the database yet.
    held: Option<Vote>,
    /// Whether Redis answered the last question.
    has_queue: bool,
}

/// What the worker asks next, or has just asked.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Question {
    #[default]
    Table,
    Pop,
    Insert,
    /// The voter has voted before.
    Update,
    /// An idle worker notices by this that the database is gone.
    KeepAlive,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Vote {
    voter: String,
    choice: String,
}

impl Vote {
    /// Reads an entry of the queue. Anybody can write there, so only plain words are taken.
    fn read(entry: &str) -> Option<Self> {
        let field = |name: &str| {
            let (_, rest) = entry.split_once(&format!("\"{name}\""))?;
            let value = rest.split('"').nth(1)?;
            value.chars().all(char::is_alphanumeric).then(|| value.to_owned())
        };
        Some(Self { voter: field("voter_id")?, choice: field("vote")? })
    }
}

impl Worker {
    fn ask(&self, cx: &mut Cx<'_>) {
        let Vote { voter, choice } = self.held.clone().unwrap_or_default();
        cx.ask(match self.next {
            Question::Table => database(TABLE),
            Question::Pop => queue(&["LPOP", "votes"]),
            Question::Insert => {
                database(&format!("INSERT INTO votes (id, vote) VALUES ('{voter}', '{choice}')"))
            }
            Question::Update => {
                database(&format!("UPDATE votes SET vote = '{choice}' WHERE id = '{voter}'"))
            }
            Question::KeepAlive => database("SELECT 1"),
        });
    }

    fn heard(&mut self, cx: &mut Cx<'_>, reply: Option<Result<String, String>>) {
        let pauses;
        (self.next, pauses) = match (self.next, reply) {
            (Question::Table, Some(Ok(_))) => {
                cx.err("Connected to db\n");
                (if self.held.is_some() { Question::Insert } else { Question::Pop }, false)
            }
            (Question::Pop, Some(Ok(entry))) => (self.take(cx, &entry), false),
            (Question::Pop, _) => {
                self.has_queue = false;
                cx.err("Waiting for redis\n");
                (Question::Pop, true)
            }
            (Question::Insert | Question::Update, Some(Ok(_))) => {
                self.held = None;
                (Question::Pop, false)
            }
            (Question::Insert, Some(Err(why))) if why.contains("duplicate key") => {
                (Question::Update, false)
            }
            (Question::KeepAlive, Some(Ok(_))) => (Question::Pop, true),
            (Question::Table | Question::Insert | Question::Update | Question::KeepAlive, _) => {
                cx.err("Waiting for db\n");
                (Question::Table, true)
            }
        };
        if pauses { cx.sleep(PAUSE_US) } else { self.ask(cx) }
    }

    /// Takes what the queue gave, and says what is to be asked next.
    fn take(&mut self, cx: &mut Cx<'_>, entry: &str) -> Question {
        if !std::mem::replace(&mut self.has_queue, true) {
            cx.err("Connected to redis\n");
        }
        self.held = Vote::read(entry);
        let Some(Vote { voter, choice }) = &self.held else { return Question::KeepAlive };
        cx.out(format!("Processing vote for '{choice}' by '{voter}'\n"));
        Question::Insert
    }
}

impl Program for Worker {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        if let Input::Net(_, answer) = &input {
            self.heard(cx, reply_text(answer));
        } else if matches!(input, Input::Start | Input::Timer) {
            self.ask(cx);
        }
    }
}
