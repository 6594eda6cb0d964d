//! Commands that only look, and print no table: `port`, `logs`, `events`, `version`.

use super::{Member, Run, Voice, names};
use crate::flags::Parsed;
use crate::script::{Cx, Flow, fail};
use api::BoundPort;
use compose::project::Program::Standalone;

pub(super) fn port_name(port: &BoundPort) -> String {
    format!("{}/{}", port.private_port, port.protocol.as_str())
}

impl Run<'_> {
    pub(super) fn port(&self, cx: &mut Cx<'_>) -> Flow {
        let port = self.flags.arg(1);
        if self.voice.is_5() && !port.chars().all(|c| c.is_ascii_digit()) {
            return fail(format!("strconv.ParseUint: parsing \"{port}\": invalid syntax"));
        }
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
                // 5.5 names a port once for each address at which it is published.
                let times =
                    |port: &BoundPort| self.voice.release.pick(1, port.bindings.len().max(1));
                let all = ports.iter().flat_map(|port| vec![port_name(port); times(port)]);
                let all = all.collect::<Vec<_>>().join(", ");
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
        if let Some(index) = self.flags.u64("index").filter(|index| *index > 0) {
            if self.flags.args.len() != 1 {
                return fail("--index requires one service to be selected");
            }
            members.retain(|member| u64::from(member.number()) == index);
        }
        members.sort_by(|a, b| a.name().cmp(b.name()));
        let names: Vec<&str> = members.iter().map(Member::name).collect();
        let mut watch = self.watch(self.named(), &names);
        names.iter().for_each(|name| watch.add(name, options.since));
        if self.voice.is_5() && options.follow {
            let resting = members.iter().filter(|member| !member.running());
            watch.resting = resting.map(|member| member.name().to_owned()).collect();
        }
        watch.options = options;
        let mut work = self.work(["", ""]);
        work.watch = Some(watch);
        self.finish(cx, work).map(drop)
    }

    pub(super) fn events(&self, cx: &mut Cx<'_>) -> Flow {
        let (mut watch, mut work) = (self.watch(self.named(), &[]), self.work(["", ""]));
        let span = crate::logs::options(self.flags, cx.now()).or_else(fail)?;
        watch.span = (span.since, span.until);
        watch.events = Some(self.flags.bool("json"));
        work.watch = Some(watch);
        self.finish(cx, work).map(drop)
    }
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
