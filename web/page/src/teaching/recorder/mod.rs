//! The pane in which a lesson is recorded, in the place of the one that is read.

mod step;

use super::Action;
use super::draft::Write;
use super::recording::{Record, Recorder};
use super::writer::{manual_link, verdict};
use crate::shared::{DropTarget, Intent, LabCommand, Model};
use crate::widgets::{chooser, icon, prose, send};
use api::Release;
use lesson::format::markdown::Block;
use locale::{Language, Text, say, text};
use web_sys::HtmlTextAreaElement;
use wire::ValidationState;
use wire::recording::{Asked, Change, Edit, Field, Finding, Made, Outline};
use yew::prelude::*;

/// The machines that the pane offers. The terminals' menu has more.
const MODELS: [(Text, Model); 3] = [
    (text!("page.model-3-2"), Model::Swarm(3, 2)),
    (text!("page.model-1-2"), Model::Swarm(1, 2)),
    (text!("page.model-5-loose"), Model::Loose(5)),
];

struct Pane<'a> {
    language: Language,
    prose: &'a prose::Context,
    recorder: &'a Recorder,
    dispatch: &'a Callback<Action>,
}

const fn ask(asked: Asked) -> Action {
    Action::Record(Record::Ask(asked))
}

const fn change(change: Change) -> Action {
    ask(Asked::Change(change))
}

pub(crate) fn recorder_pane(
    prose: &prose::Context,
    recorder: &Recorder,
    dispatch: &Callback<Action>,
) -> Html {
    let language = prose.language;
    let pane = Pane { language, prose, recorder, dispatch };
    let title = text!(language => "page.record");
    let close = text!(language => "page.record.close");
    let body =
        recorder.outline.as_ref().map_or_else(|| pane.preparation(), |own| pane.outline(own));
    html! {
        <section class="lesson recorder" aria-label={title}
            data-pane="lesson" data-recording={(recorder.unanswered > 0).then_some("unkept")}>
            <div class="ph">
                <h2 class="grow">{ title }</h2>
                if course::project::repository().is_some() {
                    { manual_link(language, text!("page.guide"), text!("page.guide.path")) }
                }
                <button type="button" class="btn q s i" aria-label={close} title={close}
                    onclick={send(dispatch, Action::Record(Record::Close))}>
                    { icon("x", 12) }</button>
            </div>
            <div class="body">
                <fieldset key={recorder.revision} disabled={recorder.is_busy}>{ body }</fieldset>
            </div>
            <fieldset class="found" disabled={recorder.is_busy}>
                <div role="status" tabindex="0">{ pane.status() }</div>
                <div class="acts">{ pane.actions() }</div>
            </fieldset>
        </section>
    }
}

fn sentences(class: &'static str, all: &[String]) -> Html {
    all.iter().map(|text| html! { <div {class}>{ prose::sentence(text) }</div> }).collect()
}

/// A step or a recording that is kept apart, with the button that brings it back.
fn apart(title: &str, button: Html, text: &str) -> Html {
    html! { <p class="apart"><b>{ prose::sentence(title) }</b>{ " " }{ button }<br />{ text }</p> }
}

impl Pane<'_> {
    fn button(&self, class: &'static str, name: &'static str, label: Text, action: Action) -> Html {
        html! {
            <button type="button" {class} data-record={name} onclick={send(self.dispatch, action)}>
                { label.of(self.language) }</button>
        }
    }

    fn preparation(&self) -> Html {
        let models = MODELS.map(|(label, model)| {
            let begin = Intent::Labs(LabCommand::Model(model, Release::NEWEST));
            self.button("btn s", "model", label, Action::Page(begin))
        });
        html! {
            <>
                <p>{ text!(self.language => "page.record.machines") }</p>
                <div class="acts">{ for models }</div>
                <p>{ text!(self.language => "page.record.prepare") }</p>
                { self.other_lessons(Vec::new()) }
            </>
        }
    }

    fn outline(&self, outline: &Outline) -> Html {
        let overview = &self.recorder.overview;
        let steps = outline.steps.iter().zip(&overview.steps).enumerate();
        let steps = steps.map(|(place, (step, seen))| self.step(place, step, seen));
        let mut buttons = Vec::new();
        if overview.can_reopen {
            let reopen = change(Change::ReopenStep);
            buttons.push(self.button("btn s", "reopen", text!("page.record.reopen"), reopen));
        }
        // A refusal may say that the lab no longer fits the recording.
        if overview.next != Some(outline.steps.len()) || self.recorder.refusal.is_some() {
            let append = change(Change::Insert(outline.steps.len()));
            buttons.push(self.button("btn s", "append", text!("page.record.append"), append));
        }
        let discard =
            self.button("btn s err", "discard", text!("page.delete-for-good"), ask(Asked::Discard));
        let others = self.other_lessons(vec![
            self.button("btn s", "another", text!("page.record.new"), ask(Asked::Another)),
            // Nothing brings a recording back, so deleting it takes two presses.
            self.fold(text!("page.record.discard"), false, discard),
        ]);
        html! {
            <>
                { self.field(Field::Title, text!("page.record.title"), &outline.title) }
                <div>{ self.field(Field::Intro, text!("page.record.intro"), &outline.intro) }
                    { self.preview(&outline.intro, &overview.intro) }</div>
                { self.choice("clues: no", text!(self.language => "page.record.mystery"),
                    overview.hides_causes, Change::HideCauses(!overview.hides_causes)) }
                { sentences("c-warn", &outline.remarks) }
                <div>{ for steps }</div>
                <div class="acts">{ for buttons }</div>
                { self.steps_aside() }
                { self.fold(text!("page.record.others"), false, others) }
            </>
        }
    }

    fn steps_aside(&self) -> Html {
        let aside = &self.recorder.overview.aside;
        if aside.is_empty() {
            return Html::default();
        }
        let rows = aside.iter().enumerate().map(|(place, step)| {
            let sentence = step.offers.first().map_or("", |offer| &offer.sentence);
            let heading = if step.heading.is_empty() { sentence } else { &step.heading };
            let restore = change(Change::Restore(place));
            let restore = self.button("btn s", "restore", text!("page.record.restore"), restore);
            apart(heading, restore, &step.text)
        });
        self.fold(text!("page.record.aside"), true, rows.collect())
    }

    fn other_lessons(&self, buttons: Vec<Html>) -> Html {
        let label = text!(self.language => "page.record.file");
        let target = DropTarget::Recorder(String::new());
        let file = chooser("btn s", label, false, target, &self.prose.dispatch);
        let others = self.recorder.others.iter().enumerate().map(|(place, title)| {
            let resume = ask(Asked::Other(place));
            apart(title, self.button("btn s", "resume", text!("page.record.resume"), resume), "")
        });
        html! { <div><div class="acts">{ file }{ for buttons }</div>{ for others }</div> }
    }

    fn fold(&self, summary: Text, open: bool, inner: Html) -> Html {
        html! {
            <details {open}><summary>{ summary.of(self.language) }</summary>{ inner }</details>
        }
    }

    fn note(&self, is_due: bool, class: &'static str, text: Text) -> Html {
        html! { if is_due { <p {class}>{ text.of(self.language) }</p> } }
    }

    /// `title` is the line of the lesson's file that the box stands for.
    fn choice(&self, title: &str, sentence: &str, checked: bool, toggle: Change) -> Html {
        html! {
            <label class="choice" title={title.to_owned()}>
                <input type="checkbox" {checked} onclick={send(self.dispatch, change(toggle))} />
                <span>{ prose::sentence(sentence) }</span></label>
        }
    }

    fn field(&self, field: Field, label: Text, text: &str) -> Html {
        let is_line = matches!(field, Field::Title | Field::Heading(_));
        let rows = if is_line { 1 } else { text.lines().count().clamp(2, 10) };
        let write = move |text| Change::Edit(Edit::Write(field, text));
        self.text_area(label.of(self.language), rows, text, write.into())
    }

    /// The text is the field's own, so a page that is drawn late cannot take back a key.
    fn text_area(
        &self,
        label: &str,
        rows: usize,
        text: &str,
        typed: Callback<String, Change>,
    ) -> Html {
        let oninput = self.dispatch.reform(move |event: InputEvent| {
            change(typed.emit(event.target_unchecked_into::<HtmlTextAreaElement>().value()))
        });
        html! {
            <label class="words">{ label }
                <textarea class="essay" rows={rows.to_string()} defaultvalue={text.to_owned()}
                    {oninput} /></label>
        }
    }

    fn preview(&self, typed: &str, shown: &[Block]) -> Html {
        if typed.trim().is_empty() {
            return Html::default();
        }
        let joins_lines = typed.trim().split("\n\n").any(|paragraph| paragraph.contains('\n'));
        let may_surprise = (joins_lines || typed.contains('<')) && !typed.contains("```");
        html! {
            <div class="preview">
                { self.note(true, "c-2", text!("page.record.preview")) }
                <div class="prose">{ prose::blocks(self.prose, shown) }</div>
                { self.note(may_surprise, "c-2", text!("page.record.markdown")) }
            </div>
        }
    }

    fn status(&self) -> Html {
        let Self { language, recorder, .. } = *self;
        let lost = recorder.is_unkept.then(|| say!(language => "page.draft-lost"));
        let troubles = Vec::from_iter(recorder.refusal.iter().cloned().chain(lost));
        let next = match (&recorder.made, &recorder.outline) {
            _ if recorder.is_busy => text!(language => "page.record.busy").into(),
            _ if recorder.is_proving => text!(language => "page.record.proving").into(),
            (Some(made), _) => {
                let verdict = verdict(language, ValidationState::Done, made.errors);
                html! { <><p>{ verdict }</p>{ sentences("finding", &self.findings(made)) }</> }
            }
            (None, Some(_)) => self.next_step().into(),
            (None, None) => Html::default(),
        };
        html! { <>{ sentences("c-err", &troubles) }{ next }</> }
    }

    fn next_step(&self) -> String {
        let overview = &self.recorder.overview;
        let Some(next) = overview.next else { return say!(self.language => "page.record.nowhere") };
        let number = next + 1;
        if overview.is_redo {
            return say!(self.language => "page.record.redoing", number);
        }
        if next < overview.steps.len() {
            return say!(self.language => "page.record.inserting", number);
        }
        say!(self.language => "page.record.next", number)
    }

    fn findings(&self, made: &Made) -> Vec<String> {
        let mut all = Vec::new();
        for Finding { step, sentence: finding } in &made.findings {
            all.push(match step {
                Some(step) => {
                    say!(self.language => "page.record.in-step", number = step + 1, finding)
                }
                None => finding.clone(),
            });
        }
        for (number, step) in (1_usize..).zip(&self.recorder.overview.steps) {
            if !step.unnamed.is_empty() {
                all.push(say!(self.language => "page.record.unnamed-in", number));
            }
        }
        all
    }

    fn actions(&self) -> Html {
        let Recorder { outline, overview, made, is_unkept, is_proving, .. } = self.recorder;
        if outline.is_none() {
            return self.button("btn p", "start", text!("page.record.start"), ask(Asked::Start));
        }
        let mut buttons = made.as_ref().map(|made| self.ways(made)).unwrap_or_default();
        if overview.next.is_some() {
            let class = if made.is_some() { "btn" } else { "btn p" };
            buttons.push(self.button(
                class,
                "end",
                text!("page.record.end"),
                change(Change::EndStep),
            ));
        }
        if made.is_none() && !is_proving && self.recorder.has_steps() {
            buttons.push(self.button("btn", "prove", text!("page.prove"), ask(Asked::Finish)));
        }
        if made.is_none() && *is_unkept {
            let save = ask(Asked::Download);
            buttons.push(self.button("btn", "download", text!("page.save-lesson"), save));
        }
        buttons.into_iter().collect()
    }

    /// What the teacher can do with her lesson.
    fn ways(&self, made: &Made) -> Vec<Html> {
        let Made { file, text, .. } = made.clone();
        let open = Action::Page(Intent::Labs(LabCommand::tried(&file, text.clone())));
        let edit = Action::Write(Write::Text(file, text.into()));
        vec![
            self.button("btn p", "try", text!("page.record.try"), open),
            self.button("btn", "hand-out", text!("page.hand-out"), ask(Asked::HandOut)),
            self.button("btn", "edit", text!("page.record.edit"), edit),
        ]
    }
}
