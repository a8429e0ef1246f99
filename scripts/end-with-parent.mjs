/**
 * Preloaded into the children of scripts/launcher/children.mjs: when the parent process is gone, it sends SIGTERM to this process's
 * group. It polls from a worker thread, because a build may block the main thread.
 * The path must not change: a running site of an earlier release uses it to start the server of an update.
 */
import { isMainThread, Worker } from "node:worker_threads";
import "./launcher/closed-terminal.mjs";

const parent = Number(process.env.RECONCILE_PARENT);
// This process's own children must not inherit the variable.
delete process.env.RECONCILE_PARENT;

// On Windows the parent's id never changes, and Node itself ends a process together with its parent.
if (isMainThread && parent && process.platform !== "win32") {
  const watch = `setInterval(() => { if (process.ppid !== ${parent}) process.kill(0, "SIGTERM"); }, 250)`;
  new Worker(watch, {
    eval: true,
    execArgv: [],
    resourceLimits: { maxOldGenerationSizeMb: 8 },
  }).unref();
}
