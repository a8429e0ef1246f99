import { database } from "@/lib/db";
import { getPasses, getProgress, listDrafts } from "@/lib/progress";
import { query } from "@/lib/site/json-route";

/** Who is asking and what they have done: all that a page which is the same for everybody has to learn of its reader. */
export const GET = query(async ({ viewer }) => {
  return {
    viewer: { id: viewer.id, name: viewer.name || viewer.email },
    ...(await getProgress(database(), viewer)),
    drafts: await listDrafts(database(), viewer),
    passes: await getPasses(database(), viewer),
  };
});
