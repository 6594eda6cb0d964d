//! The route selector. A route is an index into the course's routes, and the index after the last
//! one means the whole course.

use super::Props;
use crate::lessons::progress::Progress;
use crate::lessons::{self, Stretch, course};
use locale::text;
use web_common::lessons::Listed;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The first lesson of the route that follows the course's page.
const DEFAULT: &str = "servicos-em-uma-hora.md";

/// The chosen route, or else the default one. Work outside the default route shows all lessons.
pub(super) fn shown(progress: &Progress) -> usize {
    let (routes, whole) = (&course().routes, Stretch::of_course().lessons);
    let chosen = routes.iter().position(|route| Some(route) == progress.route());
    let is_only_way = |place: &usize| {
        let own = lessons::along(&routes[*place]);
        let is_begun = |it: &&Listed| progress.passed(it) > 0 && it.file != course::ENTRANCE;
        !progress.has_chosen() && whole.iter().copied().filter(is_begun).all(|it| own.contains(&it))
    };
    let default = || lessons::only_route(lessons::find(DEFAULT)?).filter(is_only_way);
    chosen.or_else(default).or_else(|| through_whole_course(&whole)).unwrap_or(routes.len())
}

fn through_whole_course(whole: &[&Listed]) -> Option<usize> {
    course().routes.iter().position(|route| lessons::along(route) == whole)
}

pub(super) fn selector(props: &Props, shown: usize, choose: &Callback<usize>) -> Option<Html> {
    let mut labels = Vec::from_iter(course().routes.iter().map(|route| route.label.as_str()));
    if through_whole_course(&Stretch::of_course().lessons).is_none() {
        labels.push(text!(props.language => "page.home.whole"));
    }
    let onchange = choose.reform(|event: Event| {
        let place = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        usize::try_from(place).unwrap_or_default()
    });
    let option = |(place, label): (usize, &&str)| {
        html! { <option selected={place == shown}>{ *label }</option> }
    };
    (labels.len() > 1).then(|| {
        html! {
            <label class="route">{ text!(props.language => "page.home.route") }
                <select data-route="" {onchange}>
                    { for labels.iter().enumerate().map(option) }</select>
            </label>
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_route_gives_way_to_a_choice_and_to_work_outside_it() {
        let label = |progress: &Progress| course().routes[shown(progress)].label.as_str();
        let on_default = Progress::from_text("visita-guiada.md 2\nconstraints.md 1");
        assert_eq!([label(&Progress::default()), label(&on_default)], ["Serviços no Swarm"; 2]);
        assert_eq!(label(&on_default.on_route(Some(3))), "Herdei um swarm");
        assert_eq!(label(&Progress::from_text("compose.md 1")), "Docker e Swarm desde o começo");
    }
}
