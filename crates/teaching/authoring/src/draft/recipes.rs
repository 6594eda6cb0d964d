//! Ten ready steps that the editor adds to a lesson. Each brings its own objects, so they can be
//! added in any order.

use super::changes::{SOON, founding_leader, other_leader, runs_image};
use super::write::{self, fence, labelled};
use super::{Step, paragraphs};
use crate::draft::sandbox::{command, entry, settle};
use lesson::checks::condition::{Condition, Kind};
use lesson::format::attached;
use lesson::script::transcript::{Action, Verb};
use lesson::{Cluster, Lesson, Position, ready_workbench};
use lesson_text::lines::{At, lines};
use locale::{Text, say, text};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A kind of step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Recipe {
    Service,
    Scale,
    Error,
    Visit,
    Update,
    Secret,
    Stack,
    Drain,
    Election,
    Question,
}

/// The machines that a recipe uses.
struct Cast<'a> {
    /// The last manager, which is still there when the first leader has been turned off.
    manager: &'a str,
    /// The last machine, which is a worker if the swarm has any.
    last: &'a str,
    machines: usize,
    workers: usize,
}

/// What a recipe adds to a lesson.
#[derive(Default)]
struct Parts {
    /// The blocks that go before the first step.
    preparation: String,
    step: Step,
}

impl Recipe {
    /// All recipes, in the order of the editor's list.
    pub const ALL: [Self; 10] = [
        Self::Service,
        Self::Scale,
        Self::Error,
        Self::Visit,
        Self::Update,
        Self::Secret,
        Self::Stack,
        Self::Drain,
        Self::Election,
        Self::Question,
    ];

    /// Its name in the editor's list, and the heading of its step.
    #[must_use]
    pub const fn title(self) -> Text {
        match self {
            Self::Service => text!("page.recipe.service"),
            Self::Scale => text!("page.recipe.scale"),
            Self::Error => text!("page.recipe.error"),
            Self::Visit => text!("page.recipe.visit"),
            Self::Update => text!("page.recipe.update"),
            Self::Secret => text!("page.recipe.secret"),
            Self::Stack => text!("page.recipe.stack"),
            Self::Drain => text!("page.recipe.drain"),
            Self::Election => text!("page.recipe.election"),
            Self::Question => text!("page.recipe.question"),
        }
    }

    /// A lesson's text with this step behind its last one, and the place of the new heading.
    ///
    /// # Errors
    /// The sentence that says why the step does not fit the lesson.
    pub fn add_to(self, text: &str) -> Result<(String, Position), String> {
        let (lesson, _) = Lesson::read("", text);
        let Parts { preparation, mut step } = self.parts(&self.cast(&lesson.cluster)?, &lesson);
        step.heading = self.title().to_string();
        step.id = write::id(&step.heading);
        if lesson.steps.iter().any(|known| known.check.id == step.id) {
            return Err(say!("draft.recipe.twice", id = step.id));
        }
        let (own, _) = attached::split(text);
        let [beginning, steps, closing] = sections(own);
        let above = paragraphs(&[beginning, preparation, steps]);
        let line = u32::try_from(above.lines().count() + 2).unwrap_or(u32::MAX);
        let added = step.section(lesson.steps.len() + 1, &mut BTreeSet::new());
        Ok((paragraphs(&[above, added, closing]) + &text[own.len()..], Position::of(line)))
    }

    fn cast(self, cluster: &Cluster) -> Result<Cast<'_>, String> {
        let managers = cluster.managers as usize;
        let machines = cluster.machines.len();
        if self == Self::Election && managers < 3 {
            return Err(say!("draft.recipe.cluster", cluster = "3 managers, 2 workers as node"));
        }
        let lacks_worker = matches!(self, Self::Error | Self::Drain) && machines == managers;
        if managers == 0 || lacks_worker {
            let larger = Lesson::free(cluster.managers.max(1), cluster.managers.max(1) + 2);
            let cluster = write::cluster(&larger.cluster).unwrap_or_default();
            return Err(say!("draft.recipe.cluster", cluster));
        }
        let manager = &cluster.machines[managers - 1];
        Ok(Cast {
            manager,
            last: &cluster.machines[machines - 1],
            machines,
            workers: machines - managers,
        })
    }

    fn parts(self, cast: &Cast<'_>, lesson: &Lesson) -> Parts {
        let mut parts = Parts::default();
        match self {
            Self::Service => parts.service(cast),
            Self::Scale => parts.scale(cast),
            Self::Error => parts.error(cast),
            Self::Visit => parts.visit(cast),
            Self::Update => parts.update(cast),
            Self::Secret => parts.secret(cast),
            Self::Stack => parts.stack(cast),
            Self::Drain => parts.drain(cast),
            Self::Election => parts.election(lesson),
            Self::Question => parts.question(cast),
        }
        parts
    }
}

/// Cuts a lesson before its first step, and before the closing text behind its last block.
fn sections(text: &str) -> [String; 3] {
    let placed = lines(text);
    let all = Vec::from_iter(text.lines());
    let heading =
        placed.iter().position(|(_, at, line)| *at == At::Text && line.starts_with("## "));
    let first = heading.unwrap_or(all.len());
    let last_block =
        placed.iter().rposition(|(_, at, line)| *at != At::Text || line.contains("</details>"));
    let closing = last_block.filter(|last| *last > first).map_or(all.len(), |last| last + 1);
    [&all[..first], &all[first..closing], &all[closing..]].map(|part| part.join("\n"))
}

/// The manager that leads at the end of a lesson, unless an election may have taken place.
fn last_leader(lesson: &Lesson) -> Option<String> {
    let lines = lesson.steps.iter().flat_map(|step| &step.check.lines);
    if lines.flat_map(|line| &line.conditions).any(may_need_election) {
        return None;
    }
    founding_leader(&ready_workbench(lesson, lesson.seed.unwrap_or(1)))
}

fn may_need_election(condition: &Condition) -> bool {
    matches!(condition.kind(), Some(Kind::Swarm | Kind::Machine))
        || condition.kind() == Some(Kind::Node)
            && condition
                .columns()
                .any(|column| ["status", "role", "manager-status"].contains(&column))
}

fn the_service(name: &str) -> String {
    say!("draft.the.service", name)
}

impl Parts {
    fn prepare(&mut self, machine: &str, line: &str) {
        self.preparation = fence("setup", &write::command(machine, line));
    }

    fn check(&mut self, condition: &str, sentence: &str) {
        self.step.checks.push(labelled(condition, sentence));
    }

    fn check_image(&mut self, name: &str, image: &str) {
        let sentence = say!("draft.image", subject = the_service(name), image);
        self.check(&format!("service {name} image ~ \"{image}*\""), &sentence);
    }

    fn check_replicas(&mut self, name: &str, count: u32) {
        let sentence = say!("draft.service.converged", subject = the_service(name), count);
        self.check(&format!("{SOON} service {name} replicas == {count}/{count}"), &sentence);
    }

    fn allow_anew(&mut self, name: &str) {
        self.step.checks.push(format!("free {name}"));
    }

    fn solve(&mut self, machine: &str, line: &str) {
        self.step.solution.push(command(machine, line));
    }

    /// This recipe also shows a hint, a wrong way and the rule that answers it.
    fn service(&mut self, cast: &Cast<'_>) {
        self.step.text = say!("draft.recipe.service");
        self.check_image("web", "nginx");
        // A global service would have three tasks too.
        if [cast.machines, cast.workers].contains(&3) {
            let (subject, mode) = (the_service("web"), "replicated");
            self.check(
                "service web mode == replicated",
                &say!("draft.service.mode", subject, mode),
            );
        }
        self.check_replicas("web", 3);
        self.step.hints.push(say!("draft.recipe.service.hint"));
        self.solve(cast.manager, "docker service create --name web --replicas 3 nginx");
        let rule = format!("when ran \"docker run *\" -> {}", say!("draft.recipe.service.rule"));
        let wrong = write::command(cast.manager, "docker run -d --name web nginx");
        self.step.after = paragraphs(&[fence("feedback", &rule), fence("wrong", &wrong)]);
    }

    fn scale(&mut self, cast: &Cast<'_>) {
        self.prepare(cast.manager, "docker service create -d --name api nginx");
        self.step.text = say!("draft.recipe.scale");
        self.check_replicas("api", 4);
        self.allow_anew("api");
        self.solve(cast.manager, "docker service scale api=4");
    }

    fn error(&mut self, cast: &Cast<'_>) {
        let text = "This node is not a swarm manager";
        self.step.text = say!("draft.recipe.error");
        self.check(&format!("shown \"*{text}*\""), &say!("draft.error", text));
        self.solve(cast.last, "docker node ls");
    }

    fn visit(&mut self, cast: &Cast<'_>) {
        self.prepare(cast.manager, "docker service create -d --name portal -p 8090:80 nginx");
        self.step.text = say!("draft.recipe.visit");
        self.check("visited any:8090", &say!("draft.visit.any", port = 8090));
        self.solve(cast.manager, &format!("curl {}:8090", cast.manager));
    }

    fn update(&mut self, cast: &Cast<'_>) {
        self.prepare(cast.manager, "docker service create -d --name blog --replicas 2 nginx:1.24");
        self.step.text = say!("draft.recipe.update");
        self.check_image("blog", "nginx:1.25");
        let updated = runs_image("blog", &the_service("blog"), "nginx:1.25");
        self.check(&updated.condition, &updated.sentence);
        self.allow_anew("blog");
        self.solve(cast.manager, "docker service update --image nginx:1.25 blog");
    }

    fn secret(&mut self, cast: &Cast<'_>) {
        self.prepare(cast.manager, "docker service create -d --name app nginx");
        self.step.text = say!("draft.recipe.secret");
        let thing = say!("draft.used.secret", name = "token");
        let sentence = say!("draft.uses", subject = the_service("app"), thing);
        self.check("service app secret == token", &sentence);
        self.allow_anew("app");
        self.solve(cast.manager, "echo 1234 | docker secret create token -");
        self.solve(cast.manager, "docker service update --secret-add token app");
    }

    fn stack(&mut self, cast: &Cast<'_>) {
        let path = "/root/wiki.yml";
        let node = cast.manager;
        let file = format!("{node}:{path}");
        let content =
            "version: \"3.8\"\nservices:\n  web:\n    image: nginx\n    deploy:\n      replicas: 1";
        self.preparation = fence("file", &format!("{file}\n{content}"));
        self.step.text = paragraphs(&[say!("draft.recipe.stack", node), fence("open", &file)]);
        self.check_replicas("wiki_web", 2);
        let sentence = say!("draft.follows", name = "wiki", path, node);
        self.check(&format!("stack wiki follows {file}"), &sentence);
        self.solve(node, &format!("sed -i 's/replicas: 1/replicas: 2/' {path}"));
        self.solve(node, &format!("docker stack deploy -c {path} wiki"));
    }

    fn drain(&mut self, cast: &Cast<'_>) {
        let name = cast.last;
        self.prepare(cast.manager, "docker service create -d --name monitor --mode global nginx");
        self.step.text = say!("draft.recipe.drain", name);
        self.check(&format!("node {name} availability == drain"), &say!("draft.node.drain", name));
        let condition = format!("{SOON} task[node == {name}, current == running] count == 0");
        self.check(&condition, &say!("draft.node.empty", name));
        self.solve(cast.manager, &format!("docker node update --availability drain {name}"));
        self.step.solution.push(settle());
    }

    fn election(&mut self, lesson: &Lesson) {
        self.step.text = say!("draft.recipe.election");
        self.check(&other_leader(last_leader(lesson).as_deref()), &say!("draft.swarm.leader"));
        let fault = Verb::PowerOff("{swarm.leader}".to_owned());
        self.step.solution = vec![entry(Action::Verb(fault)), settle()];
    }

    fn question(&mut self, cast: &Cast<'_>) {
        let question = fence("ask", &format!("id total\n{}", say!("draft.recipe.question.ask")));
        self.step.text = paragraphs(&[say!("draft.recipe.question"), question]);
        self.check("shown node", &say!("draft.shown.nodes"));
        let condition = format!("answer total == {}", cast.machines);
        self.check(&condition, &say!("draft.recipe.question.answered"));
        self.solve(cast.manager, "docker node ls");
        let answer = Action::Answer { id: "total".to_owned(), value: cast.machines.to_string() };
        self.step.solution.push(entry(answer));
    }
}
