import cluster, { type Worker } from "node:cluster";

const restartMs = 1_000;

export interface Workers {
  /** Rejects if a worker exits before all are ready. */
  readonly ready: Promise<unknown>;
  /** Resolves when all have finished their requests and exited. */
  stop(): Promise<void>;
}

/**
 * Runs this program in `count` processes that share its port, and replaces any that dies. They exit
 * when this process does.
 */
export function startWorkers(count: number): Workers {
  const exits = new Map<Worker, Promise<void>>();
  let stopping = false;
  const start = () =>
    new Promise<void>((resolve, reject) => {
      if (stopping) return resolve();
      const worker = cluster.fork({ RECONCILE_WORKER: "1" });
      worker.once("message", () => resolve());
      worker.on("error", (error) => console.warn("Lost contact with a web process:", error));
      const exit = new Promise<void>((exited) =>
        worker.once("exit", (code, signal) => {
          exits.delete(worker);
          exited();
          if (stopping) return resolve();
          reject(new Error("A web process exited while starting (see above)."));
          console.error(
            `Web process ${worker.process.pid} exited (${signal ?? code}). Starting another.`,
          );
          setTimeout(() => void start().catch(() => undefined), restartMs);
        }),
      );
      exits.set(worker, exit);
    });
  return {
    ready: Promise.all(Array.from({ length: count }, start)),
    async stop() {
      stopping = true;
      // Not a signal, which on Windows would kill them in the middle of their requests.
      for (const worker of exits.keys()) worker.send("stop", () => undefined);
      await Promise.all(exits.values());
    },
  };
}
