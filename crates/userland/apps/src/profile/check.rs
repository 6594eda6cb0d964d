//! A health check, parsed with the lab's shell.

use sh::syntax::{Command, Compound, Connector, List, Part, Word};

/// What a health check does. The default value stands for no check.
#[derive(Debug, Default)]
pub struct HealthCheck {
    /// The first program that it starts, without its folder.
    pub program: Option<String>,
    /// The first page that it asks of its own container.
    pub asked: Option<Asked>,
    /// It does nothing but ask for that page.
    pub only_asks: bool,
    /// It passes whatever the server does, as one that ends in `|| true`.
    pub never_fails: bool,
    /// It tries another program when the first one fails.
    pub has_fallback: bool,
    calls: Vec<Call>,
}

/// The page that a check asks of its own container.
#[derive(Debug)]
pub struct Asked {
    /// The host and the port as they are written, such as `localhost:8080`.
    pub written: String,
    /// The port, which is 80 unless it is written.
    pub port: u16,
    /// The path, which may be empty.
    pub path: String,
}

/// One simple command of a check.
#[derive(Debug)]
struct Call {
    connector: Connector,
    /// It is negated, or stands within another command, so its status is not the check's.
    is_nested: bool,
    program: String,
    args: Vec<String>,
}

impl HealthCheck {
    /// Reads a `test` as Docker's API has it, which begins with `CMD` or `CMD-SHELL`.
    #[must_use]
    pub fn parse(test: &[String]) -> Self {
        let mut calls = Vec::new();
        match test {
            [form, script, ..] if form == "CMD-SHELL" => add_script(script, false, &mut calls),
            [_, words @ ..] => add_call(words, Connector::Always, false, &mut calls),
            [] => {}
        }
        Self {
            program: calls.first().map(|call| call.program.clone()),
            asked: calls.iter().find_map(Call::asked),
            only_asks: only_asks(&calls),
            never_fails: never_fails(&calls),
            has_fallback: calls.iter().any(Call::is_fallback),
            calls,
        }
    }

    /// The programs that do its work, such as the `nc` of `timeout 5 nc`.
    pub(super) fn programs(&self) -> impl Iterator<Item = &str> {
        self.calls.iter().map(Call::working_program)
    }

    /// The first argument that is a URL or names its own container.
    pub(super) fn address(&self) -> Option<&str> {
        let mut args = self.calls.iter().flat_map(|call| &call.args).map(String::as_str);
        args.find(|word| is_address(word))
    }

    /// The port of the page that it asks for.
    #[must_use]
    pub fn port(&self) -> Option<u16> {
        self.asked.as_ref().map(|asked| asked.port)
    }
}

impl Asked {
    fn parse(address: &str) -> Option<Self> {
        let rest = address.strip_prefix("http://").unwrap_or(address);
        let (written, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let (host, port) = written.split_once(':').unwrap_or((written, "80"));
        if !matches!(host, "localhost" | "127.0.0.1") {
            return None;
        }
        Some(Self { written: written.to_owned(), port: port.parse().ok()?, path: path.to_owned() })
    }
}

impl Call {
    fn working_program(&self) -> &str {
        self.web_client().or_else(|| self.timed_program()).unwrap_or(&self.program)
    }

    /// The program that `timeout` runs. Several durations may precede it: `timeout -k 1 5 nc`.
    fn timed_program(&self) -> Option<&str> {
        if self.program != "timeout" {
            return None;
        }
        let mut pairs = self.args.iter().zip(self.args.iter().skip(1));
        let (_, path) = pairs.find(|(before, word)| {
            is_duration(before) && !is_duration(word) && !word.starts_with('-')
        })?;
        Some(file_name(path))
    }

    /// The client may stand behind another program, as in `timeout 5 curl`.
    fn web_client(&self) -> Option<&str> {
        let words = std::iter::once(&self.program).chain(&self.args);
        words.map(|word| file_name(word)).find(|name| matches!(*name, "curl" | "wget"))
    }

    fn asked(&self) -> Option<Asked> {
        self.web_client()?;
        self.args.iter().find_map(|word| Asked::parse(word))
    }

    fn exits_with(&self, status: &str) -> bool {
        self.program == "exit" && self.args == [status]
    }

    /// After `set -e` or within `sh -ec`, any failure ends the script.
    fn may_end_script(&self) -> bool {
        match self.program.as_str() {
            "exit" | "exec" | "set" => true,
            "sh" | "ash" | "bash" => self.args.first().is_some_and(|option| option != "-c"),
            _ => false,
        }
    }

    /// A number is the value of an option, as in `-m 5`.
    fn has_one_operand(&self) -> bool {
        let values = self.args.iter().filter(|word| !word.starts_with('-') && *word != "/dev/null");
        values.filter(|word| word.parse::<f32>().is_err()).count() == 1
    }

    fn is_fallback(&self) -> bool {
        self.connector == Connector::Or && self.program != "exit"
    }
}

fn only_asks(calls: &[Call]) -> bool {
    let request = match calls {
        [request] => request,
        [request, last] if last.connector == Connector::Or && last.exits_with("1") => request,
        _ => return false,
    };
    !request.is_nested && request.asked().is_some() && request.has_one_operand()
}

fn never_fails(calls: &[Call]) -> bool {
    let Some((last, before)) = calls.split_last() else { return false };
    if last.is_nested || before.iter().any(Call::may_end_script) {
        return false;
    }
    let passes = matches!(last.program.as_str(), "true" | ":") || last.exits_with("0");
    passes && last.connector != Connector::And
}

fn is_address(word: &str) -> bool {
    ["http://", "https://", "localhost", "127.0.0.1"].iter().any(|start| word.starts_with(start))
}

fn is_duration(word: &str) -> bool {
    word.starts_with(|first: char| first.is_ascii_digit())
}

fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// A script that the shell refuses adds nothing. The lab then shows how the check fails.
fn add_script(script: &str, is_nested: bool, calls: &mut Vec<Call>) {
    if let Ok(list) = sh::parse(script) {
        add_list(&list, is_nested, calls);
    }
}

fn add_list(list: &List, is_nested: bool, calls: &mut Vec<Call>) {
    for (connector, pipeline) in list.iter().flat_map(|item| &item.pipelines) {
        for command in &pipeline.commands {
            add_command(command, *connector, is_nested || pipeline.negate, calls);
        }
    }
}

fn add_command(command: &Command, connector: Connector, is_nested: bool, calls: &mut Vec<Call>) {
    match command {
        Command::Simple(simple) => {
            let words: Vec<String> = simple.words.iter().map(spelt).collect();
            add_call(&words, connector, is_nested, calls);
            let assigned = simple.assigns.iter().flat_map(|assign| &assign.values);
            for word in assigned.map(|(_, value)| value).chain(&simple.words) {
                add_substitutions(word, calls);
            }
        }
        Command::Compound { kind, .. } => add_compound(kind, calls),
        Command::Function { body, .. } => add_command(body, connector, true, calls),
    }
}

fn add_compound(compound: &Compound, calls: &mut Vec<Call>) {
    let lists = match compound {
        Compound::Group(body) | Compound::Subshell(body) | Compound::For { body, .. } => vec![body],
        Compound::While { condition, body, .. } => vec![condition, body],
        Compound::If { arms, otherwise } => {
            arms.iter().flat_map(|(condition, body)| [condition, body]).chain(otherwise).collect()
        }
        Compound::Case { arms, .. } => arms.iter().map(|(_, body)| body).collect(),
        Compound::Test(words) => {
            return words.iter().for_each(|word| add_substitutions(word, calls));
        }
        Compound::Arith(word) => return add_substitutions(word, calls),
    };
    for list in lists {
        add_list(list, true, calls);
    }
}

fn add_substitutions(Word(parts): &Word, calls: &mut Vec<Call>) {
    for part in parts {
        if let Part::Command { list, .. } = part {
            add_list(list, true, calls);
        }
    }
}

fn add_call(words: &[String], connector: Connector, is_nested: bool, calls: &mut Vec<Call>) {
    let Some((path, args)) = words.split_first() else { return };
    let program = file_name(path);
    calls.push(Call { connector, is_nested, program: program.to_owned(), args: args.to_vec() });
    if let ("sh" | "ash" | "bash", [.., option, script]) = (program, args)
        && option.starts_with('-')
        && option.ends_with('c')
    {
        add_script(script, is_nested, calls);
    }
}

/// A word without its quotes. `…` stands for each part that only the running shell knows.
fn spelt(Word(parts): &Word) -> String {
    let mut word = String::new();
    for part in parts {
        word += if let Part::Text(text) | Part::Quoted(text) = part { text } else { "…" };
    }
    word
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shell(script: &str) -> HealthCheck {
        HealthCheck::parse(&["CMD-SHELL".to_owned(), script.to_owned()])
    }

    #[test]
    fn the_request_is_found_wherever_it_stands() {
        for (script, port, only_asks) in [
            ("curl -f localhost", Some(80), true),
            ("curl -m 5 -f localhost", Some(80), true),
            ("/bin/wget -O /dev/null 'http://127.0.0.1:81/a' || exit 1", Some(81), true),
            ("curl -f localhost && test -f /ready", Some(80), false),
            ("curl localhost | grep -q ok", Some(80), false),
            ("! curl localhost", Some(80), false),
            ("sh -c 'timeout 5 curl localhost:82'", Some(82), false),
            ("if curl localhost:83; then exit 0; fi", Some(83), false),
            ("curl localhost:$PORT", None, false),
            ("curl db:80", None, false),
            ("pg_isready -h localhost", None, false),
            ("curl 'localhost", None, false),
        ] {
            let check = shell(script);
            assert_eq!((check.port(), check.only_asks), (port, only_asks), "{script}");
        }
    }

    #[test]
    fn programs_and_addresses_are_told_from_other_words() {
        for (script, programs, address) in [
            ("redis-cli ping", &["redis-cli"][..], None),
            ("timeout 5 /bin/wget localhost/a||exit 1", &["wget", "exit"], Some("localhost/a")),
            ("timeout 5 nc -z db 80", &["nc"], None),
            ("timeout -k 1 -s KILL 5s /bin/redis-cli ping", &["redis-cli"], None),
            ("sh -c 'curl http://db:$PORT'", &["sh", "curl"], Some("http://db:…")),
            ("node -e 'fetch(`http://localhost`)'", &["node"], None),
        ] {
            let check = shell(script);
            assert_eq!(Vec::from_iter(check.programs()), programs, "{script}");
            assert_eq!(check.address(), address, "{script}");
        }
    }

    #[test]
    fn a_check_that_cannot_fail_is_told_from_one_that_can() {
        for (script, never_fails) in [
            ("exit 0", true),
            ("probe || :", true),
            ("probe; exit 0", true),
            ("set -e; probe; exit 0", false),
            ("probe || /bin/true", true),
            ("probe || exit 1", false),
            ("probe && true", false),
            ("is-broken && exit 1 || exit 0", false),
        ] {
            assert_eq!(shell(script).never_fails, never_fails, "{script}");
        }
    }
}
