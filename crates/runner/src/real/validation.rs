//! `enxame check --on`: types the first solution of each step. Real machines cannot be copied, so
//! only the simulator validates other solutions and wrong attempts.

use super::{Class, Options, Plan};
use crate::report::{Format, Report};
use crate::teach::{find_lesson, parse_lesson};
use anyhow::{Result, bail};
use lesson::checks::condition::{Condition, Line};
use lesson::checks::environment::Outside;
use lesson::format::transcript::matches;
use lesson::script::transcript::Entry;
use lesson::{Diagnostic, Position, Severity, State, Step};
use locale::say;
use std::io::{Write, stderr};
use std::path::PathBuf;
use terminal::Finished;

/// The time that a step gets if none of its lines names one.
const PATIENCE_MS: u64 = 60_000;

/// Proves a lesson on real machines. The typed lines go to standard error. Whether it passed.
///
/// # Errors
/// When the lesson cannot be read, or the machines cannot be reached or prepared.
pub fn check(
    out: &mut impl Write,
    format: Format,
    paths: &[PathBuf],
    options: &Options,
) -> Result<bool> {
    let path = match paths {
        [path] if !path.is_dir() => path,
        _ => bail!(say!("enxame.real.one-lesson")),
    };
    let (file, (_, text)) = (path.display().to_string(), find_lesson(path)?);
    let lesson = parse_lesson(&file, &text)?;
    let plan = Plan::new(&file, &lesson, lesson.steps.iter().flat_map(first_solution).collect())?;
    let class = Class::prepare(&plan, &text, options, &mut stderr())?;
    let mut validation = Validation { class, file, found: Vec::new() };
    let passed =
        lesson.steps.iter().enumerate().take_while(|(k, s)| validation.step(*k, s)).count();
    let skipped = validation.class.site.skipped.take();
    for (line, sentence) in &skipped {
        validation.note(Position { line: *line, column: 1 }, "W502", sentence.clone());
    }
    let mut report = Report::new(out, format);
    validation.found.iter().try_for_each(|finding| report.finding(finding))?;
    let (file, all) = (&validation.file, lesson.steps.len());
    report.remark(&match skipped.len() {
        0 => say!("enxame.real.proven", file, passed, all),
        count => say!("enxame.real.proven-with-skips", file, passed, all, count),
    })?;
    report.end()?;
    Ok(passed == all)
}

fn first_solution(step: &Step) -> &[Entry] {
    step.solutions.first().map_or(&[], |solution| &solution.entries)
}

struct Validation {
    class: Class,
    file: String,
    found: Vec<Diagnostic>,
}

impl Validation {
    fn note(&mut self, place: Position, code: &'static str, message: String) {
        let severity = if code.starts_with('W') { Severity::Warning } else { Severity::Error };
        let (file, help) = (self.file.clone(), String::new());
        self.found.push(Diagnostic { file, place, severity, code, message, help });
    }

    /// Whether the step's solution passes.
    fn step(&mut self, index: usize, step: &Step) -> bool {
        let lines = &step.check.lines;
        let skipped = |line: &Line| self.class.site.skipped.borrow().contains_key(&line.place.line);
        if self.class.player.current() > index && !lines.iter().any(skipped) {
            let message = say!("enxame.real.step-already-holds", step = step.check.id);
            self.note(step.place, "P501", message);
            return false;
        }
        let mut failed = None;
        for entry in first_solution(step) {
            match self.class.carry_out(&entry.action, &mut stderr()) {
                Ok(Some(line)) if !self.class.is_vain(&line.line) => {
                    let meant = self.compare(entry, &line);
                    failed = failed.or((line.failed() && !meant).then_some(line));
                }
                Ok(_) => {}
                Err(error) => {
                    self.note(entry.place, "P503", format!("{error:#}"));
                    return false;
                }
            }
        }
        let named = lines.iter().flat_map(|line| [line.mode.within_ms, line.mode.stable_ms]);
        // A `stable` line is seen to hold only at the look after its time.
        let patience = named.flatten().map(|ms| ms + ms / 2).reduce(|sum, ms| sum + ms);
        self.class.wait(patience.unwrap_or(PATIENCE_MS), |class| class.player.current() > index);
        let before = self.found.len();
        for (k, line) in lines.iter().enumerate().filter(|(_, line)| !line.is_par()) {
            self.judge(index, k, line, failed.as_ref());
        }
        self.class.player.current() > index && self.found.len() == before
    }

    /// Names a line that kept its step from passing.
    fn judge(&mut self, step: usize, index: usize, line: &Line, failed: Option<&Finished>) {
        let Class { player, site, .. } = &self.class;
        let (state, reason) = player.line(index, site);
        let open = player.current() == step
            && state != State::Met
            && !player.waits_for_others(index, line);
        if !open && !player.harmed(step, index) {
            return;
        }
        let source = &line.source;
        if open
            && line
                .conditions
                .iter()
                .filter_map(Condition::kind)
                .any(|kind| site.rows(kind).is_none())
        {
            let message = say!("enxame.real.undecided", source);
            return self.note(line.place, "P502", message);
        }
        let mut parts = vec![say!("enxame.real.does-not-hold", source)];
        parts.extend(reason.map(|reason| reason.fact).filter(|fact| open && !fact.is_empty()));
        parts.extend(failed.map(|f| {
            say!(
                "enxame.real.command-failed",
                line = f.line,
                machine = f.machine,
                output = f.screen
            )
        }));
        self.note(line.place, "P501", parts.join("; "));
    }

    /// Whether the lesson shows this very output. Another one is only a warning, because names,
    /// versions and the scheduler's draws differ.
    fn compare(&mut self, entry: &Entry, line: &Finished) -> bool {
        if entry.expected.is_empty() {
            return false;
        }
        let (shown, got) =
            (self.class.fill(&entry.expected.join("\n")), lasting(&line.screen).join("\n"));
        let same = matches(&lasting(&shown), &got);
        if !same {
            let message = say!("enxame.real.other-output", shown, got);
            self.note(entry.place, "W501", message);
        }
        same
    }
}

/// An output without the widths of its columns, and without the progress that a terminal redraws.
fn lasting(output: &str) -> Vec<String> {
    let progress = |line: &str| {
        line.split_once(':').is_some_and(|(head, rest)| {
            let slot = head.contains('/') && head.chars().all(|c| c == '/' || c.is_ascii_digit());
            slot || head.ends_with(" progress") || (head == "verify" && rest.contains("Waiting"))
        })
    };
    let narrow = |line: &str| {
        let mut signs: Vec<char> = line.chars().collect();
        signs.dedup_by(|a, b| (*a, *b) == (' ', ' '));
        signs.into_iter().collect()
    };
    output.lines().filter(|line| !progress(line)).map(narrow).collect()
}
