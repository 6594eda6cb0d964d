//! The commands of the page "Serviço" of sposigor's course, typed in a free lab from top to bottom
//! with the page's own ids and names. Each one works, or gets a note whose advice does.

use super::Page;
use api::Release;
use lesson::Work;
use lesson::work::Head;
use terminal::{FinishedLine, WorkbenchInput};
use wire::{FromWorker, ToWorker};

const CREATE: &str = "docker service create -p 5000:5000 sposigor/app-flask-teste:1";
const JOIN: &str = "docker swarm join --token SWMTKN-1-1waduqjabmpmygpy6xicwtt1srwbchelwnu8fsv3fj8q\
                    k4jdvi-8tke9gy4e6crw0euq2tki1m0y 192.168.0.13:2377";
const OTHER_IDS: &str = "Os IDs mudam a cada laboratório";

impl Page {
    pub(super) fn free(managers: u32, machines: u32) -> Self {
        let head = Head::free(7, (managers, machines), Release::NEWEST);
        Self::of(&Work::new("", head, Vec::new(), 0, 0))
    }

    fn await_end(&mut self, mut news: Vec<FromWorker>) -> FinishedLine {
        for _ in 0..120 {
            for told in news {
                if let FromWorker::Frame(frame) = told
                    && let Some(ended) = frame.ended
                {
                    return ended.line;
                }
            }
            news = self.give(ToWorker::Advance(api::SECOND_US));
        }
        panic!("the command does not end");
    }

    pub(super) fn run_on(&mut self, machine: &str, line: &str) -> FinishedLine {
        let news = self.enter(machine, line);
        self.await_end(news)
    }

    fn works(&mut self, machine: &str, line: &str) -> String {
        let ended = self.run_on(machine, line);
        assert!(ended.exit == 0 && !ended.screen.contains("Error"), "{line}: {}", ended.screen);
        ended.screen
    }

    /// The line gets a note with these words, which is returned.
    fn is_told(&mut self, machine: &str, line: &str, words: &str) -> String {
        let ended = self.run_on(machine, line);
        let meaning = self.frame.meanings.last().filter(|meaning| meaning.line == line);
        let note = meaning.and_then(|meaning| meaning.text.clone()).unwrap_or_default();
        assert!(note.contains(words), "{line}: {}\n{note}", ended.screen);
        note
    }

    /// Like [`Self::is_told`], and each command of the note works. Gives the last one's output.
    fn follows_note(&mut self, machine: &str, line: &str, words: &str) -> String {
        let mut output = None;
        for advised in self.is_told(machine, line, words).split('`').skip(1).step_by(2) {
            output = Some(self.works(machine, advised));
            self.wait(2);
        }
        output.unwrap()
    }

    /// The line works once its id is replaced by the one in the list to which the note leads.
    fn works_with_own_id(&mut self, machine: &str, line: &str, id: &str) {
        let list = self.follows_note(machine, &line.replace("ID", id), OTHER_IDS);
        let (own, _) = list.lines().nth(1).unwrap().split_once(' ').unwrap();
        self.works(machine, &line.replace("ID", own));
    }

    fn joins_as_manager(&mut self, machine: &str, manager: &str) {
        let printed = self.works(manager, "docker swarm join-token manager");
        let join = printed.lines().find(|line| line.contains("--token")).unwrap();
        self.works(machine, join.trim());
    }
}

#[test]
fn the_page_up_to_its_second_manager_leads_on() {
    let mut page = Page::free(1, 4);
    page.works("node2", "docker run -d -p 5000:5000 sposigor/app-flask-teste:1");
    page.works("node3", "docker ps");
    page.works_with_own_id("node2", "docker rm ID --force", "56e3abd7f344");
    page.is_told("node2", CREATE, "Rode o comando em um gerente");
    page.works("node1", CREATE);
    page.works_with_own_id("node1", "docker service ps ID", "9q3asggjagwf");
    page.is_told("node1", "docker service ps 9q3", OTHER_IDS);
    page.is_told("node1", CREATE, "a mesma porta");
    let busy = page.frame.view.machines.iter().find(|machine| !machine.containers.is_empty());
    page.works_with_own_id(&busy.unwrap().name.clone(), "docker rm ID --force", "6f21");
    page.works("node1", "cp -r /var/lib/docker/swarm/ backup");
    page.works("node1", "cp -r backup/* /var/lib/docker/swarm/");
    page.works("node1", "docker swarm init --force-new-cluster --advertise-addr 192.168.0.13");
    page.give(ToWorker::Input(WorkbenchInput::AddMachine { name: "node5".into() }));
    page.wait(2);
    page.is_told("node5", JOIN, "docker swarm join-token");
    page.joins_as_manager("node5", "node1");
    assert!(page.works("node5", "docker node ls").contains("Reachable"));
}

#[test]
fn the_page_from_its_election_on_leads_on() {
    let mut page = Page::free(3, 5);
    page.works("manager1", "docker swarm leave --force");
    page.wait(40);
    assert!(page.works("manager3", "docker node ls").contains("Unreachable"));
    page.is_told("manager3", "docker node rm manager1", "ainda é gerente");
    page.is_told("manager3", "docker node rm manager2", "não responde é o manager1");
    page.follows_note("manager3", "docker node demote manager2", "não responde é o manager1");
    page.joins_as_manager("manager1", "manager3");
    page.works("manager2", CREATE);
    page.works("manager2", "docker node update --availability drain manager2");
    for line in [
        "docker service update --constraint-add node.role==worker ID",
        "docker service ps ID",
        "docker service update --replicas 8 ID",
        "docker service update --constraint-rm node.role==worker ID",
        "docker service scale ID=6",
    ] {
        page.works_with_own_id("manager2", line, "gnj34gs43ebi");
    }
    let global = "docker service create -p 5000:5000 --mode global sposigor/app-flask-teste:1";
    page.follows_note("manager2", global, "a mesma porta");
    page.works("manager2", global);
}

#[test]
fn an_init_without_this_labs_address_gets_the_line_that_works() {
    let mut page = Page::free(0, 1);
    for address in ["10.0.0.4", "enp0s3"] {
        page.is_told("node1", &format!("docker swarm init --advertise-addr {address}"), "eth0");
    }
    page.follows_note("node1", "docker swarm init", "eth0");
    let rescue = "docker swarm init --force-new-cluster --advertise-addr 10.0.0.4";
    page.follows_note("node1", rescue, "eth0");
    page.is_told("node1", "docker swarm init", "já está em um swarm");
    for name in ["web2", "n8n"] {
        page.is_told("node1", &format!("docker service ps {name}"), "Não há serviço chamado");
    }
}

#[test]
fn ctrl_c_ends_the_pages_image() {
    let mut page = Page::free(0, 1);
    page.enter("node1", "docker run -p 5000:5000 sposigor/app-flask-teste:1");
    page.wait(30);
    let news = page.give(ToWorker::Input(WorkbenchInput::Interrupt { machine: "node1".into() }));
    page.await_end(news);
    assert!(page.works("node1", "docker ps -a").contains("Exited (0)"));
}
