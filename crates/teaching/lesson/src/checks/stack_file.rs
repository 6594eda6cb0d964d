//! Judges `stack NAME follows FILE`. A copy of the lab deploys the file, and no service may change.

use crate::checks::trial::after_typing;
use api::ServiceSpec;
use std::collections::BTreeMap;
use support::Rc;
use terminal::Workbench;

pub(crate) const STACK_LABEL: &str = "com.docker.stack.namespace";

/// Holds the image as the file wrote it at the last deploy, which makes no task different.
const IMAGE_LABEL: &str = "com.docker.stack.image";

/// Whether a stack runs as a file says.
pub(super) fn follows(workbench: &Workbench, stack: &str, machine: &str, path: &str) -> bool {
    let running = services(workbench, stack);
    if running.is_empty() {
        return false;
    }
    let deploy = format!("docker stack deploy --prune --with-registry-auth -c '{path}' '{stack}'");
    let Some(mut copy) = after_typing(workbench, machine, &deploy) else { return false };
    let is_deployed = copy.take_lines().last().is_some_and(|line| line.exit == 0);
    is_deployed && services(&copy, stack) == running
}

/// The services of a stack by name, without what a deploy may change of its own accord.
fn services(workbench: &Workbench, stack: &str) -> BTreeMap<String, ServiceSpec> {
    let mut found = BTreeMap::new();
    for view in workbench.view().swarm.iter().flat_map(|swarm| &swarm.services) {
        let mut spec = ServiceSpec::clone(&view.service.spec);
        if spec.annotations.labels.get(STACK_LABEL).is_none_or(|own| own != stack) {
            continue;
        }
        Rc::make_mut(&mut spec.annotations).labels.remove(IMAGE_LABEL);
        let task = Rc::make_mut(&mut spec.task);
        let digest = task.container.image.find('@').unwrap_or(task.container.image.len());
        task.container.image.truncate(digest);
        task.force_update = 0;
        task.container.registry_auth.clear();
        found.insert(spec.annotations.name.clone(), spec);
    }
    found
}
