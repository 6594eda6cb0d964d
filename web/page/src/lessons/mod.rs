//! Which lessons there are, and their texts: ours are files beside the page, one in each
//! language, and a teacher's course brings its own.
//!
//! The work in a lesson has one place, `x.md`, whatever its language. A place such as `x.en.md`
//! comes from an address or a link that names a translation.

use crate::action::{Action, Model};
use crate::components::prose;
use crate::own_course;
use crate::platform::storage;
use crate::state::{Notice, Todo};
use course::{ENTRANCE, is_night};
use lesson::format::attached::{attach, missing_figures};
use lesson::format::course::our_file;
use lesson::format::markdown::Block;
use lesson::format::transcript::{self, Entry, Verb};
use lesson::work::{self, Head};
use lesson::{Cluster, Course, Lesson, StepView};
use locale::Tongue;
use std::collections::BTreeMap;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;
use yew::Callback;

/// A lesson of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Listed {
    /// Its file beside the page.
    pub(crate) file: &'static str,
    /// Its title in the original.
    title: &'static str,
    /// The languages in which it has a file; none for a teacher's lesson.
    tongues: &'static [Tongue],
    /// A lesson outside the sequence is reached by its address.
    pub(crate) in_sequence: bool,
    pub(crate) steps: usize,
    pub(crate) minutes: u32,
    /// The headings of a teacher's lesson. Ours have theirs in the catalogues.
    topics: &'static str,
    /// Files it had before: addresses and kept work name them. Each has its number of steps.
    formerly: &'static [(&'static str, usize)],
    /// Places in [`LIST`] of those recommended before it.
    pub(crate) before: &'static [usize],
}

include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

/// The units in which the lessons are taken.
pub(crate) fn course() -> &'static Course {
    own_course::get().map_or_else(|| Course::ours(Tongue::reader()), |own| &own.course)
}

impl Listed {
    /// A lesson of a teacher's course. Its texts stay for as long as the page.
    pub(crate) fn of(file: &str, lesson: &Lesson) -> Self {
        let topics: Vec<&str> = lesson.steps.iter().map(|step| step.heading.as_str()).collect();
        Self {
            file: file.to_owned().leak(),
            title: lesson.title.clone().leak(),
            tongues: &[],
            in_sequence: true,
            steps: lesson.steps.len(),
            minutes: lesson.minutes,
            topics: topics.join(" ").leak(),
            formerly: &[],
            before: &[],
        }
    }

    /// Whether the open course lists it.
    pub(crate) fn is_in_course(&self) -> bool {
        course().unit_of(self.file).is_some()
    }

    /// Its title in the reader's language.
    pub(crate) fn title(&self) -> &'static str {
        let [key, _] = locale::lesson_keys(self.file);
        locale::find(Tongue::reader(), &key).unwrap_or(self.title)
    }

    /// The headings of its steps in the reader's language, for the search.
    pub(crate) fn topics(&self) -> &'static str {
        let [_, key] = locale::lesson_keys(self.file);
        locale::find(Tongue::reader(), &key).unwrap_or(self.topics)
    }

    /// This language if the lesson has it, and else the course's own.
    pub(crate) fn nearest(&self, tongue: Tongue) -> Tongue {
        if self.tongues.contains(&tongue) { tongue } else { Tongue::default() }
    }

    /// Turns the progress in some text of this lesson, `passed` of `steps`, into steps of today's
    /// text. The lesson counts as finished exactly if that text was finished.
    pub(crate) fn scaled(&self, passed: usize, steps: usize) -> usize {
        if passed >= steps.max(1) { self.steps } else { passed.min(self.steps.saturating_sub(1)) }
    }

    /// Like [`Self::scaled`], for progress that was kept under `file`, which may be a former name.
    pub(crate) fn worth(&self, file: &str, passed: usize) -> usize {
        let former = self.formerly.iter().find(|(own, _)| *own == Tongue::of_file(file).0);
        self.scaled(passed, former.map_or(self.steps, |(_, steps)| *steps))
    }

    /// Its file and those it had before.
    pub(crate) fn files(&self) -> impl Iterator<Item = &'static str> + use<> {
        std::iter::once(self.file).chain(self.formerly.iter().map(|(file, _)| *file))
    }

    fn is(&self, file: &str) -> bool {
        self.files().any(|own| own == file)
    }
}

/// The lesson of a slot, in whatever language: one of ours, or of the teacher's course.
pub(crate) fn find(slot: &str) -> Option<&'static Listed> {
    of_teacher(slot).map(|(listed, _)| listed).or_else(|| ours(slot))
}

fn of_teacher(slot: &str) -> Option<&'static (Listed, String)> {
    own_course::get()?.lessons.iter().find(|(listed, _)| listed.file == file_of(slot))
}

fn ours(slot: &str) -> Option<&'static Listed> {
    let (file, named) = Tongue::of_file(file_of(slot));
    LIST.iter().find(|it| it.is(&file) && named.is_none_or(|tongue| it.tongues.contains(&tongue)))
}

/// The file beside the page of a slot's lesson, which may have had another name. It is in `tongue`,
/// unless the slot names a language.
fn file_today(slot: &str, tongue: Tongue) -> String {
    let tongue = Tongue::of_file(file_of(slot)).1.unwrap_or(tongue);
    ours(slot).map_or_else(|| file_of(slot).to_owned(), |it| it.nearest(tongue).file(it.file))
}

/// Where a lesson is opened: where work in it is kept, even under a former name or that of a
/// translation, or else under today's.
pub(crate) fn place(slot: String) -> String {
    let Some(lesson) = ours(&slot).filter(|_| slot == file_of(&slot)) else { return slot };
    let named = Tongue::of_file(&slot).1;
    let names = |tongue: Tongue| lesson.files().map(move |file| tongue.file(file));
    let own = std::iter::once(slot.clone()).chain(names(named.unwrap_or_default()));
    let translated = lesson.tongues.iter().filter(|_| named.is_none()).flat_map(|it| names(*it));
    let mut kept =
        own.filter(|it| storage::is_kept(it)).chain(translated.filter(|it| storage::is_used(it)));
    kept.next().unwrap_or_else(|| file_today(&slot, Tongue::default()))
}

/// The text of a lesson that came with the reader's language, or with the teacher's course.
pub(crate) fn embedded(slot: &str, tongue: Tongue) -> Option<&'static str> {
    let is_first = file_today(slot, tongue) == Tongue::reader().file(ENTRANCE);
    let first = || is_first.then(|| our_file(ENTRANCE, Tongue::reader()))?;
    of_teacher(slot).map(|(_, text)| text.as_str()).or_else(first)
}

/// The lesson after this one. One outside our course leads to the guided visit, and a night on call
/// to none.
pub(crate) fn after(slot: &str) -> Option<&'static Listed> {
    let lesson = find(slot)?;
    match lesson.in_sequence || own_course::get().is_some() {
        true => find(course().lessons().skip_while(|file| *file != lesson.file).nth(1)?),
        false if is_night(lesson.file) => None,
        false => ours(ENTRANCE),
    }
}

/// Whether a lesson is somebody's first: its first command then waits at the prompt.
pub(crate) fn is_entrance(slot: &str) -> bool {
    ours(slot).is_some_and(|lesson| [ENTRANCE, "primeiro-servico.md"].contains(&lesson.file))
}

/// The lesson's file of a place where work is kept: `x.md`, or `x.md@…` for a work that came from
/// elsewhere. Empty for a free lab.
pub(crate) fn file_of(slot: &str) -> &str {
    match slot.find(".md@") {
        Some(at) => slot.get(..at + 3).unwrap_or(slot),
        None if slot.starts_with('@') => "",
        None => slot,
    }
}

fn is_rewritten(slot: &str) -> bool {
    editions(&file_today(slot, Tongue::default())) > 0
}

/// How many former texts a lesson's file has.
fn editions(file: &str) -> u32 {
    REWRITTEN.iter().find(|(name, _)| *name == file).map_or(0, |(_, count)| *count)
}

/// Which text a work needs that does not hold it, if the lesson has had others than today's.
pub(crate) fn former(slot: &str, brought: Option<&Head>) -> Option<Option<u64>> {
    if !is_rewritten(slot) {
        return None;
    }
    match brought {
        Some(head) => head.text.is_none().then_some(head.edition),
        None => storage::edition(slot),
    }
}

/// Whether a file is one of ours.
pub(crate) fn known(slot: &str) -> bool {
    ours(slot).is_some()
}

/// Brings a lesson from beside the page, in a language. If it does not come, `own` will do, which
/// is the text that its work holds. Without that, and with nothing open, the free lab opens.
pub(crate) fn bring(
    slot: &str,
    tongue: Tongue,
    own: Option<String>,
    nothing_open: bool,
    dispatch: &Callback<Action>,
) {
    let file = file_today(slot, tongue);
    let (slot, dispatch) = (slot.to_owned(), dispatch.clone());
    wasm_bindgen_futures::spawn_local(async move {
        let text = fetch(&file).await.or_else(|reason| own.ok_or(reason));
        came(slot, file, text, nothing_open, &dispatch);
    });
}

/// Brings the text in which a work was done, as [`bring`] does today's.
pub(crate) fn bring_former(
    slot: &str,
    wanted: Option<u64>,
    nothing_open: bool,
    dispatch: &Callback<Action>,
) {
    let file = file_today(slot, Tongue::default());
    let (slot, dispatch) = (slot.to_owned(), dispatch.clone());
    wasm_bindgen_futures::spawn_local(async move {
        let text = fetch_former(wanted, &file).await;
        came(slot, file, text, nothing_open, &dispatch);
    });
}

fn came(
    name: String,
    file: String,
    text: Result<String, String>,
    nothing_open: bool,
    dispatch: &Callback<Action>,
) {
    match text {
        Ok(text) => dispatch.emit(Action::Fetched { name, text }),
        Err(reason) => {
            dispatch.emit(Action::Notice(Notice::LessonFetch { file, reason }));
            if nothing_open {
                dispatch.emit(Action::FreeLab);
            }
        }
    }
}

/// The text in which a work was done, or today's if the course has no such text.
async fn fetch_former(wanted: Option<u64>, file: &str) -> Result<String, String> {
    let mut texts = BTreeMap::new();
    // Without its own text a work would be played, and then kept, with today's checks.
    fetch_editions(file, &mut texts).await?;
    let text = work::text_of(wanted, file, &|file| texts.get(file).cloned());
    text.ok_or_else(|| file.to_owned())
}

/// Adds all texts that one of our lessons has had, under the name that a work has for it.
pub(crate) async fn fetch_editions(
    file: &str,
    texts: &mut BTreeMap<String, String>,
) -> Result<(), String> {
    if texts.contains_key(file) {
        return Ok(());
    }
    let today = file_today(file, Tongue::default());
    for number in 1..=editions(&today) {
        let text = fetch(&work::former_file(&today, number)).await?;
        texts.insert(work::former_file(file, number), text);
    }
    texts.insert(file.to_owned(), fetch(&today).await?);
    Ok(())
}

async fn fetch(file: &str) -> Result<String, String> {
    let bytes = file_of_page(&["lessons/", file].concat()).await?;
    let text = String::from_utf8_lossy(&bytes).into_owned();
    Ok(with_figures(text, "lessons/", fetch_beside).await)
}

/// A lesson with those of its figures that can be fetched from its folder.
async fn with_figures(text: String, folder: &str, fetch: fn(&str) -> js_sys::Promise) -> String {
    let mut figures = Vec::new();
    for file in missing_figures(&text) {
        let address = [folder, &file].concat();
        figures.extend(bytes_of(fetch(&address), &address).await.map(|bytes| (file, bytes)));
    }
    attach(&text, &|file| Some(figures.iter().find(|it| it.0 == file)?.1.clone()), &[])
}

/// A file that lies beside the page, or why it did not come.
pub(crate) async fn file_of_page(address: &str) -> Result<Vec<u8>, String> {
    bytes_of(fetch_beside(address), address).await.map_err(|error| reason(&error))
}

/// Asks another page, whose owner learns nothing of this one.
fn fetch_elsewhere(address: &str) -> js_sys::Promise {
    let init = web_sys::RequestInit::new();
    init.set_credentials(web_sys::RequestCredentials::Omit);
    init.set_referrer_policy(web_sys::ReferrerPolicy::NoReferrer);
    gloo::utils::window().fetch_with_str_and_init(address, &init)
}

/// The words of what was thrown.
fn reason(error: &JsValue) -> String {
    let error_words = error.dyn_ref::<js_sys::Error>().map(|e| String::from(e.message()));
    error_words.or_else(|| error.as_string()).unwrap_or_default()
}

/// Longest text of a lesson from elsewhere.
const MOST: usize = 1 << 20;

/// Brings a lesson from another page. It comes as if it had been dropped.
pub(crate) fn bring_from(
    address: &str,
    dispatch: &Callback<Action>,
    take: fn(String, String) -> Action,
) {
    let (name, address, dispatch) = (file_name(address), raw(address), dispatch.clone());
    wasm_bindgen_futures::spawn_local(async move {
        let folder = address.trim_end_matches(|c| c != '/');
        let action = match bytes_of(fetch_elsewhere(&address), &address).await {
            Ok(bytes) if bytes.len() <= MOST => match lesson::format::encoding::decode(&bytes) {
                Ok(text) => take(name, with_figures(text, folder, fetch_elsewhere).await),
                Err(why) => Action::Notice(crate::files::refused(&address, &why)),
            },
            Ok(_) => elsewhere_failed(&address, "> 1 MB"),
            Err(error) => elsewhere_failed(&address, &reason(&error)),
        };
        dispatch.emit(action);
    });
}

fn elsewhere_failed(address: &str, reason: &str) -> Action {
    let (address, reason) = (address.to_owned(), reason.to_owned());
    Action::Notice(Notice::Elsewhere { address, reason })
}

/// A file's page on GitHub is not the file, and its button "Raw" leads to another address.
fn raw(address: &str) -> String {
    let page = |site: &str| address.strip_prefix("https://")?.strip_prefix(site);
    let file = page("github.com/").and_then(|path| {
        let (repository, file) = path.split_once("/blob/").or_else(|| path.split_once("/raw/"))?;
        let file = file.strip_prefix("refs/heads/").unwrap_or(file);
        Some(["https://raw.githubusercontent.com/", repository, "/", file].concat())
    });
    let gist = || {
        let path = page("gist.github.com/")?.split(['?', '#']).next()?.trim_end_matches('/');
        Some(["https://gist.githubusercontent.com/", path, "/raw"].concat())
    };
    file.or_else(gist).unwrap_or_else(|| address.to_owned())
}

/// The last part of an address, as a lesson's file that is none of ours.
fn file_name(address: &str) -> String {
    let path = address.split(['?', '#']).next().unwrap_or_default();
    let name = path.rsplit('/').find(|part| !part.is_empty()).unwrap_or_default();
    let name = name.strip_suffix(".md").unwrap_or(name);
    let own = if known(&[name, ".md"].concat()) { "-" } else { "" };
    [own, name, ".md"].concat()
}

#[wasm_bindgen]
extern "C" {
    /// The page has this function, and so has the simulator's worker.
    #[wasm_bindgen(js_name = fetch)]
    fn fetch_beside(address: &str) -> js_sys::Promise;
}

async fn bytes_of(answer: js_sys::Promise, address: &str) -> Result<Vec<u8>, JsValue> {
    let buffer = JsFuture::from(answered(answer, address).await?.array_buffer()?).await?;
    Ok(js_sys::Uint8Array::new(&buffer).to_vec())
}

async fn answered(answer: js_sys::Promise, address: &str) -> Result<Response, JsValue> {
    let answer = JsFuture::from(answer).await?;
    let answer: Response = answer.dyn_into()?;
    if !answer.ok() {
        return Err(JsValue::from_str(&format!("{} {}", answer.status(), address)));
    }
    Ok(answer)
}

/// The machines of a free lab kept there: `@3 managers, 2 workers`; else one machine.
pub(crate) fn model_of(slot: &str) -> Model {
    let Some(cluster) = slot.strip_prefix('@').and_then(Cluster::parse) else {
        return Model::Loose(1);
    };
    let machines = u32::try_from(cluster.machines.len()).unwrap_or(1);
    if cluster.are_servers {
        Model::Servers(machines)
    } else {
        Model::of(cluster.managers, machines)
    }
}

/// The command that stands in the prompt at first: the first one of the first step's text.
pub(crate) fn first_command(lesson: &Lesson) -> Option<(String, String)> {
    first_command_in(&lesson.steps.first()?.body)
}

/// The machine and the line of the first command in a step's text.
pub(crate) fn first_command_in(body: &[Block]) -> Option<(String, String)> {
    body.iter().flat_map(commands_of).next()
}

/// The machine and the line of each command that a block offers.
fn commands_of(block: &Block) -> Vec<(String, String)> {
    let Block::Fence { info, text, .. } = block else { return Vec::new() };
    let all = prose::commands(text).into_iter().filter(|_| info == "console");
    all.map(|(machine, line, _)| (machine, line)).collect()
}

/// The machines that a step is about, in the order of its commands: those of its text, and then
/// those of its solution.
pub(crate) fn about(step: &StepView, solution: &[Todo]) -> Vec<String> {
    let in_text = step.body.iter().flat_map(commands_of).map(|(machine, _)| machine);
    let in_solution = solution.iter().filter_map(|todo| {
        let Todo::Command { machine, .. } = todo else { return None };
        Some(machine.clone())
    });
    let mut machines = Vec::new();
    for machine in in_text.chain(in_solution) {
        if !machines.contains(&machine) {
            machines.push(machine);
        }
    }
    machines
}

/// The part of a step's text that says what to do now: the first command that is not among those
/// `run`, with the words that lead to it. When all have run, it is what stands behind the last.
pub(crate) fn instruction(body: &[Block], run: &[&str]) -> Vec<Block> {
    let is_due = |block: &Block| commands_of(block).iter().any(|it| !run.contains(&it.1.as_str()));
    let part = match body.iter().position(is_due) {
        Some(at) => &body[at.saturating_sub(1)..=at],
        None => body.rsplit(|block| !commands_of(block).is_empty()).next().unwrap_or_default(),
    };
    part.to_vec()
}

/// A step's first way through, as a person reads it.
pub(crate) fn solution(step: &StepView, fill: &dyn Fn(&str) -> String) -> Vec<Todo> {
    let entry = |entry: &Entry| match &entry.action {
        transcript::Action::Command { machine, text } => {
            Some(Todo::Command { machine: fill(machine), line: fill(text) })
        }
        transcript::Action::Answer { id, value } => {
            let ask = step.asks.iter().find(|(ask, _)| ask.id == *id);
            Some(Todo::Answer(ask.map_or_else(|| fill(value), |(ask, _)| ask.worded(&fill(value)))))
        }
        transcript::Action::Verb(verb) => match verb {
            Verb::Wait { ms } => Some(Todo::Wait(ms.div_ceil(1000))),
            Verb::Kill { service, slot } => {
                Some(Todo::Kill([&fill(service), ".", &slot.to_string()].concat()))
            }
            Verb::Add(_) => Some(Todo::AddMachine),
            Verb::CtrlC => Some(Todo::Interrupt),
            Verb::PowerOff(_)
            | Verb::PowerOn(_)
            | Verb::Cut(_)
            | Verb::Heal(_)
            | Verb::Close(..)
            | Verb::Open(..)
            | Verb::Freeze(_)
            | Verb::Thaw(_) => verb.typed(Tongue::reader()).map(|line| Todo::Words(fill(&line))),
            // no lesson asks for these in a solution: they set the scene
            Verb::Settle
            | Verb::Slow { .. }
            | Verb::Split(_)
            | Verb::PullFail(_)
            | Verb::Fill(_)
            | Verb::CtrlD => None,
        },
    };
    step.solutions.first().into_iter().flat_map(|t| &t.entries).filter_map(entry).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_from_elsewhere_is_a_file_of_its_own() {
        let page = "https://github.com/ana/aulas/blob/main/swarm/malha.md";
        let file = "https://raw.githubusercontent.com/ana/aulas/main/swarm/malha.md";
        assert_eq!(raw(page), file);
        assert_eq!(raw(file), file);
        assert_eq!(raw(&page.replace("/blob/", "/raw/")), file);
        assert_eq!(raw(&page.replace("/blob/", "/raw/refs/heads/")), file);
        let gist = "https://gist.github.com/ana/0a1b2c3d4e5f";
        assert_eq!(raw(gist), "https://gist.githubusercontent.com/ana/0a1b2c3d4e5f/raw");
        assert_eq!(file_name(file), "malha.md");
        assert_eq!(file_name("https://a.b/texto?x=1.md"), "texto.md");
        let ours = LIST[0].file;
        assert_eq!(file_name(&format!("https://a.b/{ours}")), format!("-{ours}"));
    }

    #[test]
    fn a_lesson_comes_after_those_recommended_before() {
        for (place, lesson) in LIST.iter().enumerate() {
            assert!(lesson.before.iter().all(|before| *before < place), "{lesson:?}");
            assert!(lesson.steps > 0, "{lesson:?}");
        }
        assert!(LIST[0].before.is_empty() && LIST.iter().any(|lesson| lesson.before.len() > 1));
    }

    #[test]
    fn a_translation_is_the_same_lesson() {
        let (english, original) = ("servico-e-convergencia.en.md", "servico-e-convergencia.md");
        assert_eq!(find(&format!("{english}@1f")).unwrap().file, original);
        assert_eq!(after(english), find("revisao-do-swarm.md"));
        assert_eq!(file_today(original, Tongue::English), english);
        assert_eq!(file_today(english, Tongue::Spanish), english);
        assert!(!known("jobs.fr.md"));
        let only = Listed { tongues: &[Tongue::Portuguese], ..LIST[0] };
        assert_eq!(only.nearest(Tongue::Spanish), Tongue::Portuguese);
    }

    #[test]
    fn the_course_file_gives_the_order() {
        assert_eq!(after("01-primeiro-servico.md"), find(ENTRANCE));
        assert_eq!(after("38-projeto-final.md"), None);
        assert_eq!(after("compose.md"), find(ENTRANCE));
        let own = Tongue::default();
        assert_eq!(file_today("10-unico-gerente.md", own), "de-um-para-tres-gerentes.md");
        assert!(embedded("01-visita-guiada.md", own).is_some());
        assert!(
            embedded(LIST[0].file, own).is_none() && embedded(ENTRANCE, Tongue::English).is_none()
        );
    }

    #[test]
    fn a_renamed_lesson_keeps_its_former_names() {
        let renamed = Listed { file: "09-novo.md", formerly: &[("04-velho.md", 1)], ..LIST[0] };
        assert!(renamed.is("09-novo.md") && renamed.is("04-velho.md") && !renamed.is(LIST[0].file));
        let mut names: Vec<&str> = LIST.iter().flat_map(Listed::files).collect();
        names.sort_unstable();
        assert!(names.is_sorted_by(|one, next| one < next), "two lessons share a name: {names:?}");
    }

    #[test]
    fn a_place_says_its_lesson() {
        assert_eq!(file_of("05-x.md"), "05-x.md");
        assert_eq!(file_of("05-x.md@1f"), "05-x.md");
        assert_eq!(file_of("@1f"), "");
        assert_eq!(file_of("a@b.md"), "a@b.md");
    }
}
