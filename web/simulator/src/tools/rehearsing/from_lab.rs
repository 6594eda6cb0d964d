//! Fills in a form from a stack of the open lab: its files as they are now, the variables of its
//! deployment, and the swarm's nodes.

use super::files::{plan, text_of};
use api::{Availability, NodeRole};
use authoring::file_import::{MAX_ALL, MAX_EACH, MAX_FILES};
use lab::os::absolute;
use rehearsal::{Source, folder};
use serde_json::{Value, json};
use terminal::{Deployment, Workbench};
use wire::rehearsing::{Form, LabOrigin};

pub(super) fn form(workbench: &Workbench, stack: &str, slot: String) -> Option<Form> {
    let deployment = workbench.deployments().find(|deployment| deployment.stack == stack)?;
    let disk = workbench.lab().files(workbench.lab().machine(&deployment.machine)?)?;
    let read = |path: &str| {
        let bytes = disk.read(path).ok().filter(|bytes| bytes.len() <= MAX_EACH)?;
        text_of(bytes).ok()
    };
    let first = deployment.files.first()?.path.as_deref();
    let home = first.map_or(&*deployment.directory, |path| path.trim_end_matches(|c| c != '/'));
    let env = [home, &deployment.directory].iter().find_map(|dir| read(&absolute(dir, ".env")));
    let mut form = Form {
        stack: stack_files(deployment, &read),
        others: Vec::from_iter(env.map(|text| Source { path: ".env".to_owned(), text })),
        name: stack.to_owned(),
        lab: Some(LabOrigin {
            slot,
            docker: workbench.lab().config().release,
            nodes: nodes(workbench).to_string(),
            uses_nodes: true,
            changed_services: deployment.changed_services.iter().cloned().collect(),
        }),
        ..Form::of(String::new())
    };
    form.variables = exported(deployment, &form);

    let supplied =
        plan(&form).map(|(plan, _)| plan.supplied_paths(workbench.lab())).unwrap_or_default();
    let mut room = MAX_ALL;
    for path in supplied {
        // A folder outside the project belongs to the machine.
        let inside = disk.walk(&absolute(home, &path)).into_iter().map(|(below, _)| below);
        for below in inside.filter(|below| below.is_empty() || !path.starts_with('/')) {
            let path = [path.as_str(), &below].concat();
            let is_new = form.others.len() < MAX_FILES && form.files().all(|it| it.path != path);
            if let Some(text) = read(&absolute(home, &path)).filter(|it| is_new && it.len() <= room)
            {
                room -= text.len();
                form.others.push(Source { path, text });
            }
        }
    }
    Some(form)
}

/// The stack files under names that fit in one folder. One that is gone has its deployed text.
fn stack_files(deployment: &Deployment, read: &dyn Fn(&str) -> Option<String>) -> Vec<Source> {
    let mut all = Vec::<Source>::new();
    for file in &deployment.files {
        let mut path = file.path.as_deref().map_or("stack.yml", folder::file_name).to_owned();
        if all.iter().any(|earlier| earlier.path == path) {
            path = format!("{}-{path}", all.len() + 1);
        }
        let text = file.path.as_deref().and_then(read).unwrap_or_else(|| file.text.clone());
        all.push(Source { path, text });
    }
    all
}

/// The values that the deployment used, and that the form's `.env` does not give.
fn exported(deployment: &Deployment, form: &Form) -> Vec<(String, String)> {
    let loaded = plan(form).map(|(plan, _)| plan.variables).unwrap_or_default();
    let mut all = deployment.variables.clone();
    all.retain(|name, value| !value.is_empty() && loaded.get(name) != Some(value));
    all.into_iter().collect()
}

/// The nodes in the order of their machines. One that is off counts as on, since the student has
/// most likely tried a fault by hand.
fn nodes(workbench: &Workbench) -> Value {
    let view = workbench.view();
    let nodes = view.machines.iter().filter_map(|it| view.swarm.as_ref()?.node(it.node_id?));
    let inspected = nodes.filter_map(|node| {
        let about = node.description.as_ref()?;
        let is_active = node.spec.availability == Availability::Active;
        Some(json!({
            "ID": node.id.to_string(),
            "Spec": {
                "Role": if node.role == NodeRole::Manager { "manager" } else { "worker" },
                "Availability": if is_active { "active" } else { "drain" },
                "Labels": node.spec.annotations.labels,
            },
            "Description": {
                "Hostname": about.hostname,
                "Platform": {"Architecture": about.platform.architecture, "OS": about.platform.os},
                "Resources": {
                    "NanoCPUs": about.resources.nano_cpus,
                    "MemoryBytes": about.resources.memory_bytes,
                },
                "Engine": {"EngineVersion": about.engine_version, "Labels": about.engine_labels},
            },
        }))
    });
    inspected.collect()
}
