import path from "node:path";
import * as z from "zod";
import { mutation } from "@/lib/site/json-route";
import { backUpNow } from "@/lib/admin/backups";
import { environment } from "@/lib/config";
import { database } from "@/lib/db";

/** There is no route that downloads a backup: it holds the secrets, which a stolen admin session must not reach. */
export const POST = mutation(z.object({}), async ({ viewer }) => ({
  name: path.basename(await backUpNow(database(), viewer, environment())),
}));
