import * as z from "zod";
import { change } from "@/app/server/json-route";
import { wakeQueue } from "@/app/server/startup";
import { retryUngraded } from "@/lib/admin/status";
import { database } from "@/lib/db";

export const POST = change(z.object({}), async ({ viewer }) => {
  const queued = await retryUngraded(database(), viewer);
  await wakeQueue();
  return { queued };
});
