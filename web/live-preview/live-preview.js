// The page's side of `enxame site --serve` (crates/runner/src/publish/preview). It runs before the
// page's other scripts, shows a bar with the steps and the findings, and opens each saved step.
import { Store } from "./scorm-storage.js";

/**
 * @typedef {object} Status
 * @property {number} revision
 * @property {number} save
 * @property {{ file: string, step: number, save: number } | null} focus
 * @property {{ file: string, title: string, steps: number }[]} lessons
 * @property {string[]} errors
 * @property {string[]} warnings
 * @property {string} summary
 * @property {Record<"title" | "step" | "end" | "stopped", string>} texts
 */

const RETRY_MS = 1000;

const namesView = () => /[?&](tela|licao)=/.test(location.search);
const asksForView = namesView();

// All that the page stores stays in memory, so a preview leaves no work in this browser.
const storages = { localStorage: new Store(), sessionStorage: new Store(), indexedDB: undefined };
for (const [name, value] of Object.entries(storages)) Object.defineProperty(window, name, { value });
document.documentElement.toggleAttribute("data-live-preview", true);

/** Opens a work, once the page's program has started (web/page/src/platform/live_preview.rs).
 * @type {Promise<(work: string) => void>} */
const opener = new Promise((listen) => Object.assign(globalThis, { livePreview: { listen } }));

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {Partial<HTMLElementTagNameMap[Tag]>} properties @param {(Node | string)[]} children
 */
function element(tag, properties, ...children) {
  const made = document.createElement(tag);
  Object.assign(made, properties);
  made.append(...children);
  return made;
}

const lessonList = element("select", { onchange: () => open(lessonList.value, 0) });
const stepButtons = element("span", { className: "steps" });
const summary = element("summary", {});
const findingList = element("ul", {});
const findings = element("details", {}, summary, findingList);
const heading = element("b", {});
const bar = element("aside", { className: "live-preview" }, heading, lessonList, stepButtons, findings);
summary.setAttribute("aria-live", "polite");
document.head.append(element("link", { rel: "stylesheet", href: "live-preview.css" }));
document.body.prepend(bar);

/** @type {Status | undefined} */
let status;
/** The save that the course in this document comes from. @type {number | undefined} */
let documentSave;
// Only the last request may open its work.
let requests = 0;

/** @param {string} file @param {number} step */
async function open(file, step) {
  const request = ++requests;
  lessonList.value = file;
  showSteps();
  const answer = await fetch(`live-preview/work/${encodeURIComponent(file)}/${step}`).catch(() => {});
  // `follow` reports both causes: a stopped server, and a lesson that cannot be read.
  if (!answer?.ok) return;
  const [work, openWork] = await Promise.all([answer.text(), opener]);
  if (request === requests) openWork(work);
}

function showSteps() {
  const lesson = status?.lessons.find(({ file }) => file === lessonList.value);
  if (!status || !lesson) return stepButtons.replaceChildren();
  const { end, step } = status.texts;
  const buttons = Array.from({ length: lesson.steps + 1 }, (_, index) => {
    const label = index < lesson.steps ? String(index + 1) : end;
    return element("button", { className: "btn s", onclick: () => open(lesson.file, index) }, label);
  });
  stepButtons.replaceChildren(step, ...buttons);
}

/** @param {Status} next */
function showLessons({ lessons, texts }) {
  const chosen = lessonList.value;
  const option = (/** @type {Status["lessons"][0]} */ { file, title }) =>
    element("option", { value: file, selected: file === chosen }, title);
  heading.textContent = bar.ariaLabel = lessonList.ariaLabel = texts.title;
  lessonList.replaceChildren(...lessons.map(option));
  showSteps();
}

/** @param {Pick<Status, "errors" | "warnings" | "summary">} shown */
function showFindings({ errors, warnings, summary: sentence }) {
  const level = errors.length ? "error" : warnings.length ? "warning" : "";
  if (level === "error" || level !== bar.dataset.level) findings.open = level === "error";
  bar.dataset.level = level;
  summary.textContent = sentence;
  findingList.replaceChildren(...[...errors, ...warnings].map((text) => element("li", {}, text)));
}

/** @param {Status} next */
function show(next) {
  const last = status;
  status = next;
  documentSave ??= next.save;
  const isSaved = last?.save !== next.save;
  if (isSaved) showLessons(next);
  showFindings(next);
  if (!isSaved) return;
  if (last && next.focus?.save !== next.save) {
    // Only the course's file has changed, and the document holds that.
    if (namesView()) location.reload();
  } else if (next.focus && (last || !asksForView)) {
    open(next.focus.file, next.focus.step);
  }
}

// The address of a previewed lab names a work that only the last document's memory had.
history.replaceState(null, "", location.href.replace(/\?lab=.*/, ""));

// After a save the document's lessons are outdated, so a link loads a new document.
addEventListener("click", (event) => {
  const isLink = event.target instanceof Element && event.target.closest("a[href]");
  if (isLink && status?.save !== documentSave) event.stopPropagation();
}, { capture: true });

async function follow() {
  let hasStopped = false;
  for (;;) {
    try {
      const known = hasStopped ? "none" : status?.revision ?? "none";
      const next = await (await fetch(`live-preview/status/${known}`)).json();
      // A restarted server counts from the beginning, and may have another course.
      if (hasStopped) return location.reload();
      show(next);
    } catch {
      hasStopped = true;
      if (status) showFindings({ errors: [], warnings: [], summary: status.texts.stopped });
      await new Promise((resume) => setTimeout(resume, RETRY_MS));
    }
  }
}

follow();
