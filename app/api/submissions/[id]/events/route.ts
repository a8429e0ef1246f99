import { secrets } from "@/lib/config";
import { database } from "@/lib/db";
import { getResult } from "@/lib/progress";
import { query } from "@/lib/site/json-route";
import { submissionEvents } from "@/lib/site/grading/submission-events";

/** Server-sent events of one submission, until it is graded. */
export const GET = query(async ({ viewer, request, param }) => {
  const load = () => getResult(database(), viewer, secrets().grade, param("id"));
  await load(); // Not found is an answer with a status, not an event.
  return submissionEvents(viewer.id, param("id"), load, request.signal);
});
