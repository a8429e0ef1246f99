import { database } from "@/lib/db";
import { listDivergences, siteNumbers } from "@/lib/progress";
import { query } from "@/lib/site/json-route";

/** For admins: where browser and server disagreed about the same files. */
export const GET = query(async ({ viewer }) => ({
  divergences: await listDivergences(database(), viewer),
  site: await siteNumbers(database(), viewer),
}));
