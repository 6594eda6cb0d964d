//! Commands that only look: `ps`, `images`, `top`, `port`, `logs`, `events`, `ls`, `version`.

use super::{Member, Run, Voice, names, owned};
use crate::container::ls;
use crate::flags::Parsed;
use crate::format::listing::Listing;
use crate::format::table::align_with;
use crate::format::units;
use crate::script::{Cx, Flow, confused, fail};
use api::{BoundPort, ContainerStatusWord as Status, Request, Response};
use compose::project::Program::{self, Plugin, Standalone};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// A table whose first row has the headings: Python's texttable, or Go's tabwriter.
fn table(cx: &mut Cx<'_>, program: Program, rows: &[Vec<String>]) {
    if program == Plugin {
        let text: String = rows.iter().map(|row| row.join("\t") + "\n").collect();
        return cx.out(align_with(&text, 20, 3));
    }
    let width = |column: usize| {
        rows.iter()
            .filter_map(|row| row.get(column))
            .map(|cell| cell.chars().count())
            .max()
            .unwrap_or(0)
    };
    let widths: Vec<usize> = (0..rows.first().map_or(0, Vec::len)).map(width).collect();
    for (at, row) in rows.iter().enumerate() {
        let cell = |(cell, width): (&String, &usize)| match at {
            0 => format!("{cell:^width$}"),
            _ => format!("{cell:width$}"),
        };
        let line = row.iter().zip(&widths).map(cell).collect::<Vec<_>>().join("   ");
        cx.line(&line);
        if at == 0 {
            cx.line("-".repeat(line.len()));
        }
    }
}

/// The plugin's `--format json` for a table; `keys` take the place of its headings.
fn table_or_json(
    cx: &mut Cx<'_>,
    voice: Voice,
    flags: &Parsed,
    keys: &[&str],
    rows: &[Vec<String>],
) {
    if flags.str("format") != "json" {
        return table(cx, voice.program, rows);
    }
    let object = |row: &Vec<String>| -> Value { keys.iter().copied().zip(row.clone()).collect() };
    cx.line(rows.iter().skip(1).map(object).collect::<Value>().to_string());
}

fn port_name(port: &BoundPort) -> String {
    format!("{}/{}", port.private_port, port.protocol.as_str())
}

/// A row of `docker-compose ps`.
fn old_row(member: &Member) -> Vec<String> {
    let state = &member.0.summary.state;
    let mut command = [std::slice::from_ref(&member.0.path), &member.0.args].concat().join(" ");
    if command.chars().count() > 30 {
        command = command.chars().take(26).chain(" ...".chars()).collect();
    }
    let status = match (state.status, state.health.as_ref().map(|health| health.status.as_str())) {
        (Status::Paused, _) => "Paused".to_owned(),
        (Status::Restarting, _) => "Restarting".to_owned(),
        (Status::Running, None) => "Up".to_owned(),
        (Status::Running, Some("starting")) => "Up (health: starting)".to_owned(),
        (Status::Running, Some(health)) => format!("Up ({health})"),
        _ => format!("Exit {}", state.exit_code),
    };
    let mut ports: Vec<&BoundPort> = member.0.summary.ports.iter().collect();
    ports.sort_by_key(|port| port_name(port));
    let told = |port: &&BoundPort| {
        let bound = |(ip, host): &(String, u16)| format!("{ip}:{host}->{}", port_name(port));
        let bound: Vec<String> = port.bindings.iter().map(bound).collect();
        if bound.is_empty() { port_name(port) } else { bound.join(",") }
    };
    let ports = ports.iter().map(told).collect::<Vec<_>>().join(", ");
    vec![member.name().to_owned(), command.replace('\n', " "), status, ports]
}

impl Run<'_> {
    /// The containers that lists show, by name: of those that `run` made, the running ones.
    fn listed(&self, cx: &mut Cx<'_>) -> Flow<Vec<Member>> {
        let mut members = self.members(cx, &self.flags.args, true)?;
        members.retain(|member| !member.one_off() || member.running() || self.flags.bool("all"));
        members.sort_by(|a, b| a.name().cmp(b.name()));
        Ok(members)
    }

    pub(super) fn ps(&self, cx: &mut Cx<'_>) -> Flow {
        let (flags, program) = (self.flags, self.voice.program);
        let filter = flags.get("filter").map(|filter| filter.split_once('='));
        let mut states = flags.list("status");
        match filter {
            None | Some(Some(("source", _))) => {}
            Some(Some(("status", state))) => states.push(state.to_owned()),
            Some(Some((key, _))) => {
                return fail(format!(
                    "{} {key}",
                    self.voice.pick("Invalid filter:", "unknown filter")
                ));
            }
            Some(None) => {
                let arguments = self.voice.pick("Arguments", "arguments");
                return fail(format!("{arguments} to --filter should be in form KEY=VAL"));
            }
        }
        let has = |member: &Member, state: &String| match state.as_str() {
            "stopped" => !member.running(),
            state => member.status().as_str() == state,
        };
        let mut members = self.listed(cx)?;
        members.retain(|member| match states.is_empty() {
            _ if program == Standalone && !flags.bool("services") => true,
            true => {
                program == Standalone
                    || flags.bool("all")
                    || (member.running() && !member.one_off())
            }
            false => states.iter().any(|state| has(member, state)),
        });
        if flags.bool("services") {
            let services = self.project.services.iter().filter(|service| match filter {
                None if program == Standalone => true,
                Some(Some(("source", key))) => service.spec.contains_key(key),
                _ => members.iter().any(|member| member.service() == service.name),
            });
            cx.line(services.map(|service| service.name.as_str()).collect::<Vec<_>>().join("\n"));
        } else if flags.bool("quiet") {
            members.iter().for_each(|member| cx.line(member.id()));
        } else if program == Standalone {
            let head = owned(&["Name", "Command", "State", "Ports"]);
            table(
                cx,
                Standalone,
                &[head].into_iter().chain(members.iter().map(old_row)).collect::<Vec<_>>(),
            );
        } else {
            let row = |member: &Member| {
                let state = &member.0.summary.state;
                let mut row = ls::row(cx.release(), &member.0.summary, cx.now(), false);
                row.extend([
                    ("Name", json!(member.name())),
                    ("Service", json!(member.service())),
                    ("Health", json!(state.health.as_ref().map_or("", |health| &health.status))),
                    ("ExitCode", json!(state.exit_code)),
                ]);
                row
            };
            let listing = Listing {
                type_name: "*formatter.ContainerContext",
                table: "{{.Name}}\t{{.Image}}\t{{.Command}}\t{{.Service}}\t{{.RunningFor}}\t\
                        {{.Status}}\t{{.Ports}}",
                quiet: "",
                headers: &[
                    ("ID", "CONTAINER ID"),
                    ("Name", "NAME"),
                    ("Image", "IMAGE"),
                    ("Command", "COMMAND"),
                    ("Service", "SERVICE"),
                    ("RunningFor", "CREATED"),
                    ("State", "STATE"),
                    ("Status", "STATUS"),
                    ("Ports", "PORTS"),
                ],
                rows: members.iter().map(row).collect(),
            };
            let format =
                if flags.str("format") == "json" { "{{json .}}" } else { flags.str("format") };
            return crate::objects::show_as(cx, &listing, format, false);
        }
        Ok(())
    }

    pub(super) fn images(&self, cx: &mut Cx<'_>) -> Flow {
        let members = self.listed(cx)?;
        let ids = members.iter().map(|member| member.0.summary.image_id.to_string());
        if self.flags.bool("quiet") {
            let ids: BTreeSet<String> = ids.collect();
            ids.iter().for_each(|id| cx.line(id.trim_start_matches("sha256:")));
            return Ok(());
        }
        let answers = cx.ask_all(ids.map(|image| Request::ImageInspect { image }).collect())?;
        let heads = self.voice.pick(
            "Container,Repository,Tag,Image Id,Size",
            "CONTAINER,REPOSITORY,TAG,IMAGE ID,SIZE",
        );
        let mut rows = vec![heads.split(',').map(str::to_owned).collect()];
        for (member, answer) in members.iter().zip(answers) {
            let Ok(Response::Image(image)) = answer else { continue };
            let (image, asked) = (image.summary, &member.0.config.image);
            let own = image
                .repo_tags
                .iter()
                .find(|tag| tag.trim_end_matches(":latest") == asked || *tag == asked);
            let tag = own.or(image.repo_tags.first()).and_then(|tag| tag.rsplit_once(':'));
            let (repository, tag) = tag.unwrap_or(("<none>", "<none>"));
            let mut size =
                self.voice.pick(units::human_size_4(image.size), units::human_size(image.size));
            if let Some(unit) = size.find(char::is_alphabetic).filter(|_| self.voice.is(Standalone))
            {
                size.insert(unit, ' ');
            }
            let id = units::short_id(&image.id.to_string());
            rows.push(owned(&[member.name(), repository, tag, &id, &size]));
        }
        table_or_json(
            cx,
            self.voice,
            self.flags,
            &["ContainerName", "Repository", "Tag", "ID", "Size"],
            &rows,
        );
        Ok(())
    }

    pub(super) fn top(&self, cx: &mut Cx<'_>) -> Flow {
        for (at, member) in self.listed(cx)?.iter().filter(|member| member.running()).enumerate() {
            let request = Request::ContainerTop { container: member.id(), args: Vec::new() };
            let Response::Top { titles, mut processes } = cx.ask(request)? else {
                return confused();
            };
            cx.line(format!("{}{}", if at > 0 { "\n" } else { "" }, member.name()));
            processes.insert(0, titles);
            if self.voice.is(Standalone) {
                table(cx, Standalone, &processes);
            } else {
                let text: String = processes.iter().map(|row| row.join("\t") + "\n").collect();
                cx.out(align_with(&text, 5, 3));
            }
        }
        Ok(())
    }

    pub(super) fn port(&self, cx: &mut Cx<'_>) -> Flow {
        let member = self.indexed(cx, self.flags.arg(0))?;
        let wanted =
            format!("{}/{}", self.flags.arg(1), self.flags.get("protocol").unwrap_or("tcp"));
        let ports = &member.0.summary.ports;
        match ports.iter().find(|port| port_name(port) == wanted).map(|port| port.bindings.first())
        {
            Some(Some((ip, port))) => cx.line(format!("{ip}:{port}")),
            _ if self.voice.is(Standalone) => cx.line(""),
            Some(None) => cx.line(":0"),
            None => {
                let all = ports.iter().map(port_name).collect::<Vec<_>>().join(", ");
                return fail(format!("no port {wanted} for container {}: {all}", member.name()));
            }
        }
        Ok(())
    }

    /// The named services, or all.
    fn named(&self) -> Vec<String> {
        let all = self.project.services.iter().map(|service| service.name.clone());
        all.filter(|name| self.flags.args.is_empty() || self.flags.args.contains(name)).collect()
    }

    pub(super) fn logs(&self, cx: &mut Cx<'_>) -> Flow {
        let mut members = self.members(cx, &self.flags.args, false)?;
        let options = crate::logs::options(self.flags, cx.now()).or_else(fail)?;
        if self.voice.is(Standalone) {
            if options.tail.is_none() && !matches!(self.flags.str("tail"), "" | "all") {
                return fail("tail flag must be all or a number");
            }
            cx.line(format!("Attaching to {}", names(&members)));
        }
        members.sort_by(|a, b| a.name().cmp(b.name()));
        let names: Vec<&str> = members.iter().map(Member::name).collect();
        let mut watch = self.watch(self.named(), &names);
        names.iter().for_each(|name| watch.add(name, options.since));
        watch.options = options;
        let mut work = self.work("");
        work.watch = Some(watch);
        self.finish(cx, work).map(drop)
    }

    pub(super) fn events(&self, cx: &mut Cx<'_>) -> Flow {
        let (mut watch, mut work) = (self.watch(self.named(), &[]), self.work(""));
        watch.events = Some(self.flags.bool("json"));
        work.watch = Some(watch);
        self.finish(cx, work).map(drop)
    }
}

/// The plugin's `ls`.
pub(super) fn projects(cx: &mut Cx<'_>, flags: &Parsed) -> Flow {
    let members = Member::all(cx, "")?;
    let wanted = flags.str("filter").strip_prefix("name=").unwrap_or("");
    let mut projects: BTreeMap<&str, (BTreeMap<&str, u32>, &str)> = BTreeMap::new();
    for member in members.iter().filter(|member| member.running() || flags.bool("all")) {
        let (states, files) = projects.entry(member.label("project")).or_default();
        *states.entry(member.status().as_str()).or_default() += 1;
        *files = member.label("project.config_files");
    }
    let mut rows = vec![owned(&["NAME", "STATUS", "CONFIG FILES"])];
    for (name, (states, files)) in projects.iter().filter(|(name, _)| name.contains(wanted)) {
        let states: Vec<String> = states.iter().map(|(state, n)| format!("{state}({n})")).collect();
        rows.push(owned(&[name, &states.join(", "), files]));
    }
    if flags.bool("quiet") {
        rows.iter().skip(1).filter_map(|row| row.first()).for_each(|name| cx.line(name));
    } else {
        table_or_json(cx, Voice::default(), flags, &["Name", "Status", "ConfigFiles"], &rows);
    }
    Ok(())
}

pub(super) fn version(cx: &mut Cx<'_>, voice: Voice, flags: &Parsed) -> Flow {
    let number = voice.version();
    cx.line(match flags.str("format") {
        _ if flags.bool("short") => number.to_owned(),
        _ if voice.is(Standalone) => format!(
            "docker-compose version {number}, build unknown\ndocker-py version: 5.0.3\nCPython \
             version: 3.11.2\nOpenSSL version: OpenSSL 3.0.22 25 Aug 2026"
        ),
        "json" => format!("{{\"version\":\"v{number}\"}}"),
        _ => format!("Docker Compose version v{number}"),
    });
    Ok(())
}
