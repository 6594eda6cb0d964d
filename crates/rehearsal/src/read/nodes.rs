//! A person's real nodes, from the saved output of `docker node inspect`.

use crate::read::plan::Plan;
use api::{Labels, Release};
use compose::value::labels;
use lab::{Hardware, MAX_MACHINES};
use locale::say;
use serde::Serialize;
use serde_json::{Deserializer, Value};

/// One real node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Node {
    /// Its host name.
    pub name: String,
    /// Its size.
    pub hardware: Hardware,
    pub(crate) is_manager: bool,
    /// It is neither down, drained nor paused.
    pub(crate) takes_tasks: bool,
    pub(crate) engine: String,
    /// Its own labels. Its id, its platform and its engine's labels stand here too, under their
    /// keys in a constraint, because the lab's machines cannot have them otherwise.
    pub(crate) labels: Labels,
}

impl Node {
    fn read(node: &Value) -> Option<Self> {
        let spec = &node["Spec"];
        let about = &node["Description"];
        let mut own = labels(spec.as_object()?, "Labels");
        let of_engine = labels(about["Engine"].as_object()?, "Labels");
        own.extend(
            of_engine.into_iter().map(|(key, value)| (format!("engine.labels.{key}"), value)),
        );
        for (key, value) in [
            ("node.id", &node["ID"]),
            ("node.platform.arch", &about["Platform"]["Architecture"]),
            ("node.platform.os", &about["Platform"]["OS"]),
        ] {
            own.extend(value.as_str().map(|value| (key.to_owned(), value.to_owned())));
        }
        let is_name = |name: &&str| {
            name.starts_with(|c: char| c.is_ascii_alphanumeric())
                && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
        };
        let cpus = about["Resources"]["NanoCPUs"].as_u64()?.div_ceil(1_000_000_000);
        let memory_bytes = about["Resources"]["MemoryBytes"].as_u64()?;
        Some(Self {
            name: about["Hostname"].as_str().filter(is_name)?.to_owned(),
            hardware: Hardware { cpus: cpus.try_into().ok()?, memory_bytes },
            is_manager: spec["Role"].as_str()? == "manager",
            takes_tasks: spec["Availability"].as_str().is_none_or(|value| value == "active")
                && node["Status"]["State"] != "down",
            engine: about["Engine"]["EngineVersion"].as_str()?.to_owned(),
            labels: own,
        })
    }

    /// The lab's release that is nearest to its engine.
    fn release(&self) -> Release {
        match self.engine.split('.').next().and_then(|major| major.parse::<u32>().ok()) {
            Some(..=22) => Release::V20_10,
            Some(23..=28) => Release::V29,
            Some(29..) | None => Release::NEWEST,
        }
    }
}

impl Plan {
    /// Takes the nodes, the shape and the Docker from the output of one or more calls of
    /// `docker node inspect`. The managers' newest engine counts, since programs ask those.
    ///
    /// # Errors
    /// A sentence about a text that describes no swarm, or too large a one.
    pub fn take_nodes(&mut self, text: &str) -> Result<(), String> {
        let mut nodes = Vec::new();
        for value in Deserializer::from_str(text).into_iter::<Value>() {
            let value = value.map_err(|_| say!("rehearse.nodes.unread"))?;
            for node in value.as_array().map_or(std::slice::from_ref(&value), Vec::as_slice) {
                nodes.push(Node::read(node).ok_or_else(|| say!("rehearse.nodes.unread"))?);
            }
        }
        nodes.sort_by_key(|node| !node.is_manager);
        for (at, Node { name, .. }) in nodes.iter().enumerate() {
            if nodes[..at].iter().any(|node| node.name == *name) {
                return Err(say!("rehearse.nodes.twice", name));
            }
        }
        let managers = || nodes.iter().filter(|node| node.is_manager);
        let count = |count: usize| u32::try_from(count).ok().filter(|count| *count <= MAX_MACHINES);
        let shape = count(managers().count()).zip(count(nodes.len()));
        (self.shape, self.docker) = shape
            .zip(managers().map(Node::release).max())
            .ok_or_else(|| say!("rehearse.nodes.count", most = MAX_MACHINES))?;
        self.nodes = nodes;
        Ok(())
    }
}
