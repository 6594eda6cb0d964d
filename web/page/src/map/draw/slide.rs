//! The slide that a projector shows and a teacher saves: title, map, captions and strip.
//!
//! A hidden one is drawn while the share menu is open, and `web/picture.js` copies it with its
//! computed colours.

use super::Drawing;
use super::tiles::labels;
use crate::map::bar::{news, strip};
use crate::map::layout::{Area, Ink, Slide, Tile, Word, captions, paragraph};
use crate::map::services::count;
use crate::map::shapes::{cross, group, number, rect, shifted};
use locale::text;
use yew::prelude::*;

/// The end of a projected title's line belongs to the buttons.
const BUTTONS: u32 = 330;
const LINE: u32 = 17;

impl Drawing<'_> {
    pub(super) fn slide(&self, slide: &Slide, has_buttons: bool) -> Html {
        let (Slide { size, top, mut foot, .. }, props) = (*slide, self.props);
        let whole = Area { x: 0, y: 0, w: size.width, h: size.height };
        let w = foot.w - if has_buttons { BUTTONS.min(foot.w / 2) } else { 0 };
        let title = paragraph(&[Ink::Title.word(&props.title)], Area { y: 3, w, h: top, ..foot });
        let mut parts = vec![
            rect("sheet-ground", whole, 0),
            rect("stage-ground", Area { y: top, h: foot.y - top, ..whole }, 0),
            group("slide-title", vec![labels(&title)]),
            shifted("", 0, top, vec![self.map()]),
        ];
        (foot.y, foot.h) = (foot.y + 2, foot.h - 2);
        let mut strips = Html::default();
        if let Some(traffic) = &props.traffic {
            let w = foot.w * if self.layout.scene.story.is_some() { 4 } else { 6 } / 10;
            foot.w -= w;
            strips = strip::on_slide(props, traffic, Area { x: foot.right(), w, ..foot });
        }
        parts.extend([strips, group("slide-captions", self.foot(foot))]);
        group("slide", parts)
    }

    fn foot(&self, mut room: Area) -> Vec<Html> {
        let (props, scene, mut parts) = (self.props, &self.layout.scene, Vec::new());
        let Some(story) = scene.story.filter(|story| !story.steps.is_empty()) else {
            return vec![labels(&paragraph(&self.summary(), room))];
        };
        if self.looks_back() {
            let words = [Ink::Mark.word(text!(props.language => "page.way.then"))];
            parts.push(labels(&paragraph(&words, Area { h: LINE, ..room })));
            (room.y, room.h) = (room.y + LINE, room.h - LINE);
        }
        for tile in captions(story, scene.step, room) {
            parts.push(self.caption(&tile, story.steps[tile.steps[0]].fate.is_failure()));
        }
        parts
    }

    fn caption(&self, tile: &Tile<'_>, is_failure: bool) -> Html {
        let (step, sign) = (tile.steps[0], tile.sign(0));
        let band = Area { y: tile.area.y + 1, h: tile.area.h - 2, ..tile.area };
        let (x, y) = (sign.middle(), sign.waist());
        let mut parts = Vec::from_iter(
            (self.layout.scene.step == Some(step)).then(|| rect("current", band, 9)),
        );
        parts.extend([if is_failure { cross(x, y) } else { number(x, y, step) }, labels(tile)]);
        group(if is_failure { "died" } else { "" }, parts)
    }

    /// What the bar and the map's head say while no request's way is drawn.
    fn summary(&self) -> Vec<Word> {
        let (props, scene) = (self.props, &self.layout.scene);
        let mut words = Vec::from_iter(scene.story.map(|story| Ink::Plain.word(&story.summary)));
        words.extend(news(props).iter().map(|sentence| Ink::Plain.word(sentence)));
        for service in &scene.picture.services {
            let state = count(props.language, scene.picture, service, props.demo.is_none());
            words.push(Ink::Turn.word(&format!("{} {state}", service.name)));
        }
        words
    }
}
