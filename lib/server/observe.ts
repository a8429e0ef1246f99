import type { Server } from "node:http";
import { requestId } from "./request-id";

export type CountRequest = (labels: { kind: string; status: string }, seconds: number) => void;

/** A few fixed kinds: a label per path would let visitors create any number of series. */
const kinds = [
  ["save", /^\/api\/drafts\//],
  ["events", /^\/api\/submissions\/[^/]+\/events$/],
  ["submission", /^\/api\/submissions/],
  ["api", /^\/(api\/|metrics$)/],
  ["file", /^\/_/],
] as const;

/** Times every request, for the metrics or the debug log. Does nothing if both are off. */
export function observeRequests(
  server: Server,
  { log, count }: { log: boolean; count: CountRequest | undefined },
): void {
  if (!log && !count) return;
  server.prependListener("request", ({ method, url = "", headers }, response) => {
    const begun = performance.now();
    const id = log ? (headers["x-request-id"] = requestId(headers["x-request-id"])) : undefined;
    if (id) response.setHeader("x-request-id", id);
    response.once("finish", () => {
      const ms = performance.now() - begun;
      const [path = ""] = url.split("?", 1);
      const status = response.statusCode;
      const kind = kinds.find(([, pattern]) => pattern.test(path))?.[0] ?? "page";
      count?.({ kind, status: `${Math.floor(status / 100)}xx` }, ms / 1000);
      if (log)
        console.debug("request", { requestId: id, method, path, status, ms: Math.round(ms) });
    });
  });
}
