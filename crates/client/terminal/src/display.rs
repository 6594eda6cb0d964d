//! What a terminal makes of a program's bytes: lines that can be overwritten.
//!
//! Lines are as long as they are: nothing wraps at any width, the page scrolls sideways.

use crate::block::Line;
use api::Note;

/// No terminal is wider: the cursor stops there.
const WIDEST: u32 = 1000;

/// Most characters of one line that are kept: a program may write for ever without ending it.
const LONGEST: u32 = 64 * 1024;

/// Most lines one block keeps; a quarter goes at once when it is full.
const MAX_LINES: usize = 4_000;

/// Most notes in a row that a new one is compared with.
const MAX_NOTES: usize = 64;

/// The lines a command printed, and where the next character goes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Display {
    lines: Vec<Line>,
    row: u32,
    column: u32,
    /// Characters in the present row.
    width: u32,
    /// The block drawn last: first row and number of rows.
    drawn: Option<(u32, u32)>,
    dropped: u64,
    /// Bytes of an escape sequence or a character that is not complete.
    partial: Vec<u8>,
    /// The first row that changed since somebody took over the lines.
    changed: u32,
}

impl Display {
    /// Brings a copy of the lines up to date; `dropped` are those that it no longer has.
    pub(crate) fn copy_into(&mut self, lines: &mut Vec<Line>, dropped: &mut u64) {
        let same = if *dropped == self.dropped { self.changed as usize } else { 0 };
        lines.truncate(same);
        lines.extend(self.lines.iter().skip(lines.len()).cloned());
        *dropped = self.dropped;
        self.changed = u32::try_from(self.lines.len()).unwrap_or(0);
    }

    fn changes(&mut self, row: u32) {
        self.changed = self.changed.min(row);
    }

    /// The whole text. Notes, blanks at the ends of lines and empty lines at the end are left out.
    pub(crate) fn text(&self) -> String {
        let printed = self.lines.iter().filter(|line| line.note.is_none());
        let mut rows: Vec<&str> = printed.map(|line| line.text.trim_end()).collect();
        while rows.last().is_some_and(|row| row.is_empty()) {
            rows.pop();
        }
        rows.join("\n")
    }

    /// The notes among its lines.
    pub(crate) fn notes(&self) -> Vec<Note> {
        self.lines.iter().filter_map(|line| line.note.as_deref().cloned()).collect()
    }

    /// Puts a note of the lab above the row of the cursor, so that a line without its end and a
    /// prompt go on as if there were none. A note that already stands right there is not repeated.
    pub(crate) fn note(&mut self, note: Note) {
        let row = (self.row as usize).min(self.lines.len());
        let mut above = self.lines.iter().take(row).rev().map_while(|line| line.note.as_deref());
        let is_new = above.by_ref().take(MAX_NOTES).all(|said| *said != note);
        if is_new {
            self.changes(self.row);
            self.lines.insert(row, Line { note: Some(note.into()), ..Line::default() });
            self.row += 1;
            self.make_room();
        }
    }

    pub(crate) fn clear(&mut self) {
        *self = Self::default();
    }

    /// The program that drew the last block has ended: the next one draws its own.
    pub(crate) fn settle(&mut self) {
        self.drawn = None;
    }

    /// Replaces the block of lines drawn last.
    pub(crate) fn redraw(&mut self, lines: &[String]) {
        let (start, count) = match self.drawn {
            Some(drawn) => drawn,
            None => {
                if self.column > 0 {
                    self.newline();
                }
                (self.row, 0)
            }
        };
        let new =
            lines.iter().map(|text| Line { text: text.trim_end().to_owned(), ..Line::default() });
        let from = (start as usize).min(self.lines.len());
        let to = ((start + count) as usize).min(self.lines.len());
        self.lines.splice(from..to, new);
        self.changes(start);
        let added = u32::try_from(lines.len()).unwrap_or(u32::MAX);
        self.row = self.row.saturating_sub(count) + added;
        self.drawn = Some((start, added));
        self.column = 0;
        self.measure();
    }

    /// Takes what a program wrote.
    pub(crate) fn feed(&mut self, bytes: &[u8], stderr: bool) {
        let mut all = std::mem::take(&mut self.partial);
        all.extend(bytes);
        let valid = match std::str::from_utf8(&all) {
            Err(error) if error.error_len().is_none() => error.valid_up_to(),
            Ok(_) | Err(_) => all.len(),
        };
        let rest = all.split_off(valid);
        let text = String::from_utf8_lossy(&all).into_owned();
        let mut chars = self.scroll(&text);
        while let Some(c) = chars.chars().next() {
            if c == '\x1b' {
                match self.escape(chars) {
                    Some(used) => chars = chars.get(used..).unwrap_or(""),
                    None => {
                        self.partial = chars.as_bytes().to_vec();
                        break;
                    }
                }
                continue;
            }
            let plain = chars.find(|c: char| c.is_control()).unwrap_or(chars.len());
            if plain > 0 {
                let (piece, tail) = chars.split_at(plain);
                self.print(piece, stderr);
                chars = tail;
                continue;
            }
            chars = chars.get(c.len_utf8()..).unwrap_or("");
            match c {
                '\n' => self.newline(),
                '\r' => self.column = 0,
                '\x08' => self.column = self.column.saturating_sub(1),
                '\t' => {
                    let blanks = 8 - self.column % 8;
                    self.print(&" ".repeat(blanks as usize), stderr);
                }
                _ => {}
            }
        }
        self.partial.extend(rest);
    }

    /// Lines that would be gone again before anybody saw them are only counted. Gives the rest.
    fn scroll<'t>(&mut self, text: &'t str) -> &'t str {
        let at_end = self.row as usize + 1 >= self.lines.len();
        if text.len() <= MAX_LINES || !at_end || text.contains('\x1b') {
            return text;
        }
        let Some((end, _)) = text.rmatch_indices('\n').nth(MAX_LINES) else { return text };
        let (gone, rest) = text.split_at(end + 1);
        self.dropped += u64::from(self.row) + gone.matches('\n').count() as u64;
        self.lines.clear();
        (self.row, self.column, self.width) = (0, 0, 0);
        (self.drawn, self.changed) = (None, 0);
        rest
    }

    fn measure(&mut self) {
        let row = self.lines.get(self.row as usize);
        let width = row.map_or(0, |line| line.text.chars().count());
        self.width = u32::try_from(width).unwrap_or(u32::MAX);
    }

    /// The present row is there, and about to change.
    fn reach(&mut self) {
        self.changes(self.row);
        while self.lines.len() <= self.row as usize {
            self.lines.push(Line::default());
        }
    }

    fn newline(&mut self) {
        self.reach();
        self.row += 1;
        self.column = 0;
        self.make_room();
        self.measure();
    }

    fn make_room(&mut self) {
        if self.lines.len() > MAX_LINES {
            let gone = MAX_LINES / 4;
            self.lines.drain(..gone);
            self.dropped += gone as u64;
            let gone = u32::try_from(gone).unwrap_or(0);
            self.row = self.row.saturating_sub(gone);
            self.drawn = None;
        }
    }

    fn print(&mut self, piece: &str, stderr: bool) {
        self.reach();
        let room = LONGEST.saturating_sub(self.column) as usize;
        let end = piece.char_indices().nth(room).map_or(piece.len(), |(end, _)| end);
        let piece = piece.get(..end).unwrap_or(piece);
        let count = u32::try_from(piece.chars().count()).unwrap_or(0);
        let Some(line) = self.lines.get_mut(self.row as usize) else { return };
        (line.stderr, line.note) = (stderr, None);
        if self.column == self.width {
            line.text.push_str(piece);
            self.width += count;
        } else {
            let mut chars: Vec<char> = line.text.chars().collect();
            let at = self.column as usize;
            while chars.len() < at {
                chars.push(' ');
            }
            let end = (at + count as usize).min(chars.len());
            chars.splice(at..end, piece.chars());
            self.width = u32::try_from(chars.len()).unwrap_or(u32::MAX);
            line.text = chars.into_iter().collect();
        }
        self.column += count;
    }

    /// An escape sequence at the start of `text`: its length, or `None` if its end has not come.
    fn escape(&mut self, text: &str) -> Option<usize> {
        let mut chars = text.char_indices().skip(1);
        match chars.next() {
            None => return None,
            Some((_, '[')) => {}
            Some((at, c)) => return Some(at + c.len_utf8()),
        }
        let (end, last) = chars.find(|(_, c)| ('\x40'..='\x7e').contains(c))?;
        let number = text.get(2..end).unwrap_or("");
        let n = number.parse::<u32>().unwrap_or(1).clamp(1, WIDEST);
        match last {
            'A' => self.go(self.row.saturating_sub(n)),
            'B' => self.go((self.row + n).min(self.last_row())),
            'C' => self.column = (self.column + n).min(WIDEST.max(self.column)),
            'D' => self.column = self.column.saturating_sub(n),
            'G' => self.column = n - 1,
            'H' | 'f' => {
                self.column = 0;
                self.go(0);
            }
            'J' => self.erase_below(number),
            'K' => self.erase_line(number),
            _ => {}
        }
        Some(end + last.len_utf8())
    }

    /// A terminal's cursor does not leave what is shown; the row after the last line end is.
    fn last_row(&self) -> u32 {
        u32::try_from(self.lines.len()).unwrap_or(u32::MAX).max(self.row)
    }

    fn go(&mut self, row: u32) {
        self.row = row;
        self.reach();
        self.measure();
    }

    fn erase_below(&mut self, number: &str) {
        if matches!(number, "2" | "3") {
            self.clear();
        } else {
            self.lines.truncate(self.row as usize + 1);
            self.erase_line("");
        }
    }

    fn erase_line(&mut self, number: &str) {
        self.changes(self.row);
        let column = self.column as usize;
        if let Some(line) = self.lines.get_mut(self.row as usize) {
            line.text = match number {
                "2" => String::new(),
                "1" => {
                    let tail: String = line.text.chars().skip(column).collect();
                    format!("{}{tail}", " ".repeat(column))
                }
                _ => line.text.chars().take(column).collect(),
            };
        }
        self.measure();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(pieces: &[&str]) -> String {
        let mut display = Display::default();
        for piece in pieces {
            display.feed(piece.as_bytes(), false);
        }
        display.text()
    }

    #[test]
    fn bytes_become_lines() {
        assert_eq!(shown(&["a\nb", "c\n\nd\n"]), "a\nbc\n\nd");
        assert_eq!(shown(&["12345\rab\x1b[K\n"]), "ab");
        assert_eq!(shown(&["x\ty\n"]), "x       y");
        assert_eq!(shown(&["abc\x08\x08X\x1b[", "1mred\x1b[0m"]), "aXred");
        assert_eq!(shown(&["1\n2\n3\n\x1b[2A\x1b[2Ktwo\r\x1b[2B", "end"]), "1\ntwo\n3\nend");
        assert_eq!(shown(&["old\n\x1b[H\x1b[2Jnew"]), "new");
        let bytes = "ação".as_bytes();
        let mut display = Display::default();
        display.feed(&bytes[..2], false);
        display.feed(&bytes[2..], false);
        assert_eq!(display.text(), "ação");
    }

    #[test]
    fn what_scrolls_away_at_once_is_counted() {
        let text: String = (0..20_000).map(|n| format!("line {n}\n")).collect();
        let (mut whole, mut pieces) = (Display::default(), Display::default());
        for display in [&mut whole, &mut pieces] {
            display.feed(b"id\n", false);
        }
        whole.feed(text.as_bytes(), false);
        for line in text.split_inclusive('\n') {
            pieces.feed(line.as_bytes(), false);
        }
        let rows = |d: &Display| (d.dropped + d.lines.len() as u64, u64::from(d.row) + d.dropped);
        assert_eq!(rows(&whole), rows(&pieces));
        let last = |d: &Display| d.lines.iter().rev().take(3_000).cloned().collect::<Vec<_>>();
        assert_eq!(last(&whole), last(&pieces));
    }

    #[test]
    fn a_drawn_block_is_replaced_in_place() {
        let mut display = Display::default();
        display.feed(b"id\n", false);
        display.redraw(&["overall progress: 0".into(), "1/2:".into(), "2/2:".into()]);
        display.redraw(&["overall progress: 2".into(), "1/2: running".into()]);
        display.feed(b"verify\n", false);
        assert_eq!(display.text(), "id\noverall progress: 2\n1/2: running\nverify");
        display.settle();
        display.redraw(&["other".into()]);
        assert_eq!(display.text().lines().count(), 5);
    }
}
