/**
 * The site without its pages: database, graders and upkeep. With ROLE=grader it serves only the
 * health checks; otherwise it supervises several web processes. lib/server/serve.ts loads it.
 */
import { liveness, readiness } from "@/lib/site/health";
import { startOrExit, startServer, stopServer } from "@/lib/site/startup";
import { environment } from "@/lib/config";
import { processCounts } from "@/lib/config/machine";
import { listen, listenWhenFree, siteServer } from "@/lib/server/http";
import { announceReady, isSuccessor } from "@/lib/server/process";
import { stopOnSignals } from "@/lib/server/stop";
import { startWorkers, type Workers } from "@/lib/server/workers";

const env = environment();
const checks = new Map([
  ["/api/healthz", liveness],
  ["/api/readyz", readiness],
]);
const health = siteServer(
  async ({ url = "" }, response) => {
    const answer =
      (await checks.get(url)?.()) ??
      new Response("This is a grader. It serves no pages.\n", { status: 404 });
    response.writeHead(answer.status, Object.fromEntries(answer.headers)).end(await answer.text());
  },
  { trustProxy: false },
);

let workers: Workers | undefined;
stopOnSignals(health, (requests) => stopServer(Promise.all([requests, workers?.stop()])));
await startOrExit();
if (env.ROLE === "grader") {
  announceReady();
  await (isSuccessor() ? listenWhenFree : listen)(health, env.PORT, env.HOST);
} else {
  const server = await startServer();
  await server.publishGraderHealth();
  workers = startWorkers(processCounts(env).web);
  await workers.ready;
  announceReady();
}
