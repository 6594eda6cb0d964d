//! Configurations of nginx, HAProxy and Traefik, and the rules of Traefik's routers.

use super::{Dialect, Subject};

const CRUMBS: &[&str] = &[
    "{",
    "}",
    "(",
    ")",
    "[",
    "]",
    ";",
    ":",
    "=",
    "\"",
    "'",
    "`",
    "\\",
    "#",
    "$",
    "${",
    "!",
    "&&",
    "||",
    "*",
    "/",
    "..",
    "\n",
    "\n  ",
    " localhost ",
    "99999999999",
    "é",
];

pub(super) const SUBJECT: Subject = Subject {
    setup: &[
        "mkdir c; docker network create n; docker run -d --name who --network n \
                 traefik/whoami",
        "docker create --name nginx --network n -p 81:80 -v /root/c:/c nginx nginx \
                 -c /c/nginx.conf -g 'daemon off;'",
        "docker create --name haproxy --network n -p 82:80 -v /root/c:/c haproxy \
                 haproxy -f /c/haproxy.cfg",
        "docker create --name traefik --network n -p 83:80 -v /root/c:/c \
                 traefik:v3.6 --configfile=/c/traefik.yml",
        "docker create --name toml --network n -p 85:80 -v /root/c:/c \
                 traefik:v3.6 --configfile=/c/traefik.toml",
        "docker run -d --network n -p 84:80 -v \
                 /var/run/docker.sock:/var/run/docker.sock traefik:v3.6 --providers.docker \
                 --entrypoints.web.address=:80",
    ],
    dialects: &[
        Dialect {
            path: "/root/c/nginx.conf",
            line: "docker start nginx && sleep 1 && curl -fsm 3 localhost:81",
            sound: &[
                "events {}\nhttp { server { listen 80; location / { set $a \"x$host\"; \
                 add_header X $a always; return 200 \"${a}\\n\"; } } }",
                "events {}\nhttp { include /etc/nginx/mime.types; upstream u { server who:1; \
                 server who; } server { location ~* ^/(a|)$ { proxy_set_header Host $host; \
                 proxy_pass http://u; } } }",
                "events {}\nhttp { server { root /usr/share/nginx/html; location / { \
                 try_files $uri.x @b; } location @b { proxy_pass http://who; } location = /a \
                 { alias /etc/; deny all; } } }",
            ],
            crumbs: CRUMBS,
            hostile: &[
                ["events {}\nhttp { server { ", "location / { ", "", "}", " } }"],
                ["events {}\n", "include /c/*;\n", "", "", ""],
                ["events {}\nhttp { server { location ~ ", "(", "/", ")*", " { return 200; } } }"],
                [
                    "events {}\nhttp { server { location ~ ",
                    "(.*)*",
                    "x",
                    "",
                    " { return 200; } } }",
                ],
                ["events {}\nhttp { server { set $a ", "$host", "; return 200 ", "$a", "; } }"],
                ["events {}\nhttp { server { location / { try_files ", "a ", "/b;", "", " } } }"],
                [
                    "events {}\nhttp { upstream u { server localhost:1; ",
                    "server localhost; ",
                    "} server { location / { ",
                    "proxy_set_header A $http_a$http_a; ",
                    "proxy_pass http://u; } } }",
                ],
            ],
        },
        Dialect {
            path: "/root/c/haproxy.cfg",
            line: "docker start haproxy && sleep 1 && curl -fsm 3 localhost:82",
            sound: &[
                "defaults\n mode http\nfrontend f\n bind *:80\n acl a path_beg /a\n \
                 use_backend x if a\n use_backend b if { hdr(host) -i localhost }\n \
                 default_backend b\nbackend x\nbackend b\n server s who:80 check\n",
                "listen l\n bind :80\n option redispatch\n server a who:1\n \
                 server-template s 3 who:80\n",
            ],
            crumbs: CRUMBS,
            hostile: &[
                ["listen l\n bind :80\n", " server a localhost:80\n", "", "", ""],
                ["listen l\n bind :80\n", " server a localhost:1\n", "", "", ""],
                ["frontend f\n bind :80\n", " acl a path /a\n", "", " use_backend b if a\n", ""],
                ["frontend f\n bind :80\n use_backend b if ", "{ ", "path /", " }", "\n"],
            ],
        },
        Dialect {
            path: "/root/c/traefik.yml",
            line: "docker start traefik && sleep 1 && curl -sm 3 localhost:83",
            sound: &["entryPoints:\n  web:\n    address: \":80\" # a\nlog:\n  level: INFO\n"],
            crumbs: CRUMBS,
            hostile: &[
                ["", "[", "a", "]", "\n"],
                ["a: ", "{a: ", "1", "}", "\n"],
                ["entryPoints", "\n a:\n  address: :80", "", "", ""],
            ],
        },
        Dialect {
            path: "/root/c/traefik.toml",
            line: "docker start toml && sleep 1 && curl -sm 3 localhost:85",
            sound: &["[entryPoints.web]\n  address = \":80\"\n[ping]\n"],
            crumbs: CRUMBS,
            hostile: &[
                ["", "[", "a", "]", "\n"],
                ["[", "a", "]\n", "b = 1\n", ""],
                ["a = ", "{a = ", "1", "}", "\n"],
                ["[", "a.", "a]\n", "", ""],
            ],
        },
        Dialect {
            path: "/root/rule",
            line: "docker run -d --network n -l \"traefik.http.routers.r.rule=$(cat rule)\" \
                 traefik/whoami && sleep 2 && curl -fsm 3 localhost:84/a",
            sound: &[
                "Host(`localhost`) && (PathPrefix(`/a`) || !Method(`POST`))",
                "HostRegexp(`^l.+t$`) || Path(`/b`)",
            ],
            crumbs: CRUMBS,
            hostile: &[
                ["", "!(", "Path(`/a`)", ")", ""],
                ["", "(", "Path(`/a`)", ")", ""],
                ["", "Path(`/b`) || ", "Path(`/a`)", "", ""],
                ["HostRegexp(`", "(", "a", ")*", "`)"],
            ],
        },
    ],
};
