import * as z from "zod";
import { database } from "@/lib/db";
import { restoreSubmission } from "@/lib/progress";
import { mutation } from "@/lib/site/json-route";
import { browserOf } from "@/app/api/drafts/browser-of";

/** Makes the submission's files the draft of its lab; what was the draft is kept as a copy. */
export const POST = mutation(
  z.object({ device: z.string().min(1).max(64) }),
  async ({ viewer, request, body, param }) =>
    restoreSubmission(database(), viewer, param("id"), {
      device: body.device,
      browser: browserOf(request),
    }),
);
