//! Decides when a revised question leaves the list.

use super::lesson_file;
use crate::storage::revised::Mark;
use lesson::revision::Card;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Marks(pub(super) Vec<Mark>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    Wrong,
    /// It is right on the day of the mistake, when the student may only remember the answer.
    TooSoon,
    Learned,
}

impl Marks {
    fn of(&self, card: &Card) -> Option<&Mark> {
        self.0.iter().find(|mark| mark.lesson == lesson_file(card) && mark.question == card.ask.id)
    }

    fn last_missed(&self, card: &Card) -> Option<i64> {
        let in_revision = self.of(card).filter(|mark| !mark.is_right).map(|mark| mark.day);
        card.date.map(|date| date.day_number()).max(in_revision)
    }

    pub(super) fn is_due(&self, card: &Card) -> bool {
        !self.of(card).is_some_and(|mark| mark.is_right && Some(mark.day) > self.last_missed(card))
    }

    /// Takes an answer, and gives the mark that is to be stored.
    pub(super) fn judge(&mut self, card: &Card, value: &str, day: i64) -> (Outcome, Option<Mark>) {
        let is_right = card.accepts(value);
        if is_right && Some(day) <= self.last_missed(card) {
            return (Outcome::TooSoon, None);
        }
        let (lesson, question) = (lesson_file(card).to_owned(), card.ask.id.clone());
        let mark = Mark { lesson, question, day, is_right };
        mark.clone().put_into(&mut self.0);
        (if is_right { Outcome::Learned } else { Outcome::Wrong }, Some(mark))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::work::Date;

    #[test]
    fn a_question_leaves_after_a_right_answer_on_a_later_day_than_its_last_mistake() {
        // In Brasília this is still the evening of day 9.
        let date = Some(Date { ms: 10 * 86_400_000, zone: -180 });
        let card = Card { right: "a".into(), date, ..Card::default() };
        let mut marks = Marks::default();
        for (value, day, outcome, is_due) in [
            ("a", 9, Outcome::TooSoon, true),
            ("b", 10, Outcome::Wrong, true),
            ("a", 10, Outcome::TooSoon, true),
            ("a", 11, Outcome::Learned, false),
        ] {
            assert_eq!((marks.judge(&card, value, day).0, marks.is_due(&card)), (outcome, is_due));
        }
        let missed_again = Card { date: Some(Date { ms: 12 * 86_400_000, zone: 0 }), ..card };
        assert!(marks.is_due(&missed_again));
    }
}
