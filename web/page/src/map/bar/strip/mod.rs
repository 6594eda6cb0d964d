//! Steady traffic below the map: its switch, its counts, and the former try beside the latest.

mod cells;
mod marks;

use crate::map::Action;
use crate::map::draw::tiles::labels;
use crate::map::layout::{Area, Ink, Word, paragraph};
use crate::map::pane::{Props, use_measured};
use crate::map::shapes::{path, shifted};
use crate::picture::versions::Version;
use crate::widgets::{coloured, send, yes};
use lesson::Switch;
use locale::{say, text};
use rehearsal::strip::{Strip, Visit};
use terminal::browser::Address;
use wire::{Traffic, Try};
use yew::prelude::*;

/// In a narrower bar, the former strip stands above the latest.
const SIDE_BY_SIDE: u32 = 700;

#[derive(Properties, PartialEq)]
pub(super) struct StripsProps {
    pub(super) map: Props,
    /// The bar has no caption, so the former strip may stand in its place.
    pub(super) has_room: bool,
}

/// The switch for the customers of an address.
pub(in crate::map) fn switch(props: &Props, address: &Address, is_on: bool) -> Html {
    let switch = if is_on { Switch::Off } else { Switch::On(address.clone()) };
    html! {
        <button type="button" class="btn s switch" role="switch" aria-checked={yes(is_on)}
            data-act="traffic" title={text!(props.language => "page.traffic.about")}
            onclick={send(&props.dispatch, Action::Traffic(switch))}>
            { text!(props.language => "page.traffic") }</button>
    }
}

#[component]
pub(super) fn Strips(StripsProps { map: props, has_room }: &StripsProps) -> Html {
    let node = use_node_ref();
    let room = use_measured(&node);
    let Some(traffic) = &props.traffic else { return html! {} };
    let images = images(props, traffic);
    let former = traffic.former.as_ref().filter(|_| traffic.is_on && *has_room);
    let is_paired = former.is_some() && room.width >= SIDE_BY_SIDE;
    let width = (room.width / if is_paired { 2 } else { 1 }).max(240) - 24;
    let row = |strip, of| Row { props, strip, of, images: &images, width }.view(traffic);
    html! {
        <div class={if is_paired { "traffic paired" } else { "traffic" }} ref={node}>
            { former.map(|strip| row(strip, Try::Former)).unwrap_or_default() }
            { row(&traffic.latest, Try::Latest) }
        </div>
    }
}

/// The latest strip with its two counts, and without the switch.
#[component]
pub(super) fn Outcomes(props: &Props) -> Html {
    let node = use_node_ref();
    let width = use_measured(&node).width.max(160) - 2;
    let row = props.traffic.as_ref().map(|traffic| {
        let images = &images(props, traffic);
        let row = Row { props, strip: &traffic.latest, of: Try::Latest, images, width };
        let count = row.strip.lost();
        html! {
            <>
                <p>{ for images.iter().filter_map(|image| row.answers(image)) }
                    if count > 0 {
                        <b class="c-err" data-lost={count.to_string()}>
                            { "× " }{ say!(props.language => "page.traffic.lost", count) }</b>
                    }
                </p>
                { row.drawing() }
            </>
        }
    });
    html! { <div class="outcomes" ref={node}>{ row }</div> }
}

/// The strips as a drawing. The former one stands above the latest if there is room for both.
pub(in crate::map) fn on_slide(props: &Props, traffic: &Traffic, room: Area) -> Html {
    const COUNTS: u32 = 20;
    const EACH: u32 = COUNTS + marks::HEIGHT + 4;
    let (images, mut parts, mut y) = (images(props, traffic), Vec::new(), room.y);
    let former = traffic.former.as_ref().filter(|_| traffic.is_on && room.h >= 2 * EACH);
    for (strip, of) in [(former, Try::Former), (Some(&traffic.latest), Try::Latest)] {
        let Some(strip) = strip else { continue };
        let row = Row { props, strip, of, images: &images, width: room.w - 6 };
        parts.push(labels(&paragraph(&row.words(), Area { y, h: COUNTS, ..room })));
        parts.push(shifted("slide-strip", room.x + 4, y + COUNTS, vec![row.marks()]));
        y += EACH;
    }
    parts.into_iter().collect()
}

/// The images that have answered, in the order that gives each the sign which it has on the map.
fn images(props: &Props, traffic: &Traffic) -> Vec<String> {
    let visits = [&traffic.latest].into_iter().chain(&traffic.former).flat_map(|own| &own.visits);
    let mut answers = visits.filter_map(|visit| visit.answer.as_ref()).peekable();
    let name = answers.peek().and_then(|first| first.service.as_ref());
    let service = props.picture.services.iter().find(|own| Some(&own.name) == name);
    let mut images = service.map(|service| service.images.clone()).unwrap_or_default();
    for answer in answers {
        if !images.contains(&answer.image) {
            images.push(answer.image.clone());
        }
    }
    images
}

fn is_from(visit: &Visit, image: &str) -> bool {
    visit.answer.as_ref().is_some_and(|answer| answer.image == image)
}

/// One strip, with what is needed to draw it.
struct Row<'a> {
    props: &'a Props,
    strip: &'a Strip,
    of: Try,
    images: &'a [String],
    width: u32,
}

impl Row<'_> {
    fn view(&self, traffic: &Traffic) -> Html {
        let (address, is_former) = (&self.strip.address, self.of == Try::Former);
        let Address { host, port, path, .. } = address;
        html! {
            <div data-strip={if is_former { "former" } else { "latest" }}>
                <p>
                    if is_former {
                        <b>{ text!(self.props.language => "page.traffic.former") }</b>
                    } else {
                        { switch(self.props, address, traffic.is_on) }
                        <code>{ format!("{host}:{port}{}", path.trim_end_matches('/')) }</code>
                    }
                    { for self.images.iter().filter_map(|image| self.answers(image)) }
                    { self.losses() }
                    if traffic.is_cut && !is_former {
                        <span class="c-2">{ text!(self.props.language => "page.traffic.cut") }
                            </span>
                    }
                </p>
                if traffic.is_on { { self.drawing() } }
            </div>
        }
    }

    fn drawing(&self) -> Html {
        html! {
            <svg class="g" width={(self.width + 2).to_string()} aria-hidden="true"
                height={marks::HEIGHT.to_string()}>{ self.marks() }</svg>
        }
    }

    /// The counts as words of a slide.
    fn words(&self) -> Vec<Word> {
        let (language, Address { host, port, .. }) = (self.props.language, &self.strip.address);
        let mut words = vec![match self.of {
            Try::Former => Ink::Name.word(text!(language => "page.traffic.former")),
            Try::Latest => Ink::Name.word(&format!("{host}:{port}")),
        }];
        words.push(match self.strip.lost() {
            0 => Ink::Plain.word(text!(language => "page.traffic.none-lost")),
            count => Ink::Fault.word(&say!(language => "page.traffic.lost", count)),
        });
        for (count, version, text) in self.images.iter().map(|image| self.count(image)) {
            words.extend((count > 0).then(|| Ink::Version(version.place).word(&text)));
        }
        words
    }

    /// The answers of an image, as a number and in words.
    fn count(&self, image: &str) -> (usize, Version, String) {
        let count = self.strip.visits.iter().filter(|visit| is_from(visit, image)).count();
        let version = Version::of(image, self.images);
        let words = match self.images {
            [_] => say!(self.props.language => "page.traffic.answers", count),
            _ => format!("{}: {count}", version.label),
        };
        (count, version, words)
    }

    /// A version's sign with the number of its answers.
    fn answers(&self, image: &str) -> Option<Html> {
        let (count, version, words) = self.count(image);
        (count > 0).then(|| {
            html! {
                <span class="pair" title={image.to_owned()} data-answers={count.to_string()}>
                    <svg width="8" height="14" aria-hidden="true">
                        { path(version.class(), version.outline(4, 7)) }</svg>
                    { words }</span>
            }
        })
    }

    /// The count is a button, so that a keyboard and a finger reach the last cross too.
    fn losses(&self) -> Html {
        let (language, count) = (self.props.language, self.strip.lost());
        let Some(last) = self.strip.visits.iter().rfind(|visit| visit.is_lost()) else {
            return html! {
                <span class="pair" data-lost="0">{ coloured("c-ok", "ok", 12) }
                    { text!(language => "page.traffic.none-lost") }</span>
            };
        };
        let tenths = self.strip.longest_gap_us() / 100_000;
        html! {
            <button type="button" class="link c-err" data-lost={count.to_string()}
                title={text!(language => "page.traffic.see-loss")}
                onclick={send(&self.props.dispatch, Action::Customer(self.of, last.at))}>
                { say!(language => "page.traffic.lost", count) }{ ", " }
                { say!(language => "page.traffic.gap", seconds = tenths / 10,
                    tenths = tenths % 10) }
            </button>
        }
    }
}
