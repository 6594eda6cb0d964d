//! `docker ps` and its filters (moby `daemon/list.go`).

use crate::engine::filters::{check_keys, check_truth, has_labels, matches};
use crate::engine::network::endpoints::wanted_networks;
use crate::engine::{Container, Engine};
use api::{
    ApiError, ContainerStatusWord, ContainerSummary, Digest, ErrorKind, Filters, Protocol, Release,
};

/// `80`, `80/udp` or `8000-8010` of an `expose` or `publish` filter.
fn ports(key: &str, value: &str) -> Result<(u16, u16, String), ApiError> {
    let bad = |why: String| Err(ApiError::new(400, why));
    if value.contains(':') {
        return bad(format!("filter for '{key}' should not contain ':': {value}"));
    }
    let (range, protocol) = value.split_once('/').unwrap_or((value, "tcp"));
    let (first, last) = range.split_once('-').unwrap_or((range, range));
    match (first.parse(), last.parse()) {
        (Ok(first), Ok(last)) if first <= last => Ok((first, last, protocol.to_owned())),
        (Ok(_), Ok(_)) => bad(format!(
            "error while looking up for {key} {value}: Invalid range specified for the Port: \
             {range}"
        )),
        (first_parsed, _) => {
            let odd = if first_parsed.is_err() { first } else { last };
            let number = !odd.is_empty() && odd.bytes().all(|b| b.is_ascii_digit());
            let why = if number { "value out of range" } else { "invalid syntax" };
            bad(format!(
                "error while looking up for {key} {value}: strconv.ParseUint: parsing \"{odd}\": \
                 {why}"
            ))
        }
    }
}

/// Refuses values that the filters of `docker ps` do not know.
fn check_values(release: Release, filters: &Filters) -> Result<(), ApiError> {
    for (key, value) in filters.iter().flat_map(|(key, all)| all.iter().map(move |v| (key, v))) {
        let invalid = match key.as_str() {
            "status" if !STATUSES.contains(&value.as_str()) => ErrorKind::InvalidStatusFilter,
            "health" if !["starting", "healthy", "unhealthy", "none"].contains(&value.as_str()) => {
                ErrorKind::InvalidHealthFilter
            }
            "exited" if value.parse::<i64>().is_err() => ErrorKind::InvalidExitedFilter,
            "expose" | "publish" => {
                ports(key, value)?;
                continue;
            }
            _ => continue,
        };
        return Err(ApiError::of(400, invalid(value.clone()), release));
    }
    Ok(())
}

const KEYS: &[&str] = &[
    "ancestor",
    "before",
    "exited",
    "expose",
    "health",
    "id",
    "is-task",
    "isolation",
    "label",
    "name",
    "network",
    "publish",
    "since",
    "status",
    "volume",
];

const STATUSES: &[&str] =
    &["created", "dead", "exited", "paused", "removing", "restarting", "running"];

impl Engine {
    pub(in crate::engine) fn container_list(
        &self,
        all: bool,
        limit: i64,
        filters: &Filters,
    ) -> Result<Vec<ContainerSummary>, ApiError> {
        check_keys(self.release(), filters, KEYS)?;
        check_values(self.release(), filters)?;
        check_truth(self.release(), filters, "is-task", &["true", "false"])?;
        let bounds = (self.bound(filters, "before")?, self.bound(filters, "since")?);
        // a status asked for, or a number of rows, shows those that do not run too
        let all = all || limit > 0 || filters.contains_key("status");
        let rows = self.order.iter().enumerate().rev().filter(|(place, _)| {
            bounds.0.is_none_or(|before| *place < before)
                && bounds.1.is_none_or(|since| *place > since)
        });
        let rows = rows
            .filter_map(|(_, id)| self.containers.get(id))
            .filter(|c| all || shows(c))
            .filter(|c| self.fits(c, filters))
            .map(|c| self.named(c.summary()));
        Ok(match usize::try_from(limit) {
            Ok(limit) if limit > 0 => rows.take(limit).collect(),
            Ok(_) | Err(_) => rows.collect(),
        })
    }

    /// A name that now means another image, or none, is no name of the container's.
    fn named(&self, mut row: ContainerSummary) -> ContainerSummary {
        if self.find_image(&row.image).is_ok_and(|image| image.id == row.image_id) {
            return row;
        }
        row.image = format!("sha256:{}", row.image_id);
        row
    }

    fn bound(&self, filters: &Filters, key: &str) -> Result<Option<usize>, ApiError> {
        let Some(name) = filters.get(key).and_then(|values| values.first()) else {
            return Ok(None);
        };
        let missing = |_| self.error(404, ErrorKind::NoContainerToCompare { name: name.clone() });
        let id = self.find(name).map_err(missing)?;
        Ok(self.order.iter().position(|other| *other == id))
    }

    /// Whether an image is that ancestor, or has it among its parents.
    fn descends(&self, image: Digest, ancestor: Digest) -> bool {
        let mut line = std::iter::successors(Some(image), |id| self.images.get(id)?.parent);
        line.any(|id| id == ancestor)
    }

    fn fits(&self, container: &Container, filters: &Filters) -> bool {
        let has = |key: &str, test: &dyn Fn(&str) -> bool| {
            filters.get(key).is_none_or(|values| values.iter().any(|value| test(value)))
        };
        let port = |text: &str, publish: bool| {
            let Ok((first, last, protocol)) = ports("", text) else { return false };
            let fits =
                |port: u16, p: Protocol| (first..=last).contains(&port) && p.as_str() == protocol;
            if publish {
                container
                    .ports
                    .iter()
                    .any(|bound| bound.bindings.iter().any(|(_, host)| fits(*host, bound.protocol)))
            } else {
                container.config.exposed_ports.iter().any(|(own, p)| fits(*own, *p))
            }
        };
        let health = container.state.health.as_ref().map_or("none", |h| h.status.as_str());
        let task = container.config.labels.contains_key("com.docker.swarm.task.id");
        let slashed = format!("/{}", container.name);
        has("name", &|v| matches(v, &container.name) || matches(v, &slashed))
            && has("id", &|v| container.id.to_string().starts_with(v))
            && has("status", &|v| container.state.status.as_str() == v)
            && has("exited", &|v| {
                container.state.finished_at.is_some()
                    && !container.is_running()
                    && container.state.exit_code.to_string() == v
            })
            && has("ancestor", &|v| {
                self.find_image(v).is_ok_and(|image| self.descends(container.image.id, image.id))
            })
            && has("health", &|v| v == health)
            && has("publish", &|v| port(v, true))
            && has("expose", &|v| port(v, false))
            && has("is-task", &|v| matches!(v, "true" | "1") == task)
            && has("network", &|v| is_on_network(container, v))
            && has("volume", &|v| {
                container.mounts.iter().any(|m| m.name == v || m.destination == v || m.source == v)
            })
            && has_labels(filters, &container.config.labels)
    }
}

/// `network` is a name, or the beginning of an id. A new container knows only names.
fn is_on_network(container: &Container, network: &str) -> bool {
    if container.state.status == ContainerStatusWord::Created {
        return wanted_networks(&container.config).iter().any(|(name, _)| name == network);
    }
    let mut endpoints = container.endpoints.iter();
    endpoints.any(|(name, endpoint)| name == network || endpoint.network_id.starts_with(network))
}

/// Without `-a`: what runs, waits to run again or is paused.
fn shows(container: &Container) -> bool {
    container.is_running() || container.state.status == ContainerStatusWord::Restarting
}
