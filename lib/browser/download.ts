/** A download that has received nothing for this long has stalled. */
const silenceMs = 30_000;

/**
 * The page makes this request, not a sandbox or a worker. It needs the session's cookie on a private site.
 * It rejects if the download stalls, so that it can be tried again. A slow one goes on.
 */
export async function fetchText(url: string, signal?: AbortSignal): Promise<string> {
  const stall = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  function noteProgress(): void {
    clearTimeout(timer);
    timer = setTimeout(() => stall.abort(new Error(`${url} has stalled.`)), silenceMs);
  }
  const watcher = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, next) {
      noteProgress();
      next.enqueue(chunk);
    },
  });

  try {
    noteProgress();
    const response = await fetch(url, {
      signal: signal ? AbortSignal.any([signal, stall.signal]) : stall.signal,
      credentials: "same-origin",
    });
    if (!response.ok) throw new Error(`${url} answered ${response.status}.`);
    return await new Response(response.body?.pipeThrough(watcher)).text();
  } finally {
    clearTimeout(timer);
  }
}

/** Returns a function that loads each URL once. After a failure, the next call tries again. */
export function loadEachOnce<T>(load: (url: string) => Promise<T>): (url: string) => Promise<T> {
  const loads = new Map<string, Promise<T>>();
  return (url) => {
    let found = loads.get(url);
    if (!found) {
      found = load(url);
      loads.set(url, found);
      found.catch(() => loads.delete(url));
    }
    return found;
  };
}

/** Keeps a file while the page is open, whatever the browser's cache does. Its URL must have a version. */
export const fetchOnce = loadEachOnce(fetchText);

/**
 * Returns the source of a worker whose script imports TypeScript. The build leaves that library out
 * of such scripts, so that the editor and the sandbox share one download of it.
 */
export async function fetchWithTypeScript(typescript: string, script: string): Promise<string> {
  return (await Promise.all([fetchOnce(typescript), fetchOnce(script)])).join("\n");
}
