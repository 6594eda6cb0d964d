//! Tools that tell of the machine or container: `hostname`, `uname`, `free`, `ps`, `uptime`.

use crate::step::{Ask, Facts};
use crate::tool::{Ctx, Flow};
use os::date::Civil;
use os::getopt::Args;
use os::options;
use os::{FileAnswer, FileAsk};

pub(super) fn tell(ctx: &mut Ctx<'_>, facts: &Facts) -> Flow {
    let words = ctx.args();
    match ctx.name() {
        "hostname" => match words.first().map(String::as_str) {
            Some("-s" | "--short") => {
                ctx.line(facts.hostname.split('.').next().unwrap_or_default())
            }
            None | Some("-f" | "--fqdn") => ctx.print(format!("{}\n", facts.hostname)),
            Some("-i" | "--ip-address") => match &facts.own_address {
                Some(address) => ctx.line(address),
                None if ctx.env.busybox => {
                    return ctx.fail(format!("{}: Unknown host", facts.hostname));
                }
                None => return ctx.fail("Name or service not known"),
            },
            Some("-I" | "--all-ip-addresses") => {
                let all = facts.interfaces.iter().filter(|i| i.name != "lo");
                let all: Vec<&str> = all.filter_map(|i| i.cidr.split('/').next()).collect();
                ctx.print(format!("{} \n", all.join(" ")));
            }
            Some("-d") => ctx.print("\n"),
            Some(option) if option.starts_with('-') => return ctx.fail(api::not_modelled(option)),
            Some(name) => return set_hostname(ctx, name),
        },
        "nproc" => ctx.print(format!("{}\n", facts.cpus.max(1))),
        "free" => return free(ctx, facts, &words),
        "uname" => return uname(ctx, facts, &words),
        "ps" => {
            ctx.print("PID   USER     TIME  COMMAND\n");
            for (pid, user, command) in &facts.processes {
                ctx.print(format!("{pid:>5} {user:<8}  0:00 {command}\n"));
            }
        }
        _ => {
            let minutes = facts.uptime_us / 60_000_000;
            let clock = Civil::at(ctx.now).format("%H:%M:%S");
            let up = if minutes >= 60 {
                format!("{:>2}:{:02}", minutes / 60, minutes % 60)
            } else {
                format!("{minutes} min")
            };
            ctx.print(format!(" {clock} up {up},  1 user,  load average: 0.00, 0.00, 0.00\n"));
        }
    }
    Flow::Exit(0)
}

fn uname(ctx: &mut Ctx<'_>, facts: &Facts, words: &[String]) -> Flow {
    let parts = [
        ('s', "Linux"),
        ('n', facts.hostname.as_str()),
        ('r', "6.18.44"),
        ('v', "#1 SMP PREEMPT_DYNAMIC"),
        ('m', "x86_64"),
        ('o', "GNU/Linux"),
    ];
    let options = options! {
        "-a" "--all", "-s" "--kernel-name", "-n" "--nodename", "-r" "--kernel-release", "-v",
        "-m" "--machine", "-o" "--operating-system",
    };
    let args = Args::new(words, options);
    if let Some(option) = args.unknown() {
        return ctx.fail(api::not_modelled(&option.name));
    }
    let all = args.has("-a");
    let mut shown: Vec<&str> =
        parts.iter().filter(|(c, _)| all || args.has_letter(*c)).map(|(_, text)| *text).collect();
    if shown.is_empty() {
        shown.push("Linux");
    }
    ctx.print(format!("{}\n", shown.join(" ")));
    Flow::Exit(0)
}

fn set_hostname(ctx: &mut Ctx<'_>, name: &str) -> Flow {
    // only a container lacks tools, so that tells it from a machine
    if !ctx.lacks.is_empty() || !ctx.env.user.is_root() {
        return ctx.fail(if ctx.env.busybox {
            "sethostname: Operation not permitted"
        } else {
            "you must be root to change the host name"
        });
    }
    if !Facts::is_hostname(name) {
        return ctx.fail("the specified hostname is invalid");
    }
    let (path, bytes) = (Facts::HOSTNAME_FILE.to_owned(), format!("{name}\n").into_bytes());
    Flow::Ask(Ask::File(FileAsk::Write { path, bytes, append: false }))
}

/// The end of `hostname NAME`.
pub(super) fn renamed(ctx: &mut Ctx<'_>, answer: &FileAnswer) -> Flow {
    if let FileAnswer::Failed(error) = answer {
        return ctx.fail(error.text());
    }
    ctx.changed = true;
    ctx.complain(Facts::old_name_stays());
    Flow::Exit(0)
}

/// `1.8Gi`, `773Mi`: at most four characters and the `i`.
fn in_units(bytes: u64) -> String {
    let Some((power, unit)) =
        (1..5).zip("KMGT".chars()).filter(|it| bytes >> (10 * it.0) > 0).last()
    else {
        return format!("{bytes}B");
    };
    let tenths = ((bytes * 20) >> (10 * power)).div_ceil(2);
    match tenths {
        ..100 => format!("{}.{}{unit}i", tenths / 10, tenths % 10),
        _ => format!("{}{unit}i", bytes >> (10 * power)),
    }
}

fn free(ctx: &mut Ctx<'_>, facts: &Facts, words: &[String]) -> Flow {
    let options = options! {
        "-b" "--bytes", "-k" "--kibi", "-m" "--mebi", "-g" "--gibi", "-h" "--human", "-t" "--total",
    };
    let args = Args::new(words, options);
    if let Some(option) = args.unknown() {
        return ctx.fail(api::not_modelled(&option.name));
    }
    let unit = [('b', 0), ('m', 20), ('g', 30)].into_iter().find(|it| args.has_letter(it.0));
    let cell = |bytes: &u64| {
        let plain = || (bytes >> unit.map_or(10, |(_, shift)| shift)).to_string();
        format!("{:>12}", if args.has("-h") { in_units(*bytes) } else { plain() })
    };
    let row = |name: &str, cells: &[u64]| {
        format!("{name:8}{}", cells.iter().map(cell).collect::<String>())
    };
    let (all, used) = facts.memory;
    let rest = all.saturating_sub(used);
    ctx.line("               total        used        free      shared  buff/cache   available");
    ctx.line(&row("Mem:", &[all, used, rest, 0, 0, rest]));
    ctx.line(&row("Swap:", &[0; 3]));
    if args.has("-t") {
        ctx.line(&row("Total:", &[all, used, rest]));
    }
    Flow::Exit(0)
}
