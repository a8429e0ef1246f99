const intervalSeconds = 30;

/**
 * Waits for a step that may take minutes, and prints a line twice a minute while it runs.
 * @template T
 * @param {string} activity such as "installing"
 * @param {Promise<T>} work
 * @returns {Promise<T>}
 */
export async function withHeartbeat(activity, work) {
  let seconds = 0;
  const timer = setInterval(() => {
    seconds += intervalSeconds;
    console.error(`  … still ${activity} (${seconds} s)`);
  }, intervalSeconds * 1000);
  try {
    return await work;
  } finally {
    clearInterval(timer);
  }
}
