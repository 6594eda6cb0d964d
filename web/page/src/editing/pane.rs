//! A machine's files as a list, and the editor of the open one. It takes the map's place.

use super::quotes::{self, CurlyQuotes};
use super::{Action, State, Version};
use crate::platform::dom;
use crate::shared::{DropTarget, Intent};
use crate::widgets::text_editor::{Mark, Syntax, TextEditor, offset};
use crate::widgets::{chooser, coloured, icon, on_submit, rehearse, send, to_come, yes};
use lesson::Position;
use lesson::explanations::file_error::FileError;
use locale::{Language, say, text};
use support::Rc;
use web_sys::HtmlSelectElement;
use wire::{Content, Opened, Path};
use yew::prelude::*;

/// The id of the editor's field.
const FIELD: &str = "file";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) machines: Vec<String>,
    pub(crate) editing: State,
    /// What stands at the path that was open last.
    pub(crate) opened: Option<Rc<Opened>>,
    pub(crate) error: Option<Rc<FileError>>,
    pub(crate) stacks: Rc<Vec<wire::rehearsing::DeployedStack>>,
    pub(crate) dispatch: Callback<Action>,
}

/// The pane.
#[component]
pub(crate) fn FilesPane(props: &Props) -> Html {
    let language = props.language;
    let Some(opened) = &props.opened else { return to_come(language) };
    let say = |text: &'static str| html! { <p class="empty grow">{ text }</p> };
    let saved = match &opened.content {
        Content::Text(text) => Ok(Some(text.as_str())),
        Content::New => Ok(None),
        Content::Folder => Err(text!(language => "page.files.choose")),
        Content::Unfit => Err(text!(language => "page.files.unfit")),
        Content::Off => Err(text!(language => "page.files.off")),
    };
    html! {
        // The attribute keeps Orca in the editor, as in `app/screens.rs`.
        <div class="files" aria-busy="false" data-editing={yes(saved.is_ok())}>
            { list(props, opened) }
            { saved.map_or_else(say, |saved| editor(props, opened, saved)) }
        </div>
    }
}

fn open(machine: &str, path: String) -> Action {
    Action::Open(Path { machine: machine.to_owned(), path }, None)
}

fn download(at: &Path, text: &str) -> Action {
    let name = at.path.rsplit('/').next().unwrap_or_default().to_owned();
    Action::Page(Intent::Download { name, text: text.to_owned() })
}

fn list(props: &Props, Opened { at, folder, entries, .. }: &Opened) -> Html {
    let (language, machine) = (props.language, at.machine.as_str());
    let up = (folder != "/" && !folder.is_empty()).then(|| ("..".to_owned(), true));
    // A new file is listed as soon as something is typed into it.
    let new = props.editing.unsaved.iter().filter(|edit| edit.at.machine == machine);
    let new = new.filter_map(|edit| edit.at.path.strip_prefix(folder)?.strip_prefix('/'));
    let new = new.filter(|name| entries.iter().all(|(own, _)| own != name));
    let all = up.into_iter().chain(entries.clone()).chain(new.map(|name| (name.into(), false)));
    let row = |(name, is_folder): (String, bool)| {
        let path = Path { machine: machine.to_owned(), path: terminal::absolute(folder, &name) };
        html! {
            <li><button type="button" class="item" data-file={name.clone()}
                aria-current={(path == *at).then_some("true")}
                onclick={send(&props.dispatch, open(machine, path.path.clone()))}>
                { icon(if is_folder { "folder" } else { "file" }, 14) }
                <span class="cut-text">{ name }</span>
                if props.editing.typed(&path).is_some() {
                    <span role="img" aria-label={text!(language => "page.files.unsaved")}>
                        { "●" }</span>
                }
            </button></li>
        }
    };
    let choose = props.dispatch.reform(|event: Event| {
        open(&event.target_unchecked_into::<HtmlSelectElement>().value(), String::new())
    });
    let (on, inside) = (machine.to_owned(), folder.clone());
    let create = on_submit(&props.dispatch, move |name| {
        let at = Path { machine: on.clone(), path: terminal::absolute(&inside, &name) };
        Action::Open(at, Some(1))
    });
    let upload = |label: String, folder| {
        chooser(
            "btn q s",
            &label,
            folder,
            DropTarget::Machine(machine.to_owned()),
            &props.dispatch.reform(Action::Page),
        )
    };
    html! {
        <div class="list">
            <select aria-label={text!(language => "page.machine")} onchange={choose}>
                { for props.machines.iter().map(|name| html! {
                    <option key={name.clone()} selected={name == machine}>{ name }</option>
                }) }
            </select>
            <p class="mono c-2 cut-text" title={folder.clone()}>{ folder }</p>
            <ul aria-label={text!(language => "page.files")}>{ for all.map(row) }</ul>
            // Its key empties the field when the file is open.
            <form class="line" key={at.path.clone()} onsubmit={create} data-new-file="">
                <label class="field grow"><span class="vh">
                    { text!(language => "page.files.new") }</span>
                    <input required=true autocomplete="off" autocapitalize="off" spellcheck="false"
                        autocorrect="off"
                        placeholder={text!(language => "page.files.new")} /></label>
                <button type="submit" class="btn s">{ text!(language => "page.create") }</button>
            </form>
            { upload(say!(language => "page.files.upload"), false) }
            { upload(say!(language => "page.files.upload-folder"), true) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct CursorProps {
    /// The UTF-16 units before the place where the cursor is to go.
    to: Option<u32>,
    dispatch: Callback<Action>,
}

/// Puts the cursor into the editor, once that shows its text.
#[component]
fn Cursor(props: &CursorProps) -> Html {
    let dispatch = props.dispatch.clone();
    use_effect_with(props.to, move |to| {
        if let Some(to) = *to {
            dom::put_cursor_soon(FIELD, to);
            dispatch.emit(Action::Arrived);
        }
    });
    html! {}
}

/// The editor of a file, whose `saved` text is absent while the file is new.
fn editor(props: &Props, opened: &Opened, saved: Option<&str>) -> Html {
    let Opened { at, folder, .. } = opened;
    let in_file = props.editing.conflict(opened);
    let (language, dispatch) = (props.language, &props.dispatch);
    let act = |edit: Action| send(dispatch, edit);
    let typed = props.editing.typed(at);
    let text = typed.or(saved).unwrap_or_default();
    let is_saved = typed.is_none() && saved.is_some();
    let error =
        props.error.as_ref().filter(|it| (&it.machine, &it.path) == (&at.machine, &at.path));
    let mark =
        |it: &Rc<FileError>| Mark { line: it.line, column: None, text: Some(it.message.clone()) };
    let curly = quotes::find(&at.path, text);
    let curly_mark = curly.as_ref().map(|it| Mark { line: it.line, column: None, text: None });
    let marks = Vec::from_iter(error.map(mark).into_iter().chain(curly_mark));
    let line = props.editing.line.filter(|_| props.editing.at.as_ref() == Some(at));
    let to = line.map(|line| offset(text, Position { line, column: u32::MAX }));
    html! {
        <div class="file" key={[&at.machine, ":", &at.path].concat()}>
            <TextEditor {language} id={FIELD} label={at.path.clone()} text={text.to_owned()}
                syntax={Syntax::of(&at.path)} {marks}
                ontyped={dispatch.reform(Action::Typed)}
                onsave={dispatch.reform(|()| Action::Save)}>
                <button type="button" class="btn q s i to-list"
                    aria-label={text!(language => "page.files")}
                    onclick={send(dispatch, open(&at.machine, folder.clone()))}>
                    { icon("folder", 14) }</button>
                <button type="button" class={if is_saved { "btn s" } else { "btn s p" }}
                    data-save="" title="Ctrl+S" disabled={in_file.is_some()}
                    onclick={act(Action::Save)}>
                    { text!(language => "page.files.save") }</button>
                <span class="grow cut-text small" role="status"
                    data-saved-file={yes(is_saved)}>
                    { match is_saved {
                        true => text!(language => "page.files.saved"),
                        false => text!(language => "page.files.unsaved"),
                    } }{ " · " }<span class="mono">{ &at.path }</span>
                </span>
                if typed.is_some() {
                    <button type="button" class="btn q s" data-discard=""
                        onclick={act(Action::Discard)}>
                        { text!(language => "page.files.discard") }</button>
                } else if let Some(saved) = saved {
                    if let Some(stack) = props.stacks.iter().rfind(|it| it.files.contains(at)) {
                        { rehearse::button("btn s", text!(language => "page.rehearse-this"), stack,
                            &dispatch.reform(Action::Page)) }
                    }
                    <button type="button" class="btn q s" data-download-file=""
                        onclick={act(download(at, saved))}>
                        { text!(language => "page.works.download") }</button>
                }
            </TextEditor>
            <Cursor {to} dispatch={dispatch.clone()} />
            // An absent block keeps its place, or Yew would rebuild the editor and lose focus.
            { curly.map(|curly| curly_quotes(props, at, curly)).unwrap_or_default() }
            if let Some(in_file) = in_file {
                { conflict(props, in_file) }
            } else if let Some(error) = error {
                <div class="found" data-file-error={error.line.to_string()}>
                    <p>{ coloured("c-err", "err", 14) }
                        <button type="button" class="link"
                            onclick={act(Action::Open(at.clone(), Some(error.line)))}>
                            { say!(language => "page.files.error-at", line = error.line) }
                                </button></p>
                    <code>
                        { api::with_notes(&error.message, &error.notes, &language.wording()) }
                    </code>
                    if error.message.contains("yaml:") {
                        <div>{ text!(language => "page.files.near") }</div>
                    }
                </div>
            }
        </div>
    }
}

fn curly_quotes(props: &Props, at: &Path, found: CurlyQuotes) -> Html {
    let (language, CurlyQuotes { line, straightened }) = (props.language, found);
    html! {
        <div class="found" data-curly-quotes={line.to_string()} onmousedown={dom::keep_cursor}>
            <p role="status">{ coloured("c-warn", "warn", 14) }
                <button type="button" class="link"
                    onclick={send(&props.dispatch, Action::Open(at.clone(), Some(line)))}>
                    { say!(language => "page.files.curly", line) }</button></p>
            <button type="button" class="btn s" data-straighten=""
                onclick={send(&props.dispatch, Action::Typed(straightened))}>
                { text!(language => "page.files.curly.fix") }</button>
            <div>{ text!(language => "page.files.curly.about") }</div>
        </div>
    }
}

/// Asks which version a file keeps, after it has changed to `in_file` during editing.
fn conflict(props: &Props, in_file: &str) -> Html {
    let language = props.language;
    let choice = |name: &'static str, label: &'static str, version| {
        html! {
            <button type="button" class="btn s" data-keep={name}
                onclick={send(&props.dispatch, Action::Choose(version))}>{ label }</button>
        }
    };
    html! {
        <div class="found conflict">
            <div role="alert">{ text!(language => "page.files.changed") }</div>
            <div class="acts">
                { choice("typed", text!(language => "page.files.keep-typed"), Version::Typed) }
                { choice("in-file", text!(language => "page.files.keep-file"), Version::InFile) }
            </div>
            <details><summary>{ text!(language => "page.files.show-file") }</summary>
                <pre>{ in_file }</pre></details>
        </div>
    }
}
