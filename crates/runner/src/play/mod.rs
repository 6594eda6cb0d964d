//! `enxame play`: a lesson, or a free lab, in a real terminal.
//!
//! | module | what it is |
//! |---|---|
//! | `session` | the lab's history, and the terminal that is in front |
//! | `lab_words` | `hint`, `undo` and the lab's other words |
//! | `own` | lines that are for this program and not for a machine |
//! | `recording` | those of them that record a lesson |
//! | `prose` | a lesson's text as lines |
//! | `notes` | what there is to tell: steps, ticked checks, messages |
//! | `recovery` | what copies of the lab have found |
//! | `area` | lines that stay above lines that are drawn anew |
//! | `live` | keys in, pictures out, time running |
//! | `piped` | without a terminal: lines of standard input, one after the other |
//! | `real` | lines for real machines |

mod area;
mod lab_words;
mod live;
mod notes;
mod own;
mod piped;
mod prose;
mod real;
mod recording;
mod recovery;
mod session;

pub use real::on_machines;

use crate::destination::{self, Destination, Replace};
use crate::teach::{
    deliver_recorded, find_lesson, is_namesake, parse_cluster, parse_lesson, read_work,
};
use anyhow::{Result, bail, ensure};
use authoring::name_collision;
use authoring::recorder::{Recorded, Recording};
use lesson::Lesson;
use lesson::Work;
use lesson::format::edition::for_students;
use lesson::format::exam::{self, plain_identity};
use lesson::work::{Head, Student, WorkMetadata, edition};
use locale::say;
use session::Session;
use std::io::{BufRead, IsTerminal, Write};
use std::path::{Path, PathBuf};

/// Plays a lesson's file; with `save`, from where that ends, and into it.
///
/// # Errors
/// When a file cannot be read or written, or the terminal fails.
pub fn lesson(
    out: &mut impl Write,
    file: &Path,
    save: Option<&Path>,
    student: Student,
    speed: u32,
) -> Result<()> {
    if !std::io::stdin().is_terminal() {
        return lesson_from_lines(out, &mut std::io::stdin().lock(), file, save, student);
    }
    play_lesson(out, Input::Keys { speed }, file, save, student)
}

/// Like [`lesson()`], with these lines in the place of standard input.
///
/// # Errors
/// When a file cannot be read or written.
pub fn lesson_from_lines(
    out: &mut impl Write,
    lines: &mut dyn BufRead,
    file: &Path,
    save: Option<&Path>,
    student: Student,
) -> Result<()> {
    play_lesson(out, Input::Lines(lines), file, save, student)
}

/// Where the commands come from.
enum Input<'a> {
    /// A person types them, while time runs at this multiple of the real one.
    Keys {
        speed: u32,
    },
    Lines(&'a mut dyn BufRead),
}

fn play_lesson(
    out: &mut impl Write,
    input: Input<'_>,
    file: &Path,
    save: Option<&Path>,
    student: Student,
) -> Result<()> {
    let (name, text) = find_lesson(file)?;
    // The page takes a work with the name of one of our lessons for progress in that one.
    let kept_as =
        if is_namesake(&name, &text) { name_collision::kept_as(&name) } else { name.clone() };
    let text = for_students(&text);
    let lesson = parse_lesson(&file.display().to_string(), &text)?;
    save.map_or(Ok(()), |file| destination::check(file, Replace::Input))?;
    let saved = save.filter(|save| save.exists()).map(read_work).transpose()?;
    let session = match saved {
        Some(work) if work.lesson != name && work.lesson != name_collision::kept_as(&name) => {
            bail!(say!("enxame.error.work-of-another-lesson", name, saved = work.lesson))
        }
        Some(work) => {
            let work = signed(work, student)?;
            // The lesson may have changed its Docker since; the work goes on with its own.
            let own = work.head.text.as_ref().map(|text| Lesson::read(&name, text).0.release);
            let is_same_text = work.head.text.as_deref().map(edition) == Some(edition(&text));
            let mut session =
                Session::resume(work, &Lesson { release: own.unwrap_or_default(), ..lesson })?;
            if is_same_text && session.give_back() {
                writeln!(out, "{}", say!("work.given-back"))?;
            }
            session
        }
        None => {
            let head = Head { seed: seed(), text: Some(text), ..Head::default() };
            let mut work = Work::new(&kept_as, head.in_this_build(), Vec::new(), 0, 0);
            if lesson.is_exam() {
                ensure!(!student.name.is_empty(), say!("enxame.error.exam-without-name"));
                work.head.seed = exam::seed_of(&lesson.id, student.identity());
                work.record = WorkMetadata::of_exam(student.clone(), crate::clock::now());
            }
            Session::new(work.signed(student, 0), &lesson)
        }
    };
    let session = play(out, session, save, input)?;
    if let Some(recording) = &session.recording {
        let to = Destination { output: Some(unused_file(&recording.id())), force: false };
        deliver_recorded(out, &to, recorded(session, "")?)?;
    }
    Ok(())
}

/// The name of a lesson's file that would overwrite none.
fn unused_file(id: &str) -> PathBuf {
    let mut file = PathBuf::from(format!("{id}.md"));
    let mut number = 1;
    while file.exists() {
        number += 1;
        file = format!("{id}-{number}.md").into();
    }
    file
}

/// The lesson of a session. What was done behind its last step becomes one more.
fn recorded(session: Session, title: &str) -> Result<Recorded> {
    let work = session.work();
    let lesson = session.history.playthrough().player().lesson();
    let mut recording =
        session.recording.unwrap_or_else(|| Recording::from_beginning(&work, lesson));
    if recording.outline.title.is_empty() {
        title.clone_into(&mut recording.outline.title);
    }
    recording.end_last_step(&work, lesson)?;
    Ok(recording.lesson())
}

/// A saved work under the name that was given now. Somebody else's is refused.
fn signed(work: Work, student: Student) -> Result<Work> {
    let [name, key] = [&work.name, &work.key].map(|it| it.clone().unwrap_or_default());
    let differs = |saved: &str, given: &str| {
        !saved.is_empty() && !given.is_empty() && plain_identity(saved) != plain_identity(given)
    };
    if differs(&name, &student.name) || differs(&key, &student.key) {
        bail!(say!("enxame.error.work-of-another-student", saved = [name, key].join(" ").trim()));
    }
    let or_saved = |given: String, saved: String| if saved.is_empty() { given } else { saved };
    let student = Student { name: or_saved(student.name, name), key: or_saved(student.key, key) };
    let passed = work.passed.unwrap_or(0);
    Ok(work.signed(student, passed))
}

/// Plays a free lab; what was done in it.
///
/// # Errors
/// When the terminal fails.
pub fn free(out: &mut impl Write, cluster: &str, docker: api::Release) -> Result<Work> {
    Ok(free_session(out, cluster, docker)?.work())
}

/// Plays a free lab, and gives the lesson that was recorded in it.
pub(crate) fn record(
    out: &mut impl Write,
    cluster: &str,
    docker: api::Release,
    title: &str,
) -> Result<Recorded> {
    if std::io::stdin().is_terminal() {
        writeln!(std::io::stderr(), "{}", say!("enxame.record.words"))?;
    }
    recorded(free_session(out, cluster, docker)?, title)
}

fn free_session(out: &mut impl Write, cluster: &str, docker: api::Release) -> Result<Session> {
    let cluster = parse_cluster(cluster)?;
    let machines = u32::try_from(cluster.machines.len())?;
    let head = Head::free(seed(), (cluster.managers, machines), docker);
    let head = Head { are_servers: cluster.are_servers, ..head };
    let lesson = head.free_lab();
    let session = Session::new(Work::new("", head.in_this_build(), Vec::new(), 0, 0), &lesson);
    // the lesson that is made of it may go to standard output
    let session = match std::io::stdin().is_terminal() {
        true => play(&mut std::io::stderr(), session, None, Input::Keys { speed: 1 })?,
        false => {
            play(&mut std::io::sink(), session, None, Input::Lines(&mut std::io::stdin().lock()))?
        }
    };
    out.flush()?;
    Ok(session)
}

fn play(
    out: &mut impl Write,
    mut session: Session,
    save: Option<&Path>,
    input: Input<'_>,
) -> Result<Session> {
    let mut keep = |session: &Session| match save {
        Some(file) => destination::write(file, session.work().to_text().as_bytes(), Replace::Input),
        None => Ok(()),
    };
    match input {
        Input::Keys { speed } => live::run(out, &mut session, speed, &mut keep)?,
        Input::Lines(lines) => piped::run(out, &mut session, lines)?,
    }
    keep(&session)?;
    Ok(session)
}

/// A seed for a lab whose lesson has none: another one each time.
fn seed() -> u64 {
    use std::hash::{BuildHasher, RandomState};
    RandomState::new().hash_one(std::process::id()) >> 32
}
