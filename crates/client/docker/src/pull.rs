//! The lines of a pull: one a layer, redrawn on a terminal (`pkg/jsonmessage`).

use crate::format::units;
use crate::message::Message;
use crate::process::{Call, Input, Step};
use crate::script::{Got, error_text};
use crate::sub::{Io, answer_of};
use api::{Item, PullItem, Reference, Request, Response};

/// A pull under way.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Pull {
    /// Until it is sent.
    request: Option<Request>,
    /// Nothing but the end is told.
    quiet: bool,
    /// `docker run` tells on stderr what `docker pull` tells on stdout.
    to_stderr: bool,
    call: Option<Call>,
    /// Layer → its line.
    layers: Vec<(String, String)>,
}

impl Pull {
    pub(crate) fn new(image: &str, all_tags: bool, quiet: bool, to_stderr: bool) -> Self {
        let request = Request::ImagePull { image: image.to_owned(), all_tags, auth: String::new() };
        Self { quiet, to_stderr, ..Self::follow(request) }
    }

    /// Makes the pull print no lines, if `quiet` is set.
    pub(crate) fn quiet(self, quiet: bool) -> Self {
        Self { quiet, ..self }
    }

    /// Shows the stream of any request.
    pub(crate) const fn follow(request: Request) -> Self {
        let request = Some(request);
        Self { request, quiet: false, to_stderr: false, call: None, layers: Vec::new() }
    }

    pub(crate) fn start(&mut self, io: &mut Io<'_>) -> Option<Got> {
        if let Some(Request::ImagePull { image, auth, .. }) = &mut self.request {
            *auth = crate::logins::for_image(io.env, image);
            // the API has one field for tag or digest
            if let Ok(pinned @ Reference { digest: Some(_), .. }) = Reference::parse(image) {
                *image = Reference { tag: None, ..pinned }.familiar();
            }
        }
        self.call = self.request.take().map(|request| io.follow(request));
        None
    }

    pub(crate) fn open_calls(&self) -> Vec<Call> {
        self.call.into_iter().collect()
    }

    pub(crate) fn resume(&mut self, input: &Input, io: &mut Io<'_>) -> Option<Got> {
        if let Input::Item(call, Item::Pull(item)) = input {
            if Some(*call) == self.call && !self.quiet {
                self.show(item, io);
            }
            return None;
        }
        if let Input::Item(_, Item::Output { stderr, bytes }) = input {
            self.settle(io);
            if *stderr { io.err(bytes) } else { io.out(bytes) }
        }
        let (call, answer) = answer_of(input)?;
        if Some(call) != self.call {
            return None;
        }
        self.call = None;
        Some(match answer {
            Ok(Response::Exit { code, error }) => Got::End(code, error.into()),
            Ok(Response::Created { id, .. }) => Got::End(0, id.into()),
            Ok(_) => Got::End(0, Message::default()),
            Err(error) => Got::End(1, error_text(&error)),
        })
    }

    /// The layers that are shown stay as they are: the next ones stand below.
    fn settle(&mut self, io: &mut Io<'_>) {
        if !std::mem::take(&mut self.layers).is_empty() {
            io.steps.push(Step::Out(Vec::new()));
        }
    }

    fn tell(&self, text: String, io: &mut Io<'_>) {
        if self.to_stderr { io.err(text) } else { io.out(text) }
    }

    fn show(&mut self, item: &PullItem, io: &mut Io<'_>) {
        // 20.10 looks at standard output, also where the progress goes to standard error.
        let own = if self.to_stderr { io.env.stderr_tty } else { io.env.stdout_tty };
        let terminal = io.env.release.pick(io.env.stdout_tty, own);
        match item {
            PullItem::Line(line) => {
                self.settle(io);
                self.tell(format!("{line}\n"), io);
            }
            PullItem::Layer { id, status, current, total } => {
                let bar = bar(*current, *total, io.env.columns);
                if !terminal {
                    // the bar's steps are not for pipes
                    if bar.is_empty() {
                        self.tell(format!("{id}: {status}\n"), io);
                    }
                    return;
                }
                let line = format!("{id}: {status} {bar}");
                match self.layers.iter_mut().find(|(layer, _)| layer == id) {
                    Some((_, old)) => *old = line,
                    None => self.layers.push((id.clone(), line)),
                }
                let lines = self.layers.iter().map(|(_, line)| line.clone()).collect();
                io.steps.push(Step::Redraw(lines));
            }
        }
    }
}

/// `[====>    ]  1.2MB/3.4MB`.
fn bar(current: u64, total: u64, columns: u32) -> String {
    if current == 0 && total == 0 {
        return String::new();
    }
    let now = units::human_size_4(current);
    if total == 0 {
        return format!("{now:>8}");
    }
    let filled = usize::try_from((current * 100 / total / 2).min(50)).unwrap_or(50);
    let numbers = if current > total {
        format!("{now:>8}")
    } else {
        format!("{now:>8}/{}", units::human_size_4(total))
    };
    if columns > 110 {
        format!("[{}>{}] {numbers}", "=".repeat(filled), " ".repeat(50 - filled))
    } else {
        numbers
    }
}
