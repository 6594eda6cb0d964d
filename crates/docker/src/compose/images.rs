//! The images of services: `build`, `pull`, `push`, and those that `up` finds missing.
//!
//! **Left out:** `docker-compose run` builds without the client, so it does not tell the size of
//! the context.

use super::work::Job;
use super::{Run, bare, docker, owned};
use crate::keys;
use crate::pull::Pull;
use crate::script::{Cx, Flow, Stop, exit, fail};
use crate::sub::Sub;
use api::{Request, Response};
use compose::absolute;
use compose::project::Program::{Plugin, Standalone};
use compose::project::form::is_address;
use compose::project::model::Service;
use compose::value::{flag, sub, text, word, words};

/// The plugin's statuses for a build and a pull that failed.
const BUILD_FAILED: i32 = 17;
const PULL_FAILED: i32 = 18;

/// An image's name with its tag, or with `:` and `usual` if it has none.
fn tagged(image: &str, usual: &str) -> String {
    let has_tag = image.rsplit('/').next().is_some_and(|last| last.contains(':'));
    if has_tag { image.to_owned() } else { format!("{image}:{usual}") }
}

impl Run<'_> {
    pub(super) fn image(&self, service: &Service) -> String {
        match text(&service.spec, "image") {
            "" => self.joined(&[&service.name]),
            image => image.to_owned(),
        }
    }

    /// The ids of the services' images, where the machine has them.
    pub(super) fn image_ids(
        &self,
        cx: &mut Cx<'_>,
        services: &[&Service],
    ) -> Flow<Vec<Option<String>>> {
        let inspect = |service: &&Service| Request::ImageInspect { image: self.image(service) };
        let id = |answer| match answer {
            Ok(Response::Image(image)) => Ok(Some(image.summary.id.to_string())),
            Err(error) if !api::ApiError::is_not_found(&error) => {
                fail(crate::script::error_text(&error))
            }
            _ => Ok(None),
        };
        cx.ask_all(services.iter().map(inspect).collect())?.into_iter().map(id).collect()
    }

    /// Pulls and builds what is missing, and what `--pull` and `--build` ask for.
    pub(super) fn ensure_images(&self, cx: &mut Cx<'_>, services: &[&Service]) -> Flow {
        let (flags, program) = (self.flags, self.voice.program);
        let policy = |service: &Service| match program {
            Standalone => String::new(),
            Plugin => flags.get("pull").unwrap_or(text(&service.spec, "pull_policy")).to_owned(),
        };
        if program == Plugin {
            let ids = self.image_ids(cx, services)?;
            let wanted =
                services.iter().zip(ids).filter(|(service, id)| match policy(service).as_str() {
                    "never" | "build" => false,
                    policy => policy == "always" || (id.is_none() && !service.builds()),
                });
            let wanted: Vec<&Service> = wanted.map(|(service, _)| *service).collect();
            self.pull_together(cx, &wanted, flags.bool("quiet-pull"))?;
        }
        for service in services.iter().filter(|service| program == Standalone || service.builds()) {
            let name = &service.name;
            if service.builds() && (flags.bool("build") || policy(service) == "build") {
                self.build_one(cx, service)?;
            } else if self.image_ids(cx, &[service])?.iter().all(Option::is_some) {
            } else if !service.builds() {
                self.pull_missing(cx, service)?;
            } else if !flags.bool("no-build") {
                self.build_one(cx, service)?;
                if program == Standalone {
                    self.voice.warn(cx, &format!(
                        "Image for service {name} was built because it did not already exist. To \
                         rebuild this image you must use `docker-compose build` or \
                         `docker-compose up --build`."
                    ));
                }
            } else if program == Standalone {
                return fail(format!(
                    "Service '{name}' needs to be built, but --no-build was passed."
                ));
            }
        }
        Ok(())
    }

    /// `docker-compose up` takes a name that no registry has for an image that was removed.
    fn pull_missing(&self, cx: &mut Cx<'_>, service: &Service) -> Flow {
        let quiet = self.flags.bool("quiet-pull");
        match self.pull_one(cx, service, quiet) {
            Err(Stop::Fail { text, .. })
                if self.command == "up" && text.contains("does not exist") =>
            {
                let told = "The image for the service you're trying to recreate has been removed. \
                            If you continue, volume data could be lost. Consider backing up your \
                            data before continuing.\n";
                cx.err_line(self.voice.logged("ERROR", told));
                cx.out("Continue with the new image? [yN]");
                if super::life::agreed(cx)? {
                    self.pull_one(cx, service, quiet)
                } else {
                    fail(text)
                }
            }
            flow => flow,
        }
    }

    fn pull_one(&self, cx: &mut Cx<'_>, service: &Service, quiet: bool) -> Flow {
        let image = self.image(service);
        if !quiet {
            cx.err_line(format!("Pulling {} ({})...", service.name, tagged(&image, "")));
        }
        let pull = Pull::new(&tagged(image.trim_end_matches(':'), "latest"), false, quiet, false);
        let (code, text) = cx.end_of(|| Sub::Pull(Box::new(pull)))?;
        if code == 0 { Ok(()) } else { fail(text) }
    }

    fn pull_together(&self, cx: &mut Cx<'_>, services: &[&Service], quiet: bool) -> Flow {
        let program = self.voice.program;
        let mut work = self.work(if self.command == "pull" { "Pulling" } else { "Running" });
        work.upfront = true;
        let mut pulled: Vec<(String, &str)> = Vec::new();
        for service in services {
            let mut job = self.job(["Pulling", "Pulling", "Pulled"], "", &service.name, Vec::new());
            let image = tagged(&self.image(service), "latest");
            let skipped = match pulled.iter().find(|(other, _)| *other == image) {
                _ if !service.spec.contains_key("image") => "No image to be pulled".to_owned(),
                _ if service.builds() && self.flags.bool("ignore-buildable") => {
                    "Image can be built".to_owned()
                }
                Some((_, by)) if program == Plugin => {
                    format!("Image is already being pulled by {by}")
                }
                _ => String::new(),
            };
            if skipped.is_empty() {
                job.pull = Some(Pull::new(&image, false, true, false));
                pulled.push((image, &service.name));
            } else if program == Plugin {
                job.done = format!("Skipped - {skipped}");
            }
            job.soft = service.builds() || self.flags.bool("ignore-pull-failures");
            work.stage(&service.name, Vec::new(), vec![job]);
        }
        if quiet {
            work.hush();
        }
        let (_, mut errors) = self.attempt(cx, work)?;
        errors.truncate(self.voice.pick(errors.len(), 1));
        if !errors.is_empty() {
            return exit(self.voice.pick(1, PULL_FAILED), errors.join("\n"));
        }
        let mut built: Vec<&Service> = services.to_vec();
        built.retain(|service| {
            program == Standalone && service.builds() && service.spec.contains_key("image")
        });
        let missing = built.iter().zip(self.image_ids(cx, &built)?).filter(|(_, id)| id.is_none());
        let missing: String = missing.flat_map(|(service, _)| [" ", &service.name]).collect();
        if !missing.is_empty() {
            self.voice.warn(cx, &format!(
                "Some service image(s) must be built from source by running:\n    docker-compose \
                 build{missing}"
            ));
        }
        Ok(())
    }

    pub(super) fn pull(&self, cx: &mut Cx<'_>) -> Flow {
        let services = self.chosen(&self.flags.args, self.flags.bool("include-deps"))?;
        let quiet = self.flags.bool("quiet");
        if self.voice.is(Plugin) || !self.flags.bool("no-parallel") {
            return self.pull_together(cx, &services, quiet);
        }
        for service in services.iter().filter(|service| service.spec.contains_key("image")) {
            let pulled = self.pull_one(cx, service, quiet);
            self.excuse(cx, pulled, "ignore-pull-failures")?;
        }
        Ok(())
    }

    /// Tells a failure and goes on, if a flag says so.
    fn excuse(&self, cx: &mut Cx<'_>, flow: Flow, flag: &str) -> Flow {
        match flow {
            Err(Stop::Fail { text, .. }) if self.flags.bool(flag) => {
                cx.err_line(self.voice.logged("ERROR", bare(&text)));
                Ok(())
            }
            flow => flow,
        }
    }

    pub(super) fn build(&self, cx: &mut Cx<'_>) -> Flow {
        let services = self.chosen(&self.flags.args, false)?;
        let told = self.voice.is(Standalone) && !self.flags.bool("quiet");
        for service in services.iter().filter(|service| told && !service.builds()) {
            cx.err_line(format!("{} uses an image, skipping", service.name));
        }
        for service in services.iter().filter(|service| service.builds()) {
            self.build_one(cx, service)?;
        }
        if self.flags.bool("push") { self.push(cx) } else { Ok(()) }
    }

    fn build_one(&self, cx: &mut Cx<'_>, service: &Service) -> Flow {
        let Some(build) = sub(&service.spec, "build") else { return Ok(()) };
        cx.no_effect(|| keys::without_effect(keys::BUILD, &service.spec));
        let (flags, context) = (self.flags, text(build, "context"));
        let mut line = owned(&["build", "--tag", &self.image(service)]);
        let mut add = |flag: &str, value: &str| line.push(format!("--{flag}={value}"));
        for (key, flag) in [("args", "build-arg"), ("labels", "label")] {
            let given = sub(build, key).into_iter().flatten().filter(|(_, value)| !value.is_null());
            given.for_each(|(name, value)| add(flag, &format!("{name}={}", word(value))));
        }
        flags.list("build-arg").iter().for_each(|argument| add("build-arg", argument));
        words(build, "tags").iter().for_each(|tag| add("tag", tag));
        for key in ["target", "network"].into_iter().filter(|key| build.contains_key(*key)) {
            add(key, text(build, key));
        }
        if build.contains_key("dockerfile") && !is_address(context) {
            add("file", &absolute(context, text(build, "dockerfile")));
        }
        for name in ["no-cache", "pull", "force-rm"] {
            if flags.bool(name) || flag(build, &name.replace('-', "_")) {
                add(name, "true");
            }
        }
        line.push(context.to_owned());
        cx.muted = flags.bool("quiet");
        if self.voice.is(Standalone) && !cx.muted {
            cx.err_line(format!("Building {}", service.name));
        }
        let code = docker(cx, &line)?;
        cx.muted = false;
        match code {
            0 => Ok(()),
            _ if self.voice.is(Standalone) => {
                fail(format!("Service '{}' failed to build : Build failed", service.name))
            }
            _ => exit(BUILD_FAILED, ""),
        }
    }

    pub(super) fn push(&self, cx: &mut Cx<'_>) -> Flow {
        let mut pushed = Vec::new();
        let mut work = self.work("Pushing");
        for service in self.chosen(&self.flags.args, self.flags.bool("include-deps"))? {
            let image = tagged(&self.image(service), "latest");
            if !service.builds() || !service.spec.contains_key("image") {
                let skipped = self.job(["", "", "Skipped"], "", &service.name, Vec::new());
                work.stage("", Vec::new(), vec![self.voice.pick(Job::default(), skipped)]);
            } else if !pushed.contains(&image) {
                if self.voice.is(Standalone) {
                    cx.err_line(format!("Pushing {} ({image})...", service.name));
                }
                cx.muted = self.flags.bool("quiet");
                match cx.invoke(&owned(&["push", &image])) {
                    Err(Stop::Pending) => return Err(Stop::Pending),
                    flow => self.excuse(cx, flow, "ignore-push-failures")?,
                }
                cx.muted = false;
                pushed.push(image);
            }
        }
        self.finish(cx, work).map(drop)
    }
}
