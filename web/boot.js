// Starts the page's program and the simulator's worker, and says so when one of them breaks down.
// It runs behind all other scripts, also behind those that index.html had to ask for again.
for (const script of globalThis.askedAgain ?? []) await script;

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
const toolsCatalogue = (tag) => `texts/${short(tag)}.tools.txt`;
const ofCourse = (name, tag) => `lessons/${name}${short(tag) === "pt" ? "" : "." + short(tag)}.md`;
globalThis.texts = {
  files: {},
  async fetch(path) {
    if (this.files[path]) return;
    // The catalogue lists the lessons, so it must be as new as the page.
    this.files[path] = await (await transfer.open(path, "no-cache")).text();
    worker?.postMessage({ path, content: this.files[path] });
  },
  async bring(tag) {
    const lessons = ["curso", "comum", "visita-guiada"].map((name) => ofCourse(name, tag));
    await Promise.all([catalogue(tag), ...lessons].map((path) => this.fetch(path)));
    if (globalThis.deferred?.loading) await this.fetch(toolsCatalogue(tag));
    root.lang = tag;
    keeping.lookAgain();
  },
};

// Without a network, only a language that was read before is at hand.
async function bringSomeLanguage() {
  try {
    return await texts.bring(language);
  } catch (error) {
    if (!navigator.serviceWorker?.controller && !(error instanceof transfer.Absent)) throw error;
  }
  await offered.reduce((tried, tag) => tried.catch(() => texts.bring(tag)), Promise.reject());
  // The other language may have come only because the network is back.
  await texts.bring(language).catch(() => {});
}

// Repeats a download through any gap in the network. The document has the sentence for that, since
// the catalogue may be what is missing. It is taken now, before the page's program replaces it.
const gapSentences = document.querySelector("#gap");
async function outlastGaps(attempt) {
  const gap = Object.assign(document.createElement("div"), { className: "strip no-network" });
  gap.setAttribute("role", "status");
  try {
    return await transfer.insist(attempt, (error) => {
      if (error instanceof transfer.Absent || isOfOldBrowser(error)) throw error;
      gap.textContent = gapSentences?.querySelector(`[lang="${root.lang}"]`)?.textContent;
      if (!document.querySelector(".no-network")) document.body.prepend(gap);
    });
  } finally {
    gap.remove();
  }
}
const isOfOldBrowser = (error) => ["CompileError", "ReferenceError", "SyntaxError"].includes(error.name);
const spoken = outlastGaps(bringSomeLanguage);

// A text of the catalogue. Those of the scripts have one line and no placeholder.
globalThis.say = (key) => {
  for (const path of [catalogue(root.lang), laterCatalogue(root.lang)]) {
    const [, rest] = `\n${texts.files[path]}`.split(`\n${key} = `, 2);
    if (rest) return rest.split("\n", 1)[0].trim();
  }
  return "";
};

// The simulator's worker (web/worker.js), for web/page/src/platform/worker.rs. Trunk names its files
// plainly and leaves its program whole.
const downloadOf = (link) => ({ path: link.getAttribute("href"), bytes: Number(link.dataset.bytes ?? 0) });
const parts = [...document.querySelectorAll(".part")].map(downloadOf);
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
    else if (data[0] === "more") bringLaterParts(worker);
    else if (data[0] === "lost") hireAgain(data[1]);
    else tell(data);
  };
  // The worker reports its own errors, so this one means that its script did not come.
  worker.onerror = () => hireAgain("worker.js");
  const shared = document.querySelector("script[src*=transfer]")?.src;
  worker.postMessage({ scripts: [shared, address(".bindings") ?? "enxame-simulator.js"] });
}
function hireAgain(reason) {
  tell(["failed", reason]);
  setTimeout(simulator.restart, 2000);
}
// The page fetches them, because a worker that waits for one part cannot ask for the next.
async function bringLaterParts(to) {
  // A kept part is there at once when it is needed, so reading them all now would only slow the start.
  if (navigator.serviceWorker?.controller) await transfer.pause(2000);
  transfer.inTurn(parts.slice(1), (path, content) => to.postMessage({ path, content }, [content.buffer]));
}
function tell(news) {
  status = news;
  listener?.status(...status);
  const [name] = news;
  if (name !== "coming") spoken.then(keeping.begin, () => {});
}
let begun;
function begin() {
  if (begun === worker) return;
  const to = begun = worker;
  spoken.then(() => to.postMessage({ parts, files: texts.files }), () => {});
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
  const stored = items.load().catch(() => {});
  const file = downloadOf(document.querySelector('link[as="fetch"]'));
  const program = await outlastGaps(() => transfer.program(file, { onNearEnd: begin }));
  const bindings = await outlastGaps(importBindings);
  await spoken;
  await stored;
  if (items.isUnread) strip("unread", say("script.unread"), say("script.reload"), () => location.reload());
  await article.close();
  deferred.first = bindings.default({ module_or_path: program });
  await deferred.first;
}

// The deferred part of the page's program (web/page/src/platform/deferred.rs). Only a published
// page has a file for it, but every page has its texts apart.
globalThis.deferred = {
  // The program calls this before each deferred function, and only once they are all there.
  wait: { 1() {} },
  load() {
    return this.loading ??= this.link(document.querySelector("link.deferred"));
  },
  async link(file) {
    try {
      const [program] = await Promise.all([
        file && outlastGaps(() => transfer.program(downloadOf(file), {})),
        outlastGaps(() => texts.fetch(toolsCatalogue(root.lang))),
      ]);
      if (file) await WebAssembly.instantiate(program, { 0: await this.first });
    } catch (error) {
      const reason = error instanceof transfer.Absent ? say("page.simulator-gone") : say("script.not-opened") + " " + error;
      strip("gone", reason, say("page.reload"), () => location.reload());
      // The waiting actions cannot run in this page.
      await new Promise(() => {});
    }
  },
};

// A browser does not ask again for a module that has failed, so each attempt has its own address.
let imports = 0;
async function importBindings() {
  const script = address('link[rel="modulepreload"]') + (imports++ ? `?${imports}` : "");
  return await import(script);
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

// A strip above the page with at most one thing to do. It needs nothing of the programs.
globalThis.strip = (kind, text, label, act) => {
  if (document.querySelector(".strip." + kind)) return;
  const strip = document.createElement("div");
  strip.className = "strip " + kind;
  strip.setAttribute("role", kind === "crash" ? "alert" : "status");
  strip.textContent = text + " ";
  if (label) strip.append(button(label, act));
  document.body.prepend(strip);
  return strip;
};
const button = (textContent, onclick) =>
  Object.assign(document.createElement("button"), { className: "btn s", textContent, onclick });

// The page's program leaves a trail here, of which web/report.js makes a report without its help
// (web/page/src/platform/report.rs).
const trail = {};
globalThis.report = {
  note(name, text) { trail[name] = text; },
  act(json) { trail.acts += (trail.acts && ",") + json; },
  difference: (shown, end, secrets) => showReport({ kind: "difference", shown, end, secrets, trail }),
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
