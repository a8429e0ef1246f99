import type { Position } from "../../contract/report";

/**
 * The positions (line and column, from 1) at which async functions' own code begins or ends, in any
 * order.
 */
export type AsyncBounds = readonly (readonly [line: number, column: number])[];

export interface Source {
  readonly file: string;
  /** Set for code that stack traces name by its URL. */
  readonly asyncBounds?: AsyncBounds;
}

/** The student's files, by their names in stack traces. */
export type Sources = ReadonlyMap<string, Source>;

/**
 * Matches the end of a stack frame, such as `at get (student/queue.ts:12:3)` or
 * `get@student/queue.ts:12:3`. The function name is optional.
 */
const framePosition = /(?:^|[\s(@])([^\s(@]{1,300}):(\d{1,6}):(\d{1,6})\)?$/;

/** Returns the stack frames that are in the student's files, innermost first. Never throws. */
export function studentFrames(thrown: unknown, sources: Sources): Position[] {
  const frames: Position[] = [];
  // WebKit lists a running async function twice: its current position, then its start.
  let followsAsyncFrame = false;
  for (const text of stackOf(thrown).split("\n", 60)) {
    // Only V8 lists the callers of a suspended function.
    if (text.includes("at async ")) continue;
    if (followsAsyncFrame) {
      followsAsyncFrame = false;
      continue;
    }
    const [, name = "", line, column] = framePosition.exec(text.trim()) ?? [];
    const source = sources.get(name);
    if (!source) continue;
    const at = { line: Number(line), column: Number(column) };
    frames.push({ file: source.file, ...at });
    followsAsyncFrame =
      source.asyncBounds !== undefined && isInAsyncFunction(source.asyncBounds, at);
  }
  return frames.slice(0, 10);
}

/** Whether an error was created in the student's files, and not in code that they called. */
export function startsInStudentCode(thrown: unknown, sources: Sources): boolean {
  const frames = stackOf(thrown).split("\n", 60);
  const innermost = frames.map((text) => framePosition.exec(text.trim())).find(Boolean);
  return sources.has(innermost?.[1] ?? "");
}

function isInAsyncFunction(
  bounds: AsyncBounds,
  at: { readonly line: number; readonly column: number },
): boolean {
  const boundsBefore = bounds.filter(
    ([line, column]) => line < at.line || (line === at.line && column <= at.column),
  );
  // Each bound enters or leaves async code, so an odd count means that the position is inside.
  return boundsBefore.length % 2 === 1;
}

/** The stack trace of an error, or "" for any other value. Never throws. */
export function stackOf(thrown: unknown): string {
  try {
    const stack = thrown instanceof Error ? (thrown.stack as unknown) : "";
    return typeof stack === "string" ? stack.slice(0, 20_000) : "";
  } catch {
    return "";
  }
}
