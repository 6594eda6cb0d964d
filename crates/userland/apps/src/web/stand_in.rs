//! The servers in the images of the recordings (`tests/docker/recorded`). Those images hold only
//! busybox: their nginx and redis are scripts that print a few lines and ignore their arguments.
//! No image of a learner's lab holds these programs.

use super::front::{HTML, file, log_line, path_of, response};
use super::page::{NOT_FOUND, OWN_PAGE, PAGE_US, Page, answer, fill, has_page};
use crate::program::{Cx, Program, ends_in_order, first_word};
use crate::{Input, Reaction};
use os::net::{HttpOutcome, HttpRequest};

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum StandIn {
    Nginx {
        version: String,
    },
    Redis {
        version: String,
    },
    /// A server with one page, which also answers `/slow/N`.
    Page(Page),
}

impl StandIn {
    pub(super) fn new(mark: &str) -> Option<Self> {
        match first_word(mark) {
            ("nginx", version) => Some(Self::Nginx { version: version.to_owned() }),
            ("redis", version) => Some(Self::Redis { version: version.to_owned() }),
            (name, about) => Page::new(name, about).map(Self::Page),
        }
    }
}

/// The page `/slow/N` takes N seconds, which keeps a connection open during a fault.
fn slow_us(path: &str) -> Option<u64> {
    Some(path.strip_prefix("/slow/")?.parse::<u64>().ok()?.saturating_mul(1_000_000))
}

fn nginx_answer(cx: &mut Cx<'_>, version: &str, request: &HttpRequest) -> HttpOutcome {
    let path = path_of(request);
    let mut sent = if has_page(&path) || slow_us(&path).is_some() {
        let page = fill(&format!("nginx/{version} {OWN_PAGE}\n"), cx, request);
        file(cx.files, "/usr/share/nginx/html/index.html").unwrap_or(response(200, HTML, &page))
    } else {
        file(cx.files, &format!("/www{path}")).unwrap_or(response(404, HTML, NOT_FOUND))
    };
    sent.server = format!("nginx/{version}");
    cx.out(format!("{} \"-\" \"-\" \"-\"\n", log_line(cx, request, &sent)));
    answer(request, sent, slow_us(&path).unwrap_or(PAGE_US))
}

impl Program for StandIn {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        if let Input::Request(number, _, request) = &input {
            let outcome = match self {
                Self::Nginx { version } => nginx_answer(cx, version, request),
                Self::Redis { .. } => HttpOutcome::EmptyReply,
                Self::Page(page) => match slow_us(&path_of(request)) {
                    Some(us) => answer(request, page.response(cx, request, true), us),
                    None => page.answer(cx, request),
                },
            };
            cx.reply(*number, outcome);
        } else if input == Input::Start {
            match self {
                Self::Nginx { version } => {
                    cx.out(format!(
                        "nginx/{version}\nConfiguration complete; ready for start up\n"
                    ));
                }
                Self::Redis { version } => cx.out(format!(
                    "1:C * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n\
                     1:C * Redis version={version}, bits=64, just started\n\
                     1:M * Ready to accept connections tcp\n"
                )),
                Self::Page(page) => page.resume(cx, input),
            }
        }
    }

    fn ports(&self) -> Vec<u16> {
        match self {
            Self::Nginx { .. } => vec![80],
            Self::Redis { .. } => vec![6379],
            Self::Page(page) => page.ports(),
        }
    }

    fn signal(&self, number: i32) -> Option<Reaction> {
        match self {
            // Unlike Flask, the recorded script ignores Ctrl+C (`i_ctrlc.jsonl` t=34.7).
            Self::Page(page) if page.flask => None,
            Self::Page(page) => page.signal(number),
            Self::Nginx { .. } | Self::Redis { .. } => ends_in_order(number),
        }
    }

    fn command_lines(&self, argv: &[String]) -> Vec<String> {
        let Self::Nginx { .. } = self else { return vec![argv.join(" ")] };
        let arguments = argv.get(1..).unwrap_or_default().join(" ");
        vec![format!("/bin/sh /usr/sbin/nginx {arguments}"), "httpd -f -p 80 -h /www".to_owned()]
    }
}
