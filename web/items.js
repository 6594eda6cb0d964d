// The page's stored items, with the interface of `localStorage` (web/page/src/storage/device.rs).
//
// They stay in `localStorage`, which keeps each write at once, until it is full. Then all of them
// move to the database for good, and the page reads them from memory. What the page changes in one
// go is committed together and in order, so it may still end at any write.

/** @typedef {[key: string, value: string | null]} Change */

const PREFIX = "enxame.";
/** Set in `localStorage` once the items have moved, so that a silent database is not taken as empty. */
const MOVED = "enxame-moved";
/** web/boot.js reads these before the database answers, so `localStorage` keeps a copy. */
const READ_AT_BOOT = ["enxame.theme", "enxame.language", "enxame.open"];

/** The longest wait before a database that has not answered is asked again. */
const MAX_RETRY_MS = 30_000;

/** The items, once they have moved. @type {Map<string, string> | undefined} */
let moved;
/** Their keys, as the page last counted them. @type {string[]} */
let keys = [];
/** @type {Set<string>} */
const uncommitted = new Set();
/** @type {Promise<void> | undefined} */
let committing;
/** @type {BroadcastChannel | undefined} */
let otherTabs;
/** The keys that this tab has changed before the database has answered. @type {Set<string>} */
const changedUnread = new Set();
let canMove = false;
let hasCommitFailed = false;

/** @param {Change[]} changes */
function apply(changes) {
  moved ??= new Map();
  for (const [key, value] of changes) {
    if (value === null) moved.delete(key);
    else moved.set(key, value);
  }
}

const localKeys = () => Object.keys(localStorage).filter((key) => key.startsWith(PREFIX));

/** @param {string} key @param {string} value */
function setLocally(key, value) {
  try {
    localStorage.setItem(key, value);
    return true;
  } catch {
    return false;
  }
}

/** A student who deletes their work must not leave an outdated copy behind. */
function clearLocalCopy() {
  for (const key of localKeys()) {
    if (!READ_AT_BOOT.includes(key)) localStorage.removeItem(key);
  }
  setLocally(MOVED, "");
}

/** @param {Change[]} changes */
function writeRows(changes) {
  return shelf.transact("readwrite", (rows) => {
    for (const [key, value] of changes) {
      if (value === null) rows.delete(key);
      else rows.put([key, value], key);
    }
  });
}

async function commit() {
  // The page's program finishes its present change first.
  await undefined;
  while (uncommitted.size > 0) {
    /** @type {Change[]} */
    const changes = [...uncommitted].map((key) => [key, moved?.get(key) ?? null]);
    uncommitted.clear();
    otherTabs?.postMessage(changes);
    hasCommitFailed = await writeRows(changes).then(() => false, () => true);
    if (hasCommitFailed) {
      for (const [key] of changes) uncommitted.add(key);
      break;
    }
    if (localStorage.getItem(MOVED) === null) clearLocalCopy();
  }
  committing = undefined;
}

/** @param {string} key @param {string | null} value */
function change(key, value) {
  apply([[key, value]]);
  uncommitted.add(key);
  committing ??= commit();
}

/** @param {string} key @param {string} value */
function setItem(key, value) {
  if (!canMove) changedUnread.add(key);
  if (!moved && setLocally(key, value)) return;
  if (READ_AT_BOOT.includes(key)) setLocally(key, value);
  if (!canMove || hasCommitFailed) {
    // A later write succeeds if this attempt does.
    if (hasCommitFailed) committing ??= commit();
    throw new DOMException("no room for the item", "QuotaExceededError");
  }
  if (!moved) {
    for (const other of localKeys()) change(other, localStorage.getItem(other));
  }
  change(key, value);
}

/** @param {string} key */
function removeItem(key) {
  if (!canMove) changedUnread.add(key);
  if (!moved || READ_AT_BOOT.includes(key)) localStorage.removeItem(key);
  if (moved?.has(key)) change(key, null);
}

const storage = {
  get length() {
    keys = moved ? [...moved.keys()] : localKeys();
    return keys.length;
  },
  key: (/** @type {number} */ place) => keys[place] ?? null,
  getItem: (/** @type {string} */ key) => moved ? moved.get(key) ?? null : localStorage.getItem(key),
  setItem,
  removeItem,
};

async function readMovedItems() {
  const range = IDBKeyRange.bound(PREFIX, PREFIX + "\uffff");
  /** @type {Change[]} */
  const rows = await shelf.transact("readonly", (all) => all.getAll(range));
  canMove = true;
  if (rows.length === 0) return localStorage.removeItem(MOVED);
  apply(rows);
  // Another tab has moved the items, and has cleared `localStorage` of all that it took along.
  for (const key of changedUnread) {
    const value = localStorage.getItem(key);
    if (value !== null) change(key, value);
  }
  if (changedUnread.size > 0) Promise.resolve(committing).then(() => hasCommitFailed || clearLocalCopy());
}

/** @param {number} wait @returns {Promise<void>} */
async function readAgain(wait) {
  await new Promise((resolve) => setTimeout(resolve, wait));
  return readMovedItems().catch(() => readAgain(Math.min(2 * wait, MAX_RETRY_MS)));
}

/** @type {typeof items} */
const offered = {
  storage: undefined,
  isUnread: false,
  async load() {
    // This throws where the browser denies the page any storage.
    const hasMoved = localStorage.getItem(MOVED) !== null;
    const firstRead = readMovedItems();
    // A SCORM package has no database, and must not hear of another page's items.
    if (globalThis.indexedDB) {
      const reading = firstRead.catch(() => readAgain(500));
      otherTabs = new BroadcastChannel("enxame-items");
      otherTabs.onmessage = ({ data }) => reading.then(() => apply(data));
    }
    await firstRead.catch(() => {});
    if (canMove || !hasMoved) offered.storage = storage;
    else offered.isUnread = true;
  },
  committed: () => committing,
};
Object.assign(globalThis, { items: offered });

addEventListener("beforeunload", (event) => hasCommitFailed && shelf.askBeforeLeaving(event));
