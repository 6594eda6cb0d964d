//! Whether data are left behind, split between machines, or opened by two servers.

use super::Ruling;
use crate::read::data::Reach;
use crate::report::cause::Cause;
use crate::report::{Code, Level};
use lab::Writers;

/// One mount of a task that another has replaced.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Replacement {
    pub(crate) reach: Reach,
    /// The image's row or the person says that it holds data.
    pub(crate) holds_data: bool,
    pub(crate) is_usually_kept: bool,
    /// The lab saw the old task write there.
    pub(crate) was_written: bool,
    /// The server files its data under its host name, and the new task has another.
    pub(crate) is_renamed: bool,
    pub(crate) has_moved: bool,
    pub(crate) is_bound_file: bool,
    /// The real server failed here, and what the lab lacks may send its data to a volume it has.
    pub(crate) may_lie_elsewhere: bool,
}

pub(crate) fn left_behind(mount: &Replacement) -> Option<Ruling> {
    if mount.reach == Reach::Container {
        return lost_with_container(mount);
    }
    if mount.holds_data && mount.is_renamed {
        return Some(Cause::Renamed.into());
    }
    if mount.reach == Reach::AllMachines || !mount.has_moved {
        return None;
    }
    if mount.holds_data {
        return Some(Cause::Moves.into());
    }
    // A single file is mostly a setting, so nothing says that data are left behind.
    if mount.is_bound_file {
        return Some(Cause::UnknownMoves.with_code(Code::NotTested));
    }
    Some(Cause::UnknownMoves.into())
}

fn lost_with_container(mount: &Replacement) -> Option<Ruling> {
    if !mount.holds_data {
        return mount.is_usually_kept.then(|| Cause::UnknownLoss.into());
    }
    if mount.may_lie_elsewhere {
        return Some(Cause::UnknownLoss.into());
    }
    // Report `data-left-behind` only if the lab saw a write to this folder.
    let code = if mount.was_written { Code::DataLeftBehind } else { Code::NoVolume };
    Some(Cause::Unmounted.with_code(code))
}

/// One mount, with all the tasks that use it before any fault.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Sharing {
    pub(crate) writers: Option<Writers>,
    /// Two tasks have the very same files.
    pub(crate) has_rival: bool,
    /// It is local, and its tasks run on several machines.
    pub(crate) is_spread: bool,
    /// A template gives each task files of its own, on purpose.
    pub(crate) is_templated: bool,
    /// The servers form a cluster, which also gives each its own files on purpose.
    pub(crate) is_clustered: bool,
    /// It is a path of the machines, and no volume.
    pub(crate) is_bound: bool,
    /// It is named like a folder of logs.
    pub(crate) is_for_logs: bool,
    /// Each task watches its own machine, and no requests reach the tasks in turn.
    pub(crate) is_of_agent: bool,
    /// The lab plays the program, and knows of no data there.
    pub(crate) is_modelled: bool,
}

pub(crate) fn shared(mount: &Sharing) -> Option<Ruling> {
    if mount.writers == Some(Writers::One) && mount.has_rival {
        return Some(Cause::SharesFiles.into());
    }
    if !mount.is_spread || mount.is_templated || mount.is_clustered {
        return None;
    }
    if mount.writers.is_some() {
        return Some(Cause::Splits.into());
    }
    if mount.is_for_logs || mount.is_of_agent {
        return Some(Cause::Splits.at_level(Level::Unknown));
    }
    // A volume starts empty, so it is there to be written. A folder may only be read.
    let may_be_unwritten = mount.is_bound || mount.is_modelled;
    Some(Cause::Splits.at_level(if may_be_unwritten { Level::Unknown } else { Level::Serious }))
}

/// A local mount that a task only reads, on a machine where nobody writes it.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Reading {
    /// Another service writes it elsewhere.
    pub(crate) has_writer: bool,
    /// The reader also has a task beside each task that writes.
    pub(crate) meets_every_writer: bool,
    /// The reader is a server, so any of its tasks may be asked for the files.
    pub(crate) is_asked: bool,
    /// It is a path of the machines, which the person may fill on each.
    pub(crate) is_bound: bool,
}

pub(crate) fn read_elsewhere(mount: &Reading) -> Option<Ruling> {
    // A collector of logs or backups misses nothing on a machine that has nothing.
    if !mount.has_writer || mount.meets_every_writer && !mount.is_asked {
        return None;
    }
    Some(Cause::Splits.at_level(if mount.is_bound { Level::Unknown } else { Level::Serious }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use Cause::*;

    #[test]
    fn a_new_task_finds_only_the_data_within_its_reach() {
        let moved = Replacement {
            reach: Reach::Machine,
            holds_data: true,
            is_usually_kept: false,
            was_written: false,
            is_renamed: false,
            has_moved: true,
            is_bound_file: false,
            may_lie_elsewhere: false,
        };
        let unknown = Replacement { holds_data: false, ..moved };
        let bare = Replacement { reach: Reach::Container, ..moved };
        for (seen, wanted) in [
            (moved, Some(Moves.into())),
            (Replacement { has_moved: false, ..moved }, None),
            (Replacement { reach: Reach::AllMachines, ..moved }, None),
            (Replacement { has_moved: false, is_renamed: true, ..moved }, Some(Renamed.into())),
            (unknown, Some(UnknownMoves.into())),
            (Replacement { is_bound_file: true, ..unknown }, Some(UnknownMoves.in_doubt())),
            (bare, Some(Unmounted.into())),
            (Replacement { may_lie_elsewhere: true, ..bare }, Some(UnknownLoss.into())),
            (
                Replacement { was_written: true, ..bare },
                Some(Unmounted.with_code(Code::DataLeftBehind)),
            ),
            (Replacement { holds_data: false, ..bare }, None),
            (
                Replacement { holds_data: false, is_usually_kept: true, ..bare },
                Some(UnknownLoss.into()),
            ),
        ] {
            assert_eq!(left_behind(&seen), wanted, "{seen:?}");
        }
    }

    #[test]
    fn a_reader_must_be_where_its_writer_is() {
        let apart = Reading { has_writer: true, ..Reading::default() };
        let collector = Reading { meets_every_writer: true, ..apart };
        for (seen, wanted) in [
            (apart, Some(Splits.into())),
            (Reading { has_writer: false, ..apart }, None),
            (Reading { is_bound: true, ..apart }, Some(Splits.at_level(Level::Unknown))),
            (collector, None),
            (Reading { is_asked: true, ..collector }, Some(Splits.into())),
        ] {
            assert_eq!(read_elsewhere(&seen), wanted, "{seen:?}");
        }
    }

    #[test]
    fn replicas_must_neither_share_a_database_nor_split_their_files() {
        let database = Sharing { writers: Some(Writers::One), ..Sharing::default() };
        let unknown = Sharing { is_spread: true, ..Sharing::default() };
        let uploads = Sharing { writers: Some(Writers::Many), ..database };
        for (seen, wanted) in [
            (database, None),
            (unknown, Some(Splits.into())),
            (Sharing { is_spread: false, ..unknown }, None),
            (Sharing { is_of_agent: true, ..unknown }, Some(Splits.at_level(Level::Unknown))),
            (Sharing { is_for_logs: true, ..unknown }, Some(Splits.at_level(Level::Unknown))),
            (Sharing { is_spread: true, is_for_logs: true, ..uploads }, Some(Splits.into())),
            (Sharing { is_bound: true, ..unknown }, Some(Splits.at_level(Level::Unknown))),
            (Sharing { is_modelled: true, ..unknown }, Some(Splits.at_level(Level::Unknown))),
            (Sharing { has_rival: true, ..database }, Some(SharesFiles.into())),
            (Sharing { is_spread: true, is_clustered: true, ..database }, None),
            (Sharing { has_rival: true, ..uploads }, None),
            (Sharing { is_spread: true, ..uploads }, Some(Splits.into())),
            (Sharing { is_spread: true, is_templated: true, ..database }, None),
        ] {
            assert_eq!(shared(&seen), wanted, "{seen:?}");
        }
    }
}
