//! How sure the lab is of a failure that it has seen before any fault.

use super::Ruling;
use crate::report::cause::Cause;
use crate::report::{Code, Level};

/// What the lab has guessed around a service that fails.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Guesses {
    /// The proxy is the lab's own.
    pub(crate) proxy: bool,
    /// A made-up variable stands in a label or an option that steers the proxy.
    pub(crate) routing: bool,
    /// The router's rule has conditions that the lab's request may not meet.
    pub(crate) request: bool,
    /// The lab chose the nodes that the constraints ask for.
    pub(crate) placement: bool,
    /// The labels name things that only the person's proxy has.
    pub(crate) names_other_provider: bool,
    pub(crate) has_one_machine: bool,
}

/// The ruling on a service that fails before any fault. `runs` says that its tasks stay up.
pub(crate) fn failure(cause: Cause, runs: bool, guesses: &Guesses) -> Ruling {
    if may_be_routed_otherwise(cause, guesses) {
        return cause.in_doubt();
    }
    if cause == Cause::Unplaced && guesses.placement {
        return cause.at_level(Level::Unknown);
    }
    if runs { cause.with_code(Code::NoAnswer) } else { cause.into() }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "no other cause lies with the proxy")]
const fn may_be_routed_otherwise(cause: Cause, guesses: &Guesses) -> bool {
    let lacks_provider = guesses.proxy && guesses.names_other_provider;
    match cause {
        // On one machine, a Traefik may read the labels of containers.
        Cause::LabelsOutside => guesses.proxy && guesses.has_one_machine,
        Cause::WrongNetwork => guesses.proxy || guesses.routing,
        Cause::NotRouted => guesses.routing || guesses.request || lacks_provider,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use Cause::*;

    #[test]
    fn a_guess_makes_a_question_of_the_failures_that_it_bears_on() {
        let none = Guesses::default();
        let proxy = Guesses { proxy: true, ..none };
        for (seen, wanted) in [
            (none, WrongNetwork.into()),
            (proxy, WrongNetwork.in_doubt()),
            (proxy, NotRouted.into()),
            (Guesses { names_other_provider: true, ..proxy }, NotRouted.in_doubt()),
            (Guesses { request: true, ..none }, NotRouted.in_doubt()),
            (Guesses { routing: true, ..none }, NotRouted.in_doubt()),
            (proxy, LabelsOutside.into()),
            (Guesses { has_one_machine: true, ..proxy }, LabelsOutside.in_doubt()),
            (proxy, Unplaced.into()),
            (Guesses { placement: true, ..none }, Unplaced.at_level(Level::Unknown)),
        ] {
            assert_eq!(failure(wanted.cause, false, &seen), wanted, "{seen:?}");
        }
    }
}
