//! The invented values and unread files that could change the verdict.

use super::finding;
use crate::fix::NODE_VARIABLE;
use crate::read::inputs::{self, Effect};
use crate::read::setup::{Declared, Reason, Setup};
use crate::report::Finding;
use crate::report::cause::{Cause, Keys, REPLICAS, VOLUMES};
use crate::trials::baseline::Baseline;
use compose::value::{maps, text};
use locale::say;

const IMAGE: Keys = &["image"];

/// The settings by which the swarm's behaviour is judged.
const DECIDING: [Keys; 9] = [
    REPLICAS,
    &["deploy", "mode"],
    &["deploy", "placement"],
    &["deploy", "resources"],
    &["deploy", "restart_policy"],
    &["deploy", "update_config"],
    &["deploy", "rollback_config"],
    VOLUMES,
    IMAGE,
];

pub(crate) fn findings(setup: &Setup, baseline: &Baseline) -> Vec<Finding> {
    let mut all = Vec::new();
    for service in &setup.services {
        all.extend(mistyped_image(baseline, service));
        all.extend(invented_values(setup, service));
        all.extend(unread_files(setup, service));
    }
    all
}

/// The known image whose name a service's image nearly has.
pub(super) fn meant_image(baseline: &Baseline, service: &Declared) -> Option<String> {
    let is_built = service.written("/build").next().is_some();
    let image = service.reference.as_ref().filter(|_| !is_built)?;
    baseline.testbed.workbench.lab().meant_image(image)
}

fn mistyped_image(baseline: &Baseline, service: &Declared) -> Option<Finding> {
    let (meant, image) = (meant_image(baseline, service)?, text(&service.body, "image"));
    let message = say!("rehearse.mistyped-image", image, meant);
    let request = Some(say!("rehearse.request.image", image, meant));
    Some(Finding { request, ..finding(service, Cause::MistypedImage, message) })
}

fn invented_values(setup: &Setup, service: &Declared) -> Option<Finding> {
    let (mut names, mut first_keys) = (Vec::new(), None);
    for keys in DECIDING {
        for name in invented_at(setup, service, keys) {
            first_keys.get_or_insert(keys);
            if !names.contains(&name) {
                names.push(name);
            }
        }
    }
    let place = service.stack.place(&service.key, first_keys?);
    let (list, count) = (names.join("`, `"), names.len());
    let request = Some(match &setup.plan.unread_env_file {
        Some(file) => say!("rehearse.request.env-file", list, file),
        None => say!("rehearse.request.variables", list),
    });
    let message = say!("rehearse.invented", list, count);
    Some(Finding { request, place, ..finding(service, Cause::InventedValue, message) })
}

fn invented_at(setup: &Setup, service: &Declared, keys: Keys) -> Vec<String> {
    // A stand-in does the same under any name and tag.
    if keys == IMAGE && service.stand_in == Some(Reason::UnknownImage) {
        return Vec::new();
    }
    let mut names = setup.made_up_at(service, &format!("/{}", keys.join("/")));
    if keys == VOLUMES {
        for mount in maps(&service.body, "volumes") {
            for file in &service.stack.raws {
                let options = &file["volumes"][text(mount, "source")]["driver_opts"];
                names.extend(setup.made_up_in(&format!("{options:#}")));
            }
        }
    }
    // Any one node gives the result that a fix with this variable has promised.
    names.retain(|name| !name.starts_with(NODE_VARIABLE));
    names
}

/// The program has worked with an example in place of a file that can stop it.
fn unread_files(setup: &Setup, service: &Declared) -> Option<Finding> {
    let inputs = inputs::made_up(setup, service).into_iter().filter(|_| service.is_modelled());
    let names = inputs.filter(|input| input.effect == Effect::Anything).map(|input| input.name);
    let files = inputs::missing_files(service, &Vec::from_iter(names));
    if files.is_empty() {
        return None;
    }
    let list = setup.mask.quoted(&files.join("`, `"));
    let message = say!("rehearse.unread", list);
    let request = Some(say!("rehearse.request.files", list));
    Some(Finding { request, ..finding(service, Cause::UnreadFile, message) })
}
