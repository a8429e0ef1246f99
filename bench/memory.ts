/**
 * The web process's memory after it has served every page of the sitemap, and what those pages
 * cost: `memory [step=1] [path/to/checkout]`. With a step, it reads only every so many pages.
 * `load` measures the memory under a class's load. It needs Linux and built checkouts.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { OwnServer } from "@/tests/e2e/helpers/own-server";
import { sideBySide } from "./hosting/side-by-side";
import { readEveryPage } from "./load/every-page";
import { closeConnections } from "./load/http";
import { usage } from "./load/usage";
import { quantile } from "./table";

const step = Number(process.argv[2]) || 1;

await sideBySide(async (compare) => {
  const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile-bench-"));
  const server = await OwnServer.start(dataDir, undefined, { WEB_PROCESSES: "1" });
  try {
    await fetch(`${server.url}/api/readyz`);
    compare({ what: "memory at the start", value: usage(server.pid).megabytes, unit: "MB" });

    for (const round of ["first", "second"]) {
      const before = usage(server.pid).processorMs;
      const times = await readEveryPage(server.url, step);
      const ms = (usage(server.pid).processorMs - before) / times.length;
      compare({ what: `a page's ${round} request: processor time`, value: ms, unit: "ms" });
      for (const q of [0.5, 0.95]) {
        const what = `a page's ${round} request: wait, p${q * 100}`;
        compare({ what, value: quantile(times, q), unit: "ms" });
      }
    }

    const { megabytes, peakMegabytes } = usage(server.pid);
    compare({ what: "memory after the pages", value: megabytes, unit: "MB", goal: "≤ 400 MB" });
    compare({ what: "memory at its peak", value: peakMegabytes, unit: "MB" });
  } finally {
    closeConnections();
    await server.stop();
    rmSync(dataDir, { recursive: true, force: true });
  }
});
