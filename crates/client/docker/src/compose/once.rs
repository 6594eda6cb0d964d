//! A single command for a service: `run` in a new container, and those that `docker` itself has for
//! one that exists, such as `exec` and `cp`.

use super::container::{creation, digest};
use super::life::{removal, starting};
use super::plan::CREATE;
use super::work::{Job, Verb};
use super::{LABEL, Member, Run, docker, owned};
use crate::flags::Parsed;
use crate::script::{Cx, Flow, confused, exit, fail};
use api::{Request, Response};
use compose::Dict;
use compose::project::Program::{Plugin, Standalone};
use compose::project::form;
use compose::project::form::Folders;
use compose::project::model::Service;
use compose::project::variables::Expander;
use compose::value::word;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The given flags with these names, as words for `docker`.
fn passed(flags: &Parsed, names: &[&str]) -> Vec<String> {
    let given = flags.values.iter().filter(|(name, _)| names.contains(name));
    given.map(|(name, value)| format!("--{name}={value}")).collect()
}

impl Run<'_> {
    /// `attach`, `commit` and `export`, which are those of `docker` for a service's container.
    pub(super) fn pass_on(&self, cx: &mut Cx<'_>) -> Flow {
        let (flags, command) = (self.flags, self.command);
        let member = self.indexed(cx, flags.arg(0))?;
        let own = ["author", "change", "detach-keys", "message", "no-stdin", "output", "sig-proxy"];
        let mut line = [owned(&[command]), passed(flags, &own), vec![member.id()]].concat();
        line.extend(flags.args.get(1).filter(|_| command == "commit").cloned());
        cx.muted = command == "commit";
        cx.invoke(&line)?;
        cx.muted = false;
        match command {
            "commit" => {
                // The list begins with the newest image.
                let list = Request::ImageList { all: false, filters: api::Filters::new() };
                let Response::Images(images) = cx.ask(list)? else { return confused() };
                let id = images
                    .first()
                    .map(|image| format!("as sha256:{}", image.id))
                    .unwrap_or_default();
                self.report(cx, command, ["", "Committing", "Committed"], &[(member.name(), id)])
            }
            "export" if flags.changed("output") => self.report(
                cx,
                command,
                ["", "Exporting", "Exported"],
                &[(member.name(), String::new())],
            ),
            _ => Ok(()),
        }
    }

    /// Shows in a block of 5.5 what is done already, with a container and the details in each row.
    fn report(&self, cx: &mut Cx<'_>, title: &str, verb: Verb, rows: &[(&str, String)]) -> Flow {
        let job = |(name, details): &(&str, String)| {
            let mut job = self.job(verb, "", name, Vec::new());
            job.details.clone_from(details);
            job
        };
        self.ahead(cx, &mut self.work(["", title]), rows.iter().map(job).collect()).map(drop)
    }

    pub(super) fn stats(&self, cx: &mut Cx<'_>) -> Flow {
        let mut members = self.members(cx, &self.flags.args, true)?;
        members.retain(|member| member.running() || self.flags.bool("all"));
        let ids = members.iter().map(|member| member.0.summary.id.short());
        crate::container::stats::show(cx, self.flags, ids.collect())
    }

    /// The `cp` of 5.5, which copies into all containers of a service, or out of one.
    fn copy_with_rows(&self, cx: &mut Cx<'_>) -> Flow {
        let inside = |k| self.flags.arg(k).split_once(':').filter(|(it, _)| !it.contains('/'));
        let (service, outward) = match (inside(0), inside(1)) {
            (Some(_), Some(_)) => return fail("copying between services is not supported"),
            (None, None) => return fail("unknown copy direction"),
            (Some((service, _)), None) => (service, true),
            (None, Some((service, _))) => (service, false),
        };
        let mut members = match self.flags.changed("index") {
            true => vec![self.indexed(cx, service)?],
            false => self.members(cx, &owned(&[service]), self.flags.bool("all"))?,
        };
        if members.is_empty() {
            return fail(format!("no container found for service \"{service}\""));
        }
        members.truncate(if outward { 1 } else { members.len() });
        let mut rows = Vec::new();
        for name in members.iter().map(Member::name) {
            let [from, to] = [0, 1].map(|k| match inside(k) {
                Some((_, path)) => format!("{name}:{path}"),
                None => self.flags.arg(k).to_owned(),
            });
            cx.invoke(&owned(&["cp", "--quiet", &from, &to]))?;
            rows.push((name, format!("{from} to {to}")));
        }
        self.report(cx, "copy", ["", "Copying", "Copied"], &rows)
    }

    pub(super) fn exec(&self, cx: &mut Cx<'_>) -> Flow {
        let flags = self.flags;
        let member = self.indexed(cx, flags.arg(0))?;
        let mut line = owned(&["exec", "--interactive"]);
        // the plugin asks for a terminal only if it writes to one
        if !flags.bool("no-TTY") && (self.voice.is(Standalone) || cx.env.stdout_tty) {
            line.push("--tty".to_owned());
        }
        line.extend(passed(flags, &["detach", "env", "privileged", "user", "workdir"]));
        line.push(member.id());
        line.extend(flags.args.iter().skip(1).cloned());
        exit(docker(cx, &line)?, "")
    }

    pub(super) fn copy(&self, cx: &mut Cx<'_>) -> Flow {
        if self.voice.is_5() {
            return self.copy_with_rows(cx);
        }
        let mut line = owned(&["cp"]);
        for place in &self.flags.args {
            line.push(match place.split_once(':').filter(|(service, _)| !service.contains('/')) {
                Some((service, path)) => format!("{}:{path}", self.indexed(cx, service)?.name()),
                None => place.clone(),
            });
        }
        cx.invoke(&line)
    }

    /// A service as the flags of `run` change it.
    fn changed(&self, cx: &mut Cx<'_>, service: &Service) -> Flow<Service> {
        let flags = self.flags;
        if flags.changed("publish") && flags.bool("service-ports") {
            return fail(self.voice.pick(
                "Service port mapping and manual port mapping can not be used together",
                "--service-ports and --publish are incompatible",
            ));
        }
        let mut over = Dict::new();
        let lists = [
            ("env", "environment"),
            ("label", "labels"),
            ("publish", "ports"),
            ("volume", "volumes"),
            ("cap-add", "cap_add"),
            ("cap-drop", "cap_drop"),
        ];
        for (flag, key) in lists {
            over.extend(flags.changed(flag).then(|| (key.to_owned(), flags.list(flag).into())));
        }
        if flags.changed("env-from-file") {
            let mut all = Vec::new();
            for file in flags.list("env-from-file") {
                let bytes = cx.read_file(&compose::absolute(&cx.env.cwd, &file))?;
                let bytes = bytes.or_else(|why| fail(format!("open {file}: {why}")))?;
                let mut expander =
                    Expander::new(Plugin, self.voice.release, self.project.vars.clone());
                let entries = expander.dotenv(&bytes, &file, false)?;
                all.extend(entries.iter().map(|(name, value)| format!("{name}={}", word(value))));
            }
            over.insert("environment".to_owned(), [all, flags.list("env")].concat().into());
        }
        for (flag, key) in
            [("entrypoint", "entrypoint"), ("user", "user"), ("workdir", "working_dir")]
        {
            over.extend(flags.get(flag).map(|value| (key.to_owned(), value.into())));
        }
        if flags.args.len() > 1 || flags.changed("entrypoint") {
            over.insert("command".to_owned(), json!(flags.args.get(1..)));
        }
        form::service(&mut over, &Folders { dir: &cx.env.cwd, home: "/root" }).or_else(fail)?;
        for (name, value) in
            over.get_mut("environment").and_then(Value::as_object_mut).into_iter().flatten()
        {
            if value.is_null() {
                *value = json!(cx.env.vars.get(name));
            }
        }
        let mut spec = service.spec.clone();
        if !flags.bool("service-ports") {
            spec.shift_remove("ports");
        }
        form::merge(&mut spec, over, self.voice.release);
        Ok(Service { name: service.name.clone(), spec, needs: service.needs.clone() })
    }

    pub(super) fn one_off(&self, cx: &mut Cx<'_>) -> Flow {
        let (flags, program, detach) = (self.flags, self.voice.program, self.flags.bool("detach"));
        let service = self.changed(cx, self.service(flags.arg(0))?)?;
        let (mut others, mut work) =
            self.prepare(cx, &owned(&[&service.name]), !flags.bool("no-deps"))?;
        others.retain(|other| other.name != service.name);
        let mut plans =
            self.converge(cx, &mut work, &others, &BTreeMap::new(), program == Standalone)?;
        if program == Plugin {
            self.plan_starts(&mut work, &others, &mut plans);
        }
        if self.voice.is_5() {
            // The block ends with the other services, and each later event has a line of its own.
            if flags.bool("quiet") {
                work.hush();
            }
            self.bring_up(cx, std::mem::replace(&mut work, self.work(["", ""])))?;
            self.ensure_images(cx, &[&service], &mut work)?;
            let first = work.stage("", Vec::new(), Vec::new());
            plans.values_mut().for_each(|plan| plan.stage = first);
        }
        let count = Member::all(cx, &self.project.name)?.len();
        let slug = digest(&format!("{}{count}{}", cx.now().0, cx.env.host));
        let own = self.joined(&[&service.name, "run", slug.get(..12).unwrap_or("")]);
        let name = flags.get("name").unwrap_or(&own);

        let mut config = self.configure(cx, &service)?;
        config.tty = !detach
            && !flags.bool("no-TTY")
            && cx.env.stdin_tty
            && (program == Standalone || cx.env.stdout_tty);
        config.open_stdin = service.spec.get("stdin_open") != Some(&false.into());
        (config.attach_stdout, config.attach_stderr) = (!detach, !detach);
        config.attach_stdin = config.open_stdin && !detach;
        (config.host.restart_policy, config.host.restart_max_retries) = Default::default();
        config.host.auto_remove = program == Plugin && detach && flags.bool("rm");
        config.labels.insert(format!("{LABEL}oneoff"), "True".to_owned());
        config.labels.insert(format!("{LABEL}slug"), slug.clone());
        if !flags.bool("use-aliases") {
            config.endpoints.values_mut().for_each(|endpoint| endpoint.aliases.clear());
        }
        let interactive = format!("--interactive={}", config.open_stdin);
        let asks = [creation(name, config), self.injections(&service, name)].concat();
        let job = match program {
            Standalone => self.on(CREATE, &self.joined(&[&service.name, "run"]), asks),
            Plugin if self.voice.is_5() => self.on(CREATE, name, asks),
            Plugin => Job::silent(asks),
        };
        self.needed(&mut work, &service, &plans, true);
        work.stage(&service.name, (0..work.count()).collect(), vec![job]);
        if flags.bool("quiet") {
            work.hush();
        }
        self.bring_up(cx, work)?;
        cx.taken();

        if detach {
            cx.ask(starting(name))?;
            let id = crate::container::find(cx, name)?.summary.id.to_string();
            cx.line(self.voice.pick(name, &id));
            return Ok(());
        }
        let code = docker(cx, &owned(&["start", "--attach", &interactive, name]))?;
        if flags.bool("rm") {
            cx.ask(removal(name, true))?;
        }
        self.voice.leave(code)
    }
}
