// For the pages of a course: commands in their text become commands that run.
//
// A page loads this file (docs/en/course-pages.md says how). Each block of docker commands gets a
// button, and the first click opens one laboratory at the page's lower edge. Nothing is loaded before
// that. A command is sent with what the page shows around it: the laboratory translates the ids.
(() => {
  const own = new URL(document.currentScript.src);
  // This script loads nothing before a click, so `cargo xtask texts` copies its texts here.
  const TEXTS = {
    "pt": {
      "embed.run": "Executar aqui",
      "embed.lab": "Laboratório de Docker Swarm",
      "embed.close": "Fechar o laboratório",
    },
    "en": {
      "embed.run": "Run here",
      "embed.lab": "Docker Swarm lab",
      "embed.close": "Close the lab",
    },
    "es": {
      "embed.run": "Ejecutar aquí",
      "embed.lab": "Laboratorio de Docker Swarm",
      "embed.close": "Cerrar el laboratorio",
    },
  };
  const say = (key) => TEXTS[document.documentElement.lang.split("-")[0]]?.[key] ?? TEXTS.pt[key];
  // `root@node1 $ …`, `[root@node1 ~]# …`, `node1$ …`, `~/loja $ …`, `$ …`: whose prompt, and the
  // command.
  const prompt = new RegExp("^(?:\\[?[\\w.-]+@(?<name>[\\w-]+)[^$#]*[$#]|" +
    "(?:(?<host>[\\w-]+)|[~/]\\S*)? ?\\$|" +
    "(?:(?<short>[\\w-]+)(?::\\S*)?[#>%]|(?:PS )?\\w:\\\\[^>]*>|[%❯➜])(?= docker ))\\s+(?<line>.*)$");
  // Without prompts: what the laboratory's shell knows. All else is what a command printed.
  const bare = new RegExp("^(?<line>(?:(?:" +
    "docker[\\w-]*|curl|wget|sudo|ssh|systemctl|reboot|watch|nano|vim?|cd|ls|cat|cp|mv|rm|mkdir|touch|" +
    "chmod|find|grep|head|tail|sed|awk|tee|xargs|echo|printf|export|unset|set|source|eval|exit|clear|" +
    "sleep|seq|time|timeout|date|ps|kill|ip|ss|ping|nc|dig|nslookup|getent|hostname|openssl|for|" +
    "while|until|if)(?=[\\s;]|$)|[A-Za-z_]\\w*=|[.~]/).*)$");
  const typed = /(?:^|[|&(] ?)(?:(?:sudo|watch)\s+)?(?:docker|curl)\s|^cat .*<</;
  // `# …` is a comment, unless a terminal begins so: then it is root's prompt.
  const root = /^#\s+(?<line>(?:docker|curl|sudo)\s.*)$/;
  const terminal = /^(?:bash|sh|shell|zsh|console|terminal|shell-?session|text|txt|)$/;
  const file = /^(?:[a-z][\w-]*:|version:.*|FROM \S.*)$/m;

  // What a shell reads as one piece: here-documents, escapes, quotes; and comments.
  const pieces = new RegExp([
    "<<<",
    "<<-?[ \\t]*([\"']?)([\\w.-]+)\\1.*\\n(?:.*\\n)*?[ \\t]*\\2(?=\\n|$)",
    "\\\\[^]", "'[^']*'", "\"(?:\\\\[^]|[^\"\\\\])*\"",
    "(?:^|\\s)(#).*",
  ].join("|"), "g");

  // Whether a shell would wait for one more line.
  function goesOn(command) {
    const plain = command.replace(pieces, "_");
    const more = (open, close) =>
      (plain.match(open)?.length ?? 0) > (plain.match(close)?.length ?? 0);
    return /["']|<<-?[ \t]*\w|(?:\\|\||&&)\s*$/.test(plain) || more(/[({]/g, /[)}]/g) ||
      /^(?:for|while|until|if)\s/.test(plain) &&
        more(/(?:^|[;\s])(?:for|while|until|if)\s/g, /(?:^|[;\s])(?:done|fi)\b/g);
  }

  // How the commands of a block begin.
  function start(lines, language) {
    if (lines.some((line) => prompt.test(line))) return prompt;
    const code = lines.filter((line) => line && !line.startsWith("#"));
    if (bare.test(code[0] ?? "") && code.some((line) => typed.test(line))) return bare;
    const first = lines.find((line) => line) ?? "";
    const typing = root.test(first) && terminal.test(language) && !file.test(lines.join("\n"));
    return typing ? root : null;
  }

  // The commands of a block, each with its machine; none if it shows something else.
  function commands(text, language) {
    const margin = new RegExp("^" + (/^[ \t]*(?=\S)/m.exec(text)?.[0] ?? ""), "gm");
    // Play with Docker: `.term2` is the terminal of node2
    const term = /^term\d$/.test(language) ? language.replace("term", "node") : "";
    // A line goes on behind `\`, in PowerShell behind "`".
    const lines = text.replace(margin, "").split("\n")
      .map((line) => line.trimEnd().replace(/\s`$/, " \\"));
    const begins = start(lines, language);
    const found = [];
    for (const line of begins ? lines : []) {
      const last = found.at(-1);
      if (last && goesOn(last.run) && !prompt.test(line)) {
        last.run += "\n" + line.replace(/^> ?/, "");
        continue;
      }
      const { name, host, short, line: run } = begins.exec(line)?.groups ?? {};
      if (run) found.push({ machine: name ?? host ?? short ?? term, run, shows: "" });
      else if (last && !/^#|^$/.test(line)) last.shows += line + "\n";
    }
    for (const one of found) {
      one.run = one.run.replace(pieces, (piece, quote, word, note) => note ? "" : piece).trim();
    }
    return found.filter(({ run }) => run && !goesOn(run));
  }

  // The laboratory that is open, what was asked of it, and commands that wait until it answers.
  let frame = null;
  let asked = "";
  let waiting = null;

  // The machines and the Docker that this page asks for, as the end of an address.
  function wanted() {
    const cluster = document.querySelector("[data-enxame]")?.dataset.enxame ||
      own.searchParams.get("cluster") || "1 manager, 4 workers";
    const docker = document.querySelector("[data-enxame-docker]")?.dataset.enxameDocker ||
      own.searchParams.get("docker");
    return "&cluster=" + cluster + (docker ? "&docker=" + docker : "");
  }

  function close() {
    frame?.parentElement.remove();
    document.body.style.paddingBottom = "";
    frame = null;
  }

  function open() {
    asked = wanted();
    const address = new URL(".", own);
    // Unless the course asks for a language, the lab speaks the reader's.
    const spoken = own.searchParams.has("lang") ? "&lang=" + own.searchParams.get("lang") : "";
    // `origin`, as the messages will have it: a page from a disk has none, and says "null"
    address.search = "embed=map,terminal&from=" + origin + asked + spoken;
    const pane = document.createElement("section");
    pane.setAttribute("aria-label", say("embed.lab"));
    pane.style.cssText = "position:fixed;inset:auto 0 0 0;height:min(60vh,34rem);z-index:9;" +
      "background:#fff;border-top:1px solid #8888;box-shadow:0 -4px 16px #0003";
    frame = document.createElement("iframe");
    frame.title = say("embed.lab");
    frame.src = address;
    frame.allow = "clipboard-write";
    frame.style.cssText = "width:100%;height:100%;border:0;display:block";
    const cross = document.createElement("button");
    cross.type = "button";
    cross.textContent = "×";
    cross.title = cross.ariaLabel = say("embed.close");
    cross.style.cssText = "position:absolute;right:12px;top:-2.2rem;width:2.2rem;height:2.2rem;" +
      "border:1px solid #8888;border-bottom:0;border-radius:6px 6px 0 0;background:#fff;color:#222;" +
      "font-size:1.2rem;cursor:pointer";
    cross.onclick = close;
    pane.append(cross, frame);
    document.body.append(pane);
    // the last lines of the text can still be read above the laboratory
    document.body.style.paddingBottom = "min(60vh, 34rem)";
    waiting = [];
  }

  function run(commands) {
    // The page may have changed under an open laboratory. Its work is kept for when it comes back.
    if (frame && asked !== wanted()) close();
    if (!frame) open();
    if (waiting) waiting.push(...commands);
    else for (const command of commands) send(command);
  }
  const send = (command) => frame.contentWindow.postMessage(JSON.stringify(command), own.origin);

  addEventListener("message", (event) => {
    if (event.origin !== own.origin || event.source !== frame?.contentWindow) return;
    if (event.data === "enxame" && waiting) {
      const first = waiting;
      waiting = null;
      first.forEach(send);
    }
  });

  // The text of a block without what Material for MkDocs puts into it: notes, numbers of lines.
  function text(code) {
    const copy = code.cloneNode(true);
    copy.querySelectorAll(".md-annotation, .linenos").forEach((extra) => extra.remove());
    return copy.textContent.replaceAll("\u00a0", " ");
  }

  // `language-bash`, on the block or on an element around it, as highlighters write it.
  function language(code) {
    const named = code.closest("[class*=language-]")?.className ?? "";
    return /language-\.?([\w-]+)/.exec(named)?.[1].toLowerCase() ?? "";
  }

  function prepare() {
    // The command whose output may follow, the last compose file, and all rows that begin with an id.
    let last = null;
    let compose = "";
    let above = "";
    for (const code of document.querySelectorAll("pre > code:not([data-enxame-ready])")) {
      code.dataset.enxameReady = "";
      const shown = text(code);
      const found = commands(shown, language(code));
      for (const one of found) Object.assign(one, { above, compose });
      above += (shown.match(/^ *[a-z\d]{12,} .*/gm) ?? []).map((row) => row + "\n").join("");
      if (!found.length && /^services:/m.test(shown)) compose = shown;
      else if (!found.length && last) last.shows ||= shown;
      last = found.at(-1);
      if (!found.length) continue;
      const button = document.createElement("button");
      button.type = "button";
      button.className = "enxame-run md-button";
      button.textContent = say("embed.run");
      button.style.cssText = "margin:.4em 0;padding:.2em .8em;font-size:.75em;cursor:pointer";
      button.onclick = () => run(found);
      code.parentElement.after(button);
    }
  }

  // Material for MkDocs may change pages without loading them; it says so by this.
  if (globalThis.document$) document$.subscribe(prepare);
  else if (document.readyState === "loading") addEventListener("DOMContentLoaded", prepare);
  else prepare();
})();
