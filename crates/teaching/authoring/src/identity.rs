//! Tells whether two texts are versions of one lesson. Storage, links, courses and grade columns
//! all ask this, so they agree.

use crate::draft::id::own_id;
use crate::draft::write;
use lesson::Lesson;
use lesson::format::exam::plain_identity;
use lesson::format::language::language_of;
use lesson::format::saved::as_meant;
use lesson::format::skim::Skimmed;
use lesson_text::lines::{At, lines};
use serde::{Deserialize, Serialize};

/// The titles that the editor and the recorder have given to new lessons in any release, as
/// [`plain_identity`] writes them. Many unrelated lessons keep one of them.
const DEFAULT_TITLES: [&str; 6] =
    ["minhalicao", "mylesson", "mileccion", "novalicao", "newlesson", "nuevaleccion"];

/// A heading that is only one of these words and a number says nothing about its lesson.
const STEP_WORDS: [&str; 4] = ["", "passo", "step", "paso"];

/// The `id` of the editor's template. It stands for the id of the lesson's title.
pub const ID_OF_TITLE: &str = "AUTO";

/// The `id` and the title under which a browser files a lesson. Texts with equal labels are listed
/// together, and work still belongs to the exact text in which it was done.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Label {
    /// Different lessons may have the same one.
    pub id: String,
    /// Without capitals, accents and punctuation.
    title: String,
}

impl Label {
    /// The label of a lesson's text.
    #[must_use]
    pub fn of(text: &str) -> Self {
        Self::of_header(&Skimmed::of(text).header)
    }

    /// Like [`Self::of`], for a caller that has skimmed the text already.
    #[must_use]
    pub fn of_header(header: &Lesson) -> Self {
        Self { id: header.id.clone(), title: plain_identity(&header.title) }
    }

    /// A name under which work with this label can be stored.
    #[must_use]
    pub fn storage_name(&self) -> String {
        format!("{}-{:x}.md", write::id(&self.id), support::fnv(self.title.as_bytes()) >> 40)
    }
}

/// What identifies a lesson through its corrections and translations.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Identity {
    id: String,
    title: String,
    /// The step headings that say something, without their numbers.
    headings: Vec<String>,
    language: String,
    step_ids: Vec<String>,
}

impl Identity {
    /// The identity of a lesson's text.
    #[must_use]
    pub fn of(text: &str) -> Self {
        Self::of_skimmed(text, &Skimmed::of(text))
    }

    /// Like [`Self::of`], for a caller that has skimmed the text already.
    #[must_use]
    pub(crate) fn of_skimmed(text: &str, Skimmed { header, steps }: &Skimmed) -> Self {
        Self {
            id: header.id.clone(),
            title: plain_identity(&header.title),
            headings: steps.iter().filter_map(|step| telling_heading(&step.heading)).collect(),
            language: language_of(text).short().to_owned(),
            step_ids: step_ids(text),
        }
    }

    /// The `id` in the lesson's header. Different lessons may have the same one.
    #[must_use]
    pub fn id(&self) -> &str {
        &self.id
    }

    /// Whether both texts are one lesson: they share the `id`, and also the title or most headings.
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        self.id == other.id && self.resembles(other)
    }

    /// Like [`Self::is_same`], whatever the ids are.
    pub(crate) fn resembles(&self, other: &Self) -> bool {
        self.shares_title(other) || self.shares_most_headings(other) || self.is_translation(other)
    }

    fn shares_title(&self, other: &Self) -> bool {
        let have_headings = !self.headings.is_empty() && !other.headings.is_empty();
        self.title == other.title && !(self.has_default_title() && have_headings)
    }

    fn has_default_title(&self) -> bool {
        self.title.is_empty() || DEFAULT_TITLES.contains(&self.title.as_str())
    }

    fn shares_most_headings(&self, other: &Self) -> bool {
        let shared = self.shared_headings(other).min(other.shared_headings(self));
        2 * shared > self.headings.len().max(other.headings.len())
    }

    fn shared_headings(&self, other: &Self) -> usize {
        self.headings.iter().filter(|heading| other.headings.contains(heading)).count()
    }

    /// A translation keeps the ids of its source's steps, and none of its words.
    fn is_translation(&self, other: &Self) -> bool {
        self.language != other.language
            && !self.step_ids.is_empty()
            && self.step_ids == other.step_ids
    }

    /// A name under which work in this lesson can be stored. A correction that keeps the title
    /// keeps the name, and another lesson with this id gets another.
    #[must_use]
    pub fn storage_name(&self) -> String {
        let headings =
            if self.has_default_title() { self.headings.concat() } else { String::new() };
        let number = support::fnv([self.title.as_str(), &headings].concat().as_bytes());
        format!("{}-{:x}.md", write::id(&self.id), number >> 40)
    }
}

fn telling_heading(heading: &str) -> Option<String> {
    let plain = plain_identity(heading);
    let words = plain.trim_start_matches(char::is_numeric);
    (!STEP_WORDS.contains(&words.trim_end_matches(char::is_numeric))).then(|| words.to_owned())
}

fn step_ids(text: &str) -> Vec<String> {
    let mut ids = Vec::new();
    for (_, at, line) in lines(&as_meant(text)) {
        if at == At::Block("check") {
            ids.extend(line.trim().strip_prefix("step ").map(str::to_owned));
        }
    }
    ids
}

/// A text with the id of its title in the place of [`ID_OF_TITLE`]. None if it has its own id.
#[must_use]
pub fn with_id_of_title(text: &str) -> Option<String> {
    if Lesson::header(text).id != ID_OF_TITLE {
        return None;
    }
    let id = Some(own_id(&Skimmed::of(text).header.title)).filter(|id| !id.is_empty())?;
    let (_, _, line) = lines(text).into_iter().find(|(_, _, line)| line.starts_with("id:"))?;
    Some(text.replacen(line, &format!("id: {id}"), 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(header: &str, headings: &[&str]) -> String {
        let mut text = format!("---\n{header}\ncluster: 1 machine\n---\n");
        for (number, heading) in (1..).zip(headings) {
            text += &format!("## {heading}\n```check\nstep passo-{number}\n```\n");
        }
        text
    }

    #[test]
    fn one_id_is_one_lesson_only_with_its_title_or_most_of_its_headings() {
        let steps = ["1. Crie a rede", "2. Suba o site", "3. Teste"];
        let others = ["Drene", "Promova", "Teste"];
        let numbered = ["Passo 1", "passo-2", "3."];
        let moved = ["1. Olhe", "2. Crie a rede", "3. Suba o site"];
        for (one, own, other, theirs, is_same) in [
            ("title: Redes", steps, "title: Redes", others, true),
            ("title: Redes", steps, "title: Redes overlay", moved, true),
            ("title: Redes", steps, "title: Nós", others, false),
            ("title: Redes", numbered, "title: Nós", numbered, false),
            ("title: Minha lição", steps, "title: Minha lição", others, false),
            ("title: Minha lição", steps, "title: Minha lição", moved, true),
            ("title: Minha lição", numbered, "title: Minha lição", numbered, true),
            ("title: Redes", steps, "title: Networks\nlang: en", others, true),
        ] {
            let [one, other] =
                [text(&format!("id: a\n{one}"), &own), text(&format!("id: a\n{other}"), &theirs)];
            let [first, second] = [&one, &other].map(|text| Identity::of(text));
            assert_eq!(
                [first.is_same(&second), second.is_same(&first)],
                [is_same; 2],
                "{one}{other}"
            );
        }
        let [a, b] = ["id: a", "id: b"].map(|id| Identity::of(&text(id, &steps)));
        assert!(!a.is_same(&b));
    }

    #[test]
    fn only_the_templates_id_follows_the_title() {
        let new = text("id: AUTO  # muda\ntitle: Três réplicas", &["Crie"]);
        let named = with_id_of_title(&new).unwrap();
        assert_eq!(named, text("id: tres-replicas\ntitle: Três réplicas", &["Crie"]));
        assert_eq!(with_id_of_title(&named.replace("Três", "Quatro")), None);
    }
}
