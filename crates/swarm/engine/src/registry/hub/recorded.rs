//! The images of the course. Recorded images have their recorded digests and layers
//! (`tests/docker/recorded/g_local.jsonl`, `i_slow.jsonl`, `f_service_*.jsonl`); the others get
//! digests made from their names.
//!
//! The recordings ran small images under these names, and their replay has its own. The sizes here
//! are those of `images.txt`; an app that has no row there is as large as its language's image.

use super::day::{Everyday, Software, everyday};
use super::files::{add_user, base};
use super::make::blank;
use crate::registry::{ImageConfig, ImageData, Layer, made_up};
use api::{Digest, Protocol, Release};
use apps::install;
use apps::profile::{Origin, furnish_everyday};
use apps::program::{put, write};
use os::FileTree;

pub(super) const PATH: &str = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
pub(super) const DAY: u64 = 86_400;

const ALPINE_SIZE: u64 = 8_013_256;
const BUSYBOX_SIZE: u64 = 4_013_256;
const NETSHOOT_SIZE: u64 = 550_000_000;
const NGINX_SIZE: u64 = 187_000_000;
const NGINX_ALPINE_SIZE: u64 = 48_000_000;
const REDIS_SIZE: u64 = 117_000_000;
const REDIS_ALPINE_SIZE: u64 = 41_000_000;
const PYTHON_SLIM_SIZE: u64 = 130_000_000;
const NODE_SLIM_SIZE: u64 = 220_000_000;

/// All these images share their first layer, because the time of a pull in a kept work rests on it.
const BASE_SIZE: u64 = ALPINE_SIZE;

/// The digest written as hex (a prefix is filled up from itself), or one made from `text`.
fn digest(hex: &str, text: &str) -> Digest {
    Digest::parse(hex).unwrap_or_else(|| {
        let mut made = made_up(text);
        for (slot, at) in made.0.iter_mut().zip((0..hex.len()).step_by(2)) {
            if let Some(byte) = hex.get(at..at + 2).and_then(|h| u8::from_str_radix(h, 16).ok()) {
                *slot = byte;
            }
        }
        made
    })
}

fn base_layer() -> Layer {
    Layer {
        blob: digest("b9851150b955", "base blob"),
        diff: digest("fa3ba3bbf43c54108b82aebaa04e64cb702549fba35a119cbd640691f8b3af41", "base"),
        chain: digest("fa3ba3bbf43c54108b82aebaa04e64cb702549fba35a119cbd640691f8b3af41", "base"),
        size: BASE_SIZE,
        created_by: "/bin/sh -c #(nop) ADD file in / ".to_owned(),
    }
}

pub(super) fn layer(blob: &str, diff: &str, chain: &str, size: u64, text: &str) -> Layer {
    Layer {
        blob: digest(blob, &format!("{text} blob")),
        diff: digest(diff, &format!("{text} diff")),
        chain: digest(chain, &format!("{text} chain")),
        size,
        created_by: "/bin/sh -c #(nop) ADD file in / ".to_owned(),
    }
}

fn words(list: &[&str]) -> Vec<String> {
    list.iter().map(|word| (*word).to_owned()).collect()
}

type Named = (Vec<&'static str>, ImageData);

pub(in crate::registry) fn recorded() -> Vec<Named> {
    // the images share the folders that they leave as they are
    let (debian, small) = (&base("debian", "12.2"), &base("alpine", "3.18.4"));
    let mut all = vec![flask_1(debian), flask(debian, "2", 2), flask_bad(debian)];
    all.extend(nginx_all(debian, small));
    all.extend([
        redis("7.2.3", REDIS_SIZE, debian),
        alpine(small),
        busybox(),
        netshoot(small),
        visualizer(debian),
    ]);
    all.extend(voting(debian));
    all.push(hello());
    all
}

/// The images that have taken over tags of the recorded ones on the day of a release, each with its
/// repository and tags. They have as many layers as the recorded ones, so a pull takes as long.
pub(in crate::registry) fn moved_on(
    release: Release,
) -> impl Iterator<Item = (&'static str, &'static [&'static str], ImageData)> {
    everyday(release).iter().map(|&Everyday { software, version, on, tags }| {
        let system = &base(on.0, on.1);
        let (nginx_size, redis_size) = match on {
            ("alpine", _) => (NGINX_ALPINE_SIZE, REDIS_ALPINE_SIZE),
            _ => (NGINX_SIZE, REDIS_SIZE),
        };
        let (path, mut image) = match software {
            Software::Alpine => ("library/alpine", alpine(system).1),
            Software::Nginx => {
                let top = layer("", "", "", nginx_size - BASE_SIZE, "");
                ("library/nginx", nginx(version, "", "", 0, top, system))
            }
            Software::Redis => ("library/redis", redis(version, redis_size, system).1),
        };
        let name = [path, version, on.0].join(" ");
        if let Some(top) = image.layers.get_mut(1) {
            *top = layer("", "", "", top.size, &name);
        }
        let ImageData { id, manifest, .. } = blank(&name, 0);
        (path, tags, ImageData { id, manifest, created_before_s: 21 * DAY, ..image })
    })
}

/// A tree with some software, and the user who runs it.
fn with(software: &str, version: &str, user: &str, system: &FileTree) -> FileTree {
    let mut tree = system.clone();
    install(software, version, &mut tree);
    add_user(&mut tree, user);
    furnish_everyday(software, version, &mut tree);
    tree
}

fn origin(repository: &str, version: &str) -> Option<Origin> {
    Some(Origin { repository: repository.into(), version: version.into(), is_stand_in: false })
}

/// A tree with tools of the shell that not every image has.
fn with_tools(tools: &[&str], system: &FileTree) -> FileTree {
    let mut tree = system.clone();
    for tool in tools {
        put(&mut tree, &format!("/usr/bin/{tool}"), &format!("tool {tool}"));
    }
    tree
}

/// Writes the program of `hello-world`.
pub(super) fn put_hello(tree: &mut FileTree) {
    put(tree, "/hello", &format!("says 0 {}", include_str!("hello.txt")));
}

/// The same image as the table makes of that name.
fn hello() -> Named {
    let mut image = blank("library/hello-world:linux", 0);
    image.config = ImageConfig { env: words(&[PATH]), cmd: words(&["/hello"]), ..image.config };
    put_hello(&mut image.files);
    (vec!["library/hello-world:latest"], image)
}

fn flask_config() -> ImageConfig {
    ImageConfig {
        env: words(&[PATH, "PYTHON_VERSION=3.11.4"]),
        cmd: words(&["python", "app.py"]),
        working_dir: "/app".to_owned(),
        ports: vec![(5000, Protocol::Tcp)],
        ..ImageConfig::default()
    }
}

fn flask_1(debian: &FileTree) -> Named {
    let image = ImageData {
        id: digest("7756d8e51087abc6a4282efd82b6d0d4563deafd4129b1f6064c5e969180b457", ""),
        manifest: digest("1d867b553ce5b680652a2f0973e3cb66e799ce134980219d471f9cb8bad0b982", ""),
        created_before_s: 1100 * DAY,
        layers: vec![
            base_layer(),
            layer(
                "2ca6aa051888",
                "",
                "2e284b262a5e2d34491d383b57ea69ed07bf7d77a2538bb352b87756d1768dd6",
                PYTHON_SLIM_SIZE - BASE_SIZE,
                "python",
            ),
            layer(
                "1cd38598febf",
                "",
                "b9b88559fa03153ada1b8725c1c508bf2e1212c9e80bc904f5dd37c43c7974cf",
                195,
                "flask 1",
            ),
        ],
        config: flask_config(),
        files: flask_files(debian, "web flask Hello, v1", "Hello, v1"),
        ..ImageData::default()
    };
    (vec!["sposigor/app-flask-teste:1"], image)
}

/// Version 2 is also what `latest` names.
fn flask(debian: &FileTree, tag: &str, version: u8) -> Named {
    let (_, mut image) = flask_1(debian);
    image.id = made_up(&format!("flask {tag} id"));
    image.manifest =
        digest("5bfd6bbb39dc127dc65449d4327c02d7f2ac006b8db2759001f20bf13f61e173", tag);
    image.created_before_s = 1010 * DAY;
    image.layers.pop();
    image.layers.push(layer("", "", "", 195, &format!("flask {tag}")));
    let greeting = format!("Hello, v{version}");
    image.files = flask_files(debian, &format!("web flask {greeting}"), &greeting);
    (vec!["sposigor/app-flask-teste:2", "sposigor/app-flask-teste:latest"], image)
}

fn flask_bad(debian: &FileTree) -> Named {
    let (_, mut image) = flask_1(debian);
    image.id = made_up("flask bad id");
    image.manifest = digest("cc24f158c38ec4b85fe3a217d28829951642d3b694e551ffc415835539857c27", "");
    image.created_before_s = 1000 * DAY;
    image.layers.pop();
    image.layers.push(layer("", "", "", 201, "flask bad"));
    image.files = flask_files(debian, "says 1 Error: could not start the application\n", "");
    (vec!["sposigor/app-flask-teste:bad"], image)
}

fn nginx(
    version: &str,
    id: &str,
    manifest: &str,
    built_s: u64,
    top: Layer,
    system: &FileTree,
) -> ImageData {
    ImageData {
        id: digest(id, &format!("nginx {version}")),
        manifest: digest(manifest, &format!("nginx {version} manifest")),
        created_before_s: built_s,
        layers: vec![base_layer(), top],
        config: ImageConfig {
            env: vec![PATH.to_owned(), format!("NGINX_VERSION={version}")],
            entrypoint: words(&["/docker-entrypoint.sh"]),
            cmd: words(&["nginx", "-g", "daemon off;"]),
            ports: vec![(80, Protocol::Tcp)],
            labels: [(
                "maintainer".to_owned(),
                "NGINX Docker Maintainers <docker-maint@nginx.com>".to_owned(),
            )]
            .into(),
            stop_signal: "SIGQUIT".to_owned(),
            ..ImageConfig::default()
        },
        origin: origin("nginx", version),
        files: with("nginx", version, "nginx:101", &with_tools(&["curl", "envsubst"], system)),
        ..ImageData::default()
    }
}

/// 2023-10-24T22:44:45Z, the recorded build time, before the lab's first second.
const NGINX_BUILT_S: u64 = 800 * DAY - 31_485;

fn nginx_all(debian: &FileTree, small: &FileTree) -> Vec<Named> {
    let now = nginx(
        "1.25.3",
        "bbf34e1d1448ff3486ea195c927fc371e34cfc7671d612a52b36ef7210b9bf75",
        "0c355c0af9cd13bf71efebff42024cc5729b89cc3372a202cd3d5fcdda5f3456",
        NGINX_BUILT_S,
        layer(
            "8d1c546e3ebe",
            "97f4f6f505ba2f8170a949457ab0cbc676e51697101ebeb99450d0568177f4e7",
            "adc294cce08c48e1d5078bd2cc61940176359e132c7b1a5486dcb44a218a8196",
            NGINX_SIZE - BASE_SIZE,
            "nginx 1.25.3",
        ),
        debian,
    );
    let old = nginx(
        "1.24.0",
        "c1402c53d73767cfbeb80a52d4edb583b7558e66f9724c214e243cbc1ac305ef",
        "f1a972baf79f9085e4f9a3e80d81bb7863b0932337e54905fcc9646939a6aa1f",
        NGINX_BUILT_S + 190 * DAY,
        layer(
            "",
            "",
            "bd00bc398fdcdc0a0befe9b2fa6e9f4031beec4ab93f7233a6811b71a2e6b9ae",
            NGINX_SIZE - BASE_SIZE,
            "nginx 1.24.0",
        ),
        debian,
    );
    let top = layer("", "", "", NGINX_ALPINE_SIZE - BASE_SIZE, "nginx alpine");
    let alpine = nginx("1.25.3", "", "", NGINX_BUILT_S, top, small);
    let alpine = ImageData {
        id: made_up("nginx alpine id"),
        manifest: made_up("nginx alpine manifest"),
        ..alpine
    };
    vec![
        (vec!["library/nginx:latest", "library/nginx:1.25", "library/nginx:1.25.3"], now),
        (vec!["library/nginx:1.24", "library/nginx:1.24.0"], old),
        (vec!["library/nginx:alpine"], alpine),
    ]
}

fn redis(version: &str, size: u64, debian: &FileTree) -> Named {
    let image = ImageData {
        id: digest("cfc96fb0693158244527099da982b7c77c31cff9b2bfeab3f3159c395d828c8a", ""),
        manifest: digest("fd87da1e409c4b78b148f74fa7021c09c34d145ce1214c4f574f71ef9b19ff3c", ""),
        created_before_s: 793 * DAY - 31_380,
        layers: vec![
            base_layer(),
            layer(
                "cc1dbb4cde68",
                "",
                "bffdd0ec335d7f5ec4d194c044bbf078ccb9f0a214104a291faed3b1e7c32ae8",
                size - BASE_SIZE,
                "redis",
            ),
        ],
        config: ImageConfig {
            env: words(&[PATH, &format!("REDIS_VERSION={version}")]),
            entrypoint: words(&["docker-entrypoint.sh"]),
            cmd: words(&["redis-server"]),
            ports: vec![(6379, Protocol::Tcp)],
            working_dir: "/data".to_owned(),
            volumes: vec!["/data".to_owned()],
            ..ImageConfig::default()
        },
        origin: origin("redis", version),
        files: with("redis", version, "redis:999", debian),
        ..ImageData::default()
    };
    (vec!["library/redis:7", "library/redis:latest"], image)
}

fn small(id: &str, manifest: &str, cmd: &str, built_s: u64) -> ImageData {
    ImageData {
        id: digest(id, ""),
        manifest: digest(manifest, ""),
        created_before_s: built_s,
        layers: vec![base_layer()],
        config: ImageConfig { env: words(&[PATH]), cmd: words(&[cmd]), ..ImageConfig::default() },
        ..ImageData::default()
    }
}

fn alpine(files: &FileTree) -> Named {
    let mut image = small(
        "87ce9f00e9d976cb2e9b550e457405c0c1c0c0e0063e17210a4da60f54854e5f",
        "f5c1ae93b386602d3ef75319f7d2f68b32e801893ddbc20eb0609588e759f638",
        "/bin/sh",
        763 * DAY - 33_739,
    );
    image.files = files.clone();
    (vec!["library/alpine:latest"], image)
}

fn busybox() -> Named {
    let mut image = small(
        "756ce12f7f2e5a4b0652c8589accc26a94c01464df215ef156348f8c3968e1b1",
        "0796cb522c2497d280a9912eb564fcff607ecff6d1891ff35ff303e2d3fc8942",
        "sh",
        1100 * DAY,
    );
    image.files = base("busybox", "");
    image.layers = vec![Layer { size: BUSYBOX_SIZE, ..base_layer() }];
    (vec!["library/busybox:latest"], image)
}

/// The best known programs in the Dockerfile of nicolaka/netshoot that the lab cannot run.
const UNMODELLED_OF_NETSHOOT: [&str; 10] =
    ["drill", "iperf", "iperf3", "iptables", "ipvsadm", "mtr", "nmap", "socat", "tcpdump", "zsh"];

fn netshoot(alpine: &FileTree) -> Named {
    let mut image = small("", "", "sh", 400 * DAY);
    image.id = made_up("netshoot id");
    image.manifest = made_up("netshoot manifest");
    image.files =
        with_tools(&["curl", "dig", "getent", "git", "host", "jq", "openssl", "ss"], alpine);
    put(&mut image.files, "/bin/bash", "tool bash");
    image.layers = vec![Layer { size: NETSHOOT_SIZE, ..base_layer() }];
    put(&mut image.files, "/usr/bin/telnet", "tool telnet");
    for program in UNMODELLED_OF_NETSHOOT {
        put(&mut image.files, &format!("/usr/bin/{program}"), "packages missing");
    }
    (vec!["nicolaka/netshoot:latest"], image)
}

fn visualizer(debian: &FileTree) -> Named {
    let mut files = debian.clone();
    put(&mut files, "/sbin/tini", "entry");
    put(&mut files, "/usr/local/bin/npm", "web visualizer");
    let image = ImageData {
        id: digest("c9e011710611832c00c1379ed6ea2dacbd1af8c21c73f6bd3def4fefe2bad440", ""),
        manifest: digest("6ff7a100ffc0dfe8d1135d70852f4516bfdb62e3e350fef847bda27d976f7b9b", ""),
        created_before_s: 1800 * DAY,
        layers: vec![
            base_layer(),
            layer(
                "",
                "",
                "c9402179fe6b1415a1daaf327e70d11f1e21a6d4e46b1ef5d87a98c892ad9150",
                NODE_SLIM_SIZE - BASE_SIZE,
                "visualizer",
            ),
        ],
        config: ImageConfig {
            env: words(&[PATH, "NODE_VERSION=16.6.1"]),
            entrypoint: words(&["/sbin/tini", "--"]),
            cmd: words(&["npm", "start"]),
            ports: vec![(8080, Protocol::Tcp)],
            working_dir: "/app".to_owned(),
            ..ImageConfig::default()
        },
        files,
        ..ImageData::default()
    };
    (vec!["dockersamples/visualizer:latest", "dockersamples/visualizer:stable"], image)
}

/// The voting app of Docker's samples: pages, a worker, a data base.
fn voting(debian: &FileTree) -> Vec<Named> {
    let server = |names: &[&'static str], program: &str, port: u16, part: &str| {
        let text = names.first().copied().unwrap_or_default();
        let mut image = small("", "", program, 2000 * DAY);
        image.id = made_up(&format!("{text} id"));
        image.manifest = made_up(&format!("{text} manifest"));
        let size = if program == "node" { NODE_SLIM_SIZE } else { PYTHON_SLIM_SIZE };
        image.layers.push(layer("", "", "", size - BASE_SIZE, text));
        image.config.ports = vec![(port, Protocol::Tcp)];
        image.files = with_tools(&["curl"], debian);
        let mark = format!("web voting {part}");
        put(&mut image.files, &format!("/usr/local/bin/{program}"), &mark);
        (names.to_vec(), image)
    };
    let (names, mut worker) =
        server(&["dockersamples/examplevotingapp_worker:latest"], "worker", 1, "worker");
    worker.config.ports.clear();
    vec![
        server(
            &[
                "dockersamples/examplevotingapp_vote:latest",
                "dockersamples/examplevotingapp_vote:before",
                "dockersamples/examplevotingapp_vote:after",
            ],
            "gunicorn",
            80,
            "vote",
        ),
        server(
            &[
                "dockersamples/examplevotingapp_result:latest",
                "dockersamples/examplevotingapp_result:before",
                "dockersamples/examplevotingapp_result:after",
            ],
            "node",
            80,
            "result",
        ),
        (names, worker),
    ]
}

fn flask_files(debian: &FileTree, mark: &str, greeting: &str) -> FileTree {
    let mut files = debian.clone();
    put(&mut files, "/usr/local/bin/python", mark);
    write(&mut files, "/app/app.py", &flask_source(greeting));
    files
}

fn flask_source(banner: &str) -> String {
    format!(
        "import socket\nfrom flask import Flask, request\n\napp = Flask(__name__)\n\n\n\
         @app.route(\"/\")\ndef page():\n    return f\"{banner} host={{socket.gethostname()}} \
         from={{request.remote_addr}}\\n\"\n\n\napp.run(host=\"0.0.0.0\", port=5000)\n"
    )
}
