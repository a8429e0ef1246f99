import type { LabManifest } from "../contract/lab";
import type { EventLine, Failure, Position, SourceFiles } from "../contract/report";

/**
 * The texts that positions are checked against: the student's files and the lab's read-only files.
 */
export interface Sources {
  readonly lab: Pick<LabManifest, "files" | "starter">;
  readonly files: SourceFiles;
}

/**
 * Returns the position if its line exists. The column becomes that of the line's first character,
 * because engines agree on lines but not on columns.
 */
export function place({ lab, files }: Sources, at: Position | undefined): { at?: Position } {
  if (!at) return {};
  const readonly = lab.files.some((file) => file.path === at.file && file.readonly);
  const texts = readonly ? lab.starter : files;
  const source = Object.hasOwn(texts, at.file) ? texts[at.file] : undefined;
  const line = source?.split(/\r\n|[\n\r\u2028\u2029]/)[at.line - 1];
  return line === undefined
    ? {}
    : { at: { file: at.file, line: at.line, column: line.search(/\S|$/) + 1 } };
}

/** Removes the lines that do not exist. */
export function placeEventLines(sources: Sources, lines: readonly EventLine[]): EventLine[] {
  return lines.flatMap((line) => {
    const { at } = place(sources, line.at);
    return at ? [{ at, events: line.events }] : [];
  });
}

/**
 * Removes positions that do not exist from a failure. If a read-only file threw, the failure points
 * to the student's line that called it, if there is one.
 */
export function placeFailure(sources: Sources, failure: Failure): Failure {
  const { at, frames, missingAwaits = [], ...rest } = failure;
  const validFrames = frames?.flatMap((frame) => place(sources, frame).at ?? []) ?? [];
  const readonlyPaths = new Set(
    sources.lab.files.filter(({ readonly }) => readonly).map(({ path }) => path),
  );
  const framesFromStudent = validFrames.slice(
    Math.max(
      0,
      validFrames.findIndex(({ file }) => !readonlyPaths.has(file)),
    ),
  );
  const [first = place(sources, at).at] = framesFromStudent;
  const unawaited = missingAwaits.flatMap(({ at: line, mistake }) => {
    const found = place(sources, line).at;
    return found ? [{ at: found, mistake }] : [];
  });
  return {
    ...rest,
    ...(first && { at: first }),
    ...(framesFromStudent.length > 0 && { frames: framesFromStudent }),
    ...(unawaited.length > 0 && { missingAwaits: unawaited }),
  };
}
