//! Generated words in commands, and what stands for them in every lab: a lesson that says
//! `docker service ps 9q3asggjagwf` works once; `docker service ps {svc.name}` works for all.

use super::write::value;
use lab::{ContainerView, MachineView};
use std::collections::{BTreeMap, BTreeSet};
use terminal::Workbench;

/// The thing behind a generated word.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Thing {
    /// Something with a name that a person gave.
    Named(String),
    /// A service whose name was drawn.
    Service(String),
    /// A task: its service and its slot.
    Task(String, u64),
    /// A task's container: the same, and its machine.
    TaskContainer(String, u64, String),
    /// A container that the swarm does not know: its image and its id.
    Container(String, String),
}

/// A service as lessons name it.
#[derive(Clone, Debug)]
struct Service {
    name: String,
    /// `service[…]` that finds it, for one whose name was drawn.
    selector: Option<String>,
}

/// All generated words seen so far, perhaps in several runs of the same commands.
#[derive(Clone, Debug, Default)]
pub(crate) struct Names {
    things: BTreeMap<String, Thing>,
    /// By name; those with a drawn one as `#1`, `#2`, … in the order of their coming, which is the
    /// same in every run.
    services: BTreeMap<String, Service>,
    /// Which service an id is of.
    ids: BTreeMap<String, String>,
    /// Services with a drawn name in this run.
    drawn: u32,
    /// Tokens of the swarm with the reference that stands for each.
    tokens: BTreeMap<String, &'static str>,
    /// Variables with the object of each: a service, or `service/slot`.
    vars: Vec<(String, String)>,
    /// Containers that share their image and machine with others: their place, from the oldest.
    places: BTreeMap<String, usize>,
    /// Words that were typed: a name among them was given, another one drawn.
    typed: BTreeSet<String>,
}

/// A command that works in every lab.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Plain {
    machine: String,
    text: String,
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    let parts = text.split(|sign: char| !sign.is_alphanumeric() && !"_-.".contains(sign));
    parts.filter(|word| !word.is_empty())
}

impl Names {
    /// A line was typed, or a file given.
    pub(crate) fn typed(&mut self, text: &str) {
        self.typed.extend(words(text).map(str::to_owned));
    }

    /// Whether a person has chosen each word of a text. Typing a drawn name does not choose it.
    pub(crate) fn is_typed(&self, text: &str) -> bool {
        words(text).all(|word| self.typed.contains(word) && !self.things.contains_key(word))
    }

    /// Whether Docker has drawn the name of the service with this id.
    pub(crate) fn is_drawn(&self, id: &str) -> bool {
        self.services.get(&self.service_of(id)).is_some_and(|service| service.selector.is_some())
    }

    /// The same commands begin anew in another lab.
    pub(crate) const fn run_again(&mut self) {
        self.drawn = 0;
    }

    /// A step ends: what was a task's variable may be another task's next time.
    pub(crate) fn end_step(&mut self) {
        for (_, object) in self.vars.iter_mut().filter(|(_, object)| object.contains('/')) {
            object.clear();
        }
    }

    /// Learns what there is.
    pub(crate) fn learn(&mut self, workbench: &Workbench) {
        let view = workbench.view();
        if let Some(swarm) = view.swarm.as_deref() {
            if let Some(cluster) = &swarm.cluster {
                self.tokens.insert(cluster.worker_token.clone(), "{worker_token}");
                self.tokens.insert(cluster.manager_token.clone(), "{manager_token}");
            }
            for node in &swarm.nodes {
                let name = node.description.as_ref().map_or("", |d| d.hostname.as_str());
                self.add(node.id.to_string(), Thing::Named(name.to_owned()));
            }
            for service in &swarm.services {
                self.service(service);
            }
            for task in &swarm.tasks {
                let Some(service) = task.service_id else { continue };
                let service = self.service_of(&service.to_string());
                self.add(task.id.to_string(), Thing::Task(service, task.slot));
            }
            let named = |id: String, name: &str| (id, Thing::Named(name.to_owned()));
            let networks =
                swarm.networks.iter().map(|n| named(n.id.to_string(), &n.spec.annotations.name));
            let secrets =
                swarm.secrets.iter().map(|s| named(s.id.to_string(), &s.spec.annotations.name));
            let configs =
                swarm.configs.iter().map(|c| named(c.id.to_string(), &c.spec.annotations.name));
            for (id, thing) in networks.chain(secrets).chain(configs).collect::<Vec<_>>() {
                self.add(id, thing);
            }
        }
        for machine in &view.machines {
            for container in &machine.containers {
                self.container(workbench, machine, container);
            }
        }
    }

    fn add(&mut self, word: String, thing: Thing) {
        self.things.entry(word).or_insert(thing);
    }

    fn service(&mut self, view: &lab::ServiceView) {
        let id = view.service.id.to_string();
        if self.ids.contains_key(&id) {
            return;
        }
        let spec = &view.service.spec;
        let name = spec.annotations.name.clone();
        let stack = spec.annotations.labels.contains_key("com.docker.stack.namespace");
        if stack || self.is_typed(&name) {
            self.add(id.clone(), Thing::Named(name.clone()));
            self.services.insert(name.clone(), Service { name: name.clone(), selector: None });
            self.ids.insert(id, name);
            return;
        }
        self.drawn += 1;
        let key = format!("#{}", self.drawn);
        // Variables are given out in this order, so that each replay comes to the same ones.
        self.var("svc", &key);
        self.add(id.clone(), Thing::Service(key.clone()));
        self.add(name.clone(), Thing::Service(key.clone()));
        let image = spec.task.container.image.split('@').next().unwrap_or_default();
        let mut selector = format!("service[image == {}", value(image));
        let mut ports = view.service.endpoint.iter().flat_map(|endpoint| &endpoint.ports);
        if let Some(port) = ports.find(|port| port.published_port > 0) {
            let glob = format!("*:{}->*", port.published_port);
            selector.push_str(&format!(", ports ~ {}", value(&glob)));
        }
        self.services.insert(key.clone(), Service { name, selector: Some(selector + "]") });
        self.ids.insert(id, key);
    }

    /// The service of an id, as variables name it.
    fn service_of(&self, id: &str) -> String {
        self.ids.get(id).cloned().unwrap_or_else(|| id.to_owned())
    }

    fn container(
        &mut self,
        workbench: &Workbench,
        machine: &MachineView,
        container: &ContainerView,
    ) {
        let id = container.id.to_string();
        let image = |c: &ContainerView| c.image.split(['@', ':']).next().map(str::to_owned);
        let alike = machine
            .containers
            .iter()
            .filter(|other| other.task.is_none() && image(other) == image(container));
        if container.task.is_none() && (alike.clone().count() > 1 || self.places.contains_key(&id))
        {
            self.places
                .insert(id.clone(), alike.filter(|c| c.created <= container.created).count());
        }
        if self.things.contains_key(&id) {
            return;
        }
        let swarm = workbench.view().swarm.as_deref();
        let task = container.task.and_then(|id| swarm?.tasks.iter().find(|task| task.id == id));
        let thing = match task.and_then(|task| Some((task.service_id?, task.slot))) {
            Some((service, slot)) => {
                let service = self.service_of(&service.to_string());
                Thing::TaskContainer(service, slot, machine.name.clone())
            }
            None if self.typed.contains(&container.name) => Thing::Named(container.name.clone()),
            None => Thing::Container(container.image.clone(), id.clone()),
        };
        if !matches!(thing, Thing::Named(_)) {
            self.add(container.name.clone(), thing.clone());
        }
        self.add(id, thing);
    }

    /// A word of another lab's output names what `ours` names here.
    pub(crate) fn alias(&mut self, theirs: &str, ours: &str) {
        if let Some(thing) = self.find(ours) {
            self.add(theirs.to_owned(), thing);
        }
    }

    /// The thing that a word names, by its name or the beginning of its id.
    fn find(&self, word: &str) -> Option<Thing> {
        if let Some(thing) = self.things.get(word) {
            return Some(thing.clone());
        }
        let figures = word.chars().filter(char::is_ascii_digit).count();
        let short = word.len() >= 12 || word.len() >= 3 && figures > 0 && figures < word.len();
        let mut from = self.things.range(word.to_owned()..).take_while(|(id, _)| {
            short && id.starts_with(word) && id.chars().all(|c| c.is_ascii_alphanumeric())
        });
        let (_, thing) = from.next()?;
        from.all(|(_, other)| other == thing).then(|| thing.clone())
    }

    /// Prose of another lab with its names and ids as references.
    pub(crate) fn prose(&mut self, text: &str) -> String {
        let mut out = String::new();
        let mut rest = text;
        while let Some(first) = rest.chars().next() {
            let part = |c: char| c.is_alphanumeric() || c == '_';
            let end = if part(first) { rest.find(|c| !part(c)) } else { Some(first.len_utf8()) };
            let (word, tail) = rest.split_at(end.unwrap_or(rest.len()));
            rest = tail;
            match self.find(word) {
                Some(Thing::Service(service)) => {
                    let reference = self.name_in_command(&service);
                    let is_id = word.chars().any(|c| c.is_ascii_digit()) && !word.contains('_');
                    out.push_str(&match is_id {
                        true => reference.replace(".name}", &format!(".id:{}}}", word.len())),
                        false => reference,
                    });
                }
                Some(_) | None => out.push_str(word),
            }
        }
        out
    }

    /// A name for a variable of an object: `svc`, then `svc2`, ….
    fn var(&mut self, stem: &str, object: &str) -> String {
        if let Some((var, _)) = self.vars.iter().find(|(_, of)| of == object) {
            return var.clone();
        }
        let taken = self.vars.iter().filter(|(var, _)| var.starts_with(stem)).count();
        let var = if taken == 0 { stem.to_owned() } else { format!("{stem}{}", taken + 1) };
        self.vars.push((var.clone(), object.to_owned()));
        var
    }

    /// How a check line names the service of an id: its name, or a variable.
    pub(crate) fn service_name(&mut self, id: &str) -> String {
        let service = self.service_of(id);
        self.name_in_check(&service)
    }

    fn name_in_check(&mut self, service: &str) -> String {
        match self.services.get(service) {
            Some(Service { selector: None, name }) => value(name),
            Some(Service { selector: Some(_), .. }) => format!("{{{}}}", self.var("svc", service)),
            None => value(service),
        }
    }

    fn name_in_command(&mut self, service: &str) -> String {
        match self.services.get(service) {
            Some(Service { selector: Some(_), .. }) => {
                format!("{{{}.name}}", self.var("svc", service))
            }
            Some(Service { selector: None, .. }) | None => service.to_owned(),
        }
    }

    /// The `let` lines of the variables that a text uses: those of services first, as those of
    /// tasks may name them.
    pub(crate) fn lets(&mut self, text: &str) -> Vec<String> {
        let uses = |text: &str, var: &str| {
            let sign = format!("{{{var}");
            let mut after = text.split(&sign).skip(1);
            after.any(|rest| rest.starts_with(['}', '.', ':']))
        };
        let mut tasks = Vec::new();
        for (var, object) in self.vars.clone() {
            if let Some((service, slot)) = object.rsplit_once('/').filter(|_| uses(text, &var)) {
                let service = self.name_in_check(service);
                tasks.push(format!(
                    "let {var} = task[service == {service}, slot == {slot}] as \"\""
                ));
            }
        }
        let mut out = Vec::new();
        for (var, object) in &self.vars {
            let selector = self.services.get(object).and_then(|s| s.selector.as_ref());
            let used = uses(text, var) || tasks.iter().any(|line| uses(line, var));
            if let Some(selector) = selector.filter(|_| used) {
                out.push(format!("let {var} = {selector} as \"\""));
            }
        }
        out.extend(tasks);
        out
    }

    /// A command with every generated word replaced: machine and text.
    pub(crate) fn plain(&mut self, machine: &str, text: &str) -> (String, String) {
        let mut text = text.to_owned();
        for (token, reference) in &self.tokens {
            text = text.replace(token, reference);
        }
        let mut out = Plain { machine: machine.to_owned(), text: String::new() };
        let mut rest = text.as_str();
        while let Some(first) = rest.chars().next() {
            let part = |c: char| c.is_alphanumeric() || matches!(c, '_' | '.' | '-');
            let end = match part(first) {
                true => rest.find(|c| !part(c)).unwrap_or(rest.len()),
                false => first.len_utf8(),
            };
            let (word, tail) = rest.split_at(end);
            rest = tail;
            match self.find(word) {
                Some(thing) => self.stands_for(&thing, &mut out),
                None => out.text.push_str(word),
            }
        }
        (out.machine, out.text)
    }

    fn stands_for(&mut self, thing: &Thing, out: &mut Plain) {
        let text = match thing {
            Thing::Named(name) => name.clone(),
            Thing::Service(service) => self.name_in_command(service),
            Thing::Task(service, slot) => {
                format!("{{{}.id}}", self.var("tarefa", &format!("{service}/{slot}")))
            }
            // From inside of another container, only the task's full name reaches it.
            Thing::TaskContainer(service, slot @ 1.., machine)
                if *machine != out.machine
                    && terminal::command_line::has(&out.text, "docker exec") =>
            {
                let task = self.var("tarefa", &format!("{service}/{slot}"));
                format!("{}.{slot}.{{{task}.id}}", self.name_in_command(service))
            }
            Thing::TaskContainer(service, slot, machine) => {
                let name = self.name_in_command(service);
                if *slot > 0 && *machine == out.machine {
                    let var = self.var("tarefa", &format!("{service}/{slot}"));
                    out.machine = format!("{{{var}.node}}");
                }
                let slot = if *slot > 0 { format!("{slot}.") } else { String::new() };
                format!("$(docker ps -q --filter name={name}.{slot})")
            }
            Thing::Container(image, id) => {
                let one = self.places.get(id).map(|n| format!(" | tail -n {n} | head -n 1"));
                let one = one.unwrap_or_default();
                format!("$(docker ps -aq -f is-task=false -f ancestor={image}{one})")
            }
        };
        out.text.push_str(&text);
    }
}
