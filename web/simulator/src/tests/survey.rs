//! What a frame tells the map beside the view, and what it keeps back.

use super::Page;
use lesson::Work;
use lesson::work::Head;

const STEP: &str = "\
## Step

Start `proxy` and **`web`**, but not the db.

```check
step start
service[name == db, replicas == 9/9] exists as \"It runs beside `cache`\"
```

```hint
1. It is `db`.
```

```solution
root@node1 $ docker service create --name db --replicas 9 nginx
```
";

fn page_with_proxy(clues: &str) -> Page {
    let header = format!("id: own\ntitle: Own\nlang: en\ncluster: 1 manager\nclues: {clues}");
    let head = Head { text: Some(format!("---\n{header}\n---\n\n{STEP}")), ..Head::default() };
    let mut page = Page::of(&Work::new("own.md", head.in_this_build(), Vec::new(), 0, 0));
    page.enter(
        "node1",
        "echo 'server { location / { proxy_pass http://192.168.0.13:81; } }' > /tmp/cfg; \
         docker run -d --name proxy -v /tmp/cfg:/etc/nginx/conf.d/default.conf nginx",
    );
    page.wait(20);
    page
}

#[test]
fn a_survey_is_shared_at_rest_and_has_rules_only_where_clues_are_given() {
    for (clues, rules) in [("yes", 1), ("no", 0)] {
        let mut page = page_with_proxy(clues);
        let survey = page.frame.survey.clone();
        assert_eq!((survey.swarms.len(), survey.rules.len()), (1, rules));
        page.wait(3);
        assert!(support::Rc::ptr_eq(&survey, &page.frame.survey));
    }
}

#[test]
fn the_subjects_are_the_names_in_a_step_that_exist_by_now() {
    let mut page = page_with_proxy("yes");
    assert_eq!(page.frame.lesson.as_ref().unwrap().subjects, ["proxy"]);
    page.enter(
        "node1",
        "for n in web we db cache; do docker service create -d --name $n nginx; done &",
    );
    page.wait(20);
    assert_eq!(page.frame.lesson.as_ref().unwrap().subjects, ["cache", "web", "proxy"]);
}

#[test]
fn an_open_question_hides_only_the_way_of_a_failed_request() {
    const ASKS: &str = "## A\n\n```ask\nid n\nHow many?\n```\n\n\
        ```check\nstep a\nanswer n == 1\n```\n\n```solution\nanswer n = 1\n```";
    for (clues, shows_envelope) in [("yes", true), ("no", false)] {
        let header = format!("id: own\ntitle: Own\ncluster: 1 manager, 1 worker\nclues: {clues}");
        let head =
            Head { text: Some(format!("---\n{header}\n---\n\n{ASKS}\n")), ..Head::default() };
        let mut page = Page::of(&Work::new("own.md", head.in_this_build(), Vec::new(), 0, 0));
        page.enter("node1", "docker service create -p 80:80 --constraint node.role==worker nginx");
        page.wait(30);
        for (line, is_shown) in [("curl node1", shows_envelope), ("curl node1/lost", false)] {
            page.enter("node1", line);
            page.wait(1);
            let story = &page.frame.requests[0];
            let mut packets = (0..story.steps.len()).filter_map(|step| story.packet(step));
            assert_eq!(packets.any(|packet| packet.envelope.is_some()), is_shown, "{clues} {line}");
        }
    }
}
