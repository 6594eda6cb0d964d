//! Reads the files that `--compose-file` names, for `stack deploy` and `stack config`.
//!
//! Docker: `cli/command/stack/loader.go`.

use crate::prelude::*;
use crate::wording::swarm as wording;
use crate::{DeployEvent, StackFile};
use compose::Dict;
use compose::stack::{Host, Project, StackContext};

pub(super) const FLAG: Flag = short(
    'c',
    "compose-file",
    Kind::Strings,
    "Path to a Compose file, or \"-\" to read from stdin",
);

/// What the files are read for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    Deploy,
    Print,
    /// To be printed with their variables unreplaced.
    PrintRaw,
}

/// The machine's files for the loader; its warnings are printed as they come.
struct Machine<'a, 'b>(&'a mut Cx<'b>, Purpose);

impl Host for Machine<'_, '_> {
    type Error = crate::script::Stop;

    fn read(&mut self, path: &str) -> Flow<Result<Vec<u8>, String>> {
        self.0.read_file(path)
    }

    fn warn(&mut self, text: String) {
        match self.0.release() {
            Release::V20_10 => self.0.warning(&text),
            // The logger of 29 does not see that it writes to a terminal.
            Release::V29 | Release::V29_7 => self.0.long_warning(&text),
        }
    }

    fn forbidden(&self, list: &str) -> String {
        if self.1 != Purpose::Deploy {
            return "Configuration contains forbidden properties".to_owned();
        }
        let why = format!("Compose file contains unsupported options:\n\n{list}\n");
        wording::sentence(self.0.release(), &why)
    }
}

/// Each file as it was written, and all of them laid together.
pub(super) fn load(
    cx: &mut Cx<'_>,
    parsed: &Parsed,
    purpose: Purpose,
) -> Flow<(Vec<Dict>, Project)> {
    let (names, release) = (parsed.strings(FLAG.long), cx.release());
    let Some(first) = names.first() else { return fail(wording::no_stack_file(release)) };
    let path = compose::absolute(&cx.env.cwd, first);
    let dir = path.rsplit_once('/').map_or("/", |(dir, _)| if dir.is_empty() { "/" } else { dir });
    let mut files: Vec<Dict> = Vec::new();
    for name in &names {
        let file = cx.once(|cx| {
            let bytes = objects::read(cx, name)?;
            if purpose == Purpose::Deploy {
                tell_read(cx, parsed.arg(0), name, &bytes);
            }
            Ok(compose::stack::parse(&bytes, release)?)
        })?;
        files.push(Dict::clone(&file));
    }
    let place = StackContext {
        dir,
        vars: &cx.env.vars,
        interpolates: purpose != Purpose::PrintRaw,
        release,
    };
    let project = compose::stack::load(&files, &place, &mut Machine(cx, purpose))?;
    Ok((files, project))
}

fn tell_read(cx: &mut Cx<'_>, stack: &str, name: &str, bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes).into_owned();
    let mut variables = cx.env.vars.clone();
    variables.retain(|variable, _| text.contains(variable));
    let path = (name != "-").then(|| compose::absolute(&cx.env.cwd, name));
    let file = StackFile { path, text };
    cx.deploys(DeployEvent::Read { stack: stack.to_owned(), file, variables });
}
