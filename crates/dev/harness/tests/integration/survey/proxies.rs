//! The rules of each kind of proxy, and its turns in a story.

use super::{behind_traefik, run, story, swarm};
use lesson::story::Story;
use terminal::Workbench;

fn rules(workbench: &Workbench) -> Vec<String> {
    let rules = workbench.lab().proxy_rules();
    rules.iter().map(|own| format!("{} {}", own.rule, own.targets.join(" "))).collect()
}

/// The rule and the backends of the only relay. `*` marks the chosen one, and `!` those down.
fn turns(story: &Story) -> String {
    let [relay] = story.relays() else { panic!("{story:#?}") };
    assert!(!format!("{story:?}").contains("no balancer"), "{story:#?}");
    let mut words = vec![relay.rule.clone()];
    for backend in &relay.backends {
        let chosen = if backend.is_chosen { "*" } else { "" };
        words.push(format!("{chosen}{}{}", if backend.is_down { "!" } else { "" }, backend.label));
    }
    words.join(" ")
}

#[test]
fn traefik_tells_the_alternative_that_took_the_request_and_its_tasks() {
    let mut workbench = behind_traefik();
    assert_eq!(rules(&workbench), ["loja.com/api loja_web"]);
    let mut served = Vec::new();
    for (line, rule) in
        [("curl node1", "node1 "), ("curl -H 'Host: loja.com' node1/api", "loja.com/api ")]
    {
        let story = story(&mut workbench, line);
        let task = &story.steps.iter().rev().find_map(|step| step.to.party()).unwrap().name;
        assert!(turns(&story).starts_with(rule) && turns(&story).contains(&format!("*{task}")));
        assert_eq!(
            story.summary,
            format!("proxy (node1) chose {task} (node2), which answered 200.")
        );
        served.push(task.clone());
    }
    assert_ne!(served[0], served[1]);
    assert_eq!(story(&mut workbench, "curl -H 'Host: other' node1").relays(), []);
    run(&mut workbench, "docker stop proxy");
    assert!(rules(&workbench).is_empty());
}

#[test]
fn haproxy_tells_who_was_down_when_the_request_passed() {
    let mut workbench = swarm(1, 3);
    run(
        &mut workbench,
        "docker service create -q --name web --mode global -p mode=host,published=81,target=80 \
         traefik/whoami; printf '%s\\n' defaults 'mode http' 'listen all' 'bind :80' \
         'acl api path_beg /api /v2' 'use_backend api if api' 'server b node2:81 check' \
         'server c node3:81 check' 'backend api' 'server a node1:81' > /tmp/cfg; \
         docker run -d -p 80:80 -v /tmp/cfg:/usr/local/etc/haproxy/haproxy.cfg haproxy; sleep 2",
    );
    assert_eq!(rules(&workbench), ["/api node1", ":80 node2 node3"]);
    assert!(story(&mut workbench, "curl node2:81").summary.contains("no balancer"));
    assert_eq!(turns(&story(&mut workbench, "curl node1/v2")), "/v2 *a");
    assert_eq!(turns(&story(&mut workbench, "curl node1; desligar node2; sleep 15")), ":80 *b c");
    let spared = story(&mut workbench, "curl node1");
    assert_eq!(turns(&spared), ":80 !b *c");
    assert!(spared.summary.contains("chose c,") && spared.summary.ends_with("b as DOWN."));
    assert_eq!(turns(&story(&mut workbench, "desligar node3; sleep 15; curl node1")), ":80 !b !c");
}

#[test]
fn nginx_tells_only_the_locations_that_pass_requests_on() {
    let mut workbench = swarm(1, 1);
    run(
        &mut workbench,
        "docker network create -d overlay --attachable front; \
         docker service create -q --name app --network name=front,alias=api traefik/whoami; \
         for n in s1 s2 s3; do docker run -d --name $n --network front traefik/whoami; done; \
         echo 'upstream all { server s1:81; server s2; server s3 down; } server { \
         resolver 127.0.0.11; location /api { proxy_pass http://api; } \
         location /late { set $to api; proxy_pass http://tasks.$to; } \
         location /own { return 200; } location / { try_files $uri @all; } \
         location @all { proxy_pass http://all; } }' > /tmp/cfg; \
         docker run -d --network front -p 80:80 -v /tmp/cfg:/etc/nginx/conf.d/default.conf nginx; \
         sleep 2",
    );
    assert_eq!(rules(&workbench), ["/api app", "/late app", ":80 s1 s2 s3"]);
    assert_eq!(turns(&story(&mut workbench, "curl node1/api")), "/api *app");
    assert_eq!(turns(&story(&mut workbench, "curl node1/late")), "/late *app.1");
    for failed_tries in [1, 0] {
        let story = story(&mut workbench, "curl node1/page");
        assert_eq!(turns(&story), ":80 s1 *s2 !s3");
        assert_eq!(story.relays()[0].failed_tries, failed_tries);
    }
    assert_eq!(story(&mut workbench, "curl node1/own").relays(), []);
}
