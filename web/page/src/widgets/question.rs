//! A question of the lesson: typed, one choice or several.

use super::{prose, send, yes};
use crate::platform::dom;
use lesson::Ask;
use locale::{Language, say, text};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) ask: Ask,
    /// The answer; empty if the question was passed over.
    pub(crate) given: Option<String>,
    /// The step is passed: the answer stays as it is.
    pub(crate) over: bool,
    /// The answer is not accepted.
    pub(crate) wrong: bool,
    /// The outcome was seen before a guess was made.
    pub(crate) late: bool,
    /// It is the next thing to do in its step.
    pub(crate) is_due: bool,
    /// Its choices appear only on request.
    #[prop_or_default]
    pub(crate) is_withheld: bool,
    /// What the coach says of the answer.
    #[prop_or_default]
    pub(crate) remark: Option<Html>,
    /// An empty answer passes over a guess.
    pub(crate) onanswer: Callback<String>,
}

/// A question: typed, one choice or several.
#[component]
pub(crate) fn Question(props: &Props) -> Html {
    let (language, ask) = (props.language, &props.ask);
    let (field, note) = (use_node_ref(), use_node_ref());
    use_effect_with(
        (note.clone(), props.remark.is_some(), props.given.clone()),
        |(note, said, _)| {
            note.cast::<Element>().iter().filter(|_| *said).for_each(dom::reveal_end);
        },
    );
    let (form, is_requested) = (use_node_ref(), use_state_eq(|| false));
    // The button that asks for the choices goes away, and hands them the focus.
    use_effect_with((form.clone(), *is_requested), |(form, is_requested)| {
        form.cast::<Element>().iter().filter(|_| *is_requested).for_each(dom::enter_question);
    });
    let is_withheld = props.is_withheld && !*is_requested;
    // Ticks that are not handed in yet.
    let ticked = use_state(|| None::<String>);
    let given = props.given.clone().unwrap_or_default();
    let chosen = (*ticked).clone().unwrap_or_else(|| given.clone());
    let answer = {
        let (over, onanswer) = (props.over, props.onanswer.clone());
        let ticked = ticked.setter();
        Callback::from(move |value: String| {
            ticked.set(None);
            if !over && !value.trim().is_empty() {
                onanswer.emit(value);
            }
        })
    };
    let onsubmit = {
        let (field, chosen) = (field.clone(), chosen.clone());
        answer.reform(move |event: SubmitEvent| {
            event.prevent_default();
            // The field may be a `textarea`, which has a `value` too. An answer is one line.
            let typed = field.cast::<HtmlInputElement>().map(|it| it.value().replace('\n', " "));
            typed.unwrap_or_else(|| chosen.clone())
        })
    };
    // Any guess is right, so its ticks count at once.
    let choose = match ask.several && !ask.guess {
        true => Callback::from(move |value| ticked.set(Some(value))),
        false => answer,
    };
    let submits = ask.several && !ask.guess || ask.choices.is_empty();
    let controls = html! {
        <div class={classes!("line", ask.is_long.then_some("long"))}>
            if ask.choices.is_empty() && ask.is_long {
                <textarea ref={field} class="essay" rows="7"
                    aria-label={text!(language => "page.your-answer")}
                    aria-invalid={yes(props.wrong)} />
            } else if ask.choices.is_empty() {
                <label class="field grow"><span class="vh">
                    { text!(language => "page.your-answer") }</span>
                    <input ref={field} autocomplete="off" autocapitalize="off" autocorrect="off"
                        spellcheck="false" aria-invalid={yes(props.wrong)}
                        placeholder={text!(language => "page.your-answer")} /></label>
            }
            if submits { <button type="submit" class="btn s">
                { text!(language => "page.answer") }</button> }
            if ask.guess && props.given.is_none() {
                <button type="button" class="btn s q" data-pass-over=""
                    onclick={send(&props.onanswer, String::new())}>
                    { text!(language => "page.pass-over") }</button>
            }
        </div>
    };
    html! {
        <form ref={form} class="ask" role="none" data-ask={ask.id.clone()} {onsubmit}
            data-due={props.is_due.then_some("")}
            data-answered={yes(props.given.is_some())} data-wrong={props.wrong.then_some("")}>
            <fieldset>
                <legend>{ prose::sentence(&ask.question) }</legend>
                if props.late && ask.guess && props.given.is_none() {
                    <p class="c-2 small">{ text!(language => "page.late-guess") }</p>
                }
                if is_withheld {
                    <button type="button" class="btn s" data-show-choices=""
                        onclick={move |_| is_requested.set(true)}>
                        { text!(language => "page.show-choices") }</button>
                } else {
                    { for ask.choices.iter().map(|c| choice(props, c, &chosen, &choose)) }
                    if !props.over { { controls } }
                }
            </fieldset>
            if submits && !given.is_empty() {
                <p class="c-2 small" data-answer={given.clone()}>
                    { prose::sentence(&say!(language => "page.answered", answer =
                        ask.worded(&given))) }</p>
            }
            <div ref={note}>
                if props.wrong || props.remark.is_some() {
                    <div class={if props.wrong { "note e prose" } else { "note prose" }}
                        data-remark="">
                        if props.wrong { <b>{ text!(language => "page.not-yet") }</b> }
                        { props.remark.clone() }</div>
                }
            </div>
        </form>
    }
}

fn choice(
    Props { ask, over, .. }: &Props,
    (value, text): &(String, String),
    chosen: &str,
    choose: &Callback<String>,
) -> Html {
    let is_chosen = |value: &str| chosen.split('+').any(|one| one == value);
    // The answer to a question with several ticks lists the values in the question's order.
    let values = ask.choices.iter().map(|c| c.0.as_str());
    let after = values.filter(|v| (ask.several && is_chosen(v)) != (v == value));
    let after = after.collect::<Vec<_>>().join("+");
    html! {
        <label class="choice">
            <input type={if ask.several { "checkbox" } else { "radio" }} name={ask.id.clone()}
                value={value.clone()} checked={is_chosen(value)}
                // The choice that has ended the step keeps the focus.
                disabled={*over && !is_chosen(value)} aria-disabled={over.then_some("true")}
                onclick={over.then(|| Callback::from(|click: MouseEvent| click.prevent_default()))}
                onkeydown={(!ask.several).then(|| Callback::from(walk_choices))}
                onchange={choose.reform(move |_| after.clone())} />
            <span>{ prose::sentence(text) }</span>
        </label>
    }
}

/// A choice counts at once, and a browser's arrows would make each one that they pass. So they only
/// move the focus, and Space or Enter chooses. A second Enter leads to the step's result.
fn walk_choices(event: KeyboardEvent) {
    if event.alt_key() || event.ctrl_key() || event.meta_key() {
        return;
    }
    let radio: HtmlElement = event.target_unchecked_into();
    let Some(label) = radio.parent_element() else { return };
    let neighbour = match event.key().as_str() {
        "ArrowDown" | "ArrowRight" => label.next_element_sibling(),
        "ArrowUp" | "ArrowLeft" => label.previous_element_sibling(),
        "Enter" => {
            event.prevent_default();
            return match dom::find(".choice :checked:focus").and(dom::find("[data-continue]")) {
                Some(onward) => _ = onward.unchecked_into::<HtmlElement>().focus(),
                None => radio.click(),
            };
        }
        _ => return,
    };
    event.prevent_default();
    if let Some(next) = neighbour.and_then(|label| label.query_selector("input").ok()?) {
        let _ = next.unchecked_into::<HtmlElement>().focus();
    }
}
