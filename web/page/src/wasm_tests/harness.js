// Gives the wasm tests the scripts, the texts and the worker of a built page, in whose folder their
// server stands. Nothing is mocked: web/boot.js runs as ever, and takes this module for the program.

/** @type {Promise<void> | undefined} */
let booted;
let endBoot = () => {};

/** web/boot.js calls this where it would start the page's program. */
export default function start() {
  endBoot();
}

// When several connections come at once, the runner's server (tiny_http) may leave one unread until
// another one ends. A WebSocket that it refuses is a connection that ends.
function nudgeServer() {
  const socket = new WebSocket(`ws://${location.host}/nudge`);
  socket.onclose = () => setTimeout(nudgeServer, 500);
}

async function boot() {
  nudgeServer();
  // The runner starts each worker from a blob, where relative addresses lead nowhere.
  Object.assign(globalThis, { Worker: Worker.prototype.constructor });
  const text = await (await fetch("index.html")).text();
  const page = new DOMParser().parseFromString(text, "text/html");
  document.documentElement.dataset.languages = page.documentElement.dataset.languages;
  page.querySelector("link[rel=modulepreload]")?.setAttribute("href", import.meta.url);
  document.head.append(...page.querySelectorAll("link"));
  document.body.prepend(...page.querySelectorAll("#app"));
  for (const script of page.querySelectorAll("script[src]")) {
    const own = { type: "module", async: false, src: script.getAttribute("src") };
    document.head.append(Object.assign(document.createElement("script"), own));
  }
  await new Promise((done) => { endBoot = () => done(undefined); });
}

/** Waits for a simulator that has heard no order yet. Whether it has come in time.
 * @param {number} patienceMs */
export function newSimulator(patienceMs) {
  const tooLate = new Promise((done) => setTimeout(done, patienceMs, false));
  return Promise.race([(booted ??= boot()).then(restart), tooLate]);
}

function restart() {
  return new Promise((done) => {
    // A new listener first hears the status of the old worker.
    let isNew = false;
    simulator.listen(() => {}, (status) => isNew && status === "here" && done(true));
    isNew = true;
    simulator.restart();
  });
}

/** The texts of the elements that a selector finds. @param {string} selector */
export function textsOf(selector) {
  return [...document.querySelectorAll(selector)].map((element) => element.textContent ?? "");
}

/** Keeps each announcement in a list, since the page soon removes it. */
export function recordSpoken() {
  const list = Object.assign(document.createElement("div"), { id: "heard" });
  const regions = document.querySelector("[data-spoken]");
  regions?.after(list);
  const observer = new MutationObserver((changes) => {
    // An element and the text inside it are reported separately, and are one announcement.
    const added = [...new Set(changes.flatMap((change) => [...change.addedNodes]))];
    for (const node of added) {
      const isInner = added.some((other) => other !== node && other.contains(node));
      if (!isInner) list.append(node.cloneNode(true));
    }
  });
  if (regions) observer.observe(regions, { childList: true, subtree: true });
}

/** Unlike `click()`, this also reaches a shape of the map. @param {Element} element */
export function click(element) {
  element.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true }));
}

/** Writes a line into a field, and presses Enter.
 * @param {HTMLInputElement} field @param {string} line */
export function enter(field, line) {
  field.value = line;
  field.dispatchEvent(new InputEvent("input", { bubbles: true }));
  if (field.form) field.form.requestSubmit();
  else field.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
}
