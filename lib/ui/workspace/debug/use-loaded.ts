"use client";
import { useEffect, useState } from "react";

/**
 * The result of an asynchronous function: undefined while it loads, "failed" if it rejects.
 * @param load is called again whenever it changes, so wrap it in `useCallback`
 */
export function useLoaded<T>(load: (signal: AbortSignal) => Promise<T>): T | "failed" | undefined {
  const [loaded, setLoaded] = useState<{ readonly by: unknown; readonly value: T | "failed" }>();
  useEffect(() => {
    const abort = new AbortController();
    const settle = (value: T | "failed") => abort.signal.aborted || setLoaded({ by: load, value });
    load(abort.signal).then(settle, () => settle("failed"));
    return () => abort.abort();
  }, [load]);
  return loaded?.by === load ? loaded.value : undefined;
}
