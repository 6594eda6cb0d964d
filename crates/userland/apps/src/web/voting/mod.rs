//! The voting app of Docker's samples. A vote goes from the page `vote` into Redis, the `worker`
//! carries it to PostgreSQL, and the page `result` counts what stands there.
//!
//! As in the real app, the servers are called `redis` and `db`, and a voter is a cookie.
//!
//! **Left out:** the result's page does not update itself, because a served page runs no script.

mod worker;

pub(super) use worker::Worker;

use super::front::{HTML, path_of, response};
use super::html::{document, escaped, is_wanted};
use super::page::{OWN_PAGE, PAGE_US, Page, answer, has_page};
use crate::data::{redis_request, reply_text, sql_request};
use crate::program::{Cx, Program};
use crate::{Input, Reaction, made_up};
use os::net::{HttpRequest, HttpResponse, NetAnswer, NetRequest};

const STYLE: &str = "\
    body{background:#f7f8f9;color:#254356;text-align:center}\
    main{max-width:22rem;margin:auto}\
    button{display:block;width:100%;margin:.6rem 0;padding:1rem;border:0;color:#fff;\
    font:700 1.2rem sans-serif;text-transform:uppercase;cursor:pointer}\
    .a{background:#0b6fae}.b{background:#00796f}\
    .bar{display:flex;height:3rem;margin:1rem 0}.shares{display:flex;justify-content:space-between}\
    .shares b{display:block;font-size:2.2rem}";

/// One of the app's two pages.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Site {
    part: Part,
    /// The line that a client gets which does not ask for HTML.
    plain: Page,
    waiting: Vec<Waiting>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    Vote,
    Result,
}

/// A request whose answer depends on a data server.
#[derive(Clone, Debug, PartialEq)]
struct Waiting {
    question: u64,
    number: u64,
    request: HttpRequest,
    voter: String,
}

fn queue(words: &[&str]) -> NetRequest {
    redis_request("redis", 6379, "", words)
}

fn database(sql: &str) -> NetRequest {
    sql_request(false, "db", 5432, ["postgres"; 3], sql)
}

/// The choice that a form has sent.
fn choice(request: &HttpRequest) -> Option<&'static str> {
    let form = String::from_utf8_lossy(&request.body);
    let sent = form.split('&').find_map(|field| field.strip_prefix("vote="))?;
    ["a", "b"].into_iter().find(|choice| request.method == "POST" && *choice == sent)
}

/// The voter that a request's cookie names, or a new one.
fn voter(cx: &Cx<'_>, request: &HttpRequest) -> String {
    let mut cookies = request.headers.get("Cookie").split(';').map(str::trim);
    let known = cookies.find_map(|cookie| cookie.strip_prefix("voter_id="));
    let known = known.filter(|id| !id.is_empty() && id.chars().all(|c| c.is_ascii_hexdigit()));
    let new = || {
        let drawn = made_up(&format!("{} {}", cx.place.hostname, cx.now.0));
        drawn.0.iter().take(8).map(|byte| format!("{byte:02x}")).collect()
    };
    known.map_or_else(new, str::to_owned)
}

impl Site {
    pub(super) fn new(part: &str) -> Option<Self> {
        let (part, title) = match part {
            "vote" => (Part::Vote, "Cats vs Dogs!"),
            "result" => (Part::Result, "Cats vs Dogs -- Result"),
            _ => return None,
        };
        let plain = Page::new("page", &format!("80||{title} {OWN_PAGE}"))?;
        Some(Self { part, plain, waiting: Vec::new() })
    }

    fn request(&mut self, cx: &mut Cx<'_>, number: u64, request: HttpRequest) {
        let is_home = has_page(&path_of(&request));
        let is_drawn = is_home && is_wanted(&request);
        let voter = voter(cx, &request);
        let question = match (self.part, choice(&request)) {
            (Part::Vote, Some(vote)) if is_home => {
                cx.err(format!("INFO in app: Received vote for {vote}\n"));
                let entry = format!(r#"{{"voter_id": "{voter}", "vote": "{vote}"}}"#);
                queue(&["RPUSH", "votes", &entry])
            }
            (Part::Result, _) if is_drawn => database("SELECT vote FROM votes"),
            (Part::Vote, _) if is_drawn => {
                let page = ballot(cx, &voter, None);
                return cx.reply(number, answer(&request, page, PAGE_US));
            }
            (Part::Vote | Part::Result, _) => {
                let outcome = self.plain.answer(cx, &request);
                return cx.reply(number, outcome);
            }
        };
        let question = cx.ask(question.caused_by(&request));
        self.waiting.push(Waiting { question, number, request, voter });
    }

    fn heard(&mut self, cx: &mut Cx<'_>, question: u64, heard: &NetAnswer) {
        let Some(at) = self.waiting.iter().position(|it| it.question == question) else { return };
        let Waiting { number, request, voter, .. } = self.waiting.remove(at);
        let page = match (self.part, reply_text(heard)) {
            (Part::Vote, Some(Ok(_))) if is_wanted(&request) => {
                ballot(cx, &voter, choice(&request))
            }
            (Part::Vote, Some(Ok(_))) => self.plain.response(cx, &request, true),
            (Part::Vote, refused) => {
                let why = refused.and_then(Result::err);
                let why = why.unwrap_or_else(|| "Error connecting to redis:6379.".to_owned());
                cx.err(format!("redis.exceptions.ConnectionError: {why}\n"));
                response(500, HTML, "<h1>Internal Server Error</h1>\n")
            }
            (Part::Result, Some(Ok(rows))) => result(&rows),
            (Part::Result, Some(Err(why))) => {
                cx.err(format!("Error performing query: error: {why}\n"));
                result("")
            }
            (Part::Result, None) => {
                cx.err("Waiting for db\n");
                result("")
            }
        };
        cx.reply(number, answer(&request, page, PAGE_US));
    }
}

fn ballot(cx: &Cx<'_>, voter: &str, chosen: Option<&str>) -> HttpResponse {
    let button = |value: &str, label: &str| {
        let tick = if chosen == Some(value) { " ✓" } else { "" };
        format!("<button class={value} name=vote value={value}>{label}{tick}</button>")
    };
    let body = format!(
        "<h1>Cats vs Dogs!</h1><form method=post action=/>{}{}</form>\
         <p>(Tip: you can change your vote)</p><p>Processed by container ID {}</p>",
        button("a", "Cats"),
        button("b", "Dogs"),
        escaped(&cx.place.hostname)
    );
    let mut page = document("Cats vs Dogs!", STYLE, &body);
    page.headers.set("Set-Cookie", &format!("voter_id={voter}; Path=/"));
    page
}

/// The page of the result, from one row a vote.
fn result(rows: &str) -> HttpResponse {
    let count = |choice| rows.lines().filter(|row| row.trim() == choice).count();
    let (cats, all) = (count("a"), count("a") + count("b"));
    let tenths = (cats * 1000 + all / 2).checked_div(all).unwrap_or(500);
    let [cats, dogs] = [tenths, 1000 - tenths].map(|n| format!("{}.{}%", n / 10, n % 10));
    let total = match all {
        0 => "No votes yet".to_owned(),
        1 => "1 vote".to_owned(),
        all => format!("{all} votes"),
    };
    let body = format!(
        "<h1>Cats vs Dogs -- Result</h1><div class=shares><p>Cats <b>{cats}</b></p>\
         <p>Dogs <b>{dogs}</b></p></div><div class=bar><div class=a style=width:{cats}></div>\
         <div class=b style=width:{dogs}></div></div><p>{total}</p>"
    );
    document("Cats vs Dogs -- Result", STYLE, &body)
}

impl Program for Site {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        if let Input::Request(number, _, request) = input {
            self.request(cx, number, request);
        } else if let Input::Net(question, heard) = input {
            self.heard(cx, question, &heard);
        }
    }

    fn ports(&self) -> Vec<u16> {
        self.plain.ports()
    }

    fn signal(&self, number: i32) -> Option<Reaction> {
        self.plain.signal(number)
    }
}
