// Draws the sign that says whether the course can be used without a network. web/keeping.js tells
// it what to say, and the page's program only gives it a place in the bar.
const ONE_FILE = "enxame.html";
// The one-file edition begins so (crates/dev/publish/src/one_file.rs).
const ONE_FILE_MARK = "<html data-offline";

/** @typedef {Obstacle | "keeping" | "ready"} State */

/** The states that waiting does not end, in which the one-file edition is the way out.
 * @type {State[]} */
const DEAD_ENDS = ["room", "insecure", "refused"];

/** @returns {Record<State, [label: string, about: string]>} */
const wordsOfStates = () => ({
  ready: [say("script.offline.ready"), say("script.offline.ready.about")],
  keeping: [say("script.offline.keeping"), say("script.offline.keeping.about")],
  network: [say("script.offline.network"), say("script.offline.network.about")],
  room: [say("script.offline.room"), say("script.offline.room.about")],
  changed: [say("script.offline.changed"), say("script.offline.changed.about")],
  insecure: [say("script.offline.insecure"), say("script.offline.insecure.about")],
  refused: [say("script.offline.refused"), say("script.offline.refused.about")],
});

/** @returns {Record<NeededKind, string>} */
const wordsOfKinds = () => ({
  page: say("script.offline.lacks.page"),
  simulator: say("script.offline.lacks.simulator"),
  tools: say("script.offline.lacks.tools"),
  lessons: say("script.offline.lacks.lessons"),
});

const sign = Object.assign(document.createElement("details"), { className: "keeping", hidden: true });
sign.innerHTML = `
  <summary class="btn q"><svg class="ic" width="16" height="16" aria-hidden="true"><use/></svg>
    <span data-label></span><span class="tn"></span></summary>
  <div class="pop menu"><h2></h2><p data-about></p><p data-lacks></p>
    <a class="btn" href="${ONE_FILE}" download hidden></a></div>`;

/** @param {string} css */
const partOf = (css) => /** @type {HTMLElement} */ (sign.querySelector(css));

/** @param {string} css @param {string} text */
function write(css, text) {
  Object.assign(partOf(css), { textContent: text, hidden: !text });
}

// A teacher's site has no such file, and some hosts answer any address with the page itself.
async function findOneFile() {
  const reader = (await fetch(ONE_FILE)).body?.getReader();
  const beginning = await reader?.read();
  await reader?.cancel();
  return new TextDecoder().decode(beginning?.value).includes(ONE_FILE_MARK);
}

/** @type {Promise<boolean> | undefined} */
let hasOneFile;

/** @param {State} state */
async function offerOneFile(state) {
  const isOffered = DEAD_ENDS.includes(state) && await (hasOneFile ??= transfer.insist(findOneFile));
  if (sign.dataset.keeping === state) write("a", isOffered ? say("script.offline.one-file") : "");
}

/** @param {NeededKind[]} kinds */
function sentenceOfLacks(kinds) {
  const words = wordsOfKinds();
  return `${say("script.offline.lacks")} ${kinds.map((kind) => words[kind]).join("; ")}.`;
}

/** @param {KeepingReport} report */
function show({ lacks, percent, obstacle }) {
  const state = lacks.length ? obstacle ?? "keeping" : "ready";
  const [label, about] = wordsOfStates()[state];
  const isHalfKept = state !== "ready" && percent > 0;
  const icon = state === "ready" ? "kept" : state === "keeping" ? "offline" : "warn";
  document.documentElement.toggleAttribute("data-offline", state === "ready");
  sign.dataset.keeping = state;
  sign.hidden = false;
  partOf("use").setAttribute("href", `#i-${icon}`);
  partOf("summary").title = label;
  write("[data-label]", label);
  write(".tn", isHalfKept ? `${percent} %` : "");
  write("h2", label);
  write("[data-about]", about);
  write("[data-lacks]", isHalfKept ? sentenceOfLacks(lacks) : "");
  offerOneFile(state);
}

sign.addEventListener("toggle", () => keeping.lookAgain());
addEventListener("keydown", (event) => {
  if (event.key === "Escape") sign.open = false;
});
for (const kind of ["pointerdown", "focusin"]) {
  addEventListener(kind, (event) => {
    if (!event.composedPath().includes(sign)) sign.open = false;
  });
}

/** @type {typeof offlineSign} */
const offered = { element: () => sign, show };
Object.assign(globalThis, { offlineSign: offered });
