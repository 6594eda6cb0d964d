//! A test program fails when it simulates more events than `tests/budgets.txt` allows. That count
//! is the same on every machine, so the tests cannot get slower unnoticed.
//!
//! The crate `sim` reports its events here when it is built with the workspace's tests. They are
//! counted in a ledger: a file beside the test program that gets a byte for each thousand, also
//! from the processes that the test starts. Any other program has no ledger and no limit.

use crate::sweep::{CHANGED, Sweep, Tier, rows};
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::sync::atomic::{AtomicU64, Ordering};
use std::{env, process};

/// The test program on whose budget a process runs.
pub(crate) const OWNER: &str = "ENXAME_TEST_PROGRAM";

/// The row of all programs that have none of their own.
const OTHERS: &str = "*";
/// Other cases than the usual sample may cost so many times its budget.
const OTHER_CASES: u64 = 4;
/// The whole sweeps may cost so many times that budget.
const ALL_CASES: u64 = 200;

static EVENTS: AtomicU64 = AtomicU64::new(0);
static LEDGER: LazyLock<Option<Ledger>> = LazyLock::new(Ledger::open);

struct Ledger {
    program: PathBuf,
    name: String,
    file: File,
    /// In thousands of events.
    limit: u64,
}

impl Ledger {
    fn open() -> Option<Self> {
        let owner = env::var_os(OWNER).map(PathBuf::from);
        let program = owner.clone().or(env::current_exe().ok())?;
        let name = name_of(&program)?;
        let path = ledger_of(&program);
        if owner.is_none() {
            or_fail(fs::write(&path, ""));
        }
        let file = or_fail(File::options().append(true).create(true).open(path));
        Some(Self { limit: allowed(&name) * factor(), program, name, file })
    }

    fn add_thousand(&self) {
        let Self { name, limit, .. } = self;
        or_fail((&self.file).write_all(b"."));
        if or_fail(self.file.metadata()).len() > *limit {
            fail(&format!(
                "{name} is over its budget of {limit} thousand events (tests/budgets.txt). Make \
                 room: test a rule where it is cheaper, or move cases into a sweep."
            ));
        }
    }
}

/// A test program is called `harness/kept` after its package's folder and its file, and `harness`
/// if both are the same. Cargo keeps test programs in a folder `out`, with a hash behind their
/// names.
fn name_of(program: &Path) -> Option<String> {
    program.parent().filter(|folder| folder.ends_with("out"))?;
    let (file, _hash) = program.file_stem()?.to_str()?.rsplit_once('-')?;
    let folder = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR")?);
    let package = folder.file_name()?.to_str()?;
    Some(if file == package { file.to_owned() } else { format!("{package}/{file}") })
}

fn ledger_of(program: &Path) -> PathBuf {
    program.with_extension("events")
}

fn factor() -> u64 {
    let Sweep { tier, seed } = Sweep::asked();
    match tier {
        Tier::All => ALL_CASES,
        Tier::Check | Tier::Test if seed != 0 || env::var_os(CHANGED).is_some() => OTHER_CASES,
        Tier::Check | Tier::Test => 1,
    }
}

fn or_fail<T>(result: io::Result<T>) -> T {
    result.unwrap_or_else(|error| fail(&format!("the ledger of events cannot be kept: {error}")))
}

/// A panic would not do, because a fuzzer catches it and goes on. The sentence goes past the
/// capture of a test's output, which an exit would lose.
fn fail(why: &str) -> ! {
    let _ = writeln!(io::stderr(), "\nerror: {why}");
    process::exit(101)
}

/// Counts events, and ends a test program that is over its budget.
pub fn spend(events: u64) {
    let Some(ledger) = &*LEDGER else { return };
    let before = EVENTS.fetch_add(events, Ordering::Relaxed);
    for _ in before / 1000..(before + events) / 1000 {
        ledger.add_thousand();
    }
}

/// The environment in which a process runs on the budget of the test that starts it.
#[must_use]
pub fn shared() -> Option<(&'static str, &'static Path)> {
    LEDGER.as_ref().map(|ledger| (OWNER, ledger.program.as_path()))
}

/// The thousands of events that the test program of this name may simulate in `cargo test`.
#[must_use]
pub fn allowed(name: &str) -> u64 {
    let rows = rows("budgets.txt");
    let mut fitting = rows.iter().filter_map(|row| row.split_once(' '));
    let row = fitting.find(|(program, _)| [name, OTHERS].contains(program));
    let thousands = row.and_then(|(_, thousands)| thousands.trim().parse().ok());
    thousands.unwrap_or_else(|| fail(&format!("tests/budgets.txt has no number for {name}")))
}

/// The thousands of events that a test program simulated in its last run.
#[must_use]
pub fn spent(program: &Path) -> u64 {
    fs::metadata(ledger_of(program)).map_or(0, |ledger| ledger.len())
}
