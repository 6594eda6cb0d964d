//! "Por quê?": a line of the model's trace as a Portuguese sentence.
//!
//! The trace says what was decided; this says it to a learner, with names instead of ids. It adds
//! nothing that the trace does not hold, but for SwarmKit's standing rules, told as rules.

use api::{NodeId, NodeRole, TaskState, UpdateState};
use lab::{Decision, Fault, NoRestart, Note, TraceEvent, View};

/// A line of the trace as a sentence in Portuguese.
#[must_use]
pub fn why(event: &TraceEvent, view: &View) -> String {
    match event {
        TraceEvent::Fault(fault) => fault_done(fault),
        TraceEvent::Node(note) => noted(note, view),
    }
}

fn noted(note: &Note, view: &View) -> String {
    match note {
        Note::Manager(decision) => decided(decision, view),
        Note::LeaderKnown { term, leader: Some(leader) } => {
            format!("Termo {term} do Raft: o {} é o líder.", member(*leader, view))
        }
        Note::LeaderKnown { term, leader: None } => {
            format!("Termo {term} do Raft: ainda não há líder.")
        }
        Note::MemberAdded { id, .. } => {
            format!("O {} passa a votar no Raft.", member(*id, view))
        }
        Note::MemberRemoved { id } => {
            format!("O {} não vota mais no Raft.", member(*id, view))
        }
        Note::LostLeadership { term } => {
            format!("Deixou de liderar no termo {term} do Raft.")
        }
        Note::Joined { role } => format!("Entrou no swarm como {}.", role_name(*role)),
        Note::Left => "Saiu do swarm.".into(),
        Note::JoinFailed(error) => format!("Não entrou no swarm: `{}`.", error.message),
        Note::RoleChanged { role } => format!("Agora é {}.", role_name(*role)),
        Note::CertificateRenewed { .. } => "Renovou o seu certificado.".into(),
        Note::CertificateExpired => "O certificado tinha vencido quando o Docker iniciou.".into(),
        Note::DaemonUp => "O docker responde.".into(),
    }
}

/// Why the scheduler found no node, in Portuguese: its words list the filters that nodes fell at.
#[must_use]
pub fn no_node(err: &str) -> String {
    let inner = err.strip_prefix("no suitable node (").and_then(|rest| rest.strip_suffix(')'));
    let Some(inner) = inner else { return "nenhum nó serve".into() };
    let reasons: Vec<String> = inner.split("; ").map(filtered).collect();
    format!("nenhum nó serve: {}", reasons.join("; "))
}

/// One filter of the scheduler (SwarmKit, `manager/scheduler/filter.go`, `Explain`).
fn filtered(reason: &str) -> String {
    let nodes = |count: &str| match count {
        "1" => "1 nó".to_owned(),
        count => format!("{count} nós"),
    };
    if let Some((count, _)) = reason.split_once(" not available for new tasks") {
        let count = count.split(' ').next().unwrap_or_default();
        return format!("{} em drain, em pause ou fora do ar", nodes(count));
    }
    let Some((what, rest)) = reason.split_once(" on ") else {
        return match reason {
            "max replicas per node limit exceed" => {
                "o limite de réplicas por nó foi atingido".into()
            }
            other => other.to_owned(),
        };
    };
    let on = nodes(rest.split(' ').next().unwrap_or_default());
    match what {
        "insufficient resources" => format!("falta CPU ou memória livre em {on}"),
        "missing plugin" => format!("falta um plugin em {on}"),
        "scheduling constraints not satisfied" => {
            format!("as restrições (`--constraint`) não são atendidas em {on}")
        }
        "unsupported platform" => format!("a imagem não é da plataforma de {on}"),
        "host-mode port already in use" => format!("a porta do host já está em uso em {on}"),
        other => format!("{other} em {on}"),
    }
}

const fn role_name(role: NodeRole) -> &'static str {
    match role {
        NodeRole::Manager => "gerente",
        NodeRole::Worker => "trabalhador",
    }
}

/// The host name behind a node's id, or the id as tables show it.
fn node(id: NodeId, view: &View) -> String {
    let machine = view.machines.iter().find(|m| m.node_id == Some(id)).map(|m| m.name.clone());
    let known = || {
        let found = view.swarm.as_ref()?.node(id)?.description.as_ref()?;
        Some(found.hostname.clone())
    };
    machine.or_else(known).unwrap_or_else(|| id.short().to_owned())
}

/// The machine behind a raft id.
fn member(id: u64, view: &View) -> String {
    let mut machines = view.machines.iter();
    let found = machines.find(|m| m.raft.as_ref().is_some_and(|raft| raft.raft_id == id));
    found.map_or_else(|| format!("{id:x}"), |m| m.name.clone())
}

fn decided(decision: &Decision, view: &View) -> String {
    let node = |id: &NodeId| node(*id, view);
    match decision {
        Decision::Elected { node: id } => format!("O {} assume como líder.", node(id)),
        Decision::Bootstrapped { node: id } => format!("O {} criou o swarm.", node(id)),
        Decision::TooFewSlots { name, have, want, .. } => {
            format!("{name} tem {have} de {want} tarefas: o orquestrador cria as que faltam.")
        }
        Decision::TooManySlots { name, have, want, .. } => {
            format!(
                "{name} tem {have} tarefas e só precisa de {want}: o orquestrador retira as \
                que sobram."
            )
        }
        Decision::SlotRemoved { name, slot, node: Some(id), copies, .. } => format!(
            "{name}.{slot} sai primeiro: o {} é o nó com mais tarefas de {name} ({copies}).",
            node(id)
        ),
        Decision::SlotRemoved { name, slot, .. } => {
            format!("{name}.{slot} sai: não roda em nó algum.")
        }
        Decision::TaskCreated { name, .. } => format!("Tarefa {name} criada."),
        Decision::TaskStopped { name, desired, .. } => {
            format!("{name} deve parar (estado desejado: {}).", desired.as_str())
        }
        Decision::TaskDeleted { name, history_limit: Some(limit), .. } => {
            format!(
                "{name}: a tarefa mais antiga saiu do histórico, que guarda {limit} por réplica."
            )
        }
        Decision::TaskDeleted { name, .. } => format!("{name}: tarefa apagada."),
        Decision::Assigned { name, node_name, preassigned: false, .. } => format!(
            "O agendador pôs {name} no {node_name}. Ele escolhe o nó disponível com menos tarefas \
             do serviço. No empate, escolhe o que tem menos tarefas ao todo."
        ),
        Decision::Assigned { name, node_name, .. } => {
            format!("{name} cabe no {node_name}, o nó já definido para essa tarefa.")
        }
        Decision::Tie { name, of, nodes, chosen, .. } => {
            let names: Vec<String> = nodes.iter().map(node).collect();
            let which =
                if names.is_empty() { String::new() } else { format!(" ({})", names.join(", ")) };
            // It ranks the nodes for all the tasks placed together, not for this one alone.
            let first = node(chosen);
            format!(
                "{}: {of} nós empatados{which}; o sorteio pôs {first} na frente.",
                name.service()
            )
        }
        Decision::NoSuitableNode { name, err, .. } => {
            format!("{name} espera um nó: {}.", no_node(err))
        }
        Decision::TaskForgotten { name, .. } => {
            let service = name.service();
            format!(
                "{name} ficou pendente: {service} mudou enquanto ela esperava um nó, e o Docker \
                 20.10 não tenta de novo. `docker service update --force {service}` cria outra."
            )
        }
        Decision::Restart { name, state, delay_ms, .. } => format!(
            "{name} estava {}: outra tarefa entra no lugar{}.",
            ended(*state),
            if *delay_ms == 0 { String::new() } else { format!(" depois de {}", pause(*delay_ms)) }
        ),
        Decision::NoRestart { name, state, why, .. } => {
            let why = match why {
                NoRestart::ConditionNone => "a condição de reinício é none",
                NoRestart::Completed => "ela terminou o seu trabalho",
                NoRestart::MaxAttempts => "as tentativas acabaram",
            };
            format!("{name} estava {} e não é trocada: {why}.", ended(*state))
        }
        Decision::Started { name, .. } => format!("{name} já pode rodar."),
        Decision::UpdateState { name, state, message, .. } => update(name, *state, message),
        Decision::UpdateSlot { name, slot: 0, node: Some(id), .. } => {
            format!("A atualização de {name} troca a tarefa do {}.", node(id))
        }
        Decision::UpdateSlot { name, slot, .. } => {
            format!("A atualização de {name} troca {name}.{slot}.")
        }
        Decision::Rejected { name, node: id, .. } => {
            format!("{name} foi recusada: o {} não cumpre mais o que o serviço pede.", node(id))
        }
        Decision::NodeState { hostname, state, message, .. } => {
            let state = format!("{state:?}");
            let said = if message.is_empty() { String::new() } else { format!(" (`{message}`)") };
            format!("O {hostname} agora está {state}{said}.")
        }
        Decision::Registered { hostname, .. } => format!("O {hostname} se apresentou ao líder."),
        Decision::Orphaned { name, .. } => {
            format!("{name} foi dada por perdida: o nó sumiu há tempo demais.")
        }
        Decision::Allocated { what, addr } => format!("{} recebeu o endereço {addr}.", thing(what)),
        Decision::NotAllocated { what, err } => {
            format!("{} ficou sem endereço: `{err}`.", thing(what))
        }
        Decision::Certificate { node: id, role } => {
            format!("O {} recebeu um certificado de {}.", node(id), role_name(*role))
        }
        Decision::RootRotated => "Todos os nós confiam na nova autoridade certificadora.".into(),
        Decision::Role { node: id, role } => format!("{} agora é {}.", node(id), role_name(*role)),
        Decision::RoleWaits { node: id, why } => {
            format!("O {} ainda não muda de papel: `{why}`.", node(id))
        }
        Decision::Attached { node: id, network, .. } => {
            format!("Um contêiner comum do {} entrou na rede {network}.", node(id))
        }
        Decision::Detached { node: id, .. } => {
            format!("Um contêiner comum do {} deixou a sua rede.", node(id))
        }
        Decision::TaskStatus { name, state, err, .. } if err.is_empty() => {
            format!("{name}: {}.", reported(*state))
        }
        Decision::TaskStatus { name, state, err, .. } => {
            format!("{name}: {} (`{err}`).", reported(*state))
        }
    }
}

/// `service web` as a subject.
fn thing(what: &str) -> String {
    match what.split_once(' ') {
        Some(("service", name)) => format!("O serviço {name}"),
        Some(("network", name)) => format!("A rede {name}"),
        Some(("task", name)) => format!("A tarefa {name}"),
        _ => what.to_owned(),
    }
}

fn pause(ms: u64) -> String {
    if ms.is_multiple_of(1000) { format!("{} s", ms / 1000) } else { format!("{ms} ms") }
}

/// How a task ended, after "estava".
const fn ended(state: TaskState) -> &'static str {
    match state {
        TaskState::Complete => "completa",
        TaskState::Failed => "com falha",
        TaskState::Rejected => "recusada pelo nó",
        TaskState::Shutdown => "desligada",
        TaskState::Orphaned => "perdida",
        TaskState::Remove => "para ser removida",
        TaskState::Running => "rodando num nó que caiu",
        TaskState::New
        | TaskState::Pending
        | TaskState::Assigned
        | TaskState::Accepted
        | TaskState::Preparing
        | TaskState::Ready
        | TaskState::Starting => "começando num nó que caiu",
    }
}

/// A node's report of its task, in words.
const fn reported(state: TaskState) -> &'static str {
    match state {
        TaskState::New | TaskState::Pending => "espera um nó",
        TaskState::Assigned => "tem um nó",
        TaskState::Accepted => "o nó aceitou a tarefa",
        TaskState::Preparing => "o nó prepara o contêiner (baixa a imagem, se falta)",
        TaskState::Ready => "o contêiner está pronto para iniciar",
        TaskState::Starting => "o contêiner está iniciando",
        TaskState::Running => "está rodando",
        TaskState::Complete => "terminou sem erro",
        TaskState::Shutdown => "foi encerrada pelo gerente",
        TaskState::Failed => "falhou",
        TaskState::Rejected => "o nó recusou a tarefa",
        TaskState::Remove => "será removida",
        TaskState::Orphaned => "perdida com o seu nó",
    }
}

fn update(name: &str, state: UpdateState, message: &str) -> String {
    match state {
        UpdateState::Updating => format!("Começou a atualização de {name}."),
        UpdateState::Paused => format!("A atualização de {name} parou: `{message}`."),
        UpdateState::Completed => format!("A atualização de {name} terminou."),
        UpdateState::RollbackStarted => {
            format!("{name} volta à versão anterior: `{message}`.")
        }
        UpdateState::RollbackPaused => {
            format!("O rollback de {name} parou: `{message}`.")
        }
        UpdateState::RollbackCompleted => format!("{name} está de volta à versão anterior."),
    }
}

fn fault_done(fault: &Fault) -> String {
    match fault {
        Fault::PowerOff(m) => format!("Você desligou o {m} da tomada."),
        Fault::PowerOn(m) => format!("Você ligou o {m}."),
        Fault::Freeze(m) => format!("Você congelou o {m}."),
        Fault::Thaw(m) => format!("Você descongelou o {m}."),
        Fault::Cut(m) => format!("Você cortou o cabo do {m}."),
        Fault::Heal(m) => format!("Você religou o cabo do {m}."),
        Fault::Slow(m, ms) => format!("O cabo do {m} ficou {ms} ms mais lento."),
        Fault::Split(groups) => {
            let sides: Vec<String> = groups.iter().map(|g| g.join(", ")).collect();
            format!("Você dividiu a rede: {} de um lado.", sides.join(" | "))
        }
        Fault::Unsplit => "Você juntou a rede de novo.".into(),
        Fault::DaemonStop(m) => format!("Você parou o docker do {m}."),
        Fault::DaemonStart(m) => format!("Você iniciou o docker do {m}."),
        Fault::DaemonKill(m) => format!("Você matou o dockerd do {m}."),
        Fault::KillContainer { service, slot: 0 } => {
            format!("Você matou um contêiner de {service}.")
        }
        Fault::KillContainer { service, slot } => {
            format!("Você matou o contêiner de {service}.{slot}.")
        }
        Fault::PullFail(image) => format!("O registro passou a recusar {image}."),
        Fault::PullWork(image) => format!("O registro entrega {image} de novo."),
        Fault::RegistryOff => "Você derrubou o registro de imagens.".into(),
        Fault::RegistryOn => "Você religou o registro de imagens.".into(),
        Fault::Fill(m) => format!("O disco do {m} encheu."),
        Fault::Empty(m) => format!("O disco do {m} tem espaço de novo."),
        Fault::Close(m, port) => format!("Você fechou a porta {port} do {m}."),
        Fault::Open(m, port) => format!("Você abriu a porta {port} do {m}."),
    }
}

#[cfg(test)]
mod tests {
    use super::no_node;

    #[test]
    fn the_schedulers_filters_are_told_one_by_one() {
        let err = "no suitable node (2 nodes not available for new tasks; scheduling constraints \
                   not satisfied on 1 node)";
        assert_eq!(
            no_node(err),
            "nenhum nó serve: 2 nós em drain, em pause ou fora do ar; as restrições \
             (`--constraint`) não são atendidas em 1 nó"
        );
        assert_eq!(no_node("no suitable node"), "nenhum nó serve");
        let limit = "no suitable node (max replicas per node limit exceed)";
        assert_eq!(no_node(limit), "nenhum nó serve: o limite de réplicas por nó foi atingido");
    }
}
