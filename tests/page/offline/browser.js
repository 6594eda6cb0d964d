// A host and a browser's caches, played for the tests of web/sw.js. Time passes only in pauses.
const { createHash } = require("node:crypto");
const { readFileSync } = require("node:fs");
const { join } = require("node:path");
const vm = require("node:vm");

const SCOPE = "https://lab.example/x/";
const script = (name) => readFileSync(join(__dirname, "../../../web", name), "utf8");
const fingerprint = (text) => createHash("sha256").update(text).digest("hex").slice(0, 16);

const PROGRAM = "web-00000000000000aa.wasm";
const PART = "simulator.1-00000000000000aa.wasm";
const lessons = (ending) => ["a", "b", "c", "d", "é 100%"].map((name) => `lessons/${name}${ending}`);
const LAYOUT = [
  { kind: "page", language: null, names: [PROGRAM, ""] },
  { kind: "page", language: "pt", names: ["texts/pt.txt"] },
  { kind: "page", language: "es", names: ["texts/es.txt"] },
  { kind: "simulator", language: null, names: [PART] },
  { kind: "lessons", language: "pt", names: [...lessons(".md"), "texts/pt.later.txt"] },
  { kind: "lessons", language: "es", names: [...lessons(".es.md"), "texts/es.later.txt"] },
  { kind: "extras", language: "pt", names: ["lessons/edicoes/a.1.md", "lessons/edicoes/b.1.md"] },
];

/** A build as `cargo xtask dist` writes it, in which some files have other texts than usual. */
function build(changed = {}) {
  const files = {};
  const groups = [];
  for (const { kind, language, names } of LAYOUT) {
    const texts = {};
    const prints = {};
    for (const name of names) {
      texts[name] = changed[name] ?? (name ? `\0${name}` : `<link href="${PROGRAM}">`);
      prints[name] = fingerprint(texts[name]);
    }
    const pack = ["lessons", "extras"].includes(kind) ? `${kind}-${language}.bin` : null;
    Object.assign(files, texts, pack && { [pack]: JSON.stringify(texts) });
    groups.push({ kind, language, files: prints, pack, bytes: 100 });
  }
  const BUILD = fingerprint(JSON.stringify(files));
  return { files, constants: { BUILD, GROUPS: groups, MARKS: { "": [PROGRAM] } } };
}

/** A redirection leads to another site's login, which a script may not read. */
function errorAnswer(status) {
  if (status === 302) throw new TypeError("Failed to fetch");
  return new Response("", { status });
}

class Browser {
  /** The host's files. */
  host = {};
  /** The names that the host was asked for. */
  asked = [];
  /** Whether the request of a number fails. */
  isCut = () => false;
  /** The status of the host's error for the request of a number, if it gets one. */
  errorOf = () => undefined;
  /** Whether the HTTP cache stores the host's errors, and those that it has, by name. */
  storesErrors = false;
  storedErrors = new Map();
  /** How many files fit into all caches together. */
  room = Infinity;
  caches = new Map();
  registration = { scope: SCOPE };
  now = 0;

  async fetch(request, { cache } = {}) {
    const name = decodeURIComponent((request.url ?? request).slice(SCOPE.length));
    if (["reload", "no-cache"].includes(cache)) this.storedErrors.delete(name);
    if (this.storedErrors.has(name)) return errorAnswer(this.storedErrors.get(name));
    if (this.isCut(this.asked.push(name))) throw new TypeError("Failed to fetch");
    const status = this.errorOf(this.asked.length);
    if (status && this.storesErrors) this.storedErrors.set(name, status);
    if (status) return errorAnswer(status);
    return new Response(this.host[name] ?? "", { status: name in this.host ? 200 : 404 });
  }

  openCache(name) {
    const kept = this.caches.get(name) ?? new Map();
    this.caches.set(name, kept);
    return {
      keys: async () => [...kept.keys()].map((url) => ({ url })),
      delete: async (address) => kept.delete(address),
      put: async (address, answer) => {
        const used = [...this.caches.values()].reduce((sum, cache) => sum + cache.size, 0);
        if (used >= this.room) throw new DOMException("full", "QuotaExceededError");
        kept.set(address, await answer.text());
      },
    };
  }

  cacheStorage() {
    return {
      open: async (name) => this.openCache(name),
      has: async (name) => this.caches.has(name),
      keys: async () => [...this.caches.keys()],
      delete: async (name) => this.caches.delete(name),
      match: async (address, { cacheName }) => {
        const text = this.caches.get(cacheName)?.get(address);
        return text === undefined ? undefined : new Response(text);
      },
    };
  }

  /** Publishes a build on the host, and starts its service worker. */
  deploy(built) {
    this.host = { ...built.files };
    return new ServiceWorker(this, built);
  }
}

class ServiceWorker {
  listeners = {};
  skipsWaiting = false;

  constructor(browser, built) {
    this.browser = browser;
    const globals = {
      ...built.constants,
      AbortController, DOMException, ReadableStream, Response, TextDecoder, crypto,
      registration: browser.registration,
      caches: browser.cacheStorage(),
      clients: { claim() {} },
      fetch: (request, options) => browser.fetch(request, options),
      Date: { now: () => browser.now },
      setTimeout: (wake, ms) => setImmediate(() => { browser.now += ms; wake(); }),
      clearTimeout: clearImmediate,
      skipWaiting: () => { this.skipsWaiting = true; },
      addEventListener: (kind, listener) => { this.listeners[kind] = listener; },
    };
    vm.runInNewContext(script("transfer.js") + script("sw.js"), globals);
  }

  fire(kind, event) {
    return new Promise((done) => this.listeners[kind]({ waitUntil: done, respondWith: done, ...event }));
  }

  async takeOver() {
    await this.fire("install");
    this.browser.registration.active = this;
    await this.fire("activate");
  }

  async report(language, keeps = false) {
    let report;
    const port = { postMessage(answer) { report = structuredClone(answer); } };
    await this.fire("message", { data: { language, keeps }, ports: [port] });
    return report;
  }

  /** Has a language kept, and gives the report after that attempt. */
  async keep(language) {
    await this.report(language, true);
    return this.report(language);
  }

  /** The text that a request gets, or its status if that is bad. */
  async get(address, mode = "cors") {
    const request = { method: "GET", mode, url: SCOPE + encodeURI(address) };
    const answer = await this.fire("fetch", { request, waitUntil() {} });
    return answer.ok ? answer.text() : answer.status;
  }
}

/** The files without which a language is not ready. */
function neededIn(language) {
  const own = LAYOUT.filter((group) => [null, language].includes(group.language));
  return own.filter((group) => group.kind !== "extras").flatMap((group) => group.names);
}

module.exports = { Browser, ServiceWorker, build, neededIn, script, PART, PROGRAM, SCOPE };
