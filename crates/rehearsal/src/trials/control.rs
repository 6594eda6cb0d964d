//! Control experiments for a service that crashes. Each changes one thing on a copy of the lab, to
//! tell a mistake in the file from the effect of something that was made up.

use super::baseline::{self, Baseline, Service};
use super::proxy;
use crate::diagnosis::observation::Status;
use crate::read::data::seems_file;
use crate::read::file::pairs;
use crate::read::setup::Setup;
use crate::report::cause::Cause;
use compose::value::{flag, maps, text};
use terminal::sh::quote;

/// Whether the service would crash whatever its made-up inputs held.
pub(crate) fn crashes_regardless(setup: &Setup, baseline: &Baseline, service: &Service) -> bool {
    has_nowhere_to_write(setup, baseline, service) || refuses_own_option(setup, baseline, service)
}

/// Whether `read_only` stops the program, and no setting could send its writes elsewhere.
fn has_nowhere_to_write(setup: &Setup, baseline: &Baseline, service: &Service) -> bool {
    let own = &setup.services[service.at];
    let has_writable_folder = maps(&own.body, "volumes")
        .any(|mount| !flag(mount, "read_only") && !seems_file(own, text(mount, "target")));
    if !service.spec.task.container.read_only || has_writable_folder {
        return false;
    }
    // Dropped capabilities often go with `read_only`, and would stop the program next.
    crashes_with("--read-only=false --cap-drop RESET", setup, baseline, service) == Some(false)
}

/// Whether a Traefik also crashes without each option that has a made-up value. It needs no option
/// in order to start, so one that is left must be wrong.
fn refuses_own_option(setup: &Setup, baseline: &Baseline, service: &Service) -> bool {
    let own = &setup.services[service.at];
    let container = &service.spec.task.container;
    let has_only_options =
        container.command.is_empty() && container.args.iter().all(|word| word.starts_with("--"));
    if proxy::version(own).is_none()
        || !has_only_options
        || !setup.made_up_at(own, "/user").is_empty()
    {
        return false;
    }
    let names = setup.made_up_at(own, "/command");
    let values: Vec<_> = names.iter().filter_map(|name| setup.variables.get(name)).collect();
    let sure =
        container.args.iter().filter(|word| !values.iter().any(|value| word.contains(*value)));
    let args = Vec::from_iter(sure.map(|word| quote(word))).join(" ");
    let mut change = format!("--args {}", quote(&args));
    for (name, value) in own.written("/environment").flat_map(pairs) {
        if setup.is_made_up(name) || !setup.made_up_in(value).is_empty() {
            change.extend([" --env-rm ", &quote(name)]);
        }
    }
    crashes_with(&change, setup, baseline, service) == Some(true)
}

/// Whether a service crashes after an update with these flags; `None` if Docker refuses them.
fn crashes_with(
    flags: &str,
    setup: &Setup,
    baseline: &Baseline,
    service: &Service,
) -> Option<bool> {
    let mut testbed = baseline.testbed.clone();
    let at_once = "--update-parallelism 0 --update-order stop-first";
    let no_rollback = "--update-failure-action continue";
    let name = &service.full_name;
    testbed
        .run(&format!("docker service update -d {at_once} {no_rollback} {flags} {name}"))
        .ok()?;
    let after = baseline::watch(setup, testbed).ok()?;
    Some(matches!(after.services[service.at].status, Status::Fails(Cause::Crashes, _)))
}
