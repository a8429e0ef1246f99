/** A failure's `thrown` is the exception, followed by a line for each of its causes. */
import type { Failure, Position } from "./report";

const start = "\nCaused by";

/** lib/i18n/lab-message.ts translates this line. */
export function causeLine(text: string, at: Position | undefined): string {
  return `${start}${at ? ` (${at.file}:${at.line})` : ""}: ${text}`;
}

/**
 * The exception that a test failed with, for comparing failures. The causes have line numbers, and
 * an assertion comes with an exception only if the engine recorded its stack.
 */
export function thrownWithoutCauses({ code, thrown }: Failure): string | undefined {
  return code === "assertion" ? undefined : thrown?.split(start, 1)[0];
}
