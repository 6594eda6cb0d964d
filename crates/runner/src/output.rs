//! The program's standard output.

use std::io::{self, ErrorKind, StdoutLock, Write};

/// It remembers that its reader has left, as `head` does. That is no error worth a message, unlike
/// a broken pipe to a real machine.
pub(crate) struct Output {
    stdout: StdoutLock<'static>,
    is_closed: bool,
}

impl Output {
    pub(crate) fn new() -> Self {
        Self { stdout: io::stdout().lock(), is_closed: false }
    }

    pub(crate) const fn is_closed(&self) -> bool {
        self.is_closed
    }

    fn watch<T>(&mut self, result: io::Result<T>) -> io::Result<T> {
        self.is_closed |= matches!(&result, Err(error) if error.kind() == ErrorKind::BrokenPipe);
        result
    }
}

impl Write for Output {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let result = self.stdout.write(bytes);
        self.watch(result)
    }

    fn flush(&mut self) -> io::Result<()> {
        let result = self.stdout.flush();
        self.watch(result)
    }
}
