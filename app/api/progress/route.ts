import { database } from "@/lib/db";
import { getPasses, getProgress, listDrafts } from "@/lib/progress";
import { query } from "@/lib/site/json-route";

/**
 * The viewer and their progress. Pages are the same for everybody, so they fetch these from here.
 */
export const GET = query(async ({ viewer }) => {
  return {
    viewer: { id: viewer.id, name: viewer.name || viewer.email },
    ...(await getProgress(database(), viewer)),
    drafts: await listDrafts(database(), viewer),
    passes: await getPasses(database(), viewer),
  };
});
