//! The page's editor of files: which file is open, and the texts that are not saved yet.
//!
//! The files belong to the lab. The simulator tells what stands in the open one, and saving is an
//! act like a command.

use crate::action::{Effect, open_mode};
use crate::state::{Mode, State, Tab};
use crate::wire::Order;
use serde::{Deserialize, Serialize};
use shell::DeskInput;

/// A file or a folder of a machine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Path {
    pub(crate) machine: String,
    /// Absolute; empty for the working directory of the machine's terminal.
    pub(crate) path: String,
}

/// What the simulator finds at the open path.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Opened {
    /// The path that was asked for.
    pub(crate) at: Path,
    /// The folder that it names, or that holds the file which it names.
    pub(crate) folder: String,
    /// The names in that folder, and whether each is a folder. Folders come first.
    pub(crate) entries: Vec<(String, bool)>,
    pub(crate) content: Content,
}

/// What stands at a path.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Content {
    #[default]
    Folder,
    Text(String),
    /// Nothing yet: saving makes the file.
    New,
    /// A file that is no text, or too large to be edited here.
    Unfit,
    /// The machine does not run.
    Off,
}

/// The editor's state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Editing {
    pub(crate) at: Option<Path>,
    pub(crate) unsaved: Unsaved,
    /// The line that the cursor is to go to when the file is shown.
    pub(crate) line: Option<u32>,
}

/// Texts that differ from their files.
pub(crate) type Unsaved = Vec<(Path, String)>;

/// Something that happens in the editor.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Edit {
    /// A file or a folder is opened, perhaps at a line.
    Open(Path, Option<u32>),
    /// The cursor has gone to that line.
    Arrived,
    Typed(String),
    Save,
    /// The open file's unsaved text is given up.
    Discard,
    /// The unsaved texts of a lab that opens.
    Kept(Unsaved),
}

impl Editing {
    /// The unsaved text of a file.
    pub(crate) fn typed(&self, at: &Path) -> Option<&str> {
        self.unsaved.iter().find(|(own, _)| own == at).map(|(_, text)| text.as_str())
    }

    /// Sets the open file's unsaved text, or takes it away.
    fn set(&mut self, text: Option<String>) -> Vec<Effect> {
        let Some(at) = self.at.clone() else { return Vec::new() };
        self.unsaved.retain(|(own, _)| *own != at);
        self.unsaved.extend(text.map(|text| (at, text)));
        vec![Effect::KeepUnsaved(self.unsaved.clone())]
    }
}

/// The effects for the page.
pub(crate) fn follow(state: &mut State, edit: Edit) -> Vec<Effect> {
    let editing = &mut state.editing;
    match edit {
        Edit::Open(at, line) => {
            (editing.at, editing.line, state.tab) = (Some(at), line, Tab::Map);
            open_mode(state, Mode::Files)
        }
        Edit::Arrived => {
            editing.line = None;
            Vec::new()
        }
        Edit::Typed(text) => {
            state.long = 0;
            let mut effects = editing.set(Some(text));
            effects.extend(settle(state));
            effects
        }
        Edit::Discard => editing.set(None),
        Edit::Save => save(state).into_iter().collect(),
        Edit::Kept(unsaved) => {
            editing.unsaved = unsaved;
            Vec::new()
        }
    }
}

/// What the simulator has said of the open path.
pub(crate) fn opened(state: &State) -> Option<&Opened> {
    state.frame.opened.as_deref().filter(|opened| Some(&opened.at) == state.editing.at.as_ref())
}

fn save(state: &State) -> Option<Effect> {
    let Opened { at, content, .. } = opened(state)?;
    let text = state.editing.typed(at).or((*content == Content::New).then_some(""))?.to_owned();
    let (machine, path) = (at.machine.clone(), at.path.clone());
    Some(Effect::Desk(Order::Input(DeskInput::SaveFile { machine, path, text })))
}

/// A text that stands in its file is no longer unsaved.
pub(crate) fn settle(state: &mut State) -> Vec<Effect> {
    let is_saved = |opened: &Opened| match &opened.content {
        Content::Text(text) => state.editing.typed(&opened.at) == Some(text),
        Content::Folder | Content::New | Content::Unfit | Content::Off => false,
    };
    if opened(state).is_some_and(is_saved) { state.editing.set(None) } else { Vec::new() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use share::Rc;

    #[test]
    fn a_text_is_unsaved_until_the_lab_has_it() {
        let at = Path { machine: "node1".into(), path: "/root/a.yml".into() };
        let mut state = State::default();
        let holds = |state: &mut State, text: &str| {
            let content = Content::Text(text.into());
            state.frame.opened =
                Some(Rc::new(Opened { at: at.clone(), content, ..Opened::default() }));
            settle(state);
        };
        follow(&mut state, Edit::Open(at.clone(), None));
        holds(&mut state, "um");
        assert_eq!(follow(&mut state, Edit::Save), []);
        follow(&mut state, Edit::Typed("dois".into()));
        assert_eq!(follow(&mut state, Edit::Save).len(), 1);
        holds(&mut state, "um");
        assert_eq!(state.editing.typed(&at), Some("dois"), "a failed save loses nothing");
        holds(&mut state, "dois");
        assert_eq!(state.editing.unsaved, []);
    }
}
