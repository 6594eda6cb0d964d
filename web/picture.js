// Saves the slide that the page draws while its share menu is open. Other programs know neither our
// style sheet nor its variables, so each shape of the file says itself how it is painted.

const SVG = "http://www.w3.org/2000/svg";
const SHAPES = ["g", "defs", "marker", "rect", "circle", "line", "path", "text"];
const GEOMETRY = [
  "id", "viewBox", "x", "y", "width", "height", "rx", "cx", "cy", "r", "x1", "y1", "x2", "y2", "d",
  "transform", "refX", "refY", "markerWidth", "markerHeight", "orient",
];
const STROKE = ["stroke-width", "stroke-dasharray", "stroke-linecap", "stroke-linejoin"];
const SANS = "DejaVu Sans, Segoe UI, Arial, sans-serif";
const MONO = "DejaVu Sans Mono, Consolas, Menlo, monospace";
const [WIDTH, HEIGHT] = [1920, 1080];

/** @param {Element} from @param {Element} to */
function paint(from, to) {
  const style = getComputedStyle(from);
  const names = ["fill", "fill-opacity", "stroke", "opacity", "marker-end"];
  if (style.stroke !== "none") names.push(...STROKE);
  if (from.matches("text")) {
    names.push("font-size", "text-anchor");
    to.setAttribute("font-family", from.matches(".mn") ? MONO : SANS);
    to.setAttribute("font-weight", Number(style.fontWeight) > 500 ? "bold" : "normal");
  }
  for (const name of names) {
    const value = style.getPropertyValue(name).replace("rgba(0, 0, 0, 0)", "none");
    to.setAttribute(name, value.replaceAll("px", "").replace(/^url\(.*#(\w+).*/, "url(#$1)"));
  }
}

/** Copies what is drawn. A tooltip or a name for a screen reader may say more than the map shows.
 * @param {Element} from @returns {Element} */
function plain(from) {
  const to = document.createElementNS(SVG, from.localName);
  for (const { name, value } of from.attributes) {
    if (GEOMETRY.includes(name)) to.setAttribute(name, value);
  }
  if (from.matches("text")) {
    // XML has no place for most control characters, and a command may hold them.
    to.textContent = (from.textContent ?? "").replace(/[\p{Cc}\ufffe\uffff]/gu, " ");
  }
  if (!from.matches("svg, g, defs, marker")) paint(from, to);
  for (const child of from.children) {
    if (SHAPES.includes(child.localName) && !child.matches(".ring, .dot")) to.append(plain(child));
  }
  return to;
}

/** @param {string} svg @returns {Promise<Blob | null>} */
async function png(svg) {
  const image = new Image();
  image.src = "data:image/svg+xml," + encodeURIComponent(svg);
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), { width: WIDTH, height: HEIGHT });
  canvas.getContext("2d")?.drawImage(image, 0, 0);
  return new Promise((done) => canvas.toBlob(done));
}

/** @param {Element} slide @param {string} kind */
async function save(slide, kind) {
  const copy = plain(slide);
  copy.setAttribute("width", String(WIDTH));
  copy.setAttribute("height", String(HEIGHT));
  const svg = new XMLSerializer().serializeToString(copy);
  const file = kind === "png" ? await png(svg) : new Blob([svg], { type: "image/svg+xml" });
  if (file) download(file, "enxame-mapa." + kind);
}

// The slide is read before the click can close the menu.
addEventListener("click", ({ target }) => {
  const kind = target instanceof Element && target.getAttribute("data-picture");
  const slide = document.querySelector("[data-to-save] svg");
  if (kind && slide) save(slide, kind);
}, true);
