//! When the page is told a diagnosis, and when it is not.

use super::{Page, begun};
use rehearsal::diagnosis::Kind;
use terminal::WorkbenchInput;
use wire::{Picked, ToWorker};

const STACK: &str = "\
services:
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: ${SENHA}
  api:
    image: registry.example.com/vendas/api:2.4.1
";

impl Page {
    fn put(&mut self, name: &str, text: &str) {
        let (machine, path) = ("node1".to_owned(), format!("/root/{name}"));
        self.give(ToWorker::Input(WorkbenchInput::PutFile { machine, path, content: text.into() }));
    }

    /// Lets time pass as the page does, and gives the number of slices that the worker asked for.
    fn watch(&mut self, seconds: u64) -> usize {
        let mut slices = 0;
        for _ in 0..seconds {
            self.wait(1);
            while self.frame.is_searching {
                self.give(ToWorker::Search);
                slices += 1;
            }
        }
        slices
    }

    fn causes(&self) -> Vec<(&str, Kind)> {
        self.frame.diagnoses.iter().map(|own| (own.subject.as_str(), own.kind)).collect()
    }
}

#[test]
fn the_offered_commands_repair_a_stack_and_empty_the_list() {
    let mut page = Page::free(1, 3);
    page.put("stack.yml", STACK);
    page.put(".env", "SENHA=s3gredo\n");
    page.enter("node1", "docker stack deploy -c stack.yml vendas");
    page.watch(15);
    let wanted = [("vendas_db", Kind::UnsetVariable), ("vendas_api", Kind::UnknownImage)];
    assert_eq!(page.causes(), wanted);
    let all = page.frame.diagnoses.clone();
    assert_eq!(all[0].place.as_ref().map(|place| place.number), Some(5));
    assert!(all[0].sentence.contains(".env") && !format!("{all:?}").contains("s3gredo"));

    // A crash loop neither changes the list nor starts more work.
    assert_eq!(page.watch(120), 0);
    assert_eq!(page.frame.diagnoses, all);

    for diagnosis in all.iter() {
        page.enter(&diagnosis.machine, diagnosis.fix.as_ref().unwrap());
        page.watch(10);
    }
    assert_eq!(page.causes(), []);
    let swarm = page.frame.view.swarm.clone().unwrap();
    assert!(swarm.services.iter().all(|view| view.running == 1));

    page.give(ToWorker::Undo);
    page.watch(5);
    assert_eq!(page.causes(), [("vendas_api", Kind::UnknownImage)]);
}

#[test]
fn an_env_file_that_a_shell_would_misread_is_not_offered_for_loading() {
    for text in ["SENHA=a b\n", "SENHA=s3gredo\r\n"] {
        let mut page = Page::free(1, 1);
        page.put("stack.yml", "services: {a: {image: nginx, deploy: {replicas: '${SENHA}'}}}");
        page.put(".env", &format!("TAG=1\n{text}"));
        page.enter("node1", "docker stack deploy -c stack.yml vendas");
        page.watch(1);
        assert_eq!(page.causes(), [("stack deploy vendas", Kind::UnsetVariable)]);
        assert_eq!(page.frame.diagnoses[0].fix, None, "{text:?}");
    }
}

#[test]
fn the_advice_leads_from_a_wrong_line_of_a_config_to_a_working_proxy() {
    const PROXY: &str = "\
services:
  api: {image: nginx}
  web:
    image: nginx
    ports: ['80:80']
    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
configs:
  site:
    file: site.conf
";
    const DEPLOY: &str = "docker stack deploy -c stack.yml blog";
    let mut page = Page::free(1, 1);
    let line = |page: &Page| page.frame.diagnoses[0].place.clone().unwrap().text;
    page.put("stack.yml", PROXY);
    page.put("site.conf", "server { location / {\nproxy_pass http://api:8080;\n} }\n");
    page.enter("node1", DEPLOY);
    page.watch(25);
    assert_eq!(page.causes(), [("blog_web", Kind::WrongUpstreamPort)]);

    page.enter("node1", "sed -i s/8080/80/ site.conf");
    page.watch(1);
    assert_eq!(line(&page), "proxy_pass http://api:8080;");
    assert!(page.frame.diagnoses[0].advice.contains("Você já mudou"));

    page.enter("node1", DEPLOY);
    page.watch(1);
    assert_eq!(page.causes()[0], ("stack deploy blog", Kind::ChangedContents));
    assert_eq!(line(&page), "site:");
    assert!(page.frame.diagnoses[0].advice.contains("`name: blog_site_v2`"));

    page.put("stack.yml", &format!("{PROXY}    name: blog_site_v2\n"));
    page.enter("node1", DEPLOY);
    page.watch(25);
    assert_eq!(page.causes(), []);
}

#[test]
fn a_command_that_still_waits_for_its_service_is_diagnosed() {
    let mut page = Page::free(1, 3);
    page.enter("node1", "docker service create --name a --constraint node.labels.ssd==sim nginx");
    page.watch(3);
    assert_eq!(page.causes(), [("a", Kind::Constraint)]);
    page.give(ToWorker::Input(WorkbenchInput::Interrupt { machine: "node1".to_owned() }));
    page.enter("node1", "docker node update --label-add ssd=sim node3");
    page.watch(2);
    assert_eq!(page.causes(), []);
}

#[test]
fn a_failure_that_the_swarm_makes_good_is_never_listed() {
    let mut page = Page::free(1, 3);
    page.enter("node1", "docker service create -d --name web --replicas 2 -p 80:80 nginx");
    page.watch(15);
    for fault in [
        lab::Fault::KillContainer { service: "web".to_owned(), slot: 1 },
        lab::Fault::PowerOff("node2".to_owned()),
    ] {
        page.give(ToWorker::Input(WorkbenchInput::Fault(fault)));
        for _ in 0..40 {
            page.watch(1);
            assert_eq!(page.causes(), []);
        }
    }
}

#[test]
fn a_program_that_has_done_its_work_is_not_examined_again() {
    let mut page = Page::free(1, 1);
    page.enter("node1", "docker service create -d --restart-condition none alpine true");
    page.watch(10);
    assert_eq!((page.watch(90), page.causes()), (0, Vec::new()));
}

#[test]
fn what_only_the_lab_lacks_is_not_blamed_on_the_student() {
    for options in [
        "--mount type=volume,src=dados,dst=/d,volume-driver=rexray/ebs nginx",
        "--mount type=volume,src=dados,dst=/d,volume-opt=type=nfs,\
         volume-opt=o=addr=192.0.2.10,volume-opt=device=:/d nginx",
        "--log-driver fluentd --log-opt fluentd-address=logs.example.com:24224 nginx",
        "--mount type=bind,src=/run/udev,dst=/run/udev nginx",
        "--health-cmd 'test -e /pronto' --health-interval 5s example/shop:1",
        "-e WORDPRESS_DB_HOST=banco.example.com -p 80:80 wordpress",
    ] {
        let mut page = Page::free(1, 3);
        let line =
            format!("substituir example/shop:1; docker service create -d --name a {options}");
        page.enter("node1", &line);
        page.watch(40);
        let all = &page.frame.diagnoses;
        assert!(all.iter().all(|own| own.kind.is_lab_limit()), "{options}: {all:#?}");
    }
}

#[test]
fn a_lesson_tells_the_cause_only_in_the_panel_and_an_incident_never_does() {
    let incident = Page::of(&begun("plantao-fila-casa-cheia.md", 1));
    for (mut page, is_told) in [(super::narration::cluster(1, 2), true), (incident, false)] {
        let manager = page.frame.view.machines.iter().find(|own| own.leads).unwrap().name.clone();
        page.enter(&manager, "docker service create -d --name a nginx:1.2777");
        page.watch(5);
        assert_eq!(page.causes(), []);
        page.give(ToWorker::Why(Some(Picked::Service("a".to_owned()))));
        page.watch(3);
        let wanted = Vec::from_iter(is_told.then_some(("a", Kind::MissingImage)));
        assert_eq!(page.causes(), wanted);
    }
}
