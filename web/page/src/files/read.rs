//! Reads the files and folders that a person handed to the page.

use authoring::archive::is_system_file;
use authoring::file_import::LEFT_OUT;
use grading::{has_ending, may_hold_work};
use js_sys::{Array, Function, Promise, Uint8Array};
use locale::{Text, text};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use wire::files::{FOR_MACHINE, Read};

/// Files and folders that are read at once.
pub(crate) const MAX: usize = 2000;
/// Bytes of a work or a lesson.
const LARGEST: f64 = 32_000_000.0;
/// Bytes of a ZIP, in which a class's pictures lie beside its works. Page and simulator each hold
/// several copies of it.
const LARGEST_ZIP: f64 = 128_000_000.0;

#[wasm_bindgen]
extern "C" {
    /// A `File` or a `FileSystemEntry`. Browsers name the class of an entry differently, so its
    /// properties tell what it is.
    type Entry;
    #[wasm_bindgen(method, getter)]
    fn name(this: &Entry) -> String;
    #[wasm_bindgen(method, getter, js_name = isDirectory)]
    fn is_directory(this: &Entry) -> Option<bool>;
    #[wasm_bindgen(method, getter, js_name = fullPath)]
    fn full_path(this: &Entry) -> Option<String>;
    #[wasm_bindgen(method, getter, js_name = webkitRelativePath)]
    fn relative_path(this: &Entry) -> Option<String>;
    #[wasm_bindgen(method)]
    fn file(this: &Entry, done: &Function, failed: &Function);
    #[wasm_bindgen(method, js_name = createReader)]
    fn reader(this: &Entry) -> Reader;

    type Reader;
    #[wasm_bindgen(method, js_name = readEntries)]
    fn entries(this: &Reader, done: &Function, failed: &Function);
}

/// All files, those in folders too, in the order of their paths. None if there are too many.
pub(crate) async fn read(mut left: Vec<JsValue>) -> Option<Vec<Read>> {
    let (mut files, mut seen) = (Vec::<Read>::new(), 0);
    while let Some(entry) = left.pop() {
        let entry: Entry = entry.unchecked_into();
        let path = entry.full_path().or_else(|| entry.relative_path());
        let path = path.filter(|path| !path.is_empty()).unwrap_or_else(|| entry.name());
        let path = path.trim_start_matches('/').to_owned();
        if is_system_file(&path) {
            continue;
        }
        // Such a folder is not read. An empty file stands for it, so that a machine can name it.
        if let Some(folder) = generated_folder(&path) {
            if let Err(place) = files.binary_search_by(|file| file.path.cmp(&folder)) {
                files.insert(place, Read::of_text(&folder, ""));
            }
            continue;
        }
        seen += 1;
        if seen > MAX {
            return None;
        }
        let bytes = match entry.is_directory() {
            Some(true) if list(&entry, &mut left).await.is_ok() => {
                continue;
            }
            Some(true) => Err(UNREAD),
            Some(false) | None => bytes(entry, &path).await,
        };
        let bytes = bytes.map_err(|why| why.to_string());
        files.insert(files.partition_point(|file| file.path < path), Read { path, bytes });
    }
    Some(files)
}

/// The folder of [`LEFT_OUT`] in which a path lies, unless the person chose that very folder.
fn generated_folder(path: &str) -> Option<String> {
    let names: Vec<&str> = path.split('/').collect();
    let last = (1..names.len()).find(|place| LEFT_OUT.contains(&names[*place]))?;
    Some(names[..=last].join("/") + "/")
}

const UNREAD: Text = text!("page.file-unread");

/// A browser gives a folder's entries a hundred at a time.
async fn list(folder: &Entry, into: &mut Vec<JsValue>) -> Result<(), JsValue> {
    let reader = folder.reader();
    loop {
        let some = Promise::new(&mut |done, failed| reader.entries(&done, &failed));
        let some: Array = JsFuture::from(some).await?.unchecked_into();
        if some.length() == 0 {
            return Ok(());
        }
        into.extend(some.iter());
    }
}

async fn bytes(entry: Entry, path: &str) -> Result<Vec<u8>, Text> {
    let file: File = if entry.is_directory().is_some() {
        let file = Promise::new(&mut |done, failed| entry.file(&done, &failed));
        JsFuture::from(file).await.map_err(|_| UNREAD)?.unchecked_into()
    } else {
        entry.unchecked_into()
    };
    let is_zip = has_ending(path, "zip");
    if is_zip && file.size() > LARGEST_ZIP {
        return Err(text!("page.zip-too-large"));
    }
    if !is_zip && may_hold_work(path) && file.size() > LARGEST {
        return Err(text!("page.file-too-large"));
    }
    // The start of any other file tells what it is, and whether a machine takes it.
    let end = if may_hold_work(path) { file.size() } else { (FOR_MACHINE + 1) as f64 };
    let part = file.slice_with_f64_and_f64(0.0, end).map_err(|_| UNREAD)?;
    let buffer = JsFuture::from(part.array_buffer()).await.map_err(|_| UNREAD)?;
    Ok(Uint8Array::new(&buffer).to_vec())
}
