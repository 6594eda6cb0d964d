//! Pages for a browser. A client that does not ask for HTML, such as `curl`, gets one line from
//! the same servers, because lessons check that line.

use super::front::{HTML, response};
use os::net::{HttpRequest, HttpResponse};

/// Whether the client asks for HTML, as browsers do.
pub(super) fn is_wanted(request: &HttpRequest) -> bool {
    request.headers.get("Accept").contains("text/html")
}

pub(super) fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

/// A whole page. The title and the body are HTML already.
pub(super) fn document(title: &str, style: &str, body: &str) -> HttpResponse {
    let page = format!(
        "<!doctype html><html lang=en><title>{title}</title>\
         <style>body{{font:1rem/1.4 sans-serif;margin:1rem}}{style}</style><main>{body}</main>\n"
    );
    response(200, HTML, &page)
}
