//! `ping`. Texts are those of iputils, in plain containers those of busybox.

use super::super::misc;
use super::super::{Ctx, Event, Flow};
use crate::step::{Answer, Ask, Facts};
use api::Timestamp;
use os::getopt::Args;
use os::net::{NO_ROUTE_US, NetAnswer, NetRequest, Range};
use os::options;

/// `ping`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Ping {
    host: String,
    /// Who answers: asked for once.
    found: Option<(String, Option<String>)>,
    count: Option<u64>,
    interval_us: u64,
    wait_us: u64,
    quiet: bool,
    sent: u64,
    times: Vec<u64>,
    first: Option<Timestamp>,
    last: Timestamp,
    headed: bool,
    sleeping: bool,
    /// How long it waits for an error after its last packet.
    linger_us: u64,
    queued: Option<Queued>,
    errors: u64,
}

/// Packets that wait for an ARP reply from their destination, which does not come.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Queued {
    address: String,
    /// The address from which the error will come.
    reporter: String,
    /// The number of the first one.
    first: u64,
    until: Timestamp,
}

/// The own address on the network of `address`, or else the gateway's.
fn reporter<'a>(facts: &'a Facts, address: &str) -> Option<&'a str> {
    let mut subnets = facts.interfaces.iter().map(|interface| &interface.cidr);
    match subnets.find(|cidr| Range::read(cidr).is_ok_and(|subnet| subnet.has(address))) {
        Some(cidr) => cidr.split('/').next(),
        None => facts.default_route.as_ref().map(|(gateway, _)| gateway.as_str()),
    }
}

impl Ping {
    pub(super) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        match event {
            Event::Start => {
                let options = options! {
                    "-c": Value, "-i": Value, "-W": Value, "-w": Value, "-s": Value, "-I": Value,
                    "-t": Value,
                };
                let args = Args::new(&ctx.args(), options);
                let us = |name| args.value(name).and_then(misc::duration_us);
                self.count = args.value("-c").and_then(|n| n.parse().ok());
                self.interval_us = us("-i").unwrap_or(1_000_000).max(2_000);
                self.wait_us = us("-W").unwrap_or(1_000_000);
                self.linger_us = us("-W").unwrap_or(NO_ROUTE_US);
                self.quiet = args.has("-q");
                let Some(host) = args.rest.first() else {
                    ctx.complain("ping: usage error: Destination address required");
                    return Flow::Exit(1);
                };
                self.host = host.clone();
                self.first = Some(ctx.now);
                self.send(ctx)
            }
            Event::Answer(Answer::Net(answer)) => self.answered(ctx, answer),
            Event::Answer(Answer::Facts(facts)) => self.await_error(ctx, &facts),
            // either a pause is over, or an answer did not come in time
            Event::Answer(_) => {
                self.report_errors(ctx);
                if self.sleeping {
                    self.sleeping = false;
                    return self.send(ctx);
                }
                if !self.headed {
                    self.header(ctx, &self.host.clone());
                }
                self.after(ctx)
            }
            Event::Interrupt => {
                ctx.print("\n");
                self.statistics(ctx);
                Flow::Exit(i32::from(self.times.is_empty()))
            }
            Event::Stdin(_) | Event::Eof => Flow::Read,
        }
    }

    fn send(&mut self, ctx: &mut Ctx<'_>) -> Flow {
        self.sent += 1;
        self.last = ctx.now;
        // BusyBox resolves every host with the function that also reads a port.
        let port = self.host.rsplit_once(':').filter(|(_, port)| port.parse::<u16>().is_ok());
        let named = port.filter(|_| ctx.env.busybox).map_or(self.host.as_str(), |(host, _)| host);
        let host = self.found.as_ref().map_or(named, |(addr, _)| addr).to_owned();
        let ask = Ask::Net(NetRequest::Ping { host });
        let us = if self.headed { self.interval_us } else { self.wait_us.max(5_000_000) };
        Flow::Within { ask, us: if self.count == Some(self.sent) { self.wait_us } else { us } }
    }

    fn header(&mut self, ctx: &mut Ctx<'_>, addr: &str) {
        self.headed = true;
        let size = if ctx.env.busybox { ": 56 data bytes" } else { " 56(84) bytes of data." };
        ctx.print(format!("PING {} ({addr}){size}\n", self.host));
    }

    fn answered(&mut self, ctx: &mut Ctx<'_>, answer: NetAnswer) -> Flow {
        match answer {
            NetAnswer::Reached { addr, name, took_us } => {
                if !self.headed {
                    self.header(ctx, &addr);
                }
                self.queued = None;
                self.times.push(took_us);
                if ctx.env.busybox {
                    if !self.quiet {
                        let (seq, time) = (self.sent - 1, part(took_us));
                        ctx.print(format!(
                            "64 bytes from {addr}: seq={seq} ttl=64 time={time} ms\n"
                        ));
                    }
                    return self.after(ctx);
                }
                let name = self.found.get_or_insert_with(|| (addr.clone(), name)).1.clone();
                let from = match name.filter(|_| addr != self.host) {
                    Some(name) => format!("{name} ({addr})"),
                    None if addr == self.host => addr,
                    None => format!("{addr} ({addr})"),
                };
                if !self.quiet {
                    let (seq, time) = (self.sent, ms(took_us));
                    ctx.print(format!(
                        "64 bytes from {from}: icmp_seq={seq} ttl=64 time={time} ms\n"
                    ));
                }
            }
            NetAnswer::UnknownName { .. } if ctx.env.busybox => {
                ctx.complain(format!("ping: bad address '{}'", self.host));
                return Flow::Exit(1);
            }
            NetAnswer::UnknownName { .. } => {
                ctx.complain(format!("ping: {}: Name or service not known", self.host));
                return Flow::Exit(2);
            }
            // BusyBox does not tell of that error.
            NetAnswer::Unreachable { addr } if !ctx.env.busybox => {
                if !self.headed {
                    self.header(ctx, &addr);
                }
                self.queued.get_or_insert(Queued {
                    address: addr,
                    reporter: String::new(),
                    first: self.sent,
                    until: Timestamp(self.last.0 + NO_ROUTE_US),
                });
                return Flow::Ask(Ask::Facts);
            }
            NetAnswer::NoAnswer { addr } | NetAnswer::Unreachable { addr } => {
                if !self.headed {
                    let addr = if addr.is_empty() { self.host.clone() } else { addr };
                    self.header(ctx, &addr);
                }
                // The lab knows at once that the packet is lost; `ping` waits for it all the same.
                if self.count == Some(self.sent) {
                    let spent = ctx.now.since_us(self.last);
                    return Flow::Ask(Ask::Sleep(self.wait_us.saturating_sub(spent)));
                }
            }
            _ => {}
        }
        self.after(ctx)
    }

    fn await_error(&mut self, ctx: &mut Ctx<'_>, facts: &Facts) -> Flow {
        if let Some(queued) = &mut self.queued {
            queued.reporter = reporter(facts, &queued.address).unwrap_or_default().to_owned();
            if self.count == Some(self.sent) {
                return Flow::Ask(Ask::Sleep(queued.until.since_us(ctx.now).min(self.linger_us)));
            }
        }
        self.after(ctx)
    }

    fn report_errors(&mut self, ctx: &mut Ctx<'_>) {
        let due = self.queued.take_if(|queued| queued.until <= ctx.now);
        let Some(Queued { reporter, first, .. }) = due else { return };
        for seq in first..=self.sent {
            self.errors += 1;
            if !self.quiet {
                ctx.print(format!("From {reporter} icmp_seq={seq} Destination Host Unreachable\n"));
            }
        }
    }

    fn after(&mut self, ctx: &mut Ctx<'_>) -> Flow {
        if self.count.is_some_and(|count| self.sent >= count) {
            self.statistics(ctx);
            return Flow::Exit(i32::from(self.times.is_empty()));
        }
        let spent = ctx.now.since_us(self.last);
        self.sleeping = true;
        Flow::Ask(Ask::Sleep(self.interval_us.saturating_sub(spent)))
    }

    fn statistics(&self, ctx: &mut Ctx<'_>) {
        let received = self.times.len() as u64;
        let loss = (self.sent - received) * 100 / self.sent.max(1);
        let span = self.first.map_or(0, |first| ctx.now.since_us(first) / 1000);
        ctx.print(format!("\n--- {} ping statistics ---\n", self.host));
        let busybox = ctx.env.busybox;
        let packets = if busybox { " packets" } else { "" };
        let time = if busybox { String::new() } else { format!(", time {span}ms") };
        let errors = match self.errors {
            0 => String::new(),
            count => format!("+{count} errors, "),
        };
        ctx.print(format!(
            "{} packets transmitted, {received}{packets} received, {errors}{loss}% \
             packet loss{time}\n",
            self.sent
        ));
        if received == 0 {
            return;
        }
        let (low, high) =
            (self.times.iter().min().unwrap_or(&0), self.times.iter().max().unwrap_or(&0));
        let mean = self.times.iter().sum::<u64>() / received;
        let variance = self.times.iter().map(|t| t.abs_diff(mean).pow(2)).sum::<u64>() / received;
        if busybox {
            let (low, mean, high) = (part(*low), part(mean), part(*high));
            ctx.print(format!("round-trip min/avg/max = {low}/{mean}/{high} ms\n"));
            return;
        }
        ctx.print(format!(
            "rtt min/avg/max/mdev = {}/{}/{}/{} ms\n",
            part(*low),
            part(mean),
            part(*high),
            part(variance.isqrt())
        ));
    }
}

/// Milliseconds with three places.
fn part(us: u64) -> String {
    format!("{}.{:03}", us / 1000, us % 1000)
}

/// Three digits that count, as ping prints them.
fn ms(us: u64) -> String {
    match us {
        0..1_000 => format!("0.{us:03}"),
        1_000..10_000 => format!("{}.{:02}", us / 1000, us % 1000 / 10),
        10_000..100_000 => format!("{}.{}", us / 1000, us % 1000 / 100),
        _ => (us / 1000).to_string(),
    }
}
