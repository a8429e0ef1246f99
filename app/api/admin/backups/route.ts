import * as z from "zod";
import { change } from "@/app/server/json-route";
import { backUpNow } from "@/lib/admin/backups";
import { environment } from "@/lib/config";
import { database } from "@/lib/db";

/** There is no route that downloads a backup: it holds the secrets, which a stolen admin session must not reach. */
export const POST = change(z.object({}), async ({ viewer }) => ({
  name: await backUpNow(database(), viewer, environment()),
}));
