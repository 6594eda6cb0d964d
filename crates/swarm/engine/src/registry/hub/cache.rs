//! The images that were last looked at. Making one takes longer than most commands do.

use crate::registry::{ImageData, Reference};
use api::Release;
use std::cell::RefCell;
use std::collections::VecDeque;
use support::Rc;

const MAX_IMAGES: usize = 32;

/// The result of [`super::find`], shared.
pub(in crate::registry) type Found = Option<Option<Rc<ImageData>>>;

thread_local! {
    static RECENT: RefCell<VecDeque<(Release, Reference, Found)>> =
        const { RefCell::new(VecDeque::new()) };
}

pub(in crate::registry) fn find(release: Release, reference: &Reference) -> Found {
    RECENT.with_borrow_mut(|recent| {
        if let Some((.., found)) = recent.iter().find(|it| (it.0, &it.1) == (release, reference)) {
            return found.clone();
        }
        let found = super::find(release, reference).map(|image| image.map(Rc::new));
        recent.push_front((release, reference.clone(), found.clone()));
        recent.truncate(MAX_IMAGES);
        found
    })
}
