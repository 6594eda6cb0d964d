// The functions that the scripts which load later give to the page (web/boot.js).
declare const later: {
  report(host: HTMLElement, fault: Fault): Promise<void>;
  editor(root: HTMLElement): void;
  browser(host: HTMLElement, files: [string, string, Uint8Array<ArrayBuffer>][]): void;
};

// The simulator's worker (web/boot.js).
declare const simulator: {
  listen(onAnswer: (bytes: Uint8Array) => void, onStatus: (status: string) => void): void;
  restart(): void;
};

// What web/article.js, web/keeping.js and web/sign.js offer to each other.
declare const article: { isOfNewerBuild: boolean };
declare const keeping: { begin(): void; lookAgain(): void; awaitBuildForLink(): void };
declare const offlineSign: { element(): HTMLElement; show(report: KeepingReport): void };

// The stored items (web/items.js), and the database (web/shelf.js).
declare const items: {
  // It is absent until `load` has ended, and where nothing can be stored.
  storage?: Pick<Storage, "length" | "key" | "getItem" | "setItem" | "removeItem">;
  // They have moved to a database that does not answer.
  isUnread: boolean;
  load(): Promise<void>;
  committed(): Promise<void> | undefined;
};
declare const shelf: {
  transact<T>(mode: IDBTransactionMode, act: (rows: IDBObjectStore) => IDBRequest<T> | void): Promise<T>;
  askBeforeLeaving(event: BeforeUnloadEvent): void;
};

declare function strip(kind: string, text: string, label?: string, act?: () => void): void;
declare function say(key: string): string;
declare function download(file: Blob, name: string): void;

// What the page's program has noted so far (web/page/src/platform/report.rs).
type Trail = Partial<Record<
  "version" | "issues" | "page" | "lesson" | "docker" | "work" | "acts" | "now", string>>;

interface Fault {
  // An answer that is not Docker's, or the program that broke down.
  kind: "difference" | "simulator" | "page";
  // The last command with its output, or the error.
  shown: string;
  // The end of the link, if the simulator has made one.
  end?: string;
  // The likely secrets in that link, as a list. After a crash nobody can search for them.
  secrets?: string;
  trail: Trail;
}
