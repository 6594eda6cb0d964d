//! The player's scenes are true of a second copy of the lab, which no narrator watches.

use super::scene_claims::is_true;
use super::{CREATE, IDLE_STEP, Page, lab};

use lab::View;
use terminal::{Workbench, WorkbenchInput};
use wire::explanation::{Explanation, Playlist, Scene};
use wire::{FromWorker, ToWorker};

struct Twins {
    page: Page,
    twin: Workbench,
    /// The twin's state after each of its events.
    views: Vec<View>,
}

impl Page {
    fn playlist(&mut self) -> Playlist {
        let news = self.give(ToWorker::Explain { prefers_request: true });
        let mut playlists = news.into_iter().filter_map(|news| {
            if let FromWorker::Explained(playlist) = news { Some(playlist) } else { None }
        });
        playlists.next().unwrap()
    }
}

impl Twins {
    fn new(managers: u32, seed: u64) -> Self {
        let page = lab(&format!("cluster: {managers} managers, 2 workers"), IDLE_STEP, seed);
        let twin = page.worker.lab.workbench().clone();
        let mut twins = Self { page, twin, views: Vec::new() };
        twins.note();
        twins
    }

    fn note(&mut self) {
        self.views.push(View { now: self.twin.now(), ..self.twin.view().clone() });
    }

    /// Runs a line on the leader, and checks every explanation. Gives the one that opens.
    fn run(&mut self, line: &str, seconds: u64) -> Option<Explanation> {
        let view = self.twin.view();
        let leader = view.swarm.as_ref().and_then(|store| store.leader);
        let leader = &view.machines[leader.map_or(0, |leader| leader.0 as usize)].name;
        let line = line.replace("LEADER", leader);
        let machine = if line.starts_with("docker") { leader } else { "worker2" }.to_owned();
        let input = WorkbenchInput::Line { machine, line: line.clone() };
        self.page.give(ToWorker::Input(input.clone()));
        self.page.wait(seconds);
        self.twin.input(input);
        self.note();
        while self.twin.step(self.page.worker.lab.workbench().now()) {
            self.note();
        }
        let Playlist { explanations, first } = self.page.playlist();
        for Explanation { title, scenes } in &explanations {
            let counts = Explanation::MIN_SCENES..=Explanation::MAX_SCENES;
            assert!(counts.contains(&scenes.len()), "{line}: {title}: {scenes:?}");
            for scene in scenes {
                assert!(self.is_true(scene), "{line}: {title}: {scene:?}");
            }
        }
        explanations.into_iter().nth(first)
    }

    /// Several events may share an instant.
    fn is_true(&self, scene: &Scene) -> bool {
        let at = scene.at.unwrap();
        let end = self.views.partition_point(|view| view.now <= at);
        let start = self.views.partition_point(|view| view.now < at).saturating_sub(1);
        self.views[start..end].iter().any(|view| is_true(scene, view))
    }

    #[track_caller]
    fn explains(&mut self, line: &str, seconds: u64, expected: &[&str]) -> Vec<Scene> {
        let scenes = self.run(line, seconds).unwrap().scenes;
        let sentences = Vec::from_iter(scenes.iter().map(|scene| &scene.sentence));
        let agree =
            sentences.iter().zip(expected).all(|(sentence, words)| sentence.contains(words));
        assert!(agree && sentences.len() == expected.len(), "{sentences:#?}");
        scenes
    }
}

#[test]
fn each_kind_of_change_has_its_scenes() {
    let mut lab = Twins::new(3, 1);
    let create = format!("{CREATE} --replicas 2 --constraint node.role==worker nginx:1.25");
    lab.explains(&create, 20, &["nenhuma tarefa", "cria as 2", "entrega as 2", "Rodam 2"]);
    let update = "docker service update -d --image nginx:1.26 web";
    lab.explains(
        update,
        40,
        &["No começo", "manda parar", "já roda nginx:1.26", "A troca terminou"],
    );
    let drain = "docker node update --availability drain worker1";
    lab.explains(
        drain,
        20,
        &["roda no worker1", "entra em drain", "ao worker2", "ficou sem nenhuma"],
    );
    let kill = "true; docker kill $(docker ps -q | head -n 1)";
    lab.explains(kill, 20, &["roda no worker2", "parou sem que", "ao worker2", "Rodam 2"]);
    let update =
        "docker service update -d --update-failure-action rollback --image nginx:nenhuma web";
    lab.explains(
        update,
        60,
        &[
            "No começo",
            "manda parar",
            "falha no worker2",
            "O rollback começa",
            "O rollback terminou",
        ],
    );
    let expected = ["rodam em worker2", "é desligado", "como Down", "Nenhum nó serve", "Rodam 0"];
    lab.explains("desligar worker2", 40, &expected);
}

#[test]
fn a_lost_majority_is_followed_until_there_is_a_leader() {
    let mut lab = Twins::new(3, 1);
    lab.run(&format!("{CREATE} --constraint node.role==worker nginx"), 20);
    lab.explains(
        "desligar manager1; desligar manager2",
        40,
        &["lidera", "é desligado", "é 1 de 3", "1 tarefa continua"],
    );
    let expected = [
        "é 1 de 3",
        "1 tarefa continua",
        "há maioria de novo",
        "não consegue a maioria",
        "abre o mandato",
        "é o líder",
    ];
    lab.explains("ligar manager2", 150, &expected);
}

#[test]
fn a_planted_wrong_sentence_fails() {
    let mut lab = Twins::new(3, 1);
    let create = format!("{CREATE} --constraint node.hostname==worker1 nginx");
    let tasks = lab.explains(&create, 20, &["nenhuma", "cria a tarefa", "ao worker1", "Roda 1"]);
    let expected =
        ["lidera", "é desligado", "se dividem", "abre o mandato", "vota no", "Com 2 de 3 votos"];
    let election = lab.explains("desligar manager1", 40, &expected);
    let swapped = |scene: &Scene| {
        scene
            .sentence
            .replace("manager2", "?")
            .replace("manager3", "manager2")
            .replace('?', "manager3")
    };
    for (scene, sentence) in [
        (&tasks[2], tasks[2].sentence.replace("worker1", "worker2")),
        (&tasks[3], tasks[3].sentence.replace("Roda 1", "Roda 2")),
        (&election[0], election[0].sentence.replace("manager1", "manager2")),
        (&election[3], swapped(&election[3])),
        (&election[4], swapped(&election[4])),
        (&election[5], swapped(&election[5])),
        (&election[5], election[5].sentence.replace("2 de 3", "3 de 3")),
        (&election[5], "Uma frase que ninguém confere.".to_owned()),
    ] {
        assert!(!lab.is_true(&Scene { sentence: sentence.clone(), ..scene.clone() }), "{sentence}");
    }
}

const REPAIR: &str = "for m in manager1 manager2 manager3 worker1; do ligar $m; religar $m; done";
const LINES: [&str; 12] = [
    "desligar LEADER",
    "cortar LEADER",
    "cortar manager2; desligar manager3",
    "desligar worker1",
    "cortar worker1",
    "docker node update --availability drain worker1",
    "docker node update --availability active worker1",
    "docker service scale -d web=5",
    "docker service scale -d web=2",
    "docker service update -d --image nginx:1.26 web",
    "docker service update -d --image nginx:nenhuma web",
    "true; docker kill $(docker ps -q | head -n 1)",
];

#[test]
fn every_scene_of_a_seeded_history_is_true() {
    for seed in test_support::sweep::sample(1, 0..80) {
        let mut lab = Twins::new(if seed % 4 == 3 { 5 } else { 3 }, seed);
        lab.run(&format!("{CREATE} --replicas 3 nginx:1.25"), 20).unwrap();
        for turn in 0..4 {
            let drawn = support::fnv(format!("{seed} {turn} scene").as_bytes()) >> 24;
            let line = LINES[usize::try_from(drawn).unwrap() % LINES.len()];
            // The player may open in the middle of a change.
            lab.run(line, 1 + drawn % 17);
            lab.run("true", 45);
            if line.starts_with("desligar") || line.starts_with("cortar") {
                lab.run(REPAIR, 150);
            }
        }
    }
}

#[test]
fn the_player_changes_nothing_and_hides_what_the_map_hides() {
    let ask = "```ask\nid onde\nOnde?\n```\n\n```check\nstep a\nanswer onde == a\n```\n";
    let guess = "```ask\nid onde\nOnde?\n- aqui: Aqui\n  when volume a exists\n\
        - ali: Ali\n  when volume b exists\n```\n\n";
    let guess = format!("{guess}{IDLE_STEP}");
    for (header, step, hides) in [
        ("", IDLE_STEP, false),
        ("\nclues: no", IDLE_STEP, true),
        ("\nexam: yes", IDLE_STEP, true),
        ("", ask, true),
        ("", &guess, true),
    ] {
        let mut page = lab(&format!("cluster: 1 manager, 1 worker{header}"), step, 1);
        assert!(!page.frame.can_explain);
        page.enter("node1", &format!("{CREATE} -p 80:80 nginx; sleep 15; curl node2"));
        page.wait(20);
        let before = (page.stored.clone(), page.worker.lab.workbench().view().clone());
        let Playlist { explanations, first } = page.playlist();
        assert_eq!(
            (page.frame.can_explain, explanations.len()),
            (!hides, if hides { 0 } else { 2 }),
            "{header}{step}"
        );
        assert!(hides || explanations[first].title.contains("requisição"));
        assert!(before == (page.stored.clone(), page.worker.lab.workbench().view().clone()));
    }
}
