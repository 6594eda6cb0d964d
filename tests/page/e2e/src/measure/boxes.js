// What look.js and sight.js share: the findings, and whether a thing can be seen.

/** Rounding may take an edge so many pixels beyond another. */
const SLACK = 1;
const PATIENCE_MS = 20000;

const findings = [];
const report = (kind, detail) => findings.push({ kind, detail });
const one = (css) => document.querySelector(css);
const all = (css, root = document) => [...root.querySelectorAll(css)];
const box = (element) => element.getBoundingClientRect();

function named(element) {
  const text = element.textContent.trim().slice(0, 60);
  return [element.localName, ...element.classList].join(".") + (text && ` "${text}"`);
}

function* selfAndAncestors(element) {
  for (let at = element; at; at = at.parentElement) yield at;
}

function isVisible(element) {
  const { width, height } = box(element);
  const isOnlySpoken = (at) => getComputedStyle(at).clipPath === "inset(50%)";
  return width + height > 0 && !element.closest("defs, marker, pattern, symbol, clipPath, mask") &&
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    ![...selfAndAncestors(element)].some(isOnlySpoken);
}

function holds(outer, inner) {
  return inner.left >= outer.left - SLACK && inner.right <= outer.right + SLACK &&
    inner.top >= outer.top - SLACK && inner.bottom <= outer.bottom + SLACK;
}

function overlap(a, b) {
  return Math.min(a.right, b.right) - Math.max(a.left, b.left) > SLACK &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > SLACK;
}

/** An element's box without its borders and scroll bars. */
function innerBox(element) {
  const { x, y } = box(element);
  const { clientLeft, clientTop, clientWidth, clientHeight } = element;
  return new DOMRect(x + clientLeft, y + clientTop, clientWidth, clientHeight);
}

/** The box of a text has empty room above and below its letters, which neighbours may share. */
function letters({ x, y, width, height }) {
  const empty = Math.min(height * 0.15, 4);
  return new DOMRect(x, y + empty, width, height - 2 * empty);
}

const ink = (shape) => shape.matches("text") ? letters(box(shape)) : box(shape);

function visibleTexts(root, leftOut = "style") {
  const elements = [root, ...all("*", root)].filter((element) => !element.closest(leftOut));
  const nodes = elements.flatMap((element) => [...element.childNodes]);
  return nodes.filter((node) =>
    node instanceof Text && node.data.trim() && isVisible(node.parentElement));
}

/** Whether the window, the element or one of its ancestors cuts this rectangle. */
function isClipped(rectangle, element) {
  const cuts = (at) => at instanceof HTMLElement && getComputedStyle(at).overflow !== "visible" &&
    getComputedStyle(at).display !== "inline" && !holds(innerBox(at), rectangle);
  return !holds(new DOMRect(0, 0, innerWidth, visualViewport.height), rectangle) ||
    [...selfAndAncestors(element)].some(cuts);
}

function isWholeIn(element, frame) {
  return isVisible(element) && visibleTexts(element).every((text) => {
    const range = new Range();
    range.selectNode(text);
    const lines = [...range.getClientRects()].map(letters);
    return lines.every((line) => holds(box(frame), line) && !isClipped(line, text.parentElement));
  });
}

async function nextPicture() {
  await new Promise(requestAnimationFrame);
  await new Promise((done) => setTimeout(done));
}

async function until(what, holds) {
  const end = performance.now() + PATIENCE_MS;
  while (!holds() && performance.now() < end) await nextPicture();
  if (!holds()) report("Missing", what);
}
