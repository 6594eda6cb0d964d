//! One terminal: rows as text of the page, the prompt, a row of keys for touch.

use super::Action;
use super::editor_screen::EditorScreen;
use super::field::{Field, use_field};
use super::lines::{lines, whole_screen};
use super::prompt::prompt;
use super::sight::{Sight, use_sight};
use super::table::{Focus, ends_in_table};
use crate::picture::pointed::block_of;
use crate::platform::dom;
use crate::shared::Intent;
use crate::widgets::{machine_class, machine_icon, prose, send, use_size, yes};
use lesson::explanations::file_error::FileError;
use locale::{Language, say, text};
use support::Rc;
use terminal::{Block, TerminalView};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use wire::Path;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) machine: AttrValue,
    pub(crate) hue: u8,
    pub(crate) view: Rc<TerminalView>,
    pub(crate) meanings: Rc<Vec<wire::Meaning>>,
    /// Words by which rows speak of what is pointed at.
    pub(crate) signs: Rc<Vec<String>>,
    /// The words of the step's checks.
    pub(crate) sought: AttrValue,
    /// Docker's error in a file of this machine.
    pub(crate) error: Option<Rc<FileError>>,
    /// The stations of the last line's request.
    pub(crate) way: Option<Html>,
    /// The line that undo has just put back at a prompt.
    pub(crate) undone: Option<String>,
    /// Takes what is typed.
    pub(crate) active: bool,
    pub(crate) dispatch: Callback<Action>,
}

/// A terminal with its prompt.
#[component]
pub(crate) fn Terminal(props: &Props) -> Html {
    let language = props.language;
    let view = &props.view;
    let (log, content) = (use_node_ref(), use_node_ref());
    let field = use_field(props);
    let dispatch = props.dispatch.clone();
    use_size(&log, move |log| {
        if let Some((columns, rows)) = dom::characters(log) {
            dispatch.emit(Action::Size(columns, rows));
        }
    });
    let Sight { is_away, is_end_hidden, to_end } = use_sight(&log, &content, &props.machine, view);
    // More than fits: the log takes all the room there is, and its height need not follow from what
    // is in it, which takes long to lay out.
    let full = view.rows > 0 && fitting(view, view.rows as usize) < view.blocks.len();
    // An editor shows a cursor of its own.
    let edits = view.edits();
    let rows = match &view.screen {
        Some(screen) if edits => {
            let (field, status) = (field.clone(), view.status_line());
            let status = status.filter(|it| !it.is_empty()).map(str::to_owned);
            let press = move |keys| field.press(keys);
            html! { <EditorScreen screen={screen.clone()} {status} {press} /> }
        }
        Some(screen) => whole_screen(language, screen),
        None => html! { <>{ blocks(props, is_away) }{ props.way.clone() }{ ways_on(props) }</> },
    };
    html! {
        <div class={if edits { "tty edits" } else { "tty" }} data-terminal={props.machine.clone()}
            data-busy={yes(view.busy)} onclick={add_id(field.clone(), props.dispatch.clone())}
            onmousedown={dom::keep_cursor}>
            <div class={if full { "log full" } else { "log" }}
                id={props.active.then_some(dom::OPEN_LOG.trim_start_matches('#'))}
                ref={log} role="log" aria-live="off" tabindex="0"
                aria-label={say!(language => "page.output-of", machine = props.machine)}
                onmouseover={props.dispatch.reform(|event| point(row(&event)))}
                onmouseleave={send(&props.dispatch, point(String::new()))}>
                // The log is laid out from its end, so its first child is the lowest.
                <button type="button" class="way to-end" data-to-end="" hidden={!is_end_hidden}
                    aria-label={text!(language => "page.to-end")} onclick={to_end} />
                <div class="rows" ref={content}>
                    <span class="probe" aria-hidden="true">{ "0000000000" }</span>
                    if view.dropped > 0 {
                        <div class="row d">{ text!(language => "page.commands-dropped") }</div>
                    }
                    { rows }
                    if view.screen.is_none() { { above(props) } }
                </div>
            </div>
            { prompt(props, &field) }
            if !view.choices.is_empty() {
                <ul class="choices" aria-label="Tab">
                    { for view.choices.iter().map(|c| html! { <li>{ c }</li> }) }
                </ul>
            }
            { super::keys::keys(props, &field) }
        </div>
    }
}

/// Screens of rows that the browser has to lay out and paint while the end is in sight. Those above
/// come when the reader goes up to them or looks for a word there: with a hundred commands they
/// cost more after each Enter than all the rest.
const SCREENS: usize = 2;

/// How many of the last blocks fit into so many rows.
fn fitting(view: &TerminalView, mut rows: usize) -> usize {
    let fits = |block: &&Rc<Block>| {
        let left = rows.checked_sub(block.lines.len() + block.prompt.len());
        rows = left.unwrap_or_default();
        left.is_some()
    };
    view.blocks.iter().rev().take_while(fits).count()
}

/// The buttons below the last answer: to its beginning if that is out of sight, and to the line of
/// a file that Docker complains of.
fn ways_on(props: &Props) -> Html {
    let (language, view) = (props.language, &props.view);
    let lines = view.blocks.last().filter(|_| !view.busy).map_or(0, |block| block.lines.len());
    let to_start = say!(language => "page.answer-start", lines);
    let to_line = |error: &Rc<FileError>| {
        let at = Path { machine: error.machine.clone(), path: error.path.clone() };
        let label = say!(language => "page.files.open-line", line = error.line, file = error.path);
        html! {
            <button type="button" class="way" data-open-line={error.line.to_string()}
                aria-label={label}
                onclick={send(
                    &props.dispatch, Action::Page(Intent::OpenFile(at, Some(error.line))))} />
        }
    };
    html! {
        <>
            if view.rows > 0 && lines > view.rows as usize {
                <button type="button" class="to-start" data-to-start=""
                    aria-label={to_start.clone()} title={to_start}
                    onclick={Callback::from(|event: MouseEvent| dom::show_answer(&event))} />
            }
            { props.error.as_ref().map(to_line) }
        </>
    }
}

fn blocks(props: &Props, whole: bool) -> Html {
    let view = &props.view;
    let room = SCREENS * (view.rows as usize).max(20);
    // and the one that reaches beyond
    let near = if whole { usize::MAX } else { fitting(view, room) + 1 };
    let away = view.blocks.len().saturating_sub(near);
    let meaning = |block: &Block| {
        let of_it = |m: &&wire::Meaning| {
            m.block == block.id && m.line == block.command && props.machine == m.terminal.as_str()
        };
        props.meanings.iter().find(of_it).cloned()
    };
    // A block is not drawn again when its terminal stops being the open one.
    let dispatch = super::send_to(&props.dispatch, &props.machine, false);
    // Signs are there only when something is pointed at, which needs a lab.
    let of_it = if props.signs.is_empty() { None } else { block_of(&props.view, &props.signs) };
    let sign = |block: &Block| {
        of_it.filter(|(id, _)| *id == block.id).map(|(_, sign)| AttrValue::from(sign.to_owned()))
    };
    html! { <>{ for view.blocks.iter().skip(away).map(|block| html! {
        <Output key={block.id} language={props.language} block={block.clone()} hue={props.hue}
            meaning={meaning(block)} sign={sign(block)} columns={view.columns}
            sought={props.sought.clone()} dispatch={dispatch.clone()} />
    }) }</> }
}

#[derive(Properties)]
struct OutputProps {
    language: Language,
    block: Rc<Block>,
    hue: u8,
    /// The meaning of the command's error, and the rows that have met a check.
    meaning: Option<wire::Meaning>,
    /// Rows with this word are marked.
    sign: Option<AttrValue>,
    /// The terminal's width in characters.
    columns: u32,
    /// It counts only when the block is first drawn, so it is not compared.
    sought: AttrValue,
    dispatch: Callback<Action>,
}

impl PartialEq for OutputProps {
    fn eq(&self, other: &Self) -> bool {
        // After an undo another command may have the same number and as many changes.
        (Rc::ptr_eq(&self.block, &other.block) || self.block == other.block)
            && self.hue == other.hue
            && self.meaning == other.meaning
            && self.sign == other.sign
            && self.columns == other.columns
            && self.language == other.language
    }
}

/// A command and what it printed. Drawn again only when it changes.
#[component]
fn Output(props: &OutputProps) -> Html {
    let (block, meaning) = (&props.block, props.meaning.as_ref());
    let (last, above) = match block.prompt.split_last() {
        Some((last, above)) => (last.as_str(), above),
        None => ("", [].as_slice()),
    };
    let status = block.status.map(|s| s.to_string());
    let typed = !block.prompt.is_empty() || !block.command.is_empty();
    // A table that is being read stays as it is when the next step speaks of other columns.
    let words = use_state(|| props.sought.clone());
    let met = meaning.map(|it| it.met.clone()).unwrap_or_default();
    let focus = Focus { words: (*words).clone(), met };
    let is_tabular = status.is_some() && ends_in_table(&block.lines);
    html! {
        <div class={if is_tabular { "block tabular" } else { "block" }}
            data-block={block.id.to_string()} data-exit={status}>
            { for above.iter().map(|line| prompt_line(line, props.hue)) }
            if typed {
                <div class="row wrap" role="heading" aria-level="2" tabindex="-1" lang="en">
                    { last }<span class="k">{ &block.command }</span></div>
            }
            if !(block.lines.is_empty() && block.dropped == 0) {
                { lines(props.language, block, props.sign.as_deref(), props.columns, &focus) }
            }
            { for block.notes_below().iter().map(|it| super::lines::note_row(it, props.language)) }
            { super::offers::offers(props.language, block, &props.dispatch) }
            if let Some(text) = meaning.and_then(|it| it.text.as_ref()) {
                <div class="row wrap means" data-meaning="">
                    { prose::sentence(text) }</div>
            }
            { meaning.and_then(|it| prose::error_page(props.language, it.page.as_ref()?)) }
        </div>
    }
}

/// `[node1] (local) root@192.168.0.13 ~`, with the machine in its colour.
fn prompt_line(line: &str, hue: u8) -> Html {
    let Some((name, rest)) = line.split_once(']') else {
        return html! { <div class="row">{ line }</div> };
    };
    let (local, rest) = match rest.strip_prefix(" (local)") {
        Some(rest) => (" (local)", rest),
        None => ("", rest),
    };
    html! {
        <div class="row pl">
            <span class="g0">{ machine_icon(hue, 13) }</span>
            <span class={[machine_class(hue), " k"].concat()}>{ [name, "]"].concat() }</span>
            <span class="d">{ local }</span>{ rest }
        </div>
    }
}

/// One listener for all ids of a terminal; a click elsewhere in it, also below the last line, goes
/// to its prompt.
fn add_id(field: Field, dispatch: Callback<Action>) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        let target = event.target().and_then(|t| t.dyn_into::<HtmlElement>().ok());
        if let Some(element) = target
            && element.has_attribute("data-id")
        {
            field.insert(&element.text_content().unwrap_or_default());
            dispatch.emit(Action::Focus);
        } else if !dom::page_selection() {
            dom::focus_terminal(&event);
        }
    })
}

/// The text of the row that the pointer is at.
fn row(event: &MouseEvent) -> String {
    let target = event.target().and_then(|t| t.dyn_into::<Element>().ok());
    let row = target.and_then(|t| t.closest(".row").ok().flatten());
    row.and_then(|row| row.text_content()).unwrap_or_default()
}

/// The prompt's lines above the one with the field.
fn above(props: &Props) -> Html {
    let Some((_, above)) = props.view.prompt.split_last() else { return html! {} };
    html! { <>{ for above.iter().map(|line| prompt_line(line, props.hue)) }</> }
}

/// The icon of a running command beside a tab's name.
pub(crate) fn busy_mark(language: Language) -> Html {
    html! { <span class="busy" role="img" aria-label={text!(language => "page.busy")}></span> }
}

const fn point(words: String) -> Action {
    Action::Page(Intent::Point(words))
}
