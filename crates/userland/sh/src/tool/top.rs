//! `top`: the processes, again and again. `-b` and `-n` as in `top -bn1`.

use super::{Ctx, Event, Flow};
use crate::step::{Answer, Ask, Facts};
use os::getopt::Args;
use os::options;

/// Between two tables (busybox `top`).
const PAUSE_US: u64 = 5_000_000;

/// `top` under way.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Top {
    /// Tables shown.
    shown: u64,
}

impl Top {
    pub(crate) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        match event {
            Event::Answer(Answer::Facts(facts)) => {
                let options = options! { "-n": Value, "-d": Value, "-p": Value };
                let args = Args::new(&ctx.args(), options);

                if self.shown > 0 || ctx.stdout_tty && !args.has("-b") {
                    ctx.print(if ctx.stdout_tty { "\x1b[H\x1b[J" } else { "\n" });
                }
                table(ctx, &facts);
                self.shown += 1;
                let times = args.value("-n").and_then(|text| text.parse().ok());
                if times.is_some_and(|times: u64| self.shown >= times) {
                    return Flow::Exit(0);
                }
                let pause = args.value("-d").and_then(super::misc::duration_us);
                Flow::Ask(Ask::Sleep(pause.unwrap_or(PAUSE_US)))
            }
            Event::Interrupt => Flow::Exit(0),
            _ => Flow::Ask(Ask::Facts),
        }
    }
}

fn table(ctx: &mut Ctx<'_>, facts: &Facts) {
    let (all, used) = facts.memory;
    let free = all.saturating_sub(used);
    ctx.print(format!(
        "Mem: {}K used, {}K free, 0K shrd, 0K buff, 0K cached\n\
         CPU:   0% usr   0% sys   0% nic 100% idle   0% io   0% irq   0% sirq\n\
         Load average: 0.00 0.00 0.00 1/{} {}\n  \
         PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND\n",
        used >> 10,
        free >> 10,
        facts.processes.len(),
        facts.processes.last().map_or(1, |(pid, ..)| *pid),
    ));
    for (pid, user, command) in &facts.processes {
        let parent = u32::from(*pid != 1);
        ctx.print(format!("{pid:>5} {parent:>5} {user:<8} S     1604   0%   0   0% {command}\n"));
    }
}
