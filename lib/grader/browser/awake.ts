/**
 * Calls back after this page has been awake for `ms`. Time in which the laptop slept or the browser
 * suspended the tab hardly counts, so it cannot cause a timeout.
 * @returns a function that cancels the timer
 */
export function afterAwake(ms: number, callback: () => void): () => void {
  const step = Math.min(ms, 1_000);
  let left = ms;
  const timer = setInterval(() => {
    left -= step;
    if (left > 0) return;
    clearInterval(timer);
    callback();
  }, step);
  return () => clearInterval(timer);
}
