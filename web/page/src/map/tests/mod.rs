//! The map of any cluster is legible and true.
//!
//! | module | job |
//! |---|---|
//! | `cluster` | a real lab that a seed fills and breaks |
//! | `legible` | what must hold of every layout |
//! | `truthful` | holds a picture against what Docker's commands print |
//! | `scenes` | single rules, each on a cluster that shows it |
//! | `spoken` | what a screen reader hears, and what it is spared |
//! | `volumes` | where data is drawn, and how |

mod cluster;
mod legible;
mod scenes;
mod spoken;
mod truthful;
mod volumes;

use super::layout::{Scene, Slide, to_u32};
use super::{Choice, Size, requests};
use crate::picture::Picture;
use cluster::Cluster;
use lesson::story::Story;
use locale::Language;
use support::Rc;

/// The stages of a laptop, without and with the timeline, of a large screen, and of a phone.
const LAPTOP: Size = Size { width: 982, height: 246 };
const WITH_TIMELINE: Size = Size { width: 982, height: 212 };
const LARGE: Size = Size { width: 1000, height: 370 };
const PHONE: Size = Size { width: 390, height: 440 };
/// The stages of a window of 360×640 with few machines and with more, and of one at 400 %.
const LOW_PHONE: Size = Size { width: 360, height: 244 };
const CROWDED_PHONE: Size = Size { width: 360, height: 314 };
const ZOOMED: Size = Size { width: 320, height: 314 };
const SIDEWAYS: Size = Size { width: 630, height: 176 };
/// The slide on a projector of 1280×720.
const PROJECTOR: Size = Size { width: 876, height: 342 };

/// A cluster is looked at so often, with a new fault between two looks.
const ROUNDS: usize = 5;

#[test]
fn any_cluster_is_legible_and_true() {
    for seed in test_support::sweep::sample(6, 0..300) {
        println!("seed {seed}");
        let mut cluster = Cluster::drawn(seed);
        for _ in 0..ROUNDS {
            truthful::check(&cluster);
            let (story, picture) = (cluster.call_any_port(), Rc::new(cluster.picture()));
            lay_out(&mut cluster, &picture, None);
            lay_out(&mut cluster, &requests::with_stations(&picture, &story), Some(&story));
            cluster.break_something();
        }
    }
}

fn lay_out(cluster: &mut Cluster, picture: &Picture, story: Option<&Story>) {
    let mut choices = vec![None; 1 + picture.lanes.len()];
    choices.extend(picture.lanes.iter().map(|lane| Some(Choice::of_lane(lane))));
    let projected = Slide::of(PROJECTOR, picture.cards.len());
    let any = Size { width: 320 + cluster.roll(1300), height: 150 + cluster.roll(500) };
    let low = if picture.cards.len() > 3 { CROWDED_PHONE } else { LOW_PHONE };
    let phones = [PHONE, low, ZOOMED, SIDEWAYS];
    for stage in [LAPTOP, WITH_TIMELINE, LARGE, projected.stage, any].into_iter().chain(phones) {
        let mut scene = Scene::of(picture, *cluster.pick(Language::ALL.as_ref()));
        (scene.story, scene.choice) = (story, cluster.pick(&choices).as_ref());
        if let Some(story) = story.filter(|_| cluster.roll(2) == 0) {
            scene.step = Some(cluster.roll(to_u32(story.steps.len())) as usize);
            legible::check_captions(story, scene.step, projected.foot);
        }
        let layout = scene.place(stage);
        let may_scroll = phones.contains(&stage) && picture.cards.len() > 6 || stage == any;
        assert!(layout.grid.size.width <= stage.width);
        assert!(layout.grid.size.height <= stage.height || may_scroll, "{stage:?} scrolls");
        legible::check(&layout);
    }
}
