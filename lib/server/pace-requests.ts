import type { EventEmitter } from "node:events";

/** How many requests start in one iteration of the event loop, when no connection is waiting. */
export const requestsPerIteration = 8;

/**
 * Returns a function that starts requests in order of arrival, a few in each iteration of the event
 * loop.
 *
 * In one iteration, Node reads a request from every open connection, but accepts only one new
 * connection. If all those requests started at once, an iteration on a busy server would take long,
 * and new connections would wait for many seconds while the open ones are served. So after a
 * connection was accepted, only one request starts before Node can accept the next connection.
 */
export function paceRequests(server: EventEmitter): (start: () => void) => void {
  const waiting: (() => void)[] = [];
  let accepted = false;
  server.on("connection", () => (accepted = true));

  function startSome(): void {
    const starting = waiting.splice(0, accepted ? 1 : requestsPerIteration);
    accepted = false;
    if (waiting.length > 0) setImmediate(startSome);
    for (const start of starting) start();
  }

  return (start) => {
    if (waiting.push(start) === 1) setImmediate(startSome);
  };
}
