import { describe } from "vitest";
import type { DatabaseTarget } from "@/lib/db/client";
import { pgBossDispatcher } from "@/lib/progress/dispatch";
import { startGradingQueue } from "@/lib/progress/queue";
import type { TestDatabases } from "./databases";

/** Runs tests on the embedded grading queue and, on PostgreSQL, also on pg-boss. */
export function onEachQueue(
  databases: TestDatabases,
  provider: DatabaseTarget["provider"],
  queueTests: (databases: TestDatabases, start: typeof startGradingQueue) => void,
): void {
  describe("embedded", () => queueTests(databases, startGradingQueue));
  if (provider === "postgresql") {
    describe("on pg-boss", () =>
      queueTests(databases, async (options) =>
        startGradingQueue({
          ...options,
          dispatcher: await pgBossDispatcher(
            options.db,
            databases.target().url,
            options.replays?.kinds,
          ),
        }),
      ));
  }
}
