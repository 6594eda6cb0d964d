// The constants that `cargo xtask dist` writes above web/sw.js (crates/dev/xtask/src/offline).

// Files that are kept together.
interface Group {
  kind: NeededKind | "extras";
  // Every reader needs a group without a language.
  language: string | null;
  // The fingerprint of each file, by its name.
  files: Record<string, string>;
  // The name of one file that holds the texts of the whole group.
  pack: string | null;
  // About how many bytes travel for it.
  bytes: number;
}

// It is another for every other page, and for each teacher's course.
declare const BUILD: string;
// The groups, in the order in which they are kept.
declare const GROUPS: Group[];
// The files that a teacher's site rewrites have no fingerprint. Each must hold these texts instead.
declare const MARKS: Record<string, string[] | undefined>;
