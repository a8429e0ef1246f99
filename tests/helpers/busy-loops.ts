import { spawn } from "node:child_process";

/** Keeps the processor busy with so many endless loops, each a process. Returns the way to end them; they end by themselves if this process dies. */
export function startBusyLoops(count: number): () => void {
  const loop = `while (process.ppid === ${process.pid}) for (let i = 0; i < 1e8; i++);`;
  const running = Array.from({ length: count }, () =>
    // Linux shares the processor out by session, and the browser has its own: in ours, all loops would count as one.
    spawn(process.execPath, ["-e", loop], { stdio: "ignore", detached: true }),
  );
  return () => running.forEach((one) => one.kill("SIGKILL"));
}
