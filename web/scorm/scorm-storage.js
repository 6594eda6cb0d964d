// One student's storage in a SCORM package. It stands in memory, so the score is counted even where
// the browser keeps nothing, and is copied into a database of that student's own. The browser's
// `localStorage` is too small for a class, and belongs to the platform, which may clear it.

/** Acts as `localStorage` does, whose items are its own properties. */
export class Store {
  /** @type {Record<string, string>} */
  #items = /** @type {any} */ (this);
  /** @type {string[] | undefined} */
  #keys;
  /** @type {((key: string) => void)[]} */
  #watchers = [];

  get length() { return (this.#keys ??= Object.keys(this)).length; }
  /** @param {number} place */
  key(place) { return (this.#keys ??= Object.keys(this))[place] ?? null; }
  /** @param {string} key */
  getItem(key) { return Object.hasOwn(this, key) ? this.#items[key] : null; }
  /** @param {string} key @param {string} value */
  setItem(key, value) {
    this.#items[key] = value;
    this.#changed(key);
  }
  /** @param {string} key */
  removeItem(key) {
    delete this.#items[key];
    this.#changed(key);
  }
  /** @param {(key: string) => void} watcher */
  watch(watcher) { this.#watchers.push(watcher); }
  /** @param {string} key */
  #changed(key) {
    this.#keys = undefined;
    for (const watcher of this.#watchers) watcher(key);
  }
}

/** @template T @param {IDBRequest<T>} request @returns {Promise<T>} */
const answer = (request) => new Promise((yes, no) => {
  request.onsuccess = () => yes(request.result);
  request.onerror = () => no(request.error);
});

/** @param {string} name */
function open(name) {
  const request = indexedDB.open(name, 1);
  request.onupgradeneeded = () => request.result.createObjectStore("items");
  return answer(request);
}

/**
 * Fills a store from the database of this name, and writes each later change there.
 * @param {Store} store @param {string} name @param {(isKept: boolean) => void} tell
 */
export async function keep(store, name, tell) {
  let base = await open(name);
  const all = await answer(base.transaction("items").objectStore("items").getAll());
  for (const [key, value] of all) store.setItem(key, value);
  /** @type {Set<string>} */
  const changed = new Set();
  async function write() {
    const keys = [...changed];
    if (!keys.length) return;
    changed.clear();
    try {
      const task = base.transaction("items", "readwrite");
      for (const key of keys) {
        const [items, value] = [task.objectStore("items"), store.getItem(key)];
        if (value === null) items.delete(key);
        else items.put([key, value], key);
      }
      task.commit();
      await new Promise((oncomplete, onabort) => Object.assign(task, { oncomplete, onabort }));
      tell(true);
    } catch {
      // The next change tries again. Safari closes the database of a page in the background.
      for (const key of keys) changed.add(key);
      tell(false);
      base = await open(name).catch(() => base);
    }
  }
  // What the page changes in one go is written together, so no work is kept by half.
  store.watch((key) => {
    changed.add(key);
    queueMicrotask(write);
  });
}
