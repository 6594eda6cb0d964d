// The types that the page and its service worker share.

type Bytes = Uint8Array<ArrayBuffer>;

// The program web/unpacker.
interface Unpacker {
  unpack(piece: Bytes): Bytes | undefined;
  is_finished(): boolean;
  free(): void;
}
interface UnpackerClass { begin(): Unpacker }

// A program beside the page. Its size is 0 where the build does not tell it.
interface Download { path: string; bytes: number }

interface Progress {
  onPercent?(percent: number): void;
  // The next file should be asked for now, so that the line is never idle. This may come repeatedly.
  onNearEnd?(): void;
}

// What web/transfer.js offers.
interface Transfer {
  Absent: new (message: string) => Error;
  Html: new (message: string) => Error;
  pause(ms: number): Promise<unknown>;
  // Tries until an attempt works, or until `onFailure` throws.
  insist<T>(attempt: () => Promise<T>, onFailure?: (error: unknown) => void): Promise<T>;
  // The error for an answer with a bad status.
  refusal(status: number, address: string): Error;
  // Throws if a document, such as a network's login page, has come in place of another kind of file.
  rejectHtml(address: string, type: string | null, content: string | Bytes): void;
  // Like `fetch`, but it also fails for a bad status, for such a document and when the line falls
  // silent. After a failure, the next request for that address goes past the browser's HTTP cache.
  open(address: string, cache?: RequestCache, options?: RequestInit): Promise<Response>;
  // All of a file. A failed download is repeated a few times, unless the host lacks the file.
  whole(address: string, options?: RequestInit): Promise<ArrayBuffer>;
  // Unpacks a file while its pieces come. A file that is not packed stays as it is.
  unpack(pieces: Iterable<Bytes> | AsyncIterable<Bytes>): Promise<Bytes>;
  // Like `unpack`, for a caller that cannot wait. `prepare` must have ended before.
  unpackAtOnce(file: Bytes): Bytes;
  prepare(): Promise<void>;
  // Fetches a program and unpacks it.
  program(file: Download, progress: Progress): Promise<Bytes>;
  // Insists on each file in its turn, and hands it over as it came.
  inTurn(files: Download[], take: (path: string, bytes: Bytes) => void): Promise<void>;
}
declare const transfer: Transfer;

// The kinds of files without which the course is not ready (crates/dev/xtask/src/offline).
type NeededKind = "page" | "simulator" | "tools" | "lessons";

// Why the keeping does not go on.
type Obstacle = "network" | "room" | "changed" | "insecure" | "refused";

// The page's message to a service worker. With `keeps`, the worker also fetches what it lacks.
interface KeepingQuestion { language: string; keeps: boolean }

// The worker's answer, which it reads from its cache.
interface KeepingReport {
  // The course is ready when this list is empty.
  lacks: NeededKind[];
  lacksExtras?: boolean;
  percent: number;
  obstacle?: Obstacle;
}
