import { viewerOfRequest } from "@/lib/auth";
import { decideOne, partOfMission } from "@/lib/classes/secrecy/access";
import { classSite } from "@/lib/site/classes";
import { guarded } from "@/lib/site/json-route";

/** Whether a review may bring this mission back. The visitor learns the same by asking for its solution. */
export const GET = guarded(async (request, param) => {
  const debrief = partOfMission("debrief", param("id"));
  const decision = await decideOne(await classSite(), await viewerOfRequest(request), debrief);
  return { isOpen: decision === "open" };
});
