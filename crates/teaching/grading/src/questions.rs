//! What grading asks the teacher, where the files alone cannot tell.

use super::report::plain;
use locale::say;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};

/// The teacher's choice for each question's code.
pub type Answers = BTreeMap<String, String>;

/// The choice that keeps all members of a group apart.
const SEPARATE: &str = "separate";
/// The choice after which each member of a group gets a question of its own.
const MIXED: &str = "mixed";

/// A question, with the teacher's answer if there is one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// It follows from what is asked, so an answer fits any later run with the same doubt.
    pub code: String,
    /// In the reader's language.
    pub sentence: String,
    /// The names and files that the question is about.
    pub facts: Vec<String>,
    /// The code in which the checks of a text differ. Only a teacher who asks for it sees it.
    pub changes: Vec<Change>,
    /// None of them is a default.
    pub choices: Vec<Choice>,
    /// The value of one of the choices.
    pub answer: Option<String>,
    /// The ids of the lessons whose grades wait for the answer.
    pub(crate) lessons: BTreeSet<String>,
    /// Whether an answer could raise anybody's grade in those lessons.
    pub(crate) may_raise_any: bool,
    /// It is asked only while a grade names it as the reason for waiting.
    pub(crate) is_optional: bool,
}

/// A line that judges a student, and that one text has or lacks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    /// The lines below are about this text.
    Heading(String),
    /// The text has it, and the one that it is compared with does not.
    Added(String),
    /// Only the other text has it.
    Removed(String),
}

/// One answer that can be given.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// What `--answer` takes.
    pub value: String,
    /// In the reader's language.
    pub label: String,
}

impl Choice {
    pub(crate) fn new(value: &str, label: &str) -> Self {
        Self { value: value.to_owned(), label: plain(label) }
    }
}

/// Students write what is hashed here, so they must not be able to match another text's digest.
pub(crate) fn digest<'p>(parts: impl IntoIterator<Item = &'p str>) -> String {
    let mut hash = Sha256::new();
    for part in parts {
        hash.update(part);
        hash.update([0]);
    }
    hash.finalize().iter().take(6).map(|byte| format!("{byte:02x}")).collect()
}

/// One of several texts or students that may be the same.
pub(crate) struct Member {
    /// A [`digest`].
    pub(crate) key: String,
    pub(crate) label: String,
}

/// How a group's questions are worded.
pub(crate) struct GroupWording {
    pub(crate) separate: String,
    /// Asks to which other member the one with this label belongs.
    pub(crate) member: fn(&str) -> String,
    pub(crate) alone: String,
    pub(crate) joins: fn(&str) -> String,
}

/// Collects the questions of one grading, and gives their answers.
pub(crate) struct Interview<'a> {
    answers: &'a Answers,
    pub(crate) asked: Vec<Question>,
}

impl<'a> Interview<'a> {
    pub(crate) const fn new(answers: &'a Answers, asked: Vec<Question>) -> Self {
        Self { answers, asked }
    }

    /// The answer, unless it is missing or none of the choices.
    pub(crate) fn ask(&mut self, question: Question) -> Option<String> {
        let given = self.answers.get(&question.code);
        let answer =
            given.filter(|it| question.choices.iter().any(|own| own.value == **it)).cloned();
        match self.asked.iter_mut().find(|known| known.code == question.code) {
            Some(known) => known.lessons.extend(question.lessons),
            None => self.asked.push(Question {
                sentence: plain(&question.sentence),
                facts: question.facts.iter().map(|fact| plain(fact)).collect(),
                answer: answer.clone(),
                ..question
            }),
        }
        answer
    }

    /// Asks how members belong together, and gives for each the member that stands for it. Each of
    /// the question's own choices is the key of a member that would stand for all.
    pub(crate) fn group(
        &mut self,
        mut question: Question,
        members: &[Member],
        wording: &GroupWording,
    ) -> Option<Vec<usize>> {
        question.code = digest(members.iter().map(|member| member.key.as_str()));
        question.choices.push(Choice::new(SEPARATE, &wording.separate));
        if members.len() > 2 {
            question.choices.push(Choice::new(MIXED, &say!("class.ask.mixed")));
        }
        let answer = self.ask(question.clone())?;
        if let Some(chosen) = members.iter().position(|member| member.key == answer) {
            return Some(vec![chosen; members.len()]);
        }
        let mut leaders = Vec::from_iter(0..members.len());
        if answer == SEPARATE {
            return Some(leaders);
        }
        for (place, member) in members.iter().enumerate() {
            let is_joined = leaders.iter().filter(|leader| **leader == place).count() > 1;
            if is_joined {
                continue;
            }
            let others =
                members.iter().enumerate().filter(|(at, _)| *at != place && leaders[*at] == *at);
            let joins =
                others.map(|(_, other)| Choice::new(&other.key, &(wording.joins)(&other.label)));
            let answer = self.ask(Question {
                code: digest([MIXED, &member.key]),
                sentence: (wording.member)(&member.label),
                choices: joins.chain([Choice::new(SEPARATE, &wording.alone)]).collect(),
                lessons: question.lessons.clone(),
                ..Question::default()
            })?;
            leaders[place] = members.iter().position(|it| it.key == answer).unwrap_or(place);
        }
        Some(leaders)
    }
}
