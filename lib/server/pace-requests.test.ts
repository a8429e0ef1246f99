import { AsyncLocalStorage } from "node:async_hooks";
import { EventEmitter } from "node:events";
import { setImmediate as nextIteration } from "node:timers/promises";
import { expect, test } from "vitest";
import { connectionsPerRead, paceRequests, requestsPerIteration } from "./pace-requests";

/** A server at which `count` reads have just arrived. */
function serverWith(count: number) {
  const server = new EventEmitter();
  const pacer = paceRequests(server);
  const started: (number | string)[] = [];
  for (let n = 0; n < count; n++) pacer.read(() => started.push(n));
  return { server, pacer, started };
}

test("requests start in order of arrival, a few in each iteration", async () => {
  const { started } = serverWith(2 * requestsPerIteration + 1);
  await nextIteration();
  expect(started).toHaveLength(requestsPerIteration);
  await nextIteration();
  await nextIteration();
  expect(started).toEqual(Array.from({ length: 2 * requestsPerIteration + 1 }, (_, n) => n));
});

test("while connections keep coming, only a few reads start", async () => {
  const { server, started } = serverWith(100);
  for (let accepted = 0; accepted < 3 * connectionsPerRead; accepted++) {
    server.emit("connection");
    await nextIteration();
  }
  expect(started).toHaveLength(3);
  await nextIteration();
  expect(started).toHaveLength(3 + requestsPerIteration);
});

test("a write does not wait for earlier reads, and many writes do not hold up the reads", async () => {
  const { pacer, started } = serverWith(100);
  for (let n = 0; n < 100; n++) pacer.write(() => started.push("write"));
  await nextIteration();
  expect(started.filter((each) => each === "write")).toHaveLength(requestsPerIteration);
  expect(started).toHaveLength(2 * requestsPerIteration);
});

test("a wait for the queued reads ends after they have started, and before the later ones", async () => {
  const { pacer, started } = serverWith(requestsPerIteration + 2);
  const waiting = pacer.waitForQueuedReads();
  pacer.read(() => started.push("later"));
  await waiting;
  expect(started).toHaveLength(requestsPerIteration + 2);
});

test("a request does not inherit the context of one that waits", async () => {
  const { pacer } = serverWith(0);
  const viewer = new AsyncLocalStorage<string>();
  void viewer.run("ada", pacer.waitForQueuedReads);
  const seen = await new Promise((resolve) => pacer.read(() => resolve(viewer.getStore())));
  expect(seen).toBeUndefined();
});
