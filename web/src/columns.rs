//! What the columns of docker's tables mean, for who points at their headers.
//!
//! A header and the first one of its table are all there is to go by: no row, no lesson.

use locale::Tongue;

/// (header, the table's first header if the meaning depends on it or "", Portuguese, English)
const COLUMNS: &[(&str, &str, &str, &str)] = &[
    // nodes
    (
        "ID",
        "",
        "Em service ps, é o ID da tarefa; em node ls, * marca o nó que respondeu.",
        "In service ps, the task's, not the service's; in node ls, * marks the node that answered.",
    ),
    (
        "HOSTNAME",
        "",
        "Uma máquina que saiu e voltou pode ter duas linhas: só o ID as distingue.",
        "A machine that left and came back may have two rows: only the ID tells them apart.",
    ),
    (
        "STATUS",
        "",
        "Nó: Ready ou Down; contêiner: Up ou Exited, com o código de saída entre parênteses.",
        "Node: Ready or Down; container: Up or Exited, with the exit code in parentheses.",
    ),
    (
        "STATUS",
        "ID",
        "Ready: o nó dá sinal aos gerentes; uma queda leva uns 15 s para aparecer como Down.",
        "Ready: the managers hear from the node; a crash takes some 15 s to show as Down.",
    ),
    (
        "STATUS",
        "CONTAINER ID",
        "Up conta desde o último início; Exited traz o código: 0, sem erro; 137, morto à força.",
        "Up counts from the last start; Exited has the exit code: 0, no error; 137, killed.",
    ),
    (
        "AVAILABILITY",
        "",
        "Active recebe tarefas; Pause não recebe novas; Drain também não, e encerra as que tem.",
        "Active gets tasks; Pause gets no new ones; Drain neither, and it stops those it has.",
    ),
    (
        "MANAGER STATUS",
        "",
        "Vazio: trabalhador; Leader: o líder; Reachable: gerente que ele alcança; \
         Unreachable: gerente que não alcança.",
        "Empty: worker; Leader: the leader; Reachable: a manager it can reach; \
         Unreachable: one it cannot.",
    ),
    (
        "ENGINE VERSION",
        "",
        "A versão do Docker; nós com versões diferentes convivem durante uma atualização.",
        "Docker's version; nodes with different ones get along during an upgrade.",
    ),
    (
        "TLS STATUS",
        "",
        "Ready: certificado da CA atual do swarm; Needs Rotation: o nó ainda vai trocar o seu.",
        "Ready: certificate of the swarm's current CA; Needs Rotation: not yet renewed.",
    ),
    // services and tasks
    (
        "NAME",
        "",
        "vote_redis é o serviço redis da stack vote; web.2, a réplica 2 de web; \\_, uma \
         tentativa anterior.",
        "vote_redis is the service redis of the stack vote; web.2, slot 2 of web; \
         \\_, an earlier attempt.",
    ),
    (
        "MODE",
        "",
        "replicated: quantas tarefas você pedir; global: uma por nó que sirva; \
         com job, elas rodam até terminar.",
        "replicated: as many tasks as you ask for; global: one per node that fits; \
         with job, they run until done.",
    ),
    (
        "REPLICAS",
        "",
        "Tarefas rodando/desejadas; 4/3 aparece quando a tarefa de um nó que caiu ainda conta.",
        "Tasks running/wanted; 4/3 appears while the one on a lost node still counts.",
    ),
    (
        "IMAGE",
        "",
        "Nome e tag; sem tag, o Docker entende latest.",
        "Name and tag; without a tag, Docker takes latest.",
    ),
    (
        "IMAGE",
        "ID",
        "O serviço guarda o digest: um push novo na mesma tag não troca as tarefas sozinho.",
        "The service keeps the digest: a new push to the same tag replaces no task by itself.",
    ),
    (
        "PORTS",
        "",
        "Antes de -> vem a porta do nó; depois, a do contêiner.",
        "Before -> stands the node's port; after it, the container's.",
    ),
    (
        "PORTS",
        "ID",
        "*:8080->80/tcp: em service ls, todo nó atende na 8080; em service ps, só o da tarefa.",
        "*:8080->80/tcp: in service ls, every node answers on 8080; in service ps, the task's.",
    ),
    (
        "NODE",
        "",
        "Vazio enquanto nenhum nó serve para a tarefa; ERROR diz por quê.",
        "Empty while no node fits the task; ERROR says why.",
    ),
    (
        "DESIRED STATE",
        "",
        "O que os gerentes querem: Running, que rode; Ready, que espere a vez; Shutdown, que pare.",
        "What the managers want: Running, to run; Ready, to wait its turn; Shutdown, to stop.",
    ),
    (
        "CURRENT STATE",
        "",
        "O último estado que o nó relatou: se ele caiu, pode já não ser verdade.",
        "The last state the node reported: if it is down, it may no longer be true.",
    ),
    (
        "ERROR",
        "",
        "Por que a tarefa falhou ou não acha nó; --no-trunc mostra o texto inteiro.",
        "Why the task failed or finds no node; --no-trunc shows the whole text.",
    ),
    // stacks and contexts
    (
        "NAME",
        "NAME",
        "vote_redis é o serviço redis da stack vote; web.2, a réplica 2 de web; *, o contexto em \
         uso.",
        "vote_redis is the service redis of the stack vote; web.2, slot 2 of web; \
         *, the context in use.",
    ),
    (
        "SERVICES",
        "",
        "Quantos serviços a stack declara, mesmo que nenhum esteja rodando.",
        "How many services the stack declares, even if none is running.",
    ),
    (
        "ORCHESTRATOR",
        "",
        "Quem executa as stacks: o Docker 20.10 ainda aceita Kubernetes no lugar do Swarm.",
        "What runs the stacks: Docker 20.10 still accepts Kubernetes in place of Swarm.",
    ),
    (
        "NAMESPACE",
        "",
        "Só para stacks no Kubernetes; no Swarm fica vazio.",
        "Only for stacks on Kubernetes; empty on Swarm.",
    ),
    (
        "DESCRIPTION",
        "",
        "É só uma descrição: não muda o que o Docker faz.",
        "Text for people: it changes nothing in what Docker does.",
    ),
    (
        "DOCKER ENDPOINT",
        "",
        "Para onde vão os comandos; unix:// é o Docker desta máquina.",
        "Where commands are sent; unix:// is this machine's Docker.",
    ),
    (
        "KUBERNETES ENDPOINT",
        "",
        "Cluster Kubernetes que receberia as stacks; vazio: nenhum.",
        "The Kubernetes cluster that would get the stacks; empty: none.",
    ),
    (
        "ENABLED",
        "",
        "false: o plugin está instalado, mas desligado.",
        "false: the plugin is installed, but off.",
    ),
    // secrets, configs, networks, volumes
    (
        "DRIVER",
        "",
        "Redes: overlay liga vários nós, bridge fica em um; volumes: local fica nesta máquina.",
        "Networks: overlay joins nodes, bridge stays on one; volumes: local stays on this machine.",
    ),
    (
        "DRIVER",
        "ID",
        "Vazio: o próprio swarm guarda o secret, sem serviço externo.",
        "Empty: the swarm itself keeps the secret, without an outside service.",
    ),
    (
        "DRIVER",
        "DRIVER",
        "local: os dados ficam nesta máquina e não seguem a tarefa para outro nó.",
        "local: the data stays on this machine and does not follow a task to another node.",
    ),
    (
        "CREATED",
        "",
        "Uma imagem conta desde que foi construída, não desde que chegou a esta máquina.",
        "An image counts from when it was built, not from when it reached this machine.",
    ),
    (
        "CREATED",
        "ID",
        "O conteúdo não muda depois disso: crie outro e troque-o no serviço.",
        "The content never changes after that: create another and swap it in the service.",
    ),
    (
        "CREATED",
        "CONTAINER ID",
        "Reiniciar o contêiner não muda esta idade; o tempo em STATUS recomeça.",
        "Restarting the container does not change this age; the time in STATUS starts anew.",
    ),
    (
        "CREATED AT",
        "",
        "Data e hora; a de uma imagem é a da construção, não a do download.",
        "Date and time; an image's is that of its build, not of its download.",
    ),
    (
        "UPDATED",
        "",
        "Só os rótulos podem mudar; o conteúdo é sempre o da criação.",
        "Only labels can change; the content is always that of its creation.",
    ),
    (
        "LABELS",
        "",
        "Pares chave=valor para filtrar; a stack os usa para marcar seus objetos.",
        "Pairs key=value to filter by; a stack marks with them what is its own.",
    ),
    (
        "NETWORK ID",
        "",
        "Uma rede do swarm tem o mesmo ID em todo nó; bridge, host e none, um em cada máquina.",
        "A swarm network has the same ID on every node; bridge, host and none, one per machine.",
    ),
    (
        "NAME",
        "NETWORK ID",
        "bridge, host e none vêm com o Docker; ingress e docker_gwbridge, com o swarm.",
        "bridge, host and none come with Docker; ingress and docker_gwbridge, with the swarm.",
    ),
    (
        "SCOPE",
        "",
        "swarm: vale no cluster inteiro; local: só nesta máquina.",
        "swarm: valid in the whole cluster; local: on this machine only.",
    ),
    (
        "IPV6",
        "",
        "true: os contêineres também recebem endereços IPv6 nesta rede.",
        "true: containers get IPv6 addresses, too, on this network.",
    ),
    (
        "INTERNAL",
        "",
        "true: por esta rede os contêineres falam entre si, mas não com o mundo de fora.",
        "true: on this network containers reach each other, but not the outside world.",
    ),
    (
        "VOLUME NAME",
        "",
        "Um nome longo e sorteado é de um volume anônimo, criado junto com um contêiner.",
        "A long random name is that of an anonymous volume, created along with a container.",
    ),
    (
        "MOUNTPOINT",
        "",
        "A pasta desta máquina em que estão os dados do volume.",
        "The folder of this machine that holds the volume's data.",
    ),
    (
        "LINKS",
        "",
        "Contêineres que usam o volume, mesmo parados; com 0, volume prune o apaga.",
        "Containers that use the volume, even stopped ones; at 0, volume prune deletes it.",
    ),
    // images
    (
        "REPOSITORY",
        "",
        "Sem endereço de registro na frente, push e pull usam o Docker Hub.",
        "Without a registry's address in front, push and pull use Docker Hub.",
    ),
    (
        "TAG",
        "",
        "<none>: a imagem veio pelo digest, como o swarm faz, ou a tag passou a outra.",
        "<none>: the image came by digest, as the swarm does it, or its tag moved to another.",
    ),
    (
        "DIGEST",
        "",
        "Identifica o conteúdo no registro: uma tag pode mudar de imagem, um digest não.",
        "Identifies the content in the registry: a tag can move to another image, a digest cannot.",
    ),
    (
        "IMAGE ID",
        "",
        "Linhas com o mesmo ID são uma só imagem com vários nomes.",
        "Rows with the same ID are one image with several names.",
    ),
    (
        "SIZE",
        "",
        "Espaço no disco desta máquina; cada nó tem o seu.",
        "Space on this machine's disk; every node has its own.",
    ),
    (
        "SIZE",
        "REPOSITORY",
        "A soma engana: camadas que as imagens dividem ocupam o disco uma vez.",
        "The sum misleads: layers that images share take up the disk once.",
    ),
    (
        "SIZE",
        "CONTAINER ID",
        "O que o contêiner gravou; virtual soma a imagem, que não é copiada.",
        "What the container wrote; virtual adds the image, which is not copied.",
    ),
    (
        "SIZE",
        "IMAGE",
        "Quanto a camada acrescenta à imagem; 0B: não mudou arquivos.",
        "What the layer adds to the image; 0B: it changed no files.",
    ),
    (
        "SHARED SIZE",
        "",
        "Camadas que outras imagens desta máquina também usam.",
        "Layers that other images on this machine use, too.",
    ),
    (
        "UNIQUE SIZE",
        "",
        "O espaço liberado se você remover esta imagem.",
        "The space that removing this image gives back.",
    ),
    (
        "CONTAINERS",
        "",
        "Contêineres desta máquina que usam a imagem, mesmo parados.",
        "Containers on this machine that use the image, even stopped ones.",
    ),
    (
        "IMAGE",
        "IMAGE",
        "<missing> não é erro: a camada veio pronta e não tem ID de imagem nesta máquina.",
        "<missing> is no error: the layer came ready-made and has no image ID on this machine.",
    ),
    (
        "CREATED BY",
        "",
        "A instrução do Dockerfile; #(nop): nenhum comando rodou para fazer a camada.",
        "The Dockerfile's instruction; #(nop): no command was run to make the layer.",
    ),
    (
        "COMMENT",
        "",
        "Nota de quem fez a camada, como a de docker commit -m.",
        "A note by who made the layer, such as that of docker commit -m.",
    ),
    // containers
    (
        "CONTAINER ID",
        "",
        "Não é o ID da tarefa, que aparece em service ps.",
        "Not the task's ID, which service ps shows.",
    ),
    (
        "CONTAINER",
        "",
        "O nome ou ID do contêiner, como você digitou.",
        "The name or ID by which the container was asked for.",
    ),
    (
        "IMAGE",
        "CONTAINER ID",
        "Um ID no lugar do nome: a tag já passou a outra imagem.",
        "An ID in place of a name: the tag has moved to another image.",
    ),
    (
        "COMMAND",
        "",
        "O processo principal: quando ele termina, o contêiner para.",
        "The main process: when it ends, the container stops.",
    ),
    (
        "STATE",
        "",
        "O estado em uma palavra; STATUS acrescenta desde quando e o código de saída.",
        "The state in one word; STATUS adds since when and the exit code.",
    ),
    (
        "PORTS",
        "CONTAINER ID",
        "Antes de ->, a porta desta máquina; as que a malha publica aparecem em service ls.",
        "Before ->, this machine's port; those the mesh publishes are in service ls.",
    ),
    (
        "NAMES",
        "",
        "O contêiner de uma tarefa se chama serviço.réplica.ID, com o ID da tarefa.",
        "A task's container is called service.slot.ID, with the task's ID.",
    ),
    (
        "MOUNTS",
        "",
        "Volumes, pelo nome, e pastas desta máquina, pelo caminho.",
        "Volumes, by name, and folders of this machine, by path.",
    ),
    (
        "LOCAL VOLUMES",
        "",
        "Quantos volumes o contêiner monta; pastas da máquina não contam.",
        "How many volumes the container mounts; the machine's folders do not count.",
    ),
    (
        "NETWORKS",
        "",
        "Dois contêineres só falam direto um com o outro por uma rede em comum.",
        "Two containers talk directly only over a network they share.",
    ),
    // their use of the machine
    (
        "CPU %",
        "",
        "100% é um núcleo inteiro: com quatro, pode chegar a 400%.",
        "100% is one whole core: with four, it can reach 400%.",
    ),
    (
        "MEM USAGE / LIMIT",
        "",
        "Sem limite definido, o segundo número é a memória da máquina.",
        "With no limit set, the second number is the machine's memory.",
    ),
    (
        "MEM %",
        "",
        "Do limite do contêiner ou, sem limite, da memória da máquina.",
        "Of the container's limit or, without one, of the machine's memory.",
    ),
    (
        "NET I/O",
        "",
        "Recebido / enviado desde que o contêiner iniciou, não por segundo.",
        "Received / sent since the container started, not per second.",
    ),
    (
        "BLOCK I/O",
        "",
        "Lido / gravado em disco desde que o contêiner iniciou, não por segundo.",
        "Read from / written to disk since the container started, not per second.",
    ),
    (
        "PIDS",
        "",
        "Quantos processos e threads o contêiner tem, não o número de um deles.",
        "How many processes and threads the container has, not the number of one.",
    ),
    // disk
    (
        "TYPE",
        "",
        "O que ocupa o disco desta máquina; cada nó tem o próprio disco.",
        "What takes up this machine's disk; every node has its own count.",
    ),
    (
        "TOTAL",
        "",
        "Quantos há nesta máquina, em uso ou não.",
        "How many there are on this machine, in use or not.",
    ),
    (
        "ACTIVE",
        "",
        "Um contêiner parado não conta, mas a imagem e os volumes dele contam.",
        "A stopped container does not count, but its image and volumes do.",
    ),
    (
        "RECLAIMABLE",
        "",
        "O espaço do que não está em uso; system prune, sem opções, apaga só parte.",
        "The space of what is not in use; system prune, without options, deletes only part.",
    ),
    (
        "CACHE ID",
        "",
        "Um passo de docker build, guardado para não ser refeito.",
        "A step of docker build, kept so as not to be done again.",
    ),
    (
        "CACHE TYPE",
        "",
        "regular: resultado de um passo; source.local: arquivos enviados ao build.",
        "regular: a step's result; source.local: files sent to the build.",
    ),
    (
        "LAST USED",
        "",
        "Quando um build aproveitou o passo pela última vez.",
        "When a build last made use of the step.",
    ),
    (
        "USAGE",
        "",
        "Quantas vezes um build aproveitou o passo.",
        "How many times a build made use of the step.",
    ),
    (
        "SHARED",
        "",
        "true: uma imagem usa as mesmas camadas, e apagar o passo não libera espaço.",
        "true: an image uses the same layers, and deleting the step frees no space.",
    ),
    // processes
    (
        "UID",
        "",
        "O dono do processo, com o nome que ele tem na máquina, não no contêiner.",
        "The process's owner, by the name it has on the machine, not in the container.",
    ),
    (
        "PID",
        "",
        "O número do processo na máquina; dentro do contêiner ele tem outro.",
        "The process's number on the machine; inside the container it has another.",
    ),
    (
        "PPID",
        "",
        "O PID do processo que iniciou este.",
        "The PID of the process that started this one.",
    ),
    (
        "C",
        "",
        "Uso de CPU em %, na média desde que o processo iniciou.",
        "CPU use in %, averaged since the process started.",
    ),
    (
        "STIME",
        "",
        "Hora em que o processo iniciou; se foi em outro dia, a data.",
        "The time the process started; if on another day, the date.",
    ),
    (
        "TTY",
        "",
        "O terminal do processo; ?: nenhum, como é comum num serviço.",
        "The process's terminal; ?: none, as is usual in a service.",
    ),
    (
        "TIME",
        "",
        "Tempo de CPU que o processo gastou, não há quanto tempo ele roda.",
        "CPU time the process has spent, not how long it has been running.",
    ),
    (
        "CMD",
        "",
        "O processo com os seus argumentos; o primeiro é o principal do contêiner.",
        "The process with its arguments; the first is the container's main one.",
    ),
];

/// The meaning of a column; `first` is the first header of its table.
pub(crate) fn meaning(header: &str, first: &str, tongue: Tongue) -> Option<&'static str> {
    let of = |first| COLUMNS.iter().find(|column| (column.0, column.1) == (header, first));
    let &(_, _, portuguese, in_english) = of(first).or_else(|| of(""))?;
    Some(crate::text::pick(tongue, &[portuguese, in_english]))
}

/// The headers of a line, with their places in bytes, if the line is nothing but docker's
/// headers: at least two, all known, two or more spaces between them.
pub(crate) fn headers(line: &str) -> Vec<(usize, usize)> {
    let mut places = Vec::new();
    let mut at = 0;
    for cell in line.split("  ") {
        let header = cell.trim_matches(' ');
        let start = at + cell.len() - cell.trim_start_matches(' ').len();
        at += cell.len() + 2;
        if header.is_empty() {
            continue;
        }
        if !COLUMNS.iter().any(|column| column.0 == header) {
            return Vec::new();
        }
        places.push((start, start + header.len()));
    }
    if places.len() < 2 { Vec::new() } else { places }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(line: &str) -> Vec<&str> {
        headers(line).into_iter().map(|(start, end)| &line[start..end]).collect()
    }

    #[test]
    fn headers_are_found_where_they_stand() {
        let nodes = "ID                            HOSTNAME   STATUS    AVAILABILITY   \
                     MANAGER STATUS   ENGINE VERSION";
        let wanted =
            ["ID", "HOSTNAME", "STATUS", "AVAILABILITY", "MANAGER STATUS", "ENGINE VERSION"];
        assert_eq!(found(nodes), wanted);
        let stats = "CONTAINER ID   NAME      CPU %     MEM USAGE / LIMIT   MEM %     NET I/O   \
                     BLOCK I/O   PIDS   ";
        assert_eq!(found(stats).get(3), Some(&"MEM USAGE / LIMIT"));
        assert_eq!(headers("DRIVER    VOLUME NAME "), [(0, 6), (10, 21)]);
    }

    #[test]
    fn other_lines_have_none() {
        for line in [
            "",
            "NAME",
            "NAME STATUS",
            "ERROR  FATAL",
            "PID   USER     TIME  COMMAND",
            "9uhjgp9bnx1m   web       replicated   2/3        nginx:1.25   *:80->80/tcp",
            "é  NAME  ID",
        ] {
            assert!(headers(line).is_empty(), "{line}");
        }
    }

    #[test]
    fn a_table_of_its_own_comes_before_the_general_meaning() {
        let volume = meaning("DRIVER", "DRIVER", Tongue::English);
        assert!(volume.is_some_and(|text| text.starts_with("local:")));
        assert_ne!(volume, meaning("DRIVER", "NETWORK ID", Tongue::English));
        assert_eq!(
            meaning("DRIVER", "NETWORK ID", Tongue::English),
            meaning("DRIVER", "", Tongue::English)
        );
        assert_eq!(meaning("FATAL", "", Tongue::Portuguese), None);
    }

    #[test]
    fn every_header_has_one_short_sentence_whatever_its_table() {
        for (header, first, portuguese, english) in COLUMNS {
            assert!(meaning(header, "?", Tongue::Portuguese).is_some(), "{header}");
            let same = COLUMNS.iter().filter(|other| (other.0, other.1) == (*header, *first));
            assert_eq!(same.count(), 1, "{header} {first}");
            for text in [portuguese, english] {
                assert!(text.chars().count() <= 120 && text.ends_with('.'), "{text}");
            }
        }
    }
}
