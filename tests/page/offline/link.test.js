// When web/keeping.js takes a newer build for a link that the kept one cannot open.
const assert = require("node:assert/strict");
const test = require("node:test");
const { setImmediate: settled } = require("node:timers/promises");
const vm = require("node:vm");
const { script, SCOPE } = require("./browser.js");

class Channel {
  port1 = {};
  port2 = { postMessage: (data) => queueMicrotask(() => this.port1.onmessage({ data })) };
}

/** A tab of a browser that has kept the build "old". */
class Tab {
  /** The host's build. Without a network there is none. */
  hosted = "old";
  /** The build in which each reload ended. */
  reloads = [];
  session = new Map();
  registration = { scope: SCOPE, active: this.worker("old"), update: async () => this.update() };

  worker(build, state = "installed") {
    const postMessage = (message, ports) => {
      if (message === "use") this.activate(this.registration.waiting);
      else ports?.[0].postMessage({ lacks: [] });
    };
    return { build, state, postMessage };
  }

  update() {
    if (!this.hosted) throw new TypeError("Failed to fetch");
    const { active, waiting } = this.registration;
    if (this.hosted === (waiting ?? active).build) return;
    this.registration.installing = this.worker(this.hosted, "installing");
  }

  activate(worker) {
    Object.assign(this.registration, { active: worker, waiting: null });
    this.container.controller = worker;
    this.container.dispatchEvent(new Event("controllerchange"));
  }

  async endInstalling() {
    const { installing } = this.registration;
    Object.assign(this.registration, { installing: null, waiting: installing });
    installing.state = "installed";
    installing.onstatechange();
    await this.passTime();
  }

  async passTime() {
    for (let round = 0; round < 3; round++) {
      for (const wake of this.pauses.splice(0)) wake();
      await settled();
    }
  }

  async load({ hasLesson = false, controller = this.registration.active } = {}) {
    Object.assign(this, { pauses: [], strips: new Set(), listeners: {} });
    const getRegistration = async () => this.registration;
    this.container = Object.assign(new EventTarget(), { controller, getRegistration });
    const reload = () => this.reloads.push(this.registration.active.build);
    this.location = { href: `${SCOPE}?licao=b`, reload };
    const page = this.globals();
    vm.runInNewContext(script("keeping.js"), page);
    if (!hasLesson) page.keeping.awaitBuildForLink();
    page.keeping.begin();
    await this.passTime();
  }

  globals() {
    return {
      DOMException, URL, MessageChannel: Channel, isSecureContext: true,
      location: this.location,
      navigator: { serviceWorker: this.container },
      document: {
        documentElement: { lang: "pt-BR", dataset: { published: "" } },
        querySelector: (css) => ({ remove: () => this.strips.delete(css.slice(1)) }),
      },
      sessionStorage: {
        getItem: (key) => this.session.get(key) ?? null,
        setItem: (key, value) => this.session.set(key, value),
        removeItem: (key) => this.session.delete(key),
      },
      addEventListener: (kind, listener) => { this.listeners[kind] = listener; },
      transfer: { pause: () => new Promise((wake) => this.pauses.push(wake)) },
      article: {},
      offlineSign: { show() {} },
      say: String,
      strip: (kind) => this.strips.add(kind),
    };
  }

  assertHas(reloads, strips) {
    assert.deepEqual([this.reloads, [...this.strips]], [reloads, strips]);
  }
}

async function opened(hosted, how) {
  const tab = Object.assign(new Tab(), { hosted });
  await tab.load(how);
  return tab;
}

test("the page says that a newer build is coming, and takes it when it is whole", async () => {
  const tab = await opened("new");
  tab.assertHas([], ["link-waits"]);
  await tab.endInstalling();
  tab.assertHas(["new"], []);
});

test("a link that has opened takes no build without a question", async () => {
  const tab = await opened("new", { hasLesson: true });
  await tab.endInstalling();
  tab.assertHas([], ["newer"]);
});

test("a student who has run a command or gone to another view is asked", async () => {
  const runCommand = (tab) => tab.listeners.keydown({ key: "Enter" });
  const goHome = (tab) => { tab.location.href = `${SCOPE}?tela=curso`; };
  for (const goOn of [runCommand, goHome]) {
    const tab = await opened("new");
    goOn(tab);
    await tab.endInstalling();
    tab.assertHas([], ["newer"]);
  }
});

test("the page stays without a newer build, and at a first visit", async () => {
  (await opened("old")).assertHas([], []);
  const first = await opened("old", { controller: null });
  first.activate(first.registration.active);
  first.assertHas([], []);
});

test("without a network the page stays, until the network is back", async () => {
  const tab = await opened(undefined);
  tab.assertHas([], []);
  tab.hosted = "new";
  await tab.passTime();
  await tab.endInstalling();
  tab.assertHas(["new"], []);
});

test("a build that already waits is taken, unless the host has a still newer one", async () => {
  for (const hosted of [undefined, "new", "newest"]) {
    const tab = Object.assign(new Tab(), { hosted });
    tab.registration.waiting = tab.worker("new");
    await tab.load();
    if (hosted === "newest") await tab.endInstalling();
    assert.deepEqual(tab.reloads, [hosted ?? "new"]);
  }
});

test("a build that replaces a half-kept one by itself opens the link too", async () => {
  const tab = await opened("new");
  tab.activate(tab.registration.installing);
  assert.deepEqual(tab.reloads, ["new"]);
});

test("a host that always has another build gets one reload for each visit", async () => {
  const tab = await opened("new");
  await tab.endInstalling();
  tab.hosted = "newest";
  await tab.load();
  await tab.endInstalling();
  tab.assertHas(["new"], ["newer"]);
  await tab.load();
  assert.deepEqual(tab.reloads, ["new", "newest"]);
});
