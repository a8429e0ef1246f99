import { isWithheldAnywhere } from "@/lib/classes/secrecy/mission-answers";
import { database } from "@/lib/db";
import { guarded } from "@/lib/site/json-route";

/** Whether a review may bring this mission back. A guest learns the same by asking for the mission's solution. */
export const GET = guarded(async (_request, param) => ({
  isOpen: !(await isWithheldAnywhere(database(), param("id"))),
}));
