//! A daemon's question to a registry: the catalog answers for the public ones, a web request goes
//! to any other.

use crate::event::Event;
use crate::lab::Lab;
use crate::request::ReplyTo;
use crate::{Machine, Origin, RequestId};
use api::Platform;
use engine::FetchReply;
use engine::apps::unknown::{Behaviour, is_stand_in};
use engine::registry::{Question, Reference, is_public};
use manager::LateImage;
use node::Node;
use sim::Host;
use support::Rc;

/// A public registry answers after so long.
const PUBLIC_US: u64 = 30_000;

impl Lab {
    /// The daemon of `node`, which acts, asks a registry.
    pub(crate) fn daemon_asks(&mut self, node: &Node, ticket: u64, mut question: Question) {
        let machine = node.machine();
        if let Question::Web { image, .. } = &mut question
            && let Some(image) = image.take()
        {
            Rc::make_mut(&mut self.catalog).keep(image);
        }
        let after_us = PUBLIC_US + self.net.slowness(Host(machine.0)).0 * 2;
        let (reply, after_us) = match (question, self.public_failure(machine)) {
            (Question::Web { host, port, request, .. }, _) if !is_public(&host) => {
                let (id, host) = (RequestId(self.number()), node.engine().by_hosts_file(&host));
                let ends = (Origin::Machine(machine), ReplyTo::Daemon { machine, ticket });
                return self.begin_request(id, ends, &host, port, request);
            }
            (_, Some((reason, after_us))) => {
                (FetchReply::Unreachable { reason: reason.to_owned() }, after_us)
            }
            (Question::Web { host, request, .. }, None) => {
                (Rc::make_mut(&mut self.catalog).serve(&host, &request, self.now), after_us)
            }
            (Question::Image(reference), None) => {
                let named = [reference.familiar_tagged(), reference.familiar_name()];
                match named.iter().any(|name| self.pull_fails.contains(name)) {
                    true => (FetchReply::NoManifest, PUBLIC_US),
                    false => (self.catalog.fetch(&reference), after_us),
                }
            }
        };
        let admit = |wish| self.hub_pulls.admit(node.engine().release(), machine.0, wish, self.now);
        let is_admitted = node.engine().hub_download(ticket, &reply).is_none_or(admit);
        let reply = if is_admitted { reply } else { FetchReply::TooManyPulls };
        self.after(after_us, Event::Registry { machine, ticket, reply: Box::new(reply) });
    }

    /// Gives an image a stand-in, unless the lab knows it. A registry outside of the lab's table
    /// cannot be asked, so each machine gets the stand-in of such an image at once. So does a
    /// machine that has an earlier stand-in, which `docker run` would not pull again.
    ///
    /// The services that lacked the image start over, as if it had always been there.
    pub fn add_stand_in(&mut self, reference: &Reference, behaviour: Behaviour) {
        let lacked = self.lacked_images();
        Rc::make_mut(&mut self.catalog).add_stand_in(reference, behaviour);
        let image = reference.to_string();
        for machine in self.all() {
            let has_earlier =
                self.at(machine).is_some_and(|node| node.engine().has_stand_in(&image));
            if has_earlier || !is_public(&reference.host) {
                self.preload(machine, &image);
            }
        }
        for (leader, reference) in lacked {
            if !self.is_unknown_image(&reference) {
                let (image, now) = (self.late_image(reference), self.now);
                self.act(leader, |node, _| node.handle_late_image(image, now));
                self.drain(leader);
            }
        }
    }

    /// The unknown images that services have asked for, each with the leader of their swarm.
    fn lacked_images(&self) -> Vec<(Machine, Reference)> {
        let mut all = Vec::new();
        for node in self.nodes() {
            let Some(leader) = node.manager().and_then(|manager| manager.leader.as_ref()) else {
                continue;
            };
            for image in leader.asked_images() {
                all.extend(Reference::parse(&image).map(|reference| (node.machine(), reference)));
            }
        }
        all.retain(|(_, reference)| self.is_unknown_image(reference));
        all
    }

    /// Only a public registry would have told a client the stand-in's digest and platform.
    fn late_image(&self, reference: Reference) -> LateImage {
        let name = reference.familiar();
        let Some(image) = self.image(&reference).filter(|_| is_public(&reference.host)) else {
            return LateImage::new(name.clone(), name, Vec::new());
        };
        let pinned = Reference { digest: Some(image.manifest), ..reference };
        let platform = Platform { architecture: "amd64".to_owned(), os: "linux".to_owned() };
        LateImage::new(name, pinned.familiar(), vec![platform])
    }

    /// Whether a pull finds an image that is no stand-in.
    #[must_use]
    pub fn has_real_image(&self, reference: &Reference) -> bool {
        self.image(reference).is_some_and(|image| !is_stand_in(&image.files))
            || self.catalog.fetch(reference) == FetchReply::Pushed
    }

    /// The known image that was probably meant by an unknown one.
    #[must_use]
    pub fn meant_image(&self, reference: &Reference) -> Option<String> {
        let meant = || engine::registry::meant_image(self.config().release, reference);
        self.is_unknown_image(reference).then(meant)?
    }

    /// Whether an image may exist outside, and only the lab lacks it. That is not so with one that
    /// was built here, one of a registry on the machines, or a wrong tag of an official image.
    #[must_use]
    pub fn is_unknown_image(&self, reference: &Reference) -> bool {
        let reply = self.catalog.fetch(&reference.clone().with_default_tag());
        let host = reference.host.split(':').next().unwrap_or_default();
        let is_missing = if is_public(&reference.host) {
            reply == FetchReply::Denied
                || reply == FetchReply::NoManifest && !reference.path.starts_with("library/")
        } else {
            host.contains('.') && !node::is_ipv4(host) && self.translated(None, host) == host
        };
        // An image's id reads like a tag of the repository `sha256`, and no registry has that.
        let is_id = reference.familiar_name() == "sha256";
        is_missing
            && !is_id
            && !self.nodes().any(|node| node.engine().has_image(&reference.familiar()))
    }

    /// The note about an image that the real registries refuse on the lab's day.
    #[must_use]
    pub fn gone_image(&self, reference: &Reference) -> Option<api::Note> {
        let reply = self.catalog.fetch(&reference.clone().with_default_tag());
        if let FetchReply::Gone { note, .. } = reply { Some(note) } else { None }
    }

    /// Why a machine does not reach the public registries, and when it notices.
    fn public_failure(&self, machine: Machine) -> Option<(&'static str, u64)> {
        if self.net.is_cut(Host(machine.0)) {
            let reason = "dial tcp: lookup registry-1.docker.io on 192.168.0.1:53: read udp: \
                          i/o timeout";
            return Some((reason, 15_000_000));
        }
        // recorded (`f_service_failing`): the name server's silence is waited for first
        let refused = ("dial tcp 192.168.0.1:443: connect: connection refused", 5_000_000);
        self.registry_off.then_some(refused)
    }

    /// Why the last start of a machine's dockerd failed, if it did.
    #[must_use]
    pub fn start_refusal(&self, machine: Machine) -> Option<&str> {
        self.at(machine)?.starts().last_failure()
    }

    /// The keys of a machine's `daemon.json` that have no effect in the lab.
    #[must_use]
    pub fn ignored_settings(&self, machine: Machine) -> Vec<String> {
        self.at(machine).map(|node| node.engine().ignored_settings()).unwrap_or_default()
    }

    /// A machine's systemd reads the unit of dockerd again.
    pub fn load_unit(&mut self, machine: Machine) {
        self.act(machine, |node, _| node.load_unit());
    }

    /// A machine's dockerd reads its `daemon.json` again. Gives [`Self::ignored_settings`].
    pub fn reload_settings(&mut self, machine: Machine) -> Vec<String> {
        self.act(machine, |node, _| node.reload_settings());
        self.refresh_view();
        self.ignored_settings(machine)
    }
}
