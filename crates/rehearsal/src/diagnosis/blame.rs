//! Whether the lab may be to blame for a service's failure.
//!
//! **Invariant:** something that the lab made up or lacks excuses only a failure that it could
//! have caused. A secret cannot move a port, and a variable that nobody reads can do nothing.

use crate::read::inputs::Effect;
use crate::report::cause::Cause;

/// Something that the lab made up or lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Gap {
    Input(Effect),
    /// A variable in the image's name.
    ImageName,
    /// A variable in the limit on memory.
    MemoryLimit,
    /// A variable in the port to which requests are led.
    TargetPort,
    /// A setting that no fact about the image covers.
    Setting,
    /// The program that the health check starts.
    CheckProgram,
    /// The programs that the real image has.
    ImageFiles,
    /// The pages of an app that the lab plays only in part.
    Pages,
    /// A feature that the program asked for, and that the lab does not model.
    Feature,
    /// A setting that the lab has read, and that changes nothing here.
    IgnoredSetting,
    /// Another host that the program has turned to.
    Peer,
}

/// Whether the image has the program of the file's health check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Checker {
    /// The file has no check.
    None,
    Present,
    Missing,
    /// The lab's image lacks it, and no fact says whether the real one does.
    Unknown,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Failure {
    pub(crate) cause: Cause,
    pub(crate) checker: Checker,
    /// The server listens, and its check may ask for more than the front page.
    pub(crate) check_asks_page: bool,
    /// The lab knows that the real check would end as it does here.
    pub(crate) check_is_played: bool,
    /// The container ended with the shell's status for a program that cannot be run.
    pub(crate) lacks_program: bool,
    /// A setting may ask the program to listen where the file expects it.
    pub(crate) may_open_port: bool,
    /// No input can avoid it: the check's only program is missing, or a control experiment says so.
    pub(crate) is_inevitable: bool,
}

pub(crate) fn could_cause(gap: Gap, failure: &Failure) -> bool {
    let Failure { cause, checker, .. } = *failure;
    let serves_badly = matches!(cause, Cause::Unhealthy | Cause::Errs);
    let program_fails =
        serves_badly || matches!(cause, Cause::Rejected | Cause::Crashes | Cause::Ends);
    match gap {
        Gap::Input(_) | Gap::IgnoredSetting | Gap::Peer if failure.is_inevitable => false,
        Gap::Input(Effect::Credential) => false,
        // The lab may have made up a folder where the real machine has a file.
        Gap::Input(Effect::Content) if cause == Cause::Rejected => true,
        Gap::Input(Effect::Content) => {
            serves_badly && matches!(checker, Checker::None | Checker::Present)
        }
        Gap::IgnoredSetting if cause.is_wrong_port() => failure.may_open_port,
        Gap::Input(Effect::Word) | Gap::IgnoredSetting | Gap::Peer => program_fails,
        Gap::Input(Effect::Anything) | Gap::Feature => program_fails || cause.is_wrong_port(),
        Gap::ImageName => program_fails || cause == Cause::MissingImage,
        Gap::MemoryLimit => cause == Cause::OutOfMemory,
        Gap::Setting if serves_badly => !failure.check_is_played,
        Gap::Setting | Gap::TargetPort => cause.is_wrong_port(),
        Gap::CheckProgram => cause == Cause::Unhealthy && checker == Checker::Unknown,
        Gap::ImageFiles => program_fails && failure.lacks_program,
        Gap::Pages => {
            cause == Cause::Unhealthy && checker == Checker::Present && failure.check_asks_page
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plain(cause: Cause) -> Failure {
        Failure {
            cause,
            checker: Checker::Present,
            check_asks_page: false,
            check_is_played: true,
            lacks_program: false,
            may_open_port: false,
            is_inevitable: false,
        }
    }

    #[test]
    fn each_gap_excuses_one_failure_and_not_a_like_one() {
        let crash = plain(Cause::Crashes);
        let sick = plain(Cause::Unhealthy);
        let deaf = plain(Cause::WrongPort);
        let no_tool = Failure { checker: Checker::Missing, ..sick };
        for (gap, excused, blamed) in [
            (Gap::Input(Effect::Content), sick, no_tool),
            (Gap::Input(Effect::Content), plain(Cause::Rejected), crash),
            (Gap::Input(Effect::Word), crash, deaf),
            (Gap::Input(Effect::Anything), deaf, plain(Cause::Unplaced)),
            (Gap::ImageName, plain(Cause::MissingImage), deaf),
            (Gap::MemoryLimit, plain(Cause::OutOfMemory), crash),
            (Gap::TargetPort, deaf, crash),
            (Gap::Input(Effect::Anything), crash, Failure { is_inevitable: true, ..crash }),
            (Gap::Setting, Failure { check_is_played: false, ..sick }, sick),
            (Gap::Setting, deaf, crash),
            (Gap::CheckProgram, Failure { checker: Checker::Unknown, ..sick }, no_tool),
            (Gap::ImageFiles, Failure { lacks_program: true, ..crash }, crash),
            (Gap::Pages, Failure { check_asks_page: true, ..sick }, sick),
            (Gap::Feature, crash, plain(Cause::OldApi)),
            (Gap::IgnoredSetting, crash, Failure { is_inevitable: true, ..crash }),
            (Gap::IgnoredSetting, Failure { may_open_port: true, ..deaf }, deaf),
            (Gap::Peer, crash, plain(Cause::Unreached)),
        ] {
            assert!(could_cause(gap, &excused), "{gap:?}: {excused:?}");
            assert!(!could_cause(gap, &blamed), "{gap:?}: {blamed:?}");
            assert!(!could_cause(Gap::Input(Effect::Credential), &excused));
        }
    }
}
