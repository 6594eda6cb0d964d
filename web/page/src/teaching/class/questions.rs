//! The questions of grading. They stand before the grades that wait for them.

use super::tags::{SCROLLS, folded, tag, text};
use crate::teaching::Action;
use crate::teaching::open_class::Grade;
use crate::widgets::{send, yes};
use grading::{Change, Choice, Decisions, Question};
use locale::{Language, say, text};
use yew::prelude::*;

pub(super) fn questions(
    language: Language,
    all: &[Question],
    dispatch: &Callback<Action>,
) -> Vec<Html> {
    let (open, answered): (Vec<_>, Vec<_>) = all.iter().partition(|it| it.answer.is_none());
    let mut out = Vec::new();
    if !open.is_empty() {
        out.push(text("h3", text!(language => "files.questions")));
        out.push(text("p", text!(language => "files.answer-first")));
        out.extend(open.iter().map(|asked| question(language, asked, dispatch)));
    }
    if !answered.is_empty() {
        let summary = say!(language => "files.answered", number = answered.len());
        let content = answered.iter().map(|asked| question(language, asked, dispatch));
        out.push(folded("answered", &summary, content.collect()));
    }
    out
}

fn question(language: Language, asked: &Question, dispatch: &Callback<Action>) -> Html {
    let button = |Choice { value, label }: &Choice| {
        let answers = [(asked.code.clone(), value.clone())].into();
        let answer = Action::Grade(Grade::Decide(Decisions { answers, grades: Vec::new() }));
        html! {
            <button type="button" class="btn" data-choice={value.clone()}
                aria-pressed={yes(asked.answer.as_ref() == Some(value))}
                onclick={send(dispatch, answer)}>{ label }</button>
        }
    };
    let mut parts = vec![text("h4", &asked.sentence)];
    parts.extend(asked.facts.iter().map(|fact| text("p", fact)));
    if !asked.changes.is_empty() {
        let code = tag("pre", &[SCROLLS], asked.changes.iter().map(change).collect());
        parts.push(folded("code", text!(language => "files.show-code"), vec![code]));
    }
    parts.push(tag("div", &[("class", "acts")], asked.choices.iter().map(button).collect()));
    tag("div", &[("class", "question"), ("data-open", yes(asked.answer.is_none()))], parts)
}

fn change(change: &Change) -> Html {
    match change {
        Change::Heading(heading) => text("b", heading),
        Change::Added(line) => text("ins", &format!("+ {line}")),
        Change::Removed(line) => text("del", &format!("− {line}")),
    }
}
