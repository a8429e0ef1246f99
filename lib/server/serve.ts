/**
 * Serves the built site. It replaces Next's standalone server, which exits right after the last
 * request, before pending writes are done. scripts/serve.mjs prepares the environment and loads
 * this file.
 */
import path from "node:path";
import { pathToFileURL } from "node:url";
import { setFlagsFromString } from "node:v8";
import { processState } from "@/lib/config/process-state";
import { type Environment, readEnvironment } from "@/lib/config/environment";
import { processCounts } from "@/lib/config/machine";
import { withCompressedCopies } from "./course-files";
import { listen, listenWhenFree, siteServer, type RequestHandler } from "./http";
import { withPageCache } from "./page-cache/page-cache";
import { builtInFiles, loadNext } from "./load-next";
import { structuredConsole } from "./log";
import { observeRequests } from "./observe";
import { announceReady, cannotStart, isSuccessor, isWorker } from "./process";
import { renderer } from "./render";
import { stopOnSignals } from "./stop";
import { handleFetchRoute, NodeRequest } from "./fetch-adapter";

// On a machine with plenty of memory, V8 lets garbage grow to three times the live heap.
setFlagsFromString("--heap-growing-percent=30");
// The only WebAssembly here is Prisma's, whose results are cached. Optimizing it would take 60 MB.
setFlagsFromString("--no-wasm-dynamic-tiering --no-wasm-tier-up");

try {
  const env = readEnvironment(process.env);
  Object.assign(console, structuredConsole(env.LOG_LEVEL));
  if (isWorker() || processCounts(env).web === 1) await servePages(env);
  else await import(pathToFileURL(path.join(import.meta.dirname, "supervisor.mjs")).href);
} catch (error) {
  cannotStart(error);
}

async function servePages(env: Environment): Promise<void> {
  const { PORT: port, HOST: hostname, TRUST_PROXY, NEXTAUTH_URL } = env;
  const server = siteServer(
    async (request, response) => {
      const next = await handler;
      const pathname = request.url?.split("?", 1)[0] ?? "/";
      const direct = processState.findDirectRoute?.(request.method ?? "GET", pathname);
      await (direct ? handleFetchRoute(direct, request, response) : next(request, response));
    },
    { trustProxy: TRUST_PROXY === "1" },
  );
  stopOnSignals(server, (requests) => processState.stopServer?.(requests) ?? requests);
  observeRequests(server, {
    log: env.LOG_LEVEL === "debug",
    count: env.METRICS_TOKEN
      ? (labels, seconds) => processState.countRequest?.(labels, seconds)
      : undefined,
  });
  // Requests queue up during startup, unless another process can serve them in the meantime.
  const listenFirst = !isSuccessor() && !isWorker();
  const handler = (listenFirst ? listen(server, port, hostname) : Promise.resolve()).then(
    async () => {
      const isPrivate = env.REQUIRE_SIGN_IN === "1";
      const pages = await loadNext({ hostname, port, httpServer: server, isPrivate });
      const cached = processState.preview ? pages : withPageCache(pages, NEXTAUTH_URL);
      const site = withCompressedCopies(cached, builtInFiles, isPrivate);
      return isPrivate ? signedInOnly(site) : site;
    },
  );
  await handler;
  if (listenFirst) return;
  await waitUntilStarted(await handler);
  if (!isSuccessor()) await listen(server, port, hostname);
  announceReady();
  if (isSuccessor()) await listenWhenFree(server, port, hostname);
}

/** Cached pages and static files never reach the request policy, so guests are refused here first. */
async function signedInOnly(site: RequestHandler): Promise<RequestHandler> {
  await waitUntilStarted(site);
  const { refuseGuest } = processState;
  if (!refuseGuest)
    throw new Error("REQUIRE_SIGN_IN is set, but the site did not install its check.");
  return async (request, response) => {
    const refusal = await refuseGuest(new NodeRequest(request, response));
    await (refusal
      ? handleFetchRoute(async () => refusal, request, response)
      : site(request, response));
  };
}

/** Resolves when the site responds, however long its migration takes. */
async function waitUntilStarted(answer: RequestHandler): Promise<void> {
  try {
    await renderer(answer)("/api/healthz", { host: "localhost" });
  } catch (error) {
    if ((error as Error).name !== "AbortError") throw error;
    await waitUntilStarted(answer);
  }
}
