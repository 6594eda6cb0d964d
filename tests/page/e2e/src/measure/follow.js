// Follows a step command by command, and hit-tests what it is about. follow.rs plays the steps.

const LAST_BLOCK = ".block:not(:has(~ .block))";
const ROWS = "tr, [role=row]";
/** In earlier releases the countdown of a wait has that attribute. */
const DUE = "[data-due]:not(.due > small)";
/** The driver gives a script 30 s. */
const TURN_MS = 5000;

/** Whether a pointer would find an element at the upper left and the lower right of a rectangle. */
function isHit(element, { left, top, right, bottom }) {
  const [dx, dy] = [Math.min(8, (right - left) / 4), Math.min(8, (bottom - top) / 4)];
  const corners = [[left + dx, top + dy], [right - dx, bottom - dy]];
  return corners.every(([x, y]) => element.contains(drawnAt(x, y)));
}

/** A small button takes the pointer beyond its box, where it hides nothing. */
function drawnAt(x, y) {
  const isBeside = (it) => it.matches("button") && !holds(box(it), new DOMRect(x, y));
  return document.elementsFromPoint(x, y).find((it) => !isBeside(it)) ?? null;
}

/** Whether the first word of a cell or a line can be read. A cell without words hides nothing. */
function canRead(cell) {
  const [text] = visibleTexts(cell);
  if (!text) return isVisible(cell) || !cell.textContent.trim();
  const [range, word] = [new Range(), text.data.match(/\S+/)];
  range.setStart(text, word.index);
  range.setEnd(text, word.index + word[0].length);
  return isHit(cell, range.getClientRects()[0]);
}

const words = (element) => element.textContent.trim();

/** The step's words are read from its text, and not from what the terminal makes of them. */
function stepNames(heading) {
  const step = one(".step.now") ?? one(".lesson");
  const prose = all(".prose :is(p, li):not([data-hint] *)", step).map(words).join(" ");
  return new RegExp(`(?<!\\w|MANAGER )${RegExp.escape(heading)}(?!\\w)`).test(prose);
}

function findInTable(command, head) {
  const rows = all(ROWS, head.parentElement).slice(1);
  const row = rows.find((row) => row.matches(".met")) ?? rows[0];
  if (!row) return;
  const drawn = [...head.children].map(words);
  const printed = head.dataset.printed?.trim().split(/ {2,}/) ?? drawn;
  if (!canRead(row.firstElementChild)) return report("HiddenRow", `${command}: ${named(row)}`);
  for (const heading of printed.filter(stepNames)) {
    const cells = [head, row].map((it) => it.children[drawn.indexOf(heading)]);
    const isSeen = cells[0] && cells.every((cell) => !cell || canRead(cell));
    if (!isSeen) report("HiddenColumn", `${command}: ${heading}`);
  }
}

/** The first row that has met a check must be in sight, or else the first row of a table. */
async function findAnswer() {
  const block = one(LAST_BLOCK);
  if (!block?.dataset.exit) return;
  // A long table gets its cells a moment after its text.
  const isHeading = (row) => /^[A-Z][A-Z ]* {2}[A-Z ]+$/.test(words(row));
  await until("a table's cells", () => !all(".whole:not([role])", block).some(isHeading));
  await nextPicture();
  const command = block.querySelector("[role=heading]")?.textContent;
  const met = block.querySelector(".met");
  const tables = all("table:not([role]), [role=table]", block);
  const table = met ? tables.find((it) => it.contains(met)) : tables.length === 1 && tables[0];
  if (table) findInTable(command, table.firstElementChild);
  else if (met && !canRead(met)) report("HiddenRow", `${command}: ${named(met)}`);
}

/** Of something taller than its pane, the beginning must be in sight. */
function findDue() {
  const isInView = (due) => {
    const scrolls = (at) => getComputedStyle(at).overflowY === "auto";
    const room = [...selfAndAncestors(due.parentElement)].find(scrolls)?.clientHeight ?? Infinity;
    const { x, y, width, height } = box(due);
    return isHit(due, new DOMRect(x, y, width, height > room ? room / 2 : height));
  };
  const due = all(DUE);
  if (due.length && !due.some(isInView)) report("HiddenDue", named(due[0]));
}

/** What was last looked at, with each machine's answer. It lasts from one call to the next. */
const followed = window.followed ??= { machine: "", answers: new Map() };

const openMachine = () => one(".term [aria-selected=true]")?.dataset.machine;

async function untilAnswered() {
  await nextPicture();
  await see(":root:not([data-unanswered])");
  await nextPicture();
}

async function turnToTerminal() {
  if (isVisible(one("[data-open-tab=terminal]"))) await openTab("terminal");
  await untilAnswered();
}

async function findInOpenStep() {
  await turnToTerminal();
  findDue();
  followed.machine = openMachine();
}

/** Makes a guess and starts "Show me". The pane stays where a student who needs no help has it. */
async function beginShowing() {
  one(".ask:has([data-pass-over]) [type=radio]")?.click();
  await untilAnswered();
  const pane = one(".lesson .body");
  const place = pane.scrollTop;
  one("[data-solution-button]")?.click();
  await see("[data-show-me], [data-continue]");
  await untilAnswered();
  pane.scrollTop = place;
  one("[data-show-me]")?.click();
  // At the top speed several commands would fall between two pictures.
  one(".speed button:nth-last-of-type(2)").click();
}

async function turnTo(machine) {
  if (machine === openMachine()) return;
  one(`.term [data-machine="${machine}"]`)?.click();
  await untilAnswered();
}

/** Stops the clock as soon as something is so, before the solution's next command is run. */
function pauseWhen(holds) {
  return new Promise((done) => {
    const look = () => holds() && stop();
    const [observer, timer] = [new MutationObserver(look), setTimeout(() => stop(), TURN_MS)];
    function stop() {
      observer.disconnect();
      clearTimeout(timer);
      one("[data-pause][aria-pressed=false]")?.click();
      done();
    }
    observer.observe(document.body, { subtree: true, childList: true, attributes: true });
    look();
  });
}

/** Lets a solution that is being shown go on to the end of a command, and looks at the page. */
async function followCommand(passed) {
  const ended = () => one(`${LAST_BLOCK}[data-exit]`)?.dataset.block;
  const isNew = () => ended() && ended() !== followed.answers.get(openMachine());
  one("[data-pause][aria-pressed=true]")?.click();
  await pauseWhen(() => one(passed) || isNew() || openMachine() !== followed.machine);
  await turnToTerminal();
  findDue();
  // The solution turns to the next command's machine as soon as a command has ended.
  for (const machine of [followed.machine, openMachine()]) {
    await turnTo(machine);
    if (isNew()) await findAnswer();
    followed.answers.set(machine, ended());
  }
  followed.machine = openMachine();
}
