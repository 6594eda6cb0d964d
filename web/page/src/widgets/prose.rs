//! A lesson's text as elements: never as markup, so a lesson from anywhere is harmless.

use super::{icon, machine_icon, send};
use crate::lessons;
use crate::platform::dom;
use crate::shared::{Destination, Intent};
use lesson::explanations::explain::UNKNOWN;
use lesson::format::markdown::{Block, Inline};
use lesson::format::open::Opened;
use locale::{Language, say, text};
use terminal::Browse;
use web_common::steps::commands;
use wire::Path;
use yew::prelude::*;

/// The context that makes prose clickable.
#[derive(Clone, PartialEq)]
pub(crate) struct Context {
    pub(crate) language: Language,
    /// Machines in order: their place is their hue.
    pub(crate) machines: Vec<String>,
    /// Commands wait for a guess.
    pub(crate) held: bool,
    pub(crate) dispatch: Callback<Intent>,
}

/// Blocks of text.
pub(crate) fn blocks(context: &Context, blocks: &[Block]) -> Html {
    html! { <>{ for blocks.iter().map(|b| block(context, b, None)) }</> }
}

/// A block of text. In a console block, the command at the place `due` is marked as due.
pub(crate) fn block(context: &Context, block: &Block, due: Option<usize>) -> Html {
    match block {
        Block::Heading(_, inner) => html! { <h3>{ inlines(inner) }</h3> },
        Block::Paragraph(inner) => html! { <p>{ inlines(inner) }</p> },
        Block::List(first, items) => {
            let item = |item: &Vec<Block>| html! { <li>{ blocks(context, item) }</li> };
            match first {
                Some(n) => {
                    html! { <ol start={n.to_string()}>{ for items.iter().map(item) }</ol> }
                }
                None => html! { <ul>{ for items.iter().map(item) }</ul> },
            }
        }
        Block::Quote(inner) => html! { <blockquote>{ blocks(context, inner) }</blockquote> },
        Block::Fence { info, text, .. } if info == "console" => console(context, text, due),
        Block::Fence { info, text, .. } if info == "open" => {
            text.lines().filter_map(Opened::of).map(|it| opener(context, it)).collect()
        }
        Block::Fence { text, .. } => html! {
            <Snippet language={context.language} text={text.trim_end().to_owned()} />
        },
        Block::Table(head, rows) => table(head, rows),
        Block::Rule => html! { <hr /> },
        Block::Details { summary, body, .. } => html! {
            <details><summary>{ summary }</summary>{ blocks(context, body) }</details>
        },
    }
}

/// Lines of a file or of an answer. One that is too long goes on below, behind its own indentation.
fn listing(text: &str) -> Html {
    let line = |line: &str| {
        let indentation = line.len() - line.trim_start_matches(' ').len();
        html! { <span style={format!("--hang:{}ch", indentation + 2)}>{ line }</span> }
    };
    html! { <pre><code>{ for text.split_inclusive('\n').map(line) }</code></pre> }
}

#[derive(Properties, PartialEq)]
struct SnippetProps {
    language: Language,
    text: AttrValue,
}

/// Lines to be copied. The learner chooses where they go, and how far they are indented there.
#[component]
fn Snippet(SnippetProps { language, text }: &SnippetProps) -> Html {
    let is_copied = use_state(|| false);
    let copy = {
        let (text, is_copied) = (text.clone(), is_copied.clone());
        move |_: MouseEvent| {
            dom::copy(&text);
            is_copied.set(true);
        }
    };
    let forget = {
        let is_copied = is_copied.clone();
        move |_: FocusEvent| is_copied.set(false)
    };
    html! {
        <div class="snippet">
            <button type="button" class="btn s q" title={text!(*language => "page.copy-snippet")}
                data-copy="" aria-live="polite" onclick={copy} onblur={forget}>
                { match *is_copied {
                    true => text!(*language => "page.copied"),
                    false => text!(*language => "page.copy"),
                } }</button>
            { listing(text) }
        </div>
    }
}

fn table(head: &[Vec<Inline>], rows: &[Vec<Vec<Inline>>]) -> Html {
    let row = |row: &Vec<Vec<Inline>>| {
        html! { <tr>{ for row.iter().map(|c| html! { <td>{ inlines(c) }</td> }) }</tr> }
    };
    html! {
        <div class="scroll-x" tabindex="0"><table class="tbl">
            <thead><tr>
                { for head.iter().map(|c| html! { <th scope="col">{ inlines(c) }</th> }) }
            </tr></thead>
            <tbody>{ for rows.iter().map(row) }</tbody>
        </table></div>
    }
}

/// Pieces of a line.
pub(crate) fn inlines(inner: &[Inline]) -> Html {
    html! { <>{ for inner.iter().map(inline) }</> }
}

fn can_open(file: &str) -> bool {
    lessons::find(lessons::meant(file)).is_some_and(|lesson| lessons::is_carried(lesson.file))
}

fn inline(piece: &Inline) -> Html {
    match piece {
        Inline::Text(text) => html! { { text.clone() } },
        Inline::Code(text) => html! { <code>{ words(text) }</code> },
        Inline::Strong(inner) => html! { <b>{ inlines(inner) }</b> },
        Inline::Lesson(file, inner) if can_open(file) => html! {
            <a href={Destination::lesson(file).address()}>{ inlines(inner) }</a>
        },
        Inline::Emphasis(inner) | Inline::Lesson(_, inner) => html! { <em>{ inlines(inner) }</em> },
        Inline::Link(to, inner) => html! {
            <a href={to.clone()} target="_blank" rel="noopener noreferrer">{ inlines(inner) }</a>
        },
        Inline::Break => html! { <br /> },
        Inline::Term(inner, meaning) => html! {
            <Gloss words={inner.clone()} meaning={meaning.clone()} />
        },
        Inline::Figure { text, address } if address.is_empty() => html! {
            <em class="figure">{ text }</em>
        },
        Inline::Figure { text, address } => html! {
            <img class="figure" src={address.to_string()} alt={text.clone()} />
        },
    }
}

#[derive(Properties, PartialEq)]
struct Term {
    words: Vec<Inline>,
    meaning: String,
}

/// A term of the glossary, which opens its definition behind itself.
#[component]
fn Gloss(term: &Term) -> Html {
    let is_open = use_state(|| false);
    let toggle = {
        let is_open = is_open.clone();
        move |_: MouseEvent| is_open.set(!*is_open)
    };
    let press = |key: KeyboardEvent| {
        if matches!(key.key().as_str(), "Enter" | " ") {
            key.prevent_default();
            key.target_unchecked_into::<web_sys::HtmlElement>().click();
        }
    };
    html! {
        <>
            // A line may break between a `button` and the full stop behind it.
            <span role="button" tabindex="0" class="gloss" aria-expanded={super::yes(*is_open)}
                onclick={toggle} onkeydown={press}>{ inlines(&term.words) }</span>
            if *is_open {
                <span class="meaning" role="note">
                    { "(" }{ sentence(term.meaning.trim_end_matches('.')) }{ ")" }</span>
            }
        </>
    }
}

/// The most letters of a word that is kept on one line. A longer one may have no room.
const WORD: usize = 28;

/// Code whose lines break between its words, and not behind the hyphens of an option.
pub(crate) fn words(code: &str) -> Html {
    let (mut parts, mut plain) = (Vec::new(), String::new());
    for piece in code.split_inclusive(char::is_whitespace) {
        let (word, blank) = piece.split_at(piece.trim_end().len());
        if word.contains('-') && word.len() <= WORD {
            let before = std::mem::replace(&mut plain, blank.to_owned());
            parts.push(html! { <>{ before }<span class="word">{ word }</span></> });
        } else {
            plain += piece;
        }
    }
    html! { <>{ for parts }{ plain }</> }
}

/// A button that opens a file in the editor, or a page in the small browser. A folder has a second
/// one, which downloads it.
fn opener(context: &Context, opened: Opened<'_>) -> Html {
    match opened {
        Opened::File { machine, path } => {
            let file = path.trim_end_matches('/').rsplit('/').next().unwrap_or(path);
            let at = Path { machine: machine.to_owned(), path: path.to_owned() };
            let download = path.ends_with('/').then(|| {
                let label = say!(context.language => "page.folder.download", file);
                button(context, "down", &label, Intent::Pack(at.clone()))
            });
            let label = say!(context.language => "page.open-in-editor", file, machine);
            let open = button(context, "file", &label, Intent::OpenFile(at, None));
            download.into_iter().chain([open]).collect()
        }
        Opened::Page(address) => {
            let label = say!(context.language => "page.open-in-browser", address);
            button(context, "web", &label, Intent::Browse(Browse::Open(address.to_owned())))
        }
    }
}

fn button(context: &Context, sign: &'static str, label: &str, action: Intent) -> Html {
    // Someone without a mouse needs the cursor in the file. A finger would get a keyboard with it.
    let onclick = context.dispatch.reform(move |click: MouseEvent| {
        let (Intent::OpenFile(at, _), 0) = (&action, click.detail()) else { return action.clone() };
        Intent::OpenFile(at.clone(), Some(1))
    });
    html! {
        <p><button type="button" class="btn opens" data-opens={sign} disabled={context.held}
            {onclick}>
            { icon(sign, 14) }{ label }
            if context.held { <small>{ text!(context.language => "page.guess-first") }</small> }
        </button></p>
    }
}

/// A sentence in which code stands between backquotes, and what is stressed between asterisks.
pub(crate) fn sentence(text: &str) -> Html {
    let stressed = |part: &str| {
        html! { <>{ for part.split("**").enumerate().map(|(k, part)| {
            if k % 2 == 1 { html! { <b>{ part }</b> } } else { emphasised(part) }
        }) }</> }
    };
    around_code(text, stressed)
}

/// A text in which only backticks are markup. A lab's note may quote a pattern with asterisks.
pub(crate) fn with_code(text: &str) -> Html {
    around_code(text, |part| html! { { part } })
}

fn around_code(text: &str, other: fn(&str) -> Html) -> Html {
    html! { <>{ for text.split('`').enumerate().map(|(k, part)| {
        if k % 2 == 1 { html! { <code>{ words(part) }</code> } } else { other(part) }
    }) }</> }
}

/// A text with its words between single asterisks in italics. Those of `*:80` are left alone.
fn emphasised(text: &str) -> Html {
    let mut parts = text.splitn(3, '*');
    match (parts.next(), parts.next(), parts.next()) {
        (Some(before), Some(words), Some(rest))
            if words.starts_with(char::is_alphabetic) && words.ends_with(char::is_alphanumeric) =>
        {
            html! { <>{ before }<i>{ words }</i>{ emphasised(rest) }</> }
        }
        _ => html! { { text } },
    }
}

/// The link to an error's page. It opens another tab, so that the lab with the error stays.
pub(crate) fn error_page(language: Language, file: &str) -> Option<Html> {
    let title = lessons::errors().find(|it| it.file == file)?.title();
    Some(html! {
        <div class="row wrap means" data-error-page="">
            <a href={Destination::lesson(file).address()} target="_blank">
                { say!(language => "page.error-page", title) }</a></div>
    })
}

/// A transcript: its commands can be taken to the prompt, the lines under them are shown.
fn console(context: &Context, text: &str, due: Option<usize>) -> Html {
    let mut parts = Vec::new();
    for (place, (machine, line, output)) in commands(text).iter().enumerate() {
        parts.push(marked_command(context, machine, line, due == Some(place)));
        parts.push(if output.is_empty() { Html::default() } else { listing(output) });
    }
    html! { <>{ for parts }</> }
}

/// A command with the button that brings it to the prompt of its machine.
pub(crate) fn command(context: &Context, machine: &str, line: &str) -> Html {
    marked_command(context, machine, line, false)
}

fn marked_command(context: &Context, machine: &str, line: &str, is_due: bool) -> Html {
    let place = context.machines.iter().position(|m| m == machine);
    let hue = place.map_or(6, |k| u8::try_from(k % 6).unwrap_or(0) + 1);
    let insert = Intent::Insert { machine: machine.to_owned(), text: line.to_owned() };
    let label = say!(context.language => "page.to-prompt", machine, line);
    let can_go = place.is_some() && !line.contains(UNKNOWN);
    // A click on the text does what the button does, unless it ends a selection.
    let onclick = (can_go && !context.held).then(|| {
        let insert = send(&context.dispatch, insert.clone());
        move |click: MouseEvent| {
            if !dom::page_selection() {
                insert.emit(click);
            }
        }
    });
    html! {
        <div class="cmd" data-command={line.to_owned()} data-machine={machine.to_owned()}
            data-due={is_due.then_some("")}>
            <code {onclick}>
                <span class="on">{ machine_icon(hue, 13) }{ machine }
                    if context.held
                        { <i>{ text!(context.language => "page.guess-first") }</i> }</span>
                { words(line) }
            </code>
            if can_go {
                <button type="button" aria-label={label.clone()} title={label}
                    disabled={context.held}
                    onclick={send(&context.dispatch, insert)}>{ icon("enter", 14)
                        }</button>
            }
        </div>
    }
}
