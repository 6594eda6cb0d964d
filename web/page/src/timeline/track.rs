//! The line of time itself: what was done, where the shown instant is, and the way to any other.

use super::Action;
use super::pane::Props;
use crate::shared::{Intent, Menu};
use crate::widgets::{Dropdown, clock, icon, send, yes};
use api::Timestamp;
use locale::{say, text};
use web_sys::HtmlInputElement;
use wire::{Mark, MarkKind};
use yew::prelude::*;

/// Marks within so many steps are drawn as one: they would cover each other, and the browser lays
/// out each of them again whenever the line's scale changes.
const NEAR: u64 = 5;
/// Lines of text that one sign has.
const TOLD: usize = 8;

/// The line's scale: 1000 steps of so many simulated microseconds.
struct Scale(u64);

impl Scale {
    /// The end of history stands at nine tenths at most, so that the future has room to be dotted.
    /// The scale grows by quarters, not with every second: the browser lays out each mark that
    /// moves.
    fn of(end: Timestamp) -> Self {
        let mut whole = 30_000_000_u64;
        while whole < end.0 {
            whole = whole.saturating_add(whole / 4);
        }
        Self(whole / 900)
    }

    fn step(&self, at: Timestamp) -> u64 {
        (at.0 / self.0).min(1000)
    }

    /// Where an instant stands, with a little room at both ends.
    fn place(&self, at: Timestamp) -> String {
        let tenths = 10 + self.step(at) * 98 / 100;
        format!("{}.{}%", tenths / 10, tenths % 10)
    }
}

/// The track with its marks.
pub(super) fn marked_track(props: &Props) -> Html {
    let language = props.language;
    let scale = Scale::of(props.end);
    // The page hears of time once a second, of a command at once.
    let last = props.marks.last().filter(|_| !props.past).map_or(props.now, |mark| mark.at);
    let reached = props.end.max(last);
    let (now, end) = (scale.place(props.now.max(last)), scale.place(reached));
    let near = |a: &Mark, b: &Mark| scale.step(a.at) / NEAR == scale.step(b.at) / NEAR;
    let signs = props.marks.chunk_by(near);
    let label = say!(language => "page.timeline-label", count = props.marks.len());
    let named = props.marks.iter().rfind(|mark| mark.at <= props.now.max(last));
    let travel = {
        let unit = scale.0;
        props.dispatch.reform(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let step: u64 = field.value().parse().unwrap_or(1000);
            // The last step before the end is the end: nobody aims that well.
            let at = Timestamp(step * unit);
            if at.0 + unit >= reached.0 { Action::Present } else { Action::Travel(at) }
        })
    };
    html! {
        <>
            <div class="trk" data-past={yes(props.past)}>
                <input type="range" min="0" max="1000" data-travel=""
                    aria-label={text!(language => "page.travel")}
                    value={scale.step(props.now).to_string()}
                    aria-valuetext={clock(props.now.0 / 1_000_000)} oninput={travel} />
                <svg class="g" role="img" aria-label={label}>
                    <line class="tl-line" x1="1%" x2={end.clone()} y1="17" y2="17" />
                    <line class="tl-f" x1={end} x2="99%" y1="17" y2="17" />
                    // A list of its own, by key: what is new moves nothing that stands there.
                    <>{ for signs.enumerate().map(|(k, marks)| sign(k, marks, &scale)) }</>
                    <circle class="tl-now" cx={now} cy="17" r="5.5" />
                </svg>
            </div>
            // The marks have no room for their words, so the one at the shown instant is named.
            <span class="mono cut-text named">{ named.map(|mark| mark.label.clone()) }</span>
            if !props.others.is_empty() { { ways(props) } }
        </>
    }
}

/// One sign for marks that stand together: the gravest one's, with what was done last.
fn sign(key: usize, marks: &[Mark], scale: &Scale) -> Html {
    let mut title = String::new();
    for mark in marks.iter().skip(marks.len().saturating_sub(TOLD)) {
        let clock = clock(mark.at.0 / 1_000_000);
        title.extend([clock.as_str(), "  ", &mark.label, "\n"]);
    }
    let gravest = marks.iter().max_by_key(|mark| mark.kind);
    let (Some(gravest), Some(last)) = (gravest, marks.last()) else { return html! {} };
    let x = scale.place(last.at);
    let sign = match gravest.kind {
        MarkKind::Command => html! { <circle class="tl-c" cy="17" r="4" /> },
        MarkKind::Failed | MarkKind::Fault => {
            html! { <path class="tl-x" d="M0 11.5l5.5 5.5-5.5 5.5-5.5-5.5z" /> }
        }
        MarkKind::Request => html! { <line class="tl-e" y1="12" y2="22" /> },
    };
    html! { <svg {key} x={x}><title>{ title.trim_end().to_owned() }</title>{ sign }</svg> }
}

/// The ways that were left by undoing or by typing in the past.
fn ways(props: &Props) -> Html {
    let language = props.language;
    let open = props.menu == Some(Menu::Ways);
    let act = |action: Action| send(&props.dispatch, action);
    let others = props.others.iter().enumerate().rev();
    html! {
        <div class="hang">
            <button type="button" class="btn q s" aria-expanded={yes(open)} data-ways=""
                onclick={act(Action::Page(Intent::Menu(Some(Menu::Ways))))}>
                { icon("hist", 14) }{ text!(language => "page.other-ways") }
                    { icon("down", 10) }</button>
            if open {
                <Dropdown>
                    <p>{ text!(language => "page.ways-note") }</p>
                    { for others.map(|(k, (end, label))| html! {
                        <button type="button" class="item" data-way={k.to_string()}
                            onclick={act(Action::Choose(k))}>
                            <span class="mono c-3">{ clock(end.0 / 1_000_000) }</span>{ " " }
                            <span class="mono cut-text">{ label }</span></button>
                    }) }
                </Dropdown>
            }
        </div>
    }
}
