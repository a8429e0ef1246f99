import { Worker } from "node:worker_threads";

export interface ProcessLimits {
  /** The processor time that the process may use from now on, in ms. */
  readonly processorMs: number;
  /** The limit on the process's resident memory, which includes what is outside V8's heap. */
  readonly memoryBytes?: number;
}

/**
 * Starts a watchdog thread, because the main thread may be stuck in a grade. It ends the process if
 * the parent is gone or a grade exceeds its limits.
 * @returns a function to call with the limits when a grade begins, and without when it ends
 */
export function startWatchdog(): (limits?: ProcessLimits) => void {
  const outOfTime = process.platform === "win32" ? "SIGKILL" : "SIGVTALRM";
  const watch = `
    const used = () => (process.cpuUsage().user + process.cpuUsage().system) / 1_000;
    let until = Infinity, memoryBytes, timer;
    function check() {
      if (process.ppid !== ${process.ppid}) process.kill(process.pid, "SIGKILL");
      if (used() > until) process.kill(process.pid, "${outOfTime}");
      if (memoryBytes && process.memoryUsage.rss() > memoryBytes) process.kill(process.pid, "SIGKILL");
      clearTimeout(timer);
      // Memory can grow by a gigabyte in a second.
      timer = setTimeout(check, memoryBytes ? 25 : 500);
    }
    require("node:worker_threads").parentPort.on("message", (limits) => {
      until = limits ? used() + limits.processorMs : Infinity;
      memoryBytes = limits?.memoryBytes;
      check();
    });
    check();`;
  const worker = new Worker(watch, { eval: true, resourceLimits: { maxOldGenerationSizeMb: 8 } });
  worker.unref();
  process.on("disconnect", () => process.exit(0));
  // These signals reach the whole process group. The parent decides when this process ends.
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => undefined);
  return (limits) => {
    worker.postMessage(limits);
  };
}
