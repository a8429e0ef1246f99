import type { EventEmitter } from "node:events";
import { inspect } from "node:util";

/**
 * Keeps a promise that a student's part forgot about from ending the cluster. A part that crashes
 * is restarted every few seconds, so each error is printed only once.
 */
export function printRejections(source: EventEmitter, print: (text: string) => void): void {
  const printed = new Set<string>();
  source.on("unhandledRejection", (reason) => {
    const text = inspect(reason);
    if (!printed.has(text)) print(text);
    printed.add(text);
  });
  // Without a listener, Node warns about each promise that is awaited after it has failed.
  source.on("rejectionHandled", () => {});
}
