//! Walks parsed shell commands: their arguments, their input and the files that they write.

use super::names::{self, file_name, is_in};
use super::{Finder, text};
use terminal::sh::syntax::{
    Command, Compound, List, ParamOp, Part, Pipeline, Redirect, RedirectKind, Word,
};

/// A longer text before a colon is a sentence about passwords, and no prompt.
const MAX_PROMPT_LENGTH: usize = 60;

/// How a program takes a password under an option whose name does not say so.
struct PasswordOption {
    programs: &'static str,
    option: &'static str,
    form: Form,
}

#[derive(Clone, Copy, PartialEq)]
enum Form {
    /// `-p x` or `-px`.
    Value,
    /// Only `-px`. The next word is something else.
    Attached,
    /// `-u user:x`.
    Account,
    /// The option or subcommand makes the last argument a password.
    Last,
}

const OPTIONS: [PasswordOption; 11] = {
    const fn row(programs: &'static str, option: &'static str, form: Form) -> PasswordOption {
        PasswordOption { programs, option, form }
    }
    const MYSQL: &str = "mysql mysqladmin mysqldump mariadb mariadb-admin mariadb-dump";
    [
        row("login sshpass mongo mongosh mongodump mongorestore", "-p", Form::Value),
        row(MYSQL, "-p", Form::Attached),
        row("redis-cli valkey-cli keydb-cli", "-a", Form::Value),
        row("redis-cli valkey-cli keydb-cli", "auth", Form::Last),
        row("sqlcmd mosquitto_pub mosquitto_sub", "-P", Form::Value),
        row("ssh-keygen", "-N", Form::Value),
        row("curl", "-u", Form::Account),
        row("curl", "--user", Form::Account),
        row("openssl", "passwd", Form::Last),
        row("rabbitmqctl", "add_user", Form::Last),
        row("htpasswd mosquitto_passwd", "-b", Form::Last),
    ]
};

/// A simple command, with its words as far as they are known without running it.
#[derive(Default)]
struct Call {
    arguments: Vec<String>,
    /// Its here-documents, and what `echo` or `printf` prints.
    data: Vec<String>,
    reads: Vec<String>,
    writes: Vec<String>,
}

impl Call {
    fn has(&self, word: &str) -> bool {
        self.arguments.iter().any(|argument| argument == word)
    }

    fn creates_secret(&self) -> bool {
        self.arguments.windows(2).any(|pair| pair == ["secret", "create"])
    }

    /// The name under which its standard input is a secret, if it is one.
    fn secret_input(&self) -> Option<String> {
        let (program, rest) = self.arguments.split_first()?;
        if self.creates_secret() {
            let name = rest.iter().rev().nth(1)?;
            return Some(format!("secret {name}"));
        }
        let is_secret = match program.as_str() {
            "read" => {
                has_short_option(rest, 's') || rest.iter().any(|it| names::is_secret_name(it))
            }
            "htpasswd" => has_short_option(rest, 'i'),
            _ => ["--password-stdin", "chpasswd", "passwd"].iter().any(|word| self.has(word)),
        };
        is_secret.then(|| self.arguments[..self.arguments.len().min(2)].join(" "))
    }
}

fn has_short_option(arguments: &[String], letter: char) -> bool {
    let mut groups = arguments.iter().filter_map(|argument| argument.strip_prefix('-'));
    groups.any(|group| !group.starts_with('-') && group.contains(letter))
}

impl Finder {
    /// Reads what was typed at a shell's prompt. It may be incomplete, or no command at all.
    pub fn command(&mut self, line: &str) {
        if self.calls(line).is_none() {
            self.text(line);
        }
    }

    /// Reads the lines that were typed into a running command, which has printed `screen`.
    pub fn input(&mut self, command: &str, screen: &str, lines: &[&str]) {
        let calls = self.calls(command).unwrap_or_default();
        self.pass_data(&calls, &lines.join("\n"));
        let prompts = Vec::from_iter(screen.lines().filter_map(password_prompt));
        let Some((first_prompt, _)) = prompts.first() else { return };
        for line in lines {
            let prompt = prompts.iter().find(|(_, echo)| echo == line).map(|(prompt, _)| prompt);
            let is_hidden = || !screen.lines().any(|row| row.trim_end().ends_with(line.trim_end()));
            if let Some(prompt) = prompt.or(is_hidden().then_some(first_prompt)) {
                self.add(prompt, line);
            }
        }
    }

    /// Reads a script and returns its outermost calls, or `None` if it does not parse.
    fn calls(&mut self, text: &str) -> Option<Vec<Call>> {
        let list = terminal::sh::parse(text).ok()?;
        // The parser drops comments.
        text.lines().filter_map(|line| line.split_once('#')).for_each(|(_, it)| self.scan(it));
        Some(self.commands(&list))
    }

    /// Reads a text as a script. If it is none, some of its lines may still be commands.
    pub(super) fn script(&mut self, text: &str) {
        if self.calls(text).is_none() && text.contains('\n') {
            text.lines().for_each(|line| drop(self.calls(line)));
        }
    }

    fn commands(&mut self, list: &List) -> Vec<Call> {
        let pipelines = list.iter().flat_map(|item| &item.pipelines);
        pipelines.flat_map(|(_, pipeline)| self.pipeline(pipeline)).collect()
    }

    fn pipeline(&mut self, pipeline: &Pipeline) -> Vec<Call> {
        let calls = Vec::from_iter(pipeline.commands.iter().map(|command| self.call(command)));
        let data = Vec::from_iter(calls.iter().flat_map(|call| &call.data).map(String::as_str));
        self.pass_data(&calls, &data.join("\n"));
        for call in calls.iter().filter(|call| call.secret_input().is_some()) {
            let named = call.arguments.last().filter(|_| call.creates_secret());
            let piped = calls.iter().flat_map(|call| &call.reads);
            self.secret_files.extend(piped.chain(named).map(|path| file_name(path).to_owned()));
        }
        calls
    }

    /// Follows data that flows through these calls, into a file or a program that takes a secret.
    fn pass_data(&mut self, calls: &[Call], data: &str) {
        if data.is_empty() {
            return;
        }
        if let Some(name) = calls.iter().find_map(Call::secret_input) {
            self.add_lines(&name, data);
        }
        for path in calls.iter().flat_map(|call| &call.writes) {
            self.files.push((file_name(path).to_owned(), data.to_owned()));
        }
        self.value(data);
    }

    fn call(&mut self, command: &Command) -> Call {
        let simple = match command {
            Command::Simple(simple) => simple,
            Command::Function { body, .. } => return self.call(body),
            Command::Compound { kind, redirects } => {
                let inner = bodies(kind).into_iter().flat_map(|list| self.commands(list));
                let data = inner.flat_map(|call| call.data).collect();
                return self.redirected(Call { data, ..Call::default() }, redirects);
            }
        };
        for assign in simple.assigns.iter().chain(&simple.declared) {
            for (_, word) in &assign.values {
                let value = self.word(word);
                self.setting(&assign.name, &value);
            }
        }
        let arguments = Vec::from_iter(simple.words.iter().map(|word| self.word(word)));
        let mut call = Call::default();
        let words = arguments.strip_prefix(&["sudo".to_owned()]).unwrap_or(&arguments);
        let operands = || words[1..].iter().filter(|word| !word.starts_with('-')).cloned();
        match words.first().map(String::as_str) {
            Some(program @ ("echo" | "printf")) => call.data.push(printed(program, &words[1..])),
            Some("cat") => call.reads.extend(operands()),
            Some("tee") => call.writes.extend(operands()),
            Some(_) | None => self.arguments(words, false),
        }
        call.arguments = words.to_vec();
        self.redirected(call, &simple.redirects)
    }

    fn redirected(&mut self, mut call: Call, redirects: &[Redirect]) -> Call {
        for redirect in redirects {
            let target = self.word(&redirect.target);
            match redirect.kind {
                RedirectKind::Text => call.data.push(target),
                RedirectKind::Read => call.reads.push(target),
                RedirectKind::Write | RedirectKind::Append => call.writes.push(target),
                RedirectKind::Duplicate => {}
            }
        }
        call
    }

    /// A word without its quotes. What only running it would tell stays a reference.
    fn word(&mut self, word: &Word) -> String {
        let mut text = String::new();
        for part in &word.0 {
            match part {
                Part::Text(literal) | Part::Quoted(literal) => text.push_str(literal),
                Part::Home => text.push('~'),
                Part::Param { param, .. } => {
                    text.extend(["${", &param.name]);
                    if let ParamOp::Default { word, .. } | ParamOp::Assign { word, .. } = &param.op
                    {
                        text.extend([":-", &self.word(word)]);
                    }
                    text.push('}');
                }
                Part::Command { list, .. } | Part::Process { list, .. } => {
                    self.commands(list);
                    text.push_str("${_}");
                }
                Part::Arith { .. } => text.push_str("${_}"),
                Part::Refused(_) | Part::Remark(_) => {}
            }
        }
        text
    }

    /// Reads a program with its arguments. Another program may follow, as after `docker exec`.
    /// With `are_scripts`, an argument such as `A=1 b` is a command, and no variable with a space.
    pub(super) fn arguments(&mut self, arguments: &[String], are_scripts: bool) {
        let mut options: Vec<&PasswordOption> = Vec::new();
        let mut previous = "";
        for (at, argument) in arguments.iter().enumerate() {
            let is_script = are_scripts && !argument.starts_with('-') || previous == "-c";
            if is_script {
                self.value(argument)
            } else {
                self.entry(argument)
            }
            let next = arguments.get(at + 1).map_or("", String::as_str);
            let is_option = argument.starts_with("--") && !argument.contains('=');
            if is_option && !next.starts_with('-') && names::is_secret_setting(argument, next) {
                self.add(argument, next);
            }
            for option in &options {
                self.option(option, argument, next, arguments);
            }
            let of_program = OPTIONS.iter().filter(|it| is_in(it.programs, file_name(argument)));
            let of_program = Vec::from_iter(of_program);
            // In `docker run --name mongo -p 80`, the option is Docker's.
            if !of_program.is_empty() && !is_in("--name --network --hostname", previous) {
                options = of_program;
            }
            previous = argument;
        }
    }

    fn option(&mut self, known: &PasswordOption, argument: &str, next: &str, all: &[String]) {
        let PasswordOption { option, form, .. } = *known;
        if form == Form::Last {
            let is_given = argument.eq_ignore_ascii_case(option)
                || option == "-b" && has_short_option(&[argument.to_owned()], 'b');
            if let Some(last) = all.last().filter(|_| is_given && !next.is_empty()) {
                self.add(&all[all.len() - 2], last);
            }
            return;
        }
        let value = match argument.strip_prefix(option) {
            Some("") if form != Form::Attached => next,
            Some(attached) => attached.strip_prefix('=').unwrap_or(attached),
            None => return,
        };
        if form != Form::Account {
            self.add(option, value);
        } else if let Some((user, password)) = text::account(value) {
            self.add(user, password);
        }
    }
}

fn bodies(compound: &Compound) -> Vec<&List> {
    match compound {
        Compound::Group(body) | Compound::Subshell(body) | Compound::For { body, .. } => vec![body],
        Compound::While { condition, body, .. } => vec![condition, body],
        Compound::If { arms, otherwise } => {
            let lists = arms.iter().flat_map(|(condition, body)| [condition, body]);
            lists.chain(otherwise).map(|list| &**list).collect()
        }
        Compound::Case { arms, .. } => arms.iter().map(|(_, body)| &**body).collect(),
        Compound::Arith(_) | Compound::Test(_) => Vec::new(),
    }
}

/// Roughly what `echo` or `printf` prints.
fn printed(program: &str, arguments: &[String]) -> String {
    let mut words = arguments.iter().skip_while(|word| is_in("-n -e -ne -en --", word));
    let text = if program == "printf" {
        let mut pieces = words.next().map_or("", String::as_str).split("%s");
        let first = pieces.next().unwrap_or_default().to_owned();
        pieces.fold(first, |text, piece| text + words.next().map_or("", String::as_str) + piece)
    } else {
        Vec::from_iter(words.map(String::as_str)).join(" ")
    };
    text.replace("\\n", "\n")
}

/// The prompt of a row such as `Enter password: `, and what the terminal has echoed after it.
fn password_prompt(row: &str) -> Option<(&str, &str)> {
    let (prompt, echo) = row.split_once(':').filter(|(text, _)| text.len() <= MAX_PROMPT_LENGTH)?;
    names::words(prompt)
        .iter()
        .any(|word| names::is_secret_word(word))
        .then(|| (prompt, echo.trim()))
}
