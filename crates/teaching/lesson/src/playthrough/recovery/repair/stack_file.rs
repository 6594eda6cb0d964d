//! Mends a stack in its file, since the next deploy would undo any other change of its services.

use super::services::of_stack;
use super::{EarlierLine, Labs, Mend, Pointer, command, earlier_line};
use crate::playthrough::guide;
use crate::playthrough::trail::Move;
use terminal::MachineFile;
use terminal::sh::quote;

/// With more changed lines than this, the file was rewritten and has no single slip.
const MAX_LINES: usize = 3;
/// These signs would need an escape, which makes `sed` unreadable for a beginner.
const SPECIAL: [char; 8] = ['|', '&', '\\', '[', '*', '^', '$', '\''];

/// A move that has deployed a stack.
pub(in crate::playthrough::recovery) struct Deploy {
    line: EarlierLine,
    /// The path of its file, as it was typed.
    path: String,
}

impl Deploy {
    pub(in crate::playthrough::recovery) fn of(typed: &Move) -> Option<Self> {
        let line = earlier_line(typed.terminal()?, typed.line()?)?;
        let file = line.parts.flags.iter().rfind(|flag| flag.long == "compose-file")?;
        let path = file.value.clone()?;
        (line.parts.command == "stack deploy").then_some(Self { line, path })
    }

    pub(in crate::playthrough::recovery) fn has_stack_of(&self, other: &Self) -> bool {
        self.line.parts.args == other.line.parts.args
    }

    /// How the file has changed since the deploy before this one, if it has.
    pub(super) fn edit(self, labs: &Labs<'_>) -> Option<Edit> {
        let wanted = labs.goal.unwrap_or(labs.good).workbench().view().swarm.as_deref()?;
        // No edit helps a stack that should not be there.
        if of_stack(wanted, self.line.parts.args.first()?).is_empty() {
            return None;
        }
        let machine = self.line.machine.clone();
        let path = os::files::absolute(labs.good.workbench().directory(&machine)?, &self.path);
        let file = MachineFile { machine, path };
        let former = labs.deployed?.workbench().file_text(&file)?;
        let present = labs.present.workbench().file_text(&file)?;
        let solutions = &labs.good.player().step()?.solutions;
        let entries = solutions.iter().flat_map(|way| &way.entries);
        let solved = entries.filter_map(|entry| Some(guide::command(entry)?.1)).collect();
        (former != present).then_some(Edit { deploy: self, former, present, solved })
    }
}

/// The texts of a stack's file.
pub(super) struct Edit {
    deploy: Deploy,
    former: String,
    present: String,
    /// The commands of the solutions. A line that they write too is right work.
    solved: String,
}

impl Edit {
    pub(super) fn pointer(&self) -> Pointer {
        Pointer::StackFile(self.deploy.path.clone())
    }

    /// Each mend takes back one line, because the others may be right work.
    pub(super) fn mends(&self) -> Vec<Mend> {
        let Deploy { line, path } = &self.deploy;
        let mut mends = Vec::new();
        for script in self.substitutions().unwrap_or_default() {
            let edit = command(&line.machine, &format!("sed -i '{script}' {}", quote(path)));
            let repair = vec![edit, command(&line.machine, &line.text)];
            mends.push(Mend { repair, instead: None });
        }
        mends
    }

    fn substitutions(&self) -> Option<Vec<String>> {
        if self.former.lines().count() != self.present.lines().count() {
            return None;
        }
        let mut scripts = Vec::new();
        for (index, (former, present)) in self.former.lines().zip(self.present.lines()).enumerate()
        {
            let (former, present) = (former.trim(), present.trim());
            let is_slip = former != present && !self.solved.contains(present);
            if is_slip && !former.contains(SPECIAL) && !present.contains(SPECIAL) {
                scripts.push(format!("{}s|{present}|{former}|", index + 1));
            }
        }
        (scripts.len() <= MAX_LINES).then_some(scripts)
    }
}
