import { EventEmitter } from "node:events";
import { setImmediate as nextIteration } from "node:timers/promises";
import { expect, test } from "vitest";
import { paceRequests, requestsPerIteration } from "./pace-requests";

/** A server at which `count` requests have just arrived. */
function serverWith(count: number): { server: EventEmitter; started: number[] } {
  const server = new EventEmitter();
  const pace = paceRequests(server);
  const started: number[] = [];
  for (let n = 0; n < count; n++) pace(() => started.push(n));
  return { server, started };
}

test("requests start in order of arrival, a few in each iteration", async () => {
  const { started } = serverWith(2 * requestsPerIteration + 1);
  await nextIteration();
  expect(started).toHaveLength(requestsPerIteration);
  await nextIteration();
  await nextIteration();
  expect(started).toEqual(Array.from({ length: 2 * requestsPerIteration + 1 }, (_, n) => n));
});

test("while connections keep coming, one request starts for each of them", async () => {
  const { server, started } = serverWith(100);
  for (const accepted of [1, 2, 3]) {
    server.emit("connection");
    await nextIteration();
    expect(started).toHaveLength(accepted);
  }
  await nextIteration();
  expect(started).toHaveLength(3 + requestsPerIteration);
});
