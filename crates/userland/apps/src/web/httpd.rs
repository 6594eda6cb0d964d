//! Apache's httpd: the files of one folder.
//!
//! **Left out:** its configuration but for `DocumentRoot`, and lists of folders.

use super::front::{HTML, Route, Rules, file, log_line, path_of, response};
use crate::Input;
use crate::program::Cx;
use os::connection::KeepAlive;
use os::net::{HttpRequest, HttpResponse};

pub(super) const PAGES: &str = "/usr/local/apache2/htdocs";
pub(super) const WELCOME: &str = "<html><body><h1>It works!</h1></body></html>\n";

/// Of the official image, of Debian, of Red Hat and of Alpine.
const CONFIGURATIONS: [&str; 4] = [
    "/usr/local/apache2/conf/httpd.conf",
    "/etc/apache2/sites-enabled/000-default.conf",
    "/etc/httpd/conf/httpd.conf",
    "/etc/apache2/httpd.conf",
];

const NOT_FOUND: &str = "<!DOCTYPE HTML PUBLIC \"-//IETF//DTD HTML 2.0//EN\">\n<html><head>\n\
    <title>404 Not Found</title>\n</head><body>\n<h1>Not Found</h1>\n\
    <p>The requested URL was not found on this server.</p>\n</body></html>\n";

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Httpd {
    pub(super) version: String,
}

/// The folder of the pages.
fn root(cx: &Cx<'_>) -> String {
    let texts: Vec<String> = CONFIGURATIONS.iter().filter_map(|path| cx.read(path)).collect();
    let mut lines = texts.iter().flat_map(|text| text.lines());
    let named = lines.find_map(|line| line.trim().strip_prefix("DocumentRoot "));
    named.map_or(PAGES, |folder| folder.trim_matches([' ', '"'])).to_owned()
}

impl Rules for Httpd {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        let name = format!("Apache/{} (Unix)", self.version);
        match (input, cx.args().first().map(String::as_str)) {
            (Input::Start, Some("-v" | "-V")) => {
                cx.out(format!("Server version: {name}\n"));
                cx.exit(0);
            }
            (Input::Start, Some("-t")) => cx.fail(0, "Syntax OK\n"),
            (Input::Start, _) => {
                let date = os::date::Civil::at(cx.now).format("%a %b %d %H:%M:%S.000000 %Y");
                cx.err(format!(
                    "[{date}] [mpm_event:notice] [pid 1:tid 1] AH00489: {name} configured -- \
                     resuming normal operations\n[{date}] [core:notice] [pid 1:tid 1] AH00094: \
                     Command line: 'httpd -D FOREGROUND'\n"
                ));
            }
            _ => {}
        }
    }

    fn keep_alive(&self, _: &Cx<'_>, _: u16, _: &HttpRequest) -> KeepAlive {
        KeepAlive::Seconds(5)
    }

    fn ports(&self) -> Vec<u16> {
        vec![80]
    }

    fn route(&mut self, cx: &mut Cx<'_>, _: u16, request: &HttpRequest) -> Route {
        let path = root(cx) + &path_of(request);
        let found = file(cx.files, &path).or_else(|| file(cx.files, &format!("{path}/index.html")));
        Route::Answer(found.unwrap_or_else(|| response(404, HTML, NOT_FOUND)))
    }

    fn sent(&self, cx: &mut Cx<'_>, _: u16, request: &HttpRequest, sent: &mut HttpResponse) {
        sent.server = format!("Apache/{} (Unix)", self.version);
        cx.out(log_line(cx, request, sent) + "\n");
    }
}
