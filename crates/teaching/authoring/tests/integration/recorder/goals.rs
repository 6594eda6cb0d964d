//! Recorded exercises take every right way, also a hasty one, and refuse the wrong ones.

use super::{Teacher, proven, read, teachers_file, ticked};
use authoring::Recipe;
use authoring::recorder::{Edit, Field, Offer, Recording};
use authoring::validation::{self, Extent};
use lesson::format::markdown::plain_blocks;
use lesson::{Lesson, Playthrough};

/// A transcript in which a line without a prompt is typed on node1.
pub(super) fn script(lines: &str) -> String {
    let prompted = lines.lines().map(str::trim_start).map(|line| {
        let is_whole = line.starts_with(['@', '>']) || line.starts_with("root@");
        if is_whole { format!("{line}\n") } else { format!("root@node1 $ {line}\n") }
    });
    prompted.collect()
}

/// Records steps, each with its text and its commands.
fn record(mut teacher: Teacher, setup: &str, steps: &[(&str, &str)]) -> Recording {
    let mut recording = teacher.start_after(&script(setup));
    for (step, (text, lines)) in steps.iter().enumerate() {
        teacher.step(&mut recording, &script(lines)).unwrap();
        write(&mut recording, step, text);
    }
    recording
}

/// Records a lesson of an earlier recorder once more. The files are dropped in the second step.
fn record_again(name: &str) -> Recording {
    let mut former = Lesson::parse(name, &teachers_file(name)).unwrap();
    let files = std::mem::take(&mut former.files);
    let mut teacher = Teacher::in_lesson(former.clone());
    let mut recording = teacher.start_after("");
    for (place, step) in former.steps.iter().enumerate() {
        for (machine, path, text) in files.iter().filter(|_| place == 1).cloned() {
            teacher.input(terminal::WorkbenchInput::PutFile {
                machine,
                path,
                content: text.into(),
            });
        }
        teacher.play(&step.solutions[0]);
        teacher.step(&mut recording, "").unwrap();
        write(&mut recording, place, &plain_blocks(&step.body));
    }
    recording
}

pub(super) fn write(recording: &mut Recording, step: usize, text: &str) {
    recording.outline.edit(Edit::Write(Field::Text(step), text.to_owned()));
}

fn unnamed(recording: &Recording, step: usize) -> Vec<String> {
    recording.unnamed(step).into_iter().map(|unnamed| unnamed.value).collect()
}

/// Follows each warning, and gives the values that were warned of.
fn free_all(recording: &mut Recording) -> Vec<String> {
    let mut values = Vec::new();
    for step in 0..recording.outline.steps.len() {
        while let Some(first) = recording.unnamed(step).into_iter().next() {
            assert!(!values.contains(&first.value), "{first:?}: {:?}", ticked(recording, step));
            recording.free(step, first.offer);
            values.push(first.value);
        }
    }
    values
}

/// The lesson gets no finding, and each way passes so many steps.
fn judge(recording: &Recording, ways: &[(usize, &str)]) {
    let text = recording.text();
    let (workbench, player) = Playthrough::new(&proven(&text, Extent::Whole), 1).into_parts();
    for (steps, way) in ways {
        let run =
            validation::play(&workbench, &player, &read(&script(&format!("{way}\n@wait 45s"))), 0);
        assert_eq!(run.player.current(), *steps, "{way}\n{text}");
    }
}

fn leader() {
    let mut recording = record_again("leader.md");
    assert_eq!(free_all(&mut recording), [""; 0]);
    let drain = "root@manager1 $ docker node update --availability drain manager1";
    let other = format!(
        "{drain}\n@settle\nroot@manager1 $ systemctl stop docker\n@wait 60s
        root@manager3 $ docker node update --availability active manager1
        root@manager1 $ systemctl start docker\n@wait 30s
        root@manager3 $ docker service scale loja=6"
    );
    let hasty = format!("{drain}; poweroff\n@wait 30s");
    let cut = format!("{drain}\n@cut manager1\n@wait 30s");
    judge(
        &recording,
        &[(4, &other), (2, &hasty), (2, &cut), (1, &format!("{drain}\n@cut manager2"))],
    );
}

const REPAIRS: [(usize, &str); 6] = [
    (1, "docker service update --constraint-rm node.labels.disco==ssd site"),
    (
        2,
        "docker node update --label-add disco=ssd node1
        docker service update --publish-rm 8080 --publish-add 8080:80 --publish-add 81:80 site
        docker node rm -f node3",
    ),
    (
        3,
        "@poweroff node3\n@poweron node3\ndocker service rm site
        docker service create --name site --replicas 2 -p 8080:80 nginx",
    ),
    (0, "docker service scale site=0"),
    (0, "docker service update --replicas 1 --constraint-rm node.labels.disco==ssd site"),
    (0, "docker service rm site"),
];

fn mend() {
    let mut recording = record_again("mend.md");
    assert_eq!(free_all(&mut recording), [""; 0]);
    judge(&recording, &REPAIRS);
}

fn mystery() {
    let mut recording = record_again("mend.md");
    recording.hide_causes(true);
    assert_eq!(free_all(&mut recording), [""; 0]);
    judge(&recording, &REPAIRS);
    let lesson = Lesson::parse("x.md", &recording.text()).unwrap();
    assert!(lesson.is_mystery);
    let (workbench, player) = Playthrough::new(&lesson, 1).into_parts();
    let vain = read(&script("docker service update -d --force site\n@wait 70s"));
    let run = validation::play(&workbench, &player, &vain, 0);
    let lines = lesson.steps.iter().flat_map(|step| &step.check.lines);
    let labels = Vec::from_iter(lines.map(|line| &line.label));
    let told = format!("{labels:?} {:?} {:?}", run.messages, run.player.line(0, &run.workbench));
    for cause in ["disco", "suitable", "restriç", "8080:80", "node3"] {
        assert!(!told.contains(cause), "{told}");
    }
}

fn stack() {
    let mut recording = record_again("stack.md");
    assert_eq!(free_all(&mut recording), ["abc123", "POSTGRES_PASSWORD_FILE", "dados"]);
    let own = "echo outra | docker secret create senha -
        cat > meu.yml <<E
        > services:
        >   db: {image: 'postgres:16', secrets: [senha], environment: [POSTGRES_PASSWORD=x]}
        >   web: {image: nginx, ports: ['8080:80'], deploy: {replicas: 2}}
        > secrets: {senha: {external: true}}
        > E
        docker stack deploy -c meu.yml app\n@settle
        docker stack rm app; sleep 20; sed -i 's/: 2/: 4/' meu.yml
        docker stack deploy -c meu.yml app";
    judge(
        &recording,
        &[(3, own), (1, &own.replace("8080", "81")), (0, &own.replace("senha", "x"))],
    );
}

fn own_names() {
    let first = "docker network create -d overlay malha
        docker service create --name web --network malha --replicas 2 -p 81:80 -e COR=azul nginx";
    let steps = [
        ("Crie uma rede e, nela, um serviço nginx com uma porta e a variável COR.", first),
        ("Aumente-o.", "docker service scale web=4"),
    ];
    let setup = "docker service create --name velho --replicas 3 -p 90:80 nginx";
    let mut recording = record(Teacher::new(1, 1), setup, &steps);
    assert_eq!(free_all(&mut recording), ["malha", "web", "81", "azul", "2", "4"]);
    let own = "docker network create -d overlay r
        docker service create --name s --network r -p 99:80 -e COR=x nginx:alpine";
    let scaled = format!("{own}\ndocker service scale s=3");
    judge(&recording, &[(2, &scaled), (1, own), (0, &own.replace("-p 99:80", ""))]);
}

fn own_machines() {
    let steps = [
        ("Dê o rótulo zona=sul a um nó.", "docker node update --label-add zona=sul node2"),
        ("Esvazie um nó.", "docker node update --availability drain node2"),
        ("Reative-o.", "docker node update --availability active node2"),
        ("Tire um nó do ar.", "@poweroff node2\n@wait 30s"),
        ("Traga-o de volta.", "@poweron node2\n@wait 20s"),
        ("Promova um nó.", "docker node promote node2"),
    ];
    let setup = "docker service create --name web --replicas 3 nginx";
    let mut recording = record(Teacher::new(1, 3), setup, &steps);
    assert_eq!(free_all(&mut recording), ["node2"]);
    let own = steps.map(|(_, lines)| lines.replace("node2", "node3"));
    judge(
        &recording,
        &[(6, &own.join("\n")), (2, &own[..2].join("\n")), (4, &own[..4].join("\n"))],
    );
}

fn updates() {
    let steps = [
        ("Passe o web para nginx:1.25.", "docker service update --image nginx:1.25 web"),
        ("Volte à versão anterior.", "docker service rollback web"),
        (
            "Publique 82:80, e não 81.",
            "docker service update --publish-rm 81:80 --publish-add 82:80 web",
        ),
        ("Só em trabalhadores.", "docker service update --constraint-add node.role==worker web"),
    ];
    let setup = "docker service create --name web -p 81:80 nginx:1.24";
    let mut recording = record(Teacher::new(1, 2), setup, &steps);
    assert_eq!(free_all(&mut recording), [""; 0]);
    let own = "docker service rm web; docker service create --name web -p 81:80 nginx:1.25
        docker service update --image nginx:1.24 --publish-add 82:80 web
        docker service update --constraint-add 'node.role != manager' web";
    let stopped = "docker service update --image nginx:1.25 --replicas 0 web";
    judge(&recording, &[(4, own), (3, &own.replace("!=", "==")), (0, stopped)]);
}

fn failed_update() {
    let steps = [
        ("Passe o web para nginx:9.99.", "docker service update -d --image nginx:9.99 web"),
        ("Desfaça isso.", "@wait 30s\ndocker service rollback -d web"),
    ];
    let setup = "docker service create --name web --replicas 2 nginx:1.24";
    let mut recording = record(Teacher::new(1, 1), setup, &steps);
    assert_eq!(free_all(&mut recording), [""; 0]);
    let own = "docker service update -d --image nginx:9.99 web\n@wait 30s
        docker service update -d --image nginx:1.24 web";
    judge(&recording, &[(2, own), (1, &own.replace("1.24", "1.25"))]);
}

fn second_election() {
    let mut teacher = Teacher::new(3, 3);
    let mut recording = teacher.start_after("");
    for _ in 0..2 {
        let machines = &teacher.workbench.view().machines;
        let leader = machines.iter().find(|machine| machine.leads).unwrap().name.clone();
        for verb in ["poweroff", "poweron"] {
            teacher.step(&mut recording, &format!("@{verb} {leader}\n@settle\n@wait 5s")).unwrap();
        }
    }
    assert_eq!(ticked(&recording, 2).len(), 1, "{recording:#?}");
    let first =
        "root@manager1 $ systemctl stop docker; sleep 60; systemctl start docker\n@wait 60s";
    let (right, wrong) =
        (format!("{first}\n@cut {{swarm.leader}}"), format!("{first}\n@cut manager1"));
    judge(&recording, &[(3, &right), (2, &wrong)]);
}

fn crashes() {
    let setup = "docker service create -d --name fila alpine sleep 5";
    let tries = "docker node update --label-add em=vao node1
        docker service update --args 'sleep 1d' fila";
    let steps = [("A fila cai. Conserte.", tries)];
    let mut recording = record(Teacher::new(1, 1), setup, &steps);
    recording.hide_causes(true);
    let own = "docker service rm fila; docker service create --name fila alpine tail -f /dev/null";
    judge(&recording, &[(1, own), (0, "docker service update -d --force fila")]);
}

fn absent_nodes() {
    let setup = "docker service create --name web --constraint node.hostname==node2 nginx
        docker node update --availability drain node2\n@poweroff node3\n@wait 30s";
    let fix = "docker node update --availability active node2\n@poweron node3";
    let mut recording = record(Teacher::new(1, 3), setup, &[("Conserte tudo.", fix)]);
    recording.hide_causes(true);
    let half = "docker service update --constraint-rm node.hostname==node2 web";
    judge(&recording, &[(1, &format!("{half}\n@poweron node3")), (0, half)]);
}

fn containers() {
    let steps = [
        ("Escreva oi em um arquivo.", "echo oi > nota.txt"),
        ("Rode um nginx na porta 81.", "docker run -d --name web -p 81:80 nginx"),
        ("Acesse-o.", "root@node2 $ curl node1:81"),
    ];
    let mut recording = record(Teacher::new(0, 2), "", &steps);
    assert_eq!(free_all(&mut recording), ["nota.txt", "web"]);
    let own = "root@node2 $ echo oi > a; docker run -d -p 81:80 nginx\n@wait 3s\ncurl node2:81";
    judge(&recording, &[(3, own), (1, &own.replace("81", "82"))]);
}

fn quorum() {
    let steps = [
        ("Faça o swarm perder o quórum.", "@poweroff manager2\n@poweroff manager3"),
        ("Recupere-o.", "@poweron manager2"),
    ];
    let mut recording = record(Teacher::new(3, 3), "", &steps);
    assert_eq!(free_all(&mut recording), [""; 0]);
    let own = "root@manager1 $ systemctl stop docker\n@poweroff manager2\n@wait 30s
        root@manager1 $ systemctl start docker";
    judge(&recording, &[(2, own), (0, "@poweroff manager2")]);
}

fn lost_task() {
    let steps = [
        ("Crie um serviço nginx.", "docker service create nginx"),
        ("Derrube o contêiner dele.", "docker kill $(docker ps -q)"),
    ];
    let mut recording = record(Teacher::new(1, 1), "", &steps);
    assert_eq!(free_all(&mut recording), [""; 0]);
    let after =
        |verb| format!("docker service create --name a nginx; docker {verb} $(docker ps -q)");
    judge(&recording, &[(2, &after("stop")), (2, &after("rm -f")), (1, &after("inspect"))]);
}

fn broken_stack() {
    let setup = "cat > app.yml <<E
        > services:
        >   web:
        >     image: ngnix
        >     ports: ['81:80']
        > E
        docker stack deploy -c app.yml app";
    let fix = "sed -i s/ngnix/nginx/ app.yml\ndocker stack deploy -c app.yml app";
    let mut recording = record(Teacher::new(1, 1), setup, &[("Conserte a stack app.", fix)]);
    assert!(unnamed(&recording, 0).contains(&"nginx".to_owned()));
    recording.hide_causes(true);
    assert_eq!(free_all(&mut recording), [""; 0]);
    let own = "docker service update --image nginx:1.25 app_web";
    judge(&recording, &[(1, own), (0, &own.replace("nginx:1.25", "redis"))]);
}

#[test]
fn exercises_take_other_right_ways_and_refuse_wrong_ones() {
    let exercises: [fn(); 15] = [
        containers,
        failed_update,
        lost_task,
        mystery,
        mend,
        stack,
        leader,
        own_names,
        own_machines,
        updates,
        second_election,
        crashes,
        absent_nodes,
        quorum,
        broken_stack,
    ];
    for exercise in test_support::sweep::sample(1, exercises) {
        exercise();
    }
}

#[test]
fn a_value_is_named_in_the_words_of_any_language() {
    let line = "docker service update --replicas 2 --update-delay 10s --limit-memory 128M web";
    let setup = "docker service create --name web -p 81:80 nginx";
    let mut recording = record(Teacher::new(1, 1), setup, &[("", line)]);
    for text in [
        "Duas réplicas de 128 MB, com dez segundos de pausa.",
        "Two replicas, 128MB, `10s`.",
        "Dos réplicas de 128m, y diez segundos.",
    ] {
        write(&mut recording, 0, text);
        assert_eq!(unnamed(&recording, 0), [""; 0], "{text}");
    }
    write(&mut recording, 0, "Um dos nós, o node2, tem 1280 MB e a versão 1.10.");
    assert_eq!(unnamed(&recording, 0), ["10s", "128M", "2"]);
    assert!(recording.unnamed(1).is_empty());
}

#[test]
fn every_line_of_the_course_can_be_freed() {
    let mut count = 0;
    for (file, text) in test_support::sweep::sample(3, course::lessons()) {
        let lesson = Lesson::parse(file, text).unwrap();
        let lines = lesson.steps.iter().flat_map(|step| &step.check.lines);
        let conditions = Vec::from_iter(lines.map(|line| line.source.as_str()));
        // The teacher has typed every value, and her text names none.
        let typed =
            format!("touch b; true '{}'", conditions.join(" ").replace(['\'', '{', '!'], " "));
        let mut recording = record(Teacher::new(0, 2), "", &[("", &typed)]);
        let model = recording.outline.steps[0].offers[0].clone();
        let offers = conditions
            .iter()
            .map(|condition| Offer { condition: (*condition).into(), ..model.clone() });
        recording.outline.steps[0].offers = offers.collect();
        count += free_all(&mut recording).len();
        for offer in &recording.outline.steps[0].offers[conditions.len()..] {
            let text = format!("---\n---\n## x\n```check\nstep x\n{}\n```\n", offer.condition);
            let (freed, _) = Lesson::read(file, &text);
            assert_eq!(freed.steps[0].check.lines.len(), 1, "{file}: {}", offer.condition);
        }
    }
    assert!(count > 0);
}

#[test]
fn a_ready_made_election_names_the_leader_only_if_it_is_the_first() {
    let header = "---\nid: x\ntitle: X\ncluster: 3 managers\ndocker: 29.7\nseed: 1\n---\n";
    let (first, _) = Recipe::Election.add_to(header).unwrap();
    assert!(first.contains("swarm leader != manager1"), "{first}");
    let (second, _) = Recipe::Election.add_to(&first.replace("step ", "step a-")).unwrap();
    assert!(second.contains("swarm leader changed"), "{second}");
}
