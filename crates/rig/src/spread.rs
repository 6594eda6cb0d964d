//! Work spread over the machine's processors.

use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};
use std::thread;

/// Does the same with each item, on so many threads (0: one for each processor); the results in the
/// order of the items.
pub fn map<T: Sync, R: Send>(jobs: usize, items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let processors = thread::available_parallelism().map_or(1, NonZero::get);
    let next = AtomicUsize::new(0);
    let done = Mutex::new(Vec::new());
    thread::scope(|scope| {
        for _ in 0..if jobs == 0 { processors } else { jobs } {
            scope.spawn(|| {
                loop {
                    let number = next.fetch_add(1, Ordering::Relaxed);
                    let Some(item) = items.get(number) else { break };
                    let result = work(item);
                    // A thread that died while it held the lock left nothing half done.
                    done.lock().unwrap_or_else(PoisonError::into_inner).push((number, result));
                }
            });
        }
    });
    let mut done = done.into_inner().unwrap_or_else(PoisonError::into_inner);
    done.sort_by_key(|(number, _)| *number);
    done.into_iter().map(|(_, result)| result).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_come_in_the_order_of_the_items_from_several_threads() {
        let items: Vec<u64> = (0..40).collect();
        let meet = std::sync::Barrier::new(2);
        let threads = map(2, &items, |item| {
            // Both threads are at work at the same time, or this waits for ever.
            meet.wait();
            (item * 2, thread::current().id())
        });
        assert!(threads.iter().map(|(doubled, _)| *doubled).eq(items.iter().map(|n| n * 2)));
        assert!(threads.iter().any(|(_, id)| *id != threads[0].1));
    }
}
