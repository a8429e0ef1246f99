import * as z from "zod";
import { mutation } from "@/lib/site/json-route";
import { wakeQueue } from "@/lib/site/startup";
import { retryUngraded } from "@/lib/admin/status";
import { database } from "@/lib/db";

export const POST = mutation(z.object({}), async ({ viewer }) => {
  const queued = await retryUngraded(database(), viewer);
  await wakeQueue();
  return { queued };
});
