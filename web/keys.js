// Where keys, pastes and the cursor go, whatever has the focus.
const root = document.documentElement;

// Where no field has the cursor, what is typed or pasted goes to the open terminal: a click on a
// button or on a text does not take the cursor away from there.
const FIELD = "input:not([type=radio], [type=checkbox], [type=range]), textarea, select, iframe";
function type(event) {
  const { key, target } = event;
  if (!key) return; // A field that the browser fills in has such events too.
  const field = document.getElementById("prompt");
  const own = event.getModifierState("AltGraph");
  const chord = (event.ctrlKey || event.metaKey) && !own ? key.toLowerCase() : "";
  if (chord === "c" && event.shiftKey) {
    // As terminals on Linux copy; the browser would open its inspector.
    event.preventDefault();
    document.execCommand("copy");
    return;
  }
  if (!field || event.defaultPrevented || target.closest?.(FIELD + ", dialog")) return;
  // Speech input types what it mishears, so a person can switch this off (WCAG 2.1.4).
  const isOff = field.closest("[data-type-anywhere=false]");
  if (isOff && !chord && !target.closest?.("[data-terminal]")) return;
  const text = chord ? chord === "v" : (own || !event.altKey) && (key.length === 1 || key === "Dead");
  const works = key === "Enter" || key === "Backspace" || chord === "z" ||
    chord === "c" && getSelection().isCollapsed;
  // Buttons and what is drawn on the map want some of these themselves.
  const wanted = !chord && (works || key === " ") &&
    target.closest?.("button, a, summary, input, [tabindex]:not(.log, .row)");
  // No command begins with a blank, and a screen reader's Space may miss its control.
  if (!text && !works || wanted || key === " " && !field.value) return;
  // The prompt of a machine that is off takes no keys.
  if (field.disabled && chord === "z") return document.querySelector("[data-undo]").click();
  if (!field.offsetParent) {
    document.querySelector("[data-open-tab=terminal]")?.click();
    // A slow device draws the pane too late for this key.
    field.closest(".app").dataset.tab = "terminal";
  }
  field.focus();
  // The browser gives a text to the field that has the cursor by then; other keys are passed on.
  const same = { key, ctrlKey: Boolean(chord), bubbles: true, cancelable: true };
  if (works && !field.dispatchEvent(new KeyboardEvent("keydown", same))) event.preventDefault();
}
addEventListener("keydown", type);
// So does what a menu pastes.
addEventListener("paste", (event) => {
  const field = document.getElementById("prompt");
  if (!field || event.target.closest?.(FIELD)) return;
  field.focus();
  field.dispatchEvent(new ClipboardEvent("paste", event));
});

// On the projector the arrows, and a presenter's remote control, step through a request. A line
// that is being typed and an editor keep them.
const STEPS = { ArrowLeft: "back", PageUp: "back", ArrowRight: "on", PageDown: "on" };
addEventListener("keydown", (event) => {
  const { target } = event;
  const button = STEPS[event.key] && document.querySelector(`.slide-tools [data-go=${STEPS[event.key]}]`);
  const isIdle = target.id === "prompt" && !target.value && !target.closest(".edits");
  const isWanted = target.closest?.(FIELD + ", input, [role=tab], .split, dialog") && !isIdle;
  if (!button || isWanted || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  event.stopPropagation();
  button.click();
}, true);

// F2 leads from the prompt to the thing that the lesson waits for, and back.
const AWAITED =
  ["[data-continue]", ":is([data-answered=false], [data-wrong]) :is(input, textarea)", ".now h2", ".body"];
function toLesson() {
  document.querySelector("[data-open-tab=lesson]")?.click();
  // A narrow screen shows the pane when the page is drawn again.
  setTimeout(() =>
    AWAITED.map((css) => document.querySelector(".guide " + css)).find(Boolean)?.focus());
}
addEventListener("keydown", (event) => {
  if (event.altKey || event.ctrlKey || event.key !== "F2" && event.key !== "F4") return;
  event.preventDefault();
  const terminal = document.getElementById("prompt")?.closest("[data-terminal]");
  if (event.key === "F4") [...terminal?.querySelectorAll("[data-fold]") ?? []].at(-1)?.click();
  else if (event.target.closest?.(".guide")) document.querySelector("[data-open-tab=terminal]").click();
  else if (!("embed" in root.dataset)) toLesson();
});

// Ctrl+Up and Ctrl+Down walk through a terminal's commands, and end at its prompt.
const WAYS = { ArrowUp: -1, ArrowDown: 1 };
addEventListener("keydown", (event) => {
  const terminal = event.target.closest?.("[data-terminal]");
  if (!terminal || !WAYS[event.key] || !(event.ctrlKey || event.metaKey) || event.altKey) return;
  event.preventDefault();
  const places = [...terminal.querySelectorAll("[role=heading], [data-terminal-input]")];
  const block = event.target.closest(".block");
  const here = block ? places.findIndex((place) => block.contains(place)) : places.length - 1;
  (places[here + WAYS[event.key]] ?? places[here])?.focus();
});

// The arrows walk through a table's headers. A column's meaning covers the rows below it, so Escape
// puts it away.
addEventListener("keydown", ({ key, target }) => {
  if (!target.matches?.(".col")) return;
  if (key === "Escape") target.closest(".log").focus();
  if (key === "ArrowLeft") target.previousElementSibling?.focus();
  if (key === "ArrowRight") target.nextElementSibling?.focus();
});

// A window with room for all panes scrolls when a tablet's keyboard makes it low.
addEventListener("resize", () => {
  document.querySelector(".app:not([data-bars]) .prompt:focus-within")?.scrollIntoView({ block: "nearest" });
});

// Some phones' keyboards give their Enter no name: it shows as the line that it would begin.
addEventListener("beforeinput", (event) => {
  if (event.inputType !== "insertLineBreak" || !event.target.matches("[data-terminal-input]")) return;
  event.preventDefault();
  const enter = { key: "Enter", bubbles: true, cancelable: true };
  event.target.dispatchEvent(new KeyboardEvent("keydown", enter));
});

// What was copied out of a terminal is safe: the cursor goes back to the open one.
addEventListener("copy", () => {
  const terminal = getSelection().anchorNode?.parentElement?.closest("[data-terminal]");
  if (terminal) setTimeout(() => document.getElementById("prompt")?.focus());
});

// A finger cannot put the cursor exactly behind the gap of a lesson's command, so it selects the gap.
function selectGap(field) {
  const cursor = field.selectionStart;
  if (cursor !== field.selectionEnd) return;
  for (const { 0: gap, index } of field.value.matchAll(/_{3,}/g)) {
    const end = index + gap.length;
    if (index <= cursor && cursor <= end) field.setSelectionRange(index, end);
  }
}

addEventListener("click", (event) => {
  if (event.target.matches?.("[data-terminal-input]")) selectGap(event.target);
  if (event.target.closest?.("[data-to-lesson]")) toLesson();
  // A table that was folded has another height.
  const fold = event.target.closest?.("[data-fold]");
  if (fold) setTimeout(() => fold.scrollIntoView({ block: "nearest" }));
});

// A folded table leaves out columns and blanks, so its whole rows are copied as they were printed.
document.addEventListener("copy", (event) => {
  const selection = getSelection();
  const rows = [...document.querySelectorAll("[data-printed]")];
  let rest = String(selection), text = "";
  for (const row of rows.filter((row) => selection.containsNode(row, true))) {
    const drawn = row.innerText.trimEnd(), at = rest.indexOf(drawn);
    if (at < 0 || !drawn.includes("\t")) continue;
    text += rest.slice(0, at) + row.dataset.printed;
    rest = rest.slice(at + drawn.length).replace(/^\t+/, "");
  }
  if (!text) return;
  event.clipboardData.setData("text/plain", text + rest);
  event.preventDefault();
});
