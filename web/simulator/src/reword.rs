//! A lesson in the reader's words, while its work goes on in the language in which it was begun.
//!
//! The work keeps its text, and with it the names of its services and files. Only what is shown is
//! read from another text, which has the same checks and those names.

use super::{Runner, host};
use lesson::format::attached::{attach, split};
use locale::{Tongue, say};
use wire::{News, Notice, lessons};

impl Runner {
    /// Takes the words of the reader's language, if the lesson is ours. Whether they changed.
    pub(super) fn reword(&mut self) -> bool {
        let tongue = lessons::ours(&self.file).map(|it| it.nearest(Tongue::reader()));
        let wanted = tongue.filter(|it| *it != self.head.tongue());
        let text = wanted.zip(self.head.text.as_deref()).and_then(|(tongue, own)| {
            let beside = |file: &str| host::file(&["lessons/", file].concat());
            let file = passage::reworded_file(&passage::stamp(split(own).0), tongue.short());
            // Some hosts answer with the page itself for a file that they lack.
            let text = beside(&file).filter(|text| text.starts_with("---"))?;
            Some(attach(&text, &|figure| beside(figure).map(String::into_bytes), &[]))
        });
        // There is no such text for a former edition, nor without a network.
        if wanted.is_some() && text.is_none() && !self.acts.is_empty() {
            self.out.push(News::Notice(Notice::Plain(say!("page.kept-language"))));
        }
        std::mem::replace(&mut self.reworded, text) != self.reworded
    }
}
