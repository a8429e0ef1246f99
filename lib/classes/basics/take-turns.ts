import { setImmediate } from "node:timers/promises";

const turnMs = 10;
let turnStart = 0;

/**
 * Call it often in a long computation, so that other requests are answered meanwhile. It waits only
 * once in a while, because a busy server would otherwise hold the computation up at every call.
 */
export async function takeTurns(): Promise<void> {
  if (performance.now() - turnStart < turnMs) return;
  await setImmediate();
  turnStart = performance.now();
}
