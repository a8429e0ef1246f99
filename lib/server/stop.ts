import type { Server } from "node:http";

/** How long requests that are under way may take once the server was asked to end. */
const requestsMs = 5_000;

/**
 * SIGTERM, SIGINT and the parent's message "stop" (Windows has no signal to send) end this process in good order:
 * no new connections; requests that are under way finish; then the site itself
 * closes. `closeSite` hears at once that the end has begun, and gets a promise of the last answer. An end that was asked for
 * is a success.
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
      await closeSite(closed(server));
    } catch (error) {
      console.error("stopping:", error);
      process.exit(1);
    }
    process.exit(0);
  };
  // Windows reports Ctrl+Break as SIGBREAK, and a closed console window as SIGHUP.
  const ofWindows = process.platform === "win32" ? ["SIGBREAK", "SIGHUP"] : [];
  for (const signal of ["SIGTERM", "SIGINT", ...ofWindows]) process.on(signal, () => void stop());
  process.on("message", (message) => message === "stop" && void stop());
  // Whoever read our output may have ended before us.
  for (const stream of [process.stdout, process.stderr]) stream.on("error", () => undefined);
}

function closed(server: Server): Promise<void> {
  return new Promise((resolve) => {
    // A connection that was busy when the server closed would be kept open for a next request.
    const idle = setInterval(() => server.closeIdleConnections(), 50);
    const impatient = setTimeout(() => server.closeAllConnections(), requestsMs);
    server.close(() => {
      clearInterval(idle);
      clearTimeout(impatient);
      resolve();
    });
  });
}
