//! Draws a volume's tile. Its outline and its sign tell the contents without colour or words.

use super::tiles::labels;
use crate::map::layout::{Area, Tile};
use crate::map::shapes::{group, rect, sign};
use crate::map::standing::whole_volume;
use crate::picture::Volume;
use lab::VolumeContents;
use locale::Language;
use yew::prelude::*;

const CYLINDER: &str = "m-4.5-3a4.5 2 0 109 0a4.5 2 0 10-9 0v6a4.5 2 0 009 0v-6";
const FULL_CYLINDER: &str = "m-4.5-3a4.5 2 0 019 0v6a4.5 2 0 01-9 0z";
const CLOUD: &str = "m-3 3.5a2.5 2.5 0 010-5a3.2 3.2 0 016 0a2.5 2.5 0 010 5z";

/// A box with its sign, also for the legend.
pub(in crate::map) fn shape(contents: &VolumeContents, area: Area, icon: Area) -> Html {
    let (class, radius, outline) = match contents {
        VolumeContents::New => ("volume new", 2, CYLINDER),
        VolumeContents::Written => ("volume written", 2, FULL_CYLINDER),
        VolumeContents::Shared(_) => ("volume shared", 10, CLOUD),
        VolumeContents::Unknown => ("volume", 2, CYLINDER),
    };
    group(class, vec![rect("", area, radius), sign(icon, outline)])
}

/// A click reaches the card, whose panel lists all its volumes.
pub(super) fn volumes(language: Language, tile: &Tile<'_>, volumes: &[&Volume]) -> Html {
    let title = Vec::from_iter(volumes.iter().map(|volume| whole_volume(language, volume)));
    let icon = if tile.signs > 0 { tile.sign(0) } else { tile.area };
    html! {
        <g role="img" data-volumes="">
            <title>{ title.join("\n") }</title>
            { shape(&volumes[0].contents, tile.area, icon) }{ labels(tile) }
        </g>
    }
}
