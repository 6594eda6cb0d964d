//! How a stage's command is run: its output is passed on as it comes and, for tests, counted.

use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::common::{run, show};

/// What a stage has to say when it went well.
#[derive(Default)]
pub(super) struct Done(pub(super) String);

impl Done {
    /// A stage that ran no test has failed, because something was not found.
    pub(super) fn tested(passed: u64) -> Result<Self> {
        ensure!(passed > 0, "no test was run");
        Ok(Self(format!("{passed} tests")))
    }
}

/// What a test program reported.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Count {
    pub(super) passed: u64,
    /// The names of the failed tests. A program that crashed names none.
    pub(super) failed: Vec<String>,
    pub(super) is_success: bool,
}

/// Runs a command that runs no tests.
pub(super) fn quiet(command: &mut Command) -> Result<Done> {
    run(command)?;
    Ok(Done::default())
}

/// Runs a command whose tests must all pass.
pub(super) fn tested(command: &mut Command) -> Result<Done> {
    let count = counted(command)?;
    ensure!(count.is_success, "`{}` failed after {} tests", show(command), count.passed);
    Done::tested(count.passed)
}

/// Runs a command that runs tests.
pub(super) fn counted(command: &mut Command) -> Result<Count> {
    let shown = show(command);
    let child = command.stdout(Stdio::piped()).spawn();
    let mut child = child.with_context(|| format!("cannot start `{shown}`"))?;
    let (mut out, mut printed) = (std::io::stdout().lock(), String::new());
    for line in BufReader::new(child.stdout.take().context("no output")?).split(b'\n') {
        let line = String::from_utf8_lossy(&line?).into_owned() + "\n";
        out.write_all(line.as_bytes())?;
        printed += &line;
    }
    Ok(count(&printed, child.wait()?.success()))
}

/// Reads the closing lines of Rust's test programs and of node's test runner.
fn count(printed: &str, is_success: bool) -> Count {
    let passed = |line: &str| {
        let rust =
            || line.split_once("test result: ")?.1.split_once(" passed")?.0.rsplit(' ').next();
        line.strip_prefix("# pass ").or_else(rust)?.parse::<u64>().ok()
    };
    // The first such heading stands over the tests' output, and the last over their names.
    let names = printed.rsplit_once("\nfailures:\n").map_or("", |(_, names)| names);
    let failed = names.lines().map_while(|line| line.strip_prefix("    ")).map(str::to_owned);
    Count { passed: printed.lines().filter_map(passed).sum(), failed: failed.collect(), is_success }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_and_failed_names_are_read_from_the_end_of_a_test_program() {
        let printed = "..FF\nfailures:\n\n---- a::b stdout ----\n    at x.rs\n\nfailures:\n    \
            a::b\n    c.txt under 29\n\ntest result: FAILED. 12 passed; 2 failed; 0 ignored\n";
        let failed = vec!["a::b".to_owned(), "c.txt under 29".to_owned()];
        assert_eq!(count(printed, false), Count { passed: 12, failed, is_success: false });
        let well =
            count("test a::b ... ok\ntest result: ok. 7 passed; 0 failed;\n# pass 4\n", true);
        assert_eq!(well, Count { passed: 11, failed: Vec::new(), is_success: true });
        assert!(Done::tested(0).is_err());
    }
}
