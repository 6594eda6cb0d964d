//! Finds comments and `details` elements line by line, without a Markdown parser.

/// Whether the text stands within a comment or within `details`.
#[derive(Default)]
pub struct Hidden {
    comment: bool,
    details: u32,
    shows_details: bool,
}

impl Hidden {
    /// One that shows the content of `details`.
    #[must_use]
    pub fn only_comments() -> Self {
        Self { shows_details: true, ..Self::default() }
    }

    /// Whether the next line begins hidden.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.comment || self.details > 0
    }

    /// The part of the next line that stands in neither.
    pub fn shown(&mut self, mut rest: &str) -> String {
        let (mut out, mut in_code) = (String::new(), false);
        while let Some(next) = rest.chars().next() {
            let starts = |sign: &str| rest.starts_with(sign).then_some(sign.len());
            let length = if self.comment {
                starts("-->").inspect(|_| self.comment = false)
            } else if in_code {
                None
            } else {
                let closes = || starts("</details>").filter(|_| self.details > 0);
                let closed = closes().inspect(|_| self.details -= 1);
                let opens = starts("<details").filter(|_| !self.shows_details);
                let opened = || opens.inspect(|_| self.details += 1);
                closed.or_else(opened).or_else(|| starts("<!--").inspect(|_| self.comment = true))
            };
            if length.is_none() && !self.is_open() {
                in_code ^= next == '`';
                out.push(next);
            }
            rest = rest.get(length.unwrap_or(next.len_utf8())..).unwrap_or("");
        }
        out
    }
}
