//! One IPVS service with the scheduler `rr`: a ring of destinations, newest first.

use api::TaskId;

/// The ring of one service on one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ring {
    /// The destinations, newest first.
    tasks: Vec<TaskId>,
    /// The destination of the last request. Without one, the next turn begins at the front.
    last: Option<TaskId>,
    /// The firewall mark that leads to it; 0 on a node that does not use the network.
    pub(crate) mark: u32,
}

impl Ring {
    /// Adds a task at the front, without changing whose turn was last.
    pub(crate) fn join(&mut self, task: TaskId) {
        if !self.tasks.contains(&task) {
            self.tasks.insert(0, task);
        }
    }

    /// Removes a task. If it had the last turn, that passes to the task before it.
    pub(crate) fn remove(&mut self, task: TaskId) {
        let Some(at) = self.tasks.iter().position(|t| *t == task) else { return };
        self.tasks.remove(at);
        if self.last == Some(task) {
            self.last = at.checked_sub(1).and_then(|k| self.tasks.get(k).copied());
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.tasks.is_empty()
    }

    fn next_index(&self) -> usize {
        let after = self
            .last
            .and_then(|last| self.tasks.iter().position(|t| *t == last))
            .map_or(0, |k| k + 1);
        if after < self.tasks.len() { after } else { 0 }
    }

    /// Takes a turn and returns its task.
    pub(crate) fn turn(&mut self) -> Option<TaskId> {
        let task = self.tasks.get(self.next_index()).copied()?;
        self.last = Some(task);
        Some(task)
    }

    /// The destinations, newest first. The turns go round this list.
    #[must_use]
    pub fn tasks(&self) -> &[TaskId] {
        &self.tasks
    }

    /// The tasks in the order of their turns, the next one first.
    #[must_use]
    pub fn order(&self) -> Vec<TaskId> {
        let mut out = self.tasks.clone();
        let by = self.next_index();
        if by < out.len() {
            out.rotate_left(by);
        }
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn task(n: u8) -> TaskId {
        TaskId::from_random([n; 17])
    }

    fn turns(ring: &mut Ring, count: usize) -> Vec<TaskId> {
        (0..count).filter_map(|_| ring.turn()).collect()
    }

    #[test]
    fn newest_first_and_the_position_stays() {
        let mut ring = Ring::default();
        ring.join(task(1));
        assert_eq!(turns(&mut ring, 2), [task(1), task(1)]);
        ring.join(task(2));
        assert_eq!(turns(&mut ring, 1), [task(2)], "the new task answers first");
        ring.join(task(3));
        // Task 2 had the last turn, so 1 is next, and then the ring wraps round to the newest.
        assert_eq!(turns(&mut ring, 4), [task(1), task(3), task(2), task(1)]);
    }

    #[test]
    fn three_that_joined_before_any_request() {
        let mut ring = Ring::default();
        for n in 1..=3 {
            ring.join(task(n));
        }
        let want = [task(3), task(2), task(1), task(3)];
        assert_eq!(turns(&mut ring, 4), want);
        assert_eq!(ring.order(), [task(2), task(1), task(3)]);
    }

    #[test]
    fn who_leaves_takes_the_position_one_back() {
        let mut ring = Ring::default();
        for n in 1..=3 {
            ring.join(task(n));
        }
        assert_eq!(turns(&mut ring, 2), [task(3), task(2)]);
        ring.remove(task(2));
        assert_eq!(turns(&mut ring, 2), [task(1), task(3)]);
        ring.remove(task(3));
        assert_eq!(turns(&mut ring, 1), [task(1)]);
        ring.remove(task(1));
        assert!(ring.is_empty() && ring.turn().is_none());
    }
}
