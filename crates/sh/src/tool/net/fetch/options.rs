//! The options of `curl` and `wget`.

use super::{FOLLOWS, Fetch};
use crate::tool::files::{Args, shortened};
use crate::tool::net::percent_encoded;
use crate::tool::{Ctx, misc};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;

/// `_` changes nothing in the lab, nor does `=` with its value. Other signs stand for options that
/// have no letter.
const CURL: &str = "s silent,S show-error,f fail,f fail-with-body,i include,I head,v verbose,\
    L location,k insecure,o output,O remote-name,w write-out,X request,H header,d data,\
    d data-binary,d data-ascii,' data-raw,% data-urlencode,{ json,G get,@ url,m max-time,\
    m connect-timeout,A user-agent,e referer,b cookie,u user,D dump-header,V version,\
    ~ no-progress-meter,^ cacert,_ retry-connrefused,_ retry-all-errors,_ compressed,_ ipv4,\
    _ progress-bar,_ no-buffer,_ globoff,_ http1.1,_ tlsv1.2,_ basic,= retry,= retry-delay,\
    = retry-max-time,= max-redirs,= proto,= noproxy,F form,T upload-file,x proxy,c cookie-jar";
const WGET: &str = "q quiet,O output-document,P directory-prefix,T timeout,t tries,H header,\
    d post-data,A user-agent,k no-check-certificate,s spider,S server-response";
const TRY: &str = "curl: try 'curl --help' or 'curl --manual' for more information";

impl Fetch {
    /// The exit status, if there is nothing to fetch.
    pub(super) fn curl_words(&mut self, ctx: &mut Ctx<'_>) -> Option<i32> {
        let (args, values) = Args::new(&shortened(&ctx.args(), CURL), "owXHd'%{@mAebuD^=");
        if let Some(option) = args.stranger("sSfiIvLkOGV~_g4N#") {
            let real =
                matches!(&option[..], "-F" | "-T" | "-x" | "-c" | "--unix-socket" | "--resolve");
            let why =
                if real { api::not_modelled(&option) } else { format!("{option}: is unknown") };
            ctx.complain(format!("curl: option {why}\n{TRY}"));
            return Some(2);
        }
        if ctx.stdout_tty && ctx.words.iter().any(|word| word == "--retry") {
            ctx.complain(api::without_effect("curl --retry"));
        }
        let has = |letter| args.has(letter, "");
        if has('V') {
            ctx.print("curl 7.88.1 (x86_64-pc-linux-gnu) libcurl/7.88.1\n");
            return Some(0);
        }
        (self.silent, self.show_errors) = (has('s') || has('~'), has('S') || has('~'));
        (self.fail, self.headers, self.head) = (has('f'), has('i'), has('I'));
        (self.verbose, self.own_name, self.trusts) = (has('v'), has('O'), has('k'));
        self.follows = if has('L') { FOLLOWS } else { 0 };
        self.urls = args.rest.clone().into();
        values.into_iter().for_each(|(letter, value)| self.take(letter, value));
        if let Some(query) = self.body.take_if(|_| has('G')) {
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
        let (args, values) = Args::new(&shortened(&ctx.args(), WGET), "OPTtHdAU");
        // A zero is easily typed for the `O`.
        if let Some(digit) = "01235789".chars().find(|digit| args.has(*digit, "")) {
            ctx.complain(format!("wget: invalid option -- '{digit}'"));
            return Some(1);
        }
        (self.silent, self.trusts, self.follows) = (args.has('q', ""), args.has('k', ""), FOLLOWS);
        self.output = args.has('s', "").then(|| "/dev/null".to_owned());
        for (letter, value) in values {
            // curl's letter for the same
            let at = "OTdU".find(letter).and_then(|at| "om'A".chars().nth(at));
            self.take(at.unwrap_or(letter), value);
        }
        self.own_name = self.output.is_none();
        self.urls = args.rest.into();
        if self.urls.is_empty() {
            ctx.complain("wget: missing URL\nUsage: wget [OPTION]... [URL]...");
            return Some(1);
        }
        None
    }

    /// An option with its value.
    pub(super) fn take(&mut self, letter: char, value: String) {
        match letter {
            'o' => self.output = Some(value),
            'P' => self.folder = value + "/",
            'w' => self.write_out = value,
            'X' => self.method = value,
            '@' => self.urls.push_back(value),
            'm' => self.max_us = misc::duration_us(&value),
            '^' => self.trusts = true,
            'D' => self.dumps = matches!(value.as_str(), "-" | "/dev/stdout"),
            'H' => self.sent.push(value),
            'A' => self.sent.push(format!("User-Agent: {value}")),
            'e' => self.sent.push(format!("Referer: {value}")),
            'b' => self.sent.push(format!("Cookie: {value}")),
            'u' => self.sent.push(format!("Authorization: Basic {}", STANDARD.encode(value))),
            '{' => {
                let own =
                    ["Content-Type", "Accept"].map(|name| format!("{name}: application/json"));
                self.sent.splice(..0, own);
                self.take('d', value);
            }
            '%' => {
                let (name, text) = value.split_at(value.find('=').map_or(0, |at| at + 1));
                self.take('\'', format!("{name}{}", percent_encoded(text).replace("%20", "+")));
            }
            'd' if value.starts_with('@') => self.body_file = Some(value[1..].to_owned()),
            'd' | '\'' => {
                let and = if self.body.is_some() { "&" } else { "" };
                self.body.get_or_insert_default().extend([and, &value].concat().bytes());
            }
            _ => {}
        }
    }
}
