//! Reads a scene as a student does, and checks it against Raft's state and the containers.

use api::{Availability, ContainerStatusWord, NodeState, Task, TaskState, UpdateState};
use lab::{MachineView, RaftRole, RaftView, View};
use wire::explanation::{Scene, Tone};

/// A sentence with `{}` for each of its facts, and what makes it true.
type Claim = (&'static str, fn(&Truth<'_>, &[&str]) -> bool);

const CLAIMS: &[Claim] = &[
    ("O {} lidera o mandato {},", |lab, said| lab.has_role(said[0], RaftRole::Leader, said[1])),
    ("O {} é desligado", |lab, said| !lab.machine(said[0]).powered),
    ("O {} fica sem cabo", |lab, said| !lab.machine(said[0]).link.plugged),
    ("O swarm ainda não sabe", |lab, _| {
        lab.view
            .machines
            .iter()
            .any(|own| !is_up(own) && lab.node(&own.name).status.state == NodeState::Ready)
    }),
    ("Só {} dos {} gerentes", |lab, said| lab.has_managers(said) && !lab.has_majority()),
    ("sozinho: é {} de {},", |lab, said| lab.has_managers(said) && !lab.has_majority()),
    ("Com {} de {} gerentes, há maioria", |lab, said| {
        lab.has_managers(said) && lab.has_majority()
    }),
    ("Sem maioria, o swarm", |lab, _| !lab.has_majority()),
    ("Mesmo assim, {} tarefa", |lab, said| is(lab.containers("").len(), said[0])),
    ("o prazo do {}: ele abre o mandato {},", |lab, said| lab.stands(said[0], said[1])),
    ("O {} abre o mandato {},", |lab, said| lab.stands(said[0], said[1])),
    ("O {} se candidata no mandato {},", |lab, said| lab.stands(said[0], said[1])),
    ("{} se candidatam juntos no mandato {}.", |lab, said| {
        each(said[0], |name| lab.stands(name, said[1]))
    }),
    ("O {} vota no {}.", |lab, said| lab.voters(said[1]).contains(&said[0])),
    ("{} votam no {}.", |lab, said| each(said[0], |name| lab.voters(said[1]).contains(&name))),
    ("Com {} de {} votos, o {} é o líder do mandato {}.", |lab, said| {
        lab.has_role(said[2], RaftRole::Leader, said[3])
            && is(lab.voters(said[2]).len(), said[0])
            && is(lab.members(), said[1])
    }),
    ("Sem ouvir a maioria, o {} deixa", |lab, said| {
        lab.raft(said[0]).is_some_and(|raft| raft.role != RaftRole::Leader)
    }),
    ("O {} volta a ser ouvido", |lab, said| {
        lab.raft(said[0]).is_some_and(|raft| raft.role == RaftRole::Leader)
    }),
    ("O {} aparece com o mandato {}, ", |lab, said| {
        lab.raft(said[0]).is_some_and(|raft| is(raft.term, said[1]))
    }),
    ("O {} deixa de ser líder.", |lab, said| {
        lab.raft(said[0]).is_none_or(|raft| raft.role != RaftRole::Leader)
    }),
    ("Ainda não há líder", |lab, _| {
        lab.view
            .machines
            .iter()
            .filter(|own| is_up(own))
            .filter_map(|own| own.raft.as_ref())
            .all(|raft| raft.role != RaftRole::Leader)
    }),
    ("No começo, a tarefa {} roda no {}.", |lab, said| lab.containers(said[0]).contains(&said[1])),
    ("No começo, {} rodam em {}.", |lab, said| {
        each(said[0], |task| lab.containers(task).iter().any(|node| is_listed(node, said[1])))
    }),
    ("No começo, nenhuma tarefa de {} está", |lab, said| {
        each(said[0], |service| lab.containers(service).is_empty())
    }),
    ("marca {} como Down e desiste de {}.", Truth::is_down),
    ("Sem sinal de {}, o líder o marca como Down e desiste de {}.", Truth::is_down),
    ("{} pararam sem", |lab, said| {
        each(said[0], |name| lab.tasks(name).any(|task| task.status.state > TaskState::Running))
    }),
    ("O {} entra em drain: não recebe mais tarefas, e o líder manda parar {}.", |lab, said| {
        lab.node(said[0]).spec.availability == Availability::Drain
            && each(said[1], |task| lab.is_given_up(task, said[0]))
    }),
    ("manda parar {}.", |lab, said| {
        each(said[0], |name| lab.tasks(name).any(|task| !is_wanted(task)))
    }),
    ("A tarefa {} parou", |lab, said| {
        lab.tasks(said[0]).any(|task| task.status.state > TaskState::Running)
    }),
    ("cria a tarefa {}.", |lab, said| lab.tasks(said[0]).any(is_wanted)),
    ("pede {} réplicas", |lab, said| lab.wants(said[0])),
    ("cria as {} tarefas que faltam", |lab, said| {
        is(
            lab.tasks("")
                .filter(|task| is_wanted(task) && task.status.state < TaskState::Running)
                .count(),
            said[0],
        )
    }),
    ("Agora há um nó que serve para {}.", |lab, said| {
        each(said[0], |name| lab.tasks(name).any(|task| task.node_id.is_some()))
    }),
    ("entrega a nova {} ao {}.", |lab, said| {
        lab.is_assigned(said[0], said[1].split(',').next().unwrap())
    }),
    ("tarefas novas a {}.", |lab, said| each(said[0], |node| lab.is_assigned("", node))),
    ("Nenhum nó serve para {}, que", |lab, said| {
        each(said[0], |name| lab.tasks(name).any(|task| task.status.state == TaskState::Pending))
    }),
    ("A nova {} falha no {}:", |lab, said| {
        lab.tasks(said[0]).any(|task| lab.home(task) == said[1] && !task.status.err.is_empty())
    }),
    ("Agora {} já roda {}. A troca", |lab, said| {
        let has_image = |task: &&Task| task.spec.container.image.starts_with(said[1]);
        each(said[0], |name| lab.tasks(name).filter(has_image).any(serves))
    }),
    ("O rollback começa", |lab, _| lab.update() == Some(UpdateState::RollbackStarted)),
    ("O rollback terminou", |lab, _| lab.update() == Some(UpdateState::RollbackCompleted)),
    ("A troca terminou", |lab, _| lab.update() == Some(UpdateState::Completed)),
    ("O líder pausou", |lab, _| {
        matches!(lab.update(), Some(UpdateState::Paused | UpdateState::RollbackPaused))
    }),
    ("O {} ficou sem nenhuma", |lab, said| !lab.containers("").contains(&said[0])),
    ("Rodam {} tarefas de {}, e o pedido é de {}.", Truth::has_counts),
    ("Roda {} tarefa de {}, e o pedido é de {}.", Truth::has_counts),
];

struct Truth<'v> {
    view: &'v View,
}

/// Whether a sentence makes a claim, and everything in the scene is true of the view.
pub(super) fn is_true(scene: &Scene, view: &View) -> bool {
    let truth = Truth { view };
    let claims = CLAIMS
        .iter()
        .filter_map(|(pattern, holds)| Some(holds(&truth, &facts(&scene.sentence, pattern)?)));
    let claims = Vec::from_iter(claims);
    !claims.is_empty() && !claims.contains(&false) && truth.agrees_with_picture(scene)
}

/// What stands at the `{}` of a pattern. A full stop in a pattern ends a sentence.
fn facts<'s>(sentence: &'s str, pattern: &str) -> Option<Vec<&'s str>> {
    let mut parts = pattern.split("{}");
    let mut rest = sentence.split_once(parts.next()?)?.1;
    let mut facts = Vec::new();
    for part in parts {
        let ends =
            |(at, _): &(usize, &str)| part != "." || !rest[at + 1..].starts_with(char::is_numeric);
        let (at, _) = rest.match_indices(part).find(ends)?;
        facts.push(&rest[..at]);
        rest = &rest[at + part.len()..];
    }
    Some(facts)
}

fn is(value: impl ToString, said: &str) -> bool {
    value.to_string() == said
}

fn each(list: &str, holds: impl Fn(&str) -> bool) -> bool {
    list.split(", ")
        .flat_map(|part| part.split(" e "))
        .filter(|name| !name.starts_with("mais "))
        .all(holds)
}

fn is_listed(name: &str, list: &str) -> bool {
    list.contains(name) || list.contains("mais ")
}

const fn is_up(machine: &MachineView) -> bool {
    machine.powered && machine.link.plugged
}

fn is_wanted(task: &Task) -> bool {
    task.desired_state <= TaskState::Running
}

fn serves(task: &Task) -> bool {
    is_wanted(task) && task.status.state == TaskState::Running
}

impl Truth<'_> {
    fn machine(&self, name: &str) -> &MachineView {
        self.view.machine(name).unwrap_or_else(|| panic!("no machine {name}"))
    }

    fn raft(&self, name: &str) -> Option<&RaftView> {
        self.machine(name).raft.as_ref()
    }

    fn store(&self) -> &lab::SwarmView {
        self.view.swarm.as_ref().unwrap()
    }

    fn node(&self, name: &str) -> &api::Node {
        self.store().node(self.machine(name).node_id.unwrap()).unwrap()
    }

    fn members(&self) -> usize {
        self.view.machines.iter().filter(|own| own.name.starts_with("manager")).count()
    }

    fn connected(&self) -> usize {
        self.view.machines.iter().filter(|own| is_up(own) && own.raft.is_some()).count().max(1)
    }

    fn has_majority(&self) -> bool {
        self.connected() * 2 > self.members()
    }

    fn has_managers(&self, said: &[&str]) -> bool {
        is(self.connected(), said[0]) && is(self.members(), said[1])
    }

    fn has_role(&self, name: &str, role: RaftRole, term: &str) -> bool {
        self.raft(name).is_some_and(|raft| raft.role == role && is(raft.term, term))
    }

    fn stands(&self, name: &str, term: &str) -> bool {
        self.has_role(name, RaftRole::Candidate, term)
    }

    fn voters(&self, candidate: &str) -> Vec<&str> {
        let vote = self.raft(candidate).map(|raft| (raft.term, Some(raft.raft_id)));
        let has_voted = |raft: &RaftView| Some((raft.term, raft.voted_for)) == vote;
        let voters =
            self.view.machines.iter().filter(|own| own.raft.as_ref().is_some_and(has_voted));
        voters.map(|own| own.name.as_str()).collect()
    }

    /// The machine of each running container whose name starts so.
    fn containers(&self, name: &str) -> Vec<&str> {
        let all = self.view.machines.iter().filter(|own| own.powered);
        let all = all.flat_map(|own| own.containers.iter().map(move |container| (own, container)));
        let running = all.filter(|(_, it)| {
            it.status == ContainerStatusWord::Running && it.name.starts_with(name)
        });
        running.map(|(own, _)| own.name.as_str()).collect()
    }

    fn tasks(&self, name: &str) -> impl Iterator<Item = &Task> {
        let tasks = self.store().tasks.iter().map(AsRef::as_ref);
        tasks.filter(move |task: &&Task| {
            format!("{}.{}", task.service_annotations.name, task.slot).starts_with(name)
        })
    }

    fn home(&self, task: &Task) -> &str {
        task.node_id.and_then(|node| self.view.machine_of(node)).map_or("", |own| &own.name)
    }

    fn is_assigned(&self, name: &str, node: &str) -> bool {
        self.tasks(name).any(|task| is_wanted(task) && self.home(task) == node)
    }

    fn is_given_up(&self, name: &str, nodes: &str) -> bool {
        self.tasks(name).any(|task| !is_wanted(task) && nodes.contains(self.home(task)))
    }

    fn wants(&self, replicas: &str) -> bool {
        self.store().services.iter().any(|service| is(service.desired, replicas))
    }

    fn update(&self) -> Option<UpdateState> {
        self.store().services.first()?.service.update_status.as_ref().map(|status| status.state)
    }

    fn is_down(lab: &Truth<'_>, said: &[&str]) -> bool {
        each(said[0], |node| lab.node(node).status.state == NodeState::Down)
            && each(said[1], |task| lab.is_given_up(task, said[0]))
    }

    fn has_counts(lab: &Truth<'_>, said: &[&str]) -> bool {
        let runs = |task: &&Task| {
            serves(task)
                && lab.machine(lab.home(task)).powered
                && lab.containers(&format!("{}.{}.", said[1], task.slot)).contains(&lab.home(task))
        };
        is(lab.tasks(said[1]).filter(runs).count(), said[0]) && lab.wants(said[2])
    }

    fn agrees_with_picture(&self, scene: &Scene) -> bool {
        let mut actors = scene.actors.iter().filter(|actor| actor.machine.is_some());
        let draws_truly = actors.all(|actor| {
            let leads = || self.raft(&actor.name).is_some_and(|raft| raft.role == RaftRole::Leader);
            let mut running = actor.chips.iter().filter(|chip| chip.state == "rodando");
            (actor.tone != Tone::Leader || leads())
                && running.all(|chip| {
                    self.containers(chip.name.split(' ').next().unwrap())
                        .contains(&actor.name.as_str())
                })
        });
        let mut votes = scene.arrows.iter().filter(|arrow| arrow.label == "voto em você");
        draws_truly
            && votes.all(|arrow| {
                self.voters(&scene.actors[arrow.to].name)
                    .contains(&scene.actors[arrow.from].name.as_str())
            })
    }
}
