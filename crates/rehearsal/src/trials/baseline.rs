//! The baseline: the deployed stacks before any fault. It tells which services run, and how the
//! others fail.

use crate::diagnosis::observation::{Observed, Status, Watch};
use crate::read::data::{self, Data};
use crate::read::setup::Setup;
use crate::trials::budget::Budget;
use crate::trials::testbed::Testbed;
use api::{SECOND_US, TaskState};
use std::ops::{Deref, DerefMut};

/// One declared service in the lab.
pub(crate) struct Service {
    /// Its place among the services of the setup, and of the baseline.
    pub(crate) at: usize,
    observed: Observed,
    pub(crate) data: Vec<Data>,
    /// The slot and the machine of each replica that has got one, whether it runs or not.
    pub(crate) places: Vec<(u64, String)>,
}

impl Deref for Service {
    type Target = Observed;

    fn deref(&self) -> &Observed {
        &self.observed
    }
}

impl DerefMut for Service {
    fn deref_mut(&mut self) -> &mut Observed {
        &mut self.observed
    }
}

/// A lab some time after the deployment.
pub(crate) struct Baseline {
    pub(crate) testbed: Testbed,
    pub(crate) services: Vec<Service>,
}

/// Advances the lab until each service either runs steadily or has clearly failed.
pub(crate) fn watch(setup: &Setup, mut testbed: Testbed) -> Result<Baseline, String> {
    let names = setup.services.iter().map(|service| service.full_name.clone());
    let mut watch = Watch::new(names, testbed.workbench.now());
    let budget = Budget::start(&testbed);
    while watch.advance(&mut testbed) {
        budget.check(&testbed)?;
    }
    let mut services = Vec::new();
    for (declared, observed) in setup.services.iter().zip(watch.finish(&testbed, &[])) {
        let has_listened = declared.stand_in.is_none() && !observed.listened.is_empty();
        services.push(Service {
            at: services.len(),
            data: data::of(declared, has_listened || data::has_usual_command(declared)),
            places: places(&testbed, &declared.full_name),
            observed,
        });
    }
    Ok(Baseline { services, testbed })
}

fn places(testbed: &Testbed, name: &str) -> Vec<(u64, String)> {
    let wanted = testbed.tasks(name).filter(|task| task.desired_state <= TaskState::Running);
    let mut all: Vec<_> = wanted
        .filter_map(|task| Some((task.slot, testbed.machine_of(task)?.name.clone())))
        .collect();
    all.sort();
    all
}

impl Service {
    /// Whether its containers have a health check, of the file or of the image.
    pub(crate) fn has_check(&self) -> bool {
        self.traces.state.health.is_some()
    }

    pub(crate) fn update(&self) -> api::UpdateConfig {
        self.spec.update.clone().unwrap_or_default()
    }

    /// The machine of each replica that has got one.
    pub(crate) fn machines(&self) -> impl Iterator<Item = &str> {
        self.places.iter().map(|(_, machine)| machine.as_str())
    }

    pub(crate) fn has_host_port(&self) -> bool {
        self.spec.endpoint.ports.iter().any(|port| port.publish_mode == api::PublishMode::Host)
    }

    /// Whether requests from outside reach its tasks in turn.
    pub(crate) fn is_balanced(&self) -> bool {
        let mut ports = self.spec.endpoint.ports.iter();
        ports.any(|port| port.publish_mode == api::PublishMode::Ingress)
            || self.endpoint.as_ref().is_some_and(|(endpoint, _)| endpoint.is_routed)
    }

    pub(crate) fn has_constraints(&self) -> bool {
        !self.spec.task.placement.constraints.is_empty()
    }
}

impl Baseline {
    /// The services as the diagnosis takes them.
    pub(crate) fn observed(&self) -> Vec<&Observed> {
        self.services.iter().map(|service| &service.observed).collect()
    }

    /// The services that the faults are tried on.
    pub(crate) fn running(&self) -> impl Iterator<Item = &Service> + Clone {
        self.services.iter().filter(|service| service.status == Status::Runs)
    }

    /// The services that mount one of this service's local sources, itself among them.
    pub(crate) fn sharers(&self, service: &Service) -> impl Iterator<Item = &Service> {
        let is_own = |data: &Data| {
            data.reach == data::Reach::Machine
                && service.data.iter().any(|own| own.source == data.source)
        };
        self.services.iter().filter(move |other| other.data.iter().any(is_own))
    }

    /// Removes the services that do not run from the lab, because their restarts would hide the end
    /// of a trial.
    pub(crate) fn remove_others(&mut self) -> Result<(), String> {
        let others = self.services.iter().filter(|other| other.status != Status::Runs);
        let others: Vec<&str> = others.map(|other| other.full_name.as_str()).collect();
        if !others.is_empty() {
            self.testbed.run(&format!("docker service rm {}", others.join(" ")))?;
            self.testbed.workbench.advance(15 * SECOND_US);
        }
        Ok(())
    }
}
