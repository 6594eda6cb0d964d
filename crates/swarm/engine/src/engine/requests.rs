//! Which part of the engine answers a request, and whether at once or later.

use super::{Engine, Job, no_such, timing};
use api::{ApiError, Request, Response, Timestamp};
use sim::Streams;

impl Engine {
    /// `None`: answered later.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the rest is answered at once, by `query`")]
    pub(super) fn dispatch(
        &mut self,
        call: u64,
        req: Request,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Option<Result<Response, ApiError>> {
        if !self.is_up() {
            return Some(Err(ApiError::new(503, "the daemon is not running")));
        }
        use Request as R;
        match req {
            R::ContainerCreate { .. }
            | R::ContainerStart { .. }
            | R::ContainerStop { .. }
            | R::ContainerRestart { .. }
            | R::ContainerKill { .. }
            | R::ContainerPause { .. }
            | R::ContainerUnpause { .. }
            | R::ContainerRemove { .. }
            | R::ContainerRename { .. }
            | R::ContainerUpdate { .. }
            | R::ContainerWait { .. } => self.container_call(call, req, now, rng),
            R::ContainerLogs { .. }
            | R::ContainerAttach { .. }
            | R::ContainerStats { .. }
            | R::Events { .. } => self.stream_call(call, req, now),
            R::ExecCreate { .. } | R::ExecStart { .. } => self.exec_call(call, req, now, rng),
            R::ImagePull { .. } | R::DistributionInspect { .. } | R::Registry(_) => {
                self.pull_call(call, req)
            }
            R::ImageWork(work) => self.image_work(call, *work, now),
            R::ContainerCommit { .. }
            | R::VolumeCreate { .. }
            | R::VolumeRemove { .. }
            | R::VolumePrune { .. }
            | R::NetworkCreate { .. }
            | R::NetworkRemove { .. }
            | R::NetworkConnect { .. }
            | R::NetworkDisconnect { .. }
            | R::NetworkPrune { .. } => {
                let bridge = matches!(req, R::NetworkCreate { .. });
                let range = if bridge { timing::BRIDGE } else { timing::OBJECT };
                self.drawn(now, range, Job::Later { call, request: Box::new(req) }, rng);
                None
            }
            other => Some(self.query(other, now)),
        }
    }

    /// Answers the requests that take no time.
    #[expect(clippy::wildcard_enum_match_arm, reason = "what is about the swarm is refused as one")]
    fn query(&mut self, req: Request, now: Timestamp) -> Result<Response, ApiError> {
        use Request as R;
        match req {
            R::Version => Ok(Response::Version(Box::new(self.version()))),
            R::Info => Ok(Response::Info(Box::new(self.info()))),
            R::SystemDf => Ok(Response::DiskUsage(Box::new(self.disk_usage()))),
            R::ContainerList { all, limit, filters, .. } => {
                self.container_list(all, limit, &filters).map(Response::Containers)
            }
            R::ContainerInspect { container, .. } => {
                let id = self.find(&container)?;
                let found = self.container(id).ok_or_else(|| no_such(&container))?;
                Ok(Response::Container(Box::new(found.inspect())))
            }
            R::ContainerTop { container, args } => {
                let result = self.top(&container, &args);
                self.tell_done(&container, "top", result, now)
            }
            R::ContainerDiff { container } => {
                let id = self.find(&container)?;
                let found = self.container(id).ok_or_else(|| no_such(&container))?;
                let rows = found.changes().into_iter().map(|(path, kind, _)| (kind, path));
                Ok(Response::Diff(rows.collect()))
            }
            R::ContainerPrune { filters } => self.container_prune(&filters, now),
            R::ContainerReadFile { container, path } => {
                let result = self.read_out(&container, &path);
                self.tell_done(&container, "archive-path", result, now)
            }
            R::ContainerWriteFiles { container, path, name, archive } => {
                let result = self.write_in(&container, &path, &name, &archive, now);
                self.tell_done(&container, "extract-to-dir", result, now)
            }
            R::ResizeTty { container, .. } => self.find(&container).map(|_| Response::Done),
            R::ImageList { all, filters } => self.image_list(all, &filters).map(Response::Images),
            R::ImageInspect { image } => self.image_inspect(&image),
            R::ImageHistory { image } => self.image_history(&image),
            R::ImageRemove { image, force, no_prune } => {
                self.image_remove(&image, force, !no_prune, now)
            }
            R::ImageTag { image, target } => self.image_tag(&image, &target, now),
            R::ImagePrune { filters } => self.image_prune(&filters, now),
            R::NetworkList { filters } => self.network_list(&filters).map(Response::Networks),
            R::NetworkInspect { network, .. } => self.network_inspect(&network),
            R::VolumeList { filters } => self.volume_list(&filters).map(Response::Volumes),
            R::VolumeInspect { volume } => self.volume_inspect(&volume),
            _ => Err(ApiError::new(501, "not a request for an engine")),
        }
    }

    /// `docker cp` and `docker top` leave an event if they found what was asked for.
    fn tell_done(
        &mut self,
        container: &str,
        action: &str,
        result: Result<Response, ApiError>,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        if result.is_ok() {
            let id = self.find(container)?;
            self.container_event(now, id, action, &[]);
        }
        result
    }

    /// Changes of volumes, networks and images, once their time is over.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only what `dispatch` put off comes here")]
    pub(super) fn change_now(
        &mut self,
        req: Request,
        now: Timestamp,
        rng: &mut Streams,
    ) -> Result<Response, ApiError> {
        use Request as R;
        match req {
            R::VolumeCreate { name, driver, options, labels } => {
                self.volume_create(&name, &driver, options, labels, now, rng)
            }
            R::ContainerCommit { container, reference, author, comment, changes, pause } => {
                self.commit(&container, &reference, [author, comment], &changes, pause, now)
            }
            R::VolumeRemove { volume, force } => self.volume_remove(&volume, force, now),
            R::VolumePrune { filters } => self.volume_prune(&filters, now),
            R::NetworkCreate { spec, check_duplicate, .. } => {
                self.network_create(spec, check_duplicate, now, rng)
            }
            R::NetworkRemove { network } => self.network_remove(&network, now),
            R::NetworkConnect { network, container, endpoint } => {
                self.network_connect(&network, &container, endpoint, now, rng)
            }
            R::NetworkDisconnect { network, container, force } => {
                self.network_disconnect(&network, &container, force, now)
            }
            R::NetworkPrune { filters } => self.network_prune(&filters, now),
            _ => Err(ApiError::new(501, "not a request for an engine")),
        }
    }
}
