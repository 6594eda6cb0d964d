//! Describes each hop of a request trace in words.

use super::{Count, Fate, Spot, Step, Turn, address, cause, result};
use api::Timestamp;
use lab::request_trace::{Balancer, FailureSite, Leg, Network, Party, RequestTrace, Seen, Station};
use lab::{Machine, View};
use locale::{Language, say};

pub(super) struct Narrator<'a> {
    pub(super) view: &'a View,
    pub(super) now: Timestamp,
    pub(super) hides_causes: bool,
    /// A proxy or a balancer has a part in the request, so no step may say that it passes none.
    pub(super) is_spread: bool,
    pub(super) language: Language,
}

/// A leg between the stations before and after it.
struct Passage<'a> {
    from: &'a Station,
    leg: &'a Leg,
    next: Option<&'a Party>,
}

fn passages(trace: &RequestTrace) -> impl Iterator<Item = Passage<'_>> {
    let before = [&trace.caller].into_iter().chain(trace.legs.iter().map(|leg| &leg.to));
    before.zip(&trace.legs).zip(1..).map(|((from, leg), after): (_, usize)| Passage {
        from,
        leg,
        next: trace.legs.get(after).and_then(|next| next.to.party()),
    })
}

const fn has_answer(seen: Seen) -> bool {
    matches!(seen, Seen::Status(_) | Seen::Accepted | Seen::Rejected)
}

/// A step that does not travel.
const fn stop(to: Spot, title: String, caption: String) -> Step {
    Step {
        from: None,
        to,
        network: None,
        fate: Fate::Arrives,
        is_answered: false,
        title,
        caption,
        packet: String::new(),
    }
}

impl Narrator<'_> {
    pub(super) fn name(&self, machine: Machine) -> &str {
        self.view.machines.iter().find(|own| own.machine == machine).map_or("", |own| &own.name)
    }

    /// `web.2 (node3)`
    pub(super) fn party(&self, party: &Party) -> String {
        format!("{} ({})", party.name, self.name(party.machine))
    }

    /// Whether a request's way may be shown. Who has sent a 404 would be a clue too.
    pub(super) fn may_tell(&self, trace: &RequestTrace) -> bool {
        !self.hides_causes || matches!(trace.seen(self.now), Seen::Status(..400) | Seen::Accepted)
    }

    pub(super) fn client(&self, caller: &Station) -> String {
        match (caller.party(), caller.machine()) {
            (Some(party), _) => say!(self.language => "story.client.container", name = party.name),
            (None, Some(own)) => {
                say!(self.language => "story.client.machine", machine = self.name(own))
            }
            (None, None) => say!(self.language => "story.client.outside"),
        }
    }

    pub(super) fn steps(&self, trace: &RequestTrace) -> Vec<Step> {
        let (language, mut steps) = (self.language, Vec::new());
        let mut start = Spot::Client;
        if let Some(party) = trace.caller.party() {
            let own = trace.legs.first().filter(|leg| matches!(leg.network, Network::Docker(_)));
            let own = own.map(|leg| leg.source.clone()).unwrap_or_default();
            start = Spot::Container { party: party.clone(), address: own };
            let (caller, address) = (self.party(party), address(&trace.asked));
            let title = say!(language => "story.title.calls", caller, address);
            steps.push(stop(
                start.clone(),
                title,
                say!(language => "story.begins", caller, address),
            ));
        }
        self.add_steps(trace, start, &mut steps);
        let seen = trace.seen(self.now);
        if seen == Seen::Waiting {
            return steps;
        }
        let (result, server) = (result(trace, seen, language), self.server(trace));
        let (fate, title, caption) = match has_answer(seen) {
            true => (
                Fate::Returns,
                say!(language => "story.title.returns", result),
                say!(language => "story.returns", server, result),
            ),
            false => (
                Fate::Ends,
                say!(language => "story.title.ends", result),
                say!(language => "story.ends", result),
            ),
        };
        steps.push(Step { fate, ..stop(Spot::Client, title, caption) });
        steps
    }

    /// The last station of a request, by its name.
    pub(super) fn server(&self, trace: &RequestTrace) -> String {
        let party = trace.last_station().party();
        party.map_or_else(|| trace.asked.host.clone(), |party| self.party(party))
    }

    /// Adds the steps of a request that begins at a spot, and then those of its calls.
    fn add_steps(&self, trace: &RequestTrace, mut at: Spot, steps: &mut Vec<Step>) {
        let place = trace.failure.as_ref().map(|failure| failure.place);
        let look_up = self.look_up(trace);
        let dies_in_look_up = look_up.is_some() && place == Some(FailureSite::LookUp);
        steps.extend(look_up);
        for passage in passages(trace) {
            let step = self.step(trace, &passage);
            let from = std::mem::replace(&mut at, step.to.clone());
            steps.push(Step { from: Some(from), ..step });
        }
        if trace.legs.is_empty() && !dies_in_look_up {
            let title =
                say!(self.language => "story.title.no-way", address = address(&trace.asked));
            steps.push(stop(at.clone(), title, String::new()));
        }
        let Some(last) = steps.last_mut() else { return };
        let is_culprit = trace.culprit().is_some_and(|culprit| culprit.id == trace.id);
        if let Some(failure) = trace.failure.as_ref().filter(|_| is_culprit) {
            last.caption = self.cause(trace, &failure.cause);
            last.fate = Fate::Dies;
            if let Some(edge) = cause::edge(trace) {
                last.fate = Fate::Lost(edge);
                last.title = say!(self.language => "story.title.lost", server = self.server(trace));
            }
        }
        self.add_choice(trace, &mut last.caption);
        if trace.calls_left_out > 0 && !self.hides_causes {
            last.caption += " ";
            last.caption +=
                &say!(self.language => "story.more-calls", count = trace.calls_left_out);
        }
        for call in trace.calls.iter().filter(|call| self.may_tell(call)) {
            self.add_steps(call, at.clone(), steps);
        }
    }

    /// The step in which a container looks a name up.
    fn look_up(&self, trace: &RequestTrace) -> Option<Step> {
        let party = trace.caller.party()?;
        let has_failed = trace.failure.as_ref().is_some_and(|own| own.place == FailureSite::LookUp);
        if trace.resolved.is_empty() && !has_failed {
            return self.known_name(party, trace);
        }
        let (language, caller, name) = (self.language, &party.name, &trace.asked.host);
        let address = trace.resolved.first().map_or("?", String::as_str);
        let caption = match (trace.resolved.len(), trace.legs.first().map(|leg| &leg.to)) {
            (count @ 2.., _) => {
                say!(language => "story.name.several", caller, name, count, address)
            }
            (_, Some(Station::Balancer(_))) => {
                say!(language => "story.name.vip", caller, name, address)
            }
            _ => say!(language => "story.name.single", caller, name, address),
        };
        let title = format!("DNS: {name} → {address}");
        let address = trace.resolved.first().cloned();
        Some(stop(
            Spot::Name { machine: party.machine, name: name.clone(), address, is_asked: true },
            title,
            caption,
        ))
    }

    /// The step of a caller that has a service's address already, as nginx has since its start.
    fn known_name(&self, party: &Party, trace: &RequestTrace) -> Option<Step> {
        let Station::Balancer(Balancer { service, vip, .. }) = &trace.legs.first()?.to else {
            return None;
        };
        let caption = say!(self.language => "story.name.known", caller = party.name, service, vip);
        let (name, address) = (service.clone(), Some(vip.clone()));
        let spot = Spot::Name { machine: party.machine, name, address, is_asked: false };
        Some(stop(spot, format!("VIP: {service} → {vip}"), caption))
    }

    fn step(&self, trace: &RequestTrace, passage: &Passage<'_>) -> Step {
        let (language, Leg { to, source, destination, port, .. }) = (self.language, passage.leg);
        let network = match &passage.leg.network {
            Network::Docker(name) => Some(name.clone()),
            Network::Cable | Network::Host => None,
        };
        let step = match to {
            Station::Outside | Station::Machine(_) => {
                let host = &trace.asked.host;
                stop(Spot::Internet, host.clone(), say!(language => "story.internet", host))
            }
            Station::Port(entry) => {
                let (machine, address) = (self.name(*entry), address(&trace.asked));
                stop(
                    Spot::Port { machine: *entry, port: *port },
                    say!(language => "story.title.port", machine, port),
                    say!(language => "story.port", address, machine, port),
                )
            }
            Station::Balancer(balancer) => self.at_balancer(trace, balancer, passage.next),
            Station::Container(party) => {
                self.at_container(passage, party, network.as_deref().unwrap_or("host"))
            }
        };
        let is_answered = has_answer(trace.seen(self.now));
        Step { network, is_answered, packet: format!("{source} → {destination}:{port}"), ..step }
    }

    fn at_balancer(&self, trace: &RequestTrace, balancer: &Balancer, next: Option<&Party>) -> Step {
        let (language, machine) = (self.language, self.name(balancer.machine));
        let turn = |party: &Party| {
            let slot = party.name.strip_prefix(&balancer.service).filter(|slot| !slot.is_empty());
            Turn {
                name: slot.map_or_else(|| self.party(party), |_| party.name.clone()),
                label: slot.unwrap_or_else(|| self.name(party.machine)).to_owned(),
                is_chosen: next.is_some_and(|chosen| chosen.task == party.task),
            }
        };
        let (address, turns) = (&balancer.address, balancer.turns.iter().map(turn).collect());
        let spot = Spot::Balancer { machine: balancer.machine, address: address.clone(), turns };
        let Some(Party { name: task, .. }) = next else {
            return stop(spot, say!(language => "story.title.balancer", machine), String::new());
        };
        if trace.is_reused {
            let title = say!(language => "story.title.keeps", machine, task);
            return stop(spot, title, say!(language => "story.keeps", machine, task));
        }
        let caption =
            say!(language => "story.chooses", machine, task, address, count = balancer.tasks);
        stop(spot, say!(language => "story.title.chooses", machine, task), caption)
    }

    fn at_container(&self, passage: &Passage<'_>, party: &Party, network: &str) -> Step {
        let (language, server, machine) = (self.language, &party.name, self.name(party.machine));
        let caption = match passage.from {
            Station::Port(_) if self.is_spread => say!(language => "story.leads", server),
            Station::Port(_) => say!(language => "story.direct", server),
            Station::Container(caller) => {
                say!(language => "story.calls", caller = caller.name, server, machine, network)
            }
            from if from.machine() == Some(party.machine) => {
                say!(language => "story.stays", server, machine)
            }
            Station::Outside | Station::Machine(_) | Station::Balancer(_) => {
                say!(language => "story.crosses", server, machine, network)
            }
        };
        let title = match passage.from {
            Station::Port(_) if self.is_spread => {
                say!(language => "story.title.leads", server, machine)
            }
            Station::Port(_) => say!(language => "story.title.direct", server, machine),
            Station::Outside
            | Station::Machine(_)
            | Station::Balancer(_)
            | Station::Container(_) => {
                say!(language => "story.title.container", server, machine, network)
            }
        };
        let address = passage.leg.destination.clone();
        stop(Spot::Container { party: party.clone(), address }, title, caption)
    }

    pub(super) fn summary(&self, trace: &RequestTrace) -> String {
        let mut summary = self.outcome(trace);
        self.add_down(&self.relays(trace), &mut summary);
        summary
    }

    fn outcome(&self, trace: &RequestTrace) -> String {
        let (language, seen, server) = (self.language, trace.seen(self.now), self.server(trace));
        let result = result(trace, seen, language);
        if !self.may_tell(trace) {
            return say!(language => "story.hidden", result);
        }
        if let Some((culprit, cause)) = trace.culprit().zip(trace.cause()) {
            let cause = self.cause(culprit, cause);
            let is_passed_on = culprit.id != trace.id && matches!(seen, Seen::Status(_));
            return match is_passed_on {
                true => say!(language => "story.sum.passed-on", cause, server, result),
                false => cause,
            };
        }
        if matches!(seen, Seen::Waiting | Seen::Silence) {
            return say!(language => "story.sum.slow", server);
        }
        if let Some(summary) = self.relayed(trace, &result) {
            return self.with_helpers(summary, self.behind_proxies(trace));
        }
        let balancer = trace.legs.iter().find(|leg| matches!(leg.to, Station::Balancer(_)));
        let summary = match balancer.and_then(|leg| Some(self.name(leg.to.machine()?))) {
            Some(machine) if trace.is_reused => {
                say!(language => "story.sum.kept", machine, server, result)
            }
            Some(machine) => say!(language => "story.sum.balanced", machine, server, result),
            None if self.is_spread => say!(language => "story.sum.reached", server, result),
            None => say!(language => "story.sum.direct", server, result),
        };
        self.with_helpers(summary, trace)
    }

    /// Adds to a summary the servers that a request's own server has called.
    fn with_helpers(&self, mut summary: String, trace: &RequestTrace) -> String {
        let mut helpers = Vec::new();
        trace.calls.iter().for_each(|call| self.count(call, &mut helpers));
        if !helpers.is_empty() {
            let names: Vec<String> = helpers.iter().map(|count| self.party(&count.party)).collect();
            summary += " ";
            summary += &say!(self.language => "story.sum.behind", servers = names.join(", "));
        }
        summary
    }

    /// Counts a good answer for each container that had a part in it.
    pub(super) fn count(&self, trace: &RequestTrace, tally: &mut Vec<Count>) {
        let seen = trace.seen(self.now);
        let is_answered = seen != Seen::Waiting && !seen.is_failure() && self.may_tell(trace);
        let Some(party) = trace.last_station().party().filter(|_| is_answered) else { return };
        match tally.iter_mut().find(|count| count.party.container == party.container) {
            Some(count) => count.answers += 1,
            None => tally.push(Count { party: party.clone(), answers: 1 }),
        }
        trace.calls.iter().for_each(|call| self.count(call, tally));
    }

    /// `6 requests: web.1 ×2, web.2 ×2, 2 failures`. Each request counts once, so the parts add up.
    pub(super) fn totals(&self, round: &[&RequestTrace]) -> String {
        let sound = round.iter().filter(|trace| !trace.seen(self.now).is_failure());
        let mut ends: Vec<String> = sound.map(|trace| self.end(trace)).collect();
        ends.sort();
        let counted = |alike: &[String]| format!("{} ×{}", alike[0], alike.len());
        let mut parts: Vec<String> = ends.chunk_by(String::eq).map(counted).collect();
        let failures = round.len() - ends.len();
        parts.push(say!(self.language => "story.failures", count = failures));
        say!(self.language => "story.totals", count = round.len(), parts = parts.join(", "))
    }

    /// The container that has answered behind any proxies, or else what the client has seen.
    fn end(&self, trace: &RequestTrace) -> String {
        let seen = trace.seen(self.now);
        match self.behind_proxies(trace).last_station().party() {
            Some(party) if seen != Seen::Waiting && self.may_tell(trace) => self.party(party),
            Some(_) | None => result(trace, seen, self.language),
        }
    }
}
