//! The files themselves, made from the schema's own table.
//!
//! A sound file draws from [`GOOD`] where the schema alone does not say enough: what names another
//! part of the file, or what docker checks after the schema.

use api::Release;
use compose::schema::{Also, FILE, Kind, Names, Schema, latest};
use scenarios::seeded::Draws;
use serde_json::{Map, Value};

/// What a file is made for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Sort {
    /// To be deployed.
    Sound,
    /// To have mistakes.
    Mutated,
    /// To take the loader's time, memory or stack.
    Hostile,
}

impl Sort {
    pub(super) const fn of(seed: u64) -> Self {
        match seed % 3 {
            0 => Self::Sound,
            1 => Self::Mutated,
            _ => Self::Hostile,
        }
    }
}

/// The release that reads the file of a seed; each reads files of all three sorts.
pub(super) const fn release(seed: u64) -> Release {
    if (seed / 3).is_multiple_of(2) { Release::V20_10 } else { Release::NEWEST }
}

/// The file of a seed.
#[must_use]
pub fn file(seed: u64) -> Vec<u8> {
    let sort = Sort::of(seed);
    let mut maker = Maker { draws: Draws(seed), version: 0, odd: false, port: 8000 };
    if sort == Sort::Hostile {
        return maker.hostile();
    }
    maker.version =
        u8::try_from(maker.draws.below(u64::from(latest(release(seed))) + 1)).unwrap_or(0);
    maker.odd = sort == Sort::Mutated && maker.one_in(2);
    let mut file = maker.mapping(&FILE, 0);
    if !maker.odd(20) {
        file.insert("version".to_owned(), format!("3.{}", maker.version).into());
    }
    let mut text = String::new();
    if maker.version >= 4 && maker.one_in(4) {
        text.push_str("x-common: &common\n  stop_signal: SIGTERM\n  labels: {a: b}\n");
        let services = file.get_mut("services").and_then(Value::as_object_mut);
        for service in services.into_iter().flat_map(Map::values_mut) {
            if let Value::Object(service) = service {
                service.insert("<<".to_owned(), "*common".into());
            }
        }
    }
    maker.write(&Value::Object(file), 0, &mut text);
    let mut bytes = text.into_bytes();
    if sort == Sort::Mutated {
        for _ in 0..maker.draws.below(4) + u64::from(!maker.odd) {
            maker.damage(&mut bytes);
        }
    }
    bytes
}

struct Maker {
    draws: Draws,
    version: u8,
    /// Whether some values are to be wrong.
    odd: bool,
    /// The port published last.
    port: u64,
}

/// Values for a key from a version on, as JSON; `""` stands for what the schema says, `PORT` for a
/// port that is free. Keys of the file itself begin with `/`.
static GOOD: &[(&str, u8, &[&str])] = &[
    (
        "/networks",
        0,
        &[
            r#"{"front":null,"back":{"driver":"overlay","internal":true}}"#,
            r#"{"front":{"labels":["a=b"]},"back":{"ipam":{"config":[{"subnet":"10.9.0.0/16"}]}}}"#,
            r#"{"front":{"driver_opts":{"encrypted":""}},"back":{}}"#,
        ],
    ),
    ("/volumes", 0, &[r#"{"data":null,"logs":{"driver":"local","labels":{"a":1}}}"#]),
    ("/secrets", 0, &[r#"{"key":{"file":"./vars.env"}}"#]),
    ("/configs", 0, &[r#"{"conf":{"file":"vars.env","labels":{"a":null}}}"#]),
    ("build", 0, &[r#"".""#, r#"{"context":"."}"#]),
    ("cap_add", 0, &[r#"["NET_ADMIN"]"#, r#"["ALL"]"#]),
    ("cap_drop", 0, &[r#"["SYS_TIME","CAP_CHOWN"]"#]),
    ("command", 0, &[r#""sleep 100""#, r#"["sh","-c","exit 1"]"#, r#""a \"b c\"""#]),
    ("configs", 0, &[r#"["conf"]"#, r#"[{"source":"conf","target":"/etc/conf","mode":288}]"#]),
    ("credential_spec", 0, &[r#"{"file":"a.json"}"#]),
    ("deploy", 0, &["", "", "", r#"{"mode":"global"}"#, "null"]),
    ("dns", 0, &[r#""1.1.1.1""#, r#"["1.1.1.1","9.9.9.9"]"#]),
    ("endpoint_mode", 0, &[r#""vip""#]),
    ("entrypoint", 0, &[r#""/bin/sh -c""#, r#"["sleep"]"#]),
    ("env_file", 0, &[r#""vars.env""#, r#"["./vars.env"]"#]),
    ("environment", 0, &[r#"["A=1","B","C=${TAG:-x}","D=$$x"]"#, r#"{"A":1,"B":null,"C":"d"}"#]),
    ("extra_hosts", 0, &[r#"["db:10.0.0.9"]"#, r#"{"db":"10.0.0.9"}"#]),
    (
        "healthcheck",
        0,
        &[
            r#"{"disable":true}"#,
            r#"{"test":["CMD","true"],"interval":"5s","retries":2}"#,
            r#"{"test":"exit 0","timeout":"1m30s"}"#,
        ],
    ),
    ("image", 0, &[r#""nginx""#, r#""redis:$TAG""#, r#""busybox""#, r#""nosuch:image""#]),
    ("logging", 0, &[r#"{"driver":"json-file","options":{"max-size":"1m"}}"#]),
    ("mode", 0, &[r#""replicated""#]),
    ("networks", 0, &[r#"["front","back"]"#, r#"{"front":{"aliases":["www"]},"default":null}"#]),
    (
        "placement",
        0,
        &[
            r#"{"constraints":["node.role == manager","node.labels.a != b"]}"#,
            r#"{"constraints":[]}"#,
        ],
    ),
    ("placement", 3, &[r#"{"preferences":[{"spread":"node.labels.zone"}]}"#]),
    (
        "ports",
        0,
        &[r#"["PORT:80"]"#, r#"["PORT:80/tcp","PORT:53/udp"]"#, r#"["127.0.0.1:PORT:5"]"#],
    ),
    ("ports", 2, &[r#"[{"target":80,"published":PORT,"mode":"host"},"443"]"#]),
    (
        "resources",
        0,
        &[r#"{"limits":{"cpus":"0.5","memory":"64M"},"reservations":{"memory":"32m"}}"#],
    ),
    ("resources", 9, &[r#"{"limits":{"pids":100}}"#]),
    ("secrets", 0, &[r#"["key"]"#, r#"[{"source":"key","target":"k","uid":"1","gid":"1"}]"#]),
    ("shm_size", 0, &[r#""64M""#]),
    ("sysctls", 0, &[r#"{"net.core.somaxconn":1024}"#]),
    ("ulimits", 0, &[r#"{"nofile":{"soft":10,"hard":20},"nproc":5}"#]),
    ("volumes", 0, &[r#"["data:/data","./a:/b:ro"]"#, r#"["/anon","~/x:/y"]"#]),
    (
        "volumes",
        2,
        &[r#"[{"type":"volume","source":"logs","target":"/l","volume":{"nocopy":true}}]"#],
    ),
    ("volumes", 6, &[r#"[{"type":"tmpfs","target":"/t","tmpfs":{"size":100000}}]"#]),
    // what chooses between a few words
    ("condition", 0, &[r#""any""#, r#""none""#, r#""on-failure""#]),
    ("restart", 0, &[r#""no""#, r#""always""#, r#""unless-stopped""#, r#""on-failure:3""#]),
    ("failure_action", 0, &[r#""pause""#, r#""continue""#]),
    ("max_failure_ratio", 0, &["0.25", "0", "1"]),
];

/// What may stand anywhere in a mutated file.
static ODD: &[&str] = &[
    "",
    "a",
    "${TAG}",
    "${NONE:?why}",
    "$",
    "yes",
    "no",
    "~",
    "0777",
    "1e3",
    "5s",
    "-1",
    "é",
    "a: b",
    "- x",
    "#",
    "&a",
    "*a",
    "{{.Node.ID}}",
    "\u{1f40b}",
    "a\nb",
    "<<",
    "0x1f",
    ".5",
    "1_000",
    "100000-200000:1",
    "global",
    "dnsrr",
    "bind",
];

impl Maker {
    const fn one_in(&mut self, chances: u64) -> bool {
        self.draws.below(chances) == 0
    }

    const fn odd(&mut self, chances: u64) -> bool {
        self.odd && self.one_in(chances)
    }

    fn index(&mut self, below: u64) -> usize {
        usize::try_from(self.draws.below(below)).unwrap_or(0)
    }

    fn pick<'a, T>(&mut self, list: &'a [T]) -> Option<&'a T> {
        let at = self.index(u64::try_from(list.len()).unwrap_or(0));
        list.get(at)
    }

    fn good(&mut self, key: &str) -> Option<Value> {
        let version = self.version;
        let rows = GOOD.iter().filter(|(name, since, _)| *name == key && *since <= version);
        let values: Vec<&str> = rows.flat_map(|(.., values)| values.iter().copied()).collect();
        let mut text = self.pick(&values)?.to_string();
        while text.contains("PORT") {
            self.port += 1;
            text = text.replacen("PORT", &self.port.to_string(), 1);
        }
        serde_json::from_str(&text).ok()
    }

    fn value(&mut self, schema: &Schema, depth: u64) -> Value {
        if let Some(schema) = self.pick(schema.one_of) {
            return self.value(schema, depth);
        }
        let any = [Kind::Text, Kind::Number, Kind::Boolean, Kind::Mapping, Kind::List, Kind::Null];
        let kinds = if self.odd(80) { &any } else { schema.kinds };
        match self.pick(kinds).unwrap_or(&Kind::Text) {
            Kind::Text if self.odd(60) => self.pick(ODD).copied().unwrap_or("").into(),
            Kind::Text => {
                let words: &[&str] = match schema.also {
                    Also::Duration => &["5s", "1m30s", "100ms"],
                    Also::Order | Also::Condition => schema.also.choices(),
                    Also::Port => &["80", "8080:80"],
                    Also::Nothing | Also::Positive => &["a", "b", "web", "x1", "front"],
                };
                self.pick(words).copied().unwrap_or("").into()
            }
            Kind::Number | Kind::Integer => match self.odd(20) {
                true => serde_json::json!([-1, u64::MAX, 0.25])[self.index(3)].clone(),
                false => self.draws.below(4).into(),
            },
            Kind::Boolean => self.one_in(2).into(),
            Kind::Null => Value::Null,
            Kind::List => {
                let mut list: Vec<Value> = Vec::new();
                for _ in 0..self.draws.below(4) {
                    let value = schema.items.map_or(Value::Null, |s| self.value(s, depth + 1));
                    if !list.contains(&value) || self.odd(2) {
                        list.push(value);
                    }
                }
                list.into()
            }
            Kind::Mapping => Value::Object(self.mapping(schema, depth)),
        }
    }

    fn mapping(&mut self, schema: &Schema, depth: u64) -> Map<String, Value> {
        let mut map = Map::new();
        // the sections of the file are all there, so that services may name what is in them
        let chances = [1, 5, 6, 4][usize::try_from(depth.min(3)).unwrap_or(0)];
        for (name, since, until, field) in schema.fields {
            let known = (*since..=*until).contains(&self.version) || self.odd(50);
            let wanted = schema.required.contains(name) || *name == "image";
            if known && (wanted || self.one_in(chances)) {
                let key = if depth == 0 { format!("/{name}") } else { (*name).to_owned() };
                let good = if self.odd(5) { None } else { self.good(&key) };
                let value = good.unwrap_or_else(|| self.value(field, depth + 1));
                map.insert((*name).to_owned(), value);
            }
        }
        if let Some((names, entry)) = schema.entries {
            for _ in 0..=self.draws.below(3) {
                let name = match names {
                    Names::Lower => "nofile",
                    Names::Any | Names::Word if self.odd(5) => "b.c",
                    Names::Any | Names::Word => ["db", "web", "a", "x-y", "z_1"][self.index(5)],
                };
                map.insert(name.to_owned(), self.value(entry, depth + 1));
            }
        }
        if self.odd(200) {
            let name = ["foo", "x-y", "extends", "<<", "5", ""][self.index(6)];
            map.insert(name.to_owned(), Value::Null);
        }
        map
    }

    /// Writes a value in block style or, now and then, as JSON, which is YAML too.
    fn write(&mut self, value: &Value, indent: usize, text: &mut String) {
        let pad = " ".repeat(indent);
        let merges = value.to_string().contains("\"<<\"");
        match value {
            Value::Object(map) if !map.is_empty() && (merges || !self.one_in(6)) => {
                for (name, value) in map {
                    text.push_str(&format!("\n{pad}{name}: "));
                    match value.as_str() {
                        Some(alias) if name == "<<" => text.push_str(alias),
                        _ => self.write(value, indent + 2, text),
                    }
                }
            }
            Value::Array(list) if !list.is_empty() && !self.one_in(6) => {
                for value in list {
                    text.push_str(&format!("\n{pad}- "));
                    self.write(value, indent + 2, text);
                }
            }
            Value::String(word) if self.odd(3) => text.push_str(word),
            // longer than any word for a truth
            Value::String(word)
                if word.len() > 5 && word.bytes().all(|c| c.is_ascii_lowercase()) =>
            {
                text.push_str(word);
            }
            Value::Null
            | Value::Bool(_)
            | Value::Number(_)
            | Value::String(_)
            | Value::Array(_)
            | Value::Object(_) => text.push_str(&value.to_string()),
        }
    }

    fn damage(&mut self, bytes: &mut Vec<u8>) {
        let length = u64::try_from(bytes.len()).unwrap_or(0).max(1);
        let at = self.index(length).min(bytes.len());
        let marks = b"[]{},:#&*!|>'\"%@`-?\t\n $~.\\0\r\x00\xff";
        match self.draws.below(5) {
            0 if self.one_in(4) => bytes.truncate(at),
            1 if at < bytes.len() => drop(bytes.remove(at)),
            2 => {
                let end = (at + self.index(60)).min(bytes.len());
                let piece = bytes.get(at..end).unwrap_or_default().to_vec();
                let to = self.index(length).min(bytes.len());
                bytes.splice(to..to, piece);
            }
            _ => {
                if let Some(mark) = self.pick(marks) {
                    bytes.insert(at, *mark);
                }
            }
        }
    }
}

/// A file with one service that has one more key.
fn with(key: &str) -> String {
    format!("version: \"3.9\"\nservices:\n  w:\n    image: nginx\n    {key}")
}

/// Files that try to grow, to loop or to be deeper than a stack.
impl Maker {
    fn hostile(&mut self) -> Vec<u8> {
        let many = self.index(5000) + 1;
        let some = self.index(60) + 2;
        let text = match self.draws.below(20) {
            0 => "[".repeat(many),
            1 => format!("a: {}1{}", "{b: ".repeat(many), "}".repeat(many)),
            2 => (0..many.min(250)).map(|n| format!("{}a:\n", " ".repeat(n))).collect(),
            3 => "- ".repeat(many),
            // each list holds the one before nine times
            4 => self.bomb(|last, anchor| format!("{anchor} [{}]", [last; 9].join(", "))),
            // each mapping is merged from the one before
            5 => self.bomb(|last, anchor| {
                format!("{anchor} {{<<: [{last}, {last}], a: {last}, b: {last}}}")
            }),
            6 => with(&format!("hostname: \"{}\"", "${a:-".repeat(many))),
            7 => format!("version: \"3.8\"\n? {}", "!a &b ".repeat(many)),
            // what holds or merges itself
            8 => with("labels: &a {<<: *a, b: *a}"),
            9 => format!("{}\n    <<: [*x, &x {{command: *x}}]", with("hostname: a")),
            10 => with(&format!("deploy: {{replicas: {}}}", "9".repeat(some))),
            11 => with(&format!("ulimits: {{nofile: -0x{}}}", "f".repeat(some))),
            12 => with(&format!(
                "healthcheck: {{interval: {}h, retries: 1e{many}}}",
                "9".repeat(some)
            )),
            13 => {
                let ports = (0..some).map(|n| format!("\"{}-65535:1-{}\"", n + 1, 65535 - n));
                with(&format!("ports: [{}]", ports.collect::<Vec<_>>().join(", ")))
            }
            14 => with(&format!("\tcommand:{}x", "\t".repeat(many))),
            15 => {
                let odd = ["\u{feff}", "\u{2028}", "\u{85}", "\u{202e}", "\u{0301}", "\u{10ffff}"];
                with(&format!("hostname: {}", odd[self.index(6)].repeat(many)))
            }
            16 => {
                let mut bytes = with("hostname: a").into_bytes();
                let odd: [&[u8]; 4] = [b"\xc3", b"\xed\xa0\x80", b"\xff\xfea\0", b"\xf8\x88\x80"];
                bytes.extend_from_slice(odd[self.index(4)]);
                return bytes;
            }
            17 => {
                let labels: String =
                    (0..many).map(|n| format!("\n      - l{n}=${{A:-{n}}}")).collect();
                with(&format!("labels:{labels}"))
            }
            18 => with(&format!("{}: x", "k".repeat(many))),
            _ => with(&format!("command: {}", "'\\\"".repeat(many))),
        };
        text.into_bytes()
    }

    /// Forty anchors, each made of an alias to the one before.
    fn bomb(&mut self, make: impl Fn(&str, &str) -> String) -> String {
        let first = "a0: &a0 {x: y}\n".to_owned();
        let count = 2 + self.draws.below(40);
        let lines =
            (1..count).map(|n| make(&format!("*a{}", n - 1), &format!("a{n}: &a{n}")) + "\n");
        std::iter::once(first).chain(lines).collect()
    }
}
