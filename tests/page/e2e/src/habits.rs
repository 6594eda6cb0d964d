//! What many journeys and the keeper of corpora do in our page.

use crate::Journey;
use crate::key::ENTER;
use anyhow::{Context, Result};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::json;
use std::fs;
use std::path::Path;

impl Journey {
    /// The file that the share menu makes of the map, as `svg` or `png`.
    pub fn saved_slide(&self, kind: &str) -> Result<Vec<u8>> {
        let save = "return (async () => { const own = download; \
            const made = new Promise((done) => { download = done }); \
            document.querySelector(`[data-picture=${arguments[0]}]`).click(); \
            const file = await made; download = own; \
            return [...new Uint8Array(await file.arrayBuffer())] })()";
        self.click("[data-menu=share]")?;
        self.see("[data-to-save]")?;
        let bytes = serde_json::from_value(self.script(save, &json!([kind]))?)?;
        self.activate("[data-menu=share][aria-expanded=true]")?;
        Ok(bytes)
    }

    /// Waits for an element.
    pub fn see(&self, css: &str) -> Result<()> {
        self.wait_until(&format!("document.querySelector({})", json!(css)))
    }

    /// Opens one of the teachers' tools from the course's home.
    pub fn teachers_tool(&self, tool: &str) -> Result<()> {
        for css in ["[data-lesson-menu]", "[data-teachers]", &format!("[data-teach={tool}]")] {
            self.press(css)?;
        }
        Ok(())
    }

    /// Gives a course's files to the teachers' builder, and waits until it offers the package with
    /// this label, which shows that it has read them.
    pub fn build_course(&self, files: &[(&str, &str)], label: &str) -> Result<()> {
        self.goto("?cluster=1 machine")?;
        self.see("[data-simulator=here] [data-terminal-input]")?;
        self.teachers_tool("course")?;
        self.see(".builder")?;
        self.drop_on("body", files)?;
        self.keep_downloads()?;
        self.wait_for_text("[data-build=scorm]", label)
    }

    /// Lets go of files over an element: their names and texts.
    pub fn drop_on(&self, css: &str, files: &[(&str, &str)]) -> Result<()> {
        let body = "const dataTransfer = new DataTransfer(); \
        for (const [name, text] of arguments[1]) dataTransfer.items.add(new File([text], name)); \
        document.querySelector(arguments[0]).dispatchEvent( \
            new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))";
        self.script(body, &json!([css, files])).map(drop)
    }

    /// Gives files to the button with this `data-open-file`.
    pub fn choose_files(&self, button: &str, files: &[(&str, &str)]) -> Result<()> {
        let body = "const chosen = new DataTransfer(); \
        for (const [name, text] of arguments[0]) chosen.items.add(new File([text], name)); \
        const input = document.querySelector(`[data-open-file=${arguments[1]}]`); \
        input.files = chosen.files; input.dispatchEvent(new Event('change', { bubbles: true }))";
        self.script(body, &json!([files, button])).map(drop)
    }

    /// Gives the grading screen the teacher's own lessons, and waits until it lists them.
    pub fn choose_own_lessons(&self, files: &[(&str, &str)]) -> Result<()> {
        self.choose_files("own-lessons", files)?;
        files.iter().try_for_each(|(name, _)| {
            let listed = "document.querySelector('[data-part=files]')?.textContent";
            self.wait_until(&format!("{listed}.includes({})", json!(name)))
        })
    }

    /// Asks the grading screen for the sheets of a Moodle item with this maximum.
    pub fn export_for_moodle(&self, maximum: &str) -> Result<()> {
        self.see(".class [name=maximum]")?;
        self.script("delete window.offered", &json!([]))?;
        self.type_into(".class [name=maximum]", maximum)?;
        self.click("[data-class=moodle]")
    }

    /// From now on a file that the page offers is kept in the page, as `window.offered`.
    pub fn keep_downloads(&self) -> Result<()> {
        let keep = "const make = URL.createObjectURL; \
        URL.createObjectURL = (blob) => { window.offered = blob; return make(blob); };";
        self.script(keep, &json!([])).map(drop)
    }

    /// Waits for the file of all works. To the question after a first name, all work is ours.
    pub fn own_works(&self) -> Result<String> {
        self.wait_until("window.offered || document.querySelector('[data-reply=rename]')")?;
        self.activate("[data-reply=rename]")?;
        self.offered_text()
    }

    /// Types a student into the entrance of an exam.
    pub fn enter_exam(&self, name: &str, key: &str) -> Result<()> {
        self.see("[data-gate]")?;
        self.script("document.querySelector('[data-gate]').reset()", &json!([]))?;
        self.type_into("[data-gate] [name=name]", name)?;
        self.type_into("[data-gate] [name=key]", &format!("{key}{ENTER}"))
    }

    /// The text of the file that was offered last.
    pub fn offered_text(&self) -> Result<String> {
        self.wait_until("!!window.offered")?;
        let text = self.script("return window.offered.text()", &json!([]))?;
        text.as_str().map(str::to_owned).context("no file was offered")
    }

    /// The end of the address that the page offers.
    pub fn offered_link(&self) -> Result<String> {
        self.see("[data-link]")?;
        let link = self.script("return document.querySelector('[data-link]').value", &json!([]))?;
        let rest = link.as_str().and_then(|link| link.get(self.address().len()..));
        rest.map(str::to_owned).context("no link")
    }

    /// Unpacks the archive that the page offers into a folder.
    pub fn unpack_offered(&self, folder: &Path) -> Result<()> {
        self.wait_until("!!window.offered")?;
        let read = "return new Promise((done) => { const reader = new FileReader(); \
        reader.onload = () => done(reader.result.split(',')[1]); reader.readAsDataURL(offered); })";
        let zip = BASE64_STANDARD.decode(self.script(read, &json!([]))?.as_str().unwrap_or(""))?;
        let archive = rawzip::ZipArchive::from_slice(&zip)?;
        for entry in archive.entries() {
            let entry = entry?;
            let file = folder.join(str::from_utf8(entry.file_path().as_bytes())?);
            fs::create_dir_all(file.parent().context("no folder")?)?;
            let packed = archive.get_entry(entry.wayfinder())?.data();
            fs::write(
                file,
                miniz_oxide::inflate::decompress_to_vec(packed).ok().context("damaged")?,
            )?;
        }
        Ok(())
    }

    /// Lets the home list the route at this place of its selector.
    pub fn choose_route(&self, place: usize) -> Result<()> {
        self.see("[data-route]")?;
        let choose = "const list = document.querySelector('[data-route]');
            list.selectedIndex = arguments[0];
            list.dispatchEvent(new Event('change', { bubbles: true }));";
        self.script(choose, &json!([place]))?;
        self.see(&format!("[data-listed-route='{place}']"))
    }

    /// Clicks something of the home. It may stand in a fold, or only in the whole course.
    pub fn pick(&self, css: &str) -> Result<()> {
        if css.starts_with("[data-open-lesson") {
            self.see(".home")?;
            if !self.has(css)? && self.has("[data-route]")? {
                self.choose_route(1)?;
            }
        }
        self.see(css)?;
        let fold = format!(".tucked:not([open]):has({css}) > summary");
        if self.has(&fold)? {
            self.click(&fold)?;
        }
        self.click(css)
    }

    /// Waits for an element, and clicks it.
    pub fn press(&self, css: &str) -> Result<()> {
        self.see(css)?;
        self.click(css)
    }
}
