/** How a wrong solution differs from the reference. Mutants and the bugs of "Break it" are written this way. */
import type { SourceFiles } from "./report";

/** The file in a lab's folder that lists its mutants. */
export const mutantsFile = "mutants.yaml";

/** Replaces the text `from`, which must occur exactly once in the file, with `to`. */
export interface SourceChange {
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

/** A change that does not fit its file. */
export class ChangeError extends Error {
  /** The change's position in its list, from 0. */
  readonly index: number;

  constructor(index: number, message: string) {
    super(message);
    this.index = index;
  }
}

/**
 * Applies the changes in their order.
 *
 * @param files the files that may be changed
 * @returns the full text of each changed file
 * @throws ChangeError
 */
export function applyChanges(files: SourceFiles, changes: readonly SourceChange[]): SourceFiles {
  const changed: Record<string, string> = {};

  for (const [index, { file, from, to }] of changes.entries()) {
    if (!Object.hasOwn(files, file)) {
      const names = Object.keys(files).join(", ");
      throw new ChangeError(index, `${file} is not among the files that may change: ${names}`);
    }

    const parts = (changed[file] ?? files[file] ?? "").split(from);
    if (parts.length !== 2) {
      throw new ChangeError(
        index,
        `the \`from\` of change ${index + 1} must occur once in solution/${file}, but occurs ${parts.length - 1} times`,
      );
    }

    changed[file] = parts.join(to);
  }

  return changed;
}
