//! The search for a lesson by its title, terms, headings and commands, and for a route by its name.

use crate::lessons::{self, Stretch, course};
use course::Topics;
use lesson::format::course::{Route, Term};
use lesson::format::unicode::without_accents;
use web_common::lessons::Listed;

const MAX_RESULTS: usize = 10;

/// A word is sought without such an ending, so that "removendo gerentes" finds "remover gerente".
const ENDINGS: [&str; 9] = ["ando", "endo", "indo", "ing", "oes", "ao", "ar", "es", "s"];

/// Words count so many times where they stand together as they were typed, as in a command.
const WHOLE_PHRASE: usize = 4;

/// A shorter stem would begin too many words.
const SHORTEST_STEM: usize = 3;

pub(super) struct Found {
    /// A place in the course's list of routes.
    pub(super) route: Option<usize>,
    /// The best first.
    pub(super) lessons: Vec<&'static Listed>,
}

/// What fits the typed words. A pasted error has only its own page.
pub(super) fn find(sought: &str) -> Found {
    let pasted = course::error_page(sought);
    if let Some(page) = lessons::errors().find(|page| Some(page.file) == pasted) {
        return Found { route: None, lessons: vec![page] };
    }
    let entry = |lesson: &'static Listed| {
        let unit = course().unit_of(lesson.file).map_or("", |unit| &unit.title);
        Entry::new(lesson, lesson.title(), unit, &lessons::topics(lesson))
    };
    let entries = Vec::from_iter(searched().into_iter().map(entry));
    Found {
        route: named_route(&course().routes, &entries, sought),
        lessons: ranked(&entries, &course().glossary, sought),
    }
}

/// Whether one of the typed words is among these.
pub(super) fn has_word_of(sought: &str, words: &str) -> bool {
    let (sought, words) = (plain(sought), plain(words));
    let mut typed = sought.split_whitespace().filter(|word| word.len() >= SHORTEST_STEM);
    typed.any(|word| words.contains(&pattern_of(word)))
}

/// The route with a list of its own that has this name, or a word of it which no lesson has.
fn named_route(routes: &[Route], entries: &[Entry], sought: &str) -> Option<usize> {
    let sought = plain(sought);
    let words = sought.split_whitespace().filter(|word| word.len() > SHORTEST_STEM);
    let mut patterns = Vec::from_iter(words.map(pattern_of));
    patterns.retain(|pattern| entries.iter().all(|entry| entry.weight_of(pattern) == 0));
    routes.iter().position(|route| {
        let name = plain(&route.label);
        let is_named = name == sought || patterns.iter().any(|pattern| name.contains(pattern));
        is_named && !route.further.is_empty()
    })
}

fn searched() -> Vec<&'static Listed> {
    let mut all = Stretch::of_course().lessons;
    for lesson in course().routes.iter().flat_map(lessons::along).chain(lessons::errors()) {
        if !all.contains(&lesson) {
            all.push(lesson);
        }
    }
    all
}

/// A lesson's texts, each as [`plain`] makes it.
struct Entry {
    lesson: &'static Listed,
    terms: Vec<String>,
    /// Each text has the weight of a word that is found in it.
    texts: [(String, usize); 4],
}

impl Entry {
    fn new(lesson: &'static Listed, title: &str, unit: &str, topics: &Topics<'_>) -> Self {
        let text = |phrases: &[&str]| plain(&phrases.join(" "));
        let texts = [
            (text(&[title, lesson.file]), 6),
            (text(&topics.explained), 2),
            (text(&topics.headings), 2),
            (text(&topics.used) + &plain(unit), 1),
        ];
        Self { lesson, terms: topics.explained.iter().map(|term| plain(term)).collect(), texts }
    }

    fn weight_of(&self, pattern: &str) -> usize {
        let holding = self.texts.iter().filter(|(text, _)| text.contains(pattern));
        holding.map(|(_, weight)| weight).sum()
    }

    /// The lesson that explains a term comes before those that only have it in their titles.
    fn weight_of_term(&self, forms: &[String]) -> usize {
        const EXPLAINED: usize = 8;
        let found: usize = forms.iter().map(|form| self.weight_of(form)).sum();
        found + if forms.iter().any(|form| self.terms.contains(form)) { EXPLAINED } else { 0 }
    }
}

fn ranked(entries: &[Entry], glossary: &[Term], sought: &str) -> Vec<&'static Listed> {
    let sought = plain(sought);
    let forms_of = |term: &Term| Vec::from_iter(term.words.iter().map(|word| plain(word)));
    let scores = match glossary.iter().map(forms_of).find(|forms| forms.contains(&sought)) {
        Some(forms) => entries.iter().map(|entry| entry.weight_of_term(&forms)).collect(),
        None => scores_of_words(entries, &sought),
    };
    let mut best: Vec<(usize, &Listed)> = Vec::new();
    for (score, entry) in scores.into_iter().zip(entries).filter(|(score, _)| *score > 0) {
        best.insert(best.partition_point(|(other, _)| *other >= score), (score, entry.lesson));
    }
    best.into_iter().take(MAX_RESULTS).map(|(_, lesson)| lesson).collect()
}

/// A word counts the more, the fewer lessons have it, and a lesson the more, the more words it has.
fn scores_of_words(entries: &[Entry], sought: &str) -> Vec<usize> {
    let mut tallies = vec![(0, 0); entries.len()];
    for word in sought.split_whitespace() {
        let pattern = pattern_of(word);
        let holders = entries.iter().filter(|entry| entry.weight_of(&pattern) > 0).count();
        let rarity = 1 + (entries.len() / holders.max(1)).max(1).ilog2() as usize;
        for ((weight, words), entry) in tallies.iter_mut().zip(entries) {
            let found = entry.weight_of(&pattern);
            if word.len() >= SHORTEST_STEM || word == sought.trim() {
                *weight += found * rarity;
                *words += found.min(1);
            } else {
                // Most short words are articles, so they find no lesson by themselves.
                *weight += found.min(1);
            }
        }
    }
    let mut scores = Vec::new();
    for ((weight, words), entry) in tallies.into_iter().zip(entries) {
        let has_phrase = words > 1 && entry.weight_of(sought) > 0;
        scores.push(weight * words * if has_phrase { WHOLE_PHRASE } else { 1 });
    }
    scores
}

/// What a plain text holds if one of its words begins with the stem of this one.
fn pattern_of(word: &str) -> String {
    let mut stems = ENDINGS.iter().filter_map(|ending| word.strip_suffix(ending));
    [" ", stems.find(|stem| stem.len() >= SHORTEST_STEM).unwrap_or(word)].concat()
}

/// A text's words in small letters and without accents, with a blank before and behind each.
fn plain(text: &str) -> String {
    let mut words = String::from(" ");
    for letter in without_accents(&text.to_lowercase()).chars().chain([' ']) {
        if letter.is_alphanumeric() {
            words.push(letter);
        } else if !words.ends_with(' ') {
            words.push(' ');
        }
    }
    words
}

#[cfg(test)]
mod tests;
