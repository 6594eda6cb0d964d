//! A real lab that is built and broken by typed lines, which a seed chooses.

use crate::picture::{Hues, Picture, hues};
use api::SECOND_US;
use lab::Fault;
use lesson::story::Story;
use lesson::work::Head;
use locale::Language;
use support::Rc;
use terminal::{Workbench, WorkbenchInput};
use wire::{Frame, Survey};

const MAX_TASKS: u32 = 40;
const STACKS: [&str; 4] = ["loja", "blog", "pagamentos-producao", "pagamentos-homolog"];
const NAMES: [&str; 3] = ["web", "db", "api-gateway-de-notificacoes"];
const PROGRAMS: [&str; 10] = [
    "nginx",
    "nginx",
    "traefik/whoami",
    "traefik:v3",
    "--mount src=dados-da-fila,dst=/data redis",
    "--health-cmd true --health-interval 9s nginx",
    "--health-cmd false --health-interval 9s nginx",
    "--restart-delay 20s alpine false",
    "--restart-condition none alpine true",
    "--constraint node.labels.disco==ssd nginx",
];

#[derive(Clone)]
pub(super) struct Cluster {
    pub(super) workbench: Workbench,
    dice: u64,
}

impl Cluster {
    pub(super) fn of(managers: u32, machines: u32) -> Self {
        let head = Head::free(7, (managers, machines), api::Release::NEWEST);
        Self { workbench: lesson::ready_workbench(&head.free_lab(), 7), dice: 0 }
    }

    pub(super) fn seeded(self, seed: u32) -> Self {
        Self { dice: seed.into(), ..self }
    }

    /// Up to nine machines, forty tasks and six networks.
    pub(super) fn drawn(seed: u32) -> Self {
        let machines = [9, 1, 5, 2, 3, 7, 1, 2, 4, 6, 8][seed as usize % 11];
        let managers = if machines >= 3 && seed.is_multiple_of(2) { 3 } else { 1 };
        let mut cluster = Self::of(managers, machines).seeded(seed);
        let networks = 1 + cluster.roll(6);
        for number in 0..networks {
            cluster.run(&format!("docker network create -d overlay {}", network(number)));
        }
        cluster.add_chain();
        let mut left = cluster.roll(MAX_TASKS * 3 / 2).min(MAX_TASKS - 2);
        for number in 0..12 {
            let replicas = (1 + cluster.roll(7)).min(left);
            left -= replicas;
            if replicas > 0 {
                cluster.add_service(number, replicas, networks);
            }
        }
        cluster.pass(15);
        cluster
    }

    /// A request to port 80 goes on from an app to its database.
    fn add_chain(&mut self) {
        let create = format!("docker service create -d --network {}", network(0));
        self.run(&format!("{create} --name redis redis"));
        self.run(&format!("{create} --name vote -p 80:80 dockersamples/examplevotingapp_vote"));
    }

    fn add_service(&mut self, number: usize, replicas: u32, networks: u32) {
        let (stack, name) = (STACKS[number % STACKS.len()], NAMES[number % NAMES.len()]);
        let mut line = format!(
            "docker service create -d --name {stack}_{name} --replicas {replicas} \
             -l com.docker.stack.namespace={stack}"
        );
        for own in (0..networks).filter(|_| self.roll(3) == 0) {
            line += &format!(" --network {}", network(own));
        }
        let port = 30_000 + number;
        let host = format!("-p mode=host,published={port},target=80");
        let ports = [String::new(), format!("-p {port}:80"), format!("-p {port}:53/udp"), host];
        let line = format!("{line} {} {}", self.pick(&ports), self.pick(&PROGRAMS));
        self.run(&line);
    }

    pub(super) fn break_something(&mut self) {
        let (name, other) = (self.any_machine(), self.any_machine());
        let faults = [
            Fault::PowerOff(name.clone()),
            Fault::Freeze(name.clone()),
            Fault::Cut(name.clone()),
            Fault::DaemonKill(name.clone()),
            Fault::Split(vec![vec![name.clone(), other]]),
            Fault::Close(name.clone(), 4789),
            Fault::Close(name.clone(), 7946),
        ];
        let on_manager = [
            format!("docker node update --availability drain {name}"),
            format!("docker node update --availability pause --label-add zona=sul-do-pais {name}"),
            format!(
                "docker node demote {name}; desligar {name}; sleep 3; docker node rm -f {name}"
            ),
            "docker service update -d --image nginx:alpine loja_web".to_owned(),
        ];
        let on_machine = [
            "docker pause $(docker ps -ql)",
            "docker kill $(docker ps -q)",
            "docker run -d -p 81:80 --health-cmd false --health-interval 1s nginx",
            "docker swarm leave -f; docker swarm init --advertise-addr eth0; \
             docker service create -d --name vote -p 80:80 nginx",
        ];
        let input = match self.roll(4) {
            0 => {
                WorkbenchInput::Line { machine: self.first(), line: self.pick(&on_manager).clone() }
            }
            1 => WorkbenchInput::Line { machine: name, line: (*self.pick(&on_machine)).to_owned() },
            _ => WorkbenchInput::Fault(self.pick(&faults).clone()),
        };
        self.workbench.input(input);
        let seconds = *self.pick(&[1, 6, 25]);
        self.pass(seconds);
    }

    /// A request from outside, or a vote from a machine's terminal.
    pub(super) fn call_any_port(&mut self) -> Story {
        let (host, from) = (self.any_machine(), self.any_machine());
        let port = *self.pick(&[80, 81, 30_000, 30_001, 30_002]);
        let vote = format!("curl -sm 1 -d vote=a {host}");
        self.workbench.input(WorkbenchInput::Request { host, port, path: "/".into(), from: None });
        if self.roll(2) == 0 {
            self.workbench.input(WorkbenchInput::Line { machine: from, line: vote });
        }
        self.pass(2);
        self.story()
    }

    pub(super) fn story(&self) -> Story {
        let lab = self.workbench.lab();
        let last = lab.watched_requests().max_by_key(|trace| trace.id).unwrap();
        Story::of(lab, last, false, Language::Portuguese)
    }

    pub(super) fn frame(&self) -> Frame {
        let survey = Rc::new(Survey::of(self.workbench.lab()));
        let view = Rc::new(self.workbench.view().clone());
        Frame { now: self.workbench.now(), view, survey, ..Frame::default() }
    }

    pub(super) fn picture(&self) -> Picture {
        let frame = self.frame();
        Picture::of_frame(&frame, &hues(&Hues::new(), &frame.survey))
    }

    /// Types a line on the first machine, which must end well.
    pub(super) fn run(&mut self, line: &str) {
        let machine = self.first();
        assert!(self.ask(&machine, line, 120).is_some(), "{}", self.workbench.screen(&machine));
    }

    /// The output of a line, if it ends well within some seconds.
    pub(super) fn ask(&mut self, machine: &str, line: &str, seconds: u64) -> Option<String> {
        let until = api::Timestamp(self.workbench.now().0 + seconds * SECOND_US);
        self.workbench.take_lines();
        self.workbench.input(WorkbenchInput::Line { machine: machine.into(), line: line.into() });
        while self.workbench.busy(machine) && self.workbench.step(until) {}
        let ended = self.workbench.take_lines().into_iter().find(|ended| ended.line == line)?;
        (ended.exit == 0).then_some(ended.screen)
    }

    pub(super) fn pass(&mut self, seconds: u64) {
        self.workbench.advance(seconds * SECOND_US);
    }

    fn first(&self) -> String {
        self.workbench.view().machines[0].name.clone()
    }

    fn any_machine(&mut self) -> String {
        let machines = self.workbench.view().machines.clone();
        self.pick(&machines).name.clone()
    }

    pub(super) fn roll(&mut self, sides: u32) -> u32 {
        self.dice = support::fnv(&self.dice.to_le_bytes());
        u32::try_from(self.dice >> 32).unwrap() % sides
    }

    pub(super) fn pick<'c, T>(&mut self, choices: &'c [T]) -> &'c T {
        &choices[self.roll(u32::try_from(choices.len()).unwrap()) as usize]
    }
}

fn network(number: u32) -> String {
    match number % 2 {
        0 => format!("rede{number}"),
        _ => format!("pagamentos-producao-{number}-rede-interna"),
    }
}
