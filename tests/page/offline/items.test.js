// web/items.js with a database that does not answer at first.
const assert = require("node:assert/strict");
const { readFileSync } = require("node:fs");
const { join } = require("node:path");
const { test } = require("node:test");
const vm = require("node:vm");

const SOURCE = readFileSync(join(__dirname, "../../../web/items.js"), "utf8");
const settle = () => new Promise((resolve) => setImmediate(resolve));

/** A tab whose database opens only after `openDatabase`. */
async function slowTab() {
  const tab = { rows: new Map(), isFull: false };
  const localStorage = Object.create({
    getItem(key) {
      return Object.hasOwn(this, key) ? this[key] : null;
    },
    setItem(key, value) {
      if (tab.isFull && value) throw new DOMException("full", "QuotaExceededError");
      this[key] = value;
    },
    removeItem(key) {
      delete this[key];
    },
  });
  const table = {
    getAll: () => [...tab.rows.values()],
    put: (row, key) => tab.rows.set(key, row),
    delete: (key) => tab.rows.delete(key),
  };
  let isOpen = false;
  const timers = [];
  const page = vm.createContext({
    localStorage,
    DOMException,
    indexedDB: {},
    IDBKeyRange: { bound() {} },
    BroadcastChannel: class {
      postMessage() {}
    },
    addEventListener() {},
    setTimeout: (callback) => timers.push(callback),
    shelf: { transact: (_, act) => isOpen ? Promise.resolve(act(table)) : Promise.reject(new Error("late")) },
  });
  vm.runInContext(SOURCE, page);
  await page.items.load();
  const passTime = async () => {
    await settle();
    for (const callback of timers.splice(0)) callback();
    await settle();
  };
  async function openDatabase() {
    await passTime();
    isOpen = true;
    await passTime();
  }
  return Object.assign(tab, { localStorage, storage: page.items.storage, openDatabase });
}

test("a full localStorage moves to a database that opened late", async () => {
  const tab = await slowTab();
  tab.storage.setItem("enxame.first", "1");
  await tab.openDatabase();
  tab.isFull = true;
  tab.storage.setItem("enxame.second", "2");
  await settle();
  assert.deepEqual([...tab.rows.keys()], ["enxame.first", "enxame.second"]);
});

test("what a tab wrote after another tab had moved the items joins them", async () => {
  const tab = await slowTab();
  tab.rows.set("enxame.theirs", ["enxame.theirs", "1"]);
  tab.localStorage.setItem("enxame-moved", "");
  tab.storage.setItem("enxame.own", "2");
  await tab.openDatabase();
  assert.deepEqual([...tab.rows.keys()], ["enxame.theirs", "enxame.own"]);
  assert.equal(tab.storage.getItem("enxame.theirs"), "1");
  assert.deepEqual(Object.keys(tab.localStorage), ["enxame-moved"]);
});
