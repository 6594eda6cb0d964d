//! What both programs ask of the browser: the date, and files by their addresses.

use authoring::file_import::github::{MAX_READ, Reply};
use lesson::format::attached::{attach, missing_figures};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    /// Downloads a file, with retries. The page and the simulator's worker both run
    /// `web/transfer.js`.
    #[wasm_bindgen(js_namespace = transfer, js_name = whole)]
    pub(crate) fn fetch_beside(address: &str) -> js_sys::Promise;

    /// The answer to a fetch. Taking it from `web-sys` would compile that library, and so this
    /// crate, once for each program.
    type Response;
    #[wasm_bindgen(method, getter)]
    fn ok(this: &Response) -> bool;
    #[wasm_bindgen(method, getter)]
    fn status(this: &Response) -> u16;
    #[wasm_bindgen(method, js_name = arrayBuffer)]
    fn array_buffer(this: &Response) -> js_sys::Promise;
}

/// The present instant on this device's clock.
pub fn now() -> lesson::work::Date {
    let now = js_sys::Date::new_0();
    lesson::work::Date { ms: now.get_time() as i64, zone: -now.get_timezone_offset() as i32 }
}

/// A file that lies beside the page, or why it did not come.
pub async fn file_of_page(address: &str) -> Result<Vec<u8>, String> {
    bytes_of(fetch_beside(address)).await.map_err(|error| reason(&error))
}

/// Like [`file_of_page`], for many files. Some are on their way at a time, so that a slow line's
/// delay is not paid for each one.
pub async fn files_of_page(addresses: &[String]) -> Result<Vec<Vec<u8>>, String> {
    let mut files = Vec::new();
    for batch in addresses.chunks(24) {
        let asked: Vec<_> = batch.iter().map(|address| fetch_beside(address)).collect();
        for download in asked {
            files.push(bytes_of(download).await.map_err(|error| reason(&error))?);
        }
    }
    Ok(files)
}

/// A lesson with those of its figures that can be fetched from its folder.
pub async fn with_figures(
    text: String,
    folder: &str,
    fetch: fn(&str) -> js_sys::Promise,
) -> String {
    let mut figures = Vec::new();
    for file in missing_figures(&text) {
        let address = [folder, &file].concat();
        figures.extend(bytes_of(fetch(&address)).await.map(|bytes| (file, bytes)));
    }
    attach(&text, &|file| Some(figures.iter().find(|it| it.0 == file)?.1.clone()), &[])
}

/// The words of what was thrown.
pub fn reason(error: &JsValue) -> String {
    let error_words = error.dyn_ref::<js_sys::Error>().map(|e| String::from(e.message()));
    error_words.or_else(|| error.as_string()).unwrap_or_default()
}

/// The result of a download by `transfer.whole`.
pub async fn bytes_of(download: js_sys::Promise) -> Result<Vec<u8>, JsValue> {
    let buffer = JsFuture::from(download).await?;
    Ok(js_sys::Uint8Array::new(&buffer).to_vec())
}

/// The answer to a fetch from GitHub, whose status says more than that it has failed.
pub async fn reply_of(answer: js_sys::Promise) -> Reply {
    let Ok(answer) = JsFuture::from(answer).await else { return Reply::Nothing };
    let answer: Response = answer.unchecked_into();
    if !answer.ok() {
        return Reply::Status(answer.status());
    }
    let Ok(buffer) = JsFuture::from(answer.array_buffer()).await else { return Reply::Nothing };
    let bytes = js_sys::Uint8Array::new(&buffer);
    if bytes.length() as usize > MAX_READ { Reply::TooLarge } else { Reply::Body(bytes.to_vec()) }
}
