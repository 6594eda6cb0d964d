//! Lets serde write a shared value once, and refer to it by a number afterwards.
//!
//! Allocations are numbered in the order in which their values end, on both ways alike.

use std::any::{Any, TypeId};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The values that were written or read so far.
#[derive(Default)]
pub(crate) struct Met {
    numbers: BTreeMap<(usize, TypeId), u32>,
    /// Kept alive here: an address is never another value's while it has a number.
    values: Vec<Rc<dyn Any>>,
}

impl Met {
    pub(crate) fn number<T: 'static>(&self, value: &Rc<T>) -> Option<u32> {
        self.numbers.get(&(Rc::as_ptr(value) as usize, TypeId::of::<T>())).copied()
    }

    pub(crate) fn add<T: 'static>(&mut self, value: &Rc<T>) {
        let number = u32::try_from(self.values.len()).unwrap_or(u32::MAX);
        self.numbers.insert((Rc::as_ptr(value) as usize, TypeId::of::<T>()), number);
        self.values.push(Rc::<T>::clone(value));
    }

    pub(crate) fn value<T: 'static>(&self, number: u32) -> Option<Rc<T>> {
        let value = self.values.get(usize::try_from(number).ok()?)?;
        Rc::clone(value).downcast().ok()
    }
}

thread_local! {
    static OPEN: RefCell<Option<Met>> = const { RefCell::new(None) };
}

/// Calls `work` with the open scope; gives nothing where none is open.
pub(crate) fn with<R>(work: impl FnOnce(&mut Met) -> R) -> Option<R> {
    OPEN.with_borrow_mut(|open| open.as_mut().map(work))
}

/// Puts back the scope that was open before, also when serde panics.
struct Restore(Option<Met>);

impl Drop for Restore {
    fn drop(&mut self) {
        OPEN.set(self.0.take());
    }
}

/// A scope that lasts over many messages, one at each end of a channel: a value that an earlier
/// message held is not written again, and is read as the same allocation as then. It keeps all
/// those values alive, so both ends begin a new one from time to time.
#[derive(Default)]
pub struct Lasting(Met);

impl Lasting {
    /// Does `work`, which writes or reads one message, within this scope.
    pub fn within<R>(&mut self, work: impl FnOnce() -> R) -> R {
        let open = Some(std::mem::take(&mut self.0));
        let _restore = Restore(OPEN.replace(open));
        let result = work();
        self.0 = with(std::mem::take).unwrap_or_default();
        result
    }
}
