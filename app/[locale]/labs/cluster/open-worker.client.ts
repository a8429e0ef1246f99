import { fetchText, Sandbox } from "@/lib/grader/browser/client";

/** A worker in a sandbox frame of its own, which lives until it is closed. */
export function openWorker(url: string, script: string, setup?: string) {
  const closing = new AbortController();
  const { signal } = closing;
  const sandbox = new Sandbox(async () => {
    const [source, data] = await Promise.all([
      fetchText(script, signal),
      setup && fetchText(setup, signal),
    ]);
    return { url, source, setup: data, fresh: false, patienceMs: 60_000 };
  });
  return {
    /** @param budget a multiple of the usual processor budget */
    async call<T>(data: unknown, budget = 1): Promise<T | "late" | "broken"> {
      const outcome = await sandbox
        .call(data, { pieces: 600 * budget, longestMs: 600_000, signal })
        .catch(() => undefined);
      return outcome?.type === "result"
        ? (outcome.result as T)
        : outcome?.type === "late"
          ? "late"
          : "broken";
    },
    close() {
      closing.abort();
      sandbox.close();
    },
  };
}
