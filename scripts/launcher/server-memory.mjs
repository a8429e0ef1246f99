/** The settings that keep a server's memory small, and that only take effect when its process starts. */

/** V8 sizes its young generation by the machine. */
const youngGeneration = "--max-semi-space-size=8";

/**
 * By default, glibc gives each thread a pool of its own, and after one large allocation, each pool
 * keeps many megabytes that have been freed. Other systems ignore these variables.
 */
const mallocSettings = {
  MALLOC_ARENA_MAX: "2",
  MALLOC_MMAP_THRESHOLD_: String(2 ** 20),
  MALLOC_TRIM_THRESHOLD_: String(2 ** 21),
};

/**
 * Node's arguments and environment for a server. A variable that the host has set stays.
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} env
 */
export function withSmallMemory(args, env) {
  return { args: [youngGeneration, ...args], env: { ...mallocSettings, ...env } };
}

/**
 * Starts this process again with those settings if it lacks them, as it does in a container. It keeps
 * its id. Node cannot do that on Windows, and it would close a channel to the parent.
 */
export function restartWithSmallMemory() {
  const canRestart = process.platform !== "win32" && !process.send;
  if (!canRestart || process.execArgv.includes(youngGeneration)) return;

  const { args, env } = withSmallMemory(
    [...process.execArgv, ...process.argv.slice(1)],
    process.env,
  );
  process.execve(process.execPath, [process.execPath, ...args], env);
}
