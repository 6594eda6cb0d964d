// The functions that the scripts which load later give to the page (web/boot.js).
declare const later: {
  editor(root: HTMLElement): void;
  browser(host: HTMLElement, files: [string, string, Uint8Array<ArrayBuffer>][]): void;
};
