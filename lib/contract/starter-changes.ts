/** Fits a student's draft to a lab whose starter may have changed since the draft was written. */
import { fingerprint } from "./fingerprint";
import type { SourceFiles } from "./report";
import { sameCode } from "./stage-code";
import type { DraftText } from "./work";

/** Fingerprints of the editable starter files in every language: of all releases, and of today. */
export interface StarterHashes {
  readonly starterHashes?: readonly string[] | undefined;
  readonly currentHashes?: readonly string[] | undefined;
}

export interface StarterChanges {
  /** The student's edited files that the lab no longer has, or no longer lets them edit. */
  readonly removed: SourceFiles;
  /** For each edited file whose starter has changed, the earlier starter. */
  readonly earlier: SourceFiles;
}

/** The files that are not simply a starter's text. All others follow today's starter. */
export function editedFiles(
  { files, starter }: DraftText,
  { starterHashes = [] }: StarterHashes = {},
): SourceFiles {
  const isKnown = (text: string): boolean => starterHashes.includes(fingerprint(toUnixLines(text)));
  return filterFiles(files, (path, text) => !isSameText(text, starter?.[path]) && !isKnown(text));
}

/** Editors and storage agree on one line ending, so that the same text is the same text everywhere. */
export function toUnixLines(text: string): string {
  return text.replace(/\r\n?/g, "\n");
}

/** A submission keeps the line endings of the student's editor. */
export function isSameText(one: string | undefined, other: string | undefined): boolean {
  return (one && toUnixLines(one)) === (other && toUnixLines(other));
}

/** @param today all of the lab's starter files, of which `readonly` names the given ones */
export function starterChanges(
  draft: DraftText,
  today: SourceFiles,
  readonly: ReadonlySet<string>,
  hashes: StarterHashes,
): StarterChanges {
  const edited = filterFiles(editedFiles(draft, hashes), (path, text) => text !== today[path]);
  const isEditable = (path: string): boolean => path in today && !readonly.has(path);
  const wasEditable = (path: string): boolean =>
    draft.starter ? path in draft.starter : !readonly.has(path);
  return {
    removed: filterFiles(edited, (path) => wasEditable(path) && !isEditable(path)),
    earlier: filterFiles(
      draft.starter ?? {},
      (path, text) =>
        isEditable(path) && path in edited && !isCurrentStarter(text, today[path] ?? "", hashes),
    ),
  };
}

/** Whether `earlier` is today's starter in any language, apart from comments and added imports. */
function isCurrentStarter(
  earlier: string,
  today: string,
  { currentHashes = [] }: StarterHashes,
): boolean {
  const versions = [earlier, addNewImports(earlier, today)];
  return versions.some(
    (text) => sameCode(text, today) || currentHashes.includes(fingerprint(text)),
  );
}

const importBlock = /^(?:import [^;]*;\n)+\n?/m;
const nameOrPath = /[^\s{},;]+/g;

/** Gives `earlier` today's imports, unless they lack one of its own names or paths. */
function addNewImports(earlier: string, today: string): string {
  const oldImports = importBlock.exec(earlier)?.[0] ?? "";
  const newImports = importBlock.exec(today)?.[0] ?? "";
  const oldNames: readonly string[] = oldImports.match(nameOrPath) ?? [];
  const newNames = new Set(newImports.match(nameOrPath));
  if (!oldNames.every((name) => newNames.has(name))) return earlier;
  return earlier.replace(oldImports, () => newImports);
}

export function filterFiles(
  files: SourceFiles,
  keeps: (path: string, text: string) => boolean,
): SourceFiles {
  return Object.fromEntries(Object.entries(files).filter(([path, text]) => keeps(path, text)));
}
