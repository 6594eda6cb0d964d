//! Single values out of `docker inspect`'s output, for the checks of lessons.

use crate::format::inspect;
use api::{Config, Network, Node, Secret, Service, Task};
use serde_json::Value;
use support::Rc;

/// An object of the swarm that can be inspected.
#[derive(Clone, Copy, Debug)]
pub enum Inspected<'a> {
    /// `docker node inspect`
    Node(&'a Node),
    /// `docker service inspect`
    Service(&'a Service),
    /// `docker inspect` of a task, with the networks it may be on.
    Task(&'a Task, &'a [Rc<Network>]),
    /// `docker secret inspect`
    Secret(&'a Secret),
    /// `docker config inspect`
    Config(&'a Config),
}

impl Inspected<'_> {
    /// What stands under a path like `.Spec.Mode.Replicated.Replicas`: a text as it is, anything
    /// else as compact JSON; none if nothing is there. A key may have dots in it, as labels do.
    #[must_use]
    pub fn at(&self, path: &str) -> Option<String> {
        // A check asks at every change of the lab, and mostly for one of these parts.
        if let Self::Service(service) = self {
            if let Some(rest) = path.strip_prefix(".Spec.TaskTemplate.ContainerSpec.") {
                return inspected_at(&inspect::container_spec(&service.spec.task.container), rest);
            }
            if let Some(rest) = path.strip_prefix(".Spec.") {
                return inspected_at(&inspect::service_spec(&service.spec), rest);
            }
        }
        let whole = match self {
            Self::Node(node) => inspect::node(node),
            Self::Service(service) => inspect::service(service),
            Self::Task(task, networks) => inspect::task(task, networks),
            Self::Secret(secret) => inspect::secret(secret),
            Self::Config(config) => inspect::config(config),
        };
        inspected_at(&whole, path)
    }
}

/// [`Inspected::at`] for an object that `docker inspect` has printed.
#[must_use]
pub fn inspected_at(whole: &Value, path: &str) -> Option<String> {
    match under(whole, path.trim_start_matches('.'))? {
        Value::String(text) => Some(text.clone()),
        value => Some(value.to_string()),
    }
}

fn under<'v>(value: &'v Value, path: &str) -> Option<&'v Value> {
    if path.is_empty() {
        return Some(value);
    }
    let ends = path.match_indices('.').map(|(at, _)| at).chain([path.len()]);
    ends.into_iter().find_map(|end| {
        let (key, rest) = path.split_at_checked(end)?;
        let inner = match value {
            Value::Array(list) => list.get(key.parse::<usize>().ok()?)?,
            _ => value.get(key)?,
        };
        under(inner, rest.trim_start_matches('.'))
    })
}

#[cfg(test)]
mod tests {
    use super::under;
    use serde_json::json;

    #[test]
    fn a_path_goes_through_keys_with_dots_and_lists() {
        let value = json!({ "Spec": { "Labels": { "com.site": "1" }, "Env": ["A=1", "B=2"] } });
        assert_eq!(under(&value, "Spec.Labels.com.site"), Some(&json!("1")));
        assert_eq!(under(&value, "Spec.Env.1"), Some(&json!("B=2")));
        assert_eq!(under(&value, "Spec.Nothing"), None);
    }
}
