//! Fetching an image: the manifest, then its layers, three at a time, unpacked in order
//! (moby `distribution/pull_v2.go`, `xfer`).

use super::containerd::{as_stored, digest_of};
use super::talk;
use super::talk::{Next, Purpose, Said, Talk, failure};
use crate::engine::{Engine, EngineAnswer, Job, timing};
use crate::registry::{Download, FetchReply, ImageData, LAYER_US, Question, is_public};
use api::{ApiError, Digest, ErrorKind, Item, Platform, PullItem, Response, Timestamp};
use apps::distribution::{blobs_of, digest};
use os::NetAnswer;
use serde_json::Value;
use sim::Streams;
use support::Rc;

/// Layers fetched at the same time (`max-concurrent-downloads`).
const AT_ONCE: usize = 3;
/// Microseconds for a layer from a registry among the machines.
const NEAR_LAYER_US: u64 = 250_000;

/// What a pull waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::engine) enum Step {
    Tags,
    Manifest,
    /// The configuration, or a layer.
    Blob,
}

/// Where a layer stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LayerState {
    Here,
    Waiting,
    Coming { until: Timestamp },
    Arrived,
    Unpacking { until: Timestamp },
    Done,
}

/// A pull under way.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Pull {
    talk: Talk,
    image: Rc<ImageData>,
    layer_us: u64,
    stages: Vec<LayerState>,
    /// Bytes of progress told so far per layer are a share of time; this is when it began.
    began: Vec<Timestamp>,
}

impl Talk {
    /// A public registry knows most images without a conversation.
    pub(super) fn ask_image(&mut self) -> Next {
        if is_public(&self.reference.host) {
            return Next::Ask(Question::Image(self.reference.clone()));
        }
        self.ask_manifest()
    }

    pub(super) fn manifest_path(&self) -> String {
        let which = match self.reference.digest {
            Some(digest) => format!("sha256:{digest}"),
            None => self.reference.tag.clone().unwrap_or_default(),
        };
        format!("manifests/{which}")
    }

    pub(super) fn ask_manifest(&mut self) -> Next {
        self.ask(talk::Step::Pull(Step::Manifest), "GET", &self.manifest_path())
    }

    pub(super) fn ask_tags(&mut self) -> Next {
        self.ask(talk::Step::Pull(Step::Tags), "GET", "tags/list")
    }

    /// The image is known, all but its layers.
    pub(in crate::engine) fn found(&self, image: Rc<ImageData>, layer_us: u64) -> Next {
        match self.purpose == Purpose::Digest {
            true => digest_is(image.manifest),
            false => Next::Layers(as_stored(self.release, image), layer_us),
        }
    }

    pub(in crate::engine) fn denied(&self) -> ApiError {
        let repository = self.reference.familiar_name();
        ApiError::of(404, ErrorKind::PullDenied { repository }, self.release)
    }

    /// Docker Hub's sentence is that of docker/hub-feedback#2464, and after a login that of its
    /// docs. moby's `translateRegistryError` puts its own words before it.
    pub(super) fn too_many_pulls(&self) -> ApiError {
        let limit = match self.user() {
            None => "unauthenticated pull rate limit. https://www.docker.com/increase-rate-limit",
            Some(_) => {
                "pull rate limit. You may increase the limit by authenticating and upgrading: \
                 https://www.docker.com/increase-rate-limits"
            }
        };
        ApiError::new(429, format!("error from registry: You have reached your {limit}"))
    }

    pub(super) fn no_manifest(&self) -> ApiError {
        ApiError::of(404, ErrorKind::NoManifest(self.reference.clone()), self.release)
    }
}

fn digest_is(digest: Digest) -> Next {
    let platform = Platform { architecture: "amd64".to_owned(), os: "linux".to_owned() };
    Next::Done(Response::Distribution { digest, platforms: vec![platform] })
}

impl Engine {
    /// The manifest that this engine will download from Docker Hub after that reply to a ticket.
    #[must_use]
    pub fn hub_download(&self, ticket: u64, reply: &FetchReply) -> Option<Download> {
        let talk = self.registry_tickets.get(&ticket)?;
        let is_cached = if let FetchReply::Found { image, .. } = reply {
            // BuildKit keeps its bases in no list of images.
            let is_base = crate::engine::build::owner(talk.call).is_some()
                && image.layers.iter().all(|layer| self.has_layer(layer.chain));
            is_base || self.images.contains_key(&as_stored(talk.release, Rc::clone(image)).id)
        } else if matches!(reply, FetchReply::Pushed) {
            self.has_image(&talk.reference.familiar())
        } else {
            return None;
        };
        let same =
            |other: &Talk| other.purpose == Purpose::Pull && other.reference == talk.reference;
        // To pin a service's image, a manager reads the manifest each time.
        let is_here = talk.purpose == Purpose::Pull
            && (is_cached || self.pulls.values().any(|pull| same(&pull.talk)));
        let is_shared = self.registry_tickets.iter().any(|(own, it)| *own < ticket && same(it));
        let counts = talk.reference.host == "docker.io" && !is_here;
        counts.then(|| Download { user: talk.user(), is_shared })
    }

    /// Manifest and blobs are asked for one by one; the time of the layers passes afterwards.
    pub(super) fn pull_hears(
        &mut self,
        talk: &mut Talk,
        step: Step,
        answer: NetAnswer,
        image: Option<Rc<ImageData>>,
    ) -> Said {
        let response = talk.response("Get", answer)?;
        let refused = |talk: &Talk| {
            let (code, error) = talk.refusal(&response);
            let name = talk.reference.familiar_name();
            match code.as_str() {
                _ if talk.is_by_containerd()
                    && step == Step::Manifest
                    && response.status == 404 =>
                {
                    talk.no_manifest()
                }
                "DENIED" => talk.denied(),
                "MANIFEST_UNKNOWN" => talk.no_manifest(),
                "NAME_UNKNOWN" => error.within(&format!("repository {name} not found")),
                "BLOB_UNKNOWN" => failure("unknown blob"),
                _ => error,
            }
        };
        if response.status != 200 {
            return Err(refused(talk));
        }
        match step {
            Step::Tags => {
                let list: Value = serde_json::from_slice(&response.body).unwrap_or_default();
                let tags = list["tags"].as_array().into_iter().flatten().rev();
                talk.tags = tags.filter_map(Value::as_str).map(str::to_owned).collect();
                return Ok(self.pull_next_tag(talk));
            }
            Step::Manifest => {
                let named = digest(response.headers.get("Docker-Content-Digest"));
                let read = named.zip(blobs_of(&response.body));
                (talk.manifest, talk.blobs) = read.ok_or_else(|| refused(talk))?;
                if talk.purpose == Purpose::Digest {
                    return Ok(digest_is(talk.manifest));
                }
                talk.blobs.reverse();
                // The registry knows an image by its id, which for containerd is this digest.
                talk.image = image;
            }
            Step::Blob => {
                // A task's error is only a string, so the text names the thing too.
                let unknown = || {
                    failure(api::Complaint {
                        text: api::not_modelled("an image that did not come from docker push")
                            .plain(),
                        note: Some(api::not_modelled(api::note!("note.image.not-pushed")).into()),
                    })
                };
                let image = talk.image.take().or(image).ok_or_else(unknown)?;
                talk.blobs.pop();
                let here = |blob: Digest| {
                    image.layers.iter().any(|l| l.blob == blob && self.has_layer(l.chain))
                };
                talk.blobs.retain(|blob| !here(*blob));
                talk.image = Some(image);
            }
        }
        Ok(match (talk.blobs.last(), &talk.image) {
            (None, Some(image)) => {
                let manifest = if talk.is_by_containerd() { image.manifest } else { talk.manifest };
                let image = ImageData { manifest, ..ImageData::clone(image) };
                let far = is_public(&talk.reference.host);
                Next::Layers(Rc::new(image), if far { LAYER_US } else { NEAR_LAYER_US })
            }
            (blob, _) => {
                let below = format!("blobs/sha256:{}", blob.copied().unwrap_or_default());
                talk.ask(talk::Step::Pull(Step::Blob), "GET", &below)
            }
        })
    }

    /// The next tag's turn, or the end.
    fn pull_next_tag(&mut self, talk: &mut Talk) -> Next {
        if let Some(tag) = talk.tags.pop() {
            talk.reference.tag = Some(tag);
            return talk.ask_image();
        }
        if !talk.release.has_containerd_store() {
            self.pull_status(talk.call, talk.newer, &talk.asked_name());
        }
        Next::Done(Response::Done)
    }

    fn pull_status(&mut self, call: u64, newer: bool, name: &str) {
        let how = if newer { "Downloaded newer image" } else { "Image is up to date" };
        self.line(call, format!("Status: {how} for {name}"));
    }

    pub(in crate::engine) fn line(&mut self, call: u64, text: String) {
        self.item(call, Item::Pull(PullItem::Line(text)));
    }

    /// The line of a layer.
    pub(in crate::engine) fn status(&mut self, call: u64, layer: Digest, status: &str) {
        let (id, status) = (layer.short(), status.to_owned());
        self.item(call, Item::Pull(PullItem::Layer { id, status, current: 0, total: 0 }));
    }

    fn layer(&mut self, call: u64, image: &ImageData, k: usize, status: &str) {
        if let Some(layer) = image.layers.get(k) {
            self.status(call, layer.blob, status);
        }
    }

    pub(super) fn begin_pull(
        &mut self,
        talk: Talk,
        image: Rc<ImageData>,
        layer_us: u64,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let Talk { call, ref reference, .. } = talk;
        let what = match (&reference.tag, reference.digest) {
            (_, Some(digest)) => format!("{}@sha256:{digest}", reference.name_only()),
            (Some(tag), None) => tag.clone(),
            (None, None) => String::new(),
        };
        self.line(call, format!("{what}: Pulling from {}", reference.path));
        let stages = if self.images.contains_key(&image.id) {
            Vec::new()
        } else {
            let mut stages = Vec::new();
            for (k, layer) in image.layers.iter().enumerate() {
                let here = self.has_layer(layer.chain);
                if !here {
                    self.layer(call, &image, k, "Pulling fs layer");
                } else if !talk.is_by_containerd() {
                    self.layer(call, &image, k, "Already exists");
                }
                stages.push(if here { LayerState::Here } else { LayerState::Waiting });
            }
            stages
        };
        let began = vec![now; stages.len()];
        let id = self.ticket();
        let pull = Pull { talk, image, layer_us, stages, began };
        self.pulls.insert(id, pull);
        self.pull_step(id, now, rng);
    }

    /// Moves every layer on that can move, then sleeps until the next one can.
    pub(in crate::engine) fn pull_step(&mut self, id: u64, now: Timestamp, rng: &mut Streams) {
        if let Some(mut talk) = self.registry_tickets.remove(&id) {
            let next = self.push_waited(&mut talk);
            return self.talk_on(talk, Ok(next), now, rng);
        }
        let Some(mut pull) = self.pulls.remove(&id) else {
            return;
        };
        if self.disk_full && !pull.stages.is_empty() {
            let text = "write /var/lib/docker/tmp/GetImageBlob: no space left on device";
            return self.done(pull.talk.call, Err(ApiError::new(500, text)));
        }
        for k in 0..pull.stages.len() {
            self.arrive(&mut pull, k, now);
        }
        self.fetch_more(&mut pull, now, rng);
        self.unpack(&mut pull, now, rng);
        let next = pull.stages.iter().filter_map(|stage| match stage {
            LayerState::Coming { until } | LayerState::Unpacking { until } => Some(*until),
            LayerState::Here | LayerState::Waiting | LayerState::Arrived | LayerState::Done => None,
        });
        match next.min() {
            Some(at) => {
                self.pulls.insert(id, pull);
                self.schedule(at, Job::Pull { pull: id });
            }
            None => self.pull_done(pull, now, rng),
        }
    }

    fn arrive(&mut self, pull: &mut Pull, k: usize, now: Timestamp) {
        let Some(stage) = pull.stages.get_mut(k) else {
            return;
        };
        match *stage {
            LayerState::Coming { until } if until <= now => {
                *stage = LayerState::Arrived;
                if !pull.talk.is_by_containerd() {
                    self.layer(pull.talk.call, &pull.image, k, "Verifying Checksum");
                }
                self.layer(pull.talk.call, &pull.image, k, "Download complete");
            }
            LayerState::Unpacking { until } if until <= now => {
                *stage = LayerState::Done;
                self.layer(pull.talk.call, &pull.image, k, "Pull complete");
            }
            LayerState::Coming { .. }
            | LayerState::Unpacking { .. }
            | LayerState::Here
            | LayerState::Waiting
            | LayerState::Arrived
            | LayerState::Done => {}
        }
    }

    fn fetch_more(&mut self, pull: &mut Pull, now: Timestamp, rng: &mut Streams) {
        let coming = |stage: &&LayerState| matches!(stage, LayerState::Coming { .. });
        let mut room = AT_ONCE.saturating_sub(pull.stages.iter().filter(coming).count());
        for (stage, began) in pull.stages.iter_mut().zip(&mut pull.began) {
            if room == 0 || *stage != LayerState::Waiting {
                continue;
            }
            room -= 1;
            // a tenth more or less
            let spread = pull.layer_us / 10;
            let draws = rng.stream(&format!("engine/{}/pull", self.facts.hostname));
            let us = pull.layer_us - spread + draws.range(0, spread * 2 + 1);
            *began = now;
            *stage = LayerState::Coming { until: Timestamp(now.0 + us) };
        }
    }

    /// The lowest layer that is not in place is unpacked once it has arrived.
    fn unpack(&mut self, pull: &mut Pull, now: Timestamp, rng: &mut Streams) {
        let next =
            pull.stages.iter_mut().find(|s| !matches!(s, LayerState::Here | LayerState::Done));
        if let Some(stage) = next
            && *stage == LayerState::Arrived
        {
            let us = timing::draw(timing::EXTRACT, &self.facts.hostname, rng);
            *stage = LayerState::Unpacking { until: Timestamp(now.0 + us) };
        }
    }

    fn pull_done(&mut self, pull: Pull, now: Timestamp, rng: &mut Streams) {
        let Pull { mut talk, image, .. } = pull;
        let before = self.find_image(&talk.reference.familiar()).ok().map(|image| image.id);
        talk.newer |= before != Some(image.id);
        self.line(talk.call, format!("Digest: sha256:{}", digest_of(talk.release, &image)));
        let id = image.id;
        self.store_image(image, &talk.reference);
        if talk.is_by_containerd() {
            self.images.set_tagged(id, now);
            self.pull_status(talk.call, before != Some(id), &talk.reference.familiar());
        }
        self.tag_done(&talk, "pull", now);
        let next = self.pull_next_tag(&mut talk);
        self.talk_on(talk, Ok(next), now, rng);
    }

    /// Every answer that is still to come for the pulls of a call is dropped with it.
    pub(in crate::engine) fn forget_pulls(&mut self, call: u64) {
        self.pulls.retain(|_, pull| pull.talk.call != call);
        self.registry_tickets.retain(|_, talk| talk.call != call);
        self.answers
            .retain(|(own, answer)| *own != call || matches!(answer, EngineAnswer::Done(_)));
    }
}
