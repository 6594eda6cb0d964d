//! Asks the user at the terminal before something is run or removed.

use std::io::{self, IsTerminal, Write};

/// The answers that agree, in every language.
const YES: [&str; 6] = ["y", "yes", "s", "sim", "si", "sí"];

/// Piped input is meant for something else, and a redirected question has not been read.
pub(crate) fn can_ask() -> bool {
    io::stdin().is_terminal() && io::stderr().is_terminal()
}

/// Whether the user agrees. Without a terminal nobody is asked, and nobody agrees.
pub(crate) fn ask(question: &str) -> io::Result<bool> {
    if !can_ask() {
        return Ok(false);
    }
    write!(io::stderr(), "{question} ")?;
    let mut answer = String::new();
    io::stdin().read_line(&mut answer)?;
    Ok(YES.contains(&answer.trim().to_lowercase().as_str()))
}
