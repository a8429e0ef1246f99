import { fetchText } from "@/lib/browser/download";
import type { SandboxUrls } from "@/lib/grader/browser/assets.server";
import { fetchCompiler, Sandbox } from "@/lib/grader/browser/client";
import type { FrameOptions } from "@/lib/grader/browser/frame-host";

/** A worker in a sandbox frame of its own, which lives until it is closed. */
export function openWorker(url: string, script: string, setup: string) {
  return open(url, async (signal) => {
    const [source, data] = await Promise.all([fetchText(script, signal), fetchText(setup, signal)]);
    return { source, setup: data };
  });
}

export function openCompiler(urls: SandboxUrls) {
  return open(urls.frame, async () => ({ source: await fetchCompiler(urls), setup: undefined }));
}

function open(
  url: string,
  load: (signal: AbortSignal) => Promise<Pick<FrameOptions, "source" | "setup">>,
) {
  const closing = new AbortController();
  const { signal } = closing;
  const sandbox = new Sandbox(async () => ({
    ...(await load(signal)),
    url,
    fresh: false,
    patienceMs: 60_000,
  }));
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
