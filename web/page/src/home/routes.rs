//! The choice of a route.

use super::{Props, lists};
use crate::lessons::{Stretch, course};
use crate::widgets::prose;
use locale::text;
use web_common::lessons::Listed;
use yew::prelude::*;

/// `choose` gets a place in the course's list of routes. The place behind it stands for no route.
pub(super) fn choice(props: &Props, next: Option<&Listed>, choose: &Callback<usize>) -> Html {
    let routes = &course().routes;
    if routes.is_empty() {
        return Html::default();
    }
    let whole = Stretch::of_course();
    let mut all: Vec<Stretch> = routes.iter().map(Stretch::of_route).collect();
    if all.iter().all(|route| route.lessons != whole.lessons) {
        all.push(Stretch { title: text!(props.language => "page.home.whole"), ..whole });
    }
    let followed = next.and_then(|lesson| props.progress.route_through(lesson));
    let followed = followed.or(props.progress.route());
    let chosen = routes.iter().position(|route| Some(route) == followed);
    let card = |(place, Stretch { title, lessons, .. }): (usize, Stretch)| {
        let about = routes.get(place).map(|route| prose::sentence(&route.about));
        html! {
            <label class="route">
                <b><input type="radio" name="route" value={place.to_string()}
                    checked={place == chosen.unwrap_or(routes.len())}
                    onchange={choose.reform(move |_| place)} />{ title }</b>
                <span class="c-2">{ about }</span>
                <span class="c-2 small tn">{ lists::tally(props, &lessons) }</span>
            </label>
        }
    };
    let heading = text!(props.language => "page.home.routes");
    html! {
        <>
            <h3>{ heading }</h3>
            <div class="doors" role="radiogroup" aria-label={heading}>
                { for all.into_iter().enumerate().map(card) }</div>
        </>
    }
}
