//! The library calls of teaching apps: printing, environment, host name, files, time.

use super::Language::{C, Go, Java, Node, Php, Python, Ruby, Sharp};
use super::value::{Entries, Value, named, nth, placed, text, texts};
use super::{Read, Reader, Stop, has};
use os::absolute;
use os::date::Civil;
use sha2::{Digest, Sha256};

const HOST_NAMES: &str = "gethostname hostname Hostname getHostName GetHostName getfqdn";

/// Calls that change nothing which the lab shows.
const IDLE: &str = "flush fflush close Close basicConfig setLevel on once setbuf end_headers \
    raise_for_status commit quit release CORS load_dotenv error_reporting ini_set";

impl Reader<'_, '_> {
    /// A value that a library has without a call.
    pub(super) fn fact(&mut self, path: &str) -> Option<Value> {
        let script = self.script;
        let arguments = |before: &[&str]| {
            let all = before.iter().copied().chain(script.arguments.iter().map(String::as_str));
            Value::List(all.map(text).collect())
        };
        Some(match path {
            "os.environ" | "process.env" | "ENV" | "$_ENV" => texts(&self.cx.place.env),
            "sys.argv" | "os.Args" => arguments(&[&script.path]),
            "process.argv" => arguments(&["/usr/local/bin/node", &script.path]),
            "Environment.MachineName" => text(&self.cx.place.hostname),
            "process.version" => text(&format!("v{}", script.version)),
            "PHP_VERSION" | "RUBY_VERSION" | "sys.version" => text(&script.version),
            "process.platform" | "sys.platform" | "runtime.GOOS" => text("linux"),
            "PHP_EOL" | "endl" | "std.endl" => text("\n"),
            "runtime.GOARCH" => text("amd64"),
            "require.main" => self.scopes.first()?.variables.get("module")?.clone(),
            "http.StatusOK" => Value::Number(200),
            "http.StatusNotFound" => Value::Number(404),
            "http.StatusInternalServerError" => Value::Number(500),
            _ if let Some((_, name)) = path.split_once(".status.HTTP_") => {
                Value::Number(name.get(..3)?.parse().ok()?)
            }
            "time.Second" => Value::Number(1_000_000_000),
            "time.Millisecond" => Value::Number(1_000_000),
            _ => return self.of_request(path),
        })
    }

    /// Calls what the names of `path` lead to; `held` are the arguments given on the way.
    pub(super) fn library(&mut self, path: &str, held: &Entries, given: Entries) -> Read {
        let name = path.rsplit('.').next().unwrap_or(path);
        self.reply.drops_cookie |= has(
            "cookie clearCookie set_cookie delete_cookie SetCookie setcookie session_start",
            name,
        );
        let areas = [Self::web, Self::store, Self::printing, Self::system, Self::conversion];
        for area in areas {
            if let Some(value) = area(self, (path, name), held, &given)? {
                return Ok(value);
            }
        }
        if has(IDLE, name) {
            return Ok(Value::Nothing);
        }
        Ok(Value::Thing(path.to_owned(), [held.clone(), given].concat()))
    }

    /// Writes a text. One that is not known is a line that the lab does not run.
    pub(super) fn print(&mut self, text: Option<String>, is_error: bool) -> Read {
        if self.language == Php && self.request.is_some() {
            self.reply.add(text);
        } else if let Some(text) = text {
            self.once(&mut |cx| {
                if is_error {
                    cx.err(&text)
                } else {
                    cx.out(&text)
                }
                String::new()
            })?;
        } else {
            self.unread.get_or_insert(self.here);
        }
        Ok(Value::Nothing)
    }

    /// The present time as its text; any other value as it is.
    pub(super) fn dated(&mut self, value: Value) -> Read {
        let format = match &value {
            Value::Thing(path, held) if held.is_empty() && !self.passing => match path.as_str() {
                "datetime.datetime.now" | "datetime.datetime.utcnow" => "%F %T",
                "Date" => "%a %b %d %Y %T GMT+0000 (Coordinated Universal Time)",
                _ => return Ok(value),
            },
            _ => return Ok(value),
        };
        self.once(&mut |cx| Civil::at(cx.now).format(format)).map(Value::Text)
    }

    fn printing(&mut self, (path, name): (&str, &str), _: &Entries, given: &Entries) -> Area {
        let language = self.language;
        let owner = path.strip_suffix(name).unwrap_or("").trim_end_matches('.');
        let owners = "console fmt log io System.out System.err Console sys.stdout sys.stderr \
            process.stdout process.stderr String";
        let names = "print puts printf fprintf sprintf echo log info warn error write println \
            Print Println Printf Fprint Fprintln Fprintf Sprint Sprintf Fatal Fatalln Fatalf \
            Write WriteLine WriteString format";
        if !(owner.is_empty() || has(owners, owner)) || !has(names, name) {
            return Ok(None);
        }
        let mut values = Vec::new();
        for (_, value) in given.iter().filter(|it| it.0.is_empty()) {
            values.push(self.dated(value.clone())?);
        }
        let aimed = name.to_ascii_lowercase().starts_with("fp") || name == "WriteString";
        let target = if aimed && !values.is_empty() { Some(values.remove(0)) } else { None };
        let target = match target.as_ref().or_else(|| named(given, "file")) {
            Some(Value::Thing(target, _)) => target.as_str(),
            _ => owner,
        };
        let is_line =
            name.ends_with("ln") || has("puts WriteLine", name) || has("console log", owner);
        let is_line = is_line || (language == Python && name == "print");
        let option = |name, usual| named(given, name).and_then(Value::as_text).unwrap_or(usual);
        let filled = match values.split_first() {
            Some((Value::Text(pattern), rest))
                if name.ends_with('f')
                    || name == "format"
                    || (owner == "console" && !rest.is_empty() && pattern.contains('%')) =>
            {
                self.percent(pattern, rest)
            }
            Some((Value::Text(pattern), rest @ [_, ..])) if language == Sharp => {
                self.braces(pattern, &placed(rest))
            }
            _ => {
                let gap = text(option("sep", if is_line { " " } else { "" }));
                Some(self.method(gap, "join", placed(&[Value::List(values)]), None)?)
            }
        };
        let mut line = filled.and_then(|it| it.show(language));
        if name == "format" || name.to_ascii_lowercase().starts_with('s') {
            return Ok(Some(line.map_or(Value::Unknown, Value::Text)));
        }
        if let Some(line) = &mut line {
            let ended = (language == Ruby || owner == "log") && line.ends_with('\n');
            line.push_str(option("end", if is_line && !ended { "\n" } else { "" }));
            if owner == "log" {
                line.insert_str(0, &Civil::at(self.cx.now).format("%Y/%m/%d %T "));
            }
        }
        if target.starts_with("exchange") {
            self.reply.add(line);
        } else {
            self.print(
                line,
                target.ends_with("err") || target == "log" || has("warn error", name),
            )?;
        }
        if name.starts_with("Fatal") { Err(Stop::Exit(1)) } else { Ok(Some(Value::Nothing)) }
    }

    fn system(&mut self, (path, name): (&str, &str), held: &Entries, given: &Entries) -> Area {
        let language = self.language;
        let first = nth(given, 0).unwrap_or(&Value::Nothing);
        let word = first.as_text().unwrap_or("");
        Ok(Some(match name {
            _ if has(HOST_NAMES, name)
                || path == "platform.node"
                || (name == "php_uname" && word == "n") =>
            {
                text(&self.cx.place.hostname)
            }
            "gethostbyname" if word == self.cx.place.hostname => {
                text(&self.once(&mut |cx| super::super::own_address(cx))?)
            }
            "getenv" | "Getenv" | "GetEnvironmentVariable" if given.is_empty() => {
                texts(&self.cx.place.env)
            }
            "getenv" | "Getenv" | "GetEnvironmentVariable" if first.is_known() => {
                let found = self.cx.place.env.iter().find(|(key, _)| key == word);
                let missing = match language {
                    Go => text(""),
                    Php => Value::Truth(false),
                    Python | Node | Ruby | Java | Sharp | C => Value::Nothing,
                };
                let usual = nth(given, 1).or_else(|| named(given, "default")).cloned();
                found.map(|(_, value)| text(value)).or(usual).unwrap_or(missing)
            }
            "uname" => {
                let host = || self.cx.place.hostname.clone();
                texts(&[("nodename".to_owned(), host()), ("1".to_owned(), host())])
            }
            "address" if let Some(port) = self.listens.as_ref().and_then(|it| it.address.port) => {
                Value::Map(vec![("port".to_owned(), Value::Number(port.into()))])
            }
            "python_version" | "phpversion" => text(&self.script.version),
            "require" if language == Node && first.is_known() => self.require_by_call(word)?,
            "exit" | "Exit" | "_exit" | "die" => {
                if first.as_text().is_some() {
                    self.print(Some(format!("{word}\n")), language != Php)?;
                }
                let status =
                    first.number().unwrap_or(i64::from(!word.is_empty() && language != Php));
                if !first.is_known() {
                    self.unread.get_or_insert(self.here);
                    return Err(Stop::Unreadable);
                }
                return Err(Stop::Exit(i32::try_from(status & 255).unwrap_or(1)));
            }
            "sleep" | "Sleep" | "Delay" => {
                let per_second = match language {
                    Go => 1_000_000_000,
                    Java | Sharp | Node => 1000,
                    Python | Php | Ruby | C => 1,
                };
                self.pause(millionths(first).map_or(1_000_000, |it| it / per_second))?
            }
            "setInterval" | "setTimeout" if self.request.is_none() && self.timers.len() < 8 => {
                let us = nth(given, 1).and_then(millionths).unwrap_or(0) / 1000;
                self.timers.push((us, name == "setInterval", first.clone()));
                Value::Nothing
            }
            "clearInterval" if self.request.is_none() => return Err(Stop::Stays),
            "on" | "signal"
                if word == "SIGTERM" || *first == super::value::thing("signal.SIGTERM") =>
            {
                self.handles_term = true;
                Value::Nothing
            }
            "Notify" | "NotifyContext"
                if given.iter().any(|(_, it)| *it == super::value::thing("syscall.SIGTERM")) =>
            {
                self.handles_term = true;
                Value::Unknown
            }
            "v4" | "uuid4" | "randomUUID" | "choice" => {
                let drawn = self.cursor.to_string();
                let hex = self.once(&mut |cx| {
                    let digest =
                        Sha256::digest(format!("{} {} {drawn}", cx.place.hostname, cx.now.0));
                    digest.iter().map(|byte| format!("{byte:02x}")).collect()
                })?;
                let part = |from, to| hex.get(from..to).unwrap_or("");
                match first {
                    Value::List(list) if !list.is_empty() => {
                        let drawn = usize::from_str_radix(part(0, 4), 16).unwrap_or(0);
                        list.get(drawn % list.len()).cloned().unwrap_or(Value::Unknown)
                    }
                    _ if name == "choice" => Value::Unknown,
                    _ => text(
                        &[part(0, 8), part(8, 12), part(12, 16), part(16, 20), part(20, 32)]
                            .join("-"),
                    ),
                }
            }
            "toISOString" | "strftime" | "ctime"
                if path.contains("ime") || path.contains("Date") =>
            {
                let format = match name {
                    "toISOString" => "%FT%T.000Z",
                    "ctime" => "%c",
                    _ => word,
                };
                let format = format.get(..80).unwrap_or(format);
                text(&self.once(&mut |cx| Civil::at(cx.now).format(format))?)
            }
            _ => return self.on_files((path, name), held, given),
        }))
    }

    fn on_files(&mut self, (path, name): (&str, &str), held: &Entries, given: &Entries) -> Area {
        let is_open = path.starts_with("open.") && name == "write";
        let all = if is_open { [held.clone(), given.clone()].concat() } else { given.clone() };
        let Some(file) = nth(&all, 0).and_then(Value::as_text) else { return Ok(None) };
        let second = nth(&all, 1).and_then(Value::as_text);
        let whole = absolute(&self.cx.place.cwd, file);
        let change = |this: &mut Self, text: Option<&str>, appends: bool| {
            let failure = this.once(&mut |cx| {
                let now = cx.now;
                let done = cx.change_as_user(|files| match text {
                    None => files.mkdir_all(&whole, now),
                    Some(text) if appends => files.append(&whole, text.as_bytes(), now),
                    Some(text) => files.write(&whole, text.into(), now),
                });
                done.err().map(|why| why.text().to_owned()).unwrap_or_default()
            })?;
            if failure.is_empty() { Ok(()) } else { Err(this.file_error(file, &failure)) }
        };
        match name {
            "join" | "resolve" if path.contains("path") => {
                let parts: Option<Vec<_>> = given.iter().map(|it| it.1.as_text()).collect();
                return Ok(parts.map(|parts| text(&parts.join("/"))));
            }
            "dirname" => return Ok(Some(text(&absolute(&whole, "..")))),
            "existsSync" | "exists" | "isfile" | "file_exists" if !path.contains("edis") => {
                let found = self.once(&mut |cx| cx.files.exists(&whole).to_string())?;
                return Ok(Some(Value::Truth(found == "true")));
            }
            "open" if path == name && second.is_some_and(|mode| mode.starts_with(['w', 'a'])) => {
                change(self, Some(""), second.is_some_and(|mode| mode.starts_with('a')))?;
                return Ok(None);
            }
            "open" if path != name => return Ok(None),
            "open" | "readFileSync" | "ReadFile" | "file_get_contents" | "ReadAllText" => {
                let missing = self.file_error(file, os::Errno::NoEnt.text());
                return self.file(file)?.ok_or(missing).map(Some);
            }
            "mkdirSync" | "makedirs" => change(self, None, false)?,
            "writeFileSync" | "appendFileSync" | "file_put_contents" if second.is_some() => {
                change(self, second, name.starts_with('a'))?;
            }
            "write" if is_open => match nth(given, 0).and_then(Value::as_text) {
                Some(text) => change(self, Some(text), true)?,
                None => return Ok(None),
            },
            _ => return Ok(None),
        }
        Ok(Some(Value::Nothing))
    }

    fn file_error(&self, file: &str, why: &str) -> Stop {
        let (is_missing, small) = (why == os::Errno::NoEnt.text(), why.to_ascii_lowercase());
        let is_denied = why == os::Errno::Access.text();
        Stop::Raise(match self.language {
            Python if is_denied => format!("PermissionError: [Errno 13] {why}: '{file}'"),
            Node if is_denied => format!("Error: EACCES: {small}, open '{file}'"),
            Python if is_missing => format!("FileNotFoundError: [Errno 2] {why}: '{file}'"),
            Python => format!("OSError: {why}: '{file}'"),
            Node if is_missing => format!("Error: ENOENT: {small}, open '{file}'"),
            Node | Php | Ruby | Go | Java | Sharp | C => format!("open {file}: {small}"),
        })
    }

    fn conversion(&mut self, (path, name): (&str, &str), _: &Entries, given: &Entries) -> Area {
        let Some(first) = nth(given, 0) else { return Ok(None) };
        let shown = |text: Option<String>| text.map_or(Value::Unknown, Value::Text);
        Ok(Some(match name {
            "str" | "String" | "string" | "Itoa" | "valueOf" | "htmlspecialchars" | "escape" => {
                shown(self.dated(first.clone())?.show(self.language))
            }
            "bytes" | "byte" => first.clone(),
            "int" | "parseInt" | "Number" | "Atoi" | "Parse" | "intval" => match first {
                // `parseInt(undefined) || 3000`
                Value::Nothing if self.language == Node => Value::Nothing,
                _ => first.number().map_or(Value::Unknown, Value::Number),
            },
            "len" => self.member(first, "length"),
            "isset" if first.is_known() => Value::Truth(*first != Value::Nothing),
            "trim" | "TrimSpace" => self.method(first.clone(), "trim", Vec::new(), None)?,
            "dumps" if given.len() == 1 => shown(first.json(" ", false)),
            "stringify" | "json_encode" | "Marshal" if given.len() == 1 => {
                shown(first.json("", self.language == Go))
            }
            "loads" | "load" | "parse" if path.to_ascii_lowercase().starts_with("json.") => {
                first.as_text().map_or(Value::Unknown, Value::parse)
            }
            _ => return Ok(None),
        }))
    }
}

/// What a call comes to, if it belongs to that area of the libraries.
pub(super) type Area = Result<Option<Value>, Stop>;

/// A million times a number.
fn millionths(value: &Value) -> Option<u64> {
    let written = value.show(Python)?;
    let (whole, part) = written.split_once('.').unwrap_or((&written, ""));
    let part: String = part.chars().chain(['0'; 6]).take(6).collect();
    whole.parse::<u64>().ok()?.checked_mul(1_000_000)?.checked_add(part.parse().ok()?)
}
