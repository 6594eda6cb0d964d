// Measures what a student needs, as the browser draws it now. sight.rs gives it the windows.

/** Tables, code and the map may also scroll sideways. */
const SIDEWAYS = "table, pre, .log, .draft, .canvas";
/** These titles end in an ellipsis, and stand whole elsewhere. */
const SHORTENED = ".lbl, .cut-text";

const see = (css) => until(css, () => one(css));

function untilPageKnowsItsWindow() {
  const known = () => parseFloat(one(".app").style.getPropertyValue("--h-visible"));
  const height = () => Math.round(visualViewport.height * visualViewport.scale);
  return until("the window's height", () => known() === height());
}

async function openTab(name) {
  await untilPageKnowsItsWindow();
  one(`[data-open-tab=${name}]`).click();
  await see(`[data-tab=${name}]`);
}

async function inEachTab(find) {
  for (const name of ["terminal", "map", "lesson"]) {
    await openTab(name);
    await nextPicture();
    find(name);
  }
}

function isInSight(element) {
  const { x, y, width, height } = box(element);
  return isVisible(element) && !isClipped(box(element), element.parentElement) &&
    element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}

async function findHint() {
  await see(".app:not([data-activity])");
  const button = one("[data-hint-button]");
  if (button && !isInSight(button)) report("HiddenHint", named(button));
}

function findConclusion(tab) {
  const result = one(".result");
  const texts = all("p, button", result).filter((part) => part.textContent);
  const hidden = texts.find((part) => !isInSight(part));
  if (hidden) report("HiddenConclusion", `${named(hidden)} in the tab ${tab}`);
}

/** Whether an ancestor cuts a line of text, other than by scrolling downwards. */
function isCutOff(line, element) {
  for (const at of selfAndAncestors(element)) {
    const { overflowX, overflowY, display } = getComputedStyle(at);
    if (overflowX === "visible" || display === "inline" || display === "contents") continue;
    const room = innerBox(at);
    if (overflowY !== "auto" && !holds(room, line)) return true;
    if (overflowY === "auto") return line.right > room.right + SLACK || room.height < line.height;
  }
  return false;
}

function findUnreachable(tab) {
  for (const frame of [document.documentElement, ...all(".coach, .body")]) {
    if (frame.scrollWidth > frame.clientWidth + SLACK) report("Unreachable", `${tab} is too wide`);
  }
  for (const pane of all(".log, .mapwrap figure").filter(isVisible)) {
    if (pane.clientHeight < innerHeight / 2) report("Unreachable", `${tab} has no room`);
  }
  for (const text of visibleTexts(one(".app"), `${SIDEWAYS}, ${SHORTENED}, .skip`)) {
    const range = new Range();
    range.selectNode(text);
    const lines = [...range.getClientRects()].map(letters);
    const element = text.parentElement;
    if (lines.some((line) => isCutOff(line, element))) report("Unreachable", named(element));
  }
}

/** A machine that is off takes no keys, so the student turns to another one. */
async function enterPrompt() {
  await openTab("terminal");
  for (const tab of all(".term [role=tab]")) {
    if (one("#prompt:enabled")) break;
    tab.click();
    await see(`#prompt[data-terminal-input="${tab.dataset.machine}"]`);
  }
  one("#prompt").focus();
}

/** Where the step opens a folder, the student opens one of its files. */
async function enterEditor() {
  await untilPageKnowsItsWindow();
  one(".now [data-opens=file]").click();
  await nextPicture();
  await see(":root:not([data-unanswered]) [data-tab=map] .files");
  if (!one("#file")) one("[data-file]:has([href='#i-file'])")?.click();
  await see("[data-painted] #file");
  one("#file")?.focus();
}

/** Measures in the height that a keyboard leaves. It covers a window that has not shrunk to that. */
async function aboveKeyboard(height, find) {
  const tell = () => visualViewport.dispatchEvent(new Event("resize"));
  Object.defineProperty(visualViewport, "height", { value: height, configurable: true });
  tell();
  await untilPageKnowsItsWindow();
  await nextPicture();
  find();
  delete visualViewport.height;
  document.activeElement.blur();
  one("[data-mode=map][aria-pressed=false]")?.click();
  tell();
}

function heightInSight(element) {
  const { top, bottom } = innerBox(element);
  return Math.min(bottom, visualViewport.height) - Math.max(top, 0);
}

const lineHeight = (element) => parseFloat(getComputedStyle(element).lineHeight);

/** What stands below the last answer, such as the next prompt's upper line, takes from its rows. */
function findRows(wanted) {
  const [log, answer] = [one(".log"), all(".block").at(-1)];
  const below = answer ? box(one(".rows")).bottom - box(answer).bottom : lineHeight(log);
  const rows = Math.floor((heightInSight(log) - below) / lineHeight(log));
  if (rows < wanted) report("FewRows", `${rows} rows`);
  if (!isInSight(one(".typed")) || !isInSight(one(".chips .go"))) report("FewRows", "no prompt");
}

function findLines(wanted) {
  const field = one("#file");
  if (!field) return;
  const margin = parseFloat(getComputedStyle(field).paddingTop);
  const lines = Math.floor((heightInSight(one(".draft")) - margin) / lineHeight(field));
  if (lines < wanted) report("FewLines", `${lines} lines`);
}
