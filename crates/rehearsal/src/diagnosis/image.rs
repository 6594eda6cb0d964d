//! Why a node lacks a task's image. Older engines report only "No such image", so the node pulls it
//! again on a copy of the lab.

use super::kind::{Explanation, Kind};
use api::{ApiError, ErrorKind, Reference, Request, SECOND_US, Task};
use lab::{Answer, Lab, Machine};
use locale::{Language, say};

/// A registry that cannot be reached is given up sooner.
const PULL_PATIENCE_US: u64 = 60 * SECOND_US;

/// `None` if a pull succeeds now.
pub(super) fn explain(lab: &Lab, task: &Task) -> Option<Explanation> {
    let container = &task.spec.container;
    let reference = Reference::parse(&container.image).ok()?;
    // The client adds the digest, which the student has not written.
    let image = Reference { digest: None, ..reference.clone() }.familiar();
    if let Some(meant) = lab.meant_image(&reference) {
        let sentence = say!("diagnose.mistyped-image", image, meant);
        return Some(Explanation::new(Kind::MistypedImage, sentence).about(image));
    }
    if lab.is_unknown_image(&reference) && lab.gone_image(&reference).is_none() {
        let sentence = say!("diagnose.unknown-image", image);
        return Some(Explanation::new(Kind::UnknownImage, sentence).about(image));
    }
    let own = lab.view().machine_of(task.node_id?)?;
    let error = pull(lab, own.machine, task)?;
    let holder = lab.view().machines.iter().find(|machine| {
        lab.at(machine.machine).is_some_and(|node| node.engine().has_image(&image))
    });
    let is_absent = error.is_not_found();
    let wants_login = match error.kind.as_deref() {
        Some(ErrorKind::NoCredentials { .. }) => true,
        Some(ErrorKind::PullDenied { .. }) => lab.has_real_image(&reference),
        _ => false,
    };
    let (kind, sentence) = if wants_login && container.registry_auth.is_empty() {
        (Kind::MissingLogin, say!("diagnose.missing-login", image))
    } else if is_absent && let Some(holder) = holder {
        (Kind::LocalImage, say!("diagnose.local-image", image, machine = holder.name))
    } else if is_absent {
        (Kind::MissingImage, say!("diagnose.missing-image", image))
    } else {
        (Kind::PullFails, say!("diagnose.pull-fails", image, machine = own.name))
    };
    let gone = lab.gone_image(&reference).map(|note| note.worded(&Language::reader().wording()));
    let name = reference.familiar_name();
    Some(Explanation::new(kind, sentence).about(name).shown_by(gone.unwrap_or(error.message)))
}

fn pull(lab: &Lab, machine: Machine, task: &Task) -> Option<ApiError> {
    let container = &task.spec.container;
    let (image, auth) = (container.image.clone(), container.registry_auth.clone());
    let mut copy = lab.scratch_copy();
    let call = copy.call(machine, Request::ImagePull { image, all_tags: false, auth });
    let deadline = copy.now().after_us(PULL_PATIENCE_US);
    loop {
        for (answered, answer) in copy.take_answers() {
            if let Answer::Done(result) = answer
                && answered == call
            {
                return result.err();
            }
        }
        if !copy.step(deadline) {
            return None;
        }
    }
}
