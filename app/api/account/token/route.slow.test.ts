import { expect, it, vi } from "vitest";
import { person } from "@/lib/progress/testing";
import { refuseGuest } from "@/lib/site/sign-in-gate";
import { onSqlite } from "@/tests/helpers/databases";
import { callRoute } from "@/tests/helpers/routes";
import { POST } from "./route";

const databases = onSqlite();
// Settings are read once, so set them before the first call.
vi.stubEnv("REQUIRE_SIGN_IN", "1");

it("gives a token that opens only what the command line needs, also on a private site", async () => {
  const db = await databases.fresh();
  expect((await callRoute(db, POST, { body: {} })).status).toBe(401);
  const { body } = await callRoute(db, POST, { viewer: await person(db), body: {} });

  const headers = { authorization: `Bearer ${String(body["token"])}` };
  const passes = async (path: string) =>
    !(await refuseGuest(new Request(`http://localhost${path}`, { headers })));
  for (const path of [
    "/api/labs",
    "/api/labs/workqueue",
    "/api/drafts/workqueue",
    "/api/drafts/workqueue/kept",
    "/api/progress",
    "/api/submissions?lab=workqueue",
    "/api/next-steps/workqueue",
    "/reconcile-student.json",
    "/_reconcile/cluster/0123abcd/kit.json",
    "/_reconcile/cluster/0123abcd/starters/raft-log.json",
    "/en/missions/deploy/hints.json",
  ])
    expect(await passes(path), path).toBe(true);
  for (const path of [
    "/en/labs/workqueue/solution",
    "/en/labs/workqueue/solution.json",
    "/en/missions/deploy/sources.json",
    "/api/classes/labs/workqueue",
  ])
    expect(await passes(path), path).toBe(false);
});
