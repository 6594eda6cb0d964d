// What web/sw.js keeps and answers, with a browser's caches played: `node --test
// tests/page/offline/worker.test.js`. The journey `without_network` does the same in a real one.
const assert = require("node:assert/strict");
const { readFileSync } = require("node:fs");
const { join } = require("node:path");
const test = require("node:test");
const vm = require("node:vm");

const script = readFileSync(join(__dirname, "../../../web/sw.js"), "utf8");
const SCOPE = "https://lab.example/x/";
const PART = "./web-00000000000000aa.wasm";
const FILES = ["./", PART, "./lessons/a.md"];
const LANGUAGES = { en: ["./texts/en.later.txt"], es: ["./texts/es.txt", "./lessons/a.es.md"] };

// A worker for a host whose page is this text; `before` is in the cache already, and `older` in
// that of an older build.
function worker(page, before = [], older = []) {
  const kept = new Map(before.map((file) => [new URL(file, SCOPE).href, "from before"]));
  const asked = [];
  const listeners = {};
  class Request {
    constructor(file, how = {}) {
      Object.assign(this, how, { url: new URL(file, SCOPE).href });
    }
  }
  const fetch = async (what, how = what) => {
    const { url, cache = "" } = new Request(what.url ?? what, how);
    const file = "./" + url.slice(SCOPE.length);
    asked.push([file, cache].join(" ").trim());
    if (![FILES, ...Object.values(LANGUAGES)].flat().includes(file)) {
      return new Response("", { status: 404 });
    }
    return new Response(file === "./" ? page : "bytes");
  };
  const cache = {
    match: async (what) => kept.get(new Request(what.url ?? what).url.split("?")[0]),
    put: async (file, answer) => kept.set(new URL(file, SCOPE).href, await answer.text()),
    add: async (what) => cache.put(what.url ?? what, await fetch(what)),
  };
  const context = {
    registration: { scope: SCOPE }, fetch, Request,
    caches: {
      open: async () => cache,
      keys: async () => [`enxame ${SCOPE} 0`],
      match: async (file) => older.includes(file),
    },
    addEventListener: (kind, listener) => { listeners[kind] = listener; },
  };
  const head = `const BUILD = "1"; const FILES = ${JSON.stringify(FILES)};
    const LANGUAGES = ${JSON.stringify(LANGUAGES)};`;
  vm.runInNewContext(head + script, context);
  const fire = (kind, event) => new Promise((done, fail) => {
    const take = (promise) => promise.then(done, fail);
    listeners[kind]({ ...event, waitUntil: take, respondWith: take });
  });
  const visit = (file, mode = "navigate") =>
    fire("fetch", { request: { method: "GET", mode, url: SCOPE + file } });
  const keep = (tag) => fire("message", { data: { keep: tag }, ports: [{ postMessage() {} }] });
  return { install: () => fire("install", {}), keep, visit, asked, kept };
}

test("every file is kept; one without a fingerprint in its name is asked for again", async () => {
  const { install, asked, kept } = worker(`<link href="${PART}">`);
  await install();
  assert.deepEqual(asked, ["./ no-cache", PART, "./lessons/a.md no-cache"]);
  assert.equal(kept.size, 3);
});

test("a language is kept when the page asks, or when an older build had it", async () => {
  const { install, keep, asked } = worker(`<link href="${PART}">`, [], ["./texts/en.later.txt"]);
  const languages = () => asked.filter((file) => /texts|\.es\./.test(file)).length;
  await install();
  assert.equal(languages(), 1);
  await keep("es");
  await keep("es");
  assert.equal(languages(), 3);
  await assert.rejects(worker("a newer page").keep("es"), /not of this build/);
});

test("a catalogue that every reader has brings no language into a newer build", async () => {
  const { install, kept } = worker(`<link href="${PART}">`, [], ["./texts/en.txt"]);
  await install();
  assert.equal(kept.size, FILES.length);
});

test("an older build's page is not kept with new files", async () => {
  const { install, kept } = worker('<link href="./web-00000000000000ff.wasm">');
  await assert.rejects(install(), /not of this build/);
  assert.equal(kept.size, 0);
});

test("an installation that broke off goes on where it was", async () => {
  const { install, asked } = worker(`<link href="${PART}">`, [PART]);
  await install();
  assert.deepEqual(asked, ["./ no-cache", "./lessons/a.md no-cache"]);
});

test("the page answers under both its names", async () => {
  const page = `<link href="${PART}">`;
  const { install, visit } = worker(page);
  await install();
  for (const name of ["", "index.html", "index.html?licao=a", "?cluster=3 managers"]) {
    assert.equal(await visit(name), page, name);
  }
});

test("the one page answers for each lesson, and a script gets the host's", async () => {
  const page = `<link href="${PART}">`;
  const { install, visit } = worker(page);
  await install();
  for (const name of ["a.html", "a", "a.es.html?fbclid=x", "a.es", "index.en.html?tela=curso"]) {
    assert.equal(await visit(name), page, name);
  }
  assert.equal((await visit("b.html")).status, 404);
  assert.equal((await visit("a.html", "cors")).status, 404);
});

// A newer build came while the page of an older one was loading its second part.
test("an older page hears that its part is gone, and loads again as the newer one", async () => {
  const page = `<link href="${PART}">`;
  const { install, visit } = worker(page);
  await install();
  assert.equal((await visit("web-00000000000000ff.wasm")).status, 404);
  assert.equal(await visit(""), page);
});
