//! nginx: the choice of server and location, files, and upstreams.

use super::Containers;

fn start(world: &mut Containers, host: &'static str, config: &str) -> usize {
    world.add(host, "nginx", "").write(host, "/etc/nginx/conf.d/default.conf", config);
    world.start(host, &["nginx", "-g", "daemon off;"])
}

/// The proxy `web` before the servers `a` and `b`, which tell their names and what they were asked.
fn proxy(config: &str) -> Containers {
    let mut world = Containers::default();
    for host in ["a", "b"] {
        start(&mut world, host, "server { return 200 '$hostname $request_uri '; }");
    }
    start(world.add("off", "", ""), "web", config);
    world
}

#[test]
fn locations_win_in_the_documented_order() {
    let config = r"server {
        location ~* \.(gif|jpg)$ { return 200 first-pattern; }
        location ~ ^/documents/.*\.jpg$ { return 200 second-pattern; }
        location / { return 200 root; }
        location = / { return 200 exact; }
        location /documents/ { return 200 prefix; }
        location ^~ /images/ { return 200 firm-prefix; }
    }";
    proxy(config).expect(
        "web",
        "curl -s web",
        &[
            ("/", "exact"),
            ("/?a.gif", "exact"),
            ("/index.html", "root"),
            ("/documents/a.html", "prefix"),
            ("/documents/a.jpg", "first-pattern"),
            ("/A.GIF", "first-pattern"),
            ("/images/a.gif", "firm-prefix"),
        ],
    );
}

#[test]
fn an_exact_name_wins_over_the_longest_wildcard() {
    let config = "server { server_name www.*; return 200 ending; }
        server { server_name *.test; return 200 short; }
        server { server_name *.shop.test; return 200 long; }
        server { server_name www.shop.test; return 200 exact; }
        server { listen 80 default_server; return 200 default; }";
    proxy(config).expect(
        "web",
        "curl -s web -H Host:",
        &[
            ("www.shop.test", "exact"),
            ("api.shop.test", "long"),
            ("www.test", "short"),
            ("www.invalid", "ending"),
            ("other", "default"),
        ],
    );
}

#[test]
fn files_are_found_by_root_alias_and_try_files() {
    let mut world = proxy(
        "server { root /site; location /old/ { alias /site/docs/; }
            location /app/ { try_files $uri /docs/a.txt; } }",
    );
    world.write("web", "/site/docs/a.txt", "text");
    world.expect(
        "web",
        "curl -so /dev/null -w '%{http_code}' web",
        &[
            ("/docs/a.txt", "200"),
            ("/docs/b.txt", "404"),
            ("/docs", "301"),
            ("/docs/", "403"),
            ("/old/a.txt", "200"),
            ("/app/any/route", "200"),
            ("/docs/a.txt -d x", "405"),
        ],
    );
}

#[test]
fn a_path_in_proxy_pass_replaces_the_prefix() {
    let config = "server { location /kept/ { proxy_pass http://a; }
        location /cut/ { proxy_pass http://b/v1/; } location /off { proxy_pass http://off; } }";
    proxy(config).expect(
        "web",
        "curl -s web",
        &[
            ("/kept/x?q=1", "a /kept/x?q=1 "),
            ("/cut/x?q=1", "b /v1/x?q=1 "),
            ("/off", "<html>\r\n<head><title>502 Bad Gateway…"),
        ],
    );
}

#[test]
fn upstreams_take_turns() {
    for (servers, expected) in [
        ("server a; server b;", "abab"),
        ("server off; server b;", "bbbb"),
        ("server a down; server b;", "bbbb"),
        ("server a backup; server b;", "bbbb"),
        ("server off; server a backup;", "aaaa"),
        ("server a weight=3; server b;", "aaba"),
    ] {
        let config = format!(
            "upstream u {{ {servers} }} server {{ location / {{ proxy_pass http://u; }} }}"
        );
        let turns = proxy(&config).run("web", "for i in 1 2 3 4; do curl -s web; done");
        assert_eq!(turns.replace(" / ", ""), expected, "{servers}");
    }
}

#[test]
fn a_wrong_configuration_ends_the_start() {
    for (config, expected) in [
        ("server { location / { proxy_pass http://api; } }", "host not found in upstream \"api\""),
        ("server { lisen 80; }", "unknown directive \"lisen\""),
        ("location / { }", "\"location\" directive is not allowed here"),
        ("server { listen 80 }", "unexpected \"}\""),
    ] {
        let mut world = Containers::default();
        let server = start(&mut world, "web", config);
        let expected = format!("nginx: [emerg] {expected} in /etc/nginx/conf.d/default.conf:1\n");
        let server = &world.processes[server];
        assert_eq!((&server.output, server.status), (&expected, Some(1)));
    }
}
