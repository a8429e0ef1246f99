import type { Trace } from "@/lib/sim";

/** Whether a run took no virtual time and sent no message. A timeline has nothing to show then. */
export function isSynchronous({ events }: Trace): boolean {
  return events.every(({ kind, time }) => time === 0 && kind !== "send");
}
