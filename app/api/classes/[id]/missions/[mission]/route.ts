import * as z from "zod";
import { getStanding, runSchema, startMission } from "@/lib/classes/work/missions";
import { recordingLimits } from "@/lib/contract/assigned-mission";
import { requireMission, saveAttempt } from "@/lib/site/assigned-missions";
import { classScope } from "@/lib/site/classes";
import { mutation, query } from "@/lib/site/json-route";
import { wakeQueue } from "@/lib/site/startup";

/** The server's clock, the student's deadline, and the state of their attempts. */
export const GET = query(async ({ viewer, param }) =>
  getStanding(await classScope(viewer, param("id")), param("mission")),
);

/** The student's seed and attempts. `key` asks for an earlier attempt's recording too. */
export const POST = mutation(
  z.object({ key: z.string().optional() }).catch({}),
  async ({ viewer, body, param }) => {
    const scope = await classScope(viewer, param("id"));
    return startMission(scope, await requireMission(param("mission")), Date.now(), body.key);
  },
);

/** Saves an attempt, and responds as GET does. */
export const PUT = mutation(
  runSchema,
  async ({ viewer, body, param }) => {
    const scope = await classScope(viewer, param("id"));
    await saveAttempt(scope, await requireMission(param("mission")), body);
    if (body.isFinished) await wakeQueue();
    return getStanding(scope, param("mission"));
  },
  // Room for JSON's escapes.
  3 * recordingLimits.bytes,
);
