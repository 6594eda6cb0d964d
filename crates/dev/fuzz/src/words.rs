//! Command lines out of the client's own declarations and the shell's vocabulary: right ones,
//! right ones with something wrong, and nonsense.

use docker::Coverage;
use scenarios::seeded::Draws;
use std::collections::BTreeMap;

/// Draws lines.
#[derive(Clone, Debug)]
pub struct Writer {
    pub(super) draws: Draws,
    commands: Vec<Vec<Coverage>>,
    tools: Vec<&'static str>,
}

/// What may stand where a flag or an argument wants a value, by a part of its name.
const VALUES: &[(&str, &[&str])] = &[
    ("format", &["{{.ID}}", "{{json .}}", "json", "table {{.Name}}\t{{.ID}}", "{{.Nope}}", "{{"]),
    ("filter", &["name=web", "label=a=b", "status=running", "id=x", "dangling=true", "type=x"]),
    ("service=replicas", &["web=2", "web=0", "web=5", "db=1", "st_w=3"]),
    ("replicas", &["0", "1", "2", "3", "18446744073709551615"]),
    (
        "publish",
        &[
            "80",
            "8080:80",
            "8081:80/udp",
            "published=82,target=80",
            "8000-8999:8000-8999",
            "1-65535:1-65535",
        ],
    ),
    ("availability", &["active", "pause", "drain"]),
    ("role", &["worker", "manager"]),
    ("mode", &["replicated", "global", "replicated-job", "global-job", "vip", "dnsrr"]),
    ("order", &["start-first", "stop-first"]),
    ("action", &["pause", "continue", "rollback"]),
    ("condition", &["none", "on-failure", "any"]),
    ("restart", &["no", "always", "unless-stopped", "on-failure:3"]),
    ("constraint", &["node.role==worker", "node.hostname!=node1", "node.labels.a==b"]),
    ("placement-pref", &["spread=node.labels.a"]),
    ("driver", &["bridge", "overlay", "local", "json-file"]),
    ("mount", &["type=volume,source=vol,target=/v", "type=tmpfs,target=/t", "src=/etc,dst=/e"]),
    ("volume", &["vol:/v", "/root:/r:ro", "/v"]),
    ("addr", &["eth0", "192.168.0.13", "192.168.0.13:2377"]),
    ("ip", &["172.18.0.9", "10.0.0.5"]),
    ("subnet", &["10.9.0.0/24"]),
    ("gateway", &["10.9.0.1"]),
    ("dns", &["8.8.8.8"]),
    ("host", &["a:1.2.3.4"]),
    ("since", &["1m", "10", "2020-01-01T00:00:00"]),
    ("until", &["1m", "1s", "2020-01-01"]),
    ("signal", &["TERM", "9", "SIGKILL"]),
    ("container", &["c1", "c2", "c3", "web.1"]),
    ("image", &["nginx", "alpine", "nginx:1.25", "busybox:latest", "nope/nope:9"]),
    ("network", &["net1", "bridge", "host", "none", "name=net1,alias=x"]),
    ("service", &["web", "web", "st_w", "db"]),
    ("stack", &["st"]),
    ("node", &["node1", "node2", "self"]),
    ("secret", &["sec", "source=sec,target=x"]),
    ("config", &["cfg", "source=cfg,target=/x"]),
    ("built", &["d"]),
    ("file", &["a.txt", "compose.yml", "-", "/etc/hosts"]),
    ("path", &["/etc/hosts", "c1:/etc/hosts", "."]),
    ("command", &["true", "ls", "echo hi", "cat"]),
    ("env", &["A=b", "HOME"]),
    ("label", &["a=b", "a"]),
    ("name", &["web", "x1", "c1"]),
    ("worker", &["worker", "manager"]),
    ("duration", &["1s", "0", "2h45m", "10ms"]),
    ("bytes", &["64m", "1g", "6000000"]),
    ("decimal", &["0.5", "2"]),
    ("float", &["0.1", "1"]),
    ("int", &["0", "1", "3", "10"]),
];

/// What nobody should type and somebody does.
const ODD: &[&str] = &[
    "",
    "''",
    "\"\"",
    "-",
    "--",
    "---",
    "=",
    "-=",
    "--=x",
    "-1",
    "0x7fffffffffffffff",
    "1e400",
    "99999999999999999999999999",
    "-9223372036854775808",
    "∞",
    "ação",
    "日本語",
    "\u{202e}x",
    "é",
    "🐳",
    "\\",
    "\\\\",
    "'",
    "\"",
    "`",
    "$(",
    "$",
    "${",
    "${x:-",
    "$((1/0))",
    "$((1<<99))",
    "*",
    "?",
    "[",
    "[a-",
    "{a,b}",
    "{1..9}",
    "~",
    "!",
    "!!",
    "!$",
    "#",
    "&",
    "&&",
    "|",
    "||",
    ";",
    ";;",
    "(",
    ")",
    "{",
    "}",
    "<",
    ">",
    ">>",
    "2>&1",
    "<<EOF",
    "<<<x",
    "{{",
    "}}",
    "{{.}}",
    "{{json",
    "%",
    "%s%n%d",
    "%-99999d",
    "/",
    "..",
    "../../..",
    "/dev/null",
    "a=b",
    "=b",
    ",",
    ",,=,",
    ":",
    "::",
    "80:80:80:80",
    "type=",
    "@sha256:",
    "a/b/c:d@e",
    "\t",
    "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa",
    "\\n",
    "s/a*/b/g",
    "(a*)*b",
    "{print $9999999999}",
    "1..1000000000",
    "--help",
    "-h",
    "-xyz",
];

/// Glue of the shell's grammar.
const GLUE: &[&str] = &[
    " ",
    " | ",
    " && ",
    " || ",
    "; ",
    " & ",
    " > f ",
    " >> f ",
    " < a.txt ",
    " 2>&1 | ",
    "\n",
    " | grep -v ",
    " | head -n 3 | ",
    " | xargs ",
    " | while read x; do echo $x; done; ",
    "; for i in 1 2 3; do ",
    "; done; ",
    "; if ",
    "; then ",
    "; fi; ",
    " $(",
    ") ",
    " `",
    "` ",
    " <<E\na\nE\n",
    " (",
    "){ ",
    "; } ",
];

impl Writer {
    /// A writer of its own for each seed.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        let mut by_command: BTreeMap<&str, Vec<Coverage>> = BTreeMap::new();
        for row in docker::commands() {
            by_command.entry(row.command).or_default().push(row);
        }
        let mut tools = terminal::sh::names();
        tools.extend(["ssh", "watch", "systemctl", "nano", "reboot", "kill", "sudo"]);
        Self { draws: Draws(seed), commands: by_command.into_values().collect(), tools }
    }

    fn below(&mut self, n: usize) -> usize {
        usize::try_from(self.draws.below(n as u64)).unwrap_or(0)
    }

    fn one_in(&mut self, n: u64) -> bool {
        self.draws.below(n) == 0
    }

    fn pick<'a>(&mut self, list: &[&'a str]) -> &'a str {
        let at = self.below(list.len());
        list.get(at).copied().unwrap_or("")
    }

    /// Any line.
    pub fn line(&mut self) -> String {
        match self.draws.below(10) {
            0..=2 => self.docker(),
            3..=6 => {
                let line = self.docker();
                self.spoil(&line)
            }
            7 => self.script(),
            8 => {
                let line = self.script();
                self.spoil(&line)
            }
            _ => (0..=self.below(6)).map(|_| format!("{} ", self.pick(ODD))).collect(),
        }
    }

    /// A docker command as its declaration has it.
    fn docker(&mut self) -> String {
        let at = self.below(self.commands.len());
        let flags = self.commands.get(at).map_or(0, Vec::len);
        let flags: Vec<usize> = (0..self.below(4)).map(|_| self.below(flags)).collect();
        self.command(at, &flags)
    }

    /// For each flag that came with this release, a few lines that have it.
    pub fn each_flag(&mut self, release: api::Release, times: usize) -> Vec<String> {
        let mut lines = Vec::new();
        for (at, rows) in self.commands.clone().iter().enumerate() {
            for (flag, _) in
                rows.iter().enumerate().filter(|(_, row)| row.releases.since == release)
            {
                lines.extend((0..times).map(|_| self.command(at, &[flag])));
            }
        }
        lines
    }

    fn command(&mut self, at: usize, flags: &[usize]) -> String {
        let Some(rows) = self.commands.get(at).cloned() else { return String::new() };
        let Some(first) = rows.first() else { return String::new() };
        let mut line = format!("docker {}", first.command);
        for row in flags.iter().filter_map(|k| rows.get(*k)).filter(|row| !row.flag.is_empty()) {
            let value = if row.value.is_empty() { String::new() } else { self.value(row) };
            let name = match row.short {
                Some(short) if self.one_in(2) => format!("-{short}"),
                _ => row.flag.clone(),
            };
            let between = if value.is_empty() || self.one_in(2) { " " } else { "=" };
            line += &format!(" {name}{between}{value}");
        }
        let usage = first.usage.split('\n').next().unwrap_or("");
        let usage = usage.replace("PATH | URL | -", "BUILT");
        for word in usage.split(' ').filter(|word| *word != "[OPTIONS]") {
            if word.is_empty() || (word.starts_with('[') && !self.one_in(3)) {
                continue;
            }
            let value = self.named(&word.to_lowercase());
            line += &format!(" {value}");
        }
        line
    }

    fn value(&mut self, row: &Coverage) -> String {
        let kind = match row.value {
            "uint" | "uint16" | "uint32" => "int",
            kind => kind,
        };
        self.named(&format!("{} {kind}", row.flag))
    }

    /// Something for a name, in quotes where a shell needs them.
    fn named(&mut self, name: &str) -> String {
        let found = VALUES.iter().find(|(part, _)| name.contains(part));
        let value = match found {
            Some((_, values)) if !self.one_in(30) => self.pick(values),
            _ => self.pick(&["x", "1", "a=b", "web"]),
        };
        let plain = |c: char| c.is_ascii_alphanumeric() || "=:/.,-_".contains(c);
        if value.chars().all(plain) { value.to_owned() } else { format!("'{value}'") }
    }

    /// Tools and docker commands in the shell's grammar.
    fn script(&mut self) -> String {
        let mut line = String::new();
        for _ in 0..=self.below(4) {
            if self.one_in(3) {
                line += &self.docker();
            } else {
                let tools = self.tools.clone();
                line += self.pick(&tools);
                for _ in 0..self.below(4) {
                    let word = match self.draws.below(4) {
                        0 => self.pick(ODD).to_owned(),
                        1 => format!(
                            "-{}",
                            self.pick(&["a", "n", "l", "r", "c", "f", "1", "d:", "e"])
                        ),
                        2 => self
                            .pick(&["a.txt", "/etc", "/etc/hosts", "3", "node2", "."])
                            .to_owned(),
                        _ => self.named("file"),
                    };
                    line += &format!(" {word}");
                }
            }
            line += self.pick(GLUE);
        }
        line
    }

    /// One to three things go wrong.
    fn spoil(&mut self, line: &str) -> String {
        let mut words: Vec<String> = line.split(' ').map(str::to_owned).collect();
        for _ in 0..=self.below(3) {
            let at = self.below(words.len());
            let other = self.below(words.len());
            match self.draws.below(7) {
                0 if words.len() > 1 => drop(words.remove(at)),
                1 => words.swap(at, other),
                2 => words.insert(at, self.pick(ODD).to_owned()),
                3 => {
                    let odd = self.pick(ODD);
                    if let Some(word) = words.get_mut(at) {
                        *word = odd.to_owned();
                    }
                }
                4 => {
                    let odd = self.pick(ODD);
                    let cut = self.below(12);
                    if let Some(word) = words.get_mut(at) {
                        let head: String = word.chars().take(cut).collect();
                        *word = head + odd;
                    }
                }
                5 => {
                    let again = words.get(other).cloned().unwrap_or_default();
                    words.insert(at, again);
                }
                _ => {
                    let odd = self.pick(ODD);
                    if let Some(word) = words.get_mut(at) {
                        word.push('=');
                        word.push_str(odd);
                    }
                }
            }
        }
        words.join(" ")
    }
}
