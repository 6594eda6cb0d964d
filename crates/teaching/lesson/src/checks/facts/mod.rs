//! The objects that conditions speak of, read from what the workbench shows, under Docker's column
//! names.
//!
//! Nothing goes through the client. Objects of the swarm are those the freshest living manager
//! has committed; containers and images are the machines'; `machine` is the lab's own truth.

mod settings;

pub use settings::BUILT_IN_NETWORKS;

use crate::checks::columns::Network;
use crate::checks::condition::Kind;
use crate::checks::environment::{Environment, Row, Source};
use crate::checks::flags::Setting;
use crate::checks::{columns, databases};
use api::{Task, Timestamp};
use docker::Inspected;
use lab::registry::ImageData;
use lab::{ContainerView, Lab, MachineView, ServiceView, SwarmView, View};
use os::files::FileTree;
use std::cell::OnceCell;
use std::collections::BTreeMap;
use support::Rc;
use terminal::Workbench;

/// What Docker shows as the tag of an image that has none.
pub(crate) const NO_TAG: &str = "<none>";

/// One object.
#[derive(Clone)]
pub struct Fact<'a> {
    /// What kind of object it is.
    pub kind: Kind,
    /// The object's id.
    pub id: String,
    /// The object's name.
    pub name: String,
    pub(crate) created: Timestamp,
    slot: u64,
    thing: Thing<'a>,
    view: &'a View,
    /// Absent on real machines.
    lab: Option<&'a Lab>,
    settings: OnceCell<Vec<Setting>>,
}

#[derive(Clone, Copy)]
enum Thing<'a> {
    Outside(&'a Row),
    Node(&'a api::Node),
    Service(&'a ServiceView),
    Task(&'a Task),
    Container(&'a MachineView, &'a ContainerView),
    Network(Network<'a>),
    Stack(u32),
    Secret(&'a api::Secret),
    Config(&'a api::Config),
    Swarm(&'a SwarmView),
    Machine(&'a MachineView),
    /// With the image's size.
    Image(&'a MachineView, &'a ImageData, u64),
    File(&'a MachineView, &'a FileTree),
    Volume(&'a MachineView, &'a api::VolumeResource),
}

/// All objects of a kind; `None` while nobody living can tell (no manager runs).
pub fn facts<'a>(kind: Kind, world: &'a dyn Environment) -> Option<Vec<Fact<'a>>> {
    let fact = |row: &'a Row| Fact {
        kind,
        id: row.id.clone(),
        name: row.name.clone(),
        created: row.created,
        slot: row.slot,
        thing: Thing::Outside(row),
        view: world.view(),
        lab: None,
        settings: OnceCell::new(),
    };
    match world.source() {
        Source::Workbench(workbench) => of_workbench(kind, workbench),
        Source::Outside(real) => Some(real.rows(kind)?.iter().map(fact).collect()),
    }
}

fn of_workbench<'a>(kind: Kind, workbench: &'a Workbench) -> Option<Vec<Fact<'a>>> {
    let view = workbench.view();
    let make = |id: String, name: &str, created, slot, thing| Fact {
        kind,
        id,
        name: name.to_owned(),
        created,
        slot,
        thing,
        view,
        lab: Some(workbench.lab()),
        settings: OnceCell::new(),
    };
    let zero = Timestamp(0);
    match kind {
        Kind::Machine => Some(
            view.machines
                .iter()
                .map(|m| make(m.name.clone(), &m.name, zero, 0, Thing::Machine(m)))
                .collect(),
        ),
        Kind::Container => Some(
            machines(view)
                .flat_map(|m| m.containers.iter().map(move |c| (m, c)))
                .map(|(m, c)| make(c.id.to_string(), &c.name, c.created, 0, Thing::Container(m, c)))
                .collect(),
        ),
        Kind::Image => Some(images(workbench, &make)),
        Kind::Network => Some(networks(workbench, &make)),
        Kind::File => Some(files(workbench, &all_paths)),
        Kind::Volume => Some(
            machines(view)
                .flat_map(|m| workbench.lab().volumes(m.machine).map(move |v| (m, v)))
                .map(|(m, v)| {
                    // A volume that was removed and made again is another one.
                    let id = format!("{}/{}/{}", m.name, v.name, v.created.0);
                    make(id, &v.name, v.created, 0, Thing::Volume(m, v))
                })
                .collect(),
        ),
        Kind::Node
        | Kind::Service
        | Kind::Task
        | Kind::Secret
        | Kind::Config
        | Kind::Stack
        | Kind::Swarm => of_swarm(kind, view.swarm.as_deref()?, &make),
    }
}

/// The files at a path on all machines. As in every check, the case of letters does not count.
pub(crate) fn files_at<'a>(workbench: &'a Workbench, path: &str) -> Vec<Fact<'a>> {
    files(workbench, &|disk| paths_like(disk, &path.to_lowercase()))
}

/// The files in a folder and below it, on all machines.
pub(crate) fn files_below<'a>(workbench: &'a Workbench, folder: &str) -> Vec<Fact<'a>> {
    files(workbench, &|disk| {
        disk.walk(folder).iter().map(|(path, _)| [folder, path].concat()).collect()
    })
}

/// The files at the paths that `find` gives for each machine's disk.
fn files<'a>(workbench: &'a Workbench, find: &dyn Fn(&FileTree) -> Vec<String>) -> Vec<Fact<'a>> {
    let mut all = Vec::new();
    for machine in machines(workbench.view()) {
        let Some(disk) = workbench.lab().files(machine.machine) else { continue };
        all.extend(find(disk).into_iter().map(|path| Fact {
            kind: Kind::File,
            id: format!("{}:{path}", machine.name),
            name: path,
            created: Timestamp(0),
            slot: 0,
            thing: Thing::File(machine, disk),
            view: workbench.view(),
            lab: Some(workbench.lab()),
            settings: OnceCell::new(),
        }));
    }
    all
}

fn all_paths(disk: &FileTree) -> Vec<String> {
    disk.walk("/").into_iter().map(|(path, _)| path).collect()
}

/// Those of [`all_paths`] that are this one in small letters.
fn paths_like(disk: &FileTree, lowercase: &str) -> Vec<String> {
    let mut found = vec![String::new()];
    for wanted in os::files::parts(lowercase) {
        let mut below = Vec::new();
        for folder in found {
            let names = disk.list(&format!("{folder}/")).unwrap_or_default();
            let fitting = names.iter().filter(|name| name.to_lowercase() == wanted);
            below.extend(fitting.map(|name| format!("{folder}/{name}")));
        }
        found = below;
    }
    found
}

fn machines(view: &View) -> impl Iterator<Item = &MachineView> {
    view.machines.iter().map(Rc::as_ref)
}

/// Makes an object of its id, name, instant of creation and slot.
type Make<'m, 'a> = &'m dyn Fn(String, &str, Timestamp, u64, Thing<'a>) -> Fact<'a>;

/// One object for each tag on each machine. A task's image is pulled by digest and has no tag.
fn images<'a>(workbench: &'a Workbench, make: Make<'_, 'a>) -> Vec<Fact<'a>> {
    let mut all = Vec::new();
    for (machine, node) in machines(workbench.view()).zip(workbench.lab().nodes()) {
        for mut image in node.engine().image_summaries() {
            let Some(data) = node.engine().image(image.id) else { continue };
            if image.repo_tags.is_empty() {
                let repository = image.repo_digests.first().map_or("<none>", |(name, _)| name);
                image.repo_tags.push(format!("{repository}:{NO_TAG}"));
            }
            for name in &image.repo_tags {
                let thing = Thing::Image(machine, data, image.size);
                all.push(make(format!("{}/{name}", machine.name), name, image.created, 0, thing));
            }
        }
    }
    all
}

/// The networks of the swarm once, and the local ones of each machine.
fn networks<'a>(workbench: &'a Workbench, make: Make<'_, 'a>) -> Vec<Fact<'a>> {
    let swarm = workbench.view().swarm.as_deref();
    let mut all = swarm.and_then(|swarm| of_swarm(Kind::Network, swarm, make)).unwrap_or_default();
    for (machine, node) in machines(workbench.view()).zip(workbench.lab().nodes()) {
        for network in node.engine().networks().filter(|network| network.scope == "local") {
            let thing = Thing::Network(Network {
                driver: &network.driver,
                machine: Some(machine),
                ipam: &network.ipam,
                options: &network.options,
                is_attachable: network.attachable,
            });
            all.push(make(network.id.clone(), &network.name, network.created, 0, thing));
        }
    }
    all
}

fn of_swarm<'a>(kind: Kind, swarm: &'a SwarmView, make: Make<'_, 'a>) -> Option<Vec<Fact<'a>>> {
    Some(match kind {
        Kind::Node => swarm
            .nodes
            .iter()
            .map(|n| make(n.id.to_string(), hostname(n), n.meta.created_at, 0, Thing::Node(n)))
            .collect(),
        Kind::Service => swarm
            .services
            .iter()
            .map(|s| {
                let meta = s.service.meta;
                let name = &s.service.spec.annotations.name;
                make(s.service.id.to_string(), name, meta.created_at, 0, Thing::Service(s))
            })
            .collect(),
        Kind::Task => swarm
            .tasks
            .iter()
            .map(|t| {
                let name = task_name(t);
                make(t.id.to_string(), &name, t.meta.created_at, t.slot, Thing::Task(t))
            })
            .collect(),
        Kind::Network => swarm
            .networks
            .iter()
            .filter(|n| !n.predefined)
            .map(|n| {
                let name = &n.spec.annotations.name;
                let network = Network {
                    driver: &n.spec.driver,
                    machine: None,
                    ipam: &n.ipam,
                    options: &n.spec.driver_options,
                    is_attachable: n.spec.attachable,
                };
                make(n.id.to_string(), name, n.meta.created_at, 0, Thing::Network(network))
            })
            .collect(),
        Kind::Secret => swarm
            .secrets
            .iter()
            .map(|s| {
                let name = &s.spec.annotations.name;
                make(s.id.to_string(), name, s.meta.created_at, 0, Thing::Secret(s))
            })
            .collect(),
        Kind::Config => swarm
            .configs
            .iter()
            .map(|c| {
                let name = &c.spec.annotations.name;
                make(c.id.to_string(), name, c.meta.created_at, 0, Thing::Config(c))
            })
            .collect(),
        Kind::Stack => {
            let mut stacks: BTreeMap<&str, u32> = BTreeMap::new();
            for service in &swarm.services {
                let labels = &service.service.spec.annotations.labels;
                if let Some(name) = labels.get("com.docker.stack.namespace") {
                    *stacks.entry(name).or_default() += 1;
                }
            }
            let list = stacks.into_iter();
            list.map(|(n, k)| make(n.to_owned(), n, Timestamp(0), 0, Thing::Stack(k))).collect()
        }
        Kind::Swarm => {
            let id = swarm.cluster.as_ref().map(|c| c.id.to_string()).unwrap_or_default();
            vec![make(id, "swarm", Timestamp(0), 0, Thing::Swarm(swarm))]
        }
        Kind::Container | Kind::Volume | Kind::Image | Kind::File | Kind::Machine => return None,
    })
}

pub(crate) fn hostname(node: &api::Node) -> &str {
    node.description.as_ref().map_or("", |d| d.hostname.as_str())
}

/// `SERVICE.SLOT`, or `SERVICE.NODEID` for slot 0, as the client's tables have it.
pub(crate) fn task_name(task: &Task) -> String {
    let service = &task.service_annotations.name;
    match (task.slot, task.node_id) {
        (0, Some(node)) => format!("{service}.{node}"),
        (slot, _) => format!("{service}.{slot}"),
    }
}

impl Fact<'_> {
    /// For "the newest match": latest created, then highest slot, then id.
    pub fn order(&self) -> (Timestamp, u64, &str) {
        (self.created, self.slot, &self.id)
    }

    /// The service's tasks and the nodes they are on, for explanations.
    pub fn swarm_service(&self) -> Option<&ServiceView> {
        match self.thing {
            Thing::Service(s) => Some(s),
            Thing::Node(_)
            | Thing::Task(_)
            | Thing::Container(..)
            | Thing::Network(..)
            | Thing::Stack(_)
            | Thing::Secret(_)
            | Thing::Config(_)
            | Thing::Swarm(_)
            | Thing::Machine(_)
            | Thing::Image(..)
            | Thing::File(..)
            | Thing::Outside(_)
            | Thing::Volume(..) => None,
        }
    }

    pub(crate) const fn is_container_of_task(&self) -> bool {
        matches!(self.thing, Thing::Container(_, container) if container.task.is_some())
    }

    /// The object as `docker inspect` would print it.
    fn inspected(&self) -> Option<Inspected<'_>> {
        let networks = self.view.swarm.as_deref().map_or([].as_slice(), |s| s.networks.as_slice());
        match self.thing {
            Thing::Node(node) => Some(Inspected::Node(node)),
            Thing::Service(view) => Some(Inspected::Service(&view.service)),
            Thing::Task(task) => Some(Inspected::Task(task, networks)),
            Thing::Secret(secret) => Some(Inspected::Secret(secret)),
            Thing::Config(config) => Some(Inspected::Config(config)),
            Thing::Container(..)
            | Thing::Network(..)
            | Thing::Stack(_)
            | Thing::Swarm(_)
            | Thing::Machine(_)
            | Thing::Image(..)
            | Thing::File(..)
            | Thing::Outside(_)
            | Thing::Volume(..) => None,
        }
    }

    /// Shorter values that a field also has, with commas between them: a state without its age,
    /// an image without its tag, each member of a list.
    pub(crate) fn short_forms(&self, field: &str) -> Option<String> {
        self.field(match (self.kind, field) {
            (Kind::Container, "status") => "state",
            (Kind::Task, "current-state") => "current",
            (Kind::Image, "name") => "repository",
            (Kind::Network, "subnet") => field,
            (_, "secret" | "config" | "network" | "networks" | "volume" | "mount" | "env") => field,
            (Kind::Machine, _) if field.starts_with("open-to.") => field,
            _ => return None,
        })
    }

    /// The error of a task whose image could not be pulled, as engines before 29.7 word it.
    pub(crate) fn older_error(&self) -> Option<String> {
        if let Thing::Task(task) = self.thing {
            let kind = task.status.kind.as_ref().filter(|kind| kind.is_missing_image())?;
            return Some(kind.worded(api::Release::V20_10));
        }
        // A real machine tells no kind.
        let (why, image) = (self.field("error")?, self.field("image")?);
        let signs = ["pull access denied", "failed to resolve reference"];
        let is_unpulled = signs.iter().any(|sign| why.contains(sign));
        is_unpulled.then(|| api::ErrorKind::Unpulled { image, why }.worded(api::Release::V20_10))
    }

    /// A field as text; `None`: it has no such field now.
    pub fn field(&self, field: &str) -> Option<String> {
        match field {
            "id" => return Some(self.id.clone()),
            "name" => return Some(self.name.clone()),
            _ => {}
        }
        match self.thing {
            Thing::Outside(row) => row.field(field),
            _ if field.starts_with('.') => self.inspected()?.at(field),
            _ if field.contains('.') => self.open_field(field),
            Thing::Node(node) => columns::node(node, field),
            Thing::Service(service) => columns::service((service, self.lab?), field),
            Thing::Task(task) => columns::task((task, self.view), field),
            Thing::Container(machine, container) => {
                columns::container((machine, container, self.lab?), field)
            }
            Thing::Network(network) => columns::network((&self.id, network), field),
            Thing::Stack(services) => columns::stack(services, field),
            Thing::Secret(secret) => columns::secret((secret, self.view), field),
            Thing::Config(config) => columns::config((config, self.view), field),
            Thing::Swarm(swarm) => columns::swarm((swarm, self.view), field),
            Thing::Machine(machine) => columns::machine((machine, self.lab?), field),
            Thing::File(machine, files) => {
                columns::file((machine, files, &self.name, self.view), field)
            }
            Thing::Volume(machine, volume) => columns::volume((machine, volume), field),
            Thing::Image(machine, data, size) => {
                columns::image((machine, &self.name, data, size), field)
            }
        }
    }

    /// A column whose name goes on behind a dot.
    fn open_field(&self, field: &str) -> Option<String> {
        let (lab, (column, rest)) = (self.lab?, field.split_once('.')?);
        match (self.thing, column) {
            (Thing::Node(node), "label") => node.spec.annotations.labels.get(rest).cloned(),
            (Thing::Container(_, container), "data") => {
                databases::held(lab, &|id| id == container.id, rest, None)
            }
            (Thing::Service(view), "data") => {
                let tasks = self.view.swarm.as_deref()?.tasks.iter().filter(|task| {
                    task.service_id == Some(view.service.id)
                        && task.desired_state == api::TaskState::Running
                });
                let own = tasks.filter_map(|task| Some(task.status.container.as_ref()?.id));
                databases::held(lab, &|id| own.clone().any(|it| it == id), rest, None)
            }
            (Thing::Service(view), "target") => columns::target(&view.service, rest),
            (Thing::Image(_, data, _), "file") => {
                Some(columns::text(&data.files.read(&os::absolute("/", rest)).ok()?))
            }
            (Thing::Machine(machine), "open-to") => columns::open_to(lab, machine, rest),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn following_a_path_finds_what_a_walk_of_the_disk_finds() {
        let mut disk = FileTree::new();
        for folder in ["/root/App/Pão", "/root/app/pão/x", "/root/.env", "/srv"] {
            disk.mkdir_all(folder, Timestamp(0)).unwrap();
        }
        disk.write("/root/APP", Vec::new(), Timestamp(0)).unwrap();
        for path in all_paths(&disk).into_iter().chain(["/root/ap".into(), "/srv/app".into()]) {
            let mut walked = all_paths(&disk);
            walked.retain(|own| own.to_lowercase() == path.to_lowercase());
            assert_eq!(paths_like(&disk, &path.to_lowercase()), walked, "{path}");
        }
    }
}
