//! The page's editor of files: which file is open, and the texts that are not saved yet.
//!
//! The files belong to the lab. The simulator tells what stands in the open one, and saving is an
//! act like a command.
//!
//! **Invariant:** saving never replaces a text that the student has not seen. If the file has
//! changed since the typing began, the student chooses a version, and the other goes into a copy.

mod pane;
mod quotes;

pub(crate) use pane::FilesPane;

use crate::shared::{Effect, Intent, Mode, Notice, Shared, Tab, set};
use crate::storage::Unsaved;
use locale::say;
use terminal::WorkbenchInput;
use wire::{Content, Edit, Opened, Path, ToWorker};

/// The editor's state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct State {
    pub(crate) at: Option<Path>,
    pub(crate) unsaved: Unsaved,
    /// The line that the cursor is to go to when the file is shown.
    pub(crate) line: Option<u32>,
    /// Hashes of the texts that were saved and have not come back yet. The student may type on.
    saving: Vec<u64>,
}

/// One of two texts of a file that has changed during editing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Version {
    Typed,
    InFile,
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
    /// This version stays in the file, and the other goes into a copy.
    Choose(Version),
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
                let mut effects = self.set(Some(text), shared);
                effects.extend(self.settle(shared));
                effects
            }
            Action::Discard => self.set(None, shared),
            Action::Save => self.save(shared).into_iter().collect(),
            Action::Choose(version) => self.choose(version, shared).unwrap_or_default(),
            Action::Kept(unsaved) => set(&mut self.unsaved, unsaved),
            Action::Page(intent) => vec![Effect::Ask(intent)],
        }
    }

    /// What the simulator has said of the open path.
    fn opened<'s>(&self, shared: &'s Shared) -> Option<&'s Opened> {
        shared.frame.opened.as_deref().filter(|opened| Some(&opened.at) == self.at.as_ref())
    }

    fn save(&mut self, shared: &Shared) -> Option<Effect> {
        let opened = self.opened(shared).filter(|opened| self.conflict(opened).is_none())?;
        let Opened { at, content, .. } = opened;
        let text = self.typed(at).or((*content == Content::New).then_some(""))?.to_owned();
        self.saving.push(Edit::hash(&text));
        Some(save_file(&at.machine, &at.path, &text))
    }

    /// The file's text, if it has changed since the unsaved one was begun.
    fn conflict<'o>(&self, opened: &'o Opened) -> Option<&'o str> {
        let Content::Text(in_file) = &opened.content else { return None };
        self.edit(&opened.at)?.conflicts_with(in_file).then_some(in_file)
    }

    fn choose(&mut self, version: Version, shared: &mut Shared) -> Option<Vec<Effect>> {
        let opened = self.opened(shared)?;
        let (in_file, typed) = (self.conflict(opened)?, self.typed(&opened.at)?.to_owned());
        let other = if version == Version::Typed { in_file } else { &typed };
        // Named after its text, the copy replaces no other one.
        let path = format!("{}.{:06x}.bak", opened.at.path, Edit::hash(other) >> 40);
        let mut effects = vec![save_file(&opened.at.machine, &path, other)];
        effects.extend(self.set(None, shared));
        if version == Version::Typed {
            effects.extend(self.set(Some(typed), shared));
            effects.extend(self.save(shared));
        }
        shared.notices.push(Notice::plain(say!("page.files.copied", path)));
        Some(effects)
    }

    /// A text that stands in its file is no longer unsaved.
    pub(crate) fn settle(&mut self, shared: &Shared) -> Vec<Effect> {
        let Some(Opened { at, content: Content::Text(in_file), .. }) = self.opened(shared) else {
            return Vec::new();
        };
        let Some(edit) = self.unsaved.iter_mut().find(|edit| edit.at == *at) else {
            return Vec::new();
        };
        if edit.text == *in_file {
            return self.set(None, shared);
        }
        let Some(saved) = self.saving.iter().position(|saved| *saved == Edit::hash(in_file)) else {
            return Vec::new();
        };
        edit.base = self.saving[saved];
        self.saving.drain(..=saved);
        vec![Effect::KeepUnsaved(self.unsaved.clone())]
    }

    /// Drops the texts that the lab has saved, unless the student has typed on since.
    pub(crate) fn forget(&mut self, saved: &[Edit]) -> Effect {
        self.unsaved.retain(|edit| !saved.contains(edit));
        Effect::KeepUnsaved(self.unsaved.clone())
    }

    fn edit(&self, at: &Path) -> Option<&Edit> {
        self.unsaved.iter().find(|edit| edit.at == *at)
    }

    /// The unsaved text of a file.
    pub(crate) fn typed(&self, at: &Path) -> Option<&str> {
        self.edit(at).map(|edit| edit.text.as_str())
    }

    /// Sets the open file's unsaved text, or takes it away.
    fn set(&mut self, text: Option<String>, shared: &Shared) -> Vec<Effect> {
        let Some(at) = self.at.clone() else { return Vec::new() };
        let base = match (self.edit(&at), self.opened(shared)) {
            (Some(edit), _) => edit.base,
            (None, Some(Opened { content: Content::Text(in_file), .. })) => Edit::hash(in_file),
            (None, _) => Edit::hash(""),
        };
        if text.is_none() {
            self.saving.clear();
        }
        self.unsaved.retain(|edit| edit.at != at);
        self.unsaved.extend(text.map(|text| Edit { at, text, base }));
        vec![Effect::KeepUnsaved(self.unsaved.clone())]
    }
}

fn save_file(machine: &str, path: &str, text: &str) -> Effect {
    let [machine, path, text] = [machine, path, text].map(str::to_owned);
    Effect::Workbench(ToWorker::Input(WorkbenchInput::SaveFile { machine, path, text }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use support::Rc;

    const FILE: &str = "/root/a.yml";

    struct Editor {
        state: State,
        shared: Shared,
    }

    fn at() -> Path {
        Path { machine: "node1".into(), path: FILE.into() }
    }

    impl Editor {
        fn of(content: Content) -> Self {
            let mut editor = Self { state: State::default(), shared: Shared::default() };
            editor.saved_by(Action::Open(at(), None));
            editor.show(content);
            editor
        }

        fn show(&mut self, content: Content) {
            let opened = Opened { at: at(), content, ..Opened::default() };
            self.shared.frame.opened = Some(Rc::new(opened));
            self.state.settle(&self.shared);
        }

        fn type_text(&mut self, text: &str) {
            self.saved_by(Action::Typed(text.into()));
        }

        /// Each file that an action saves, as `path: text`, with `copy` for any other path.
        fn saved_by(&mut self, action: Action) -> Vec<String> {
            let saved = |effect| {
                let Effect::Workbench(ToWorker::Input(WorkbenchInput::SaveFile {
                    path, text, ..
                })) = effect
                else {
                    return None;
                };
                Some(format!("{}: {text}", if path == FILE { "file" } else { "copy" }))
            };
            self.state.reduce(&mut self.shared, action).into_iter().filter_map(saved).collect()
        }
    }

    fn text(text: &str) -> Content {
        Content::Text(text.into())
    }

    #[test]
    fn a_text_is_unsaved_until_the_lab_has_it() {
        let mut editor = Editor::of(text("um"));
        assert!(editor.saved_by(Action::Save).is_empty());
        editor.type_text("dois");
        assert_eq!(editor.saved_by(Action::Save), ["file: dois"]);
        editor.show(text("um"));
        assert_eq!(editor.state.typed(&at()), Some("dois"), "a failed save loses nothing");
        editor.show(text("dois"));
        assert_eq!(editor.state.unsaved, []);
    }

    #[test]
    fn a_file_that_the_terminal_changed_or_created_keeps_both_texts() {
        for (first, version, saved) in [
            (text("first"), Version::Typed, &["copy: terminal", "file: typed on"][..]),
            (text("first"), Version::InFile, &["copy: typed on"]),
            (Content::New, Version::Typed, &["copy: terminal", "file: typed on"]),
        ] {
            let mut editor = Editor::of(first);
            editor.type_text("typed");
            editor.show(text("terminal"));
            editor.type_text("typed on");
            assert!(editor.saved_by(Action::Save).is_empty());
            assert_eq!(editor.saved_by(Action::Choose(version)), saved);
            assert_eq!(editor.state.typed(&at()).is_some(), version == Version::Typed);
        }
    }

    #[test]
    fn typing_on_during_a_save_is_no_conflict() {
        let mut editor = Editor::of(text("a"));
        editor.type_text("ab");
        editor.saved_by(Action::Save);
        editor.type_text("abc");
        editor.show(text("ab"));
        assert_eq!(editor.saved_by(Action::Save), ["file: abc"]);
    }

    #[test]
    fn an_unsaved_text_of_release_1_3_opens_and_replaces_nothing_unasked() {
        let stored = r#"[[{"machine":"node1","path":"/root/a.yml"},"typed"]]"#;
        let mut editor = Editor::of(text("in file"));
        editor.saved_by(Action::Kept(serde_json::from_str(stored).unwrap()));
        assert_eq!(editor.state.typed(&at()), Some("typed"));
        assert!(editor.saved_by(Action::Save).is_empty());
    }
}
