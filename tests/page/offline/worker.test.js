// What web/sw.js keeps, reports and answers. The journeys `gaps` do the same in a real browser.
const assert = require("node:assert/strict");
const test = require("node:test");
const { Browser, ServiceWorker, build, neededIn, PART, PROGRAM, SCOPE } = require("./browser.js");

const FIRST = build();
const SECOND = build({ [PART]: "\0new", "texts/pt.txt": "new", "lessons/a.md": "new" });
const FIRST_VISIT = [PROGRAM, "", "texts/pt.txt", PART, "lessons-pt.bin", "extras-pt.bin"];
const UPDATE = ["", "texts/pt.txt", PART, "lessons/a.md"];

/** A browser that has kept the first build in these languages. */
async function visited(...languages) {
  const browser = new Browser();
  const worker = browser.deploy(FIRST);
  await worker.takeOver();
  for (const language of languages) await worker.keep(language);
  return { browser, worker };
}

/** Whether a worker gives each needed file of a build without a network. */
async function worksOffline(worker, built, language = "pt") {
  worker.browser.isCut = () => true;
  for (const name of neededIn(language)) {
    if (await worker.get(name).catch(String) !== built.files[name]) return false;
  }
  return true;
}

test("a start comes first, a language's lessons together, and the editions last", async () => {
  const { browser, worker } = await visited("pt", "pt");
  assert.deepEqual(browser.asked, FIRST_VISIT);
  assert.deepEqual((await worker.report("es")).lacks, ["page", "lessons"]);
  assert.ok(await worksOffline(worker, FIRST));
  assert.equal(await worker.get("lessons/edicoes/a.1.md"), FIRST.files["lessons/edicoes/a.1.md"]);
});

test("one question from the page outlasts a gap at any request", async () => {
  for (let cut = 1; cut <= FIRST_VISIT.length; cut++) {
    const browser = new Browser();
    browser.isCut = (number) => number >= cut && number < cut + 5;
    const worker = browser.deploy(FIRST);
    await worker.takeOver();
    const whole = { lacks: [], lacksExtras: false, percent: 100, obstacle: undefined };
    assert.deepEqual(await worker.keep("pt"), whole, `request ${cut}`);
    assert.ok(await worksOffline(worker, FIRST), `request ${cut}`);
  }
});

/** Has the host answer three requests with an error, from the one of this number on. */
function failFrom(browser, first, status) {
  browser.errorOf = (number) => number >= first && number < first + 3 ? status : undefined;
}

for (const [status, storesErrors] of [[503, true], [429, true], [302, true], [500, false]]) {
  test(`one question from the page outlasts a ${status} at any request`, async () => {
    for (let first = 1; first <= FIRST_VISIT.length; first++) {
      const browser = Object.assign(new Browser(), { storesErrors });
      failFrom(browser, first, status);
      const worker = browser.deploy(FIRST);
      await worker.takeOver();
      assert.equal((await worker.keep("pt")).lacksExtras, false, `request ${first}`);
      assert.equal(browser.asked.length, FIRST_VISIT.length + 3, `request ${first}`);
      assert.ok(await worksOffline(worker, FIRST), `request ${first}`);
    }
  });
}

test("after a passing 404 at any request, the page's next attempt keeps the course", async () => {
  for (let first = 1; first <= FIRST_VISIT.length; first++) {
    const browser = Object.assign(new Browser(), { storesErrors: true });
    failFrom(browser, first, 404);
    const worker = browser.deploy(FIRST);
    for (let attempt = 0; attempt < 2; attempt++) {
      await worker.takeOver().catch(() => {});
      await worker.keep("pt");
      browser.now += 10_000;
    }
    assert.ok(await worksOffline(worker, FIRST), `request ${first}`);
  }
});

test("the errors that an earlier visit left in the HTTP cache cost no request", async () => {
  for (const status of [404, 503]) {
    const browser = new Browser();
    browser.storedErrors = new Map(FIRST_VISIT.map((name) => [name, status]));
    const worker = browser.deploy(FIRST);
    await worker.takeOver();
    assert.deepEqual([(await worker.keep("pt")).lacks, browser.asked], [[], FIRST_VISIT]);
  }
});

test("an update outlasts a stored error at any request", async () => {
  for (let first = 1; first <= UPDATE.length; first++) {
    const { browser } = await visited("pt");
    Object.assign(browser, { asked: [], storesErrors: true });
    failFrom(browser, first, 503);
    const newer = browser.deploy(SECOND);
    await newer.takeOver();
    assert.ok(await worksOffline(newer, SECOND), `request ${first}`);
  }
});

test("after a lasting gap the report is true, and a new worker fetches only the rest", async () => {
  for (let cut = 1; cut <= FIRST_VISIT.length; cut++) {
    const browser = new Browser();
    browser.isCut = (number) => number >= cut;
    const ended = browser.deploy(FIRST);
    const isInstalled = await ended.takeOver().then(() => true, () => false);
    const { lacks, obstacle } = await ended.keep("pt");
    assert.equal(obstacle, "network");
    assert.equal(lacks.length === 0, cut === FIRST_VISIT.length, `request ${cut}`);
    assert.equal(lacks.length === 0, await worksOffline(ended, FIRST), `request ${cut}`);

    Object.assign(browser, { asked: [], isCut: () => false });
    const next = new ServiceWorker(browser, FIRST);
    if (!isInstalled) await next.takeOver();
    await next.keep("pt");
    assert.deepEqual(browser.asked, FIRST_VISIT.slice(cut - 1));
  }
});

test("any file that leaves the cache ends `ready`, and is fetched again", async () => {
  const { browser, worker } = await visited("pt");
  const [cache] = browser.caches.values();
  for (const name of neededIn("pt")) {
    cache.delete(SCOPE + encodeURI(name));
    browser.asked = [];
    assert.equal((await worker.report("pt")).lacks.length, 1, name);
    assert.deepEqual([(await worker.keep("pt")).lacks, browser.asked], [[], [name]]);
  }
});

test("a new build fetches only what has changed, and has each language that was read", async () => {
  const { browser } = await visited("pt", "es");
  browser.asked = [];
  const newer = browser.deploy(SECOND);
  await newer.takeOver();
  assert.deepEqual([browser.asked, newer.skipsWaiting, browser.caches.size], [UPDATE, false, 1]);
  assert.ok(await worksOffline(newer, SECOND) && await worksOffline(newer, SECOND, "es"));
});

test("wherever an update breaks off, the old build stays whole", async () => {
  for (let cut = 1; cut <= UPDATE.length; cut++) {
    const { browser, worker } = await visited("pt");
    Object.assign(browser, { asked: [], isCut: (number) => number >= cut });
    await assert.rejects(browser.deploy(SECOND).takeOver(), /Failed to fetch/);
    assert.ok(await worksOffline(worker, FIRST), `request ${cut}`);
  }
});

test("a new build takes the place of a half-kept one at once", async () => {
  const { browser } = await visited();
  const newer = browser.deploy(SECOND);
  await newer.takeOver();
  assert.ok(newer.skipsWaiting);
});

test("no file of another build is kept, in a pack or alone", async () => {
  for (const name of neededIn("pt")) {
    const browser = new Browser();
    const worker = browser.deploy(FIRST);
    browser.host = build({ [name]: "\0of another build" }).files;
    await worker.takeOver().catch(() => {});
    const { lacks, obstacle } = await worker.keep("pt");
    assert.ok(lacks.length && obstacle === "changed", name);
    assert.ok(!browser.caches.values().next().value?.has(SCOPE + encodeURI(name)), name);
  }
});

test("the files of a pack that is gone or damaged come one by one", async () => {
  for (const isGone of [true, false]) {
    const { browser, worker } = await visited();
    if (isGone) delete browser.host["lessons-pt.bin"];
    else browser.host["lessons-pt.bin"] = "<!doctype html>";
    await worker.keep("pt");
    assert.ok(await worksOffline(worker, FIRST));
  }
});

test("a lack of room is reported, and the keeping goes on when the course just fits", async () => {
  const { browser, worker } = await visited();
  browser.room = neededIn("pt").length - 1;
  const { lacks, obstacle } = await worker.keep("pt");
  assert.deepEqual([lacks, obstacle], [["lessons"], "room"]);
  browser.room++;
  browser.now += 10_000;
  assert.deepEqual((await worker.keep("pt")).lacks, []);
  assert.ok(await worksOffline(worker, FIRST));
});

test("an update without room gives its room back", async () => {
  const { browser, worker } = await visited("pt");
  browser.room = browser.caches.values().next().value.size + 3;
  await assert.rejects(browser.deploy(SECOND).takeOver(), /full/);
  assert.equal(browser.caches.size, 1);
  assert.ok(await worksOffline(worker, FIRST));
});

test("the page, the simulator and the keeping share one download of a part", async () => {
  const { browser, worker } = await visited();
  const [page, simulator] = await Promise.all([worker.get(PART), worker.get(PART), worker.keep("pt")]);
  assert.deepEqual([page, simulator], [FIRST.files[PART], FIRST.files[PART]]);
  assert.equal(browser.asked.filter((name) => name === PART).length, 1);
});

test("a start gets the unpacked program, and a teacher's site the published files", async () => {
  const { browser, worker } = await visited("pt");
  const [cache] = browser.caches.values();
  assert.ok(cache.has(`${SCOPE}${PART}?unpacked`));
  cache.set(`${SCOPE}${PART}?unpacked`, "unpacked");
  assert.equal(await worker.get(PART), "unpacked");
  for (const name of [PART, "texts/es.txt"]) {
    assert.equal(await worker.get(`${name}?published`), FIRST.files[name]);
  }
  browser.host["texts/es.txt"] = "of a newer build";
  assert.equal(await worker.get("texts/es.txt?published"), 404);
});

test("the one document answers for each lesson, and a script gets the host's page", async () => {
  const { worker } = await visited();
  const own = ["", "index.html", "index.html?licao=a", "?cluster=3 managers"];
  const lessons = ["a.html", "a", "a.es.html?fbclid=x", "a.es", "index.en.html?tela=curso"];
  for (const address of [...own, ...lessons]) {
    assert.equal(await worker.get(address, "navigate"), FIRST.files[""], address);
  }
  assert.equal(await worker.get("z.html", "navigate"), 404);
  assert.equal(await worker.get("a.html"), 404);
});

test("a page hears that its part is gone from the host", async () => {
  const { browser, worker } = await visited();
  delete browser.host[PART];
  assert.equal(await worker.get(PART), 404);
  assert.equal(await worker.get("web-00000000000000ff.wasm"), 404);
});

test("a login page in place of a reworded lesson is not cached", async () => {
  const { browser, worker } = await visited("pt");
  const name = "lessons/es/0123abcd.md";
  browser.host[name] = "<html>Sign in</html>";
  await assert.rejects(worker.get(name), /HTML/);
  browser.host[name] = "---";
  assert.equal(await worker.get(name), "---");
  delete browser.host[name];
  assert.equal(await worker.get(name), "---");
});
