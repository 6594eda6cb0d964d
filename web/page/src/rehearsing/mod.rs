//! "Testar minha stack": the person's files and answers, and what the simulator has made of them.
//!
//! **Invariant:** the files go only to the simulator and to their tab's own storage. They leave the
//! tab in a link or a download that the person asks for, and in no other way.

mod form;
mod questions;
mod screen;

pub(crate) use screen::rehearsal;

use crate::platform::dom::Part;
use crate::shared::{
    Effect, Intent, LabCommand, Mode, Notice, Screen, Shared, Speed, Tab, and, set,
};
use rehearsal::Source;
use wire::ToWorker;
use wire::files::Read;
use wire::rehearsing::{Asked, Form, Reading, StackLink, Stand, Told};

/// The screen's state.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct State {
    form: Form,
    /// The path of the file in the editor. Any other text means the stack.
    open: String,
    reading: Reading,
    stand: Stand,
    /// The form as a lab filled it in, before any fix or edit.
    from_lab: Option<Form>,
    question: Option<Question>,
}

/// What waits for the user's answer.
#[derive(Clone, Debug, PartialEq)]
enum Question {
    /// Whether this action may replace the fixes and edits that were made here.
    Replace(Box<Action>),
    Link(StackLink),
}

impl Default for State {
    fn default() -> Self {
        Self::kept(Default::default())
    }
}

/// What a person does on the screen, and what the simulator tells it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Action {
    /// The screen is wanted, as it was left.
    Open,
    /// A link has brought a stack, which takes the place of all files.
    Text(String),
    /// The file at this address is to be fetched.
    Fetch(String),
    /// Files were chosen or dropped.
    Files(Vec<Read>),
    Example,
    /// The editor is to show the file with this path.
    Show(String),
    /// The open file has this text now.
    Typed(String),
    /// The open file leaves the form.
    Remove,
    /// The open file is the stack from now on.
    UseAsStack,
    Name(String),
    /// Without a shape, the lab's machines are meant.
    Shape(Option<(u32, u32)>),
    Variable(String, String),
    CreatesExternal(bool),
    FitsNodes(bool),
    Start,
    Stop,
    /// These files get their fixed texts, and are rehearsed again.
    Fix(Vec<Source>),
    Replay(usize),
    Link,
    /// The user has approved the link with this address.
    MakeLink(String),
    /// The action that waits may replace the fixes and edits.
    Replace,
    /// The question is closed, and nothing changes.
    Cancel,
    Download,
    /// The files, their variables and their report leave the tab, which a browser can restore.
    Clear,
    Heard(Told),
    Page(Intent),
}

const fn ask(asked: Asked) -> Effect {
    Effect::Workbench(ToWorker::Rehearse(asked))
}

const SHOW: Effect = Effect::Ask(Intent::Screen(Screen::Rehearsal));

impl State {
    /// The state for what [`Effect::KeepStack`] has stored. Earlier releases stored a bare file.
    pub(crate) fn kept([form, kept]: [String; 2]) -> Self {
        let read = serde_json::from_str::<Form>(&form).ok().filter(|it| !it.stack.is_empty());
        Self {
            form: read.unwrap_or_else(|| Form::of(form)),
            open: String::new(),
            reading: Reading::default(),
            stand: Stand { kept, ..Stand::default() },
            from_lab: None,
            question: None,
        }
    }

    fn open_file(&self) -> &Source {
        self.form.files().find(|file| file.path == self.open).unwrap_or(&self.form.stack[0])
    }

    fn keep(&self) -> Effect {
        let form = serde_json::to_string(&self.form).unwrap_or_default();
        Effect::KeepStack(form, self.stand.kept.clone())
    }

    /// Replaces the file with the same path, or else adds it to the others.
    fn put(&mut self, file: Source) {
        let Form { stack, others, .. } = &mut self.form;
        match stack.iter_mut().chain(others.iter_mut()).find(|own| own.path == file.path) {
            Some(own) => *own = file,
            None => others.push(file),
        }
    }

    fn take_stack(&mut self, file: Source) {
        self.open.clone_from(&file.path);
        if self.form.stack.iter().any(|own| own.path == file.path) {
            return self.put(file);
        }
        self.form.others.retain(|other| other.path != file.path);
        // The former stack may have changes that exist nowhere else.
        let former = std::mem::replace(&mut self.form.stack, vec![file]);
        self.form.others.extend(former.into_iter().filter(|own| !own.text.trim().is_empty()));
    }

    /// A report must never stand beside another form than its own.
    fn changed(&mut self) -> Vec<Effect> {
        (self.stand, self.question) = (Stand::default(), None);
        vec![self.keep(), ask(Asked::Needs(self.form.clone()))]
    }

    fn start(&mut self) -> Effect {
        self.stand.progress = Some((0, 1));
        ask(Asked::Next(self.form.clone()))
    }

    fn start_anew(&mut self) -> Vec<Effect> {
        let mut effects = self.changed();
        effects.extend([self.start(), Effect::Reveal(Part::Rehearsal)]);
        effects
    }

    /// Whether an action would lose fixes or edits.
    fn would_lose_edits(&self, action: &Action) -> bool {
        let replaces = |new: &Source| {
            self.form.files().any(|own| own.path == new.path && own.text != new.text)
        };
        let is_replacing = if let Action::Text(text) = action {
            self.form.stack[0].text != *text
        } else if let Action::Heard(Told::Sorted { stack, others }) = action {
            stack.iter().chain(others).any(replaces)
        } else {
            matches!(action, Action::Heard(Told::Filled(new)) if !self.is_same_lab(new))
        };
        is_replacing
            && self.form.is_edited
            && self.form.files().any(|file| !file.text.trim().is_empty())
    }

    /// Whether a lab gives the form that it gave before, so that the files here are the newer work.
    fn is_same_lab(&self, filled: &Form) -> bool {
        self.form.lab.is_some() && self.from_lab.as_ref() == Some(filled)
    }

    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        if !self.would_lose_edits(&action) {
            return self.apply(shared, action);
        }
        self.question = Some(Question::Replace(Box::new(action)));
        and(self.apply(shared, Action::Open), Effect::Reveal(Part::RehearsalQuestion))
    }

    fn apply(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        self.form.is_edited |= matches!(action, Action::Typed(_) | Action::Fix(_));
        let Self { form, open, stand, .. } = self;
        match action {
            // The simulator has not yet read what has outlasted a reload.
            Action::Open if stand.status.is_empty() && form.has_stack() => {
                let restore = Asked::Restore(stand.kept.clone());
                return vec![SHOW, ask(Asked::Needs(form.clone())), ask(restore)];
            }
            Action::Open => return vec![SHOW],
            Action::Text(text) => {
                *form = Form { shape: form.shape, ..Form::of(text) };
                return [SHOW].into_iter().chain(self.changed()).collect();
            }
            Action::Fetch(address) => {
                shared.notices.clear();
                return vec![Effect::Labs(LabCommand::FetchStack(address))];
            }
            Action::Files(files) => return vec![ask(Asked::Sort(files))],
            Action::Example => return vec![ask(Asked::Example)],
            Action::Show(path) => return set(open, path),
            Action::Typed(text) => self.put(Source { path: self.open_file().path.clone(), text }),
            Action::Remove => form.others.retain(|file| file.path != *open),
            Action::UseAsStack => self.take_stack(self.open_file().clone()),
            Action::Fix(files) => {
                files.into_iter().for_each(|file| self.put(file));
                self.open.clear();
                return self.start_anew();
            }
            Action::Clear => *self = Self::default(),
            Action::Name(name) => form.name = name,
            Action::Shape(shape) => {
                form.shape = shape.unwrap_or(form.shape);
                form.lab.iter_mut().for_each(|lab| lab.uses_nodes = shape.is_none());
            }
            Action::Variable(name, value) => {
                form.variables.retain(|it| it.0 != name);
                if !value.is_empty() {
                    form.variables.push((name, value));
                }
                // Another reading could take away the field that is being typed in.
                *stand = Stand::default();
                return vec![self.keep()];
            }
            Action::CreatesExternal(creates) => form.creates_external = creates,
            Action::FitsNodes(fits) => form.fits_nodes = fits,
            Action::Start => return vec![self.start()],
            Action::Stop => return vec![ask(Asked::Stop(form.clone()))],
            Action::Replay(trial) => return vec![ask(Asked::Replay(form.clone(), trial))],
            Action::Link => return vec![ask(Asked::Link(form.stack[0].text.clone()))],
            Action::MakeLink(address) => {
                shared.notices.retain(|notice| !notice.is_link());
                shared.notices.push(Notice::Link { address });
                return and(set(&mut self.question, None), Effect::Reveal(Part::Asked));
            }
            Action::Replace => {
                let Some(Question::Replace(action)) = self.question.take() else {
                    return Vec::new();
                };
                return self.apply(shared, *action);
            }
            Action::Cancel => return set(&mut self.question, None),
            Action::Download => return vec![ask(Asked::Download(stand.kept.clone()))],
            Action::Heard(told) => return self.hear(shared, told),
            Action::Page(intent) => return vec![Effect::Ask(intent)],
        }
        self.changed()
    }

    fn hear(&mut self, shared: &mut Shared, told: Told) -> Vec<Effect> {
        if matches!(&told, Told::Filled(new) if self.is_same_lab(new)) {
            return vec![SHOW];
        }
        let Self { form, stand, .. } = self;
        match told {
            Told::Sorted { stack: None, others } if others.is_empty() => Vec::new(),
            Told::Sorted { stack, others } => {
                stack.into_iter().for_each(|file| self.take_stack(file));
                others.into_iter().for_each(|file| self.put(file));
                self.changed()
            }
            Told::Filled(form) => {
                let from_lab = form.lab.is_some().then(|| form.clone());
                *self = Self { form, from_lab, ..Self::default() };
                [SHOW].into_iter().chain(self.start_anew()).collect()
            }
            Told::Link(link) => {
                self.question = Some(Question::Link(link));
                vec![Effect::Reveal(Part::RehearsalQuestion)]
            }
            Told::Needs(reading) => set(&mut self.reading, reading),
            Told::Stand(own, new) if own == *form && stand.progress.is_some() => {
                let is_new = std::mem::replace(stand, new).kept != stand.kept;
                let next = stand.progress.map(|_| ask(Asked::Next(own)));
                is_new.then(|| self.keep()).into_iter().chain(next).collect()
            }
            Told::Restored(own, old) if own == *form && stand.progress.is_none() => set(stand, old),
            // The person has stopped that rehearsal, or has changed the form since.
            Told::Stand(..) | Told::Restored(..) => Vec::new(),
            Told::Replay(trial, work) => {
                (shared.mode, shared.tab) = (Mode::Map, Tab::Map);
                let open = Intent::Labs(LabCommand::OpenWork(work));
                // Opening a lab removes the notices and the speed of the one before it.
                let intents = [open, Intent::Trial(trial), Intent::Speed(Speed::Times(1))];
                intents.map(Effect::Ask).into()
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_of_the_form_ends_the_rehearsal_and_takes_its_report_away() {
        let (mut state, mut shared) = (State::default(), Shared::default());
        let (first, next) = (state.form.clone(), state.reduce(&mut shared, Action::Start));
        let told = |progress| {
            let stand = Stand { status: "old".into(), progress, ..Stand::default() };
            Action::Heard(Told::Stand(first.clone(), stand))
        };
        assert_eq!(state.reduce(&mut shared, told(Some((1, 9)))), next);
        state.reduce(&mut shared, Action::Shape(Some((3, 3))));
        assert_eq!(state.reduce(&mut shared, told(Some((2, 9)))), []);
        assert_eq!(state.stand, Stand::default());
        state.reduce(&mut shared, Action::Start);
        state.reduce(&mut shared, told(None));
        assert_eq!((state.stand.status.as_str(), state.stand.progress), ("", Some((0, 1))));
    }

    #[test]
    fn an_edit_is_replaced_only_after_the_user_agrees() {
        let (mut state, mut shared) = (State::default(), Shared::default());
        let filled = |text: &str| {
            let lab = wire::rehearsing::LabOrigin {
                slot: String::new(),
                docker: api::Release::NEWEST,
                nodes: String::new(),
                uses_nodes: true,
                changed_services: Vec::new(),
            };
            Action::Heard(Told::Filled(Form { lab: Some(lab), ..Form::of(text.to_owned()) }))
        };
        for action in [filled("lab"), Action::Typed("fixed".into()), filled("lab")] {
            state.reduce(&mut shared, action);
        }
        assert_eq!(state.form.stack[0].text, "fixed");
        let [form, report] = [serde_json::to_string(&state.form).unwrap(), String::new()];
        let mut reloaded = State::kept([form, report]);
        for action in [filled("lab"), Action::Text("link".into()), Action::Cancel, Action::Replace]
        {
            reloaded.reduce(&mut shared, action);
            assert_eq!(reloaded.form.stack[0].text, "fixed");
        }
        state.reduce(&mut shared, filled("changed"));
        assert_eq!(state.form.stack[0].text, "fixed");
        state.reduce(&mut shared, Action::Replace);
        assert_eq!(state.form.stack[0].text, "changed");
    }

    #[test]
    fn files_come_in_any_order_lose_no_text_and_outlast_a_reload() {
        let (mut state, mut shared) = (State::default(), Shared::default());
        let file = |path: &str, text: &str| Source { path: path.into(), text: text.into() };
        let sorted = |stack, others| Action::Heard(Told::Sorted { stack, others });
        let mut effects = Vec::new();
        for action in [
            sorted(None, vec![file(".env", "A=1")]),
            Action::Typed("typed".into()),
            sorted(Some(file("prod.yml", "dropped")), Vec::new()),
            Action::Show(".env".into()),
            Action::Typed("A=2".into()),
        ] {
            effects = state.reduce(&mut shared, action);
        }
        assert_eq!(state.form.stack, [file("prod.yml", "dropped")]);
        assert_eq!(state.form.others, [file(".env", "A=2"), file("stack.yml", "typed")]);
        let Effect::KeepStack(form, report) = effects.remove(0) else { panic!("nothing is kept") };
        assert_eq!(State::kept([form, report]).form, state.form);
        let earlier = State::kept(["services: {}".into(), String::new()]);
        assert_eq!(earlier.form.stack, [file("stack.yml", "services: {}")]);
    }
}
