// Draws a page that a container has served. web/page/src/browser.rs gives it its files.
//
// Nothing of the page runs, and nothing is fetched for it. Three things see to that, each by
// itself: only known elements and attributes are copied, the frame is a sandbox without scripts,
// and the frame's policy allows no source but the data that the lab has brought. Safari needs a
// sandbox with scripts, so there only the first and the last hold.

/** @typedef {[name: string, kind: string, bytes: Uint8Array<ArrayBuffer>]} Sent */

const words = (/** @type {string} */ text) => new Set(text.split(/\s+/));
/** Any other element becomes a `span`. */
const ELEMENTS = words(`a abbr address article aside b big blockquote body br button caption center
  cite code col colgroup dd del details div dl dt em fieldset figcaption figure font footer form h1
  h2 h3 h4 h5 h6 header hr i img input ins kbd label legend li main mark meter nav ol optgroup option
  p pre progress q s samp section select small span strong sub summary sup table tbody td textarea
  tfoot th thead time tr tt u ul`);
/** None of these holds an address. */
const ATTRIBUTES = words(`align alt aria-hidden aria-label bgcolor border cellpadding cellspacing
  checked class color cols colspan dir disabled for height hidden id label lang max maxlength min
  multiple name open placeholder readonly required rows rowspan selected size start step style title
  type value width`);
/** These would run or fetch something. The page says that it left them out. */
const ACTIVE = "script, iframe, frame, object, embed, audio, video, meta[http-equiv=refresh i]";
const UNSEEN = words("base head link meta noembed noframes style template title");
const POLICY = "default-src 'none'; img-src data:; style-src-attr 'unsafe-inline'; form-action 'none'";
const DEEPEST = 200;

const textOf = (/** @type {Sent} */ [, , bytes]) => new TextDecoder().decode(bytes);

/** @param {Sent} sent */
function dataAddress([, kind, bytes]) {
  const letters = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return `data:${kind.replace(/[^\w/+.-]/g, "")};base64,${btoa(letters)}`;
}

/**
 * A property of an element. A field called `attributes` would hide that property of its form.
 * @template {keyof Element} K @param {Element} element @param {K} key @returns {Element[K]}
 */
const real = (element, key) => Reflect.get(Element.prototype, key, element);

/** The document of a file, which is read and not run. @param {Sent} sent */
function parse(sent) {
  const [, kind] = sent;
  // The page's own policy would complain of each `style`, so those are read under another name.
  const html = textOf(sent).replace(/<style\b/gi, "<noframes data-style").replace(/<\/style\b/gi, "</noframes");
  const source = new DOMParser().parseFromString(kind === "text/html" ? html : "", "text/html");
  if (kind.startsWith("image/")) {
    source.body.appendChild(source.createElement("img")).setAttribute("src", "");
  } else if (kind !== "text/html") {
    const text = source.body.appendChild(source.createElement("pre"));
    text.setAttribute("style", "white-space: pre-wrap; overflow-wrap: anywhere");
    text.textContent = textOf(sent);
  }
  return source;
}

class View {
  /** The element of the source that each link and form was copied from. @type {WeakMap<Element, Element>} */
  sources = new WeakMap();
  /** @type {Sent[]} */
  files = [];

  /** @param {HTMLElement} host */
  constructor(host) {
    this.host = host;
    this.frame = document.createElement("iframe");
    this.frame.title = host.dataset.title ?? "";
    // Safari calls no listener in a frame without scripts, not even those of the page around it.
    const listens = navigator.vendor.startsWith("Apple") ? " allow-scripts" : "";
    this.frame.setAttribute("sandbox", "allow-same-origin allow-forms" + listens);
    this.frame.srcdoc = `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`;
    this.frame.addEventListener("load", () => {
      this.page = this.frame.contentDocument;
      this.page?.addEventListener("click", (event) => this.click(event));
      this.page?.addEventListener("submit", (event) => this.submit(event));
      this.draw();
    });
    host.append(this.frame);
  }

  draw() {
    const { page, files: [sent] } = this;
    if (!page?.defaultView || !sent) return;
    const source = parse(sent);
    const { CSSStyleSheet } = page.defaultView;
    const styles = [...source.querySelectorAll("[data-style], link[rel=stylesheet i]")];
    page.adoptedStyleSheets = styles.map((style) => {
      const linked = style.localName === "link" && this.part(style.getAttribute("href"));
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(linked ? textOf(linked) : style.textContent ?? "");
      return sheet;
    });
    const hadFocus = document.activeElement === this.frame;
    page.body.replaceWith(this.copy(source.body, page, 0));
    page.title = source.title;
    page.documentElement.lang = source.documentElement.lang;
    if (hadFocus) this.frame.focus();
    const named = [...source.querySelectorAll("img[src], link[rel=stylesheet i]")];
    const isOutside = (/** @type {Element} */ it) => {
      const address = it.getAttribute("src") ?? it.getAttribute("href") ?? "";
      return /^(https?:)?\/\//i.test(address) && !this.part(address);
    };
    this.host.toggleAttribute("data-left-out", !!source.querySelector(ACTIVE) || named.some(isOutside));
  }

  /** @param {string | null} name */
  part(name) {
    return this.files.find(([own]) => own === name);
  }

  /** @param {Node} node @param {Document} page @param {number} depth @returns {Node | string} */
  copy(node, page, depth) {
    if (node instanceof Text) return node.data;
    if (!(node instanceof Element)) return "";
    const tag = real(node, "localName");
    if (Element.prototype.matches.call(node, ACTIVE) || UNSEEN.has(tag)) return "";
    if (depth > DEEPEST) return real(node, "textContent") ?? "";
    // As a picture, a drawing runs nothing and fetches nothing.
    const isDrawing = node instanceof SVGSVGElement;
    const name = isDrawing ? "img" : ELEMENTS.has(tag) ? tag : "span";
    const made = page.createElement(name);
    for (const { name, value } of real(node, "attributes")) {
      if (ATTRIBUTES.has(name)) made.setAttribute(name, value);
    }
    this.sources.set(made, node);
    if (name === "a" && node.hasAttribute("href")) made.setAttribute("href", "about:srcdoc#");
    const picture = name === "img" && this.picture(node);
    if (picture) made.setAttribute("src", picture);
    const children = isDrawing ? [] : [...real(node, "childNodes")];
    made.append(...children.map((it) => this.copy(it, page, depth + 1)));
    return made;
  }

  /** The data of a picture, if the lab has them. @param {Element} node */
  picture(node) {
    if (node instanceof SVGSVGElement) {
      return "data:image/svg+xml," + encodeURIComponent(new XMLSerializer().serializeToString(node));
    }
    const address = node.getAttribute("src");
    const part = this.part(address);
    return part ? dataAddress(part) : address?.startsWith("data:image/") && address;
  }

  /** An attribute of what an element was copied from. @param {Element | null} made @param {string} name */
  written(made, name) {
    const source = made && this.sources.get(made);
    return source && real(source, "getAttribute").call(source, name);
  }

  /** @param {{ Follow: string } | { Post: { to: string, form: string } }} browse */
  send(browse) {
    this.host.dispatchEvent(new CustomEvent("browse", { detail: JSON.stringify(browse) }));
  }

  /** @param {MouseEvent} event */
  click(event) {
    const to = this.written(/** @type {Element} */ (event.target).closest("a[href]"), "href");
    if (typeof to !== "string") return;
    event.preventDefault();
    if (to.startsWith("#")) this.page?.getElementById(to.slice(1))?.scrollIntoView();
    else this.send({ Follow: to });
  }

  /** @param {SubmitEvent} event */
  submit(event) {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    const fields = new URLSearchParams();
    for (const [name, value] of new FormData(form, event.submitter)) {
      if (typeof value === "string") fields.append(name, value);
    }
    const said = (/** @type {string} */ name) =>
      this.written(event.submitter, "form" + name) ?? this.written(form, name) ?? "";
    const to = said("action");
    if (said("method").toLowerCase() === "post") this.send({ Post: { to, form: `${fields}` } });
    else this.send({ Follow: `${to.split(/[?#]/)[0]}?${fields}` });
  }
}

/** @type {WeakMap<HTMLElement, View>} */
const views = new WeakMap();

later.browser = (host, files) => {
  const view = views.get(host) ?? new View(host);
  views.set(host, view);
  view.files = files;
  view.draw();
};
