//! Jobs at one size and at ten times that size: the time should grow with the job, and no faster.

use crate::bench::labs::{line, swarm, until_quiet};
use crate::bench::{Clock, Figure, time};
use terminal::Workbench;

/// Simulated seconds that one line may take.
const PATIENCE_S: u64 = 36_000;
const RUNS: usize = 3;

/// One job. In its lines `$N` is the size.
struct Job {
    name: &'static str,
    /// What the size counts.
    unit: &'static str,
    size: u32,
    machines: u32,
    /// Prepares the lab, and is not timed.
    setup: &'static str,
    work: &'static str,
    /// Prints the size when all the work was done.
    count: &'static str,
}

const JOBS: [Job; 9] = [
    Job {
        name: "redis",
        unit: "keys",
        size: 500,
        machines: 1,
        setup: "docker run -d --name db redis:7; sleep 5",
        work: "seq $N | sed 's/.*/set k& v&/' | docker exec -i db redis-cli > /dev/null",
        count: "docker exec db redis-cli dbsize",
    },
    Job {
        name: "flask",
        unit: "routes",
        size: 100,
        machines: 1,
        setup: r#"{ printf 'from flask import Flask\napp = Flask(__name__)\n'
            for i in $(seq $N)
            do printf '@app.route("/%s")\ndef f%s():\n    return "%s"\n' $i $i $i
            done; echo 'app.run(host="0.0.0.0")'; } > app.py
            printf 'FROM python:3.12\nRUN pip install flask\nCOPY app.py .\n' > Dockerfile
            docker build -q -t app ."#,
        work: "docker run -d -p 5000:5000 app python app.py; sleep 3; curl -s localhost:5000/$N",
        count: "curl -s localhost:5000/$N",
    },
    Job {
        name: "push",
        unit: "images",
        size: 30,
        machines: 1,
        setup: r"docker run -d -p 5000:5000 registry:2; docker pull alpine
            printf 'FROM alpine\nCOPY n /\n' > Dockerfile",
        work: "for i in $(seq $N); do echo $i > n; docker build -q -t localhost:5000/a$i .
            docker push -q localhost:5000/a$i; done > /dev/null",
        count: "docker images --digests | grep ^localhost | grep -c sha256:",
    },
    Job {
        name: "build",
        unit: "builds",
        size: 300,
        machines: 1,
        setup: r"docker pull alpine; printf 'FROM alpine\nCOPY n /\n' > Dockerfile",
        work: "for i in $(seq $N); do echo $i > n; docker build -q -t a$i .; done > /dev/null",
        count: "docker images | grep -c '^a[0-9]'",
    },
    Job {
        name: "postgres",
        unit: "inserts",
        size: 200,
        machines: 1,
        setup: "docker run -d --name db -e POSTGRES_PASSWORD=x postgres:16; sleep 10",
        work: r#"{ echo 'create table t (id serial primary key, a text unique);'
            seq $N | sed "s/.*/insert into t (a) values ('aluno &');/"
            } | docker exec -i db psql -U postgres -q"#,
        count: "docker exec db psql -U postgres -tAc 'select count(*) from t'",
    },
    Job {
        name: "compose",
        unit: "services in a chain",
        size: 20,
        machines: 1,
        setup: r#"docker pull nginx; { echo services:; echo '  s1: {image: nginx}'
            for i in $(seq 2 $N); do echo "  s$i: {image: nginx, depends_on: [s$((i - 1))]}"; done
            } > compose.yml"#,
        work: "docker compose up -d > /dev/null 2>&1",
        count: "docker ps -q | wc -l",
    },
    Job {
        name: "stack",
        unit: "services with health checks",
        size: 50,
        machines: 5,
        setup: r#"{ echo 'version: "3.8"'
            echo 'networks: {default: {ipam: {config: [{subnet: 10.9.0.0/16}]}}}'; echo services:
            health='healthcheck: {test: curl -f localhost, interval: 5s}'
            seq $N | sed "s/.*/  s&: {image: nginx, $health}/"; } > s.yml"#,
        work: "docker stack deploy -c s.yml s > /dev/null; sleep 60",
        count: "docker service ls | grep -c 1/1",
    },
    Job {
        name: "replicas",
        unit: "replicas",
        size: 250,
        machines: 5,
        setup: "true",
        work: "docker service create -d --name web --replicas $N nginx; sleep 60",
        count: "docker service ls --format '{{.Replicas}}' | cut -d/ -f1",
    },
    Job {
        name: "failing-job",
        unit: "minutes",
        size: 1,
        machines: 3,
        setup: "true",
        // Each failure refills the other slots, and the history of a job is never cut.
        work: "docker service create -d --name j --mode replicated-job --replicas 3 \
            --restart-condition none alpine false; sleep ${N}m",
        count: "[ $(docker service ps -q j | wc -l) -gt $((100 * N)) ] && echo $N",
    },
];

pub(super) fn names() -> impl Iterator<Item = String> {
    JOBS.iter().map(|job| job.name.to_owned())
}

/// The figures of both sizes; none if the work was not done.
pub(super) fn run(workload: &str, clock: Clock<'_>) -> Vec<Figure> {
    let Some(job) = JOBS.iter().find(|job| job.name == workload) else { return Vec::new() };
    let both = measure(job, job.size, clock).zip(measure(job, 10 * job.size, clock));
    both.map(|(usual, tenfold)| Figure::compared(usual, tenfold)).unwrap_or_default()
}

fn measure(job: &Job, size: u32, clock: Clock<'_>) -> Option<Figure> {
    let mut ready = swarm(job.machines, 1);
    answer(&mut ready, &format!("N={size}; {}", job.setup));
    let run = |_| {
        let mut workbench = ready.clone();
        let (took, _) = time(clock, || answer(&mut workbench, job.work));
        (answer(&mut workbench, job.count).trim() == size.to_string()).then_some(took)
    };
    let runs = (0..RUNS).map(run).collect::<Option<_>>()?;
    Some(Figure::new("growth", job.name, &format!("{size} {}", job.unit), runs))
}

/// Types a line at the first machine and returns what it printed.
fn answer(workbench: &mut Workbench, typed: &str) -> String {
    line(workbench, "node1", typed);
    until_quiet(workbench, PATIENCE_S);
    workbench.take_finished();
    workbench.take_lines().pop().map(|done| done.screen).unwrap_or_default()
}
