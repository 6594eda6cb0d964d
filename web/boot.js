// Starts the page's program and the simulator's worker, and says so when one of them breaks down.
// It is a file of its own, because the page's policy allows no inline script.
const root = document.documentElement;
function setting(name) {
  try { return localStorage.getItem("enxame." + name); } catch { return null; }
}
let theme = setting("theme");
if (theme !== "light" && theme !== "dark") {
  theme = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
}
root.dataset.theme = theme;

const address = (selector) => document.querySelector(selector)?.href;

// The language of this visit: the address's, the one that was chosen last, or the browser's, by the
// rule of `Tongue::preferred`. The first of the page's languages is the course's own.
const offered = root.dataset.languages.split(" ");
const short = (tag) => tag.split("-")[0].toLowerCase();
const known = (tag) => offered.find((own) => tag && short(own) === short(tag));
const asked = new URLSearchParams(location.search).get("lang");
const linked = known(asked) ?? known(article.language);
if (asked && !known(asked)) root.dataset.unknownLanguage = asked.slice(0, 20);
const listed = navigator.languages.map(known).filter(Boolean);
const language = linked ?? known(setting("language")) ??
  (listed.includes(offered[0]) ? offered[0] : listed[0]) ?? known("en") ?? offered[0];
root.lang = language;
article.bring(setting("open") === null);
// In a course's frame the language is that course's choice, and not the reader's.
if (linked && !/[?&]embed=/.test(location.search)) {
  try { localStorage.setItem("enxame.language", linked); } catch { /* It holds for this visit. */ }
}

// The files of a language that the page cannot do without, by path (web/page/src/platform/texts.rs).
const catalogue = (tag) => `texts/${short(tag)}.txt`;
const laterCatalogue = (tag) => `texts/${short(tag)}.later.txt`;
const ofCourse = (name, tag) => `lessons/${name}${short(tag) === "pt" ? "" : "." + short(tag)}.md`;
globalThis.texts = {
  files: {},
  async fetch(path) {
    // The catalogue lists the lessons, so it must be as new as the page.
    const answer = this.files[path] ? undefined : await fetch(path, { cache: "no-cache" });
    if (answer && !answer.ok) throw new Error(answer.status + " " + path);
    this.files[path] ??= await answer.text();
  },
  async bring(tag) {
    const wanted = [catalogue(tag), ofCourse("curso", tag), ofCourse("visita-guiada", tag)];
    await Promise.all(wanted.map((path) => this.fetch(path)));
    root.lang = tag;
    if ("offline" in root.dataset && !globalThis.oneFile) keepLanguage();
  },
};
// Without a network, only a language that was read before is at hand.
const spoken = offered.reduce(
  (tried, tag) => tried.catch(() => texts.bring(tag)), texts.bring(language));

// A text of the catalogue. Those of the scripts have one line and no placeholder.
globalThis.say = (key) => {
  const lines = [catalogue, laterCatalogue]
    .flatMap((path) => texts.files[path(root.lang)]?.split("\n") ?? []);
  return lines.find((line) => line.startsWith(key + " = "))?.slice(key.length + 3).trim() ?? "";
};

// The simulator's worker (web/worker.js), for web/page/src/platform/worker.rs. Trunk names its files
// plainly and leaves its program whole.
const parts = [...document.querySelectorAll(".part")]
  .map((link) => ({ path: link.getAttribute("href"), bytes: Number(link.dataset.bytes) }));
if (!parts.length) parts.push({ path: "enxame-simulator_bg.wasm", bytes: 0 });
let worker;
let status = ["coming", "0"];
let listener;
function hire() {
  worker = new Worker(globalThis.oneFile?.worker ?? address(".worker") ?? "worker.js");
  worker.onmessage = ({ data }) => {
    if (data instanceof Uint8Array) listener.answer(data);
    else if (data[0] === "crash") crashed("simulator", data[1]);
    else if (data[0] === "memory") listener.memory(Number(data[1]));
    else if (data[0] === "whole") stay().catch(() => { /* It goes on needing a network. */ });
    else tell(data);
  };
  // The worker reports its own errors, so this one means that its script did not come.
  worker.onerror = () => {
    tell(["failed", "worker.js"]);
    setTimeout(simulator.restart, 2000);
  };
}
function tell(news) {
  status = news;
  listener?.status(...status);
}
let begun;
function begin() {
  if (begun === worker) return;
  begun = worker;
  const weaver = document.querySelector("script[src*=woven]")?.src;
  const scripts = [weaver, address(".bindings") ?? "enxame-simulator.js"];
  const plan = () => ({ scripts, parts, files: texts.files, rules: ofCourse("comum", root.lang) });
  spoken.then(() => worker.postMessage(plan()), () => {});
}
globalThis.simulator = {
  listen(onAnswer, onStatus) {
    listener = { answer: onAnswer, status: onStatus };
    tell(status);
  },
  send: (order) => worker.postMessage(order),
  // Bytes of the simulator's memory, for `cargo xtask figures`.
  memory: () => new Promise((done) => {
    listener.memory = done;
    worker.postMessage("memory");
  }),
  restart() {
    worker.onmessage = null;
    worker.terminate();
    document.querySelector(".crash")?.remove();
    hire();
    begin();
  },
};

async function start() {
  hire();
  const script = address('link[rel="modulepreload"]');
  const program = await fetch(address('link[as="fetch"]'));
  if (!program.ok) throw new Error(program.status + " " + program.url);
  // The simulator is asked for a little before the page's program is here: the line is never idle.
  let left = document.querySelector('link[as="fetch"]').dataset.bytes * 0.85;
  const transform = (chunk, to) => {
    to.enqueue(chunk);
    if ((left -= chunk.length) < 0) begin();
  };
  const body = program.body.pipeThrough(new TransformStream({ transform, flush: begin }));
  const file = new Uint8Array(await new Response(body).arrayBuffer());
  const bindings = await import(script);
  await spoken;
  await article.close();
  await bindings.default({ module_or_path: woven(file) });
}

// The editor and the browser are fetched when they are first opened (web/page/src/platform/later.rs).
// Each puts its function here. A browser does not ask again for a module that has failed, so each
// attempt has an address of its own.
let attempts = "";
globalThis.later = {
  async call(script, element, data) {
    if (!this[script]) await import(`./${script}.js${attempts}`).catch(() => { attempts += "?"; });
    element.toggleAttribute("data-missing", !this[script]);
    this[script]?.(element, data);
  },
};

globalThis.download = (file, name) => {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
};

// A strip above the page with one thing to do. It needs nothing of the programs.
function strip(kind, text, label, act) {
  if (document.querySelector("." + kind)) return;
  const strip = document.createElement("div");
  strip.className = "strip " + kind;
  strip.setAttribute("role", kind === "crash" ? "alert" : "status");
  strip.textContent = text + " ";
  strip.append(button(label, act));
  document.body.prepend(strip);
  return strip;
}
const button = (textContent, onclick) =>
  Object.assign(document.createElement("button"), { className: "btn s", textContent, onclick });

// The page's program leaves a trail here, of which web/report.js makes a report without its help
// (web/page/src/platform/report.rs).
const trail = {};
globalThis.report = {
  note(name, text) { trail[name] = text; },
  act(json) { trail.acts += (trail.acts && ",") + json; },
  difference: (shown, end) => showReport({ kind: "difference", shown, end, trail }),
};
async function showReport(fault) {
  // Trunk's page has all its texts in one catalogue.
  if (!say("report.about")) await texts.fetch(laterCatalogue(root.lang)).catch(() => {});
  if (say("report.about")) await later.call("report", document.body, fault);
  if (!say("report.about") || !later.report) alert(say("script.no-report"));
}

function crashed(kind, detail) {
  const fault = { kind, shown: String(detail), trail: { ...trail } };
  strip("crash", say("script.crash") + " " + detail, say("script.download-kept"), async () =>
    download(new Blob([await shelf.everything()], { type: "text/plain;charset=utf-8" }),
      "enxame-guardado.txt"))?.append(button(say("script.report"), () => showReport(fault)));
}

// After such an error nothing of the page's program can be relied on.
function crash(error) {
  const trap = globalThis.WebAssembly && error instanceof WebAssembly.RuntimeError;
  if (trap || error instanceof RangeError) crashed("page", root.dataset.failure ?? error);
}

// After the first visit the page needs no network. Plain http has no service worker, a page of
// one part is for development, and the one-file edition has no need of it.
async function stay() {
  const workers = navigator.serviceWorker;
  if (!workers || "offline" in root.dataset || parts.length < 2) return;
  const registration = await workers.register("./sw.js");
  if (registration.active && !workers.controller) await takeOver(registration);
  const offer = () => {
    if (!registration.waiting || !workers.controller) return;
    strip("newer", say("script.newer"), say("script.use-newer"), () => {
      // Another tab may have taken it.
      if (!registration.waiting) return location.reload();
      workers.addEventListener("controllerchange", () => location.reload(), { once: true });
      registration.waiting.postMessage("use");
    });
  };
  registration.addEventListener("updatefound", () =>
    registration.installing?.addEventListener("statechange", offer));
  offer();
  await keepLanguage();
}

// This page came from the host although a build is kept (web/article.js), so it is the newer one.
// Chromium revives an unregistered worker that another document still uses.
async function takeOver(registration) {
  await registration.update();
  const newer = registration.installing ?? registration.waiting;
  newer?.postMessage("use");
  while (newer && newer.state !== "activated") {
    if (newer.state === "redundant") throw new Error("sw.js");
    await new Promise((done) => { newer.onstatechange = done; });
  }
}

// Has the service worker keep the lessons of the page's language too.
async function keepLanguage() {
  delete root.dataset.offline;
  const [{ active }, { port1, port2 }] = [await navigator.serviceWorker.ready, new MessageChannel()];
  const tag = root.lang;
  active.postMessage({ keep: short(tag) }, [port2]);
  await new Promise((done) => { port1.onmessage = done; });
  if (root.lang === tag) root.dataset.offline = "";
  else await keepLanguage();
}

// A link to somebody's work, lesson, course or stack that is put into this page's address.
addEventListener("hashchange", () => /^#[vlcs]1\./.test(location.hash) && location.reload());
addEventListener("error", (event) => crash(event.error));
addEventListener("unhandledrejection", (event) => crash(event.reason));

start().catch(async (error) => {
  await spoken.catch(() => {});
  crash(error);
  const wait = document.querySelector(".article:not(.contents) [role=status], #wait");
  // Without a catalogue the document's own sentence says it.
  const text = say("script.not-opened") ||
    document.querySelector(`#late [lang="${root.lang}"]`)?.firstChild.data;
  if (wait) wait.textContent = text + " " + error;
});
