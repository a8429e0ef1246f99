import * as z from "zod";
import { countHere, limits } from "@/lib/auth";
import { fingerprint } from "@/lib/contract/fingerprint";
import { knownDraftHeader } from "@/lib/contract/work";
import { database } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { filesSchema, getDraft, lineageSchema, saveDraft } from "@/lib/progress";
import { mutation, json, query } from "@/lib/site/json-route";
import { requireDraftId } from "@/lib/site/require-lab";
import { browserOf } from "../browser-of";

/** The account's draft; `{ draft: null }` where there is none yet. `now` tells a device with a wrong clock what the times mean. */
export const GET = query(async ({ viewer, request, param }) => {
  const draft = await getDraft(database(), viewer, param("lab"));
  // The ETag cannot serve for this, because revisions repeat after a backup is restored.
  const tag = fingerprint(JSON.stringify(draft));
  if (tag === request.headers.get(knownDraftHeader)) return { isUnchanged: true };
  return json({ draft, tag, now: Date.now() }, 200, draft ? { etag: `"${draft.revision}"` } : {});
});

const saveSchema = z.object({
  files: filesSchema,
  device: z.string().min(1).max(64),
  lineage: lineageSchema.optional(),
  starter: filesSchema.optional(),
  why: z.enum(["edit", "reset", "conflict", "restore"]).optional(),
});

/**
 * Saves the draft if its revision is still the one in If-Match ("0" for no draft yet). Otherwise it
 * responds with 412 and the account's current draft.
 */
export const PUT = mutation(saveSchema, async ({ viewer, request, body, param }) => {
  const lab = await requireDraftId(param("lab"), viewer);
  const baseRevision = /^"(\d{1,9})"$/.exec(request.headers.get("if-match") ?? "")?.[1];
  if (baseRevision === undefined)
    throw new Problem("bad-request", { expected: 'If-Match: "<revision>"' });
  countHere(limits.draft, viewer.id);
  const { why, ...rest } = body;
  const saved = await saveDraft(database(), viewer, {
    lab,
    base: Number(baseRevision),
    ...rest,
    browser: browserOf(request),
    ...(why && { why }),
  });
  if (saved.result === "conflict")
    throw new Problem("draft-conflict", { current: saved.current, now: Date.now() });
  const { result: _, ...receipt } = saved;
  return json(receipt, 200, { etag: `"${saved.revision}"` });
});
