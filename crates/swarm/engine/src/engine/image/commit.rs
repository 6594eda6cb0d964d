//! `docker commit`: an image of a container (moby `daemon/commit.go`).
//!
//! **Left out:** the image does not keep the container's host name and terminal in `Config`.

use super::layers::Making;
use crate::engine::Engine;
use crate::registry::{Committed, ImageConfig, Reference};
use api::{ApiError, ContainerStatusWord, Release, Response, Timestamp};
use support::Rc;

impl Engine {
    pub(in crate::engine) fn commit(
        &mut self,
        container: &str,
        reference: &str,
        [author, comment]: [String; 2],
        changes: &[String],
        pause: bool,
        now: Timestamp,
    ) -> Result<Response, ApiError> {
        let id = self.find(container)?;
        let name = match reference {
            "" => None,
            text => Some(Reference::parse(text).map_err(|text| ApiError::new(400, text))?),
        };
        let found = self.container(id).ok_or_else(|| crate::engine::no_such(container))?;
        let (own, parent) = (&found.config, Rc::clone(&found.image));
        let mut config = ImageConfig {
            env: own.env.clone(),
            cmd: own.cmd.clone(),
            entrypoint: own.entrypoint.clone().unwrap_or_default(),
            ports: own.exposed_ports.iter().copied().collect(),
            labels: own.labels.clone(),
            working_dir: own.working_dir.clone(),
            user: own.user.clone(),
            stop_signal: own.stop_signal.clone(),
            healthcheck: own.healthcheck.clone(),
            on_build: Vec::new(),
            ..parent.config.clone()
        };
        super::changes::apply(self.release(), changes, &mut config)?;
        let pauses = pause && found.state.status == ContainerStatusWord::Running;
        let how = Committed {
            container: Some(id),
            author,
            command: own.cmd.clone(),
            base: own.image.clone(),
            ..Committed::default()
        };
        let files = self.files_to_keep(id);
        let making = Making { config, files, comment: comment.clone(), how };
        let digest = self.derive(&parent, making, now).map_err(|why| ApiError::new(500, why))?;
        if pauses {
            self.container_event(now, id, "pause", &[]);
        }
        let (image, digest) = (digest, format!("sha256:{digest}"));
        if self.release() >= Release::V29 {
            self.image_event(now, "create", &digest, &digest);
        }
        let name = name.map(|name| self.name_image(image, &name, now)).unwrap_or_default();
        let told = [("comment", comment), ("imageID", digest.clone()), ("imageRef", name)];
        self.container_event(now, id, "commit", &told);
        if pauses {
            self.container_event(now, id, "unpause", &[]);
        }
        Ok(Response::Created { id: digest, warnings: Vec::new() })
    }
}
