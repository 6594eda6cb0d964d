// What the buttons of web/embed.js send, for small pages: `node --test tests/page/embed/embed.test.js`.
// The script runs as it is, with as much of a page around it as it touches.
const assert = require("node:assert/strict");
const { readFileSync } = require("node:fs");
const { join } = require("node:path");
const test = require("node:test");
const vm = require("node:vm");

const script = readFileSync(join(__dirname, "../../../web/embed.js"), "utf8");
const LAB = "https://lab.example";

// A page with these code blocks: a text, or one with its language, or with notes inside.
function page(blocks, { origin = "https://course.example", asks = "", notes = [] } = {}) {
  const sent = [];
  const listeners = [];
  const element = () => ({
    style: {}, children: [], setAttribute() {},
    append(...more) {
      this.children.push(...more);
      for (const one of more) one.parentElement = this;
    },
    remove() { body.children = body.children.filter((one) => one !== this); },
    contentWindow: { postMessage: (text, to) => sent.push({ ...JSON.parse(text), to }) },
  });
  const body = element();
  const buttons = [];
  const code = ([text, language]) => ({
    dataset: {},
    closest: () => language && { className: `language-${language} highlight` },
    cloneNode() {
      const extra = notes.map((note) => ({ note, remove() { this.note = ""; } }));
      return {
        querySelectorAll: (css) => (css.includes(".md-annotation") ? extra : []),
        get textContent() { return text + extra.map(({ note }) => note).join(""); },
      };
    },
    parentElement: { after: (button) => buttons.push(button) },
  });
  const state = { asks };
  const codes = blocks.map((block) => code([block].flat()));
  const document = {
    currentScript: { src: `${LAB}/x/embed.js?cluster=2%20managers` },
    documentElement: { lang: "pt-BR" }, readyState: "complete", body,
    createElement: element, querySelectorAll: () => codes,
    querySelector: () => (state.asks ? { dataset: { enxame: state.asks, ...state.more } } : null),
  };
  const addEventListener = (kind, listener) => listeners.push(listener);
  vm.runInNewContext(script, { document, origin, addEventListener, URL });
  const frame = () => body.children[0]?.children[1];
  const answer = () => listeners.forEach((listen) =>
    listen({ origin: LAB, source: frame().contentWindow, data: "enxame" }));
  return { buttons, sent, body, frame, answer, state };
}

// What the button of a page with one block sends; null without a button.
function sends(text, language, options) {
  const { buttons, sent, answer } = page([[text, language]], options);
  if (!buttons.length) return null;
  buttons[0].onclick();
  answer();
  return sent.map(({ machine, run }) => (machine ? `${machine}: ${run}` : run));
}

test("a comment is no command", () => {
  const text = "# Cria o serviço\ndocker service create nginx  # um só\n\n# Lista\ndocker service ls";
  assert.deepEqual(sends(text), ["docker service create nginx", "docker service ls"]);
  assert.deepEqual(sends("# Veja\n$ docker node ls\nID  HOSTNAME"), ["docker node ls"]);
  assert.deepEqual(sends("# docker node ls mostra os nós\n$ docker node ls"), ["docker node ls"]);
  assert.equal(sends("# Define a rede\nexport REDE=web\n# sudo ufw enable"), null);
  assert.deepEqual(sends("$ docker run -e 'a=# b' x#y"), ["docker run -e 'a=# b' x#y"]);
});

test("a prompt says whose terminal it is", () => {
  const text = "root@node1:~# docker swarm init\nSwarm initialized\n[root@node2 ~]# docker ps\n" +
    "ana@node3 $ sudo docker ps";
  const found = ["node1: docker swarm init", "node2: docker ps", "node3: sudo docker ps"];
  assert.deepEqual(sends(text), found);
  assert.deepEqual(sends("# docker node ls\nID  HOSTNAME"), ["docker node ls"]);
  assert.deepEqual(sends("node1$ docker ps\nworker-2 $ docker ps\n~/loja $ docker ps\nID  IMAGE"),
    ["node1: docker ps", "worker-2: docker ps", "docker ps"]);
});

test("a command of several lines stays whole", () => {
  const long = "docker service create \\\n  --name web \\\n  nginx";
  assert.deepEqual(sends(`$ ${long}\n\nov30itv6t2n7axy2goqbfqt5e\n$ docker ps`), [long, "docker ps"]);
  assert.deepEqual(sends(long), [long]);
  assert.deepEqual(sends("$ docker run \\\n> nginx"), ["docker run \\\nnginx"]);
  assert.deepEqual(sends("docker run `\n  nginx"), ["docker run \\\n  nginx"]);
  const loop = "for n in 1 2; do\n  docker ps\ndone";
  assert.deepEqual(sends(`$ ${loop}\n$ docker ps`), [loop, "docker ps"]);
  const quoted = "docker config create a '{\n  \"b\": 1\n}'";
  assert.deepEqual(sends(quoted), [quoted]);
});

test("a here-document belongs to its command", () => {
  const here = "cat > compose.yml <<'EOF'\n# isto fica\nservices:\n  web:\n    image: nginx\nEOF";
  assert.deepEqual(sends(`$ ${here}\n$ docker stack deploy -c compose.yml a`),
    [here, "docker stack deploy -c compose.yml a"]);
  const secret = "docker secret create senha - <<EOF\nabc\nEOF";
  assert.deepEqual(sends(secret), [secret]);
});

test("half a command is never sent", () => {
  assert.equal(sends("$ docker run \\"), null);
  assert.equal(sends("docker config create a - <<EOF\nabc"), null);
  assert.deepEqual(sends("$ docker ps\n$ docker service create --name 'web"), ["docker ps"]);
  assert.deepEqual(sends("$ docker run \\\n$ docker ps"), ["docker ps"]);
});

test("what a command prints is not typed", () => {
  const table = "docker stack services vote\nID            NAME      MODE\n25wo6p7fltyn  vote_db   x\n" +
    "ocm8x2ijtt88  vote_web  x";
  assert.deepEqual(sends(table), ["docker stack services vote"]);
  const scale = "docker service scale web=5\nweb scaled to 5\n1/5: running\nverify: Service converged";
  assert.deepEqual(sends(scale), ["docker service scale web=5"]);
  const drain = "docker node update --availability drain node3\nnode3\n...\nWEB=1 docker ps";
  assert.deepEqual(sends(drain), ["docker node update --availability drain node3", "WEB=1 docker ps"]);
  for (const printed of ["curl: (7) Failed", "{\n}", "/usr/bin/x"]) {
    assert.deepEqual(sends("curl localhost/a\n" + printed), ["curl localhost/a"]);
  }
  assert.deepEqual(sends("curl localhost/a\n\n[\n  { \"b\": 1 }\n]"), ["curl localhost/a"]);
});

test("a file gets no button", () => {
  const stack = "# docker stack deploy -c compose.yml web\nservices:\n  web:\n    image: nginx";
  for (const language of ["yaml", undefined]) assert.equal(sends(stack, language), null);
  assert.equal(sends("# docker build -t x .\nFROM alpine\nRUN echo # docker"), null);
  assert.equal(sends("# docker lê este arquivo\n[Service]\nExecStart=/x", "ini"), null);
  assert.equal(sends("# Servidor\nserver {\n  listen 80;\n}"), null);
});

test("prompts of any form, also indented", () => {
  for (const prompt of ["    $", "PS C:\\aula>", "%", "❯"]) {
    assert.deepEqual(sends(`${prompt} docker ps\nID`), ["docker ps"]);
  }
  assert.deepEqual(sends("  node1$ docker ps\n  vm2# docker ps"), ["node1: docker ps", "vm2: docker ps"]);
  assert.deepEqual(sends("docker ps", ".term2"), ["node2: docker ps"]);
  assert.deepEqual(sends("echo a | docker secret create s -"), ["echo a | docker secret create s -"]);
});

test("a command takes along what the page shows around it", () => {
  const [row, file] = ["9q3asggjagwf  web\n", "services:\n  web:\n"];
  const course = page(["docker service ls", row, file, "$ docker service rm 9q3\n9q3"]);
  course.buttons.forEach((button) => button.onclick());
  course.answer();
  assert.deepEqual(course.sent.map(({ shows, above, compose }) => [shows, above, compose]),
    [[row, "", ""], ["9q3\n", row, file]]);
});

test("notes that a theme puts into the block are not typed", () => {
  const options = { notes: [" Mostra os nós"] };
  assert.deepEqual(sends("docker node ls", "bash", options), ["docker node ls"]);
});

test("the laboratory has the machines that the page asks for", () => {
  const course = page(["docker ps", "docker node ls"]);
  const address = () => new URL(course.frame().src).searchParams;
  course.buttons[0].onclick();
  assert.equal(address().get("cluster"), "2 managers");
  assert.equal(address().get("from"), "https://course.example");
  assert.equal(address().get("docker"), null);
  course.answer();
  const first = course.frame();
  course.buttons[1].onclick();
  assert.equal(course.frame(), first, "one laboratory for the whole page");
  assert.deepEqual(course.sent.map(({ run }) => run), ["docker ps", "docker node ls"]);
  // the theme puts another page's text under the open laboratory
  course.state.asks = "3 managers";
  course.state.more = { enxameDocker: "29" };
  course.buttons[0].onclick();
  assert.equal(address().get("docker"), "29");
  assert.equal(address().get("cluster"), "3 managers");
  assert.equal(course.body.children.length, 1);
  course.answer();
  assert.equal(course.sent.length, 3);
  assert.ok(course.sent.every(({ to }) => to === LAB));
});

test("a page from a disk says that it has no origin", () => {
  const course = page(["docker ps"], { origin: "null" });
  course.buttons[0].onclick();
  assert.equal(new URL(course.frame().src).searchParams.get("from"), "null");
});
