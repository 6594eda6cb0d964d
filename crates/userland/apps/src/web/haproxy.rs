//! HAProxy for HTTP: `bind`, `server`, `server-template`, `default_backend`, and `use_backend` by
//! host or path.
//!
//! **Left out:** health checks (a request goes on to the next server instead), algorithms other
//! than round robin, the page of statistics, and protocols other than HTTP.

use super::front::{
    HTML, Route, Rules, Turns, Upstream, in_turn, opens_ipv6, port_of, response, upstream,
};
use crate::Input;
use crate::program::Cx;
use api::Complaint;
use os::net::{HttpRequest, HttpResponse};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Bytes of a configuration.
const MOST_BYTES: usize = 256 << 10;

const SECTIONS: [&str; 6] = ["global", "defaults", "frontend", "backend", "listen", "resolvers"];

const UNAVAILABLE: &str = "<html><body><h1>503 Service Unavailable</h1>\nNo server is available \
                           to handle this request.\n</body></html>\n";

/// The lines of a section as words, its heading first.
type Section = Vec<Vec<String>>;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Haproxy {
    version: String,
    sections: Vec<Section>,
    turns: Turns,
}

/// The words behind a keyword, for each line of a section that begins with it.
fn lines<'a>(section: &'a Section, keyword: &'a str) -> impl Iterator<Item = &'a [String]> {
    section
        .iter()
        .filter_map(move |line| line.split_first().filter(|it| it.0 == keyword))
        .map(|it| it.1)
}

fn bound(section: &Section) -> Vec<u16> {
    lines(section, "bind").filter_map(|words| port_of(words.first()?)).collect()
}

/// `path_beg /api`, `hdr(host) -i example.com`
fn holds(test: &[String], request: &HttpRequest) -> bool {
    let Some((kind, values)) = test.split_first() else { return false };
    values.iter().any(|value| match kind.as_str() {
        "path" => request.path == *value,
        "path_beg" => request.path.starts_with(value),
        "path_end" => request.path.ends_with(value),
        _ => kind.contains("(host)") && request.headers.get("Host").starts_with(value),
    })
}

impl Haproxy {
    pub(super) const fn new(version: String) -> Self {
        Self { version, sections: Vec::new(), turns: Turns::new() }
    }

    fn load(&mut self, cx: &Cx<'_>) -> Result<(), Complaint> {
        let path = cx.args().iter().skip_while(|word| *word != "-f").nth(1);
        let path = path.ok_or("No configuration file specified")?;
        let text = cx.read(path).ok_or_else(|| {
            format!("Cannot open configuration file/directory {path} : No such file or directory")
        })?;
        if text.len() > MOST_BYTES {
            return api::lacking(api::note!("note.web.config"));
        }
        let mut sections: Vec<Section> = Vec::new();
        for (number, line) in (1..).zip(text.lines()) {
            let line = line.split('#').next().unwrap_or_default();
            let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
            let Some(first) = words.first() else { continue };
            if SECTIONS.contains(&first.as_str()) {
                sections.push(Vec::new());
            }
            let outside =
                || format!("parsing [{path}:{number}]: unknown keyword '{first}' out of section.");
            sections.last_mut().ok_or_else(outside)?.push(words);
        }
        if sections.iter().all(|section| bound(section).is_empty()) {
            return Err("No enabled listener found (check for 'bind' directives) ! Exiting.".into());
        }
        self.sections = sections;
        Ok(())
    }
}

impl Rules for Haproxy {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        let has = |option: &str| cx.args().iter().any(|word| word == option);
        let (starts, checks) = (matches!(input, Input::Start), has("-c"));
        if has("-v") {
            cx.out(format!("HAProxy version {}\n", self.version));
            cx.exit(0);
        } else if starts || matches!(input, Input::Signal(_)) {
            match self.load(cx) {
                Ok(()) if checks => cx.fail(0, "Configuration file is valid\n"),
                Ok(()) => cx.err("[NOTICE]   (1) : Loading success.\n"),
                Err(why) => {
                    cx.complain(why.behind("[ALERT]    (1) : config : "));
                    if starts {
                        cx.exit(1);
                    }
                }
            }
        }
    }

    fn takes_ipv6(&self, port: u16) -> bool {
        let mut binds = self.sections.iter().flat_map(|it| lines(it, "bind")).flatten();
        binds.any(|address| opens_ipv6(address, port))
    }

    fn ports(&self) -> Vec<u16> {
        self.sections.iter().flat_map(bound).collect()
    }

    fn route(&mut self, _: &mut Cx<'_>, port: u16, request: &HttpRequest) -> Route {
        let none = Section::new();
        let front = self.sections.iter().find(|it| bound(it).contains(&port)).unwrap_or(&none);
        let acls = lines(front, "acl").filter_map(<[String]>::split_first);
        let met: BTreeSet<_> =
            acls.filter(|(_, test)| holds(test, request)).map(|it| it.0).collect();
        let applies = |rule: &&[String]| match rule {
            [_, _, brace, test @ ..] if brace == "{" => holds(test, request),
            [_, _, name, ..] => met.contains(name),
            _ => true,
        };
        let rule = lines(front, "use_backend").find(applies);
        let name = rule.or_else(|| lines(front, "default_backend").next()).and_then(<[_]>::first);
        let is_named = |it: &&Section| lines(it, "backend").any(|words| words.first() == name);
        let back = self.sections.iter().find(is_named).unwrap_or(front);
        let named = lines(back, "server").filter_map(|words| words.get(1));
        let made = lines(back, "server-template").filter_map(|words| words.get(2));
        let servers = named.chain(made).map(|address| upstream(address)).collect();
        let name = name.map_or("", String::as_str);
        Route::Pass(
            in_turn(servers, &mut self.turns, name),
            request.clone(),
            os::net::Headers::default(),
        )
    }

    fn failed(&self, _: &mut Cx<'_>, _: u16, _: &Upstream) -> HttpResponse {
        response(503, HTML, UNAVAILABLE)
    }

    fn patience_us(&self) -> u64 {
        5_000_000
    }
}
