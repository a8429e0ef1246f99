import type { LabManifest } from "../contract/lab";
import type { EventLine, Failure, Position, SourceFiles } from "../contract/report";
import { listGivenLines } from "./given-lines";

/** The texts that positions are checked against: the student's files and the lab's starter. */
export interface Sources {
  readonly lab: Pick<LabManifest, "files" | "starter">;
  readonly files: SourceFiles;
}

/** The given lines of each file, so that all failures of a run share one diff. */
const givenLinesBySources = new WeakMap<Sources, Map<string, ReadonlySet<number>>>();

/**
 * Returns the position if it is on a line that the student wrote. The column becomes that of the
 * line's first character, because engines agree on lines but not on columns.
 */
export function place(sources: Sources, at: Position | undefined): { at?: Position } {
  const { lab, files } = sources;
  if (!at || !Object.hasOwn(files, at.file)) return {};
  if (lab.files.some(({ path, readonly }) => path === at.file && readonly)) return {};

  const line = files[at.file]?.split(/\r\n|[\n\r\u2028\u2029]/)[at.line - 1];
  if (line === undefined || findGivenLines(sources, at.file).has(at.line)) return {};
  return { at: { file: at.file, line: at.line, column: line.search(/\S|$/) + 1 } };
}

function findGivenLines(sources: Sources, file: string): ReadonlySet<number> {
  const byFile = givenLinesBySources.get(sources) ?? new Map<string, ReadonlySet<number>>();
  givenLinesBySources.set(sources, byFile);

  const lines =
    byFile.get(file) ?? new Set(listGivenLines(sources.lab.starter, file, sources.files[file]!));
  byFile.set(file, lines);
  return lines;
}

/** Keeps the lines that the student wrote. */
export function placeEventLines(sources: Sources, lines: readonly EventLine[]): EventLine[] {
  return lines.flatMap((line) => {
    const { at } = place(sources, line.at);
    return at ? [{ at, events: line.events }] : [];
  });
}

/**
 * Keeps the positions of a failure that the student wrote. If given code threw, the failure points
 * to the student's line that called it, or else nowhere.
 */
export function placeFailure(sources: Sources, failure: Failure): Failure {
  const { at, frames = [], missingAwaits = [], ...rest } = failure;
  const ownFrames = frames.flatMap((frame) => place(sources, frame).at ?? []);
  const [first = place(sources, at).at] = ownFrames;
  const unawaited = missingAwaits.flatMap(({ at: line, mistake }) => {
    const found = place(sources, line).at;
    return found ? [{ at: found, mistake }] : [];
  });
  return {
    ...rest,
    ...(first && { at: first }),
    ...(ownFrames.length > 0 && { frames: ownFrames }),
    ...(unawaited.length > 0 && { missingAwaits: unawaited }),
  };
}
