//! A single command for a service: `exec` in its container, `run` in a new one, and `cp`.

use super::container::{creation, digest};
use super::life::{removal, starting};
use super::plan::CREATE;
use super::work::Job;
use super::{LABEL, Member, Run, docker, owned};
use crate::script::{Cx, Flow, exit, fail};
use compose::Dict;
use compose::project::Program::{Plugin, Standalone};
use compose::project::form;
use compose::project::form::Place;
use compose::project::model::Service;
use serde_json::{Value, json};
use std::collections::BTreeMap;

impl Run<'_> {
    pub(super) fn exec(&self, cx: &mut Cx<'_>) -> Flow {
        let flags = self.flags;
        let member = self.indexed(cx, flags.arg(0))?;
        let mut line = owned(&["exec", "--interactive"]);
        // the plugin asks for a terminal only if it writes to one
        if !flags.bool("no-TTY") && (self.voice.is(Standalone) || cx.env.stdout_tty) {
            line.push("--tty".to_owned());
        }
        let passed = ["detach", "env", "privileged", "user", "workdir"];
        let passed = flags.values.iter().filter(|(name, _)| passed.contains(name));
        line.extend(passed.map(|(name, value)| format!("--{name}={value}")));
        line.push(member.id());
        line.extend(flags.args.iter().skip(1).cloned());
        exit(docker(cx, &line)?, "")
    }

    pub(super) fn copy(&self, cx: &mut Cx<'_>) -> Flow {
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
    fn changed(&self, cx: &Cx<'_>, service: &Service) -> Flow<Service> {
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
        for (flag, key) in
            [("entrypoint", "entrypoint"), ("user", "user"), ("workdir", "working_dir")]
        {
            over.extend(flags.get(flag).map(|value| (key.to_owned(), value.into())));
        }
        if flags.args.len() > 1 || flags.changed("entrypoint") {
            over.insert("command".to_owned(), json!(flags.args.get(1..)));
        }
        form::service(&mut over, &Place { dir: &cx.env.cwd, home: "/root" }).or_else(fail)?;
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
        form::merge(&mut spec, over);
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
        let asks = creation(name, config);
        let job = match program {
            Standalone => self.on(CREATE, &self.joined(&[&service.name, "run"]), asks),
            Plugin => Job::silent(asks),
        };
        self.needed(&mut work, &service, &plans, true);
        work.stage(&service.name, (0..work.count()).collect(), vec![job]);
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
