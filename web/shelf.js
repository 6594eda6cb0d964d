// The browser's database, where the complete pieces of long work stand. The program asks for it by
// this name (web/page/src/storage/device.rs). Every answer comes, and says when the database gave none.
const root = document.documentElement;
const done = (request) => new Promise((yes, no) => {
  request.onsuccess = () => yes(request.result);
  request.onerror = () => no(request.error);
});
// A page that was left while it made the database holds up all others, for as long as the browser
// keeps it for Back.
const OPENS_MS = 3000;
let base;
let overdue;
async function kept(mode, act, again = true) {
  let isLate = false;
  try {
    if (!base) {
      overdue = new Promise((yes) => setTimeout(yes, OPENS_MS));
      base = done(Object.assign(indexedDB.open("enxame", 1), {
        onupgradeneeded: (event) => event.target.result.createObjectStore("pieces"),
      }));
    }
    const opened = await Promise.race([base, overdue]);
    isLate = !opened;
    if (isLate) throw new Error("the database does not open");
    const task = opened.transaction("pieces", mode, { durability: "strict" });
    const request = act(task.objectStore("pieces"));
    await new Promise((yes, no) => {
      task.oncomplete = yes;
      task.onabort = () => no(task.error);
    });
    return request?.result;
  } catch (error) {
    if (isLate) throw error;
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
// Safari, and so every browser of an iPhone, deletes a site's storage after seven days without a
// visit, unless the site was added to the home screen.
if (navigator.vendor?.startsWith("Apple") && !navigator.standalone) root.dataset.sevenDays = "";
const from = (slot, k) => IDBKeyRange.bound([slot, k], [slot, Infinity]);
// A guard is a row that is no list, on which the `read` of pages up to 1.3 throws. Its number lies
// between two pieces, so only a cut of the whole lab removes it (web/page/src/storage/journal.rs).
const GUARD_PLACE = 0.5;
const rows = async (range) => (await kept("readonly", (all) => all.getAll(range))).filter(Array.isArray);
function itemKeys() {
  const { storage } = items;
  return Array.from({ length: storage?.length ?? 0 }, (_, place) => storage.key(place));
}
// A piece changes only after the items that the page wrote before it.
async function change(act) {
  await items.committed();
  return kept("readwrite", act);
}
globalThis.shelf = {
  transact: kept,
  askBeforeLeaving(event) {
    event.preventDefault();
    // Chrome before 119 asks only if this is set.
    event.returnValue = true;
  },
  async read(slot, place) {
    const pieces = [];
    try {
      // First what stands in the small storage: it may be moving while the database answers.
      for (const key of itemKeys()) {
        const k = key.startsWith(place) ? Number(key.slice(place.length)) : NaN;
        if (k >= 0) pieces[k] = items.storage.getItem(key);
      }
      await items.committed();
      for (const [k, text] of await rows(from(slot, 0))) {
        pieces[k] ??= text;
      }
    } catch { pieces.failed = true; }
    return pieces;
  },
  async put(slot, k, key, text) {
    if (!questions) persist();
    try {
      await change((all) => all.put([k, text], [slot, k]));
      if (items.storage.getItem(key) === text) items.storage.removeItem(key);
    } catch { /* it stays where it is */ }
  },
  async guard(slot) {
    try {
      await change((all) => all.put({}, [slot, GUARD_PLACE]));
    } catch { /* an older page's database most likely fails too */ }
  },
  async cut(slot, k) {
    try {
      await change((all) => all.delete(from(slot, k)));
    } catch { /* nothing was there */ }
  },
};

// All that this page keeps in the browser, as text. What cannot be read now is said.
shelf.everything = async () => {
  let text = "";
  try {
    for (const key of itemKeys()) text += key + "\t" + items.storage.getItem(key) + "\n";
    for (const [, piece] of await rows(IDBKeyRange.lowerBound([]))) text += piece + "\n";
  } catch (error) { text += say("script.part-missing") + " " + error + "\n"; }
  return text;
};

// Work that is not kept would be gone without a word. A lab in a course's page is tried, not kept.
addEventListener("beforeunload", (event) => {
  const lost = document.querySelector("[data-saved=false]") && document.querySelector("[data-exit]");
  const unkept = document.querySelector("[data-recording=unkept]");
  if ((lost || unkept) && !("embed" in root.dataset)) shelf.askBeforeLeaving(event);
});

addEventListener("click", (event) => event.target.closest?.("[data-menu=share]") && persist());
