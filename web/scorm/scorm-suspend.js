// The text of `cmi.suspend_data`. It is a row of parts, each packed by itself: the progress, and then
// the lessons' works, the latest first. So a platform that cuts the text costs only the last works.
// Earlier releases wrote a single part, with the progress and one work.

/** @import { Carried, Progress, Work } from "./scorm-work.js" */
/** @typedef {{ progress?: Progress, work?: Work }} Part */

const SEPARATOR = ".";

/** @param {BlobPart} data @param {GenericTransformStream} stream */
const through = (data, stream) => new Response(new Blob([data]).stream().pipeThrough(stream));

/** @param {Uint8Array} bytes */
const base64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));

/** @param {Part} part */
export async function pack(part) {
  const packed = through(JSON.stringify(part), new CompressionStream("deflate"));
  return base64(new Uint8Array(await packed.arrayBuffer()));
}

/** Packs without compression, for which a closing page cannot wait. @param {Part} part */
export const packAtOnce = (part) => base64(new TextEncoder().encode(JSON.stringify(part)));

/**
 * Joins the packed parts that have room. There is no text unless the first one has.
 * @param {string[]} parts @param {number} room
 * @returns {{ text?: string, leftOut: number }}
 */
export function fit(parts, room) {
  if (!parts.length || parts[0].length > room) return { leftOut: parts.length };
  let text = parts[0];
  let leftOut = 0;
  for (const part of parts.slice(1)) {
    const longer = text + SEPARATOR + part;
    if (longer.length <= room) text = longer;
    else leftOut++;
  }
  return { text, leftOut };
}

/** Fails for a part that was cut. @param {string} text @returns {Promise<Part>} */
async function unpackPart(text) {
  const letters = atob(text);
  const bytes = Uint8Array.from(letters, (letter) => letter.charCodeAt(0));
  if (letters.startsWith("{")) return new Response(bytes).json();
  return through(bytes, new DecompressionStream("deflate")).json();
}

/**
 * Reads the parts that are whole, and fails if the first one is not. Where two parts hold the
 * progress or the same work, the later one was added by a closing page, and is the latest.
 * @param {string} text @returns {Promise<Carried>}
 */
export async function unpack(text) {
  if (!text) return { progress: {}, works: [] };
  const parts = await Promise.allSettled(text.split(SEPARATOR).map(unpackPart));
  if (parts[0].status === "rejected") throw parts[0].reason;
  /** @type {Progress} */
  let progress = {};
  /** @type {Work[]} */
  let works = [];
  for (const part of parts) {
    if (part.status === "rejected") continue;
    progress = part.value.progress ?? progress;
    const { work } = part.value;
    if (!work) continue;
    const others = works.filter((other) => other.slot !== work.slot);
    works = others.length < works.length ? [work, ...others] : [...works, work];
  }
  return { progress, works };
}
