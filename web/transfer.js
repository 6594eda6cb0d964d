// Brings files over a line that may break, and unpacks them. The page, the simulator's worker and
// the service worker all run this script, so it keeps its names inside a function.
(() => {
  // `cargo xtask dist` puts the program web/unpacker here. No other build packs a file.
  /** @type {(() => Promise<UnpackerClass>) | undefined} */
  const startUnpacker = undefined;

  // A connection that has died may never say so.
  const SILENCE_MS = 20_000;
  // A slow line carries about this much while a request travels to the host.
  const LEAD_BYTES = 30_000;
  // Unpacking this much takes a few milliseconds, so the thread soon hears its messages again.
  const SLICE_BYTES = 32_000;
  // A module begins with a zero and JSON with a brace. A packed file begins with neither.
  const PLAIN_BEGINNINGS = [0x00, 0x7b];
  // A document is recognised within this many bytes.
  const BEGINNING_BYTES = 512;
  // A user waits for a lesson, so its attempts end after some seconds.
  const MAX_ATTEMPTS = 5;

  /** The host has answered that it lacks a file, so a better line would not help. */
  class Absent extends Error {}
  /** A document has come in place of a file. A proxy may have sent it, so it is worth asking again. */
  class Html extends Error {}

  /** @param {number} ms */
  const pause = (ms) => new Promise((wake) => setTimeout(wake, ms));

  /** @type {Transfer["insist"]} */
  async function insist(attempt, onFailure) {
    for (let ms = 500; ; ms = Math.min(2 * ms, 3000)) {
      try {
        return await attempt();
      } catch (error) {
        onFailure?.(error);
      }
      await pause(ms);
    }
  }

  /** @type {Transfer["refusal"]} */
  function refusal(status, address) {
    const Kind = [403, 404, 410].includes(status) ? Absent : Error;
    return new Kind(`${status} ${address}`);
  }

  /** @type {Transfer["rejectHtml"]} */
  function rejectHtml(address, type, content) {
    if (/(^|\/|\.(html|svg|xml|xsd))$/.test(address.replace(/[?#].*/, ""))) return;
    const beginning = content.slice(0, BEGINNING_BYTES);
    const text = typeof beginning === "string" ? beginning : String.fromCharCode(...beginning);
    // A byte order mark or a comment may also begin a lesson.
    const start = text.replace(/^(\ufeff|\xef\xbb\xbf)|<!--[^]*?-->/g, "");
    if (/^text\/html/i.test(type ?? "") || /^\s*<(!doctype|\?xml|[a-z])/i.test(start)) {
      throw new Html(`HTML ${address}`);
    }
  }

  // A browser's HTTP cache stores a host's errors and redirections too, and would repeat them. So
  // these addresses, whose last request has failed, are asked for past that cache.
  /** @type {Set<string>} */
  const failed = new Set();

  /** @type {Transfer["open"]} */
  async function open(address, cache, options) {
    const mode = failed.has(address) ? "reload" : cache;
    try {
      const answer = await request(address, mode, options);
      failed.delete(address);
      return answer;
    } catch (error) {
      failed.add(address);
      // A caller may give up on an absent file, so only the host itself may say that.
      if (error instanceof Absent && mode !== "reload") return open(address, "reload", options);
      throw error;
    }
  }

  /** @type {Transfer["open"]} */
  async function request(address, cache, options) {
    const connection = new AbortController();
    /** @template T @param {Promise<T>} step */
    function unlessSilent(step) {
      const timer = setTimeout(() => connection.abort(), SILENCE_MS);
      return step.finally(() => clearTimeout(timer));
    }
    const answer = await unlessSilent(fetch(address, { ...options, cache, signal: connection.signal }));
    if (!answer.ok || !answer.body) throw refusal(answer.status, address);
    const reader = answer.body.getReader();
    let beginning = new Uint8Array();
    while (beginning.length < BEGINNING_BYTES) {
      const piece = await unlessSilent(reader.read());
      if (piece.done) break;
      beginning = join([beginning, piece.value]);
    }
    rejectHtml(address, answer.headers.get("Content-Type"), beginning);
    const body = new ReadableStream({
      start(stream) {
        if (beginning.length) stream.enqueue(beginning);
      },
      async pull(stream) {
        const piece = await unlessSilent(reader.read());
        if (piece.done) stream.close();
        else stream.enqueue(piece.value);
      },
    });
    return new Response(body, { headers: answer.headers });
  }

  /** @type {Transfer["whole"]} */
  function whole(address, options) {
    let attempts = 0;
    const attempt = async () => (await open(address, undefined, options)).arrayBuffer();
    return insist(attempt, (error) => {
      if (error instanceof Absent || ++attempts === MAX_ATTEMPTS) throw error;
    });
  }

  /** @param {ReadableStream<Bytes>} stream */
  async function* readAll(stream) {
    const reader = stream.getReader();
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      yield piece.value;
    }
  }

  /** @param {ReadableStream<Bytes>} stream @param {Download} file @param {Progress} progress */
  async function watch(stream, file, { onPercent, onNearEnd }) {
    let length = 0;
    for await (const piece of readAll(stream)) {
      length += piece.length;
      onPercent?.(Math.min(99, Math.floor(100 * length / (file.bytes || Infinity))));
      if (length > file.bytes - LEAD_BYTES) onNearEnd?.();
    }
    onNearEnd?.();
  }

  // A fast line brings a file sooner than it is unpacked. So the progress has a reader of its own,
  // and the next download need not wait for the processor.
  /** @param {Download} file @param {Progress} progress */
  async function* piecesOf(file, progress) {
    const { body } = await open(file.path);
    if (!body) return;
    const [watched, pieces] = body.tee();
    watch(watched, file, progress).catch(() => { /* The other reader gets the same error. */ });
    yield* readAll(pieces);
  }

  /** @param {Bytes[]} pieces */
  function join(pieces) {
    if (pieces.length === 1) return pieces[0];
    const whole = new Uint8Array(pieces.reduce((sum, piece) => sum + piece.length, 0));
    let at = 0;
    for (const piece of pieces) {
      whole.set(piece, at);
      at += piece.length;
    }
    return whole;
  }

  /** @type {UnpackerClass | undefined} */
  let Unpacker;
  /** @type {Promise<UnpackerClass> | undefined} */
  let starting;

  async function prepare() {
    Unpacker = await (starting ??= startUnpacker?.());
  }

  /** @param {Bytes} beginning */
  const isPacked = (beginning) => !PLAIN_BEGINNINGS.includes(beginning[0]);

  /** @param {Unpacker | undefined} unpacker @param {Bytes} piece */
  function unpackPiece(unpacker, piece) {
    const plain = unpacker?.unpack(piece);
    if (!plain) throw new Error("a packed file is damaged");
    return plain;
  }

  /** @type {Transfer["unpackAtOnce"]} */
  function unpackAtOnce(file) {
    if (!isPacked(file)) return file;
    const unpacker = Unpacker?.begin();
    try {
      const plain = unpackPiece(unpacker, file);
      if (!unpacker?.is_finished()) throw new Error("a packed file lacks its end");
      return plain;
    } finally {
      unpacker?.free();
    }
  }

  /** @type {Transfer["unpack"]} */
  async function unpack(pieces) {
    const plain = [];
    let unpacker;
    try {
      for await (const piece of pieces) {
        if (!plain.length && isPacked(piece)) {
          await prepare();
          unpacker = Unpacker?.begin();
        }
        if (!unpacker) {
          plain.push(piece);
          continue;
        }
        for (let at = 0; at < piece.length; at += SLICE_BYTES) {
          if (at) await nextTask();
          plain.push(unpackPiece(unpacker, piece.subarray(at, at + SLICE_BYTES)));
        }
      }
      if (unpacker && !unpacker.is_finished()) throw new Error("a packed file lacks its end");
      return join(plain);
    } finally {
      unpacker?.free();
    }
  }

  // A timer would take a whole second in a tab that is not in front.
  function nextTask() {
    const { port1, port2 } = new MessageChannel();
    port2.postMessage("");
    return new Promise((done) => { port1.onmessage = done; }).finally(() => port1.close());
  }

  /** @type {Transfer["program"]} */
  const program = (file, progress) => unpack(piecesOf(file, progress));

  /** @param {Download} file @param {Progress} progress */
  async function packedProgram(file, progress) {
    const pieces = [];
    for await (const piece of piecesOf(file, progress)) pieces.push(piece);
    return join(pieces);
  }

  /** @type {Transfer["inTurn"]} */
  async function inTurn(files, take) {
    for (const file of files) {
      await /** @type {Promise<void>} */ (new Promise((onNearEnd) => {
        insist(() => packedProgram(file, { onNearEnd })).then((bytes) => take(file.path, bytes));
      }));
    }
  }

  /** @type {Transfer} */
  const transfer = {
    Absent, Html, pause, insist, refusal, rejectHtml, open, whole,
    prepare, unpack, unpackAtOnce, program, inTurn,
  };
  Object.assign(globalThis, { transfer });
})();
