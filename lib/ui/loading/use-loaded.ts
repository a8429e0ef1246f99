import { useEffect, useState } from "react";

/** Both fields are undefined until the load has ended. */
export interface Loaded<T> {
  readonly value?: T;
  readonly failure?: { readonly error: unknown; readonly retry: () => void };
}

/**
 * Loads a script or data for a component. A failed load is repeated when the browser is online
 * again, or when `failure.retry` is called.
 * @param load is called again whenever it changes, so define it in the module or with `useCallback`
 * @param isWanted false puts the load off
 */
export function useLoaded<T>(
  load: (signal: AbortSignal) => Promise<T>,
  isWanted = true,
): Loaded<T> {
  const [result, setResult] = useState<Loaded<T> & { readonly load: unknown }>();
  useEffect(() => {
    if (!isWanted) return;
    const abort = new AbortController();
    const { signal } = abort;
    function start(): void {
      load(signal).then(
        (value) => signal.aborted || setResult({ load, value }),
        (error: unknown) => {
          if (signal.aborted) return;
          setResult({ load, failure: { error, retry } });
          addEventListener("online", retry, { signal });
        },
      );
    }
    function retry(): void {
      removeEventListener("online", retry);
      setResult(undefined);
      start();
    }
    start();
    return () => abort.abort();
  }, [load, isWanted]);
  return result?.load === load ? result : {};
}
