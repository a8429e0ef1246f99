/**
 * Does a fixed piece of work for each message, about 25 ms on a current computer. The function's
 * source text becomes a worker, so it must not refer to anything outside.
 */
function work(): void {
  onmessage = () => {
    const seen = new Map<number, { readonly random: number }>();
    let random = 1;
    for (let i = 0; i < 400_000; i++) {
      random = (random * 48_271) % 2_147_483_647;
      seen.set(random & 4_095, { random });
    }
    postMessage(seen.size);
  };
}

/**
 * Starts a clock that measures processor time: a second worker repeats a fixed piece of work. A
 * slow or busy computer, sleep and background tabs delay both workers equally.
 * @returns a function that stops the clock
 */
export function startPace(tick: () => void): () => void {
  const url = URL.createObjectURL(new Blob([`(${String(work)})()`], { type: "text/javascript" }));
  const worker = new Worker(url);
  worker.onmessage = () => {
    tick();
    worker.postMessage(null);
  };
  worker.postMessage(null);
  return () => {
    worker.terminate();
    URL.revokeObjectURL(url);
  };
}
