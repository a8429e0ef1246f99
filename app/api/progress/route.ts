import { database } from "@/lib/db";
import { getPasses, getProgress } from "@/lib/progress";
import { query } from "@/lib/site/json-route";
import { checkAccount } from "../drafts/expected-account";

/** Who is asking and what they have done: all that a page which is the same for everybody has to learn of its reader. */
export const GET = query(async ({ viewer, request }) => {
  checkAccount(request, viewer);
  return {
    viewer: { id: viewer.id, name: viewer.name || viewer.email },
    ...(await getProgress(database(), viewer)),
    passes: await getPasses(database(), viewer),
  };
});
