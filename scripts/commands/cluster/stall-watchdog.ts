import { Worker } from "node:worker_threads";

/** After this many ms without a heartbeat, the main thread counts as blocked. */
const stallTime = 3_000;

const workerSource = `
  const { spawnSync } = require("node:child_process");
  const { parentPort } = require("node:worker_threads");
  let hasSignals = false;
  function setSignals(isOn) {
    if (isOn === hasSignals) return;
    hasSignals = isOn;
    spawnSync(isOn ? "stty isig < /dev/tty" : "stty -isig < /dev/tty", { shell: true });
  }
  const timer = setTimeout(() => setSignals(true), ${stallTime});
  parentPort.on("message", () => {
    setSignals(false);
    timer.refresh();
  });
`;

/**
 * In raw mode, Ctrl+C is an ordinary key, which an endless loop keeps Node from reading. While the
 * main thread is blocked, another thread makes the terminal send signals again.
 */
export function startStallWatchdog(): void {
  if (!process.stdin.isRaw || process.platform === "win32") return;
  const worker = new Worker(workerSource, { eval: true, execArgv: [] });
  worker.unref();
  const heartbeat = setInterval(() => {
    if (process.stdin.isRaw) return worker.postMessage("alive");
    clearInterval(heartbeat);
    void worker.terminate();
  }, stallTime / 10);
  heartbeat.unref();
}
