//! What a screen reader hears of each kind of output. The real worker prints it, and the tests give
//! the terminals their time, so that a busy machine changes nothing.

use super::ordered::Lab;
use crate::shared::{Effect, Shared};
use crate::terminal::{self, Action, Edit};
use ::terminal::Key;
use wasm_bindgen_test::wasm_bindgen_test;
use wire::{Ended, Frame, ToWorker};

const TICK_MS: u32 = 500;

struct Listener {
    lab: Lab,
    terminals: terminal::State,
    shared: Shared,
}

impl Listener {
    async fn new() -> Self {
        let lab = Lab::swarm().await;
        let mut listener =
            Self { lab, terminals: terminal::State::default(), shared: Shared::default() };
        assert_eq!(listener.listen(1).await, [""; 0]);
        listener
    }

    async fn order(&mut self, order: ToWorker) {
        self.lab.order(order).await;
        let ended = self.lab.ended.take().map(|line| Ended { line, meaning: None });
        let frame = Frame { ended, ..self.lab.frame.clone() };
        let before = std::mem::replace(&mut self.shared.frame, frame);
        self.terminals.take_frame(&mut self.shared, &before);
    }

    async fn act(&mut self, action: Action) {
        for effect in self.terminals.reduce(&mut self.shared, action) {
            if let Effect::Workbench(order) = effect {
                self.order(order).await;
            }
        }
    }

    /// All that is said until so many seconds have passed.
    async fn listen(&mut self, seconds: u32) -> Vec<String> {
        let mut heard = Vec::new();
        for _ in 0..seconds * 1000 / TICK_MS {
            // On a busy machine the worker stops early, to stay responsive.
            let end = self.lab.frame.now.after_us(u64::from(TICK_MS) * 1000);
            while self.lab.frame.now < end {
                self.order(ToWorker::Advance(end.since_us(self.lab.frame.now))).await;
            }
            self.terminals.pass(&mut self.shared, TICK_MS);
            heard.extend(self.shared.spoken.drain(..).map(|(_, sentence)| sentence));
        }
        heard
    }

    async fn write(&mut self, text: &str) -> String {
        self.act(Action::Edits(vec![Edit::Text(text.into())])).await;
        self.listen(1).await.join(" | ")
    }

    async fn press(&mut self, key: Key) -> String {
        self.act(Action::Edits(vec![Edit::Key(key)])).await;
        self.listen(1).await.join(" | ")
    }

    async fn enter(&mut self, line: &str, seconds: u32) -> Vec<String> {
        self.act(Action::Edits(vec![Edit::Text(line.into()), Edit::Key(Key::Enter)])).await;
        self.listen(seconds).await
    }

    async fn interrupt(&mut self) {
        self.act(Action::Interrupt).await;
        self.listen(1).await;
    }
}

#[track_caller]
fn once(heard: &[String], words: &str) {
    assert_eq!(heard.join("\n").matches(words).count(), 1, "{words:?} in {heard:#?}");
}

#[wasm_bindgen_test]
async fn each_kind_of_answer_is_said_once() {
    let mut ana = Listener::new().await;
    once(&ana.enter("docker node ls", 2).await, "manager2, Ready, Active, Reachable");
    once(&ana.enter("docker service ls", 2).await, "A tabela está vazia.");
    let long = "seq 90: terminou. Linhas na resposta: 90. Entre elas: 1. 90";
    assert_eq!(ana.enter("seq 90", 2).await, [long]);
    assert_eq!(ana.write("echo a\necho b\n").await, "echo a: terminou. a | echo b: terminou. b");
    assert_eq!(ana.press(Key::Up).await, "", "the field says it");
    ana.press(Key::Ctrl('u')).await;

    once(&ana.enter("docker system prune", 2).await, "Are you sure");
    let pruned = "docker system prune: terminou. Total reclaimed space: 0B";
    assert_eq!(ana.enter("y", 2).await, [pruned]);

    ana.enter("docker pull -q alpine", 8).await;
    assert_eq!(ana.enter("docker run -it alpine sh", 3).await, ["/ #"]);
    assert_eq!(ana.enter("echo dentro", 2).await, ["dentro. / #"]);
    assert_eq!(ana.enter("exit", 2).await, ["docker run -it alpine sh: terminou."]);

    once(&ana.enter("printf 'a:\\n  b: 1\\n' > f; nano f", 1).await, "1. a:");
    assert_eq!(ana.press(Key::Down).await, "2. recuo 2, b: 1");
    assert_eq!(ana.press(Key::Right).await, "espaço");
    assert_eq!(ana.write("x").await, "");
    assert!(ana.press(Key::Ctrl('x')).await.starts_with("Save modified buffer?"));
    ana.write("n").await;
    ana.enter("vi f", 1).await;
    assert!(ana.write("j").await.contains("recuo 2, b: 1"));
    ana.enter(":q", 1).await;

    assert_eq!(ana.write("docker se").await, "");
    ana.press(Key::Tab).await;
    assert!(ana.press(Key::Tab).await.contains("secret, service"));
}

#[wasm_bindgen_test]
async fn a_stream_gives_its_changes_and_no_flood() {
    let mut ana = Listener::new().await;
    let progress = ana.enter("docker service create --name web -p 80:80 nginx", 25).await;
    once(&progress, "converged");
    once(&progress, "1/1: running");
    assert!(progress.len() <= 4 && !progress.concat().contains("=>"), "{progress:#?}");

    once(&ana.enter("docker service ls", 2).await, "*:80->80/tcp");

    let begun =
        ana.enter("docker service create --name db --replicas 5 redis:7", 30).await.concat();
    assert!(!begun.contains("/5: 2/5:") && !begun.contains("redis:7:"), "{begun}");

    let first = ana.enter("watch docker service ps web", 30).await;
    once(&first, "web.1");
    ana.lab.types("manager2", "docker service scale -d web=2\n").await;
    let change = ana.listen(20).await.concat();
    assert!(change.contains("web.2") && !change.contains("web.1"), "{change}");
    ana.interrupt().await;

    ana.enter("docker service logs -f --tail 0 web", 2).await;
    ana.lab.types("manager2", "curl -so /dev/null 127.0.0.1/novo\n").await;
    assert!(ana.listen(5).await.concat().contains("GET /novo"));
    ana.interrupt().await;

    let ticks = ana.enter("while true; do echo tique; sleep 0.2; done", 20).await;
    assert!((2..=5).contains(&ticks.len()), "{ticks:#?}");
    for _ in 0..10 {
        assert_eq!(ana.write("x").await, "");
    }
    assert_eq!(ana.listen(5).await.len(), 1);
}
