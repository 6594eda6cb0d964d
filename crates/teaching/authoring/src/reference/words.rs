//! The words of the lesson format, as its reference lists them.

use locale::{Text, text};

/// A word, an example of it, and its meaning.
pub(super) type Word = (&'static str, &'static str, Text);

/// Each table of the reference, under its title.
pub(super) const TABLES: [(Text, &[Word]); 6] = [
    (text!("reference.header"), HEADER),
    (text!("reference.check"), CHECK),
    (text!("reference.claim"), CONDITION),
    (text!("reference.machine"), MACHINE),
    (text!("reference.feedback"), FEEDBACK),
    (text!("reference.verb"), VERB),
];

const HEADER: &[Word] = &[
    ("id:", "id: minha-licao", text!("reference.header.id")),
    ("title:", "title: Três réplicas", text!("reference.header.title")),
    ("lang:", "lang: pt-BR", text!("reference.header.lang")),
    ("cluster:", "cluster: 1 manager, 2 workers", text!("reference.header.cluster")),
    ("docker:", "docker: 29.7", text!("reference.header.docker")),
    ("seed:", "seed: 2026", text!("reference.header.seed")),
    ("draw:", "draw:", text!("reference.header.draw")),
    ("exam:", "exam: yes", text!("reference.header.exam")),
    ("exam:", "exam: homework", text!("reference.header.homework")),
    ("limit:", "limit: 50", text!("reference.header.limit")),
    ("clues:", "clues: no", text!("reference.header.clues")),
    ("requires:", "requires: [outra-licao]", text!("reference.header.requires")),
    ("minutes:", "minutes: 10", text!("reference.header.minutes")),
    ("show:", "show: [networks, raft]", text!("reference.header.show")),
    ("translates:", "translates: aula.md@0a1b2c3d", text!("reference.header.translates")),
    ("renames:", "renames: [loja=shop, desligar=turnoff]", text!("reference.header.renames")),
    ("sequence:", "sequence: no", text!("reference.header.sequence")),
    ("level:", "level: 2", text!("reference.header.level")),
    ("formerly:", "formerly: [aula-antiga]", text!("reference.header.formerly")),
];

const CHECK: &[Word] = &[
    ("step", "step crie", text!("reference.check.step")),
    ("done", "done O swarm escolhe os nós.", text!("reference.check.done")),
    ("as", r#"service web exists as "O serviço existe""#, text!("reference.check.as")),
    ("->", "service web exists -> Crie o serviço web.", text!("reference.check.message")),
    ("or", "service web exists or service site exists", text!("reference.check.or")),
    ("then", r#"then ran "docker service ls*""#, text!("reference.check.then")),
    ("within", "within 60s service web replicas == 3/3", text!("reference.check.within")),
    ("stable", "stable 10s service web replicas == 3/3", text!("reference.check.stable")),
    ("quiet", "quiet within 60s swarm reachable == 3", text!("reference.check.quiet")),
    ("keep", "keep service web exists", text!("reference.check.keep")),
    ("never", "never swarm quorum == lost", text!("reference.check.never")),
    ("during", "during update web http GET any:8080 == 200", text!("reference.check.during")),
    (
        "losing",
        "during kill web losing 1 http GET any:8080 == 200",
        text!("reference.check.losing"),
    ),
    (
        "after",
        r#"after "docker stack deploy -c loja.yml loja" on node1 service loja_web replicas == 2/2"#,
        text!("reference.check.after"),
    ),
    ("reboot", "after reboot node2 http GET any:8080 == 200", text!("reference.check.reboot")),
    ("next", r#"next ran "./deploy.sh" on node1"#, text!("reference.check.next")),
    ("commands", "commands <= 3", text!("reference.check.commands")),
    ("free", "free 8080, nginx", text!("reference.check.free")),
    ("exact", "exact scale", text!("reference.check.exact")),
    ("clues", "clues no", text!("reference.check.clues")),
];

const CONDITION: &[Word] = &[
    ("exists", "service web exists", text!("reference.claim.exists")),
    ("count", "service web count == 0", text!("reference.claim.count")),
    (
        "[…]",
        "task[service == web, desired == running] count == 3",
        text!("reference.claim.selector"),
    ),
    ("every", "every task[service == web] role == worker", text!("reference.claim.every")),
    ("==", "service web replicas == 3/3", text!("reference.claim.equal")),
    (">=", "swarm managers >= 3", text!("reference.claim.compare")),
    ("~", r#"service web ports ~ "*:8080->*""#, text!("reference.claim.glob")),
    ("label.", "node node2 label.zona == sul", text!("reference.claim.label")),
    ("target.", "service web target.pagina == /srv/index.html", text!("reference.claim.target")),
    ("8080:80", "service web ports == 8080:80", text!("reference.claim.typed")),
    ("data.", r#"service banco data.pedidos ~ "*412|broa*""#, text!("reference.claim.data")),
    ("file.", r#"image padaria:1 file./etc/aviso ~ "*broa*""#, text!("reference.claim.file")),
    ("open-to.", "machine node2 open-to.7946 != outside", text!("reference.claim.open-to")),
    ("changed", "swarm worker-token changed", text!("reference.claim.changed")),
    (".Spec", "service web .Spec.UpdateConfig.Parallelism == 2", text!("reference.claim.path")),
    ("5s", "service web .Spec.UpdateConfig.Delay == 5s", text!("reference.claim.duration")),
    ("let", "let t = task[service == web, slot == 1]", text!("reference.claim.let")),
    ("at", "let t = task[service == web] at start", text!("reference.claim.at")),
    ("{…}", "task[service == {s}] exists", text!("reference.claim.reference")),
    ("follows", "stack loja follows node1:/root/loja.yml", text!("reference.claim.follows")),
    ("shown", "shown task[service == web, current == failed]", text!("reference.claim.shown")),
    ("shown", r#"shown "*broa*""#, text!("reference.claim.shown-text")),
    ("visited", r#"visited node2:8080 body ~ "*ok*""#, text!("reference.claim.visited")),
    ("by", "visited any:8080 by other", text!("reference.claim.by")),
    ("ran", r#"ran "docker node ls*""#, text!("reference.claim.ran")),
    ("failing", r#"ran "docker swarm leave*" failing"#, text!("reference.claim.failing")),
    ("output", r#"output "docker service ps*" ~ "*Failed*""#, text!("reference.claim.output")),
    ("http", "http GET every:8080 == 200", text!("reference.claim.http")),
    ("body", r#"http GET node1:8080/saude body ~ "*ok*""#, text!("reference.claim.body")),
    ("data.", r#"http GET any:8080 data.pedidos ~ "*broa*""#, text!("reference.claim.data-behind")),
    ("refused", "http GET node2:8080 == refused", text!("reference.claim.refused")),
    ("https://", "http GET https://padaria.com.br/ == 200", text!("reference.claim.site")),
    ("try", r#"try "cat /srv/pedidos" on node1 ~ "*broa*""#, text!("reference.claim.try")),
    (
        "rehearsal",
        "rehearsal node1:/root/stack.yml without never-starts",
        text!("reference.claim.rehearsal"),
    ),
    ("answer", "answer quantos == 3", text!("reference.claim.answer")),
];

const MACHINE: &[Word] = &[
    ("on", r#"ran "docker ps*" on node2"#, text!("reference.machine.on")),
    ("manager", r#"ran "docker node ls*" on manager"#, text!("reference.machine.manager")),
    ("worker", r#"ran "docker info*" on worker"#, text!("reference.machine.worker")),
    ("leader", r#"ran "docker node ls*" on leader"#, text!("reference.machine.leader")),
    ("any", "http GET any:8080 == 200", text!("reference.machine.any")),
];

const FEEDBACK: &[Word] = &[
    ("when", r#"when ran "docker run *""#, text!("reference.feedback.when")),
    ("and", r#"when ran "docker ps*" and service web exists"#, text!("reference.feedback.and")),
    ("or", "when lost quorum or lost leader", text!("reference.feedback.or")),
    ("error", r#"when error ~ "*No such node: {object}*""#, text!("reference.feedback.error")),
    ("is", "when error is no-such-node", text!("reference.feedback.is")),
    ("after", "when after 3 attempts", text!("reference.feedback.after")),
    ("lost", "when lost quorum", text!("reference.feedback.lost")),
    ("asked", "when asked service", text!("reference.feedback.asked")),
];

const VERB: &[Word] = &[
    ("@wait", "@wait 20s", text!("reference.verb.wait")),
    ("@settle", "@settle", text!("reference.verb.settle")),
    ("@poweroff", "@poweroff node2", text!("reference.verb.poweroff")),
    ("@poweron", "@poweron node2", text!("reference.verb.poweron")),
    ("@cut", "@cut node3", text!("reference.verb.cut")),
    ("@heal", "@heal node3", text!("reference.verb.heal")),
    ("@freeze", "@freeze node2", text!("reference.verb.freeze")),
    ("@thaw", "@thaw node2", text!("reference.verb.thaw")),
    ("@close", "@close node2 4789", text!("reference.verb.close")),
    ("@open", "@open node2 4789", text!("reference.verb.open")),
    ("@slow", "@slow node2 200ms", text!("reference.verb.slow")),
    ("@split", "@split node1|node2,node3", text!("reference.verb.split")),
    ("@kill", "@kill web.2", text!("reference.verb.kill")),
    ("@pullfail", "@pullfail nginx", text!("reference.verb.pullfail")),
    ("@fill", "@fill node2", text!("reference.verb.fill")),
    ("@add", "@add node4", text!("reference.verb.add")),
    ("@ctrl-c", "@ctrl-c", text!("reference.verb.ctrl-c")),
    ("@ctrl-d", "@ctrl-d", text!("reference.verb.ctrl-d")),
];
