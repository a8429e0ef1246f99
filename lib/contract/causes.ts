/** A failure's `thrown` is the exception, followed by a line for each of its causes. */
import type { Failure, Position } from "./report";

const causePrefix = "\nCaused by";

/** lib/i18n/lab-message.ts translates this line. */
export function causeLine(text: string, at: Position | undefined): string {
  return `${causePrefix}${at ? ` (${at.file}:${at.line})` : ""}: ${text}`;
}

/**
 * The exception that a test failed with, for comparing failures. The causes have line numbers, and
 * an assertion comes with an exception only if the engine recorded its stack.
 */
export function thrownWithoutCauses({ code, thrown }: Failure): string | undefined {
  return code === "assertion" ? undefined : thrown?.split(causePrefix, 1)[0];
}

/** A shorter text, such as a name, may be in a failure's message by chance. */
const shortestSentence = 40;

/** A failure's exception and causes, without those that its message already quotes, as it does for a refused built-in. */
export function thrownBesideMessage({ message, thrown }: Failure): string | undefined {
  const isQuoted = (line: string): boolean => {
    // This strips a cause's position and the error's name, as in " (queue.ts:3): TypeError: ".
    const text = line.replace(/^(?:(?: \(\S+\))?: )?\w+: /, "");
    return text.length >= shortestSentence && message?.en.includes(text) === true;
  };
  const [exception = "", ...causes] = thrown?.split(causePrefix) ?? [];
  const others = causes.filter((line) => !isQuoted(line));
  if (others.length === 0 && isQuoted(exception)) return undefined;
  return [exception, ...others].join(causePrefix) || undefined;
}
