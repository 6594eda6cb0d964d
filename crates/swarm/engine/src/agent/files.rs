//! A task's container with its files: secrets and configs, with their templates expanded.

use super::{Agent, spec};
use crate::engine::TaskFile;
use std::collections::BTreeMap;

/// A secret or config with this content, as the service wants it to stand there.
fn task_file(reference: &api::FileReference, folder: &str, bytes: Vec<u8>) -> TaskFile {
    let path = os::files::absolute(folder, &reference.target);
    let id = |text: &str| text.parse().unwrap_or(0);
    let owner = (id(&reference.uid), id(&reference.gid));
    TaskFile { id: reference.id.clone(), path, bytes, mode: reference.mode, owner }
}

impl Agent {
    /// The container of a task, with the files of its secrets and configs. What is wrong with a
    /// template in them is only seen when the container is `starting`.
    pub(super) fn container_of(
        &self,
        release: api::Release,
        task: &api::Task,
        starting: bool,
    ) -> Result<(api::ContainerConfig, Vec<TaskFile>), String> {
        spec::check_mounts(&task.spec.container.mounts)?;
        spec::check_platform(release, task, &self.networks, starting)?;
        let mut config = spec::container_config(task, self.node, &self.description);
        spec::attach_networks(&mut config, task, &self.networks);
        let mut files = Vec::new();
        let expanded = |kind: &str, id: &str, data: &[u8]| match self.payload(task, data) {
            Err(why) if starting => Err(format!(
                "starting container failed: unable to get {kind} from {kind} store: failed to \
                 expand templated {kind} {id}: {why}"
            )),
            data => Ok(data.unwrap_or_default()),
        };
        for reference in &task.spec.container.secrets {
            let found = self.secrets.values().find(|s| s.id.as_str() == reference.id);
            let secret =
                found.ok_or_else(|| format!("secret reference {} is not found", reference.name))?;
            let data = &secret.spec.data;
            let data = if secret.spec.templating.is_empty() {
                data.clone()
            } else {
                expanded("secret", &reference.id, data)?
            };
            files.push(task_file(reference, "/run/secrets", data));
        }
        for reference in &task.spec.container.configs {
            let found = self.configs.values().find(|c| c.id.as_str() == reference.id);
            let stored =
                found.ok_or_else(|| format!("config reference {} is not found", reference.name))?;
            let data = &stored.spec.data;
            let data = if stored.spec.templating.is_empty() {
                data.clone()
            } else {
                expanded("config", &reference.id, data)?
            };
            files.push(task_file(reference, "/", data));
        }
        Ok((config, files))
    }

    /// The contents of a file that is a template: it may ask for the task's variables and other
    /// files (SwarmKit `template/getter.go`); of its node it knows the id alone.
    fn payload(&self, task: &api::Task, text: &[u8]) -> Result<Vec<u8>, String> {
        let mut seen = spec::context(task, self.node, &api::NodeDescription::default());
        let container = &task.spec.container;
        let text_of = |data: &[u8]| String::from_utf8_lossy(data).into_owned();
        let env: BTreeMap<&str, &str> =
            container.env.iter().filter_map(|entry| entry.split_once('=')).collect();
        let secret = |one: &api::FileReference| {
            let found = self.secrets.values().find(|secret| secret.id.as_str() == one.id)?;
            Some((one.target.clone(), text_of(&found.spec.data)))
        };
        let config = |one: &api::FileReference| {
            let found = self.configs.values().find(|config| config.id.as_str() == one.id)?;
            Some((one.target.clone(), text_of(&found.spec.data)))
        };
        let secrets: BTreeMap<String, String> =
            container.secrets.iter().filter_map(secret).collect();
        let configs: BTreeMap<String, String> =
            container.configs.iter().filter_map(config).collect();
        if let Some(seen) = seen.as_object_mut() {
            seen.insert("env".to_owned(), serde_json::json!(env));
            seen.insert("secret".to_owned(), serde_json::json!(secrets));
            seen.insert("config".to_owned(), serde_json::json!(configs));
        }
        let text = text_of(text);
        if let Some(words) = template::unmodelled(&text) {
            return Err(api::not_modelled(words).plain());
        }
        template::expand(&text, &seen, true).map(String::into_bytes)
    }
}
