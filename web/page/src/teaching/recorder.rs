//! The pane in which a lesson is recorded, in the place of the one that is read.

use super::Action;
use super::draft::Write;
use super::recording::{Record, Recorder};
use super::writer::{guide_link, verdict};
use crate::shared::{Intent, Keeping, Model};
use crate::widgets::{icon, prose, send};
use api::Release;
use locale::{Text, Tongue, say, text};
use web_sys::HtmlTextAreaElement;
use wire::Proof;
use wire::recording::{Asked, Edit, Field, Made, Offer, Outline, OutlineStep};
use yew::prelude::*;

/// The machines that the pane offers. The terminals' menu has more.
const MODELS: [(Text, Model); 3] = [
    (text!("page.model-3-2"), Model::Swarm(3, 2)),
    (text!("page.model-1-2"), Model::Swarm(1, 2)),
    (text!("page.model-5-loose"), Model::Loose(5)),
];

struct Pane<'a> {
    tongue: Tongue,
    dispatch: &'a Callback<Action>,
}

const fn ask(asked: Asked) -> Action {
    Action::Record(Record::Ask(asked))
}

pub(crate) fn recorder_pane(
    tongue: Tongue,
    recorder: &Recorder,
    here: bool,
    dispatch: &Callback<Action>,
) -> Html {
    let pane = Pane { tongue, dispatch };
    let title = text!(tongue => "page.record");
    let close = text!(tongue => "page.record.close");
    let body =
        recorder.outline.as_ref().map_or_else(|| pane.preparation(), |own| pane.outline(own));
    html! {
        <section class="lesson recorder" role={here.then_some("main")} aria-label={title}
            data-pane="lesson">
            <div class="ph">
                <h2 class="grow">{ title }</h2>
                { guide_link(tongue) }
                <button type="button" class="btn q s i" aria-label={close} title={close}
                    onclick={send(dispatch, Action::Record(Record::Close))}>
                    { icon("x", 12) }</button>
            </div>
            <div class="body"><fieldset disabled={recorder.is_busy}>{ body }</fieldset></div>
            <fieldset class="found" disabled={recorder.is_busy}>
                <div role="status" tabindex="-1">{ pane.status(recorder) }</div>
                <div class="acts">{ pane.actions(recorder) }</div>
            </fieldset>
        </section>
    }
}

fn sentences(class: &'static str, all: &[String]) -> Html {
    all.iter().map(|text| html! { <div {class}>{ prose::sentence(text) }</div> }).collect()
}

impl Pane<'_> {
    fn button(&self, class: &'static str, name: &'static str, label: Text, action: Action) -> Html {
        html! {
            <button type="button" {class} data-record={name} onclick={send(self.dispatch, action)}>
                { label.of(self.tongue) }</button>
        }
    }

    fn preparation(&self) -> Html {
        let models = MODELS.map(|(label, model)| {
            let begin = Intent::Labs(Keeping::Model(model, Release::NEWEST));
            self.button("btn s", "model", label, Action::Page(begin))
        });
        html! {
            <>
                <p>{ text!(self.tongue => "page.record.machines") }</p>
                <div class="acts">{ for models }</div>
                <p>{ text!(self.tongue => "page.record.prepare") }</p>
            </>
        }
    }

    fn outline(&self, outline: &Outline) -> Html {
        let steps = outline.steps.iter().enumerate().map(|(place, step)| self.step(place, step));
        html! {
            <>
                { self.field(Field::Title, text!("page.record.title"), &outline.title) }
                { self.field(Field::Intro, text!("page.record.intro"), &outline.intro) }
                { sentences("c-warn", &outline.remarks) }
                // Without keys in a list of their own, a new step would get the fields of another.
                <div>{ for steps }</div>
                if !outline.steps.is_empty() {
                    { self.button("btn s", "reopen", text!("page.record.reopen"),
                        ask(Asked::ReopenStep)) }
                }
                <details><summary>{ text!(self.tongue => "page.record.new") }</summary>
                    { self.button("btn s err", "discard", text!("page.record.discard"),
                        ask(Asked::Discard)) }</details>
            </>
        }
    }

    fn step(&self, place: usize, step: &OutlineStep) -> Html {
        let offers = step
            .offers
            .iter()
            .enumerate()
            .map(|(at, offer)| self.offer(offer, Edit::Toggle { step: place, offer: at }));
        html! {
            <fieldset class="take" key={place}>
                <legend>{ say!(self.tongue => "page.record.step", number = place + 1) }</legend>
                if step.was_cut_off { <p>{ text!(self.tongue => "page.record.cut") }</p> }
                { sentences("c-warn", &step.remarks) }
                <div>{ for offers }</div>
                if step.ticked().next().is_none() {
                    <p class="c-warn">{ text!(self.tongue => "page.record.unticked") }</p>
                }
                { self.field(Field::Heading(place), text!("page.record.heading"), &step.heading) }
                { self.field(Field::Text(place), text!("page.record.text"), &step.text) }
            </fieldset>
        }
    }

    fn offer(&self, offer: &Offer, toggle: Edit) -> Html {
        html! {
            <label class="choice" title={offer.claim.clone()}>
                <input type="checkbox" checked={offer.is_ticked}
                    onclick={send(self.dispatch, ask(Asked::Edit(toggle)))} />
                <span>{ prose::sentence(&offer.sentence) }</span></label>
        }
    }

    /// The text is the field's own, so a page that is drawn late cannot take back a key.
    fn field(&self, field: Field, label: Text, text: &str) -> Html {
        let rows = if matches!(field, Field::Title | Field::Heading(_)) { "1" } else { "2" };
        let oninput = self.dispatch.reform(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            ask(Asked::Edit(Edit::Write(field, text)))
        });
        html! {
            <label class="words">{ label.of(self.tongue) }
                <textarea class="essay" {rows} defaultvalue={text.to_owned()} {oninput} /></label>
        }
    }

    fn status(&self, recorder: &Recorder) -> Html {
        let tongue = self.tongue;
        let lost = recorder.is_unkept.then(|| say!(tongue => "page.draft-lost"));
        let troubles = Vec::from_iter(recorder.refusal.iter().cloned().chain(lost));
        let next = match (&recorder.made, &recorder.outline) {
            _ if recorder.is_busy => text!(tongue => "page.record.busy").into(),
            (Some(made), _) => {
                let verdict = verdict(tongue, Proof::Done, made.errors);
                html! { <><p>{ verdict }</p>{ sentences("finding", &made.findings) }</> }
            }
            (None, Some(outline)) => {
                say!(tongue => "page.record.next", number = outline.steps.len() + 1).into()
            }
            (None, None) => Html::default(),
        };
        html! { <>{ sentences("c-err", &troubles) }{ next }</> }
    }

    fn actions(&self, recorder: &Recorder) -> Html {
        let Some(outline) = &recorder.outline else {
            return self.button("btn p", "start", text!("page.record.start"), ask(Asked::Start));
        };
        let class = if recorder.made.is_some() { "btn" } else { "btn p" };
        let mut buttons = recorder.made.as_ref().map(|made| self.ways(made)).unwrap_or_default();
        buttons.push(self.button(class, "end", text!("page.record.end"), ask(Asked::EndStep)));
        if recorder.made.is_none() && outline.steps.iter().any(|step| step.ticked().count() > 0) {
            buttons.push(self.button("btn", "prove", text!("page.prove"), ask(Asked::Finish)));
        }
        buttons.into_iter().collect()
    }

    /// What the teacher can do with her lesson.
    fn ways(&self, made: &Made) -> Vec<Html> {
        let Made { file, text, .. } = made.clone();
        let open = Action::Page(Intent::Labs(Keeping::dropped(&file, text.clone())));
        let save = Action::Record(Record::Download);
        let edit = Action::Write(Write::Text(file, text.into()));
        vec![
            self.button("btn p", "try", text!("page.record.try"), open),
            self.button("btn", "link", text!("page.share-link"), Action::Record(Record::Share)),
            self.button("btn", "download", text!("page.save-lesson"), save),
            self.button("btn", "edit", text!("page.record.edit"), edit),
        ]
    }
}
