// Starts the program, and says so when it breaks down. A file of its own, because the page's
// policy allows no inline script.
const root = document.documentElement;
let theme = null;
try { theme = localStorage.getItem("enxame.theme"); } catch { /* no storage: the system decides */ }
if (theme !== "light" && theme !== "dark") {
  theme = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
}
root.dataset.theme = theme;

const address = (selector) => document.querySelector(selector)?.href;
const offline = "offline" in root.dataset;
let bindings;

async function start() {
  const script = address('link[rel="modulepreload"]');
  const program = await fetch(address('link[as="fetch"]'));
  const { status, headers } = program;
  // The second part is asked for a little before the first one is here: the line is never idle.
  let left = document.querySelector('link[as="fetch"]').dataset.bytes * 0.85;
  const transform = (chunk, to) => {
    to.enqueue(chunk);
    left -= chunk.length;
    if (left >= 0) return;
    left = Infinity;
    globalThis.ahead = address("#rest") && fetch(address("#rest"));
  };
  const body = program.body.pipeThrough(new TransformStream({ transform }));
  bindings = await import(script);
  // One document has no address that `stop` could ask.
  if (offline) await Promise.all(PARTS.map(bring));
  await bindings.default({ module_or_path: new Response(body, { status, headers }) });
}

// The program's later parts: the second answers first commands, the last holds what those do not run, and
// "inside" has builds, Compose, the programs of images and the teachers' tools. All come by themselves
// (web/src/platform/rest.rs).
// A click or a command that needs one of their functions too early stops the page until the part is there:
// a function of the program cannot wait in another way.
const PARTS = ["rest", "last", "inside"].filter((id) => document.getElementById(id));
const modules = {}, placed = {};
// Each part imports those before it (p, q, r), and a way to get what is absent (a).
const a = { absent: () => need("last"), inside: () => need("inside") };
const imports = { a };
// A later part comes with its code sorted into streams (crates/xtask/src/page/streams.rs).
function woven(bytes) {
  const file = new Uint8Array(bytes), streams = new Uint32Array(file.buffer, 256, 6);
  const sorted = file.subarray(280), module = sorted.slice();
  for (let at = streams[0], end = Math.min(streams[5], module.length), next = 0; at < end; at++) {
    const byte = module[at] = sorted[streams[next < 8 ? next : 0]++];
    next = !next ? file[byte] : next >= 8 ? next - 8 : byte < 128 ? 0 : next;
  }
  return module;
}
const compile = async (id, bytes) => { modules[id] ??= await WebAssembly.compile(woven(bytes)); };
async function bring(id) {
  const answer = await fetch(address("#" + id));
  if (!answer.ok) throw new Error(answer.status + " " + answer.url);
  await compile(id, await answer.arrayBuffer());
}
// A part that does not come is asked for again, after a pause or as soon as the network is back.
async function insist(id) {
  for (let pause = 1000; !placed[id]; pause = Math.min(2 * pause, 30000)) {
    try {
      await bring(id);
      await place(id);
    } catch {
      await new Promise((wake) => {
        setTimeout(wake, pause);
        addEventListener("online", wake, { once: true });
      });
    }
  }
}
function stop(id) {
  const ask = new XMLHttpRequest();
  ask.open("GET", address("#" + id), false);
  ask.overrideMimeType("text/plain; charset=x-user-defined");
  try { ask.send(); } catch { /* without a network the status stays 0 */ }
  if (ask.status !== 200) throw new WebAssembly.RuntimeError(ask.status + " " + address("#" + id));
  return new WebAssembly.Module(woven(Uint8Array.from(ask.responseText, (byte) => byte.charCodeAt(0))));
}
function need(part) {
  for (const id of PARTS) {
    if (placed[part]) return;
    if (!placed[id]) modules[id] ??= stop(id);
    place(id);
  }
}
function place(id) {
  if (placed[id]) return;
  placed[id] = true;
  if (id === PARTS.at(-1)) document.querySelector(".coming")?.remove();
  imports.p = bindings.initSync();
  const keep = ({ exports }) => { imports["qrs"[PARTS.indexOf(id)]] = exports; };
  if (quick) return keep(new WebAssembly.Instance(modules[id], imports));
  return WebAssembly.instantiate(modules[id], imports).then(keep);
}
// Chromium before 115 makes no large program while a page waits: one of 5,000 empty bytes tells.
let quick = true;
const filler = [0, 0x88, 0x27, ...Array(5000).fill(0)];
try {
  new WebAssembly.Module(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0, ...filler]));
} catch { quick = false; }
// The parts that the lab waits for. A new person needs no "inside" yet, and in the first lesson no "last".
// Under a service worker nobody begins early, because the request of `stop` goes past the worker.
function waited() {
  try {
    const fresh = quick && !offline && !location.hash && !navigator.serviceWorker?.controller &&
      !Object.keys(localStorage).some((key) => key.startsWith("enxame.1/"));
    return PARTS.slice(0, !fresh ? 3 : location.search ? 2 : 1);
  } catch { return PARTS; }
}
globalThis.later = {
  ...a,
  waited: waited(),
  async put(id, bytes) {
    await compile(id, bytes);
    await place(id);
    if (id !== this.waited.at(-1)) return;
    if (!placed[PARTS.at(-1)]) coming();
    (async () => { for (const next of PARTS) await insist(next); })();
  },
};

// The browser's database: where the complete pieces of long work stand. The program asks for it by
// this name (web/src/platform/shelf.rs). Every answer comes, and says when the database gave none.
const done = (request) => new Promise((yes, no) => {
  request.onsuccess = () => yes(request.result);
  request.onerror = () => no(request.error);
});
let base;
async function kept(mode, act, again = true) {
  try {
    base ??= done(Object.assign(indexedDB.open("enxame", 1), {
      onupgradeneeded: (event) => event.target.result.createObjectStore("pieces"),
    }));
    const task = (await base).transaction("pieces", mode, { durability: "strict" });
    const request = act(task.objectStore("pieces"));
    await new Promise((yes, no) => {
      task.oncomplete = yes;
      task.onabort = () => no(task.error);
    });
    return request.result;
  } catch (error) {
    // Safari closes the database of a page that was in the background: another connection works.
    base = undefined;
    if (!again) throw error;
    return kept(mode, act, false);
  }
}
// There is work to lose: the browser is asked not to clear it when it needs room. Where it does not
// promise that, the page says so beside the button that takes the work along. Firefox asks the person,
// who should have done something that explains the question.
const questions = CSS.supports("-moz-appearance", "none");
let asked = false;
async function persist() {
  if (asked) return;
  asked = true;
  if (!await navigator.storage?.persist?.().catch(() => false)) root.dataset.loose = "";
}
const from = (slot, k) => IDBKeyRange.bound([slot, k], [slot, Infinity]);
globalThis.shelf = {
  async read(slot, place) {
    const pieces = [];
    try {
      // First what stands in the small storage: it may be moving while the database answers.
      for (const key of Object.keys(localStorage)) {
        const k = key.startsWith(place) ? Number(key.slice(place.length)) : NaN;
        if (k >= 0) pieces[k] = localStorage.getItem(key);
      }
      for (const [k, text] of await kept("readonly", (all) => all.getAll(from(slot, 0)))) {
        pieces[k] ??= text;
      }
    } catch { pieces.failed = true; }
    return pieces;
  },
  async put(slot, k, key, text) {
    if (!questions) persist();
    try {
      await kept("readwrite", (all) => all.put([k, text], [slot, k]));
      if (localStorage.getItem(key) === text) localStorage.removeItem(key);
    } catch { /* it stays where it is */ }
  },
  async cut(slot, k) {
    try {
      await kept("readwrite", (all) => all.delete(from(slot, k)));
    } catch { /* nothing was there */ }
  },
};

// All that this page keeps in the browser, as text. What cannot be read now is said.
async function everything() {
  let text = "";
  try {
    for (let k = 0; k < localStorage.length; k++) {
      const key = localStorage.key(k);
      if (key.startsWith("enxame")) text += key + "\t" + localStorage.getItem(key) + "\n";
    }
    for (const [, piece] of await kept("readonly", (all) => all.getAll())) text += piece + "\n";
  } catch (error) { text += "Falta uma parte / a part is missing: " + error + "\n"; }
  return text;
}

function download(file, name) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}

const WORDS = {
  pt: {
    coming: "Carregando o resto do simulador. Alguns comandos esperam por ele.",
    crash: ["Erro do simulador. O que estava guardado continua guardado: recarregue a página.",
      "Baixar o trabalho guardado"],
    newer: ["Há uma versão nova do Enxame. Seu trabalho continua guardado.", "Usar agora"],
  },
  en: {
    coming: "Loading the rest of the simulator. Some commands wait for it.",
    crash: ["The simulator failed. What was saved is still saved: reload the page.",
      "Download the saved work"],
    newer: ["There is a newer Enxame. Your work stays saved.", "Use it now"],
  },
};

const words = () => WORDS[root.lang.startsWith("en") ? "en" : "pt"];

// A page that `stop` holds cannot draw, so the sign stands there for as long as a part is missing.
function coming() {
  const sign = Object.assign(document.createElement("p"), { className: "coming pop" });
  sign.setAttribute("role", "status");
  sign.textContent = words().coming;
  document.body.append(sign);
}

// A strip above the page with one thing to do. It needs nothing of the program.
function strip(kind, detail, act) {
  if (document.querySelector("." + kind)) return;
  const [text, label] = words()[kind];
  const strip = document.createElement("div");
  strip.className = "strip " + kind;
  strip.setAttribute("role", kind === "crash" ? "alert" : "status");
  strip.textContent = text + " " + detail;
  const button = document.createElement("button");
  button.className = "btn s";
  button.textContent = label;
  button.addEventListener("click", act);
  strip.append(button);
  document.body.prepend(strip);
}

// After such an error nothing of the program can be relied on, so this needs none of it.
const broken = (error) =>
  globalThis.WebAssembly && error instanceof WebAssembly.RuntimeError || error instanceof RangeError;

function crash(error) {
  if (broken(error)) strip("crash", root.dataset.failure ?? error, async () =>
    download(new Blob([await everything()], { type: "text/plain;charset=utf-8" }),
      "enxame-guardado.txt"));
}

// After the first visit the page needs no network. Plain http has no such worker, a build for
// development no second part, and the one-file edition no need of it.
async function stay() {
  const workers = navigator.serviceWorker;
  if (!workers || "offline" in root.dataset || !document.getElementById("rest")) return;
  const registration = await workers.register("./sw.js");
  const offer = () => {
    if (!registration.waiting || !workers.controller) return;
    strip("newer", "", () => {
      // Another tab may have taken it.
      if (!registration.waiting) return location.reload();
      workers.addEventListener("controllerchange", () => location.reload(), { once: true });
      registration.waiting.postMessage("use");
    });
  };
  registration.addEventListener("updatefound", () =>
    registration.installing?.addEventListener("statechange", offer));
  offer();
  await workers.ready;
  root.dataset.offline = "";
}

// The map as a file: what is drawn, with the style that draws it. A script can do it without the
// program.
async function picture(kind) {
  const map = document.querySelector(".canvas > svg");
  if (!map) return;
  const copy = map.cloneNode(true);
  const style = document.createElementNS(map.namespaceURI, "style");
  const rules = [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]);
  style.textContent = rules.map((rule) => rule.cssText).join("\n");
  copy.prepend(style);
  copy.dataset.theme = root.dataset.theme;
  const text = new XMLSerializer().serializeToString(copy);
  let file = new Blob([text], { type: "image/svg+xml" });
  if (kind === "png") {
    const image = new Image();
    image.src = "data:image/svg+xml," + encodeURIComponent(text);
    await image.decode();
    const canvas = document.createElement("canvas");
    canvas.width = image.width * 2;
    canvas.height = image.height * 2;
    const context = canvas.getContext("2d");
    context.fillStyle = getComputedStyle(map.closest("section")).backgroundColor;
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    file = await new Promise((done) => canvas.toBlob(done));
  }
  download(file, "enxame-mapa." + kind);
}

// Where no field has the cursor, what is typed or pasted goes to the open terminal: a click on a
// button or on a text does not take the cursor away from there.
const FIELD = "input:not([type=radio], [type=checkbox], [type=range]), textarea, select";
function type(event) {
  const { key, target } = event;
  if (!key) return; // A field that the browser fills in has such events too.
  const field = document.getElementById("prompt");
  const own = event.getModifierState("AltGraph");
  const chord = (event.ctrlKey || event.metaKey) && !own ? key.toLowerCase() : "";
  if (chord === "c" && event.shiftKey) {
    // As terminals on Linux copy; the browser would open its inspector.
    event.preventDefault();
    document.execCommand("copy");
    return;
  }
  if (!field || event.defaultPrevented || target.closest?.(FIELD)) return;
  const text = chord ? chord === "v" : (own || !event.altKey) && (key.length === 1 || key === "Dead");
  const works = key === "Enter" || key === "Backspace" || chord === "z" ||
    chord === "c" && getSelection().isCollapsed;
  // Buttons and what is drawn on the map want some of these themselves.
  const wanted = !chord && (works || key === " ") &&
    target.closest?.("button, a, summary, input, [tabindex]:not(.log)");
  if (!text && !works || wanted) return;
  // The prompt of a machine that is off takes no keys.
  if (field.disabled && chord === "z") return document.querySelector("[data-undo]").click();
  if (!field.offsetParent) {
    document.querySelector("[data-open-tab=terminal]")?.click();
    // A slow device draws the pane too late for this key.
    field.closest(".app").dataset.tab = "terminal";
  }
  field.focus();
  // The browser gives a text to the field that has the cursor by then; other keys are passed on.
  const same = { key, ctrlKey: Boolean(chord), bubbles: true, cancelable: true };
  if (works && !field.dispatchEvent(new KeyboardEvent("keydown", same))) event.preventDefault();
}
addEventListener("keydown", type);
// So does what a menu pastes.
addEventListener("paste", (event) => {
  const field = document.getElementById("prompt");
  if (!field || event.target.closest?.(FIELD)) return;
  field.focus();
  field.dispatchEvent(new ClipboardEvent("paste", event));
});

// F2 leads from the prompt to the thing that the lesson waits for, and back.
const AWAITED = ["[data-continue]", "[data-answered=false] input", ".ask input", ".now h2", ".body"];
function toLesson() {
  document.querySelector("[data-open-tab=lesson]")?.click();
  // A narrow screen shows the pane when the page is drawn again.
  setTimeout(() =>
    AWAITED.map((css) => document.querySelector(".lesson " + css)).find(Boolean)?.focus());
}
addEventListener("keydown", (event) => {
  if (event.altKey || event.ctrlKey || event.key !== "F2" && event.key !== "F4") return;
  event.preventDefault();
  const terminal = document.getElementById("prompt")?.closest("[data-terminal]");
  if (event.key === "F4") [...terminal?.querySelectorAll("[data-fold]") ?? []].at(-1)?.click();
  else if (event.target.closest?.(".lesson")) document.querySelector("[data-open-tab=terminal]").click();
  else if (!("embed" in root.dataset)) toLesson();
});

// Some phones' keyboards give their Enter no name: it shows as the line that it would begin.
addEventListener("beforeinput", (event) => {
  if (event.inputType !== "insertLineBreak" || !event.target.matches("[data-terminal-input]")) return;
  event.preventDefault();
  const enter = { key: "Enter", bubbles: true, cancelable: true };
  event.target.dispatchEvent(new KeyboardEvent("keydown", enter));
});

// What was copied out of a terminal is safe: the cursor goes back to the open one.
addEventListener("copy", () => {
  const terminal = getSelection().anchorNode?.parentElement?.closest("[data-terminal]");
  if (terminal) setTimeout(() => document.getElementById("prompt")?.focus());
});

// Work that is not kept would be gone without a word. A lab in a course's page is tried, not kept.
addEventListener("beforeunload", (event) => {
  const lost = document.querySelector("[data-saved=false]") && document.querySelector("[data-exit]");
  if (lost && !("embed" in root.dataset)) event.preventDefault();
});

addEventListener("click", (event) => {
  const kind = event.target.closest?.("[data-picture]")?.dataset.picture;
  if (kind) picture(kind);
  if (event.target.closest?.("[data-share]")) persist();
  if (event.target.closest?.("[data-to-lesson]")) toLesson();
  // A table that was folded has another height.
  const fold = event.target.closest?.("[data-fold]");
  if (fold) setTimeout(() => fold.scrollIntoView({ block: "nearest" }));
});
// A link to somebody's work or lesson that is put into this page's address.
addEventListener("hashchange", () => /^#[vl]1\./.test(location.hash) && location.reload());
addEventListener("error", (event) => crash(event.error));
addEventListener("unhandledrejection", (event) => crash(event.reason));

start().then(() => stay().catch(() => { /* it goes on needing a network */ }), (error) => {
  crash(error);
  const wait = document.getElementById("wait");
  if (wait) {
    wait.textContent = "O laboratório não abriu. Recarregue a página; se continuar, o navegador " +
      "pode ser antigo demais para ele. Detalhe: " + error;
  }
});
