// The editor of files and lessons: numbers, colours and marks behind a plain text field, the keys
// for indenting, and an undo of its own. web/page/src/widgets/text_editor.rs draws the elements.

/**
 * Something that is wrong at a place. Without a column it is about the whole line.
 * @typedef {{ line: number, column?: number, text?: string }} Mark
 * @typedef {{ text: string, cursor: number }} Moment
 */

/**
 * For each language, the kinds of pieces in a line. The first pattern that fits a place wins.
 * @type {Record<string, RegExp>}
 */
const PIECES = {
  yaml: /(?<quoted>"[^"]*"|'[^']*')|(?<comment>(?:^|\s)#.*)|(?<variable>\$\{[^}]*\})|(?<key>[\w./-]+(?=:(?:\s|$)))/g,
  dockerfile: /(?<comment>^\s*#.*)|(?<key>^\s*[A-Z]{3,}\b|\bAS\b)|(?<quoted>"[^"]*")|(?<variable>\$\{[^}]*\}|\$\w+)/g,
  markdown: /(?<key>^#+ .*)|(?<comment>^```.*|^---$)|(?<quoted>`[^`]*`)|(?<variable>^root@\S+ \$)/g,
};
const INDENT = "  ";
/** Letters that follow each other within so many milliseconds are undone together. */
const RUN_MS = 700;
const MOMENTS = 200;
/** The room that stays in sight behind the cursor. */
const MARGIN_PX = 40;

/** @param {string} tag @param {string} kind @param {string} [text] */
function element(tag, kind, text = "") {
  return Object.assign(document.createElement(tag), { className: kind, textContent: text });
}

/** @param {string} text @param {RegExp | undefined} pieces */
function coloured(text, pieces) {
  const parts = [];
  let from = 0;
  // The patterns take long on a line that no person wrote.
  for (const found of pieces && text.length < 2000 ? text.matchAll(pieces) : []) {
    const kind = Object.entries(found.groups ?? {}).find(([, piece]) => piece)?.[0] ?? "";
    parts.push(text.slice(from, found.index), element("span", kind, found[0]));
    from = found.index + found[0].length;
  }
  return [...parts, text.slice(from)];
}

/** @param {string} text @param {RegExp | undefined} pieces @param {Mark | undefined} mark */
function row(text, pieces, mark) {
  const line = element("div", mark ? "line bad" : "line");
  if (mark?.text) line.dataset.error = mark.text;
  const before = mark?.column ? [...text].slice(0, mark.column - 1).join("") : text;
  const word = text.slice(before.length).match(/^\S*/)?.[0] ?? "";
  const after = text.slice(before.length + word.length);
  line.append(...coloured(before, pieces), word && element("mark", "", word), after);
  return line;
}

/**
 * The lesson inside a code block, which is how a language model answers. The block's fences are
 * often no longer than the lesson's own, so it ends at the text's last fence.
 * @param {string} text
 */
function insideOuterFence(text) {
  const lines = text.split("\n");
  const fences = lines.flatMap((line, k) => line.startsWith("```") ? [k] : []);
  const inner = lines.slice(fences[0] + 1, fences.at(-1)).join("\n") + "\n";
  const hasHeader = /^\s*---\s*\n(?:.*\n)*?cluster:/;
  const isWrapped = fences.length > 0 && fences.length % 2 === 0 && hasHeader.test(inner);
  return isWrapped && !text.trimStart().startsWith("---") ? inner : undefined;
}

/** What stands before a condition's first word. */
const BEFORE_CONDITION = /(?:^|\b(?:then|keep|never|every|shown|or|and|when|(?:within|stable) \S+)| =) *$/;

/** The name of the block that is open at the end of a text, if one is. @param {string} text */
function openBlock(text) {
  let open;
  for (const [, ticks, name] of text.matchAll(/^ *(`{3,})(\w*)/gm)) {
    if (!open) open = { ticks, name };
    else if (!name && ticks.length >= open.ticks.length) open = undefined;
  }
  return open?.name;
}

/**
 * The words that may follow the start of a lesson's line.
 * @param {Record<string, string[]>} lists @param {string} above @param {string} start @param {string} typed
 */
function wordsAfter({ blocks = [], openers = [], ...columns }, above, start, typed) {
  const block = openBlock(above);
  if (block === undefined) return start === "```" ? blocks : [];
  const isCondition = block === "check" || (block === "feedback" && start.startsWith("when "));
  const isProse = /^(?:step|done) |->/.test(start) || start.split('"').length % 2 === 0;
  if (!isCondition || isProse) return [];
  const selector = start.match(/\b(\w+)\[(?:[^\]]*, *)?$|\b(swarm) $/);
  const object = start.match(/\b(\w+)(?:\[[^\]]*\]| [^\s=~<>]+) $/);
  const [chosen, named] = [selector?.[1] ?? selector?.[2] ?? "", object?.[1] ?? ""];
  if (Object.hasOwn(columns, chosen)) return columns[chosen];
  if (Object.hasOwn(columns, named) && named !== "swarm") return [...columns[named], "exists", "count"];
  // Tab must still indent an empty line.
  return typed && BEFORE_CONDITION.test(start) ? [...Object.keys(columns), ...openers] : [];
}

class Editor {
  /** What each row of the paper was drawn from. @type {string[]} */
  drawn = [];
  /** @type {Moment[]} */
  done = [];
  /** @type {Moment[]} */
  undone = [];
  typedAt = 0;
  /** After Escape, Tab leaves the field: the keyboard must have a way out. */
  leaves = false;

  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    this.paper = /** @type {HTMLElement} */ (root.querySelector(".paper"));
    this.field = /** @type {HTMLTextAreaElement} */ (root.querySelector("textarea"));
    this.completions = /** @type {HTMLElement} */ (root.querySelector(".completions"));
    this.now = this.moment();
    this.field.addEventListener("input", (event) => {
      if (!root.dataset.words) return;
      // Undo announces its text too, and must be able to bring the fence back.
      if (event.isTrusted) this.unwrap();
      this.offer();
    });
    this.field.addEventListener("click", () => this.completions.replaceChildren());
    this.field.addEventListener("keydown", (event) => this.key(event));
    this.field.addEventListener("beforeinput", (event) => this.before(event));
    this.field.addEventListener("input", (event) =>
      this.changed(event instanceof InputEvent && /^insert.*Text|^delete/.test(event.inputType)));
    // The field keeps its focus, so that a phone's keyboard stays.
    root.addEventListener("pointerdown", (event) => this.tool(event) && event.preventDefault());
    root.addEventListener("click", (event) => this.tool(event)?.());
    for (const moved of ["input", "keyup", "click", "selectionchange", "blur"]) {
      // The browser scrolls to the cursor first.
      this.field.addEventListener(moved, () => requestAnimationFrame(() => this.showCursor()));
    }
    // A keyboard that rises makes the editor lower.
    new ResizeObserver(() => this.showCursor()).observe(root);
    root.dataset.painted = "";
  }

  /**
   * Where lines do not wrap, a browser follows the cursor to the right and never comes back. The
   * indentation returns into sight as soon as the cursor allows it.
   */
  showCursor() {
    const { value, selectionStart: start, selectionEnd: end } = this.field;
    const frame = this.field.closest(".draft");
    const line = this.paper.children[value.slice(0, start).split("\n").length - 1];
    if (!frame || !line || start !== end || getComputedStyle(line).whiteSpace !== "pre") return;
    if (document.activeElement !== this.field) return frame.scrollTo({ left: 0 });
    const letters = new Range();
    letters.selectNodeContents(line);
    const share = (start - this.lineStart()) / (line.textContent?.length || 1);
    const [row, seen] = [line.getBoundingClientRect(), frame.getBoundingClientRect()];
    const cursor = row.left + letters.getBoundingClientRect().width * share;
    frame.scrollBy(cursor + MARGIN_PX - seen.right, Math.max(0, row.bottom - seen.bottom));
  }

  moment() {
    return { text: this.field.value, cursor: this.field.selectionEnd };
  }

  /** The job of the button at which something happens. @param {Event} event */
  tool({ target }) {
    const button = target instanceof Element ? target.closest("[data-tool]") : null;
    return {
      undo: () => this.travel(this.done, this.undone),
      redo: () => this.travel(this.undone, this.done),
      indent: () => this.indent(true),
      outdent: () => this.indent(false),
      complete: () => this.complete(button),
    }[button?.getAttribute("data-tool") ?? ""];
  }

  /** Takes a pasted lesson out of its code block, as a step of its own for undo. */
  unwrap() {
    const lesson = insideOuterFence(this.field.value);
    if (lesson === undefined) return;
    this.changed(false);
    this.field.value = lesson;
  }

  /** Shows a button for each word that the text before the cursor may be the start of. */
  offer() {
    const rows = (this.root.dataset.words ?? "").split("\n").map((row) => row.split(" "));
    const lists = Object.fromEntries(rows.map(([name, ...words]) => [name, words]));
    const { value, selectionStart: cursor } = this.field;
    const line = value.slice(this.lineStart(), cursor);
    const typed = line.slice(-40).match(/[\w.-]*$/)?.[0] ?? "";
    const start = line.slice(0, line.length - typed.length);
    const words = wordsAfter(lists, value.slice(0, this.lineStart()), start.slice(0, 2000), typed);
    this.completions.replaceChildren(...words.filter((word) => word.startsWith(typed) && word !== typed).map((word) => {
      const button = Object.assign(element("button", "btn q s mono", word), { type: "button", tabIndex: -1 });
      Object.assign(button.dataset, { tool: "complete", rest: word.slice(typed.length) });
      return button;
    }));
  }

  /** Types the rest of a completion's word. @param {Element | null} button */
  complete(button) {
    const { selectionStart: start, selectionEnd: end } = this.field;
    this.field.setRangeText(button?.getAttribute("data-rest") ?? "", start, end, "end");
    this.announce();
  }

  /** Notes the field's text for undo, if it is new, and draws it. @param {boolean} byLetter */
  changed(byLetter) {
    if (this.field.value !== this.now.text) {
      if (!byLetter || performance.now() - this.typedAt > RUN_MS) this.done.push(this.now);
      this.done.splice(0, this.done.length - MOMENTS);
      this.typedAt = byLetter ? performance.now() : -RUN_MS;
      this.undone = [];
      this.now = this.moment();
    }
    this.paint();
  }

  paint() {
    const { language = "", marks = "[]" } = this.root.dataset;
    /** @type {Mark[]} */
    const all = JSON.parse(marks);
    const rows = [...this.paper.children];
    const lines = this.field.value.split("\n");
    this.drawn = lines.map((text, k) => {
      const mark = all.find(({ line }) => line === k + 1);
      const look = JSON.stringify([text, mark]);
      if (look !== this.drawn[k]) {
        const fresh = row(text, PIECES[language], mark);
        if (rows[k]) rows[k].replaceWith(fresh);
        else this.paper.append(fresh);
      }
      return look;
    });
    rows.slice(lines.length).forEach((spare) => spare.remove());
  }

  /** Tells the page of a change that no key made. */
  announce() {
    this.field.dispatchEvent(new Event("input", { bubbles: true }));
  }

  /** @param {Moment[]} from @param {Moment[]} to */
  travel(from, to) {
    const moment = from.pop();
    if (!moment) return;
    to.push(this.now);
    this.now = moment;
    this.typedAt = -RUN_MS;
    this.field.value = moment.text;
    this.field.setSelectionRange(moment.cursor, moment.cursor);
    this.announce();
  }

  /** The place at which the line of the selection's start begins. */
  lineStart() {
    return this.field.value.slice(0, this.field.selectionStart).lastIndexOf("\n") + 1;
  }

  /** Moves the selected lines to the right or to the left. @param {boolean} deeper */
  indent(deeper) {
    const { value, selectionStart: start, selectionEnd: end } = this.field;
    const from = this.lineStart();
    const last = start < end && value[end - 1] === "\n" ? end - 1 : end;
    const to = (value + "\n").indexOf("\n", last);
    const old = value.slice(from, to);
    const moved = deeper ? old.replace(/^/gm, INDENT) : old.replace(/^ {1,2}/gm, "");
    this.field.setRangeText(moved, from, to, "select");
    const cursor = Math.max(from, start + moved.length - old.length);
    if (start === end) this.field.setSelectionRange(cursor, cursor);
    this.announce();
  }

  /** Phones' keyboards name no keys, so Enter is known by its effect. @param {InputEvent} event */
  before(event) {
    const { value, selectionStart: start, selectionEnd: end } = this.field;
    if (event.inputType === "insertLineBreak") {
      const blanks = value.slice(this.lineStart(), start).match(/^ */)?.[0];
      if (!blanks) return;
      // The browser's own insertion keeps the cursor in sight.
      if (!document.execCommand("insertText", false, "\n" + blanks)) {
        this.field.setRangeText("\n" + blanks, start, end, "end");
        this.announce();
      }
    } else if (event.inputType === "historyUndo") this.travel(this.done, this.undone);
    else if (event.inputType === "historyRedo") this.travel(this.undone, this.done);
    else return;
    event.preventDefault();
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    const chord = (event.ctrlKey || event.metaKey) && !event.altKey ? event.key.toLowerCase() : "";
    const leaves = this.leaves;
    if (event.key !== "Shift") this.leaves = event.key === "Escape";
    const isOwnTab = event.key === "Tab" && !leaves && !chord;
    const completion = this.completions.firstElementChild;
    // A key that types offers new completions, and any other may move the cursor.
    if (event.key !== "Shift") this.completions.replaceChildren();
    if (isOwnTab && completion && !event.shiftKey) this.complete(completion);
    else if (isOwnTab) this.indent(!event.shiftKey);
    else if (chord === "z" && !event.shiftKey) this.travel(this.done, this.undone);
    else if (chord === "z" || chord === "y") this.travel(this.undone, this.done);
    else return;
    event.preventDefault();
  }
}

/** @type {WeakMap<HTMLElement, Editor>} */
const editors = new WeakMap();

later.editor = (root) => {
  const editor = editors.get(root) ?? new Editor(root);
  editors.set(root, editor);
  editor.changed(false);
};
