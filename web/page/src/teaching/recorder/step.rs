//! One step in the recorder's pane: its sentences, its words, and what can be done with it.

use super::{Action, Pane, Record, change, sentences};
use crate::widgets::prose;
use locale::{say, text};
use wire::recording::{Change, Edit, Field, Offer, OutlineStep, StepOverview};
use yew::prelude::*;

impl Pane<'_> {
    pub(super) fn step(&self, place: usize, step: &OutlineStep, seen: &StepOverview) -> Html {
        let overview = &self.recorder.overview;
        let is_redone = overview.is_redo && overview.next == Some(place);
        let is_unticked = step.ticked().next().is_none();
        let class = classes!(
            "take",
            is_redone.then_some("redone"),
            (self.recorder.current == Some(place)).then_some("now")
        );
        let offers = step.offers.iter().enumerate().map(|(at, offer)| self.offer(place, at, offer));
        html! {
            <fieldset {class} key={place} data-step={seen.id.clone()}>
                <legend>{ say!(self.language => "page.record.step", number = place + 1) }</legend>
                { self.note(step.was_cut_off, "", text!("page.record.cut")) }
                { sentences("c-warn", &step.remarks) }
                <div>{ for offers }</div>
                { self.note(is_unticked, "c-warn", text!("page.record.unticked")) }
                { self.dropped_files(place, seen) }
                <div>
                    { self.field(Field::Heading(place), text!("page.record.heading"),
                        &step.heading) }
                    { self.field(Field::Text(place), text!("page.record.text"), &step.text) }
                </div>
                // What changes with a key stands below the field, which so stays where it is.
                <div>{ self.preview(&step.text, &seen.text) }
                    { self.unnamed(place, step, seen) }</div>
                { self.fold(text!("page.record.solution"), is_redone,
                    html! { <pre>{ seen.solution.clone() }</pre> }) }
                { self.tools(place) }
            </fieldset>
        }
    }

    fn offer(&self, step: usize, at: usize, offer: &Offer) -> Html {
        if self.recorder.rewording == Some(step) && offer.is_ticked {
            let reword = move |sentence| Change::Reword { step, offer: at, sentence };
            return self.text_area(
                text!(self.language => "page.record.sentence"),
                2,
                &offer.sentence,
                reword.into(),
            );
        }
        let hidden = say!(self.language => "page.record.hidden", claim = offer.condition);
        let sentence = if offer.sentence.is_empty() { &hidden } else { &offer.sentence };
        let toggle = Change::Edit(Edit::Toggle { step, offer: at });
        self.choice(&offer.condition, sentence, offer.is_ticked, toggle)
    }

    fn dropped_files(&self, step: usize, seen: &StepOverview) -> Html {
        if seen.dropped_files.is_empty() {
            return Html::default();
        }
        let files = seen.dropped_files.join("`, `");
        let give = Change::GiveFiles { step, are_given: !seen.gives_files };
        self.choice("", &say!(self.language => "page.record.give", files), seen.gives_files, give)
    }

    /// Before a step has any text, each of its values would be among these.
    fn unnamed(&self, step: usize, outline: &OutlineStep, seen: &StepOverview) -> Html {
        if outline.text.trim().is_empty() && self.recorder.made.is_none() {
            return Html::default();
        }
        let warnings = seen.unnamed.iter().map(|unnamed| {
            let warning = say!(self.language => "page.record.unnamed", value = unnamed.value);
            let free = change(Change::Free { step, offer: unnamed.offer });
            html! {
                <p class="c-warn unnamed">{ prose::sentence(&warning) }{ " " }
                    if unnamed.is_whole_line {
                        { text!(self.language => "page.record.unticks") }{ " " }
                    }
                    { self.button("btn s", "free", text!("page.record.free"), free) }</p>
            }
        });
        warnings.collect()
    }

    fn tools(&self, step: usize) -> Html {
        let is_rewording = self.recorder.rewording == Some(step);
        let reword =
            if is_rewording { text!("page.record.reworded") } else { text!("page.record.reword") };
        let mut tools = vec![
            ("reword", reword, Action::Record(Record::Reword((!is_rewording).then_some(step)))),
            ("redo", text!("page.record.redo"), change(Change::Redo(step))),
            ("insert", text!("page.record.insert"), change(Change::Insert(step))),
        ];
        let move_to = |to| change(Change::Move { from: step, to });
        if step > 0 {
            tools.push(("up", text!("page.record.up"), move_to(step - 1)));
        }
        if step + 1 < self.recorder.overview.steps.len() {
            tools.push(("down", text!("page.record.down"), move_to(step + 1)));
        }
        tools.push(("remove", text!("page.record.remove"), change(Change::Remove(step))));
        let buttons = tools
            .into_iter()
            .map(|(name, label, action)| self.button("btn s", name, label, action));
        html! { <div class="acts">{ for buttons }</div> }
    }
}
