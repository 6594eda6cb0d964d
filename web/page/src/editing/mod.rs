//! The page's editor of files: which file is open, and the texts that are not saved yet.
//!
//! The files belong to the lab. The simulator tells what stands in the open one, and saving is an
//! act like a command.

mod pane;

pub(crate) use pane::FilesPane;

use crate::shared::{Effect, Intent, Mode, Shared, Tab, set};
use crate::storage::Unsaved;
use shell::DeskInput;
use wire::{Content, Opened, Order, Path};

/// The editor's state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct State {
    pub(crate) at: Option<Path>,
    pub(crate) unsaved: Unsaved,
    /// The line that the cursor is to go to when the file is shown.
    pub(crate) line: Option<u32>,
}

/// Something that happens in the editor.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Action {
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
    Page(Intent),
}

impl State {
    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        match action {
            Action::Open(at, line) => {
                (self.at, self.line, shared.tab) = (Some(at), line, Tab::Map);
                vec![Effect::Ask(Intent::Mode(Mode::Files))]
            }
            Action::Arrived => set(&mut self.line, None),
            Action::Typed(text) => {
                let mut effects = self.set(Some(text));
                effects.extend(self.settle(shared));
                effects
            }
            Action::Discard => self.set(None),
            Action::Save => self.save(shared).into_iter().collect(),
            Action::Kept(unsaved) => set(&mut self.unsaved, unsaved),
            Action::Page(intent) => vec![Effect::Ask(intent)],
        }
    }

    /// What the simulator has said of the open path.
    fn opened<'s>(&self, shared: &'s Shared) -> Option<&'s Opened> {
        shared.frame.opened.as_deref().filter(|opened| Some(&opened.at) == self.at.as_ref())
    }

    fn save(&self, shared: &Shared) -> Option<Effect> {
        let Opened { at, content, .. } = self.opened(shared)?;
        let text = self.typed(at).or((*content == Content::New).then_some(""))?.to_owned();
        let (machine, path) = (at.machine.clone(), at.path.clone());
        Some(Effect::Desk(Order::Input(DeskInput::SaveFile { machine, path, text })))
    }

    /// A text that stands in its file is no longer unsaved.
    pub(crate) fn settle(&mut self, shared: &Shared) -> Vec<Effect> {
        let is_saved = |opened: &Opened| match &opened.content {
            Content::Text(text) => self.typed(&opened.at) == Some(text),
            Content::Folder | Content::New | Content::Unfit | Content::Off => false,
        };
        if self.opened(shared).is_some_and(is_saved) { self.set(None) } else { Vec::new() }
    }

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

#[cfg(test)]
mod tests {
    use super::*;
    use share::Rc;

    #[test]
    fn a_text_is_unsaved_until_the_lab_has_it() {
        let at = Path { machine: "node1".into(), path: "/root/a.yml".into() };
        let (mut state, mut shared) = (State::default(), Shared::default());
        let holds = |state: &mut State, shared: &mut Shared, text: &str| {
            let content = Content::Text(text.into());
            shared.frame.opened =
                Some(Rc::new(Opened { at: at.clone(), content, ..Opened::default() }));
            state.settle(shared);
        };
        state.reduce(&mut shared, Action::Open(at.clone(), None));
        holds(&mut state, &mut shared, "um");
        assert_eq!(state.reduce(&mut shared, Action::Save), []);
        state.reduce(&mut shared, Action::Typed("dois".into()));
        assert_eq!(state.reduce(&mut shared, Action::Save).len(), 1);
        holds(&mut state, &mut shared, "um");
        assert_eq!(state.typed(&at), Some("dois"), "a failed save loses nothing");
        holds(&mut state, &mut shared, "dois");
        assert_eq!(state.unsaved, []);
    }
}
