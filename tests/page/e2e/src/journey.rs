//! One person with one browser on the built page.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::thread::{self, sleep};
use std::time::{Duration, Instant};
use std::{env, fs};

use anyhow::{Context, Error, Result, bail};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use xtask::{folder, server};

use crate::device::Line;
use crate::webdriver::{Browser, Session};

/// How long a wait goes on before it fails. The same for every wait: how fast something comes is a
/// figure (`cargo xtask figures`), and a busy machine is no fault of the page.
const PATIENCE: Duration = Duration::from_secs(120);
/// The pause between two looks of a wait.
const POLL: Duration = Duration::from_millis(50);

/// WebDriver's errors for an element that is still to be drawn, or was drawn again meanwhile.
const NOT_YET: [&str; 4] =
    ["no such element", "stale element", "element not interactable", "element click intercepted"];

/// The system chooses the port, since a server stays until all journeys have ended.
const ANY_PORT: u16 = 0;

/// Where the page stands on its server: an address in it that is not relative finds nothing.
const PREFIX: &str = "/some/where/";

/// A browser that has the page's address and, after [`Journey::goto`], shows it.
pub struct Journey {
    session: Session,
    address: String,
    pub(crate) line: Arc<Line>,
}

impl Journey {
    /// Serves the built page under a sub path, as GitHub Pages does, and starts a browser with
    /// an empty profile.
    ///
    /// # Errors
    /// When no page is built or there is no browser.
    pub fn start() -> Result<Self> {
        Self::begin(page()?)
    }

    /// The same with the page in another folder.
    ///
    /// # Errors
    /// As [`Journey::start`].
    pub fn start_on(folder: &Path) -> Result<Self> {
        Self::begin(folder.to_path_buf())
    }

    /// The same with a copy of the built page, which the journey may change or take away.
    ///
    /// # Errors
    /// As [`Journey::start`], and when nothing can be copied.
    pub fn start_with_copy(copy: &Path) -> Result<Self> {
        Self::copy_page(copy)?;
        Self::begin(copy.to_path_buf())
    }

    /// Puts the built page there.
    ///
    /// # Errors
    /// When no page is built or a file cannot be written.
    pub fn copy_page(copy: &Path) -> Result<()> {
        folder::copy(&page()?, copy, &|_| true)
    }

    /// The lessons of the built page, as `?licao=` names them.
    ///
    /// # Errors
    /// When no page is built.
    pub fn lessons() -> Result<Vec<String>> {
        let files = fs::read_dir(page()?.join("lessons"))?.flatten();
        let stem = |name: String| Some(name.strip_suffix(".md")?.to_owned());
        let stems = files.filter_map(|file| stem(file.file_name().into_string().ok()?));
        let others = ["README", "comum", "curso"];
        let is_lesson = |stem: &String| !others.contains(&stem.as_str()) && !stem.contains('.');
        Ok(stems.filter(is_lesson).collect())
    }

    fn begin(folder: PathBuf) -> Result<Self> {
        let listener = server::bind(ANY_PORT)?;
        let address = format!("http://127.0.0.1:{}{PREFIX}", listener.local_addr()?.port());
        let journey = Self { session: Session::start()?, address, line: Arc::default() };
        let line = journey.line.clone();
        thread::spawn(move || {
            let send = move |address: &str, bytes: &[u8], to: &_| line.send(address, bytes, to);
            server::serve_over(&listener, &folder, PREFIX, &send);
        });
        journey.viewport(1280, 800)?;
        Ok(journey)
    }

    /// Where the page is.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// Opens the page; `rest` may hold a query and a fragment.
    ///
    /// # Errors
    /// When it does not load.
    pub fn goto(&self, rest: &str) -> Result<()> {
        // A change of the fragment alone would not load the page again.
        self.load("url", &json!({ "url": "about:blank" }))?;
        self.load("url", &json!({ "url": format!("{}{rest}", self.address) }))
    }

    /// Gives a command that loads a page, and waits until the new document is complete. The page
    /// itself is asked: ChromeDriver's own wait loses pages that are left while they load.
    fn load(&self, command: &str, body: &Value) -> Result<()> {
        self.script("document.isLeft = true", &json!([]))?;
        self.session.post(command, body)?;
        self.wait_until("!document.isLeft && document.readyState === 'complete'")
    }

    /// Serves another folder beside the page, as another site, and opens it. `make` gets this
    /// page's address and makes the folder.
    ///
    /// # Errors
    /// When it cannot be made, or does not load.
    pub fn visit(&self, make: impl FnOnce(&str) -> Result<PathBuf>) -> Result<()> {
        let folder = make(&self.address)?;
        let listener = server::bind(ANY_PORT)?;
        let address = format!("http://127.0.0.1:{}/", listener.local_addr()?.port());
        thread::spawn(move || server::serve(&listener, &folder, "/"));
        self.open_address(&address)
    }

    /// Opens a page that another server has.
    ///
    /// # Errors
    /// When it does not load.
    pub fn open_address(&self, address: &str) -> Result<()> {
        self.load("url", &json!({ "url": address }))
    }

    /// From now on everything happens in the frame that fits; with none, in the page around it.
    ///
    /// # Errors
    /// When there is none.
    pub fn enter_frame(&self, css: Option<&str>) -> Result<()> {
        let frame = match css {
            // the name of the protocol's references to elements
            Some(css) => json!({
                "element-6066-11e4-a52e-4f735466cecf": self.on(css, Ok)?
            }),
            None => Value::Null,
        };
        self.session.post("frame", &json!({ "id": frame })).map(drop)
    }

    /// Opens the one-file edition as a double click does, from the disk.
    ///
    /// # Errors
    /// When none was made.
    pub fn open_one_file(&self) -> Result<()> {
        let file = env::var("ENXAME_ONE_FILE").context("`cargo xtask test journeys` makes it")?;
        self.open_file(Path::new(&file))
    }

    /// Opens a document from the disk.
    ///
    /// # Errors
    /// When it does not load.
    pub fn open_file(&self, file: &Path) -> Result<()> {
        self.load("url", &json!({ "url": format!("file://{}", file.display()) }))
    }

    /// Loads the page again, with what it has stored.
    ///
    /// # Errors
    /// When it does not load.
    pub fn reload(&self) -> Result<()> {
        self.load("refresh", &json!({}))
    }

    /// Whether an element fits the selector now.
    ///
    /// # Errors
    /// When the browser is gone or the selector is wrong.
    pub fn has(&self, css: &str) -> Result<bool> {
        self.script("return document.querySelector(arguments[0]) !== null", &json!([css]))
            .map(|found| found == true)
    }

    /// The text of the first element that fits, as it is shown.
    ///
    /// # Errors
    /// When there is none.
    pub fn text(&self, css: &str) -> Result<String> {
        // The drivers' own answers will not do: WebKit's has hidden text and no line ends, and
        // Chromium's lacks the rows above the top of a terminal.
        let shown = "const it = document.querySelector(arguments[0]); \
            return it?.getClientRects().length ? it.innerText : ''";
        let text = self.on(css, |_| self.script(shown, &json!([css])))?;
        Ok(text.as_str().unwrap_or("").to_owned())
    }

    /// Clicks the first element that fits, in its middle, as a person would.
    ///
    /// # Errors
    /// When there is none, or something lies over it.
    pub fn click(&self, css: &str) -> Result<()> {
        self.on(css, |element| self.act(&format!("element/{element}/click"), &json!({})))
    }

    /// Does something with the first element that fits, as soon as the element is ready for it.
    fn on<T>(&self, css: &str, action: impl Fn(String) -> Result<T>) -> Result<T> {
        let deadline = Instant::now() + PATIENCE;
        let is_early = |error: &Error| NOT_YET.iter().any(|e| error.to_string().starts_with(e));
        loop {
            match self.session.element(css).and_then(&action) {
                Err(error) if is_early(&error) && Instant::now() < deadline => sleep(POLL),
                result => return result.with_context(|| css.to_owned()),
            }
        }
    }

    /// Sends keys or a movement of the mouse, and lets the page draw the result.
    fn act(&self, command: &str, body: &Value) -> Result<()> {
        self.session.post(command, body)?;
        self.settle();
        Ok(())
    }

    /// Waits for the simulator's answer, for some seconds at most, and then for the drawing. Yew
    /// leaves the rest of a slow drawing to a timer, and later timers run behind that one.
    pub fn settle(&self) {
        let timers = "return (async () => { \
            const pause = () => new Promise((done) => setTimeout(done)); \
            const owed = '[data-unanswered] [data-simulator=here]:not(:has([data-break-off]))'; \
            const until = performance.now() + 10000; \
            do await pause(); while (document.querySelector(owed) && performance.now() < until); \
            await pause(); await pause(); })()";
        // A page that is being left runs no timer, and has nothing more to draw.
        let _ = self.script(timers, &json!([]));
    }

    /// Focuses the first element that fits and types into it; see [`crate::key`].
    ///
    /// # Errors
    /// When there is none, or it takes no keys.
    pub fn type_into(&self, css: &str, text: &str) -> Result<()> {
        if Browser::wanted() != Browser::Chromium {
            self.on(css, Ok)?;
            // The other browsers' own way sends all keys at once, faster than a page is drawn.
            self.script("document.querySelector(arguments[0]).focus()", &json!([css]))?;
            return self.keys(text);
        }
        self.on(css, |element| {
            self.act(&format!("element/{element}/value"), &json!({ "text": text }))
        })
    }

    /// Types into whatever has the focus, key by key.
    ///
    /// # Errors
    /// When the browser is gone.
    pub fn keys(&self, text: &str) -> Result<()> {
        let steps = text.chars().flat_map(|key| [down(key), up(key)]).collect();
        self.perform(steps)
    }

    /// Presses keys together, such as `[CONTROL, 'c']`.
    ///
    /// # Errors
    /// When the browser is gone.
    pub fn chord(&self, keys: &[char]) -> Result<()> {
        let pressed = keys.iter().map(|key| down(*key));
        let released = keys.iter().rev().map(|key| up(*key));
        self.perform(pressed.chain(released).collect())
    }

    /// Presses the mouse at the first place and lets go at the last one, by way of the others; one
    /// place alone is only pointed at. CSS pixels of the visible part.
    ///
    /// # Errors
    /// When the browser is gone, or a place lies outside.
    pub fn mouse(&self, places: &[(i64, i64)]) -> Result<()> {
        let to =
            |(x, y): &(i64, i64)| json!({ "type": "pointerMove", "duration": 40, "x": x, "y": y });
        let mut steps: Vec<Value> = places.iter().map(to).collect();
        if steps.len() > 1 {
            steps.insert(1, json!({ "type": "pointerDown", "button": 0 }));
            steps.push(json!({ "type": "pointerUp", "button": 0 }));
        }
        let mouse = json!({ "type": "pointer", "id": "mouse", "actions": steps,
            "parameters": { "pointerType": "mouse" } });
        self.act("actions", &json!({ "actions": [mouse] }))
    }

    /// Touches the middle of an element with a finger.
    ///
    /// # Errors
    /// When there is no such element, or the browser is gone.
    pub fn tap(&self, css: &str) -> Result<()> {
        let [left, top, right, bottom] = self.place(css)?;
        let steps = json!([
            { "type": "pointerMove", "x": (left + right) / 2, "y": (top + bottom) / 2 },
            { "type": "pointerDown", "button": 0 },
            { "type": "pause", "duration": 40 },
            { "type": "pointerUp", "button": 0 },
        ]);
        let finger = json!({ "type": "pointer", "id": "finger", "actions": steps,
            "parameters": { "pointerType": "touch" } });
        self.act("actions", &json!({ "actions": [finger] }))
    }

    /// Moves the mouse over every element, and scrolls each one, without a click.
    ///
    /// # Errors
    /// When the browser is gone.
    pub fn wander(&self) -> Result<()> {
        let over = "return (async () => {
            for (const element of document.querySelectorAll('body *')) {
                for (const kind of ['mouseover', 'pointermove', 'scroll', 'mouseleave']) {
                    const bubbles = kind === 'mouseover' || kind === 'pointermove';
                    element.dispatchEvent(new PointerEvent(kind, { bubbles }));
                    await null; // The page is drawn again.
                }
            }
        })()";
        self.script(over, &json!([])).map(drop)
    }

    /// Where an element stands: left, top, right, bottom, in CSS pixels of the visible part.
    ///
    /// # Errors
    /// When there is none.
    pub fn place(&self, css: &str) -> Result<[i64; 4]> {
        let body = "const { left, top, right, bottom } = \
            document.querySelector(arguments[0]).getBoundingClientRect(); \
            return [left, top, right, bottom].map(Math.round)";
        self.on(css, Ok)?;
        let place = self.script(body, &json!([css]))?;
        let side = |k: usize| place[k].as_i64().context("no number");
        Ok([side(0)?, side(1)?, side(2)?, side(3)?])
    }

    fn perform(&self, steps: Vec<Value>) -> Result<()> {
        let keyboard = json!({ "type": "key", "id": "keyboard", "actions": steps });
        self.act("actions", &json!({ "actions": [keyboard] }))
    }

    /// Runs the body of a script with `arguments` and gives back what it returns.
    ///
    /// # Errors
    /// When it throws.
    pub fn script(&self, body: &str, arguments: &Value) -> Result<Value> {
        self.session.script(body, arguments)
    }

    /// What a program can say against the page's accessibility as it is now: rule and element.
    ///
    /// # Errors
    /// When `cargo xtask test journeys` brought no such program.
    pub fn barriers(&self) -> Result<Vec<String>> {
        let file = env::var_os("ENXAME_AXE").context("ENXAME_AXE names no script")?;
        let axe = fs::read_to_string(file)?;
        let body = format!(
            "{axe}; return axe.run(document, {{ resultTypes: ['violations'] }}).then((found) => \
             found.violations.flatMap((rule) => rule.nodes.map((node) => \
                 rule.id + ': ' + node.target.join(' ') + ' ' + node.failureSummary)))"
        );
        let found = self.script(&body, &json!([]))?;
        let list = found.as_array().context("axe gave no list")?;
        Ok(list.iter().map(ToString::to_string).collect())
    }

    /// What a screen reader finds on the page, in its order: role and name, a line each.
    ///
    /// # Errors
    /// When the browser is gone.
    pub fn spoken(&self) -> Result<String> {
        let tree = self.devtools("Accessibility.getFullAXTree", &json!({}))?;
        let nodes = tree["nodes"].as_array().context("no tree")?;
        let find = |id: &Value| nodes.iter().find(|node| node["nodeId"] == *id);
        let mut out = String::new();
        let mut stack: Vec<(&Value, usize)> = nodes.first().map(|n| (n, 0)).into_iter().collect();
        while let Some((node, depth)) = stack.pop() {
            let role = node["role"]["value"].as_str().unwrap_or("");
            let name = node["name"]["value"].as_str().unwrap_or("").trim();
            let silent = node["ignored"] == true
                || matches!(role, "generic" | "none" | "paragraph" | "InlineTextBox")
                || role == "StaticText" && name.is_empty();
            if !silent {
                out.push_str(
                    &format!("{}{role} {name}\n", "  ".repeat(depth)).replace(" \n", "\n"),
                );
            }
            // What a name already says is not said again.
            let said = matches!(role, "button" | "heading" | "link" | "tab" | "StaticText");
            let children = node["childIds"].as_array().into_iter().flatten().rev();
            let depth = depth + usize::from(!silent);
            stack.extend(children.filter(|_| !said).filter_map(find).map(|child| (child, depth)));
        }
        Ok(out)
    }

    /// Lets go of files over the page: their names and bytes.
    ///
    /// # Errors
    /// When the browser is gone.
    pub fn drop_file(&self, name: &str, bytes: &[u8]) -> Result<()> {
        self.drop_bytes_on("body", name, bytes)
    }

    /// Like [`Self::drop_file`], onto an element.
    ///
    /// # Errors
    /// When the page has no such element.
    pub fn drop_bytes_on(&self, css: &str, name: &str, bytes: &[u8]) -> Result<()> {
        let body = "const data = new DataTransfer(); \
            data.items.add(new File([new Uint8Array(arguments[1])], arguments[0])); \
            const event = new DragEvent('drop', { dataTransfer: data, bubbles: true, \
                cancelable: true }); document.querySelector(arguments[2]).dispatchEvent(event)";
        self.script(body, &json!([name, bytes, css])).map(drop)
    }

    /// Opens one more tab of the same browser and goes there; the first tab's name comes back.
    ///
    /// # Errors
    /// When the browser is gone.
    pub fn another_tab(&self) -> Result<String> {
        let first = self.session.get("window")?;
        let tab = self.session.post("window/new", &json!({ "type": "tab" }))?;
        self.switch_to(tab["handle"].as_str().unwrap_or(""))?;
        self.viewport(1280, 800)?;
        Ok(first.as_str().unwrap_or("").to_owned())
    }

    /// Goes to a tab by its name.
    ///
    /// # Errors
    /// When it is gone.
    pub fn switch_to(&self, tab: &str) -> Result<()> {
        self.session.post("window", &json!({ "handle": tab })).map(drop)
    }

    /// Waits until the script's expression is true; a failure says what the page shows. It must be
    /// something that stays: what is true for an instant may be over before anybody looks.
    ///
    /// # Errors
    /// When it is still not true after [`PATIENCE`].
    pub fn wait_until(&self, expression: &str) -> Result<()> {
        let deadline = Instant::now() + PATIENCE;
        let body = format!("return Boolean({expression})");
        loop {
            // A document that is being replaced answers with an error.
            let answer = self.script(&body, &json!([]));
            if answer.as_ref().is_ok_and(|answer| *answer == true) {
                self.settle();
                return Ok(());
            }
            if Instant::now() > deadline {
                answer.with_context(|| format!("after {PATIENCE:?}: {expression}"))?;
                let shown = self.text("body").unwrap_or_default();
                let errors = self.console_errors().unwrap_or_default().join("\n");
                bail!(
                    "after {PATIENCE:?} not yet: {expression}\nthe page shows:\n{shown}\n{errors}"
                );
            }
            sleep(POLL);
        }
    }

    /// Waits until an element that fits holds the text.
    ///
    /// # Errors
    /// When none does after [`PATIENCE`].
    pub fn wait_for_text(&self, css: &str, text: &str) -> Result<()> {
        let (css, text) = (Value::from(css), Value::from(text));
        let any = format!(
            "[...document.querySelectorAll({css})].some(e => e.textContent.includes({text}))"
        );
        self.wait_until(&any)
    }

    /// Makes the visible part exactly this large, in CSS pixels.
    ///
    /// # Errors
    /// When the browser is gone.
    pub fn viewport(&self, width: u32, height: u32) -> Result<()> {
        if Browser::wanted() != Browser::Chromium {
            return self.window(width, height);
        }
        let size = json!({
            "width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 600,
        });
        self.devtools("Emulation.setDeviceMetricsOverride", &size).map(drop)
    }

    /// Firefox and WebKit have a frame around the visible part, also without a screen.
    fn window(&self, width: u32, height: u32) -> Result<()> {
        let body = "return [outerWidth - innerWidth, outerHeight - innerHeight]";
        let frame = self.script(body, &json!([]))?;
        let side = |k: usize| frame[k].as_u64().unwrap_or(0);
        let size =
            json!({ "width": u64::from(width) + side(0), "height": u64::from(height) + side(1) });
        self.session.post("window/rect", &size)?;
        // The driver answers before the page has been painted at its new size.
        let paint = "window.painted = false; \
            requestAnimationFrame(() => requestAnimationFrame(() => { window.painted = true; }))";
        self.script(paint, &json!([]))?;
        self.wait_until("window.painted || document.hidden")
    }

    /// A command of the DevTools protocol: emulated media, a missing network and the like.
    ///
    /// # Errors
    /// When the browser does not know it.
    pub fn devtools(&self, method: &str, params: &Value) -> Result<Value> {
        self.session.devtools(method, params)
    }

    /// The visible part as it is now, as a PNG file.
    ///
    /// # Errors
    /// When the browser is gone.
    pub fn picture(&self) -> Result<Vec<u8>> {
        let picture = self.session.get("screenshot")?;
        Ok(STANDARD.decode(picture.as_str().unwrap_or(""))?)
    }

    /// Writes a picture of the page at this size to `target/shots/NAME.png`, for people to look at.
    /// WebKit only takes the size: on a busy machine, its driver may never return the picture.
    ///
    /// # Errors
    /// When the file cannot be written.
    pub fn screenshot(&self, name: &str, width: u32, height: u32) -> Result<()> {
        self.viewport(width, height)?;
        let name = match Browser::wanted() {
            Browser::Chromium => name.to_owned(),
            Browser::Firefox => format!("{name}-firefox"),
            Browser::WebKit => return Ok(()),
        };
        let bytes = self.picture()?;
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../target/shots");
        fs::create_dir_all(&folder)?;
        let file = folder.join(format!("{name}.png"));
        fs::write(&file, bytes).with_context(|| format!("cannot write {}", file.display()))
    }

    /// Errors in the console since the last call. Only Chromium tells them.
    ///
    /// # Errors
    /// When the browser is gone.
    pub fn console_errors(&self) -> Result<Vec<String>> {
        if Browser::wanted() != Browser::Chromium {
            return Ok(Vec::new());
        }
        let entries = self.session.post("se/log", &json!({ "type": "browser" }))?;
        let severe = entries.as_array().into_iter().flatten().filter(|e| e["level"] == "SEVERE");
        Ok(severe.filter_map(|e| e["message"].as_str().map(str::to_owned)).collect())
    }
}

fn down(key: char) -> Value {
    json!({ "type": "keyDown", "value": key.to_string() })
}

fn up(key: char) -> Value {
    json!({ "type": "keyUp", "value": key.to_string() })
}

/// The built page: a journey without one fails, it does not pass.
fn page() -> Result<PathBuf> {
    let folder = env::var_os("ENXAME_PAGE")
        .map_or_else(|| Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../dist"), PathBuf::from);
    if !folder.join("index.html").is_file() {
        bail!("no page is built in {}: run `cargo xtask dist` first", folder.display());
    }
    Ok(folder)
}
