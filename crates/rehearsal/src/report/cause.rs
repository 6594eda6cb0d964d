//! Why a finding came about, and what follows from that: its code, its level and its line.

use crate::report::{Code, Level};
use locale::{Text, text};
use serde::Serialize;

/// The cause of a finding. Within a level, the order is that of the report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    Unmounted,
    Moves,
    Renamed,
    Splits,
    SharesFiles,
    Overlaps,
    RollbackOverlaps,
    IgnoredAddress,
    OpenDatabase,
    Unplaced,
    NoAddress,
    MissingImage,
    OldApi,
    Rejected,
    OutOfMemory,
    WrongCheckPort,
    Unhealthy,
    Unreached,
    Crashes,
    Ends,
    OnWorker,
    WrongPort,
    WrongPortLabel,
    LabelsOutside,
    NotRouted,
    WrongNetwork,
    Errs,
    NoRestart,
    CleanExit,
    Attempts,
    PortMoves,
    NoReturn,
    NoRoom,
    Halts,
    Unguarded,
    Gap,
    LateHalt,
    Unwatched,
    LongDelay,
    OneNode,
    MistypedImage,
    LocalRegistry,
    InventedValue,
    UnreadFile,
    UnknownMoves,
    UnknownLoss,
    UnknownWriters,
    UnknownExit,
    UnknownStart,
    UnknownCheck,
    OneServer,
    Pause,
    UsualPause,
    Tied,
    OneTask,
    OnlyTask,
    Burst,
    OneManager,
    /// A stand-in ran in place of the service.
    Replaced,
    /// No fault was tried on the service.
    LeftOut,
    /// A trial had no end in time.
    CutShort,
    /// The file still has a comment that a fix has added.
    Reminder,
    /// Something else was made up or not measured.
    Remark,
}

/// Nested keys below a service.
pub(crate) type Keys = &'static [&'static str];

pub(crate) const VOLUMES: Keys = &["volumes"];
pub(crate) const CHECK: Keys = &["healthcheck", "test"];
pub(crate) const LABELS: Keys = &["deploy", "labels"];
pub(crate) const REPLICAS: Keys = &["deploy", "replicas"];
pub(crate) const CONSTRAINTS: Keys = &["deploy", "placement", "constraints"];
pub(crate) const ORDER: Keys = &["deploy", "update_config", "order"];
pub(crate) const ROLLBACK_ORDER: Keys = &["deploy", "rollback_config", "order"];
pub(crate) const CONDITION: Keys = &["deploy", "restart_policy", "condition"];
pub(crate) const ATTEMPTS: Keys = &["deploy", "restart_policy", "max_attempts"];
pub(crate) const DELAY: Keys = &["deploy", "restart_policy", "delay"];
const UPDATE: Keys = &["deploy", "update_config"];
pub(crate) const MEMORY: Keys = &["deploy", "resources", "limits", "memory"];

impl Cause {
    /// The usual code and level of its findings, and the keys that they point at.
    pub(crate) const fn row(self) -> (Code, Level, Keys) {
        match self {
            Self::Unmounted => (Code::NoVolume, Level::Serious, VOLUMES),
            Self::Moves => (Code::DataLeftBehind, Level::Serious, CONSTRAINTS),
            Self::Renamed => (Code::DataLeftBehind, Level::Serious, &["hostname"]),
            Self::Splits => (Code::SplitData, Level::Serious, REPLICAS),
            Self::SharesFiles => (Code::TwoWriters, Level::Serious, REPLICAS),
            Self::Overlaps => (Code::TwoWriters, Level::Serious, ORDER),
            Self::RollbackOverlaps => (Code::TwoWriters, Level::Serious, ROLLBACK_ORDER),
            Self::IgnoredAddress | Self::OpenDatabase => {
                (Code::ExposedPort, Level::Serious, &["ports"])
            }
            Self::Unplaced => (Code::NeverStarts, Level::Serious, CONSTRAINTS),
            Self::MissingImage | Self::OldApi => (Code::NeverStarts, Level::Serious, &["image"]),
            Self::Rejected | Self::Crashes => (Code::NeverStarts, Level::Serious, &[]),
            Self::OutOfMemory => (Code::NeverStarts, Level::Serious, MEMORY),
            Self::WrongCheckPort | Self::Unhealthy => (Code::NeverStarts, Level::Serious, CHECK),
            Self::Unreached | Self::NoAddress => (Code::NeverStarts, Level::Serious, &["networks"]),
            Self::Ends => (Code::NeverStarts, Level::Serious, &["command"]),
            Self::OnWorker => (Code::NeedsManager, Level::Serious, CONSTRAINTS),
            Self::WrongPort => (Code::NoAnswer, Level::Serious, &["ports"]),
            Self::WrongPortLabel | Self::NotRouted => (Code::NoAnswer, Level::Serious, LABELS),
            Self::LabelsOutside => (Code::NoAnswer, Level::Serious, &["labels"]),
            Self::WrongNetwork => (Code::NoAnswer, Level::Serious, &["networks"]),
            Self::Errs => (Code::NoAnswer, Level::Serious, &["environment"]),
            Self::NoRestart => (Code::NotRestarted, Level::Serious, CONDITION),
            Self::CleanExit => (Code::StaysStopped, Level::Serious, CONDITION),
            Self::Attempts => (Code::GivesUp, Level::Serious, ATTEMPTS),
            Self::PortMoves => (Code::StaysDown, Level::Serious, &["ports"]),
            Self::NoReturn => (Code::StaysDown, Level::Serious, &[]),
            Self::NoRoom => (Code::UpdateStuck, Level::Serious, ORDER),
            Self::Halts => (Code::UpdateStuck, Level::Serious, UPDATE),
            Self::Unguarded => (Code::BadRelease, Level::Serious, UPDATE),
            Self::Gap => (Code::UpdateDropsRequests, Level::Interruption, ORDER),
            Self::LateHalt => (Code::BadRelease, Level::Interruption, UPDATE),
            Self::Unwatched => (Code::BadRelease, Level::Interruption, CHECK),
            Self::LongDelay => (Code::StaysDown, Level::Interruption, DELAY),
            Self::OneNode => (Code::CannotMove, Level::Interruption, CONSTRAINTS),
            Self::MistypedImage | Self::LocalRegistry => {
                (Code::NotTested, Level::Unknown, &["image"])
            }
            Self::InventedValue | Self::UnreadFile => (Code::NotTested, Level::Unknown, &[]),
            Self::UnknownLoss => (Code::NoVolume, Level::Unknown, VOLUMES),
            Self::UnknownExit => (Code::StaysStopped, Level::Unknown, CONDITION),
            Self::UnknownMoves => (Code::DataLeftBehind, Level::Unknown, VOLUMES),
            Self::UnknownWriters => (Code::NotTested, Level::Unknown, VOLUMES),
            Self::UnknownStart | Self::UnknownCheck => (Code::NotTested, Level::Unknown, CHECK),
            Self::OneServer => (Code::OneServer, Level::TradeOff, &[]),
            Self::Pause | Self::UsualPause => (Code::UpdateDropsRequests, Level::TradeOff, ORDER),
            Self::Tied => (Code::CannotMove, Level::TradeOff, CONSTRAINTS),
            Self::OneTask => (Code::SingleCopy, Level::TradeOff, REPLICAS),
            Self::OnlyTask => (Code::BadRelease, Level::TradeOff, UPDATE),
            Self::Burst => (Code::GivesUp, Level::TradeOff, ATTEMPTS),
            Self::OneManager => (Code::OneManager, Level::TradeOff, &[]),
            Self::Replaced | Self::LeftOut | Self::CutShort | Self::Reminder | Self::Remark => {
                (Code::NotTested, Level::Untested, &[])
            }
        }
    }

    /// Whether the file expects the program at a port on which it does not listen.
    pub(crate) const fn is_wrong_port(self) -> bool {
        matches!(self, Self::WrongCheckPort | Self::WrongPort | Self::WrongPortLabel)
    }

    /// Whether a missing database or upstream can show as this cause.
    pub(crate) const fn may_follow_from_peer(self) -> bool {
        matches!(self, Self::Crashes | Self::Unhealthy | Self::Errs)
    }

    /// What a person needs to understand it. It advises nothing that could destroy data.
    #[must_use]
    pub fn explanation(self) -> Option<&'static str> {
        let words: Text = match self {
            Self::Unmounted | Self::UnknownLoss => text!("rehearse.why.unmounted"),
            Self::Moves => text!("rehearse.why.moves"),
            Self::Renamed => text!("rehearse.why.renamed"),
            Self::Splits => text!("rehearse.why.splits"),
            Self::SharesFiles => text!("rehearse.why.shares-files"),
            Self::Overlaps | Self::RollbackOverlaps => text!("rehearse.why.overlaps"),
            Self::IgnoredAddress => text!("rehearse.why.ignored-address"),
            Self::OpenDatabase => text!("rehearse.why.open-database"),
            Self::Unplaced => text!("rehearse.why.unplaced"),
            Self::NoAddress => text!("rehearse.why.no-address"),
            Self::MissingImage => text!("rehearse.why.missing-image"),
            Self::OldApi => text!("rehearse.why.old-api"),
            Self::Rejected => text!("rehearse.why.rejected"),
            Self::OutOfMemory => text!("rehearse.why.out-of-memory"),
            Self::WrongCheckPort => text!("rehearse.why.wrong-check-port"),
            Self::Unhealthy => text!("rehearse.why.unhealthy"),
            Self::Unreached => text!("rehearse.why.unreached"),
            Self::Crashes => text!("rehearse.why.crashes"),
            Self::Ends => text!("rehearse.why.ends"),
            Self::OnWorker => text!("rehearse.why.on-worker"),
            Self::WrongPort => text!("rehearse.why.wrong-port"),
            Self::WrongPortLabel => text!("rehearse.why.wrong-port-label"),
            Self::LabelsOutside => text!("rehearse.why.labels-outside"),
            Self::NotRouted => text!("rehearse.why.not-routed"),
            Self::WrongNetwork => text!("rehearse.why.wrong-network"),
            Self::Errs => text!("rehearse.why.errs"),
            Self::NoRestart => text!("rehearse.why.no-restart"),
            Self::CleanExit => text!("rehearse.why.clean-exit"),
            Self::Attempts => text!("rehearse.why.attempts"),
            Self::PortMoves => text!("rehearse.why.port-moves"),
            Self::NoReturn => text!("rehearse.why.no-return"),
            Self::NoRoom => text!("rehearse.why.no-room"),
            Self::Halts => text!("rehearse.why.halts"),
            Self::Unguarded => text!("rehearse.why.unguarded"),
            Self::Gap => text!("rehearse.why.gap"),
            Self::LateHalt => text!("rehearse.why.late-halt"),
            Self::Unwatched => text!("rehearse.why.unwatched"),
            Self::LongDelay => text!("rehearse.why.long-delay"),
            Self::OneNode => text!("rehearse.why.one-node"),
            Self::UnknownExit => text!("rehearse.why.unknown-exit"),
            Self::UnknownStart => text!("rehearse.why.unknown-start"),
            Self::UnknownMoves => text!("rehearse.why.unknown-moves"),
            Self::UnknownWriters => text!("rehearse.why.unknown-writers"),
            Self::UnknownCheck => text!("rehearse.why.unknown-check"),
            Self::OneServer => text!("rehearse.why.one-server"),
            Self::Pause => text!("rehearse.why.pause"),
            Self::UsualPause => text!("rehearse.why.usual-pause"),
            Self::Tied => text!("rehearse.why.tied"),
            Self::OneTask => text!("rehearse.why.one-task"),
            Self::OnlyTask => text!("rehearse.why.only-task"),
            Self::Burst => text!("rehearse.why.burst"),
            Self::OneManager => text!("rehearse.why.one-manager"),
            Self::MistypedImage
            | Self::LocalRegistry
            | Self::InventedValue
            | Self::UnreadFile
            | Self::Replaced
            | Self::LeftOut
            | Self::CutShort
            | Self::Reminder
            | Self::Remark => return None,
        };
        Some(words.read())
    }
}
