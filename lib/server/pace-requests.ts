import { AsyncResource } from "node:async_hooks";
import type { EventEmitter } from "node:events";

/** How many requests of each kind start in one iteration of the event loop. */
export const requestsPerIteration = 8;
/** While connections keep coming, one read starts for this many of them. */
export const connectionsPerRead = 8;

export interface Pacer {
  read(start: () => void): void;
  /** Writes have their own queue, so that a save does not wait for a class that opens a page. */
  write(start: () => void): void;
  /** Resolves when the reads that are waiting now have started. No other read starts in that iteration. */
  readonly waitForQueuedReads: () => Promise<void>;
}

interface Read {
  readonly start: () => void;
  readonly runsAlone?: boolean;
}

/**
 * Starts requests in order of arrival, a few in each iteration of the event loop.
 *
 * In one iteration, Node reads a request from every open connection, but accepts only one new
 * connection. If all those requests started at once, an iteration on a busy server would take long,
 * and new connections would wait for many seconds while the open ones are served. A new connection
 * may bring a save, so most reads wait until Node has accepted all connections.
 */
export function paceRequests(server: EventEmitter): Pacer {
  const reads: Read[] = [];
  const writes: (() => void)[] = [];
  let isScheduled = false;
  let hasAccepted = false;
  let connections = 0;
  server.on("connection", () => {
    hasAccepted = true;
    connections++;
  });

  function takeReads(): Read[] {
    if (hasAccepted) return reads.splice(0, connections % connectionsPerRead === 0 ? 1 : 0);
    const first = reads.slice(0, requestsPerIteration);
    const alone = first.findIndex(({ runsAlone }) => runsAlone);
    return reads.splice(0, alone < 0 ? first.length : Math.max(alone, 1));
  }

  // Bound, or else the requests would inherit the async context of one that waits for them.
  const startSome = AsyncResource.bind(() => {
    const starting = writes.splice(0, hasAccepted ? 1 : requestsPerIteration);
    starting.push(...takeReads().map(({ start }) => start));
    hasAccepted = isScheduled = false;
    if (reads.length + writes.length > 0) schedule();
    for (const start of starting) start();
  });

  function schedule(): void {
    if (!isScheduled) setImmediate(startSome);
    isScheduled = true;
  }

  function enqueue<Entry>(queue: Entry[], entry: Entry): void {
    queue.push(entry);
    schedule();
  }

  return {
    read: (start) => enqueue(reads, { start }),
    write: (start) => enqueue(writes, start),
    waitForQueuedReads: () => new Promise((start) => enqueue(reads, { start, runsAlone: true })),
  };
}
