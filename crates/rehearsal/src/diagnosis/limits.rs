//! What the simulator lacks for a service. `blame` says which of those gaps could have caused a
//! failure.

use super::blame::{Checker, Failure, Gap};
use super::observation::{Observed, Status, health_check, reference};
use crate::read::data;
use crate::report::cause::Cause;
use api::ServiceSpec;
use lab::registry::ImageData;
use lab::{Lab, Usage};
use support::Rc;

/// The programs of which the lab's facts say whether an image has them.
#[rustfmt::skip]
const KNOWN_CHECKERS: [&str; 14] = [
    "curl", "wget", "nc", "ping", "bash", "false", "exit", "test", "mongo", "mongosh", "mysql",
    "mysqladmin", "pg_isready", "redis-cli",
];

fn image(lab: &Lab, spec: &ServiceSpec) -> Option<Rc<ImageData>> {
    lab.image(&reference(spec)?)
}

/// Whether the lab has a model of a service's program, and not only a page that stands for it.
pub(super) fn has_model(lab: &Lab, spec: &ServiceSpec) -> bool {
    let is_model = |image: Rc<ImageData>| image.origin.as_ref().is_none_or(|own| !own.is_stand_in);
    image(lab, spec).is_some_and(is_model)
}

/// What the lab cannot judge of the way in which a service uses its image.
pub(crate) fn unchecked(lab: &Lab, spec: &ServiceSpec, usage: &Usage) -> Vec<String> {
    let all = reference(spec).into_iter().flat_map(|image| lab.unchecked(&image, usage));
    all.map(|setting| match setting {
        api::Words::Typed(words) => words,
        api::Words::Phrase(note) => note.worded(&locale::Language::reader().wording()),
    })
    .collect()
}

/// Whether the lab knows that a service's health check would end as it does here.
pub(crate) fn knows_check(lab: &Lab, spec: &ServiceSpec) -> bool {
    unchecked(lab, spec, &Usage::from(spec))
        == unchecked(lab, spec, &Usage::from(spec).without_check())
}

pub(super) fn checker(lab: &Lab, spec: &ServiceSpec) -> Checker {
    let (Some(program), Some(image)) = (health_check(spec).program, image(lab, spec)) else {
        return Checker::None;
    };
    if lab::packages::has_program(&image.files, &program) {
        Checker::Present
    } else if KNOWN_CHECKERS.contains(&program.as_str()) {
        Checker::Missing
    } else {
        Checker::Unknown
    }
}

/// A failure as the lab alone sees it: any setting may open a port, and only a check without its
/// program is inevitable.
pub(crate) fn failure(lab: &Lab, service: &Observed, cause: Cause) -> Failure {
    let spec = &service.spec;
    let (check, checker) = (health_check(spec), checker(lab, spec));
    let asks_page = check.asked.as_ref().is_none_or(|asked| asked.path.len() > 1);
    // A script of the person's own may install the program, and `test` is the shell's.
    let may_run = !has_usual_command(lab, spec) || check.program.as_deref() == Some("test");
    let lacks_checker = checker == Checker::Missing && !may_run && !check.has_fallback;
    Failure {
        cause,
        checker,
        check_asks_page: asks_page && !service.listened.is_empty(),
        check_is_played: has_model(lab, spec) && knows_check(lab, spec),
        lacks_program: matches!(service.traces.state.exit_code, 126 | 127),
        may_open_port: true,
        is_inevitable: cause == Cause::Unhealthy && lacks_checker,
    }
}

fn has_usual_command(lab: &Lab, spec: &ServiceSpec) -> bool {
    let container = &spec.task.container;
    data::is_usual(image(lab, spec).as_deref(), &container.command, &container.args)
}

/// All that the lab lacks for the service itself, each with its name for a reader.
pub(crate) fn gaps(lab: &Lab, service: &Observed, image: &str) -> Vec<(Gap, String)> {
    let spec = &service.spec;
    let settings = unchecked(lab, spec, &Usage::from(spec));
    let mut all = Vec::from_iter(settings.into_iter().map(|name| (Gap::Setting, name)));
    all.extend(health_check(spec).program.map(|name| (Gap::CheckProgram, name)));
    // The lab knows the files of official images, and those only where it plays the server.
    let is_official = reference(spec).is_some_and(|image| image.path.starts_with("library/"));
    if !is_official || !has_model(lab, spec) {
        all.push((Gap::ImageFiles, image.to_owned()));
    }
    all.extend(service.traces.notes.iter().map(|note| (gap_of(note), image.to_owned())));
    all
}

/// Whether a real machine may have a path by itself, where the lab's machines have only a part.
pub(super) fn is_system_path(path: &str) -> bool {
    const FOLDERS: [&str; 8] =
        ["/proc", "/sys", "/dev", "/run", "/var/run", "/lib", "/usr/lib", "/var/lib/docker"];
    data::is_of_machine(path) || FOLDERS.iter().any(|folder| data::is_within(path, folder))
}

/// The driver or the server that Docker's error names, if only real machines can have it.
pub(super) fn missing_on_machines(lab: &Lab, service: &Observed) -> Option<String> {
    let Status::Fails(_, error) = &service.status else { return None };
    let task = &service.spec.task;
    let mut drivers = Vec::from_iter(task.log_driver.iter().map(|driver| driver.name.as_str()));
    drivers.extend(task.container.mounts.iter().map(|mount| mount.volume_driver.as_str()));
    drivers.retain(|driver| !matches!(*driver, "" | "local" | "json-file" | "none"));
    let is_about_driver = ["plugin", "driver"].iter().any(|word| error.contains(word));
    if let Some(driver) = drivers.first().filter(|_| is_about_driver) {
        return Some((*driver).to_owned());
    }
    let options = task.container.mounts.iter().map(|mount| &mount.volume_driver_options);
    let mut devices = options.filter_map(|options| {
        let mut words = options.get("o").into_iter().flat_map(|words| words.split(','));
        let server = words.find_map(|word| word.strip_prefix("addr="));
        let is_here = match server {
            Some(server) => lab.resolve(server).is_some(),
            None => options.get("type").is_none_or(|kind| matches!(&**kind, "none" | "tmpfs")),
        };
        let device = options.get("device").filter(|device| !is_here && error.contains(*device))?;
        Some(server.unwrap_or(device).to_owned())
    });
    devices.next()
}

pub(super) fn gap_of(note: &api::Note) -> Gap {
    if note.is_without_effect() {
        return Gap::IgnoredSetting;
    }
    // Each hosted app notes that it only checks its database.
    let instead = api::note!("note.stand-in.checks");
    let usual = note.lacks().map(|app| api::not_modelled_but(app.clone(), instead));
    if usual.as_ref() == Some(note) { Gap::Pages } else { Gap::Feature }
}
