//! The screen in which a teacher makes her course and hands it out.

use super::building::{Answer, Build, Building, Clash, title};
use super::{Action, hand_out};
use crate::platform::location;
use crate::shared::{Destination, DropTarget, Intent, Screen};
use crate::widgets::text_editor::{Syntax, TextEditor, mark};
use crate::widgets::{chooser, finding, send};
use lesson::Severity;
use lesson::format::course::FILE;
use locale::{Language, say, text};
use web_common::lessons::list;
use wire::Way;
use yew::prelude::*;

/// The screen.
pub(crate) fn builder(
    language: Language,
    building: &Building,
    dispatch: &Callback<Action>,
) -> Html {
    let Building { own, findings, link, is_busy, clashes, .. } = building;
    let button = |name: &'static str, label: &str, action: Action, disabled: bool| {
        html! {
            <button type="button" class="btn" data-build={name} {disabled}
                onclick={send(dispatch, action)}>{ label }</button>
        }
    };
    let errors = findings.iter().filter(|it| it.severity == Severity::Error).count();
    let waits = *is_busy || !clashes.is_empty();
    let way = |name, label, way| {
        button(name, label, Action::Build(Build::HandOut(way)), errors > 0 || waits)
    };
    let ours = list().iter().filter(|it| it.in_sequence).map(|lesson| {
        html! {
            <button type="button" class="item" data-add-lesson={lesson.file}
                disabled={own.course.contains(&["(", lesson.file, ")"].concat())}
                onclick={send(dispatch, Action::Build(Build::Ours(lesson)))}>
                { lesson.title() }</button>
        }
    });
    let packages = building.packages.iter().enumerate().map(|(k, label)| {
        button("scorm", label, Action::Build(Build::HandOut(Way::Scorm(k))), waits)
    });
    let status = match errors {
        _ if *is_busy => say!(language => "page.build.busy"),
        0 => say!(language => "page.build.ready"),
        count => say!(language => "page.errors", count),
    };
    let question = clashes.first().map(|Clash { file, text }| {
        let [old, new] = [own.text(file).unwrap_or_default(), text].map(title);
        let answer =
            |name, label, it| button(name, label, Action::Build(Build::Resolve(it)), false);
        html! {
            <div class="note w" role="alert">
                <b>{ say!(language => "page.build.same-name", file, old, new) }</b>
                <div class="acts">
                    { answer("keep-both", text!(language => "page.build.same-name.add"),
                        Answer::KeepBoth) }
                    { answer("replace", text!(language => "page.build.same-name.replace"),
                        Answer::Replace) }
                </div>
            </div>
        }
    });
    let save = Action::Page(Intent::Download { name: FILE.into(), text: own.course.clone() });
    let saved = save.clone();
    let marks: Vec<_> = findings.iter().filter(|it| it.file == FILE).map(mark).collect();
    html! {
        <main class="screen builder"><div class="column">
            <h2 tabindex="-1">{ text!(language => "page.build") }</h2>
            <p class="lead">{ text!(language => "page.build.about") }</p>
            { question.unwrap_or_default() }
            <div class="writer">
                <TextEditor {language} id="course" label={FILE} text={own.course.clone()}
                    syntax={Syntax::Markdown} {marks}
                    ontyped={dispatch.reform(|text| Action::Build(Build::Typed(text)))}
                    onsave={dispatch.reform(move |()| saved.clone())}>
                    { chooser("btn p", text!(language => "page.build.add"), false,
                        DropTarget::Course,
                        &dispatch.reform(Action::Page)) }
                    { button("save", text!(language => "page.build.save"), save, false) }
                </TextEditor>
            </div>
            <details data-ours=""><summary>{ text!(language => "page.build.ours") }</summary>
                <div class="ours">{ for ours }</div></details>
            <h3>{ text!(language => "page.build.hand-out") }</h3>
            <p role="status" data-errors={errors.to_string()}>{ status }</p>
            <ul class="findings">{ for findings.iter().map(finding) }</ul>
            { for building.students_lessons.iter().map(|(file, text)| {
                hand_out::students_text(language, file, text) }) }
            <div class="acts">
                { way("link", text!(language => "page.build.link"), Way::Link) }
                { way("file", text!(language => "page.build.file"), Way::File) }
                { way("folder", text!(language => "page.build.folder"), Way::Folder) }
            </div>
            <details data-scorm=""><summary>{ text!(language => "page.build.scorm") }</summary>
                <div class="acts">{ for packages }</div></details>
            if let Some(address) = link.as_ref().map(|end| location::base() + end) {
                { hand_out::link(language, text!(language => "page.build.its-link"), &address,
                    dispatch) }
                if address.starts_with("file:") {
                    <p class="c-err">{ text!(language => "page.build.from-disk") }</p>
                }
            }
            <div class="acts">
                <a class="btn" href={Destination::Screen(Screen::Teachers).address()}>
                    { text!(language => "page.teachers") }</a>
                <details><summary>{ text!(language => "page.build.new") }</summary>
                    { button("new", text!(language => "page.build.new.sure"),
                        Action::Build(Build::New), false) }</details>
            </div>
        </div></main>
    }
}
