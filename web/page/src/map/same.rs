//! A property that is too large to be compared.

use std::ops::Deref;
use support::Rc;

/// A value that equals only itself. The lab's view changes with every heartbeat, so comparing all
/// its tasks would find a difference anyway.
#[derive(Default)]
pub(crate) struct Same<T>(pub(crate) Rc<T>);

impl<T> PartialEq for Same<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Clone for Same<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone())
    }
}

impl<T> Deref for Same<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}
