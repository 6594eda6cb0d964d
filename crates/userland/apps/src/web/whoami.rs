//! `traefik/whoami`: tells its host name, its addresses and the request.

use super::front::{Route, Rules, TEXT, path_of, response};
use crate::Input;
use crate::program::Cx;
use os::net::HttpRequest;

const USAGE: &str = "Usage of /whoami:\n  -name string\n    \tgive me a name\n  -port string\n    \
    \tgive me a port number (default \"80\")\n  -verbose\n    \tEnable verbose logging\n";

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Whoami {
    port: Option<u16>,
    name: String,
}

impl Whoami {
    /// Reads the options as Go's `flag` does: up to the first other word.
    fn configure(&mut self, cx: &Cx<'_>) -> Result<(), String> {
        cx.env("WHOAMI_NAME").clone_into(&mut self.name);
        let mut port = cx.env("WHOAMI_PORT_NUMBER");
        let mut words = cx.args().iter().map(String::as_str);
        while let Some(option) = words.next().filter(|word| word.starts_with('-')) {
            let mut parts = option.trim_start_matches('-').splitn(2, '=');
            let name = parts.next().unwrap_or_default();
            let missing = || format!("flag needs an argument: -{name}");
            let mut value = || parts.next().or_else(|| words.next()).ok_or_else(missing);
            match name {
                "verbose" => {}
                "name" => value()?.clone_into(&mut self.name),
                "port" => port = value()?,
                _ => return Err(format!("flag provided but not defined: -{name}")),
            }
        }
        self.port = port.parse().ok().or(Some(80));
        Ok(())
    }
}

impl Rules for Whoami {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        if !matches!(input, Input::Start) {
            return;
        }
        if let Err(why) = self.configure(cx) {
            return cx.fail(2, format!("{why}\n{USAGE}"));
        }
        let date = os::date::Civil::at(cx.now).format("%Y/%m/%d %H:%M:%S");
        cx.err(format!("{date} Starting up on port {}\n", self.port.unwrap_or_default()));
    }

    fn ports(&self) -> Vec<u16> {
        self.port.into_iter().collect()
    }

    fn route(&mut self, cx: &mut Cx<'_>, _: u16, request: &HttpRequest) -> Route {
        let HttpRequest { method, path, from, to, headers, .. } = request;
        if path_of(request) == "/health" {
            return Route::Answer(response(200, TEXT, ""));
        }
        let mut text =
            if self.name.is_empty() { String::new() } else { format!("Name: {}\n", self.name) };
        text += &format!(
            "Hostname: {}\nIP: 127.0.0.1\nIP: {to}\nRemoteAddr: {from}:{}\n\
             {method} {path} HTTP/1.1\r\n",
            cx.place.hostname,
            32_768 + cx.now.0 / 1_000 % 28_000,
        );
        for (name, value) in &headers.0 {
            text += &format!("{name}: {value}\r\n");
        }
        Route::Answer(response(200, TEXT, &(text + "\r\n")))
    }
}
