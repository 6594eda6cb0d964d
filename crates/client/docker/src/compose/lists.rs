//! Commands that print a table: `ps`, `images`, `top`, `volumes`, `ls`.

use super::show::port_name;
use super::{Member, Run, Voice, owned};
use crate::container::ls;
use crate::flags::Parsed;
use crate::format::listing::{Listing, Row};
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
        // 5.5 also lists the containers of services that the file no longer has.
        let orphans = !self.flags.changed("orphans") || self.flags.bool("orphans");
        if self.voice.is_5() && self.flags.args.is_empty() && orphans {
            members = Member::all(cx, &self.project.name)?;
        }
        let all = self.flags.bool("all") || (self.voice.is_5() && self.command == "images");
        members.retain(|member| !member.one_off() || member.running() || all);
        members.sort_by(|a, b| a.name().cmp(b.name()));
        Ok(members)
    }

    /// A row of the plugin's `ps`, in which 2.21 cuts nothing short.
    fn row(&self, member: &Member, cx: &Cx<'_>) -> Row {
        let summary = &member.0.summary;
        let full = !self.voice.is_5() || self.flags.bool("no-trunc");
        let mut row = ls::row(cx.release(), summary, cx.now(), full);
        let publishers = |port: &BoundPort| {
            let unbound = port.bindings.is_empty().then(|| (String::new(), 0));
            let one = |(url, published): &(String, u16)| {
                json!({
                    "URL": url, "TargetPort": port.private_port, "PublishedPort": published,
                    "Protocol": port.protocol.as_str(),
                })
            };
            port.bindings.iter().chain(&unbound).map(one).collect::<Vec<_>>()
        };
        row.extend([
            ("Name", json!(member.name())),
            ("Service", json!(member.service())),
            ("Health", json!(summary.state.health.as_ref().map_or("", |health| &health.status))),
            ("ExitCode", json!(summary.state.exit_code)),
            ("Publishers", summary.ports.iter().flat_map(publishers).collect()),
        ]);
        if self.voice.is_5() {
            row.retain(|(field, _)| !matches!(*field, "HealthStatus" | "Platform"));
            row.extend([("Project", json!(member.label("project"))), ("Engine", json!(""))]);
        }
        row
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
        if flags.bool("services") && self.voice.is_5() {
            let services: BTreeSet<&str> = members.iter().map(Member::service).collect();
            cx.line(Vec::from_iter(services).join("\n"));
        } else if flags.bool("services") {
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
            let listing = Listing {
                type_name: "*formatter.ContainerContext",
                table: "{{.Name}}\t{{.Image}}\t{{.Command}}\t{{.Service}}\t{{.RunningFor}}\t\
                        {{.Status}}\t{{.Ports}}",
                quiet: "",
                headers: &[
                    ("ID", "CONTAINER ID"),
                    ("Name", "NAME"),
                    ("Project", "PROJECT"),
                    ("Image", "IMAGE"),
                    ("Command", "COMMAND"),
                    ("Service", "SERVICE"),
                    ("RunningFor", "CREATED"),
                    ("State", "STATE"),
                    ("Status", "STATUS"),
                    ("Ports", "PORTS"),
                ],
                rows: members.iter().map(|member| self.row(member, cx)).collect(),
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
            self.voice.release.pick(
                "CONTAINER,REPOSITORY,TAG,IMAGE ID,SIZE",
                "CONTAINER,REPOSITORY,TAG,PLATFORM,IMAGE ID,SIZE,CREATED",
            ),
        );
        let mut objects = Vec::new();
        let mut rows = vec![heads.split(',').map(str::to_owned).collect()];
        for (member, answer) in members.iter().zip(answers) {
            let (mut image, is_gone) = match answer {
                Ok(Response::Image(image)) => (image.summary, false),
                // A new build has replaced the container's image.
                _ if self.voice.release.has_containerd_store() => {
                    let id = member.0.summary.image_id;
                    (api::ImageSummary { id, ..Default::default() }, true)
                }
                _ => continue,
            };
            image.size = image.content.map_or(image.size, |content| content.size);
            let asked = &member.0.config.image;
            let own = image
                .repo_tags
                .iter()
                .find(|tag| tag.trim_end_matches(":latest") == asked || *tag == asked);
            let tag = own.or(image.repo_tags.first()).and_then(|tag| crate::image::ls::tagged(tag));
            let (repository, tag) = tag.unwrap_or(("<none>", "<none>"));
            let mut size =
                self.voice.pick(units::human_size_4(image.size), units::human_size(image.size));
            if let Some(unit) = size.find(char::is_alphabetic).filter(|_| self.voice.is(Standalone))
            {
                size.insert(unit, ' ');
            }
            let id = units::short_id(&image.id.to_string());
            let age = units::human_duration(crate::image::ls::age_s(&image, cx.now())) + " ago";
            let (platform, age) = if is_gone { ("unknown", "N/A") } else { ("linux/amd64", &*age) };
            let name = member.name();
            rows.push(self.voice.release.pick(
                owned(&[name, repository, tag, &id, &size]),
                owned(&[name, repository, tag, platform, &id, &size, age]),
            ));
            objects.push(json!({
                "ID": format!("sha256:{}", image.id), "ContainerName": name,
                "Repository": repository, "Tag": tag, "Platform": platform, "Size": image.size,
                "Created": units::rfc3339_s(crate::image::ls::built_s(&image)),
            }));
        }
        if self.voice.is_5() && self.flags.str("format") == "json" {
            cx.line(json!(Some(objects).filter(|all| !all.is_empty())).to_string());
            return Ok(());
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

    pub(super) fn volumes(&self, cx: &mut Cx<'_>) -> Flow {
        let members = self.members(cx, &self.flags.args, true)?;
        let list = Request::VolumeList { filters: super::of_project(&self.project.name) };
        let Response::Volumes(mut volumes) = cx.ask(list)? else { return confused() };
        let mounted = members.iter().flat_map(|member| &member.0.mount_points);
        volumes.retain(|it| {
            self.flags.args.is_empty() || mounted.clone().any(|at| at.name == it.name)
        });
        crate::volume::ls::show(cx, self.flags, volumes)
    }

    pub(super) fn top(&self, cx: &mut Cx<'_>) -> Flow {
        // 5.5 has one table for all containers.
        let mut one = String::new();
        for (at, member) in self.listed(cx)?.iter().filter(|member| member.running()).enumerate() {
            let request = Request::ContainerTop { container: member.id(), args: Vec::new() };
            let Response::Top { titles, mut processes } = cx.ask(request)? else {
                return confused();
            };
            if self.voice.is_5() {
                if at == 0 {
                    one = format!("SERVICE\t#\t{}\n", titles.join("\t"));
                }
                for process in &processes {
                    one += &format!(
                        "{}\t{}\t{}\n",
                        member.service(),
                        member.number(),
                        process.join("\t")
                    );
                }
                continue;
            }
            cx.line(format!("{}{}", if at > 0 { "\n" } else { "" }, member.name()));
            processes.insert(0, titles);
            if self.voice.is(Standalone) {
                table(cx, Standalone, &processes);
            } else {
                let text: String = processes.iter().map(|row| row.join("\t") + "\n").collect();
                cx.out(align_with(&text, 5, 3));
            }
        }
        cx.out(align_with(&one, 4, 2));
        Ok(())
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
