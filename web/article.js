// Shows a lesson's text while the lab is on its way, and decides when the lab takes its place.
// `crates/teaching/authoring/src/printout/site_pages.rs` writes the articles, and web/boot.js calls this script.
//
// The lab does so by itself, unless the reader has scrolled or selected text, or the article is an
// error's. Then a button opens it.
const root = document.documentElement;
/** @param {string} css @returns {HTMLElement | null} */
const find = (css) => document.querySelector(css);
const canonical = find("link[rel=canonical]");
const query = new URLSearchParams(location.search);

// The lesson and the language in the address. Some hosts take `.html` off it.
const path = "pages" in root.dataset ? location.pathname.replace(/\.html$/, "") : "";
const [, stem, tag] = /\/([\w-]+)(?:\.(\w+))?$/.exec(path) ?? [];
const lesson = stem === "index" ? undefined : stem;

// Whoever reloads a lab, or comes back to it, wants the lab and not its article. That still
// applies if the page reloads again before the lab has opened.
const AWAKE = "enxame.awake";
let isAsked = false;
try {
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (
    performance.getEntriesByType("navigation"));
  isAsked = visit.type !== "navigate" && sessionStorage.getItem(AWAKE) === location.pathname;
  sessionStorage.removeItem(AWAKE);
  addEventListener("pagehide", () =>
    (isAsked || !find(".article")) && sessionStorage.setItem(AWAKE, location.pathname));
} catch { /* Without storage the button opens the lab. */ }

const pressed = new Promise((done) => addEventListener("click", (event) => {
  if (!(event.target instanceof Element && event.target.matches("[data-wake]"))) return;
  if (event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  const status = find(".article [role=status]");
  if (status) status.textContent ||= find(`#wait [lang="${root.lang}"]`)?.textContent ?? "";
  done(undefined);
}));

// Our service worker answers each page of its build with the laboratory's own document. One that
// has let a lesson's page through is older, and would give its old texts to the new programs.
// The article then stays, until web/keeping.js has the newer build whole and loads the page again.
const isKept = navigator.serviceWorker?.controller?.scriptURL === new URL("sw.js", location.href).href;
const isOfNewerBuild = isKept && Boolean(canonical?.getAttribute("href")?.endsWith(".html"));

/**
 * Puts a lesson's article in the place of the table of contents, if that lists the lesson.
 * @param {string} name
 */
async function borrow(name) {
  if (!find(`.contents main [href="${CSS.escape(name)}.html"]`)) return;
  const ending = root.lang === "pt-BR" ? ".html" : `.${root.lang}.html`;
  const text = await (await fetch(name + ending, { signal: AbortSignal.timeout(4000) })).text();
  const body = new DOMParser().parseFromString(text.slice(text.indexOf("<body")), "text/html");
  body.querySelector("noscript")?.remove();
  const article = body.querySelector(".article");
  if (article) find(".contents")?.replaceWith(article);
}

/** @type {Promise<unknown>[]} */
const awaited = isOfNewerBuild ? [new Promise(() => {})] : [];

// The article's text goes on in the lesson's pane, until the simulator has read the lesson.
const standIn = Object.assign(document.createElement("div"), { className: "lz prose stand-in" });
let wasShown = false;

/** The section of the step that has reached the upper third of the window. */
const reached = () => [...document.querySelectorAll("[data-section]")]
  .filter((it) => it.getBoundingClientRect().top < innerHeight / 3).at(-1);

// The step that is being read stays in view: first in that text, and then in the lab's own.
function keepPlace() {
  let section = scrollY > 0 ? reached() : undefined;
  /** @type {Element | null} */
  let pane = null;
  new MutationObserver((_, observer) => {
    if (!pane && standIn.isConnected) {
      pane = standIn.closest(".body");
      section?.scrollIntoView();
      const top = pane?.scrollTop;
      pane?.addEventListener("scroll", () => {
        if (standIn.isConnected && pane?.scrollTop !== top) section = reached();
      });
    }
    if (!find("[data-step]")) return;
    observer.disconnect();
    const id = CSS.escape(section?.getAttribute("data-section") ?? "");
    const step = find(`[data-lesson="${standIn.dataset.of}"] [data-step="${id}"]`);
    step?.closest("details")?.setAttribute("open", "");
    step?.scrollIntoView();
  }).observe(document.body, { childList: true, subtree: true });
}

Object.assign(globalThis, { article: {
  /** The language that the address' path names, if any. */
  language: tag ?? (lesson && "pt"),

  isOfNewerBuild,

  /**
   * Fetches the article that the laboratory's own document lacks: that of an error, or something
   * to read while the programs come over the network. The lab opens without it too.
   * @param {boolean} isFirstVisit
   */
  bring(isFirstVisit) {
    const isPlain = isFirstVisit && [...query.keys()].every((key) => key === "lang");
    const name = query.get("licao") ?? (isPlain && "visita-guiada");
    if (isAsked || location.hash || query.has("embed")) return;
    if (lesson?.startsWith("erro-")) awaited.push(borrow(lesson).catch(() => {}));
    else if (name && !navigator.serviceWorker?.controller) borrow(name).catch(() => {});
  },

  /** The text for that pane (web/page/src/platform/article.rs). @param {string} file */
  text(file) {
    if (file !== standIn.dataset.of || wasShown && !standIn.isConnected) return undefined;
    wasShown = true;
    return standIn;
  },

  /** Takes the article away. If somebody is reading it, that waits for its button. */
  async close() {
    await Promise.all(awaited);
    const when = find("[data-wake]")?.dataset.wake;
    const isRead = scrollY > 0 || String(getSelection()) || find(".article :focus");
    if (when && !isAsked && (isRead || lesson && when === "asked")) {
      find(".article")?.setAttribute("data-held", "");
      await pressed;
    }
    if (when) keepPlace();
    const wake = new URL(find("[data-wake]")?.getAttribute("href") ?? "?", location.href);
    standIn.dataset.of = wake.searchParams.get("licao") + ".md";
    standIn.append(...document.querySelectorAll(".article main > :not(h1)"));
    find(".article")?.remove();
    // A phone shares the canonical address, and from here on a person may go to another view.
    addEventListener("pointerdown", () => canonical?.remove(), { once: true });
  },
} });
