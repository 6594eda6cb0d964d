//! Brings a lesson's text from beside the page, or a file from another site.

use crate::shared::{LabCommand, Notice};
use crate::state::Action;
use crate::storage::Slot;
use lesson::work;
use locale::Language;
use std::collections::BTreeMap;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use web_common::browser::{bytes_of, reason, reply_of, with_figures};
use web_common::lessons::{fetch, fetch_editions, file_today};
use wire::files::refused;
use yew::Callback;

/// Brings a lesson from beside the page, in a language. If it does not come, `own` will do, which
/// is the text that its work holds.
pub(super) fn bring(
    slot: &Slot,
    language: Language,
    own: Option<String>,
    dispatch: &Callback<Action>,
) {
    let file = file_today(slot.file(), language);
    let (slot, dispatch) = (slot.clone(), dispatch.clone());
    wasm_bindgen_futures::spawn_local(async move {
        let text = fetch(&file).await.or_else(|reason| own.ok_or(reason));
        dispatch.emit(came(slot, file, text));
    });
}

/// Brings the text in which a work was done, as [`bring`] does today's.
pub(super) fn bring_former(slot: &Slot, wanted: Option<u64>, dispatch: &Callback<Action>) {
    let file = file_today(slot.file(), Language::default());
    let (slot, dispatch) = (slot.clone(), dispatch.clone());
    wasm_bindgen_futures::spawn_local(async move {
        let text = fetch_former(wanted, &file).await;
        dispatch.emit(came(slot, file, text));
    });
}

fn came(slot: Slot, file: String, text: Result<String, String>) -> Action {
    let text = text.map_err(|reason| Box::new(wire::Notice::LessonFetch { file, reason }.into()));
    Action::labs(LabCommand::Came(slot, text))
}

/// The text in which a work was done, or today's if the course has no such text.
async fn fetch_former(wanted: Option<u64>, file: &str) -> Result<String, String> {
    // The editions are kept last, so a work in today's text must not need them.
    let today = fetch(file).await?;
    if wanted == Some(work::edition(&today)) {
        return Ok(today);
    }
    let mut texts = BTreeMap::new();
    // Without its own text a work would be played, and then kept, with today's checks.
    fetch_editions(file, &mut texts).await?;
    let text = work::text_of(wanted, file, &|file| texts.get(file).cloned());
    text.ok_or_else(|| file.to_owned())
}

/// How long GitHub may take for one answer.
const PATIENCE_MS: u32 = 60_000;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = AbortSignal, js_name = timeout)]
    fn signal_after(ms: u32) -> Result<web_sys::AbortSignal, JsValue>;

    #[wasm_bindgen(js_namespace = transfer, js_name = whole)]
    fn download_with(address: &str, options: &web_sys::RequestInit) -> js_sys::Promise;
}

/// The options of a request to another site, whose owner learns nothing of this one.
fn anonymous() -> web_sys::RequestInit {
    let init = web_sys::RequestInit::new();
    init.set_credentials(web_sys::RequestCredentials::Omit);
    init.set_referrer_policy(web_sys::ReferrerPolicy::NoReferrer);
    init
}

fn download_elsewhere(address: &str) -> js_sys::Promise {
    download_with(address, &anonymous())
}

/// Asks once, and gives the answer whatever its status is.
fn fetch_elsewhere(address: &str) -> js_sys::Promise {
    let init = anonymous();
    // An older browser lacks this signal, and waits as long as it likes.
    init.set_signal(signal_after(PATIENCE_MS).ok().as_ref());
    gloo::utils::window().fetch_with_str_and_init(address, &init)
}

/// Asks these addresses side by side, and gives the simulator their replies.
pub(super) fn ask_github(addresses: Vec<String>, dispatch: Callback<Action>) {
    let asked = Vec::from_iter(addresses.iter().map(|address| fetch_elsewhere(address)));
    // The replies are awaited in turn, and a later failure must not count as unhandled meanwhile.
    let _watched = js_sys::Promise::all_settled(&js_sys::Array::from_iter(&asked));
    wasm_bindgen_futures::spawn_local(async move {
        let mut replies = Vec::new();
        for answer in asked {
            replies.push(reply_of(answer).await);
        }
        dispatch.emit(Action::Terminal(crate::terminal::Action::Fetched(addresses, replies)));
    });
}

/// Longest text of a lesson from elsewhere.
const MAX: usize = 1 << 20;

/// Brings a lesson from another page. It comes as if it had been dropped.
pub(super) fn bring_from(
    address: &str,
    dispatch: &Callback<Action>,
    take: fn(String, String) -> Action,
) {
    let (name, address, dispatch) = (file_name(address), raw(address), dispatch.clone());
    wasm_bindgen_futures::spawn_local(async move {
        let folder = address.trim_end_matches(|c| c != '/');
        let action = match bytes_of(download_elsewhere(&address)).await {
            Ok(bytes) if bytes.len() <= MAX => match lesson::format::encoding::decode(&bytes) {
                Ok(text) => take(name, with_figures(text, folder, download_elsewhere).await),
                Err(why) => Action::Notice(refused(&address, &why).into()),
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

/// The last part of an address, as a lesson's file.
fn file_name(address: &str) -> String {
    let path = address.split(['?', '#']).next().unwrap_or_default();
    let name = path.rsplit('/').find(|part| !part.is_empty()).unwrap_or_default();
    let name = name.strip_suffix(".md").unwrap_or(name);
    [name, ".md"].concat()
}

#[cfg(test)]
mod tests {
    use super::*;
    use web_common::lessons::list;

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
        let ours = list()[0].file;
        let opened = LabCommand::dropped(&file_name(&format!("https://a.b/{ours}")), String::new());
        assert_eq!(opened.slot(), Some(&Slot::Lesson(format!("-{ours}"))));
    }
}
