// The report of a fault, which a person reads, changes and sends. It calls neither of the programs,
// because either may have broken down, and nothing leaves the page without a click.

// GitHub refuses addresses of about 8 kB, and its sign-in page encodes an address once more.
const LONGEST_ADDRESS = 7000;

/**
 * The end of an address that plays a trail's work, in the form of `lesson::work::pack`.
 * @param {Trail} trail
 */
async function packed({ work, acts, now }) {
  if (!work || !globalThis.CompressionStream) return undefined;
  // The work stays a text, because a script's numbers would round its seed.
  const whole = work.replace('"acts":[],"now":0', () => `"acts":[${acts}],"now":${now}`);
  const stream = new Blob([whole]).stream().pipeThrough(new CompressionStream("deflate"));
  // Older browsers lack "deflate-raw", which is the same without zlib's header and checksum.
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer()).slice(2, -4);
  const letters = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return "#v1." + letters.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/**
 * A text as a block of Markdown that nothing in the text can end.
 * @param {string} text
 */
function fenced(text) {
  let fence = "```";
  while (text.includes(fence)) fence += "`";
  return [fence, text.trimEnd(), fence].join("\n");
}

/**
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name
 * @param {Partial<HTMLElementTagNameMap[Name]>} properties
 * @param {(Node | string)[]} children
 */
function element(name, properties, ...children) {
  const made = document.createElement(name);
  Object.assign(made, properties);
  made.append(...children);
  return made;
}

/** @type {(name: string, label: string, onclick: () => void) => HTMLButtonElement} */
const button = (name, label, onclick) =>
  element("button", { name, className: "btn", onclick }, label);

/**
 * The address of a new issue with this text, or else with a request to paste it.
 * @param {string} issues
 * @param {string} title
 * @param {string} text
 */
function newIssue(issues, title, text) {
  /** @param {string} body */
  const address = (body) => `${issues}?${new URLSearchParams({ title, body })}`;
  const fits = encodeURIComponent(address(text)).length <= LONGEST_ADDRESS;
  return { fits, address: address(fits ? text : say("report.paste")) };
}

/**
 * The dialog with a report's whole text. Its buttons take the text as the person has left it.
 * @param {string} title
 * @param {string} question The person writes below it.
 * @param {string} rest
 * @param {string | undefined} link
 * @param {string} warning
 * @param {string | undefined} issues
 */
function dialogOf(title, question, rest, link, warning, issues) {
  const asked = `## ${title}\n\n${question}\n\n`;
  const value = `${asked}\n\n${rest}\n`;
  const field = element("textarea", { className: "mono", value, spellcheck: false });
  field.setAttribute("aria-label", say("report.text"));
  field.setSelectionRange(asked.length, asked.length);
  const status = element("output", {});
  const unlink = button("unlink", "", () => {
    const [absent, present] = [say("report.unlinked"), link ?? ""];
    const [from, to] = field.value.includes(present) ? [present, absent] : [absent, present];
    field.value = field.value.includes(from) ? field.value.replace(from, () => to) : field.value + to;
    field.focus();
    advise();
  });
  function advise() {
    unlink.disabled = !link;
    unlink.textContent = field.value.includes(link ?? "") ? say("report.unlink") : say("report.add-link");
    status.value = !issues ? say("report.no-address")
      : newIssue(issues, title, field.value).fits ? say("report.public") : say("report.too-long");
  }
  field.oninput = advise;
  advise();

  const copy = button("copy", say("report.copy"), () => {
    // The newer way to the clipboard is missing on plain http and in most frames.
    field.select();
    status.value = document.execCommand("copy") ? say("report.copied") : say("report.not-copied");
  });
  const save = button("download", say("report.download"), () =>
    download(new Blob([field.value], { type: "text/plain;charset=utf-8" }), say("report.file")));
  const close = button("close", say("report.close"), () => dialog.close());
  const dialog = element("dialog", { className: "pop fault-report" },
    element("h2", {}, title),
    element("p", {}, say("report.about")),
    element("p", { className: "note w", id: "report-warning" }, warning),
    field,
    status,
    element("div", { className: "acts" }, copy, save, unlink, close));
  // This is no link, because a browser may fetch a link's address before anybody clicks it.
  if (issues) {
    save.after(button("issue", say("report.issue"), () =>
      open(newIssue(issues, title, field.value).address, "_blank", "noreferrer")));
  }
  dialog.onclose = () => dialog.remove();
  dialog.setAttribute("aria-label", title);
  dialog.setAttribute("aria-describedby", "report-warning");
  // The page's own listeners would lead keys to the terminal behind the dialog.
  for (const kind of ["keydown", "paste"]) {
    dialog.addEventListener(kind, (event) => event.stopPropagation());
  }
  return dialog;
}

later.report = async (host, { kind, shown, end, secrets, trail }) => {
  const [title, question, label] = {
    difference: [say("page.report"), say("report.ask-docker"), say("report.last-command")],
    simulator: [say("report.simulator-crash"), say("report.ask-doing"), say("report.error")],
    page: [say("report.page-crash"), say("report.ask-doing"), say("report.error")],
  }[kind];
  end ??= await packed(trail);
  // The brackets keep a sign at the link's end from being read as punctuation.
  const link = end && `<${trail.page}${end}>`;
  const isWithheld = link && secrets !== "";
  const reason = secrets ? `${say("report.secrets")} ${secrets}` : say("report.unsearched");
  const warning = isWithheld ? reason : say("report.passwords");
  const facts = [`Enxame ${trail.version ?? "?"}`, trail.lesson, trail.docker, navigator.userAgent];
  const rest = [
    shown && `${label}\n${fenced(shown)}`,
    facts.filter(Boolean).map((fact) => "- " + fact).join("\n"),
    link ? `${say("report.link")}\n${isWithheld ? say("report.unlinked") : link}` : say("report.no-link"),
  ].filter(Boolean).join("\n\n");
  host.querySelector(".fault-report")?.remove();
  host.appendChild(dialogOf(title, question, rest, link, warning, trail.issues)).showModal();
};
