//! The messages between the page and the simulator: [`ToWorker`] and [`FromWorker`].
//!
//! Both programs are built from this source, so the bytes need no version. The simulator carries
//! out requests one after the other, and ends each with an [`Answer`] that is `done`.
//!
//! **Invariant:** nothing here knows the page's state or the simulator's workbench.

pub mod explanation;
pub mod files;
mod frame;
pub mod hand_out;
mod packed;
pub mod recording;
pub mod rehearsing;
mod shown_request;
mod survey;

pub use authoring::Recipe;
pub use frame::*;
pub use lab::{ProxyRule, Swarm};
pub use packed::Packed;
pub use shown_request::Sight;
pub use survey::Survey;

use api::Timestamp;
use authoring::file_import::github::Reply;
use files::Read;
use grading::{Decisions, OwnFile, Report};
use lesson::format::bundle::Bundle;
use lesson::work::{Student, TimedInput, WorkMetadata};
use lesson::{Diagnostic, LabWord, Switch, Work};
use locale::Language;
use rehearsing::{Asked, Told};
use serde::{Deserialize, Serialize};
use support::Rc;
use support::scope::Lasting;
use terminal::WorkbenchInput;

/// Something that the simulator is to do.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum ToWorker {
    /// Another lab begins, and this work is played in it.
    Start {
        #[serde(with = "json")]
        work: Box<Work>,
        /// The work came from somebody else.
        foreign: bool,
    },
    /// The reader's language is another one.
    Language(Language),
    /// Simulated microseconds go by.
    Advance(u64),
    /// Real milliseconds go by at the speed "auto".
    Auto(u32),
    Skip(Timestamp),
    TurnPage,
    NextEvent,
    Input(WorkbenchInput),
    /// The answer to [`Notice::LongPaste`]: the student wants all of it to run.
    ConfirmedPaste(WorkbenchInput),
    Traffic(Switch),
    /// The way of the customer of that instant is wanted.
    Customer(Try, Timestamp),
    /// The request that a link has shown is wanted.
    Recall(Sight),
    /// The player is to open, with the last request if the map shows that.
    Explain {
        prefers_request: bool,
    },
    StepStart,
    /// The simulator has nothing else to do, and may play one slice of its search for a recovery.
    Search,
    /// The learner takes the recovery that is offered.
    GoBack,
    /// The student wants to see the recovery from a dead end.
    AskWayBack,
    /// The learner wants the files that this has taken away.
    RecoverFiles,
    Answer {
        id: String,
        value: String,
    },
    Hint,
    /// The learner has opened the solution of the current step.
    Solution,
    /// The student of an exam goes on without the current step.
    SkipStep,
    ShowMe,
    Undo,
    Redo,
    Travel(Timestamp),
    Choose(usize),
    /// The trace is wanted for this (or no longer).
    Why(Option<Picked>),
    /// The editor wants to know what stands at this path (or no longer).
    Open(Option<Path>),
    /// A folder of a machine is wanted as a file.
    Pack(Path),
    Share(Form),
    /// The editor's texts are to be saved, before the work is shared in this form.
    SaveEdits(Vec<Edit>, Form),
    /// A link is wanted that opens at this request.
    ShareSight(Sight),
    /// A student's works are graded for a certificate.
    Certify(ClassInput),
    /// The notes for a revision are wanted of this file of a student's works.
    Revise(String),
    /// The class that is shown is wanted as a file.
    Export(Export),
    /// A lesson's text is to be checked, and prepared for a class.
    HandOut(String),
    /// A teacher's course is to be checked, and perhaps to be handed out.
    Build(Bundle, Option<Way>),
    Outside,
    /// A message of a course page, and the open terminal.
    Quote(String, String),
    StopHere,
    /// Files go into the working directory of a machine's terminal.
    Put(String, Vec<Read>),
    /// The learner accepts an offer under a block of a terminal.
    Accept {
        terminal: String,
        block: u64,
        what: Offered,
    },
    /// The addresses of a [`FromWorker::Fetch`], and their replies.
    Fetched(Vec<String>, Vec<Reply>),
    /// The class is graded with these additions.
    Count(ClassInput),
    /// A text to write on is wanted.
    Draft(Origin),
    /// A lesson's text is to be read: its file, the text.
    Look(String, String),
    /// Its solutions and wrong ways are to be played.
    Validate(String, String),
    /// A lesson is to be read before it opens, and its errors said: its file, the text.
    Check(String, String),
    /// A page of a course is to become a lesson: its file, the text, the files beside it.
    Import(String, String, Vec<Read>),
    /// A recipe's step is to be added to this lesson's text.
    AddStep(Recipe, String),
    Record(recording::Asked),
    Rehearse(Asked),
}

impl ToWorker {
    /// Whether the order only lets the time of one picture pass.
    pub const fn is_time(&self) -> bool {
        matches!(self, Self::Advance(_) | Self::Auto(_))
    }

    /// Whether the page gives the order by itself, so that nobody waits for its answer.
    pub const fn is_routine(&self) -> bool {
        self.is_time() || matches!(self, Self::Search)
    }

    /// Whether the order must wait while a lab is being opened.
    pub const fn needs_lab(&self) -> bool {
        !matches!(
            self,
            Self::Language(_)
                | Self::Count(_)
                | Self::Certify(_)
                | Self::Revise(_)
                | Self::Export(_)
                | Self::HandOut(_)
                | Self::Build(..)
                | Self::Rehearse(_)
                | Self::Check(..)
        )
    }

    /// Whether the simulator takes the order while it plays work again. It gets no other one then.
    pub const fn passes_a_replay(&self) -> bool {
        self.is_time() || !self.needs_lab() || matches!(self, Self::Start { .. } | Self::StopHere)
    }

    /// What it does to the workbench, if it is an input.
    #[must_use]
    pub const fn input(&self) -> Option<&WorkbenchInput> {
        let (Self::Input(input) | Self::ConfirmedPaste(input)) = self else { return None };
        Some(input)
    }

    /// The order as it travels.
    pub fn to_bytes(&self) -> Vec<u8> {
        ours(postcard::to_vec(self))
    }

    /// The order that travelled as these bytes.
    pub fn from_bytes(bytes: &[u8]) -> Self {
        ours(postcard::from_bytes(bytes))
    }
}

/// Something that the page is to know.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum FromWorker {
    /// The lab of the next [`ToWorker::Start`] has begun: what is kept from here on belongs to it.
    Begun,
    /// That lab's lesson as it begins, to be read while its machines are set up.
    Preview(Box<LessonShown>),
    /// The answer to [`ToWorker::Check`]: the text and, if it can be played, its student edition.
    Checked(String, Option<String>),
    /// The search for a recovery can take its next slice at once.
    Searching,
    Keep(Keep),
    Frame(Box<Frame>),
    /// So many percent of a kept work are played. No frame comes until its end.
    Played(u32),
    /// This machine's terminal is to be open.
    Terminal(String),
    /// This file is to be open in the editor.
    File(Path),
    /// The small browser is to be open.
    Browser,
    /// A lab word was typed.
    Word {
        word: LabWord,
        /// The id of the open step.
        step: Option<String>,
    },
    Notice(Notice),
    /// These addresses of GitHub are to be asked. Only an [`ToWorker::Accept`] leads to this.
    Fetch(Vec<String>),
    /// A text is offered as a file: its name, the text.
    Download(String, String),
    /// Like `Download`, for bytes.
    Archive(String, Vec<u8>),
    HandOut(hand_out::HandOut),
    Built(Built),
    /// The page is offered as one document with the course of this link.
    OneFile(String),
    Link(Link),
    Explained(explanation::Playlist),
    /// These texts are in the lab's files now. The form is the one that waits for them.
    EditsSaved(Vec<Edit>, Form),
    /// For a report: the last command with its output, the end of the lab's address, and the labels
    /// of the secrets in that address. `shown` has them masked.
    Report {
        shown: String,
        end: String,
        secrets: Vec<String>,
    },
    Rehearsed(Told),
    /// The end of an address that opens in a tab of its own.
    Outside(String),
    /// The open work, which goes into a file with all others under this name.
    All(Student, #[serde(with = "json")] Box<Work>, Purpose),
    Counted(Packed<Counted>),
    /// Like `Counted`, for a certificate.
    Certified(Packed<Counted>),
    Revised(Packed<Collected>),
    /// A text to write on: its file, the text.
    Draft(String, String),
    /// The text with a recipe's step, and the place of that step.
    StepAdded(String, lesson::Position),
    Recorded(recording::Told),
    /// The findings for this text.
    Found(String, Vec<Diagnostic>),
    Validation(ValidationState, Vec<Diagnostic>),
    /// The lesson that a page of a course became: its file, the text.
    Imported(String, String),
}

/// A text that was typed into the editor. Serde also reads it from a list of the first two fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Edit {
    pub at: Path,
    pub text: String,
    /// A hash of the file's text from which this one was made, or 0 if that is unknown.
    #[serde(default)]
    pub base: u64,
}

impl Edit {
    /// The hash in `base`.
    pub fn hash(text: &str) -> u64 {
        support::fnv(text.as_bytes())
    }

    /// Whether saving would replace a text that the student has not seen.
    pub fn conflicts_with(&self, in_file: &str) -> bool {
        self.base != Self::hash(in_file) && self.text != in_file
    }
}

/// A link that the user has asked for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    /// The end of its address, with all that the user wrote.
    pub end: String,
    /// A label for each likely secret in `end`.
    pub secrets: Vec<String>,
}

/// Something to tell a person that either program may find.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Notice {
    /// A lesson with errors.
    LessonErrors { file: String, text: String, findings: Vec<Diagnostic> },
    /// A page of a course became a lesson, but for these things.
    Imported { file: String, left: Vec<Diagnostic> },
    /// A page of a course gave no step, for these reasons.
    NoSteps { file: String, left: Vec<Diagnostic> },
    /// A lesson that could not be fetched.
    LessonFetch { file: String, reason: String },
    /// A message about files that were handed in.
    Files(files::Told),
    /// A work that came from elsewhere ends otherwise in this build.
    OtherEnd,
    /// How an accepted offer goes on. It takes the place of the last such notice.
    Offer { text: String, has_failed: bool },
    /// A paste that has not run, because it has so many commands.
    LongPaste { machine: String, text: String },
    /// A finished sentence.
    Plain(String),
}

/// One of the offers under a line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Offered {
    StandIns,
    Files(lab::os::github::Source),
}

/// A form in which the work can be taken along.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Form {
    /// All own labs in one file, under a name.
    All(Student, Purpose),
    /// An address that opens it.
    Link,
    /// A file that opens it when dropped on the page.
    File,
    /// A shell script with what each command printed.
    Script,
    /// A report that the last command does something else in Docker.
    Report,
}

/// A change of the class that is being graded. Submissions are added, and the rest is replaced.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClassInput {
    /// The class so far is dropped first.
    pub is_new_class: bool,
    pub submissions: Vec<Read>,
    /// The teacher's own lessons and course.
    pub own: Vec<OwnFile>,
    pub decisions: Decisions,
    /// The code of a certificate that is to be verified.
    pub certificate: Option<String>,
}

/// How far the works of a class are counted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Counted {
    #[default]
    Nothing,
    /// So many of so many.
    Running(usize, usize),
    Done(Rc<Report>),
}

/// A way to hand a course out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Way {
    Link,
    File,
    Folder,
    /// A SCORM package, by its place in [`Built::packages`].
    Scorm(usize),
}

/// The simulator's answer about a course.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Built {
    pub findings: Vec<Diagnostic>,
    pub link: Option<String>,
    /// The labels of the SCORM packages that can be made.
    pub packages: Vec<String>,
    /// The file and the text of each of the teacher's lessons, as students get it.
    pub students_lessons: Vec<(String, String)>,
    /// The teacher's texts of the lessons that have just been handed out.
    pub handed_out: Vec<String>,
}

/// How far the validation of this text is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ValidationState {
    /// Not asked for since the text changed.
    #[default]
    None,
    /// The step that is being played, of so many.
    Running(usize, usize),
    /// Played to the end.
    Done,
}

/// Where a text comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Origin {
    /// The last draft; else the open lesson, unless it is the course's; else a first one to change.
    Last,
    /// The lesson that is open.
    Lesson,
    /// A first lesson to change.
    Model,
}

/// The files that are made of a counted class.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Export {
    /// With another decimal sign than that of the language, if one is given.
    Works(Option<grading::Decimal>),
    /// With the maximum grade, as the teacher typed it.
    Moodle(String),
    /// With today's date, as it is to be read.
    Certificates(String),
    Decisions,
}

/// What the file of all works is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Purpose {
    Download,
    Certificate,
    Revision,
    /// It is downloaded, and its student then leaves this browser.
    Leaving,
}

impl Purpose {
    /// Whether the student gets the file.
    #[must_use]
    pub const fn is_download(self) -> bool {
        matches!(self, Self::Download | Self::Leaving)
    }
}

/// How far the notes for a revision are.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Collected {
    Running {
        done: usize,
        all: usize,
    },
    Done {
        notes: lesson::revision::Notes,
        /// The files of the lessons whose works could not be replayed.
        failed: Vec<String>,
    },
}

/// A change of the work, which the page keeps.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Keep {
    /// One more act. It is told before the workbench hears of it.
    Act(#[serde(with = "json")] TimedInput),
    /// These inputs, and no others. They lead to this instant and pass so many steps.
    Inputs {
        #[serde(with = "json")]
        inputs: Vec<TimedInput>,
        now: u64,
        passed: u32,
    },
    /// The instant reached, the steps passed and the last command.
    Reached(u64, u32, String),
    /// The record as it is now.
    Record(#[serde(with = "json")] WorkMetadata),
    /// The work is about to lose its end, so all of it is to be kept beside it.
    Beside,
}

/// One message of the simulator.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub struct Answer {
    /// The oldest order that was still open is carried out.
    pub done: bool,
    pub news: Vec<FromWorker>,
}

/// Bytes of answers after which both ends forget the shared values that they know.
const FORGET_BYTES: usize = 4 << 20;

/// One end of the way that answers take. A frame shares most of its parts with the one before it,
/// and only the new parts travel.
#[derive(Default)]
pub struct End {
    known: Lasting,
    /// Bytes since the values were forgotten, and the largest answer among them.
    bytes: usize,
    largest: usize,
}

impl End {
    pub fn write(&mut self, answer: &Answer) -> Vec<u8> {
        let bytes = ours(self.known.within(|| postcard::to_vec(answer)));
        self.passed(bytes.len());
        bytes
    }

    pub fn read(&mut self, bytes: &[u8]) -> Answer {
        let answer = ours(self.known.within(|| postcard::from_bytes(bytes)));
        self.passed(bytes.len());
        answer
    }

    /// Both ends count alike, so they forget at the same message. A whole frame follows then,
    /// which must not be a reason to forget again.
    fn passed(&mut self, bytes: usize) {
        self.bytes += bytes;
        self.largest = self.largest.max(bytes);
        if self.bytes > FORGET_BYTES.max(4 * self.largest) {
            *self = Self::default();
        }
    }
}

#[expect(clippy::expect_used, reason = "both ends are ours, so an error is a bug")]
fn ours<T>(result: Result<T, impl std::fmt::Debug>) -> T {
    result.expect("a message between the page and the simulator")
}

/// Work leaves out its empty fields, which postcard cannot read. It travels as the JSON that it is
/// kept in.
mod json {
    use serde::de::{DeserializeOwned, Error as _};
    use serde::ser::Error as _;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(super) fn serialize<S: Serializer>(
        value: &impl Serialize,
        to: S,
    ) -> Result<S::Ok, S::Error> {
        serde_json::to_string(value).map_err(S::Error::custom)?.serialize(to)
    }

    pub(super) fn deserialize<'de, T: DeserializeOwned, D: Deserializer<'de>>(
        from: D,
    ) -> Result<T, D::Error> {
        serde_json::from_str(&String::deserialize(from)?).map_err(D::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::work::Head;

    fn framed(frame: &Frame) -> Answer {
        Answer { done: true, news: vec![FromWorker::Frame(Box::new(frame.clone()))] }
    }

    #[test]
    fn a_frame_arrives_whole_and_only_its_new_parts_travel_again() {
        let mut workbench =
            lesson::ready_workbench(&Head::free(7, (3, 5), api::Release::NEWEST).free_lab(), 7);
        let machine = workbench.view().machines[0].name.clone();
        let text = "docker service create --name web --replicas 10 -p 80:80 nginx
"
        .into();
        workbench.input(WorkbenchInput::Text { machine, text });
        workbench.advance(20_000_000);
        assert_eq!(workbench.view().swarm.as_ref().unwrap().tasks.len(), 10);
        let frame = Frame { view: Rc::new(workbench.view().clone()), ..Frame::default() };
        let (mut simulator, mut page) = (End::default(), End::default());
        let first = simulator.write(&framed(&frame));
        assert_eq!(page.read(&first), framed(&frame));
        let second = simulator.write(&framed(&frame));
        assert_eq!(page.read(&second), framed(&frame));
        assert!(second.len() * 50 < first.len(), "{} after {}", second.len(), first.len());
    }

    #[test]
    fn a_record_arrives_although_it_leaves_out_empty_fields() {
        let record = serde_json::from_str(r#"{"steps":[{"id":"a","hints":1}]}"#).unwrap();
        let answer = Answer { done: true, news: vec![FromWorker::Keep(Keep::Record(record))] };
        assert_eq!(End::default().read(&End::default().write(&answer)), answer);
    }

    #[test]
    fn files_arrive_with_their_bytes_or_their_reason() {
        let unread = Read { path: "b".into(), bytes: Err("no".into()) };
        let submissions = vec![Read::of_text("a", "pão"), unread];
        let sent = ClassInput { submissions, ..ClassInput::default() };
        let arrived = ToWorker::from_bytes(&ToWorker::Certify(sent.clone()).to_bytes());
        assert!(matches!(arrived, ToWorker::Certify(files) if files == sent));
    }

    #[test]
    fn both_ends_forget_at_the_same_answer() {
        let (mut simulator, mut page) = (End::default(), End::default());
        let frame = Frame { undone: Some("x".repeat(FORGET_BYTES / 10)), ..Frame::default() };
        for _ in 0..25 {
            assert_eq!(page.read(&simulator.write(&framed(&frame))), framed(&frame));
        }
        assert!(page.bytes < FORGET_BYTES, "nothing was forgotten");
    }
}
