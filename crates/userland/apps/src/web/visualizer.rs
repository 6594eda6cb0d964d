//! Docker's visualizer, which draws the nodes of a swarm with their tasks. It asks the daemon of
//! its machine, so it needs that daemon's socket and a manager.

use super::front::path_of;
use super::html::{document, escaped, is_wanted};
use super::page::{PAGE_US, Page, answer, has_page};
use crate::program::{Cx, Program};
use crate::{Input, Reaction, Step};
use api::{ApiError, Filters, Node, NodeState, Request, Response, Task, TaskState};
use os::net::{HttpRequest, HttpResponse};
use support::Rc;

const SOCKET: &str = "/var/run/docker.sock";

const STYLE: &str = "\
    body{background:#254356;color:#fff}main{display:flex;flex-wrap:wrap;gap:.8rem}\
    h1{width:100%;margin:0;font-size:1.1rem}\
    section{flex:0 1 9.5rem;min-height:9rem;padding:.5rem;border:2px solid #7a93a3}\
    h2{margin:0;font-size:1rem}p{margin:.3rem 0;font-size:.8rem;overflow-wrap:anywhere}\
    .task{padding:.3rem;border:2px solid #4fd6c2}.up{color:#5be08f}.down{color:#ff9b91}";

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Visualizer {
    /// The line that a client gets which does not ask for HTML.
    plain: Page,
    waiting: Vec<Waiting>,
}

/// A request that waits for the daemon: for the nodes first, and then for the tasks.
#[derive(Clone, Debug, PartialEq)]
struct Waiting {
    question: u64,
    number: u64,
    request: HttpRequest,
    nodes: Vec<Rc<Node>>,
}

impl Visualizer {
    /// `line` is the plain answer of an image that has one of its own.
    pub(super) fn new(line: &str) -> Option<Self> {
        Some(Self { plain: Page::new("visualizer", line)?, waiting: Vec::new() })
    }

    fn ask(&mut self, cx: &mut Cx<'_>, request: Request, waiting: Waiting) {
        let question = cx.number();
        cx.step(Step::Docker(question, None, Box::new(request)));
        self.waiting.push(Waiting { question, ..waiting });
    }

    fn request(&mut self, cx: &mut Cx<'_>, number: u64, request: HttpRequest) {
        if !is_wanted(&request) || !has_page(&path_of(&request)) {
            let outcome = self.plain.answer(cx, &request);
            return cx.reply(number, outcome);
        }
        if !cx.files.exists(SOCKET) {
            let page = failure(cx, &format!("connect ENOENT {SOCKET}"));
            return cx.reply(number, answer(&request, page, PAGE_US));
        }
        let waiting = Waiting { question: 0, number, request, nodes: Vec::new() };
        self.ask(cx, Request::NodeList { filters: Filters::new() }, waiting);
    }

    fn heard(&mut self, cx: &mut Cx<'_>, question: u64, heard: Result<Response, ApiError>) {
        let Some(at) = self.waiting.iter().position(|it| it.question == question) else { return };
        let waiting = self.waiting.remove(at);
        let page = match heard {
            Ok(Response::Nodes(nodes)) => {
                let tasks = Request::TaskList { filters: Filters::new() };
                return self.ask(cx, tasks, Waiting { nodes, ..waiting });
            }
            Ok(Response::Tasks(tasks)) => drawn(waiting.nodes, &tasks),
            Ok(_) => failure(cx, "unexpected answer"),
            Err(error) => failure(cx, &error.message),
        };
        cx.reply(waiting.number, answer(&waiting.request, page, PAGE_US));
    }
}

fn failure(cx: &mut Cx<'_>, why: &str) -> HttpResponse {
    cx.err(format!("problem with request: {why}\n"));
    document("Visualizer", STYLE, &format!("<h1>Visualizer</h1><p>{}</p>", escaped(why)))
}

fn drawn(mut nodes: Vec<Rc<Node>>, tasks: &[Rc<Task>]) -> HttpResponse {
    let name = |node: &Node| node.description.as_ref().map(|it| it.hostname.clone());
    nodes.sort_by_key(|node| name(node));
    let mut body = String::from("<h1>Visualizer</h1>");
    for node in &nodes {
        let light = if node.status.state == NodeState::Ready { "up" } else { "down" };
        let (name, role) = (escaped(&name(node).unwrap_or_default()), node.role.as_str());
        body += &format!("<section><h2><span class={light}>●</span> {name}</h2><p>{role}</p>");
        let here = |task: &&Rc<Task>| {
            task.node_id == Some(node.id) && task.desired_state == TaskState::Running
        };
        for task in tasks.iter().filter(here) {
            let image = task.spec.container.image.split('@').next().unwrap_or_default();
            body += &format!(
                "<p class=task><b>{}</b><br>image: {}<br>state: {}</p>",
                escaped(&task.service_annotations.name),
                escaped(image),
                task.status.state.as_str()
            );
        }
        body += "</section>";
    }
    document("Visualizer", STYLE, &body)
}

impl Program for Visualizer {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        if let Input::Request(number, _, request) = input {
            self.request(cx, number, request);
        } else if let Input::Docker(question, heard) = input {
            self.heard(cx, question, *heard);
        } else {
            self.plain.resume(cx, input);
        }
    }

    fn ports(&self) -> Vec<u16> {
        self.plain.ports()
    }

    fn signal(&self, number: i32) -> Option<Reaction> {
        self.plain.signal(number)
    }
}
