/** A mission in an exam. The requests and responses are those of an assigned mission. */
import * as z from "zod";
import { getTaskStanding, startTask, type TaskKey } from "@/lib/classes/work/mission-tasks";
import { runSchema } from "@/lib/classes/work/missions";
import { recordingLimits } from "@/lib/contract/assigned-mission";
import { saveExamAttempt } from "@/lib/site/assigned-missions";
import { classScope } from "@/lib/site/classes";
import { mutation, query } from "@/lib/site/json-route";
import { wakeQueue } from "@/lib/site/startup";

const taskOf = (param: (name: string) => string): TaskKey => ({
  examId: param("exam"),
  taskId: param("task"),
});

export const GET = query(async ({ viewer, param }) =>
  getTaskStanding(await classScope(viewer, param("id")), taskOf(param)),
);

export const POST = mutation(
  z.object({ key: z.string().optional() }).catch({}),
  async ({ viewer, body, param }) =>
    startTask(await classScope(viewer, param("id")), taskOf(param), body.key),
);

export const PUT = mutation(
  runSchema,
  async ({ viewer, body, param }) => {
    const scope = await classScope(viewer, param("id"));
    await saveExamAttempt(scope, taskOf(param), body);
    if (body.isFinished) await wakeQueue();
    return getTaskStanding(scope, taskOf(param));
  },
  // Room for JSON's escapes.
  3 * recordingLimits.bytes,
);
