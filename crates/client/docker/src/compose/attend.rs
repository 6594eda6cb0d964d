//! The terminal that stays attached to a project after `up`, until its containers end or Ctrl+C.

use super::plan::Plans;
use super::watch::{Abort, Watch};
use super::work::{INTERRUPTED, TERMINATED, Work};
use super::{Progress, Run};
use crate::script::{Cx, Flow, exit};
use api::Timestamp;
use compose::project::Program::{Plugin, Standalone};
use compose::project::model::Service;

const ABORTING: &str = "Aborting on container exit...";

impl Run<'_> {
    /// Shows the logs until all containers have ended. The plugin starts them meanwhile.
    pub(super) fn attend(
        &self,
        cx: &mut Cx<'_>,
        services: &[&Service],
        mut plans: Plans,
        began: Timestamp,
    ) -> Flow {
        let (flags, program) = (self.flags, self.voice.program);
        let only = [flags.args.clone(), flags.list("attach")].concat();
        let all = only.is_empty() || flags.bool("attach-dependencies");
        let shown =
            services.iter().filter(|service| service.spec.get("attach") != Some(&false.into()));
        let mut shown: Vec<String> = shown.map(|service| service.name.clone()).collect();
        shown
            .retain(|name| (all || only.contains(name)) && !flags.list("no-attach").contains(name));
        let containers =
            shown.iter().filter_map(|name| plans.get(name)).flat_map(|p| &p.containers);
        let mut names: Vec<&str> = containers.clone().map(|(name, _)| name.as_str()).collect();
        if program == Plugin {
            names.sort_unstable();
        }
        let mut watch = self.watch(shown.clone(), &names);
        let told = names.iter().map(|name| self.voice.release.pick(*name, watch.short(name)));
        cx.line(format!("Attaching to {}", told.collect::<Vec<_>>().join(", ")));
        let idle = watch.clone();
        let aborts = match flags.bool("abort-on-container-failure") {
            true => Some(Abort::FirstFailure),
            false => flags
                .any_changed(&["abort-on-container-exit", "exit-code-from"])
                .then_some(Abort::FirstExit),
        };
        watch.aborts = aborts;
        for (name, ran) in containers.filter(|(_, ran)| program == Standalone || *ran) {
            // `docker-compose` shows the whole log of a container that was running
            watch.add(name, (program == Plugin || !ran).then_some(began));
        }
        let mut work = self.work(["", ""]);
        if program == Plugin {
            self.plan_starts(&mut work, services, &mut plans);
            if !self.voice.is_5() {
                work.hush();
            }
        }
        (work.watch, work.catches) = (Some(watch), true);
        let mut code = self.bring_up(cx, work)?;
        cx.taken();
        // 5.5 reads the keys of a terminal itself, so Ctrl+C is no signal to it.
        let reads_keys = cx.env.stdin_tty && self.voice.progress == Progress::Terminal;
        match (code, aborts) {
            (INTERRUPTED, _) if self.voice.is_5() && reads_keys => {
                return self.interrupted(cx, Some(idle));
            }
            (INTERRUPTED | TERMINATED, _) => return self.interrupted(cx, None),
            (_, None) | (0, Some(Abort::FirstFailure)) => return Ok(()),
            _ => {}
        }
        self.voice.stopping(cx, ABORTING);
        let work = self.last_stops(cx, self.voice.is_5().then_some(idle))?;
        self.finish(cx, work)?;
        if let Some(name) = flags.get("exit-code-from") {
            let members = self.members(cx, &super::owned(&[name]), false)?;
            code = members.first().map_or(code, |member| member.0.summary.state.exit_code);
        }
        self.voice.leave(code)
    }

    /// Stops the containers. A `watch` goes on showing their logs meanwhile.
    fn last_stops(&self, cx: &mut Cx<'_>, mut watch: Option<Watch>) -> Flow<Work> {
        let members = self.members(cx, &self.flags.args, false)?;
        if let Some(watch) = &mut watch {
            let running = members.iter().filter(|member| member.running());
            for member in running {
                if watch.follows(member.service()) {
                    watch.add(member.name(), Some(cx.now()));
                }
            }
        }
        let mut work = self.stops(&members, false).headless();
        work.watch = watch;
        Ok(work)
    }

    /// Ctrl+C stops the containers, and a second one kills them. With a `watch` the logs go on, and
    /// the end is no failure.
    pub(super) fn interrupted(&self, cx: &mut Cx<'_>, watch: Option<Watch>) -> Flow {
        cx.taken();
        let gracefully = self.voice.release.pick(
            "Gracefully stopping... (press Ctrl+C again to force)",
            "Gracefully Stopping... press Ctrl+C again to force",
        );
        self.voice.stopping(cx, gracefully);
        if self.voice.is(Plugin) && !self.voice.is_5() {
            cx.err_line(ABORTING);
        }
        let code = if watch.is_some() { 0 } else { 130 };
        let mut work = self.last_stops(cx, watch)?;
        work.catches = true;
        let forced = matches!(self.finish(cx, work)?, INTERRUPTED | TERMINATED);
        if forced {
            self.to_each(cx, "kill")?;
        }
        if self.voice.is(Standalone) {
            self.voice.leave(if forced { 2 } else { 0 })
        } else {
            exit(code, self.voice.release.pick("canceled", ""))
        }
    }
}
