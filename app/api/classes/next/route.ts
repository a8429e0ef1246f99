import { getClasswork } from "@/lib/site/classwork";
import { query } from "@/lib/site/json-route";

/** Pages are the same for everyone, so they ask here before they suggest a next step. */
export const GET = query(async ({ viewer }) => ({ classwork: await getClasswork(viewer) }));
