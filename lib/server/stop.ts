import type { Server } from "node:http";

/** The grace period for in-flight requests at shutdown. */
const requestsMs = 5_000;

/**
 * Shuts down gracefully on a stop signal or the parent's "stop" message (Windows has no signals).
 * The server stops accepting connections, finishes in-flight requests and exits with 0. `closeSite`
 * is called at once, with a promise that resolves after the last response.
 */
export function stopOnSignals(
  server: Server,
  closeSite: (requests: Promise<void>) => Promise<void>,
): void {
  let stopping = false;
  const stop = async () => {
    if (stopping) return;
    stopping = true;
    try {
      await closeSite(closeServer(server));
    } catch (error) {
      console.error("stopping:", error);
      process.exit(1);
    }
    process.exit(0);
  };
  // Windows reports Ctrl+Break as SIGBREAK.
  const ofWindows = process.platform === "win32" ? ["SIGBREAK"] : [];
  for (const signal of ["SIGTERM", "SIGINT", ...ofWindows]) process.on(signal, () => void stop());
  process.on("SIGHUP", () => {
    if (!stopping) console.warn("Stopping, because the terminal was closed (SIGHUP).");
    void stop();
  });
  process.on("message", (message) => message === "stop" && void stop());
  // The reader of our output may have exited first.
  for (const stream of [process.stdout, process.stderr]) stream.on("error", () => undefined);
}

function closeServer(server: Server): Promise<void> {
  return new Promise((resolve) => {
    // A connection that was busy at close would otherwise be kept alive for another request.
    const idleSweep = setInterval(() => server.closeIdleConnections(), 50);
    const deadline = setTimeout(() => server.closeAllConnections(), requestsMs);
    server.close(() => {
      clearInterval(idleSweep);
      clearTimeout(deadline);
      resolve();
    });
  });
}
