//! The options of `curl` and `wget`.

use super::{FOLLOWS, Fetch};
use crate::tool::net::percent_encoded;
use crate::tool::{Ctx, misc};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use os::getopt::{Args, Opt};
use os::options;

/// The options that no code below names change nothing in the lab.
const CURL: &[Opt] = options! {
    "-s" "--silent", "-S" "--show-error", "-f" "--fail" "--fail-with-body", "-i" "--include",
    "-I" "--head", "-v" "--verbose", "-L" "--location", "-k" "--insecure", "-o" "--output": Value,
    "-O" "--remote-name", "-w" "--write-out": Value, "-X" "--request": Value,
    "-H" "--header": Value, "-d" "--data-binary" "--data-ascii" "--data": Value,
    "--data-raw": Value, "--data-urlencode": Value, "--json": Value, "-G" "--get", "--url": Value,
    "-m" "--connect-timeout" "--max-time": Value, "-A" "--user-agent": Value,
    "-e" "--referer": Value, "-b" "--cookie": Value, "-u" "--user": Value,
    "-D" "--dump-header": Value, "-V" "--version", "--no-progress-meter", "--cacert": Value,
    "--retry-connrefused", "--retry-all-errors", "--compressed", "-4" "--ipv4",
    "-#" "--progress-bar", "-N" "--no-buffer", "-g" "--globoff", "--http1.1", "--tlsv1.2",
    "--basic", "--retry": Value, "--retry-delay": Value, "--retry-max-time": Value,
    "--max-redirs": Value, "--proto": Value, "--noproxy": Value, "--resolve": Value,
    "-6" "--ipv6",
};
/// Options of the real curl that the lab lacks.
const CURL_LACKS: &[Opt] = options! {
    "-F" "--form", "-T" "--upload-file", "-x" "--proxy", "-c" "--cookie-jar", "--unix-socket",
    "--connect-to",
};
/// The keys are those of curl for the same thing.
const WGET: &[Opt] = options! {
    "-q" "--quiet", "-O" "--output-document": Value as "output", "-P" "--directory-prefix": Value,
    "-T" "--timeout": Value as "max-time", "-t" "--tries": Value, "-H" "--header": Value,
    "-d" "--post-data": Value as "data-raw", "-U" "-A" "--user-agent": Value,
    "-k" "--no-check-certificate", "-s" "--spider", "-S" "--server-response",
};
/// curl trusts these anyway.
const SYSTEM_AUTHORITIES: &str = "/etc/ssl/certs/ca-certificates.crt";
const TRY: &str = "curl: try 'curl --help' or 'curl --manual' for more information";

impl Fetch {
    /// The exit status, if there is nothing to fetch.
    pub(super) fn curl_words(&mut self, ctx: &mut Ctx<'_>) -> Option<i32> {
        let args = Args::new(&ctx.args(), CURL);
        if let Some(option) = args.unknown().map(|it| &it.name) {
            let is_real = Args::new(std::slice::from_ref(option), CURL_LACKS).unknown().is_none();
            match is_real {
                true => ctx.complain(api::not_modelled(option).behind("curl: ")),
                false => ctx.complain(format!("curl: option {option}: is unknown\n{TRY}")),
            }
            return Some(2);
        }
        if ctx.stdout_tty && ctx.words.iter().any(|word| word == "--retry") {
            ctx.complain(api::without_effect("curl --retry"));
        }
        if let Some(file) = args.values("-b").find(|value| !value.contains('=')) {
            ctx.complain(api::without_effect(format!("curl -b {file}")));
        }
        let has = |name| args.has(name);
        if has("-6") {
            ctx.complain(super::no_ipv6("curl -6"));
            return Some(2);
        } else if has("-V") {
            ctx.print("curl 7.88.1 (x86_64-pc-linux-gnu) libcurl/7.88.1\n");
            return Some(0);
        }
        (self.silent, self.show_errors) =
            (has("-s") || has("--no-progress-meter"), has("-S") || has("--no-progress-meter"));
        (self.fail, self.headers, self.head) = (has("-f"), has("-i"), has("-I"));
        (self.verbose, self.own_name, self.trusts) = (has("-v"), has("-O"), has("-k"));
        self.follows = if has("-L") { FOLLOWS } else { 0 };
        self.old_http = has("--http1.1");
        self.urls = args.rest.clone().into();
        args.given.iter().for_each(|it| self.take(it.key(), it.text().to_owned()));
        if let Some(query) = self.body.take_if(|_| has("-G")) {
            for url in &mut self.urls {
                url.extend([
                    if url.contains('?') { "&" } else { "?" },
                    &String::from_utf8_lossy(&query),
                ]);
            }
        }
        if self.urls.is_empty() {
            ctx.complain(TRY);
            return Some(2);
        }
        None
    }

    pub(super) fn wget_words(&mut self, ctx: &mut Ctx<'_>) -> Option<i32> {
        let args = Args::new(&ctx.args(), WGET);
        // A zero is easily typed for the `O`.
        if let Some(digit) = "01235789".chars().find(|digit| args.has_letter(*digit)) {
            ctx.complain(format!("wget: invalid option -- '{digit}'"));
            return Some(1);
        }
        (self.silent, self.trusts, self.follows) = (args.has("-q"), args.has("-k"), FOLLOWS);
        self.output = args.has("-s").then(|| "/dev/null".to_owned());
        args.given.iter().for_each(|it| self.take(it.key(), it.text().to_owned()));
        self.own_name = self.output.is_none();
        self.urls = args.rest.into();
        if self.urls.is_empty() {
            ctx.complain("wget: missing URL\nUsage: wget [OPTION]... [URL]...");
            return Some(1);
        }
        None
    }

    /// An option, by its key, with its value.
    pub(super) fn take(&mut self, key: &str, value: String) {
        match key {
            "output" => self.output = Some(value),
            "directory-prefix" => self.folder = value + "/",
            "write-out" => self.write_out = value,
            "request" => self.method = value,
            "url" => self.urls.push_back(value),
            "max-time" => self.max_us = misc::duration_us(&value),
            "resolve" => {
                if let [host, port, address] = value.split(':').collect::<Vec<_>>()[..] {
                    let port = port.parse().unwrap_or_default();
                    self.resolved.push((host.to_owned(), port, address.to_owned()));
                }
            }
            "cacert" if value != SYSTEM_AUTHORITIES => self.authorities_file = Some(value),
            "dump-header" => self.dumps = matches!(value.as_str(), "-" | "/dev/stdout"),
            "header" => self.sent.push(value),
            "user-agent" => self.sent.push(format!("User-Agent: {value}")),
            "referer" => self.sent.push(format!("Referer: {value}")),
            "cookie" if value.contains('=') => self.sent.push(format!("Cookie: {value}")),
            "user" => self.sent.push(format!("Authorization: Basic {}", STANDARD.encode(value))),
            "json" => {
                let own =
                    ["Content-Type", "Accept"].map(|name| format!("{name}: application/json"));
                self.sent.splice(..0, own);
                self.take("data", value);
            }
            "data-urlencode" => {
                let (name, text) = value.split_at(value.find('=').map_or(0, |at| at + 1));
                self.take(
                    "data-raw",
                    format!("{name}{}", percent_encoded(text).replace("%20", "+")),
                );
            }
            "data" if value.starts_with('@') => self.body_file = Some(value[1..].to_owned()),
            "data" | "data-raw" => {
                let and = if self.body.is_some() { "&" } else { "" };
                self.body.get_or_insert_default().extend([and, &value].concat().bytes());
            }
            _ => {}
        }
    }
}
