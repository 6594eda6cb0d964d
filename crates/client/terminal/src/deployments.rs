//! The files from which stacks were deployed, and the last deployment that Docker refused.
//!
//! A swarm forgets the files, and the shell's variables change. The lab keeps both as the client
//! saw them, so that a diagnosis can point at a line.

use crate::finished::Finished;
use crate::session::At;
use crate::workbench::Workbench;
use api::{ErrorKind, Noun, Request};
use docker::{DeployEvent, MessageKind, StackFile};
use std::collections::{BTreeMap, BTreeSet};
use support::Rc;

/// What one `docker stack deploy` has read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Deployment {
    /// The stack's name.
    pub stack: String,
    /// The machine that has the files.
    pub machine: String,
    /// The command's working directory.
    pub directory: String,
    /// The command, after the shell's expansion.
    pub words: Vec<String>,
    /// The Compose files, in the order of their `-c` options.
    pub files: Vec<StackFile>,
    /// The client's variables whose names occur in those files.
    pub variables: BTreeMap<String, String>,
    /// The services that another command has changed since, so that their files may be outdated.
    pub changed_services: BTreeSet<String>,
}

/// A `stack deploy` or `service create` that failed before the swarm had all its services.
#[derive(Clone, Debug, PartialEq)]
pub struct RefusedDeployment {
    /// The command and its error.
    pub command: Finished,
    /// It is absent for `service create`.
    pub deployment: Option<Deployment>,
    /// The secret, config or network whose absence ended the command.
    pub missing: Option<(Noun, String)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Deployments {
    /// The last accepted one of each stack, the newest last.
    accepted: Vec<Rc<Deployment>>,
    refused: Option<Rc<RefusedDeployment>>,
}

/// What a running client has told of its deployment.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Deploying {
    unsent: Option<Deployment>,
    missing: Option<(Noun, String)>,
}

impl Workbench {
    /// The last accepted deployment of each stack that still has a service, the newest last.
    pub fn deployments(&self) -> impl DoubleEndedIterator<Item = &Deployment> {
        let all = self.deployments.accepted.iter().map(|deployment| &**deployment);
        all.filter(|deployment| {
            let mut services = self.view().swarm.iter().flat_map(|swarm| &swarm.services);
            services.any(|view| deployment.has(&view.service.spec))
        })
    }

    /// The refusal, until the next command that deploys or removes a stack, or creates a service.
    #[must_use]
    pub fn refused_deployment(&self) -> Option<&Rc<RefusedDeployment>> {
        self.deployments.refused.as_ref()
    }

    pub(crate) fn follow_deployment(&mut self, at: At, event: DeployEvent) {
        let Some(session) = self.session(at.terminal, at.session) else { return };
        let machine = self.name(session.machine);
        let Some(child) = self.child_mut(at) else { return };
        match event {
            DeployEvent::Read { stack, file, variables } => {
                let deployment = child.deploying.unsent.get_or_insert_with(|| Deployment {
                    stack,
                    machine,
                    directory: child.cwd.clone(),
                    words: child.words.clone(),
                    files: Vec::new(),
                    variables: BTreeMap::new(),
                    changed_services: BTreeSet::new(),
                });
                deployment.files.push(file);
                deployment.variables.extend(variables);
            }
            DeployEvent::Missing { noun, name } => child.deploying.missing = Some((noun, name)),
            DeployEvent::Sent => {
                let Some(deployment) = child.deploying.unsent.take() else { return };
                self.deployments.accepted.retain(|older| older.stack != deployment.stack);
                self.deployments.accepted.push(Rc::new(deployment));
                self.deployments.refused = None;
            }
        }
    }

    /// An accepted deployment starts with no changed service, so its own updates do not count.
    pub(crate) fn note_changed_service(&mut self, request: &Request) {
        let Request::ServiceUpdate { spec, .. } = request else { return };
        for deployment in self.deployments.accepted.iter_mut().filter(|own| own.has(spec)) {
            Rc::make_mut(deployment).changed_services.insert(spec.annotations.name.clone());
        }
    }

    pub(crate) fn end_deployment(&mut self, command: &Finished, told: Deploying) {
        let is_refused = match crate::command_line::name(&command.words).as_str() {
            "docker stack deploy" => told.unsent.is_some(),
            // The client prints the ID of a service as soon as the swarm has it.
            "docker service create" => command.stdout.is_empty(),
            "docker stack rm" => false,
            _ => return,
        };
        self.deployments.refused = (is_refused && command.failed()).then(|| {
            Rc::new(RefusedDeployment {
                command: command.clone(),
                deployment: told.unsent,
                missing: told.missing.or_else(|| command.kinds.iter().find_map(missing_network)),
            })
        });
    }
}

fn missing_network(kind: &MessageKind) -> Option<(Noun, String)> {
    let (MessageKind::NoSuch { noun: Noun::Network, name }
    | MessageKind::Daemon(ErrorKind::NotFound { noun: Noun::Network, name })) = kind
    else {
        return None;
    };
    Some((Noun::Network, name.clone()))
}

impl Deployment {
    /// Whether a service belongs to its stack.
    #[must_use]
    pub fn has(&self, spec: &api::ServiceSpec) -> bool {
        spec.annotations.labels.get(docker::STACK_LABEL) == Some(&self.stack)
    }
}
