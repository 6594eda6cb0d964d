//! The part of `openssl` with which tutorials make passwords, keys and certificates.
//!
//! A command first reads the files that its options name, then asks its questions, and last writes
//! its results. Errors have the first line of OpenSSL 3.0's.
//!
//! **Left out:** pass phrases, and what [`os::pem`] leaves out. Any other command says so.

mod client;
mod config;
mod issue;

pub(super) use client::subject_and_issuer;

use super::{Ctx, Event, Flow};
use crate::step::{Answer, Ask};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use os::getopt::{Args, Opt, Style};
use os::{FileAnswer, FileAsk, options};

/// The options that no code names change nothing in the lab.
const OPTIONS: &[Opt] = options! {
    "-in": Value, "-out": Value, "-key" "-signkey": Value, "-keyout": Value, "-newkey": Value,
    "-subj": Value, "-addext": Value, "-config": Value, "-extfile": Value, "-extensions": Value,
    "-reqexts": Value, "-copy_extensions": Value, "-CA": Value, "-CAkey": Value, "-CAfile": Value,
    "-connect": Value, "-servername": Value, "-days": Value, "-set_serial": Value,
    "-CAserial": Value, "-pkeyopt": Value, "-new", "-x509", "-req", "-nodes" "-noenc", "-batch",
    "-sha256", "-sha384", "-sha512", "-CAcreateserial", "-showcerts",
};

/// The options that name a file to read.
const INPUTS: [&str; 7] = ["-in", "-key", "-config", "-extfile", "-CA", "-CAkey", "-CAfile"];

struct Question {
    field: &'static str,
    words: &'static str,
    default: &'static str,
}

/// What `req` asks at a terminal when no option names the certificate's subject.
const QUESTIONS: [Question; 7] = [
    Question { field: "C", words: "Country Name (2 letter code)", default: "AU" },
    Question { field: "ST", words: "State or Province Name (full name)", default: "Some-State" },
    Question { field: "L", words: "Locality Name (eg, city)", default: "" },
    Question {
        field: "O",
        words: "Organization Name (eg, company)",
        default: "Internet Widgits Pty Ltd",
    },
    Question { field: "OU", words: "Organizational Unit Name (eg, section)", default: "" },
    Question { field: "CN", words: "Common Name (e.g. server FQDN or YOUR name)", default: "" },
    Question { field: "emailAddress", words: "Email Address", default: "" },
];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Command {
    Key,
    Request,
    Sign,
    Client,
}

impl Command {
    fn of(args: &Args) -> Option<Self> {
        match args.operand(0) {
            "genrsa" => Some(Self::Key),
            "req" if ["-new", "-newkey", "-x509"].iter().any(|own| args.has(own)) => {
                Some(Self::Request)
            }
            "x509" if args.has("-req") && args.has("-in") => Some(Self::Sign),
            "s_client" => Some(Self::Client),
            _ => None,
        }
    }
}

/// A result, for a file or for standard output.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Output {
    file: Option<String>,
    text: String,
}

/// `openssl` under way.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Openssl {
    /// The texts behind [`INPUTS`] so far. A file that is not named or not there has none.
    inputs: Vec<Option<String>>,
    /// The answers to [`QUESTIONS`] so far.
    answers: Vec<String>,
    /// The results that are left. The first one is being written.
    outputs: Vec<Output>,
}

impl Openssl {
    pub(super) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        let words = ctx.args();
        let name = words.first().map_or("help", String::as_str);
        if name == "rand" {
            return rand(ctx, &words[1..]);
        }
        let args = Args::read(&words, OPTIONS, Style::Whole);
        let Some(command) = Command::of(&args) else {
            let names = "`rand`, `genrsa`, `req -new`, `req -x509`, `x509 -req`, `s_client`";
            return ctx.fail(api::not_modelled_but(name, api::note!("note.available", names)));
        };
        match event {
            Event::Start => {
                for option in args.given.iter().filter(|option| option.takes().is_none()) {
                    ctx.complain(api::without_effect(format!("openssl {}", option.name)));
                }
            }
            Event::Answer(Answer::File(answer)) if !self.outputs.is_empty() => {
                return self.written(ctx, &answer);
            }
            Event::Answer(Answer::File(FileAnswer::Bytes(content))) => {
                self.inputs.push(Some(String::from_utf8_lossy(&content.to_vec()).into_owned()));
            }
            Event::Answer(Answer::Net(answer)) => {
                return client::tell(ctx, &answer, self.input("-CAfile").unwrap_or_default());
            }
            Event::Answer(_) => self.inputs.push(None),
            Event::Stdin(line) => self.answers.push(String::from_utf8_lossy(&line).trim().into()),
            Event::Eof => return Flow::Exit(1),
            Event::Interrupt => return Flow::Exit(130),
        }
        self.go_on(ctx, command, &args).unwrap_or_else(|why| {
            ctx.complain(why);
            Flow::Exit(1)
        })
    }

    fn go_on(
        &mut self,
        ctx: &mut Ctx<'_>,
        command: Command,
        args: &Args,
    ) -> Result<Flow, api::Complaint> {
        while let Some(option) = INPUTS.get(self.inputs.len()) {
            match args.value(option) {
                Some(file) => return Ok(Flow::Ask(Ask::File(FileAsk::Read(ctx.path(file))))),
                None => self.inputs.push(None),
            }
        }
        for option in ["-in", "-config", "-extfile", "-CAfile"] {
            // The lab's machines lack the system's own files.
            if let Some(file) = args.value(option).filter(|file| !file.starts_with("/etc/ssl/"))
                && self.input(option).is_none()
            {
                return Err(
                    format!("Can't open \"{file}\" for reading, {}", os::Errno::NoEnt).into()
                );
            }
        }
        let is_told = ["-subj", "-batch", "-config", "-in"].iter().any(|option| args.has(option));
        if command == Command::Request
            && ctx.stdin_tty
            && !is_told
            && let Some(Question { words, default, .. }) = QUESTIONS.get(self.answers.len())
        {
            ctx.err.extend(format!("{words} [{default}]:").bytes());
            return Ok(Flow::Line);
        }
        match command {
            Command::Key => self.put(args.value("-out"), issue::new_key(ctx)),
            Command::Request => self.request(ctx, args)?,
            Command::Sign => self.sign(ctx, args)?,
            Command::Client => return Ok(client::connect(args)),
        }
        Ok(self.write(ctx))
    }

    /// The text of the file that an option names.
    fn input(&self, option: &str) -> Option<&str> {
        self.inputs.get(INPUTS.iter().position(|own| *own == option)?)?.as_deref()
    }

    /// Adds a result. A key and its certificate may share a file.
    fn put(&mut self, file: Option<&str>, text: String) {
        let file = file.filter(|file| !matches!(*file, "-" | "/dev/stdout")).map(str::to_owned);
        match self.outputs.last_mut().filter(|last| last.file == file) {
            Some(last) => last.text += &text,
            None if file.as_deref() == Some("/dev/null") => {}
            None => self.outputs.push(Output { file, text }),
        }
    }

    fn write(&mut self, ctx: &mut Ctx<'_>) -> Flow {
        while let Some(Output { file, text }) = self.outputs.first() {
            if let Some(file) = file {
                ctx.changed = true;
                let (path, bytes) = (ctx.path(file), text.clone().into_bytes());
                return Flow::Ask(Ask::File(FileAsk::Write { path, bytes, append: false }));
            }
            ctx.print(self.outputs.remove(0).text);
        }
        Flow::Exit(0)
    }

    fn written(&mut self, ctx: &mut Ctx<'_>, answer: &FileAnswer) -> Flow {
        let file = self.outputs.remove(0).file.unwrap_or_default();
        let FileAnswer::Failed(error) = answer else { return self.write(ctx) };
        ctx.complain(format!("Can't open \"{file}\" for writing, {error}"));
        Flow::Exit(1)
    }
}

fn rand(ctx: &mut Ctx<'_>, rest: &[String]) -> Flow {
    // its options are whole words behind one dash
    let (options, sizes): (Vec<_>, Vec<_>) = rest.iter().partition(|word| word.starts_with('-'));
    let unknown = options.iter().find(|word| !matches!(word.as_str(), "-base64" | "-hex"));
    let size = sizes.last().and_then(|size| size.parse::<u64>().ok());
    let (None, Some(size @ 1..=65_536)) = (unknown, size) else {
        return ctx.fail("rand: usage: openssl rand [-base64|-hex] NUM");
    };
    let bytes = random(ctx, size);
    match options.last().map(|word| word.as_str()) {
        Some("-hex") => {
            let hex: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
            ctx.line(&hex);
        }
        Some(_) => {
            for line in STANDARD.encode(&bytes).as_bytes().chunks(64) {
                ctx.out.extend(line);
                ctx.out.push(b'\n');
            }
        }
        None => ctx.out.extend(bytes),
    }
    Flow::Exit(0)
}

fn random(ctx: &mut Ctx<'_>, size: u64) -> Vec<u8> {
    let mut state = ctx.now.0 ^ (ctx.env.random << 32);
    ctx.env.random += 1;
    (0..size).map(|_| draw(&mut state)).collect()
}

/// splitmix64
fn draw(state: &mut u64) -> u8 {
    *state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let z = (*state ^ (*state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z.to_be_bytes()[0]
}
