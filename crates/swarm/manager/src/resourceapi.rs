//! Places of plain containers on attachable networks, which their agents ask for.
//!
//! | | |
//! |---|---|
//! | runs on | the leader, when an agent calls |
//! | writes | creates and removes tasks without a service that stand for such places |
//! | SwarmKit | `manager/resourceapi/allocator.go` |
//!
//! From there on allocator, scheduler and dispatcher treat the task like any other one.

use crate::dispatcher::authorize;
use crate::store::Draft;
use crate::{Trace, dispatcher};
use api::dispatch::{ToAgent, ToDispatcher};
use api::{
    Code, ContainerId, Meta, Network, NetworkAttachmentConfig, NodeId, Task, TaskId, TaskSpec,
    TaskState, TaskStatus,
};
use support::Rc;

/// Makes the change that an agent asks for; what it is to hear once that is committed.
pub(crate) fn write(message: ToDispatcher, draft: &mut Draft<'_>) -> Option<(NodeId, ToAgent)> {
    match message {
        ToDispatcher::AttachNetwork { node, request, container, target, addresses } => {
            let wish =
                NetworkAttachmentConfig { target, addresses, ..NetworkAttachmentConfig::default() };
            let result = attach(draft, node, container, wish);
            Some((node, ToAgent::Attached { request, result }))
        }
        ToDispatcher::DetachNetwork { node, attachment } => {
            detach(draft, node, attachment);
            None
        }
        ToDispatcher::Session { .. }
        | ToDispatcher::Heartbeat { .. }
        | ToDispatcher::UpdateTaskStatus { .. }
        | ToDispatcher::Logs { .. } => None,
    }
}

fn attach(
    draft: &mut Draft<'_>,
    node: NodeId,
    container: ContainerId,
    wish: NetworkAttachmentConfig,
) -> Result<TaskId, String> {
    authorize(node, draft)?;
    let target = &wish.target;
    let found = network(draft, target).map(|n| (n.id, n.spec.attachable));
    let Some((network, attachable)) = found else {
        let text = format!("network {target} not found");
        return Err(dispatcher::rpc(Code::NotFound, &text));
    };
    if !attachable {
        let text = format!("network {target} not manually attachable");
        return Err(dispatcher::rpc(Code::PermissionDenied, &text));
    }
    let id = TaskId::from_random(draft.id_bytes());
    draft.why(Trace::Attached { task: id, node, container, network: target.clone() });
    let wish = NetworkAttachmentConfig { target: network.to_string(), ..wish };
    let spec =
        TaskSpec { attachment: Some(container), networks: vec![wish], ..TaskSpec::default() };
    draft.create_task(Task {
        id,
        meta: Meta::default(),
        spec: Rc::new(spec),
        spec_version: None,
        service_id: None,
        slot: 0,
        node_id: Some(node),
        annotations: Rc::default(),
        service_annotations: Rc::default(),
        status: TaskStatus {
            timestamp: draft.now,
            message: "created".into(),
            ..TaskStatus::default()
        },
        desired_state: TaskState::Running,
        networks: Rc::default(),
        endpoint: None,
        ports: Rc::default(),
        virtual_ips: Rc::default(),
        log_driver: None,
        assigned_generic_resources: Vec::new(),
        job_iteration: None,
    });
    Ok(id)
}

/// By id, else by name.
fn network<'a>(draft: &'a Draft<'_>, target: &str) -> Option<&'a Rc<Network>> {
    let by_id = draft.networks().find(|network| network.id.as_str() == target);
    by_id.or_else(|| draft.networks().find(|network| network.spec.annotations.name == target))
}

/// A node gives up what it was given, and nothing of others.
fn detach(draft: &mut Draft<'_>, node: NodeId, attachment: TaskId) {
    let own = |task: &Rc<Task>| task.node_id == Some(node) && task.spec.attachment.is_some();
    if authorize(node, draft).is_ok() && draft.task(attachment).is_some_and(own) {
        draft.why(Trace::Detached { task: attachment, node });
        draft.remove_task(attachment);
    }
}
