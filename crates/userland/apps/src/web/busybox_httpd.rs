//! BusyBox's `httpd`: the files of one folder, with the answers of a real 1.35.
//!
//! **Left out:** `httpd.conf`, CGI, passwords, another user, and the log of `-v`.

use super::front::{HTML, are_loopback, file, hung_up, path_of, port_of, refused, response};
use super::page::{PAGE_US, answer};
use crate::program::{Cx, Program};
use crate::{Input, Step};
use os::connection::KeepAlive;
use os::getopt::Args;
use os::net::{HttpRequest, HttpResponse, reason};
use os::{FileTree, absolute, options};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct BusyBoxHttpd {
    /// `[IP:]PORT`, once it listens.
    address: String,
    home: String,
}

impl BusyBoxHttpd {
    fn start(&mut self, cx: &mut Cx<'_>) {
        let options = options! { "-f", "-v", "-p": Value, "-h": Value, "-c": Value, "-u": Value };
        let args = Args::new(cx.args(), options);
        if let Some(option) = args.unknown() {
            cx.complain(api::not_modelled(format!("httpd {}", option.name)));
            return cx.exit(1);
        }
        let home = args.value("-h").unwrap_or(".");
        self.home = absolute(&cx.place.cwd, home);
        if !cx.files.is_dir(&self.home) {
            let why = cx.files.stat(&self.home).err().unwrap_or(os::Errno::NotDir);
            return cx.fail(1, format!("httpd: can't change directory to '{home}': {why}\n"));
        }
        let address = args.value("-p").unwrap_or("80");
        if port_of(address).is_none() {
            return cx.fail(1, format!("httpd: bad address '{address}'\n"));
        }
        address.clone_into(&mut self.address);
        for option in ["-c", "-u", "-v"].into_iter().filter(|option| args.has(option)) {
            cx.complain(api::without_effect(format!("httpd {option}")));
        }
        if cx.files.exists("/etc/httpd.conf")
            || cx.files.exists(&absolute(&self.home, "httpd.conf"))
        {
            cx.complain(api::without_effect("httpd.conf"));
        }
        if !args.has("-f") {
            cx.step(Step::Detach);
        }
    }

    fn respond(&self, files: &FileTree, request: &HttpRequest) -> HttpResponse {
        let url = path_of(request);
        let mut path = absolute(&self.home, url.trim_start_matches('/'));
        if url.starts_with("/cgi-bin/") && files.exists(&path) {
            return refused(501, api::not_modelled("CGI"));
        }
        if !matches!(request.method.as_str(), "GET" | "HEAD") {
            return error_page(501, "The requested method is not recognized");
        }
        if url.ends_with('/') {
            path = absolute(&path, "index.html");
        } else if files.is_dir(&path) {
            let mut moved = response(302, HTML, "");
            moved.headers.set("Location", &format!("{url}/"));
            return moved;
        }
        file(files, &path).unwrap_or_else(|| error_page(404, "The requested URL was not found"))
    }
}

fn error_page(status: u16, why: &str) -> HttpResponse {
    let title = format!("{status} {}", reason(status));
    let head = format!("<HTML><HEAD><TITLE>{title}</TITLE></HEAD>");
    response(status, HTML, &format!("{head}\n<BODY><H1>{title}</H1>\n{why}\n</BODY></HTML>\n"))
}

impl Program for BusyBoxHttpd {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        if input == Input::Start {
            return self.start(cx);
        }
        let Input::Request(number, _, request) = input else { return };
        if let Some(outcome) = hung_up(&request, None) {
            return cx.reply(number, outcome);
        }
        let mut response = self.respond(cx.files, &request);
        response.keep_alive = KeepAlive::Seconds(0);
        cx.reply(number, answer(&request, response, PAGE_US));
    }

    fn ports(&self) -> Vec<u16> {
        Vec::from_iter(port_of(&self.address))
    }

    fn is_loopback_only(&self, port: u16) -> bool {
        are_loopback(std::iter::once(self.address.as_str()), port)
    }

    fn takes_ipv6(&self, _port: u16) -> bool {
        !self.address.contains('.')
    }

    fn ignores_input(&self) -> bool {
        true
    }
}
