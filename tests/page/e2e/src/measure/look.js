// Measures the map's pane as the browser draws it now. `Look` in mod.rs is the answer's form.

const SMALLEST_TEXT = 11;
/** A cluster with more machines may scroll. */
const MOST_MACHINES = 9;
/** A phone shows so many machines whole. */
const MOST_ON_PHONE = 6;
/** A map that scrolls leaves so many of its own pixels free, as `layout/grid.rs` does. */
const SCROLL_BAR = 10;
const ROUNDING = 2;
const FIGURE = ".mapwrap figure";
const DRAWING = ".canvas > svg";
const MACHINES = "[data-machine] > .mc:not(.mc ~ .mc)";
const BORDERS = [".map", ".term", FIGURE, ".stagebar"];
const SHAPES = "text, rect, circle, ellipse, line, path, polygon, polyline, use, image";

function findSmallTexts(pane) {
  const elements = new Set(visibleTexts(pane).map((text) => text.parentElement));
  for (const element of [...elements, ...all("select", pane).filter(isVisible)]) {
    const { a, b, c, d } = element.getScreenCTM?.() ?? new DOMMatrix();
    const scale = Math.min(Math.hypot(a, b), Math.hypot(c, d));
    const size = (parseFloat(getComputedStyle(element).fontSize) * scale).toFixed(1);
    if (Number(size) < SMALLEST_TEXT) report("SmallText", `${named(element)} has ${size} px`);
  }
}

function isOpaquePlate(shape) {
  if (!shape.matches("rect, circle, ellipse")) return false;
  const { fill, fillOpacity } = getComputedStyle(shape);
  return fill.startsWith("rgb(") && fillOpacity === "1" &&
    [...selfAndAncestors(shape)].every((at) => getComputedStyle(at).opacity === "1");
}

/** Holds each text against the texts and plates that are painted after it. */
function findOverlaps(shapes) {
  const solid = shapes.filter((shape) => shape.matches("text") || isOpaquePlate(shape));
  const boxes = solid.map(ink);
  for (const [at, text] of solid.entries()) {
    if (!text.matches("text")) continue;
    for (let later = at + 1; later < solid.length; later++) {
      if (!overlap(boxes[at], boxes[later])) continue;
      const kind = solid[later].matches("text") ? "Overlap" : "Covered";
      report(kind, `${named(text)} under ${named(solid[later])}`);
    }
  }
}

function findOutside(shapes, isPhone) {
  const figure = one(FIGURE);
  const room = innerBox(figure);
  if (isClipped(room, figure)) report("Outside", "the drawing's box itself");
  const isLarge = all(MACHINES).length > MOST_MACHINES;
  if (isLarge) room.width = figure.scrollWidth;
  if (isLarge || isPhone) room.height = figure.scrollHeight;
  const [right, down] = [figure.scrollWidth - room.width, figure.scrollHeight - room.height];
  if (right > 0 || down > 0) report("Scrolls", `${right} px to the right, ${down} px down`);
  const drawing = one(DRAWING);
  const sheet = getComputedStyle(drawing).overflow === "visible" ? room : box(drawing);
  for (const shape of shapes) {
    if (!holds(room, ink(shape)) || !holds(sheet, ink(shape))) report("Outside", named(shape));
  }
}

function findHiddenMachines() {
  if (all(MACHINES).length > MOST_ON_PHONE) return;
  for (const card of all(MACHINES)) {
    if (isClipped(box(card), card)) report("HiddenMachine", card.parentElement.dataset.machine);
  }
}

/** Finds the elements of the page that lie over the drawing. A pane's handle is transparent. */
function findCovers(shapes) {
  const [drawing, room] = [one(DRAWING), innerBox(one(FIGURE))];
  const others = all("body *:not(svg *, .split, .log *, .lesson *)").filter((other) =>
    !other.contains(drawing) && overlap(box(other), room) && isVisible(other));
  for (const shape of shapes) {
    const cover = others.find((other) => {
      const boxes = [ink(shape), box(other), room];
      const x = Math.max(...boxes.map(({ left }) => left)) + 2 * SLACK;
      const y = Math.max(...boxes.map(({ top }) => top)) + 2 * SLACK;
      return boxes.every(({ right, bottom }) => x < right && y < bottom) &&
        other.contains(document.elementFromPoint(x, y));
    });
    if (cover) report("Covered", `${named(shape)} under ${named(cover)}`);
  }
}

function findClipped(pane) {
  for (const chip of all(".legend li", pane)) {
    if (isClipped(box(chip), chip) || !isWholeIn(chip, pane)) report("ClippedChip", named(chip));
  }
  for (const caption of all("[data-caption]", pane)) {
    const bar = caption.closest(".stagebar");
    if (!caption.textContent.trim() || bar && isWholeIn(caption, bar)) continue;
    report("ClippedCaption", caption.textContent);
  }
}

/** A log with little in it is lower than its room, so the free room below the prompt counts too. */
function findFewRows(wanted) {
  const log = one(".log");
  const used = Math.max(...[...log.parentElement.children].map((part) => box(part).bottom));
  const free = Math.min(box(log.parentElement).bottom, innerHeight) - used;
  const rows = Math.floor((log.clientHeight + free) / parseFloat(getComputedStyle(log).lineHeight));
  if (rows < wanted) report("FewRows", `${rows} rows`);
}

function rectangle(element) {
  const { x, y, width, height } = box(element);
  return [x, y, width, height].map(Math.round);
}

function places() {
  const machine = (card) => [card.parentElement.dataset.machine, rectangle(card)];
  return {
    borders: Object.fromEntries(BORDERS.filter(one).map((css) => [css, rectangle(one(css))])),
    machines: Object.fromEntries(all(MACHINES).map(machine)),
  };
}

/** The page learns its size in one frame and draws for it in a later one. */
async function untilStill() {
  let before;
  for (let frame = 0; frame < 60; frame++) {
    await nextPicture();
    const now = JSON.stringify(places());
    if (now === before) return;
    before = now;
  }
  report("BorderMoved", "the page does not come to rest");
}

/**
 * On a busy machine the page may stand still for some frames before it follows its window. The
 * width must be exact, because a changing window passes through a size that is only a little off.
 */
function isDrawnFor(isPhone) {
  const isWatched = one(".app").dataset.activity === "watching";
  const drawing = one(DRAWING);
  if (isWatched !== isPhone || !drawing) return false;
  const zoom = box(drawing).width / drawing.viewBox.baseVal.width;
  const free = (box(one(FIGURE)).width - box(drawing).width) / zoom;
  return Math.abs(free) < ROUNDING || Math.abs(free - SCROLL_BAR) < ROUNDING;
}

async function look(isPhone, terminalRows) {
  one("[data-open-tab=map][aria-selected=false]")?.click();
  one("[data-mode=map][aria-pressed=false]")?.click();
  one("[data-picked] .shut")?.click();
  // A phone's conclusion rises over the map's foot, and sight.js measures it by itself.
  const conclusion = isPhone ? one(".coach .learnt") : null;
  conclusion?.style.setProperty("display", "none");
  one(".app")?.scrollTo(0, 0);
  if (one(".app")) await until("a drawing for this window", () => isDrawnFor(isPhone));
  await untilStill();
  one(FIGURE).scrollTo(0, 0);
  for (const css of [...BORDERS, MACHINES]) if (!one(css)) report("Missing", css);
  const pane = one("[data-pane=map]");
  const shapes = all(SHAPES, one(DRAWING)).filter(isVisible);
  if (!shapes.length) report("Missing", "a visible drawing");
  findSmallTexts(pane);
  findOverlaps(shapes);
  findOutside(shapes, isPhone);
  findCovers(shapes);
  findClipped(pane);
  if (terminalRows) findFewRows(terminalRows);
  if (isPhone) findHiddenMachines();
  conclusion?.style.removeProperty("display");
  return { findings, ...places() };
}
